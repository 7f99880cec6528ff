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

PaperReason JudgeStatus(const PresentationFacts& facts, const VerifyOptions& options) {
  if (!facts.status) return PaperReason::kStatusUnknown;
  if (*facts.status == ledger::Status::kRevoked) return PaperReason::kRevoked;
  if (*facts.status == ledger::Status::kSuspended) return PaperReason::kSuspended;
  if (facts.issuer_suspended) return PaperReason::kIssuerSuspended;
  // Stolen keys of former voters can deceive a verifier whose trust bundle is old.
  if (facts.trust_time_ms.value_or(options.now_ms) + options.max_trust_age_ms < options.now_ms) {
    return PaperReason::kTrustTooOld;
  }
  const uint64_t newest_ms = std::max(facts.head.time_ms, facts.trust_time_ms.value_or(0));
  if (newest_ms > options.now_ms + ledger::kClocksDifferMs) return Verdict::kHeadFromFuture;
  return facts.age_ms > options.max_status_age_ms ? PaperReason::kTooOld : PaperReason::kAccepted;
}

Answer PresentationResult::answer() const {
  if (reason == Verdict::kHeadFromFuture) return Answer::kStatusUnknown;
  // An unknown record type may be one of a newer program.
  for (const PaperReason unchecked :
       {Verdict::kVotersUnknown, Verdict::kTrustOutdated, Verdict::kRulesUnknown, Verdict::kUnknownRecordType,
        Verdict::kSignerDistrusted}) {
    if (reason == unchecked) return Answer::kNotChecked;
  }
  switch (reason.code()) {
    case PaperReason::kAccepted:
      return Answer::kVerified;
    case PaperReason::kStatusUnknown:
    case PaperReason::kTrustTooOld:
    case PaperReason::kTooOld:
    case PaperReason::kIssuerSuspended:
    case PaperReason::kPassportExpired:
    case PaperReason::kExpired:
    case PaperReason::kRecordExpired:
    case PaperReason::kOfficesDisagree:
    case PaperReason::kFormerNetwork:
    case PaperReason::kSignerExpired:
    case PaperReason::kPassportNeeded:
    case PaperReason::kPassportDiffers:
    case PaperReason::kNotYetValid:
    case PaperReason::kVisaPassportExpired:
    case PaperReason::kOtherDestination:
    case PaperReason::kExpiryNotDisclosed:
    case PaperReason::kEndNotDisclosed:
    case PaperReason::kMarriageEnded:
    case PaperReason::kIssuerHasLeft:
      return Answer::kStatusUnknown;
    case PaperReason::kNumberOnly:
    case PaperReason::kNotRegistered:
    case PaperReason::kStateNoMember:
    case PaperReason::kOfficeNotAsked:
    case PaperReason::kNeedsNode:
    case PaperReason::kChipNotChecked:
    case PaperReason::kChallengeUnanswered:
    case PaperReason::kSealNotChecked:
    case PaperReason::kReaderFailed:
      return Answer::kNotChecked;
    case PaperReason::kMalformedPresentation:
    case PaperReason::kBadZone:
      return Answer::kUnreadable;
    default:
      return Answer::kNotVerified;
  }
}

PresentationResult VerifyPresentation(const Presentation& p, const ledger::Trust& trust,
                                      const VerifyOptions& options) {
  const auto* const said = std::get_if<ledger::SignedStatement>(&p.proof);
  if (said != nullptr && said->signatures.empty())
    return {PaperReason::kNeedsNode, "statement", std::nullopt};
  Checked<PresentationFacts> proved = Prove(p, trust, {.signatures = options.signatures});
  // A smaller head than the trust's seems signed later if the voters' clocks were wrong, so that proves no forgery.
  const bool may_be_misdated = !proved.ok() && proved.reason() == Verdict::kVotersOutdated && trust.date();
  if (may_be_misdated) {
    ledger::Trust undated = trust;
    undated.ForgetDate();
    proved = Prove(p, undated, {.signatures = options.signatures});
    if (proved.ok()) AddIssuer(trust, *proved);
  }
  if (!proved.ok()) return {proved.reason(), proved.refusal().part, std::nullopt};
  PresentationFacts& facts = *proved;
  if (facts.head.time_ms < options.now_ms) facts.age_ms = options.now_ms - facts.head.time_ms;
  const PaperReason reason = JudgeStatus(facts, options);
  if (!may_be_misdated) return {reason, "", std::move(facts)};
  return {facts.status == ledger::Status::kValid ? PaperReason::kStatusUnknown : reason,
          "it is dated later than a newer state of the ledger", std::move(facts)};
}

}  // namespace symbolon::identity
