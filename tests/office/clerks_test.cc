// The log of a vault, its clerks, and their approvals.

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>

#include <filesystem>

#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "office/national/sessions.h"
#include "office/rules/suspension.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/audit/log_search.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/log/activity.h"
#include "office/vault/log/log_index.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/causes.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/staff/staff.h"
#include "office/vault/upgrade/upgrade.h"
#include "office/vault/vault.h"
#include "office/vault/writing/record_writer.h"
#include "tests/identity/records.h"
#include "tests/office/sqlite_work.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

class OfficeLogTest : public testing::Test {
 protected:
  OfficeLogTest() {
    std::string path = testing::TempDir() + "symbolon-clerks-XXXXXX";
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    folder_ = path;
    Reopen();
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  std::string File(const std::string& name = "vault") const { return (folder_ / name).string(); }
  void ActAs(const Actor& actor) { acting_.emplace(vault_->log(), Author{actor, vault_->log().why()}); }
  void Reopen() {
    acting_.reset();
    vault_ = *Vault::Open(File(), {File("vault.key"), {}}, true);
    ActAs({Actor::Kind::kSystemUser, "it"});
  }
  // As somebody who has the file, but not its key.
  void Sql(const std::string& sql) { ASSERT_TRUE((*OpenSqlite(File(), false))->Execute(sql).ok()); }
  void Because(const std::string& reason, const std::string& ground = "") {
    acting_.emplace(vault_->log(), Author{vault_->log().actor(), {ground, reason}});
  }

  static HeldRecord Birth(uint64_t number, std::optional<uint64_t> replaces = {}, const char* name = "Kan") {
    const std::string text = std::to_string(number);
    return {text,
            identity::RecordWith("birth", {{"given_name", name}, {"registration_number", text}}),
            {},
            RecordId::From(replaces)};
  }
  // The attestation of a version is 100 more than its id.
  template <typename... Records>
  void Publish(Records... records) {
    VaultBatch batch;
    batch.keep_until_ms = 1000;
    (batch.records.push_back(std::move(records)), ...);
    ASSERT_TRUE(vault_->writer(TestPermit::Make()).Add(batch).ok());
    ASSERT_TRUE(vault_->writer(TestPermit::Make())
                    .Confirm(batch.first, "receipt", batch.first.value(),
                             AttestationNumber(100 + batch.first.value()))
                    .ok());
    ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetDone(*vault_->outbox().Due(10)).ok());
  }
  void End(const std::vector<uint64_t>& ids, Standing standing) {
    ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetStanding(RecordId::From(ids), standing).ok());
    ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetDone(*vault_->outbox().Due(10)).ok());
  }

  // "actor act ids reason", the oldest first.
  std::vector<std::string> Lines(const LogQuery& query = {}) {
    std::vector<std::string> all;
    const std::vector<LogLine> lines = *SearchLog(*vault_, query);
    for (const LogLine& line : lines) {
      std::string text = line.is_damaged ? "damaged" : line.actor;
      for (const std::string& part : {line.act, line.records, line.ground, line.reason, line.approver})
        text += part.empty() ? "" : " " + part;
      all.insert(all.begin(), text);
    }
    return all;
  }
  std::string Export(const std::string& name, const LogPart& part = {}) {
    EXPECT_TRUE(ExportLog(*vault_, File(name), part).ok());
    return *files::ReadWholeFile(File(name), 1 << 20);
  }
  std::string FaultOf(const std::string& text, const std::optional<LogHead>& earlier = {}) {
    EXPECT_TRUE(files::WriteFileAtomically(File("checked"), text).ok());
    return CheckLogExport(File("checked"), earlier)->fault;
  }

  std::filesystem::path folder_;
  std::unique_ptr<Vault> vault_;
  std::optional<OfficeLog::As> acting_;
};

TEST_F(OfficeLogTest, HasOneLineForEachChange) {
  Publish(Birth(11), Birth(12), Birth(13));
  Publish(Birth(11, 1, "Mali"), Birth(12, 2));
  Because("twice", "duplicate");
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetSuspended(AttestationNumber(103), true).ok());
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetSuspended(AttestationNumber(103), true).ok());
  End({3, 5}, Standing::kToRevoke);
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).AddLost("signed", 10, 9, AttestationNumber(500), 0).ok());
  EXPECT_THAT(Lines(), ElementsAre(testing::EndsWith("begin_log"), "it publish 1-3", "it correct 1",
                                   "it reissue 2", "it suspend 3 duplicate twice",
                                   "it revoke 3 5 duplicate twice", "it revoke 6-15 duplicate"));
  EXPECT_THAT(Lines({.record = RecordId(4)}), ElementsAre("it publish 1-3", "it correct 1"));
}

TEST_F(OfficeLogTest, TheCausesOfAnOlderReleaseComeFromItsTablesAndItsLog) {
  Publish(Birth(11), Birth(12), Birth(13), Birth(14), Birth(15), Birth(16));
  const auto database = *OpenSqlite(File(), false);
  ASSERT_TRUE(
      database
          ->Execute("INSERT INTO settings SELECT 'suspended ' || (100 + id), x'' FROM records WHERE id < 6; "
                    "INSERT INTO settings VALUES ('stays suspended 6', 6); "
                    "INSERT INTO table_suspensions VALUES (2); "
                    "INSERT INTO deceased VALUES (1, 7, 0), (3, 8, 1), (4, 9, 0)")
          .ok());
  for (const auto& [act, ground] : {std::pair(Act::kSuspend, "fraud"), std::pair(Act::kReinstate, "error"),
                                    std::pair(Act::kSuspend, "lost"), std::pair(Act::kSuspend, "death")}) {
    Because("", ground);
    ASSERT_TRUE(vault_->log().Note({act, IdRanges::Span(RecordId(1), 1)}).ok());
  }
  ASSERT_EQ(ConvertFormerCauses(*vault_), absl::OkStatus());
  ASSERT_EQ(ConvertFormerCauses(*vault_), absl::OkStatus());
  std::vector<std::string> causes;
  for (RecordId id(1); id <= RecordId(6); ++id)
    causes.push_back(CausesText(SuspensionOf(*vault_, id)->causes));
  EXPECT_THAT(causes, ElementsAre("lost, death", "table", "death", "unknown, death", "unknown", "unknown"));
  EXPECT_THAT(*SuspendedBy(*vault_, {Cause::kDeath, 7}), ElementsAre(RecordId(1)));
  EXPECT_THAT(*vault_->outbox().DueSuspensions(), ElementsAre(AttestationNumber(106)));
}

TEST_F(OfficeLogTest, AClerkIsUnusualBesideTheirOwnDaysOrElseBesideTheOthers) {
  constexpr uint64_t kDay = 86'400'000, kToday = 20'000;
  const auto database = *OpenSqlite(File(), false);
  const auto view = [&](const char* actor, uint64_t days_ago, int records) {
    const LogLine line{.time_ms = (kToday - days_ago) * kDay,
                       .actor = actor,
                       .act = "view",
                       .records = "1-" + std::to_string(records)};
    ASSERT_TRUE(CountActivity(*database, vault_->key(), line).ok());
  };
  view("busy", 10, 40), view("busy", 0, 60);
  view("curious", 10, 5), view("curious", 0, 10), view("curious", 0, 11);
  view("quiet", 10, 2), view("quiet", 0, 19);
  view("new", 0, 500);
  view("long ago", 8, 900);
  std::vector<std::string> said;
  const std::vector<UnusualDay> days = *FindUnusualDays(*vault_, kToday * kDay);
  said.reserve(days.size());
  for (const UnusualDay& day : days) said.push_back(day.actor + " " + std::to_string(day.count));
  EXPECT_THAT(said, ElementsAre("new 500", "curious 21"));
}

TEST_F(OfficeLogTest, NothingChangesWithoutItsLine) {
  Publish(Birth(11));
  Sql("DELETE FROM settings WHERE name = 'log head'");
  EXPECT_TRUE(
      absl::IsDataLoss(vault_->writer(TestPermit::Make()).SetStanding({RecordId(1)}, Standing::kToRevoke)));
  EXPECT_EQ(vault_->records().Get(RecordId(1))->standing, Standing::kValid);
}

TEST_F(OfficeLogTest, ErasingDestroysTheReasonsOfAllVersionsAndThoseThatOthersShare) {
  Publish(Birth(11), Birth(12), Birth(13));
  Because("adopted");
  Publish(Birth(11, 1, "Mali"));
  Because("twins");
  End({2, 4}, Standing::kToRevoke);
  Because("forged");
  End({3}, Standing::kToRevoke);
  EXPECT_THAT(Export("before"), HasSubstr("adopted"));
  const LogHead before = *vault_->log().Head();

  Because("she has asked", "holder_request");
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).EraseEnded({RecordId(4)}).ok());
  EXPECT_THAT(Lines(),
              ElementsAre(testing::EndsWith("begin_log"), "it publish 1-3", "it correct 1", "it revoke 2 4",
                          "it revoke 3 forged", "it export_log", "it erase 4 holder_request"));
  EXPECT_EQ(FaultOf(Export("after"), before), "");
  EXPECT_EQ(*vault_->writer(TestPermit::Make()).EraseExpired(1000), 2u);
  EXPECT_THAT(Export("expired"), Not(HasSubstr("forged")));
}

TEST_F(OfficeLogTest, AnExportShowsEveryChange) {
  Publish(Birth(11));
  Because("forged");
  End({1}, Standing::kToRevoke);
  const std::string text = Export("export");
  EXPECT_EQ(FaultOf(text), "");
  EXPECT_EQ(FaultOf(absl::StrReplaceAll(text, {{"\"revoke\"", "\"print\""}})), "line 3 was changed");
  EXPECT_EQ(FaultOf(absl::StrReplaceAll(text, {{"forged", "lost"}})), "the reason in line 3 was changed");
  EXPECT_THAT(FaultOf(absl::StrReplaceAll(text, {{" UTC", " CET"}})), HasSubstr("signature"));
  EXPECT_THAT(FaultOf(text + "{}\n"), HasSubstr("added"));
  const std::vector<std::string> rows = absl::StrSplit(text, '\n');
  for (size_t gone = 1; gone + 1 < rows.size(); ++gone) {
    std::vector<std::string> fewer = rows;
    fewer.erase(fewer.begin() + gone);
    EXPECT_NE(FaultOf(absl::StrJoin(fewer, "\n")), "") << gone;
  }
}

TEST_F(OfficeLogTest, ALogThatWasCutOffOrWrittenAnewFailsAgainstAnEarlierHead) {
  Publish(Birth(11));
  End({1}, Standing::kToRevoke);
  const LogHead earlier = *ParseLogHead(LogHeadText(*vault_->log().Head()));
  Sql("DELETE FROM log WHERE line = 3");
  EXPECT_THAT(Lines(), ElementsAre(testing::EndsWith("begin_log"), "it publish 1", "damaged"));
  EXPECT_EQ(FaultOf(Export("gap")), "line 3 was changed or removed in the vault");

  // Such was a vault before it had a log.
  Sql("DELETE FROM settings WHERE name = 'schema'; DROP TABLE log; DROP TABLE reasons; DROP TABLE requests; "
      "DROP TABLE ties; DROP TABLE tally;"
      "DELETE FROM settings WHERE name = 'log head'");
  Reopen();
  EXPECT_THAT(Lines(), ElementsAre(testing::EndsWith("begin_log 1")));
  EXPECT_THAT(FaultOf(Export("short"), earlier), HasSubstr("cut off"));
  EXPECT_THAT(FaultOf(Export("as long"), earlier), HasSubstr("rewritten"));
}

TEST_F(OfficeLogTest, ATableKeepsReasonsAsText) {
  Publish(Birth(11), Birth(12));
  Because("=SUM(1,\"2\")");
  End({1, 2}, Standing::kToRevoke);
  EXPECT_THAT(Export("log.csv"), HasSubstr(",revoke,id 1-2,2,,,,\"'=SUM(1,\"\"2\"\")\","));
}

TEST_F(OfficeLogTest, AnExportGoesOnFromAHead) {
  const LogHead older = *vault_->log().Head();
  Publish(Birth(11));
  const LogHead head = *vault_->log().Head(), other{head.lines, older.hash};
  End({1}, Standing::kToRevoke);
  const std::string text = Export("rest", {.after = head});
  EXPECT_THAT(text, testing::AllOf(HasSubstr("revoke"), Not(HasSubstr("publish"))));
  EXPECT_EQ(FaultOf(text, head), "");
  EXPECT_EQ(FaultOf(text, older), "lines 2 to 2 are in neither export");
  EXPECT_THAT(FaultOf(text, other), HasSubstr("rewritten"));
  EXPECT_TRUE(absl::IsFailedPrecondition(ExportLog(*vault_, File("other"), {.after = other}).status()));
}

TEST_F(OfficeLogTest, AnAuditorFiltersByOfficeAndNumberAndLearnsNothingElse) {
  ASSERT_TRUE(ImportOffices(*vault_, {{1, "N1", "North"}, {2, "S1", "South"}}).ok());
  const OfficeId north = Offices(*vault_).Find("N1")->id, south = Offices(*vault_).Find("S1")->id;
  ActAs({Actor::Kind::kClerk, "ana", "stamp", north});
  Publish(Birth(11), Birth(12));
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).Restrict(RecordId(2), true).ok());
  ActAs({Actor::Kind::kClerk, "ana", "stamp", south});
  ASSERT_TRUE(vault_->log().NoteReading(Act::kView, {RecordId(1)}).ok());
  EXPECT_EQ(ReasonOf(SearchLog(*vault_, {.office = north}).status()), kReasonOtherOffice);

  ActAs({Actor::Kind::kAuditor, "eva", "stamp"});
  EXPECT_THAT(Lines({.actor = "ANA", .office = north}), ElementsAre("ana publish 1-2", "ana restrict 2"));
  EXPECT_THAT(Lines({.number = "N1:11"}), ElementsAre("ana publish 1-2", "ana view 1"));
  EXPECT_THAT(Lines({.until_ms = 1000, .number = "11"}), ElementsAre());
  const absl::Status unknown = SearchLog(*vault_, {.number = "13"}).status();
  EXPECT_TRUE(absl::IsNotFound(unknown));
  for (const char* const text : {"12", "Kan", "Kan 11", "Kan:11", "S1:11"})
    EXPECT_EQ(SearchLog(*vault_, {.number = text}).status(), unknown) << text;
  const std::vector<std::string> rows =
      absl::StrSplit(Export("north.csv", {.filter = {.office = north}}), "\r\n");
  using testing::EndsWith;
  EXPECT_THAT(
      rows, ElementsAre(EndsWith(",office,register_numbers"), EndsWith(",N1,"), EndsWith(",N1,no. 11"), ""));
  EXPECT_FALSE(ExportLog(*vault_, File("signed"), {.filter = {.office = north}}).ok());
  EXPECT_EQ(ExportLog(*vault_, File("none.csv"), {.filter = {.number = "13"}}).status(), unknown);
  EXPECT_EQ(Lines({.act = "export_log"}).size(), 1u);
}

TEST_F(OfficeLogTest, LinesThatAnOlderReleaseHasNotIndexedAreFound) {
  Publish(Birth(11));
  Sql("CREATE TABLE earlier AS SELECT * FROM mentions");
  Publish(Birth(12));
  Sql("DELETE FROM mentions; INSERT INTO mentions SELECT * FROM earlier");
  Publish(Birth(13));
  const auto database = *vault_->storage().Connect();
  for (const uint64_t complete : {2, 4}) {
    EXPECT_EQ(*LogIndex(*database, vault_->key()).CompleteUpTo(), complete);
    EXPECT_THAT(Lines({.act = "publish"}), ElementsAre("it publish 1", "it publish 2", "it publish 3"));
    ASSERT_TRUE(CompleteLogIndex(*vault_).ok());
  }
}

TEST_F(OfficeLogTest, QueriesAndErasuresCostNoMoreInALongLog) {
  const SqliteWork work;
  Reopen();
  Publish(Birth(11));
  const auto steps_after = [&](uint64_t lines) {
    Transaction transaction = *vault_->Begin();
    for (uint64_t i = 0; i < lines; ++i) {
      const IdRanges ids = IdRanges::Span(RecordId(100 + i), 1);
      EXPECT_TRUE(vault_->log().Tie(*vault_->log().Append({Act::kView, ids}), ids).ok());
    }
    SqliteWork::steps = 0;
    EXPECT_THAT(Lines({.act = "publish", .from_ms = 1}), ElementsAre("it publish 1"));
    EXPECT_THAT(Lines({.actor = "it", .act = "publish"}), ElementsAre("it publish 1"));
    EXPECT_THAT(Lines({.number = "11"}), ElementsAre("it publish 1"));
    EXPECT_THAT(Lines({.until_ms = 1000}), ElementsAre());
    EXPECT_TRUE(DestroyTextsAbout(*vault_, IdRanges::Of({RecordId(1), RecordId(9000)})).ok());
    const uint64_t steps = SqliteWork::steps;
    EXPECT_EQ(Lines({.actor = "it", .act = "view", .most = 9999}).size(), lines);
    return steps;
  };
  const uint64_t young = steps_after(100);
  EXPECT_LT(steps_after(1000), young * 13 / 10);
}

TEST_F(OfficeLogTest, AnErasureReachesTextsAboutRangesOfEveryLength) {
  for (const uint64_t count : {1, 1024, 1025, 1026, 90'000}) {
    ASSERT_TRUE(vault_->log().Tie(1, IdRanges::Span(RecordId(1), count)).ok());
    for (const uint64_t beyond : {1, 0}) {
      ASSERT_TRUE(DestroyTextsAbout(*vault_, IdRanges::Span(RecordId(count + beyond), 1)).ok());
      EXPECT_EQ(*(*vault_->storage().Connect())->Integer("SELECT count(*) FROM ties"), beyond) << count;
    }
  }
}

TEST_F(OfficeLogTest, LostAndRefusedBatchesAreNoTracesOfAnOlderRelease) {
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).AddLost("signed", 10, 9, AttestationNumber(500), 0).ok());
  Reopen();
  EXPECT_EQ(*LogLinesOfOlderReleases(*vault_), 1u);
  VaultBatch batch;
  batch.records.push_back(Birth(11));
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).Add(batch).ok());
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).Forget(batch.first).ok());
  Reopen();
  EXPECT_EQ(*LogLinesOfOlderReleases(*vault_), 1u);
}

TEST_F(OfficeLogTest, TheSuccessorOfASuspendedVersionIsSuspendedBeforeItGetsACredential) {
  Publish(Birth(11), Birth(12));
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetSuspended(AttestationNumber(102), true).ok());
  Publish(Birth(11, 1, "Mali"), Birth(12, 2, "Mali"), Birth(13));
  EXPECT_THAT(*vault_->outbox().DueSuspensions(), ElementsAre(AttestationNumber(104)));
  EXPECT_TRUE(absl::IsFailedPrecondition(vault_->records().Credential(RecordId(4)).status()));
  ASSERT_TRUE(vault_->writer(TestPermit::Make())
                  .SetSuspensionsDone({{104, ledger::Status::kSuspended, std::nullopt}})
                  .ok());
  EXPECT_FALSE(*vault_->records().IsSuspensionDue(AttestationNumber(104)));
}

class ClerksTest : public OfficeLogTest {
 protected:
  ClerksTest() {
    for (const char* name : {"ana", "ben"})
      EXPECT_TRUE(Staff(*vault_).Add({Actor::Kind::kClerk, name}, name).ok());
    Publish(Birth(11), Birth(12), Birth(13), Birth(14));
    EXPECT_TRUE(Now().SetRule(Act::kRevoke, 1).ok());
  }

  Approvals Now() { return {*vault_, now_ms_}; }
  void As(const std::string& name) {
    const std::vector<Actor> all = *Staff(*vault_).List();
    ActAs(*std::ranges::find(all, name, &Actor::name));
  }
  // "" if it is permitted.
  std::string Revoking(const std::vector<uint64_t>& ids) {
    const absl::Status status = Now().Permit(Intent::Of(Act::kRevoke, RecordId::From(ids)));
    return status.ok() || !ReasonOf(status).empty() ? ReasonOf(status) : status.ToString();
  }
  uint64_t FirstRequest() { return Now().Requests()->at(0).number; }

  uint64_t now_ms_ = 1'000'000'000;
};

TEST_F(ClerksTest, SplittingARevocationDoesNotEvadeTheRule) {
  EXPECT_EQ(Revoking({1}), "");
  EXPECT_EQ(Revoking({2}), "login_needed");
  As("ana");
  EXPECT_EQ(Revoking({2}), "approval_needed");
  now_ms_ += kApprovalWindowMs;
  EXPECT_EQ(Revoking({2}), "");
  ActAs({Actor::Kind::kConnector, "OpenCRVS"});
  EXPECT_EQ(Revoking({3, 4}), "");
}

TEST_F(ClerksTest, AnApprovalIsAnothersAndCoversWhatWasAskedOnce) {
  As("ana");
  Because("forged");
  EXPECT_EQ(Revoking({1, 2}), "approval_needed");
  EXPECT_EQ(Revoking({2, 1}), "approval_needed");
  EXPECT_EQ(Now().Requests()->size(), 1u);
  EXPECT_EQ(ReasonOf(Now().Approve(FirstRequest())), "own_request");
  As("ben");
  ASSERT_TRUE(Now().Approve(FirstRequest()).ok());
  EXPECT_EQ(Revoking({1, 2}), "approval_needed");
  As("ana");
  EXPECT_EQ(Revoking({1, 3}), "approval_needed");
  Because("lost");
  EXPECT_EQ(Revoking({1, 2}), "approval_needed");
  Because("forged");
  EXPECT_EQ(Revoking({1, 2}), "");
  ASSERT_TRUE(StoreApproved(*vault_, vault_->log().author().request, [&] {
                End({1, 2}, Standing::kToRevoke);
                return absl::OkStatus();
              }).ok());
  EXPECT_THAT(Lines({.act = "revoke"}), ElementsAre("ana revoke 1-2 forged ben"));
  EXPECT_EQ(Revoking({1, 2}), "revoked");  // An unused approval would have let it pass.
}

TEST_F(ClerksTest, ARequestThatIsRejectedAtTheLastMomentPermitsNothing) {
  As("ana");
  EXPECT_EQ(Revoking({1, 2}), "approval_needed");
  As("ben");
  const uint64_t request = FirstRequest();
  ASSERT_TRUE(Now().Approve(request).ok());
  As("ana");
  EXPECT_EQ(Revoking({1, 2}), "");
  As("ben");
  ASSERT_TRUE(Now().Reject(request).ok());
  const auto store = [] { return absl::InternalError("the change was stored"); };
  EXPECT_EQ(ReasonOf(StoreApproved(*vault_, request, store)), "no_such_request");
}

TEST_F(ClerksTest, ARequestEndsWithItsApproverItsRecordOrItsTime) {
  As("ana");
  EXPECT_EQ(Revoking({1, 2}), "approval_needed");
  As("ben");
  ASSERT_TRUE(Now().Approve(FirstRequest()).ok());
  ASSERT_TRUE(Staff(*vault_).Remove("ben").ok());
  EXPECT_EQ(Revoking({3}), "login_needed");
  As("ana");
  EXPECT_EQ(Revoking({1, 2}), "approval_needed");
  EXPECT_EQ(Revoking({3, 4}), "approval_needed");
  End({2}, Standing::kToErase);
  EXPECT_EQ(Now().Requests()->size(), 1u);
  now_ms_ += kRequestLastsMs;
  EXPECT_EQ(Now().Requests()->size(), 0u);
}

TEST_F(ClerksTest, AnAuditorChangesNothing) {
  EXPECT_TRUE(absl::IsAlreadyExists(Staff(*vault_).Add({Actor::Kind::kAuditor, "ANA"}, "x")));
  EXPECT_TRUE(absl::IsInvalidArgument(Staff(*vault_).Add({Actor::Kind::kAuditor, "eva\n"}, "x")));
  ASSERT_TRUE(Staff(*vault_).Add({Actor::Kind::kAuditor, "eva"}, "x").ok());
  As("eva");
  for (const absl::Status& refused :
       {vault_->writer(TestPermit::Make()).SetStanding({RecordId(1)}, Standing::kToRevoke),
        HandOut(*vault_, Act::kPrint, {RecordId(1)}, "pdf"), Now().Approve(1),
        Now().SetRule(Act::kRevoke, {}), Staff(*vault_).Remove("ana")}) {
    EXPECT_EQ(ReasonOf(refused), "auditor_only_reads");
  }
  EXPECT_EQ(vault_->records().Get(RecordId(1))->standing, Standing::kValid);
  EXPECT_EQ(FaultOf(Export("export")), "");
}

TEST_F(ClerksTest, WrongPassphrasesShutANameOutForAWhile) {
  Staff staff(*vault_);
  EXPECT_EQ(ReasonOf(staff.LogIn("nobody", "ana", now_ms_).status()), "wrong_login");
  for (uint32_t i = 0; i < kMostWrongTries; ++i)
    EXPECT_EQ(ReasonOf(staff.LogIn("ana", "ben", now_ms_).status()), "wrong_login");
  EXPECT_EQ(ReasonOf(staff.LogIn("ana", "ana", now_ms_ + kShutOutMs - 1).status()), "shut_out");
  EXPECT_EQ(staff.LogIn("Ana", "ana", now_ms_ + kShutOutMs).value().name, "ana");
  EXPECT_EQ(Lines({.act = "lock_out"}).size(), 1u);
}

TEST_F(ClerksTest, AVaultWithoutACallerShowsAndLogsNothing) {
  EXPECT_TRUE(vault_->records().CheckMayShow(RecordId(1)).ok());
  acting_.reset();
  EXPECT_TRUE(absl::IsInternal(vault_->records().CheckMayShow(RecordId(1))));
  EXPECT_TRUE(absl::IsInternal(HandOut(*vault_, Act::kPrint, {RecordId(1)}, "certificate")));
}

TEST_F(ClerksTest, SessionsEnd) {
  Sessions sessions(
      File(),
      [&] {
        return Vault::Open(File(), {File("vault.key"), {}}, false);
      },
      [] { return nullptr; });
  const auto who = [&](const std::string& token, uint64_t at_ms, bool is_at_work = true) {
    const auto user = sessions.UserOf(token, at_ms, is_at_work);
    return user.ok() ? (*user)->name : ReasonOf(user.status());
  };
  const std::string idle = *sessions.LogIn("ana", "ana", 0), busy = *sessions.LogIn("ben", "ben", 0);
  EXPECT_EQ(who(idle, kSessionIdleMs - 1, false), "ana");
  EXPECT_EQ(who(busy, kSessionIdleMs - 1), "ben");
  EXPECT_EQ(who(idle, kSessionIdleMs), "login_needed");
  for (uint64_t at = kSessionIdleMs; at < kSessionLastsMs; at += kSessionIdleMs / 2)
    EXPECT_EQ(who(busy, at), "ben");
  EXPECT_EQ(who(busy, kSessionLastsMs), "login_needed");

  const std::string last = *sessions.LogIn("ana", "ana", 0);
  for (const char* name : {"ana", "ben"}) ASSERT_TRUE(Staff(*vault_).Remove(name).ok());
  EXPECT_EQ(who(last, 1), "login_needed");
  EXPECT_EQ(who("", 1), "login_needed");
}

}  // namespace
}  // namespace symbolon::office
