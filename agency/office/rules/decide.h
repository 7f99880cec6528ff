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
  std::string cause{};                  // what a reinstatement lifts, if the ground does not say so
  std::optional<std::string> ground{};  // by default, the ground of the log's author
  // If this is true, `settings` and `cause` are the Intent::shown and Intent::content of an approval request.
  bool was_requested = false;
  bool is_unlinked = false;  // the old certificate does not lead to the new one
  // A clerk wants the new version, even if it is held or its record is revoked.
  bool is_decided_valid = false;
  std::string reference{};               // the reference of the clerk's case whose suspension begins or ends
  std::vector<std::string> overrides{};  // the lines of a request that begin with kOverrideLine
};

struct ChangeOutcome {
  std::vector<AttestationNumber> attestations{};  // one for each version that was named
  std::optional<AttestationNumber> successor{};   // the attestation of the new version
  Causes causes{};          // why the record, or the survivor of duplicates, is suspended after the change
  Causes changed_causes{};  // the causes that the change adds or lifts
  std::vector<identity::Finding> warnings{};    // doubts that the correction has introduced
  std::vector<std::string_view> stale_latin{};  // Latin names that stay, although their originals change
  bool keeps_document_valid = false;      // The reissued record is a document, which is read by its MRZ.
  std::vector<std::string> overridden{};  // Each sentence names an objection that the clerk overrides.
};

struct Decided {
  Intent intent;  // what a second clerk may have to approve
  ChangePlan plan{};
  ChangeOutcome outcome{};  // its successor is not known yet
};

struct ChangeState {
  std::vector<StoredVersion> named{};
  std::vector<Candidate> with_new_number{};  // the records that have the number which a correction sets
};

// Plans a change that a person has asked for. If one of the records cannot be changed, the whole change is refused.
absl::StatusOr<Decided> Decide(const RecordChange& change, ChangeState state, uint64_t now_ms);

// Returns the version that replaces `old` when all certificates are renewed, or nothing if `old` is left out. A move to a
// successor network also takes records that wait for a decision, or that the source register has revoked. They stay
// suspended. A record that was revoked on a predecessor network gets a version that is revoked at once.
std::optional<HeldRecord> DecideRenewal(const StoredVersion& old, bool is_move);

// Allows a wallet to get this version if both the vault and the ledger call it valid. Otherwise fails with
// `record_not_valid`.
absl::Status CheckMayOffer(const StoredVersion& stored, bool is_valid_on_ledger);

// Returns the act that gives a record this status.
Act ActOf(ledger::Status status);

// Plans one ledger transaction with these changes. `own` has the versions of those attestations that the vault has.
// Fails with `other_cause` if it would make a record valid that keeps a cause of its suspension.
absl::StatusOr<IntendedPlan> Decide(const std::vector<ledger::StatusChange>& changes,
                                    const std::vector<StoredVersion>& own, std::string_view ground = "");

// Allows revoking `duplicate` in favour of `survivor` only if that is another, unrevoked record of the same person.
absl::Status CheckSurvivor(const StoredVersion& duplicate, const StoredVersion& survivor);

// The Intent::content of a suspension or reinstatement has the causes that it lifts, and then the reference
// on a line of its own.
inline std::pair<std::string, std::string> CausesAndReferenceIn(const Bytes& content) {
  const size_t end = content.find('\n');
  return {content.substr(0, end), end == Bytes::npos ? "" : content.substr(end + 1)};
}

}  // namespace symbolon::office
