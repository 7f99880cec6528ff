#include "tables/row_mapper.h"

#include <absl/strings/ascii.h>

#include <utility>

#include "base/text_encoding.h"
#include "identity/canonical/iso3166.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/name_titles.h"
#include "identity/canonical/number.h"
#include "identity/canonical/plain.h"
#include "identity/canonical/register_number.h"
#include "identity/derive.h"
#include "identity/travel_documents.h"
#include "identity/validate.h"
#include "identity/visa.h"
#include "tables/name_slots.h"
#include "tables/passport_doubts.h"
#include "tables/record_rules.h"
#include "tables/spoilt_cell.h"
#include "tables/text/cell_guess.h"
#include "tables/text/damaged_letters.h"
#include "tables/text/foreign_words.h"
#include "tables/text/odd_names.h"
#include "tables/text/time_of_day.h"
#include "tables/text/vocabulary.h"
#include "tables/text/written_date.h"
#include "tables/value_doubts.h"
#include "tables/zone_check.h"

namespace symbolon::office {
namespace {

// CanonicalText() would join the lines of an MRZ. Only the white space around them is removed.
identity::Canonical<Bytes> CellText(const identity::Slot& slot, const std::string& cell) {
  if (slot.type != identity::ValueType::kMrz) return identity::CanonicalText(cell);
  const size_t first = cell.find_first_not_of(" \t\r\n");
  if (first == std::string::npos) return Bytes();
  return ZoneInLines(cell.substr(first, cell.find_last_not_of(" \t\r\n") - first + 1));
}

// `name` is canonical.
bool IsInLatinLetters(ByteView name) {
  while (!name.empty()) {
    if (!identity::Remembered<identity::IsLatinOrCommon>(identity::TakeCharacter(name))) return false;
  }
  return true;
}

bool IsPlaceholder(const Mapping& mapping, const FieldMapping& field, const Bytes& text) {
  return std::ranges::count(mapping.placeholders, text) + std::ranges::count(field.placeholders, text) > 0;
}

// A constant and a table of values give days.
bool IsCountedStay(const FieldMapping& field) {
  return field.slot->type == identity::ValueType::kInteger && field.slot->name == "stay_days" &&
         !field.constant && !field.values;
}

// A spreadsheet shows the days with the numbers 1900 to 2030 as these dates. But it does not write 19050613, nor divide a
// date among three columns, whose parts RawValue() ends with slashes.
bool MayBeYearAsDay(ByteView date, ByteView raw) {
  constexpr size_t kDigitsOfDate = 8;
  if (date < "1905-03-14" || date > "1905-07-22") return false;
  return !raw.ends_with('/') &&
         (raw.size() != kDigitsOfDate || !std::ranges::all_of(raw, absl::ascii_isdigit));
}

}  // namespace

RowMapper::RowMapper(const Mapping& mapping, const ColumnPositions& header, int current_year,
                     ChipReader read_chip)
    : mapping_(mapping), header_(header), current_year_(current_year), read_chip_(std::move(read_chip)) {
  for (const std::string& text : mapping.placeholders) like_none_.insert(absl::AsciiStrToUpper(text));
  for (const FieldMapping& field : mapping.fields) {
    if (IsCountedStay(field) && !field.unit)
      stay_may_have_other_unit_ = ReadStayHeading(field.ReportedColumn()).OtherUnit().has_value();
  }
}

bool RowMapper::IsFilled(const std::vector<std::string>& cells, const FieldMapping& field) const {
  return std::ranges::any_of(field.columns, [&](const std::string& column) {
    const identity::Canonical<Bytes> text = identity::CanonicalText(cells[header_.at(column)]);
    return !text.ok() || !(text->empty() || IsPlaceholder(mapping_, field, *text));
  });
}

// The work on one row.
class RowMapper::Row {
 public:
  Row(const RowMapper& mapper, const std::vector<std::string>& cells, std::span<const CellKind> kinds,
      identity::Record& record, Bytes& key, std::vector<Refusal>& refusals, std::vector<Refusal>& warnings)
      : mapper_(mapper),
        cells_(cells),
        kinds_(kinds),
        record_(record),
        key_(key),
        refusals_(refusals),
        warnings_(warnings) {}

  // A row that `is_checked` gets the same record, without the search for faults.
  Bytes Map(bool is_checked, RowReading* reading) {
    is_checked_ = is_checked;
    MapFields();
    identity::Derive(record_);
    if (!is_checked) Check();
    for (const NameSlots& person : people_) MoveSingleName(person);
    if (!is_checked) Report();
    if (reading != nullptr) *reading = reading_;
    return std::move(written_);
  }

 private:
  void MapFields() {
    for (const FieldMapping& field : mapper_.mapping_.fields) {
      std::optional<Bytes> raw = RawValue(field);
      if (!raw || raw->empty()) continue;
      if (field.slot->name == "passport_number") passport_number_ = *raw;
      if (field.slot->type == identity::ValueType::kLatinName) {
        raw_latin_[field.slot->number] = *std::move(raw);  // MapName() needs both names of a person
      } else if (IsCountedStay(field)) {
        SetStay(field, *raw);
      } else {
        SetCanonical(field, *raw);
      }
    }
    MapFromZone();
    MapExpiryOfZone();
    ReplaceContradictedConstants();
    for (const NameSlots& person : people_) MapName(person);
    if (IsEvisa(*record_.type)) MapPassportZone();
    if (!mapper_.mapping_.ef_sod.empty()) MapChip();
  }

  void Check() {
    const identity::Findings findings = identity::Validate(record_);
    for (const identity::Finding& error : findings.errors) {
      const bool name_refused =
          error.reason == identity::RejectCode::kNoName && refused_[error.slot->number + 1];
      if (!refused_[error.slot->number] && !name_refused)
        Refuse(*error.slot, Reported(*error.slot), error.reason);
    }
    for (const NameSlots& person : people_) {
      const std::optional<Bytes>& family = record_.values[person.family_latin->number];
      // Of parents, many registers have the family names only.
      const bool is_about = person.family_latin->number < record_.type->key_slot;
      // A register without a column for given names has whole names, and nothing to divide.
      const bool has_two_columns =
          mapper_.mapping_.Find(*person.given_latin) != nullptr ||
          (person.given != nullptr && mapper_.mapping_.Find(*person.given) != nullptr);
      if (is_about && has_two_columns && family && family->find('<') != Bytes::npos &&
          !record_.values[person.given_latin->number] && record_.Get("passport_mrz").empty())
        Warn(Reported(*SourceOf(person)), identity::RejectCode::kWholeName);
      for (const identity::Slot* const original : {person.family, person.given}) {
        if (original == nullptr) continue;
        const std::optional<Bytes>& name = record_.values[original->number];
        if (name && std::ranges::any_of(*name, absl::ascii_isdigit))
          Warn(Reported(*original), identity::RejectCode::kDigitInName);
      }
      CheckDividedRemark(person);
    }
    for (const identity::Finding& warning : findings.warnings) {
      if (!refused_[warning.slot->number]) Warn(Reported(*warning.slot), warning.reason);
    }
    for (const identity::Finding& odd : Implausibilities(record_)) Warn(Reported(*odd.slot), odd.reason);
    CheckZone();
    if (IsEvisa(*record_.type)) CheckPassport();
  }

  // Appends the refusals in slot order. Two slots may refuse the same column for the same reason.
  void Report() {
    std::stable_sort(found_.begin(), found_.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    for (auto& [slot, refusal] : found_) {
      if (std::find(refusals_.begin(), refusals_.end(), refusal) == refusals_.end())
        refusals_.push_back(std::move(refusal));
    }
  }

  void Refuse(const identity::Slot& slot, std::string column, identity::RejectCode reason) {
    refused_[slot.number] = true;
    found_.emplace_back(slot.number, Refusal{0, std::move(column), reason});
  }

  void Warn(std::string column, identity::RejectCode reason) {
    Refusal warning{0, std::move(column), reason};
    if (std::ranges::find(warnings_, warning) == warnings_.end()) warnings_.push_back(std::move(warning));
  }

  // An export may divide "Père inconnu" like a name. The word for "unknown" is then a placeholder or a doubt, and the other one stays.
  void CheckDividedRemark(const NameSlots& person) {
    const auto may_be_none = [&](const identity::Slot* slot) {
      return ValueOf(*slot).empty() || std::ranges::any_of(warnings_, [&](const Refusal& one) {
               return one.reason == identity::RejectCode::kLooksLikeNone && one.column == Reported(*slot);
             });
    };
    if (person.family == nullptr || person.given == nullptr) return;
    if (AreDividedWordsForNone(ValueOf(*person.family), ValueOf(*person.given))) {
      for (const identity::Slot* const slot : {person.family, person.given})
        Warn(Reported(*slot), identity::RejectCode::kLooksLikeNone);
    }
    if (may_be_none(person.family) == may_be_none(person.given)) return;
    const FieldMapping* kept = mapper_.mapping_.Find(*person.family);
    const FieldMapping* emptied = mapper_.mapping_.Find(*person.given);
    if (may_be_none(person.family)) std::swap(kept, emptied);
    if (kept == nullptr || emptied == nullptr || kept->columns.size() != 1 || emptied->columns.size() != 1)
      return;
    const identity::Canonical<Bytes> rest = identity::CanonicalText(Cell(emptied->columns.front()));
    if (rest.ok() && !rest->empty() && !SaysUnknownRelative(*rest) &&
        SaysUnknownRelative(Bytes(ValueOf(*kept->slot)) + " " + *rest))
      Warn(kept->columns.front(), identity::RejectCode::kLooksLikeNone);
  }

  // Without a zone, its own refusal says enough.
  void MapFromZone() {
    for (const FieldMapping& field : mapper_.mapping_.fields) {
      if (!field.from_mrz) continue;
      const Bytes mrz(record_.Get("mrz"));
      refused_[field.slot->number] = mrz.empty();
      reading_.may_be_new.set(field.slot->number);
      if (!mrz.empty()) SetCanonical(field, ValueInZone(mrz, field.slot->name));
    }
  }

  // Offices must read the end of a travel document as verifiers do.
  void MapExpiryOfZone() {
    if (record_.type->name != "travel_document") return;
    const ByteView zone = record_.Get("mrz");
    const identity::Slot& slot = *identity::FindSlot(*record_.type, "expiry_date");
    std::optional<Bytes>& expiry = record_.values[slot.number];
    if (zone.empty() || refused_[slot.number] || mapper_.current_year_ == 0) return;
    const Bytes of_zone = identity::ExpiryOfZone(zone, mapper_.current_year_, identity::kLifelongTrait);
    if (!expiry && of_zone == identity::kNoExpiry) expiry = of_zone;
    if (!expiry || of_zone.empty() || expiry == of_zone || !expiry->ends_with(of_zone.substr(2))) return;
    if (mapper_.mapping_.Find(slot)->date_format.is_mrz()) {
      reading_.stated_dates[slot.number] = std::exchange(*expiry, of_zone);
      reading_.may_be_new.set(slot.number);
    } else if (!identity::MayBeLifelong(zone)) {
      Warn(Reported(slot), identity::RejectCode::kOtherCentury);
    }
  }

  // Returns what the row's zone or province says about the slot, or an empty text.
  Bytes StatedElsewhere(const identity::Slot& slot) const {
    if (slot.name.ends_with("_country") && slot.number + 1U < identity::kSlotCount &&
        (&slot)[1].type == identity::ValueType::kSubdivision)
      return Bytes(identity::Alpha3Of(ValueOf((&slot)[1]).substr(0, 2)).value_or(""));
    const Bytes zone(record_.Get("mrz"));
    return zone.empty() ? "" : ValueInZone(zone, slot.name);
  }

  void ReplaceContradictedConstants() {
    for (const FieldMapping& field : mapper_.mapping_.fields) {
      const Bytes text = field.constant ? StatedElsewhere(*field.slot) : "";
      if (text.empty() || text == ValueOf(*field.slot) || field.slot->number == record_.type->key_slot)
        continue;
      const identity::Canonical<Bytes> stated = ValueOfSlot(*field.slot, text);
      if (!stated.ok() || *stated == ValueOf(*field.slot)) continue;
      // A code's second letter only says which kind of passport, card or visa it is.
      if (field.slot->name == "document_code" && stated->starts_with(ValueOf(*field.slot))) {
        reading_.has_equivalent.set(field.slot->number);
        continue;
      }
      reading_.may_be_new.set(field.slot->number);
      reading_.unforeseen.set(field.slot->number);
      record_.values[field.slot->number] = *stated;
      Warn(field.ReportedColumn(), identity::RejectCode::kNotForeseen);
    }
  }

  // Reduces `date` to its year if the row's `mark` says that it is estimated, or may say so.
  void ApplyEstimateMark(const FieldMapping& field, const Bytes& mark, Bytes& date) {
    const EstimateColumn& marks = *field.drop_below_year_if;
    const std::optional<bool> is_estimated = marks.IsEstimated(mark);
    if (is_estimated == false || date.ends_with("-XX-XX")) return;
    if (!is_estimated) Warn(marks.column, identity::RejectCode::kNotForeseen);
    reading_.unforeseen[field.slot->number] = !is_estimated;
    reading_.may_be_new[field.slot->number] = ColumnKey(mark) != ColumnKey(marks.estimated[0]);
    reading_.stated_dates[field.slot->number] = std::exchange(date, date.substr(0, 4) + "-XX-XX");
  }

  // A Latin name without a column of its own comes from the original name.
  std::string ColumnBehind(const identity::Slot* slot) const {
    const bool is_derived =
        slot->type == identity::ValueType::kLatinName && mapper_.mapping_.Find(*slot) == nullptr;
    return Reported(is_derived ? slot[-2] : *slot);
  }

  // If the zone is refused, the values that it should have given need no refusal of their own.
  void MapPassportZone() {
    const identity::Slot& zone = *identity::FindSlot(*record_.type, "passport_mrz");
    TakeFromPassportZone(record_);
    if (!refused_[zone.number] && !(record_.values[zone.number] && FaultOfVisaTerm(record_, zone))) return;
    for (const std::string_view name : kAttributesInPassportZone)
      refused_[identity::FindSlot(*record_.type, name)->number] = true;
  }

  void CheckPassport() {
    const NameSlots& holder = people_.front();
    WrittenPassport written{passport_number_, raw_latin_[holder.family_latin->number],
                            raw_latin_[holder.given_latin->number]};
    if (written.family_name.empty() && written.given_name.empty())
      written = {passport_number_, ValueOf(*holder.family), ValueOf(*holder.given)};
    for (const auto [slot, reason] : DoubtsAboutPassport(record_, written)) {
      const bool refuses = RulesOutPassport(reason, written);
      refuses ? Refuse(*slot, ColumnBehind(slot), reason) : Warn(ColumnBehind(slot), reason);
    }
  }

  void CheckZone() {
    const ZoneDifferences differences = CompareWithZone(record_);
    for (const identity::Slot* slot : differences.contradicted)
      Refuse(*slot, ColumnBehind(slot), identity::RejectCode::kMrzContradicts);
    for (const identity::Slot* slot : differences.doubtful)
      Warn(ColumnBehind(slot), identity::RejectCode::kNameNotInMrz);
    if (!identity::HasExpiryOutsideZone(record_)) return;
    const identity::Slot& expiry = *identity::FindSlot(*record_.type, "expiry_date");
    Refuse(expiry, Reported(expiry), identity::RejectCode::kMrzContradicts);
  }

  std::string Reported(const identity::Slot& slot) const {
    const FieldMapping* field = mapper_.mapping_.Find(slot);
    return field != nullptr ? field->ReportedColumn() : std::string(slot.name);
  }

  // The slot whose column has the person's family name.
  const identity::Slot* SourceOf(const NameSlots& person) const {
    const bool is_derived =
        person.family != nullptr && mapper_.mapping_.Find(*person.family_latin) == nullptr;
    return is_derived ? person.family : person.family_latin;
  }

  const std::string& Cell(const std::string& column) const { return cells_[mapper_.header_.at(column)]; }
  CellKind KindOf(const std::string& column) const {
    if (kinds_.empty()) return CellKind::kText;
    const size_t at = mapper_.header_.at(column);
    return at < kinds_.size() ? kinds_[at] : CellKind::kText;
  }

  // What would be published as it stands, but is seldom meant.
  void WarnOfText(const FieldMapping& field, const std::string& column, const Bytes& text) {
    const identity::ValueType type = field.slot->type;
    if (type == identity::ValueType::kNumber) {
      if (const auto doubt = DoubtOfNumber(text, field.slot->number == record_.type->key_slot))
        Warn(column, *doubt);
    }
    if (type == identity::ValueType::kSex && text == "0") Warn(column, identity::RejectCode::kZeroForSex);
    if (type == identity::ValueType::kPastCountry || type == identity::ValueType::kCountry) {
      if (text == "NA") Warn(column, identity::RejectCode::kCountryOrNone);
    }
    const bool is_name = HoldsName(*field.slot);
    if (!is_name && type != identity::ValueType::kText) return;
    std::optional<identity::RejectCode> doubt = DoubtOfWords(text, *field.slot);
    if (!mapper_.like_none_.empty() && doubt != identity::RejectCode::kDamagedLetters &&
        mapper_.like_none_.contains(absl::AsciiStrToUpper(text)))
      doubt = identity::RejectCode::kLooksLikeNone;
    if (doubt) {
      Warn(column, *doubt);
    } else if (is_name && !field.remove_titles.has_value() &&
               identity::WithoutTitles(text, /*keeps_dit=*/true) != text) {
      Warn(column, identity::RejectCode::kTitleInName);
    } else if (is_name && !field.refuse_signs.has_value() && HasSignOfNoName(text)) {
      Warn(column, identity::RejectCode::kSignInName);
    }
  }

  Bytes WithTitlesRemoved(const FieldMapping& field, const std::string& column, const Bytes& text) {
    const ByteView whole = identity::WithoutTitles(text, /*keeps_dit=*/true);
    const ByteView name = field.remove_dit ? identity::WithoutTitles(text) : whole;
    if (name != whole) Warn(column, identity::RejectCode::kSurnameCut);
    if (name != text) reading_.may_be_new.set(field.slot->number);
    return Bytes(name);
  }

  // The text of one cell: empty for a placeholder, and nothing when it is refused.
  std::optional<Bytes> TextOf(const FieldMapping& field, const std::string& column) {
    const auto refuse = [&](identity::RejectCode reason) {
      Refuse(*field.slot, column, reason);
      return std::nullopt;
    };
    if (KindOf(column) == CellKind::kNoResult) return refuse(identity::RejectCode::kFormulaWithoutResult);
    identity::Canonical<Bytes> text = CellText(*field.slot, Cell(column));
    if (!text.ok()) return refuse(text.reject());
    // A text may mean "none" elsewhere, and have a meaning in this column: an unknown sex is X.
    const bool is_value = field.values && field.values->contains(*text);
    if (text->empty()) return Bytes();
    if (!is_value && IsPlaceholder(mapper_.mapping_, field, *text)) {
      // Earlier releases proposed the signs of a column that is too narrow as a placeholder.
      if (text->starts_with("###")) Warn(column, identity::RejectCode::kSpreadsheetError);
      return Bytes();
    }
    if (field.remove_titles == true) text = WithTitlesRemoved(field, column, *text);
    if (is_checked_) return *std::move(text);
    const CellContent content =
        is_value && !HoldsDate(*field.slot) ? CellContent::kText : ContentOf(*field.slot);
    if (const auto spoilt = WhySpoilt(*text, KindOf(column), content)) return refuse(*spoilt);
    if (content == CellContent::kNumber && IsGroupedYear(*text, column))
      return refuse(identity::RejectCode::kChangedNumber);
    if (!field.values && HoldsName(*field.slot) && IsStructuredData(*text))
      return refuse(identity::RejectCode::kBadCharacter);
    if (field.refuse_signs == true && HasSignOfNoName(*text))
      return refuse(identity::RejectCode::kSignInName);
    if (!field.values) WarnOfText(field, column, *text);
    return *std::move(text);
  }

  // Joins the cells of a field and translates the result. Gives nothing when something is refused.
  std::optional<Bytes> RawValue(const FieldMapping& field) {
    if (field.constant) return *field.constant;
    if (field.columns.size() == 1 && !field.values) return TextOf(field, field.columns.front());
    Bytes joined, in_places;
    size_t filled = 0;
    for (const std::string& column : field.columns) {
      const std::optional<Bytes> text = TextOf(field, column);
      if (!text) return std::nullopt;
      if (field.columns.size() > 1) in_places += (text->empty() ? "00" : *text) + "/";
      if (text->empty()) continue;
      if (filled++ > 0) joined += field.join;
      joined += *text;
    }
    if (joined.empty()) return joined;
    if (filled < field.columns.size() && field.slot->number == record_.type->key_slot)
      Warn(field.ReportedColumn(), identity::RejectCode::kIncompleteNumber);
    if (!field.values) {
      // Day, month and year in columns of their own: without the month, the day must not take its place.
      const bool has_parts = HoldsDate(*field.slot) && !field.date_format.is_mrz() &&
                             field.columns.size() > 1 &&
                             field.columns.size() == field.date_format.order().size();
      if (!has_parts) return joined;
      const bool is_whole_date = filled == 1 && ReadDate(joined, field.date_format, field.calendar).ok();
      return is_whole_date ? joined : in_places;
    }
    const std::string* const found = field.Translate(joined);
    if (found == nullptr) {
      Refuse(*field.slot, field.ReportedColumn(), identity::RejectCode::kUnknownValue);
      return std::nullopt;
    }
    return *found;
  }

  // Empty if the field's placeholders have this date.
  identity::Canonical<Bytes> DateOf(const FieldMapping& field, const Bytes& raw) {
    const bool is_typed = field.columns.size() == 1 && KindOf(field.columns.front()) == CellKind::kDate;
    identity::Canonical<Bytes> date =
        ReadDate(field.lang.empty() ? raw : WithEnglishMonth(raw, field.lang),
                 is_typed ? identity::DateFormat() : field.date_format, field.calendar);
    if (!date.ok()) return date;
    if (field.utc_offset) date = LocalDate(*std::move(date), raw, *field.utc_offset);
    for (const std::string& none : field.placeholders) {
      const identity::Canonical<Bytes> same = ReadDate(none, field.date_format, field.calendar);
      if (same.ok() && *same == *date) return Bytes();
    }
    if (field.slot->type == identity::ValueType::kDate && date->find('X') != Bytes::npos)
      return identity::RejectCode::kIncompleteDate;
    return date;
  }

  void SetCanonical(const FieldMapping& field, const Bytes& raw) {
    if (field.slot->name == "expiry_date" && (SaysNoEnd(raw) || raw == "<<<<<<")) {
      if (field.slot->presence == identity::Presence::kRequired)
        record_.values[field.slot->number] = identity::kNoExpiry;
      return;
    }
    const bool is_written_date = HoldsDate(*field.slot) && !field.date_format.is_mrz();
    identity::Canonical<Bytes> value =
        is_written_date ? DateOf(field, raw)
                        : ValueOfSlot(*field.slot, raw,
                                      {field.date_format, field.calendar, field.lang, mapper_.current_year_});
    if (!value.ok()) return Refuse(*field.slot, field.ReportedColumn(), value.reject());
    if (value->empty()) return;
    Bytes bytes = *std::move(value);
    if (field.slot->type == identity::ValueType::kNumber && identity::IsPlaceholderNumber(raw))
      return Refuse(*field.slot, field.ReportedColumn(), identity::RejectCode::kBadNumber);
    if (field.drop_below_year_if) {
      const std::string& column = field.drop_below_year_if->column;
      const identity::Canonical<Bytes> mark = identity::CanonicalText(Cell(column));
      if (!mark.ok()) return Refuse(*field.slot, column, mark.reject());
      ApplyEstimateMark(field, *mark, bytes);
    }
    if (is_written_date && IsStandInDate(bytes))
      Warn(field.ReportedColumn(), identity::RejectCode::kStandInDate);
    if (is_written_date && MayBeYearAsDay(bytes, raw))
      Warn(field.ReportedColumn(), identity::RejectCode::kYearAsDay);
    if (field.slot->number == record_.type->key_slot) {
      key_ = *identity::RegisterNumberInParts(raw);
      if (key_ != raw) written_ = identity::NumberAsWritten(raw);
    }
    record_.values[field.slot->number] = std::move(bytes);
  }

  void SetStay(const FieldMapping& field, const Bytes& raw) {
    const std::optional<StayLength> stay = ReadStay(raw, field.unit.value_or(TimeUnit::kDays));
    const bool is_in_doubt = stay && !stay->names_unit && mapper_.stay_may_have_other_unit_;
    if (!stay || is_in_doubt)
      return Refuse(*field.slot, field.ReportedColumn(), identity::RejectCode::kBadStay);
    if (stay->is_rounded) Warn(field.ReportedColumn(), identity::RejectCode::kBadStay);
    record_.values[field.slot->number] = std::to_string(stay->days);
  }

  // The language declared for a person's names. If they differ, that of the first slot counts.
  std::string LangOf(std::initializer_list<const identity::Slot*> slots) const {
    for (const identity::Slot* slot : slots) {
      const FieldMapping* field = slot != nullptr ? mapper_.mapping_.Find(*slot) : nullptr;
      if (field != nullptr && !field->lang.empty()) return field->lang;
    }
    return {};
  }

  // The Latin form comes from the registered Latin columns. Without them it comes from the original name, if
  // that is in Latin letters or its language is declared. If no table has a letter of the name, the person
  // has no Latin form. That is not an error.
  void MapName(const NameSlots& person) {
    const Bytes& family = raw_latin_[person.family_latin->number];
    const Bytes& given = raw_latin_[person.given_latin->number];
    if (!family.empty() || !given.empty()) return MapRegisteredLatin(person, family, given);
    if (person.family == nullptr || person.given == nullptr || IsRefused(person)) return;
    const ByteView original_family = ValueOf(*person.family), original_given = ValueOf(*person.given);
    if (original_family.empty() && original_given.empty()) return;
    const std::string lang = LangOf({person.family_latin, person.given_latin, person.family, person.given});
    if (lang.empty() && !(IsInLatinLetters(original_family) && IsInLatinLetters(original_given))) return;
    const identity::Canonical<identity::PersonName> name =
        identity::CanonicalPersonName(original_family, original_given, lang);
    if (name.ok()) SetName(person, *name);
  }

  ByteView ValueOf(const identity::Slot& slot) const {
    const std::optional<Bytes>& value = record_.values[slot.number];
    return value ? ByteView(*value) : ByteView();
  }

  bool IsRefused(const NameSlots& person) const {
    return refused_[person.family_latin->number] || refused_[person.given_latin->number];
  }

  void MapRegisteredLatin(const NameSlots& person, const Bytes& family, const Bytes& given) {
    const std::string lang = LangOf({person.family_latin, person.given_latin});
    const identity::Canonical<identity::PersonName> name = identity::CanonicalPersonName(family, given, lang);
    if (name.ok()) {
      if (!IsRefused(person)) SetName(person, *name);
      const bool has_two_names = person.family != nullptr && person.given != nullptr &&
                                 !ValueOf(*person.family).empty() && !ValueOf(*person.given).empty();
      if (has_two_names && family.empty())
        Warn(Reported(*person.family_latin), identity::RejectCode::kNoLatinFamilyName);
      return;
    }
    for (const auto& [slot, raw] : {std::pair(person.family_latin, &family), {person.given_latin, &given}}) {
      const identity::Canonical<Bytes> part = identity::CanonicalLatinName(*raw, lang);
      if (!part.ok()) Refuse(*slot, Reported(*slot), part.reject());
    }
    if (IsRefused(person)) return;
    const identity::Slot& slot = family.empty() ? *person.given_latin : *person.family_latin;
    Refuse(slot, Reported(slot), name.reject());
  }

  void SetName(const NameSlots& person, const identity::PersonName& name) {
    record_.values[person.family_latin->number] = name.family_latin;
    if (!name.given_latin.empty()) record_.values[person.given_latin->number] = name.given_latin;
  }

  // The Latin form of a single name is the family name, so the original is, too.
  void MoveSingleName(const NameSlots& person) {
    if (person.family == nullptr || !record_.values[person.family_latin->number] ||
        record_.values[person.given_latin->number] || record_.values[person.family->number])
      return;
    std::swap(record_.values[person.family->number], record_.values[person.given->number]);
  }

  // A document without a chip has an empty cell.
  void MapChip() {
    const std::string& column = mapper_.mapping_.ef_sod;
    const identity::Slot& mrz = *identity::FindSlot(*record_.type, "mrz");
    Bytes hex = Cell(column);
    std::erase_if(hex, [](char c) { return c == ' ' || c == '\r' || c == '\n'; });
    std::transform(hex.begin(), hex.end(), hex.begin(),
                   [](char c) { return 'A' <= c && c <= 'F' ? c + 32 : c; });
    if (hex.empty() || !record_.values[mrz.number]) return;
    const absl::StatusOr<Bytes> ef_sod = FromHex(hex);
    const auto why = ef_sod.ok() ? mapper_.read_chip_(*ef_sod, record_) : identity::RejectCode::kBadBytes;
    if (why) Refuse(*identity::FindSlot(*record_.type, "sod_hash"), column, *why);
  }

  const RowMapper& mapper_;
  const std::vector<std::string>& cells_;
  std::span<const CellKind> kinds_;
  identity::Record& record_;
  Bytes& key_;
  Bytes written_, passport_number_;
  std::vector<Refusal>& refusals_;
  std::vector<Refusal>& warnings_;
  const People people_ = PeopleOf(*record_.type);
  std::array<Bytes, identity::kSlotCount> raw_latin_;
  std::array<bool, identity::kSlotCount + 1> refused_{};
  std::vector<std::pair<uint8_t, Refusal>> found_;
  RowReading reading_;
  bool is_checked_ = false;
};

Bytes RowMapper::Map(const std::vector<std::string>& cells, identity::Record& record, Bytes& key,
                     std::vector<Refusal>& refusals, std::vector<Refusal>& warnings,
                     std::span<const CellKind> kinds, RowReading* reading) const {
  Bytes written =
      Row(*this, cells, kinds, record, key, refusals, warnings).Map(/*is_checked=*/false, reading);
  NameDoubtedSlots(mapping_, warnings);
  return written;
}

Bytes RowMapper::MapChecked(const std::vector<std::string>& cells, identity::Record& record, Bytes& key,
                            std::span<const CellKind> kinds, RowReading* reading) const {
  std::vector<Refusal> told_before;
  return Row(*this, cells, kinds, record, key, told_before, told_before).Map(/*is_checked=*/true, reading);
}

}  // namespace symbolon::office
