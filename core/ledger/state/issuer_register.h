#pragma once
// Who has issued each attestation, for audits: they judge status changes without an index on disk. Neighbouring numbers of
// one issuer take next to nothing. Where issuers alternate, each number takes one byte (two after the 256th issuer).
//
// Not thread-safe.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/state/attestation_source.h"

namespace symbolon::ledger {

class IssuerRegister : public AttestationSource {
 public:
  // DataLoss unless the bytes are exactly one register.
  static absl::StatusOr<IssuerRegister> Decode(ByteView bytes);
  Bytes Encode() const;

  // The next numbers.
  void Append(uint64_t count, const std::string& issuer);
  uint64_t count() const { return count_; }
  // Of the batch, it knows the issuer alone.
  absl::StatusOr<std::optional<BatchRef>> BatchOf(uint64_t attestation_number) const override;

 private:
  // So many numbers, the last block fewer.
  static constexpr uint64_t kBlockSize = 256;
  struct Block {
    uint16_t issuer = 0;  // in issuers_; of all numbers, if `each` is empty
    Bytes each;           // the low bytes of all numbers' issuers, then their high bytes unless all are zero
  };
  uint16_t IssuerAt(uint64_t number) const;

  uint64_t count_ = 0;
  std::vector<Block> blocks_;
  std::vector<std::string> issuers_;
};

}  // namespace symbolon::ledger
