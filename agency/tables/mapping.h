#pragma once
// A mapping file says how the columns of an export become the slots of a record type (docs/specification/records.md section
// 3). The registry writes it in TOML. The whole file is checked before any row is read.

#include <absl/container/flat_hash_map.h>
#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "identity/canonical/date.h"
#include "identity/canonical/value.h"
#include "identity/catalogue/catalogue.h"
#include "tables/doubts.h"
#include "tables/table/table.h"
#include "tables/text/stay_length.h"

namespace symbolon::office {

inline constexpr size_t kMaxMappingBytes = 1 << 20;

// ParseMapping converts the files of earlier versions, so no other code knows them.
inline constexpr int kMappingVersion = 4;

// The positions of a table's columns, by their names.
using ColumnPositions = absl::flat_hash_map<std::string, size_t>;

inline bool HoldsDate(const identity::Slot& slot) {
  return slot.type == identity::ValueType::kDate || slot.type == identity::ValueType::kPartialDate ||
         slot.type == identity::ValueType::kBirthDate;
}

// identity::CanonicalValue, but a number may have letters of any script.
identity::Canonical<Bytes> ValueOfSlot(const identity::Slot& slot, ByteView raw,
                                       const identity::ValueOptions& options = {});

// Begins the comment about a question that is open. The rest of its line may show personal data.
inline constexpr std::string_view kOpenQuestion = "# please check: ";
// The same, if nothing may be published before the answer.
inline constexpr std::string_view kRequiredQuestion = "# please check: (required) ";

// What a table says of a row. Of several columns, the last in this order counts.
enum class RowStatus : uint8_t { kValid, kSuspended, kLeaveOut, kRevoked };
inline constexpr std::string_view kRowStatusNames[] = {"valid", "suspended", "leave_out", "revoked"};

struct StatusMapping {
  static constexpr char kAnyText[] = "*";

  // What stands for a text and all that differ only in numbers: "void since #.#.#". A lone "*" becomes "\*".
  static std::string PatternOf(const std::string& text);

  std::string column;
  std::map<std::string, RowStatus> values;

  // Of a canonical text, in any letter case.
  std::optional<RowStatus> Find(const std::string& text) const;
};

// A column whose texts say which dates are estimated. Only the year of such a date is kept.
struct EstimateColumn {
  std::string column;
  std::vector<std::string> estimated{};  // It has at least one text.
  std::vector<std::string> exact{};      // "*" stands for all other texts.

  // Returns nothing for a text that the mapping has not foreseen. The usual words for yes and no need not be listed.
  std::optional<bool> IsEstimated(const std::string& text) const;
  bool ListsAsEstimated(const std::string& text) const;
};

// Where the value of one slot comes from.
struct FieldMapping {
  const identity::Slot* slot = nullptr;

  std::vector<std::string> columns;  // names as CanonicalText() gives them; empty for a constant
  std::string join = " ";            // put between columns that are not empty
  std::optional<std::string> constant;
  bool from_mrz = false;  // the machine-readable zone of the row has the value

  // Translates the text of the column. A text that is not in the table is refused, unless it is empty.
  std::optional<std::map<std::string, std::string>> values;
  // Texts that mean "none" in this field, beside those of the mapping. A date does so however it is written.
  std::vector<std::string> placeholders;

  identity::DateFormat date_format;
  identity::Calendar calendar = identity::Calendar::kGregorian;
  std::optional<int> utc_offset;  // in minutes: times in UTC, or without a zone, are moved by it
  std::string lang;               // ISO 639-1; empty if not declared

  std::optional<EstimateColumn> drop_below_year_if;
  std::optional<bool> remove_titles;  // Without this setting, a title in a name is a doubt.
  bool remove_dit = false;       // Removing titles also cuts a name such as "Valdrin dit Lacombe" at "dit".
  std::optional<TimeUnit> unit;  // What the numbers of a visa's stay count; the default is days.
  // Whether a name with a sign that no name has is refused, or published. Without it, such a name is a doubt.
  std::optional<bool> refuse_signs;
  // A proposal chose this date of registration, and its comment is still there.
  bool is_guessed_by_cells = false;
  // A proposal may have taken this expiry date of a visa from its passport, without a question.
  bool may_be_of_passport = false;

  // The field's name in reports: its column, several columns joined by '+', or for a constant the
  // slot's name.
  std::string ReportedColumn() const;
  // The entry of `values` for the text, also if that is in another letter case. nullptr if there is none.
  const std::string* Translate(const std::string& text) const;
};

// What stood in a column, without personal data: a checksum such as "~3fa9" for each text, or "*" for many; "" for empty cells
// beside others; and the vocabulary's words for "not valid". An empty column has none.
using ColumnCodes = std::set<std::string>;
struct KnownColumn {
  std::string name{};  // empty unless the mapping file lists it
  ColumnCodes codes{};
  bool is_in_question = false;  // an earlier table has raised a question that is still open
};
using KnownColumns = std::map<std::string, KnownColumn>;  // by ColumnKey

struct Mapping {
  const identity::RecordType* type = nullptr;
  uint64_t keep_years = 0;  // then the office erases the records; 0: never
  TableSettings table;
  std::vector<std::string> placeholders;  // texts that mean "none", as CanonicalText() gives them
  std::vector<FieldMapping> fields;       // in slot order, at most one for each slot; all that a record needs
  std::string ef_sod;                     // the column with the chip's security object; empty for none
  std::vector<StatusMapping> statuses;
  bool has_status_table = false;   // so somebody has said which columns have a status, if any
  std::vector<size_t> open_lines;  // with kRequiredQuestion
  KnownColumns known_columns{};    // of the table that it was made for
  bool lists_columns = false;      // no mapping of a release before 0.4.0 does
  std::string
      source{};  // It names the register or list that its tables come from, perhaps by NameOfUnnamedSource.
  bool only_statuses = false;              // its tables change no value, and publish no valid record
  std::optional<uint64_t> change_limit{};  // It replaces the default limit of a run.
  std::vector<StatedAnswer> doubt_answers{};
  std::vector<std::string> former_sources{};  // These unnamed sources get the name in `source`.

  KnownColumn Known(const std::string& column) const;
  // InvalidArgument (`open_questions`) if it has open lines.
  absl::Status CheckAnswered(const std::string& file_name) const;
  const FieldMapping* Find(const identity::Slot& slot) const;
  // All that it reads, each once, in the order of the fields.
  std::vector<std::string> Columns() const;
};

// Counted from 1.
std::vector<size_t> LinesWith(std::string_view text, std::string_view mark);

// Only messages use `file_name`. Returns InvalidArgument, with file, line and field, for everything that is
// wrong: unknown slots and settings, derived and reserved slots, settings that do not fit the type of the
// slot, constants without a canonical form, and a slot that every record needs but no field fills.
absl::StatusOr<Mapping> ParseMapping(const std::string& toml, const std::string& file_name);

}  // namespace symbolon::office
