// The verdicts on a chip that was challenged, as a caller gets them.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "base/text_encoding.h"
#include "client/judge/chip_report.h"
#include "client/judge/evidence.h"
#include "client/verify/chip_files.h"
#include "tests/client/documents/chip_files.h"
#include "tests/client/documents/chip_responses.h"

namespace symbolon::documents::passports {
namespace {

using identity::Answer;

class ChallengedChip : public testing::Test {
 protected:
  void SetUp() override { std::ofstream(csca_file_) << Der(csca_); }
  void TearDown() override { std::filesystem::remove(csca_file_); }

  static std::string Url(const Bytes& file) { return "data:;base64," + ToBase64(file); }

  // An empty `dg15` gives a chip without a key.
  Bytes SecurityObjectWith(const Bytes& dg15, const Party& signer) const {
    std::vector<std::pair<int, Bytes>> hashes = {{1, HashOfLength(dg1_, 32)}, {2, HashOfLength(dg2_, 32)}};
    if (!dg15.empty()) hashes.emplace_back(15, HashOfLength(dg15, 32));
    return EfSod(Lds("sha256", hashes), signer);
  }

  // Returns the files of a chip with this key, and its response.
  ChipFiles ChipWith(const Key& key, const Party& signer) const {
    return {.dg1 = Url(dg1_),
            .sod = Url(SecurityObjectWith(DataGroup15(key), signer)),
            .csca = {csca_file_},
            .crl = {},
            .dg2 = Url(dg2_),
            .dg15 = Url(DataGroup15(key)),
            .challenge = kChallenge,
            .response = EcdsaResponse(key)};
  }

  // Returns the reason and `chip.copy`, for a passport about which the ledger says `of_record`.
  std::string Said(const ChipFiles& files, PaperReason of_record = PaperReason::kAccepted) {
    VerdictParts parts{{of_record, "", std::nullopt}};
    json_ = CheckPassportChip(files, ReadChipFiles(files).value(), std::nullopt, kNowMs)
                .value()
                .AddTo(parts)
                .json;
    result_ = *Join(parts);
    return std::string(result_.reason.name()) + " " + json_.at("copy").get<std::string>();
  }

  const Party csca_ = Certify(EcKey(), CscaTraits("C=UT,CN=CSCA")), signer_ = Certify(EcKey(), {}, &csca_);
  const std::string csca_file_ = testing::TempDir() + "challenge-csca-" + std::to_string(getpid());
  const Bytes dg1_ = DataGroup1(kSpecimenMrz), dg2_ = DataGroup2By19794(Jpeg(413, 531));
  const Key key_ = EcKey();
  ChipFiles files_ = ChipWith(key_, signer_);
  identity::PresentationResult result_;
  Json json_;
};

TEST_F(ChallengedChip, IsGreenOnlyWithTheResponseToThisChallenge) {
  EXPECT_EQ(Said(files_), "accepted answered");
  EXPECT_EQ(Said(files_, PaperReason::kRevoked), "revoked answered");
  files_.challenge = "tomorrow";
  EXPECT_EQ(Said(files_), "challenge_failed failed");
  EXPECT_EQ(Said(files_, PaperReason::kOfficeNotAsked), "challenge_failed failed");
  EXPECT_EQ(result_.answer(), Answer::kNotVerified);
  files_.challenge.reset();
  EXPECT_EQ(Said(files_), "accepted not_checked");
}

TEST_F(ChallengedChip, IsAmberIfSomethingIsWithheld) {
  for (std::string ChipFiles::*part : {&ChipFiles::response, &ChipFiles::dg15}) {
    ChipFiles fewer = files_;
    (fewer.*part).clear();
    EXPECT_EQ(Said(fewer), "challenge_unanswered withheld");
    EXPECT_EQ(result_.answer(), Answer::kNotChecked);
  }
  files_.response.resize(40);
  EXPECT_EQ(Said(files_), "challenge_unanswered withheld") << "The response is cut.";
  files_.response = "\x69\x82";
  EXPECT_EQ(Said(files_), "challenge_unanswered withheld") << "This is a chip's status word for an error.";
  files_.sod.clear();
  EXPECT_EQ(Said(files_), "chip_not_checked withheld");
}

TEST_F(ChallengedChip, WithoutAKeyIsAmberAndKeepsItsSignedPortrait) {
  files_.sod = Url(SecurityObjectWith("", signer_));
  EXPECT_EQ(Said(files_), "dg1_mismatch not_checked") << "The state has not signed this key.";
  files_.dg15.clear();
  EXPECT_EQ(Said(files_), "challenge_unanswered not_possible");
  EXPECT_EQ(json_["picture"]["confirmed"], true);
}

TEST_F(ChallengedChip, CannotBeCopiedWithAnotherKeyOrWithoutOne) {
  const Party forger = Certify(EcKey(), {});
  ChipFiles copy = ChipWith(EcKey(), forger);
  EXPECT_EQ(Said(copy), "chip_not_checked not_checked");
  copy.sod = files_.sod;
  EXPECT_EQ(Said(copy), "dg1_mismatch not_checked");
  copy.sod = Url(SecurityObjectWith("", forger));
  copy.dg15.clear();
  EXPECT_EQ(Said(copy), "chip_not_checked not_checked");
}

TEST_F(ChallengedChip, BesideARecordNeedsTheStateOrTheRecordForItsKey) {
  files_.csca.clear();
  files_.dg2.clear();
  const identity::RecordType& type = *identity::FindRecordType("travel_document");
  identity::PresentationFacts facts;
  const auto after_disclosing = [&](const char* slot, const Bytes& file) {
    facts.attributes.push_back({identity::FindSlot(type, slot), HashOfLength(file, 32)});
    VerdictParts parts{{PaperReason::kAccepted, "", facts}};
    const Json copy =
        CompareChip(files_, ReadChipFiles(files_).value(), kNowMs, parts).value().json.at("copy");
    return std::string(parts.reason().name()) + " " + copy.get<std::string>();
  };
  EXPECT_EQ(after_disclosing("dg1_hash", dg1_), "chip_not_checked not_checked");
  EXPECT_EQ(after_disclosing("dg15_hash", DataGroup15(key_)), "accepted answered");
}

TEST_F(ChallengedChip, MustBeTheChipOfTheDtc) {
  const Bytes sod = SecurityObjectWith(DataGroup15(key_), signer_);
  const std::string dtc = Url(Dtc({{0, sod}, {1, dg1_}, {2, dg2_}, {15, DataGroup15(key_)}}));
  ChipFiles alone{
      .dg1 = "", .sod = "", .csca = {csca_file_}, .crl = {}, .whole = dtc, .challenge = kChallenge};
  EXPECT_EQ(Said(alone), "challenge_unanswered withheld");
  alone.response = files_.response;
  EXPECT_EQ(Said(alone), "accepted answered");
  files_.whole = dtc;
  files_.sod = Url(sod + Bytes(3, '\0'));
  EXPECT_EQ(Said(files_), "accepted answered");

  ChipFiles other = ChipWith(EcKey(), signer_);
  other.whole = dtc;
  EXPECT_EQ(Said(other), "other_document not_checked");
  EXPECT_FALSE(json_.contains("picture"));
  other.challenge.reset();
  EXPECT_THAT(ReadChipFiles(other).status().ToString(), testing::HasSubstr("one chip only"));
}

}  // namespace
}  // namespace symbolon::documents::passports
