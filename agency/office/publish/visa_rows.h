#pragma once
// Applies the rules of rules/match_visa.h to the rows of one table.

#include <absl/container/flat_hash_set.h>

#include <map>
#include <optional>

#include "office/publish/publish_options.h"
#include "office/rules/match.h"
#include "office/rules/match_visa.h"

namespace symbolon::office {

// Not thread-safe. The constructor's arguments must outlive it.
class VisaRows {
 public:
  VisaRows(Vault& vault, const PublishOptions& options, const Mapping& mapping)
      : vault_(vault), options_(options), mapping_(mapping) {}

  // If the row corrects or ends a visa whose zone has other optional data, `found` becomes its comparison with that
  // visa. If that is in doubt, a valid row becomes kUndecided, and another gets `found.doubtful_visas`. A row that
  // changes a status and omits the data gets them in `record`. Other documents and records are left alone.
  absl::Status Review(identity::Record& record, ByteView number, std::optional<RowStatus> status,
                      Comparison& found);

 private:
  absl::StatusOr<std::vector<OtherVisa>> OtherVisas(const identity::Record& record, ByteView number);
  absl::Status CompareWithVisa(const HeldRecord& visa, bool keeps_data, identity::Record& record,
                               ByteView number, std::optional<RowStatus> status, Comparison& found);

  Vault& vault_;
  const PublishOptions& options_;
  const Mapping& mapping_;
  // The numbers and series of the table's rows. Few tables need them, so they are read on first use.
  std::optional<absl::flat_hash_set<Bytes>> listed_;
  // The series of the first row that was matched with each visa. Two rows cannot both correct one visa.
  std::map<RecordId, Bytes> claimed_;
};

}  // namespace symbolon::office
