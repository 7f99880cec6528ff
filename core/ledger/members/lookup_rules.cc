#include "ledger/members/lookup_rules.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "base/memo.h"
#include "base/status_macros.h"
#include "ledger/entries/record_types.h"
#include "ledger/members/registry.h"

namespace symbolon::ledger {
namespace {

// A decision has room for so many rows, and for the signatures.
constexpr size_t kMaxLookupKeys = 255;
constexpr size_t kMaxLookupBudgets = 500;
constexpr size_t kLookupKeySize = 2 + 2 + 4 + 32;
constexpr size_t kMinBudgetSize = 1 + 2 + 2 + 2 + 4;
constexpr size_t kMaxPurposeSize = 32;

// What may stand in one row only.
auto UniquePartOf(const LookupKey& key) {
  return std::tie(key.record_type, key.profile, key.epoch);
}
auto UniquePartOf(const LookupBudget& budget) {
  return std::tie(budget.asker, budget.record_type, budget.profile, budget.purpose);
}

bool IsPurpose(std::string_view purpose) {
  return !purpose.empty() && purpose.size() <= kMaxPurposeSize &&
         std::ranges::all_of(purpose, [](char c) { return (c >= 'a' && c <= 'z') || c == '_'; });
}

// The identity is an element, too, but no key. Only newer versions of libsodium look at the top bit, and all nodes must agree.
bool IsElement(const Digest& key) {
  Digest point = key;
  point.back() &= 0x7f;
  // Each decision checks the keys of all agencies again.
  constexpr size_t kRememberedKeys = 8192;
  static auto* const valid = new Memo<bool>(kRememberedKeys);
  return key != Digest{} &&
         valid->Get(point, [&] { return crypto_core_ristretto255_is_valid_point(point.data()) == 1; });
}

const char* FaultOf(const LookupKey& key) {
  if (key.epoch == 0) return "epochs begin with 1";
  return IsElement(key.key) ? nullptr : "is not an element of ristretto255";
}
const char* FaultOf(const LookupBudget& budget) {
  if (!budget.asker.empty() && !IsAgencyId(budget.asker)) return "the asker must be an agency id, or empty";
  return IsPurpose(budget.purpose) ? nullptr : "the purpose must be 1 to 32 of a-z and '_'";
}

template <typename Row>
absl::Status CheckRows(const std::vector<Row>& rows, size_t most, const char* list) {
  const auto fault = [&](size_t i, std::string_view what) {
    return absl::InvalidArgumentError(fmt::format("field {}[{}]: {}", list, i, what));
  };
  if (rows.size() > most) return fault(most, fmt::format("there are at most {}", most));
  for (size_t i = 0; i < rows.size(); ++i) {
    if (!IsRecordType(rows[i].record_type)) return fault(i, "no such record type is known");
    if (const char* const what = FaultOf(rows[i]); what != nullptr) return fault(i, what);
    if (i > 0 && UniquePartOf(rows[i - 1]) >= UniquePartOf(rows[i]))
      return fault(i, "must be sorted, each once");
  }
  return absl::OkStatus();
}

}  // namespace

// The row for everybody stands before all others.
uint32_t BudgetOf(const LookupRules& rules, std::string_view asker, uint16_t record_type, uint16_t profile,
                  std::string_view purpose) {
  uint32_t per_day = 0;
  for (const LookupBudget& row : rules.budgets) {
    const bool counts = (row.asker.empty() || row.asker == asker) && row.record_type == record_type &&
                        row.profile == profile && row.purpose == purpose;
    if (counts) per_day = row.per_day;
  }
  return per_day;
}

void SortLookupRules(LookupRules& rules) {
  std::ranges::sort(rules.keys);
  std::ranges::sort(rules.budgets);
}

absl::Status CheckLookupRules(const LookupRules& rules) {
  RETURN_IF_ERROR(CheckRows(rules.keys, kMaxLookupKeys, "look-up keys"));
  RETURN_IF_ERROR(CheckRows(rules.budgets, kMaxLookupBudgets, "look-up budgets"));
  std::set<Digest> seen;
  for (size_t i = 0; i < rules.keys.size(); ++i) {
    const LookupKey& key = rules.keys[i];
    const bool third = i >= 2 && rules.keys[i - 2].record_type == key.record_type &&
                       rules.keys[i - 2].profile == key.profile;
    if (third) {
      return absl::InvalidArgumentError(
          fmt::format("field look-up keys[{}]: a third epoch: end the oldest one first", i));
    }
    // With one key, everybody could see which records of two types are of one person.
    if (!seen.insert(key.key).second) {
      return absl::InvalidArgumentError(fmt::format("field look-up keys[{}]: is the key of another row", i));
    }
  }
  return absl::OkStatus();
}

void EncodeLookupRules(const LookupRules& rules, Writer& out) {
  out.U16(static_cast<uint16_t>(rules.keys.size()));
  for (const LookupKey& key : rules.keys) {
    out.U16(key.record_type).U16(key.profile).U32(key.epoch).Fixed(key.key);
  }
  out.U16(static_cast<uint16_t>(rules.budgets.size()));
  for (const LookupBudget& budget : rules.budgets) {
    out.Vec8(budget.asker)
        .U16(budget.record_type)
        .U16(budget.profile)
        .Vec8(budget.purpose)
        .U32(budget.per_day);
  }
}

LookupRules DecodeLookupRules(Reader& in) {
  LookupRules rules;
  const uint16_t keys = in.U16("look-up keys");
  if (in.CanHold(keys, kLookupKeySize, "look-up keys")) rules.keys.reserve(keys);
  for (uint16_t i = 0; i < keys && in.ok(); ++i) {
    LookupKey& key = rules.keys.emplace_back();
    key.record_type = in.U16("record type of a look-up key");
    key.profile = in.U16("profile of a look-up key");
    key.epoch = in.U32("epoch of a look-up key");
    key.key = in.Fixed32("look-up key");
  }
  const uint16_t budgets = in.U16("look-up budgets");
  if (in.CanHold(budgets, kMinBudgetSize, "look-up budgets")) rules.budgets.reserve(budgets);
  for (uint16_t i = 0; i < budgets && in.ok(); ++i) {
    LookupBudget& budget = rules.budgets.emplace_back();
    budget.asker = in.Vec8("asker of a look-up budget");
    budget.record_type = in.U16("record type of a look-up budget");
    budget.profile = in.U16("profile of a look-up budget");
    budget.purpose = in.Vec8("purpose of a look-up budget", 1, kMaxPurposeSize);
    budget.per_day = in.U32("look-up budget");
  }
  return rules;
}

}  // namespace symbolon::ledger
