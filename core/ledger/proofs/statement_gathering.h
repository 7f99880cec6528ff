#pragma once
// Assembles one signed statement from the answers of several voters, of whom some may be Byzantine.

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "ledger/proofs/statement.h"

namespace symbolon::ledger {

struct StatementAnswer {
  std::string node;  // the name of the voter that was asked
  ByteView bytes;    // EncodeSignedStatement, with one signature
};

struct GatheredStatement {
  // The verified statement with every good signature, or nullopt if too few voters agree, as while a status changes.
  std::optional<SignedStatement> statement;
  // Voters whose answer was not about this attestation, or not signed by themselves.
  std::set<std::string> offenders;
};

GatheredStatement GatherStatement(std::span<const StatementAnswer> answers, uint64_t attestation_number,
                                  const Trust& trust, const HeadPolicy& policy = {});

}  // namespace symbolon::ledger
