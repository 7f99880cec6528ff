#include "office/encrypted_stream.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <optional>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/positioned_io.h"
#include "office/passphrase_lock.h"

namespace symbolon::office {
namespace {

using StreamState = crypto_secretstream_xchacha20poly1305_state;

constexpr size_t kPlainChunkBytes = 65'536;  // part of the format
constexpr size_t kChunkOverhead = crypto_secretstream_xchacha20poly1305_ABYTES;
constexpr size_t kSealedChunkBytes = kPlainChunkBytes + kChunkOverhead;
constexpr size_t kStreamHeaderBytes = crypto_secretstream_xchacha20poly1305_HEADERBYTES;
constexpr unsigned char kMoreChunks = crypto_secretstream_xchacha20poly1305_TAG_MESSAGE;
constexpr unsigned char kLastChunk = crypto_secretstream_xchacha20poly1305_TAG_FINAL;

unsigned char* Resized(Bytes& bytes, size_t size) {
  bytes.resize(size);
  return reinterpret_cast<unsigned char*>(bytes.data());
}

void SealChunk(StreamState& state, ByteView plain, unsigned char tag, Bytes& sealed) {
  crypto_secretstream_xchacha20poly1305_push(&state, Resized(sealed, plain.size() + kChunkOverhead), nullptr,
                                             Data(plain), plain.size(), nullptr, 0, tag);
}

// Returns the chunk's tag, or nothing if it is not the one that follows.
std::optional<unsigned char> OpenChunk(StreamState& state, ByteView sealed, Bytes& plain) {
  unsigned char tag = 0;
  if (sealed.size() < kChunkOverhead ||
      crypto_secretstream_xchacha20poly1305_pull(&state, Resized(plain, sealed.size() - kChunkOverhead),
                                                 nullptr, &tag, Data(sealed), sealed.size(), nullptr, 0) != 0)
    return std::nullopt;
  return tag;
}

absl::Status DamagedStream(const std::string& file) {
  return absl::DataLossError(file + " is cut off or damaged");
}

}  // namespace

EncryptedWriter::~EncryptedWriter() {
  sodium_memzero(&state_, sizeof state_);
  for (StreamState& state : before_chunks_) sodium_memzero(&state, sizeof state);
  sodium_memzero(Resized(plain_, kPlainChunkBytes), kPlainChunkBytes);
}

absl::Status EncryptedWriter::Begin(ByteView label, ByteView passphrase) {
  RETURN_IF_ERROR(out_.Create());
  ASSIGN_OR_RETURN(const SaltedKey made, NewPassphraseKey(passphrase));
  Bytes header;
  crypto_secretstream_xchacha20poly1305_init_push(&state_, Resized(header, kStreamHeaderBytes),
                                                  made.key.data());
  // An empty message comes first, so that damage to the content is not taken for a wrong passphrase.
  SealChunk(state_, "", kMoreChunks, sealed_);
  beginning_ = Writer().Label(label).Raw(made.salt).Raw(header).Raw(sealed_).Take();
  plain_.reserve(kPlainChunkBytes);
  return out_.Write(0, beginning_);
}

uint64_t EncryptedWriter::size() const {
  return before_chunks_.size() * kPlainChunkBytes + plain_.size();
}

absl::Status EncryptedWriter::Append(ByteView bytes) {
  while (!bytes.empty()) {
    const ByteView part = bytes.substr(0, kPlainChunkBytes - plain_.size());
    plain_.append(part);
    bytes.remove_prefix(part.size());
    if (plain_.size() == kPlainChunkBytes) RETURN_IF_ERROR(PushChunk(kMoreChunks));
  }
  return absl::OkStatus();
}

absl::Status EncryptedWriter::PushChunk(unsigned char tag) {
  const uint64_t at = beginning_.size() + before_chunks_.size() * kSealedChunkBytes;
  before_chunks_.push_back(state_);
  SealChunk(state_, plain_, tag, sealed_);
  plain_.clear();
  return out_.Write(at, sealed_);
}

// Both ends of a secretstream go through the same states, so the writer's state opens the chunk that it has sealed.
absl::StatusOr<Bytes> EncryptedWriter::ReadBack(uint64_t position, size_t size) {
  Bytes found, plain;
  const WipeOnExit wipe(plain);
  for (uint64_t chunk = position / kPlainChunkBytes, at = position % kPlainChunkBytes; found.size() < size;
       ++chunk, at = 0) {
    if (chunk == before_chunks_.size()) return found.append(plain_, at, size - found.size());
    RETURN_IF_ERROR(out_.Read(beginning_.size() + chunk * kSealedChunkBytes, kSealedChunkBytes, sealed_));
    StreamState state = before_chunks_.at(chunk);
    const bool is_intact = OpenChunk(state, sealed_, plain).has_value();
    sodium_memzero(&state, sizeof state);
    if (!is_intact) return DamagedStream(out_.path());
    found.append(plain, at, size - found.size());
  }
  return found;
}

// This goes through the states as a reader does, but need not make the key again. The last chunk is never a full one, so
// added bytes spoil it.
absl::Status EncryptedWriter::CheckWritten() {
  RETURN_IF_ERROR(out_.Read(0, beginning_.size(), sealed_));
  if (sealed_ != beginning_) return DamagedStream(out_.path());
  state_ = before_chunks_.front();
  for (size_t chunk = 0; chunk < before_chunks_.size(); ++chunk) {
    RETURN_IF_ERROR(out_.Read(beginning_.size() + chunk * kSealedChunkBytes, kSealedChunkBytes, sealed_));
    if (OpenChunk(state_, sealed_, plain_) != (chunk + 1 == before_chunks_.size() ? kLastChunk : kMoreChunks))
      return DamagedStream(out_.path());
  }
  return absl::OkStatus();
}

absl::Status EncryptedWriter::Finish() {
  RETURN_IF_ERROR(PushChunk(kLastChunk));
  return out_.Finish([this] { return CheckWritten(); });
}

EncryptedReader::~EncryptedReader() {
  sodium_memzero(&first_state_, sizeof first_state_);
  sodium_memzero(&state_, sizeof state_);
  sodium_memzero(Resized(plain_, kPlainChunkBytes), kPlainChunkBytes);
}

absl::Status EncryptedReader::Begin(ByteView label, ByteView passphrase) {
  if (!in_.valid()) in_ = files::FileDescriptor(open(file_.c_str(), O_RDONLY | O_CLOEXEC));
  if (!in_.valid()) return files::ErrnoStatus(errno, "opening", file_);
  first_chunk_at_ = label.size() + 1 + kPassphraseSaltBytes + kStreamHeaderBytes + kChunkOverhead;
  RETURN_IF_ERROR(files::ReadAt(in_, 0, first_chunk_at_, sealed_, file_));
  Reader beginning(sealed_, "encrypted file");
  beginning.Label(label);
  const ByteView salt = beginning.Raw(kPassphraseSaltBytes, "salt");
  const ByteView header = beginning.Raw(kStreamHeaderBytes, "header");
  const ByteView empty = beginning.Raw(kChunkOverhead, "first message");
  if (!beginning.ok()) return DamagedStream(file_);
  const auto opens = [&](const Secret<32>& key) -> absl::StatusOr<bool> {
    crypto_secretstream_xchacha20poly1305_init_pull(&first_state_, Data(header), key.data());
    return OpenChunk(first_state_, empty, plain_) == kMoreChunks;
  };
  ASSIGN_OR_RETURN(const bool is_open, TryPassphraseKeys(passphrase, salt, opens));
  Rewind();
  if (is_open) return absl::OkStatus();
  return WithReason(
      absl::InvalidArgumentError(file_ + ": this is not its passphrase, or its first bytes are damaged"),
      "wrong_passphrase");
}

void EncryptedReader::Rewind() {
  state_ = first_state_;
  next_chunk_at_ = first_chunk_at_;
  used_ = plain_.size();
  has_last_chunk_ = false;
}

// The last chunk is never a full one. So bytes that were added to the file are read with it, and spoil it.
absl::Status EncryptedReader::PullChunk() {
  RETURN_IF_ERROR(files::ReadAt(in_, next_chunk_at_, kSealedChunkBytes, sealed_, file_));
  next_chunk_at_ += sealed_.size();
  used_ = 0;
  has_last_chunk_ = sealed_.size() < kSealedChunkBytes;
  const bool is_intact = OpenChunk(state_, sealed_, plain_) == (has_last_chunk_ ? kLastChunk : kMoreChunks);
  return is_intact ? absl::OkStatus() : DamagedStream(file_);
}

absl::StatusOr<bool> EncryptedReader::IsAtEnd() {
  if (used_ == plain_.size() && !has_last_chunk_) RETURN_IF_ERROR(PullChunk());
  return used_ == plain_.size();
}

absl::StatusOr<Bytes> EncryptedReader::Read(size_t size) {
  Bytes found;
  found.reserve(std::min(size, kPlainChunkBytes));  // Growing would leave a copy that the caller cannot wipe.
  while (found.size() < size) {
    ASSIGN_OR_RETURN(const bool is_at_end, IsAtEnd());
    if (is_at_end) return DamagedStream(file_);
    const size_t part = std::min(size - found.size(), plain_.size() - used_);
    found.append(plain_, used_, part);
    used_ += part;
  }
  return found;
}

}  // namespace symbolon::office
