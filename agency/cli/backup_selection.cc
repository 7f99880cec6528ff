#include "cli/backup_selection.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

namespace fs = std::filesystem;

namespace omitted {
constexpr Omission kDataFolder{"data_folder", "a node's data, which must never be put back", true};
// A copy of a vault's file may be broken, and would bring back what was erased.
constexpr Omission kVault{"vault",
                          "part of a vault, which needs its own backup (docs/guides/recovery.md; for a "
                          "shared vault, docs/operating/national.md#backups)",
                          true};
constexpr Omission kLoneVaultKey{
    "vault",
    "the key of a vault that is not beside it. A shared vault's database cannot be read without a copy of "
    "this file, so keep one, apart from the database's backups"};
constexpr Omission kLog{"log", "a log or a cache", true};
constexpr Omission kBrokenLink{"broken_link", "a link that leads nowhere: is its disk mounted?"};
constexpr Omission kLoop{"link_loop", "a link to itself, or to a folder that contains it"};
constexpr Omission kEmpty{"empty_folder", "an empty folder: if a disk belongs there, mount it"};
constexpr Omission kSpecial{"special_file", "a socket, a pipe or a device"};
constexpr Omission kUnreadable{"unreadable", "it is behind a link, and cannot be read"};
constexpr Omission kTooLarge{"too_large", "it is behind a link, and has 4 GiB or more"};
constexpr Omission kRepeated{"repeated", "a folder that is saved under many other names already"};
constexpr Omission kSameName{"same_name", "another file is saved under this name"};
}  // namespace omitted

// Folders that link to each other can be reached on very many paths.
constexpr int kMostCopiesOfFolder = 16;

bool IsDataFolder(const fs::path& path) {
  std::error_code unreadable;  // then the files in it cannot be read either, and that is said
  return fs::exists(path / "MARK", unreadable);
}

bool IsVaultFile(const fs::path& path) {
  return path.filename().string().contains(".vault");
}

bool IsKeyWithoutVault(const fs::path& path) {
  return path.extension() == ".key" && !files::FileExists(fs::path(path).replace_extension());
}

bool FolderContains(const fs::path& folder, const fs::path& path) {
  return std::ranges::mismatch(folder, path).in1 == folder.end();
}

// Resolving fails if the user may not search a folder above the current one, although relative paths work.
fs::path WithoutLinks(const fs::path& path, const fs::path& estimate) {
  std::error_code error;
  const fs::path real = fs::canonical(path, error);
  return error ? (estimate / "").lexically_normal().parent_path() : real;
}

class BackupWalk {
 public:
  explicit BackupWalk(const std::string& unfinished) : unfinished_(unfinished) {}

  // A file that is named itself is saved, whatever its name. So is a pipe, through which a script gives a secret.
  absl::Status AddNamed(const fs::path& path) {
    std::error_code error;
    const fs::file_status status = fs::status(path, error);
    if (error) return files::ErrnoStatus(error.value(), "opening", path);
    if (fs::is_regular_file(status) || fs::is_fifo(status)) return Save(path);
    if (!fs::is_directory(status)) return Omit(path, omitted::kSpecial);
    if (IsDataFolder(path)) {
      return absl::InvalidArgumentError(
          path.string() +
          " is a node's data folder: a copy of it must never be put back (docs/operating/nodes.md#backup)");
    }
    return AddFolder(path, WithoutLinks(path, fs::current_path(error) / path), /*is_behind_link=*/false);
  }

  BackupSelection Take() { return std::move(selection_); }

 private:
  // `real` is the path without links. Jobs of earlier releases never looked behind a link to a folder, so nothing that
  // is there may stop them.
  absl::Status AddFolder(const fs::path& path, const fs::path& real, bool is_behind_link) {
    if (is_behind_link && ++copies_[real] > kMostCopiesOfFolder) return Omit(path, omitted::kRepeated);
    std::error_code error;
    std::vector<fs::path> names;
    for (fs::directory_iterator i(path, error), end; !error && i != end; i.increment(error))
      names.push_back(i->path().filename());
    if (error) return Unreadable(path, error, is_behind_link);
    if (names.empty()) return Omit(path, omitted::kEmpty);
    std::ranges::sort(names);
    open_folders_.push_back(real);
    for (const fs::path& name : names) RETURN_IF_ERROR(AddEntry(path / name, real / name, is_behind_link));
    open_folders_.pop_back();
    return absl::OkStatus();
  }

  absl::Status AddEntry(const fs::path& path, fs::path real, bool is_behind_link) {
    std::error_code error;
    const bool is_link = fs::is_symlink(fs::symlink_status(path, error));
    if (error == std::errc::no_such_file_or_directory) return absl::OkStatus();  // It was removed meanwhile.
    if (error) return Unreadable(path, error, is_behind_link);
    const fs::file_status status = fs::status(path, error);
    if (is_link) {
      if (error == std::errc::too_many_symbolic_link_levels) return Omit(path, omitted::kLoop);
      if (error == std::errc::permission_denied) return Omit(path, omitted::kUnreadable);
      if (error) return Omit(path, omitted::kBrokenLink);
      real = WithoutLinks(path, real.parent_path() / fs::read_symlink(path, error));
      if (IsAroundOpenFolder(real)) return Omit(path, omitted::kLoop);
      for (fs::path above = real.parent_path(); above.has_relative_path() && !IsAroundOpenFolder(above);
           above = above.parent_path()) {
        if (IsDataFolder(above)) return Omit(path, omitted::kDataFolder);
      }
    }
    if (fs::is_directory(status)) {
      if (IsDataFolder(path)) return Omit(path, omitted::kDataFolder);
      return AddFolder(path, real, is_behind_link || is_link);
    }
    if (!fs::is_regular_file(status)) return Omit(path, omitted::kSpecial);
    if (IsVaultFile(path) || IsVaultFile(real))
      return Omit(path, IsKeyWithoutVault(path) ? omitted::kLoneVaultKey : omitted::kVault);
    if (path.extension() == ".log" || path.extension() == ".audit-cache") return Omit(path, omitted::kLog);
    if (is_behind_link && faccessat(AT_FDCWD, path.c_str(), R_OK, AT_EACCESS) != 0)
      return Omit(path, omitted::kUnreadable);
    if (is_behind_link && fs::file_size(path, error) > kMaxSavedFileBytes)
      return Omit(path, omitted::kTooLarge);
    return Save(path);
  }

  bool IsAroundOpenFolder(const fs::path& real) const {
    return std::ranges::any_of(open_folders_,
                               [&](const fs::path& open) { return FolderContains(real, open); });
  }

  absl::Status Save(const fs::path& path) {
    std::error_code none;
    if (fs::equivalent(path, unfinished_, none)) return absl::OkStatus();  // A killed backup has left it.
    std::string name = path.lexically_normal().relative_path();
    if (LeadsOutOfFolder(name))
      return absl::InvalidArgumentError(path.string() + ": begin with / or stay below the current folder");
    if (const auto [saved, is_new] = saved_.emplace(name, path); !is_new)
      return fs::equivalent(saved->second, path, none) ? absl::OkStatus() : Omit(path, omitted::kSameName);
    selection_.files.push_back({path, std::move(name)});
    return absl::OkStatus();
  }

  absl::Status Omit(const fs::path& path, const Omission& why) {
    selection_.left_out.push_back({path, why});
    return absl::OkStatus();
  }

  absl::Status Unreadable(const fs::path& path, const std::error_code& error, bool is_behind_link) {
    if (is_behind_link) return Omit(path, omitted::kUnreadable);
    return absl::UnavailableError(fmt::format("{}: {}", path.string(), error.message()));
  }

  const fs::path unfinished_;
  BackupSelection selection_;
  std::vector<fs::path> open_folders_;  // those that the walk is in
  std::map<fs::path, int> copies_;
  std::map<std::string, fs::path> saved_;
};

}  // namespace

absl::StatusOr<BackupSelection> SelectForBackup(const std::vector<std::string>& paths,
                                                const std::string& unfinished) {
  BackupWalk walk(unfinished);
  for (const std::string& path : paths) RETURN_IF_ERROR(walk.AddNamed(path));
  return walk.Take();
}

bool LeadsOutOfFolder(const std::string& name) {
  const fs::path path = name;
  return path.empty() || path.is_absolute() || *path.begin() == ".." || path != path.lexically_normal();
}

}  // namespace symbolon::cli
