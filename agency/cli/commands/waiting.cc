// `symbolon records waiting`, `mend`, `drafts` and `revived`: what an office has still to do, and correcting refused rows.

#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "app/tasks/cases.h"
#include "app/tasks/drafts.h"
#include "app/tasks/tasks.h"
#include "base/error_reason.h"
#include "cli/commands/command.h"
#include "cli/doubts.h"
#include "cli/replies.h"
#include "files/atomic_file.h"
#include "office/rules/admit.h"
#include "office/waiting/mended_table.h"

namespace symbolon::cli {
namespace {

constexpr size_t kMaxCellsBytes = 16 << 20;

struct WaitingOptions : app::ExportRefused {
  OfficeOptions office;
};

std::string NumberWithOffice(const app::RecordView& record) {
  return (record.office ? record.office->code + ":" : "") + record.number_as_registered;
}

void PrintTaskFailures(const Console& console, const app::Tasks& tasks) {
  PrintLapsed(console, tasks.lapsed);
  for (const auto& [item, time, table, column] : tasks.columns)
    console.Doubtful(
        fmt::format("{}  {}  {}: do the new texts in \"{}\" say whether a record is valid? If so, publish "
                    "the table with a mapping from --propose. If not, --dismiss this item",
                    item, time, table, column));
  if (const auto& some = tasks.expiring)
    console.Doubtful(
        fmt::format("records that will be destroyed from {} on: {}{}; see `symbolon records retention`",
                    some->first, some->count, some->more ? " and more" : ""));
  if (tasks.lists_due) console.Doubtful("the status lists lack a change; --send signs them");
  if (tasks.merged_keys_valid.value_or(false))
    console.Doubtful(
        "the key of a merged office may still be valid: `symbolon records migrate` says what is left to do");
  if (!tasks.backup_failure.empty()) console.Bad("the scheduled backup has failed: " + tasks.backup_failure);
}

void PrintTasks(const Console& console, const app::Tasks& tasks) {
  if (!tasks.has_vault) return console.Line("there is no vault yet, so nothing waits");
  PrintRecoveryTasks(console, tasks);
  if (const auto& unsent = tasks.unsent)
    console.Line(
        fmt::format("not confirmed by the ledger: records: {}, changes: {}{}; --send sends them again",
                    unsent->count, unsent->changes, unsent->more ? " and more" : ""));
  if (tasks.case_count > 0)
    console.Doubtful(fmt::format("cases to decide: {}{}{}; see `symbolon records cases`", tasks.case_count,
                                 tasks.more_cases ? " and more" : "",
                                 tasks.duplicates.empty() ? "" : ", besides the duplicates below"));
  for (const app::RefusedInput& one : tasks.refused)
    console.Line(fmt::format("{}  {}  {}{}, by {}: {}", one.item, one.time, one.name,
                             one.restricted ? " (restricted)" : "", one.by,
                             one.reason.empty() ? fmt::format("{} of its rows", one.rows) : one.reason));
  for (const auto& [item, time, records] : tasks.duplicates)
    console.Line(fmt::format("{}  {}  the records {} and {}", item, time, NumberWithOffice(records[0]),
                             NumberWithOffice(records[1])));
  if (const auto& some = tasks.to_print)
    console.Line(fmt::format("{}  not printed: attestations {}{}", some->item, some->attestations,
                             some->more ? ", and older" : ""));
  if (const auto& [to_decide, to_release, more] = tasks.notices; to_decide > 0 || to_release > 0 || more)
    console.Line(fmt::format("deaths and notices: {} to decide, {} to release{}: symbolon notices list",
                             to_decide, to_release, more ? ", and perhaps more" : ""));
  if (!tasks.requests.empty()) console.Line(fmt::format("requests for approval: {}", tasks.requests.size()));
  if (!tasks.on_server) console.Line("last backup: " + tasks.last_backup.value_or("none is known"));
  PrintTaskFailures(console, tasks);
}

absl::StatusOr<ExitCode> RunWaiting(const Console& console, const WaitingOptions& o) {
  const auto print_file = [](const Console& to, const auto& reply) {
    to.Good("what was refused is in " + reply.file);
  };
  if (o.refused != 0) return CallAndPrint<app::ExportRefused>(console, o.office, o, print_file);
  app::ListTasks request{static_cast<const app::TaskChanges&>(o)};
  request.checks_merged_keys = true;
  return CallAndPrint(console, o.office, request, PrintTasks);
}

// Prints the values in which the row differs from the record.
void PrintValuesOfRow(const Console& console, const app::ShownCase::Row& row,
                      const std::optional<app::RecordView>& record) {
  app::Attributes before, after = ShownAttributes(row.record_type, row.number, row.attributes);
  if (record) before = ShownAttributes(record->record_type, record->number_as_registered, record->attributes);
  for (const auto& [name, value] : before) after.emplace(name, "(none)");
  for (const auto& [name, value] : after) {
    if (before[name] != value)
      console.Line(
          fmt::format("    {}: {}{}{}", name, before[name], before[name].empty() ? "" : " → ", value));
  }
}

std::string TitleWithAttestation(const app::RecordView& record) {
  return record.attestation_number
             ? fmt::format("{} (attestation {})", record.Title(), *record.attestation_number)
             : record.Title();
}

std::string_view OptionOfAnswer(const app::CaseAnswer& answer) {
  if (answer.needs_survivor) return " --survivor ATTESTATION";
  if (answer.word == "keep-published") return " --attribute ATTRIBUTE";
  return answer.word == "lift" ? " --days DAYS" : "";
}

void PrintAnswersTo(const Console& console, const app::ShownCase& one) {
  if (one.status_in_table && one.record && one.record->attestation_number) {
    const char* const verb = *one.status_in_table == "revoked" ? "revoke" : "suspend";
    console.Line(fmt::format("  If the table is right, {} the record. That closes this case.", verb));
    console.Line(
        fmt::format("    symbolon records {} --attestation {}", verb, *one.record->attestation_number));
  } else if (!one.can_accept && !one.row)
    console.Line("  If the record must change, do that with the commands of `symbolon records` instead.");
  for (const app::CaseAnswer& answer : one.answers) {
    console.Line("  " + answer.sentence);
    console.Line(
        fmt::format("    symbolon records decide {} {}{}", one.id, answer.word, OptionOfAnswer(answer)));
  }
}

void PrintOtherDecision(const Console& console, const app::TaskRow& task) {
  std::vector<std::string> whose = {task.record_type, task.number};
  for (const auto& [attribute, name] : task.names) {
    if (!attribute.ends_with("_latin") || task.names.count(attribute.substr(0, attribute.rfind('_'))) == 0)
      whose.push_back(name);
  }
  std::erase(whose, "");
  const auto print = [&](const std::string& title, const std::string& sentence, const std::string& command) {
    console.Doubtful(fmt::format("{}  {}  {}", title, task.time, fmt::join(whose, " ")));
    console.Line("  " + sentence);
    console.Line("    symbolon " + command);
  };
  if (task.kind == "approval") {
    print(fmt::format("request {}", task.id),
          fmt::format("This request to {} waits for an approval, or to be finished.", task.topic),
          "clerk requests");
  } else if (task.status == "to_compare") {
    print(fmt::format("notice {}", task.id),
          "A death or another event may concern some of your records, or has been cancelled. Their papers "
          "stay as they are until you decide.",
          "notices list");
  } else if (task.kind == "notice") {
    print("notice for " + task.topic, "This notice leaves only when you release it.", "notices list");
  } else if (task.kind == "column") {
    print("column",
          fmt::format("The column \"{}\" of {} may say whether a record is valid.", task.topic, task.title),
          "records waiting");
  } else {
    print("recovery", "A recovery waits for your decisions.", "records waiting");
  }
}

void PrintCases(const Console& console, const app::ListCases::Reply& reply) {
  for (const app::TaskRow& task : reply.tasks) PrintOtherDecision(console, task);
  if (reply.cases.empty() && reply.tasks.empty()) console.Good("no case waits");
  for (const app::ShownCase& one : reply.cases) {
    console.Doubtful(fmt::format("case {}  {}  {}", one.id, one.time, one.origin));
    console.Line("  " + (one.row ? one.explanation : one.sentence));
    const bool is_status = one.reason == "duplicate_ended";
    if (!one.row && !one.evidence.empty() && !one.status_in_table)
      console.Line((is_status ? "  the table calls the duplicate: " : "  details: ") + one.evidence);
    if (one.record) console.Line("  record: " + TitleWithAttestation(*one.record));
    if (one.against)
      console.Line((one.row ? "  contradicted by: " : "  other record: ") +
                   TitleWithAttestation(*one.against));
    if (one.row) {
      console.Line(fmt::format("  held row: {} {}", one.row->record_type, one.row->number));
      PrintValuesOfRow(console, *one.row, one.record);
    }
    for (const auto& [act, record, row] : one.examples.value_or(std::vector<app::ShownCase::Example>())) {
      console.Line(fmt::format("  for example, {}: {}", act, TitleWithAttestation(record)));
      if (row) PrintValuesOfRow(console, *row, record);
    }
    for (const std::string& line : one.doubt ? ExampleLinesOf(*one.doubt) : std::vector<std::string>())
      console.Line("  " + line);
    if (one.documents) {
      for (const app::RecordView& document : *one.documents)
        console.Line("  document: " + TitleWithAttestation(document));
      if (*one.document_count > one.documents->size())
        console.Line(fmt::format("  and {} more", *one.document_count - one.documents->size()));
    }
    for (const app::OpenRequest& request : one.requests) console.Line("  " + OpenRequestText(request));
    PrintAnswersTo(console, one);
  }
  if (reply.next) console.Line(fmt::format("there are more: add --after {}", *reply.next));
}

void PrintVaultChecked(const Console& console, const app::CheckRecords::Reply& reply) {
  if (reply.resumed) console.Line("continued a check that was interrupted");
  console.Good(fmt::format("records checked: {}; new cases: {}", reply.checked, reply.opened));
  if (reply.doubtful > 0)
    console.Doubtful(fmt::format(
        "records with a doubtful value: {}. If not all have a case, check again once the others are decided",
        reply.doubtful));
  if (reply.opened > 0)
    console.Line("no status was changed: each office decides its own with `symbolon records cases`");
}

void AddCases(CLI::App& records, Context& context) {
  auto& list = AddOperation<app::ListCases>(records, context, "cases",
                                            "List all that waits for a decision: cases, deaths and approvals",
                                            PrintCases);
  list.command->add_option("--after", list.request.after, "Go on where the previous page has ended");
  const auto print = [](const Console& console, const app::DecideCase::Reply& reply) {
    console.Good(fmt::format("case {} is closed", reply.id));
    if (reply.attestation_number)
      console.Line(fmt::format(
          "The record is published as attestation {}. Its certificate is valid, unless a suspension remains.",
          *reply.attestation_number));
  };
  auto& decide = AddOperation<app::DecideCase>(records, context, "decide", "Answer one case", print);
  decide.command->add_option("CASE", decide.request.id, "Its number in `records cases`")->required();
  decide.command
      ->add_option(
          "ANSWER", decide.request.answer,
          "A word that `records cases` offers for this case. Or accept, which publishes the held row or says "
          "that two sources or records are the same or that a table's changes are right, or dismiss, which "
          "publishes nothing")
      ->required()
      ->check(CLI::IsMember(app::AllAnswerWords()));
  decide.command->add_option_function<uint64_t>(
      "--survivor", [&decide](uint64_t number) { decide.request.survivor = app::AttestationNumber(number); },
      "Of two duplicates, keep this attestation and revoke the other");
  decide.command->add_option("--attribute", decide.request.attribute,
                             "With keep-published: the attribute whose published values stay");
  decide.command->add_option("--days", decide.request.days,
                             "With lift: within how many days the source sends all parts of its list");
  AddReasonOptions(*decide.command, decide.office);
  AddOperation<app::CheckRecords>(records, context, "check",
                                  "Open a case for each valid record that would not be admitted today",
                                  PrintVaultChecked);
}

void PrintDrafts(const Console& console, const app::ListDrafts::Reply& reply) {
  if (reply.drafts.empty()) console.Line("you have no drafts");
  for (const app::ListDrafts::Draft& one : reply.drafts) {
    const Json call = one.request ? ParseJson(one.text) : Json();
    const std::string by = TextField(call, "returned_by");
    const std::string text =
        by.empty() ? one.text : fmt::format("returned by {}: {}", by, TextField(call, "returned_because"));
    console.Line(fmt::format("{}  {}  {}", one.form, one.time, text));
  }
}

void AddDrafts(CLI::App& records, Context& context) {
  AddOperation<app::ListDrafts>(records, context, "drafts", "List your unfinished forms", PrintDrafts);
  const auto print = [](const Console& console, const app::Done&) { console.Good("done"); };
  auto& save = AddOperation<app::SaveDraft>(records, context, "save-draft",
                                            "Keep an unfinished form for seven days, or discard it", print);
  save.command->add_option("FORM", save.request.form, "Any name for it")->required();
  save.command->add_option("--text", save.request.text, "What to keep; without this, the draft is discarded");
  save.command->add_option_function<uint64_t>(
      "--attestation",
      [&save](uint64_t number) { save.request.attestation = app::AttestationNumber(number); },
      "The record that it is about, whose erasure removes it");
}

struct MendOptions {
  std::string file, mapping;
  std::string cells;
  std::string out;
  std::string changes;
};

absl::StatusOr<office::MendedCells> ReadMendedCells(const std::string& file) {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxCellsBytes));
  absl::Status wrong = absl::InvalidArgumentError(
      file + R"(: write new texts by line and by column from 0, such as {"17": {"3": "28.02.2024"}})");
  const Json lines = ParseJson(text);
  if (!lines.is_object()) return wrong;
  office::MendedCells cells;
  for (const auto& [line_name, texts] : lines.items()) {
    uint64_t line = 0, column = 0;
    if (!absl::SimpleAtoi(line_name, &line) || !texts.is_object()) return wrong;
    auto& row = cells[line];
    for (const auto& [column_name, cell] : texts.items()) {
      if (!absl::SimpleAtoi(column_name, &column) || !cell.is_string()) return wrong;
      row[column] = cell.get<std::string>();
    }
  }
  return cells;
}

absl::StatusOr<ExitCode> RunMend(const Console& console, const MendOptions& o) {
  for (const std::string& written : {o.out, o.changes}) {
    if (std::error_code error; std::filesystem::equivalent(written, o.file, error))
      return absl::InvalidArgumentError("the table itself is not changed: name another file to write");
  }
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(o.mapping, office::kMaxMappingBytes));
  ASSIGN_OR_RETURN(const office::Mapping mapping, office::ParseMapping(text, o.mapping));
  ASSIGN_OR_RETURN(const office::MendedCells cells, ReadMendedCells(o.cells));
  ASSIGN_OR_RETURN(const office::MendedTable mended, office::MendTable(o.file, mapping, cells));
  if (!o.out.empty()) RETURN_IF_ERROR(files::WriteFileAtomically(o.out, mended.copy, 0600));
  if (!o.changes.empty()) RETURN_IF_ERROR(files::WriteFileAtomically(o.changes, mended.changes, 0600));
  Json rows = Json::object();
  for (const auto& [line, fields] : mended.rows) rows[std::to_string(line)] = fields;
  console.Good(o.out.empty() ? "the table has these cells" : "the corrected copy is in " + o.out);
  console.Object({{"ok", true}, {"columns", mended.columns}, {"rows", rows}});
  return kOk;
}

void AddMend(CLI::App& records, Context& context) {
  auto o = std::make_shared<MendOptions>();
  CLI::App* command = records.add_subcommand("mend", "Copy a table with some cells corrected");
  command->add_option("FILE", o->file, "CSV or xlsx file; it is not changed")->required();
  command->add_option("--mapping", o->mapping, "Its mapping file")->required();
  command->add_option("--cells", o->cells, R"(JSON file: {"LINE": {"COLUMN FROM 0": "TEXT"}})")->required();
  command->add_option("--out", o->out, "File for the corrected copy (CSV)");
  command->add_option("--changes", o->changes, "File for the list of corrections (CSV)");
  OnRun(command, context, [=](const Console& console) { return RunMend(console, *o); });
}

}  // namespace

void AddWaiting(CLI::App& records, Context& context) {
  auto o = std::make_shared<WaitingOptions>();
  CLI::App* command = records.add_subcommand(
      "waiting", "List refused rows, possible duplicates, unprinted certificates and the last backup");
  command->add_option("--dismiss", o->dismiss, "Take an item off the list, such as refused-3");
  command->add_flag("--yes", o->yes, "Do not ask before a lost batch is dismissed or revoked");
  command->add_flag("--revoke-lost", o->revoke_lost,
                    "After a restore, revoke the attestations that the vault lacks");
  command->add_flag("--send", o->send, "First send again what the ledger has not confirmed");
  auto* out = command->add_option("--out", o->out, "File for the refused rows (CSV) or record (JSON)");
  auto* refused = command->add_option("--refused", o->refused, "Write what was refused, such as 3");
  refused->check(CLI::PositiveNumber)->needs(out);
  out->needs(refused);
  command->add_option("--mapping-out", o->mapping_out, "File for the rows' mapping")->needs(refused);
  AddOfficeOptions(*command, o->office);
  OnRun(command, context, [=](const Console& console) { return RunWaiting(console, *o); });
  AddMend(records, context);
  AddDrafts(records, context);
  AddCases(records, context);
  AddOperation<app::ListRevived>(records, context, "revived",
                                 "List records that earlier releases may have made valid again",
                                 PrintRevived);
}

}  // namespace symbolon::cli
