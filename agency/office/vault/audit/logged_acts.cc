#include "office/vault/audit/logged_acts.h"

#include "base/status_macros.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {

absl::StatusOr<LoggedActs::Lines> LoggedActs::About(RecordId id) {
  ASSIGN_OR_RETURN(const bool is_indexed, vault_.log().IsIndexed());
  if (is_indexed || !read_) {
    ASSIGN_OR_RETURN(read_, ReadLoggedActs(vault_, act_, id));
  }
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(id));
  Lines own;
  std::ranges::copy_if(*read_, std::back_inserter(own), [&](const auto& line) {
    return std::ranges::any_of(versions, [&](RecordId version) { return line.records.Has(version); });
  });
  return own;
}

absl::StatusOr<LoggedActs::Lines> LoggedActs::WithGround(RecordId id) {
  ASSIGN_OR_RETURN(Lines lines, About(id));
  std::erase_if(lines, [](const LoggedAct& line) { return line.ground.empty(); });
  return lines;
}

absl::StatusOr<LoggedActs::Lines> LoggedActs::AboutVersion(RecordId id) {
  ASSIGN_OR_RETURN(Lines lines, About(id));
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, VersionsAcrossMoves(vault_, id));
  std::erase_if(lines, [&](const LoggedAct& line) {
    return std::ranges::none_of(versions, [&](RecordId version) { return line.records.Has(version); });
  });
  return lines;
}

absl::StatusOr<bool> IsFraudNew(VaultWithSearch& vault, RecordId id, std::string_view ground) {
  if (ground != "fraud") return false;
  ASSIGN_OR_RETURN(const LoggedActs::Lines revocations, LoggedActs(vault, Act::kRevoke).WithGround(id));
  return revocations.empty() || revocations[0].ground != "fraud";
}

absl::StatusOr<bool> AddsFraudToBirth(VaultWithSearch& vault, RecordId id, std::string_view ground) {
  ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
  return held.record.type->name == "birth" ? IsFraudNew(vault, id, ground) : false;
}

}  // namespace symbolon::office
