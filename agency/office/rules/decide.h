#pragma once
// These rules decide how records change. They are pure: the vault's contents and the time come as arguments.

#include <absl/status/statusor.h>

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "identity/validate.h"
#include "office/rules/admit.h"
#include "office/rules/match.h"
#include "office/rules/plan.h"
#include "tables/importer.h"

namespace symbolon::office {

struct RecordChange {
  Act act = Act::kRevoke;
  std::vector<RecordId> ids{};          // only a revocation or an erasure may name more than one
  std::vector<std::string> settings{};  // the new values of a correction, as NAME=VALUE
  std::string cause{};  // the cause of suspension that a reinstatement lifts, unless `ground` implies it
  // The logged category of the change, such as fraud. It defaults to the ground of the office log's current Author.
  std::optional<std::string> ground{};
  // True if the change comes from an approval request. `settings` then holds the request's Intent::shown, and `cause`
  // its Intent::content.
  bool was_requested = false;
  Adoption adoption = Adoption::kNone;
  // A clerk has decided to publish the new version, even if it would be held for review or its record is revoked.
  bool is_decided_valid = false;
  std::string reference{};  // the clerk's file reference for the suspension that begins or ends
  // The objections that an approval request overrides: its lines that begin with kOverrideLine.
  std::vector<std::string> overrides{};
  std::vector<std::string> accepted_doubts{};  // as in GivenRecord
  std::optional<uint64_t> revision{};  // If set, the decision was made on this revision of the records.
  std::optional<KeyedCall> call{};
};

struct ChangeOutcome {
  std::vector<AttestationNumber> attestations{};  // one for each version that was named
  std::optional<AttestationNumber> successor{};   // the attestation of the new version
  // Why the record is suspended after the change. If duplicates are revoked, this refers to the record that is kept.
  Causes causes{};
  Causes changed_causes{};                      // the causes that the change adds or lifts
  std::vector<identity::Finding> warnings{};    // doubts that the correction has introduced
  std::vector<std::string_view> stale_latin{};  // Latin names that stay, although their originals change
  std::vector<std::string_view> leftovers{};    // These would refuse it if it were an adoption (adoption.h).
  // The reissued record is a document that is checked by its machine-readable zone, so the old document stays valid.
  bool keeps_document_valid = false;
  std::vector<RecordProblem> of_admission{};  // its warnings, and the objections that the clerk overrides
  std::vector<RecordProblem>
      of_other_visas{};  // These name the visas that the change's ground may concern too.
};

struct Decided {
  Intent intent;  // what a second clerk may have to approve
  ChangePlan plan{};
  ChangeOutcome outcome{};  // `outcome.successor` is not set yet
};

struct ChangeState {
  std::vector<StoredVersion> named{};        // the versions that RecordChange::ids names
  std::vector<Candidate> with_new_number{};  // the records that have the number which a correction sets
};

// Plans a change that a person has asked for. If one of the records cannot be changed, the whole change is refused.
absl::StatusOr<Decided> Decide(const RecordChange& change, ChangeState state, uint64_t now_ms);

// Returns the version that replaces `old` when all certificates are renewed, or nothing if `old` is skipped. A move to
// a successor network (`is_move`) also renews records that wait for a decision, or that the source register has
// revoked; these records stay suspended. A record that was revoked on a predecessor network gets a version that is
// revoked at once.
std::optional<HeldRecord> DecideRenewal(const StoredVersion& old, bool is_move);

// Allows a wallet to get this version if both the vault and the ledger call it valid. Otherwise fails with
// `record_not_valid`.
absl::Status CheckMayOffer(const StoredVersion& stored, bool is_valid_on_ledger);

// Returns the act that gives a record this status.
Act ActOf(ledger::Status status);

// Plans one ledger transaction with these changes. `own` lists the affected versions that are in this vault. Fails with
// `other_cause` if a record would become valid although a cause of its suspension remains.
absl::StatusOr<IntendedPlan> Decide(const std::vector<ledger::StatusChange>& changes,
                                    const std::vector<StoredVersion>& own, std::string_view ground = "");

// Allows revoking `duplicate` in favour of `survivor` only if that is another, unrevoked record of the same person.
absl::Status CheckSurvivor(const StoredVersion& duplicate, const StoredVersion& survivor);

}  // namespace symbolon::office
