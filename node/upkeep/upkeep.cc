#include "node/upkeep/upkeep.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>

#include "base/text_encoding.h"
#include "ledger/index.h"
#include "storage/recovery/scrubber.h"

namespace symbolon::node {
namespace {

constexpr std::chrono::seconds kBetweenComparisons{1};
constexpr std::chrono::seconds kBetweenScrubs{1};
// After a failed attempt to read old entries.
constexpr std::chrono::minutes kScrubAgain{1};

}  // namespace

Upkeep::Upkeep(Context* context, storage::Store* store, Applying* applying, Others* others,
               NamedClients* clients)
    : context_(context),
      store_(store),
      applying_(applying),
      others_(others),
      clients_(clients),
      client_lists_(context, applying, others, clients),
      certificates_(context),
      evidence_(context, applying),
      comparer_(
          context->self.value(), context->files.network,
          HeadComparer::Callbacks{
              .root_at = [applying](uint64_t size) { return applying->ledger()->RootAt(size); },
              .fetch =
                  [others](uint64_t node, api::Done<api::NewestHead> done) {
                    const auto peer = others->FindPeer(consensus::NodeId(node));
                    if (!peer || !peer->Reachable()) return false;
                    peer->FetchHead(std::move(done));
                    return true;
                  },
              .evidence = [this](const ledger::Node& from,
                                 const std::vector<Bytes>& evidence) { evidence_.Take(from, evidence); },
              .refused =
                  [this](const ledger::Node& from, const absl::Status& why) {
                    if (!refused_heads_.Allow(context_->runtime->Now())) return;
                    context_->log->Warning("head_refused", {{"from", from.name}, {"reason", why.message()}});
                  },
              .differs =
                  [this](const HeadComparer::Difference& difference) { OnOtherHistory(difference); }}) {
  CheckDisk();
  const std::chrono::milliseconds period(std::min<int64_t>(context->config.consensus.tick_ms, 1000));
  worker_ = context->runtime->NewWorker(WorkerKind::kUpkeep, [this, period] {
    Turn();
    return context_->runtime->Now() + period;
  });
}

void Upkeep::Turn() {
  if (context_->failed()) return;
  const MonotonicTime now = context_->runtime->Now();
  others_->Reconcile();
  CheckDisk();
  if (const absl::Status damage = store_->noted_damage(); !damage.ok()) return context_->Fail(damage);
  for (const SigningKey* key : {&context_->files.log_key, &context_->files.cosigning_key}) {
    if (const absl::Status failure = key->Failure(); !failure.ok()) return context_->Fail(failure);
  }
  if (context_->stopping) return;
  certificates_.Turn(now);
  clients_->FollowMembers();
  if (!context_->config.is_mirror()) client_lists_.Turn(now);
  LookForRot(now);
  CompareHeads(now);
}

void Upkeep::CheckDisk() {
  const auto space = store_->CheckSpace();
  if (!space.ok()) return;
  context_->free_disk_bytes = space->free_bytes;
  if (context_->disk_low.exchange(space->low) == space->low) return;
  if (space->low) {
    context_->log->Error("disk_low", {{"free_bytes", space->free_bytes},
                                      {"consequence", "no submissions are taken until space is freed"}});
  } else {
    context_->log->Info("disk_ok", {{"free_bytes", space->free_bytes}});
  }
}

// L20: what nobody asks for is read again, a little at a time, while other nodes still have the bytes. Damage is noted, and
// ends the node: the next start reads everything, and keeps what is whole.
void Upkeep::LookForRot(MonotonicTime now) {
  const auto bytes = static_cast<uint64_t>(context_->config.limits.scrub_bytes_per_s);
  if (bytes == 0 || now < next_scrub_) return;
  next_scrub_ = now + kBetweenScrubs;
  const storage::ScrubResult step = storage::Scrub(store_, *applying_->ledger(), next_scrubbed_, bytes);
  next_scrubbed_ = step.next;
  context_->disk_unreadable = !step.unreadable.ok();
  if (step.unreadable.ok()) return;
  next_scrub_ = now + kScrubAgain;
  context_->log->Warning("scrub_failed", {{"reason", step.unreadable.message()}});
}

void Upkeep::CompareHeads(MonotonicTime now) {
  if (now < next_comparison_) return;
  next_comparison_ = now + kBetweenComparisons;
  comparer_.Turn(applying_->membership()->registry(),
                 ledger::TreeSizeAfter(applying_->ledger()->applied_index()));
  evidence_.Turn();
}

// The other one, this one, or a leader between them is wrong or lies; which, people find out. Only where the majority of
// the voters has signed something else is it this node for certain, which vouches for nothing then.
void Upkeep::OnOtherHistory(const HeadComparer::Difference& difference) {
  const std::string proof = context_->PathInData(fmt::format("OTHER_HISTORY-{}", difference.node));
  const absl::Status kept = context_->options.disk->Replace(proof, difference.head, 0600);
  if (const auto head = ledger::DecodeSignedHead(difference.head, context_->files.network); head.ok()) {
    evidence_.Accuse(*head);
  }
  const std::string what = fmt::format(
      "node {} ({}) shows a head over another tree of {} entries than this node has, signed by {}; the first "
      "{} "
      "were the same: the ledger has two histories. Proof: {}",
      difference.node, difference.name, difference.size, fmt::join(difference.signers, ", "),
      difference.agreed_size, kept.ok() ? proof : std::string(kept.message()));
  context_->NoteError(absl::DataLossError(what));
  context_->log->Error("other_history", {{"from", difference.name},
                                         {"size", difference.size},
                                         {"agreed_size", difference.agreed_size},
                                         {"own_root", ToHex(difference.own_root)},
                                         {"other_root", ToHex(difference.other_root)},
                                         {"reason", what}});
  if (comparer_.IsOutvoted(applying_->membership()->registry())) applying_->StopSigning(what);
}

}  // namespace symbolon::node
