#include "cli/backup.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "cli/secretbox_stream.h"
#include "files/atomic_file.h"
#include "files/positioned_io.h"
#include "files/unfinished_file.h"
#include "office/passphrase_lock.h"

namespace symbolon::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kLabel = "symbolon/backup/v1";
constexpr size_t kBackupTagAt = kLabel.size() + 1 + kPassphraseSaltBytes;
constexpr size_t kBackupFilesAt = kBackupTagAt + SecretboxStream::kTagBytes;
constexpr size_t kBackupPieceBytes = size_t{1} << 18;
constexpr size_t kMaxPipedBytes = size_t{1} << 30;

class KeyBackupWriter {
 public:
  KeyBackupWriter(files::UnfinishedFile& out, const office::SaltedKey& key)
      : out_(out), salt_(key.salt), box_(key.key) {}

  absl::Status Add(const BackupSelection::File& file) {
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
      RETURN_IF_ERROR(AppendHead(file.name, about.st_mode, piece.size()));
      return Append(piece);
    }
    const files::FileDescriptor in(open(file.path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!in.valid()) return files::ErrnoStatus(errno, "opening", file.path);
    RETURN_IF_ERROR(AppendHead(file.name, about.st_mode, size));
    for (uint64_t at = 0; at < size; at += piece.size()) {
      RETURN_IF_ERROR(
          files::ReadAt(in, at, std::min<uint64_t>(size - at, kBackupPieceBytes), piece, file.path));
      if (piece.empty())
        return absl::UnavailableError(file.path + " was changed while it was read: try again");
      RETURN_IF_ERROR(Append(piece));
    }
    return absl::OkStatus();
  }

  absl::Status End() { return out_.Write(0, Writer().Label(kLabel).Raw(salt_).Raw(box_.Tag()).bytes()); }

 private:
  absl::Status AppendHead(const std::string& name, mode_t mode, uint64_t size) {
    if (name.size() > UINT16_MAX) return absl::InvalidArgumentError(name + ": the path is too long");
    Bytes head = Writer().Vec16(name).U16(mode & 0777).U32(static_cast<uint32_t>(size)).Take();
    return Append(head);
  }

  absl::Status Append(Bytes& piece) {
    box_.Encrypt(piece);
    return out_.Write(std::exchange(end_, end_ + piece.size()), piece);
  }

  files::UnfinishedFile& out_;
  const Bytes salt_;
  SecretboxStream box_;
  uint64_t end_ = kBackupFilesAt;
};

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

struct KeyBackupFile {
  std::string path;
  files::FileDescriptor in;
  Bytes salt{}, tag{};
};

absl::StatusOr<KeyBackupFile> OpenKeyBackup(const std::string& path) {
  KeyBackupFile backup{path, files::FileDescriptor(open(path.c_str(), O_RDONLY | O_CLOEXEC))};
  if (!backup.in.valid()) return files::ErrnoStatus(errno, "opening", path);
  if (lseek(backup.in.get(), 0, SEEK_CUR) < 0) {
    ASSIGN_OR_RETURN(backup.in, CopyOfPipe(backup.in, path));
  }
  Bytes beginning;
  RETURN_IF_ERROR(files::ReadAt(backup.in, 0, kBackupFilesAt, beginning, path));
  Reader in(beginning, "backup");
  in.Label(kLabel);
  backup.salt = in.Raw(kPassphraseSaltBytes, "salt");
  backup.tag = in.Raw(SecretboxStream::kTagBytes, "tag");
  if (in.ok()) return backup;
  return absl::InvalidArgumentError(path + ": is no backup of `symbolon node backup`, or only its beginning");
}

// Reads a backup once. One tag covers all of it, so only a pass that has ended without an error can be trusted.
class KeyBackupReader {
 public:
  KeyBackupReader(const KeyBackupFile& backup, const Secret<32>& key) : backup_(backup), box_(key) {}

  static absl::Status Wrong(const KeyBackupFile& backup) {
    return WithReason(
        absl::InvalidArgumentError(backup.path + ": the passphrase is wrong, or the file was changed"),
        "wrong_passphrase");
  }

  // Returns the names of the files, and writes nothing.
  absl::StatusOr<std::vector<std::string>> Check() {
    std::vector<std::string> names;
    while (true) {
      ASSIGN_OR_RETURN(const std::optional<Head> head, NextHead());
      if (!head) return names;
      names.push_back(head->name);
      RETURN_IF_ERROR(ReadContent(head->size, nullptr));
    }
  }

  // Writes the files that Check has found, and adds each one's path to `written`.
  absl::Status Unpack(const std::vector<std::string>& names, const fs::path& folder,
                      std::vector<std::string>& written) {
    for (const std::string& name : names) {
      ASSIGN_OR_RETURN(const std::optional<Head> head, NextHead());
      if (!head || head->name != name) return Wrong(backup_);
      const fs::path path = folder / name;
      RETURN_IF_ERROR(files::CreateDirectories(path.parent_path(), 0750));
      ASSIGN_OR_RETURN(files::GrowingFile file, files::GrowingFile::Create(path, head->mode));
      RETURN_IF_ERROR(ReadContent(head->size, &file));
      written.push_back(path);
      RETURN_IF_ERROR(file.Finish());
    }
    ASSIGN_OR_RETURN(const std::optional<Head> more, NextHead());
    return more ? Wrong(backup_) : absl::OkStatus();
  }

 private:
  struct Head {
    std::string name;
    uint16_t mode = 0;
    uint32_t size = 0;
  };

  absl::Status Read(size_t size, Bytes& piece) {
    RETURN_IF_ERROR(files::ReadAt(backup_.in, at_, size, piece, backup_.path));
    at_ += piece.size();
    box_.Decrypt(piece);
    return absl::OkStatus();
  }

  // Returns nothing at the end, if the tag is right.
  absl::StatusOr<std::optional<Head>> NextHead() {
    constexpr size_t kModeAndSizeBytes = 6;
    Bytes length, rest;
    RETURN_IF_ERROR(Read(sizeof(uint16_t), length));
    if (length.empty() && box_.HasTag(backup_.tag)) return std::nullopt;
    if (length.size() < sizeof(uint16_t)) return Wrong(backup_);
    const size_t name_bytes = Reader(length, "backup").U16("length");
    RETURN_IF_ERROR(Read(name_bytes + kModeAndSizeBytes, rest));
    Reader in(rest, "backup");
    Head head{std::string(in.Raw(name_bytes, "name")), in.U16("mode"), in.U32("size")};
    if (!in.ok() || LeadsOutOfFolder(head.name) || head.mode > 0777) return Wrong(backup_);
    return head;
  }

  absl::Status ReadContent(uint64_t size, files::GrowingFile* into) {
    Bytes piece;
    const WipeOnExit wipe(piece);
    for (; size > 0; size -= piece.size()) {
      RETURN_IF_ERROR(Read(std::min<uint64_t>(size, kBackupPieceBytes), piece));
      if (piece.empty()) return Wrong(backup_);
      if (into != nullptr) RETURN_IF_ERROR(into->Append(piece));
    }
    return absl::OkStatus();
  }

  const KeyBackupFile& backup_;
  SecretboxStream box_;
  uint64_t at_ = kBackupFilesAt;
};

absl::Status NothingToBackUp(const std::vector<LeftOut>& left_out) {
  std::string text = "no backup was made, because there is no file to save";
  for (const auto& [path, why] : left_out) text += fmt::format(". Left out {}: {}", path, why.text);
  return WithReason(absl::InvalidArgumentError(text), "empty_backup");
}

}  // namespace

absl::StatusOr<BackupSelection> WriteBackup(const std::vector<std::string>& paths, const std::string& backup,
                                            ByteView passphrase) {
  if (files::FileExists(backup)) return absl::AlreadyExistsError(backup + " exists: name another file");
  files::UnfinishedFile out(backup);
  ASSIGN_OR_RETURN(BackupSelection selection, SelectForBackup(paths, out.path()));
  if (selection.files.empty()) return NothingToBackUp(selection.left_out);
  RETURN_IF_ERROR(out.Create());
  ASSIGN_OR_RETURN(const office::SaltedKey key, office::NewPassphraseKey(passphrase));
  KeyBackupWriter writer(out, key);
  for (const BackupSelection::File& file : selection.files) RETURN_IF_ERROR(writer.Add(file));
  RETURN_IF_ERROR(writer.End());
  RETURN_IF_ERROR(out.Finish([&]() -> absl::Status {
    ASSIGN_OR_RETURN(const KeyBackupFile written, OpenKeyBackup(out.path()));
    const absl::Status read = KeyBackupReader(written, key.key).Check().status();
    if (written.salt == key.salt && ReasonOf(read) != "wrong_passphrase") return read;
    return absl::DataLossError(out.path() + " is cut off or damaged");
  }));
  return selection;
}

absl::StatusOr<std::vector<std::string>> RestoreBackup(const std::string& backup, const std::string& folder,
                                                       ByteView passphrase) {
  ASSIGN_OR_RETURN(const KeyBackupFile file, OpenKeyBackup(backup));
  Secret<32> key;
  std::vector<std::string> names;
  const auto opens = [&](const Secret<32>& tried) -> absl::StatusOr<bool> {
    auto found = KeyBackupReader(file, tried).Check();
    if (ReasonOf(found.status()) == "wrong_passphrase") return false;
    ASSIGN_OR_RETURN(names, std::move(found));
    key = tried.Clone();
    return true;
  };
  ASSIGN_OR_RETURN(const bool is_open, office::TryPassphraseKeys(passphrase, file.salt, opens));
  if (!is_open) return KeyBackupReader::Wrong(file);
  for (const std::string& name : names) {
    if (const fs::path path = fs::path(folder) / name; files::FileExists(path)) {
      return absl::AlreadyExistsError(fmt::format(
          "nothing was restored: {} exists, and nothing is overwritten; name another folder (--to)",
          path.string()));
    }
  }
  std::vector<std::string> written;
  const absl::Status unpacked = KeyBackupReader(file, key).Unpack(names, folder, written);
  if (unpacked.ok()) return written;
  // They may be damaged, and would be in the way of the next attempt.
  for (const std::string& path : written) unlink(path.c_str());
  return Annotate(unpacked, "nothing was restored");
}

}  // namespace symbolon::cli
