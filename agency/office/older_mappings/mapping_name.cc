#include "office/older_mappings/mapping_name.h"

#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "base/toml_table.h"

namespace symbolon::office {

Digest MeaningOf(const Mapping& mapping) {
  std::string text(mapping.type->name);
  for (const FieldMapping& field : mapping.fields)
    text +=
        fmt::format("\n{}\t{}\t{}", field.slot->name, field.ReportedColumn(), field.constant.value_or(""));
  for (const StatusMapping& status : mapping.statuses) {
    for (const auto& [value, meaning] : status.values)
      text +=
          fmt::format("\n{}\t{}\t{}", status.column, value, kRowStatusNames[static_cast<size_t>(meaning)]);
  }
  return Sha256(text);
}

// A register stays the same when it is renumbered.
std::string NameOfMapping(Mapping mapping) {
  if (!mapping.source.empty()) return mapping.source;
  std::erase_if(mapping.fields,
                [&](const FieldMapping& field) { return field.slot->number == mapping.type->key_slot; });
  return std::string(kUnnamedSource) + ToHex(MeaningOf(mapping)).substr(0, 8);
}

std::set<std::string> StatusWordsOf(const std::vector<StatusMapping>& statuses) {
  std::set<std::string> words;
  for (const StatusMapping& status : statuses) {
    for (const auto& [word, meaning] : status.values) words.insert(status.column + "\t" + word);
  }
  return words;
}

SlotSet SlotsOf(const Mapping& mapping) {
  SlotSet slots;
  for (const FieldMapping& field : mapping.fields) slots.set(field.slot->number);
  return slots;
}

// A proposal lists all columns of its table, and says of each that it reads it, or that it does not.
bool IsAsProposed(const Mapping& mapping, const std::string& text) {
  if (!mapping.lists_columns || !text.starts_with("# Proposed from")) return false;
  std::set<std::string> explained;
  for (const std::string& column : mapping.Columns()) explained.insert(ColumnKey(column));
  for (absl::string_view line : absl::StrSplit(text, '\n')) {
    if (!absl::ConsumePrefix(&line, "# not used: ")) continue;
    const absl::StatusOr<TomlTable> unused = TomlTable::Parse("column = " + std::string(line), "");
    if (unused.ok()) explained.insert(ColumnKey(unused->String("column").value_or("")));
  }
  return std::ranges::all_of(mapping.known_columns,
                             [&](const auto& one) { return explained.contains(one.first); });
}

}  // namespace symbolon::office
