#pragma once
// Decides which files a backup of keys saves, and notes everything that it leaves out.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace symbolon::cli {

inline constexpr uint64_t kMaxSavedFileBytes = UINT32_MAX;  // The format has four bytes for a size.

struct Omission {
  std::string_view reason;  // a code for scripts
  std::string_view text;
  bool is_usual = false;  // Every backup leaves such things out, so they need no warning.
};

struct LeftOut {
  std::string path;
  Omission why;
};

struct BackupSelection {
  struct File {
    std::string path;
    std::string name;  // relative, as the backup has it
  };
  std::vector<File> files;
  std::vector<LeftOut> left_out;
};

// Selects the named files, and what is in the named folders. It follows links, and keeps their names. `unfinished` is
// where the backup will be written. Fails for a data folder that is named itself, and for a folder that cannot be read.
// Behind a link to a folder, what cannot be read is left out instead.
absl::StatusOr<BackupSelection> SelectForBackup(const std::vector<std::string>& paths,
                                                const std::string& unfinished);

// Tells whether a file of this name would be restored outside the chosen folder.
bool LeadsOutOfFolder(const std::string& name);

}  // namespace symbolon::cli
