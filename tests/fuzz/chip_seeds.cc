// chip_seeds DIRECTORY: generates the corpus of chip_fuzzer.cc.

#include <fstream>

#include "tests/client/documents/passports.h"

namespace symbolon::office::passports {
namespace {

int WriteSeeds(const std::string& directory) {
  const documents::Party csca = documents::Certify(documents::EcKey(), documents::CscaTraits());
  const documents::Party renamed =
      documents::Certify(documents::RsaKey(), documents::CscaTraits("C=VN,CN=New CSCA"), &csca);
  const documents::Party signer = documents::Certify(documents::EcKey(), {}, &csca),
                         rsa = documents::Certify(documents::RsaKey(), {.pss = true}, &renamed);
  const documents::Party lister =
      documents::Certify(documents::EcKey(), documents::ListSignerTraits(), &renamed);
  const Bytes lds = documents::Lds("sha256", {{1, Bytes(32, '1')}, {2, Bytes(32, '2')}}, 1);
  const Bytes objects[] = {
      "",
      documents::EfSod(lds, signer),
      documents::EfSod(lds, rsa, {.digest = EVP_sha1(), .pss = true, .flags = CMS_STREAM}),
      documents::EfSod(lds, signer, {.flags = CMS_NOCERTS | CMS_USE_KEYID}),
      documents::EfSod(lds, signer, {.type = "1.2.840.113549.1.7.1", .flags = CMS_NOATTR, .second = &rsa}),
      documents::EfSod(lds, signer, {.identifier = "CN=CSCA,O=Government,C=VN", .enclosed = &csca})};
  const Bytes files[] = {
      "",
      documents::Crl(csca, {2, 3}),
      documents::Der(csca) + documents::Der(renamed) + documents::Der(signer) + documents::Crl(renamed, {2}),
      documents::Pem(documents::Der(csca)) + documents::Pem(documents::Crl(csca, {7}, -200), "X509 CRL"),
      documents::Bundle(csca) + documents::Crl(csca, {1}, -10, /*delta=*/true),
      documents::MasterList(documents::Der(csca), lister) + documents::Der(renamed)};
  int count = 0;
  for (const Bytes& object : objects) {
    for (const Bytes& file : files) {
      if (!(std::ofstream(directory + "/chip-" + std::to_string(count++)) << object << file)) return 1;
    }
  }
  return 0;
}

}  // namespace
}  // namespace symbolon::office::passports

int main(int argc, char** argv) {
  return argc == 2 ? symbolon::office::passports::WriteSeeds(argv[1]) : 2;
}
