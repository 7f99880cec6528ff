// This part of EvidenceSource answers the judge's questions. The other two parts ask the nodes and the offices.

#include "client/verify/evidence_source.h"

#include <chrono>
#include <functional>
#include <utility>

#include "base/status_macros.h"
#include "client/documents/check_document.h"
#include "client/documents/chip/csca_files.h"
#include "client/nodes/patience.h"
#include "client/nodes/successors.h"
#include "client/offline/sync_lists.h"
#include "client/verdict/node_proofs.h"
#include "client/verify/chip_files.h"
#include "client/visas/visa_query.h"

namespace symbolon {
namespace {

// With the time that the nodes may take, a revoked signer counts within a minute.
constexpr std::chrono::seconds kRevokedSignersHold{50};

ListEvidence GetList(documents::ListCache& lists, const questions::List& asked, const ledger::Trust& trust,
                     const CheckOptions& options, uint64_t now_ms, bool linearizable) {
  auto list = lists.Get(asked.issuer, asked.reference, trust, static_cast<int64_t>(now_ms / 1000),
                        static_cast<int64_t>(options.limits.max_status_age_ms / 1000), linearizable);
  if (list.ok()) return {std::move(list), lists.standing()};
  return {std::move(list), lists.standing(),
          lists.GetExpired(asked.issuer, asked.reference.uri, trust, static_cast<int64_t>(now_ms / 1000))};
}

// Only a genuine document says which of a predecessor's files are about it.
FormerNetwork ReadFormerNetwork(offline::Predecessor& former, const ShownPaper& paper,
                                const CheckOptions& options, uint64_t now_ms) {
  FormerNetwork kept{&former.trust};
  std::optional<uint64_t> number;
  if (const auto* const code = std::get_if<papers::Code>(&paper)) {
    number = AttestationOf(code->presentation);
  } else {
    const auto read = documents::ReadDocument(std::get<papers::Document>(paper).text, former.trust, now_ms);
    // A former network's paper is never green, so an unreadable file does no harm.
    if (read.notes.signer)
      kept.signer = {former.lists.revoked().Has(*read.notes.signer, former.trust).value_or(false)};
    if (!read.result.facts) return kept;
    kept.list = GetList(former.lists, {read.result.facts->issuer, read.status}, former.trust, options, now_ms,
                        /*linearizable=*/false);
    number = read.result.facts->attestation_number;
  }
  if (number) kept.stored = former.statuses.Read(*number, former.trust, /*signatures=*/0);
  return kept;
}

}  // namespace

// Each call gathers one piece. It returns the piece's failure if that may be the loss of the nodes.
class EvidenceSource::Gathering {
 public:
  Gathering(EvidenceSource& source, const ShownPaper& paper, const CheckOptions& options,
            PaperEvidence& evidence)
      : source_(source), link_(source.link_), paper_(paper), options_(options), evidence_(evidence) {}

  absl::Status operator()(const questions::Connection&) {
    return link_.IsStillConnecting() ? link_.AwaitConnection() : link_.Reconnect();
  }

  absl::Status operator()(const questions::Today&) {
    return Set(evidence_.today, visas::LocalDay(evidence_.now_ms));
  }

  absl::Status operator()(const questions::Proof& asked) {
    absl::StatusOr<NodeProof> proof;
    const auto ask = [&] { proof = source_.AskForProof(asked, options_.linearizable); };
    // An eVisa has its status list to fall back on. For codes, AskAboutCodes has decided whether to wait.
    if (!std::holds_alternative<papers::Document>(paper_)) {
      ask();
    } else if (!source_.EndsInTime(options_, ask)) {
      return Set(evidence_.proof, Gathered<NodeProof>::Missing());
    }
    evidence_.proof = Gathered<NodeProof>(std::move(proof));
    return evidence_.proof.failure();
  }

  absl::Status operator()(const questions::Members&) {
    absl::Status followed = FollowMembers(*link_.client(), *link_.trust()).status();
    evidence_.members =
        followed.ok() ? Gathered<std::monostate>(std::monostate()) : Gathered<std::monostate>(followed);
    return followed;
  }

  absl::Status operator()(const questions::StoredStatus& asked) {
    return Set(evidence_.stored_status, source_.ReadStoredStatus(asked.number, options_));
  }

  absl::Status operator()(const questions::Signer& asked) {
    return Set(evidence_.signer, source_.AskAboutSigner(asked.signer, options_));
  }

  absl::Status operator()(const questions::List& asked) {
    if (link_.client()) source_.PrepareLists(options_);
    return Set(evidence_.list, GetList(link_.lists(), asked, *link_.trust(), options_, evidence_.now_ms,
                                       options_.linearizable));
  }

  absl::Status operator()(const questions::NewestHead&) {
    return Set(evidence_.newest_head, link_.freshness().NewestHead(*link_.trust()));
  }

  absl::Status operator()(const questions::NewerStatus& asked) {
    return Set(evidence_.newer_status,
               link_.freshness().FetchStatus(asked.number, asked.after_ms, *evidence_.newest_head,
                                             options_.limits.signatures));
  }

  absl::Status operator()(const questions::CurrentSnapshot& asked) {
    absl::StatusOr<NewerStatus> status;
    const bool has_ended = source_.EndsInTime(options_, [&] {
      status = link_.freshness().SyncStatus(*link_.client(), asked.number, options_.limits.signatures);
    });
    return Set(evidence_.newer_status,
               has_ended ? Gathered<NewerStatus>(std::move(status)) : Gathered<NewerStatus>::Missing());
  }

  absl::Status operator()(const questions::LastEntry&) {
    api::Client* const node = link_.client().get();
    api::AsOf last;
    const bool is_known =
        node != nullptr && node->GetStatus({0}, {}, &last).ok() &&
        DoubtedAgency(link_.freshness().profile(), link_.trust()->registry(), node->NodeName()).empty();
    return Set(evidence_.last_entry, is_known ? Gathered<api::AsOf>(last) : Gathered<api::AsOf>::Missing());
  }

  absl::Status operator()(const questions::Successor& asked) {
    const bool avoids_issuer = !source_.IfForeign(asked.issuer).empty() &&
                               !(evidence_.proof.is_present() && evidence_.proof->has_told_issuer);
    return Set(evidence_.successor, FollowSuccessors(*link_.client(), *link_.trust(), asked.issuer,
                                                     asked.number, {}, avoids_issuer));
  }

  absl::Status operator()(const questions::Predecessors&) {
    std::vector<FormerNetwork> all;
    for (offline::Predecessor& former : link_.predecessors())
      all.push_back(ReadFormerNetwork(former, paper_, options_, evidence_.now_ms));
    return Set(evidence_.predecessors, std::move(all));
  }

  absl::Status operator()(const questions::Chip&) {
    return Set(evidence_.chip, ReadChipFiles(options_.chip));
  }

  absl::Status operator()(const questions::SealSigners&) {
    std::vector<std::string> paths = options_.seal.csca;
    std::erase(paths, "");
    if (MayHoldCertificates(options_.seal.csca_folder)) paths.push_back(options_.seal.csca_folder);
    return Set(evidence_.seal_signers, documents::ReadCscaStore(paths, options_.seal.crl));
  }

  absl::Status operator()(const questions::Office& asked) {
    absl::StatusOr<OfficeAnswer> answer = source_.AskOffice(asked, options_);
    if (!answer.ok() && asked.is_optional)
      source_.note_("the issuing state was not asked: " + std::string(answer.status().message()));
    return Set(evidence_.offices[asked.passport.mrz], std::move(answer));
  }

 private:
  template <typename T, typename Found>
  static absl::Status Set(Gathered<T>& piece, Found found) {
    piece = Gathered<T>(std::move(found));
    return absl::OkStatus();
  }

  EvidenceSource& source_;
  NodeLink& link_;
  const ShownPaper& paper_;
  const CheckOptions& options_;
  PaperEvidence& evidence_;
};

absl::StatusOr<bool> EvidenceSource::Gather(const EvidenceQuestion& question, const ShownPaper& paper,
                                            const CheckOptions& options, PaperEvidence& evidence) {
  const absl::Status status = std::visit(Gathering(*this, paper, options, evidence), question);
  if (std::holds_alternative<questions::Connection>(question)) {
    RETURN_IF_ERROR(status);
    return false;
  }
  if (!IsAway(status) || link_.sources().bundle.empty()) return true;
  RETURN_IF_ERROR(link_.FallBack(status));
  return false;
}

void EvidenceSource::LookForRefusals() {
  if (link_.statuses() != nullptr) link_.statuses()->LookForRefusals();
}

Gathered<StoredStatus> EvidenceSource::ReadStoredStatus(uint64_t number, const CheckOptions& options) {
  return Gathered<StoredStatus>(link_.statuses()->Read(number, *link_.trust(), options.limits.signatures));
}

void EvidenceSource::Remember(const ProvedStatus& proved) {
  if (const absl::Status kept = link_.statuses()->Remember(proved); !kept.ok())
    note_("this refusal will not be known offline: " + std::string(kept.message()));
}

void EvidenceSource::PrepareLists(const CheckOptions& options) {
  documents::ListCache::Renewal renewal;
  FreshnessRule& freshness = link_.freshness();
  const ledger::Trust& trust = *link_.trust();
  // Only the check that has just set this calls it, so the references are still valid.
  renewal.ask_ledger = [this, &options, &freshness, &trust](const documents::ListOnLedger& list) {
    // The changes of this network cannot be in a list of its predecessor.
    documents::ListStanding standing{documents::ListStanding::kNoAnswer};
    if (list.network != trust.network()) return standing;
    EndsInTime(options, [&] {
      standing = freshness.StandingOf(list.scope, *link_.client(), trust, options.linearizable);
    });
    return standing;
  };
  if (IsCutOff(options)) {
    renewal.within = std::chrono::seconds(1);  // An issuer at home may still answer.
  } else {
    renewal.ask_nodes =
        std::bind_front(&offline::ListsOfAgency, std::cref(freshness.profile()), std::cref(trust));
  }
  link_.lists().set_renewal(std::move(renewal));
}

bool EvidenceSource::IsCutOff(const CheckOptions& options) {
  return !options.linearizable && link_.freshness().watch().Look().is_cut_off;
}

absl::StatusOr<SignerStanding> EvidenceSource::AskAboutSigner(const api::RevokedSigner& signer,
                                                              const CheckOptions& options) {
  documents::RevokedSigners& known = link_.lists().revoked();
  const ledger::Trust& trust = *link_.trust();
  absl::StatusOr<bool> is_revoked = known.Has(signer, trust);
  bool is_overdue = false;
  if (link_.client() && !IsCutOff(options) &&
      (!is_revoked.ok() || options.linearizable || known.IsDue(kRevokedSignersHold))) {
    is_overdue = !offline::LearnRevokedSigners(link_.freshness().profile(), trust, known);
    // A slow link may not allow a new connection in time, so the open one is the last resort.
    if (is_overdue)
      EndsInTime(options, [&] { is_overdue = !offline::LearnRevokedSigners(*link_.client(), trust, known); });
    is_revoked = known.Has(signer, trust);
  } else if (!link_.sources().profile.empty() && !options.limits.accepts_old_status) {
    is_overdue = known.IsDue(kRevokedSignersHold);
  }
  RETURN_IF_ERROR(is_revoked.status());
  return SignerStanding{*is_revoked, is_overdue};
}

}  // namespace symbolon
