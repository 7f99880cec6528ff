#include "tables/mapping_meaning.h"

#include <fmt/format.h>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "tables/source_names.h"

namespace symbolon::office {

Digest HashOfMeaning(const Mapping& mapping) {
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
std::string NameOfUnnamedSource(Mapping mapping) {
  std::erase_if(mapping.fields,
                [&](const FieldMapping& field) { return field.slot->number == mapping.type->key_slot; });
  return std::string(kUnnamedSource) + ToHex(HashOfMeaning(mapping)).substr(0, 8);
}

std::bitset<identity::kSlotCount> SlotsOf(const Mapping& mapping) {
  std::bitset<identity::kSlotCount> slots;
  for (const FieldMapping& field : mapping.fields) slots.set(field.slot->number);
  return slots;
}

}  // namespace symbolon::office
