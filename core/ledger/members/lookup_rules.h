#pragma once
// How an agency's records are found without a document: the keys with which it answers, and who may ask how often
// (docs/specification/formats.md section 15). A value, part of the registry.

#include <absl/status/status.h>

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/encoding.h"

namespace symbolon::ledger {

// The public key with which the look-up tags of one record type and profile are made.
struct LookupKey {
  uint16_t record_type = 0;
  uint16_t profile = 0;  // docs/specification/records.md section 2.9
  uint32_t epoch = 0;    // >= 1; of one record type and profile there are at most two at a time
  Digest key{};          // an element of ristretto255
  auto operator<=>(const LookupKey&) const = default;
};

// How many questions an agency's desks may ask in a day, all together.
struct LookupBudget {
  std::string asker;  // agency id; empty: every agency without a row of its own for this question
  uint16_t record_type = 0;
  uint16_t profile = 0;
  std::string purpose;   // [a-z_]{1,32}
  uint32_t per_day = 0;  // 0: refused
  auto operator<=>(const LookupBudget&) const = default;
};

struct LookupRules {
  std::vector<LookupKey> keys;        // at most 255, ascending; each record type, profile and epoch once
  std::vector<LookupBudget> budgets;  // at most 500, ascending; each question of an asker once
  bool operator==(const LookupRules&) const = default;
};

// The budget that counts for this question. A row of the asker itself goes before one for everybody. 0: none.
uint32_t BudgetOf(const LookupRules& rules, std::string_view asker, uint16_t record_type, uint16_t profile,
                  std::string_view purpose);

// Brings both lists into the order that the format asks for.
void SortLookupRules(LookupRules& rules);
// InvalidArgument naming row and rule.
absl::Status CheckLookupRules(const LookupRules& rules);

void EncodeLookupRules(const LookupRules& rules, Writer& out);
// Failures go to the reader; validity is for CheckLookupRules to say.
LookupRules DecodeLookupRules(Reader& in);

}  // namespace symbolon::ledger
