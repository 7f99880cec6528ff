#include "office/model/run_memory.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace symbolon::office {
namespace {

std::string AttributeInWords(const std::string& name) {
  return absl::StrReplaceAll(name, {{"father_", "father's "},
                                    {"mother_", "mother's "},
                                    {"party_1_", "first spouse's "},
                                    {"party_2_", "second spouse's "},
                                    {"_latin", " in Latin letters"},
                                    {"mrz", "MRZ"},
                                    {"_", " "}});
}

std::string RecordsInWords(const std::string& type) {
  return absl::StrReplaceAll(type, {{"_", " "}}) + (type.ends_with('s') ? "es" : "s");
}

}  // namespace

uint64_t RunMemory::Counted(Act act, uint64_t now_ms) const {
  uint64_t count = 0;
  for (const Tally& one : tallies) count += one.act == act && one.until_ms > now_ms ? one.count : 0;
  return count;
}

WaitingChanges WaitingChanges::Of(const RunMemory& memory, const identity::RecordType& type) {
  WaitingChanges sum{memory.source, std::string(type.name), memory.records, memory.limit,
                     memory.is_earlier_table};
  std::array<uint64_t, identity::kSlotCount> changed{}, removed{};
  for (const WithheldChange& one : memory.withheld) {
    if (one.state != WithheldChange::kWaiting) continue;
    ++(one.act == Act::kCorrect  ? sum.corrections
       : one.act == Act::kRevoke ? sum.revocations
                                 : sum.reinstatements);
    for (size_t slot = 0; slot < identity::kSlotCount; ++slot) {
      changed[slot] += one.changed[slot] ? 1 : 0;
      removed[slot] += one.removed[slot] ? 1 : 0;
    }
  }
  for (const identity::Slot& slot : type.slots) {
    if (changed[slot.number] + removed[slot.number] > 0)
      sum.attributes.push_back({std::string(slot.name), changed[slot.number], removed[slot.number]});
  }
  return sum;
}

std::vector<std::string> WaitingChanges::Sentences() const {
  const auto share = [&](uint64_t count) {
    return fmt::format("{} of {} {}", count, std::max(count, records), RecordsInWords(record_type));
  };
  std::vector<std::string> all = {
      is_earlier_table
          ? fmt::format(
                "The source \"{}\" has sent an earlier table again, which would reverse later changes.",
                source)
          : fmt::format("The source \"{}\" would make more than {} {} of one kind in 24 hours, with its "
                        "earlier runs.",
                        source, limit, limit == 1 ? "change" : "changes")};
  if (corrections > 0)
    all.push_back(
        fmt::format("{} would be corrected, which ends their printed certificates.", share(corrections)));
  for (const auto& [name, changed, removed] : attributes) {
    if (changed > 0)
      all.push_back(fmt::format("The {} would change in {}.", AttributeInWords(name), share(changed)));
    if (removed > 0)
      all.push_back(fmt::format("The {} would be removed from {}.", AttributeInWords(name), share(removed)));
  }
  if (revocations > 0)
    all.push_back(
        fmt::format("{} {} would be revoked for ever. Meanwhile, those that are published are suspended.",
                    revocations, revocations == 1 ? "number" : "numbers"));
  if (reinstatements > 0) all.push_back(fmt::format("{} would be reinstated.", share(reinstatements)));
  return all;
}

}  // namespace symbolon::office
