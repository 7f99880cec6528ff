#include "tables/mapping.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/toml_table.h"
#include "identity/canonical/register_number.h"
#include "identity/canonical/value.h"
#include "identity/validate.h"
#include "tables/mapping_meaning.h"
#include "tables/short_row.h"
#include "tables/source_names.h"
#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"
#include "tables/text/text_decoder.h"
#include "tables/text/time_of_day.h"
#include "tables/text/visa_words.h"
#include "tables/zone_check.h"

namespace symbolon::office {
namespace {

// The form in which column names and cells are compared.
absl::StatusOr<std::string> Comparable(const TomlTable& at, const std::string& field,
                                       const std::string& text) {
  const identity::Canonical<Bytes> canonical = identity::CanonicalText(text);
  if (!canonical.ok())
    return at.Error(
        field, fmt::format("has a text that is not allowed ({})", identity::ReasonName(canonical.reject())));
  return *canonical;
}

absl::Status ReadType(const TomlTable& file, Mapping& mapping) {
  ASSIGN_OR_RETURN(const std::string name, file.String("record_type"));
  ASSIGN_OR_RETURN(const int64_t version, file.IntegerOr("record_version", 1, 255, 1));
  const identity::RecordType* newest = identity::FindRecordType(name);
  if (newest == nullptr) {
    std::string known;
    for (const identity::RecordType* t : identity::AllIssuedTypes())
      known += (known.empty() ? "" : ", ") + std::string(t->name);
    return file.Error("record_type", "is not a record type; the record types are " + known);
  }
  mapping.type = identity::FindStoredType(StoredNumberOf(*newest), static_cast<uint8_t>(version));
  if (mapping.type == nullptr)
    return file.Error("record_version",
                      fmt::format("is not a known version; the newest is {}", newest->version));
  return absl::OkStatus();
}

// Earlier versions need no name, and their proposals have stated those of unnamed sources.
absl::Status ReadNameOfSource(const TomlTable& file, int64_t version, Mapping& mapping) {
  ASSIGN_OR_RETURN(mapping.source, file.StringOr("source", ""));
  if (mapping.source.size() > 200 || std::ranges::any_of(mapping.source, [](uint8_t c) { return c < ' '; }))
    return file.Error("source", "must be one line of at most 200 bytes");
  if (version < kMappingVersion && !file.Has("former_source")) return absl::OkStatus();
  const std::string plain = absl::AsciiStrToLower(absl::StripAsciiWhitespace(mapping.source));
  if (plain.empty()) return file.Error("source", "must name the register or list, as in source = \"Police\"");
  if (IsUnnamed(plain))
    return file.Error("source", "must be a name of your own. Give this text as former_source");
  if (plain == absl::AsciiStrToLower(kOpenCrvsSource))
    return file.Error("source", "is the name of the connector to OpenCRVS. Choose another one");
  return absl::OkStatus();
}

// Gives a mapping of an earlier version the settings with which it reads the values that it has always read.
void ConvertVersion(int64_t version, Mapping& mapping) {
  if (mapping.source.empty()) mapping.source = NameOfUnnamedSource(mapping);
  for (FieldMapping& field : mapping.fields) {
    field.remove_dit |= version < 4 && field.remove_titles == true;
    field.may_be_of_passport = version < 3 && IsEvisa(*mapping.type) && field.slot->name == "expiry_date";
    std::optional<EstimateColumn>& marks = field.drop_below_year_if;
    if (version < 2 && marks && marks->estimated.size() == 1 && marks->exact.empty()) marks->exact = {"*"};
  }
}

absl::Status ReadFormerSources(const TomlTable& file, Mapping& mapping) {
  if (!file.Has("former_source")) return absl::OkStatus();
  const absl::StatusOr<std::string> one = file.String("former_source");
  const absl::StatusOr<std::vector<std::string>> all =
      one.ok() ? std::vector{*one} : file.Strings("former_source");
  if (!all.ok() || !std::ranges::all_of(*all, IsUnnamed))
    return file.Error(
        "former_source",
        "must be a text such as \"unnamed mapping 1a2b3c4d\", or a list of them. A source that has a "
        "name is continued by stating that name as source");
  mapping.former_sources = *all;
  return absl::OkStatus();
}

absl::Status ReadChangeLimit(const TomlTable& file, Mapping& mapping) {
  if (!file.Has("change_limit")) return absl::OkStatus();
  ASSIGN_OR_RETURN(const int64_t limit, file.Integer("change_limit", 0, 1'000'000'000));
  mapping.change_limit = static_cast<uint64_t>(limit);
  return absl::OkStatus();
}

absl::Status ReadCsv(const TomlTable& csv, Mapping& mapping) {
  RETURN_IF_ERROR(csv.OnlyThese({"encoding", "delimiter", "key"}));
  // Mappings of format 0 name it. The vault knows a record by no other.
  const std::string number(mapping.type->slots[mapping.type->key_slot].name);
  ASSIGN_OR_RETURN(const std::string key, csv.StringOr("key", number));
  if (key != number)
    return csv.Error("key", "can only be " + number + ", which must be unique: delete this line");
  ASSIGN_OR_RETURN(mapping.table.encoding, csv.StringOr("encoding", "utf-8"));
  if (!TextDecoder::Knows(mapping.table.encoding))
    return csv.Error("encoding", "is not a known text encoding");
  if (!csv.Has("delimiter")) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::string delimiter, csv.String("delimiter"));
  if (delimiter.size() != 1 || std::ranges::find(kDelimiters, delimiter.front()) == std::end(kDelimiters))
    return csv.Error("delimiter", "must be a comma, a semicolon, a tab or |");
  mapping.table.delimiter = delimiter.front();
  return absl::OkStatus();
}

absl::StatusOr<std::vector<std::string>> ComparableList(const TomlTable& table, const std::string& field) {
  ASSIGN_OR_RETURN(std::vector<std::string> texts, table.Strings(field));
  for (std::string& text : texts) {
    ASSIGN_OR_RETURN(text, Comparable(table, field, text));
  }
  return texts;
}

absl::Status ReadPlaceholders(const TomlTable& file, Mapping& mapping) {
  if (!file.Has("placeholders")) {
    mapping.placeholders = {"-", "N/A", "n/a"};
    return absl::OkStatus();
  }
  ASSIGN_OR_RETURN(const TomlTable table, file.Table("placeholders"));
  RETURN_IF_ERROR(table.OnlyThese({"values"}));
  ASSIGN_OR_RETURN(mapping.placeholders, ComparableList(table, "values"));
  return absl::OkStatus();
}

absl::Status ReadSource(const TomlTable& table, FieldMapping& field) {
  if (table.Has("from")) {
    ASSIGN_OR_RETURN(const std::string from, table.String("from"));
    field.from_mrz = from == "mrz" && table.Keys().size() == 1 &&
                     std::ranges::count(kAttributesInZone, field.slot->name) > 0;
    if (field.from_mrz) return absl::OkStatus();
    return table.Error("from", fmt::format("must be \"mrz\", and the only setting. It is for {}",
                                           fmt::join(kAttributesInZone, ", ")));
  }
  if (table.Has("column") + table.Has("columns") + table.Has("const") != 1) {
    return table.Error("column", "give exactly one of column, columns and const");
  }
  if (table.Has("join") && !table.Has("columns"))
    return table.Error("join", "is allowed only together with columns");
  std::vector<std::string> columns;
  if (table.Has("column")) {
    ASSIGN_OR_RETURN(columns.emplace_back(), table.String("column"));
  } else if (table.Has("columns")) {
    ASSIGN_OR_RETURN(columns, table.Strings("columns"));
    if (columns.empty()) return table.Error("columns", "names no column");
    ASSIGN_OR_RETURN(field.join, table.StringOr("join", " "));
  } else {
    ASSIGN_OR_RETURN(field.constant, table.String("const"));
    if (field.constant->empty()) return table.Error("const", "is empty; leave the slot out instead");
  }
  for (const std::string& column : columns) {
    ASSIGN_OR_RETURN(std::string name, Comparable(table, table.Has("column") ? "column" : "columns", column));
    if (name.empty()) return table.Error(table.Has("column") ? "column" : "columns", "names an empty column");
    field.columns.push_back(std::move(name));
  }
  return absl::OkStatus();
}

absl::Status ReadDateSettings(const TomlTable& table, FieldMapping& field) {
  for (const char* setting : {"format", "calendar", "drop_below_year_if", "utc_offset"}) {
    if (table.Has(setting) && !HoldsDate(*field.slot)) return table.Error(setting, "is only for dates");
  }
  if (table.Has("format")) {
    ASSIGN_OR_RETURN(const std::string format, table.String("format"));
    const std::optional<identity::DateFormat> parsed = identity::DateFormat::Parse(format);
    if (!parsed)
      return table.Error(
          "format",
          "is not a date format such as YYYY-MM-DD, DD/MM/YYYY, DD MONTH YYYY, YYYYMMDD, DAYS1900, MRZ");
    const bool in_mrz =
        field.slot->type == identity::ValueType::kBirthDate || field.slot->name == "expiry_date";
    if (parsed->is_mrz() && !in_mrz) {
      return table.Error("format",
                         "can be MRZ only for dates of birth and expiry: the century of others is unknown");
    }
    field.date_format = *parsed;
  }
  ASSIGN_OR_RETURN(const std::string calendar, table.StringOr("calendar", "gregorian"));
  const std::optional<identity::Calendar> known = identity::CalendarNamed(calendar);
  if (!known) {
    return table.Error("calendar",
                       "must be gregorian, buddhist, solar_hijri or ethiopian; the registry must convert "
                       "dates of other calendars");
  }
  field.calendar = *known;
  if (table.Has("utc_offset")) {
    ASSIGN_OR_RETURN(const std::string offset, table.String("utc_offset"));
    field.utc_offset = OffsetNamed(offset);
    if (!field.utc_offset) return table.Error("utc_offset", "must be like \"+07:00\"");
  }
  if (!table.Has("drop_below_year_if"))
    return table.Has("keep_day_if")
               ? table.Error("keep_day_if", "is allowed only together with drop_below_year_if")
               : absl::OkStatus();
  if (field.slot->type == identity::ValueType::kDate)
    return table.Error("drop_below_year_if", "is only for partial dates");
  ASSIGN_OR_RETURN(const std::vector<std::string> texts, ComparableList(table, "drop_below_year_if"));
  if (texts.size() < 2) return table.Error("drop_below_year_if", "must be [column, value]");
  field.drop_below_year_if = {texts[0], {texts.begin() + 1, texts.end()}};
  if (!table.Has("keep_day_if")) return absl::OkStatus();
  ASSIGN_OR_RETURN(field.drop_below_year_if->exact, ComparableList(table, "keep_day_if"));
  return absl::OkStatus();
}

absl::Status ReadTypeSettings(const TomlTable& table, FieldMapping& field) {
  const identity::ValueType type = field.slot->type;
  for (const auto& [name, setting] :
       {std::pair("remove_titles", &field.remove_titles), {"refuse_signs", &field.refuse_signs}}) {
    if (!table.Has(name)) continue;
    if (type != identity::ValueType::kLatinName && type != identity::ValueType::kName)
      return table.Error(name, "is only for names");
    ASSIGN_OR_RETURN(*setting, table.BooleanOr(name, false));
  }
  ASSIGN_OR_RETURN(field.remove_dit, table.BooleanOr("remove_dit", false));
  if (field.remove_dit && field.remove_titles != true)
    return table.Error("remove_dit", "needs remove_titles = true");
  if (table.Has("unit")) {
    if (field.slot->name != "stay_days" || field.constant || table.Has("values"))
      return table.Error("unit", "is only for a column of stay_days without a table of values");
    ASSIGN_OR_RETURN(const std::string unit, table.String("unit"));
    field.unit = TimeUnitNamed(unit);
    if (!field.unit)
      return table.Error("unit", fmt::format("must be one of {}", fmt::join(kTimeUnitNames, ", ")));
  }
  if (table.Has("lang")) {
    ASSIGN_OR_RETURN(field.lang, table.String("lang"));
    const bool two_letters =
        field.lang.size() == 2 &&
        std::all_of(field.lang.begin(), field.lang.end(), [](char c) { return c >= 'a' && c <= 'z'; });
    if (!two_letters) return table.Error("lang", "must be two lower-case letters of ISO 639-1");
    if (type != identity::ValueType::kLatinName && type != identity::ValueType::kName &&
        !HoldsDate(*field.slot))
      return table.Error("lang", "is only for names and dates");
  }
  ASSIGN_OR_RETURN(const std::string encoding, table.StringOr("encoding", ""));
  if ((encoding == "hex") != (type == identity::ValueType::kBytes) ||
      (table.Has("encoding") && encoding != "hex")) {
    return table.Error("encoding",
                       "must be \"hex\" for a slot of type bytes, and is not allowed for other slots");
  }
  return absl::OkStatus();
}

// Checks a constant or a result of a table of values. An error in it is reported once here, and not for
// every row.
absl::Status CheckKnownValue(const TomlTable& table, const char* setting, const FieldMapping& field,
                             const std::string& value) {
  const identity::Canonical<Bytes> canonical =
      ValueOfSlot(*field.slot, value, {field.date_format, field.calendar, field.lang});
  if (canonical.ok()) return absl::OkStatus();
  return table.Error(
      setting, fmt::format("has a value that is not allowed ({})", identity::ReasonName(canonical.reject())));
}

absl::Status ReadValues(const TomlTable& table, FieldMapping& field) {
  if (!table.Has("values")) return absl::OkStatus();
  if (field.constant) return table.Error("values", "is not allowed together with const");
  ASSIGN_OR_RETURN(const TomlTable values, table.Table("values"));
  field.values.emplace();
  for (const std::string& key : values.Keys()) {
    ASSIGN_OR_RETURN(std::string from, Comparable(values, key, key));
    ASSIGN_OR_RETURN(const std::string to, values.String(key));
    RETURN_IF_ERROR(CheckKnownValue(table, "values", field, to));
    if (!field.values->emplace(std::move(from), to).second) return values.Error(key, "occurs twice");
  }
  return absl::OkStatus();
}

absl::StatusOr<FieldMapping> ReadField(const TomlTable& fields, const identity::RecordType& type,
                                       const std::string& slot_name) {
  FieldMapping field;
  field.slot = identity::FindSlot(type, slot_name);
  if (field.slot == nullptr) return fields.Error(slot_name, fmt::format("is not a slot of {}", type.name));
  if (field.slot->presence == identity::Presence::kDerived)
    return fields.Error(slot_name, "is derived; it cannot be mapped");
  if (field.slot->presence == identity::Presence::kReserved)
    return fields.Error(slot_name, "is reserved; it cannot be mapped");
  ASSIGN_OR_RETURN(const TomlTable table, fields.Table(slot_name));
  RETURN_IF_ERROR(
      table.OnlyThese({"column", "columns", "join", "const", "from", "values", "format", "calendar", "lang",
                       "drop_below_year_if", "encoding", "placeholders", "utc_offset", "keep_day_if",
                       "remove_titles", "remove_dit", "refuse_signs", "unit"}));
  if (table.Has("placeholders")) {
    ASSIGN_OR_RETURN(field.placeholders, ComparableList(table, "placeholders"));
  }
  RETURN_IF_ERROR(ReadSource(table, field));
  if (field.from_mrz && identity::FindSlot(type, "mrz") == nullptr)
    return table.Error("from", "is only for travel documents");
  RETURN_IF_ERROR(ReadDateSettings(table, field));
  RETURN_IF_ERROR(ReadTypeSettings(table, field));
  RETURN_IF_ERROR(ReadValues(table, field));
  if (field.constant) RETURN_IF_ERROR(CheckKnownValue(table, "const", field, *field.constant));
  return field;
}

// The slots that the chip's security object fills: from hash_algorithm to dsc_fingerprint.
bool IsFromChip(const identity::Slot& slot) {
  return slot.name == "hash_algorithm" || slot.type == identity::ValueType::kBytes;
}

absl::Status ReadChip(const TomlTable& file, Mapping& mapping) {
  if (!file.Has("ef_sod")) return absl::OkStatus();
  if (identity::FindSlot(*mapping.type, "sod_hash") == nullptr)
    return file.Error("ef_sod", fmt::format("is not for records of type {}", mapping.type->name));
  ASSIGN_OR_RETURN(const std::string column, file.String("ef_sod"));
  ASSIGN_OR_RETURN(mapping.ef_sod, Comparable(file, "ef_sod", column));
  if (mapping.ef_sod.empty()) return file.Error("ef_sod", "names an empty column");
  for (const FieldMapping& field : mapping.fields) {
    if (IsFromChip(*field.slot))
      return file.Error("ef_sod", fmt::format("gives {} already: delete its line", field.slot->name));
  }
  return absl::OkStatus();
}

// Proposals of 0.8.0 and earlier did not require an answer about such a date. They marked any unsure field with the
// shorter comment, so the heading counts too.
void FindGuessedDate(const std::string& toml, Mapping& mapping) {
  constexpr std::string_view kName = "registration_date", kGuessedColumn = "# please check the column";
  const auto field =
      std::ranges::find(mapping.fields, kName, [](const FieldMapping& one) { return one.slot->name; });
  const size_t start = toml.find(fmt::format("\n{} = ", kName));
  if (field == mapping.fields.end() || field->columns.size() != 1 || start == std::string::npos) return;
  std::string line = toml.substr(start, toml.find('\n', start + 1) - start);
  if (line.ends_with('\r')) line.pop_back();
  const bool is_marked = line.find(kGuessedColumn) != std::string::npos || line.ends_with("# please check");
  // A person has said that the column serves for two dates.
  const bool is_shared = std::ranges::count(mapping.fields, field->columns, &FieldMapping::columns) > 1;
  field->is_guessed_by_cells =
      is_marked && !is_shared && !NamesRegistration(MeaningOf(field->columns.front()));
}

// A missing field is one error here, and not one in every row.
absl::Status CheckComplete(const TomlTable& file, const Mapping& mapping) {
  identity::Record record(*mapping.type);  // as if each field had a value
  for (const FieldMapping& field : mapping.fields) record.values[field.slot->number] = "";
  if (const identity::Slot* const zone = identity::FindSlot(*mapping.type, "passport_mrz");
      zone != nullptr && mapping.Find(*zone) != nullptr) {
    for (const std::string_view name : kAttributesInPassportZone)
      record.values[identity::FindSlot(*mapping.type, name)->number] = "";
  }
  std::string missing;
  for (const identity::Finding& finding : identity::Validate(record).errors) {
    if (finding.slot->type == identity::ValueType::kLatinName)
      continue;  // It may follow from the name itself.
    if (mapping.only_statuses && !IsNeededForStatus(mapping, *finding.slot)) continue;
    if (finding.reason == identity::RejectCode::kMissingValue ||
        finding.reason == identity::RejectCode::kNoName)
      missing += (missing.empty() ? "" : ", ") + std::string(finding.slot->name);
  }
  if (missing.empty()) return absl::OkStatus();
  return file.Error("fields",
                    fmt::format("has no line for {}, which every {} needs", missing, mapping.type->name));
}

absl::Status ReadFields(const TomlTable& file, Mapping& mapping) {
  ASSIGN_OR_RETURN(const TomlTable fields, file.Table("fields"));
  for (const std::string& slot_name : fields.Keys()) {
    ASSIGN_OR_RETURN(FieldMapping field, ReadField(fields, *mapping.type, slot_name));
    mapping.fields.push_back(std::move(field));
  }
  std::sort(mapping.fields.begin(), mapping.fields.end(),
            [](const FieldMapping& a, const FieldMapping& b) { return a.slot->number < b.slot->number; });
  // A column that fills an attribute, such as a place, has too many texts to list.
  for (FieldMapping& field : mapping.fields) {
    for (const FieldMapping& other : mapping.fields) {
      std::optional<EstimateColumn>& marks = field.drop_below_year_if;
      if (marks && marks->exact.empty() && std::ranges::count(other.columns, marks->column) > 0)
        marks->exact = {"*"};
    }
  }
  RETURN_IF_ERROR(ReadChip(file, mapping));
  return CheckComplete(file, mapping);
}

absl::Status ReadStatuses(const TomlTable& file, Mapping& mapping) {
  mapping.has_status_table = file.Has("status");
  if (!mapping.has_status_table) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable columns, file.Table("status"));
  for (const std::string& column : columns.Keys()) {
    StatusMapping& status = mapping.statuses.emplace_back();
    ASSIGN_OR_RETURN(status.column, Comparable(columns, column, column));
    if (status.column.empty()) return columns.Error(column, "names an empty column");
    ASSIGN_OR_RETURN(const TomlTable values, columns.Table(column));
    for (const std::string& key : values.Keys()) {
      ASSIGN_OR_RETURN(std::string text, Comparable(values, key, key));
      ASSIGN_OR_RETURN(const std::string name, values.String(key));
      const auto* const known = std::ranges::find(kRowStatusNames, name);
      if (known == std::end(kRowStatusNames))
        return values.Error(key, fmt::format("must be one of {}", fmt::join(kRowStatusNames, ", ")));
      if (!status.values.emplace(std::move(text), static_cast<RowStatus>(known - kRowStatusNames)).second)
        return values.Error(key, "occurs twice");
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<DoubtAnswer> ReadDoubtAnswer(const TomlTable& table, const std::string& key,
                                            identity::RejectCode reason) {
  ASSIGN_OR_RETURN(const std::string name, table.String(key));
  const std::optional<DoubtAnswer> answer = DoubtAnswerNamed(name);
  if (!answer) return table.Error(key, fmt::format("must be one of {}", fmt::join(kDoubtAnswerNames, ", ")));
  if (answer == DoubtAnswer::kNone && !RuleOfDoubt(reason).may_be_none)
    return table.Error(key, "cannot be none, because this doubt is not about a cell that may be empty");
  if (answer == DoubtAnswer::kReal && RuleOfDoubt(reason).needs_person)
    return table.Error(key,
                       "cannot be real for all future rows. Publish the table, and answer its question in "
                       "`symbolon records cases`");
  return *answer;
}

absl::Status ReadDoubts(const TomlTable& file, Mapping& mapping) {
  if (!file.Has("doubts")) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable doubts, file.Table("doubts"));
  for (const std::string& name : doubts.Keys()) {
    const std::optional<identity::RejectCode> reason = identity::ReasonNamed(name);
    if (!reason || !IsDoubt(*reason)) return doubts.Error(name, "is not the name of a doubt");
    const absl::StatusOr<TomlTable> columns = doubts.Table(name);
    for (const std::string& key : columns.ok() ? columns->Keys() : std::vector{name}) {
      StatedAnswer& stated = mapping.doubt_answers.emplace_back(*reason);
      ASSIGN_OR_RETURN(stated.answer, ReadDoubtAnswer(columns.ok() ? *columns : doubts, key, *reason));
      if (!columns.ok()) continue;
      ASSIGN_OR_RETURN(stated.column, Comparable(*columns, key, key));
    }
  }
  return absl::OkStatus();
}

absl::Status ReadKnownColumns(const TomlTable& file, Mapping& mapping) {
  mapping.lists_columns = file.Has("columns");
  if (!mapping.lists_columns) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable columns, file.Table("columns"));
  for (const std::string& name : columns.Keys()) {
    ASSIGN_OR_RETURN(const std::vector<std::string> codes, columns.Strings(name));
    mapping.known_columns[ColumnKey(name)] = {name, {codes.begin(), codes.end()}};
  }
  return absl::OkStatus();
}

}  // namespace

identity::Canonical<Bytes> ValueOfSlot(const identity::Slot& slot, ByteView raw,
                                       const identity::ValueOptions& options) {
  identity::Canonical<Bytes> value = identity::CanonicalValue(slot, raw, options);
  if (!value.ok() && (slot.name == "entries" || slot.name == "stay_days")) return VisaTermIn(slot, raw);
  return value.ok() || slot.type != identity::ValueType::kNumber ? value : identity::RegisterNumber(raw);
}

std::string StatusMapping::PatternOf(const std::string& text) {
  if (text == kAnyText) return "\\*";
  std::string pattern;
  for (const char c : text) {
    if (!absl::ascii_isdigit(c) || !pattern.ends_with('#')) pattern += absl::ascii_isdigit(c) ? '#' : c;
  }
  return pattern;
}

std::optional<RowStatus> StatusMapping::Find(const std::string& text) const {
  if (const auto exact = values.find(text); exact != values.end() && text != kAnyText) return exact->second;
  if (const auto alike = values.find(PatternOf(text)); alike != values.end()) return alike->second;
  const std::string key = ColumnKey(text);
  std::optional<RowStatus> found;
  for (const auto& [from, to] : values) {
    if (ColumnKey(from) != key) continue;
    if (found.value_or(to) != to) return std::nullopt;
    found = to;
  }
  return found || text.empty() || !values.contains(kAnyText) ? found : values.at(kAnyText);
}

bool EstimateColumn::ListsAsEstimated(const std::string& text) const {
  return std::ranges::count(estimated, ColumnKey(text), ColumnKey) > 0;
}

std::optional<bool> EstimateColumn::IsEstimated(const std::string& text) const {
  if (ListsAsEstimated(text)) return true;
  if (text.empty() || text == "-" || std::ranges::count(exact, ColumnKey(text), ColumnKey) > 0 ||
      std::ranges::count(exact, "*") > 0 || SaysCell(text, "exact_date"))
    return false;
  // The column may ask "estimated?" or "exact?".
  const bool no_is_estimated = SaysCell(estimated[0], "no");
  if (SaysCell(text, "no")) return no_is_estimated;
  if (IsYes(text) && (no_is_estimated || IsYes(estimated[0]))) return !no_is_estimated;
  return std::nullopt;
}

absl::Status Mapping::CheckAnswered(const std::string& file_name) const {
  if (open_lines.empty()) return absl::OkStatus();
  return WithReason(absl::InvalidArgumentError(fmt::format(
                        "{} has open questions that need an answer, in {} {}, so nothing is "
                        "published. Check each, and "
                        "delete its comment; or propose again with --answer",
                        file_name, open_lines.size() == 1 ? "line" : "lines", fmt::join(open_lines, ", "))),
                    "open_questions");
}

std::vector<size_t> LinesWith(std::string_view text, std::string_view mark) {
  std::vector<size_t> lines;
  for (size_t line = 1, start = 0; start < text.size(); ++line) {
    const size_t end = std::min(text.size(), text.find('\n', start));
    if (text.substr(start, end - start).find(mark) != std::string_view::npos) lines.push_back(line);
    start = end + 1;
  }
  return lines;
}

std::string FieldMapping::ReportedColumn() const {
  if (columns.empty()) return std::string(slot->name);
  std::string out = columns.front();
  for (size_t i = 1; i < columns.size(); ++i) out += "+" + columns[i];
  return out;
}

const std::string* FieldMapping::Translate(const std::string& text) const {
  if (!values) return nullptr;
  const auto exact = values->find(text);
  if (exact != values->end()) return &exact->second;
  const std::string key = ColumnKey(text);
  const std::string* found = nullptr;
  for (const auto& [from, to] : *values) {
    if (ColumnKey(from) != key) continue;
    if (found != nullptr && *found != to) return nullptr;
    found = &to;
  }
  return found;
}

std::vector<std::string> Mapping::Columns() const {
  std::vector<std::string> all;
  const auto add = [&](const std::string& column) {
    if (!column.empty() && std::ranges::find(all, column) == all.end()) all.push_back(column);
  };
  for (const FieldMapping& field : fields) {
    std::ranges::for_each(field.columns, add);
    if (field.drop_below_year_if) add(field.drop_below_year_if->column);
  }
  add(ef_sod);
  for (const StatusMapping& status : statuses) add(status.column);
  return all;
}

KnownColumn Mapping::Known(const std::string& column) const {
  const auto found = known_columns.find(ColumnKey(column));
  return found == known_columns.end() ? KnownColumn() : found->second;
}

const FieldMapping* Mapping::Find(const identity::Slot& slot) const {
  for (const FieldMapping& field : fields) {
    if (field.slot == &slot) return &field;
  }
  return nullptr;
}

absl::StatusOr<Mapping> ParseMapping(const std::string& toml, const std::string& file_name) {
  ASSIGN_OR_RETURN(const TomlTable file, TomlTable::Parse(toml, file_name));
  RETURN_IF_ERROR(file.OnlyThese({"version", "record_type", "record_version", "keep_years", "ef_sod", "sheet",
                                  "csv", "placeholders", "fields", "status", "columns", "source",
                                  "only_statuses", "change_limit", "former_source", "doubts"}));
  Mapping mapping;
  ASSIGN_OR_RETURN(const int64_t version, file.Integer("version", 1, kMappingVersion));
  RETURN_IF_ERROR(ReadType(file, mapping));
  ASSIGN_OR_RETURN(const int64_t years, file.IntegerOr("keep_years", 1, 200, 0));
  mapping.keep_years = static_cast<uint64_t>(years);
  RETURN_IF_ERROR(ReadNameOfSource(file, version, mapping));
  RETURN_IF_ERROR(ReadFormerSources(file, mapping));
  RETURN_IF_ERROR(ReadChangeLimit(file, mapping));
  ASSIGN_OR_RETURN(const TomlTable csv,
                   file.Has("csv") ? file.Table("csv") : TomlTable::Parse("", file_name));
  RETURN_IF_ERROR(ReadCsv(csv, mapping));
  ASSIGN_OR_RETURN(mapping.table.sheet, file.StringOr("sheet", ""));
  RETURN_IF_ERROR(ReadPlaceholders(file, mapping));
  ASSIGN_OR_RETURN(mapping.only_statuses, file.BooleanOr("only_statuses", false));
  RETURN_IF_ERROR(ReadFields(file, mapping));
  RETURN_IF_ERROR(ReadStatuses(file, mapping));
  if (mapping.only_statuses && mapping.statuses.empty())
    return file.Error("only_statuses", "needs a column of statuses under [status]");
  RETURN_IF_ERROR(ReadKnownColumns(file, mapping));
  RETURN_IF_ERROR(ReadDoubts(file, mapping));
  ConvertVersion(version, mapping);
  FindGuessedDate(toml, mapping);
  mapping.open_lines = LinesWith(toml, kRequiredQuestion);
  return mapping;
}

}  // namespace symbolon::office
