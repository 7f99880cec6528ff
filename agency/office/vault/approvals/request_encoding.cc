#include "office/vault/approvals/request_encoding.h"

#include <optional>
#include <string>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"

namespace symbolon::office {
namespace {

Act ReadAct(Reader& in) {
  const std::optional<Act> act = ActNamed(in.Vec8("act"));
  if (!act) in.Fail("act", "this program does not know it: use the newest version");
  return act.value_or(Act::kPublish);
}

}  // namespace

void WriteCounts(Writer& out, const std::map<Act, uint64_t>& counts) {
  out.U8(static_cast<uint8_t>(counts.size()));
  for (const auto& [act, count] : counts) out.Vec8(ActName(act)).U64(count);
}

std::map<Act, uint64_t> ReadCounts(Reader& in) {
  std::map<Act, uint64_t> counts;
  for (uint8_t left = in.U8("acts"); left > 0 && in.ok(); --left) {
    const Act act = ReadAct(in);
    counts[act] = in.U64("count");
  }
  return counts;
}

Bytes EncodeAsked(const Actor& asker, const Why& why, const Intent& intent) {
  Writer out;
  out.Vec32(asker.name).Vec32(asker.stamp).Vec32(why.ground).Vec32(why.reason).Vec8(ActName(intent.act));
  WriteCounts(out, intent.counts);
  out.Vec32(intent.records.Text()).Vec32(intent.content).U8(intent.is_whole ? 1 : 0);
  out.U32(static_cast<uint32_t>(intent.shown.size()));
  for (const std::string& line : intent.shown) out.Vec32(line);
  if (const bool is_service = asker.kind == Actor::Kind::kService; is_service || asker.office != kWholeAgency)
    out.U8(is_service ? 1 : 0).U64(asker.office.value()).U8(intent.is_restricted ? 1 : 0);
  return out.Take();
}

absl::StatusOr<ApprovalRequest> DecodeRequest(uint64_t number, ByteView bytes) {
  Reader in(bytes, "request for approval");
  const auto text = [&] { return std::string(in.Vec32("text", 0, bytes.size())); };
  ApprovalRequest request{number, in.U64("time")};
  request.approver = {Actor::Kind::kClerk, text(), text()};
  request.asker = {Actor::Kind::kClerk, text(), text()};
  request.why = {text(), text()};
  Intent& intent = request.intent;
  intent.act = ReadAct(in);
  intent.counts = ReadCounts(in);
  intent.records = IdRanges::Parse(text()).value_or(IdRanges());
  intent.content = text();
  intent.is_whole = in.U8("is whole") != 0;
  for (uint32_t left = in.U32("lines"); left > 0 && in.ok(); --left) intent.shown.push_back(text());
  if (in.ok() && in.remaining() > 0) {
    if (in.U8("is service") != 0) request.asker.kind = Actor::Kind::kService;
    request.asker.office = OfficeId(in.U64("office"));
    intent.is_restricted = in.U8("is restricted") != 0;
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return request;
}

absl::StatusOr<std::vector<ApprovalRequest>> StoredRequests(VaultWithLog& vault) {
  ASSIGN_OR_RETURN(Statement get, vault.storage().database().Use(sql::kRequests));
  for (std::vector<ApprovalRequest> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    Bytes plain = vault.key().Unseal(VaultKey::Sealed::kRequest, get.Integer(0), get.Blob(1)).value_or("");
    const WipeOnExit wipe(plain);
    absl::StatusOr<ApprovalRequest> request = DecodeRequest(get.Integer(0), plain);
    if (request.ok() && get.Integer(2) > NowMs()) all.push_back(*std::move(request));
  }
}

// This query costs no round trip where ExpectPermission has prefetched it.
absl::StatusOr<std::vector<uint64_t>> StoredRequestNumbers(VaultWithLog& vault) {
  ASSIGN_OR_RETURN(Statement get, vault.storage().database().Use(sql::kRequests));
  return get.Integers();
}

}  // namespace symbolon::office
