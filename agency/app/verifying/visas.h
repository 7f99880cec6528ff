#pragma once
// Operations that tell whether passports have a valid eVisa, without its paper (docs/guides/visas.md).

#include <string>
#include <vector>

#include "app/core/operation.h"
#include "client/visas/visa_query.h"

namespace symbolon::app {

struct VisasRequest {
  std::vector<visas::VisaQuery> passports{};
  std::string on{};        // the day of arrival; by default today in the local time zone
  std::string visa_for{};  // the destination; by default the own state
  struct Reply {
    std::string visa_for{}, on{};
    std::vector<visas::VisaAnswer> visas{};  // in the order of the passports
    SYMBOLON_FIELDS(visa_for, on, visas);
    ExitCode exit_code() const;
  };
};

// Answers from the own vault, and says "valid" only with a fresh status from the ledger. It counts against a token's quota, and
// gives a token no reasons.
struct AnswerVisas : VisasRequest {
  static constexpr Policy kPolicy{"visas answer", Right::kCheckVisas, Audit::kLookUp, kIsUrgent};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Asks the service that the profile names for the destination, or else calls AnswerVisas. If that service fails, the caller
// gets a warning, and the passports are not checked.
struct AskVisas : VisasRequest {
  static constexpr Policy kPolicy{"visa", Right::kVerify, Audit::kLookUp, kIsUrgent};
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
