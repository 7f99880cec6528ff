// The cases of the operations on a vault as a whole: upkeep, backups and migrations.
#include "office/vault/outbox/kept_lists.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {
namespace {

WALK(RunCheckup, kVerify, Reach::kNoVault, kOwnVault) {
  step.Once([&] { return step.vault.Publish({.restricted = true}).id; });
  if (step.Call({})) step.Expect({{"ok", false}, {"faults/0/reason", "old_backup"}});
}

WALK(CheckReadiness, kVerify, Reach::kNoVault) {
  const auto* const reply = step.Call({});
  if (reply == nullptr) return;
  EXPECT_TRUE(reply->is_readable);
  for (const Fault& fault : reply->checkup.faults()) EXPECT_FALSE(fault.warning.urgent) << fault.warning.what;
}

// Publishes a record, and permits look-ups only afterwards.
void LeaveUntagged(Step& step) {
  step.Once([&] {
    step.vault.Publish({});
    return step.vault.Shell(
        "cd net/THA-DOPA/registrar; symbolon member lookup-keys --steward ../steward/steward.toml --budget "
        "THA-DOPA:birth:no_place:registration:9");
  });
}

WALK(TagRecords, kManageLookUps, Reach::kAll, kOwnVault) {
  LeaveUntagged(step);
  if (step.Call({})) step.Expect({{"tagged", step.is_first ? 1 : 0}, {"before", step.is_first ? 0 : 1}});
}

WALK(EstimateRotation, kManageLookUps, Reach::kNoVault, kOwnVault) {
  LeaveUntagged(step);
  if (step.Call({}))
    step.Expect({{"records", 1}, {"batches", 1}, {"keys", 1}, {"tags", 1}, {"disk_bytes", 451}});
}

WALK(TagNewRecords, kManageLookUps, Reach::kAll, kOwnVault) {
  LeaveUntagged(step);
  if (!step.Call({})) return;
  EXPECT_EQ(step.vault.Do(TagRecords()).before, 1U);
}

template <typename Operation>
void ExpectListSigned(StepOf<Operation>& step) {
  step.Once([&] { return step.vault.Publish({.restricted = true}).id; });
  const auto vault = step.vault.Open();
  ASSERT_TRUE(vault->outbox().MarkListSigned(/*list=*/0, /*now_ms=*/0).ok());
  step.Call({});
  EXPECT_EQ(vault->outbox().DueLists().value().empty(), step.has_succeeded);
}

WALK(PublishStatusLists, kAdminister, Reach::kAll) {
  ExpectListSigned(step);
  if (step.has_succeeded) step.Expect({{"lists", 1}});
}

WALK(RenewStatusLists, kAdminister, Reach::kAll) {
  ExpectListSigned(step);
}

WALK(SignPaperStatuses, kFollowRegister, Reach::kAll) {
  ExpectListSigned(step);
}

// Only a full reading removes a mark from a place that no record has.
TEST(StatusLists, ASuspensionReadsOnlyChangesAndTheCommandReadsAll) {
  SharedVault& shared = SharedVault::Common();
  shared.Do(PublishStatusLists());
  const auto vault = shared.Open();
  auto kept = office::KeptLists::Open(*vault).value();
  const ledger::StatusRun mark{100'000, 1, ledger::Status::kRevoked};
  Bytes packed = kept.Get(0)->value();
  ledger::SetRun(packed, mark);
  ASSERT_TRUE(kept.Put(0, packed).ok());

  const Entry entry = shared.Publish({});
  shared.Do(SetStatuses{{entry.attestation}, "suspended"});
  ledger::SetRun(packed, {entry.id.value(), 1, ledger::Status::kSuspended});
  ledger::StatusRuns expected = ledger::RunsIn(packed);
  EXPECT_EQ(ledger::RunsIn(kept.Get(0)->value()), expected);
  shared.Do(PublishStatusLists());
  expected.pop_back();
  EXPECT_EQ(ledger::RunsIn(kept.Get(0)->value()), expected);
}

WALK(ImportCredentials, kAdminister, Reach::kWholeVault, kOwnVault) {
  step.Once([&] {
    return step.vault.Shell("tar xf \"$SOURCE/tests/format0/folder.tar.xz\" ./credentials ./statuses.json");
  });
  if (!step.Call({{step.vault.PathOf("credentials")}, {step.vault.PathOf("statuses.json")}})) return;
  step.Expect({{"attested", 5}, {"revoked", 1}});
}

WALK(ReissueAllRecords, kAdminister, Reach::kAll, kOwnVault) {
  step.Once([&] {
    step.vault.Publish({});
    step.vault.Publish({.restricted = true});
    return step.vault.Shell(
        "cd net/THA-DOPA/registrar; symbolon member renew-key --steward ../steward/steward.toml");
  });
  step.RefusedIf(step.caller.code == kSouth, "other_office");
  if (step.Call({step.yes()})) step.Expect({{"reissued", step.is_first ? 2 : 0}});
}

WALK(BackUpVault, kAdminister, Reach::kAll) {
  step.Once([&] { return step.vault.Publish({.restricted = true}).id; });
  if (!step.Call({step.Out("backup"), Passphrase})) return;
  step.Expect({{"backup", step.Out("backup")}});
  EXPECT_NE(Contents(step.Out("backup")), "");
}

WALK(BackUpIfDue, kAdminister, Reach::kAll) {
  step.Once([&] { return step.vault.Publish({.restricted = true}).id; });
  step.Call({{step.Out(""), *Passphrase()}});
  EXPECT_NE(std::filesystem::is_empty(step.Out("")), step.has_succeeded);
}

// Returns a copy of the first profile that names a vault which does not exist.
std::string ProfileWithoutVault(SharedVault& vault) {
  const std::string folder = "net/THA-DOPA/registrar/", name = NewNumber();
  return vault.Write(folder + name + ".toml",
                     "vault = '" + name + ".vault'\n" + Contents(vault.PathOf(folder + "client.toml")));
}

WALK(PlaceBackup, kAdminister, Reach::kAll) {
  const std::string backup = step.Once([&] {
    return step.vault.Do(BackUpVault{step.vault.PathOf("backup"), Passphrase}).backup;
  });
  Application restored({ProfileWithoutVault(step.vault)});
  step.application = &restored;
  step.Call({backup, Passphrase});
  EXPECT_EQ(restored.Call(Principal::SystemUser(Channel::kTerminal), ListOffices()).ok(), step.has_succeeded);
}

WALK(FinishRestore, kAdminister, Reach::kAll, kOwnVault) {
  step.Once([&] {
    const RevokeRecords revoke{{step.Selector(), true}};
    std::string backup = step.vault.Do(BackUpVault{step.vault.PathOf(NewNumber()), Passphrase}).backup;
    step.vault.Do(revoke);
    step.vault.UseProfile(ProfileWithoutVault(step.vault));
    step.vault.Do(PlaceBackup{backup, Passphrase});
    return backup;
  });
  if (!step.Call({})) return;
  step.Expect({{"lost", 0}, {"restoring", false}});
  EXPECT_EQ(step.Shows(step.record().number), step.owns()) << "its office must decide about the revocation";
}

WALK(SetVaultPassphrase, kAdminister, Reach::kAll, kOwnVault) {
  if (!step.Call({.new_passphrase = Passphrase})) return;
  step.ExpectLogged("change_lock");
  EXPECT_FALSE(Application({step.vault.profile()}).Unlock(nullptr).ok());
}

WALK(RekeyVault, kAdminister, Reach::kAll, kOwnVault) {
  step.record();
  step.RefusedIf(!step.caller.code.empty(), "other_office");
  if (step.Call({step.yes()})) step.Expect({{"damaged", 0}});
}

WALK(IdentifyVault, kAdminister, Reach::kNoVault) {
  step.record();
  if (step.Call({step.vault.Open()->file()}))
    step.Expect({{"first_attestation",
                  step.vault.Open()->records().Get(office::kFirstRecord).value().attestation.value()}});
}

WALK(MoveVault, kAdminister, Reach::kAll, kOwnVault) {
  const std::string url = step.Once([&] {
    step.vault.Publish({.restricted = true});
    return step.vault.NewDatabase();
  });
  if (!step.Call({url, step.yes()})) return;
  step.Expect({{"copied", step.is_first ? Json(1) : Json()}});
  EXPECT_TRUE(step.vault.Open()->is_on_server());
}

WALK(MergeVaults, kAdminister, Reach::kWholeVault, kOwnVault) {
  const std::string outpost = step.Once([&] {
    std::string profile = step.vault.AddOutpost();
    const PublishRecords twin{{{"birth", step.vault.Publish({.restricted = true}).Twin().Values()}}};
    Application own({profile});
    EXPECT_TRUE(own.Unlock(nullptr, /*create=*/true).ok());
    EXPECT_TRUE(own.Call(Principal::SystemUser(Channel::kTerminal), twin).ok());
    step.vault.Do(MoveVault{step.vault.NewDatabase(), true});
    return profile;
  });
  if (!step.Call({.merge = {"S=" + outpost}, .yes = step.yes()})) return;
  step.Expect(
      {{"merged/0/records", 1}, {"merged/0/is_new", true}, {"merged/0/conflicts/0/kind", "duplicate"}});
}

WALK(ReattestVault, kAdminister, Reach::kWholeVault, kOwnVault) {
  SharedVault& vault = step.vault;
  step.Once([&] {
    vault.Publish({.restricted = true});
    const std::string hash = vault.Shell(
        "symbolon export --profile net/THA-DOPA/auditor/client.toml --out ledger >&2; sha256sum "
        "ledger/checkpoint | head -c 64");
    vault.UseProfile(vault.StartNetwork("successor", "agreement = '" + hash + "'"));
    return vault.Shell("cp net/THA-DOPA/registrar/records.vault* successor/THA-DOPA/registrar");
  });
  if (step.Call({vault.PathOf("ledger"), vault.PathOf("ledger/checkpoint"), step.yes()}))
    step.Expect({{"valid", 1}, {"undecided", 0}});
}

}  // namespace
}  // namespace symbolon::app::walk
