#include "consensus/locks/certificate.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::consensus {

absl::Status CheckSignatures(const Certificate& certificate, const Certifying& certifying) {
  const auto refuse = [&](absl::StatusCode code, const char* why) {
    return absl::Status(code,
                        fmt::format("the certificate of entry {} {}", certificate.position().index, why));
  };
  constexpr auto kFalse = absl::StatusCode::kInvalidArgument;
  const Configuration& voters = certificate.claim.voters;
  if (certificate.signatures.size() < voters.Majority()) return refuse(kFalse, "has too few signatures");
  NodeId before;
  for (const auto& [voter, signature] : certificate.signatures) {
    if (voter <= before || !voters.IsVoter(voter)) return refuse(kFalse, "has a signer that does not count");
    const Signing::Check check = certifying.check(voter, certificate.claim, signature);
    if (check == Signing::Check::kWrong) return refuse(kFalse, "has a wrong signature");
    if (check == Signing::Check::kUnknownVoter)
      return refuse(absl::StatusCode::kFailedPrecondition, "has a signer who is not known here");
    before = voter;
  }
  return absl::OkStatus();
}

void Write(const Position& position, Writer& out) {
  out.U64(position.index.value()).U64(position.term.value()).Fixed(position.root);
}

void Write(const Claim& claim, Writer& out) {
  Write(claim.position, out.U8(static_cast<uint8_t>(claim.kind)));
  out.U8(static_cast<uint8_t>(claim.voters.liars())).U8(static_cast<uint8_t>(claim.voters.voters().size()));
  for (const NodeId voter : claim.voters.voters()) out.U64(voter.value());
}

void Write(const CertificatePtr& certificate, Writer& out) {
  if (certificate == nullptr) {
    out.U8(0);
    return;
  }
  Write(certificate->claim, out);
  out.U8(static_cast<uint8_t>(certificate->signatures.size()));
  for (const auto& [voter, signature] : certificate->signatures) out.U64(voter.value()).Raw(View(signature));
}

Position ReadPosition(Reader& in) {
  return {Index(in.U64("index")), Term(in.U64("term")), in.Fixed32("root")};
}

CertificatePtr ReadCertificate(Reader& in, Claim::Kind kind) {
  const uint8_t stated = in.U8("kind of certificate");
  if (stated == 0) return nullptr;
  if (stated != static_cast<uint8_t>(kind))
    in.Fail("kind of certificate", "is not the one that belongs here");
  const Position position = ReadPosition(in);
  const uint8_t liars = in.U8("liars");
  std::vector<NodeId> voters(in.U8("voters"));
  for (NodeId& voter : voters) voter = NodeId(in.U64("voter"));
  if (!std::ranges::is_sorted(voters)) in.Fail("voters", "are out of order");
  std::vector<SignedBallot> signatures(in.U8("signatures"));
  for (auto& [voter, signature] : signatures) {
    voter = NodeId(in.U64("signer"));
    std::ranges::copy(in.Raw(signature.size(), "signature"), signature.begin());
  }
  return std::make_shared<const Certificate>(
      Certificate{{kind, position, Configuration(std::move(voters), {}, liars)}, std::move(signatures)});
}

Bytes EncodeLocks(const Locks& locks) {
  Writer out;
  Write(locks.lock, out);
  Write(locks.end, out);
  Write(locks.certificate, out);
  Write(locks.proof, out);
  return out.Take();
}

absl::StatusOr<Locks> DecodeLocks(ByteView bytes) {
  Reader in(bytes, "locks");
  Locks locks{ReadPosition(in), ReadPosition(in), ReadCertificate(in, Claim::Kind::kAck),
              ReadCertificate(in, Claim::Kind::kLock)};
  RETURN_IF_ERROR(in.ExpectEnd());
  return locks;
}

}  // namespace symbolon::consensus
