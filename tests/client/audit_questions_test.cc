// Questions to an audited ledger get the answers of a plain replay.

#include "tests/client/audit_questions.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <map>
#include <optional>
#include <random>
#include <set>

#include "base/error_reason.h"
#include "base/text_encoding.h"
#include "client/audit/audit_report.h"
#include "client/audit/period.h"
#include "client/audit/run_audit.h"
#include "client/past/past_status.h"
#include "files/atomic_file.h"
#include "identity/present.h"
#include "tests/identity/issued.h"

namespace symbolon {
namespace {

namespace fixtures = ledger::fixtures;
using fixtures::TestNetwork;
using ::testing::ContainsRegex;
using ::testing::Each;
using ::testing::HasSubstr;

std::string DayOfLedger(uint64_t time_ms) {
  return TimeText(time_ms).substr(0, 10);
}

// Draws a history, and notes what each entry did as it is applied.
class DrawnLedger {
 public:
  struct Fact {
    uint64_t time_ms = 0;
    std::set<std::string> kinds{};  // This is empty for Raft's own entries.
    std::set<std::pair<std::string, std::string>> agencies_and_keys{};
    std::vector<std::string> statuses{};  // These are those of all attestations after the entry.
  };

  explicit DrawnLedger(uint32_t seed) : random_(seed) {}
  uint64_t Draw(uint64_t below) { return random_() % below; }

  void Step() {
    if (Draw(6) == 0) ledger.Wait(Draw(30) * kHourOfLedgerMs);
    const size_t agency = Draw(3);
    const uint64_t choice = Draw(20);
    // Now and then an agency signs with a key that has ended.
    const uint32_t key = Draw(8) == 0 ? 1 : keys_[agency];
    const uint64_t sequence = ledger.state().ExpectedSequence(TestNetwork::AgencyId(agency), key);
    Fact fact{.time_ms = ledger.now_ms(),
              .agencies_and_keys = {{TestNetwork::AgencyId(agency), std::to_string(key)}}};
    if (choice == 0) {
      ledger.AppendNoOp();
    } else if (choice <= 2) {
      Decide(agency, fact);
    } else if (choice <= 8 || issuers_.empty()) {
      const auto count = static_cast<uint32_t>(1 + Draw(3));
      ledger.Append(
          MakeBatch(ledger.network(),
                    {.agency = agency, .key_id = key, .sequence = sequence, .count = count, .salt = {}}));
      issuers_.insert(issuers_.end(), count, agency);
      fact.kinds = {"batch"};
    } else {
      ChangeStatuses(agency, key, sequence, fact);
    }
    if (ledger.entries().back().outcome.verdict != ledger::Verdict::kAccepted) fact.kinds.insert("rejected");
    for (uint64_t number = 0; number < issuers_.size(); ++number) fact.statuses.push_back(StatusNow(number));
    facts.push_back(fact);
  }

  std::vector<uint64_t> Matching(const EntryFilter& filter) const {
    std::vector<uint64_t> newest_first;
    for (uint64_t index = facts.size(); index > 0; --index) {
      const Fact& fact = facts[index - 1];
      const std::string day = DayOfLedger(fact.time_ms);
      const bool is_of_agency = std::ranges::any_of(fact.agencies_and_keys, [&](const auto& party) {
        return party.first == filter.agency && (filter.key.empty() || party.second == filter.key);
      });
      if (!fact.kinds.empty() && day >= filter.first && (filter.last.empty() || day <= filter.last) &&
          (filter.kind.empty() || fact.kinds.contains(filter.kind)) &&
          (filter.agency.empty() || is_of_agency))
        newest_first.push_back(index);
    }
    return newest_first;
  }

  // Returns the statuses that the attestation had on the day, in order.
  std::vector<std::string> StatusesOn(uint64_t number, const std::string& day) const {
    std::vector<std::string> statuses = {"not_attested"};
    for (const Fact& fact : facts) {
      if (number >= fact.statuses.size() || DayOfLedger(fact.time_ms) > day) continue;
      if (DayOfLedger(fact.time_ms - 1) < day) statuses.clear();
      if (statuses.empty() || statuses.back() != fact.statuses[number])
        statuses.push_back(fact.statuses[number]);
    }
    return statuses;
  }

  fixtures::TestLedger ledger{3, /*issue_all=*/true};
  std::vector<Fact> facts;

 private:
  // The stewards replace the agency's key, or suspend the agency, or end its suspension.
  void Decide(size_t agency, Fact& fact) {
    ledger::Agency terms = *ledger.state().registry().FindAgency(TestNetwork::AgencyId(agency));
    const bool is_member = terms.standing == ledger::Standing::kMember, renews = is_member && Draw(3) > 0;
    if (!renews) terms.standing = is_member ? ledger::Standing::kSuspended : ledger::Standing::kMember;
    const uint32_t key = renews ? std::max(keys_[agency], 2u) + 1 : keys_[agency];
    terms.nodes.clear();
    terms.batch_keys = {{key, TestNetwork::BatchKeyOf(agency, key).public_key()}};
    const std::vector<size_t> stewards = Draw(5) == 0 ? std::vector<size_t>{2} : std::vector<size_t>{0, 1};
    if (ledger.AppendDecision(ledger::ChangeAgency{terms}, stewards).verdict == ledger::Verdict::kAccepted)
      keys_[agency] = key;
    fact.kinds = {"governance"};
    fact.agencies_and_keys = {{terms.id, ""}};
    for (const size_t steward : stewards)
      fact.agencies_and_keys.emplace(TestNetwork::AgencyId(steward), "steward-1");
  }

  void ChangeStatuses(size_t agency, uint32_t key, uint64_t sequence, Fact& fact) {
    const auto draw_own = [&] {
      uint64_t number = Draw(issuers_.size());
      for (int again = 0; again < 5 && issuers_[number] != agency; ++again) number = Draw(issuers_.size());
      return number;
    };
    std::vector<ledger::StatusChange> changes;
    for (const uint64_t number : Draw(3) == 0 ? std::set{draw_own(), draw_own()} : std::set{draw_own()}) {
      const bool is_suspended = ledger.state().StatusOf(number) == ledger::Status::kSuspended;
      const ledger::Status other = is_suspended ? ledger::Status::kValid : ledger::Status::kSuspended;
      changes.push_back({number, Draw(4) == 0 ? ledger::Status::kRevoked : other, std::nullopt});
      if (changes.back().status == ledger::Status::kRevoked && Draw(2) == 0)
        changes.back().successor = draw_own();
    }
    fact.kinds = {"status"};
    if (ledger.Append(MakeStatus(ledger.network(), agency, sequence, changes, key)).verdict !=
        ledger::Verdict::kAccepted)
      return;
    for (const ledger::StatusChange& change : changes) {
      fact.kinds.insert(
          std::array{"reinstatement", "revocation", "suspension"}[static_cast<size_t>(change.status)]);
      if (change.successor) replaced_.insert(change.attestation_number);
    }
  }

  std::string StatusNow(uint64_t number) {
    const ledger::Status status = *ledger.state().StatusOf(number);
    const ledger::Agency& issuer =
        *ledger.state().registry().FindAgency(TestNetwork::AgencyId(issuers_[number]));
    if (status == ledger::Status::kVoid) return "not_attested";
    if (replaced_.contains(number)) return "replaced";
    if (status == ledger::Status::kValid && issuer.standing == ledger::Standing::kSuspended)
      return "issuer_suspended";
    return std::string(ledger::StatusName(status));
  }

  std::mt19937 random_;
  std::array<uint32_t, 3> keys_ = {1, 1, 1};
  std::vector<size_t> issuers_;
  std::set<uint64_t> replaced_;
};

class DrawnAuditQuestions : public AuditQuestions, public ::testing::WithParamInterface<uint32_t> {
 protected:
  // The index is built by several audits.
  void SetUp() override {
    for (int audits = 0; audits < 3; ++audits) {
      for (int steps = 0; steps < 90; ++steps) drawn_.Step();
      drawn_.ledger.Wait(2 * kDayOfLedgerMs);
      Export(drawn_.ledger);
      const Audited audit = Audit();
      ASSERT_TRUE(audit.Agrees());
      ASSERT_EQ(audit.IsIncremental(), audits > 0);
    }
  }
  std::string DrawDay() {
    return DayOfLedger(drawn_.facts[drawn_.Draw(drawn_.facts.size())].time_ms -
                       drawn_.Draw(2) * kDayOfLedgerMs);
  }
  EntryFilter DrawFilter() {
    EntryFilter filter;
    if (drawn_.Draw(2) == 0) filter.first = DrawDay();
    if (drawn_.Draw(2) == 0) filter.last = std::max(filter.first, DrawDay());
    if (drawn_.Draw(3) > 0) filter.kind = kEntryFilterKinds[drawn_.Draw(kEntryFilterKinds.size())];
    const auto& [agency, key] = *drawn_.facts[drawn_.Draw(drawn_.facts.size())].agencies_and_keys.rbegin();
    if (drawn_.Draw(3) > 0) filter.agency = agency;
    if (!filter.agency.empty() && drawn_.Draw(2) == 0) filter.key = key;
    return filter;
  }

  DrawnLedger drawn_{GetParam()};
};

TEST_P(DrawnAuditQuestions, FiltersFindWhatAPlainReplayFinds) {
  std::set<std::string> verdicts;
  for (int filters = 0; filters < 120; ++filters) {
    const EntryFilter filter = DrawFilter();
    SCOPED_TRACE(fmt::format("{} to {}, {}, {}, key {}", filter.first, filter.last, filter.kind,
                             filter.agency, filter.key));
    const std::vector<uint64_t> expected = drawn_.Matching(filter);
    std::vector<uint64_t> found;
    Json newer_entries;
    for (Json before = UINT64_MAX; !before.is_null();) {
      const Json page = List(filter, before, 17).value();
      EXPECT_EQ(page["matches"], expected.size());
      EXPECT_EQ(page["skipped"], found.size());
      EXPECT_EQ(page["newer"].is_null() ? Json() : List(filter, page["newer"], 17)->at("entries"),
                newer_entries);
      for (const Json& entry : page["entries"]) {
        found.push_back(entry["entry"]);
        verdicts.insert(entry["verdict"]);
      }
      newer_entries = page["entries"];
      before = page["older"];
    }
    EXPECT_EQ(found, expected);
  }
  EXPECT_THAT(verdicts, ::testing::IsSupersetOf({"accepted", "key_not_valid"}));
}

TEST_P(DrawnAuditQuestions, PastStatusesAreThoseOfAPlainReplay) {
  std::set<std::string> seen;
  Audit([&](const Audited& audit, const AuditIndex& index, const AuditedLedger& ledger) {
    for (int days = 0; days < 12; ++days) {
      const std::string day = DrawDay();
      const PastStatus past(audit, index, ledger.archive, ParsePeriod(day).value());
      for (uint64_t number = 0; number <= audit.report.attestations; ++number) {
        const Json status = past.OfNumber(number).value();
        const std::vector<std::string> expected = drawn_.StatusesOn(number, day);
        std::vector<std::string> found;
        // A plain replay does not look ahead to a link.
        for (const Json& span : status["spans"])
          found.push_back(span["status"] == "replacement_pending" ? "valid" : TextField(span, "status"));
        EXPECT_EQ(found, expected) << number << " on " << day;
        EXPECT_EQ(status["status_then"],
                  expected.size() == 1 ? TextField(status["spans"][0], "status") : "changed");
        EXPECT_EQ(status["complete"], true);
        seen.insert(status["status_then"]);
      }
    }
    return absl::OkStatus();
  });
  EXPECT_THAT(seen, ::testing::IsSupersetOf(
                        {"not_attested", "valid", "suspended", "revoked", "changed", "issuer_suspended"}));
}

TEST_P(DrawnAuditQuestions, EveryEntryHasTheProofOfTheWholeTreeAndItsSignersKey) {
  Audit([&](const Audited&, const AuditIndex&, const AuditedLedger& ledger) {
    for (uint64_t index = 1; index <= drawn_.facts.size(); ++index) {
      const Json entry = ShowEntry(ledger, index).value();
      Json proof = Json::array();
      for (const Digest& hash : drawn_.ledger.LedgerPath(index)) proof.push_back(ToHex(hash));
      EXPECT_EQ(entry["proof"], proof);
      EXPECT_EQ(entry["hash"], ToHex(drawn_.ledger.entries()[index - 1].outcome.leaf_hash));
      if (!entry.contains("agency")) continue;
      const Json& signer = entry["signers"][0];
      const ledger::BatchKey& key =
          *drawn_.ledger.state()
               .registry()
               .FindAgency(TextField(signer, "agency"))
               ->FindBatchKey(static_cast<uint32_t>(std::stoul(TextField(signer, "key"))));
      EXPECT_EQ(signer["public_key"], ToHex(key.key));
      EXPECT_EQ(signer.value("valid_before", ledger::kOpenEnd) <= index, entry["verdict"] == "key_not_valid");
    }
    EXPECT_EQ(ReasonOf(ShowEntry(ledger, drawn_.facts.size() + 1).status()), "no_such_entry");
    return absl::OkStatus();
  });
}

INSTANTIATE_TEST_SUITE_P(Seeds, DrawnAuditQuestions, ::testing::Values(1u, 2u, 3u));

// Attestation 0 is a passport that expires on 6 October 2024. It is attested on the 4th, and revoked on the 9th.
class PassportQuestions : public AuditQuestions {
 protected:
  void SetUp() override { Attest("P"); }
  void Attest(const std::string& code) {
    const std::map<std::string, std::string> attributes = {{"document_code", code},
                                                           {"given_name", "MARIA NIÑA"},
                                                           {"given_name_latin", "MARIA<NINA"},
                                                           {"family_name_latin", "DELA<CRUZ"},
                                                           {"birth_date", "1994-09-17"},
                                                           {"expiry_date", "2024-10-06"}};
    const identity::RecordType& type = *identity::FindRecordType("travel_document");
    identity::Credential credential(type);
    std::vector<std::string> names;
    for (const auto& [name, value] : attributes) {
      credential.record.values[static_cast<size_t>(FindSlot(type, name) - type.slots.data())] = value;
      names.push_back(name);
    }
    credential.statement.statement = {
        .issuer = TestNetwork::AgencyId(0), .record_type = type.type, .version = 1};
    credential.secret = identity::RecordSecret(Sha256("secret"));
    paper_ = identity::Present(credential, names).value();
    const ledger::BatchBody body(
        {identity::RecordTree::Build(credential.record, credential.secret)->commitment()});
    const ledger::BatchHeader header =
        MakeBatchHeader(ledger_.network(), {.record_type = type.type, .salt = {}}, body);
    ledger_.Append(
        {ledger::Kind::kBatch, SignBatch(header, TestNetwork::BatchKeyOf(0)), EncodeBatchBody(body), 1});
    ledger_.AppendBatch(0, 1);
    ledger_.Wait(5 * kDayOfLedgerMs + 12 * kHourOfLedgerMs);
    ledger_.AppendStatus(0, {{0, ledger::Status::kRevoked, std::nullopt}});
    ledger_.Wait(kHourOfLedgerMs);
    Export(ledger_);
    ASSERT_TRUE(Audit().Agrees());
  }
  identity::Presentation PaperWithNumber(uint64_t number) {
    identity::Presentation paper = paper_;
    std::get<ledger::SignedStatement>(paper.proof).statement.attestation_number = number;
    return paper;
  }

  fixtures::TestLedger ledger_{3, /*issue_all=*/true};
  identity::Presentation paper_;
};

TEST_F(PassportQuestions, APaperIsValidUntilItExpiresOrIsRevoked) {
  EXPECT_EQ(StatusAt("2024-10-03", paper_)["status_then"], "not_attested");
  EXPECT_EQ(StatusAt("2024-10-06", paper_)["status_then"], "valid");
  EXPECT_EQ(StatusAt("2024-10-06-05:00", paper_)["status_then"], "changed");
  EXPECT_EQ(StatusAt("2024-10-07", paper_)["status_then"], "expired");
  EXPECT_EQ(StatusAt("2024-10-09T18:59+07:00", uint64_t{0})["status_then"], "valid");
  EXPECT_EQ(StatusAt("2024-10-09T19:01+07:00", uint64_t{0})["status_then"], "revoked");
}

TEST_F(PassportQuestions, AnAlteredPaperGetsNoStatus) {
  EXPECT_EQ(StatusAt("2024-10-05", PaperWithNumber(1))["status_then"], "not_this_record");
  EXPECT_EQ(StatusAt("2024-10-05", PaperWithNumber(2))["status_then"], "beyond_ledger");
  identity::Presentation of_other_issuer = paper_;
  std::get<ledger::SignedStatement>(of_other_issuer.proof).statement.issuer = TestNetwork::AgencyId(1);
  EXPECT_EQ(StatusAt("2024-10-05", of_other_issuer)["status_then"], "not_this_record");
  paper_.disclosures.back().value = "2034-10-06";
  const Json status = StatusAt("2024-10-05", paper_);
  EXPECT_EQ(status["status_then"], "not_this_record");
  EXPECT_FALSE(status.contains("attributes"));
  EXPECT_EQ(ExitCodeOfPastStatuses(Json::array({status})), kNotVerified);
}

TEST_F(PassportQuestions, NothingIsSaidAboutTheTimeAfterTheSignedHead) {
  const Json today = StatusAt("2024-10-09", uint64_t{1}), tomorrow = StatusAt("2024-10-10", uint64_t{1});
  EXPECT_EQ(today["status_then"], "valid");
  EXPECT_EQ(ExitCodeOfPastStatuses(Json::array({today})), kStatusUnknown);
  EXPECT_EQ(tomorrow["status_then"], "unknown");
  EXPECT_EQ(ExitCodeOfPastStatuses(Json::array({tomorrow})), kStatusUnknown);
}

TEST_F(PassportQuestions, TheReportNamesTheHeadAndTheLaterRevocation) {
  const Json status = StatusAt("2024-10-05", paper_);
  const Audited audit = Audit();
  const std::string text = PastStatusText(audit, Json::array({status}));
  EXPECT_THAT(text, HasSubstr("NO CHECK OF TODAY'S STATUS"));
  EXPECT_THAT(text, HasSubstr("Later, 9 October 2024 at 12:00:07 UTC: revoked (entry 3)"));
  EXPECT_THAT(text, HasSubstr("Person          MARIA NINA DELA CRUZ, born 1994-09-17\n"));
  EXPECT_THAT(PastStatusText(audit, Json::array({status, status})), HasSubstr("has 2 answers"));
  EXPECT_THAT(text, HasSubstr(ToHex(Sha256(audit.head))));
  EXPECT_THAT(text, HasSubstr("--paper PAPER --at '2024-10-05'"));
}

TEST_F(PassportQuestions, WithoutAPaperTheReportCallsNothingValid) {
  EXPECT_THAT(TextsOf(StatusAt("2024-10-05", paper_)), Each(HasSubstr("Status at that time: It was valid.")));
  EXPECT_THAT(TextsOf(StatusAt("2024-10-05", uint64_t{0})),
              Each(ContainsRegex(
                  "It was not revoked or suspended.*\"Not revoked or suspended\" does not mean valid.")));
}

TEST_F(PassportQuestions, ALaterRevocationLeavesOpenWhetherItWasEverRight) {
  constexpr char kLeftOpen[] =
      "It was valid. THE ISSUER LATER WITHDREW IT. The ledger does not say why, or whether it was wrong from "
      "the start. Ask the issuer. Before: attested, ";
  EXPECT_THAT(TextsOf(StatusAt("2024-10-05", paper_)), Each(HasSubstr(kLeftOpen)));
  EXPECT_EQ(StatusAt("2024-10-09", uint64_t{0}).at("withdrawn_later"), true)
      << "on the day of the revocation";
  EXPECT_EQ(StatusAt("2024-10-01", uint64_t{0}).at("withdrawn_later"), false) << "nothing is called valid";
  EXPECT_THAT(TextsOf(StatusAt("2024-10-05", uint64_t{1})), Each(::testing::Not(HasSubstr("WITHDREW"))));
}

TEST_F(PassportQuestions, TheDayTheTimesAndTheExpiryAreThoseOfTheZone) {
  EXPECT_EQ(StatusAt("2024-10-06", paper_, "America/Lima")["status_then"], "valid");
  const Json status = StatusAt("2024-10-07", paper_, "Asia/Bangkok");
  EXPECT_EQ(status["status_then"], "expired");
  EXPECT_EQ(status["from"], "2024-10-06 17:00:00 UTC");
  EXPECT_THAT(TextsOf(status),
              Each(ContainsRegex("7 October 2024, the whole day .?[Tt]ime zone Asia/Bangkok")));
  EXPECT_THAT(TextsOf(status), Each(HasSubstr("Later: revoked, 9 October 2024 at 19:00:07 UTC+07:00")));
}

class VisaQuestions : public PassportQuestions {
 protected:
  void SetUp() override { Attest("V"); }
};

TEST_F(VisaQuestions, AVisaIsNotCalledValidBecauseItsFirstDayIsUnknown) {
  EXPECT_THAT(TextsOf(StatusAt("2024-10-05", paper_)),
              Each(ContainsRegex("It was not revoked or suspended.*The paper's code does not show when")));
}

TEST_F(PassportQuestions, AMistypedFilterIsNoEmptyResult) {
  EXPECT_THAT(std::string(List({.agency = "aaa"}).status().message()),
              HasSubstr("AAA-REG, BBB-REG, CCC-REG"));
  EXPECT_EQ(ReasonOf(List({.key = "1"}).status()), "no_such_agency");
  EXPECT_EQ(ReasonOf(List({.agency = "AAA-REG", .key = "9"}).status()), "no_such_key");
  EXPECT_EQ(ReasonOf(List({.kind = "revoked"}).status()), "no_such_kind");
  EXPECT_EQ(ReasonOf(List({.first = "2024-10-05", .last = "2024-10-04"}).status()), "days_reversed");
  for (const char* const day : {"2024-02-30", "24-10-04", "04/10/2024", "1969-12-31", "infinite-future"})
    EXPECT_EQ(ReasonOf(List({.first = day}).status()), "bad_time") << day;
}

TEST_F(PassportQuestions, ADamagedArchiveIsNoEmptyResultAndIsRebuilt) {
  const Json entries = List({})->at("entries");
  for (const std::string name : {"headers", "places", "lists", "archive"}) {
    ASSERT_TRUE(files::WriteFileAtomically(request_.state + "/" + name + ".audit-cache", "").ok());
    EXPECT_THAT(std::string(List({}).status().message()), HasSubstr("Add --profile or --bundle")) << name;
    EXPECT_EQ(List({}, UINT64_MAX, 1000, /*audits=*/true)->at("entries"), entries) << name;
  }
}

TEST_F(PassportQuestions, ALedgerThatFailsItsAuditAnswersNothing) {
  ASSERT_TRUE(files::WriteFileAtomically(request_.bundle + "/" + BodyPath(2), "altered").ok());
  request_.full = true;
  EXPECT_TRUE(StatusAt("2024-10-05", uint64_t{0}).is_null());
  EXPECT_EQ(ReasonOf(List({}).status()), "not_indexed");
  EXPECT_EQ(ReasonOf(List({}, UINT64_MAX, 1000, /*audits=*/true).status()), "not_sound");
}

class WrongClockQuestions : public AuditQuestions {
 protected:
  fixtures::TestTransaction Revocation() { return ChangeTo(ledger::Status::kRevoked); }
  fixtures::TestTransaction ChangeTo(ledger::Status status) {
    return MakeStatus(ledger_.network(), 0, ledger_.state().ExpectedSequence(TestNetwork::AgencyId(0), 1),
                      {{0, status, std::nullopt}});
  }
  void ExportADayLater() {
    ledger_.Wait(kDayOfLedgerMs);
    ledger::EntryHeader header = ledger_.Next({ledger::Kind::kNoOp, "", "", 0});
    header.term = ledger_.state().place().term;
    ledger_.AppendBytes(EncodeEntryHeader(header), "");
    Export(ledger_);
  }
  // Returns the cause of the doubt if there is one, and otherwise the status.
  std::string Then(const std::string& time, uint64_t number = 0) {
    const Json status = StatusAt(time, number);
    if (!status.contains("doubtful_date")) return status.at("status_then");
    EXPECT_EQ(status.at("status_then"), "unknown");
    EXPECT_EQ(ExitCodeOfPastStatuses(Json::array({status})), kStatusUnknown);
    EXPECT_THAT(PastStatusLines(Audit(), Json::array({status})),
                ::testing::Contains(HasSubstr("dates cannot be trusted")));
    return status.at("doubtful_date").at("cause");
  }

  fixtures::TestLedger ledger_{3, /*issue_all=*/true};
};

// Attestations 0 and 1 are made on 4 October 2024. At noon on the 6th, the leader's clock is 8 hours fast for entries 2 and 3.
class FastClockQuestions : public WrongClockQuestions {
 protected:
  void SetUp() override {
    ledger_.AppendBatch(0, 2);
    ledger_.Wait(2 * kDayOfLedgerMs + 12 * kHourOfLedgerMs);
    for (uint64_t sequence = 0; sequence < 2; ++sequence) {
      AppendAhead(MakeBatch(ledger_.network(),
                            {.agency = 1,
                             .sequence = ledger_.state().ExpectedSequence(TestNetwork::AgencyId(1), 1),
                             .salt = {}}));
    }
  }
  void AppendAhead(const fixtures::TestTransaction& transaction) {
    ledger::EntryHeader header = ledger_.Next(transaction);
    header.time_ms = ledger_.now_ms() + 8 * kHourOfLedgerMs;
    ledger_.AppendBytes(EncodeEntryHeader(header), transaction.body);
  }
};

TEST_F(FastClockQuestions, TheAuditNamesEntriesThatAreDatedAfterTheirHead) {
  request_.state.clear();
  Export(ledger_);
  const Audited audit = Audit();
  EXPECT_TRUE(audit.Agrees());
  EXPECT_EQ(AuditJson(audit)["dated_ahead"], ParseJson(R"([{"first_entry": 2, "last_entry": 3,
      "head_time": "2024-10-06 12:00:08 UTC", "from": "2024-10-04 00:00:05 UTC", "until": "2024-10-06 20:00:07 UTC"}])"));
  EXPECT_THAT(AuditText(audit), HasSubstr("Entries 2 to 3 are dated ahead"));

  ExportADayLater();
  EXPECT_TRUE(Audit().dated_ahead.empty());
  request_.since = request_.bundle + "/earlier";
  ASSERT_TRUE(files::WriteFileAtomically(request_.since, audit.head).ok());
  EXPECT_EQ(Audit().dated_ahead, audit.dated_ahead);
}

TEST_F(FastClockQuestions, TheStateKeepsThemAfterRealTimeHasCaughtUp) {
  Export(ledger_);
  Audit();
  ledger_.Append(Revocation());
  ExportADayLater();
  for (const bool full : {false, true}) {
    request_.full = full;
    EXPECT_EQ(Then("2024-10-06T16:00"), "dated_ahead");
    EXPECT_EQ(Then("2024-10-06"), "dated_ahead");
    EXPECT_EQ(Then("2024-10-06T16:00", 2), "dated_ahead");
    EXPECT_EQ(Then("2024-10-06T16:00", 1), "valid");
    EXPECT_EQ(Then("2024-10-03"), "not_attested");
    EXPECT_EQ(Then("2024-10-06T20:01"), "revoked");
  }
  EXPECT_TRUE(List({.last = "2024-10-06T16:00", .kind = "revocation"})->contains("dated_ahead"));
  EXPECT_FALSE(List({.first = "2024-10-07"})->contains("dated_ahead"));

  ASSERT_TRUE(files::WriteFileAtomically(request_.state + "/dated-ahead", "damaged").ok());
  EXPECT_TRUE(absl::IsDataLoss(List({}, UINT64_MAX, 1000, /*audits=*/true).status()));
}

TEST_F(FastClockQuestions, TheHeadThatAnEarlierReleaseHasKeptShowsThem) {
  AppendAhead(Revocation());
  Export(ledger_);
  EXPECT_EQ(Then("2024-10-03"), "dated_ahead");
  ASSERT_TRUE(std::filesystem::remove(request_.state + "/dated-ahead"));
  ExportADayLater();
  EXPECT_EQ(Then("2024-10-06T16:00"), "dated_ahead");
}

TEST_F(FastClockQuestions, RunsOfSeveralAuditsMerge) {
  for (int audits = 0; audits < 2; ++audits) {
    ledger_.AppendNoOp();
    Export(ledger_);
    EXPECT_EQ(Audit().dated_ahead.size(), 1u);
  }
  EXPECT_EQ(Audit().dated_ahead.at(0).first_entry, 2u);
  EXPECT_EQ(Audit().dated_ahead.at(0).last_entry, 5u);
}

TEST_F(FastClockQuestions, ARepeatedDateIsDoubtedWithoutAnEarlierHead) {
  for (int i = 0; i < 150; ++i) ledger_.AppendNoOp();
  ledger_.Append(Revocation());
  ExportADayLater();
  EXPECT_EQ(Then("2024-10-06T16:00"), "repeated_date");
  EXPECT_EQ(Then("2024-10-06T16:00", 1), "valid");
  EXPECT_EQ(Then("2024-10-03"), "not_attested");
  EXPECT_EQ(Then("2024-10-06T20:01"), "revoked");
}

TEST_F(FastClockQuestions, AllEntriesBetweenTheGapAndARepeatedDateAreDoubted) {
  AppendAhead(Revocation());
  ledger_.Wait(1000);
  AppendAhead(
      MakeBatch(ledger_.network(), {.agency = 0,
                                    .sequence = ledger_.state().ExpectedSequence(TestNetwork::AgencyId(0), 1),
                                    .count = 1,
                                    .salt = {}}));
  const uint64_t after_correction = ledger_.state().MakeHead().status_count;
  ledger_.AppendBatch(1, 1);
  ExportADayLater();
  EXPECT_EQ(Then("2024-10-06T16:00"), "repeated_date");
  EXPECT_EQ(Then("2024-10-06T16:00", after_correction), "repeated_date");
  EXPECT_EQ(Then("2024-10-06T16:00", 1), "valid");
}

// Attestations 0 and 1 are made on 4 October 2024, and 0 is suspended. On the 9th it is reinstated under a slow clock.
class SlowClockQuestions : public WrongClockQuestions {
 protected:
  void SetUp() override {
    ledger_.AppendBatch(0, 2);
    ledger_.Append(ChangeTo(ledger::Status::kSuspended));
    ledger_.Wait(4 * kDayOfLedgerMs);
    Export(ledger_);
  }
  void ReinstateADayLater(uint64_t days_slow) {
    ledger_.Wait(kDayOfLedgerMs);
    for (const fixtures::TestTransaction& transaction :
         {fixtures::TestTransaction{ledger::Kind::kNoOp, "", "", 0}, ChangeTo(ledger::Status::kValid)}) {
      ledger::EntryHeader header = ledger_.Next(transaction);
      header.term = 2;
      const uint64_t clock_ms = ledger_.now_ms() - days_slow * kDayOfLedgerMs;
      header.time_ms = std::max(clock_ms, ledger_.state().place().time_ms);
      ledger_.AppendBytes(EncodeEntryHeader(header), transaction.body);
    }
    ExportADayLater();
  }
};

TEST_F(SlowClockQuestions, TheLastAuditsHeadShowsEntriesThatAreDatedBehindAndTheStateKeepsThem) {
  EXPECT_TRUE(Audit().dated_behind.empty());
  ReinstateADayLater(/*days_slow=*/3);
  const Audited audit = Audit();
  EXPECT_TRUE(audit.Agrees());
  EXPECT_EQ(AuditJson(audit)["dated_behind"], ParseJson(R"([{"first_entry": 3, "last_entry": 4,
      "head_time": "2024-10-08 00:00:07 UTC", "until": "2024-10-10 00:00:10 UTC"}])"));
  EXPECT_THAT(AuditText(audit), HasSubstr("Entries 3 to 4 are dated before"));
  ExportADayLater();
  for (const bool full : {false, true}) {
    request_.full = full;
    EXPECT_EQ(Then("2024-10-05"), "suspended");
    EXPECT_EQ(Then("2024-10-07"), "dated_behind");
    EXPECT_EQ(Then("2024-10-08T12:00"), "dated_behind");
    EXPECT_EQ(Then("2024-10-07", 1), "valid");
    EXPECT_EQ(Then("2024-10-10T12:00"), "valid");
  }
  EXPECT_TRUE(List({.first = "2024-10-09", .kind = "reinstatement"})->contains("dated_behind"));
  EXPECT_FALSE(List({.last = "2024-10-05"})->contains("dated_behind"));

  ASSERT_TRUE(files::WriteFileAtomically(request_.state + "/dated-behind", "damaged").ok());
  EXPECT_TRUE(absl::IsDataLoss(List({}, UINT64_MAX, 1000, /*audits=*/true).status()));
}

TEST_F(SlowClockQuestions, AnEarlierReportOrTrustBundleShowsThemToo) {
  request_.state.clear();
  const Bytes earlier = Audit().head;
  ReinstateADayLater(/*days_slow=*/3);
  EXPECT_TRUE(Audit().dated_behind.empty());
  request_.since = request_.bundle + "/earlier";
  ASSERT_TRUE(files::WriteFileAtomically(request_.since, earlier).ok());
  EXPECT_EQ(Audit().dated_behind.size(), 1u);
  request_.since.clear();
  ASSERT_TRUE(WriteTrustFile(request_.trust, ledger_.network().genesis_bytes(), {}, earlier).ok());
  EXPECT_EQ(Audit().dated_behind.size(), 1u);
}

TEST_F(SlowClockQuestions, ADateThatANewLeaderRepeatsIsDoubtedWithoutAnEarlierHead) {
  ReinstateADayLater(/*days_slow=*/30);
  EXPECT_EQ(Then("2024-10-07"), "stopped_time");
  EXPECT_EQ(Then("2024-10-07", 1), "valid");
  ExportADayLater();
  EXPECT_EQ(Then("2024-10-10T12:00"), "valid");
}

TEST_F(SlowClockQuestions, RightClocksRaiseNoDoubt) {
  Audit();
  ReinstateADayLater(/*days_slow=*/0);
  EXPECT_EQ(Then("2024-10-07"), "suspended");
  EXPECT_EQ(Then("2024-10-09T12:00"), "valid");
}

}  // namespace
}  // namespace symbolon
