#include "cli/notices.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "cli/confirm.h"
#include "cli/find_records.h"
#include "cli/office.h"
#include "client/files.h"

namespace symbolon::cli {
namespace {

std::string StateOf(const office::StoredNotice& notice) {
  return notice.status != "valid" ? notice.status : notice.is_corrected ? "corrected" : "new";
}

std::string WithName(const Console& console, const identity::Record* record) {
  return record != nullptr && IsPersonThere(console) ? ": " + office::WhoseIs(*record) : "";
}

std::string WhyItWaits(const office::Dispatch& dispatch) {
  if (dispatch.answer == office::kVaultRestored)
    return "released before a restore: it may have left, or have been withheld since";
  if (dispatch.answer != office::kProtectedPerson) return "the partner has refused it: " + dispatch.answer;
  return fmt::format("stopped: a person in it may have sought protection. {}",
                     dispatch.left == 0 ? "It has not left" : "An earlier copy may have left");
}

// What both records have. A missing date of birth or sex weakens a match, so these two are always there.
void SayComparedRows(const Console& console, const Json& event, const identity::Record& record) {
  const Json attributes = AttributesJson(record);
  for (const identity::Slot& slot : record.type->slots) {
    const std::string name(slot.name);
    const bool have_both = event.contains(name) && attributes.contains(name);
    if ((!have_both && name != "birth_date" && name != "sex") || name.starts_with("registration_")) continue;
    console.Line(fmt::format("  {} {:<26} {:<24} {}",
                             have_both && event[name] == attributes[name] ? ' ' : '!', name,
                             event.value(name, "(none)"), attributes.value(name, "(none)")));
  }
}

}  // namespace

Json SayNotice(const Console& console, const office::ShownNotice& shown) {
  const office::StoredNotice& notice = shown.notice;
  console.Line(fmt::format("notice {}  {}  {} {}, {}{}", notice.id, TimeText(notice.time_ms), notice.type,
                           notice.record ? "registered here" : "from " + notice.partner, StateOf(notice),
                           WithName(console, shown.event ? &*shown.event : nullptr)));
  return {{"notice", notice.id},
          {"time", TimeText(notice.time_ms)},
          {"record_type", notice.type},
          {"partner", notice.record ? Json() : Json(notice.partner)},
          {"state", StateOf(notice)},
          {"waits", shown.waits},
          {"attributes", shown.event ? AttributesJson(*shown.event) : Json()},
          {"passport", notice.passport}};
}

Json SayDispatch(const Console& console, const office::ShownDispatch& shown) {
  constexpr const char* kStates[] = {"waits", "withheld", "on_its_way", "answered"};
  const office::Dispatch& dispatch = shown.dispatch;
  const std::string refusal = dispatch.answer == office::kNoticeReceived ? "" : dispatch.answer;
  const identity::Record* const record = shown.held ? &shown.held->record : nullptr;
  console.Line(fmt::format("--id {} --to {}  for {}  {}, {}{}", dispatch.record, dispatch.partner,
                           AgeText(NowMs() - std::min(NowMs(), dispatch.time_ms)),
                           record == nullptr
                               ? "erased record"
                               : fmt::format("{} {}", record->type->name, shown.held->AsRegistered()),
                           shown.kind, WithName(console, record)));
  if (!refusal.empty()) console.Line("  " + WhyItWaits(dispatch));
  if (!dispatch.problem.empty()) console.Line("  " + dispatch.problem);
  return {{"id", dispatch.record},
          {"partner", dispatch.partner},
          {"state", kStates[dispatch.state]},
          {"since", TimeText(dispatch.time_ms)},
          {"kind", shown.kind},
          {"number", record == nullptr ? Json() : Json(shown.held->AsRegistered())},
          {"may_have_left", dispatch.left != 0},
          {"refusal", refusal},
          {"problem", dispatch.problem},
          {"record_type", record == nullptr ? Json() : Json(record->type->name)},
          {"attributes", record == nullptr ? Json() : AttributesJson(*record)}};
}

absl::StatusOr<Json> SaySideBySide(const Console& console, office::Vault& vault,
                                   const office::ShownNotice& shown) {
  Json json = SayNotice(console, shown);
  const Json event = shown.event ? AttributesJson(*shown.event) : Json::object();
  for (const auto& [name, value] : event.items())
    console.Line(fmt::format("  {:<26} {}", name, value.get<std::string>()));
  if (!shown.notice.passport.empty())
    console.Line(fmt::format("  {:<26} {}", "passport (not attested)", shown.notice.passport));
  json["records"] = Json::array();
  for (const auto& [stored, is_match, is_marked, is_by_name_only, sex_differs] : shown.records) {
    const Json attributes = AttributesJson(stored.held->record);
    console.Line(fmt::format("--attestation {}  {}{}{}{}{}", stored.version.attestation.value_or(0),
                             Title(*stored.held), is_match ? "" : "; it does not match",
                             is_by_name_only ? "; matched by name only" : "",
                             sex_differs ? "; the sex differs" : "",
                             is_marked          ? "; suspended for this death"
                             : stored.suspended ? "; suspended"
                                                : ""));
    if (shown.event) SayComparedRows(console, event, stored.held->record);
    ASSIGN_OR_RETURN(const Json owner, OfficeJson(vault, stored.held->office.value_or(0)));
    json["records"].push_back({{"attestation_number", stored.version.attestation.value_or(0)},
                               {"record_type", stored.held->record.type->name},
                               {"number", stored.held->AsRegistered()},
                               {"office", owner},
                               {"attributes", attributes},
                               {"match", is_match},
                               {"by_name_only", is_by_name_only},
                               {"sex_differs", sex_differs},
                               {"suspended", stored.suspended},
                               {"marked", is_marked}});
  }
  if (shown.records.empty() && shown.notice.type == "death")
    console.Line("no record of this office matches: --search looks for other words");
  return json;
}

absl::Status CountNotices(const Console& console, office::Vault& vault, Json& json) {
  constexpr size_t kMostCounted = 100, kMostCompared = 100, kMostCollected = 20'000;
  office::Outbox outbox(vault, NowMs());
  ASSIGN_OR_RETURN(const bool has_compared, office::Inbox(vault, NowMs()).Compare(kMostCompared));
  ASSIGN_OR_RETURN(const bool has_collected, outbox.Collect(kMostCollected));
  ASSIGN_OR_RETURN(const auto in,
                   office::NoticeDecisions(vault, NowMs()).List(/*waiting=*/true, kMostCounted));
  ASSIGN_OR_RETURN(const auto out, outbox.List(office::Dispatch::kWaits, kMostCounted));
  const bool has_more =
      !has_compared || !has_collected || in.size() == kMostCounted || out.size() == kMostCounted;
  json["notices"] = {{"to_decide", in.size()}, {"to_release", out.size()}, {"more", has_more}};
  if (!in.empty() || !out.empty() || has_more)
    console.Line(fmt::format("deaths and notices: {} to decide, {} to release{}: symbolon notices list",
                             in.size(), out.size(), has_more ? ", and perhaps more" : ""));
  return absl::OkStatus();
}

}  // namespace symbolon::cli
