#include "client/documents/foreign.h"

#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>

#include "base/text_encoding.h"
#include "client/documents/check_document.h"
#include "client/documents/sd_jwt.h"
#include "client/documents/sd_jwt_vc.h"
#include "client/documents/vds_nc.h"
#include "tests/client/documents/document_office.h"
#include "tests/client/documents/select_disclosures.h"
#include "tests/ledger/fixtures.h"

namespace symbolon::documents {
namespace {

class ForeignTest : public ::testing::Test {
 protected:
  ledger::Trust TrustOfTheOffice() const {
    ledger::Genesis genesis = ledger::fixtures::TestNetwork(4).genesis();
    genesis.registry.agencies.back().id = "THA-DOPA";
    genesis.registry.agencies.back().ca_certificate = office_.registry().agencies.front().ca_certificate;
    return Must(ledger::Trust::FromGenesis(Must(ledger::EncodeGenesis(genesis))));
  }
  std::string ReasonFor(const std::string& text) {
    if (!IsDocument(text)) return "no document";
    const auto result = ReadDocument(text, trust_, kOfficeNow * 1000).result;
    return std::string(result.reason.name());
  }
  std::string CredentialOf(const DocumentSigner& signer) const {
    return Must(IssueSdJwtVc(DocumentOffice::Birth(), signer, {.now_s = kOfficeNow, .status = status_}));
  }
  std::string SealOf(const DocumentSigner& signer) const {
    return Must(IssueVdsNc(DocumentOffice::Birth(), signer, status_));
  }

  const DocumentOffice office_;
  const ledger::Trust trust_ = TrustOfTheOffice();  // VNM-XNC is no member of it
  const StatusReference status_{DocumentOffice::kListUri, 5};
  const DocumentSigner stranger_ = office_.SignerOf(1);
};

TEST_F(ForeignTest, ASealOfOthersIsNoForgery) {
  const Json data = {{"hdr", {{"is", "UTO"}, {"t", "icao.vacc"}, {"v", 1}}}, {"msg", {{"uvci", "U1"}}}};
  // The second is certified by a member's authority.
  for (const DocumentSigner& signer : {stranger_, office_.SignerOf(0, "Ministry of Health")}) {
    const Json signature = {{"alg", "ES256"},
                            {"cer", ToBase64Url(signer.certificate())},
                            {"sigvl", ToBase64Url(Must(signer.Sign(Must(CanonicalJson(data))))) + "=="}};
    EXPECT_EQ(ReasonFor(Json({{"data", data}, {"sig", signature}}).dump()), "seal_not_checked");
  }
}

TEST_F(ForeignTest, ACredentialOfOthersIsNotDamaged) {
  const std::string certificate = ToBase64(stranger_.certificate());
  const std::string payload = ToBase64Url(R"({"iss": "https://issuer.example", "vct": "urn:example:pid:1"})");
  const std::string disclosure = MakeDisclosure("given_name", "Mai");
  for (const Json& header : std::initializer_list<Json>{
           {{"alg", "ES256"}, {"typ", "example+sd-jwt"}},
           {{"alg", "EdDSA"}, {"typ", "vc+sd-jwt"}},
           {{"alg", "ES256"}, {"typ", "dc+sd-jwt"}, {"kid", "1"}},
           {{"alg", "ES256"}, {"typ", "dc+sd-jwt"}, {"x5c", Json::array({certificate, certificate})}}}) {
    for (const int indent : {-1, 2}) {
      const std::string start = ToBase64Url(header.dump(indent));
      const std::string signature = ToBase64Url(Must(stranger_.Sign(absl::StrCat(start, ".", payload))));
      const std::string token = absl::StrCat(start, ".", payload, ".", signature);
      const Json beside = {{"protected", start}, {"signature", signature}};
      Json flattened = beside;
      flattened["payload"] = payload;
      for (const std::string& text :
           {token, absl::StrCat(token, "~", disclosure, "~\n"),
            absl::StrCat(token, "~", disclosure, "~", token),
            token.substr(0, 20) + "\r\n  " + token.substr(20) + "~", flattened.dump(),
            Json({{"payload", payload}, {"signatures", Json::array({beside})}}).dump()}) {
        EXPECT_EQ(ReasonFor(text), "wrong_network") << text;
      }
    }
  }
}

TEST_F(ForeignTest, AnotherNetworkIsForeignUnlessItUsesTheNameOfAMember) {
  EXPECT_EQ(ReasonFor(CredentialOf(stranger_)), "wrong_network");
  EXPECT_EQ(ReasonFor(SealOf(stranger_)), "wrong_network");
  const DocumentSigner impostor = office_.SignerOf(1, "THA-DOPA");
  EXPECT_EQ(ReasonFor(CredentialOf(impostor)), "bad_signature");
  EXPECT_EQ(ReasonFor(SealOf(impostor)), "bad_signature");
}

TEST_F(ForeignTest, OursIsStillOursWhenItIsAlteredOrCut) {
  const DocumentSigner signer = office_.SignerOf(0);
  for (const std::string& text : {SelectDisclosures(CredentialOf(signer), {}), SealOf(signer)}) {
    ASSERT_EQ(ReasonFor(text), "status_unknown");  // genuine
    for (size_t i = 0; i < text.size(); ++i) {
      std::string altered = text;
      altered[i] = text[i] == 'A' ? 'B' : 'A';
      EXPECT_FALSE(IsForeign(altered, trust_.registry())) << "character " << i;
    }
    for (size_t size = 20; size < text.size(); size += 40) {
      EXPECT_NE(ReasonFor(text.substr(0, size)), "wrong_network") << size;
    }
  }
}

}  // namespace
}  // namespace symbolon::documents
