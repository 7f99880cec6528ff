#pragma once
// The layout of an export of journals of look-ups (docs/specification/formats.md section 16). Nothing here checks a
// line or a signature.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/backend.h"
#include "client/files.h"
#include "files/atomic_file.h"

namespace symbolon {

using OnJournalPage = std::function<absl::Status(const api::JournalPage&)>;

// One node's journal, in an export or at the node.
struct StoredJournal {
  std::string node;
  std::function<absl::Status(const OnJournalPage&)> read;  // The first page has the head.
};

// Returns at least one journal. A folder's days before `first_day` are left out, except the newest.
absl::StatusOr<std::vector<StoredJournal>> JournalsInExport(const Path& exported, uint32_t first_day);

// Returns the heads in a file, which is a single head or an export. There is at least one, but it may be malformed.
absl::StatusOr<std::vector<Bytes>> JournalHeadsIn(const Path& file);
// Returns the name of the node that the head claims to be of.
std::string NodeOfJournalHead(ByteView head);

// Writes an export, journal by journal. Not thread-safe.
class JournalExportWriter {
 public:
  // `out` is an existing folder, or with `one_file` the file's name.
  JournalExportWriter(Path out, bool one_file) : out_(std::move(out)), one_file_(one_file) {}

  // In a folder, only the journal of the agency's first node (`is_first`) lies at the top.
  absl::Status BeginJournal(const Bytes& head, bool is_first);
  absl::Status Write(const api::JournalPage& page);
  // Call it after at least one journal.
  absl::Status Finish();

 private:
  absl::Status BeginFile(const Path& path);

  const Path out_;
  const bool one_file_;
  Path folder_;  // of the current journal
  Bytes head_;
  std::optional<files::GrowingFile> file_;
  uint32_t day_ = 0;
};

}  // namespace symbolon
