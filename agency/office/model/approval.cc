#include "office/model/approval.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace symbolon::office {

std::string Intent::CountsText() const {
  std::string text;
  for (const auto& [counted, count] : counts) {
    if (count > 0) text += fmt::format("{}{} {}", text.empty() ? "" : ", ", ActName(counted), count);
  }
  return text;
}

std::string_view LapseInWords(std::string_view why) {
  constexpr std::pair<std::string_view, std::string_view> kWords[] = {
      {"rejected", "it was rejected"},
      {"too_old", "it was not carried out within seven days"},
      {"causes_changed", "the causes of its record's suspension have changed"},
      {"record_ended", "its record was revoked, replaced or erased"},
      {"values_changed", "its record was corrected"},
      {"record_changed", "its record has changed"},
      {"case_closed", "its case was closed"},
      {"record_restricted", "its record was restricted"},
      {"record_handed_over", "its record was handed over to another office"},
      {"asker_gone", "its author was removed or moved, or has a new passphrase"},
      {"vault_restored", "the vault was restored"},
      {"not_needed", "its change was made without it"}};
  for (const auto& [code, words] : kWords) {
    if (code == why) return words;
  }
  return why;  // A newer release has written it.
}

Intent Intent::Of(Act act, std::vector<RecordId> ids) {
  IdRanges records = IdRanges::Of(std::move(ids));
  const uint64_t count = records.count();
  return {act, {{act, count}}, std::move(records)};
}

bool IsStaffChange(Act act) {
  return act == Act::kAddClerk || act == Act::kMoveClerk || act == Act::kSetPassphrase;
}

}  // namespace symbolon::office
