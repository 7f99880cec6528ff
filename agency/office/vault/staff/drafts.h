#pragma once
// Stores drafts, the forms that a user has begun to fill in but not submitted. A draft is encrypted, only its author
// can read it, and nothing is logged. A request for approval can have a draft too. That draft holds the call which
// the author repeats once a second clerk has approved it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "office/model/approval.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

inline constexpr uint64_t kDraftLastsMs = kRequestLastsMs;  // counted from a draft's last change
inline constexpr size_t kMostDrafts = 10'000;               // per author, not counting drafts of requests
inline constexpr size_t kMaxDraftBytes = 256 << 10, kMaxFormNameBytes = 100;

// Erasing a record also deletes the drafts that refer to it through `number`, `record` or `request`.
struct Draft {
  std::string form{};  // the form's name; an author has at most one draft for each form
  std::string text{};  // personal data
  uint64_t time_ms = 0;
  std::optional<uint64_t> number{};  // the keyed hash of the register number of an unpublished record
  std::optional<RecordId> record{};
  std::optional<uint64_t> request{};
};

// Reads and writes the drafts of one person in one office. Drafts survive a log-out and a change of passphrase.
class Drafts {
 public:
  Drafts(VaultWithRecords& vault, const Actor& author);

  // Adds the draft, or replaces the existing draft of the same form. Past a limit, it fails with `draft_too_large` or
  // `too_many_drafts`.
  absl::Status Put(const Draft& draft);
  absl::Status Remove(const std::string& form);
  absl::Status RemoveAll();
  // Returns the drafts that have not expired, the newest first.
  absl::StatusOr<std::vector<Draft>> List(uint64_t now_ms);
  // Returns the newest drafts that do not belong to a request for approval.
  absl::StatusOr<std::vector<Draft>> Forms(uint64_t now_ms, size_t most);
  // Returns the text of the form's draft, which is empty if there is none.
  absl::StatusOr<std::string> TextOf(const std::string& form, uint64_t now_ms);
  // Returns the draft of this request for approval. Its text is empty if no call has been saved for the request.
  absl::StatusOr<Draft> OfRequest(uint64_t request);

 private:
  uint64_t MarkOf(const std::string& form) const { return vault_.key().NumberHash(whose_ + "\n" + form); }
  absl::StatusOr<std::vector<Draft>> Read(Statement rows);

  VaultWithRecords& vault_;
  Database& database_;
  const std::string whose_;  // identifies the author and the author's office
};

// Returns false if the draft's record is now hidden from the current user, or is erased. Older software releases did
// not delete the drafts of an erased record.
absl::StatusOr<bool> MayShowDraft(VaultWithRecords& vault, const Draft& draft);

// Removes everybody's drafts about these versions. Call it in the transaction that erases them.
absl::Status DestroyDraftsOf(Database& database, const IdRanges& versions);

// These remove the draft of one request for approval, and those of all requests about these versions.
absl::Status DestroyDraftOfRequest(Database& database, uint64_t request);
absl::Status DestroyDraftsOfRequestsAbout(Database& database, const IdRanges& versions);
// These remove everybody's expired drafts, and all drafts.
absl::Status DestroyExpiredDrafts(Database& database, uint64_t now_ms);
absl::Status DestroyAllDrafts(Database& database);

}  // namespace symbolon::office
