#include "cli/notices.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "cli/confirm.h"
#include "client/files.h"
#include "identity/catalogue/catalogue.h"
#include "office/model/notice.h"

namespace symbolon::cli {
namespace {

std::string WithName(const Console& console, const std::string& person) {
  return !person.empty() && IsPersonThere(console) ? ": " + person : "";
}

std::string WhyItWaits(const app::OutgoingNotice& one) {
  if (one.refusal == office::kVaultRestored)
    return "released before a restore: it may have left, or have been withheld since";
  if (one.refusal != office::kProtectedPerson) return "the partner has refused it: " + one.refusal;
  return fmt::format("stopped: a person in it may have sought protection. {}",
                     one.may_have_left ? "An earlier copy may have left" : "It has not left");
}

// Prints what both records have. A missing date of birth or sex weakens a match, so these two are always there.
void PrintComparedRows(const Console& console, const Json& event, const app::DeathCandidate& record) {
  const Json attributes = record.attributes;
  for (const identity::Slot& slot : identity::FindRecordType(record.record_type)->slots) {
    const std::string name(slot.name);
    const bool have_both = event.contains(name) && attributes.contains(name);
    if ((!have_both && name != "birth_date" && name != "sex") || name.starts_with("registration_")) continue;
    console.Line(fmt::format("  {} {:<26} {:<24} {}",
                             have_both && event[name] == attributes[name] ? ' ' : '!', name,
                             event.value(name, "(none)"), attributes.value(name, "(none)")));
  }
}

void PrintIncoming(const Console& console, const app::IncomingNotice& one) {
  console.Line(fmt::format("notice {}  {}  {} {}, {}{}", one.notice, one.time, one.record_type,
                           one.partner ? "from " + *one.partner : "registered here", one.state,
                           WithName(console, one.person)));
  for (const app::OfficeName& office : one.waits_at) console.Line("  waits at " + office.name);
  if (one.waits && one.partner && !one.matched && one.record_type == "death" &&
      (one.state == "withdrawn" || one.state == "revoked"))
    console.Line(
        "  this vault was restored, and may have forgotten what this death has suspended: ask the partner "
        "whose it was");
}

void PrintOutgoing(const Console& console, const app::OutgoingNotice& one) {
  console.Line(fmt::format("--id {} --to {}  for {}  {}, {}{}", one.id, one.partner,
                           AgeText(NowMs() - std::min(NowMs(), one.since_ms)),
                           one.number ? *one.record_type + " " + *one.number : "erased record", one.kind,
                           WithName(console, one.person)));
  if (one.restricted) console.Line("  this record is restricted");
  if (!one.refusal.empty()) console.Line("  " + WhyItWaits(one));
  if (!one.problem.empty()) console.Line("  " + one.problem);
}

}  // namespace

void PrintNotices(const Console& console, const app::ListNotices::Reply& reply) {
  std::string heading;
  const auto under = [&](const char* next) {
    if (std::exchange(heading, next) != next) console.Line(heading);
  };
  for (const app::IncomingNotice& one : reply.notices) {
    under(one.waits               ? "To decide (symbolon notices show NUMBER):"
          : !one.waits_at.empty() ? "For other offices to decide:"
          : one.matched || one.partner
              ? "Decided:"
              : "Without a matching record (symbolon notices show NUMBER --search WORDS):");
    PrintIncoming(console, one);
  }
  for (const app::OutgoingNotice& one : reply.dispatches) {
    under(one.state == "waits"      ? "To release or withhold:"
          : one.state == "withheld" ? "Withheld:"
                                    : "Released, and not answered yet:");
    PrintOutgoing(console, one);
  }
  if (heading.empty())
    console.Line(reply.has_vault ? "nothing waits" : "there is no vault yet, so nothing waits");
  if (reply.more) console.Line("more wait behind these");
  if (reply.next) console.Line("  next page: --after " + *reply.next);
}

void PrintSideBySide(const Console& console, const app::ShowNotice::Reply& reply) {
  PrintIncoming(console, reply);
  for (const auto& [name, value] : reply.attributes.value_or(app::Attributes()))
    console.Line(fmt::format("  {:<26} {}", name, value));
  if (!reply.passport.empty())
    console.Line(fmt::format("  {:<26} {}", "passport (not attested)", reply.passport));
  for (const app::DeathCandidate& one : reply.records) {
    const char* const status = one.marked ? "; suspended for this death" : one.suspended ? "; suspended" : "";
    console.Line(fmt::format("--attestation {}  {}{}{}{}{}", one.attestation_number, one.title,
                             one.match     ? ""
                             : one.expired ? "; it has expired, so compare the death with the register"
                             : one.similar ? "; it is only similar"
                                           : "; it does not match",
                             one.by_name_only ? "; matched by name only" : "",
                             one.sex_differs ? "; the sex differs" : "", status));
    if (reply.attributes && !one.expired) PrintComparedRows(console, *reply.attributes, one);
  }
  if (reply.more) console.Line("the search finds more records: add a name or the date of birth");
  if (reply.records.empty() && reply.record_type == "death")
    console.Line("no record of this office matches: --search looks for other words");
}

}  // namespace symbolon::cli
