#pragma once
// Runs an audit of a node or an export, with or without a state, and lets the caller ask the audited ledger questions.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "client/audit/audit.h"
#include "client/audit/audit_state.h"
#include "client/audit/entry_search.h"
#include "client/observer.h"

namespace symbolon {

struct AuditRequest {
  // One of these two is the source: an auditor's client profile, or the folder of an export.
  std::string profile{}, bundle{};
  std::string trust{}, since{}, resume{};  // These are the files that AuditBundle takes.
  std::string state{};                     // This is the folder of an AuditState, or empty.
  std::vector<std::string> witnesses{};    // These are the keys of witnesses whose cosignatures are demanded.
  bool full = false;
  Note remark = NoNote;  // It is told which node or trust bundle takes the place of another.

  bool has_source() const { return !profile.empty() || !bundle.empty(); }
};

// `ask` is as for AuditState::Audit. If the request has no state, `ask` gets one in the folder for temporary files.
absl::StatusOr<Audited> RunAudit(const Observer& observer, const AuditRequest& request, Chronicle& chronicle,
                                 const AuditState::Ask& ask = nullptr);

// Audits the source, and gives `read` the result. Fails with DataLoss (`not_sound`) if the audit finds anything wrong.
// Without a source, `read` gets the ledger of the last audit. So it does with `prefers_last_audit`, unless it then fails.
absl::Status ReadAuditedLedger(const Observer& observer, const AuditRequest& request, bool prefers_last_audit,
                               const std::function<absl::Status(const AuditedLedger&)>& read);

// Fetches the body of this entry from the source. The caller must compare it with the entry's header.
absl::StatusOr<Bytes> FetchBody(const AuditRequest& request, uint64_t index);

}  // namespace symbolon
