#include "office/vault/outbox/published_counts.h"

#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "office/vault/database/open_database.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// It reads in pages, because a database server sends all rows of an answer at once.
absl::StatusOr<PublishedCounts> CountPublished(const std::string& place) {
  ASSIGN_OR_RETURN(const std::unique_ptr<Database> database, OpenDatabase(place, /*create=*/false));
  PublishedCounts counts;
  for (uint64_t next = 0;;) {
    const uint64_t from = next;
    ASSIGN_OR_RETURN(
        Statement page,
        database->UseWith("SELECT first, signed FROM batches WHERE first >= ?1 AND length(receipt) > 0 "
                          "AND attestation + 0 < ?2 ORDER BY first LIMIT 10000",
                          from, kOfPredecessor));
    while (true) {
      ASSIGN_OR_RETURN(const bool has_row, page.Step());
      if (!has_row) break;
      next = page.Integer(0) + 1;
      ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(page.Blob(1)));
      PublishedCount& count = counts[batch.header.record_type];
      count.records += batch.header.count;
      ++count.batches;
      if (batch.header.count == 1) ++count.single_records;
    }
    if (next == from) return counts;
  }
}

}  // namespace symbolon::office
