#pragma once
// What an office remembers of one source's runs. A run may make only a few changes of each kind. A table with more is held
// whole until a person has answered its question (docs/specification/office.md#the-limit-of-a-run).

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "office/model/act.h"
#include "office/model/ids.h"
#include "tables/doubts.h"

namespace symbolon::office {

inline constexpr uint64_t kMsOfHour = 3'600'000;
// Runs within this time share one allowance, so nightly runs never do.
inline constexpr uint64_t kAllowanceSharedMs = 20 * kMsOfHour;
inline constexpr uint64_t kMostAllowanceDays = 31;

// What one row of a table asks for. It has hashes, and no personal data.
struct RowChange {
  // Vaults store the numbers of these enums. The limit counts each of the first five kinds by itself.
  enum Kind : uint8_t {
    kCorrection,
    kRevocation,
    kLifting,
    kSuspension,
    kMisfit,
    kNewRow,
    kProvisional,  // No row asks for the record's provisional suspension any longer, but none has lifted it.
  };
  static constexpr size_t kCountedKinds = kMisfit + 1;
  // A confirmed change is not counted again. A released one is, and both only wait for their table to come again.
  enum State : uint8_t { kWaiting, kConfirmed, kReleased };
  // How the source has suspended the record meanwhile, if the row would revoke or suspend it.
  enum Meanwhile : uint8_t { kNotSuspended, kProvisionally, kSuspendedBefore };

  struct Attribute {
    uint8_t slot = 0;
    bool is_removed = false;
    uint64_t mark = 0;  // as MarkOfChangedValue gives it
    bool operator==(const Attribute&) const = default;
  };

  uint64_t number = 0;  // a hash of the row's number
  Kind kind = kCorrection;
  uint64_t values = 0;  // a hash of what would change, so that a confirmation covers nothing else
  // A new row that the answer to a doubt has released has its table's checksum in `values`.
  RecordId record{};                    // This is the version that would change, or kNoRecord.
  std::vector<Attribute> attributes{};  // of a correction, or of a misfit that would be one

  // The following are set once the row is held.
  State state = kWaiting;
  Meanwhile meanwhile = kNotSuspended;
  bool needs_table =
      true;  // Otherwise the rest of its table was applied, and a confirmation makes this change at once.
  uint32_t table = 0;    // its place in RunMemory::held_tables
  uint64_t example = 0;  // the id under which Cases keeps the row to show it, or 0

  auto Key() const { return std::tuple(number, kind, values); }
  bool EndsRecord() const { return (kind == kRevocation || kind == kSuspension) && record != kNoRecord; }
  // Returns the act whose rule for approvals covers the change. A misfit or a new row has none of its own.
  std::optional<Act> act() const;
  bool operator==(const RowChange&) const = default;
};

// A table's name, with the time of its run.
struct DatedTable {
  std::string name{};
  uint64_t time_ms = 0;
  bool operator==(const DatedTable&) const = default;
};

// Why a table's rows are held.
struct HoldReason {
  uint64_t records = 0;  // The office has so many of the table's type.
  uint64_t limit = 0;
  // If the table equals an earlier one, this is the time of that run, and `later` is a run whose changes it would take back.
  uint64_t earlier_ms = 0;
  DatedTable later{};
  bool operator==(const HoldReason&) const = default;
};

// The rows of a source that one doubt about one column holds. It has hashes, and no personal data.
struct OpenDoubt {
  struct Row {
    uint64_t number = 0;  // as in RowChange
    // An answer is stored under one of these marks (MarkForAnswer).
    uint64_t of_real = 0, of_text = 0;
    uint32_t table = 0;  // the checksum of the last table that has listed it

    uint64_t MarkForAnswer(identity::RejectCode doubt, DoubtAnswer answer) const;

    auto operator<=>(const Row&) const = default;
  };

  std::string column{};  // It is empty for a doubt about whole rows.
  identity::RejectCode reason{};
  bool may_be_none = false;
  DatedTable table{};                       // the last one with such rows
  std::vector<Row> rows{};                  // in ascending order
  std::map<uint32_t, DatedTable> tables{};  // those of all rows, by their checksums
  std::vector<uint64_t> examples{};         // the ids under which Cases keeps rows to show them

  bool operator==(const OpenDoubt&) const = default;
};

struct RunMemory {
  // A change that a run has made without a confirmation. It counts until `until_ms`, and only once if its run is repeated.
  struct Counted {
    RowChange::Kind kind = RowChange::kCorrection;
    uint64_t mark = 0, until_ms = 0;
    bool operator==(const Counted&) const = default;
  };
  // An applied table, with the time of its first run, and the publication of that run or 0.
  struct Table {
    uint32_t checksum = 0;
    uint64_t time_ms = 0, publication = 0;
    bool operator==(const Table&) const = default;
  };

  std::string source{};
  std::vector<Table> tables{};  // the oldest first
  uint64_t last_table_ms = 0;   // A held or refused table does not count.
  // The runs until this time share an allowance of so many days.
  uint64_t shared_until_ms = 0, shared_days = 0;
  std::vector<Counted> counted{};
  std::set<uint64_t> misfits{};  // Applied runs have had the misfits with these marks.
  std::set<uint64_t>
      kept_values{};  // A clerk has kept the published value against the changes with these marks.

  std::vector<RowChange> held{};  // in the order of their keys
  std::vector<DatedTable> held_tables{};
  HoldReason reason{};      // of the last held table
  bool is_overdue = false;  // A table has come without some rows that are confirmed or released.

  // A clerk has said that the source sends all parts of its list within so many days. It is 0 if each table is the whole list.
  uint64_t parts_days = 0;
  std::map<uint64_t, uint64_t>
      last_listed_ms{};  // by the numbers whose suspending rows a table has lacked since

  std::set<RecordId> replaced{};  // The source has published renewals of these documents.

  std::vector<OpenDoubt> doubts{};
  std::map<uint64_t, DoubtAnswer> doubt_answers{};  // by the marks of OpenDoubt::Row

  // Returns the open doubt with the column and reason of `like`, which is added without rows if there is none.
  OpenDoubt& DoubtLike(const OpenDoubt& like);
  // Tells whether a row with this number is held, by the limit or by a doubt.
  bool HasRowFor(uint64_t number) const;
  bool HasRows() const { return !held.empty() || !doubts.empty(); }

  // Returns for how many days a run at this time has an allowance.
  uint64_t AllowanceDays(uint64_t now_ms) const;
  // Returns the held rows that the case `past_limit` is about: those that wait, or else those that are overdue.
  std::vector<const RowChange*> InQuestion() const;
  // Returns the held row with the same key, or null.
  const RowChange* FindHeld(const RowChange& change) const;
  std::span<const RowChange> HeldFor(uint64_t number) const;
  bool operator==(const RunMemory&) const = default;
};

// Tells whether a person has confirmed exactly this change.
inline bool IsConfirmed(const RunMemory& memory, const RowChange& change) {
  const RowChange* const held = memory.FindHeld(change);
  return held != nullptr && held->state == RowChange::kConfirmed;
}

// Returns how many changes of each kind a source may make, unless its mapping has `change_limit`.
uint64_t DefaultAllowance(uint64_t records, uint64_t days);

}  // namespace symbolon::office
