#include "ledger/members/client_list.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/entries/signed_payload.h"

namespace symbolon::ledger {

bool ClientList::Counts(const Registry& registry) const {
  const Agency* const of = registry.FindAgency(agency);
  return of != nullptr && of->standing != Standing::kFormer &&
         std::ranges::any_of(registry.stewards,
                             [&](const Steward& s) { return s.agency == agency && s.key == signer; });
}

bool ClientList::Covers(const ClientList& other) const {
  if (agency != other.agency || signer != other.signer || registry_version < other.registry_version)
    return false;
  return std::ranges::all_of(other.keys, [&](const auto& theirs) {
    const auto own = keys.find(theirs.first);
    // Of two roles for one key the lower number stays, so that all nodes end with the same list. A revocation is the lowest.
    return own != keys.end() && own->second <= theirs.second;
  });
}

Bytes SignClientList(ClientList list, const SigningKey& key) {
  list.signer = key.public_key();
  Writer out;
  out.Label(labels::kClientList).Fixed(list.network).Vec8(list.agency).U64(list.registry_version);
  out.Fixed(list.signer).U32(static_cast<uint32_t>(list.keys.size()));
  for (const auto& [digest, role] : list.keys) out.Fixed(digest).U8(static_cast<uint8_t>(role));
  return WithSignature(out.Take(), key);
}

absl::StatusOr<ClientList> DecodeClientList(ByteView bytes, const Digest& network) {
  Reader in(bytes, "client list");
  ClientList list;
  in.Label(labels::kClientList);
  list.network = in.Fixed32("network");
  if (list.network != network) in.Fail("network", "it is of another network");
  list.agency = in.Vec8("agency");
  if (!IsAgencyId(list.agency)) in.Fail("agency", "no agency's id");
  list.registry_version = in.U64("registry version");
  list.signer = in.Fixed32("signer");
  const uint32_t count = in.U32("count");
  if (count > kMaxListedKeys) in.Fail("count", "too many keys");
  for (uint32_t i = 0; i < count && in.ok(); ++i) {
    const Digest key = in.Fixed32("key");
    const auto role = static_cast<Role>(in.U8("role"));
    if (role > Role::kOperator) in.Fail("role", "unknown");
    if (i > 0 && key <= list.keys.rbegin()->first) in.Fail("key", "not ascending");
    list.keys.emplace_hint(list.keys.end(), key, role);
  }
  const ByteView signed_bytes = bytes.substr(0, bytes.size() - in.remaining());
  const ByteView signature = in.Raw(sizeof(Signature), "signature");
  RETURN_IF_ERROR(in.ExpectEnd());
  if (!VerifySignature(list.signer, signed_bytes, signature)) {
    return absl::InvalidArgumentError("client list: it was altered after it was signed");
  }
  return list;
}

Bytes EncodeListIndex(const std::vector<HeldList>& index) {
  Writer out;
  for (const HeldList& held : index) out.Vec8(held.agency).Fixed(held.digest);
  return out.Take();
}

absl::StatusOr<std::vector<HeldList>> DecodeListIndex(ByteView bytes) {
  Reader in(bytes, "index of client lists");
  std::vector<HeldList> index;
  while (in.ok() && in.remaining() > 0) {
    HeldList& held = index.emplace_back();
    held.agency = in.Vec8("agency");
    held.digest = in.Fixed32("digest");
    if (index.size() > kMaxHeldLists) in.Fail("digest", "too many lists");
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return index;
}

}  // namespace symbolon::ledger
