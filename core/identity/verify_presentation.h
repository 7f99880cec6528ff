#pragma once
// The verifier's check of a presentation. It needs a trust bundle, this program's record catalogue and a
// clock, but no network.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "identity/catalogue/catalogue.h"
#include "identity/paper_reason.h"
#include "identity/presentation.h"
#include "ledger/proofs/trust.h"

namespace symbolon::identity {

struct VerifyOptions {
  uint64_t now_ms = 0;                                      // the verifier's clock
  uint64_t max_status_age_ms = uint64_t{24} * 3600 * 1000;  // older knowledge of the status is not enough
  uint64_t max_trust_age_ms =
      uint64_t{30} * 86400 * 1000;  // of the head that dates the trust, if there is one
  size_t signatures = 0;            // ledger::HeadPolicy; 0: a majority
  // A connected check demands a status that is at most a minute old, unless this is set.
  bool accepts_old_status = false;
};

struct DisclosedAttribute {
  const Slot* slot = nullptr;  // of the catalogue
  std::optional<Bytes> value;  // as the issuer committed to it: escape it. nullopt: the record has none
};

// What is proved about the record: by a presentation, or by a document for others' software (docs/specification/documents.md).
struct PresentationFacts {
  const RecordType* record_type = nullptr;
  std::vector<DisclosedAttribute> attributes;  // in slot order
  std::string issuer;                          // agency id
  std::string issuer_name;                     // display name
  bool issuer_suspended = false;               // by the members of the network
  std::optional<uint64_t> attestation_number;  // nullopt: it is a document, which names none
  uint64_t attested_at_ms = 0;                 // when the ledger took it, by its leader's clock
  ledger::HeadFacts head;                      // of a document only the time, that of its status list
  std::optional<ledger::Status> status;        // as of head.time_ms; nullopt: nothing proves it
  std::optional<uint64_t> revoked_at_ms;       // if a node has proved it
  uint64_t age_ms = 0;                         // of what the head says, by the verifier's clock
  std::optional<uint64_t> trust_time_ms;       // of the head that dates the trust; nullopt: nothing dates it
  // Of documents only: what no attribute says, by the document's own names.
  std::vector<std::pair<std::string, std::string>> other_claims = {};
  bool holder_silent = false;  // it is bound to a key of its holder, which has not signed for this verifier
  bool expiry_is_checked = false;  // a document names its end beside its claims, and is refused after it
  uint32_t office = 0;             // of the issuer; known only of what a look-up has found
  std::string_view trait = {};     // one of kTraits (travel_documents.h), if a look-up has found one
};

enum class Answer : uint8_t {
  kNotVerified,    // forged, altered, revoked, suspended, ...
  kUnreadable,     // no presentation, or damaged on its way
  kNotChecked,     // the trust bundle is too old to tell, or a node is needed
  kStatusUnknown,  // the record is genuine; whether it is valid now is not known
  kVerified,       // the record is genuine, and known to be valid as of a moment that is recent enough
};

struct PresentationResult {
  PaperReason reason = PaperReason::kMalformedPresentation;  // kAccepted: verified
  std::string part;                                          // as in ledger::Refusal
  // Set when the record is proved, whatever its status: nothing unproved is ever shown.
  std::optional<PresentationFacts> facts;
  // Nodes that are proved to have signed a false statement about it.
  std::vector<std::string> liars = {};

  Answer answer() const;
};

// What the trust says about the issuer that the facts name, and when it was dated.
void AddIssuer(const ledger::Trust& trust, PresentationFacts& facts);

// What the status in the facts means for what was asked; kAccepted: it is valid, and that is known well enough.
PaperReason JudgeStatus(const PresentationFacts& facts, const VerifyOptions& options);

// Checks every part and says the first that fails. The presentation is one that DecodePresentation or
// Present has made.
//
// kStatusUnknown shows that the issuer signed the record and that the ledger holds it, not that the nodes
// accepted the batch, nor what became of it since.
PresentationResult VerifyPresentation(const Presentation& presentation, const ledger::Trust& trust,
                                      const VerifyOptions& options);

}  // namespace symbolon::identity
