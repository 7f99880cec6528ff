#pragma once
// Operations that tell whether passports have a valid eVisa, without seeing the visa document (docs/guides/visas.md).

#include <string>
#include <vector>

#include "app/core/operation.h"
#include "app/core/record_view.h"
#include "client/visas/visa_query.h"

namespace symbolon::app {

struct VisasRequest {
  std::vector<visas::VisaQuery> passports{};
  std::string on{};        // the day of arrival; by default today in the local time zone
  std::string visa_for{};  // the destination state; by default this agency's state
  struct Reply {
    std::string visa_for{}, on{};
    std::vector<visas::VisaAnswer> visas{};        // in the order of the passports
    Omittable<std::vector<RecordView>> records{};  // See AskVisas::names_visas.
    SYMBOLON_FIELDS(visa_for, on, visas, records);
    ExitCode exit_code() const;
  };
};

// Answers from this agency's records, and reports "valid" only with a fresh status from the ledger. If the caller uses
// an API token, the call counts against the token's quota, and the answers give no reason but "bad_input". A
// passport that such a caller names with several dates of birth gets the reason "several_birth_dates".
struct AnswerVisas : VisasRequest {
  static constexpr Policy kPolicy{"visas answer", Right::kCheckVisas, Audit::kLookUp, kIsUrgent};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Queries the visa service that the client profile configures for the destination, or calls AnswerVisas if no service
// is configured. If the service fails, the caller gets a warning, and the passports are not checked.
struct AskVisas : VisasRequest {
  static constexpr Policy kPolicy{"visa", Right::kVerify, Audit::kLookUp, kIsUrgent};
  // If the answer comes from this agency's records, the reply also has the visas that `records find` shows the caller.
  bool names_visas = false;
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
