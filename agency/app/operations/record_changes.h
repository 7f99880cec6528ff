#pragma once
// Operations that change published records. If one of the named records cannot be changed, none is. Where the office
// demands a second clerk, they leave a request and fail with the reason `approval_needed`.

#include <functional>
#include <set>

#include "app/operations/records.h"

namespace symbolon::app {

// Shows a change before it is confirmed. Only a person gets `records`, and `next`, the new version of the first one.
using PreviewChange = std::function<void(const std::vector<RecordView>& records, const identity::Record* next,
                                         const std::vector<office::RecordProblem>& warnings)>;

struct ChangeReply {
  office::Act act{};
  // The attestation of the new version, or else of the first record.
  Omittable<AttestationNumber> attestation_number{};
  Omittable<AttestationNumber> replaces{};
  Omittable<std::string> status{};  // "valid" or "suspended"; none after a revocation
  Omittable<std::vector<office::RecordProblem>> warnings{};
  Omittable<bool> erased{};
  Omittable<std::vector<AttestationNumber>> attestation_numbers{};  // the revoked attestations
  Omittable<bool> lists_due{};                                      // wallets do not know of the change yet
  Omittable<std::vector<std::string>> causes{};  // why the record, or the survivor, is suspended now
  bool is_new = true;                            // false: a repeatable change had been made already
  // An erasure leaves look-up tags on the ledger, and copies in the log of a database server.
  bool has_lookup_tags = false, is_on_server = false, had_reason = false;
  Omittable<std::vector<CauseSource>> sources{};  // the sources of `causes`
  Omittable<bool> stood_already{};                // the record had this very cause before the suspension
  SYMBOLON_FIELDS(attestation_number, replaces, status, warnings, erased, attestation_numbers, lists_due,
                  causes, sources, stood_already);
};

struct ChangeRequest : RecordSelector {
  bool yes = false;  // do not ask
  PreviewChange preview{};
  // Makes the request idempotent: a change that is made already is no error, and nobody is asked. It takes one attestation,
  // and holds for correcting, suspending, reinstating and revoking. The reply has only the attestation, `is_new`, causes and
  // warnings.
  bool repeatable = false;
  SYMBOLON_MORE_FIELDS(RecordSelector, yes);
  using Reply = ChangeReply;
};

// Shows what CorrectRecord would store, and changes nothing. A wrong value is no error: the reply has its refusal.
struct CheckCorrection : RecordSelector {
  static constexpr Policy kPolicy{"records check-correction", Right::kManageOffice, Audit::kView};
  std::vector<std::string> set{};
  SYMBOLON_MORE_FIELDS(RecordSelector, set);
  using Reply = FormCheck;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Replaces a record with a corrected version.
struct CorrectRecord : ChangeRequest {
  static constexpr Policy kPolicy{"records correct", Right::kCorrect, Audit::kChange, kAddsPeople};
  std::vector<std::string> set{};        // ATTRIBUTE=VALUE
  office::GivenAttributes attributes{};  // replaces `set` in a repeatable request
  bool unlinked = false;  // the old certificate is revoked without a successor, as after an adoption
  std::string decide{};   // "valid" if a clerk wants it although it needs a decision
  SYMBOLON_MORE_FIELDS(ChangeRequest, set, unlinked, decide);
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives a record a new certificate, and revokes the old one.
struct ReissueRecord : ChangeRequest {
  static constexpr Policy kPolicy{"records reissue", Right::kReissue, Audit::kChange};
  std::string decide{};  // "valid" brings back a record that was revoked by mistake
  SYMBOLON_MORE_FIELDS(ChangeRequest, decide);
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct SuspendRecord : ChangeRequest {
  static constexpr Policy kPolicy{"records suspend", Right::kSuspend, Audit::kChange};
  std::string reference{};  // tells this case from others with the same ground
  SYMBOLON_MORE_FIELDS(ChangeRequest, reference);
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Lifts one cause of a suspension. The record is valid again if no other remains.
struct ReinstateRecord : ChangeRequest {
  static constexpr Policy kPolicy{"records reinstate", Right::kReinstate, Audit::kChange};
  std::string cause{};      // the cause to lift; by default that of the ground, or the only one
  std::string reference{};  // the reference of the case that has ended, or a table's source
  SYMBOLON_MORE_FIELDS(ChangeRequest, cause, reference);
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct RevokeRecords : ChangeRequest {
  static constexpr Policy kPolicy{"records revoke", Right::kRevoke, Audit::kChange};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Revokes records, and tells verifiers which attestation stays valid in their place.
struct RevokeDuplicates : ChangeRequest {
  static constexpr Policy kPolicy{"records deduplicate", Right::kDeduplicate, Audit::kChange};
  std::optional<AttestationNumber> survivor{};
  SYMBOLON_MORE_FIELDS(ChangeRequest, survivor);
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Revokes records, and destroys them.
struct EraseRecords : ChangeRequest {
  static constexpr Policy kPolicy{"records erase", Right::kErase, Audit::kChange};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Hides a record from the vault's other offices.
struct RestrictRecord : RecordSelector {
  static constexpr Policy kPolicy{"records restrict", Right::kRestrict, Audit::kChange};
  struct Reply {
    bool restricted = false;
    std::optional<AttestationNumber> attestation_number;
    std::set<std::string> found_by{};  // Other agencies find it by these look-up profiles.
    SYMBOLON_FIELDS(restricted, attestation_number, found_by);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct UnrestrictRecord : RecordSelector {
  static constexpr Policy kPolicy{"records unrestrict", Right::kRestrict, Audit::kChange};
  bool yes = false;  // do not ask; only a person at a terminal is asked
  using Reply = RestrictRecord::Reply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Approves and carries out the change that waits as `request`, in the name of the clerk who has asked. `records` are those
// of the request.
absl::StatusOr<ChangeReply> ApproveAndChange(Context& context, uint64_t request, office::Act act,
                                             const std::vector<RecordId>& records, const ChangeRequest& how);

}  // namespace symbolon::app
