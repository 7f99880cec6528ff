#pragma once
// The files that somebody names for the check of a passport's chip.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

namespace symbolon {
namespace documents {
struct ChipContents;
}

inline constexpr size_t kMaxChipFolderFiles = 100;

// The paths of a chip's files as a reader saves them, each empty if not given. In place of a path, a file of the chip may be
// a "data:" URL with base64 (RFC 2397), so that a portrait need not be written anywhere.
struct ChipFiles {
  std::string dg1;                // data group 1, with the machine-readable zone; or the same as `whole`
  std::string sod;                // the security object
  std::vector<std::string> csca;  // for the security object: see documents::CscaStore::Read
  std::vector<std::string> crl;
  std::string dg2 = {};  // data group 2, with the portrait
  std::string whole =
      {};  // a Digital Travel Credential, or a folder with the files of one chip under any names
  bool with_portrait = false;  // the report has the picture itself, and not only its place in the file

  bool any() const { return !dg1.empty() || !sod.empty() || !dg2.empty() || !whole.empty(); }
};

// Tells whether a post's folder of certificates exists and is not empty. One that cannot be read counts, so that it fails the
// check and does not weaken it.
bool IsUsedFolder(const std::string& folder);

// Whether the name is a "data:" URL, which must not be quoted in a message.
bool IsDataUrl(const std::string& name);

// Whether the path is a folder, or a file that begins like a DTC or a file of a chip. A pipe is left unread.
bool HoldsChip(const std::string& path);

// Reads all files but `csca` and `crl`. Nothing in a folder but the chip's own files is used: certificates there are not
// trusted. InvalidArgument names a file that is something else, is too long, or contradicts another.
absl::StatusOr<documents::ChipContents> ReadChipFiles(const ChipFiles& files);

}  // namespace symbolon
