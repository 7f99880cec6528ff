#pragma once
// Searches a vault's records, and returns the results page by page. It writes nothing to the audit log.

#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// A record must match every member that is set. A type alone finds nothing.
struct RecordQuery {
  std::string words{};  // a number or names; "CODE:WORDS" searches the records of one office
  Bytes born{};         // a canonical partial date
  std::string parent{}, type{};
  std::optional<OfficeId> office{};
  // If true, names need only sound alike. A search with a date of birth always matches names that way.
  bool similar = false;
  uint64_t after = 0;  // the previous page's RecordPage::next
  // A number also finds the eVisas for the passport with that number, after all other records. A search that selects
  // records for a change must not set this.
  bool by_passport = false;
  bool lists_all = false;  // Without words, every record matches.

  // If this is true, call SearchIndex::CatchUp first, or the search reads all versions that are not indexed yet.
  bool needs_search_keys() const { return similar || !born.empty() || !parent.empty(); }
};

// One page of results. It reveals nothing about records that the user may not see.
struct RecordPage {
  std::vector<RecordId> ids{};
  std::optional<uint64_t> next{};   // the cursor for RecordQuery::after, if more follow
  std::optional<OfficeId> named{};  // the office whose code the words begin with
  std::optional<uint64_t> total{};  // the number of all results, if they are ordered by birth
};

// Returns the matching record versions, the newest first. In a search by register number, the records that the office
// has filed under that number come before other records with that number.
absl::StatusOr<RecordPage> FindPage(VaultWithSearch& vault, RecordQuery query, size_t most);
// Orders the results by date of birth, the youngest first. The dates are encrypted, so with more than 500 results it
// works like FindPage, and the following pages must come from FindPage.
absl::StatusOr<RecordPage> FindPageByBirth(VaultWithSearch& vault, RecordQuery query, size_t most);

}  // namespace symbolon::office
