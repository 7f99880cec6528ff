#include "tables/travellers/read_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <set>
#include <span>
#include <tuple>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "tables/spoilt_cell.h"
#include "tables/table/table.h"
#include "tables/text/cell_guess.h"
#include "tables/travellers/edifact.h"
#include "tables/travellers/issuing_states.h"
#include "tables/travellers/list_tables.h"
#include "tables/travellers/list_text.h"
#include "tables/travellers/paxlst.h"
#include "tables/travellers/traveller_table.h"

namespace symbolon::office {
namespace {

constexpr size_t kListStartBytes = 8192;

bool HasUnreadHeading(const ListTable& table) {
  for (size_t i = 0; i < table.names.size(); ++i) {
    const Heading heading = table.headings[i];
    const bool is_unclear =
        heading == Heading::kNone || heading == Heading::kPerhapsNumber || heading == Heading::kPerhapsState;
    if (is_unclear && IsUnreadHeading(table.names[i])) return true;
  }
  return false;
}

absl::Status ReadListFile(const ListFile& file, const Answers& answers, PaxlstReader& paxlst,
                          std::vector<ListTable>& tables, TravellerList& list) {
  if (IsBinaryFile(file.bytes)) return FindListTables(file, tables, list);
  ASSIGN_OR_RETURN(const std::string text, DecodeListFile(file, answers, list));
  if (IsEdifact(text)) {
    list.sources.push_back(file.name);
    return paxlst.Read(text);
  }
  const size_t earlier = tables.size();
  absl::Status found = FindListTables({file.name, text}, tables, list);
  // Only headings that cannot be read make the list wait for its encoding.
  const bool lacks_headings = found.ok()
                                  ? std::ranges::any_of(std::span(tables).subspan(earlier), HasUnreadHeading)
                                  : ReasonOf(found) == kNoTravellerList;
  const auto encoding = std::ranges::find(list.questions, Question::Kind::kEncoding, &Question::kind);
  // A wrong answer would otherwise look like a wrong file.
  if (!found.ok() && lacks_headings && answers.contains("encoding"))
    return ListRefused(kNoTravellerList, fmt::format("{}. It was read as {}: check the answer \"encoding\"",
                                                     std::string(found.message()), answers.at("encoding")));
  if (!lacks_headings || encoding == list.questions.end() || answers.contains("encoding")) return found;
  if (!found.ok() && !IsTravellerList(file.bytes))
    return ListRefused(
        kNoTravellerList,
        fmt::format("{}. If it is such a list in another encoding than UTF-8, name that, as in "
                    "the answer encoding={}",
                    std::string(found.message()), encoding->choices.front().answer));
  if (!found.ok()) list.sources.push_back(file.name);
  encoding->open = true;
  return absl::OkStatus();
}

void RemarkOnDates(TravellerList& list) {
  uint64_t unread = 0;
  for (const Traveller& traveller : list.travellers) {
    unread += std::ranges::count_if(traveller.documents, [](const ListedDocument& one) {
      const bool is_given =
          WhySpoilt(one.written_expiry, CellKind::kText, CellContent::kDate) || !IsNone(one.written_expiry);
      return one.kind == ListedDocument::Kind::kPassport && one.expiry.empty() && is_given;
    });
  }
  if (unread > 0)
    list.remarks.push_back({"dates",
                            fmt::format("Expiry dates that cannot be read, and are not checked: {}.", unread),
                            {unread}});
}

// As when a file is given twice. They stay on the list, because twins without papers may look the same.
void RemarkOnRepeats(TravellerList& list) {
  std::set<std::tuple<std::string, std::string, std::string>> different;
  for (const Traveller& traveller : list.travellers) {
    different.emplace(traveller.name, traveller.birth_date,
                      traveller.documents.empty() ? "" : traveller.documents[0].written_number);
  }
  const uint64_t repeats = list.travellers.size() - different.size();
  if (repeats > 0)
    list.remarks.push_back(
        {"repeated", fmt::format("Travellers who repeat an earlier one: {}.", repeats), {repeats}});
}

void RemarkOnOtherDocuments(TravellerList& list) {
  std::map<ListedDocument::Kind, uint64_t> counts;
  for (const Traveller& traveller : list.travellers) {
    for (const ListedDocument& document : traveller.documents) ++counts[document.kind];
    counts[ListedDocument::Kind::kVisa] += traveller.visas_of_booking;
  }
  if (const uint64_t count = counts[ListedDocument::Kind::kVisa])
    list.remarks.push_back({"visas", fmt::format("Visas that are not checked: {}.", count), {count}});
  if (const uint64_t count = counts[ListedDocument::Kind::kOther])
    list.remarks.push_back(
        {"other_documents",
         fmt::format("Seamen's books, identity cards and other documents that are not checked: {}.", count),
         {count}});
}

// A job may give the same answers with every list. So one that has nothing to apply to gets only a remark.
void RemarkOnUnusedAnswers(const Answers& answers, TravellerList& list) {
  for (const auto& answer : answers) {
    const std::string& id = answer.first;
    const auto takes_it = [&](const ColumnsOfDocument& one) {
      return id == one.number_id || id == one.state_id || id == one.expiry_id;
    };
    if (id == "encoding" || id == "nationality" ||
        std::ranges::count(list.questions, id, &Question::id) > 0 ||
        std::ranges::any_of(list.columns, takes_it))
      continue;
    if (!list.HasOpenQuestions())
      list.remarks.push_back(
          {"unused_answer",
           fmt::format("This list has no question \"{}\", so its answer is not used.", ListedText(id))});
  }
}

}  // namespace

absl::StatusOr<TravellerList> ReadTravellerList(const std::vector<ListFile>& files,
                                                const ListOptions& options) {
  size_t bytes = 0;
  for (const ListFile& file : files) bytes += file.bytes.size();
  if (bytes > kMaxListBytes)
    return ListRefused(kListTooLarge,
                       fmt::format("the list is larger than {} MiB: divide it", kMaxListBytes >> 20));
  TravellerList list;
  int year = 0;
  std::from_chars(options.today.data(), options.today.data() + options.today.size(), year);
  PaxlstReader paxlst(list, year);
  std::vector<ListTable> tables;
  for (const ListFile& file : files)
    RETURN_IF_ERROR(Annotate(ReadListFile(file, options.answers, paxlst, tables, list), file.name));
  if (list.HasOpenQuestions()) return list;
  RETURN_IF_ERROR(paxlst.Finish(options.accept_incomplete));
  RETURN_IF_ERROR(ReadTravellerTables(tables, options, list));
  if (!tables.empty()) std::ranges::stable_sort(list.travellers, {}, &Traveller::source);
  if (list.travellers.empty() && !list.HasOpenQuestions())
    return ListRefused(kListEmpty, "the list names no traveller");
  RETURN_IF_ERROR(SettleIssuingStates(options.answers, list));
  RemarkOnDates(list);
  RemarkOnRepeats(list);
  RemarkOnOtherDocuments(list);
  RemarkOnUnusedAnswers(options.answers, list);
  return list;
}

bool IsTravellerList(ByteView bytes) {
  if (IsBinaryFile(bytes)) return IsTravellerTable(bytes);
  const std::string text = RoughText(bytes.substr(0, kListStartBytes));
  return IsEdifact(text) || IsTravellerTable(text) || MayBeTravellerTable(text);
}

}  // namespace symbolon::office
