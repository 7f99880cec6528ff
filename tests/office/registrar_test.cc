#include "office/executor/registrar.h"

#include <gtest/gtest.h>

#include <array>
#include <atomic>
#include <filesystem>
#include <future>
#include <stdexcept>
#include <thread>

#include "api/refusal.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "identity/record_tree.h"
#include "ledger/entries/batch.h"
#include "ledger/members/offices.h"
#include "office/admission/known.h"
#include "office/executor/executor.h"
#include "office/executor/write_queue.h"
#include "office/model/by_hand.h"
#include "office/rules/correct.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/log/office_log.h"
#include "office/vault/outbox/kept_lists.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/writing/record_writer.h"
#include "tests/client/test_node.h"
#include "tests/identity/records.h"
#include "tests/office/sqlite_work.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

using ledger::fixtures::TestNetwork;

// Answers no submission but the one with this sequence number, or refuses all.
class StubbornNode : public SilentNode {
 public:
  uint64_t next = 7;
  std::string refuses_with;
  std::vector<Bytes> bodies;

  absl::StatusOr<uint64_t> NextSequence(const std::string&, uint32_t) override {
    return bodies.empty() ? 7 : next;
  }
  absl::StatusOr<std::vector<api::AttestationStatus>> GetStatus(const std::vector<uint64_t>&, api::Freshness,
                                                                api::AsOf*) override {
    return std::vector<api::AttestationStatus>();
  }
  absl::StatusOr<api::Submitted> SubmitBatch(const Bytes& signed_batch, const Bytes& body) override {
    bodies.push_back(body);
    if (!refuses_with.empty()) return api::WithRefusalReason(absl::FailedPreconditionError(refuses_with));
    if (ledger::DecodeSignedBatch(signed_batch)->header.sequence != next)
      return absl::OutOfRangeError("another number is next");
    return api::Submitted{};  // without a receipt, so that the batch stays pending
  }
};

// Shows a ledger that others have written.
class LedgerNode : public TestNode {
 public:
  absl::StatusOr<std::vector<api::AttestationStatus>> GetStatus(const std::vector<uint64_t>& numbers,
                                                                api::Freshness, api::AsOf* as_of) override {
    as_of->applied_index = ledger.entries().size();
    return std::vector<api::AttestationStatus>(numbers.size());
  }
  absl::Status ReadEntries(uint64_t first, uint64_t,
                           const std::function<absl::Status(api::LedgerEntry)>& on_entry) override {
    for (size_t i = first - 1; i < ledger.entries().size(); ++i) {
      const auto& entry = ledger.entries()[i];
      RETURN_IF_ERROR(on_entry({entry.header, entry.body, static_cast<uint32_t>(entry.outcome.verdict)}));
    }
    return absl::OkStatus();
  }
};

class RegistrarTest : public testing::Test {
 protected:
  RegistrarTest() {
    std::string path = testing::TempDir() + "symbolon-registrar-XXXXXX";
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    folder_ = path;
    ClientProfile& profile = profile_;
    profile.agency = TestNetwork::AgencyId(0);
    profile.batch_key_id = 1;
    profile.batch_key_file = (folder_ / "batch.key").string();
    profile.genesis_file = (folder_ / "genesis").string();
    EXPECT_TRUE(files::WriteKeyFile(profile.batch_key_file, TestNetwork::BatchKeyOf(0)).ok());
    EXPECT_TRUE(files::WriteFileAtomically(profile.genesis_file, TestNetwork().genesis_bytes()).ok());
    vault_ = *Vault::Open((folder_ / "vault").string(), {(folder_ / "vault.key").string(), {}}, true,
                          SystemUser());
    auto node = std::make_unique<StubbornNode>();
    node_ = node.get();
    registrar_ = *Registrar::Open(profile, *vault_, std::move(node), {});
  }
  ~RegistrarTest() override { std::filesystem::remove_all(folder_); }

  absl::Status Attest() {
    std::vector<HeldRecord> records;
    records.push_back(
        {"1", identity::RecordWith("birth", {{"given_name", "Somchai"}}), {}, {}, Standing::kValid});
    return Attest(std::move(records));
  }
  absl::Status Attest(std::vector<HeldRecord> records) {
    for (HeldRecord& one : records) TestPermit::Admit(one.admitted);
    return Executor(*registrar_)
        .Apply({{}, ChangePlan{.to_attest = std::move(records), .keep_until_ms = UINT32_MAX}})
        .status();
  }

  static HeldRecord Held(const std::string& number, const std::string& name, const std::string& born,
                         const std::string& place = "Ibarra") {
    Bytes digits = number;
    std::erase(digits, '-');
    return {number,
            identity::RecordWith("birth", {{"family_name", name},
                                           {"birth_date", born},
                                           {"birth_place", place},
                                           {"sex", "F"},
                                           {"registration_date", "2023-06-07"},
                                           {"registration_number", digits}}),
            {},
            {},
            Standing::kValid};
  }
  // As if it had been published.
  RecordId Keep(HeldRecord held) {
    return Keep(std::move(held), 1, 100 + vault_->records().NextId()->value());
  }
  RecordId Keep(HeldRecord held, uint64_t entry, uint64_t attestation) {
    VaultBatch batch;
    batch.records.push_back(std::move(held));
    EXPECT_TRUE(vault_->writer(TestPermit::Make()).Add(batch).ok());
    EXPECT_TRUE(vault_->writer(TestPermit::Make())
                    .Confirm(batch.first, "receipt", entry, AttestationNumber(attestation))
                    .ok());
    return batch.first;
  }
  Comparison Compare(HeldRecord row) { return *CompareWithVault(*vault_, row.record, row.number); }

  std::filesystem::path folder_;
  ClientProfile profile_;
  std::unique_ptr<Vault> vault_;
  StubbornNode* node_ = nullptr;
  std::unique_ptr<Registrar> registrar_;
};

TEST_F(RegistrarTest, TheExecutorMakesNothingValidWithoutAdmission) {
  ChangePlan attests, lifts;
  attests.to_attest.push_back({"2", identity::RecordWith("birth", {{"given_name", "Malee"}})});
  lifts.statuses.to_reinstate.push_back({{kFirstRecord}});
  for (ChangePlan* const plan : {&attests, &lifts})
    EXPECT_TRUE(absl::IsInternal(Executor(*registrar_).Apply({{}, std::move(*plan)}).status()));
}

TEST_F(RegistrarTest, KeptListsTakeOnlyOwnChangesAndEndWithALostBatch) {
  using enum ledger::Status;
  for (uint64_t id = 1; id <= 70; ++id) Keep(Held(std::to_string(id), "Mora", "2020-01-01"), id, 10 * id);
  KeptLists kept = KeptLists::Open(*vault_).value();
  ASSERT_TRUE(kept.Put(0, Bytes(32 << 10, '\0')).ok());
  ASSERT_TRUE(kept.SetPosition(70).ok());
  ASSERT_TRUE(
      kept.Apply({{3, 1, kRevoked}, {15, 400, kSuspended}, {691, 9, kRevoked}, {700, 50, kRevoked}}).ok());
  ASSERT_TRUE(kept.Apply({{20, 1, kValid}}).ok());
  EXPECT_EQ(ledger::RunsIn(kept.Get(0)->value()),
            (ledger::StatusRuns{{3, 39, kSuspended}, {70, 1, kRevoked}}));
  EXPECT_EQ(KeptLists::Open(*vault_)->Position().value(), 70U);

  ASSERT_TRUE(vault_->writer(TestPermit::Make()).AddLost("batch", 1, 71, AttestationNumber(710), 0).ok());
  EXPECT_FALSE(KeptLists::Open(*vault_)->Position().value());
  EXPECT_FALSE(KeptLists::Open(*vault_)->Get(0).value());
}

TEST_F(RegistrarTest, PositionsTellNothingOfTheOrderInTheRegister) {
  std::vector<HeldRecord> records;
  std::vector<Bytes> given, kept;
  for (int i = 10; i < 60; ++i)
    records.push_back(Held(given.emplace_back(std::to_string(i)), "Mora", "2020-01-01"));
  Attest(std::move(records)).IgnoreError();  // it stays pending
  const VaultBatch batch = vault_->outbox().PendingBatch(RecordId(1)).value();
  std::vector<Digest> commitments;
  for (const HeldRecord& held : batch.records) {
    kept.push_back(held.number);
    commitments.push_back(identity::RecordTree::Build(held.record, held.secret)->commitment());
  }
  EXPECT_NE(kept, given);
  EXPECT_TRUE(std::ranges::is_permutation(kept, given));
  EXPECT_EQ(ledger::EncodeBatchBody(ledger::BatchBody(commitments)), node_->bodies.at(0));
}

// A batch that the ledger never takes must not stand in the way of the next ones. But another refusal does not say that the
// batch is not in the ledger, and its secrets are only here.
TEST_F(RegistrarTest, OnlyAVerdictOfTheLedgerEndsAPendingBatch) {
  node_->refuses_with = "node 3 was removed from the network";
  EXPECT_FALSE(Attest().ok());
  EXPECT_EQ(vault_->outbox().Pending()->size(), 1u);
  node_->refuses_with = "127.0.0.1:4000: rejected: record_type_not_allowed (42)";
  EXPECT_FALSE(Executor(*registrar_).FinishPending().ok());
  EXPECT_EQ(vault_->outbox().Pending()->size(), 0u);
  EXPECT_EQ(vault_->search().Newest(*identity::FindRecordType("birth"), "1").value(), std::nullopt);
}

// The next book of a register may count from 1 again. A correction would give somebody's certificate to somebody else.
TEST_F(RegistrarTest, ARecordOfAnotherPersonIsNoCorrection) {
  Keep(Held("14", "Ayala", "1946-03-05"));
  EXPECT_EQ(Compare(Held("14", "Ayala", "1946-03-06")).known, Known::kChanged);
  EXPECT_EQ(Compare(Held("14", "Ayala Vega", "1946-03-05")).known, Known::kChanged);
  EXPECT_EQ(Compare(Held("14", "Rojas", "1950-01-01")).known, Known::kOtherPerson);
}

// A spreadsheet's lost zeros must publish nobody twice. But some registers have both 0001/2023 and 1/2023.
TEST_F(RegistrarTest, NumbersWithOtherZerosAreTheSameForTheSamePersonOnly) {
  Keep(Held("0001-2023", "Ayala", "2023-03-05"));
  EXPECT_EQ(Compare(Held("1-2023", "Ayala", "2023-03-05")).known, Known::kChanged);
  const auto other = [] { return Held("1-2023", "Rojas", "2023-01-01"); };
  EXPECT_EQ(Compare(other()).known, Known::kNew);
  Keep(other());
  EXPECT_EQ(Compare(other()).known, Known::kUnchanged);
  EXPECT_EQ(Compare(Held("0001-2023", "Ayala", "2023-03-05")).known, Known::kUnchanged);
}

TEST_F(RegistrarTest, AnOldExportDoesNotUndoACorrectionByHand) {
  const auto old = [] { return Held("14", "Ayala", "1946-03-05"); };
  HeldRecord corrected = old();
  ASSERT_TRUE(SetAttributes({"birth_date=1947-04-06", "family_name=Vega"}, corrected).ok());
  NoteByHand(old(), 5, corrected);
  corrected.replaces = Keep(old());
  Keep(std::move(corrected));
  const Comparison same = Compare(old());
  EXPECT_EQ(same.known, Known::kUnchanged);
  EXPECT_TRUE(same.kept_by_hand);
  // What else has changed in the register is a correction, with the clerk's own.
  HeldRecord moved = Held("14", "Ayala", "1946-03-05", "Otavalo");
  EXPECT_EQ(CompareWithVault(*vault_, moved.record, "14")->known, Known::kChanged);
  EXPECT_EQ(moved.record.Get("family_name"), "Vega");
  EXPECT_EQ(moved.record.Get("birth_place"), "Otavalo");
  EXPECT_FALSE(Compare(Held("14", "Vega", "1947-04-07")).kept_by_hand);
}

// The node may lie and bring the first batch into the ledger too. When the registrar then revokes the record that has a
// receipt, no secret may be left that shows the other one as valid.
TEST_F(RegistrarTest, ABatchThatNeedsAnotherNumberGetsNewSecrets) {
  for (const uint64_t next : {5, 9}) {
    node_->next = next;
    node_->bodies.clear();
    EXPECT_FALSE(Attest().ok());
    EXPECT_NE(node_->bodies.front(), node_->bodies.back());
    const std::vector<RecordId> pending = vault_->outbox().Pending().value();
    ASSERT_EQ(pending.size(), 1u);
    EXPECT_EQ(vault_->outbox().PendingBatch(pending[0])->body, node_->bodies.back());
    ASSERT_TRUE(vault_->writer(TestPermit::Make()).Forget(pending[0]).ok());
  }
}

// Whoever has the key can use it while the office publishes, and hide among its batches. Later the office may work with a new key, and
// with a profile that knows nothing but the genesis.
TEST_F(RegistrarTest, WhatAThiefHasSignedIsFoundAmongTheOfficesOwn) {
  registrar_.reset();
  auto node = std::make_unique<LedgerNode>();
  ledger::fixtures::TestLedger& ledger = node->ledger;
  registrar_ = *Registrar::Open(profile_, *vault_, std::move(node), {});
  ledger.AppendBatch(0, 1);
  Keep(Held("14", "Ayala", "1946-03-05"), 1, 0);
  EXPECT_TRUE(Executor(*registrar_).FindLost()->empty());

  ledger.AppendBatch(0, 3);
  ledger.AppendStatus(0, {{0, ledger::Status::kRevoked, std::nullopt}});
  ledger.AppendBatch(0, 1);
  Keep(Held("15", "Rojas", "1950-01-01"), 4, 4);
  ledger::Agency agency = *ledger.state().registry().FindAgency(profile_.agency);
  agency.nodes.clear();
  agency.batch_keys = {{3, TestNetwork::BatchKeyOf(0, 3).public_key()}};
  ASSERT_EQ(ledger.AppendDecision(ledger::ChangeAgency{agency}).verdict, ledger::Verdict::kAccepted);

  const Lost lost = *Executor(*registrar_).FindLost();
  ASSERT_EQ(lost.batches.size(), 1u);
  EXPECT_EQ(lost.batches[0].first_attestation, AttestationNumber(1));
  EXPECT_EQ(lost.batches[0].count, 3u);
  ASSERT_EQ(lost.changes.size(), 1u);
  EXPECT_EQ(lost.changes[0].attestation, AttestationNumber(0));
  EXPECT_EQ(lost.changes[0].status, ledger::Status::kRevoked);
}

// Calls every tenth attestation suspended, and fails when it is asked about `fails_at` or a later one.
class InterruptedNode : public LedgerNode {
 public:
  uint64_t fails_at = 0, asked = 0;
  bool lags = false;  // It catches up when it is asked for a status.

  absl::StatusOr<uint64_t> NextSequence(const std::string& issuer, uint32_t key_id) override {
    return lags ? 1 : ledger.state().ExpectedSequence(issuer, key_id);
  }
  absl::StatusOr<std::vector<api::AttestationStatus>> GetStatus(const std::vector<uint64_t>& numbers,
                                                                api::Freshness, api::AsOf*) override {
    std::vector<api::AttestationStatus> all;
    for (const uint64_t number : numbers) {
      if (number >= fails_at) return absl::PermissionDeniedError("interrupted");
      all.push_back(number % 10 == 0 ? api::AttestationStatus::kSuspended : api::AttestationStatus::kValid);
    }
    lags = false;
    if (all.size() > 1) asked += all.size();
    return all;
  }
};

TEST_F(RegistrarTest, ARestoreComparesByTheThousandAndGoesOnWhileNothingHasChanged) {
  const SqliteWork work;
  registrar_.reset();
  vault_ = *Vault::Open(vault_->file(), {vault_->file() + ".key", {}}, false, SystemUser());
  auto owned = std::make_unique<InterruptedNode>();
  InterruptedNode& node = *owned;
  registrar_ = *Registrar::Open(profile_, *vault_, std::move(owned), {});
  constexpr char kSingleRegistrations[] = R"(
      WITH RECURSIVE ids (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM ids WHERE id < 10000)
      INSERT INTO records SELECT id, id, 4 * (id % 7 = 0), CASE WHEN id % 140 = 1 AND id > 1 THEN id - 1 END,
        CASE WHEN id % 70 > 0 THEN x'00' END FROM ids;
      INSERT INTO owners SELECT id, 0, 1 FROM records WHERE replaces IS NOT NULL;
      INSERT INTO publication_events SELECT id, 6, 0, NULL FROM records WHERE standing = 4;
      INSERT INTO batches SELECT id, 1, 0, 1 << 60, id, id + 3, x'', x'', x'00' FROM records;
      INSERT INTO settings SELECT 'suspended ' || (id + 3), x'' FROM records WHERE id % 10 = 7 AND standing = 0)";
  ASSERT_TRUE((*vault_->storage().Connect())->Execute(kSingleRegistrations).ok());
  ASSERT_TRUE(Settings(**vault_->storage().Connect()).Set("checked", uint64_t{0}).ok());
  // The backup knows all these erasures, restrictions and revocations, except for one erased number.
  RecoveryNotes notes(*vault_);
  std::set<std::string> lines = {notes.NumbersMark() + " 20000 1 02"};
  std::vector<ledger::StatusChange> changes = {{4, ledger::Status::kSuspended, std::nullopt}};
  for (uint64_t id = 14; id <= 10'000; id += 14) {
    const std::string mark = notes.ErasureMark(AttestationNumber(id + 3));
    changes.push_back({id + 3, ledger::Status::kRevoked, std::nullopt});
    lines.insert(fmt::format("{}:{}", ActName(Act::kRevoke), mark));
    if (id % 70 == 0)
      lines.insert({"restricted " + mark, fmt::format("{} {} 1 02", notes.NumbersMark(), id)});
    if (id % 140 == 70) lines.insert(mark);  // The others were replaced.
  }
  ASSERT_TRUE(AddErasures(lines, vault_->erasures_file()).ok());
  const auto compared_until = [&](uint64_t attestation) {
    EXPECT_TRUE(vault_->backups().NoteRestored().ok());
    node.fails_at = attestation;
    SqliteWork::statements = 0;
    EXPECT_EQ(Executor(*registrar_).FinishPending().status().message(), "interrupted");
    return std::exchange(node.asked, 0);
  };
  EXPECT_EQ(compared_until(9000), 8192u);
  EXPECT_LE(SqliteWork::statements, 81u);
  EXPECT_EQ(compared_until(10'000), 1024u);
  EXPECT_TRUE(notes.HasEnded(20'000).value());
  EXPECT_FALSE(notes.HasEnded(70).value());
  for (int i = 0; i < 10; ++i) node.ledger.AppendBatch(0, 1000);
  ASSERT_EQ(node.ledger.AppendStatus(0, changes).verdict, ledger::Verdict::kAccepted);
  node.lags = true;
  EXPECT_EQ(compared_until(9000), 8192u);
  ASSERT_TRUE(AddErasures({"another"}, vault_->erasures_file()).ok());
  EXPECT_EQ(compared_until(9000), 8192u);

  // The search for lost changes fits into the same ten statements for a thousand records.
  const Lost lost = Executor(*registrar_).FindLost().value();
  EXPECT_LE(SqliteWork::statements, 81u);
  ASSERT_EQ(lost.changes.size(), 1u);
  EXPECT_EQ(lost.changes[0].id, RecordId(1));

  // The keys of other offices count, too.
  ledger::Agency agency = *node.ledger.state().registry().FindAgency(profile_.agency);
  agency.nodes.clear();
  agency.batch_keys = {{1, TestNetwork::BatchKeyOf(0).public_key()},
                       {ledger::FirstKeyOf(1), TestNetwork::BatchKeyOf(0, 3).public_key()}};
  ASSERT_EQ(node.ledger.AppendDecision(ledger::ChangeAgency{agency}).verdict, ledger::Verdict::kAccepted);
  EXPECT_EQ(compared_until(9000), 8192u);
}

// Publishing a whole register takes hours. A clerk who must revoke something gets a turn after the next batch.
TEST_F(RegistrarTest, WhoWaitsForTheKeyIsNextWhenOthersAreLetWork) {
  std::promise<void> waits;
  std::atomic<bool> had_turn = false;
  std::thread clerk([&] {
    RegistrarOptions options;
    options.note = [&](const std::string&) { waits.set_value(); };
    const auto other = Registrar::Open(profile_, *vault_, std::make_unique<StubbornNode>(), options);
    had_turn = other.ok();
  });
  waits.get_future().wait();
  EXPECT_FALSE(had_turn);
  EXPECT_TRUE(registrar_->LetOthersWork().ok());
  EXPECT_TRUE(had_turn);
  clerk.join();
}

class ScriptedMutation final : public Mutation {
 public:
  explicit ScriptedMutation(std::function<ChangePlan(Registrar&)> plan) : plan_(std::move(plan)) {
    author.actor = {Actor::Kind::kConnector, "script"};
  }
  bool attests() const override { return false; }  // these nodes have no clock
  absl::StatusOr<Decided> Prepare(Registrar& registrar, Vault&) override {
    return Decided{{}, plan_(registrar)};
  }
  absl::Status Finish(Vault&, absl::Status applied) override { return applied; }

 private:
  std::function<ChangePlan(Registrar&)> plan_;
};

TEST_F(RegistrarTest, ARoundKeepsTheInitialStatusAndOutlastsAnException) {
  ScriptedMutation throws([](Registrar&) -> ChangePlan { throw std::runtime_error("Somchai"); });
  ScriptedMutation suspended([](Registrar&) {
    ChangePlan plan{.initial_status = InitialStatus::kSuspended};
    plan.to_attest.push_back(Held("1", "Luu", "2023-06-01"));
    TestPermit::Admit(plan.to_attest[0].admitted);
    return plan;
  });
  Executor(*registrar_).ApplyTogether(std::array<Mutation*, 2>{&throws, &suspended});
  EXPECT_TRUE(absl::IsInternal(throws.status));
  EXPECT_EQ(throws.status.ToString().find("Somchai"), std::string::npos);
  EXPECT_EQ(node_->bodies.size(), 1u);
  EXPECT_EQ(vault_->outbox().PendingBatch(RecordId(1)).value().records.at(0).causes,
            Causes{Cause{Cause::kUnknown}})
      << "only OpenCRVS may give a cause that OpenCRVS lifts";
}

TEST_F(RegistrarTest, TheQueuePassesWarningsOnAndGivesTheKeyUpAfterAnException) {
  const std::string file = folder_ / "profile.toml";
  const std::string text =
      "agency = '" + profile_.agency +
      "'\nrole = 'registrar'\ngenesis = 'genesis'\nvault = 'vault'\n"
      "tls = {certificate = 'none', private_key = 'none'}\nbatch_key = {id = 1, file = 'batch.key'}\n";
  ASSERT_TRUE(files::WriteFileAtomically(file, text).ok());
  registrar_->Unlock();
  bool dial_throws = true;
  WriteQueue queue(
      file,
      [&] {
        return Vault::Open(vault_->file(), {vault_->file() + ".key", {}}, false);
      },
      {},
      [&](const ClientProfile&) -> std::unique_ptr<api::Client> {
        if (std::exchange(dial_throws, false)) throw std::runtime_error("");
        return std::make_unique<StubbornNode>();
      });
  ScriptedMutation warns([](Registrar& registrar) {
    registrar.profile().note("no list");
    return ChangePlan();
  });
  std::string heard;
  warns.warn = [&](const std::string& warning) { heard += warning; };
  EXPECT_TRUE(absl::IsInternal(queue.Run(warns)));
  EXPECT_EQ(queue.Run(warns), absl::OkStatus());
  EXPECT_TRUE(
      absl::IsInternal(queue.WithTurn(warns.author, [](Registrar& registrar, Vault& vault) -> absl::Status {
        EXPECT_EQ(vault.log().actor().name, "script");
        registrar.profile().note("for another caller");
        throw std::runtime_error("");
      })));
  EXPECT_EQ(heard, "no list");
  EXPECT_EQ(registrar_->Relock(),
            absl::OkStatus());  // it would wait for ever for a key that the queue has kept
}

}  // namespace
}  // namespace symbolon::office
