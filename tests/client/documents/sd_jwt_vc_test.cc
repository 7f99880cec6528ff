#include "client/documents/sd_jwt_vc.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/documents/claims.h"
#include "client/documents/jwt.h"
#include "client/documents/sd_jwt.h"
#include "client/verdict/validity.h"
#include "client/wallet/query.h"
#include "tests/client/documents/document_office.h"
#include "tests/client/documents/select_disclosures.h"

namespace symbolon::documents {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

// The coordinates: a public key in DER ends with them.
Bytes PointOf(const P256Key& key) {
  std::string pem = Must(key.PublicPem());
  pem = pem.substr(pem.find('\n') + 1);
  pem = pem.substr(0, pem.find("-----"));
  std::erase(pem, '\n');
  const Bytes der = Must(FromBase64(pem));
  return der.substr(der.size() - 64);
}

class SdJwtVcTest : public ::testing::Test {
 protected:
  std::string Issue(const identity::Record& record, const DocumentSigner& signer,
                    const std::string& holder_key = "") const {
    return Must(IssueSdJwtVc(
        record, signer,
        {.now_s = kOfficeNow, .status = {DocumentOffice::kListUri, 5}, .holder_key = holder_key}));
  }
  absl::StatusOr<VerifiedCredential> Verify(const std::string& text, int64_t now_s = kOfficeNow) const {
    return VerifySdJwtVc(text, office_.registry(), {.now_s = now_s});
  }
  // Why a credential with this payload and these disclosures is refused, though the office has signed it.
  std::string RefusalOf(const Json& payload, const std::vector<std::string>& disclosures) const {
    Json whole = {{"vct", "urn:symbolon:birth:1"}, {"status", StatusClaim({DocumentOffice::kListUri, 5})}};
    whole.update(payload);
    std::string text = Must(SignJwt(signer_, "dc+sd-jwt", whole)) + "~";
    for (const std::string& disclosure : disclosures) text += disclosure + "~";
    return std::string(Verify(text).status().message());
  }
  static Json Hiding(const std::vector<std::string>& disclosures) {
    Json digests = Json::array();
    for (const std::string& disclosure : disclosures) digests.push_back(DisclosureDigest(disclosure));
    return digests;
  }

  const DocumentOffice office_;
  const DocumentSigner signer_ = office_.SignerOf(0);
  const std::string birth_ = Issue(DocumentOffice::Birth(), signer_);
};

TEST_F(SdJwtVcTest, SaysInTheWordsOfWalletsWhatTheRecordSays) {
  const VerifiedCredential shown = Must(Verify(birth_));
  EXPECT_EQ(shown.agency, "THA-DOPA");
  EXPECT_EQ(shown.type->name, "birth");
  EXPECT_EQ(shown.status.index, 5u);
  const Json expected = {{"iss", "THA-DOPA"},
                         {"iat", 1'799'884'800},  // 2027-01-14
                         {"vct", "urn:symbolon:birth:1"},
                         {"status", {{"status_list", {{"idx", 5}, {"uri", DocumentOffice::kListUri}}}}},
                         {"family_name", "ใจดี"},
                         {"given_name", "กาญจน์"},
                         {"family_name_latin", "JAIDEE"},
                         {"given_name_latin", "KAN ANAN"},
                         {"birthdate", "2024-01"},
                         {"sex", 2},
                         {"place_of_birth", {{"country", "THA"}, {"locality", "บ้านดอย"}}},
                         {"nationalities", {"THA"}},
                         {"birth_year", 2024},
                         {"registration_number", "910256700002"},
                         {"registration_date", "2024-01-15"},
                         {"late_registration", true},
                         {"parents_known", "none"}};
  EXPECT_EQ(shown.claims, expected);
}

TEST_F(SdJwtVcTest, AVerifierReadsTheAttributesOfTheRecord) {
  const identity::Record passport = DocumentOffice::Passport();
  for (const auto& [record, text] : {std::pair(DocumentOffice::Birth(), birth_),
                                     std::pair(passport, Issue(passport, office_.SignerOf(1)))}) {
    identity::PresentationFacts facts;
    facts.record_type = record.type;
    ReadClaims(Must(Verify(text)).claims, facts);
    identity::Record read(*record.type);
    for (const auto& attribute : facts.attributes) read.values[attribute.slot->number] = attribute.value;
    EXPECT_EQ(read.values, record.values);
    EXPECT_TRUE(facts.other_claims.empty());
  }
}

TEST_F(SdJwtVcTest, TheHolderShowsOnlyWhatIsAskedFor) {
  const std::string some = SelectDisclosures(birth_, {"family_name_latin", "place_of_birth.country"});
  const Json claims = Must(Verify(some)).claims;
  EXPECT_EQ(claims["family_name_latin"], "JAIDEE");
  EXPECT_EQ(claims["place_of_birth"], Json({{"country", "THA"}}));
  EXPECT_EQ(claims.size(), 6u);  // and iss, iat, vct, status
  const Json place = Must(Verify(SelectDisclosures(birth_, {"place_of_birth"}))).claims["place_of_birth"];
  EXPECT_EQ(place["locality"], "บ้านดอย");
  EXPECT_LE(some.size(), 2953u);  // what a QR code holds
}

TEST_F(SdJwtVcTest, OneOfTwoPeopleCanBeShownAlone) {
  const std::string marriage = Issue(identity::RecordWith("marriage", {{"party_1_family_name", "ใจดี"},
                                                                       {"party_1_sex", "M"},
                                                                       {"party_2_family_name", "มะลิ"},
                                                                       {"party_2_sex", "F"}}),
                                     signer_);
  const Json claims = Must(Verify(SelectDisclosures(marriage, {"party_2"}))).claims;
  EXPECT_EQ(claims["party_2"], Json({{"family_name", "มะลิ"}, {"sex", 2}}));
  EXPECT_FALSE(claims.contains("party_1"));
}

TEST_F(SdJwtVcTest, AHolderCannotHideWhetherAMarriageHasEnded) {
  const auto claims_of = [&](const identity::Record& marriage) {
    return Must(Verify(SelectDisclosures(Issue(marriage, signer_), {"marriage_date"}))).claims;
  };
  const auto validity_of = [](const Json& claims) {
    identity::PresentationFacts facts;
    facts.record_type = identity::FindRecordType("marriage");
    ReadClaims(claims, facts);
    return ValidityOf(facts, kOfficeNow * 1000);
  };
  identity::Record marriage = identity::RecordWith("marriage", {{"marriage_date", "2020-02-03"}});
  Json lasting = claims_of(marriage);
  EXPECT_EQ(lasting["marriage_ended"], false);
  EXPECT_EQ(validity_of(lasting), "");
  lasting.erase("marriage_ended");
  EXPECT_EQ(validity_of(lasting), "end_not_disclosed");

  // A date without a year gets no claim of its own.
  marriage.values[identity::FindSlot(*marriage.type, "dissolution_date")->number] = "XXXX-XX-XX";
  EXPECT_EQ(validity_of(claims_of(marriage)), "ended");

  const std::string hidden = MakeDisclosure("marriage_ended", true);
  EXPECT_THAT(RefusalOf({{"_sd", Hiding({hidden})}}, {hidden}), HasSubstr("marriage_ended"));
}

// Who has no father in the register must not have to show it.
TEST_F(SdJwtVcTest, TheNumberOfDigestsTellsNothing) {
  identity::Record more = DocumentOffice::Birth();
  more.values[identity::FindSlot(*more.type, "father_family_name")->number] = "ใจดี";
  more.values[identity::FindSlot(*more.type, "birth_country")->number].reset();
  const auto digests = [](const std::string& text) {
    return Must(ParseJwt(Must(SplitSdJwt(text)).jwt, "dc+sd-jwt")).payload["_sd"].size();
  };
  EXPECT_EQ(digests(birth_), digests(Issue(more, signer_)));
}

TEST_F(SdJwtVcTest, ExpiresAfterTheLastDayOfTheDocument) {
  const std::string passport = Issue(DocumentOffice::Passport(), office_.SignerOf(1));
  const Json claims = Must(Verify(passport)).claims;
  EXPECT_EQ(claims["exp"], 1'935'878'400);  // 2031-05-07
  EXPECT_EQ(claims["date_of_expiry"], "2031-05-06");
}

TEST_F(SdJwtVcTest, OnlyTheAgencysOwnSignerCountsAndOnlyForWhatItMayIssue) {
  const auto refusal = [&](const DocumentSigner& signer) {
    return std::string(Verify(Issue(DocumentOffice::Birth(), signer)).status().message());
  };
  EXPECT_THAT(refusal(office_.SignerOf(1)), HasSubstr("may not issue a birth"));
  EXPECT_THAT(refusal(office_.SignerOf(1, "THA-DOPA")), HasSubstr("certificate"));
  EXPECT_THAT(refusal(office_.SignerOf(0, "XXX-YYY")), HasSubstr("no agency of this network"));
  EXPECT_THAT(refusal(DocumentOffice().SignerOf(0)), HasSubstr("certificate"));  // another network's
}

// Else everybody who may connect to a node could sign births.
TEST_F(SdJwtVcTest, ACertificateForConnectionsSignsNoDocuments) {
  const auto tls = Must(api::IssueCertificate(
      office_.authority(0),
      {.common_name = "registrar", .dns_names = {}, .client = true, .now_s = kOfficeNow}));
  EXPECT_THAT(
      std::string(
          DocumentSigner::Make(Must(P256Key::Generate()), tls.identity.certificate_chain).status().message()),
      HasSubstr("not one for signing documents"));
  const Bytes der = Must(api::CertificateDer(tls.identity.certificate_chain));
  EXPECT_THAT(std::string(CheckSignerCertificate(der, office_.registry(), kOfficeNow).status().message()),
              HasSubstr("not one for signing documents"));
}

TEST_F(SdJwtVcTest, TheSignersCertificateMustBeValidNow) {
  EXPECT_TRUE(Verify(birth_, kOfficeNow + 364 * 86400).ok());
  EXPECT_THAT(std::string(Verify(birth_, kOfficeNow + 366 * 86400).status().message()), HasSubstr("expired"));
}

TEST_F(SdJwtVcTest, AFastClockAtTheOfficeDatesNoCredentialAhead) {
  for (int64_t now_s = kOfficeNow; now_s < kOfficeNow + 86400; now_s += 3600) {
    for (const int64_t hours_fast : {5, 15}) {
      const Issuance issuance{.now_s = now_s + hours_fast * 3600, .status = {DocumentOffice::kListUri, 5}};
      EXPECT_EQ(Verify(Must(IssueSdJwtVc(DocumentOffice::Birth(), signer_, issuance)), now_s).status(),
                absl::OkStatus());
    }
  }
}

TEST_F(SdJwtVcTest, EveryAlteredCharacterIsFound) {
  const std::string some = SelectDisclosures(birth_, {"family_name_latin", "place_of_birth.country"});
  ASSERT_TRUE(Verify(some).ok());
  for (size_t i = 0; i < some.size(); ++i) {
    std::string altered = some;
    altered[i] = some[i] == 'A' ? 'B' : 'A';
    EXPECT_FALSE(Verify(altered).ok()) << "character " << i;
  }
}

TEST_F(SdJwtVcTest, DatesAreJudged) {
  EXPECT_EQ(RefusalOf({{"exp", kOfficeNow + 1}}, {}), "");
  EXPECT_THAT(RefusalOf({{"exp", kOfficeNow}}, {}), HasSubstr("expired"));
  EXPECT_THAT(RefusalOf({{"nbf", kOfficeNow + 600}}, {}), HasSubstr("not valid yet"));
  EXPECT_THAT(RefusalOf({{"iat", kOfficeNow + 600}}, {}), HasSubstr("not valid yet"));
  EXPECT_THAT(RefusalOf({{"exp", "never"}}, {}), HasSubstr("exp"));
}

// RFC 9901 section 7.1, and the claims that SD-JWT VC wants open.
TEST_F(SdJwtVcTest, BrokenDisclosuresAreRefusedThoughTheIssuerSignedThem) {
  const std::string name = MakeDisclosure("family_name", "JAIDEE");
  const std::string other = MakeDisclosure("family_name", "OTHER");
  const std::string element = ToBase64Url(R"(["salt","THA"])");
  const Json placeholder = {{"...", DisclosureDigest(element)}};
  EXPECT_EQ(RefusalOf({{"_sd", Hiding({name})}}, {name}), "");
  EXPECT_EQ(RefusalOf({{"_sd", Hiding({name})}}, {}), "");
  EXPECT_EQ(RefusalOf({{"nationalities", {placeholder}}}, {element}), "");

  EXPECT_THAT(RefusalOf({{"_sd", Hiding({name})}}, {other}), HasSubstr("belongs to no digest"));
  EXPECT_THAT(RefusalOf({{"_sd", Hiding({name})}}, {name, name}), HasSubstr("disclosure is there twice"));
  EXPECT_THAT(RefusalOf({{"_sd", Hiding({name, name})}}, {name}), HasSubstr("digest is there twice"));
  EXPECT_THAT(RefusalOf({{"_sd", Hiding({name, other})}}, {name, other}), HasSubstr("claim is there twice"));
  EXPECT_THAT(RefusalOf({{"_sd", Hiding({name})}, {"family_name", "X"}}, {name}),
              HasSubstr("claim is there twice"));
  EXPECT_THAT(RefusalOf({{"_sd", Hiding({element})}}, {element}), HasSubstr("a salt, a name and a value"));
  EXPECT_THAT(RefusalOf({{"a", {{{"...", DisclosureDigest(name)}}}}}, {name}),
              HasSubstr("a salt and an element"));
  EXPECT_THAT(RefusalOf({{"a", {{{"...", DisclosureDigest(element)}, {"b", 1}}}}}, {element}),
              HasSubstr("other members"));
  EXPECT_THAT(RefusalOf({{"a", placeholder}}, {element}), HasSubstr("outside an array"));
  EXPECT_THAT(RefusalOf({{"_sd", "X"}}, {}), HasSubstr("not a list of digests"));
  EXPECT_THAT(RefusalOf({{"_sd_alg", "sha-512"}}, {}), HasSubstr("_sd_alg"));
  for (const char* open : {"iss", "exp", "nbf", "cnf", "status", "vct#integrity"}) {
    const std::string hidden = MakeDisclosure(open, "X");
    EXPECT_THAT(RefusalOf({{"_sd", Hiding({hidden})}}, {hidden}), HasSubstr("must not be a disclosure"));
  }
  EXPECT_THAT(RefusalOf({{"status", {{"_sd", Hiding({name})}}}}, {}),
              HasSubstr("parts of status are hidden"));
  const std::string reserved = MakeDisclosure("_sd", Json::array());
  EXPECT_THAT(RefusalOf({{"_sd", Hiding({reserved})}}, {reserved}), HasSubstr("a salt, a name and a value"));
}

TEST_F(SdJwtVcTest, OtherTokensAreNoCredentials) {
  const Json payload = {{"vct", "urn:symbolon:birth:1"}};
  EXPECT_THAT(std::string(Verify(Must(SignJwt(signer_, "JWT", payload)) + "~").status().message()),
              HasSubstr("typ"));
  EXPECT_THAT(RefusalOf({{"vct", "urn:symbolon:dragon:1"}}, {}), HasSubstr("vct"));
  EXPECT_THAT(RefusalOf({{"iss", "VNM-XNC"}}, {}), HasSubstr("another issuer"));
  // Signed, but the header says that it is not.
  const std::string header = ToBase64Url(R"({"alg":"none","typ":"dc+sd-jwt"})");
  EXPECT_THAT(std::string(Verify(header + birth_.substr(birth_.find('.'))).status().message()),
              HasSubstr("ES256"));
}

TEST_F(SdJwtVcTest, ABoundCredentialIsShownByItsHolderOnly) {
  const P256Key holder = Must(P256Key::Generate());
  const Bytes point = PointOf(holder);
  const Json jwk = {{"kty", "EC"},
                    {"crv", "P-256"},
                    {"x", ToBase64Url(ByteView(point).substr(0, 32))},
                    {"y", ToBase64Url(ByteView(point).substr(32))},
                    {"d", "secret"}};
  const std::string bound = Issue(DocumentOffice::Birth(), signer_, jwk.dump());
  EXPECT_FALSE(Must(Verify(bound)).claims["cnf"]["jwk"].contains("d"));
  const std::string shown = SelectDisclosures(bound, {"sex"});

  const auto present = [&](const P256Key& key, const std::string& of, int64_t iat = kOfficeNow) {
    const Json payload = {
        {"iat", iat}, {"aud", "border"}, {"nonce", "n1"}, {"sd_hash", ToBase64Url(View(Sha256(of)))}};
    const std::string part =
        ToBase64Url(R"({"alg":"ES256","typ":"kb+jwt"})") + "." + ToBase64Url(payload.dump());
    return shown + part + "." + ToBase64Url(Must(key.Sign(part)));
  };
  const auto refusal = [&](const std::string& text, const std::string& nonce = "n1") {
    return std::string(
        VerifySdJwtVc(text, office_.registry(), {.now_s = kOfficeNow, .audience = "border", .nonce = nonce})
            .status()
            .message());
  };
  EXPECT_EQ(refusal(present(holder, shown)), "");
  EXPECT_THAT(refusal(present(holder, shown), "n2"), HasSubstr("another occasion"));
  EXPECT_THAT(refusal(present(holder, bound)), HasSubstr("other disclosures"));
  EXPECT_THAT(refusal(present(holder, shown, kOfficeNow - 3600)), HasSubstr("just now"));
  EXPECT_THAT(refusal(present(Must(P256Key::Generate()), shown)), HasSubstr("not the holder's key"));
  EXPECT_THAT(refusal(shown), Not(""));
  EXPECT_THAT(std::string(Verify(present(holder, shown)).status().message()), HasSubstr("say for whom"));
}

TEST_F(SdJwtVcTest, ARevokedOrSuspendedCredentialIsRefused) {
  const Secret<32> secret = DocumentOffice::PositionSecret();
  const std::vector<DocumentStatus> statuses = {DocumentStatus::kValid, DocumentStatus::kRevoked,
                                                DocumentStatus::kSuspended};
  const StatusList list = Must(StatusList::Read(
      Must(SignStatusList(signer_, secret, 0, DocumentOffice::kListUri, statuses, kOfficeNow)),
      DocumentOffice::kListUri, office_.registry(), kOfficeNow));
  const auto verdict = [&](uint64_t record, const std::string& uri) {
    const std::string credential =
        Must(IssueSdJwtVc(DocumentOffice::Birth(), signer_,
                          {.now_s = kOfficeNow, .status = {uri, StatusPlaceOf(secret, record).index}}));
    return VerifySdJwtVc(credential, office_.registry(), {.now_s = kOfficeNow, .status_list = &list})
        .status();
  };
  EXPECT_TRUE(verdict(0, DocumentOffice::kListUri).ok());
  EXPECT_THAT(verdict(1, DocumentOffice::kListUri).ToString(),
              HasSubstr("FAILED_PRECONDITION: the document was revoked"));
  EXPECT_THAT(verdict(2, DocumentOffice::kListUri).ToString(), HasSubstr("suspended"));
  EXPECT_THAT(verdict(0, "https://registry.example/status/1").ToString(),
              HasSubstr("not the one that the document names"));
}

// The page is the specification for a second implementation.
TEST(DocumentsDoc, ListsEveryClaimThatIsCalledOtherwiseThanItsAttribute) {
  std::ifstream in(SYMBOLON_SOURCE_DIR "/docs/specification/documents.md");
  std::ostringstream doc;
  doc << in.rdbuf();
  for (const identity::RecordType* type : identity::AllRecordTypes()) {
    for (const identity::Slot& slot : type->slots) {
      const std::string claim = ClaimName(slot);
      std::string plain = claim;
      std::replace(plain.begin(), plain.end(), '.', '_');
      const std::string row = plain == slot.name && claim != plain
                                  ? fmt::format("| `{0}_*` | `{0}.*` |", claim.substr(0, claim.find('.')))
                                  : fmt::format("| `{}` | `{}` |", slot.name, claim);
      EXPECT_EQ(doc.str().find(row) != std::string::npos, claim != slot.name) << row;
    }
  }
}

TEST(WalletQuery, NoLimitOnItsSetsHidesADivorce) {
  const auto query =
      wallet::Query::Of("marriage", {"party_1_family_name", "party_1_given_name", "party_1_nationality",
                                     "party_2_nationality", "marriage_place"});
  ASSERT_TRUE(query.ok());
  for (size_t limit = 0; limit < 48; ++limit) {
    const Json asked = query->Dcql(/*is_brief=*/false, limit)["credentials"][0];
    const Json &sets = asked["claim_sets"], &end = asked["claims"].back()["id"];
    for (auto set = sets.begin(); set != sets.end(); ++set) {
      if (set->back() == end) continue;
      Json with_end = *set;
      with_end.push_back(end);
      EXPECT_EQ(std::count(sets.begin(), set, with_end), 1) << limit << ": " << set->dump();
    }
  }
}

}  // namespace
}  // namespace symbolon::documents
