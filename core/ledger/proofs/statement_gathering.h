#pragma once
// Combines the answers of several voting nodes, some of which may be Byzantine, into one statement: the signed status
// of one published record (an attestation).

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "ledger/proofs/statement.h"

namespace symbolon::ledger {

struct StatementAnswer {
  std::string node;  // the name of the voter that was asked
  ByteView bytes;    // the output of EncodeSignedStatement, with one signature
};

struct GatheredStatement {
  // The verified statement with every valid signature. It is nullopt if too few voters agree, for example while the
  // status is changing.
  std::optional<SignedStatement> statement;
  // The voters whose answer was about another attestation, or lacked their signature.
  std::set<std::string> offenders;
};

GatheredStatement GatherStatement(std::span<const StatementAnswer> answers, uint64_t attestation_number,
                                  const Trust& trust, const HeadPolicy& policy = {});

}  // namespace symbolon::ledger
