#include "office/vault/log/logged_acts.h"

#include "base/status_macros.h"
#include "office/vault/log/log_export.h"

namespace symbolon::office {

absl::StatusOr<LoggedActs::Lines> LoggedActs::About(RecordId id) {
  ASSIGN_OR_RETURN(const bool is_indexed, vault_.log().IsIndexed());
  if (is_indexed || !read_) {
    ASSIGN_OR_RETURN(read_, GroundsOfActs(vault_, act_, id, field_));
  }
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(id));
  Lines own;
  std::ranges::copy_if(*read_, std::back_inserter(own), [&](const auto& line) {
    return std::ranges::any_of(versions, [&](RecordId version) { return line.first.Has(version); });
  });
  return own;
}

absl::StatusOr<bool> IsFraudNew(Vault& vault, RecordId id, std::string_view ground) {
  if (ground != "fraud") return false;
  ASSIGN_OR_RETURN(const LoggedActs::Lines revocations, LoggedActs(vault, Act::kRevoke).About(id));
  return revocations.empty() || revocations[0].second != "fraud";
}

absl::StatusOr<bool> AddsFraudToBirth(Vault& vault, RecordId id, std::string_view ground) {
  ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
  return held.record.type->name == "birth" ? IsFraudNew(vault, id, ground) : false;
}

}  // namespace symbolon::office
