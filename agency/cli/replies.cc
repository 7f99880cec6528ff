#include "cli/replies.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <string_view>

#include "cli/office.h"
#include "client/files.h"
#include "office/model/approval.h"
#include "office/rules/suspension.h"

namespace symbolon::cli {
namespace {

void PrintErasure(const Console& console, const app::ChangeReply& reply) {
  const auto& numbers = *reply.attestation_numbers;
  console.Good(fmt::format("Erased on {}: the {} {}.", TimeText(NowMs()),
                           numbers.size() == 1 ? "record with attestation" : "records with attestations",
                           fmt::join(numbers, ", ")));
  console.Line(
      "  The vault can no longer show or print it. A paper that was handed out is refused, but still proves "
      "what it "
      "says, and leads to the record's history in the ledger.");
  if (reply.had_reason)
    console.Line("  Your reason is destroyed with it. The log keeps what you gave as --ground.");
  if (reply.has_lookup_tags) {
    console.Line(
        "  Whoever looks for this person still finds that there was a record, until your agency has new "
        "look-up keys (docs/guides/lookups.md#key-rotation).");
  }
  console.Line(
      reply.is_on_server
          ? "  The database's log and backups still have it for a while "
            "(docs/operating/national.md#what-the-database-knows)."
          : "  Older backups still have it: make a new one (symbolon records backup), and delete them.");
  console.Line(
      "  Erasing reaches no file outside the vault. Delete the record from your tables, from refused-*.csv, "
      "from done/ "
      "and refused/ of a watched folder, and from saved certificates and exports.");
}

void PrintNumbers(const Console& console, const app::RecordNumbers& record, const std::string& remark) {
  console.Line(fmt::format("  attestation {}, {} {}: {}", record.attestation_number, record.record_type,
                           record.number_as_registered, remark));
}

std::string IfPresent(std::string_view before, const std::string& value) {
  return value.empty() ? "" : fmt::format("{}{}", before, value);
}

std::string WhoDidWhat(const office::LogLine& line) {
  return fmt::format("{}  {} ({})  {}", TimeText(line.time_ms), line.actor,
                     absl::StrReplaceAll(line.actor_kind, {{"_", " "}}), line.act);
}

std::string Circumstances(const office::LogLine& line) {
  const bool is_destroyed = line.salt.empty() && !line.commitment.empty();
  return IfPresent(": ", line.detail) + IfPresent("; approved by ", line.approver) +
         IfPresent("; ground: ", office::CausesInWords({line.ground})) +
         IfPresent("; reason: ", is_destroyed ? "(destroyed)" : line.reason) +
         IfPresent("; in the former log of ", line.merged_from);
}

std::string LogLineText(const office::LogLine& line, const std::vector<Bytes>& numbers) {
  if (line.is_damaged) return fmt::format("{:>6}  CHANGED OR REMOVED IN THE VAULT", line.number);
  return fmt::format("{:>6}  {}", line.number, WhoDidWhat(line)) + IfPresent(" id ", line.records) +
         IfPresent(" → id ", line.successors) + Circumstances(line) +
         IfPresent("; number: ", fmt::format("{}", fmt::join(numbers, ", ")));
}

}  // namespace

std::string OpenRequestText(const app::OpenRequest& request) {
  const bool is_approved = request.status == "approved" || request.status == "to_finish";
  return fmt::format("request {} of {} {}: {}", request.request, request.clerk,
                     is_approved ? "is approved, but not finished" : "waits", request.act);
}

void PrintLapsed(const Console& console, const std::vector<app::LapsedView>& lapsed) {
  for (const app::LapsedView& one : lapsed) {
    console.Line(fmt::format("{}  {}  {}, by {}, was not carried out: {}{}{}", one.item, one.time, one.counts,
                             one.clerk, one.why, one.returned_by ? " by " + *one.returned_by : "",
                             one.reason ? ": " + *one.reason : ""));
    if (one.why != "rejected")
      console.Line(fmt::format("  It has lapsed, because {}.", office::LapseInWords(one.why)));
    for (const app::LapsedView::Record& record : one.records)
      console.Line(fmt::format(
          "  {} {}{}", record.record_type, record.number_as_registered,
          record.attestation_number ? fmt::format(" (attestation {})", *record.attestation_number) : ""));
  }
}

void PrintProblems(const Console& console, const std::vector<office::RecordProblem>& problems) {
  for (const auto& [attribute, reason, sentence, is_doubt] : problems)
    console.Doubtful(attribute.empty() ? sentence : fmt::format("{}: {}", attribute, sentence));
}

app::PreviewChange ChangePreview(const Console& console) {
  return [&console](const std::vector<app::RecordView>& records, const identity::Record* next,
                    const std::vector<office::RecordProblem>& warnings) {
    if (next != nullptr) PrintDifferences(console, records[0].record, *next);
    for (const app::RecordView& record : records) console.Note(record.Title());
    PrintProblems(console, warnings);
  };
}

void PrintCauseSources(const Console& console, const std::vector<app::CauseSource>& sources) {
  for (const auto& [cause, reference] : sources)
    console.Line(fmt::format("  {}, {}", office::CausesInWords({cause}),
                             reference.empty() ? "without a reference" : "reference \"" + reference + "\""));
}

std::string NewStatusText(const std::string& records,
                          const std::vector<office::AttestationNumber>& attestations,
                          const std::string& status) {
  const bool is_one = attestations.size() == 1;
  const std::string numbers =
      fmt::format("attestation{} {}", is_one ? "" : "s", fmt::join(attestations, ", "));
  if (records.empty()) return fmt::format("{} {} {}", numbers, is_one ? "is" : "are", status);
  return fmt::format("{} {} {} ({})", records, is_one ? "is" : "are", status, numbers);
}

void PrintChange(const Console& console, const app::ChangeReply& reply) {
  if (reply.replaces) {
    console.Good(fmt::format("{} is replaced: attestation {} takes the place of attestation {}",
                             reply.record.empty() ? "the record" : reply.record, *reply.attestation_number,
                             *reply.replaces));
    if (*reply.status == "suspended")
      console.Doubtful("it stays suspended, as the old one was, until `symbolon records reinstate`");
  } else if (reply.status) {
    console.Good(NewStatusText(reply.record, {*reply.attestation_number}, *reply.status));
  } else if (reply.act == office::Act::kErase) {
    PrintErasure(console, reply);
  } else {
    console.Good(NewStatusText(reply.record, *reply.attestation_numbers, "revoked"));
  }
  if (reply.causes)
    console.Doubtful(fmt::format("{} is suspended for: {}", reply.status ? "it" : "the survivor",
                                 office::CausesInWords(*reply.causes)));
  if (reply.sources) PrintCauseSources(console, *reply.sources);
  if (reply.stood_already)
    console.Doubtful(
        "it was already suspended for this cause. If this is another case, repeat the command with its own "
        "--reference");
}

void PrintRecoveryTasks(const Console& console, const app::RecoveryTasks& tasks) {
  if (tasks.restoring)
    console.Doubtful(
        "the restore is not finished, so no record is shown; --send compares the vault with the ledger");
  if (!tasks.undecided.empty()) console.Doubtful("Changed without this vault, and hidden until you decide:");
  for (const app::UndecidedRecord& one : tasks.undecided)
    PrintNumbers(console, one, one.change + "; " + one.advice);
  if (!tasks.undecided.empty()) console.Line("  next: symbolon records COMMAND --attestation NUMBER");
  for (const auto& [item, since] : tasks.enter_again)
    console.Doubtful(
        fmt::format("{}  Enter again what you registered or changed between {} and the recovery, and print "
                    "new certificates",
                    item, since));
  for (const auto& [item, time, not_valid] : tasks.held) {
    console.Doubtful(
        fmt::format("{}  {}  lost attestations that were not valid: {}. New rows up to that day may need "
                    "`publish --decide`",
                    item, time, not_valid));
  }
}

void PrintRevived(const Console& console, const app::ListRevived::Reply& reply) {
  for (const app::ListRevived::Record& one : reply.records) {
    std::string why = one.why == "lifted" ? "reinstated, although a death or a loss may still hold"
                                          : "published after a recovery";
    if (one.earlier)
      why = fmt::format("it may repeat attestation {}, which has ended, or was suspended or corrected ({})",
                        *one.earlier, one.why);
    if (one.why == "after_death" || one.why == "holder_died") why = "its holder's death is confirmed";
    if (one.why == "rests_on_fraud") why = "its holder's birth record was ended for fraud";
    PrintNumbers(console, one, why);
  }
  if (reply.records.empty()) return console.Good("no record seems to have been revived");
  console.Doubtful("compare these with the register, and revoke those that should not be valid");
}

void PrintLogEntries(const Console& console, const std::vector<app::LogEntry>& entries) {
  for (const app::LogEntry& entry : entries) console.Line(LogLineText(entry.line, entry.numbers));
}

void PrintHistory(const Console& console, const std::vector<app::LogEntry>& history) {
  const auto print = [&](const office::LogLine& line) {
    console.Line(line.is_damaged ? LogLineText(line, {}) : "  " + WhoDidWhat(line) + Circumstances(line));
  };
  const auto is_reading = [](const app::LogEntry& entry) { return entry.line.is_reading(); };
  console.Line("history:");
  for (const app::LogEntry& entry : history) {
    if (!is_reading(entry)) print(entry.line);
  }
  if (std::ranges::any_of(history, is_reading)) console.Line("who has seen it:");
  for (const app::LogEntry& entry : history) {
    if (is_reading(entry)) print(entry.line);
  }
}

}  // namespace symbolon::cli
