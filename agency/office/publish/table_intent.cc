#include "office/publish/table_intent.h"

#include <fmt/format.h>

#include "base/encoding.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/json.h"
#include "office/publish/publish_options.h"

namespace symbolon::office {

void TableIntent::Cover(const identity::Record& record) {
  is_restricted_ |= IsRestricted({{}, identity::Record(*record.type)});
  Writer out;
  out.Fixed(values_).U16(record.type->type);
  for (const std::optional<Bytes>& value : record.values) out.U8(value ? 1 : 0).Vec32(value.value_or(""));
  Bytes plain = out.Take();
  const WipeOnExit wipe(plain);
  values_ = Sha256(plain);
}

// The values are one more line, because the encoding of a request must stay readable for released programs.
void TableIntent::AddNew(const identity::Record& record, ByteView number) {
  Cover(record);
  if (++fresh_ > kMaxShown) return;
  Json values = {{"record_type", record.type->name}};
  for (const identity::Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    if (!value || slot.presence == identity::Presence::kDerived) continue;
    values[std::string(slot.name)] = slot.number == record.type->key_slot       ? Bytes(number)
                                     : slot.type == identity::ValueType::kBytes ? ToHex(*value)
                                                                                : *value;
  }
  shown_.push_back("+ " + WhoseIs(record, number));
  shown_.push_back(std::string(kValuesLine) + values.dump(-1, ' ', false, Json::error_handler_t::replace));
}

void TableIntent::AddCorrection(RecordId id, const HeldRecord& before, const identity::Record& after) {
  Cover(after);
  corrected_.push_back(id);
  if (corrected_.size() <= kMaxShown)
    shown_.push_back(WhoseIs(before.record, before.AsRegistered()) + ChangedValuesText(before.record, after));
}

Intent TableIntent::Finish(const Digest& file, uint64_t exported, uint64_t keep_years) const {
  std::vector<std::string> shown = shown_;
  if (keep_years > 0 && !shown.empty()) shown.push_back(fmt::format("{}{}", kKeepYearsLine, keep_years));
  return {Act::kPublish,
          {{Act::kPublish, fresh_}, {Act::kCorrect, corrected_.size()}, {Act::kExport, exported}},
          IdRanges::Of(corrected_),
          std::move(shown),
          Writer().Fixed(file).Fixed(values_).Take(),
          /*is_whole=*/false,
          is_restricted_};
}

std::string ChangedValuesText(const identity::Record& before, const identity::Record& after) {
  std::string line;
  for (const identity::Slot& slot : before.type->slots) {
    const std::optional<Bytes>& old_value = before.values[slot.number];
    const std::optional<Bytes>& new_value = after.values[slot.number];
    if (old_value == new_value) continue;
    line += fmt::format("; {}", slot.name);
    if (slot.type != identity::ValueType::kBytes)
      line += fmt::format(": {} → {}", old_value.value_or("–"), new_value.value_or("–"));
  }
  return line;
}

}  // namespace symbolon::office
