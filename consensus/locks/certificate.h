#pragma once
// What voters sign where some of them may be Byzantine (docs/specification/consensus.md, "Certificates and locks").

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/bytes.h"
#include "base/encoding.h"
#include "consensus/configuration.h"
#include "consensus/entry.h"
#include "consensus/proofs/vote_proof.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// Identifies an entry, and through the Merkle root all entries before it. All zeros means no entry.
struct Position {
  Index index = Index();
  Term term = Term();
  Digest root = {};

  LogPosition in_log() const { return {index, term}; }
  bool empty() const { return index == Index(); }
  friend bool operator==(const Position&, const Position&) = default;
};

// Compares by term, then by index.
inline bool IsAbove(const Position& a, const Position& b) {
  return !IsUpToDate(b.in_log(), a.in_log());
}

struct Claim {
  enum class Kind : uint8_t {
    kAck = 1,   // "my log holds this position, and my lock"
    kLock = 2,  // "a quorum has acknowledged it, and my lock is no lower"
  };
  Kind kind = Kind::kAck;
  Position position;
  Configuration voters;  // whose signatures count; without learners

  friend bool operator==(const Claim&, const Claim&) = default;
};

// A quorum's signatures. A certificate of LOCK claims is a commit proof.
struct Certificate {
  Claim claim;
  std::vector<SignedBallot> signatures;  // strictly ascending by voter

  const Position& position() const { return claim.position; }
};
using CertificatePtr = std::shared_ptr<const Certificate>;

// Returns an empty position for null.
inline Position PositionOf(const CertificatePtr& certificate) {
  return certificate != nullptr ? certificate->position() : Position();
}

// What binds a node beside its term and vote. Both positions only rise, and must survive the loss of the log's end.
struct Locks {
  Position lock;
  Position end;  // the log's highest position ever: all that the node signed in that term leads there
  CertificatePtr certificate;  // certifies `lock`; null if that is a proof, or the disk has lost it
  CertificatePtr proof;        // the highest commit proof; may be null
};

// What the rules need from the driver. The log is meant as the Effects taken so far have left it.
struct Certifying {
  std::function<Signature(const Claim&)> sign;
  std::function<Signing::Check(NodeId voter, const Claim&, const Signature&)> check;
  // The configurations that the driver knows to be decided, and that the log may not have yet.
  std::function<std::vector<Configuration>()> configurations_ahead;
  // Returns the Merkle root of the log up to `last`, followed by `more`, or nullopt if the log cannot be read.
  std::function<std::optional<Digest>(Index last, std::span<const Entry> more)> root;
  // These make and verify a consistency proof, which shows that the log up to `from` is a prefix of the log up to `to`.
  std::function<std::optional<std::vector<Digest>>(Index from, Index to)> path;
  std::function<bool(const Position& from, const Position& to, std::span<const Digest> path)> is_path;
};

// OK if a quorum of the claim's voters has signed it. Whether those voters count is for the caller to check.
// InvalidArgument: the certificate is invalid. FailedPrecondition: a signer's key is not known here.
absl::Status CheckSignatures(const Certificate& certificate, const Certifying& certifying);

// These encode and decode the types above, also for signing (docs/specification/formats.md section 9.7). Decoding errors are
// recorded in the Reader.
void Write(const Position& position, Writer& out);
void Write(const Claim& claim, Writer& out);
void Write(const CertificatePtr& certificate, Writer& out);
Position ReadPosition(Reader& in);
CertificatePtr ReadCertificate(Reader& in, Claim::Kind kind);

Bytes EncodeLocks(const Locks& locks);
absl::StatusOr<Locks> DecodeLocks(ByteView bytes);

}  // namespace symbolon::consensus
