#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sqlite3.h>
#include <sys/file.h>

#include <filesystem>
#include <future>

#include "base/error_reason.h"
#include "client/files.h"
#include "files/file_descriptor.h"
#include "office/admission/known.h"
#include "office/admission/vault_check.h"
#include "office/registering/given_records.h"
#include "office/rules/death.h"
#include "office/rules/decide.h"
#include "office/rules/recovery.h"
#include "office/rules/suspension.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/scheduled_backups.h"
#include "office/vault/sources/publications.h"
#include "office/vault/writing/record_writer.h"
#include "office/waiting/waiting.h"
#include "tests/identity/records.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kIn2027 = 1'800'000'000'000;

class OfficeRules : public testing::Test {
 public:
  OfficeRules() {
    EXPECT_NE(mkdtemp(folder_.data()), nullptr);
    Reopen();
  }
  ~OfficeRules() override { std::filesystem::remove_all(folder_); }
  void Reopen() { vault_ = *Vault::Open(folder_ + "/vault", {folder_ + "/key", {}}, true, SystemUser()); }

  static GivenRecord Child(const std::string& number, const std::string& name, GivenAttributes more = {}) {
    more.insert({{"registration_number", number},
                 {"family_name", name},
                 {"sex", "F"},
                 {"birth_date", "2024-03-16"},
                 {"registration_date", "2024-03-20"}});
    return {"birth", more};
  }
  // As if it had been published, and then decided on.
  RecordId Keep(const GivenRecord& given, Standing decision = Standing::kValid) {
    VaultBatch batch;
    batch.time_ms = kIn2027;
    const identity::Record record = CheckGiven(nullptr, given)->record.value();
    batch.records.push_back(
        {given.attributes.at(std::string(record.type->slots[record.type->key_slot].name)), record});
    EXPECT_TRUE(
        vault_->writer(TestPermit::Make()).Add(batch).ok() &&
        vault_->writer(TestPermit::Make())
            .Confirm(batch.first, "receipt", batch.first.value(), AttestationNumber(batch.first.value()))
            .ok());
    EXPECT_TRUE(vault_->writer(TestPermit::Make()).SetStanding({batch.first}, decision).ok() &&
                vault_->writer(TestPermit::Make()).SetDone(*vault_->outbox().Due(1)).ok());
    return batch.first;
  }
  // Why it is refused; or "new" or "known", and the warnings.
  std::string Outcome(const GivenRecord& given) {
    const CheckedRecord checked = CheckGiven(vault_.get(), given).value();
    if (!checked.outcome.refusals.empty()) return checked.outcome.refusals[0].reason;
    std::string said = checked.outcome.attestation ? "known" : checked.same_person ? "twice" : "new";
    for (const RecordProblem& warning : checked.outcome.warnings) said += " " + warning.reason;
    return said;
  }
  std::string Correcting(RecordId id, const std::string& setting) {
    ChangeState state;
    state.named.push_back(ReadStored(*vault_, id).value());
    const auto decided = Decide({Act::kCorrect, {id}, {setting}}, std::move(state), kIn2027);
    if (!decided.ok() || decided->outcome.warnings.empty()) return ReasonOf(decided.status());
    return "warning " + std::string(identity::ReasonName(decided->outcome.warnings[0].reason));
  }

  std::string folder_ = testing::TempDir() + "symbolon-rules-XXXXXX";
  std::unique_ptr<Vault> vault_;
};

TEST_F(OfficeRules, ANumberInAnotherSpellingBringsNothingBackAlsoInAReleasedVault) {
  Keep(Child("Z9200001", "Luu"), Standing::kToRevoke);
  Keep(Child("2024-0817", "Simwanza"), Standing::kToErase);
  Keep(Child("88-1", "Zulu"), Standing::kToErase);
  Keep(Child("2024-0818", "Kaluba"));
  Keep(Child("B-12-3456-78-X", "Phiri"), Standing::kToErase);  // no other number is written so
  Keep(Child("KE-NBI-2024-00-11-B-7", "Otieno"), Standing::kToErase);
  ASSERT_TRUE(
      (*OpenSqlite(vault_->file(), false))
          ->Execute("DROP TABLE number_shapes; DELETE FROM settings WHERE name IN ('shapes below', 'schema')")
          .ok());
  Reopen();
  EXPECT_EQ(Outcome(Child("Z 9200001", "Luu")), "revoked");
  EXPECT_EQ(Outcome(Child("20240817", "Simwanza")), "revoked");
  EXPECT_EQ(Outcome(Child("881", "Zulu")), "revoked");
  EXPECT_EQ(Outcome(Child("B12345678X", "Phiri")), "revoked");
  EXPECT_EQ(Outcome(Child("B1-2345678X", "Phiri")), "needs_decision");
  EXPECT_EQ(Outcome(Child("KENBI20240011-B-7", "Otieno")), "revoked");
  EXPECT_EQ(Outcome(Child("KENBI20240011B7", "Otieno")), "new may_be_erased");
  EXPECT_EQ(Outcome(Child("20240818", "Kaluba")), "known");
  EXPECT_EQ(Outcome(Child("Z9200001", "Luu Tran", {{"birth_date", "2024-03-17"}})), "needs_decision");
  EXPECT_EQ(Outcome(Child("55", "Luu")), "needs_decision");
  EXPECT_EQ(Outcome(Child("55", "Lou")), "new person_was_revoked");

  const RecordId revived = Keep(Child("Z-9200001", "Luu"));
  EXPECT_THAT(*FindRevived(*vault_),
              testing::ElementsAre(testing::FieldsAre(
                  revived, vault_->records().ByAttestation(AttestationNumber(1))->value(), "same_number")));
}

TEST_F(OfficeRules, WhatAnEarlierReleaseMayHaveRevivedIsListed) {
  Keep(Child("501", "Banda"), Standing::kToRevoke);
  Keep(Child("502", "Mwale"), Standing::kToErase);
  Keep(Child("503", "Tembo"), Standing::kToRevoke);
  Keep(Child("77", "Banda"));
  Keep(Child("2023-502", "Mwale"));
  Keep(Child("503", "Tembo"));
  Keep(Child("2024-501", "Sakala", {{"birth_date", "2024-01-05"}}));
  const RecordId dead = Keep(Child("601", "Ngoma")), found = Keep(Child("602", "Lungu"));
  const auto log = [&](Act act, const char* ground, const std::vector<RecordId>& ids) {
    const OfficeLog::As as(vault_->log(), {SystemUser(), {ground}});
    EXPECT_TRUE(vault_->log().Note({act, IdRanges::Of(ids)}).ok());
  };
  log(Act::kSuspend, "lost", {dead, found});
  log(Act::kSuspend, "death", {dead});
  log(Act::kReinstate, "lost", {dead, found});
  ASSERT_TRUE(
      (*OpenSqlite(vault_->file(), false))->Execute("DELETE FROM settings WHERE name = 'schema'").ok());
  Reopen();
  const std::vector<Doubt> all = FindRevived(*vault_).value();
  std::string listed;
  for (const Doubt& one : all) listed += fmt::format("{} {};", one.id, one.why);
  EXPECT_EQ(listed, "4 new_number;5 new_number;6 same_number;8 lifted;");
}

TEST_F(OfficeRules, ARefusedBatchLeavesTheRevokedRecordAsItWas) {
  const RecordId id = Keep(Child("31", "Banda"), Standing::kToRevoke);
  VaultBatch batch;
  batch.records.push_back({"31", vault_->records().Record(id)->record, {}, id});
  RecordWriter& writer = vault_->writer(TestPermit::Make());
  ASSERT_TRUE(writer.Add(batch).ok() && writer.Forget(batch.first).ok());
  EXPECT_EQ(Outcome(Child("31", "Banda")), "revoked");
  EXPECT_TRUE(vault_->records().Record(id).ok());
  EXPECT_THAT(*Publications(*vault_).HistoryOf(Keep(Child("32", "Mwale"))), testing::IsEmpty());
}

TEST_F(OfficeRules, OtherPeopleAreOtherRecords) {
  Keep(Child("1-23", "Musonda"));
  EXPECT_EQ(Outcome(Child("12-3", "Kabaso")), "new");
  EXPECT_EQ(Outcome(Child("1-23", "Kabaso")), "other_person");
  EXPECT_EQ(Outcome(Child("1-23", "Mussonda")), "differs");
  Keep(Child("4-56", "Tembo"), Standing::kToErase);
  EXPECT_EQ(Outcome(Child("45-6", "Zulu")), "needs_decision");
}

TEST_F(OfficeRules, DigitsThatASpreadsheetHasLostAreNoCorrection) {
  Keep(Child("1", "Luu", {{"personal_number", "3201014102250017"}}));
  const GivenRecord rounded = Child("1", "Luu", {{"personal_number", "3201014102250010"}});
  identity::Record record = CheckGiven(nullptr, rounded)->record.value();
  const Comparison found = CompareWithVault(*vault_, record, "1").value();
  EXPECT_EQ(Admit(record, {}, found, {}, {.correct = true}).reason, "changed_number");
}

// Otherwise SQLite before 3.51.3 may lose a commit.
TEST_F(OfficeRules, WritesAndCheckpointsTakeTurns) {
  if (sqlite3_libversion_number() >= 3'051'003) GTEST_SKIP();
  const auto database = vault_->storage().Connect().value();
  const files::FileDescriptor log(open((vault_->file() + "-wal").c_str(), O_RDWR | O_CLOEXEC));
  auto transaction = Transaction::Begin(*database).value();
  EXPECT_NE(flock(log.get(), LOCK_EX | LOCK_NB), 0);
  ASSERT_TRUE(transaction.Commit().ok());
  ASSERT_EQ(flock(log.get(), LOCK_EX | LOCK_NB), 0);
  EXPECT_TRUE(vault_->records().NextId().ok());
  auto checkpoint = std::async(std::launch::async, [&] { return database->PurgeDeleted(); });
  EXPECT_EQ(checkpoint.wait_for(std::chrono::milliseconds(100)), std::future_status::timeout);
  flock(log.get(), LOCK_UN);
  EXPECT_TRUE(checkpoint.get().ok());
}

TEST_F(OfficeRules, ACorrectionObeysTheRulesForNewRecords) {
  EXPECT_EQ(Correcting(Keep(Child("1", "Luu")), "registration_date=2062-01-01"), "in_future");
  const RecordId passport = Keep(
      {"travel_document",
       {{"mrz", "P<VNMLUU<<HANH<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<\nZ9200001<7VNM9003141F3405204<<<<<<<<<<<<<<08"},
        {"mrz_format", "td3"},
        {"document_code", "P"},
        {"issuing_state", "VNM"},
        {"document_number", "Z9200001"},
        {"family_name", "Luu"},
        {"given_name", "Hanh"},
        {"sex", "F"},
        {"expiry_date", "2034-05-20"}}});
  for (const char* const setting : {"birth_date=1990-01-01", "sex=M", "expiry_date=2025-01-01"})
    EXPECT_EQ(Correcting(passport, setting), "mrz_contradicts_row");
  EXPECT_EQ(Correcting(passport, "given_name=Patrick"), "warning name_not_in_mrz");
}

TEST_F(OfficeRules, ImpossibleEventsAreRefusedAndUnlikelyOnesAreDoubts) {
  const auto death = [](const char* born, const char* died) {
    return GivenRecord{"death", Child("9", "Banda", {{"birth_date", born}, {"death_date", died}}).attributes};
  };
  Keep(Child("1", "Banda"));
  EXPECT_EQ(Outcome(death("2024-03-16", "2024-03-19")), "new");  // and not registered twice
  EXPECT_EQ(Outcome(death("1861-03-15", "2024-03-19")), "unlikely_age");
  EXPECT_EQ(Outcome(death("1950-03-14", "2024-09-28")), "after_registration");
  Keep(death("1950-03-14", "2024-09-28"));  // by a release
  EXPECT_EQ(Outcome(death("1950-03-14", "2024-09-28")), "known after_registration");

  const auto marriage = [](const char* born, const char* day) {
    return GivenRecord{"marriage",
                       {{"registration_number", "1"},
                        {"registration_date", "2024-03-20"},
                        {"marriage_date", day},
                        {"party_1_family_name", "Mwale"},
                        {"party_1_sex", "M"},
                        {"party_1_birth_date", "1990-03-15"},
                        {"party_2_family_name", "Mwale"},
                        {"party_2_sex", "F"},
                        {"party_2_birth_date", born}}};
  };
  EXPECT_EQ(Outcome(marriage("1993-05-14", "2024-09-16")), "after_registration");
  EXPECT_EQ(Outcome(marriage("2023-05-14", "2024-03-16")), "unlikely_age");
  EXPECT_EQ(Outcome(marriage("1990-03-15", "2024-03-16")), "same_parties");
}

TEST_F(OfficeRules, AGivenNameDoesNotBecomeTheFamilyName) {
  EXPECT_EQ(Outcome(Child("1", "ใจดี", {{"given_name", "กานต์"}, {"given_name_latin", "Kan"}})),
            "no_latin_family_name");
  EXPECT_EQ(Outcome(Child("1", "", {{"given_name", "กานต์"}, {"given_name_latin", "Kan"}})), "new");
}

TEST_F(OfficeRules, ABackupByAClockThatWasAheadDoesNotLookFresh) {
  ASSERT_EQ(vault_->backups().BackUp(folder_ + "/backup", "nobody will guess this"), absl::OkStatus());
  constexpr uint64_t kWeekMs = uint64_t{7} * 86'400'000;
  EXPECT_NE(Waiting::Open(*vault_, NowMs())->LastBackUpMs().value(), std::nullopt);
  EXPECT_EQ(Waiting::Open(*vault_, NowMs() - kWeekMs)->LastBackUpMs().value(), std::nullopt);
}

TEST_F(OfficeRules, ScheduledBackupsDeleteOnlyTheirOwnOldest) {
  const BackupSchedule schedule{folder_ + "/backups", "nobody will guess this", 24, 1};
  std::filesystem::create_directories(schedule.folder + "/by-hand.backup");
  for (const uint64_t hour : {100, 123, 124, 125})
    ASSERT_EQ(BackUpIfDue(*vault_, schedule, hour * 3'600'000), absl::OkStatus());
  std::vector<std::string> names;
  for (const auto& file : std::filesystem::directory_iterator(schedule.folder))
    names.push_back(file.path().filename());
  EXPECT_THAT(names, testing::UnorderedElementsAre("by-hand.backup",
                                                   testing::EndsWith("-000002-1970-01-06T040000Z.backup")));
}

TEST_F(OfficeRules, ScheduledBackupsCopyErasuresWhenEitherFileChanges) {
  const BackupSchedule schedule{folder_ + "/backups", "nobody will guess this", 24, 1};
  std::filesystem::create_directories(schedule.folder);
  std::string stamp;
  const auto copied_bytes = [&] {
    for (int run = 0; run < 2; ++run)
      EXPECT_EQ(BackUpIfDue(*vault_, schedule, NowMs(), &stamp), absl::OkStatus());
    return std::filesystem::file_size(ErasuresIn(schedule.folder));
  };
  for (const char* const mark : {"first", "second"}) {
    ASSERT_TRUE(AddErasures({mark}, vault_->erasures_file()).ok());
    EXPECT_EQ(copied_bytes(), std::filesystem::file_size(vault_->erasures_file()));
  }
  std::filesystem::remove(ErasuresIn(schedule.folder));
  EXPECT_EQ(copied_bytes(), std::filesystem::file_size(vault_->erasures_file()));
}

StoredVersion ValidVersion(uint64_t id, const char* type = "birth") {
  StoredVersion stored{.held = HeldRecord{"1", identity::RecordWith(type, {})}};
  stored.version.id = RecordId(id);
  stored.version.attestation = AttestationNumber(id - 1);
  return stored;
}

TEST(DeathRules, OnlyADeathThatIsValidEverywhereCounts) {
  EXPECT_EQ(CheckDeathIsValid({}, true, true), absl::OkStatus());
  EXPECT_EQ(ReasonOf(CheckDeathIsValid({}, false, true)), "death_not_valid");
  EXPECT_EQ(ReasonOf(CheckDeathIsValid({}, true, false)), "death_not_valid");
  EXPECT_EQ(ReasonOf(CheckDeathIsValid({.status = "withdrawn"}, true, true)), "death_not_valid");
  EXPECT_TRUE(absl::IsInvalidArgument(CheckDeathIsValid({.type = "birth"}, true, true)));
}

TEST(DeathRules, ADoubtfulMatchStopsAllUnlessAClerkVouchesForIt) {
  std::vector<ComparedRecord> records;
  records.push_back({ValidVersion(1), true});
  records.push_back({ValidVersion(2), false});
  EXPECT_EQ(ReasonOf(DecideDeath(7, records, false).status()), "no_match");
  records[1] = {.stored = ValidVersion(2), .is_match = true, .is_by_name_only = true};
  EXPECT_EQ(ReasonOf(DecideDeath(7, records, false).status()), "weak_match");
  records[1] = {.stored = ValidVersion(2), .is_match = true, .sex_differs = true};
  EXPECT_EQ(ReasonOf(DecideDeath(7, records, false).status()), "weak_match");

  const Decided decided = DecideDeath(7, records, true).value();
  const Causes death = {Cause{Cause::kDeath, 7}};
  EXPECT_THAT(decided.plan.statuses.to_suspend,
              testing::ElementsAre(testing::FieldsAre(RecordId(1), death, std::nullopt),
                                   testing::FieldsAre(RecordId(2), death, std::nullopt)));
  EXPECT_EQ(decided.intent.CountsText(), "suspend 2");

  records[1].stored.version.standing = Standing::kEnded;
  EXPECT_EQ(ReasonOf(DecideDeath(7, records, false).status()), "revoked");
  records[1].stored = ValidVersion(2, "marriage");
  EXPECT_TRUE(absl::IsInvalidArgument(DecideDeath(7, records, true).status()));
}

TEST(DeathRules, UndoingLiftsNoOtherCause) {
  const Causes death = {Cause{Cause::kDeath, 7}};
  std::vector<StoredVersion> records;
  for (const uint64_t id : {1, 2, 3, 4, 5}) records.emplace_back(ValidVersion(id)).causes = death;
  records[1].causes.insert(Cause{Cause::kLost});
  records[2].causes.insert(Cause{Cause::kDeath, 8});
  records[3].in_register = InRegister::kRevoked;
  records[4].version.standing = Standing::kEnded;
  const UnmarkDecision decision = DecideUndo(7, records, {}).value();
  EXPECT_THAT(decision.undone.reinstated, testing::ElementsAre(RecordId(1)));
  EXPECT_EQ(decision.reinstatement.intent.CountsText(), "reinstate 1");
  EXPECT_THAT(decision.undone.staying, testing::ElementsAre(RecordId(2), RecordId(3), RecordId(4)));
  EXPECT_EQ(CausesText(decision.undone.causes), "opencrvs, lost, death");
  EXPECT_THAT(decision.reinstatement.plan.statuses.to_reinstate,
              testing::AllOf(testing::SizeIs(5), testing::Each(testing::Field(&CauseChange::causes, death))));
  EXPECT_EQ(DecideUndo(7, records, {RecordId(2)})->reinstatement.plan.statuses.to_reinstate.size(), 1u);
  EXPECT_EQ(ReasonOf(DecideUndo(7, records, {RecordId(1), RecordId(6)}).status()), "not_marked");
}

TEST(StatusRules, ARefusedRevocationWithoutAGroundDoesNotHinderTheRightTable) {
  std::vector<StoredVersion> undone;
  undone.emplace_back(ValidVersion(1)).version.standing = Standing::kEnded;
  const std::vector<ledger::StatusChange> changes = {{0, ledger::Status::kRevoked, {}}};
  const auto revoked_for = [&](const char* ground) {
    return std::get<TransactionPlan>(Decide(changes, undone, ground).value().plan).statuses.to_revoke;
  };
  EXPECT_THAT(revoked_for(""), testing::IsEmpty());
  EXPECT_THAT(revoked_for("fraud"), testing::ElementsAre(RecordId(1)));
}

TEST(SuspensionRules, EachGroundIsACauseOfItsOwn) {
  for (const std::string_view ground : kGrounds) EXPECT_EQ(CausesText({Cause::OfGround(ground)}), ground);
}

TEST(SuspensionRules, AReinstatementLiftsWhatTheClerkMeans) {
  struct Case {
    std::vector<Cause::Kind> causes;
    std::string ground, named, expected;
  };
  using enum Cause::Kind;
  const std::vector<Case> cases = {
      {{kFraud}, "court_order", "", "fraud"},
      {{kDeath}, "", "", "death"},
      {{kDeath}, "lost", "", ""},
      {{kFraud}, "lost", "", ""},
      {{kCourtOrder}, "lost", "", ""},
      {{kHolderRequest}, "lost", "", "holder_request"},
      {{kDuplicate}, "lost", "", "duplicate"},
      {{kTable}, "lost", "", "table"},
      {{kFraud}, "holder_request", "", ""},  // it was lifted before
      {{kNoGround, kDeath}, "", "", "several_causes"},
      {{kNoGround, kDeath}, "error", "", "several_causes"},
      {{kNoGround, kDeath}, "error", "no_ground", "no_ground"},
      {{kNoGround, kError}, "error", "", "no_ground, error"},
      {{kRestore, kTable}, "", "", "restore, table"},
      {{kRestore, kTable, kLost}, "lost", "", "lost"},
      {{kOpenCrvs, kLost}, "", "", "lost"},
      {{kOpenCrvs, kLost}, "court_order", "", "several_causes"},
      {{kOpenCrvs, kLost}, "", "opencrvs", "revoked_in_register"},
  };
  for (const Case& one : cases) {
    StoredVersion stored = ValidVersion(1);
    for (const Cause::Kind kind : one.causes) stored.causes.insert(Cause{kind});
    stored.lifted = {Cause{kHolderRequest}};
    if (HasCause(stored.causes, kOpenCrvs)) stored.in_register = InRegister::kRevoked;
    const absl::StatusOr<Causes> lifted = CausesToLift(stored, one.ground, one.named);
    EXPECT_EQ(lifted.ok() ? CausesText(*lifted) : std::string(ReasonOf(lifted.status())), one.expected)
        << CausesText(stored.causes) << " on the ground " << one.ground;
  }
  EXPECT_TRUE(absl::IsInvalidArgument(CausesToLift(ValidVersion(1), "", "whim").status()));
}

TEST(SuspensionRules, ASurvivorTakesOnlyWhatConcernsIt) {
  StoredVersion duplicate = ValidVersion(1, "travel_document"), survivor = ValidVersion(2, "travel_document");
  for (const auto kind : {Cause::kOpenCrvs, Cause::kDuplicate, Cause::kLost, Cause::kDeath})
    duplicate.causes.insert(Cause{kind});
  EXPECT_EQ(CausesText(CausesForSurvivor(duplicate, survivor)), "lost, death");
  survivor.held->record.values[survivor.held->record.type->key_slot] = "K7700123";
  EXPECT_EQ(CausesText(CausesForSurvivor(duplicate, survivor)), "death");
}

TEST(OfferRules, BothTheVaultAndTheLedgerMustCallTheRecordValid) {
  EXPECT_EQ(CheckMayOffer(ValidVersion(1), true), absl::OkStatus());
  EXPECT_EQ(ReasonOf(CheckMayOffer(ValidVersion(1), false)), "record_not_valid");
  StoredVersion all[] = {ValidVersion(1), ValidVersion(2), ValidVersion(3)};
  all[0].suspended = true;
  all[1].version.standing = Standing::kToRevoke;
  all[2].version.attestation.reset();
  for (const StoredVersion& one : all) EXPECT_EQ(ReasonOf(CheckMayOffer(one, true)), "record_not_valid");
}

TEST(MoveRules, OnlyAMoveTakesDoubtfulRecordsAndNothingTakesEndedOnes) {
  EXPECT_EQ(DecideRenewal(ValidVersion(4), false).value().replaces, RecordId(4));
  StoredVersion doubtful[] = {ValidVersion(1), ValidVersion(2)};
  doubtful[0].in_register = InRegister::kRevoked;
  doubtful[1].version.undecided = ledger::Status::kValid;
  for (StoredVersion& one : doubtful) {
    EXPECT_FALSE(DecideRenewal(one, false));
    EXPECT_TRUE(DecideRenewal(one, true));
    one.version.standing = Standing::kEnded;
    EXPECT_FALSE(DecideRenewal(one, true));
  }
  EXPECT_FALSE(DecideRenewal({.held = std::nullopt}, true));
}

TEST(MoveRules, AMoveNeedsThePredecessorsVaultOrAnUnfinishedOne) {
  const Digest before{1}, after{2}, other{3};
  EXPECT_EQ(DecideMove({before, false, before, after}).value(), MoveStart::kBegin);
  EXPECT_EQ(DecideMove({after, true, before, after}).value(), MoveStart::kResume);
  EXPECT_TRUE(absl::IsFailedPrecondition(DecideMove({after, false, before, after}).status()));
  EXPECT_TRUE(absl::IsFailedPrecondition(DecideMove({std::nullopt, false, before, after}).status()));
  EXPECT_TRUE(absl::IsInvalidArgument(DecideMove({other, false, before, after}).status()));
}

TEST(RecoveryRules, ReleasingRowsCountsAsReinstatingThem) {
  const IntendedPlan decided = DecideRelease({.entry_index = 9, .not_valid = 3});
  EXPECT_EQ(decided.intent.CountsText(), "reinstate 3");
  EXPECT_EQ(std::get<ReleaseHoldPlan>(decided.plan).entry_index, 9u);
}

}  // namespace
}  // namespace symbolon::office
