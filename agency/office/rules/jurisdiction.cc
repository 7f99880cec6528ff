#include "office/rules/jurisdiction.h"

#include <fmt/format.h>

#include "base/error_reason.h"

namespace symbolon::office {

bool IsAuthenticated(const Actor& actor) {
  return !actor.stamp.empty() || actor.is_unnamed_token;
}

bool HasWholeVault(const Actor& actor) {
  return actor.kind != Actor::Kind::kNobody && actor.office == kWholeAgency && !IsAuthenticated(actor);
}

bool IsRestricted(const HeldRecord& held) {
  return held.is_restricted || held.record.type->name == "protection_status";
}

bool MaySee(const Actor& actor, const HeldRecord& held) {
  if (actor.kind == Actor::Kind::kNobody) return false;
  return !IsRestricted(held) || HasWholeVault(actor) ||
         (!actor.is_visiting && held.office.value_or(actor.office) == actor.office);
}

bool MayHandOutAnywhere(const Actor& actor, const OfficePolicy& policy) {
  const bool is_token = actor.kind == Actor::Kind::kService || actor.is_unnamed_token;
  return policy.prints_anywhere && (!is_token || actor.prints_anywhere);
}

absl::Status NoSuchRecord() {
  return absl::NotFoundError("the vault has no such record");
}

absl::Status OutsideJurisdiction(std::string_view action) {
  return WithReason(
      absl::FailedPreconditionError(fmt::format(
          "this record belongs to another office: only that office, or one above it, can {}", action)),
      kReasonOtherOffice);
}

absl::Status OnlyItsOwnOffice() {
  return WithReason(absl::FailedPreconditionError("a restricted record is a matter of its own office alone"),
                    kReasonOtherOffice);
}

absl::Status CheckIsStateWide(const Actor& actor) {
  if (actor.office == kWholeAgency) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError("this concerns all offices, so no single one can do it"),
                    kReasonOtherOffice);
}

}  // namespace symbolon::office
