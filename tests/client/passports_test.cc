// Zones as readers deliver them, and what the answers of offices mean.

#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "client/passports/state_inquiry.h"
#include "client/scans/zone.h"
#include "client/visas/visa_agency.h"
#include "identity/canonical/lookup_profile.h"
#include "tests/identity/made_zone.h"

namespace symbolon::passports {
namespace {

using ledger::Status;
using testing::ElementsAre;
using testing::HasSubstr;

// The specimens of Doc 9303.
constexpr char kTd3First[] = "P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<";
constexpr char kTd3Second[] = "L898902C36UTO7408122F1204159ZE184226B<<<<<10";
constexpr char kTd1First[] = "I<UTOD231458907<<<<<<<<<<<<<<<";
constexpr char kTd1Second[] = "7408122F1204159UTO<<<<<<<<<<<6";
constexpr char kTd1Third[] = "ERIKSSON<<ANNA<MARIA<<<<<<<<<<";

std::string Td3(const std::string& between = "\n") {
  return kTd3First + between + kTd3Second;
}
std::string Td1(const std::string& between = "\n") {
  return kTd1First + between + kTd1Second + between + kTd1Third;
}
std::string Changed(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}
Zone Read(const std::string& text) {
  EXPECT_TRUE(LooksLikeZone(text)) << text;
  const absl::StatusOr<Zone> zone = ReadZone(text, 2026);
  EXPECT_TRUE(zone.ok()) << zone.status();
  return zone.value_or(Zone());
}

TEST(Zone, IsReadHoweverItsLinesAreJoined) {
  for (const char* between : {"\n", "\r", "\r\n", " ", "", "\t", "\r\n\r\n"}) {
    EXPECT_EQ(Read(Td3(between)).mrz, Td3());
    EXPECT_EQ(Read("\x02" + Td1(between) + "\r\x03").mrz, Td1());
  }
  EXPECT_EQ(Read("\xEF\xBB\xBF" + Changed(Td3(), "P<UTOERIKSSON", "p<utoeriksson")).mrz, Td3());
}

TEST(Zone, HasItsFields) {
  EXPECT_EQ(
      ZoneJson(Read(Td3())).dump(),
      R"({"kind":"passport","format":"td3","document_code":"P","issuing_state":"UTO","document_number":"L898902C3",)"
      R"("family_name":"ERIKSSON","given_name":"ANNA MARIA","nationality":"UTO","birth_date":"1974-08-12","sex":"F",)"
      R"("expiry_date":"2012-04-15"})");
  const Zone td2 = Read("I<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<D231458907UTO7408122F1204159<<<<<<<6");
  EXPECT_THAT((std::vector{td2.kind, td2.format, std::string_view(td2.number)}),
              ElementsAre("card", "td2", "D23145890"));
  const Zone visa =
      Read("V<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<L8988901C4XXX4009078F96121096ZE184226B<<<<<<");
  EXPECT_THAT((std::vector{visa.kind, visa.format}), ElementsAre("visa", "mrva"));
  EXPECT_EQ(
      Read(std::string("I<UTOD23145890<7349<<<<<<<<<<<3407127M9507122UTO<<<<<<<<<<<2") + kTd1Third).number,
      "D23145890734");
  EXPECT_EQ(visa.expiry_date, "1996-12-10");
  EXPECT_EQ(
      Read(std::string("IDBEL123456789<0153<<<<<<<<<<<7408122F1204159BEL<<<<<<<<<<<2") + kTd1Third).number,
      "123456789015");
  const Zone german = Read(Changed(Changed(Td3(), "UTO", "D<<"), "UTO", "D<<"));
  EXPECT_THAT((std::vector{german.issuing_state, german.nationality}), ElementsAre("DEU", "DEU"));
}

TEST(Zone, ThatWasMisreadIsToldFromOtherPapersAndSaysWhatIsWrong) {
  const std::pair<std::string, const char*> cases[] = {
      {Changed(Td3(), "L898", "L808"), "check digit of the number"},
      {Changed(Td3(), "740812", "740813"), "check digit of the date of birth"},
      {Changed(Td1(), "120415", "320415"), "check digit of the date of expiry"},
      {Changed(Td3(), "<10", "<11"), "whole line"},
      {Changed(Td3(), "ERIKSSON", "ERIKSS0N"), "has a digit"},
      {Changed(Td3(), "ANNA", "AN?A"), "character 18"},
      {std::string(kTd3Second) + kTd3First, "does not begin with"},
      {kTd3First, "it has 44 characters"},
      {"L898902C3", "it has 9 characters"}};
  for (const auto& [text, why] : cases) {
    EXPECT_TRUE(LooksLikeZone(text)) << text;
    EXPECT_THAT(std::string(ReadZone(text, 2026).status().message()), HasSubstr(why)) << text;
  }
  for (const char* other :
       {"", "no paper", "SYMBOLON:6BF+70790T9WJWG.FKY*4GO0.O1CV2",
        "<html><body><p>Not found</p></body></html>", "eyJhbGciOiJFUzI1NiJ9eyJpc3MiOiJodHRwczovL2V4"})
    EXPECT_FALSE(LooksLikeZone(other)) << other;
}

TEST(ZoneJoiner, GivesEachPaperWithItsLastLineAndRecoversFromALostOne) {
  ZoneJoiner joiner;
  const auto add = [&](std::initializer_list<const char*> lines) {
    std::vector<std::string> papers;
    for (const char* line : lines) {
      EXPECT_THAT(papers, testing::IsEmpty()) << "before " << line;
      papers = joiner.Add(line);
    }
    return papers;
  };
  const std::string first = std::string(kTd3First) + "\n";
  EXPECT_THAT(add({kTd3First, kTd3Second}), ElementsAre(Td3() + "\n"));
  EXPECT_THAT(add({kTd1First, kTd1Second, kTd1Third}), ElementsAre(Td1() + "\n"));
  EXPECT_THAT(add({"IDUTOD231458907123456789012345", kTd1Second, kTd1Third}), testing::SizeIs(1));
  EXPECT_THAT(add({Td3("").c_str()}), ElementsAre(Td3("")));
  EXPECT_THAT(add({kTd3First, "SYMBOLON:AB "}), ElementsAre(first, "SYMBOLON:AB "));
  EXPECT_THAT(add({kTd3First, "L898902C36UTO"}), ElementsAre(first + "L898902C36UTO"));
  EXPECT_THAT(add({kTd3Second}), testing::SizeIs(1));
  EXPECT_THAT(add({kTd1Second, kTd1Third}), testing::SizeIs(1));
  EXPECT_THAT(add({kTd1First, kTd1Second, kTd1First}), testing::SizeIs(1));
  EXPECT_THAT(add({kTd3First}), testing::SizeIs(1));
  EXPECT_THAT(add({kTd3First}), ElementsAre(first));
  EXPECT_THAT(joiner.Finish(), ElementsAre(first));
}

TEST(ZoneJoiner, TakesAReadersLabelsForFraming) {
  ZoneJoiner joiner;
  std::string whole;
  std::vector<std::string> papers;
  for (const std::string& line : std::vector<std::string>{"START", absl::StrCat("OCR Line 1: ", kTd3First),
                                                          absl::StrCat("OCR Line 2: ", kTd3Second),
                                                          "OCR Line 3: ", "MSR Track 1: ", "END"}) {
    std::ranges::copy(joiner.Add(line), std::back_inserter(papers));
    whole += line + "\r\n";
  }
  EXPECT_THAT(papers, ElementsAre(Td3() + "\n"));
  EXPECT_EQ(Read(whole).mrz, Td3());
}

TEST(Zone, MayHaveNoEndButAPassportOf1999HasExpired) {
  const auto expiry = [](const char* start, const char* field) {
    return Read(identity::MadeZone{start, "N1", field}.Text()).expiry_date;
  };
  EXPECT_EQ(expiry("IDMDA", "<<<<<<"), "2099-12-31");
  EXPECT_EQ(expiry("IDVNM", "991231"), "2099-12-31");
  EXPECT_EQ(expiry("P<VNM", "991231"), "1999-12-31");
}

constexpr uint16_t kTravel = 5, kByZoneId = 10, kByNumberId = 7;

// Offices in memory. A passport's zone is any text here.
class StateInquiryTest : public testing::Test {
 protected:
  StateInquiryTest() {
    for (const char* id : {"PHL-DFA", "VNM-MOFA", "VNM-XNC", "VNMX-REG"}) {
      registry_.agencies.emplace_back().id = id;
      registry_.agencies.back().record_types = {kTravel};
      for (const uint16_t by : {kByNumberId, kByZoneId}) {
        registry_.agencies.back().lookup.keys.push_back({kTravel, by, 1, {}});
        registry_.agencies.back().lookup.budgets.push_back({"", kTravel, by, "border", 1000});
      }
    }
    Agency("VNM-MOFA").record_types = {1};
  }
  ledger::Agency& Agency(const char* id = "VNM-XNC") { return *registry_.FindAgency(id); }

  void Publish(const std::string& number, const std::string& mrz, Status status,
               const std::string& office = "VNM-XNC", std::string_view kind = "") {
    identity::PresentationFacts facts;
    facts.trait = kind;
    facts.attestation_number = records_.size();
    facts.record_type = identity::FindRecordType("travel_document");
    facts.issuer = office;
    facts.status = status;
    facts.issuer_suspended = Agency(office.c_str()).standing == ledger::Standing::kSuspended;
    const identity::PresentationResult record{JudgeStatus(facts, {}), "", facts};
    records_[office + LookupInput(*identity::FindLookupProfile(kByNumberId), {"VNM", number})].push_back(
        record);
    records_[office + LookupInput(*identity::FindLookupProfile(kByZoneId), {mrz})].push_back(record);
  }

  StateInquiry Inquiry(std::vector<Passport> passports) {
    return {"THA-IMM", "border", OfficesOf(registry_, "VNM"), std::move(passports)};
  }

  std::vector<Finding> Ask(const std::vector<Passport>& passports) {
    const auto ask = [&](const ledger::Agency& office, const ledger::LookupKey& key,
                         const std::vector<Bytes>& inputs) -> absl::StatusOr<OfficeReply> {
      calls_.push_back(inputs.size());
      if (office.id == away_) return absl::UnavailableError("away");
      const uint32_t left =
          BudgetOf(office.lookup, "THA-IMM", kTravel, key.profile, "border") - used_[key.profile];
      if (inputs.size() > left) return absl::PermissionDeniedError("");
      used_[key.profile] += inputs.size();
      absl::StatusOr<TagFinder::Found> found = TagFinder::Found();
      for (const Bytes& input : inputs) found->records.push_back(records_[office.id + input]);
      return OfficeReply{std::async(std::launch::deferred, [found] { return found; }),
                         static_cast<uint32_t>(left - inputs.size())};
    };
    std::vector<Finding> findings(passports.size());
    Inquiry(passports).Run(ask, [&](size_t i, const Finding& finding) { findings.at(i) = finding; });
    return findings;
  }
  // "outcome why: the paper's verdict"
  std::string Says(const std::string& number, const std::string& mrz) {
    const Passport passport{"VNM", number, "", mrz};
    const Finding finding = Ask({passport})[0];
    const identity::PresentationResult verdict = JudgeFinding(passport, finding);
    EXPECT_EQ(verdict.facts && !verdict.facts->attributes.empty(), finding.zone_matches);
    return absl::StrCat(std::string(OutcomeName(finding.outcome)), finding.why == Why::kNone ? "" : " ",
                        std::string(WhyName(finding.why)), ": ", std::string(verdict.reason.name()));
  }

  ledger::Registry registry_;
  std::map<Bytes, std::vector<identity::PresentationResult>> records_;
  std::map<uint16_t, uint32_t> used_;
  std::vector<size_t> calls_;
  std::string away_;
};

TEST_F(StateInquiryTest, IsGreenOnlyForTheWholeZoneAndThenCostsOneQuery) {
  Publish("N1", "zone", Status::kValid);
  EXPECT_EQ(Says("N1", "zone"), "valid: accepted");
  EXPECT_THAT(calls_, ElementsAre(1));
  EXPECT_EQ(Says("N1", "altered"), "number_only zone_differs: number_only");
  EXPECT_EQ(Says("N1", ""), "number_only no_zone: number_only");
  EXPECT_EQ(Says("N2", "other"), "not_registered: not_registered");
}

TEST_F(StateInquiryTest, IsRedOnlyIfThereAreMatchesAndNoneIsValid) {
  Publish("N1", "same", Status::kRevoked);
  EXPECT_EQ(Says("N1", "same"), "revoked: revoked");
  EXPECT_EQ(Says("N1", "altered"), "revoked: revoked");
  Publish("N1", "same", Status::kValid);
  EXPECT_EQ(Says("N1", "same"), "valid: accepted");
  Publish("N2", "old", Status::kRevoked);
  Publish("N2", "corrected", Status::kValid);
  EXPECT_EQ(Says("N2", "old"), "number_only zone_revoked: number_only");
  Publish("N3", "lost", Status::kRevoked);
  Publish("N3", "lost", Status::kSuspended);
  EXPECT_EQ(Says("N3", "lost"), "suspended: suspended");
  EXPECT_EQ(Says("N3", ""), "suspended: suspended");
}

TEST_F(StateInquiryTest, AnAgencyIsSkippedOnlyIfItHasDeclaredThatItIssuesVisasAlone) {
  ledger::Agency& consulate = Agency("VNM-MOFA");
  consulate.record_types = {kTravel};
  consulate.lookup = {};
  EXPECT_THAT(Says("N1", "P<VNM1"), HasSubstr("office_not_asked"));
  consulate.lookup.budgets = {{consulate.id, kTravel, kByNumberId, visas::kVisasOnlyPurpose, 0}};
  EXPECT_EQ(Says("N1", "P<VNM1"), "not_registered: not_registered");
  EXPECT_THAT(Says("N1", "V<VNM1"), HasSubstr("office_not_asked"));
}

TEST_F(StateInquiryTest, AnOldRecordWithoutAKindDoesNotVouchForARevokedVisa) {
  Publish("X1", "V<VNM1", Status::kValid);
  Publish("X1", "V<VNM2", Status::kRevoked, "VNM-XNC", "visa");
  EXPECT_EQ(Ask({{"VNM", "X1", "", "", /*may_be_other_kind=*/true}})[0].outcome, Outcome::kRevoked);
}

TEST_F(StateInquiryTest, ANumberOfUnstatedKindMayBeACardsOrAVisas) {
  const auto outcome = [&] { return Ask({{"VNM", "X1", "", "", /*may_be_other_kind=*/true}})[0].outcome; };
  Publish("X1", "V<VNM1", Status::kRevoked, "VNM-XNC", "visa");
  Publish("X1", "V<VNM2", Status::kValid, "VNM-XNC", "visa");
  EXPECT_EQ(outcome(), Outcome::kRevoked);
  EXPECT_EQ(Says("X1", ""), "not_registered: not_registered");
  Publish("X1", "P<VNM1", Status::kValid, "VNM-XNC", "passport");
  EXPECT_EQ(outcome(), Outcome::kNumberOnly);
  Publish("X1", "IDVNM1", Status::kSuspended, "VNM-XNC", "card");
  EXPECT_EQ(outcome(), Outcome::kSuspended);
}

TEST_F(StateInquiryTest, AVisaIsNotTakenForThePassportWithItsNumber) {
  Publish("X1", "P<VNM1", Status::kRevoked);
  EXPECT_EQ(Says("X1", "V<VNM1"), "not_registered: not_registered");
}

TEST_F(StateInquiryTest, ARecordOfAnEarlierReleaseStaysRedByNumberAndVouchesForNoStolenPassport) {
  Publish("X1", "IDVNM1", Status::kRevoked);
  EXPECT_EQ(Says("X1", "IDVNM altered"), "revoked: revoked");
  EXPECT_TRUE(Ask({{"VNM", "X1"}})[0].is_kind_unknown());
  Publish("X2", "V<VNM2", Status::kValid);
  Publish("X2", "P<VNM2", Status::kRevoked, "VNM-XNC", "passport");
  EXPECT_EQ(Says("X2", ""), "revoked: revoked");
  EXPECT_FALSE(Ask({{"VNM", "X2"}})[0].is_kind_unknown());
}

TEST_F(StateInquiryTest, OnlyTheStatesOwnMembersSpeakForIt) {
  Publish("N1", "zone", Status::kValid, "PHL-DFA");
  Publish("N1", "zone", Status::kValid, "VNMX-REG");
  Publish("N1", "zone", Status::kValid, "VNM-MOFA");
  EXPECT_EQ(Says("N1", "zone"), "not_registered: not_registered");
  Agency("VNM-MOFA").record_types = {kTravel};
  EXPECT_EQ(Says("N1", "zone"), "valid: accepted");
  away_ = "VNM-XNC";
  EXPECT_EQ(Says("N1", "zone"), "not_asked no_answer: office_not_asked")
      << "it may have revoked the passport";
  away_ = "VNM-MOFA";
  EXPECT_EQ(Says("N1", "zone"), "not_asked no_answer: office_not_asked")
      << "the other office's no is not enough";
  Agency("VNM-MOFA").standing = ledger::Standing::kFormer;
  Agency().standing = ledger::Standing::kSuspended;
  Publish("N1", "zone", Status::kValid);
  EXPECT_EQ(Says("N1", "zone"), "not_asked status_in_doubt: issuer_suspended");
}

TEST_F(StateInquiryTest, AnOfficeMayOfferOnlyOneWayOrNone) {
  Publish("N1", "zone", Status::kValid);
  const ledger::LookupRules both = Agency().lookup;
  Agency().lookup.keys = {both.keys[0]};
  EXPECT_EQ(Says("N1", "zone"), "number_only no_key: number_only");
  EXPECT_EQ(Says("N2", "other"), "not_registered: not_registered");
  for (ledger::LookupBudget& row : Agency().lookup.budgets) row.purpose = "visa";
  EXPECT_EQ(Says("N1", "zone"), "not_asked not_permitted: office_not_asked");
  EXPECT_THAT(Ask({{"VNM", "N1"}})[0].other_purposes, ElementsAre("visa"));
  Agency().lookup = {{both.keys[1]}, both.budgets};
  EXPECT_EQ(Says("N1", "zone"), "valid: accepted");
  EXPECT_EQ(Says("N2", "other"), "not_registered: not_registered");
  EXPECT_EQ(Says("N1", ""), "not_asked no_key: office_not_asked");
}

TEST_F(StateInquiryTest, AsksInBatchesAndUsesWhatIsLeftOfABudget) {
  std::vector<Passport> list;
  list.reserve(200);
  for (int i = 0; i < 200; ++i) list.push_back({"VNM", std::to_string(i)});
  const std::vector<Queries> counted = Inquiry(list).Count();
  ASSERT_EQ(counted.size(), 1u);
  EXPECT_EQ(std::tuple(counted[0].office, counted[0].by, counted[0].at_most, counted[0].per_day),
            std::tuple("VNM-XNC", "document", 200u, 1000u));
  used_[kByNumberId] = 770;
  EXPECT_EQ(Ask(list).back().left_today, 30u);
  EXPECT_THAT(calls_, ElementsAre(64, 64, 64, 8));
  calls_.clear();
  const std::vector<Finding> findings = Ask(list);
  EXPECT_THAT(calls_, ElementsAre(64, 1, 29));
  EXPECT_EQ(findings[29].outcome, Outcome::kNotRegistered);
  EXPECT_EQ(findings[30].why, Why::kBudgetUsedUp);
  EXPECT_EQ(findings[199].why, Why::kBudgetUsedUp);
}

TEST_F(StateInquiryTest, CountsBothKeysWhileOneIsReplacedAndWaitsOnlyOnceForAnOffice) {
  Agency().lookup.keys.push_back({kTravel, kByZoneId, 2, {}});
  const std::vector<Passport> list(100, {"VNM", "N1", "", "zone"});
  const std::vector<Queries> counted = Inquiry(list).Count();
  EXPECT_THAT((std::vector{counted.at(0).at_most, counted.at(1).at_most}), ElementsAre(200, 100));
  Ask(list);
  EXPECT_EQ(used_, (std::map<uint16_t, uint32_t>{{kByNumberId, 100}, {kByZoneId, 200}}));
  calls_.clear();
  away_ = "VNM-XNC";
  EXPECT_EQ(Ask(list).back().why, Why::kNoAnswer);
  EXPECT_THAT(calls_, ElementsAre(64, 64)) << "once in each way";
}

}  // namespace
}  // namespace symbolon::passports
