#include "cli/backup.h"

#include <absl/functional/function_ref.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <new>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/positioned_io.h"
#include "office/backup_labels.h"
#include "office/encrypted_stream.h"
#include "office/passphrase_lock.h"

namespace symbolon::cli {
namespace {

namespace fs = std::filesystem;

constexpr size_t kBackupPieceBytes = size_t{1} << 16;
constexpr size_t kMaxPipedBytes = size_t{1} << 30;

absl::Status AppendFileHead(office::EncryptedWriter& out, const std::string& name, mode_t mode,
                            uint64_t size) {
  if (name.size() > UINT16_MAX) return absl::InvalidArgumentError(name + ": the path is too long");
  return out.Append(Writer().Vec16(name).U16(mode & 0777).U32(static_cast<uint32_t>(size)).bytes());
}

absl::Status AppendSavedFile(office::EncryptedWriter& out, const BackupSelection::File& file) {
  struct stat about {};
  if (stat(file.path.c_str(), &about) != 0) return files::ErrnoStatus(errno, "opening", file.path);
  const auto size = static_cast<uint64_t>(about.st_size);
  if (size > kMaxSavedFileBytes)
    return absl::ResourceExhaustedError(file.path +
                                        " has 4 GiB or more, which is too much for a backup of keys");
  Bytes piece;
  const WipeOnExit wipe(piece);
  if (size <= kBackupPieceBytes) {  // A pipe shows its size only at its end.
    ASSIGN_OR_RETURN(piece, files::ReadWholeFile(file.path, kMaxPipedBytes));
    RETURN_IF_ERROR(AppendFileHead(out, file.name, about.st_mode, piece.size()));
    return out.Append(piece);
  }
  const files::FileDescriptor in(open(file.path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!in.valid()) return files::ErrnoStatus(errno, "opening", file.path);
  RETURN_IF_ERROR(AppendFileHead(out, file.name, about.st_mode, size));
  for (uint64_t at = 0; at < size; at += piece.size()) {
    RETURN_IF_ERROR(
        files::ReadAt(in, at, std::min<uint64_t>(size - at, kBackupPieceBytes), piece, file.path));
    if (piece.empty()) return absl::UnavailableError(file.path + " was changed while it was read: try again");
    RETURN_IF_ERROR(out.Append(piece));
  }
  return absl::OkStatus();
}

absl::Status NothingToBackUp(const std::vector<LeftOut>& left_out) {
  std::string text = "no backup was made, because there is no file to save";
  for (const auto& [path, why] : left_out) text += fmt::format(". Left out {}: {}", path, why.text);
  return WithReason(absl::InvalidArgumentError(text), "empty_backup");
}

// A restore reads the backup twice, so what comes through a pipe is kept in a temporary file. It is still encrypted.
absl::StatusOr<files::FileDescriptor> CopyOfPipe(const files::FileDescriptor& pipe, const std::string& name) {
  std::error_code error;
  std::string path = fs::temp_directory_path(error) / "symbolon-backup-XXXXXX";
  files::FileDescriptor copy(mkostemp(path.data(), O_CLOEXEC));
  if (!copy.valid()) return files::ErrnoStatus(errno, "creating", path);
  unlink(path.c_str());
  Bytes piece(kBackupPieceBytes, '\0');
  for (uint64_t at = 0;;) {
    const ssize_t size = read(pipe.get(), piece.data(), piece.size());
    if (size == 0) return copy;
    if (size < 0 && errno == EINTR) continue;
    if (size < 0) return files::ErrnoStatus(errno, "reading", name);
    RETURN_IF_ERROR(files::WriteAt(copy, at, ByteView(piece).substr(0, size), path));
    at += size;
  }
}

absl::Status NoKeyBackup(const std::string& path) {
  return absl::InvalidArgumentError(path + ": is no backup of `symbolon node backup`, or only its beginning");
}

// Reads a backup of release 0.7.0 or earlier as EncryptedReader reads a later one. It is one secretbox, which libsodium
// opens only as a whole.
class OldKeyBackupReader {
 public:
  OldKeyBackupReader(std::string file, files::FileDescriptor in)
      : file_(std::move(file)), in_(std::move(in)) {}
  ~OldKeyBackupReader() { sodium_memzero(whole_.data(), whole_.size()); }

  absl::Status Begin(ByteView label, ByteView passphrase) {
    RETURN_IF_ERROR(Load());
    Reader in(whole_, "backup");
    in.Label(label);
    const ByteView salt = in.Raw(kPassphraseSaltBytes, "salt");
    const size_t box_bytes = in.remaining(), box_at = whole_.size() - box_bytes;
    if (!in.ok() || box_bytes < crypto_secretbox_MACBYTES) return NoKeyBackup(file_);
    // The box is opened in place. libsodium checks the tag first, so a wrong key leaves the box as it was.
    const auto opens = [&](const Secret<32>& key) -> absl::StatusOr<bool> {
      constexpr unsigned char kZeroNonce[crypto_secretbox_NONCEBYTES] =
          {};  // The salt gives each backup its own key.
      auto* const box = reinterpret_cast<unsigned char*>(whole_.data()) + box_at;
      return crypto_secretbox_open_easy(box + crypto_secretbox_MACBYTES, box, box_bytes, kZeroNonce,
                                        key.data()) == 0;
    };
    ASSIGN_OR_RETURN(const bool is_open, office::TryPassphraseKeys(passphrase, salt, opens));
    if (!is_open) {
      return WithReason(
          absl::InvalidArgumentError(fmt::format("{}: the passphrase is wrong, or the file was changed. {}",
                                                 file_, office::kTryOriginalPassphraseFile)),
          "wrong_passphrase");
    }
    unread_ = content_ = ByteView(whole_).substr(box_at + crypto_secretbox_MACBYTES);
    return absl::OkStatus();
  }

  absl::StatusOr<Bytes> Read(size_t size) {
    if (size > unread_.size()) return absl::DataLossError(file_ + " is cut off or damaged");
    return Bytes(std::exchange(unread_, unread_.substr(size)).substr(0, size));
  }
  absl::StatusOr<bool> IsAtEnd() const { return unread_.empty(); }
  void Rewind() { unread_ = content_; }

 private:
  absl::Status Load() {
    constexpr off_t kMaxOldBackupBytes = off_t{2} << 30;  // No release has written or read a longer one.
    const off_t size = lseek(in_.get(), 0, SEEK_END);
    if (size < 0) return files::ErrnoStatus(errno, "reading", file_);
    if (size > kMaxOldBackupBytes)
      return absl::ResourceExhaustedError(file_ + " has more than 2 GiB, which is too much for its format");
    try {
      whole_.reserve(size);
    } catch (const std::bad_alloc&) {
      return absl::ResourceExhaustedError(fmt::format(
          "there is too little memory for {}: a backup of release 0.7.0 or earlier is opened as a whole, and "
          "this "
          "one needs {} MiB more than a new one. Raise the limit (ulimit -v), or use another computer",
          file_, (size >> 20) + 1));
    }
    return files::ReadAt(in_, 0, size, whole_, file_);
  }

  const std::string file_;
  const files::FileDescriptor in_;
  Bytes whole_;
  ByteView content_, unread_;  // parts of whole_
};

struct SavedFileHead {
  std::string name;
  uint16_t mode = 0;
  uint32_t size = 0;
};

template <typename BackupReader>
absl::StatusOr<SavedFileHead> ReadFileHead(BackupReader& in) {
  constexpr size_t kModeAndSizeBytes = 6;
  ASSIGN_OR_RETURN(const Bytes length, in.Read(sizeof(uint16_t)));
  const size_t name_bytes = Reader(length, "backup").U16("length");
  ASSIGN_OR_RETURN(const Bytes rest, in.Read(name_bytes + kModeAndSizeBytes));
  Reader fields(rest, "backup");
  SavedFileHead head{std::string(fields.Raw(name_bytes, "name")), fields.U16("mode"), fields.U32("size")};
  if (LeadsOutOfFolder(head.name) || head.mode > 0777)
    return absl::InvalidArgumentError("the backup has a file whose path or mode is not allowed");
  return head;
}

// Gives each piece of a file's content to `take`.
template <typename BackupReader>
absl::Status ReadFileContent(BackupReader& in, size_t size, absl::FunctionRef<absl::Status(ByteView)> take) {
  while (size > 0) {
    ASSIGN_OR_RETURN(Bytes piece, in.Read(std::min(size, kBackupPieceBytes)));
    const WipeOnExit wipe(piece);
    RETURN_IF_ERROR(take(piece));
    size -= piece.size();
  }
  return absl::OkStatus();
}

absl::Status SkipPiece(ByteView /*piece*/) {
  return absl::OkStatus();
}

template <typename BackupReader>
absl::Status CheckHasSavedContent(BackupReader& in, size_t size, const fs::path& path) {
  const auto differs = [&] {
    return absl::AlreadyExistsError(
        fmt::format("{} exists, and nothing is overwritten; name another folder (--to)", path.string()));
  };
  std::error_code error;
  if (!fs::is_regular_file(path, error) || fs::file_size(path, error) != size) return differs();
  const files::FileDescriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.valid()) return differs();
  Bytes found;
  const WipeOnExit wipe(found);
  uint64_t at = 0;
  return ReadFileContent(in, size, [&](ByteView piece) -> absl::Status {
    RETURN_IF_ERROR(files::ReadAt(file, at, piece.size(), found, path));
    at += piece.size();
    return found == piece ? absl::OkStatus() : differs();
  });
}

// Reads the backup to its end, and writes nothing. Returns the paths of its files.
template <typename BackupReader>
absl::StatusOr<std::vector<std::string>> CheckRestorable(BackupReader& in, const fs::path& folder) {
  for (std::vector<std::string> paths;;) {
    ASSIGN_OR_RETURN(const bool is_at_end, in.IsAtEnd());
    if (is_at_end) return paths;
    ASSIGN_OR_RETURN(const SavedFileHead head, ReadFileHead(in));
    const fs::path path = folder / head.name;
    RETURN_IF_ERROR(files::FileExists(path) ? CheckHasSavedContent(in, head.size, path)
                                            : ReadFileContent(in, head.size, SkipPiece));
    paths.push_back(path);
  }
}

// A killed restore leaves a part of a key under a temporary name, `PATH.tmp.PID`.
void RemoveHalfRestoredFiles(const std::vector<std::string>& paths) {
  const std::set<fs::path> saved(paths.begin(), paths.end());
  std::set<fs::path> folders;
  for (const fs::path& path : saved) folders.insert(path.parent_path());
  for (const fs::path& folder : folders) {
    std::error_code error;
    for (fs::directory_iterator i(folder.empty() ? fs::path(".") : folder, error), end; !error && i != end;
         i.increment(error)) {
      const fs::path name = i->path().filename();
      if (files::IsUnfinished(name.native()) && saved.contains(folder / name.stem().stem()) &&
          !saved.contains(folder / name))
        unlink(i->path().c_str());
    }
  }
}

// Writes the files that are missing, and adds the path of each to `written`.
template <typename BackupReader>
absl::Status UnpackSavedFiles(BackupReader& in, const fs::path& folder, std::vector<std::string>& written) {
  while (true) {
    ASSIGN_OR_RETURN(const bool is_at_end, in.IsAtEnd());
    if (is_at_end) return absl::OkStatus();
    ASSIGN_OR_RETURN(const SavedFileHead head, ReadFileHead(in));
    const fs::path path = folder / head.name;
    // An old backup may have a name twice, and then the last file counts.
    if (files::FileExists(path) && std::ranges::find(written, path.native()) == written.end()) {
      RETURN_IF_ERROR(ReadFileContent(in, head.size, SkipPiece));
      continue;
    }
    RETURN_IF_ERROR(files::CreateDirectories(path.parent_path(), 0750));
    ASSIGN_OR_RETURN(files::GrowingFile file, files::GrowingFile::Create(path, head.mode));
    RETURN_IF_ERROR(ReadFileContent(in, head.size, [&](ByteView piece) { return file.Append(piece); }));
    written.push_back(path);
    RETURN_IF_ERROR(file.Finish());
  }
}

template <typename BackupReader>
absl::StatusOr<std::vector<std::string>> RestoreSavedFiles(BackupReader in, ByteView label,
                                                           ByteView passphrase, const fs::path& folder) {
  std::vector<std::string> paths, written;
  const absl::Status status = [&]() -> absl::Status {
    RETURN_IF_ERROR(in.Begin(label, passphrase));
    ASSIGN_OR_RETURN(paths, CheckRestorable(in, folder));
    RemoveHalfRestoredFiles(paths);
    in.Rewind();
    return UnpackSavedFiles(in, folder, written);
  }();
  if (status.ok()) return paths;
  for (const std::string& path : written) unlink(path.c_str());
  // In every release, a damaged backup of keys is bad input, with exit code 2.
  return Annotate(absl::IsDataLoss(status) ? absl::InvalidArgumentError(status.message()) : status,
                  "nothing was restored");
}

}  // namespace

absl::StatusOr<BackupSelection> WriteBackup(const std::vector<std::string>& paths, const std::string& backup,
                                            ByteView passphrase) {
  if (files::FileExists(backup)) return absl::AlreadyExistsError(backup + " exists: name another file");
  office::EncryptedWriter out(backup);
  ASSIGN_OR_RETURN(BackupSelection selection, SelectForBackup(paths, out.unfinished_path()));
  if (selection.files.empty()) return NothingToBackUp(selection.left_out);
  RETURN_IF_ERROR(out.Begin(office::kKeyBackupLabel, passphrase));
  for (const BackupSelection::File& file : selection.files) RETURN_IF_ERROR(AppendSavedFile(out, file));
  RETURN_IF_ERROR(out.Finish());
  return selection;
}

absl::StatusOr<std::vector<std::string>> RestoreBackup(const std::string& backup, const std::string& folder,
                                                       ByteView passphrase) {
  files::FileDescriptor in(open(backup.c_str(), O_RDONLY | O_CLOEXEC));
  if (!in.valid()) return files::ErrnoStatus(errno, "opening", backup);
  if (lseek(in.get(), 0, SEEK_CUR) < 0) {
    ASSIGN_OR_RETURN(in, CopyOfPipe(in, backup));
  }
  Bytes label;
  RETURN_IF_ERROR(files::ReadAt(in, 0, office::kVaultBackupLabel.size(), label, backup));  // the longest one
  if (label.starts_with(office::kKeyBackupLabel))
    return RestoreSavedFiles(office::EncryptedReader(backup, std::move(in)), office::kKeyBackupLabel,
                             passphrase, folder);
  if (label.starts_with(office::kOldKeyBackupLabel))
    return RestoreSavedFiles(OldKeyBackupReader(backup, std::move(in)), office::kOldKeyBackupLabel,
                             passphrase, folder);
  if (label.starts_with(office::kVaultBackupLabel) || label.starts_with(office::kOldVaultBackupLabel))
    return absl::InvalidArgumentError(backup +
                                      " is a backup of a vault, not of keys: use `symbolon records restore`");
  return NoKeyBackup(backup);
}

}  // namespace symbolon::cli
