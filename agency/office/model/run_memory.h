#pragma once
// What an office remembers of the runs of a source whose mapping has version 4. A run may make only a few corrections,
// revocations and lifted suspensions. Past that limit, they wait for a person (docs/specification/office.md#the-limit-of-a-run).

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "client/field_list.h"
#include "office/model/act.h"

namespace symbolon::office {

// A change that a row has asked for, and that was not applied.
struct WithheldChange {
  // Vaults store these numbers. A closed change is no longer asked about, but its suspension may still stand.
  enum State : uint8_t { kWaiting, kConfirmed, kClosed };

  uint64_t number = 0;           // a hash of the row's number
  Act act = Act::kCorrect;       // It is kCorrect, kRevoke or kReinstate.
  uint64_t values = 0;           // a hash of what would change, so that a confirmation covers nothing else
  SlotSet changed{}, removed{};  // A correction gives these attributes a value, and removes those.
  State state = kWaiting;
  // The source has suspended the record only in place of this revocation.
  bool has_suspended = false;
  uint64_t example = 0;  // the id under which Cases keeps the row to show it, or 0
  uint64_t version = 0;  // This version of the record would have been revoked.

  auto Key() const { return std::tuple(number, act, values); }
  bool operator==(const WithheldChange&) const = default;
};

struct RunMemory {
  // The changes that one run has made without a confirmation. They count until `until_ms`.
  struct Tally {
    Act act = Act::kCorrect;
    uint64_t until_ms = 0, count = 0;
    bool operator==(const Tally&) const = default;
  };
  // A table, with the time of its first run, and the publication of that run or 0.
  struct Table {
    uint32_t checksum = 0;
    uint64_t time_ms = 0, publication = 0;
    bool operator==(const Table&) const = default;
  };

  std::string source{};
  std::vector<Tally> tallies{};
  std::vector<Table> tables{};             // the oldest first
  std::vector<WithheldChange> withheld{};  // in the order of their keys
  // These describe the last run that has withheld a change: its table's name, the office's records of the type, the limit, and
  // whether the table was an earlier one.
  std::string origin{};
  uint64_t records = 0, limit = 0;
  bool is_earlier_table = false;

  // Returns how many changes of this kind count at that time.
  uint64_t Counted(Act act, uint64_t now_ms) const;
  bool operator==(const RunMemory&) const = default;
};

// Sums up the changes that wait for a confirmation. It has no personal data.
struct WaitingChanges {
  struct Attribute {
    std::string name;
    uint64_t changed = 0, removed = 0;  // in so many records
    SYMBOLON_FIELDS(name, changed, removed);
  };

  std::string source{}, record_type{};
  uint64_t records = 0;  // The office has so many of this type.
  uint64_t limit = 0;
  bool is_earlier_table = false;  // The source has sent the same table before.
  uint64_t corrections = 0, revocations = 0, reinstatements = 0;
  std::vector<Attribute> attributes{};  // of the corrections
  SYMBOLON_FIELDS(source, record_type, records, limit, is_earlier_table, corrections, revocations,
                  reinstatements, attributes);

  static WaitingChanges Of(const RunMemory& memory, const identity::RecordType& type);
  uint64_t count() const { return corrections + revocations + reinstatements; }
  // Returns why the changes wait, and then what they would do, such as "The father's given name would be removed from 40 of
  // 40 births."
  std::vector<std::string> Sentences() const;
};

}  // namespace symbolon::office
