#include "office/publish/file_source.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::office {

absl::Status FileChanged(const std::string& file) {
  return absl::FailedPreconditionError(file +
                                       " changed while it was being published; run again when it is at rest. "
                                       "Rows that are published by then are skipped");
}

FileSource::FileSource(std::string file, int fd) : file_(std::move(file)), fd_(fd) {
  crypto_generichash_init(&hash_, nullptr, 0, sizeof(Digest));
}

FileSource::~FileSource() {
  close(fd_);
}

absl::StatusOr<std::unique_ptr<FileSource>> FileSource::Open(const std::string& file) {
  const int fd = open(file.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return files::ErrnoStatus(errno, "opening", file);
  return std::unique_ptr<FileSource>(new FileSource(file, fd));
}

TableFile FileSource::AsTable() {
  struct stat about {};
  const bool is_regular = fstat(fd_, &about) == 0 && S_ISREG(about.st_mode);
  size_ = is_regular ? static_cast<uint64_t>(about.st_size) : 0;
  return {[this](uint64_t at, char* buffer, size_t size) { return Read(at, buffer, size); }, size_};
}

absl::Status FileSource::ReadAll() {
  char buffer[1 << 16];
  for (size_t count = 1; count > 0;) {
    ASSIGN_OR_RETURN(count, Read(position_, buffer, sizeof buffer));
  }
  return absl::OkStatus();
}

absl::StatusOr<size_t> FileSource::Read(uint64_t at, char* buffer, size_t size) {
  // A pipe cannot seek.
  if (at != position_ && lseek(fd_, static_cast<off_t>(at), SEEK_SET) < 0)
    return files::ErrnoStatus(errno, "reading", file_);
  position_ = at;
  while (true) {
    const ssize_t n = read(fd_, buffer, size);
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return files::ErrnoStatus(errno, "reading", file_);
    crypto_generichash_update(&hash_, reinterpret_cast<unsigned char*>(buffer), static_cast<size_t>(n));
    crypto_generichash_state so_far = hash_;
    Digest digest;
    crypto_generichash_final(&so_far, digest.data(), digest.size());
    std::memcpy(&trail_.emplace_back(), digest.data(), sizeof(uint64_t));
    const size_t piece = trail_.size() - 1;
    if (expected_ != nullptr && (piece >= expected_->size() || (*expected_)[piece] != trail_.back()))
      return FileChanged(file_);
    position_ += static_cast<uint64_t>(n);
    return static_cast<size_t>(n);
  }
}

Digest FileSource::Finish() {
  Digest digest;
  crypto_generichash_final(&hash_, digest.data(), digest.size());
  return digest;
}

}  // namespace symbolon::office
