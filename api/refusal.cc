#include "api/refusal.h"

#include <string>

#include "api/backend.h"
#include "base/error_reason.h"

namespace symbolon::api {
namespace {

constexpr char kRejectedReason[] = "rejected.";  // and the verdict's name
constexpr char kMirrorReason[] = "mirror";
constexpr char kNoLookupsReason[] = "no_lookups";
constexpr char kUnknownClientReason[] = "unknown_client";
constexpr char kUnknownCallReason[] = "unknown_call";

}  // namespace

// Released nodes send nothing but these marks, so they are part of the protocol. A node that passes on the leader's error
// puts an address before them.
absl::Status WithRefusalReason(const absl::Status& received) {
  const std::string message(received.message());
  if (absl::IsPermissionDenied(received)) {
    if (message.contains(kUnknownClient)) return WithReason(received, kUnknownClientReason);
    if (message.contains(kUnknownCall)) return WithReason(received, kUnknownCallReason);
  }
  if (!absl::IsFailedPrecondition(received)) return received;
  if (const size_t mark = message.find(kRejected); mark != std::string::npos) {
    const size_t name = mark + kRejected.size();
    return WithReason(received, kRejectedReason + message.substr(name, message.find(' ', name) - name));
  }
  if (message.contains(kMirror)) return WithReason(received, kMirrorReason);
  if (message.contains(kNoLookups)) return WithReason(received, kNoLookupsReason);
  return received;
}

bool IsRejected(const absl::Status& status) {
  return ReasonOf(status).starts_with(kRejectedReason);
}

bool IsRejectedAs(const absl::Status& status, ledger::Verdict verdict) {
  return ReasonOf(status) == kRejectedReason + std::string(ledger::VerdictName(verdict));
}

bool IsMirror(const absl::Status& status) {
  return ReasonOf(status) == kMirrorReason;
}

bool IsUnknownClient(const absl::Status& status) {
  return ReasonOf(status) == kUnknownClientReason;
}

bool HasNoHeadYet(const absl::Status& status) {
  return absl::IsUnavailable(status) && std::string(status.message()).find(kNoHeadYet) != std::string::npos;
}

}  // namespace symbolon::api
