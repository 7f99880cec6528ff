#include "identity/verify_presentation.h"

#include <utility>

#include "identity/disclosed_commitment.h"
#include "ledger/proofs/receipt.h"

namespace symbolon::identity {
namespace {

using ledger::Checked;
using ledger::Refusal;
using ledger::Verdict;

// The record type that the entry's batch states. Whether the ledger has this entry is checked later.
Checked<const RecordType*> TypeInEntry(ByteView entry_header, const Digest& network) {
  constexpr char kPart[] = "entry of the batch";
  TAKE_OR_REFUSE(const ledger::EntryHeader entry, ledger::ReadProvedEntry(entry_header));
  const absl::StatusOr<ledger::SignedBatch> batch = ledger::DecodeSignedBatch(entry.payload);
  if (!batch.ok()) return Refusal{Verdict::kWrongKind, kPart};
  if (batch->header.network != network) return Refusal{Verdict::kWrongNetwork, kPart};
  const RecordType* type = FindRecordType(batch->header.record_type, batch->header.version);
  if (type == nullptr) return Refusal{Verdict::kUnknownRecordType, kPart};
  return type;
}

Checked<PresentationFacts> ProveBy(const ledger::AttestationProof& proof, const Presentation& p,
                                   const ledger::Trust& trust, const ledger::HeadPolicy& policy) {
  PresentationFacts facts;
  TAKE_OR_REFUSE(facts.record_type, TypeInEntry(proof.entry_header, trust.network()));
  TAKE_OR_REFUSE(const Digest commitment, DisclosedCommitment(p, *facts.record_type));
  TAKE_OR_REFUSE(ledger::AttestationFacts proved,
                 ledger::VerifyAttestation(proof, commitment, trust, policy));
  facts.issuer = proved.batch.issuer;
  facts.attestation_number = proved.attestation_number;
  facts.attested_at_ms = proved.entry.time_ms;
  facts.head = std::move(proved.head);
  facts.status = proved.status;
  return facts;
}

Checked<PresentationFacts> ProveBy(ledger::SignedStatement said, const Presentation& p,
                                   const ledger::Trust& trust, const ledger::HeadPolicy& policy) {
  constexpr char kPart[] = "statement";
  if (said.signatures.empty()) return Refusal{Verdict::kNeedsNode, kPart};
  PresentationFacts facts;
  ledger::Statement& statement = said.statement;
  facts.record_type = FindRecordType(statement.record_type, statement.version);
  if (facts.record_type == nullptr) return Refusal{Verdict::kUnknownRecordType, kPart};
  TAKE_OR_REFUSE(statement.commitment, DisclosedCommitment(p, *facts.record_type));
  TAKE_OR_REFUSE(facts.head, ledger::VerifyStatement(said, trust, policy));
  facts.issuer = statement.issuer;
  facts.attestation_number = statement.attestation_number;
  facts.attested_at_ms = statement.attested_at_ms;
  facts.status = statement.status;
  return facts;
}

Checked<PresentationFacts> Prove(const Presentation& p, const ledger::Trust& trust,
                                 const ledger::HeadPolicy& policy) {
  TAKE_OR_REFUSE(PresentationFacts facts,
                 std::visit([&](const auto& proof) { return ProveBy(proof, p, trust, policy); }, p.proof));
  for (const Disclosure& d : p.disclosures) {
    facts.attributes.push_back({&facts.record_type->slots[d.slot], d.value});
  }
  AddIssuer(trust, facts);
  return facts;
}

}  // namespace

void AddIssuer(const ledger::Trust& trust, PresentationFacts& facts) {
  // The voters may know an agency that this trust does not know yet.
  const ledger::Agency* const agency = trust.registry().FindAgency(facts.issuer);
  facts.issuer_name = agency == nullptr ? facts.issuer : agency->display_name;
  facts.issuer_suspended = agency != nullptr && agency->standing == ledger::Standing::kSuspended;
  if (trust.date()) facts.trust_time_ms = trust.date()->time_ms;
}

Verdict JudgeStatus(const PresentationFacts& facts, const VerifyOptions& options) {
  if (!facts.status) return Verdict::kStatusUnknown;
  if (*facts.status == ledger::Status::kRevoked) return Verdict::kRevoked;
  if (*facts.status == ledger::Status::kSuspended) return Verdict::kSuspended;
  if (facts.issuer_suspended) return Verdict::kIssuerSuspended;
  // Stolen keys of former voters can deceive a verifier whose trust bundle is old.
  if (facts.trust_time_ms.value_or(options.now_ms) + options.max_trust_age_ms < options.now_ms) {
    return Verdict::kTrustTooOld;
  }
  const uint64_t newest_ms = std::max(facts.head.time_ms, facts.trust_time_ms.value_or(0));
  if (newest_ms > options.now_ms + ledger::kClocksDifferMs) return Verdict::kHeadFromFuture;
  return facts.age_ms > options.max_status_age_ms ? Verdict::kTooOld : Verdict::kAccepted;
}

Answer PresentationResult::answer() const {
  switch (reason) {
    case Verdict::kAccepted:
      return Answer::kVerified;
    case Verdict::kStatusUnknown:
    case Verdict::kTrustTooOld:
    case Verdict::kHeadFromFuture:
    case Verdict::kTooOld:
    case Verdict::kIssuerSuspended:
    case Verdict::kPassportExpired:
    case Verdict::kRecordExpired:
    case Verdict::kOfficesDisagree:
    case Verdict::kFormerNetwork:
    case Verdict::kSignerExpired:
    case Verdict::kPassportNeeded:
    case Verdict::kPassportDiffers:
    case Verdict::kNotYetValid:
    case Verdict::kVisaPassportExpired:
    case Verdict::kOtherDestination:
      return Answer::kStatusUnknown;
    case Verdict::kVotersUnknown:
    case Verdict::kTrustOutdated:
    case Verdict::kRulesUnknown:
    case Verdict::kUnknownRecordType:  // of a newer program, perhaps
    case Verdict::kNumberOnly:
    case Verdict::kNotRegistered:
    case Verdict::kStateNoMember:
    case Verdict::kOfficeNotAsked:
    case Verdict::kNeedsNode:
    case Verdict::kSignerDistrusted:
    case Verdict::kChipNotChecked:
    case Verdict::kChallengeUnanswered:
    case Verdict::kSealNotChecked:
    case Verdict::kReaderFailed:
      return Answer::kNotChecked;
    case Verdict::kMalformedPresentation:
    case Verdict::kBadZone:
      return Answer::kUnreadable;
    default:
      return Answer::kNotVerified;
  }
}

PresentationResult VerifyPresentation(const Presentation& p, const ledger::Trust& trust,
                                      const VerifyOptions& options) {
  Checked<PresentationFacts> proved = Prove(p, trust, {.signatures = options.signatures});
  if (!proved.ok()) return {proved.reason(), proved.refusal().part, std::nullopt};
  PresentationFacts& facts = *proved;
  if (facts.head.time_ms < options.now_ms) facts.age_ms = options.now_ms - facts.head.time_ms;
  return {JudgeStatus(facts, options), "", std::move(facts)};
}

}  // namespace symbolon::identity
