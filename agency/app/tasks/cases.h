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

// Lists up to 50 open cases, the oldest first, and then the possible duplicates, the newest first.
struct ListCases {
  static constexpr Policy kPolicy{"records cases", Right::kDecideCases, Audit::kView};
  uint64_t after = 0;
  SYMBOLON_FIELDS(after);
  struct Reply {
    std::vector<ShownCase> cases;
    Omittable<uint64_t> next{};  // This is `after` for the next page.
    SYMBOLON_FIELDS(cases, next);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives one open case, or NotFound (`waits_no_more`).
struct ShowCase {
  static constexpr Policy kPolicy{"records case", Right::kDecideCases, Audit::kView};
  uint64_t id = 0;
  SYMBOLON_FIELDS(id);
  using Reply = ShownCase;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Answers one case. office::AnswerCase says what follows.
struct DecideCase {
  static constexpr Policy kPolicy{"records decide", Right::kDecideCases, Audit::kChange, kAddsPeople};
  uint64_t id = 0;
  std::string answer{};  // This is "accept" or "dismiss".
  std::optional<AttestationNumber>
      survivor{};  // Accepting a duplicate keeps this record, and revokes the other.
  SYMBOLON_FIELDS(id, answer, survivor);
  struct Reply {
    uint64_t id = 0;
    std::optional<AttestationNumber> attestation_number;  // the attestation of an accepted row
    SYMBOLON_FIELDS(id, attestation_number);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Opens a case for each valid record that admission would stop today. office::CheckVault has the details.
struct CheckRecords {
  static constexpr Policy kPolicy{"records check", Right::kAdminister, Audit::kNone};
  struct Reply {
    uint64_t checked = 0, opened = 0;
    bool resumed = false;
    SYMBOLON_FIELDS(checked, opened, resumed);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
