#include "base/status_macros.h"

#include <string>

#include "base/error_reason.h"

namespace symbolon {

absl::Status Annotate(const absl::Status& status, const std::string& context) {
  if (status.ok()) return status;
  return WithReason({status.code(), context + ": " + std::string(status.message())}, ReasonOf(status));
}

}  // namespace symbolon
