// A doubt is a warning that a value may be wrong. No record is attested with such a value until somebody has answered the doubt
// (docs/reference/tables.md#doubts). All functions are pure.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "identity/canonical/reject.h"

namespace symbolon::office {

// Vaults store these numbers. With kNone, the cell counts as empty.
enum class DoubtAnswer : uint8_t { kReal, kNone, kLeaveOut };
inline constexpr std::array<std::string_view, 3> kDoubtAnswerNames = {"real", "none", "leave_out"};

std::optional<DoubtAnswer> DoubtAnswerNamed(std::string_view name);

// Every warning is a doubt, unless it says nothing about a value, or another rule stops its row.
bool IsDoubt(identity::RejectCode warning);

struct DoubtRule {
  // The answer "real" covers only the rows that were counted, or all rows with their texts, or the whole column.
  enum Reach : uint8_t { kRow, kText, kColumn };

  Reach reach = kRow;
  bool is_of_column = false;  // It doubts only the values from its column, and not the whole row.
  bool may_be_none = false;
  bool needs_person = false;  // No mapping may call such values real, because the next one may not be.
};

DoubtRule RuleOfDoubt(identity::RejectCode doubt);

// An answer for all rows of a table with this doubt.
struct StatedAnswer {
  identity::RejectCode reason{};
  std::optional<std::string> column{};  // Without it, the answer holds for every column.
  DoubtAnswer answer = DoubtAnswer::kReal;
};

}  // namespace symbolon::office
