// chip_seeds DIRECTORY: generates the corpus of chip_fuzzer.cc.

#include <fstream>

#include "tests/client/documents/passports.h"

namespace symbolon::documents::passports {
namespace {

int WriteChipSeeds(const std::string& directory) {
  const Party csca = Certify(EcKey(), CscaTraits());
  const Party renamed = Certify(RsaKey(), CscaTraits("C=VN,CN=New CSCA"), &csca);
  const Party signer = Certify(EcKey(), {}, &csca), rsa = Certify(RsaKey(), {.pss = true}, &renamed);
  const Party lister = Certify(EcKey(), ListSignerTraits(), &renamed);
  const Bytes lds = Lds("sha256", {{1, Bytes(32, '1')}, {2, Bytes(32, '2')}}, 1);
  const Bytes objects[] = {
      "",
      EfSod(lds, signer),
      EfSod(lds, rsa, {.digest = EVP_sha1(), .pss = true, .flags = CMS_STREAM}),
      EfSod(lds, signer, {.flags = CMS_NOCERTS | CMS_USE_KEYID}),
      EfSod(lds, signer, {.type = "1.2.840.113549.1.7.1", .flags = CMS_NOATTR, .second = &rsa}),
      EfSod(lds, signer, {.identifier = "CN=CSCA,O=Government,C=VN", .enclosed = &csca})};
  const Bytes files[] = {"",
                         Crl(csca, {2, 3}),
                         Der(csca) + Der(renamed) + Der(signer) + Crl(renamed, {2}),
                         Pem(Der(csca)) + Pem(Crl(csca, {7}, -200), "X509 CRL"),
                         Bundle(csca) + Crl(csca, {1}, -10, /*delta=*/true),
                         MasterList(Der(csca), lister) + Der(renamed),
                         Ldif("pkdMasterListContent", MasterList(Der(csca), lister)) +
                             Ldif("userCertificate;binary", Der(signer)) +
                             Ldif("certificateRevocationList;binary", Crl(csca, {3}))};
  int count = 0;
  for (const Bytes& object : objects) {
    for (const Bytes& file : files) {
      if (!(std::ofstream(directory + "/chip-" + std::to_string(count++)) << object << file)) return 1;
    }
  }
  return 0;
}

}  // namespace
}  // namespace symbolon::documents::passports

int main(int argc, char** argv) {
  return argc == 2 ? symbolon::documents::passports::WriteChipSeeds(argv[1]) : 2;
}
