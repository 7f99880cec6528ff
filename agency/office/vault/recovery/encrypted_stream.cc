#include "office/vault/recovery/encrypted_stream.h"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <optional>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/passphrase_key.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/positioned_io.h"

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
  if (out_.valid()) unlink(unfinished_.c_str());
  sodium_memzero(&state_, sizeof state_);
  for (StreamState& state : before_chunks_) sodium_memzero(&state, sizeof state);
  sodium_memzero(Resized(plain_, kPlainChunkBytes), kPlainChunkBytes);
}

absl::Status EncryptedWriter::Begin(ByteView label, ByteView passphrase) {
  files::FileDescriptor out(open(unfinished_.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
  if (!out.valid()) return files::ErrnoStatus(errno, "creating", unfinished_);
  if ((flock(out.get(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) || files::FileExists(file_))
    return absl::UnavailableError(file_ + " is being written by another command: name another file");
  out_ = std::move(out);
  // A killed process may have left the file.
  if (ftruncate(out_.get(), 0) != 0) return files::ErrnoStatus(errno, "emptying", unfinished_);
  const auto salt = Secret<kPassphraseSaltBytes>::Random();
  ASSIGN_OR_RETURN(const Secret<32> key, KeyFromPassphrase(passphrase, salt.view()));
  Bytes header;
  crypto_secretstream_xchacha20poly1305_init_push(&state_, Resized(header, kStreamHeaderBytes), key.data());
  // An empty message comes first, so that damage to the content is not taken for a wrong passphrase.
  SealChunk(state_, "", kMoreChunks, sealed_);
  const Bytes beginning = Writer().Label(label).Raw(salt.view()).Raw(header).Raw(sealed_).Take();
  first_chunk_at_ = beginning.size();
  plain_.reserve(kPlainChunkBytes);
  return files::WriteAt(out_, 0, beginning, unfinished_);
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
  const uint64_t at = first_chunk_at_ + before_chunks_.size() * kSealedChunkBytes;
  before_chunks_.push_back(state_);
  SealChunk(state_, plain_, tag, sealed_);
  plain_.clear();
  return files::WriteAt(out_, at, sealed_, unfinished_);
}

// Both ends of a secretstream go through the same states, so the writer's state opens the chunk that it has sealed.
absl::StatusOr<Bytes> EncryptedWriter::ReadBack(uint64_t position, size_t size) {
  Bytes found, plain;
  const WipeOnExit wipe(plain);
  for (uint64_t chunk = position / kPlainChunkBytes, at = position % kPlainChunkBytes; found.size() < size;
       ++chunk, at = 0) {
    if (chunk == before_chunks_.size()) return found.append(plain_, at, size - found.size());
    RETURN_IF_ERROR(files::ReadAt(out_, first_chunk_at_ + chunk * kSealedChunkBytes, kSealedChunkBytes,
                                  sealed_, unfinished_));
    StreamState state = before_chunks_.at(chunk);
    const bool is_intact = OpenChunk(state, sealed_, plain).has_value();
    sodium_memzero(&state, sizeof state);
    if (!is_intact) return DamagedStream(unfinished_);
    found.append(plain, at, size - found.size());
  }
  return found;
}

absl::Status EncryptedWriter::Finish() {
  RETURN_IF_ERROR(PushChunk(kLastChunk));
  if (fsync(out_.get()) != 0) return files::ErrnoStatus(errno, "syncing", unfinished_);
  if (std::rename(unfinished_.c_str(), file_.c_str()) != 0)
    return files::ErrnoStatus(errno, "renaming", unfinished_);
  out_ = files::FileDescriptor();
  return files::SyncDirectory(std::filesystem::absolute(file_).parent_path().string());
}

EncryptedReader::~EncryptedReader() {
  sodium_memzero(&state_, sizeof state_);
  sodium_memzero(Resized(plain_, kPlainChunkBytes), kPlainChunkBytes);
}

absl::Status EncryptedReader::Begin(ByteView label, ByteView passphrase) {
  in_ = files::FileDescriptor(open(file_.c_str(), O_RDONLY | O_CLOEXEC));
  if (!in_.valid()) return files::ErrnoStatus(errno, "opening", file_);
  next_chunk_at_ = label.size() + 1 + kPassphraseSaltBytes + kStreamHeaderBytes + kChunkOverhead;
  RETURN_IF_ERROR(files::ReadAt(in_, 0, next_chunk_at_, sealed_, file_));
  Reader beginning(sealed_, "encrypted file");
  beginning.Label(label);
  const ByteView salt = beginning.Raw(kPassphraseSaltBytes, "salt");
  const ByteView header = beginning.Raw(kStreamHeaderBytes, "header");
  const ByteView empty = beginning.Raw(kChunkOverhead, "first message");
  if (!beginning.ok()) return DamagedStream(file_);
  ASSIGN_OR_RETURN(const Secret<32> key, KeyFromPassphrase(passphrase, salt));
  crypto_secretstream_xchacha20poly1305_init_pull(&state_, Data(header), key.data());
  if (OpenChunk(state_, empty, plain_) == kMoreChunks) return absl::OkStatus();
  return WithReason(
      absl::InvalidArgumentError(file_ + ": this is not its passphrase, or its first bytes are damaged"),
      "wrong_passphrase");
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
