// `symbolon office sync` and `office forget`.

#include <absl/time/civil_time.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <memory>
#include <optional>
#include <utility>

#include "app/connectors/daemon.h"
#include "app/connectors/operations.h"
#include "cli/commands/command.h"

namespace symbolon::cli {
namespace {

constexpr size_t kMostProblemsShown = 100;

struct SyncArguments {
  std::string since;
  app::SyncRegister request;
  std::string event;  // to forget
};

absl::StatusOr<office::OpenCrvsSettings> LoadOpenCrvsSettings(const std::string& config) {
  if (config.empty()) return absl::InvalidArgumentError("name the office.toml of the service with --config");
  ASSIGN_OR_RETURN(office::OfficeSettings settings, office::LoadOfficeSettings(config));
  if (!settings.opencrvs) return absl::InvalidArgumentError(config + " has no table [opencrvs]");
  return *std::move(settings.opencrvs);
}

absl::StatusOr<std::optional<absl::Time>> StartOfDay(const std::string& day, const absl::TimeZone& zone) {
  if (day.empty()) return std::nullopt;
  absl::CivilDay civil;
  if (!absl::ParseCivilTime(day, &civil) || civil.year() < 1000 || civil.year() > 9998)
    return absl::InvalidArgumentError("--since: write a day as 2024-12-31");
  return absl::FromCivil(civil, zone);
}

void PrintSync(const Console& console, const office::SyncSummary& s, const absl::Status& lists, bool check,
               bool ok) {
  const auto remark = [&](uint64_t count, const char* what) {
    if (count > 0) console.Line(fmt::format("  {} {}", count, what));
  };
  console.Line(
      fmt::format("OpenCRVS lists {} registered {}", s.registered, s.registered == 1 ? "event" : "events"));
  remark(s.left_out, "not in the vault: left out (--no-new)");
  remark(s.records.different, "different in OpenCRVS, but not by a correction: left as published");
  remark(s.records.ended_here, "valid in OpenCRVS, but suspended, revoked or erased by this office: left so");
  remark(s.records.restricted, "sealed in OpenCRVS, and so restricted here");
  for (const auto& [reason, count] : s.records.warnings)
    console.Doubtful(fmt::format("records with the warning {}: {}", reason, count));
  if (s.not_listed > 0) {
    console.Doubtful(
        fmt::format("{} of the vault's records were not listed, so not compared. Are they from a table? If "
                    "not, the client's scope record.search does not cover all types and areas, or it hides "
                    "sealed records, which then stay unrestricted here.",
                    s.not_listed));
  }
  if (!s.other_actions.empty()) {
    std::vector<std::string> actions;
    actions.reserve(s.other_actions.size());
    for (const auto& [name, events] : s.other_actions)
      actions.push_back(fmt::format("{} ({})", name, events));
    console.Doubtful(fmt::format(
        "Custom actions that office.toml does not name: {}. Add each to suspend_actions if it revokes, "
        "to restrict_actions if it seals, or else to ignore_actions.",
        fmt::join(actions, ", ")));
  }
  Json problems = Json::array();
  for (const auto& [event, problem] : s.problems) {
    if (problems.size() < kMostProblemsShown) console.Bad(fmt::format("event {}: {}", event, problem));
    problems.push_back({{"event", event}, {"problem", problem}});
  }
  if (problems.size() > kMostProblemsShown)
    console.Bad(fmt::format("and {} more: --json lists all", problems.size() - kMostProblemsShown));
  if (check && s.records.changes() > 0) {
    console.Doubtful("nothing was changed. Without --check: " + s.records.Text());
  } else {
    console.Good(s.records.Text());
  }
  Json json = app::ReplyJson(s.records);
  json.update(app::Encode(s));
  json.update({{"ok", ok},
               {"checked_only", check},
               {"different", s.records.different},
               {"ended_here", s.records.ended_here},
               {"revoked_unconfirmed", s.records.revoked_unconfirmed},
               {"restricted", s.records.restricted},
               {"warnings", s.records.warnings},
               {"other_actions", s.other_actions},
               {"problems", problems}});
  if (!lists.ok()) {
    console.Bad(std::string(lists.message()));
    json["status_lists_problem"] = std::string(lists.message());
  }
  console.Object(json);
}

absl::StatusOr<ExitCode> SyncRegister(const Console& console, const OfficeOptions& office_options,
                                      const std::string& config, const std::string& day,
                                      app::SyncRegister o) {
  ASSIGN_OR_RETURN(o.settings, LoadOpenCrvsSettings(config));
  ASSIGN_OR_RETURN(o.since, StartOfDay(day, o.settings.country.time_zone));
  const std::string user = app::Principal::SystemUser(app::Channel::kTerminal).actor().name;
  const std::string name = fmt::format("{} (sync by {})", app::kOpenCrvsConnector, user);
  const auto caller =
      app::Principal::Connector(name, {app::Right::kFollowRegister}).ForOffice(office_options.for_office);
  Session session(console, office_options);
  const auto call = [&](const auto& request) {
    return session.application().Call(caller, request, session.TerminalCallOptions());
  };
  ASSIGN_OR_RETURN(const auto summary, call(o));
  // They are signed even if nothing has changed: an earlier program may have been ended before it signed them.
  const absl::Status lists = o.check ? absl::OkStatus() : call(app::SignPaperStatuses()).status();
  const absl::Status& status = summary.stopped;
  if (!status.ok() && (o.check || summary.records.changes() == 0)) return status;
  if (!status.ok())
    return Annotate(status, fmt::format("stopped after {}; run it again", summary.records.Text()));
  const bool ok = lists.ok() && summary.problems.empty() && !(o.check && summary.records.changes() > 0);
  PrintSync(console, summary, lists, o.check, ok);
  return ok ? kOk : kNotVerified;
}

absl::StatusOr<ExitCode> ForgetEvent(const Console& console, const OfficeOptions& options,
                                     const std::string& event) {
  return CallAndPrint(console, options, app::ForgetEvent{event}, [](const Console& to, const auto&) {
    to.Good("the event waits no more. Its next trigger brings it back");
  });
}

}  // namespace

void AddOfficeSync(CLI::App& office, Context& context, OfficeOptions& options, std::string& config) {
  auto o = std::make_shared<SyncArguments>();
  CLI::App* sync = office.add_subcommand(
      "sync",
      "Compare the vault with OpenCRVS, and make up for missed revocations, corrections and registrations");
  AddVaultOptions(*sync, options);
  sync->add_option("--config", config, "office.toml");
  sync->add_flag("--check", o->request.check, "Only count what would be done");
  sync->add_flag("--no-new", o->request.no_new, "Publish no registration that the vault lacks");
  sync->add_flag("--attest-revoked", o->request.attest_revoked,
                 "From now on, also attest registrations that arrive revoked, as suspended");
  sync->add_option("--since", o->since, "Only events that have changed on or after this day (2024-12-31)");
  sync->add_flag("--yes", o->request.yes, "Do not ask (needed in scripts)");
  OnRun(sync, context, [o, &options, &config](const Console& console) {
    return SyncRegister(console, options, config, o->since, o->request);
  });

  CLI::App* forget =
      office.add_subcommand("forget", "Take an event that will never be readable out of the queue");
  forget->add_option("EVENT", o->event, "Its id, as the service's page shows it")->required();
  AddVaultOptions(*forget, options);
  OnRun(forget, context,
        [o, &options](const Console& console) { return ForgetEvent(console, options, o->event); });
}

}  // namespace symbolon::cli
