#pragma once
// What checking or publishing a table has found, row by row.

#include <map>
#include <string>
#include <vector>

#include "identity/record.h"
#include "office/model/table_outcome.h"
#include "office/rules/decide.h"
#include "tables/importer.h"

namespace symbolon::office {

// Rows with the same mistake, and corrections, that are kept to be shown; more are only counted (skip_bad writes all bad rows to
// a file).
inline constexpr size_t kMaxShown = 100;
inline constexpr size_t kMostExamples = 10;

// Why a row is bad, or what is odd about it.
struct Refused {
  uint64_t line = 0;
  std::string column;         // empty for the whole row
  std::string reason;         // a code
  std::string why;            // the same in a sentence
  uint64_t earlier_line = 0;  // the row that has the same, if that is the reason
  RowAsItStands row{};        // personal data: only for the person who has the file

  std::string Text() const {
    const std::string other = earlier_line == 0 ? "" : " See line " + std::to_string(earlier_line) + ".";
    return (column.empty() ? "" : column + ": ") + why + other;
  }
};

// A record that was published before and is different in the file.
struct Correction {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  NumberedRecord after;
  bool is_second = false;  // the record was corrected before, so the file may be older than that
};

// A record that was corrected here by hand. The file still has the old version, which is left out.
struct Kept {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  uint64_t corrected_ms = 0;
  NumberedRecord record;
};

// A new record about somebody who seems to have one already, published before with another number.
struct Twice {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  NumberedRecord record;
  Bytes other_number;
};

// A published record whose row has another status.
struct StatusInRow {
  uint64_t line = 0;
  RecordId id{};  // of the stored record
  Act act = Act::kRevoke;
  NumberedRecord record;
};

struct PublishSummary : TableOutcome {
  uint64_t publication = 0;                 // its number, or 0 if there was nothing to do
  std::map<Act, uint64_t> status_counts;    // of the records that are revoked, suspended and reinstated
  std::vector<StatusInRow> status_changes;  // the first kMaxShown of them
  std::vector<Refused> refusals;            // the first kMaxShown of each sum
  std::vector<Refused> odd;                 // about rows that are good, likewise
  std::vector<DoubtQuestion> doubts_with_examples;
  std::vector<Correction> corrections;   // the first kMaxShown
  std::vector<Kept> kept;                // likewise
  std::vector<Twice> twice;              // likewise
  std::vector<NumberedRecord> examples;  // the first kMostExamples good rows, as they are attested
  std::vector<Bytes> example_numbers;    // their numbers, as the register writes them
  std::string twice_file;                // of a watched folder, if somebody seems to be registered twice
  std::string warnings_file;             // of a watched folder, if there are other warnings

  // The first kMaxShown erased numbers that wait for a decision, by their lines.
  std::map<uint64_t, Bytes> erased_numbers;

  // A fault of the whole file stops its good rows too, even with skip_bad.
  bool is_stopped = false;
  // Some refused rows stop the good ones, unless skip_bad is set. Rows that wait for a clerk mostly do not.
  bool has_blocking_rows = false;

  // The number of rows that publishing would attest. Only CheckFile counts them.
  uint64_t to_attest = 0;
};

}  // namespace symbolon::office
