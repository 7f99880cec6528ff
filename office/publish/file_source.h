#pragma once
// A file read in pieces, with a running hash, so that two readings can be compared.

#include <absl/status/statusor.h>
#include <sodium.h>

#include <memory>
#include <string>

#include "base/bytes.h"
#include "office/import/table/table_row.h"

namespace symbolon::office {

class FileSource {
 public:
  static absl::StatusOr<std::unique_ptr<FileSource>> Open(const std::string& file);
  ~FileSource();
  FileSource(const FileSource&) = delete;
  FileSource& operator=(const FileSource&) = delete;

  // Valid as long as this object.
  TableFile AsTable();
  // Reads all of the file, for its hash.
  absl::Status ReadAll();
  // Of everything read so far, in the order of reading; ends the hash.
  Digest Finish();

 private:
  FileSource(std::string file, int fd);
  absl::StatusOr<size_t> Read(uint64_t at, char* buffer, size_t size);

  std::string file_;
  int fd_;
  uint64_t position_ = 0;
  crypto_generichash_state hash_;
};

}  // namespace symbolon::office
