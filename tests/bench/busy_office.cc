#include "tests/bench/busy_office.h"

#include "app/all_operations.h"
#include "app/core/connections.h"
#include "base/error_reason.h"
#include "office/vault/staff/staff.h"
#include "tests/bench/office_table.h"

namespace symbolon::bench {
namespace {

constexpr uint64_t kFirstWaitingPerson = 2'000'000'000;

absl::StatusOr<app::Principal> AddBusyClerk(app::Application& application, uint64_t office,
                                            const std::string& name) {
  const auto administrator =
      app::Principal::SystemUser(app::Channel::kTerminal).ForOffice(std::to_string(office));
  RETURN_IF_ERROR(
      application
          .Call(administrator,
                app::AddClerk{name, "clerk", [](auto&&...) { return std::string("words of a busy clerk"); }})
          .status());
  office::StaffMember member;
  const auto read = [&](office::Registrar&, office::Vault& vault) -> absl::Status {
    ASSIGN_OR_RETURN(member, office::Staff(vault).Get(name));
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(application.connections().queue()->WithTurn({administrator.actor()}, read, NoNote));
  return app::Principal::Person(member.actor, app::Channel::kDesk);
}

absl::Status LeaveOneOfEach(app::Application& application, const app::Principal& clerk, uint64_t person) {
  const auto add = [&](const char* type, office::GivenAttributes values, const char* suffix,
                       const char* decide = "valid") {
    values["registration_number"] += suffix;
    return application.Call(clerk, app::AddRecord{.type = type,
                                                  .keep_years = 100,
                                                  .decide = decide,
                                                  .yes = true,
                                                  .attributes = Json(values).dump()});
  };
  office::GivenAttributes values = DrawBirth(person);
  ASSIGN_OR_RETURN(const auto birth, add("birth", values, ""));
  RETURN_IF_ERROR(add("birth", values, "A").status());
  values.erase("birth_country");
  values["death_date"] = "2024-02-28";
  RETURN_IF_ERROR(add("death", values, "").status());
  ASSIGN_OR_RETURN(const auto forged, add("birth", DrawBirth(person + 1), ""));
  RETURN_IF_ERROR(
      application
          .Call(clerk, app::RevokeRecords{{{.attestation = {forged.attestation_number.value()}}, true}})
          .status());
  RETURN_IF_ERROR(add("birth", DrawBirth(person + 1), "A", "").status());
  const app::CorrectRecord correction{{{.attestation = {birth.attestation_number.value()}}, true},
                                      {"birth_place=Nan"}};
  const absl::Status asked = application.Call(clerk, correction).status();
  return ReasonOf(asked) == "approval_needed" ? absl::OkStatus()
                                              : absl::InternalError("no request waits: " + asked.ToString());
}

}  // namespace

absl::StatusOr<app::Principal> MakeOfficeBusy(AgedState& state, uint64_t office, uint64_t count) {
  app::Application& application = state.application();
  std::vector<app::Principal> clerks;
  while (clerks.size() < 2 + count / office::kMostRequestsOfAClerk) {
    ASSIGN_OR_RETURN(app::Principal clerk,
                     AddBusyClerk(application, office, fmt::format("clerk {}", clerks.size())));
    clerks.push_back(std::move(clerk));
  }
  RETURN_IF_ERROR(
      application.Call(app::Principal::SystemUser(app::Channel::kTerminal), app::SetApprovalRule{"correct"})
          .status());
  for (uint64_t i = 0; i < count; ++i) {
    RETURN_IF_ERROR(LeaveOneOfEach(application, clerks[i % clerks.size()], kFirstWaitingPerson + 2 * i));
    RETURN_IF_ERROR(
        application.Call(clerks[0], app::SaveDraft{fmt::format("new {}", i), Json(DrawBirth(i)).dump()})
            .status());
  }
  RETURN_IF_ERROR(application.Call(clerks[0], app::ListNotices{.catches_up = true}).status());
  return clerks[0];
}

}  // namespace symbolon::bench
