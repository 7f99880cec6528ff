#include "cli/backup.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/encoding.h"
#include "base/passphrase_key.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kLabel = "symbolon/backup/v1";
constexpr size_t kMaxBytes = size_t{1} << 30;
// Each backup has a key of its own, by its salt.
constexpr unsigned char kNonce[crypto_secretbox_NONCEBYTES] = {};

struct SavedFile {
  std::string name;  // relative
  uint16_t mode = 0;
  Bytes content;
};

bool LeadsOut(const fs::path& name) {
  return name.empty() || name.is_absolute() || *name.begin() == ".." || name != name.lexically_normal();
}

bool IsDataFolder(const fs::path& path) {
  std::error_code unreadable;  // then the files in it cannot be read either, and that is said
  return fs::exists(path / "MARK", unreadable);
}

absl::StatusOr<std::vector<fs::path>> FilesIn(const std::string& path) {
  std::error_code error;
  if (!fs::is_directory(path, error)) return std::vector<fs::path>{path};
  if (IsDataFolder(path)) {
    return absl::InvalidArgumentError(
        path +
        " is a node's data folder: a copy of it must never be put back (docs/operating/nodes.md#backup)");
  }
  std::vector<fs::path> files;
  for (fs::recursive_directory_iterator i(path, error), end; !error && i != end; i.increment(error)) {
    if (IsDataFolder(i->path())) i.disable_recursion_pending();
    // A vault has backups of its own: a copy of the file may be broken, and would bring back what was erased.
    const bool is_vault = i->path().filename().string().find(".vault") != std::string::npos;
    const bool is_kept =
        !is_vault && i->path().extension() != ".log" && i->path().extension() != ".audit-cache";
    if (i->is_regular_file(error) && is_kept) files.push_back(i->path());
  }
  if (error) return absl::UnavailableError(fmt::format("{}: {}", path, error.message()));
  std::sort(files.begin(), files.end());
  return files;
}

absl::StatusOr<std::vector<SavedFile>> Decode(ByteView bytes) {
  Reader in(bytes, "backup");
  std::vector<SavedFile> files;
  while (in.ok() && in.remaining() > 0) {
    SavedFile& file = files.emplace_back();
    file.name = in.Vec16("name");
    file.mode = in.U16("mode");
    file.content = in.Vec32("content", 0, kMaxBytes);
    if (LeadsOut(file.name) || file.mode > 0777) in.Fail("name", "is none that a backup holds");
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return files;
}

}  // namespace

absl::StatusOr<std::vector<std::string>> WriteBackup(const std::vector<std::string>& paths,
                                                     const std::string& backup, ByteView passphrase) {
  if (files::FileExists(backup)) return absl::AlreadyExistsError(backup + " exists: name another file");
  std::vector<std::string> names;
  Writer files;
  for (const std::string& path : paths) {
    ASSIGN_OR_RETURN(const std::vector<fs::path> found, FilesIn(path));
    for (const fs::path& file : found) {
      const fs::path name = file.lexically_normal().relative_path();
      if (LeadsOut(name)) {
        return absl::InvalidArgumentError(file.string() + ": begin with / or stay below the current folder");
      }
      ASSIGN_OR_RETURN(Bytes content, files::ReadWholeFile(file, kMaxBytes));
      const WipeOnExit wipe(content);
      const auto mode = static_cast<uint16_t>(fs::status(file).permissions() & fs::perms(0777));
      files.Vec16(name.string()).U16(mode).Vec32(content);
      names.push_back(name);
    }
  }
  Bytes text = files.Take();
  const WipeOnExit wipe(text);
  if (text.size() > kMaxBytes) return absl::InvalidArgumentError("more than 1 GiB: make several backups");
  const auto salt = Secret<kPassphraseSaltBytes>::Random();
  ASSIGN_OR_RETURN(const auto key, KeyFromPassphrase(passphrase, salt.view()));
  Bytes sealed(text.size() + crypto_secretbox_MACBYTES, '\0');
  crypto_secretbox_easy(reinterpret_cast<unsigned char*>(sealed.data()), Data(text), text.size(), kNonce,
                        key.data());
  RETURN_IF_ERROR(
      files::WriteFileAtomically(backup, Writer().Label(kLabel).Raw(salt.view()).Raw(sealed).bytes(), 0600));
  return names;
}

absl::StatusOr<std::vector<std::string>> RestoreBackup(const std::string& backup, const std::string& folder,
                                                       ByteView passphrase) {
  ASSIGN_OR_RETURN(const Bytes whole, files::ReadWholeFile(backup, 2 * kMaxBytes));
  Reader in(whole, "backup");
  in.Label(kLabel);
  const ByteView salt = in.Raw(kPassphraseSaltBytes, "salt");
  const ByteView sealed = in.Raw(in.remaining(), "files");
  if (!in.ok() || sealed.size() < crypto_secretbox_MACBYTES) {
    return absl::InvalidArgumentError(backup +
                                      ": is no backup of `symbolon node backup`, or only its beginning");
  }
  ASSIGN_OR_RETURN(const auto key, KeyFromPassphrase(passphrase, salt));
  Bytes text(sealed.size() - crypto_secretbox_MACBYTES, '\0');
  const WipeOnExit wipe(text);
  if (crypto_secretbox_open_easy(reinterpret_cast<unsigned char*>(text.data()), Data(sealed), sealed.size(),
                                 kNonce, key.data()) != 0) {
    return absl::InvalidArgumentError(backup + ": the passphrase is wrong, or the file was changed");
  }
  ASSIGN_OR_RETURN(std::vector<SavedFile> files, Decode(text));
  for (const SavedFile& file : files) {
    if (const fs::path path = fs::path(folder) / file.name; files::FileExists(path)) {
      return absl::AlreadyExistsError(fmt::format(
          "nothing was restored: {} exists, and nothing is overwritten; name another folder (--to)",
          path.string()));
    }
  }
  std::vector<std::string> written;
  for (SavedFile& file : files) {
    const WipeOnExit wipe_content(file.content);
    const fs::path path = fs::path(folder) / file.name;
    RETURN_IF_ERROR(files::CreateDirectories(path.parent_path(), 0750));
    RETURN_IF_ERROR(files::WriteFileAtomically(path, file.content, file.mode));
    written.push_back(path);
  }
  return written;
}

}  // namespace symbolon::cli
