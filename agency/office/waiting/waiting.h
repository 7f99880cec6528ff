#pragma once
// Keeps an office's task list: refused rows, possible duplicates and unprinted records. Nothing here reads all records.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "office/publish/publisher.h"
#include "office/vault/vault.h"
#include "office/vault/writing/task_lists.h"

namespace symbolon::office {

inline constexpr uint64_t kMostRefusedRowsKept = 10'000;  // for each table
// The most refusals that are stored. Each table or single record counts once. A shared vault keeps 100 times as many.
inline constexpr uint64_t kMostRefusalsKept = 1000;

// Two records that seem to be about one person. Both are valid, except that a restricted record (hidden from other
// offices) may be revoked or suspended.
struct PossibleDuplicate {
  uint64_t id = 0;
  uint64_t time_ms = 0;
  std::vector<std::pair<Version, HeldRecord>> records{};
  bool may_return = false;  // One of its records is only suspended, so the pair may need an answer later.
};

// Shows only the tasks of the actor's office. `vault` must outlive it, and be in no transaction. Not thread-safe.
class Waiting {
 public:
  // Opens the list, and destroys the items that are too old.
  static absl::StatusOr<Waiting> Open(Vault& vault, uint64_t now_ms);

  // Keeps the rows that Publish has refused, each until a record with its number is published or erased.
  absl::Status NoteTable(const std::string& name, const std::string& mapping_file,
                         const PublishSummary& summary);
  // Keeps a single refused record until a record with its number is published or erased. `number` is empty if the
  // record has no number.
  absl::Status NoteRecord(const identity::RecordType& type, ByteView number,
                          const std::map<std::string, std::string>& attributes, const std::string& reason,
                          RecordChoices choices = {});

  // Lists the refusals without `mapping` and `text`. This and the other lists have the newest item first.
  absl::StatusOr<std::vector<Unpublished>> Refused(size_t most);
  // Works like Refused, but leaves out the refusals that are also listed as a case for a clerk or as a request for
  // approval.
  absl::StatusOr<std::vector<Unpublished>> RefusedWithoutOtherTask(size_t most);
  // Returns one refusal with its content, or NotFound (`waits_no_more`).
  absl::StatusOr<Unpublished> RefusedInFull(uint64_t id);
  absl::StatusOr<std::vector<PossibleDuplicate>> Duplicates(size_t most, uint64_t last_id = INT64_MAX);
  // Lists the valid versions that were never printed or exported. Each has only its id, attestation and time.
  absl::StatusOr<std::vector<Version>> ToPrint(size_t most, Imports imports = Imports::kIncluded);
  absl::StatusOr<std::optional<uint64_t>> LastBackUpMs();

  // Removes an item: "refused-ID", "duplicate-ID", "request-NUMBER", "column-ID", or "print-ID" for all versions up
  // to that ID. "registered-ID" works like "print-ID", but spares imported versions.
  absl::Status Dismiss(const std::string& item);

 private:
  Waiting(Vault& vault, TaskLists lists, uint64_t now_ms)
      : vault_(&vault), lists_(std::move(lists)), now_ms_(now_ms) {}

  const Actor& actor() const { return vault_->log().actor(); }
  // Reads these refusals without `mapping` and `text`.
  absl::StatusOr<std::vector<Unpublished>> Heads(const std::vector<uint64_t>& ids);
  // Returns the keyed hash by which a row is recognised when it is refused again in the same office.
  uint64_t MarkOf(const std::string& text) const;
  // Reads a refusal without its rows.
  absl::StatusOr<Unpublished> Head(uint64_t id);
  absl::StatusOr<PossibleDuplicate> Pair(uint64_t id);
  struct Row;
  // Stores a refusal and its rows, replacing earlier refusals of the same rows.
  absl::Status Keep(const Unpublished& head, const identity::RecordType* type, const std::vector<Row>& rows);
  absl::Status DismissRequest(uint64_t number, bool drops_copy);
  absl::Status DismissRefusal(uint64_t id);
  absl::Status DismissPair(uint64_t id);

  Vault* vault_;
  TaskLists lists_;
  uint64_t now_ms_;
};

}  // namespace symbolon::office
