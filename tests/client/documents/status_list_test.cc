#include "client/documents/status_list.h"

#include <gmock/gmock.h>

#include <set>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/documents/jwt.h"
#include "client/documents/sd_jwt.h"
#include "tests/client/documents/document_office.h"
#include "tests/ledger/vectors.h"

namespace symbolon::documents {
namespace {

using ::testing::HasSubstr;

constexpr char kUri[] = "https://registry.example/status/3";

// The published vectors of the draft.
TEST(StatusList, ReadsTheVectorsOfTheStandard) {
  const Json vectors = Vectors("status_list.json");
  ASSERT_EQ(vectors["cases"].size(), 3u);
  for (const Json& c : vectors["cases"]) {
    const Bytes compressed = c.contains("zlib_hex")
                                 ? Must(FromHex(c["zlib_hex"].get<std::string>()))
                                 : Must(FromBase64Url(c["lst_base64url"].get<std::string>()));
    const StatusList list = Must(StatusList::Unpack(c["bits"], compressed));
    ASSERT_EQ(list.size(), c["entries"].get<size_t>());
    for (uint32_t i = 0; i < list.size(); ++i) {
      ASSERT_EQ(list.Get(i), c["statuses"].value(std::to_string(i), 0)) << i;
    }
    EXPECT_EQ(list.Get(static_cast<uint32_t>(list.size())), std::nullopt);
  }
}

TEST(StatusList, EachRecordHasAPlaceOfItsOwnThatNobodyElseCanTell) {
  const Secret<32> secret = DocumentOffice::PositionSecret();
  std::vector<DocumentStatus> statuses(kRecordsPerList, DocumentStatus::kValid);
  for (const uint64_t revoked : {0, 1, 2, 99'999, 131'071}) statuses[revoked] = DocumentStatus::kRevoked;
  const DocumentOffice office;
  const std::string token = Must(SignStatusList(office.SignerOf(0), secret, 3, kUri, statuses, kOfficeNow));
  const StatusList list = Must(StatusList::Read(token, kUri, office.registry(), kOfficeNow));
  std::set<uint32_t> places;
  for (const uint64_t record : {0, 1, 2, 99'999, 131'071}) {
    const StatusPlace place = StatusPlaceOf(secret, 3 * kRecordsPerList + record);
    EXPECT_EQ(place.list, 3u);
    EXPECT_EQ(list.Get(place.index), 1);
    places.insert(place.index);
  }
  EXPECT_EQ(places.size(), 5u);
  EXPECT_EQ(list.Get(StatusPlaceOf(secret, 3 * kRecordsPerList + 3).index), 0);
  EXPECT_NE(StatusPlaceOf(secret, 0).index, StatusPlaceOf(secret, kRecordsPerList).index);
  EXPECT_NE(StatusPlaceOf(secret, 0).index, StatusPlaceOf(Secret<32>(Filled(8)), 0).index);
}

// docs/specification/documents.md has this example. Documents already issued rest on it: it never changes.
TEST(StatusList, PlacesNeverChange) {
  std::vector<uint32_t> places;
  for (uint64_t record = 0; record < 3; ++record) {
    places.push_back(StatusPlaceOf(DocumentOffice::PositionSecret(), record).index);
  }
  EXPECT_THAT(places, ::testing::ElementsAre(81162, 23539, 93743));
}

TEST(StatusList, RefusesWhatIsNotThisListOfThisNetworkNow) {
  const DocumentOffice office;
  const std::string token =
      Must(SignStatusList(office.SignerOf(0), DocumentOffice::PositionSecret(), 3, kUri, {}, kOfficeNow));
  const auto refusal = [&](const std::string& text, const std::string& uri, int64_t now_s) {
    return StatusList::Read(text, uri, office.registry(), now_s).status().ToString();
  };
  EXPECT_EQ(refusal(token, kUri, kOfficeNow), "OK");
  EXPECT_THAT(refusal(token, "https://registry.example/status/4", kOfficeNow), HasSubstr("another address"));
  EXPECT_THAT(refusal(token, kUri, kOfficeNow + kStatusListLifeS), HasSubstr("FAILED_PRECONDITION"));
  EXPECT_THAT(refusal(token, kUri, kOfficeNow - 600), HasSubstr("not valid yet"));
  const auto signed_as = [&](const Json& list) {
    return Must(
        SignJwt(office.SignerOf(0), "statuslist+jwt",
                {{"sub", kUri}, {"iat", kOfficeNow}, {"exp", kOfficeNow + 1}, {"status_list", list}}));
  };
  const std::string good = "eNo76fITAAPfAgc";
  EXPECT_EQ(refusal(signed_as({{"bits", 2}, {"lst", good}}), kUri, kOfficeNow), "OK");
  EXPECT_THAT(refusal(signed_as({{"bits", 3}, {"lst", good}}), kUri, kOfficeNow), HasSubstr("bits"));
  EXPECT_THAT(refusal(signed_as({{"bits", 2}, {"lst", good.substr(0, 12)}}), kUri, kOfficeNow),
              HasSubstr("zlib"));
  EXPECT_THAT(refusal(signed_as({{"bits", 2}, {"lst", ToBase64Url(Must(FromBase64Url(good)) + "x")}}), kUri,
                      kOfficeNow),
              HasSubstr("zlib"));
}

TEST(SdJwt, DigestsAreThoseOfTheStandard) {
  const Json vectors = Vectors("sd_jwt.json");
  ASSERT_EQ(vectors["disclosures"].size(), 3u);
  for (const Json& disclosure : vectors["disclosures"]) {
    if (!disclosure.contains("digest")) continue;
    EXPECT_EQ(DisclosureDigest(disclosure["disclosure"].get<std::string>()),
              disclosure["digest"].get<std::string>());
  }
}

}  // namespace
}  // namespace symbolon::documents
