#pragma once
// A registrar at work: brings the vault's batches and decisions into the ledger. Every record is attested exactly once, however
// often and wherever the program or the power ends. What other offices of the agency publish is none of its business.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "api/client.h"
#include "base/ed25519.h"
#include "client/profile/profile.h"
#include "files/file_descriptor.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/status_change.h"
#include "ledger/proofs/trust.h"
#include "office/model/table_outcome.h"
#include "office/rules/plan.h"
#include "office/vault/vault.h"

namespace symbolon {
struct LastExport;
}

namespace symbolon::office {

struct RegistrarOptions {
  int retry_for_ms = 120'000;  // while the network is away
  std::function<void(const std::string&)> note = [](const std::string&) {};
  bool moves_vault = false;  // to this network (reissue.h). Any other registrar refuses the vault meanwhile
};

// Thread-safe.
absl::StatusOr<ReadyRecord> MakeReady(const Vault& vault, std::unique_ptr<HeldRecord> held);

// Returns the vault's versions that the predecessor has revoked in favour of a record of another vault. The move must have begun.
absl::StatusOr<std::set<RecordId>> DuplicatesOfOtherVaults(Vault& vault, const LastExport& predecessor,
                                                           const std::string& agency);

class Registrar {
 public:
  ~Registrar() { Unlock(); }
  Registrar(const Registrar&) = delete;
  Registrar& operator=(const Registrar&) = delete;

  // Waits until no other program works with the batch key, on any server of the vault. `vault` must outlive the registrar.
  static absl::StatusOr<std::unique_ptr<Registrar>> Open(const ClientProfile& profile, Vault& vault,
                                                         std::unique_ptr<api::Client> client,
                                                         RegistrarOptions options);

  // Programs that wait for the batch key get their turn now. They may change every record.
  absl::Status LetOthersWork();

  // The same for as long as `work` takes, such as a question to a person. It must not use the registrar.
  absl::Status WithoutKey(const std::function<absl::Status()>& work);
  // Its two halves.
  void Unlock();
  absl::Status Relock() { return LockKey(/*quietly=*/true); }
  // How often it has had the key. While this stays the same, nobody else has changed a record.
  uint64_t turns() const { return turns_; }

  // Reads the ledger's clock. FailedPrecondition (`wrong_clock`) if this computer's is off by more than any time zone.
  absl::Status CheckClock();
  // By the ledger's clock, once that was read.
  uint64_t Now() const;
  // Attestations with smaller numbers were signed with keys that are valid no more.
  AttestationNumber FirstOfThisKey() const;
  // What Executor::FinishPending has found when it compared a restored vault with the ledger.
  struct CaughtUp {
    uint64_t erased = 0;                    // again
    uint64_t replaced = 0;                  // they wait for a decision
    std::set<AttestationNumber> changed{};  // without this vault
  };
  const CaughtUp& caught_up() const { return caught_up_; }

  // With the newest batch key, which may have been made since the program read its profile.
  const ClientProfile& profile() const { return profile_; }
  api::Client& client() { return *client_; }
  ledger::Trust& trust() { return *trust_; }
  // The agency's keys for all record types, as far as trust() has followed the ledger.
  std::vector<ledger::LookupKey> LookupKeys() const;

 private:
  // Everything that writes is private, and runs only on behalf of the executor.
  friend class Executor;

  Registrar(const ClientProfile& profile, Vault& vault, RegistrarOptions options)
      : profile_(profile), vault_(vault), options_(std::move(options)) {}

  absl::StatusOr<std::vector<PublishedBatch>> Finish();
  // Attests 1..4096 records of one type. The version that a record replaces is ended.
  // With `to_suspend` there are at most ledger::kMaxStatusChanges, and the next FlushOutbox of any program suspends them.
  absl::StatusOr<PublishedBatch> AttestReady(std::vector<ReadyRecord> records, uint64_t keep_until_ms,
                                             std::optional<Cause> to_suspend = {},
                                             std::vector<uint64_t> requests = {});
  // Tells the ledger what the office has decided (RecordWriter::SetStanding).
  absl::Status FlushOutbox();
  void SignDueLists();
  absl::StatusOr<uint64_t> EraseExpired();
  absl::StatusOr<Lost> FindLost();
  // Revokes the attestations, so that the records can be published again. What else was changed, and the rows of
  // attestations that were not valid, wait for a decision.
  absl::Status RevokeLost(const Lost& lost);
  // Takes over what the predecessor's export knows and the vault does not, and makes the vault this network's.
  absl::Status BeginMove(LastExport predecessor);

  absl::Status LockKey(bool quietly);
  absl::Status WaitForKey(bool quietly);
  absl::Status LoadKey();
  // Returns an index that the ledger has reached for certain.
  absl::StatusOr<uint64_t> FollowKeys(api::Freshness::Mode mode);
  absl::Status CheckVaultIsOurs();
  absl::Status ReadLost(uint64_t first_entry, Lost& lost);
  // This office has published it, and the vault lacks it.
  absl::StatusOr<bool> IsLost(AttestationNumber attestation);
  absl::Status ReadClock();
  // For the versions after this id: applies the erasures and restrictions that the vault has lost, and gives `note` the status of
  // each valid one that differs. Without the two functions it compares no status, and ends no restore. With a `basis`, it
  // stores its progress (RecoveryNotes::NoteProgress).
  absl::Status CatchUpWith(
      const std::function<absl::StatusOr<std::vector<api::AttestationStatus>>(const std::vector<uint64_t>&)>&
          statuses_of,
      const std::function<absl::Status(RecordId id, AttestationNumber attestation, ledger::Status)>& note,
      RecordId after, const std::optional<Digest>& basis = {});
  absl::Status CatchUp();
  absl::Status TakeBatchesOf(LastExport& predecessor);
  absl::Status TakeStatusesOf(LastExport& predecessor);
  absl::Status NoteChangeByOthers(RecordId id, AttestationNumber attestation, ledger::Status status);
  // Leaves out those that have the status already, or are revoked. Returns the revoked ones that should not be.
  // FailedPrecondition for another office's.
  absl::StatusOr<std::vector<uint64_t>> ChangeStatus(std::vector<ledger::StatusChange> changes);
  absl::StatusOr<std::vector<api::AttestationStatus>> StatusesNow(const std::vector<uint64_t>& numbers);
  absl::Status TellSuspensions();

  // The records of `batch` are in the order of the commitments.
  absl::StatusOr<ledger::BatchBody> MakeBody(std::vector<Digest> commitments, std::vector<EarlyTags> early,
                                             VaultBatch& batch);

  absl::StatusOr<VaultBatch> Make(std::vector<ReadyRecord> records, uint64_t sequence, bool shuffles);
  absl::StatusOr<api::Submitted> Send(VaultBatch& batch);
  absl::Status MakeAnew(VaultBatch& batch, uint64_t sequence);
  absl::StatusOr<PublishedBatch> SendAndConfirm(VaultBatch& batch);

  ClientProfile profile_;
  Vault& vault_;
  RecordWriter* writer_ = nullptr;  // lent by the executor
  RegistrarOptions options_;
  files::FileDescriptor key_folder_;
  std::optional<SigningKey> key_;
  std::unique_ptr<api::Client> client_;
  std::optional<ledger::Trust> trust_;
  uint64_t turns_ = 0;
  bool has_key_ = false;
  bool vault_is_ours_ = false;
  uint64_t head_ms_ = 0;  // a time that the voters have signed; 0: none is known
  int64_t clock_error_ms_ = 0;
  CaughtUp caught_up_;
  bool told_of_tags_ = false;
  size_t most_changes_ = ledger::kMaxStatusChanges;  // that the key signs at once
};

}  // namespace symbolon::office
