#pragma once
// Writes and reads a file of any length that a passphrase encrypts, one chunk at a time, with libsodium's secretstream
// (docs/specification/formats.md section 13). Neither class is thread-safe, or of use after an error.

#include <absl/status/statusor.h>
#include <sodium.h>

#include <cstdint>
#include <deque>
#include <string>
#include <utility>

#include "base/bytes.h"
#include "files/file_descriptor.h"
#include "files/unfinished_file.h"

namespace symbolon::office {

class EncryptedWriter {
 public:
  explicit EncryptedWriter(std::string file) : out_(std::move(file)) {}
  // Leaves nothing behind unless Finish has succeeded.
  ~EncryptedWriter();

  // The file has this name until it is finished.
  const std::string& unfinished_path() const { return out_.path(); }

  // Creates FILE.unfinished, which only its owner can read. Fails with Unavailable while another writer has it.
  absl::Status Begin(ByteView label, ByteView passphrase);
  absl::Status Append(ByteView bytes);
  // Returns how many bytes were appended.
  uint64_t size() const;
  // Returns bytes that were appended before.
  absl::StatusOr<Bytes> ReadBack(uint64_t position, size_t size);
  // Makes the file durable, decrypts all of it from the disk, and only then gives it its name. DataLoss: it differs.
  absl::Status Finish();

 private:
  absl::Status PushChunk(unsigned char tag);
  absl::Status CheckWritten();

  files::UnfinishedFile out_;
  Bytes beginning_;  // all that stands before the first chunk
  crypto_secretstream_xchacha20poly1305_state state_{};
  std::deque<crypto_secretstream_xchacha20poly1305_state> before_chunks_;  // for ReadBack
  Bytes plain_, sealed_;
};

class EncryptedReader {
 public:
  // `in` is the open file, which must not be a pipe. Without it, Begin opens `file`.
  explicit EncryptedReader(std::string file, files::FileDescriptor in = files::FileDescriptor())
      : file_(std::move(file)), in_(std::move(in)) {}
  ~EncryptedReader();

  // Fails with `wrong_passphrase`, which damage to the first bytes causes too. DataLoss: it is cut off, or has another label.
  absl::Status Begin(ByteView label, ByteView passphrase);
  // Returns the next bytes, once they are known to be unaltered. DataLoss: the file is cut off, altered or too long.
  absl::StatusOr<Bytes> Read(size_t size);
  // Tells whether everything was read. Only then is the file known to be whole.
  absl::StatusOr<bool> IsAtEnd();
  // Goes back to the first byte, without making the key again.
  void Rewind();

 private:
  absl::Status PullChunk();

  const std::string file_;
  files::FileDescriptor in_;
  uint64_t first_chunk_at_ = 0, next_chunk_at_ = 0;
  crypto_secretstream_xchacha20poly1305_state first_state_{}, state_{};
  Bytes plain_, sealed_;
  size_t used_ = 0;  // of plain_
  bool has_last_chunk_ = false;
};

}  // namespace symbolon::office
