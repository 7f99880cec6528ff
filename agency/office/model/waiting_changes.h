#pragma once
// Sums up the held rows that a case `past_limit` asks about. It has no personal data.

#include <string>
#include <vector>

#include "client/field_list.h"
#include "identity/record.h"
#include "office/model/run_memory.h"

namespace symbolon::office {

struct WaitingChanges {
  struct Attribute {
    std::string name;
    uint64_t changed = 0, removed = 0;  // in so many records
    SYMBOLON_FIELDS(name, changed, removed);
  };
  struct Table {
    std::string name{}, time{};
    SYMBOLON_FIELDS(name, time);
  };

  std::string source{}, record_type{};
  uint64_t records = 0;  // The office has so many of this type.
  uint64_t limit = 0;
  std::vector<Table> tables{};  // The rows come from these, the oldest first.
  // The source has sent the same table at `earlier_time`, and it would take back changes of `later_table`.
  bool is_earlier_table = false;
  std::string earlier_time{};
  Table later_table{};
  bool is_answered = false;  // A clerk has let the rows through, but their table has not come again.
  bool needs_table = true;   // Otherwise they come from a watched folder, and a confirmation applies them.
  uint64_t corrections = 0, revocations = 0, reinstatements = 0, suspensions = 0, misfits = 0, new_rows = 0;
  uint64_t provisional = 0;    // So many records are suspended until the question is settled.
  uint64_t not_suspended = 0;  // So many records stay valid, although their rows revoke or suspend them.
  std::vector<Attribute> attributes{};  // of the corrections
  SYMBOLON_FIELDS(source, record_type, records, limit, tables, is_earlier_table, earlier_time, later_table,
                  is_answered, needs_table, corrections, revocations, reinstatements, suspensions, misfits,
                  new_rows, provisional, not_suspended, attributes);

  static WaitingChanges Of(const RunMemory& memory, const identity::RecordType& type);
  // Returns why the rows wait, and then what they would do, such as "The father's given name would be removed from 40 of
  // 40 births."
  std::vector<std::string> Sentences() const;
};

// Returns a text such as "father's given name".
std::string AttributeInWords(const std::string& name);

}  // namespace symbolon::office
