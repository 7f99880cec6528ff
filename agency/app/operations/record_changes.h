#pragma once
// Operations that change published records. Each changes either all selected records or none. If the office requires a
// second clerk's approval, the operation stores an approval request and fails with the reason `approval_needed`.

#include <functional>
#include <set>

#include "app/operations/records.h"

namespace symbolon::app {

// Shows a change before it is confirmed. `next` is the new version of the first record. `records` and `next` are filled
// in only for an interactive caller.
using PreviewChange = std::function<void(const std::vector<RecordView>& records, const identity::Record* next,
                                         const std::vector<office::RecordProblem>& warnings)>;

struct ChangeReply {
  office::Act act{};
  // The attestation number (the number on the ledger) of the new version, or else of the first record.
  Omittable<AttestationNumber> attestation_number{};
  Omittable<AttestationNumber> replaces{};
  Omittable<std::string> status{};  // "valid" or "suspended"; unset after a revocation
  Omittable<std::vector<office::RecordProblem>> warnings{};
  Omittable<bool> erased{};
  Omittable<std::vector<AttestationNumber>> attestation_numbers{};  // the revoked attestations
  Omittable<bool> lists_due{};  // The status lists for wallets do not include the change yet.
  // Why the record is suspended now. After RevokeDuplicates, this describes the record that is kept.
  Omittable<std::vector<std::string>> causes{};
  bool is_new = true;  // false if a `repeatable` request found the change already made
  // These flags are set after an erasure. `has_lookup_tags` means that look-up tags (pseudonyms of the record) may
  // remain on the ledger. `is_on_server` means that copies remain in the log of a database server. `had_reason` means
  // that the caller gave a free-text reason, which was destroyed with the record.
  bool has_lookup_tags = false, is_on_server = false, had_reason = false;
  Omittable<std::vector<CauseSource>> sources{};  // the sources of `causes`
  Omittable<bool> stood_already{};  // whether the record was already suspended for the same cause
  Omittable<bool> repeated{};       // An earlier call with the same idempotency key has made the change.
  // This names the changed records, as RegisterNumbersOf does. It is set only for a request with a preview, and not after an erasure.
  std::string record{};
  SYMBOLON_FIELDS(attestation_number, replaces, status, warnings, erased, attestation_numbers, lists_due,
                  causes, sources, stood_already, repeated);
};

struct ChangeRequest : RecordSelector {
  bool yes = false;  // skips the confirmation prompt
  PreviewChange preview{};
  // Makes a correction, suspension, reinstatement or revocation idempotent: repeating it succeeds, and no confirmation
  // is asked for. The request must select one attestation. The reply has only the attestation, `is_new`, causes and
  // warnings.
  bool repeatable = false;
  // If set, the change fails with `record_changed` unless the record still has this revision (RecordState). A suspension
  // fails only if a reinstatement has come since.
  std::optional<uint64_t> revision{};
  SYMBOLON_MORE_FIELDS(RecordSelector, yes, revision);
  using Reply = ChangeReply;
};

// Shows what CorrectRecord would store, and changes nothing. Invalid values are listed in the reply, and do not fail
// the call.
struct CheckCorrection : RecordSelector {
  static constexpr Policy kPolicy{"records check-correction", Right::kManageOffice, Audit::kView};
  std::vector<std::string> set{};
  bool to_correct = false;                   // as in ShowRecord
  std::vector<std::string> accept_doubts{};  // as in AddRecord
  SYMBOLON_MORE_FIELDS(RecordSelector, set, to_correct, accept_doubts);
  using Reply = FormCheck;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Replaces a record with a corrected version.
struct CorrectRecord : ChangeRequest {
  static constexpr Policy kPolicy{"records correct", Right::kCorrect, Audit::kChange, kAddsPeople};
  std::vector<std::string> set{};        // ATTRIBUTE=VALUE
  office::GivenAttributes attributes{};  // replaces `set` in a repeatable request
  // Like `adoption`, but the old certificate is revoked without a successor. That makes it stand out on the ledger.
  bool unlinked = false;
  // Set to "valid" to accept a correction that would otherwise be held for a clerk's decision.
  std::string decide{};
  // The record is hidden from other offices, and no job brings the former identity back. `set` must name each value of a
  // replaced name or parent. The ledger shows an ordinary correction, unless `unlinked` is set too.
  bool adoption = false;
  std::vector<std::string> accept_doubts{};  // as in AddRecord
  SYMBOLON_MORE_FIELDS(ChangeRequest, set, unlinked, decide, adoption, accept_doubts);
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
  std::string reference{};  // a case reference that distinguishes suspensions of the same category
  SYMBOLON_MORE_FIELDS(ChangeRequest, reference);
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Removes one of the causes for which a record is suspended. The record is valid again if no other cause remains.
struct ReinstateRecord : ChangeRequest {
  static constexpr Policy kPolicy{"records reinstate", Right::kReinstate, Audit::kChange};
  // The cause to lift. It defaults to the cause that matches the call's ground (the category of the change), or to the
  // record's only cause.
  std::string cause{};
  std::string reference{};  // the case reference or the data source of the suspension to lift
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
  std::optional<AttestationNumber> survivor{};  // the attestation that stays valid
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
  std::optional<uint64_t> revision{};  // as in ChangeRequest
  SYMBOLON_MORE_FIELDS(RecordSelector, revision);
  struct Reply {
    bool restricted = false;
    std::optional<AttestationNumber> attestation_number;
    // The attribute sets (look-up profiles) by which other agencies can find the record.
    std::set<std::string> found_by{};
    Omittable<bool> repeated{};  // as in ChangeReply
    SYMBOLON_FIELDS(restricted, attestation_number, found_by, repeated);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct UnrestrictRecord : RecordSelector {
  static constexpr Policy kPolicy{"records unrestrict", Right::kRestrict, Audit::kChange};
  bool yes = false;                    // skips the confirmation prompt, which appears only at a terminal
  std::optional<uint64_t> revision{};  // as in ChangeRequest
  SYMBOLON_MORE_FIELDS(RecordSelector, revision);
  using Reply = RestrictRecord::Reply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Approves the pending request with the number `request`, and executes its change on behalf of the clerk who made it.
// `records` must be the records that the request covers.
absl::StatusOr<ChangeReply> ApproveAndChange(Context& context, uint64_t request, office::Act act,
                                             const std::vector<RecordId>& records, const ChangeRequest& how);

}  // namespace symbolon::app
