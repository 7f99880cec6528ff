#pragma once
// An entry taken apart: everything about it that can be found out without state. Any thread can do this once, so
// that the one thread that applies entries has little left to do. Bad bytes are not an error here: the verdict that
// they will get is recorded inside.

#include <optional>
#include <variant>

#include "base/bytes.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/configuration.h"
#include "ledger/entries/entry_header.h"
#include "ledger/entries/governance.h"
#include "ledger/entries/status_change.h"
#include "ledger/entries/tag_transaction.h"
#include "ledger/members/registry.h"
#include "ledger/state/signature_memo.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

// Payload and body, before (precheck) or after they have a place in the ledger.
struct DecodedPayload {
  Kind kind = Kind::kNoOp;
  uint8_t rules = 0;  // the first ones that know such a payload: no entry of older rules can have it
  // kAccepted, or kUnknownKind, kGovernanceNotSupported, kMalformedPayload, kMalformedConfiguration; then
  // `content` is empty.
  Verdict fault = Verdict::kAccepted;
  // kAccepted when the body is the one that the payload asks for, else kUnexpectedBody, kMalformedBody,
  // kCommitmentRootMismatch or kTagRootMismatch. For a given header exactly one body is right, whatever the verdict
  // on the entry. Nodes must not store or acknowledge the entry with another one.
  Verdict body_fault = Verdict::kAccepted;
  std::variant<std::monostate, SignedBatch, SignedStatusTransaction, Decision, Configuration,
               SignedTagTransaction>
      content;
  std::optional<BatchBody> body;     // of a batch, when right
  std::optional<TagLists> new_tags;  // of a tag transaction, when right

  const SignedBatch* batch() const { return std::get_if<SignedBatch>(&content); }
  const SignedStatusTransaction* status() const { return std::get_if<SignedStatusTransaction>(&content); }
  const Decision* decision() const { return std::get_if<Decision>(&content); }
  const Configuration* configuration() const { return std::get_if<Configuration>(&content); }
  const SignedTagTransaction* tags() const { return std::get_if<SignedTagTransaction>(&content); }
  // The look-up tags in the body, new or not; null when there are none.
  const TagLists* tag_lists() const {
    if (new_tags) return &*new_tags;
    return body && body->has_tags() ? &body->all_tags() : nullptr;
  }
};

// What batches, status transactions and tag transactions have in common. Views point into the payload.
struct SignedPart {
  const Digest& network;
  const std::string& issuer;
  uint32_t key_id;
  uint64_t sequence;
  ByteView signed_bytes;
  const Signature& signature;
  // Identifies the transaction, signature aside: what makes publishing idempotent.
  Digest SignedDigest() const;
};
// nullopt when the payload is not (decodable as) a signed transaction.
std::optional<SignedPart> SignedPartOf(const DecodedPayload& payload);

// A place that can be taken once. It makes submitting idempotent. What an issuer signs takes the next sequence of its
// key. Decisions take registry versions, under an empty issuer and key 0.
struct SequencePlace {
  std::string issuer;
  uint32_t key_id = 0;
  uint64_t sequence = 0;
  Digest signed_digest{};  // SHA-256 of the signed bytes, without signatures
  bool operator==(const SequencePlace&) const = default;
};
// nullopt when the payload takes no place.
std::optional<SequencePlace> SequencePlaceOf(const DecodedPayload& payload);

DecodedPayload DecodePayload(Kind kind, ByteView payload, ByteView body);
// That of an entry, by the entry's rules.
DecodedPayload DecodePayload(const EntryHeader& header, ByteView body);

// Neighbouring attestations of one issuer, and what it has signed about their look-up tags.
struct TaggedRun {
  std::string issuer;
  uint64_t first_number = 0;
  uint32_t count = 0;
  Digest tag_root{};  // zero: no tags
};
// Of a batch or a tag transaction; nullopt for any other entry.
std::optional<TaggedRun> TaggedRunOf(const EntryHeader& header);

struct DecodedEntry {
  Digest leaf_hash{};
  bool header_ok = false;  // false: the bytes are no header, and nothing below is set
  EntryHeader header;
  DecodedPayload payload;

  // kAccepted if the body is right, else what is wrong with it.
  Verdict body_fault() const { return payload.body_fault; }
};

DecodedEntry DecodeEntry(ByteView header_bytes, ByteView body);

// Verifies the signatures of a transaction or decision ahead of Apply, on any thread, as far as the registry
// knows the keys; success goes to the memo.
void VerifyAhead(const DecodedPayload& payload, const Registry& registry, SignatureMemo& memo);

}  // namespace symbolon::ledger
