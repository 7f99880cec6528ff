// Judges the sample seals of other states, which an independent encoder has made.

#include <gmock/gmock.h>

#include "client/documents/chip/csca_files.h"
#include "client/documents/chip/csca_store.h"
#include "client/judge/check_seal.h"
#include "client/scans/scan.h"
#include "files/atomic_file.h"
#include "tests/identity/made_zone.h"

namespace symbolon::seals {
namespace {

class OtherStatesSeal : public testing::Test {
 protected:
  static std::string PathOf(const std::string& name) { return SYMBOLON_SOURCE_DIR "/samples/seals/" + name; }
  static Bytes Sample(const std::string& name) { return files::ReadWholeFile(PathOf(name), 9999).value(); }

  std::string_view Judge(const Bytes& bytes) {
    constexpr uint64_t kJanuary2027 = 1'800'000'000'000;
    seal_ = {};
    const auto signers = documents::ReadCscaStore(options_.csca, options_.crl).value();
    const auto signing = AuthenticateSeal(ReadScan(bytes), &signers, kJanuary2027, seal_).value();
    if (!seal_.document) return signing.reason.name();
    const PaperReason terms = JudgeTerms(options_, kJanuary2027, "2027-01-15", seal_).reason;
    return (terms == PaperReason::kAccepted ? signing.reason : terms).name();
  }

  const Bytes visa_ = Sample("visa.bin");
  SealOptions options_{.zones = Sample("passport.txt"), .csca = {PathOf("trust")}};
  CheckedSeal seal_;
};

TEST_F(OtherStatesSeal, IsGenuineOnlyUnderItsOwnStatesSignerForSeals) {
  EXPECT_EQ(Judge(visa_), "status_unknown");
  EXPECT_EQ(Judge(Sample("visa-altered.bin")), "bad_signature");
  EXPECT_EQ(Judge(Sample("visa-revoked-signer.bin")), "signer_revoked");
  EXPECT_EQ(Judge(Sample("visa-other-purpose.bin")), "seal_not_checked");
  EXPECT_EQ(Judge(Sample("visa-other-country.bin")), "seal_not_checked");
  options_.csca = {PathOf("trust/DEVA-1A.pem")};
  EXPECT_EQ(Judge(visa_), "seal_not_checked") << "no CSCA confirms the signer";
}

TEST_F(OtherStatesSeal, HasItsTerms) {
  Judge(visa_);
  EXPECT_EQ(SealJson(seal_).at("terms").at("entries"), 2);
  EXPECT_EQ(SealJson(seal_).at("terms").at("stay").at("days"), 90);
  Judge(Sample("visa-transit.bin"));
  EXPECT_EQ(SealJson(seal_).at("terms").at("stay").at("kind"), "transit");
  EXPECT_EQ(Judge(Sample("visa-expired.bin")), "record_expired");
  options_.day = "2020-01-01";
  EXPECT_EQ(Judge(visa_), "not_yet_valid");
}

TEST_F(OtherStatesSeal, BelongsToOnePassportAndOneSticker) {
  const identity::MadeZone renamed{"P<VNM", "X9014002", "330210", "VNM", "PHAM<<LE<MINH<ANH", "921002"};
  const std::pair<std::string, const char*> cases[] = {
      {Sample("visa-zone.txt") + Sample("passport.txt"), "status_unknown"},
      {Sample("visa-zone.txt"), "passport_needed"},
      {Sample("passport-other.txt"), "other_document"},
      {Sample("passport.txt") + identity::MadeZone{"VCD<<"}.Text(), "other_document"},
      {renamed.Text(), "passport_differs"},
      {renamed.Text().substr(0, 70), "bad_zone"}};
  for (const auto& [zones, verdict] : cases) {
    options_.zones = zones;
    EXPECT_EQ(Judge(visa_), verdict) << zones;
  }
}

TEST_F(OtherStatesSeal, OfAnEmergencyDocumentMustEqualItsZone) {
  EXPECT_EQ(Judge(Sample("emergency.bin")), "other_document");
  options_.zones = Sample("emergency-zone.txt");
  EXPECT_EQ(Judge(Sample("emergency.bin")), "status_unknown");
}

TEST_F(OtherStatesSeal, ThatIsCutOrTooLongIsUnreadableAndNotForged) {
  for (size_t size = 2; size < visa_.size(); ++size)
    EXPECT_EQ(Judge(visa_.substr(0, size)), "malformed_presentation") << size;
  EXPECT_EQ(Judge(visa_ + Bytes(kMaxSealBytes, '\0')), "malformed_presentation");
}

TEST_F(OtherStatesSeal, ThatAnAppHasSavedAsTextIsReadOrUnreadableAndNotForged) {
  Bytes text;
  for (const uint8_t byte : visa_) {
    if (byte >= 0x80) text += static_cast<char>(0xC0 | byte >> 6);
    text += static_cast<char>(byte >= 0x80 ? byte & 0xBF : byte);
  }
  EXPECT_TRUE(IsIcaoSeal(ReadScan(text)));
  EXPECT_EQ(Judge(text), "status_unknown");
  EXPECT_EQ(Judge("\uFEFF" + text + "\r\n"), "status_unknown");
  // Windows-1252 has other letters for some bytes, and a reading as UTF-8 replaces them.
  for (const Bytes& changed :
       {Bytes(text).replace(text.find("\u0083"), 2, "\u0192"), "\uFFFD" + text.substr(2)}) {
    EXPECT_EQ(Judge(changed), "malformed_presentation");
    EXPECT_THAT(ReadBinarySeal(changed).status().ToString(), testing::HasSubstr("saved as text"));
  }
}

TEST_F(OtherStatesSeal, VouchesForNoSecondSealBehindIt) {
  EXPECT_EQ(Judge("]d1" + visa_ + "\r\n"), "status_unknown");
  EXPECT_EQ(Judge(visa_ + Sample("visa-altered.bin")), "malformed_presentation");
}

TEST_F(OtherStatesSeal, OfAnotherProfileIsOnlyNamed) {
  EXPECT_EQ(Judge(Bytes(visa_).replace(visa_.find("\x5D\x01"), 2, "\xFB\x06")), "seal_not_checked");
  EXPECT_EQ(SealJson(seal_).at("header").at("profile"), "fb06");
}

}  // namespace
}  // namespace symbolon::seals
