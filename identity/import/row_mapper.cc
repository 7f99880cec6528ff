#include "identity/import/row_mapper.h"

#include "base/text_encoding.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/number.h"
#include "identity/derive.h"
#include "identity/validate.h"

namespace symbolon::identity {
namespace {

// CanonicalText() would join the lines of an MRZ. Only the white space around them is removed.
Canonical<Bytes> CellText(const Slot& slot, const std::string& cell) {
  if (slot.type != ValueType::kMrz) return CanonicalText(cell);
  const size_t first = cell.find_first_not_of(" \t\r\n");
  if (first == std::string::npos) return Bytes();
  return Bytes(cell.substr(first, cell.find_last_not_of(" \t\r\n") - first + 1));
}

bool IsInLatinLetters(ByteView name) {
  const Canonical<std::u32string> points = DecodeUtf8(name);
  return points.ok() && std::all_of(points->begin(), points->end(), IsLatinOrCommon);
}

bool HasOnly(ByteView text, ByteView characters) {
  return !text.empty() && text.find_first_not_of(characters) == ByteView::npos;
}

// 1.20034E+08: the last digits are lost. 12.0: it would be read as 120.
bool IsChangedNumber(ByteView number) {
  if (number.ends_with(".0")) return HasOnly(number.substr(0, number.size() - 2), "0123456789");
  const size_t exponent = number.find("E+");
  return exponent != ByteView::npos && HasOnly(number.substr(0, exponent), "0123456789.,") &&
         HasOnly(number.substr(exponent + 2), "0123456789");
}

bool IsSpreadsheetError(ByteView cell) {
  constexpr std::string_view kErrors[] = {"#DIV/0!", "#N/A", "#NAME?", "#NULL!", "#NUM!", "#REF!", "#VALUE!"};
  return HasOnly(cell, "#") || std::find(std::begin(kErrors), std::end(kErrors), cell) != std::end(kErrors);
}

// The four slots of one person's name. Some types have only the Latin ones.
struct NameSlots {
  const Slot* family_latin;
  const Slot* given_latin;
  const Slot* family;
  const Slot* given;
};

std::vector<NameSlots> PeopleOf(const RecordType& type) {
  std::vector<NameSlots> people;
  for (size_t i = 0; i < kSlotCount; ++i) {
    const Slot* slot = &type.slots[i];
    if (slot->type != ValueType::kLatinName) continue;
    // catalogue/schema.h makes sure that the names of a person stand together.
    const bool has_original =
        i >= 2 && type.slots[i - 2].type == ValueType::kName && type.slots[i - 1].type == ValueType::kName;
    people.push_back({slot, slot + 1, has_original ? slot - 2 : nullptr, has_original ? slot - 1 : nullptr});
    ++i;
  }
  return people;
}

}  // namespace

RowMapper::RowMapper(const Mapping& mapping, const std::unordered_map<std::string, size_t>& header,
                     int current_year, ChipReader read_chip)
    : mapping_(mapping), header_(header), current_year_(current_year), read_chip_(std::move(read_chip)) {}

// The work on one row.
class RowMapper::Row {
 public:
  Row(const RowMapper& mapper, const std::vector<std::string>& cells, Record& record, Bytes& key,
      std::vector<Refusal>& refusals)
      : mapper_(mapper), cells_(cells), record_(record), key_(key), refusals_(refusals) {}

  void MapFields() {
    for (const FieldMapping& field : mapper_.mapping_.fields) {
      const std::optional<Bytes> raw = RawValue(field);
      if (!raw || raw->empty()) continue;
      if (field.slot->type == ValueType::kLatinName) {
        raw_latin_[field.slot->number] = *raw;  // MapName() needs both names of a person
      } else {
        SetCanonical(field, *raw);
      }
    }
    for (const NameSlots& person : PeopleOf(*record_.type)) MapName(person);
    if (!mapper_.mapping_.ef_sod.empty()) MapChip();
  }

  void Check(std::vector<Refusal>& warnings) {
    Derive(record_);
    const Findings findings = Validate(record_);
    for (const Finding& error : findings.errors) {
      const bool name_refused = error.reason == RejectCode::kNoName && refused_[error.slot->number + 1];
      if (!refused_[error.slot->number] && !name_refused)
        Refuse(*error.slot, Reported(*error.slot), error.reason);
    }
    for (const NameSlots& person : PeopleOf(*record_.type)) {
      const std::optional<Bytes>& family = record_.values[person.family_latin->number];
      // Of parents, many registers have the family names only.
      const bool is_about = person.family_latin->number < record_.type->key_slot;
      if (is_about && family && family->find('<') != Bytes::npos &&
          !record_.values[person.given_latin->number])
        warnings.push_back({0, Reported(*SourceOf(person)), RejectCode::kWholeName});
      for (const Slot* const original : {person.family, person.given}) {
        if (original == nullptr) continue;
        const std::optional<Bytes>& name = record_.values[original->number];
        if (name && name->find_first_of("0123456789") != Bytes::npos)
          warnings.push_back({0, Reported(*original), RejectCode::kDigitInName});
      }
    }
    for (const Finding& warning : findings.warnings) {
      if (!refused_[warning.slot->number]) warnings.push_back({0, Reported(*warning.slot), warning.reason});
    }
    for (const NameSlots& person : PeopleOf(*record_.type)) MoveSingleName(person);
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

 private:
  void Refuse(const Slot& slot, std::string column, RejectCode reason) {
    refused_[slot.number] = true;
    found_.emplace_back(slot.number, Refusal{0, std::move(column), reason});
  }

  std::string Reported(const Slot& slot) const {
    const FieldMapping* field = mapper_.mapping_.Find(slot);
    return field != nullptr ? field->ReportedColumn() : std::string(slot.name);
  }

  // The slot whose column has the person's family name.
  const Slot* SourceOf(const NameSlots& person) const {
    const bool is_derived =
        person.family != nullptr && mapper_.mapping_.Find(*person.family_latin) == nullptr;
    return is_derived ? person.family : person.family_latin;
  }

  const std::string& Cell(const std::string& column) const { return cells_[mapper_.header_.at(column)]; }

  bool IsPlaceholder(const Bytes& text) const {
    const auto& placeholders = mapper_.mapping_.placeholders;
    return std::find(placeholders.begin(), placeholders.end(), text) != placeholders.end();
  }

  // Joins the cells of a field and translates the result. Gives nothing when something is refused.
  std::optional<Bytes> RawValue(const FieldMapping& field) {
    if (field.constant) return *field.constant;
    Bytes joined;
    for (const std::string& column : field.columns) {
      const Canonical<Bytes> text = CellText(*field.slot, Cell(column));
      if (!text.ok()) {
        Refuse(*field.slot, column, text.reject());
        return std::nullopt;
      }
      // A text may mean "none" elsewhere, and have a meaning in this column: an unknown sex is X.
      const bool is_value = field.values && field.values->contains(*text);
      if (text->empty() || (!is_value && IsPlaceholder(*text))) continue;
      if (IsSpreadsheetError(*text)) {
        Refuse(*field.slot, column, RejectCode::kSpreadsheetError);
        return std::nullopt;
      }
      if (field.slot->type == ValueType::kNumber && !is_value && IsChangedNumber(*text)) {
        Refuse(*field.slot, column, RejectCode::kChangedNumber);
        return std::nullopt;
      }
      if (!joined.empty()) joined += field.join;
      joined += *text;
    }
    if (joined.empty() || !field.values) return joined;
    const auto found = field.values->find(joined);
    if (found == field.values->end()) {
      Refuse(*field.slot, field.ReportedColumn(), RejectCode::kUnknownValue);
      return std::nullopt;
    }
    return found->second;
  }

  void SetCanonical(const FieldMapping& field, const Bytes& raw) {
    Canonical<Bytes> value = CanonicalValue(
        *field.slot, raw, {field.date_format, field.calendar, field.lang, mapper_.current_year_});
    if (!value.ok()) return Refuse(*field.slot, field.ReportedColumn(), value.reject());
    if (value->empty()) return;
    Bytes bytes = *std::move(value);
    if (field.slot->type == ValueType::kNumber && IsPlaceholderNumber(raw))
      return Refuse(*field.slot, field.ReportedColumn(), RejectCode::kBadNumber);
    if (field.drop_below_year_if) {
      const auto& [column, when] = *field.drop_below_year_if;
      const Canonical<Bytes> mark = CanonicalText(Cell(column));
      if (!mark.ok()) return Refuse(*field.slot, column, mark.reject());
      if (*mark == when) bytes = bytes.substr(0, 4) + "-XX-XX";
    }
    if (field.slot->number == record_.type->key_slot) key_ = *NumberInParts(raw);
    record_.values[field.slot->number] = std::move(bytes);
  }

  // The language declared for a person's names. If they differ, that of the first slot counts.
  std::string LangOf(std::initializer_list<const Slot*> slots) const {
    for (const Slot* slot : slots) {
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
    const Bytes original_family = record_.values[person.family->number].value_or(Bytes());
    const Bytes original_given = record_.values[person.given->number].value_or(Bytes());
    const std::string lang = LangOf({person.family_latin, person.given_latin, person.family, person.given});
    if (lang.empty() && !(IsInLatinLetters(original_family) && IsInLatinLetters(original_given))) return;
    const Canonical<PersonName> name = CanonicalPersonName(original_family, original_given, lang);
    if (name.ok()) SetName(person, *name);
  }

  bool IsRefused(const NameSlots& person) const {
    return refused_[person.family_latin->number] || refused_[person.given_latin->number];
  }

  void MapRegisteredLatin(const NameSlots& person, const Bytes& family, const Bytes& given) {
    const std::string lang = LangOf({person.family_latin, person.given_latin});
    for (const auto& [slot, raw] : {std::pair(person.family_latin, &family), {person.given_latin, &given}}) {
      const Canonical<Bytes> part = CanonicalLatinName(*raw, lang);
      if (!part.ok()) Refuse(*slot, Reported(*slot), part.reject());
    }
    if (IsRefused(person)) return;
    const Canonical<PersonName> name = CanonicalPersonName(family, given, lang);
    if (!name.ok()) {
      const Slot& slot = family.empty() ? *person.given_latin : *person.family_latin;
      return Refuse(slot, Reported(slot), name.reject());
    }
    SetName(person, *name);
  }

  void SetName(const NameSlots& person, const PersonName& name) {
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
    const Slot& mrz = *FindSlot(*record_.type, "mrz");
    Bytes hex = Cell(column);
    std::erase_if(hex, [](char c) { return c == ' ' || c == '\r' || c == '\n'; });
    std::transform(hex.begin(), hex.end(), hex.begin(),
                   [](char c) { return 'A' <= c && c <= 'F' ? c + 32 : c; });
    if (hex.empty() || !record_.values[mrz.number]) return;
    const absl::StatusOr<Bytes> ef_sod = FromHex(hex);
    const auto why = ef_sod.ok() ? mapper_.read_chip_(*ef_sod, record_) : RejectCode::kBadBytes;
    if (why) Refuse(*FindSlot(*record_.type, "sod_hash"), column, *why);
  }

  const RowMapper& mapper_;
  const std::vector<std::string>& cells_;
  Record& record_;
  Bytes& key_;
  std::vector<Refusal>& refusals_;
  std::array<Bytes, kSlotCount> raw_latin_;
  std::array<bool, kSlotCount + 1> refused_{};
  std::vector<std::pair<uint8_t, Refusal>> found_;
};

void RowMapper::Map(const std::vector<std::string>& cells, Record& record, Bytes& key,
                    std::vector<Refusal>& refusals, std::vector<Refusal>& warnings) const {
  Row row(*this, cells, record, key, refusals);
  row.MapFields();
  row.Check(warnings);
  row.Report();
}

}  // namespace symbolon::identity
