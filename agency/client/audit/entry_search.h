#pragma once
// Lists and shows the entries of an audited ledger. docs/specification/json.md has the fields of the results.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <vector>

#include "client/audit/dated_ahead.h"
#include "client/audit/dated_behind.h"
#include "client/audit/entry_archive.h"
#include "client/json.h"

namespace symbolon {

// A ledger that an audit has found to be sound.
struct AuditedLedger {
  const EntryArchive& archive;
  // This names the signed head: "network", "entries", "root", "head", "head_time" and "signed_by", as in AuditJson.
  Json head;
  std::vector<DatedAhead> dated_ahead;
  std::vector<DatedBehind> dated_behind;
};

// An empty field matches all entries.
struct EntryFilter {
  std::string first{}, last{};  // These are days or times, as for ParsePeriod. Both are included.
  std::string agency{};
  std::string kind{};  // This is one of kEntryFilterKinds.
  std::string key{};   // This is a key of `agency`, as in EntrySigner.
};

// The next two functions fail with InvalidArgument, listing the choices, if the filter names what the ledger has never
// had. So a typing error never looks like an empty result.

// Returns the newest `limit` entries that match and have an index below `before`, each with its first changes only.
absl::StatusOr<Json> ListEntries(const AuditedLedger& ledger, const EntryFilter& filter, uint64_t before,
                                 uint64_t limit);
// Gives `take` every entry that matches, oldest first and with all its changes. Returns their number.
absl::StatusOr<uint64_t> ForEachEntry(const AuditedLedger& ledger, const EntryFilter& filter,
                                      const std::function<absl::Status(const Json&)>& take);

// Sets `dated_ahead` and `dated_behind` in `answer` if the filter has days, and wrong dates may hide matches or give false ones.
absl::Status NoteWrongDates(const AuditedLedger& ledger, const EntryFilter& filter, Json& answer);

// Returns any entry, also one of Raft's own, with all its changes, its bytes, and its inclusion proof for the signed
// head. Fails with NotFound (`no_such_entry`) if the audited ledger does not have it.
absl::StatusOr<Json> ShowEntry(const AuditedLedger& ledger, uint64_t index);

// Returns {"agency", "key"} for each signer, with "public_key" if the key is known and "valid_before" if it has an end.
Json SignersJson(const EntryArchive& archive, const ledger::EntryHeader& header);

}  // namespace symbolon
