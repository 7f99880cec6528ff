#include "office/publish/kept_values.h"

#include "base/encoding.h"
#include "base/sha256.h"
#include "identity/derive.h"
#include "identity/travel_documents.h"
#include "office/model/by_hand.h"
#include "office/vault/records/number_shape.h"
#include "tables/zone_check.h"

namespace symbolon::office {

uint64_t MarkOfNumber(ByteView number, const identity::Record& record) {
  return MarkOfValue(Sha256(WithoutSpelling(number) + "\n" + identity::SeriesOf(record)));
}

uint64_t MarkOfChangedValue(uint64_t number, const identity::Slot& slot, const identity::Record& before,
                            const identity::Record& after) {
  const bool is_shared = slot.name.ends_with("_office") || slot.name.ends_with("_authority") ||
                         slot.name.ends_with("_place") || slot.type == identity::ValueType::kSubdivision;
  Writer out;
  out.U64(is_shared ? 0 : number).U8(slot.number);
  out.Fixed(HashOfValue(before, slot.number)).Fixed(HashOfValue(after, slot.number));
  return MarkOfValue(Sha256(out.bytes()));
}

std::optional<identity::Record> WithKeptValues(const std::set<uint64_t>& kept, ByteView number,
                                               const identity::Record& record, const Comparison& found) {
  if (kept.empty() || found.known != Known::kChanged || !found.before) return std::nullopt;
  const identity::Record& published = found.before->record;
  const uint64_t mark = MarkOfNumber(number, record);
  std::optional<identity::Record> row;
  for (const identity::Slot& slot : record.type->slots) {
    if (published.values[slot.number] == record.values[slot.number] ||
        !kept.contains(MarkOfChangedValue(mark, slot, published, record)))
      continue;
    if (!row) row = found.unmerged ? *found.unmerged : record;
    row->values[slot.number] = published.values[slot.number];
  }
  if (!row) return std::nullopt;
  identity::Derive(*row);
  if (!identity::Validate(*row).errors.empty() || !CompareWithZone(*row).contradicted.empty())
    return std::nullopt;
  return row;
}

}  // namespace symbolon::office
