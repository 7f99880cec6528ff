#include "office/vault/recovery/backup_file.h"

#include <fcntl.h>

#include <cerrno>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/positioned_io.h"
#include "office/backup_labels.h"
#include "office/encrypted_stream.h"
#include "office/vault/database/sqlite.h"

namespace symbolon::office {
namespace {

constexpr size_t kBackupFieldHeadBytes = 12;

// The content is a list of these: the time with the keys, and then each page after its offset.
struct BackupField {
  uint64_t number = 0;
  Bytes bytes;
};

absl::Status AppendBackupField(EncryptedWriter& out, uint64_t number, ByteView bytes) {
  RETURN_IF_ERROR(out.Append(Writer().U64(number).U32(static_cast<uint32_t>(bytes.size())).bytes()));
  return out.Append(bytes);
}

absl::StatusOr<BackupField> ReadBackupField(EncryptedReader& in) {
  ASSIGN_OR_RETURN(const Bytes bytes, in.Read(kBackupFieldHeadBytes));
  Reader head(bytes, "backup");
  BackupField field{head.U64("number"), {}};
  ASSIGN_OR_RETURN(field.bytes, in.Read(head.U32("size")));
  return field;
}

// Takes the pages as SQLite makes them, so that a backup needs no temporary copy. SQLite reads a few of them again.
class BackupPages final : public VirtualFile {
 public:
  explicit BackupPages(EncryptedWriter& out) : out_(out) {}

  absl::Status Write(uint64_t offset, ByteView page) override {
    page_bytes_ = page.size();
    if (runs_.empty() || runs_.back().end != offset) runs_.push_back({offset, offset, out_.size()});
    runs_.back().end += page_bytes_;
    return AppendBackupField(out_, offset, page);
  }

  absl::StatusOr<Bytes> Read(uint64_t offset, size_t size) override {
    for (size_t i = runs_.size(); i-- > 0;) {
      const Run& run = runs_[i];
      if (offset < run.begin || offset >= run.end) continue;
      const uint64_t within = offset - run.begin, heads = within / page_bytes_ + 1;
      return out_.ReadBack(run.position + within + heads * kBackupFieldHeadBytes, size);
    }
    return Bytes();
  }

 private:
  // Neighbouring pages that were written one after the other, from `position` of the stream on.
  struct Run {
    uint64_t begin, end, position;
  };

  EncryptedWriter& out_;
  std::vector<Run> runs_;
  size_t page_bytes_ = 0;
};

absl::Status CopyReleasedBackup(const files::FileDescriptor& in, const std::string& file,
                                const files::FileDescriptor& out, const std::string& into) {
  constexpr size_t kBytesAtOnce = 1 << 20;
  Bytes part;
  for (uint64_t at = 0;; at += part.size()) {
    RETURN_IF_ERROR(files::ReadAt(in, at, kBytesAtOnce, part, file));
    if (part.empty()) return absl::OkStatus();
    RETURN_IF_ERROR(files::WriteAt(out, at, part, into));
  }
}

absl::StatusOr<UnpackedBackup> DecryptBackup(const std::string& file, ByteView passphrase,
                                             const files::FileDescriptor& out, const std::string& into) {
  EncryptedReader in(file);
  RETURN_IF_ERROR(in.Begin(kVaultBackupLabel, passphrase));
  ASSIGN_OR_RETURN(BackupField first, ReadBackupField(in));
  std::optional<VaultKey> key = VaultKey::From(std::move(first.bytes));
  if (!key) return absl::DataLossError(file + " has no key");
  while (true) {
    ASSIGN_OR_RETURN(const BackupField page, ReadBackupField(in));
    RETURN_IF_ERROR(files::WriteAt(out, page.number, page.bytes, into));
    ASSIGN_OR_RETURN(const bool is_at_end, in.IsAtEnd());
    if (is_at_end) return UnpackedBackup{*std::move(key), first.number};
  }
}

}  // namespace

absl::Status WriteBackupFile(Database& database, const VaultKey& key, uint64_t time_ms,
                             const std::string& file, ByteView passphrase,
                             const std::function<absl::Status()>& before_copying) {
  EncryptedWriter out(file);
  RETURN_IF_ERROR(out.Begin(kVaultBackupLabel, passphrase));
  RETURN_IF_ERROR(before_copying());
  Bytes keys = key.Unlocked();
  const WipeOnExit wipe(keys);
  RETURN_IF_ERROR(AppendBackupField(out, time_ms, keys));
  BackupPages pages(out);
  const absl::Status copied = CopySqlite(database, pages);
  database.PurgeDeleted()
      .IgnoreError();  // for what was erased meanwhile; a full disk must not cost the backup
  RETURN_IF_ERROR(copied);
  RETURN_IF_ERROR(database.CheckKey());  // A re-keying may have begun meanwhile.
  return out.Finish();
}

absl::StatusOr<std::optional<UnpackedBackup>> UnpackBackupFile(
    const std::string& file, const std::function<absl::StatusOr<std::string>()>& ask_passphrase,
    const std::string& into) {
  const files::FileDescriptor in(open(file.c_str(), O_RDONLY | O_CLOEXEC));
  Bytes label;
  const absl::Status read = in.valid() ? files::ReadAt(in, 0, kVaultBackupLabel.size(), label, file)
                                       : files::ErrnoStatus(errno, "opening", file);
  if (!read.ok()) return absl::NotFoundError(read.message());
  if (label.starts_with(kKeyBackupLabel) || label.starts_with(kOldKeyBackupLabel))
    return absl::DataLossError(file + " is a backup of keys, not of a vault: use `symbolon node restore`");
  const bool is_released = label.starts_with(kOldVaultBackupLabel);
  if (!is_released && label != kVaultBackupLabel) return absl::DataLossError(file + " is no backup");
  const files::FileDescriptor out(open(into.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!out.valid()) return files::ErrnoStatus(errno, "creating", into);
  std::optional<UnpackedBackup> unpacked;
  if (is_released) {
    RETURN_IF_ERROR(CopyReleasedBackup(in, file, out, into));
  } else {
    ASSIGN_OR_RETURN(std::string passphrase, ask_passphrase());
    const WipeOnExit wipe(passphrase);
    ASSIGN_OR_RETURN(unpacked, DecryptBackup(file, passphrase, out, into));
  }
  if (fsync(out.get()) != 0) return files::ErrnoStatus(errno, "syncing", into);
  return unpacked;
}

}  // namespace symbolon::office
