#include "tables/column_check.h"

#include <absl/strings/ascii.h>

#include <algorithm>

#include "identity/canonical/sex.h"
#include "identity/canonical/text.h"
#include "tables/text/cell_guess.h"

namespace symbolon::office {
namespace {

// A few dates in the other order are mistakes. More are rows from another source.
constexpr uint64_t kFewInOtherOrder = 2;
constexpr uint64_t kOneInOtherOrderOf = 4;
constexpr size_t kMostSexesKept = 12;

}  // namespace

bool ColumnCheck::IsFor(const FieldMapping& field) {
  const bool has_dates = HoldsDate(*field.slot) && !field.date_format.is_mrz() && !field.values;
  return field.columns.size() == 1 && (has_dates || field.slot->type == identity::ValueType::kSex);
}

void ColumnCheck::Count(const std::string& cell, uint64_t line) {
  const absl::string_view text = absl::StripAsciiWhitespace(cell);
  const bool is_sex = field_->slot->type == identity::ValueType::kSex;
  if (is_sex && sexes_.size() < kMostSexesKept && std::ranges::count(sexes_, cell) == 0)
    sexes_.push_back(cell);
  if (is_sex && text.size() != 1) return;
  Seen& seen = is_sex ? codes_[absl::ascii_toupper(text[0])]
                      : orders_[static_cast<size_t>(OrderOf({text.data(), text.size()}, field_->calendar))];
  if (seen.rows++ == 0) seen.first_line = line;
}

std::optional<ColumnCheck::Doubt> ColumnCheck::doubt() const {
  return field_->slot->type == identity::ValueType::kSex ? DoubtOfSexes() : DoubtOfDates();
}

bool ColumnCheck::HasTwoCodesForOneSex() const {
  std::map<std::string, std::string> read;
  for (const std::string& cell : sexes_) {
    const identity::Canonical<Bytes> text = identity::CanonicalText(cell);
    const std::string* const sex = text.ok() ? field_->Translate(*text) : nullptr;
    // "Female" and "F" are one code.
    if (sex != nullptr && *sex != "X") read[SaysCell(*text, *sex) ? *sex : ColumnKey(*text)] = *sex;
  }
  return read.size() == 2 && read.begin()->second == read.rbegin()->second;
}

bool ColumnCheck::SeemsConvertedBeside(const ColumnCheck& other) const {
  const auto ordered_texts = [](const ColumnCheck& of) {
    return of.dates(WrittenOrder::kDayFirst) + of.dates(WrittenOrder::kMonthFirst);
  };
  const auto has_counterexample = [](const ColumnCheck& of) {
    return of.dates(WrittenOrder::kYearFirst) + of.dates(WrittenOrder::kEither) > 0;
  };
  return dates(WrittenOrder::kYearFirstEither) > 0 && ordered_texts(*this) == 0 && ordered_texts(other) > 0 &&
         !has_counterexample(*this) && !has_counterexample(other);
}

std::optional<ColumnCheck::Doubt> ColumnCheck::DoubtOfDates() const {
  const std::string& order = field_->date_format.order();
  if (order != "DMY" && order != "MDY") return std::nullopt;
  const auto seen = [&](WrittenOrder of) { return orders_[static_cast<size_t>(of)]; };
  const Seen declared = seen(order == "DMY" ? WrittenOrder::kDayFirst : WrittenOrder::kMonthFirst);
  const Seen other = seen(order == "DMY" ? WrittenOrder::kMonthFirst : WrittenOrder::kDayFirst);
  if (other.rows > declared.rows ||
      (other.rows > kFewInOtherOrder && other.rows * kOneInOtherOrderOf > declared.rows))
    return Doubt{identity::RejectCode::kOtherDateOrder, other.first_line};
  // A spreadsheet that expects the other order converts what it can, wrongly, and leaves the rest as text.
  const Seen converted = seen(WrittenOrder::kYearFirstEither);
  if (converted.rows > 0 && declared.rows > 0 && dates(WrittenOrder::kYearFirst) == 0 &&
      dates(WrittenOrder::kEither) == 0)
    return Doubt{identity::RejectCode::kDatesPartlyConverted, converted.first_line};
  return std::nullopt;
}

// M and 1 mean either sex. The code beside them tells which, and here it is not the one that the mapping knows.
std::optional<ColumnCheck::Doubt> ColumnCheck::DoubtOfSexes() const {
  const auto is_known = [&](char code) {
    const std::string text(1, code);
    return field_->values ? field_->Translate(text) != nullptr : identity::CanonicalSex(text).ok();
  };
  for (const auto& [either, partners] : {std::pair('M', "FHV"), std::pair('1', "02")}) {
    if (!codes_.contains(either) || !is_known(either)) continue;
    std::optional<Doubt> doubt;
    bool has_known_partner = false;
    for (const char partner : std::string_view(partners)) {
      const auto found = codes_.find(partner);
      if (found == codes_.end()) continue;
      has_known_partner |= is_known(partner);
      doubt = Doubt{identity::RejectCode::kOtherSexCodes, found->second.first_line};
    }
    if (doubt && !has_known_partner) return doubt;
  }
  return std::nullopt;
}

}  // namespace symbolon::office
