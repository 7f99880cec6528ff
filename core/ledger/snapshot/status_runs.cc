#include "ledger/snapshot/status_runs.h"

#include <algorithm>
#include <bit>
#include <optional>

namespace symbolon::ledger {
namespace {

constexpr unsigned kMaxRunBits = 40;
constexpr uint64_t kStatusesInByte = 4;
constexpr Status kListOrder[] = {Status::kValid, Status::kRevoked, Status::kSuspended, Status::kVoid};

class BitWriter {
 public:
  void Bits(uint64_t value, unsigned width) {
    while (width-- > 0) Bit(((value >> width) & 1) != 0);
  }
  void Unary(uint64_t value) {
    while (value-- > 0) Bit(true);
    Bit(false);
  }
  const Bytes& bytes() const { return bytes_; }

 private:
  void Bit(bool set) {
    if (size_ % 8 == 0) bytes_.push_back('\0');
    if (set) bytes_.back() = static_cast<char>(bytes_.back() | (0x80 >> (size_ % 8)));
    ++size_;
  }

  Bytes bytes_;
  size_t size_ = 0;
};

// Past the end it gives zeros.
class BitReader {
 public:
  explicit BitReader(ByteView bytes) : bytes_(bytes) {}

  uint64_t Bits(uint64_t width) {
    uint64_t value = 0;
    while (width-- > 0) value = value << 1 | Bit();
    return value;
  }
  uint64_t Unary() {
    uint64_t value = 0;
    while (Bit() != 0) ++value;
    return value;
  }
  bool is_past_end() const { return at_ > 8 * bytes_.size(); }
  // Whether only the zeros that fill the last byte are left.
  bool Finish() { return Bits((8 - at_ % 8) % 8) == 0 && at_ == 8 * bytes_.size(); }

 private:
  uint64_t Bit() {
    const size_t at = at_++;
    return at / 8 < bytes_.size() ? (static_cast<uint8_t>(bytes_[at / 8]) >> (7 - at % 8)) & 1U : 0;
  }

  ByteView bytes_;
  size_t at_ = 0;
};

// The smallest Rice parameter that gives the fewest bits. The cost is convex in it.
unsigned RiceParameter(const std::vector<uint64_t>& gaps) {
  const auto cost = [&](unsigned k) {
    uint64_t bits = 0;
    for (const uint64_t gap : gaps) bits += (gap >> k) + k;
    return bits;
  };
  unsigned k = 0;
  while (k < kMaxRunBits && cost(k + 1) < cost(k)) ++k;
  return k;
}

void WriteRunList(const StatusRuns& runs, Status status, Writer& out) {
  std::vector<uint64_t> gaps, counts;
  uint64_t end = 0;
  for (const StatusRun& run : runs) {
    if (run.status != status) continue;
    gaps.push_back(run.first - end);
    counts.push_back(run.count);
    end = run.end();
  }
  out.U32(static_cast<uint32_t>(gaps.size()));
  if (gaps.empty()) return;
  const unsigned k = RiceParameter(gaps);
  BitWriter bits;
  for (size_t i = 0; i < gaps.size(); ++i) {
    bits.Unary(gaps[i] >> k);
    bits.Bits(gaps[i], k);
    const auto width = static_cast<unsigned>(std::bit_width(counts[i]) - 1);
    bits.Unary(width);
    bits.Bits(counts[i], width);
  }
  out.U8(static_cast<uint8_t>(k)).Vec32(bits.bytes());
}

// Nothing if it does not end by `end`.
std::optional<StatusRun> ReadOneRun(BitReader& bits, unsigned k, uint64_t from, uint64_t end, Status status) {
  const uint64_t high = bits.Unary();
  if (high > end >> k) return std::nullopt;
  const uint64_t first = from + (high << k) + bits.Bits(k);
  const uint64_t width = bits.Unary();
  if (width > kMaxRunBits) return std::nullopt;
  const StatusRun run{first, (uint64_t{1} << width) + bits.Bits(width), status};
  return run.end() <= end ? std::optional(run) : std::nullopt;
}

void ReadRunList(Reader& in, uint64_t end, Status status, StatusRuns& runs) {
  const uint32_t count = in.U32("number of runs");
  if (count == 0) return;
  if (count > kMaxStatusRuns - runs.size()) return in.Fail("number of runs", "is above 1048576");
  const uint8_t k = in.U8("Rice parameter");
  if (k > kMaxRunBits) return in.Fail("Rice parameter", "is above 40");
  BitReader bits(in.Vec32("runs", 1, UINT32_MAX));
  uint64_t from = 0;
  for (uint32_t i = 0; i < count; ++i) {
    const std::optional<StatusRun> run = ReadOneRun(bits, k, from, end, status);
    if (bits.is_past_end()) return in.Fail("runs", "are fewer than their number");
    if (!run) return in.Fail("runs", "name a number that does not exist");
    runs.push_back(*run);
    from = run->end();
  }
  if (!bits.Finish()) in.Fail("runs", "are followed by other bits");
}

}  // namespace

void AppendRun(StatusRuns& runs, const StatusRun& run) {
  if (!runs.empty() && runs.back().end() == run.first && runs.back().status == run.status) {
    runs.back().count += run.count;
  } else {
    runs.push_back(run);
  }
}

void WriteRuns(const StatusRuns& runs, Writer& out) {
  for (const Status status : kListOrder) WriteRunList(runs, status, out);
}

StatusRuns ReadRuns(Reader& in, uint64_t end) {
  StatusRuns runs;
  for (const Status status : kListOrder) {
    const auto before = static_cast<std::ptrdiff_t>(runs.size());
    ReadRunList(in, end, status, runs);
    std::inplace_merge(runs.begin(), runs.begin() + before, runs.end(),
                       [](const StatusRun& a, const StatusRun& b) { return a.first < b.first; });
  }
  const auto overlap = [](const StatusRun& a, const StatusRun& b) { return a.end() > b.first; };
  if (std::adjacent_find(runs.begin(), runs.end(), overlap) != runs.end()) {
    in.Fail("runs", "give a number two statuses");
  }
  return in.ok() ? runs : StatusRuns();
}

StatusRuns RunsIn(ByteView packed) {
  StatusRuns runs;
  for (size_t at = packed.find_first_not_of('\0'); at != ByteView::npos;
       at = packed.find_first_not_of('\0', at + 1)) {
    for (uint64_t i = 0; i < kStatusesInByte; ++i) {
      const auto status = static_cast<Status>((static_cast<uint8_t>(packed[at]) >> (2 * i)) & 3U);
      if (status != Status::kValid) AppendRun(runs, {at * kStatusesInByte + i, 1, status});
    }
  }
  return runs;
}

void SetRun(Bytes& packed, const StatusRun& run) {
  const auto value = static_cast<unsigned>(run.status);
  for (uint64_t number = run.first; number < run.end(); ++number) {
    char& byte = packed[number / kStatusesInByte];
    const uint64_t shift = 2 * (number % kStatusesInByte);
    byte = static_cast<char>((static_cast<uint8_t>(byte) & ~(3U << shift)) | value << shift);
  }
}

}  // namespace symbolon::ledger
