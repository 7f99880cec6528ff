#include "office/model/waiting_changes.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "client/time_text.h"

namespace symbolon::office {
namespace {

std::string RecordsInWords(const std::string& type) {
  return absl::StrReplaceAll(type, {{"_", " "}}) + (type.ends_with('s') ? "es" : "s");
}

std::string CountInWords(uint64_t count, std::string_view one, std::string_view many) {
  return fmt::format("{} {}", count, count == 1 ? one : many);
}

uint64_t RowsOf(const WaitingChanges& changes) {
  return changes.corrections + changes.revocations + changes.reinstatements + changes.suspensions +
         changes.misfits + changes.new_rows;
}

std::string WhyRowsWait(const WaitingChanges& changes) {
  std::vector<std::string> names;
  names.reserve(changes.tables.size());
  for (const auto& [name, time] : changes.tables) names.push_back(fmt::format("{} of {}", name, time));
  if (names.size() > 2) names = {fmt::format("{} tables up to {}", names.size(), names.back())};
  const std::string tables =
      fmt::format("{} from the source \"{}\"", fmt::join(names, " and "), changes.source);
  if (changes.is_answered && RowsOf(changes) == 0)
    return fmt::format("No row of {} is held any longer, but no valid row has lifted their suspensions.",
                       tables);
  if (changes.is_answered)
    return fmt::format(
        "Rows of {} were let through, but later tables have lacked them. Publish that table again.", tables);
  if (!changes.needs_table)
    return fmt::format("Statuses in {} wait, because a watched folder changes none without a person.",
                       tables);
  if (changes.is_earlier_table)
    return fmt::format(
        "Rows of {} are held. The table equals that of {}, and would take back changes of {} of {}. Either "
        "may be the right one.",
        tables, changes.earlier_time, changes.later_table.name, changes.later_table.time);
  return fmt::format(
      "Rows of {} are held, because a table had more than {} of one kind, together with the source's other "
      "runs of 20 hours.",
      tables, CountInWords(changes.limit, "change", "changes"));
}

}  // namespace

std::string AttributeInWords(const std::string& name) {
  return absl::StrReplaceAll(name, {{"father_", "father's "},
                                    {"mother_", "mother's "},
                                    {"party_1_", "first spouse's "},
                                    {"party_2_", "second spouse's "},
                                    {"_latin", " in Latin letters"},
                                    {"mrz", "MRZ"},
                                    {"_", " "}});
}

WaitingChanges WaitingChanges::Of(const RunMemory& memory, const identity::RecordType& type) {
  const HoldReason& reason = memory.reason;
  WaitingChanges sum{memory.source, std::string(type.name), reason.records, reason.limit};
  sum.is_earlier_table = reason.earlier_ms != 0;
  if (sum.is_earlier_table) {
    sum.earlier_time = TimeText(reason.earlier_ms);
    sum.later_table = {reason.later.name, TimeText(reason.later.time_ms)};
  }
  sum.needs_table = false;
  const std::array counts = {&sum.corrections, &sum.revocations, &sum.reinstatements,
                             &sum.suspensions, &sum.misfits,     &sum.new_rows};
  std::array<uint64_t, identity::kSlotCount> changed{}, removed{};
  std::set<uint32_t> tables;
  for (const RowChange* const one : memory.InQuestion()) {
    if (one->kind < counts.size()) ++*counts[one->kind];
    sum.is_answered = one->state != RowChange::kWaiting;
    sum.needs_table |= one->needs_table;
    sum.provisional += one->meanwhile == RowChange::kProvisionally;
    sum.not_suspended += one->EndsRecord() && one->meanwhile == RowChange::kNotSuspended;
    for (const RowChange::Attribute& attribute : one->attributes)
      ++(attribute.is_removed ? removed : changed).at(attribute.slot);
    tables.insert(one->table);
  }
  // Provisional suspensions alone leave nothing to let through.
  sum.is_answered |= RowsOf(sum) == 0;
  for (const uint32_t table : tables)
    sum.tables.push_back({memory.held_tables.at(table).name, TimeText(memory.held_tables.at(table).time_ms)});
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
  std::vector<std::string> all = {WhyRowsWait(*this)};
  const auto say = [&](uint64_t count, std::string sentence) {
    if (count > 0) all.push_back(std::move(sentence));
  };
  say(corrections, share(corrections) + " would be corrected, which ends their printed certificates.");
  for (const auto& [name, changed, removed] : attributes) {
    say(changed, fmt::format("The {} would change in {}.", AttributeInWords(name), share(changed)));
    say(removed, fmt::format("The {} would be removed from {}.", AttributeInWords(name), share(removed)));
  }
  say(revocations, CountInWords(revocations, "number", "numbers") + " would be revoked for ever.");
  say(suspensions, share(suspensions) + " would be suspended.");
  say(reinstatements, share(reinstatements) + " would be reinstated.");
  say(misfits, CountInWords(misfits, "row does", "rows do") +
                   " not fit the published records. Such a row has another person's number, repeats a record "
                   "under another number, or would change its record with a doubtful value, without "
                   "--correct, or in a watched folder.");
  say(new_rows, CountInWords(new_rows, "new row waits", "new rows wait") + " too.");
  say(provisional, CountInWords(provisional, "record is", "records are") + " suspended provisionally.");
  say(not_suspended, CountInWords(not_suspended, "record stays", "records stay") +
                         " valid meanwhile, although the table revokes or suspends them.");
  return all;
}

}  // namespace symbolon::office
