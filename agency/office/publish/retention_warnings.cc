#include "office/publish/retention_warnings.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "office/vault/records/retention.h"

namespace symbolon::office {

absl::Status WarnOfRetention(Vault* vault, const Mapping& mapping, TableOutcome& outcome) {
  const uint64_t years = mapping.keep_years;
  ASSIGN_OR_RETURN(const uint64_t period, vault == nullptr ? 0 : Retention(*vault).Period(*mapping.type));
  if (years == 0 && period == 0) {
    outcome.warnings.push_back(
        {"", "no_keep_years",
         "The mapping has no keep_years, so these records are kept until you erase them. For how "
         "many years does your law allow you to keep them?"});
  }
  if (years == 0 || vault == nullptr) return absl::OkStatus();
  if (years < period)
    outcome.warnings.push_back(
        {"", "short_retention",
         fmt::format("The mapping's keep_years is less than the agency's {} years.", period)});
  ASSIGN_OR_RETURN(const auto shorter,
                   Retention(*vault).ShorterThan(*mapping.type, years, 1, kNoRecord, Standing::kValid));
  if (shorter.empty()) return absl::OkStatus();
  outcome.warnings.push_back(
      {"", "retention_not_extended",
       fmt::format("Some stored records have a shorter retention period, and an unchanged row keeps it. To "
                   "extend them: symbolon records keep --all --type {} --years {}",
                   mapping.type->name, years)});
  return absl::OkStatus();
}

absl::Status ReviewRetentionWarning(Vault& vault, const Mapping& mapping, TableOutcome& outcome) {
  const auto warning = std::ranges::find(outcome.warnings, "retention_not_extended", &ReasonSum::reason);
  if (warning == outcome.warnings.end()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto shorter, Retention(vault).ShorterThan(*mapping.type, mapping.keep_years, 1,
                                                                    kNoRecord, Standing::kValid));
  if (shorter.empty()) outcome.warnings.erase(warning);
  return absl::OkStatus();
}

}  // namespace symbolon::office
