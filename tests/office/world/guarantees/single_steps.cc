// Jobs that send single records: OpenCRVS has events, and a hospital calls the service.

#include "app/connectors/operations.h"
#include "app/registering/operations.h"
#include "tests/office/world/guarantees/town.h"

namespace symbolon::world::guarantees {
namespace {

office::OpenCrvsSettings ServeEvent(Town& town, const Entry& entry, const Event& event) {
  constexpr char kTime[] = "2024-03-20T10:00:00.000Z";
  office::OpenCrvsSettings settings;
  settings.auth = settings.events = "https://opencrvs.invalid";
  settings.client_secret_file = town.stage.home.Write("opencrvs.secret", "made up");
  settings.country.keep_years = 80;
  settings.country.ignore_actions = {"PROTECT_CHILD"};  // Only its flag shows that it seals.
  office::EventForm& form = settings.country.forms.emplace_back();
  form.type = identity::FindRecordType(form.event = "birth");
  for (const auto& [name, value] : event.editions[0]) {
    if (name != entry.Key()) form.fields[name] = {name};
  }
  Json actions = Json::array(), flags = Json::array();
  for (const Values& edition : event.editions) {
    actions.push_back({{"type", actions.empty() ? "REGISTER" : "APPROVE_CORRECTION"},
                       {"declaration", edition},
                       {"registrationNumber", edition.at(entry.Key())}});
  }
  if (event.is_revoked) actions.push_back({{"type", "CUSTOM"}, {"customActionType", "REVOKE_REGISTRATION"}});
  if (!event.sealing_action.empty()) {
    actions.push_back({{"type", "CUSTOM"}, {"customActionType", event.sealing_action}});
    flags.push_back("sealed");
  }
  for (Json& action : actions) action.update({{"status", "Accepted"}, {"createdAt", kTime}});
  const std::string id = fmt::format("e{}", entry.id);
  const Json result = {{"id", id}, {"createdAt", kTime}, {"updatedAt", kTime}, {"flags", flags}};
  Federation& web = *town.stage.federation;
  web.Serve(settings.auth + "/token", R"({"access_token": "made up"})");
  web.Serve(settings.events + "/events/search",
            Json{{"total", 1}, {"results", Json::array({result})}}.dump());
  web.Serve(settings.events + "/events/" + id,
            Json{{"id", id}, {"type", "birth"}, {"updatedAt", kTime}, {"actions", actions}}.dump());
  return settings;
}

void FollowOpenCrvs(Town& town) {
  const Entry* const entry = town.Draw([](const Seen& seen) {
    return seen.is_birth && seen.status != Status::kRevoked && seen.office != "S";
  });
  if (entry == nullptr) return;
  Event& event = town.events[entry->id];
  if (event.editions.empty()) {
    event.editions.push_back(entry->Row(false));
    if (town.has_silence && town.OneIn(2)) event.editions[0]["personal_number"] = "";
  }
  if (town.OneIn(2)) {
    const auto [name, value] = town.DrawChange(*entry);
    event.editions.push_back(event.editions.back());
    event.editions.back()[name] = value;
  }
  if (town.has_statuses && town.SeenOf(*entry).IsLive() && town.OneIn(event.is_revoked ? 2 : 5))
    event.is_revoked = !event.is_revoked;
  if (town.has_seals && event.sealing_action.empty() && town.OneIn(2))
    event.sealing_action = town.OneOf(std::array{"SEAL", "PROTECT_CHILD"});
  town.stage.Trace(fmt::format("OpenCRVS has the {}: {} revoked={:d} sealed='{}'", entry->Title(),
                               Summary(event.editions.back()), event.is_revoked, event.sealing_action));

  Must(town.stage
           .Do(entry->office, app::SyncRegister{.settings = ServeEvent(town, *entry, event), .yes = true})
           .stopped);
  // No correction here empties a field, so OpenCRVS is silent about each empty one.
  const Row row{FilledIn(event.editions.back()), event.is_revoked ? Status::kSuspended : Status::kValid};
  town.judge->SeeAfterJob({.source = kOpenCrvs,
                           .rows = {{entry->id, row}},
                           .corrects = true,
                           .restricts = !event.sealing_action.empty()},
                          town.Look());
}

void CallService(Town& town) {
  const Entry& entry = town.DrawAny();
  const Values values = FilledIn(entry.Row(false));
  town.stage.Trace("a hospital sends the " + entry.Title());
  const auto reply = town.stage.Do(entry.office, app::PublishRecords{{{entry.Type(), values}}, 80});
  town.judge->SeeAfterJob({.source = "hospital",
                           .rows = {{entry.id, {values}}},
                           .was_warned = !reply.outcomes.at(0).warnings.empty()},
                          town.Look());
}

}  // namespace

std::vector<Step> SingleSteps() {
  return {{3, FollowOpenCrvs}, {2, CallService}};
}

}  // namespace symbolon::world::guarantees
