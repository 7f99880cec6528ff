#include "client/judge/judge.h"

#include <array>
#include <span>
#include <utility>

#include "client/judge/steps.h"

namespace symbolon {
namespace steps {
namespace {

constexpr auto kOfUnreadable = std::to_array<Step>({RefuseUnreadable, CheckValidity});

constexpr auto kOfCode = std::to_array<Step>({
    // These steps judge the record.
    ProveCode,
    TakeStoredStatus,
    LeaveOutDistrustedVoters,
    CheckFreshness,
    AwaitSlowLink,
    NameSuccessor,
    TryPredecessors,
    // These judge what comes with it.
    CompareChipWithRecord,
    RefuseUnlessVisa,
    CheckValidity,
    CheckDestination,
    CompareHolder,
    LookUpPassport,
    AddChip,
    TellPairApart,
});

constexpr auto kOfDocument = std::to_array<Step>({
    // These steps judge the record.
    VerifySignature,
    CheckSigner,
    ProveEvisa,
    TakeListStatus,
    TakeStoredStatus,
    CheckListFreshness,
    CheckFreshness,
    CheckSignerFreshness,
    CheckSignedDates,
    AwaitSlowLink,
    NameSuccessor,
    TryPredecessors,
    // These apply only to an eVisa.
    ReadEvisaTerms,
    CheckSealTerms,
    AuthenticateChipOfSeal,
    LookUpSealedZone,
    // These judge what comes with it.
    CompareChipWithRecord,
    RefuseUnlessVisa,
    CheckValidity,
    CheckDestination,
    CompareHolder,
    LookUpPassport,
    AddChip,
    TellPairApart,
});

constexpr auto kOfWallet = std::to_array<Step>(
    {VerifySignature, CheckSigner, TakeListStatus, CheckListFreshness, CheckSignerFreshness, CheckSignedDates,
     AwaitSlowLink, CompareChipWithRecord, CheckValidity, CheckDestination, CheckWalletQuery});

constexpr auto kOfIcaoSeal =
    std::to_array<Step>({AuthenticateIcaoSeal, CheckSealTerms, AuthenticateChipOfSeal, LookUpSealedZone,
                         CheckDestination, LookUpPassport, AddChip, TellPairApart});

// The chip comes first, so that a wrong file costs no query.
constexpr auto kOfZone = std::to_array<Step>(
    {AuthenticateChipOfZone, LookUpZone, AddChip, RefuseUnlessVisa, CheckValidity, CheckDestination});

constexpr auto kOfAttestation = std::to_array<Step>({ProveBareAttestation, CheckFreshness, RefuseIfCutOff});

struct StepsOf {
  using Steps = std::span<const Step>;
  Steps operator()(const papers::Unreadable&) const { return kOfUnreadable; }
  Steps operator()(const papers::Code&) const { return kOfCode; }
  Steps operator()(const papers::Document& one) const {
    return one.answer != nullptr ? Steps(kOfWallet) : Steps(kOfDocument);
  }
  Steps operator()(const papers::IcaoSeal&) const { return kOfIcaoSeal; }
  Steps operator()(const papers::Zone&) const { return kOfZone; }
  Steps operator()(const papers::Attestation&) const { return kOfAttestation; }
};

}  // namespace
}  // namespace steps

std::optional<EvidenceQuestion> PaperJudge::Continue(const PaperEvidence& evidence) {
  identity::VerifyOptions limits = options_->limits;
  limits.now_ms = evidence.now_ms;
  steps::StepContext context{paper_, *options_, evidence, limits, found_};
  const std::span<const steps::Step> all = std::visit(steps::StepsOf(), paper_);
  while (!outcome_) {
    absl::Status status = all[steps_done_](context);
    if (context.question) return std::move(context.question);
    if (!status.ok() || ++steps_done_ == all.size()) outcome_ = std::move(status);
  }
  return std::nullopt;
}

void PaperJudge::Restart() {
  steps_done_ = 0;
  found_ = {};
  outcome_.reset();
}

absl::StatusOr<CheckedPaper> PaperJudge::TakeVerdict() {
  if (!outcome_.value().ok()) return *outcome_;
  return CheckedPaper{std::move(found_.details), Join(std::move(found_.parts))};
}

}  // namespace symbolon
