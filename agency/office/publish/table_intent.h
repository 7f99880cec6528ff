#pragma once
// Describes what publishing a table would do, for the clerk who has to approve it.

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "identity/record.h"
#include "office/model/given_record.h"
#include "office/model/held_record.h"
#include "office/vault/approvals/approvals.h"

namespace symbolon::office {

// Builds the Intent, the description of a change that an approval is bound to. The intent includes a hash of all rows'
// values after the mapping was applied, and lists the first rows for the approver.
class TableIntent {
 public:
  // `number` is the register number as it was written.
  void AddNew(const identity::Record& record, ByteView number);
  void AddCorrection(RecordId id, const HeldRecord& before, const identity::Record& after);
  // Returns the intent. `file` is the table's digest, and `exported` the number of credentials to be written.
  Intent Finish(const Digest& file, uint64_t exported, uint64_t keep_years) const;

 private:
  // Adds the record's values to the running hash `values_`.
  void Cover(const identity::Record& record);

  uint64_t fresh_ = 0;  // the number of new records
  bool is_restricted_ = false;
  std::vector<RecordId> corrected_;
  std::vector<std::string> shown_;  // the lines that the approver sees
  Digest values_{};
};

// Returns "; given_name: Gena → Gina" for each value that differs.
std::string ChangedValuesText(const identity::Record& before, const identity::Record& after);

}  // namespace symbolon::office
