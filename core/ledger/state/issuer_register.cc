#include "ledger/state/issuer_register.h"

#include <algorithm>

#include "base/encoding.h"

namespace symbolon::ledger {

uint16_t IssuerRegister::IssuerAt(uint64_t number) const {
  const Block& block = blocks_[number / kBlockSize];
  if (block.each.empty()) return block.issuer;
  const size_t at = number % kBlockSize;
  const int high = block.each.size() > kBlockSize ? static_cast<uint8_t>(block.each[kBlockSize + at]) : 0;
  return static_cast<uint16_t>(high << 8 | static_cast<uint8_t>(block.each[at]));
}

void IssuerRegister::Append(uint64_t count, const std::string& issuer) {
  const auto known = std::find(issuers_.begin(), issuers_.end(), issuer);
  const auto number = static_cast<uint16_t>(known - issuers_.begin());
  if (known == issuers_.end()) issuers_.push_back(issuer);
  while (count > 0) {
    const size_t at = count_ % kBlockSize;
    const uint64_t here = std::min(count, kBlockSize - at);
    if (at == 0) blocks_.push_back({number, {}});
    Block& block = blocks_.back();
    if (block.each.empty() && block.issuer != number) {
      block.each.assign(kBlockSize, static_cast<char>(block.issuer));
      if (block.issuer > 0xff) block.each.append(kBlockSize, static_cast<char>(block.issuer >> 8));
    }
    if (!block.each.empty()) {
      if (number > 0xff) block.each.resize(2 * kBlockSize);
      std::fill_n(block.each.begin() + at, here, static_cast<char>(number));
      if (block.each.size() > kBlockSize)
        std::fill_n(block.each.begin() + kBlockSize + at, here, static_cast<char>(number >> 8));
    }
    count_ += here;
    count -= here;
  }
}

absl::StatusOr<std::optional<BatchRef>> IssuerRegister::BatchOf(uint64_t attestation_number) const {
  if (attestation_number >= count_) return std::nullopt;
  BatchRef batch;
  batch.issuer = issuers_[IssuerAt(attestation_number)];
  return batch;
}

Bytes IssuerRegister::Encode() const {
  Writer out;
  out.U16(static_cast<uint16_t>(issuers_.size()));
  for (const std::string& issuer : issuers_) out.Vec8(issuer);
  out.U64(count_);
  for (const Block& block : blocks_) out.U16(block.issuer).Vec16(block.each);
  return out.Take();
}

absl::StatusOr<IssuerRegister> IssuerRegister::Decode(ByteView bytes) {
  Reader in(bytes, "register of issuers");
  IssuerRegister result;
  const uint16_t issuers = in.U16("issuers");
  for (uint16_t i = 0; i < issuers && in.ok(); ++i) result.issuers_.emplace_back(in.Vec8("issuer"));
  result.count_ = in.U64("count");
  const uint64_t blocks = result.count_ / kBlockSize + (result.count_ % kBlockSize != 0 ? 1 : 0);
  for (uint64_t i = 0; i < blocks && in.ok(); ++i) {
    const uint16_t issuer = in.U16("issuer of a block");
    result.blocks_.push_back({issuer, Bytes(in.Vec16("issuers of a block"))});
    const size_t size = result.blocks_.back().each.size();
    if (size != 0 && size != kBlockSize && size != 2 * kBlockSize)
      in.Fail("issuers of a block", "wrong size");
  }
  absl::Status end = in.ExpectEnd();
  for (uint64_t i = 0; end.ok() && i < result.count_; ++i) {
    if (result.IssuerAt(i) >= issuers)
      end = absl::DataLossError("register of issuers: an issuer has no name");
  }
  if (!end.ok()) return absl::DataLossError(end.message());
  return result;
}

}  // namespace symbolon::ledger
