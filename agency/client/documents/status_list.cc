#include "client/documents/status_list.h"

#include <fmt/format.h>
#include <zlib.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/jwt.h"
#include "client/documents/signer.h"
#include "identity/commit.h"

namespace symbolon::documents {
namespace {

constexpr char kStatusListType[] = "statuslist+jwt";
constexpr uint32_t kBits = 2;
constexpr size_t kMaxPackedBytes = 1 << 20;

absl::Status ListRefused(const std::string& why) {
  return absl::InvalidArgumentError("status list: " + why);
}

// Shuffled statuses repeat nothing but runs. A search for other matches takes ever longer as a list fills, and gains nothing.
absl::StatusOr<Bytes> Compress(Bytes packed) {
  Bytes compressed(2 * packed.size(), '\0');
  z_stream stream{};
  stream.next_in = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_in = static_cast<uInt>(packed.size());
  stream.next_out = reinterpret_cast<Bytef*>(compressed.data());
  stream.avail_out = static_cast<uInt>(compressed.size());
  const bool is_done =
      deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, MAX_WBITS, MAX_MEM_LEVEL, Z_RLE) == Z_OK &&
      deflate(&stream, Z_FINISH) == Z_STREAM_END;
  compressed.resize(stream.total_out);
  deflateEnd(&stream);
  if (!is_done) return absl::InternalError("compressing a status list failed");
  return compressed;
}

// One whole zlib stream, with nothing behind it.
absl::StatusOr<Bytes> Decompress(ByteView compressed) {
  Bytes packed(kMaxPackedBytes, '\0');
  uLongf size = packed.size();
  uLong used = compressed.size();
  if (uncompress2(reinterpret_cast<Bytef*>(packed.data()), &size, Data(compressed), &used) != Z_OK ||
      used != compressed.size()) {
    return ListRefused(fmt::format("it is not a zlib stream of at most {} bytes", kMaxPackedBytes));
  }
  packed.resize(size);
  return packed;
}

Json LedgerClaim(const ListOnLedger& ledger) {
  const api::ListScope& scope = ledger.scope;
  Json claim = {{"net", ToBase64Url(View(ledger.network))},
                {"entry", scope.entry},
                {"office", scope.office},
                {"first", scope.first}};
  if (scope.end != UINT64_MAX) claim["end"] = scope.end;
  return claim;
}

absl::StatusOr<ListOnLedger> ReadLedgerClaim(const Json& claim, const std::string& agency) {
  const auto number = [&](const char* name) { return FindInteger(claim, name).value_or(-1); };
  const std::string* const text = FindString(claim, "net");
  const Bytes network = FromBase64Url(text != nullptr ? *text : "").value_or("");
  const int64_t end = claim.contains("end") ? number("end") : INT64_MAX;
  if (network.size() != sizeof(Digest) ||
      std::min({number("entry"), number("office"), number("first"), end}) < 0)
    return ListRefused("its claim `ledger` cannot be read");
  return ListOnLedger{
      Reader(network, "network").Fixed32("id"),
      {agency, static_cast<uint32_t>(number("office")), static_cast<uint64_t>(number("first")),
       static_cast<uint64_t>(end), static_cast<uint64_t>(number("entry"))}};
}

}  // namespace

Json StatusClaim(const StatusReference& reference) {
  return {{"status_list", {{"idx", reference.index}, {"uri", reference.uri}}}};
}

absl::StatusOr<StatusReference> ReadStatusClaim(const Json& claims) {
  const Json* status = FindObject(claims, "status");
  const Json* list = status != nullptr ? FindObject(*status, "status_list") : nullptr;
  const std::string* uri = list != nullptr ? FindString(*list, "uri") : nullptr;
  const std::optional<int64_t> index = list != nullptr ? FindInteger(*list, "idx") : std::nullopt;
  if (uri == nullptr || !index || *index < 0 || *index > UINT32_MAX) {
    return absl::InvalidArgumentError("the document's status is in no status list (status.status_list)");
  }
  return StatusReference{*uri, static_cast<uint32_t>(*index)};
}

std::vector<uint32_t> StatusPlacesIn(const Secret<32>& secret, uint64_t list) {
  Writer seed_input;
  seed_input.Label(labels::kStatusPositions).Raw(secret.view()).U64(list);
  Bytes input = seed_input.Take();
  const WipeOnExit wipe_input(input);
  const Secret<randombytes_SEEDBYTES> seed(Sha256(input));
  // One word a record, and some for those that the shuffle refuses: two on average, never a thousand.
  Bytes stream((kRecordsPerList + 1024) * sizeof(uint32_t), '\0');
  const WipeOnExit wipe_stream(stream);
  randombytes_buf_deterministic(stream.data(), stream.size(), seed.data());
  const uint8_t* next = Data(stream);
  return identity::RandomPermutation(kRecordsPerList, [&] {
    next += sizeof(uint32_t);
    return uint32_t{next[-4]} << 24 | uint32_t{next[-3]} << 16 | uint32_t{next[-2]} << 8 | next[-1];
  });
}

StatusPlace StatusPlaceOf(const Secret<32>& secret, uint64_t record) {
  const uint64_t list = record / kRecordsPerList;
  return {list, StatusPlacesIn(secret, list)[record % kRecordsPerList]};
}

absl::StatusOr<std::string> SignStatusList(const DocumentSigner& signer, const Secret<32>& secret,
                                           uint64_t list, const std::string& uri,
                                           std::span<const DocumentStatus> statuses, int64_t now_s,
                                           const std::optional<ListOnLedger>& ledger) {
  if (statuses.size() > kRecordsPerList) {
    return ListRefused(fmt::format("it has {} records, and {} fit", statuses.size(), kRecordsPerList));
  }
  const std::vector<uint32_t> positions = StatusPlacesIn(secret, list);
  Bytes packed(kRecordsPerList * kBits / 8, '\0');
  for (size_t i = 0; i < statuses.size(); ++i) {
    const uint32_t bit = positions[i] * kBits;
    packed[bit / 8] = static_cast<char>(packed[bit / 8] | static_cast<int>(statuses[i]) << bit % 8);
  }
  ASSIGN_OR_RETURN(const Bytes compressed, Compress(std::move(packed)));
  Json claims = {
      {"iss", signer.agency()}, {"sub", uri},
      {"iat", now_s},           {"exp", now_s + kStatusListLifeS},
      {"ttl", kStatusListTtlS}, {"status_list", {{"bits", kBits}, {"lst", ToBase64Url(compressed)}}}};
  if (ledger) claims["ledger"] = LedgerClaim(*ledger);
  return SignJwt(signer, kStatusListType, claims);
}

absl::StatusOr<StatusList> StatusList::Unpack(int64_t bits, ByteView compressed) {
  if (bits != 1 && bits != 2 && bits != 4 && bits != 8) return ListRefused("bits is not 1, 2, 4 or 8");
  StatusList list;
  list.bits_ = static_cast<uint32_t>(bits);
  ASSIGN_OR_RETURN(list.packed_, Decompress(compressed));
  return list;
}

absl::StatusOr<StatusList> StatusList::Read(ByteView token, const std::string& uri, const Issuers& issuers,
                                            int64_t now_s) {
  // Editors and scripts end a file with a line feed.
  token = token.substr(0, token.find_last_not_of(" \t\r\n") + 1);
  ASSIGN_OR_RETURN(const VerifiedJwt jwt, VerifyJwt(token, kStatusListType, issuers, now_s));
  const std::string* subject = FindString(jwt.payload, "sub");
  if (subject == nullptr || *subject != uri) return ListRefused("it is the list at another address (sub)");
  const std::optional<int64_t> issued = FindInteger(jwt.payload, "iat");
  if (!issued || !jwt.payload.contains("exp")) {
    return ListRefused("it does not say from when until when it may be used (iat, exp)");
  }
  const Json* content = FindObject(jwt.payload, "status_list");
  const std::string* text = content != nullptr ? FindString(*content, "lst") : nullptr;
  const absl::StatusOr<Bytes> compressed = text != nullptr ? FromBase64Url(*text) : ListRefused("");
  if (!compressed.ok()) return ListRefused("it has no list in base64url (status_list.lst)");
  ASSIGN_OR_RETURN(StatusList list, Unpack(FindInteger(*content, "bits").value_or(0), *compressed));
  list.uri_ = uri;
  list.agency_ = jwt.agency;
  list.issued_s_ = *issued;
  if (issuers.notes() != nullptr) list.doubt_ = issuers.notes()->doubt;
  list.ttl_s_ = FindInteger(jwt.payload, "ttl").value_or(kStatusListTtlS);
  if (const Json* const claim = FindObject(jwt.payload, "ledger")) {
    ASSIGN_OR_RETURN(list.ledger_, ReadLedgerClaim(*claim, jwt.agency));
  }
  return list;
}

// Two lists may be signed in one second, or by servers whose clocks differ.
bool StatusList::IsOlderThan(const StatusList& other) const {
  if (doubt_.has_value() != other.doubt_.has_value()) return doubt_.has_value();
  if (ledger_ && other.ledger_ && ledger_->network == other.ledger_->network &&
      ledger_->scope.entry != other.ledger_->scope.entry)
    return ledger_->scope.entry < other.ledger_->scope.entry;
  return issued_s_ < other.issued_s_;
}

std::optional<uint8_t> StatusList::Get(uint32_t index) const {
  if (index >= size()) return std::nullopt;
  const size_t bit = size_t{index} * bits_;
  return (static_cast<uint8_t>(packed_[bit / 8]) >> bit % 8) & ((1u << bits_) - 1);
}

absl::Status StatusList::CheckValid(const std::string& agency, const StatusReference& reference) const {
  if (reference.uri != uri_ || agency != agency_) {
    return ListRefused("it is not the one that the document names");
  }
  const std::optional<uint8_t> status = Get(reference.index);
  if (!status) return ListRefused("it ends before the document's place");
  if (*status == static_cast<uint8_t>(DocumentStatus::kValid)) return absl::OkStatus();
  return absl::FailedPreconditionError(*status == static_cast<uint8_t>(DocumentStatus::kSuspended)
                                           ? "the document is suspended"
                                           : "the document was revoked");
}

}  // namespace symbolon::documents
