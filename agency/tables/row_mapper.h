#pragma once
// Turns one row of a file into a record, as the mapping says.

#include <absl/container/flat_hash_set.h>

#include <bitset>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "identity/canonical/value.h"
#include "identity/record.h"
#include "tables/mapping.h"
#include "tables/row_reading.h"

namespace symbolon::office {

// Why something in a file was refused, or warned about. It says where the value is, but never the
// value itself.
struct Refusal {
  uint64_t line = 0;  // physical line where the row starts, from 1
  // The name in the header, or several names joined by '+'. A slot's name if the value comes from no column.
  // Empty if the whole row is refused.
  std::string column;
  identity::RejectCode reason = identity::RejectCode::kBadEncoding;
  uint64_t earlier_line = 0;  // of kDuplicateKey, kSamePerson and the like: the row that has the same
  std::bitset<identity::kSlotCount>
      slots{};  // A doubt concerns these attributes, or the whole row if there are none.

  // The name for reports.
  std::string_view reason_code() const { return identity::ReasonName(reason); }
  bool operator==(const Refusal&) const = default;
};

// Sets Refusal::slots of each doubt about a column, unless they are set.
void NameDoubtedSlots(const Mapping& mapping, std::span<Refusal> warnings);

// Tells whether the warning is a doubt about a value that `row` would newly attest. `published` is its record, or null.
bool DoubtsNewValue(const Refusal& warning, const identity::Record& row, const identity::Record* published);

// Sets the slots that come from the security object of a chip (the bytes of EF.SOD), or says why not. The MRZ is there.
using ChipReader =
    std::function<std::optional<identity::RejectCode>(ByteView ef_sod, identity::Record& record)>;

// Maps the rows of one file. Thread-safe after construction.
class RowMapper {
 public:
  // `header` has the position of every column that `mapping` uses, by its name as CanonicalText() gives
  // it. Both must live as long as this object. `current_year` decides the century of birth dates in the
  // format MRZ.
  RowMapper(const Mapping& mapping, const ColumnPositions& header, int current_year, ChipReader read_chip);

  // Sets the slots of `record` from the cells of a row, and then the derived slots. Sets `key` to the number in
  // the key slot with its parts (NumberInParts). Appends to `refusals`, in slot order and without lines, and to
  // `warnings`. If anything is refused, the record is incomplete. Cells beyond `kinds` are text.
  // Returns the number as it is written, if that differs from `key`.
  Bytes Map(const std::vector<std::string>& cells, identity::Record& record, Bytes& key,
            std::vector<Refusal>& refusals, std::vector<Refusal>& warnings,
            std::span<const CellKind> kinds = {}, RowReading* reading = nullptr) const;
  // The same record and key, for cells of which Map has refused none.
  Bytes MapChecked(const std::vector<std::string>& cells, identity::Record& record, Bytes& key,
                   std::span<const CellKind> kinds, RowReading* reading = nullptr) const;
  // Whether a cell of the field has anything but a placeholder.
  bool IsFilled(const std::vector<std::string>& cells, const FieldMapping& field) const;

 private:
  class Row;

  const Mapping& mapping_;
  const ColumnPositions& header_;
  int current_year_;
  ChipReader read_chip_;
  absl::flat_hash_set<std::string> like_none_;  // the placeholders in upper case
  bool stay_may_have_other_unit_ = false;       // The heading names a unit, but the mapping does not.
};

}  // namespace symbolon::office
