#pragma once
// Plans describe changes of a register as plain values. The rules make them, and only Executor carries them out.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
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
  std::optional<HeldRecord> held{};  // the record's content; unset if the version was erased
  bool suspended = false;
  // The last known status of the registration in the source register (OpenCRVS).
  InRegister in_register = InRegister::kValid;
  Ending ending = Ending::kUnknown;  // why the version was revoked or erased, if it was
  Causes causes{}, lifted{};         // the current causes of suspension, and the causes that were lifted
  uint64_t keep_until_ms = 0;
  // The person's confirmed deaths that are not in `causes` yet. Only ReadToMakeValid fills this in, and sets
  // `knows_deaths`.
  Causes deaths{};
  bool knows_deaths = false;
  std::set<SourceId>
      revoked_by{};  // who has revoked or erased the version; only a comparison with a row fills it in
};

// All look-up tags of a record, computed in advance. They are used only if the agency's look-up keys are unchanged when
// the batch is built.
struct EarlyTags {
  uint64_t keys = 0;  // the fingerprint of the look-up keys (MarkOfKeys)
  std::vector<ledger::LookupTag> tags{};
};

// A record that is ready to publish: it has a new secret, and its expensive hashes are computed.
struct ReadyRecord {
  std::unique_ptr<HeldRecord> held;
  Digest commitment{};
  RecordKeys keys;
  EarlyTags early{};
};

// Identifies a registration, by its type and number, that the source register (OpenCRVS) has reinstated.
struct RegisterNote {
  const identity::RecordType* type = nullptr;
  Bytes number;
};

// The status that these register numbers had in credentials of format 0 (from builds before 0.1.0).
struct Format0Note {
  const identity::RecordType* type = nullptr;
  std::vector<Bytes> numbers;
  ledger::Status status = ledger::Status::kValid;
};

// The causes of suspension to remove from a version. AdmitLifting creates this struct.
struct Lifting : CauseChange {
  // A token that proves that the checks in office/rules/admit.h have allowed this change.
  Admitted admitted{};
};

// New statuses for versions that the vault has.
struct StatusDecisions {
  std::vector<CauseChange> to_suspend{};
  std::vector<Lifting> to_reinstate{};
  std::vector<RecordId> to_revoke{};
  std::vector<RegisterNote> register_notes{};
};

// The status with which new versions begin. A plan has at most ledger::kMaxStatusChanges suspended versions.
enum class InitialStatus : uint8_t { kValid, kSuspended, kSuspendedByTable, kSuspendedByOpenCrvs };

// The plan for most changes. It is stored in the vault before it is sent to the ledger. Its parts may be combined
// freely.
struct ChangePlan {
  StatusDecisions statuses{};
  std::vector<RecordId> to_erase{};
  std::vector<HeldRecord> rows_to_end{};  // rows without a record, whose numbers count as revoked from now on
  std::optional<Format0Note> format0{};

  // The new versions to publish, at most ledger::kMaxBatchCount in both lists together. The import of a table uses
  // `ready`, because it computes the hashes in advance on all cores.
  std::vector<HeldRecord> to_attest{};
  std::vector<ReadyRecord> ready{};
  uint64_t keep_until_ms = 0;
  InitialStatus initial_status = InitialStatus::kValid;
  // It is stored with all parts but the new versions, which have their own.
  std::optional<KeyedAct> keyed{};
};

// The ledger accepts all of `changes` or none. The vault then stores each entry of `statuses` that the ledger confirms.
struct TransactionPlan {
  std::vector<ledger::StatusChange> changes{};
  StatusDecisions statuses{};
};

// Revokes attestations that the office's keys have signed, but that the vault lacks.
struct RevokeLostPlan {
  Lost lost;
};

// Allows publishing the rows that are held back because a batch is missing from the vault (RowHold).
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
  std::optional<KeyedAct> keyed{};
};

// Records the progress of publishing a table, or of undoing that publication.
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

// Stores a data source's latest values for the attributes that a clerk or another source has changed.
struct LastRowPlan {
  RecordId id{};
  std::string source;
  // If set, the source's values for the attributes that a clerk has corrected (ByHand::last_rows).
  std::optional<ValueHashes> row{};
  // The outdated values that this source still has, although another source has changed them (HeldRecord::behind).
  std::map<SourceId, ValueHashes> behind{};
  std::vector<ValueChange> refused{};  // A clerk has kept the record's values against these.
};

// The number under which a record is to be filed.
struct Filing {
  RecordId id{};
  Bytes number{};
};

struct RenumberPlan {
  std::vector<Filing> filings{};
  std::vector<uint64_t> doubtful_keys{};  // the hashed numbers of rows that must wait for a clerk's decision
};

// Moves records from one office to another.
struct HandOverPlan {
  OfficeId from{}, to{};
  bool is_whole = false;          // All records of `from` are being handed over, so its tasks move, too.
  bool closes = false;            // If true, `from` accepts no more registrations.
  std::vector<Filing> filings{};  // Each names the newest version of a record.
};

// A change that affects only the vault, and not the ledger. It needs neither the network nor the batch key.
using LocalPlan = std::variant<RenumberPlan, HandOverPlan, RestrictionPlan, RetentionPlan, PublicationPlan,
                               RegisterRevocationPlan, LastRowPlan>;

}  // namespace symbolon::office
