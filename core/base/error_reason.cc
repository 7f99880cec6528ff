#include "base/error_reason.h"

#include <absl/strings/cord.h>

namespace symbolon {
namespace {

constexpr char kReasonPayload[] = "symbolon/reason";

}  // namespace

absl::Status WithReason(absl::Status status, std::string_view reason) {
  if (!reason.empty()) status.SetPayload(kReasonPayload, absl::Cord(std::string(reason)));
  return status;
}

std::string ReasonOf(const absl::Status& status) {
  return std::string(status.GetPayload(kReasonPayload).value_or(absl::Cord()));
}

}  // namespace symbolon
