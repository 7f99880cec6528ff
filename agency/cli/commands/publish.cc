#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <utility>

#include "app/publishing/tables.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "cli/doubts.h"
#include "cli/office.h"
#include "cli/propose.h"
#include "office/model/case.h"
#include "office/model/held_record.h"
#include "office/rules/admit.h"

namespace symbolon::cli {
namespace {

struct PublishArguments {
  app::TableRequest publish;
  OfficeOptions office;
  bool check_only = false;
};

std::string Rows(uint64_t count, const char* one, const char* many) {
  return fmt::format("{} {}", count, count == 1 ? one : many);
}

// Prints "Born, in 200 rows (lines 2, 3, 5, ...):", and then what is wrong.
void PrintSums(const Console& console, const std::vector<office::ReasonSum>& sums) {
  for (const office::ReasonSum& sum : sums) {
    if (sum.rows == 0) {
      console.Line("  " + sum.sentence);
      continue;
    }
    console.Line(fmt::format("  {}{} ({} {}):", sum.column.empty() ? "" : sum.column + ", in ",
                             Rows(sum.rows, "row", "rows"), sum.rows == 1 ? "line" : "lines", sum.lines));
    console.Line("    " + sum.sentence);
  }
}

// Includes the rows that a clerk has kept refused.
uint64_t HeldRows(const app::TableReport& s) {
  uint64_t held = s.in_doubt;
  for (const office::ReasonSum& sum : s.sums) held += sum.reason == office::kNeedsDecision ? sum.rows : 0;
  return held;
}

bool IsPastLimit(const office::ReasonSum& sum) {
  return sum.reason == office::kCasePastLimit;
}

bool CanSkipBadRows(const app::TableReport& s) {
  return s.has_blocking_rows && s.rows > 0 && !s.is_stopped;
}

// Whether bad rows leave nothing to publish. A refused table may still suspend and revoke.
bool IsHopeless(const app::TableReport& s) {
  return s.has_blocking_rows && !CanSkipBadRows(s) && s.status_changes.empty();
}

// Returns a text such as "2 rows are bad and 1 row waits for a clerk".
std::string RefusedRowsText(const app::TableReport& s) {
  const uint64_t held = HeldRows(s);
  std::vector<std::string> parts;
  if (s.refused > held || held == 0) parts.push_back(Rows(s.refused - held, "row is bad", "rows are bad"));
  if (held > s.kept_refused)
    parts.push_back(Rows(held - s.kept_refused, "row waits", "rows wait") + " for a clerk");
  if (s.kept_refused > 0)
    parts.push_back(Rows(s.kept_refused, "row was", "rows were") + " refused by a clerk");
  return fmt::to_string(fmt::join(parts, " and "));
}

void PrintWarnings(const Console& console, const app::TableReport& s) {
  if (s.still_suspended > 0) {
    console.Doubtful(fmt::format("{} suspended after the correction, until the cause is lifted",
                                 Rows(s.still_suspended, "record stays", "records stay")));
  }
  if (s.kept_count > 0) {
    console.Doubtful(
        fmt::format("{} corrected here, and the file still has the old version. The correction stays. "
                    "Correct the register, too.",
                    Rows(s.kept_count, "record was", "records were")));
  }
  if (!s.twice.empty()) {
    console.Doubtful(fmt::format(
        "{} like somebody who was published before with another number. Was this person registered "
        "twice? Once published, both records are valid until you suspend or revoke one.",
        Rows(s.twice.size(), "record looks", "records look")));
    for (const std::string& text : s.twice_texts) console.Note("  " + text);
  }
  for (const office::Unsearchable& way : s.unsearchable) {
    if (way.has_key) console.Doubtful(way.Sentence());
  }
  std::vector<office::ReasonSum> doubts;
  for (const office::ReasonSum& sum : s.warnings) {
    if (IsPastLimit(sum) || sum.reason.starts_with("question_")) {
      console.Doubtful(sum.sentence);
    } else {
      doubts.push_back(sum);
    }
  }
  if (doubts.empty()) return;
  console.Doubtful("Please look at this. It is allowed, but often a mistake:");
  PrintSums(console, doubts);
}

// What will be different. Personal data: only a person may see it unasked.
void PrintCorrections(const Console& console, const app::TableReport& s) {
  for (const app::TableReport::Row& c : s.corrections) {
    console.Note(fmt::format("  line {}, {}", c.line, office::NamesAndDates(c.stored->record)));
    PrintDifferences(console, c.stored->record, c.given->record);
  }
  if (s.corrected > s.corrections.size())
    console.Note(fmt::format("  and {} more", s.corrected - s.corrections.size()));
  for (const app::TableReport::Row& one : s.status_changes)
    console.Note(
        fmt::format("  line {}, {}: {}", one.line, office::NamesAndDates(one.given->record), *one.act));
}

void PrintStatuses(const Console& console, const app::TableReport& s) {
  if (s.revoked_attested > 0)
    console.Line(fmt::format("  {} {}attested as revoked", Rows(s.revoked_attested, "row", "rows"),
                             s.checked_only ? "would be " : ""));
  if (s.left_out > s.revoked_attested)
    console.Line(fmt::format("  {} not published, because of the status or an answer",
                             Rows(s.left_out - s.revoked_attested, "row is", "rows are")));
  for (const auto& [done, count] : {std::pair("suspended", s.statuses.suspended),
                                    {"reinstated", s.statuses.reinstated},
                                    {"revoked", s.statuses.revoked}}) {
    if (count == 0) continue;
    console.Doubtful(fmt::format("{} {}{}", Rows(count, "published record", "published records"),
                                 s.checked_only ? "would be " : "", done));
  }
}

void PrintResult(const Console& console, const app::TableReport& s, bool explains_bad_rows) {
  const std::string corrected = s.corrected == 0 ? "" : fmt::format(" ({} corrected)", s.corrected);
  const std::string unchanged =
      s.unchanged == 0 ? "" : fmt::format(" {} already published.", Rows(s.unchanged, "was", "were"));
  console.Good(fmt::format("Published {}{}.{}", Rows(s.attested, "record", "records"), corrected, unchanged));
  for (const office::PublishedBatch& b : s.batches) {
    console.Line(fmt::format("  batch {:<5} entry {:<7} attestations {} to {}{}", b.sequence, b.entry_index,
                             b.first_attestation, b.first_attestation + b.count - 1,
                             b.existing ? " (was in the ledger already)" : ""));
  }
  if (s.expired > 0) {
    console.Line(fmt::format("  {} erased: the time for which they may be kept is over",
                             Rows(s.expired, "record was", "records were")));
  }
  if (s.ended > 0) {
    console.Line(
        fmt::format("  {} left out: revoked or erased before, or past the retention period. To "
                    "publish one that has ended by mistake, add --again. After a wrong table, use `symbolon "
                    "records undo` instead",
                    Rows(s.ended, "row was", "rows were")));
  }
  PrintStatuses(console, s);
  PrintWarnings(console, s);
  if (s.publication)
    console.Line(fmt::format("  if this table was wrong: symbolon records undo {}", *s.publication));
  if (s.attested > 0)
    console.Line(
        "  To print a certificate: symbolon records certificate REGISTER-NUMBER --out certificate.pdf");
  if (s.refused == 0) return;
  console.Doubtful("Left out: " + RefusedRowsText(s) + ".");
  if (explains_bad_rows) PrintSums(console, s.sums);
  const auto is_total = [](const office::ReasonSum& sum) { return sum.reason == "sum_row"; };
  if (s.refused > HeldRows(s) && !std::ranges::all_of(s.sums, is_total))
    console.Line(fmt::format("  Correct {}, and publish it with the same mapping.", s.refused_file));
}

ExitCode PrintBadTable(const Console& console, const std::string& file, const app::TableReport& s) {
  if (s.applied || s.publication)
    console.Line(fmt::format("  {} attested, {} revoked, {} suspended and {} reinstated", s.attested,
                             s.statuses.revoked, s.statuses.suspended, s.statuses.reinstated));
  PrintSums(console, s.sums);
  console.Bad(fmt::format("{}: {}; {} of this file was published", file, RefusedRowsText(s),
                          s.applied && s.rows > 0 ? "the rest"
                          : s.publication         ? "nothing else"
                                                  : "nothing"));
  if (CanSkipBadRows(s) && !s.applied) console.Line("  To publish the good rows, add --skip-bad.");
  PrintWarnings(console, s);
  return s.exit_code();
}

void PrintHeldTable(const Console& console, const std::string& file, const app::TableReport& s) {
  PrintSums(console, s.sums);
  const std::string question =
      s.past_limit_case == 0 ? "" : fmt::format(" Case {} asks about it.", s.past_limit_case);
  console.Bad(fmt::format("{} is held, and nothing of it was published.{}", file, question));
  if (s.statuses.suspended > 0)
    console.Doubtful(Rows(s.statuses.suspended, "record was", "records were") + " suspended provisionally");
}

absl::StatusOr<ExitCode> Check(const Console& console, Session& session, const PublishArguments& o,
                               const MappingDialogue& dialogue) {
  ASSIGN_OR_RETURN(const auto s, session.Call(app::CheckTable{o.publish}));
  console.Object(app::ReplyJson(s));
  PrintFirstRecord(console, s.first_records);
  dialogue.PrintReading();
  if (IsPersonThere(console)) PrintCorrections(console, s);
  if (!s.ok) return PrintBadTable(console, o.publish.file, s);
  PrintStatuses(console, s);
  PrintWarnings(console, s);
  if (s.ended > 0)
    console.Line(fmt::format("  {} revoked or erased before, or past the retention period",
                             Rows(s.ended, "row was", "rows were")));
  if (o.publish.correct)
    console.Line(fmt::format("  {} would be replaced", Rows(s.corrected, "record", "records")));
  console.Good(Rows(s.rows, "row is good", "rows are good"));
  return kOk;
}

std::string LastQuestion(const app::TableReport& s) {
  if (s.unchanged == 0) return fmt::format("Publish the {}?", Rows(s.rows, "good row", "good rows"));
  const std::string before = Rows(s.unchanged, "row is", "rows are") + " published already.";
  if (s.unchanged >= s.rows) return before + " No good row is new.";
  return fmt::format("{} Publish the {}?", before,
                     Rows(s.rows - s.unchanged, "other good row", "other good rows"));
}

// Checks the table and shows the result, until the person accepts it. A report that cannot be published is returned
// if the person changes nothing.
absl::StatusOr<app::TableReport> ReviewTable(const Console& console, Session& session,
                                             app::TableRequest& request, MappingDialogue& dialogue) {
  DoubtQuestioner questioner(console);
  for (;;) {
    ASSIGN_OR_RETURN(auto s, session.Call(app::CheckTable{request}));
    if (const auto answers = s.is_stopped ? std::vector<app::AnswerToDoubt>() : questioner.Ask(s.doubts);
        !answers.empty()) {
      request.doubts.insert(request.doubts.end(), answers.begin(), answers.end());
      continue;
    }
    PrintFirstRecord(console, s.first_records);
    dialogue.PrintReading();
    if (IsHopeless(s)) {
      PrintSums(console, s.sums);
      ASSIGN_OR_RETURN(const bool has_changed, dialogue.OfferChange());
      if (has_changed) continue;
      s.sums.clear();  // They have been shown.
      return s;
    }
    PrintStatuses(console, s);
    PrintWarnings(console, s);
    if (s.refused > 0) {
      console.Doubtful(RefusedRowsText(s) + ":");
      PrintSums(console, s.sums);
    }
    ASSIGN_OR_RETURN(const bool is_accepted, dialogue.ConfirmOrChange(LastQuestion(s)));
    if (is_accepted) return s;
  }
}

// Keeps the result from repeating what the person has read before the question.
void ForgetWhatWasShown(const app::TableReport& shown, app::TableReport& s) {
  std::erase_if(s.warnings, [&](const office::ReasonSum& sum) {
    return std::ranges::any_of(shown.warnings, [&](const office::ReasonSum& one) {
      return one.column == sum.column && one.reason == sum.reason && one.rows == sum.rows;
    });
  });
  if (shown.twice.size() == s.twice.size()) s.twice.clear();
  if (shown.kept_count == s.kept_count) s.kept_count = 0;
  if (!shown.unsearchable.empty()) s.unsearchable.clear();
}

absl::StatusOr<ExitCode> Run(const Console& console, PublishArguments o) {
  if (!o.publish.propose.empty()) {
    RETURN_IF_ERROR(ProposeMappingFile(console, o.office, o.publish));
    return kOk;
  }
  Session session(console, o.office);
  MappingDialogue dialogue(console, session, o.publish);
  const bool is_guided = o.publish.mapping.empty() && MayAskAboutMapping(console, o.publish);
  if (is_guided) RETURN_IF_ERROR(dialogue.Choose());
  o.publish.shows_checking = true;
  app::TableReport shown;
  if (is_guided && !o.check_only) {
    ASSIGN_OR_RETURN(shown, ReviewTable(console, session, o.publish, dialogue));
    if (IsHopeless(shown)) return PrintBadTable(console, o.publish.file, shown);
    o.publish.skip_bad |= CanSkipBadRows(shown);
  }
  o.publish.on_guesses = std::bind_front(&Console::Doubtful, &console);
  if (o.check_only) return Check(console, session, o, dialogue);
  DoubtQuestioner questioner(console);
  if (IsPersonThere(console) && !is_guided && !o.publish.yes)
    o.publish.answer_doubts = std::bind_front(&DoubtQuestioner::Ask, &questioner);
  if (IsPersonThere(console)) {
    o.publish.preview = [&](const app::TableReport& changes) {
      PrintCorrections(console, changes);
      if (is_guided) return;
      PrintWarnings(console, changes);
      shown.warnings = changes.warnings;
    };
  }
  ASSIGN_OR_RETURN(auto s, session.Call(app::PublishTable{o.publish}));
  console.Object(app::ReplyJson(s));
  ForgetWhatWasShown(shown, s);
  if (s.held) {
    PrintHeldTable(console, o.publish.file, s);
  } else if (s.refused > 0 && s.refused_file.empty()) {
    PrintBadTable(console, o.publish.file, s);
  } else {
    PrintResult(console, s, /*explains_bad_rows=*/shown.refused != s.refused);
    if (!o.publish.out.empty()) console.Line("  credentials in " + o.publish.out);
  }
  if (s.decisions && s.decisions->count > 0)
    console.Doubtful(s.decisions->Sentence() + ": symbolon records cases");
  return s.exit_code();
}

}  // namespace

void AddPublish(CLI::App& app, Context& context) {
  auto o = std::make_shared<PublishArguments>();
  CLI::App* publish =
      app.add_subcommand("publish", "Publish commitments to the records of a CSV or xlsx table");
  publish->add_option("FILE", o->publish.file, "CSV or xlsx file")->required();
  CLI::Option* mapping = publish->add_option("--mapping", o->publish.mapping,
                                             "Mapping file (TOML): how columns become attributes (at a "
                                             "terminal: found beside the table, or proposed)");
  publish
      ->add_option("--propose", o->publish.propose, "Write a mapping file for this table; publishes nothing")
      ->excludes(mapping);
  publish->add_option("--source", o->publish.source, "Name of the register or list, for --propose")
      ->check([](const std::string& name) { return name.empty() ? "needs a name" : ""; })
      ->excludes(mapping);
  publish->add_option("--column", o->publish.column, "COLUMN=ATTRIBUTE: map a column for --propose");
  publish->add_option("--value", o->publish.value,
                      "ATTRIBUTE:TEXT=VALUE, such as sex:Varon=M: map a value for --propose");
  publish->add_option("--answer", o->publish.answer, "QUESTION=ANSWER: answer a question of --propose")
      ->allow_extra_args(false);
  publish->add_option("--sheet", o->publish.sheet, "Sheet of the workbook, if several have records");
  publish->add_option("--keep-years", o->publish.keep_years, "Retention period in years, for --propose")
      ->check(CLI::Range(1, 200));
  publish->add_option("--type", o->publish.type, "Record type, as a check against the mapping's");
  AddOfficeOptions(*publish, o->office);
  AddReasonOptions(*publish, o->office);
  publish->add_option("--out", o->publish.out,
                      "Also write each row's credential into this folder, for its holder");
  publish->add_option("--batch-size", o->publish.batch_size, "Records per signed batch")
      ->capture_default_str()
      ->check(CLI::Range(1, 4096));
  publish->add_flag("--skip-bad", o->publish.skip_bad,
                    "Publish the valid rows; write the rejected ones to a file, with reasons");
  publish->add_option("--name", o->publish.name,
                      "What `records waiting` calls the table (default: the file's name)");
  publish->add_flag("--correct", o->publish.correct,
                    "Rows that have changed since they were published replace the old version");
  publish->add_flag("--tag-later", o->publish.tag_later,
                    "Publish without look-up tags, which is faster; `records tag` adds them");
  publish->add_flag("--again", o->publish.again,
                    "Attest also what this source has revoked, or you without a ground. What others have "
                    "ended waits for a clerk");
  publish
      ->add_option("--decide", o->publish.decide,
                   "The status of this file's rows that wait for a decision (needs_decision)")
      ->check(CLI::IsMember({"valid", "suspended", "revoked"}));
  publish->add_flag("--attest-revoked", o->publish.attest_revoked,
                    "Attest rows that arrive revoked, so that look-ups find them as revoked. Permanent; "
                    "needed once for each mapping");
  publish->add_flag("--revoke-lost", o->publish.revoke_lost,
                    "When the vault was lost, or the key stolen: list what the vault does not know, and "
                    "revoke it for ever. "
                    "Never when a second office uses the same key");
  publish->add_flag("--yes", o->publish.yes, "Do not ask (needed in scripts)");
  publish->add_flag("--check", o->check_only,
                    "Dry run: validate the file and send nothing. With --correct, show what has changed");
  OnRun(publish, context, [=](const Console& console) { return Run(console, *o); });
}

}  // namespace symbolon::cli
