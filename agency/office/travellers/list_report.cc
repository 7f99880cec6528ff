#include "office/travellers/list_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "client/files.h"
#include "office/publish/propose.h"
#include "tables/table/spreadsheet_text.h"

namespace symbolon::office {
namespace {

std::string ReasonOnList(const CheckedDocument& checked) {
  static const std::map<std::string_view, std::string_view> sentences = {
      {"revoked", "The issuer has revoked the passport with this number."},
      {"suspended", "The issuer has suspended the passport with this number."},
      {"not_registered",
       "The issuer has registered no passport with this number. That does not show a forgery."},
      {"expired", "The number matches."},
      {"number_only",
       "A valid record has this number. The name, the expiry and the holder were not checked."},
      {"no_member", "The issuing state is no member."},
      {"no_document", "The list names no document."},
      {"no_passport", "The list names a document that is no passport."},
      {"bad_number", "The number on the list cannot be read as one passport number."},
      {"no_state", "The list names no issuing state."},
      {"unclear_state",
       "The issuing state in this row may be that of another document. Answer the list's question."},
      {"unclear_expiry",
       "The number matches, but the list does not show whether the passport has expired. Answer its "
       "question."},
      {"unknown_state", "The issuing state on the list is not known."},
      {"bad_row", "The row has more cells than the header, or is damaged."}};
  if (checked.finding.contrary) return fmt::format("Two offices disagree: {}.", checked.finding.detail);
  if (checked.finding.why == passports::Why::kStatusInDoubt ||
      checked.finding.why == passports::Why::kNotSearchable)
    return fmt::format("The office was asked: {}.", checked.finding.detail);
  if (checked.answer == ListAnswer::kNotValid &&
      (checked.finding.is_kind_unknown() || !checked.doubt.empty()))
    return fmt::format("The issuer has {} a document with this number.", checked.reason);
  const auto found = sentences.find(checked.reason);
  return found != sentences.end() ? std::string(found->second)
                                  : fmt::format("The office could not be asked: {}.", checked.finding.detail);
}

const std::string& StateOnList(const ListedDocument& document) {
  return document.state.empty() ? document.written_state : document.state;
}

// Returns the finding with the oldest status, or null. A revocation is final, so it counts only if there is nothing else.
const passports::Finding* OldestStatus(const std::vector<CheckedTraveller>& checked) {
  const auto order = [](const passports::Finding& of) {
    return std::pair(of.record->facts->status == ledger::Status::kRevoked, of.record->facts->head.time_ms);
  };
  const passports::Finding* oldest = nullptr;
  for (const CheckedTraveller& one : checked) {
    for (const CheckedDocument& document : one.documents) {
      const passports::Finding& found = document.finding;
      if (found.record && found.record->facts && (oldest == nullptr || order(found) < order(*oldest)))
        oldest = &found;
    }
  }
  return oldest;
}

std::string LikelyNumberOf(const CheckedDocument& checked) {
  return checked.answer == ListAnswer::kNotFound ? LikelyNumber(checked.document) : "";
}

Json ReadColumnsJson(const TravellerList& list, const ColumnsOfDocument& read) {
  constexpr std::string_view kKinds[] = {"passport", "visa", "other"};
  return {{"source", list.sources[read.source]},
          {"line", read.line},
          {"document", kKinds[static_cast<size_t>(read.kind)]},
          {"number", read.number},
          {"state", read.state},
          {"expiry", read.expiry},
          {"number_question", read.number_id},
          {"state_question", read.state_id},
          {"expiry_question", read.expiry_id},
          {"choices", read.choices}};
}

Json CheckedDocumentJson(const CheckedDocument& checked) {
  const ListedDocument& document = checked.document;
  return {{"answer", ListAnswerName(checked.answer)},
          {"reason", checked.reason},
          {"sentence", DocumentSentence(checked)},
          {"number", document.written_number},
          {"issuing_state", StateOnList(document)},
          {"state_assumed", document.state_assumed},
          {"expiry_date", document.written_expiry},
          {"expired", checked.finding.expired},
          {"shared", checked.shared},
          {"likely_number", LikelyNumberOf(checked)},
          {"kind_unknown", checked.finding.is_kind_unknown()},
          {"doubt", checked.doubt},
          {"office", checked.finding.office},
          {"other_purposes", checked.finding.other_purposes}};
}

// Counts the listed documents that were not checked, by kind.
Json UncheckedJson(const TravellerList& list, const std::vector<CheckedTraveller>& checked) {
  size_t passports = 0, all_visas = 0, others = 0;
  for (const CheckedTraveller& one : checked) {
    const std::vector<ListedDocument>& listed = list.travellers[one.index].documents;
    passports += std::ranges::count_if(one.documents, [](const CheckedDocument& line) {
      return line.answer == ListAnswer::kNotChecked &&
             line.document.kind == ListedDocument::Kind::kPassport && line.reason != "no_document" &&
             line.reason != "bad_row";
    });
    const size_t visas = list.travellers[one.index].visas_of_booking +
                         std::ranges::count(listed, ListedDocument::Kind::kVisa, &ListedDocument::kind);
    // A further visa may be for another state.
    all_visas += visas - (visas > 0 && one.visa && one.visa->answer != visas::kNotChecked ? 1 : 0);
    others += std::ranges::count(listed, ListedDocument::Kind::kOther, &ListedDocument::kind);
  }
  return {{"passports", passports}, {"visas", all_visas}, {"others", others}};
}

}  // namespace

std::string_view ListAnswerName(ListAnswer answer) {
  constexpr std::string_view kNames[] = {"not_valid", "not_found", "expired", "not_checked",
                                         "number_matches"};
  return kNames[static_cast<size_t>(answer)];
}

std::string_view TravellerResultName(TravellerResult result) {
  constexpr std::string_view kNames[] = {"not_valid", "not_found", "expired",     "visa_not_confirmed",
                                         "conflict",  "no_evisa",  "not_checked", "number_matches"};
  static_assert(std::size(kNames) == std::size(kTravellerResults));
  return kNames[static_cast<size_t>(result)];
}

std::string DocumentSentence(const CheckedDocument& checked) {
  std::string sentence = ReasonOnList(checked);
  if (checked.finding.is_kind_unknown()) sentence += fmt::format(" {}", passports::kKindUnknown);
  if (const std::string likely = LikelyNumberOf(checked); !likely.empty())
    sentence += fmt::format(" It may be {}, {}: compare it with the passport.", likely,
                            likely.size() > checked.document.number.size()
                                ? "if a spreadsheet has dropped its leading zeros"
                                : "if letters were typed for digits");
  if (checked.doubt == "state" || checked.doubt == "number") {
    sentence += fmt::format(" The list can also be read with another {}: compare it with the passport.",
                            checked.doubt == "state" ? "issuing state" : "number");
  } else if (checked.doubt == "expiry") {
    sentence += " The list's expiry date may be another document's: compare it with the passport.";
  } else if (!checked.doubt.empty()) {
    sentence += fmt::format(
        " That record is a {}, and the list does not say which kind of document it means.", checked.doubt);
  }
  if (checked.finding.expired) sentence += " By the list, the passport has expired.";
  if (checked.shared) sentence += " The list has this passport under another name, too.";
  if (checked.document.state_assumed && !checked.document.state.empty())
    sentence += " The issuing state is assumed.";
  return sentence;
}

std::string PlaceOnList(const TravellerList& list, const Traveller& traveller) {
  return fmt::format("{}line {}", list.sources.size() > 1 ? list.sources[traveller.source] + ", " : "",
                     traveller.line);
}

std::string ColumnsSentence(const TravellerList& list, const ColumnsOfDocument& columns) {
  const auto shown = [](const std::string& name) {
    return name.empty() ? "no column" : fmt::format("\"{}\"", name);
  };
  const std::string place = PlaceOnList(list, {.source = columns.source, .line = columns.line});
  if (columns.kind != ListedDocument::Kind::kPassport)
    return fmt::format("Not checked ({}): {}", place, shown(columns.number));
  return fmt::format("Passports ({}): number from {}, issuing state from {}, expiry from {}", place,
                     shown(columns.number), shown(columns.state), shown(columns.expiry));
}

size_t CountVisas(const std::vector<CheckedTraveller>& checked, std::string_view answer) {
  return std::ranges::count_if(
      checked, [&](const CheckedTraveller& one) { return one.visa && one.visa->answer == answer; });
}

std::string ListAgeSentence(const std::vector<CheckedTraveller>& checked) {
  const passports::Finding* const oldest = OldestStatus(checked);
  if (oldest == nullptr) return "";
  const identity::PresentationFacts& facts = *oldest->record->facts;
  return fmt::format("Revocations are known until {}, {} before this check.{}", TimeText(facts.head.time_ms),
                     AgeText(facts.age_ms),
                     oldest->is_offline ? " No node with a current status has answered." : "");
}

Json ListJson(const TravellerList& list, const ListPlan* plan) {
  Json remarks = Json::array(), questions = Json::array(), budget = Json::array(), columns = Json::array();
  for (const ColumnsOfDocument& read : list.columns) columns.push_back(ReadColumnsJson(list, read));
  for (const ListRemark& remark : list.remarks)
    remarks.push_back({{"code", remark.code}, {"sentence", remark.sentence}, {"numbers", remark.numbers}});
  for (const Question& question : list.questions) questions.push_back(ToJson(question));
  Json json = {{"ok", plan != nullptr},
               {"travellers", list.travellers.size()},
               {"crew", std::ranges::count_if(list.travellers, &Traveller::crew)},
               {"sources", list.sources},
               {"journeys", list.journeys},
               {"remarks", remarks},
               {"columns", columns},
               {"questions", questions}};
  if (plan == nullptr) return json;
  for (const passports::Queries& queries : plan->queries) {
    budget.push_back({{"office", queries.office},
                      {"passports", queries.passports},
                      {"queries", queries.at_most},
                      {"per_day", queries.per_day}});
  }
  json["passports"] = plan->passports;
  json["budget"] = budget;
  return json;
}

Json ListReportJson(const TravellerList& list, const std::vector<CheckedTraveller>& checked) {
  constexpr std::string_view kOutcomes[] = {"stop", "incomplete", "numbers_match"};
  Json results = Json::object(), answers = Json::object(), people = Json::array();
  for (const TravellerResult result : kTravellerResults)
    results[std::string(TravellerResultName(result))] =
        std::ranges::count(checked, result, &CheckedTraveller::result);
  for (const ListAnswer answer : kListAnswers)
    answers[std::string(ListAnswerName(answer))] =
        std::ranges::count(checked, answer, &CheckedTraveller::answer);
  for (const CheckedTraveller& one : checked) {
    const Traveller& traveller = list.travellers[one.index];
    Json documents = Json::array();
    for (const CheckedDocument& document : one.documents) documents.push_back(CheckedDocumentJson(document));
    people.push_back({{"result", TravellerResultName(one.result)},
                      {"decided_by", one.is_decided_by_visa ? "visa" : "passport"},
                      {"answer", ListAnswerName(one.answer)},
                      {"problem", one.has_problem()},
                      {"name", traveller.name},
                      {"birth_date", traveller.birth_date},
                      {"nationality", traveller.nationality},
                      {"crew", traveller.crew},
                      {"source", list.sources[traveller.source]},
                      {"line", traveller.line},
                      {"documents", std::move(documents)}});
    if (one.visa)
      people.back()["visa"] = {{"answer", one.visa->answer},
                               {"reason", one.visa->reason},
                               {"sentence", SentenceOf(*one.visa)},
                               {"unreadable", one.visa->unreadable},
                               {"on", one.visa_day}};
    if (one.visa && one.visa->category) people.back()["visa"]["category"] = *one.visa->category;
  }
  Json report = {{"outcome", kOutcomes[static_cast<size_t>(OutcomeOfList(list, checked))]},
                 {"results", results},
                 {"answers", answers},
                 {"unchecked", UncheckedJson(list, checked)},
                 {"problems", std::ranges::count_if(checked, &CheckedTraveller::has_problem)},
                 {"match_proves", kWhatAMatchProves},
                 {"people", std::move(people)}};
  if (const passports::Finding* const oldest = OldestStatus(checked)) {
    report["as_of"] = TimeText(oldest->record->facts->head.time_ms);
    report["status_age_seconds"] = oldest->record->facts->age_ms / 1000;
    report["offline"] = oldest->is_offline;
  }
  return report;
}

std::string ListReportCsv(const TravellerList& list, const std::vector<CheckedTraveller>& checked) {
  std::vector<std::string> cells = {
      "answer",        "reason",          "explanation", "name",   "birth_date", "nationality", "crew",
      "issuing_state", "passport_number", "expiry_date", "office", "source",     "line"};
  const bool has_visas =
      std::ranges::any_of(checked, [](const CheckedTraveller& one) { return one.visa.has_value(); });
  if (has_visas) cells.insert(cells.end(), {"visa", "visa_explanation", "visa_day"});
  cells.emplace_back("result");
  // Without the byte order mark, Excel takes the text for a code page.
  std::string csv = "\xEF\xBB\xBF" + SpreadsheetLine(cells, ',');
  for (const CheckedTraveller& one : checked) {
    const Traveller& traveller = list.travellers[one.index];
    for (const CheckedDocument& document : one.documents) {
      std::vector<std::string> row = {std::string(ListAnswerName(document.answer)),
                                      std::string(document.reason),
                                      DocumentSentence(document),
                                      traveller.name,
                                      traveller.birth_date,
                                      traveller.nationality,
                                      traveller.crew ? "yes" : "no",
                                      StateOnList(document.document),
                                      document.document.written_number,
                                      document.document.written_expiry,
                                      document.finding.office,
                                      list.sources[traveller.source],
                                      std::to_string(traveller.line)};
      if (one.visa) row.insert(row.end(), {one.visa->answer, SentenceOf(*one.visa), one.visa_day});
      row.resize(cells.size());
      row.back() = TravellerResultName(one.result);
      csv += SpreadsheetLine(row, ',');
    }
  }
  for (const ListRemark& remark : list.remarks) {
    std::vector<std::string> row = {"remark", remark.code, remark.sentence};
    row.resize(cells.size());
    csv += SpreadsheetLine(row, ',');
  }
  return csv;
}

}  // namespace symbolon::office
