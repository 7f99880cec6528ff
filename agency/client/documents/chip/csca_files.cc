#include "client/documents/chip/csca_files.h"

#include <absl/strings/match.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::documents {
namespace {

size_t MaxBytesOf(const std::string& file) {
  return absl::EndsWithIgnoreCase(file, ".ldif") ? kMaxLdifBytes : kMaxCscaFileBytes;
}

// Lists the files of all paths, and counts them against the limits.
class CscaFiles {
 public:
  absl::StatusOr<std::vector<std::string>> Of(const std::string& path) {
    std::vector<std::string> files;
    std::error_code error;
    if (!std::filesystem::is_directory(path, error)) {
      RETURN_IF_ERROR(Count(path));
      return std::vector{path};
    }
    const std::filesystem::directory_iterator end;
    for (std::filesystem::directory_iterator file(path, error); !error && file != end;
         file.increment(error)) {
      RETURN_IF_ERROR(Count(files.emplace_back(file->path().string())));
    }
    if (error || files.empty())
      return absl::InvalidArgumentError(path + ": there are no files that can be read");
    std::sort(files.begin(), files.end());
    return files;
  }

 private:
  absl::Status Count(const std::string& file) {
    std::error_code error;  // reading the file will tell
    const uintmax_t size = std::filesystem::file_size(file, error);
    if (!error && size > MaxBytesOf(file)) {
      return absl::ResourceExhaustedError(
          fmt::format("reading {}: longer than the {} bytes allowed", file, MaxBytesOf(file)));
    }
    if (!error) (MaxBytesOf(file) == kMaxLdifBytes ? ldif_bytes_ : bytes_) += size;
    if (++files_ <= kMaxCscaFiles && bytes_ <= kMaxCscaBytes && ldif_bytes_ <= kMaxLdifBytes)
      return absl::OkStatus();
    return absl::ResourceExhaustedError(fmt::format(
        "{}: certificates and revocation lists may have {} files and {} MiB together, and {} MiB as LDIF",
        file, kMaxCscaFiles, kMaxCscaBytes >> 20, kMaxLdifBytes >> 20));
  }

  size_t files_ = 0;
  uintmax_t bytes_ = 0, ldif_bytes_ = 0;
};

}  // namespace

absl::StatusOr<CscaStore> ReadCscaStore(const std::vector<std::string>& csca,
                                        const std::vector<std::string>& crl) {
  std::vector<std::string> paths = csca;
  paths.insert(paths.end(), crl.begin(), crl.end());
  CscaFiles listing;
  std::vector<std::vector<std::string>> files;
  for (const std::string& path : paths) {
    ASSIGN_OR_RETURN(files.emplace_back(), listing.Of(path));
  }
  CscaStore store;
  for (size_t i = 0; i < paths.size(); ++i) {
    const size_t entries = store.entries().size(), lists = store.revocation_lists().size();
    for (const std::string& file : files[i]) {
      ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(file, MaxBytesOf(file)));
      RETURN_IF_ERROR(store.Add(bytes, file));
    }
    if (i < csca.size()) continue;
    store.TruncateEntries(entries);
    if (store.revocation_lists().size() == lists) {
      return absl::InvalidArgumentError(paths[i] + ": has no revocation list");
    }
  }
  return store;
}

}  // namespace symbolon::documents
