// Writes one input for each layer of a notice into the directory that is named.

#include <fstream>
#include <string>

#include "base/text_encoding.h"
#include "identity/presentation.h"
#include "office/notices/message.h"

int main(int /*argc*/, char** argv) try {
  using namespace symbolon;  // NOLINT(google-build-using-namespace)
  const office::NoticeAddress own{"VNM-XNC", 0, office::NoticeKeyOf({}), 1};
  const identity::Presentation shown{
      {{0, {}, "Nguyen"}, {4, {}, std::nullopt}},
      {Digest{}},
      ledger::SignedStatement{{.issuer = "THA-DOPA", .record_type = 2, .version = 1}, {}}};
  const std::string death =
      office::ToPayload({office::kNoticeNew, 1, 2, PresentationLine(shown), "X1"}, {}).dump();
  const std::string token =
      ToBase64Url(R"({"alg":"ES256","typ":"symbolon-notice+jwt"})") + "." + ToBase64Url(death) + ".AAAA";
  int count = 0;
  for (const std::string& seed :
       {death, token, office::SealEnvelope(token, own).value(), EncodePresentation(shown),
        ToPayload(own, {}).dump(),
        office::ToPayload({office::kNoticeAnswer, 1, 2, "", "", office::kNoticeReceived}, {}).dump()})
    std::ofstream(std::string(argv[1]) + "/" + std::to_string(++count)) << seed;
  return 0;
} catch (const std::exception&) {
  return 1;
}
