#pragma once
// Answers a search page by page. It logs nothing.

#include "office/vault/vault.h"

namespace symbolon::office {

// A record must match every member that is set. A type alone finds nothing.
struct RecordQuery {
  std::string words{};  // a number or names; "CODE:WORDS" searches the records of one office
  Bytes born{};         // a canonical partial date
  std::string parent{}, type{};
  std::optional<OfficeId> office{};
  bool similar = false;  // Names need only sound alike, as they do with a date of birth.
  uint64_t after = 0;    // the previous page's RecordPage::next

  // If this is true, call SearchIndex::CatchUp first, or the search reads all versions that lack their keys.
  bool needs_search_keys() const { return similar || !born.empty() || !parent.empty(); }
};

// No member depends on the records that the actor may not see.
struct RecordPage {
  std::vector<RecordId> ids{};
  std::optional<uint64_t> next{};   // the cursor for RecordQuery::after, if more follow
  std::optional<OfficeId> named{};  // the office whose code the words begin with
  std::optional<uint64_t> total{};  // the number of all results, if they are ordered by birth
};

// Returns the newest versions first. Those that the office has filed under a number precede the others with that number.
absl::StatusOr<RecordPage> FindPage(Vault& vault, RecordQuery query, size_t most);
// Orders the results by date of birth, the youngest first. The dates are encrypted, so with more than 500 results it works
// like FindPage, and the following pages must come from FindPage.
absl::StatusOr<RecordPage> FindPageByBirth(Vault& vault, RecordQuery query, size_t most);

}  // namespace symbolon::office
