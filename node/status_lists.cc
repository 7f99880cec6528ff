#include "node/status_lists.h"

#include <fmt/format.h>

#include <charconv>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/revoked_signer.h"
#include "api/status_list_numbers.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::node {
namespace {

absl::StatusOr<std::set<uint64_t>> ListNumbersFrom(const Context& context, uint64_t first) {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, context.data.List(context.config.data_dir));
  std::set<uint64_t> numbers;
  for (const std::string& name : names) {
    uint64_t number = 0;
    std::from_chars(name.data() + (name.find('-') + 1), name.data() + name.size(), number);
    if (number >= first && name == api::StatusListFile(number)) numbers.insert(number);
  }
  return numbers;
}

}  // namespace

absl::StatusOr<Bytes> ReadStatusLists(const Context& context, uint64_t first, ByteView known,
                                      size_t enough_bytes) {
  ASSIGN_OR_RETURN(const std::set<uint64_t> numbers, ListNumbersFrom(context, first));
  constexpr size_t kMostKnown = 20'000;
  known = known.substr(0, kMostKnown * api::kListFingerprintBytes);
  std::set<ByteView> fingerprints;
  for (size_t at = 0; at < known.size(); at += api::kListFingerprintBytes)
    fingerprints.insert(known.substr(at, api::kListFingerprintBytes));
  Bytes lines;
  for (const uint64_t number : numbers) {
    if (lines.size() >= enough_bytes) break;
    ASSIGN_OR_RETURN(const Bytes file, context.data.Read(context.PathInData(api::StatusListFile(number)),
                                                         api::kMaxStatusListBytes));
    const Bytes token = file.substr(0, file.find('\n')), fingerprint = api::ListFingerprint(token);
    lines +=
        fmt::format("{} {}\n", number, fingerprints.contains(fingerprint) ? "=" + ToHex(fingerprint) : token);
  }
  return lines;
}

absl::Status KeepRevokedSigner(const Context& context, const Bytes& entry) {
  const auto authorities = context.authorities.known();
  ASSIGN_OR_RETURN(const api::RevokedSigner signer, api::ReadRevokedSigner(entry, *authorities));
  const std::string file = context.PathInData(api::StatusListFile(signer.Number()));
  const absl::StatusOr<Bytes> kept = context.data.Read(file, api::kMaxRevokedSignerBytes);
  if (kept.ok() && *kept == entry) return absl::OkStatus();
  const uint64_t first_of_agency = signer.Number() >> 32 << 32;
  ASSIGN_OR_RETURN(const std::set<uint64_t> numbers, ListNumbersFrom(context, first_of_agency));
  const auto count = std::distance(numbers.begin(), numbers.upper_bound(first_of_agency + UINT32_MAX));
  if (!kept.ok() && std::cmp_greater_equal(count, api::kMostRevokedSigners)) {
    return absl::FailedPreconditionError(fmt::format(
        "an agency can revoke {} signers: withdraw its authority instead", api::kMostRevokedSigners));
  }
  return context.data.Write(file, entry);
}

}  // namespace symbolon::node
