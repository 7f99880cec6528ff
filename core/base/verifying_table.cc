// [S]B - [k]A is a sum of one table entry for each digit of S and of k, without any doubling. The curve, its encoding and its
// addition are those of RFC 8032, section 5.1.

#include "base/verifying_table.h"

#include <sodium.h>

#include <algorithm>
#include <cstdlib>

namespace symbolon {
namespace {
namespace curve {

// ---- numbers modulo p = 2^255 - 19

// Five limbs of 51 bits. Those of a product are below 2^51 + 2^14. Those of a factor may be up to 2^54.
using Element = std::array<uint64_t, 5>;
using Encoded = std::array<uint8_t, 32>;
using Wide = __uint128_t;

constexpr uint64_t kMask = (uint64_t{1} << 51) - 1;
constexpr Element kZero = {}, kOne = {1};

[[gnu::always_inline]] inline Element Plus(const Element& a, const Element& b) {
  return {a[0] + b[0], a[1] + b[1], a[2] + b[2], a[3] + b[3], a[4] + b[4]};
}

// Adds 2p. So `b` must be as small as a product.
[[gnu::always_inline]] inline Element Minus(const Element& a, const Element& b) {
  constexpr uint64_t kLow = 2 * (kMask - 18), kHigh = 2 * kMask;
  return {a[0] + kLow - b[0], a[1] + kHigh - b[1], a[2] + kHigh - b[2], a[3] + kHigh - b[3],
          a[4] + kHigh - b[4]};
}

[[gnu::always_inline]] inline Element Carried(Wide r0, Wide r1, Wide r2, Wide r3, Wide r4) {
  const auto low = [](Wide r) { return static_cast<uint64_t>(r) & kMask; };
  const auto high = [](Wide r) { return static_cast<uint64_t>(r >> 51); };
  r1 += high(r0);
  r2 += high(r1);
  r3 += high(r2);
  r4 += high(r3);
  const uint64_t first = low(r0) + 19 * high(r4);
  return {first & kMask, low(r1) + (first >> 51), low(r2), low(r3), low(r4)};
}

Element Times(const Element& a, const Element& b) {
  const Wide a0 = a[0], a1 = a[1], a2 = a[2], a3 = a[3], a4 = a[4];
  const uint64_t c1 = 19 * b[1], c2 = 19 * b[2], c3 = 19 * b[3], c4 = 19 * b[4];
  return Carried(a0 * b[0] + a1 * c4 + a2 * c3 + a3 * c2 + a4 * c1,
                 a0 * b[1] + a1 * b[0] + a2 * c4 + a3 * c3 + a4 * c2,
                 a0 * b[2] + a1 * b[1] + a2 * b[0] + a3 * c4 + a4 * c3,
                 a0 * b[3] + a1 * b[2] + a2 * b[1] + a3 * b[0] + a4 * c4,
                 a0 * b[4] + a1 * b[3] + a2 * b[2] + a3 * b[1] + a4 * b[0]);
}

// a^(2^times)
Element Squared(Element a, int times = 1) {
  for (int i = 0; i < times; ++i) {
    const Wide a0 = a[0], a1 = a[1], a2 = a[2], a3 = a[3], a4 = a[4];
    const uint64_t d0 = 2 * a[0], d1 = 2 * a[1], c3 = 19 * a[3], c4 = 19 * a[4], e3 = 2 * c3, e4 = 2 * c4;
    a = Carried(a0 * a[0] + a1 * e4 + a2 * e3, a1 * d0 + a2 * e4 + a3 * c3, a2 * d0 + a1 * a[1] + a3 * e4,
                a3 * d0 + a2 * d1 + a4 * c4, a4 * d0 + a3 * d1 + a2 * a[2]);
  }
  return a;
}

// a^((p - 5) / 8). xN is a^(2^N - 1).
Element RootPower(const Element& a) {
  const auto join = [](const Element& high, int bits, const Element& low) {
    return Times(Squared(high, bits), low);
  };
  const Element x2 = join(a, 1, a), x5 = join(join(x2, 2, x2), 1, a), x10 = join(x5, 5, x5);
  const Element x20 = join(x10, 10, x10), x50 = join(join(x20, 20, x20), 10, x10), x100 = join(x50, 50, x50);
  return join(join(join(x100, 100, x100), 50, x50), 2, a);
}

// a^(p - 2)
Element Inverse(const Element& a) {
  return Times(Squared(RootPower(a), 3), Times(Squared(a), a));
}

Element Negative(const Element& a) {
  return Times(Minus(kZero, a), kOne);
}

// Little-endian. Bits past the end are 0.
uint64_t Bits(const Encoded& bytes, size_t first, size_t count) {
  uint64_t word = 0;
  for (size_t i = std::min(bytes.size(), (first + count + 7) / 8); i > first / 8; --i)
    word = word << 8 | bytes[i - 1];
  return (word >> first % 8) & ((uint64_t{1} << count) - 1);
}

// Below p.
Encoded Canonical(const Element& number) {
  Element a = Times(number, kOne);
  uint64_t carry = 19;
  for (const uint64_t limb : a) carry = (limb + carry) >> 51;  // 1 if a >= p
  carry *= 19;
  for (uint64_t& limb : a) {
    limb += carry;
    carry = limb >> 51;
    limb &= kMask;
  }
  Encoded bytes;
  for (size_t i = 0; i < bytes.size(); ++i) {
    const size_t limb = 8 * i / 51, shift = 8 * i % 51;
    bytes[i] = static_cast<uint8_t>(a[limb] >> shift | (limb < 4 ? a[limb + 1] << (51 - shift) : 0));
  }
  return bytes;
}

// ---- points

using Multiple = VerifyingTable::Multiple;

// (x/z, y/z), and t = xy/z. All are as small as products.
struct Point {
  Element x = kZero, y = kOne, z = kOne, t = kZero;
};

Element CurveD() {
  static const Element kD = Negative(Times({121665}, Inverse({121666})));
  return kD;
}

// Of a point that is known to be valid.
Point Decode(const Encoded& bytes) {
  Element y;
  for (size_t i = 0; i < y.size(); ++i) y[i] = Bits(bytes, 51 * i, 51);
  const Element xx = Times(Minus(Squared(y), kOne), Inverse(Plus(Times(CurveD(), Squared(y)), kOne)));
  Element x = Times(RootPower(xx), xx);
  // 2^((p - 1) / 4) is a square root of -1.
  if (Canonical(Squared(x)) != Canonical(xx)) x = Times(x, Times(Squared(RootPower({2})), {2}));
  if ((Canonical(x)[0] & 1) != bytes[31] >> 7) x = Negative(x);
  return {x, y, kOne, Times(x, y)};
}

Encoded Encode(const Point& point) {
  const Element inverse = Inverse(point.z);
  Encoded bytes = Canonical(Times(point.y, inverse));
  bytes[31] |= static_cast<uint8_t>(Canonical(Times(point.x, inverse))[0] << 7);
  return bytes;
}

// Complete: the two may be any points.
Point Add(const Point& p, const Multiple& q, bool subtract = false) {
  const Element a = Times(Minus(p.y, p.x), q[subtract ? 0 : 1]),
                b = Times(Plus(p.y, p.x), q[subtract ? 1 : 0]);
  const Element c = Times(p.t, q[2]), d = Plus(p.z, p.z);
  const Element e = Minus(b, a), h = Plus(b, a);
  const Element f = subtract ? Plus(d, c) : Minus(d, c), g = subtract ? Minus(d, c) : Plus(d, c);
  return {Times(e, f), Times(g, h), Times(f, g), Times(e, h)};
}

// With one inversion for all.
std::vector<Multiple> Affine(const std::vector<Point>& points) {
  std::vector<Element> products(points.size() + 1, kOne);
  for (size_t i = 0; i < points.size(); ++i) products[i + 1] = Times(products[i], points[i].z);
  Element inverse = Inverse(products.back());
  const Element twice_d = Plus(CurveD(), CurveD());
  std::vector<Multiple> out(points.size());
  for (size_t i = points.size(); i-- > 0;) {
    const Element by_z = Times(inverse, products[i]), x = Times(points[i].x, by_z),
                  y = Times(points[i].y, by_z);
    inverse = Times(inverse, points[i].z);
    out[i] = {Plus(y, x), Minus(y, x), Times(Times(x, y), twice_d)};
  }
  return out;
}

// ---- tables

// A scalar below 2^253 has 51 digits from -15 to 16.
constexpr size_t kDigitBits = 5, kDigits = 51;
constexpr int kLargestDigit = 16;

// For each place i: [32^i]P, [2 * 32^i]P, ... [16 * 32^i]P.
std::vector<Multiple> MultiplesOf(const Encoded& encoded) {
  std::vector<Multiple> table;
  table.reserve(kDigits * kLargestDigit);
  Multiple unit = Affine({Decode(encoded)})[0];
  for (size_t place = 0; place < kDigits; ++place) {
    std::vector<Point> points(kLargestDigit + 1);
    Point sum;
    for (int n = 0; n < 2 * kLargestDigit; ++n) points[std::min(n, kLargestDigit)] = sum = Add(sum, unit);
    const std::vector<Multiple> row = Affine(points);
    table.insert(table.end(), row.begin(), row.end() - 1);
    unit = row.back();
  }
  return table;
}

Point AddMultiple(Point sum, const std::vector<Multiple>& table, const Encoded& scalar, bool subtract) {
  std::array<int, kDigits> digits = {};
  const auto entry = [&](size_t place) {
    return &table[place * kLargestDigit + std::abs(digits[place]) - 1];
  };
  int carry = 0;
  for (size_t place = 0; place < kDigits; ++place) {
    const int digit = static_cast<int>(Bits(scalar, place * kDigitBits, kDigitBits)) + carry;
    carry = digit > kLargestDigit ? 1 : 0;
    digits[place] = digit - 2 * kLargestDigit * carry;
    if (digits[place] == 0) continue;
    for (const Element& part : *entry(place)) __builtin_prefetch(&part[2]);  // tables are seldom in the cache
  }
  for (size_t place = 0; place < kDigits; ++place) {
    if (digits[place] != 0) sum = Add(sum, *entry(place), subtract != (digits[place] < 0));
  }
  return sum;
}

// Modulo the group order.
Encoded Reduced(const std::array<uint8_t, 64>& number) {
  Encoded reduced;
  crypto_core_ed25519_scalar_reduce(reduced.data(), number.data());
  return reduced;
}

}  // namespace curve
}  // namespace

VerifyingTable::VerifyingTable(const PublicKey& key) : key_(key), multiples_(curve::MultiplesOf(key)) {}

std::optional<VerifyingTable> VerifyingTable::For(const PublicKey& key) {
  if (!IsRegistrable(key)) return std::nullopt;
  return VerifyingTable(key);
}

bool VerifyingTable::Accepts(ByteView message, ByteView signature) const {
  // Never freed: other threads may still verify while the process ends.
  static const VerifyingTable& base =
      *new VerifyingTable(curve::Canonical(curve::Times({4}, curve::Inverse({5}))));
  if (signature.size() != crypto_sign_BYTES) return false;
  curve::Encoded r;
  std::array<uint8_t, 64> wide = {};
  std::copy_n(Data(signature), r.size(), r.begin());
  std::copy_n(Data(signature) + r.size(), r.size(), wide.begin());
  const curve::Encoded s = curve::Reduced(wide);
  if (!std::equal(s.begin(), s.end(), wide.begin())) return false;
  // The sum lies in the group of prime order. Its only point of small order is the neutral one.
  if (r == curve::Encoded{1}) return false;
  crypto_hash_sha512_state hash;
  crypto_hash_sha512_init(&hash);
  crypto_hash_sha512_update(&hash, r.data(), r.size());
  crypto_hash_sha512_update(&hash, key_.data(), key_.size());
  crypto_hash_sha512_update(&hash, Data(message), message.size());
  crypto_hash_sha512_final(&hash, wide.data());
  const curve::Point sb = curve::AddMultiple({}, base.multiples_, s, /*subtract=*/false);
  return curve::Encode(curve::AddMultiple(sb, multiples_, curve::Reduced(wide), /*subtract=*/true)) == r;
}

}  // namespace symbolon
