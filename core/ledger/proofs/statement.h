#pragma once
// A statement about one attestation: the smallest thing that shows its status without a network. Voters sign it when somebody
// asks for it. With the signatures of a majority it proves what it says; without any, it only tells which attestation is
// meant (docs/specification/formats.md section 10).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/status_change.h"
#include "ledger/proofs/checked.h"
#include "ledger/proofs/head.h"
#include "ledger/proofs/trust.h"

namespace symbolon::ledger {

struct Statement {
  uint64_t attestation_number = 0;
  Digest commitment{};
  std::string issuer;  // agency id
  uint16_t record_type = 0;
  uint8_t version = 0;
  uint64_t attested_at_ms = 0;  // the time of its entry
  Status status = Status::kValid;
  uint64_t voters_index = 0;
  bool operator==(const Statement&) const = default;
};

// The exact bytes that are signed, but for the time. Each signature states the time of the final head by which its signer judged.
Bytes EncodeStatement(const Digest& network, const Statement& statement);

struct SignedStatement {
  Statement statement;
  std::vector<HeadSignature> signatures;  // strictly ascending by node
  bool operator==(const SignedStatement&) const = default;
};

// What a node answers: the whole statement with its signature.
Bytes EncodeSignedStatement(const Digest& network, const SignedStatement& signed_statement);
// InvalidArgument unless the bytes are exactly one signed statement of that network. Does not verify.
absl::StatusOr<SignedStatement> DecodeSignedStatement(ByteView bytes, const Digest& network);

// The short form in presentations and credentials: without the network and the commitment, which the verifier computes.
// ReadShortStatement leaves the commitment empty.
void WriteShortStatement(const SignedStatement& signed_statement, Writer& out);
SignedStatement ReadShortStatement(Reader& in);

// Whether a sufficient number of voters has signed it. The facts have no size.
Checked<HeadFacts> VerifyStatement(const SignedStatement& signed_statement, const Trust& trust,
                                   const HeadPolicy& policy = {});

}  // namespace symbolon::ledger
