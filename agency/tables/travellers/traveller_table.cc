#include "tables/travellers/traveller_table.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/status_macros.h"
#include "tables/table/describing_row.h"
#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"
#include "tables/text/sum_row.h"
#include "tables/text/vocabulary.h"
#include "tables/text/written_date.h"
#include "tables/travellers/column_choice.h"
#include "tables/travellers/expiry_column.h"
#include "tables/travellers/stated_arrival.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxSkippedLinesNamed = 10;

bool HasAnyDigit(std::string_view text) {
  return std::ranges::any_of(text, absl::ascii_isdigit);
}

// An empty row of a form has its number.
bool IsSmallNumber(const std::string& cell) {
  return cell.size() <= 5 && cell.find_first_not_of("0123456789(). ") == std::string::npos;
}

// Tells whether a text that is no date, such as "07/2033", still ends with a year that has not begun.
bool EndsInLaterYear(const std::string& text, const std::string& today) {
  constexpr size_t kDigits = 4;
  const std::string year = text.substr(text.find_last_not_of("0123456789") + 1);
  return year.size() == kDigits && year > today.substr(0, kDigits) && year < "2100";
}

// Splits "X1234567 / 21-Jun-2033". The second text is empty if no date follows the number.
std::pair<std::string, std::string> NumberAndDate(const std::string& cell) {
  constexpr char kBetween[] = " /,;()";
  const size_t end = cell.find_first_of(kBetween, cell.find_first_of("0123456789"));
  const size_t start = cell.find_first_of("0123456789", end);
  if (start == std::string::npos) return {cell, ""};
  const std::string date = cell.substr(start, cell.find_last_not_of(kBetween) + 1 - start);
  if (std::ranges::all_of(date, absl::ascii_isdigit) || !IsListedDate(date)) return {cell, ""};
  return {cell.substr(0, end), date};
}

// "Passport No. X1234567" is "Passport No. " and the number. A series, as in "AB 123456", stays with the number.
size_t StartOfNumber(const std::string& text) {
  constexpr size_t kLongestSeries = 2;
  const size_t digit = text.find_first_of("0123456789");
  size_t start = digit == std::string::npos ? 0 : text.find_last_of(" :/,.", digit) + 1;
  if (start != digit || start < 2) return start;
  const size_t before = text.find_last_of(" :/,.", start - 2) + 1;
  const std::string word = Folded(text.substr(before, start - before));
  const bool is_series = word.size() <= kLongestSeries && word != "NO" && word != "NR" && word != "ID" &&
                         word != "PP" && !word.empty();
  return is_series ? before : start;
}

// Recognises a label such as the "No." in "No. X1234567". A document's series has capital letters only.
bool IsLabelOfNumber(const std::string& before, const std::string& number) {
  constexpr std::string_view kLabels[] = {"NO", "NR", "NRO", "N", "NUM", "NUMBER", "NUMERO", "SO"};
  const bool may_be_series = absl::ascii_isdigit(number[0]) &&
                             before.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ ") == std::string::npos;
  return !may_be_series && std::ranges::count(kLabels, Folded(before)) > 0;
}

// Reads one of a traveller's documents from each row.
class DocumentCells {
 public:
  DocumentCells(const ListTable& table, const ChosenDocument& columns, const ListOptions& options)
      : table_(table), columns_(columns), options_(options) {}

  absl::Status ReadDates(TravellerList& list) {
    if (!columns_.heading.may_be_passport()) return absl::OkStatus();
    for (const size_t column :
         columns_.expiry.column ? std::vector{*columns_.expiry.column} : columns_.expiry.candidates) {
      std::set<std::string> texts;
      for (const TableRow& row : table_.rows) texts.insert(DateIn(row, column));
      dates_.try_emplace(column, table_, column, texts);
    }
    return columns_.expiry.column ? dates_.begin()->second.Ask(options_, list) : absl::OkStatus();
  }

  std::optional<ListedDocument> Read(const TableRow& row) const {
    std::string number = NumberAndDate(ListedCell(row, columns_.number)).first, kind = KindIn(row);
    const size_t start = StartOfNumber(number);
    if (table_.headings[columns_.number] == Heading::kKindAndNumber ||
        NamesPassport(Folded(number.substr(0, start)))) {
      kind = number.substr(0, start);
      number.erase(0, start);
    } else if (start > 0 && IsLabelOfNumber(number.substr(0, start), number.substr(start))) {
      number.erase(0, start);
    }
    ListedDocument document{.kind = IsNone(kind) || !columns_.heading.may_be_passport()
                                        ? columns_.usual_kind
                                        : DocumentKindOf(kind)};
    if (!SetListedNumber(number, document, row.kind(columns_.number))) return std::nullopt;
    document.may_be_other_kind = IsNone(kind) && columns_.heading.paper != DocumentHeading::kPassport;
    const std::optional<size_t> state = columns_.state.column;
    document.written_state = state ? ListedCell(row, state) : columns_.state_of_all;
    document.state_assumed = !state || table_.headings[*state] != Heading::kIssuingState;
    document.is_state_unclear = !columns_.state.candidates.empty();
    for (const auto& [column, dates] : dates_) {
      const std::set<std::string> days = dates.DaysOf(DateIn(row, column));
      if (columns_.expiry.column) {
        document.written_expiry = DateIn(row, column);
        document.expiry = days.empty() ? "" : *days.rbegin();
        const bool is_unread = days.empty() && !IsNone(document.written_expiry);
        document.is_expiry_unclear = is_unread ? !EndsInLaterYear(document.written_expiry, options_.today)
                                               : MayHaveExpired(days, options_.today);
      } else {
        document.is_expiry_unclear |= !days.empty() && *days.begin() < options_.today;
      }
    }
    return document;
  }

  // Tells whether no column is known to have the expiry, although the row has a date under an unknown heading.
  bool MayMissExpiry(const TableRow& row) const {
    return dates_.empty() && table_.With({Heading::kExpiry}).empty() &&
           std::ranges::any_of(table_.With({Heading::kNone}), [&](size_t i) {
             return IsListedDate(ListedCell(row, i)) && !MeaningOf(table_.names[i]).sure;
           });
  }

 private:
  std::string DateIn(const TableRow& row, size_t column) const {
    return column == columns_.number ? NumberAndDate(ListedCell(row, column)).second
                                     : ListedCell(row, column);
  }

  // Some forms have one column for a code, and another for the name of any other document. In doubt, it is a passport.
  std::string KindIn(const TableRow& row) const {
    std::string kind = ListedCell(row, columns_.kind.column);
    for (const size_t column : columns_.kind.candidates) {
      const std::string cell = ListedCell(row, column);
      if (!IsNone(cell) && (kind.empty() || DocumentKindOf(cell) == ListedDocument::Kind::kPassport))
        kind = cell;
    }
    if (!kind.empty() || columns_.heading.paper != DocumentHeading::kDocument) return kind;
    const auto names_card = [&](size_t i) { return NamesIdentityCard(Folded(ListedCell(row, i))); };
    return std::ranges::any_of(table_.With({Heading::kNone}), names_card) ? "I" : "";
  }

  const ListTable& table_;
  const ChosenDocument& columns_;
  const ListOptions& options_;
  std::map<size_t, ExpiryColumn> dates_;  // by column
};

// Tells the travellers of one table from the rest of the form. In doubt, a row is a traveller who is not checked.
class TravellerRows {
 public:
  TravellerRows(const ListTable& table, const ChosenColumns& columns, TravellerList& list)
      : table_(table),
        columns_(columns),
        width_(table.names.size()),
        list_(list),
        arrivals_(ArrivalColumnOf(table)),
        arrival_of_all_(ArrivalInTitle(table.title)) {}

  absl::Status Read(const ListOptions& options) {
    for (const ChosenDocument& document : columns_.documents)
      RETURN_IF_ERROR(documents_.emplace_back(table_, document, options).ReadDates(list_));
    if (columns_.second_reading)
      RETURN_IF_ERROR(second_reading_.emplace(table_, *columns_.second_reading, options).ReadDates(list_));
    for (const TableRow& row : table_.rows) RETURN_IF_ERROR(Take(row));
    if (table_.lacks_line_end && is_short_)
      return ListRefused(kListCutOff, fmt::format("the list is cut off in line {}, which lacks cells and its "
                                                  "line end. Ask the carrier to send it again",
                                                  table_.rows.back().line));
    if (skipped_.empty()) return absl::OkStatus();
    const char* const more = skipped_.size() > kMaxSkippedLinesNamed ? ", …" : "";
    skipped_.resize(std::min(skipped_.size(), kMaxSkippedLinesNamed));
    list_.remarks.push_back({"skipped",
                             fmt::format("{}: lines without a traveller: {}{}", list_.sources[table_.source],
                                         fmt::join(skipped_, ", "), more),
                             skipped_});
    return absl::OkStatus();
  }

 private:
  Traveller TravellerIn(const TableRow& row) const {
    const auto cell = [&](Heading heading) {
      const std::vector<size_t> columns = table_.With({heading});
      return columns.empty() ? "" : ListedCell(row, columns[0]);
    };
    Traveller traveller{.source = table_.source,
                        .line = row.line,
                        .birth_date = cell(Heading::kBirthDate),
                        .nationality = cell(Heading::kNationality),
                        .crew = !IsNone(cell(Heading::kRank)),
                        .arrival = ListedCell(row, arrivals_)};
    if (traveller.arrival.empty()) traveller.arrival = arrival_of_all_;
    for (const size_t i : table_.With({Heading::kFamilyName, Heading::kName, Heading::kGivenName}))
      traveller.name += " " + ListedCell(row, i);
    traveller.name =
        HasNoWord(traveller.name) && !traveller.name.contains('?') ? "" : ListedText(traveller.name);
    bool has_first = false;
    for (const DocumentCells& cells : documents_) {
      std::optional<ListedDocument> document = cells.Read(row);
      if (document && &cells == documents_.data()) has_first = true;
      // A further column may say "no" or "not needed".
      if (document && (&cells == documents_.data() || HasAnyDigit(document->written_number) ||
                       document->written_number.starts_with('#')))
        traveller.documents.push_back(*std::move(document));
    }
    if (auto second = second_reading_ ? second_reading_->Read(row) : std::nullopt;
        second && !second->number.empty())
      traveller.second_reading = {*std::move(second), columns_.is_second_evident, has_first};
    return traveller;
  }

  absl::Status Take(const TableRow& row) {
    Traveller traveller = TravellerIn(row);
    const bool has_number =
        std::ranges::any_of(traveller.documents, HasAnyDigit, &ListedDocument::written_number);
    const auto filled = std::ssize(row.fields) - std::ranges::count(row.fields, "");
    // The master's name may stand below the word "signature".
    const bool is_remark = IsOfTheForm(row, traveller) || (after_label_ && !has_number && filled <= 2);
    is_short_ = !is_remark && row.fields.size() < width_ && !were_short_;
    if (std::ranges::all_of(row.fields, IsSmallNumber)) return absl::OkStatus();
    after_label_ = is_remark;
    if (is_remark || (traveller.name.empty() && traveller.documents.empty() && !traveller.second_reading)) {
      skipped_.push_back(row.line);
      return absl::OkStatus();
    }
    if (!std::exchange(has_traveller_, true) && !documents_.empty() && documents_[0].MayMissExpiry(row))
      list_.remarks.push_back(
          {"no_expiry",
           "No column is known to have the expiry dates, so they are not checked. Name it \"Expiry date\"."});
    were_short_ |= row.fields.size() < width_;
    traveller.row_damaged = row.problem == identity::RejectCode::kBadCharacter ||
                            (row.problem && row.fields.size() > width_ && !row.fields.back().empty());
    if (traveller.row_damaged) {
      traveller.documents.clear();
      traveller.second_reading.reset();
    }
    return list_.Add(std::move(traveller));
  }

  // A traveller may be born in Port of Spain, or be called Firma. A box of the form may have an IMO number.
  bool IsOfTheForm(const TableRow& row, const Traveller& traveller) const {
    if (std::ranges::any_of(traveller.documents,
                            [](const ListedDocument& one) { return !one.number.empty(); }))
      return std::ranges::count_if(row.fields, IsFormLabel) >= 2 ||
             (traveller.name.empty() && IsSumRow(row.fields, width_));
    const auto first = std::ranges::find_if_not(row.fields, IsSmallNumber);
    const bool is_alone = std::ranges::count(row.fields, "") + 1 == std::ssize(row.fields);
    return (first != row.fields.end() && (IsFormLabel(*first) || (is_alone && IsTitleOfTable(*first)))) ||
           IsSumRow(row.fields, width_) || DescribesColumns(row.fields, table_.names);
  }

  const ListTable& table_;
  const ChosenColumns& columns_;
  const size_t width_;
  TravellerList& list_;
  const std::optional<size_t> arrivals_;
  const std::string arrival_of_all_;
  std::vector<DocumentCells> documents_;
  std::optional<DocumentCells> second_reading_;
  std::vector<uint64_t> skipped_;
  bool has_traveller_ = false, after_label_ = false, were_short_ = false;
  bool is_short_ = false;  // The last row is the first that lacks cells.
};

}  // namespace

absl::Status ReadTravellerTables(const std::vector<ListTable>& tables, const ListOptions& options,
                                 TravellerList& list) {
  ASSIGN_OR_RETURN(const auto columns, ChooseListColumns(tables, options.answers, list));
  for (size_t i = 0; i < tables.size(); ++i)
    RETURN_IF_ERROR(
        Annotate(TravellerRows(tables[i], columns[i], list).Read(options), list.sources[tables[i].source]));
  return absl::OkStatus();
}

}  // namespace symbolon::office
