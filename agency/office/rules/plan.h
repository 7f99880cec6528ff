#pragma once
// Plans describe changes of a register as plain values. The rules make them, and only Executor carries them out.

#include <cstdint>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "ledger/entries/batch.h"
#include "office/model/ids.h"
#include "office/model/notice.h"
#include "office/model/publication.h"
#include "office/model/recovery.h"
#include "office/model/version.h"
#include "office/rules/authorize.h"

namespace symbolon {
struct LastExport;
}

namespace symbolon::office {

// Everything that the vault knows of one version of a record. It is the input of most rules.
struct StoredVersion {
  Version version{};
  std::optional<HeldRecord> held{};  // empty if the version was erased
  bool suspended = false;
  InRegister in_register = InRegister::kValid;
  Ending ending = Ending::kUnknown;  // why it has ended, if it is revoked or erased
  Causes causes{}, lifted{};         // as in Suspension
  uint64_t keep_until_ms = 0;
  // The confirmed deaths of its person that are not among its causes yet. Only ReadToMakeValid fills them in.
  Causes deaths{};
  bool knows_deaths = false;
};

// All look-up tags of a record, computed before its batch. They count only if the agency still has the same keys then.
struct EarlyTags {
  uint64_t keys = 0;  // as MarkOfKeys returns them
  std::vector<ledger::LookupTag> tags{};
};

// A record with a new secret, and with the hashes that take most of the time of publishing it.
struct ReadyRecord {
  std::unique_ptr<HeldRecord> held;
  Digest commitment{};
  RecordKeys keys;
  EarlyTags early{};
};

// A number that the source register (OpenCRVS) has reinstated.
struct RegisterNote {
  const identity::RecordType* type = nullptr;
  Bytes number;
};

// The status that these numbers had in credentials of format 0.
struct Format0Note {
  const identity::RecordType* type = nullptr;
  std::vector<Bytes> numbers;
  ledger::Status status = ledger::Status::kValid;
};

// The causes that an act lifts. AdmitLifting makes these.
struct Lifting : CauseChange {
  Admitted admitted{};
};

// New statuses for versions that the vault has.
struct StatusDecisions {
  std::vector<CauseChange> to_suspend{};
  std::vector<Lifting> to_reinstate{};
  std::vector<RecordId> to_revoke{};
  std::vector<RegisterNote> register_notes{};
};

// The status with which new versions begin. A plan has at most ledger::kMaxStatusChanges suspended ones.
enum class InitialStatus : uint8_t { kValid, kSuspended, kSuspendedByTable, kSuspendedByOpenCrvs };

// The ordinary plan. It is stored in the vault before the ledger hears of it. Any combination of its parts is allowed.
struct ChangePlan {
  StatusDecisions statuses{};
  std::vector<RecordId> to_erase{};
  std::vector<HeldRecord> rows_to_end{};  // rows without a record, whose numbers count as revoked from now on
  std::optional<Format0Note> format0{};

  // New versions, at most ledger::kMaxBatchCount in all. Tables fill `ready`, because they hash on all cores.
  std::vector<HeldRecord> to_attest{};
  std::vector<ReadyRecord> ready{};
  uint64_t keep_until_ms = 0;
  InitialStatus initial_status = InitialStatus::kValid;
};

// The ledger takes all of `changes` or none. Afterwards the vault stores those of `statuses` that the ledger has.
struct TransactionPlan {
  std::vector<ledger::StatusChange> changes{};
  StatusDecisions statuses{};
};

// Revokes attestations that the office's keys have signed, but that the vault lacks.
struct RevokeLostPlan {
  Lost lost;
};

// Lets the rows that wait because of a lost batch (RowHold) be published.
struct ReleaseHoldPlan {
  uint64_t entry_index = 0;
};

// These two begin and end the vault's move to a successor network.
struct BeginMovePlan {
  const LastExport* predecessor;  // never null
};
struct EndMovePlan {};

using Plan =
    std::variant<ChangePlan, TransactionPlan, RevokeLostPlan, ReleaseHoldPlan, BeginMovePlan, EndMovePlan>;

// A plan together with what a second clerk may have to approve for it.
struct IntendedPlan {
  Intent intent;
  Plan plan;
};

// Hides a record from all other offices, or shows it again.
struct RestrictionPlan {
  RecordId id{};
  bool is_restricted = true;
};

// Notes how far a publication, or its undoing, has come.
struct PublicationPlan {
  uint64_t number = 0;
  Publication::State state = Publication::kPublished;
};

// Keeps records for at least `years` after their first publication.
struct RetentionPlan {
  std::vector<RecordId> ids{};
  uint64_t years = 0;
};

// Notes that the source register has revoked a number, whether or not the vault has its record.
struct RegisterRevocationPlan {
  const identity::RecordType* type = nullptr;
  Bytes number;
};

// Remembers what a source has last said of the attributes that a clerk or another source has changed.
struct LastRowPlan {
  RecordId id{};
  std::string source;
  std::optional<ValueHashes> row{};  // If set, it goes into ByHand::last_rows.
  ValueHashes behind{};              // It goes into HeldRecord::behind.
};

// The number under which a record is to be filed.
struct Filing {
  RecordId id{};
  Bytes number{};
};

struct RenumberPlan {
  std::vector<Filing> filings{};
  std::vector<uint64_t> doubtful_keys{};  // numbers of rows that must wait for a decision
};

struct HandOverPlan {
  OfficeId from{}, to{};
  bool is_whole = false;  // This is a step in handing over all that `from` has, so its tasks go, too.
  bool closes = false;
  std::vector<Filing> filings{};  // Each names the newest version of a record.
};

// A change that the ledger never hears of. It needs neither the network nor the batch key.
using LocalPlan = std::variant<RenumberPlan, HandOverPlan, RestrictionPlan, RetentionPlan, PublicationPlan,
                               RegisterRevocationPlan, LastRowPlan>;

}  // namespace symbolon::office
