// Runs the two checks of register numbers that need a whole table: whether the table has a new numbering scheme, and
// whether a row with an erased record's number is likely to be the erased person's.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "office/publish/survey.h"
#include "office/rules/filing.h"

namespace symbolon::office {

// kNewNumbering is the reason for refusing a whole table. kErasedNumber warns of rows that were left out.
inline constexpr char kNewNumbering[] = "new_numbering", kErasedNumber[] = "erased_number";

// A row that seems to be a stored record with another number.
struct MovedRow {
  RecordId id{};
  uint64_t line = 0;
  // The stored record's number, and the row's number.
  Bytes before{}, after{};
  Resemblance resemblance = Resemblance::kNone;
  bool is_related = false;  // One number is built from the other.
  // The stored record is neither revoked nor suspended.
  bool is_valid = false;
};

// True if the stored record with the row's number is about the same person as the row.
bool HasFoundItsRecord(const Comparison& found);

// Returns the records that may be this row under another number, and that the actor may change, the best match first.
// It looks at the records of the row's person, and at `hinted`, which the caller has found by a part of the row.
absl::StatusOr<std::vector<MovedRow>> FindMoved(Vault& vault, const ImportedRow& row, const Comparison& found,
                                                std::vector<RecordId> hinted,
                                                uint64_t* records_read = nullptr);

// The set of record versions whose register numbers occur in a table, as a bitmap.
class SeenRecords {
 public:
  void Add(RecordId id) {
    if (bits_.size() <= id.value()) bits_.resize(id.value() + 1);
    bits_[id.value()] = true;
  }
  bool Has(RecordId id) const { return id.value() < bits_.size() && bits_[id.value()]; }

 private:
  std::vector<bool> bits_;
};

// Checks one table during the first pass over it. The constructor's arguments must outlive the object.
class TableNumbering {
 public:
  TableNumbering(Vault& vault, const PublishOptions& options, const Mapping& mapping)
      : vault_(vault), options_(options), mapping_(mapping) {}

  // Call this for each good row. If the row has an erased record's number, `found.known` becomes kUndecided (a clerk
  // must decide), unless the table also contains records that are published already.
  absl::Status Review(const ImportedRow& row, Comparison& found);
  // Refuses the whole table if it has a new numbering scheme. Reports the rows that were skipped because they have the
  // numbers of erased records.
  void Finish(Survey& survey, PublishSummary& summary);

 private:
  absl::Status ReviewErased(const ImportedRow& row, Comparison& found);
  absl::StatusOr<bool> BeginsWithPublishedRecords();

  Vault& vault_;
  const PublishOptions& options_;
  const Mapping& mapping_;
  SeenRecords seen_;
  std::map<RecordId, MovedRow> moved_;
  std::map<uint64_t, Bytes> erased_;  // numbers by their lines
  std::optional<bool> has_published_records_;
  // Counts the rows whose number and person are both unknown. It restarts when one of these rows turns out to be
  // renumbered.
  uint64_t strangers_ = 0;
  // `others_` counts the rows whose number or person is known, but for which no single record has both that number and
  // that person. `read_for_others_` counts the records that were read to match these rows, and limits that search.
  uint64_t others_ = 0, read_for_others_ = 0;
};

}  // namespace symbolon::office
