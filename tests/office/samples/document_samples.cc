// document_samples GENESIS BIRTH_SIGNER TRAVEL_SIGNER HOLDER_KEY: documents for other programs to judge, and our judgement
// of theirs. The signers are folders with signer.key and signer.crt, the holder's key is a JWK.
//
// The first line of the output is a JSON object with the samples. Then each line of the input, {"form", "text"} and for a
// bound credential {"audience", "nonce"}, gets one line: "ok", or why the document is refused.

#include <sodium.h>

#include <ctime>
#include <iostream>

#include "client/documents/sd_jwt_vc.h"
#include "client/documents/trust_list.h"
#include "client/documents/vds_nc.h"
#include "files/atomic_file.h"
#include "ledger/proofs/trust.h"
#include "office/certificate/code_path.h"
#include "tests/client/documents/document_office.h"

namespace symbolon::office {
namespace {

using documents::Json;

documents::DocumentSigner SignerIn(const std::string& folder) {
  return documents::Must(documents::DocumentSigner::Load(folder + "/signer.key", folder + "/signer.crt"));
}

// Record 0 is valid, 1 revoked, 2 suspended.
Json MakeSamples(const ledger::Trust& trust, char** argv, int64_t now_s) {
  const Secret<32> secret = documents::DocumentOffice::PositionSecret();
  const std::vector<documents::DocumentStatus> statuses = {documents::DocumentStatus::kValid,
                                                           documents::DocumentStatus::kRevoked,
                                                           documents::DocumentStatus::kSuspended};
  Json samples = {{"now", now_s}, {"trust_list", Json::parse(documents::TrustListJson(trust))}};
  const auto add = [&](const documents::DocumentSigner& signer, const identity::Record& record,
                       const std::string& uri) {
    samples["lists"][uri] =
        documents::Must(documents::SignStatusList(signer, secret, 0, uri, statuses, now_s));
    for (uint64_t number = 0; number < statuses.size(); ++number) {
      const documents::StatusReference status{uri, documents::StatusPlaceOf(secret, number).index};
      samples["credentials"].push_back(documents::Must(documents::IssueSdJwtVc(
          record, signer, {.now_s = now_s, .status = status, .holder_key = argv[4]})));
      samples["seals"].push_back(documents::Must(documents::IssueVdsNc(record, signer, status)));
    }
  };
  add(SignerIn(argv[2]), documents::DocumentOffice::Birth(), "https://tha.example/status/0");
  add(SignerIn(argv[3]), documents::DocumentOffice::Passport(), "https://vnm.example/status/0");
  return samples;
}

std::string Judge(const Json& asked, const Json& lists, const ledger::Registry& registry, int64_t now_s) {
  const std::string text = asked["text"];
  absl::Status status;
  if (asked["form"] == "credential") {
    status = documents::VerifySdJwtVc(
                 text, registry,
                 {.now_s = now_s, .audience = asked.value("audience", ""), .nonce = asked.value("nonce", "")})
                 .status();
  } else if (asked["form"] == "seal") {
    status = documents::VerifyVdsNc(text, registry, now_s).status();
  } else {
    status = documents::StatusList::Read(text, lists.begin().key(), registry, now_s).status();
  }
  return status.ok() ? "ok" : std::string(status.message());
}

}  // namespace
}  // namespace symbolon::office

int main(int argc, char** argv) {
  using namespace symbolon;          // NOLINT(google-build-using-namespace)
  using namespace symbolon::office;  // NOLINT(google-build-using-namespace)
  if (argc != 5 || sodium_init() < 0) return 2;
  const int64_t now_s = std::time(nullptr);
  const ledger::Trust trust =
      documents::Must(ledger::Trust::FromGenesis(documents::Must(files::ReadWholeFile(argv[1], 4 << 20))));
  const auto samples = MakeSamples(trust, argv, now_s);
  if (!WriteCodePicture(std::string(argv[2]) + "/seal.svg", samples["seals"][0]).ok()) return 2;
  std::cout << samples.dump() << std::endl;
  for (std::string line; std::getline(std::cin, line);) {
    std::cout << Judge(documents::Json::parse(line), samples["lists"], trust.registry(), now_s) << std::endl;
  }
}
