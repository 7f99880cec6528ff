#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <span>

#include "app/verifying/lookups.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/propose.h"
#include "files/atomic_file.h"
#include "office/travellers/list_report.h"

namespace symbolon::cli {
namespace {

struct TravellersArguments {
  OfficeOptions office;
  app::CheckTravellers request;
  std::string report;
};

void PrintListRemarks(const Console& console, std::span<const office::ListRemark> remarks) {
  for (const office::ListRemark& remark : remarks) {
    const bool is_about_day = remark.code.starts_with("arrival_");
    console.Doubtful(remark.sentence + (is_about_day ? " To name the day yourself, add --on." : ""));
  }
}

void PrintListed(const Console& console, const TravellersArguments& o, const office::TravellerList& list) {
  console.Line(fmt::format("Travellers: {}, of whom crew: {}. {}", list.travellers.size(),
                           std::ranges::count_if(list.travellers, &office::Traveller::crew),
                           fmt::join(list.journeys.empty() ? list.sources : list.journeys, "; ")));
  for (const office::ColumnsOfDocument& columns : list.columns)
    console.Line("  " + office::ColumnsSentence(list, columns));
  PrintListRemarks(console, list.remarks);
  for (const office::Question& question : list.questions) {
    const auto answers_it = [&](const std::string& one) { return one.starts_with(question.id + "="); };
    if (std::ranges::any_of(o.request.answer, answers_it)) continue;
    for (const std::string& line : QuestionLines(console, question)) console.Note(line);
    if (question.kind == office::Question::Kind::kColumn && question.text == "state")
      console.Note(
          fmt::format("    --answer '{}=CODE'   with the code of the one state, such as VNM", question.id));
  }
}

void PrintListPlan(const Console& console, const office::ListPlan& plan, const std::string& purpose) {
  console.Line(fmt::format("Different passports with a number and an issuing state: {}", plan.passports));
  for (const passports::Queries& one : plan.queries) {
    if (one.at_most == 0) {
      console.Doubtful(
          fmt::format("{}: permits you no look-up for the purpose {}. Passports that stay unchecked: {}",
                      one.office, purpose, one.passports));
      continue;
    }
    const std::string needs =
        fmt::format("{}: up to {} of your {} queries a day", one.office, one.at_most, one.per_day);
    one.at_most > one.per_day ? console.Doubtful(needs + ". The last passports stay unchecked")
                              : console.Line("  " + needs);
  }
  if (plan.queries.empty()) console.Line("  No office can be asked about these travellers.");
  if (plan.at_most() > 0)
    console.Line("  What your agency has already used today is not known here, and counts too.");
}

std::string ResultInWords(office::TravellerResult result) {
  if (result == office::TravellerResult::kNoEvisa) return "no eVisa found";
  std::string name(office::TravellerResultName(result));
  std::ranges::replace(name, '_', ' ');
  return name;
}

void PrintListOutcome(const Console& console, const office::TravellerList& list,
                      const std::vector<office::CheckedTraveller>& checked) {
  std::vector<std::string> counts;
  for (const office::TravellerResult result : office::kTravellerResults) {
    if (const auto count = std::ranges::count(checked, result, &office::CheckedTraveller::result); count > 0)
      counts.push_back(fmt::format("{}: {}", ResultInWords(result), count));
  }
  const auto with_counts = [&](std::string_view headline) {
    return fmt::format("{} ({})", headline, fmt::join(counts, ", "));
  };
  switch (office::OutcomeOfList(list, checked)) {
    case office::ListOutcome::kStop:
      return console.Bad(with_counts(fmt::format(
          "Travellers to stop: {} of {}",
          std::ranges::count_if(checked, &office::CheckedTraveller::has_problem), checked.size())));
    case office::ListOutcome::kIncomplete:
      return console.Doubtful(with_counts("Not everybody is confirmed"));
    case office::ListOutcome::kNumbersMatch:
      return console.Line(with_counts("All passport numbers match"));
  }
}

// The first line has the result, the name and the reason. Each further passport, and the eVisa, has a line below it.
void PrintTraveller(const Console& console, const office::TravellerList& list,
                    const office::CheckedTraveller& one, size_t result_width) {
  const office::Traveller& traveller = list.travellers[one.index];
  const auto number_of = [](const office::CheckedDocument& checked) {
    const office::ListedDocument& listed = checked.document;
    return fmt::format("{:<3} {:<10}", listed.state.empty() ? listed.written_state : listed.state,
                       listed.written_number);
  };
  const auto print_below = [&](const std::string& text) {
    console.Line(fmt::format("  {:<{}}  {}", "", result_width, text));
  };
  const office::CheckedDocument& first = one.documents[0];
  const bool is_plain = one.result == office::TravellerResult::kNumberMatches &&
                        !first.document.state_assumed && first.doubt.empty() &&
                        !first.finding.is_kind_unknown();
  const std::string of_visa =
      one.visa ? fmt::format("Arrival on {}: {}", one.visa_day, SentenceOf(*one.visa)) : "";
  const std::string reason = one.is_decided_by_visa ? of_visa : office::DocumentSentence(first);
  const std::string line = fmt::format("{:<{}}  {}  {}{} ({}){}", ResultInWords(one.result), result_width,
                                       number_of(first), traveller.name, traveller.crew ? ", crew" : "",
                                       office::PlaceOnList(list, traveller), is_plain ? "" : ". " + reason);
  if (one.result == office::TravellerResult::kNotValid) {
    console.Bad(line);
  } else {
    is_plain ? console.Line("  " + line) : console.Doubtful(line);
  }
  for (const office::CheckedDocument& document :
       std::span(one.documents).subspan(one.is_decided_by_visa ? 0 : 1))
    print_below(fmt::format("{}  {}", number_of(document), office::DocumentSentence(document)));
  if (one.visa && !one.is_decided_by_visa) print_below(of_visa);
}

void PrintListReport(const Console& console, const app::CheckTravellers::Reply& reply) {
  const std::vector<office::CheckedTraveller>& checked = *reply.checked;
  PrintListOutcome(console, reply.list, checked);
  console.Line("");
  size_t result_width = 0;
  for (const office::CheckedTraveller& one : checked)
    result_width = std::max(result_width, ResultInWords(one.result).size());
  for (const office::CheckedTraveller& one : checked) PrintTraveller(console, reply.list, one, result_width);
  console.Line("");
  if (const std::string age = office::ListAgeSentence(checked); !age.empty()) console.Line(age);
  console.Line(office::kWhatAMatchProves);
  if (!reply.visa_for.empty())
    console.Line(fmt::format("The eVisas are those for {} on {}. This decides no boarding.", reply.visa_for,
                             fmt::join(reply.arrivals(), ", ")));
}

// Before the budget is spent, so that no answer is lost for want of a place.
absl::StatusOr<files::GrowingFile> BeginListReport(const TravellersArguments& o) {
  std::error_code error;
  const auto is_it = [&](const std::string& file) {
    return std::filesystem::equivalent(file, o.report, error);
  };
  if (std::ranges::any_of(o.request.words, is_it) || std::filesystem::is_directory(o.report, error))
    return absl::InvalidArgumentError(o.report + ": name another file for the report");
  return files::GrowingFile::Create(o.report, 0600);
}

absl::StatusOr<ExitCode> CheckListed(const Console& console, TravellersArguments o) {
  // Whoever is asked to confirm must first see what was read and what it costs. With --yes, that follows the report.
  const bool are_notes_last = o.request.yes;
  size_t printed_remarks = 0;
  o.request.read = [&] {
    absl::StatusOr<office::TravellerList> list = o.request.ReadList();
    if (!list.ok() || (are_notes_last && !list->HasOpenQuestions())) return list;
    PrintListed(console, o, *list);
    printed_remarks = list->remarks.size();
    return list;
  };
  std::optional<files::GrowingFile> report;
  o.request.or_offline = !o.office.post.trust_file.empty();
  o.request.on_plan = [&](const office::ListPlan& plan) -> absl::Status {
    if (!are_notes_last) PrintListPlan(console, plan, o.request.purpose);
    if (o.report.empty()) return absl::OkStatus();
    ASSIGN_OR_RETURN(files::GrowingFile begun, BeginListReport(o));
    report.emplace(std::move(begun));
    return absl::OkStatus();
  };
  ASSIGN_OR_RETURN(const auto reply, Session(console, o.office).Call(o.request));
  if (reply.checked && !are_notes_last) console.Line("");
  if (reply.checked) PrintListReport(console, reply);
  if (reply.plan && are_notes_last) {
    PrintListed(console, o, reply.list);
    PrintListPlan(console, *reply.plan, o.request.purpose);
  } else {
    PrintListRemarks(console, std::span(reply.list.remarks).subspan(printed_remarks));
  }
  console.Object(reply.json());
  if (!reply.plan)
    console.Note("nobody was asked: run the command again with one --answer for each question");
  if (report && reply.checked) {
    RETURN_IF_ERROR(report->Append(office::ListReportCsv(reply.list, *reply.checked)));
    RETURN_IF_ERROR(report->Finish());
  }
  return reply.exit_code();
}

}  // namespace

void AddTravellers(CLI::App& app, Context& context) {
  auto o = std::make_shared<TravellersArguments>();
  CLI::App* command = app.add_subcommand("travellers", "Check the passports of a passenger or crew list");
  command
      ->add_option("LIST", o->request.words,
                   "UN/EDIFACT PAXLST or PNRGOV, CSV or xlsx; several files make one list")
      ->required();
  AddVerifierOptions(*command, o->office);
  auto* count = command->add_flag("--count", o->request.count,
                                  "Only read the list, and count the queries that it needs");
  command->add_flag("--yes", o->request.yes, "Use the queries without asking")->excludes(count);
  command->add_option("--report", o->report, "CSV file for the report")->excludes(count);
  command
      ->add_option("--purpose", o->request.purpose, "Purpose of the queries, as the issuers' quotas name it")
      ->capture_default_str();
  command->add_option("--answer", o->request.answer, "QUESTION=ANSWER: settle what the list leaves open")
      ->allow_extra_args(false);
  command->add_option("--visa-for", o->request.visa_for, "Also check the eVisas for this state, such as THA");
  command->add_option("--on", o->request.on,
                      "Day of arrival as YYYY-MM-DD (default: the list's, or else today)");
  command->add_flag("--incomplete", o->request.incomplete,
                    "Check a PAXLST although some of its parts are missing");
  command->add_flag("--linearizable", o->request.linearizable,
                    "Linearizable read: include every change acknowledged so far");
  command->add_option(
      "--or-offline", o->office.post.trust_file,
      "Trust bundle with which the list is still read when no node answers; nobody is checked then");
  OnRun(command, context, [o](const Console& console) { return CheckListed(console, *o); });
}

}  // namespace symbolon::cli
