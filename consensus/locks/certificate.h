#pragma once
// The claims that voting nodes sign in a network that tolerates Byzantine nodes (docs/specification/consensus.md,
// "Certificates and locks"). A log position is committed in two rounds: a quorum's ACK signatures form a certificate,
// and then a quorum's LOCK signatures form a commit proof. A node's "lock" is the position of its highest certificate
// or proof.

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
    kAck = 1,   // "my log contains both this position and my lock"
    kLock = 2,  // "a quorum has acknowledged this position, and my lock is at least as high"
  };
  Kind kind = Kind::kAck;
  Position position;
  Configuration voters;  // the nodes whose signatures count; excludes non-voting learners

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

// The state that a node persists besides its Raft term and vote. Both positions only increase, and must survive even if
// the tail of the log is lost.
struct Locks {
  Position lock;
  // The highest position that the log ever reached. Every position that the node signed in the term `end.term` lies in
  // the log that leads up to `end`.
  Position end;
  // The certificate for `lock`. It is null if the lock comes from a commit proof, or if the disk has lost the
  // certificate.
  CertificatePtr certificate;
  CertificatePtr proof;  // the highest commit proof; may be null
};

// The callbacks that the consensus core needs from its driver, the code that does its I/O. "The log" below means the
// log after all Effects (the core's outputs) that the driver has taken so far.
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

// Checks that a quorum of `claim.voters` has signed the claim. The caller must check that these are the right voters.
// Fails with InvalidArgument if the certificate is invalid, and with FailedPrecondition if a signer's key is unknown.
absl::Status CheckSignatures(const Certificate& certificate, const Certifying& certifying);

// These encode and decode the types above, also for signing (docs/specification/formats.md section 9.7). Decoding
// errors are recorded in the Reader.
void Write(const Position& position, Writer& out);
void Write(const Claim& claim, Writer& out);
void Write(const CertificatePtr& certificate, Writer& out);
Position ReadPosition(Reader& in);
CertificatePtr ReadCertificate(Reader& in, Claim::Kind kind);

Bytes EncodeLocks(const Locks& locks);
absl::StatusOr<Locks> DecodeLocks(ByteView bytes);

}  // namespace symbolon::consensus
