#include "node/applying/applying.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

// Entries committed and not yet applied. Past it, or past half of the entry cache, a follower takes no more entries for
// now, and a leader refuses submissions; nothing that apply itself waits for is held up. Past the whole cache apply would
// have to read from the disk, and fall behind for good.
constexpr uint64_t kMaxBacklog = 20000;

}  // namespace

absl::StatusOr<std::unique_ptr<Applying>> Applying::Open(Context* context, storage::RaftLog* log,
                                                         storage::LedgerStore* ledger, ledger::State state,
                                                         bool may_sign) {
  RETURN_IF_ERROR(CheckSelf(context->config, context->files, state.registry()));
  ASSIGN_OR_RETURN(MembershipViewPtr membership, ViewMembership(state.membership(), nullptr, *ledger));
  ReadView view{.applied_index = state.applied_index(),
                .applied_time_ms = state.place().time_ms,
                .attestation_count = state.attestation_count(),
                .membership = std::move(membership),
                .head = nullptr};
  std::unique_ptr<Applying> applying(new Applying(context, log, ledger, std::move(state), std::move(view)));
  RETURN_IF_ERROR(applying->CheckLastSigned());
  applying->loop_.SetLogEnd(log->LastIndex().value());
  applying->loop_.SetMaySign(may_sign);

  // Derived state that is to be made again may lag behind a log of any length.
  const uint64_t applied = applying->view()->applied_index;
  ASSIGN_OR_RETURN(const uint64_t last, applying->loop_.LastKnownCommitted());
  if (last > applied) context->log->Info("applying_again", {{"from", applied + 1}, {"to", last}});
  RETURN_IF_ERROR(applying->loop_.ApplyBeforeStart(last));
  applying->applied_ = applying->view()->applied_index;
  return applying;
}

Applying::Applying(Context* context, storage::RaftLog* log, storage::LedgerStore* ledger, ledger::State state,
                   ReadView view)
    : context_(context),
      ledger_(ledger),
      state_(std::move(state), std::move(view)),
      decoded_(context->config.memory.decoded_cache_bytes),
      buffer_(context->config.memory.entry_cache_bytes),
      signer_(context->self.value(), context->files.network, &context->files.log_key, ledger,
              context->options.disk, context->PathInData("SIGNING_STOPPED")),
      loop_(ApplyLoop::Options{.self = context->self.value(), .election_timeout = context->election_timeout},
            ApplyLoop::Parts{context->runtime, &state_, ledger, log, &buffer_, &decoded_, &memo_, &signer_,
                             &context->clock},
            MakeCallbacks()) {}

ApplyLoop::Callbacks Applying::MakeCallbacks() {
  return {.applied =
              [this](consensus::Index index) {
                applied_ = index.value();
                events_.applied(index);
              },
          .accepted =
              [this](const std::string& issuer, uint32_t key_id, size_t bytes) {
                context_->complaints.OnAccepted({issuer, key_id}, bytes);
              },
          .published =
              [this](const ReadViewPtr& view) {
                events_.published(view);
                CompareClock(*view);
              },
          .send = [this](uint64_t node, const HeadMessage& message) { events_.send(node, message); },
          .no_heads = [this] { events_.no_heads(); },
          .other_history = [this](const ledger::SignedHead& head) { OnOtherHead(head); },
          .signing_stopped = [this](const absl::Status& why) { OnSigningStopped(why); },
          .failed = [this](const absl::Status& status) { context_->Fail(status); }};
}

absl::Status Applying::CheckLastSigned() {
  const uint64_t signed_size = signer_.signed_size();
  if (signed_size <= ledger_->applied_index()) {
    ASSIGN_OR_RETURN(const Digest root, ledger_->RootAt(signed_size));
    signer_.CheckContinues(signed_size, root);
  }
  if (!signer_.stopped().ok()) OnSigningStopped(signer_.stopped());
  return absl::OkStatus();
}

void Applying::OnSigningStopped(const absl::Status& why) {
  context_->signing_stopped = true;
  context_->NoteError(why);
  context_->log->Error("signing_stopped", {{"reason", why.message()}});
}

void Applying::Start(Events events) {
  events_ = std::move(events);
  loop_.Start();
}

void Applying::OnAppend(const std::vector<consensus::Entry>& entries) {
  buffer_.Append(entries);
  loop_.SetLogEnd(entries.back().index.value());
  // Waking the thread costs about as much as one check.
  if (entries.size() > 1) loop_.CheckSignaturesSoon();
}

void Applying::OnApplicable(consensus::Index index) {
  if (applicable_.exchange(index.value()) == index.value()) return;
  loop_.SetApplicable(index);
}

bool Applying::has_backlog() const {
  return applicable_ > applied_ + kMaxBacklog ||
         buffer_.BytesThrough(consensus::Index(applicable_)) > context_->config.memory.entry_cache_bytes / 2;
}

// A majority has signed another state than this node has come to: what it holds is wrong, whoever is to blame.
void Applying::OnOtherHead(const ledger::SignedHead& head) {
  const std::string proof = context_->PathInData("OTHER_HISTORY");
  const absl::Status kept =
      context_->data.WriteOrKeep(proof, ledger::EncodeSignedHead(context_->files.network, head));
  const std::string what = fmt::format(
      "a majority of the voters has signed another state of {} entries than this node has: the ledger has "
      "two "
      "histories, or this node's data is damaged. Proof: {}",
      head.head.size, kept.ok() ? proof : std::string(kept.message()));
  context_->NoteError(absl::DataLossError(what));
  context_->log->Error("other_history", {{"size", head.head.size}, {"reason", what}});
  StopSigning(what);
}

// Ages count by the signers' clocks. This node has signed the head within seconds of the others.
void Applying::CompareClock(const ReadView& view) {
  constexpr uint64_t kTooMuchMs = 60'000;
  if (!view.head) return;
  std::vector<ledger::HeadSignature> signatures = view.head->signed_head.signatures;
  std::sort(signatures.begin(), signatures.end(),
            [](const auto& a, const auto& b) { return a.time_ms > b.time_ms; });
  const uint64_t median_ms = signatures[signatures.size() / 2].time_ms;
  const auto own = std::find_if(signatures.begin(), signatures.end(), [this](const auto& signature) {
    return signature.node == context_->self.value();
  });
  if (own == signatures.end()) {
    backdates_ = false;
    return;
  }
  const auto [least, most] = std::minmax(own->time_ms, median_ms);
  const uint64_t difference = most - least;
  backdates_ = difference > kTooMuchMs && own->time_ms == view.head->time_ms;
  // Until a majority has answered a round of clocks, only the head shows theirs.
  if (!context_->clock.FollowsVoters()) context_->NoteOwnClock(difference > kTooMuchMs ? difference : 0);
}

}  // namespace symbolon::node
