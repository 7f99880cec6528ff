#pragma once
// Operations on the cases that wait for a clerk of the caller's office (docs/reference/life.md#cases).

#include <optional>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "app/core/record_view.h"

namespace symbolon::app {

struct ShownCase {
  struct Row {
    std::string record_type, number;
    Attributes attributes;  // These are the values that accepting would attest.
    SYMBOLON_FIELDS(record_type, number, attributes);
  };
  uint64_t id = 0;
  std::string time, reason, sentence, evidence, origin;  // office::Case explains these.
  bool can_accept = false;
  std::optional<Row> row{};
  std::optional<RecordView> record{}, against{};
  SYMBOLON_FIELDS(id, time, reason, sentence, evidence, origin, can_accept, row, record, against);
};

// Lists up to 50 open cases, the oldest first.
struct ListCases {
  static constexpr Policy kPolicy{"records cases", Right::kManageOffice, Audit::kView};
  uint64_t after = 0;
  SYMBOLON_FIELDS(after);
  struct Reply {
    std::vector<ShownCase> cases;
    Omittable<uint64_t> next{};  // This is `after` for the next page.
    SYMBOLON_FIELDS(cases, next);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Answers one case. office::AnswerCase says what follows.
struct DecideCase {
  static constexpr Policy kPolicy{"records decide", Right::kManageOffice, Audit::kChange, kAddsPeople};
  uint64_t id = 0;
  std::string answer{};  // This is "accept" or "dismiss".
  SYMBOLON_FIELDS(id, answer);
  struct Reply {
    uint64_t id = 0;
    std::optional<AttestationNumber> attestation_number;  // An accepted row has got this one.
    SYMBOLON_FIELDS(id, attestation_number);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
