#pragma once
// Says what an entry of the ledger does, as JSON (docs/specification/json.md).

#include <cstdint>
#include <string>

#include "client/json.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/state/verdict.h"

namespace symbolon {

// Whether an agency or the stewards have made the entry. The others are Raft's own.
bool IsListed(const ledger::DecodedPayload& payload);

// Returns the parts of a decision, or null for another entry. `before` is the registry in front of the entry.
Json ActionIn(const ledger::DecodedPayload& payload, const ledger::Registry& before);

// Returns "revoked", "suspended", "valid", or a text such as "replaced by 31".
std::string WhatHappened(const ledger::StatusChange& change);

enum class ShownChanges : uint8_t { kFirst, kAll };

// `action` comes from ActionIn.
Json EntryJson(const ledger::EntryHeader& header, ledger::Verdict verdict, const Json& action,
               ShownChanges shown = ShownChanges::kFirst);

// Says in one line what a decision has changed. `entry` comes from EntryJson. The result is empty for other entries.
std::string DecisionInWords(const Json& entry);

}  // namespace symbolon
