#pragma once
// Keeps the fingerprints (hashes) of a large table's rows in a temporary file. Each fingerprint takes 16 bytes of disk
// and 2 bytes of memory.

#include <memory>
#include <optional>

#include "office/vault/search/hash_runs.h"
#include "tables/key_index.h"

namespace symbolon::office {

// Stores 92 bits of each fingerprint, and creates the file on first use. `room` is the number of fingerprints that stay
// in memory before they are moved to the file.
class KeysOnDisk : public KeyOverflow {
 public:
  explicit KeysOnDisk(size_t room = kUsualRoom) : room_(room) {}

  size_t room() const override { return room_; }
  absl::Status Add(const LinesByFingerprint& lines) override;
  absl::StatusOr<std::optional<uint64_t>> Find(const Fingerprint& fingerprint) override;
  // Prefetches the memory that Find will read for this fingerprint.
  void Expect(const Fingerprint& fingerprint) const override {
    if (runs_) runs_->Expect(fingerprint.first);
  }

 private:
  static constexpr size_t kUsualRoom = 229'000;  // just fits a hash table of 2^18 slots

  const size_t room_;
  std::unique_ptr<Database> database_;
  std::optional<HashRuns> runs_;
};

}  // namespace symbolon::office
