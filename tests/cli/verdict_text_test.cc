#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "cli/console.h"
#include "cli/verify.h"
#include "cli/verify_passport.h"
#include "client/judge/certificate_holder.h"
#include "identity/travel_documents.h"
#include "identity/verify_presentation.h"

namespace symbolon::cli {
namespace {

using ::testing::AllOf, ::testing::ContainsRegex, ::testing::HasSubstr, ::testing::Not;
using ::testing::internal::CaptureStdout, ::testing::internal::GetCapturedStdout;
using DisclosedValues = std::map<std::string, std::optional<Bytes>>;

identity::PresentationResult BirthShowing(const DisclosedValues& shown) {
  identity::PresentationFacts facts;
  facts.record_type = identity::FindRecordType("birth");
  for (const auto& [name, value] : shown)
    facts.attributes.push_back({FindSlot(*facts.record_type, name), value});
  return {PaperReason::kAccepted, "", facts};
}

std::string VerdictTextOf(const DisclosedValues& shown) {
  CaptureStdout();
  Print(Console(/*json=*/false), BirthShowing(shown));
  return GetCapturedStdout();
}

passports::Zone PassportOfAmina() {
  passports::Zone zone;
  zone.kind = identity::kPassportKind;
  zone.number = "AK900001";
  zone.family_name = "ACHIENG";
  zone.given_name = "AMINA";
  zone.birth_date = "1990-02-03";
  zone.sex = "F";
  return zone;
}

std::string TextBesidePassport(const DisclosedValues& shown) {
  const identity::PresentationResult birth = BirthShowing(shown);
  const passports::Zone passport = PassportOfAmina();
  CaptureStdout();
  PrintHolder(Console(/*json=*/false), birth,
              {.passport = passport, .match = MatchHolder(*birth.facts, passport)});
  return GetCapturedStdout();
}

std::string TextOfBirth(PaperReason reason, const PaperDetails& details, uint64_t age_ms = 0) {
  identity::PresentationResult birth = BirthShowing({});
  birth.reason = reason;
  birth.facts->status = ledger::Status::kValid;
  birth.facts->age_ms = age_ms;
  CaptureStdout();
  Print(Console(/*json=*/false), birth, details);
  return GetCapturedStdout();
}

TEST(VerdictText, TheHeadlineNamesTheDocumentAtFault) {
  const auto of_passport = [](PaperReason reason) {
    return TextOfBirth(reason, {.pair = CheckedPair{VerdictPart::kPassport, PaperReason::kAccepted, reason}});
  };
  EXPECT_THAT(of_passport(PaperReason::kSuspended),
              HasSubstr("NOT VERIFIED: The passport is suspended. The birth certificate is valid."));
  EXPECT_THAT(of_passport(PaperReason::kPassportExpired),
              HasSubstr("CHECK THE PASSPORT: The passport has expired. The birth certificate is valid."));
  EXPECT_THAT(of_passport(PaperReason::kDg1Mismatch), HasSubstr("The passport is not valid. This chip"));
  const CheckedPair unchecked{.passport_reason = PaperReason::kPassportExpired};
  EXPECT_THAT(TextOfBirth(PaperReason::kAccepted, {.pair = unchecked}),
              HasSubstr("VERIFIED. The passport has expired"));
  const CheckedPair old_status{VerdictPart::kPaper, PaperReason::kTooOld, PaperReason::kAccepted};
  EXPECT_THAT(TextOfBirth(PaperReason::kTooOld, {.pair = old_status}),
              ContainsRegex(": The birth certificate is not confirmed.*too old. The passport is valid."));
}

TEST(VerdictText, AnExpiredPaperIsNotCalledValid) {
  for (const PaperReason reason : {PaperReason::kRecordExpired, PaperReason::kAccepted}) {
    EXPECT_THAT(TextOfBirth(reason, {.validity = "expired"}, 720'000),
                AllOf(HasSubstr("EXPIRED"), HasSubstr("not revoked"), Not(HasSubstr("valid"))));
  }
  passports::Finding finding{.zone_matches = true, .expired = true, .record = BirthShowing({})};
  finding.record->facts->status = ledger::Status::kValid;
  for (const PaperReason reason : {PaperReason::kPassportExpired, PaperReason::kAccepted}) {
    CaptureStdout();
    PrintPassport(Console(/*json=*/false), {reason, "", std::nullopt}, PassportOfAmina(), finding,
                  /*chip_accepted=*/false);
    EXPECT_THAT(GetCapturedStdout(), AllOf(HasSubstr("not revoked"), Not(HasSubstr("valid"))));
  }
}

TEST(VerdictText, AListThatANodeHasConfirmedIsNotDoubted) {
  EXPECT_THAT(TextOfBirth(PaperReason::kAccepted, {}, 720'000), HasSubstr("12 min ago. A later revocation"));
  EXPECT_THAT(TextOfBirth(PaperReason::kAccepted, {.is_list_current = true}, 720'000),
              AllOf(HasSubstr("VERIFIED\n"), HasSubstr("valid, as a node has just confirmed"),
                    Not(HasSubstr("ago"))));
}

TEST(VerdictText, OneSentenceStandsForTheLinesThatAreNotConfirmed) {
  EXPECT_THAT(VerdictTextOf({{"birth_date", "1990-02-03"}}),
              AllOf(HasSubstr("Only the lines above are confirmed."), Not(HasSubstr("Mother")),
                    Not(HasSubstr("within a number"))));
  EXPECT_THAT(VerdictTextOf({{"personal_number", "12"}}), HasSubstr("within a number"));
}

TEST(VerdictText, ANameIsWholeOnlyIfTheGivenNamesAreProvedAbsent) {
  EXPECT_THAT(VerdictTextOf(
                  {{"mother_family_name_latin", "AMINA<ACHIENG"}, {"mother_given_name_latin", std::nullopt}}),
              AllOf(ContainsRegex("mother_name_latin +AMINA ACHIENG"), Not(HasSubstr("given_name"))));
  EXPECT_THAT(VerdictTextOf({{"family_name_latin", "ACHIENG"}}), HasSubstr("family_name_latin"));
  // This record may have given names, but no Latin letters.
  EXPECT_THAT(VerdictTextOf({{"family_name", "ใจดี"}, {"given_name_latin", std::nullopt}}),
              HasSubstr("family_name"));
  EXPECT_THAT(
      VerdictTextOf(
          {{"family_name_latin", "JAIDEE"}, {"given_name_latin", std::nullopt}, {"given_name", "กานต์"}}),
      HasSubstr("family_name_latin"));
}

TEST(VerdictText, ACertificateAndItsPassportStandInTwoColumns) {
  EXPECT_THAT(TextBesidePassport({{"family_name_latin", "AMINA<ACHIENG"},
                                  {"given_name_latin", std::nullopt},
                                  {"birth_date", "1990-03-02"},
                                  {"sex", "F"}}),
              HasSubstr("                           certificate     passport\n"
                        "  name                     AMINA ACHIENG   ACHIENG, AMINA\n"
                        "! birth_date differs       1990-03-02      1990-02-03\n"
                        "  sex                      F               F\n"));
  EXPECT_THAT(TextBesidePassport({{"family_name_latin", "ACHIENG"}}), HasSubstr("ACHIENG, (not shown)"));
}

}  // namespace
}  // namespace symbolon::cli
