#include <fmt/format.h>
#include <fmt/ranges.h>

#include <memory>
#include <string>
#include <vector>

#include "app/admin/entry_export.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/commands/default_profile.h"
#include "client/audit/entry_json.h"
#include "client/audit/run_audit.h"

namespace symbolon::cli {
namespace {

constexpr uint64_t kMostEntriesOfPage = 1000;

struct LedgerArguments {
  AuditRequest source{.remark = Remark};
  bool cached = false;
  EntryFilter filter;
  uint64_t before = UINT64_MAX;
  uint64_t limit = 50;
  std::string out;
  uint64_t entry = 0;
};

// Returns the object that `question` gives, with the head that it is about.
absl::StatusOr<Json> AskLedger(const Console& console, const LedgerArguments& o,
                               const std::function<absl::StatusOr<Json>(const AuditedLedger&)>& question) {
  AuditRequest source = o.source;
  if (!source.has_source() && source.state.empty()) source.profile = ProfileInEnvironment().value_or("");
  if (!source.has_source() && source.state.empty())
    return absl::InvalidArgumentError(
        "name the ledger with --profile or --bundle, or an earlier audit with --state");
  Json result;
  const auto read = [&](const AuditedLedger& ledger) -> absl::Status {
    ASSIGN_OR_RETURN(const Json answer, question(ledger));
    result = {{"ok", true}, {"audited", ledger.head}};
    result.update(answer);
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(ReadAuditedLedger(console.Watch("auditing"), source, o.cached, read));
  return result;
}

ExitCode SayAudited(const Console& console, const Json& result) {
  const Json& head = result.at("audited");
  console.Line(fmt::format("This is from the audited entries 1 to {}, which the nodes signed at {}.",
                           head.at("entries").dump(), TextField(head, "head_time")));
  if (!head.at("missing").is_null())
    console.Doubtful(head.at("missing").at("entries").dump() + " later entries exist, and were not audited.");
  constexpr char kAdvice[] = " A search by days may miss them: search without --first and --last.";
  for (const Json& run : result.value("dated_ahead", Json::array()))
    console.Doubtful(DescribeDatedAhead(run) + kAdvice);
  for (const Json& run : result.value("dated_behind", Json::array()))
    console.Doubtful(DescribeDatedBehind(run) + kAdvice);
  console.Object(result);
  return kOk;
}

std::string EntryInWords(const Json& entry) {
  const std::string kind = TextField(entry, "kind"), verdict = TextField(entry, "verdict");
  const std::string mark = verdict == "accepted" ? "" : fmt::format("REJECTED ({}): ", verdict);
  if (entry.contains("decision")) return mark + "the stewards decided: " + DecisionInWords(entry);
  if (!entry.contains("agency")) return fmt::format("{}an entry of the nodes ({})", mark, kind);
  std::vector<std::string> parts;
  const uint64_t count = entry.at("count");
  if (entry.contains("totals")) {
    for (const auto& [what, total] : entry.at("totals").items()) {
      if (total != 0)
        parts.push_back(fmt::format("{} {}", what == "valid" ? "reinstated" : what, total.dump()));
    }
    if (count == 1)
      parts[0] += fmt::format(" (attestation {})", entry.at("changes")[0].at("attestation").dump());
  } else {
    const uint64_t first = entry.at("first_attestation");
    parts.push_back(fmt::format("{} {}", kind == "batch" ? "attested" : "gave look-up tags to", count));
    if (kind == "batch") parts[0] += " of the type " + TextField(entry, "record_type");
    parts[0] += count == 1 ? fmt::format(" (attestation {})", first)
                           : fmt::format(" (attestations {} to {})", first, first + count - 1);
  }
  return fmt::format("{}{} {}", mark, TextField(entry, "agency"), fmt::join(parts, ", "));
}

absl::StatusOr<ExitCode> SaveLedger(const Console& console, const LedgerArguments& o) {
  RETURN_IF_ERROR(app::CheckEntryFileName(o.out));
  const auto save = [&](const AuditedLedger& ledger) -> absl::StatusOr<Json> {
    ASSIGN_OR_RETURN(const uint64_t count, app::ExportEntries(ledger, o.filter, o.out));
    Json answer = {{"matches", count}, {"out", o.out}};
    RETURN_IF_ERROR(NoteWrongDates(ledger, o.filter, answer));
    return answer;
  };
  ASSIGN_OR_RETURN(const Json saved, AskLedger(console, o, save));
  console.Good(fmt::format("Saved the matching entries in {}: {}.", o.out, saved.at("matches").dump()));
  return SayAudited(console, saved);
}

absl::StatusOr<ExitCode> ListLedger(const Console& console, const LedgerArguments& o) {
  if (!o.out.empty()) return SaveLedger(console, o);
  const auto list = [&](const AuditedLedger& ledger) {
    return ListEntries(ledger, o.filter, o.before, o.limit);
  };
  ASSIGN_OR_RETURN(const Json page, AskLedger(console, o, list));
  for (const Json& entry : page.at("entries"))
    console.Line(fmt::format("{:>8}  {}  {}", entry.at("entry").dump(), TextField(entry, "time"),
                             EntryInWords(entry)));
  console.Line(fmt::format(
      "Matching entries: {}.{}", page.at("matches").dump(),
      page.at("older").is_null() ? "" : " For older ones, add --before " + page.at("older").dump()));
  return SayAudited(console, page);
}

absl::StatusOr<ExitCode> ShowLedger(const Console& console, const LedgerArguments& o) {
  const auto show = [&](const AuditedLedger& ledger) { return ShowEntry(ledger, o.entry); };
  ASSIGN_OR_RETURN(const Json entry, AskLedger(console, o, show));
  const auto row = [&](std::string_view name, const std::string& value) {
    console.Line(fmt::format("  {:<12} {}", name, value));
  };
  console.Line(fmt::format("Entry {}: {}", o.entry, EntryInWords(entry)));
  if (entry.contains("rejected_because")) row("no effect", TextField(entry, "rejected_because"));
  row("time", TextField(entry, "time"));
  row("hash", TextField(entry, "hash"));
  for (const Json& signer : entry.at("signers")) {
    row(entry.contains("rejected_because") ? "names signer" : "signer",
        fmt::format("key {} of {}{}", TextField(signer, "key"), TextField(signer, "agency"),
                    signer.contains("valid_before")
                        ? ", not valid from entry " + signer.at("valid_before").dump() + " on"
                        : ""));
    row("public key", signer.value("public_key", "none is registered"));
  }
  for (const Json& change : entry.value("changes", Json::array()))
    row("attestation", fmt::format("{} {}", change.at("attestation").dump(), TextField(change, "what")));
  row("proof", "these hashes lead from the entry's hash to the signed root:");
  for (const Json& hash : entry.at("proof")) row("", hash);
  row("signed root", TextField(entry.at("audited"), "root"));
  return SayAudited(console, entry);
}

void AddLedgerSource(CLI::App& command, LedgerArguments& o) {
  auto* profile = command.add_option("--profile", o.source.profile,
                                     "Auditor's client profile: audit a running node first");
  auto* bundle = command.add_option("--bundle", o.source.bundle, "Directory of an export: audit it first")
                     ->excludes(profile);
  command
      .add_option("--trust", o.source.trust, "Trust bundle for --bundle (default: the export's own genesis)")
      ->needs(bundle);
  command.add_option("--state", o.source.state,
                     "Folder of `audit --state`, which saves replaying all entries. By itself: use its last "
                     "audit, without a node");
  command.add_flag("--cached", o.cached, "Audit first only if the last audit in --state cannot answer");
}

}  // namespace

void AddLedger(CLI::App& app, Context& context) {
  auto o = std::make_shared<LedgerArguments>();
  CLI::App* ledger = app.add_subcommand("ledger", "Search the entries that an audit has verified");
  ledger->require_subcommand(1);

  CLI::App* list = ledger->add_subcommand("list", "List entries, newest first, or save them");
  AddLedgerSource(*list, *o);
  list->add_option("--first", o->filter.first, "First day, such as 2026-05-03 (UTC) or 2026-05-03+07:00");
  list->add_option("--last", o->filter.last, "Last day, which is included");
  list->add_option("--agency", o->filter.agency, "Only what this agency has signed, and decisions about it");
  list->add_option("--kind", o->filter.kind, fmt::format("One of: {}", fmt::join(kEntryFilterKinds, ", ")));
  list->add_option("--key", o->filter.key,
                   "Only what this key of the agency has signed, such as 2 or steward-1");
  auto* before = list->add_option("--before", o->before, "Only entries before this one")
                     ->check(CLI::Range(uint64_t{1}, uint64_t{INT64_MAX}));
  auto* limit = list->add_option("--limit", o->limit, "Most entries to list")
                    ->check(CLI::Range(uint64_t{1}, kMostEntriesOfPage))
                    ->capture_default_str();
  list->add_option("--out", o->out, "Save all matching entries in this .csv or .jsonl file")
      ->excludes(before)
      ->excludes(limit);
  OnRun(list, context, [=](const Console& console) { return ListLedger(console, *o); });

  CLI::App* show =
      ledger->add_subcommand("show", "Show an entry with its hash, signer, proof and attestations");
  show->add_option("ENTRY", o->entry, "Number of the entry")
      ->required()
      ->check(CLI::Range(uint64_t{1}, uint64_t{INT64_MAX}));
  AddLedgerSource(*show, *o);
  OnRun(show, context, [=](const Console& console) { return ShowLedger(console, *o); });
}

}  // namespace symbolon::cli
