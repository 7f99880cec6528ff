#include "node/upkeep/upkeep.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/text_encoding.h"
#include "ledger/index.h"

namespace symbolon::node {
namespace {

constexpr std::chrono::seconds kBetweenComparisons{1};
constexpr std::chrono::seconds kBetweenScrubs{1};
// After a failed attempt to read old entries.
constexpr std::chrono::minutes kScrubAgain{1};
// While the check is owed that the start has left out. Some 5 % of a core, and 20 minutes for 50 million attestations.
constexpr uint64_t kOwedCheckBytesPerS = uint64_t{4} << 20;
constexpr std::chrono::minutes kBetweenWarmings{1};
// A smaller ledger is in memory after a few proofs.
constexpr uint64_t kWorthWarming = uint64_t{1} << 16;
constexpr std::chrono::seconds kBetweenProgressLines{10};

}  // namespace

Upkeep::Upkeep(Context* context, storage::Store* store, Applying* applying, Proposing* proposing,
               Others* others, NamedClients* clients)
    : context_(context),
      store_(store),
      applying_(applying),
      others_(others),
      clients_(clients),
      client_lists_(context, applying, others, clients),
      certificates_(context),
      evidence_(context, applying),
      first_decision_(context, applying, proposing),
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
              .differs = [this](const HeadComparer::Difference& difference) { OnOtherHistory(difference); },
              .shown = [this](uint64_t node, uint64_t size,
                              bool is_final) { catch_up_.OnShown(node, size, is_final); },
              .reported = [this](uint64_t node, const api::NodeReport& report) { OnReport(node, report); }}),
      catch_up_(context->self.value()),
      check_(store, applying->ledger()),
      peers_(context->options.disk, &context->data, context->PathInData("PEERS")) {
  if (const absl::Status loaded = peers_.Load(); !loaded.ok()) context->Fail(loaded);
  context->rolled_back.Renew(peers_.rolled_back());
  context->mark_writes = context->incarnation = store->incarnation();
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
  first_decision_.Turn(now);
  LookForRot(now);
  WarmCaches(now);
  ConvertTagIndex(now);
  CompareHeads(now);
  RememberPeers(now);
  RetryFiles(now);
}

void Upkeep::RetryFiles(MonotonicTime now) {
  constexpr std::chrono::seconds kBetweenRetries{2};
  if (now < next_file_retry_) return;
  next_file_retry_ = now + kBetweenRetries;
  context_->data.Retry();
}

void Upkeep::RememberPeers(MonotonicTime now) {
  constexpr std::chrono::seconds kBetweenSaves{10};
  context_->mark_writes = store_->mark_writes();
  if (now < next_saving_) return;
  next_saving_ = now + kBetweenSaves;
  peers_.Save().IgnoreError();  // The status shows a failure, and the next turn tries again.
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
  const bool is_owed = store_->defers_check() && check_.rounds() == 0;
  const uint64_t bytes = std::max(static_cast<uint64_t>(context_->config.limits.scrub_bytes_per_s),
                                  is_owed ? kOwedCheckBytesPerS : 0);
  if (bytes == 0 || now < next_scrub_) return;
  next_scrub_ = now + kBetweenScrubs;
  const absl::Status readable = check_.Step(bytes);
  context_->check_progress = check_.progress();
  if (is_owed && check_.rounds() > 0) context_->log->Info("checked");
  context_->disk_unreadable = !readable.ok();
  if (readable.ok()) return;
  next_scrub_ = now + kScrubAgain;
  context_->log->Warning("scrub_failed", {{"reason", readable.message()}});
}

// A step in each turn, until the end of the ledger. What cannot be read is the check's matter.
void Upkeep::WarmCaches(MonotonicTime now) {
  if (now < next_warming_) return;
  const bool is_large = applying_->view()->attestation_count > kWorthWarming;
  const uint64_t next =
      is_large ? applying_->ledger()->Warm(next_warmed_).value_or(next_warmed_) : next_warmed_;
  if (std::exchange(next_warmed_, next) == next || next >= applying_->view()->attestation_count)
    next_warming_ = now + kBetweenWarmings;
}

// Each turn takes one step. Searches are complete meanwhile, and a restart resumes the work.
void Upkeep::ConvertTagIndex(MonotonicTime now) {
  storage::LedgerStore& stored = *applying_->ledger();
  const double share =
      stored.TagsConverted().value_or(1);  // Applying reports an index that cannot be opened.
  if (share == 1 || now < next_conversion_) return;
  if (now >= next_conversion_line_) {
    next_conversion_line_ = now + kBetweenProgressLines;
    context_->log->Info("converting_tag_index", {{"percent", static_cast<int>(100 * share)}});
  }
  if (const absl::Status step = stored.ConvertSomeTags(); !step.ok()) {
    next_conversion_ = now + kScrubAgain;
    context_->log->Warning("tag_index_not_converted", {{"reason", step.message()}});
  } else if (stored.TagsConverted().value_or(0) == 1) {
    context_->log->Info("tag_index_converted");
  }
}

void Upkeep::CompareHeads(MonotonicTime now) {
  if (now < next_comparison_) return;
  next_comparison_ = now + kBetweenComparisons;
  comparer_.Turn(applying_->membership()->registry(),
                 ledger::TreeSizeAfter(applying_->ledger()->applied_index()));
  evidence_.Turn();
  WatchCatchingUp(now);
}

void Upkeep::WatchCatchingUp(MonotonicTime now) {
  const ReadViewPtr view = applying_->view();
  for (const auto& member : view->membership->registry().members()) {
    const auto peer = others_->FindPeer(consensus::NodeId(member.node->number));
    if (!peer || !peer->Reachable()) catch_up_.OnAway(member.node->number);
  }
  catch_up_.Look(view->head_size());
  context_->final_entries = catch_up_.final_size();
  context_->catching_up.Renew(catch_up_.nodes());
  if (!catch_up_.nodes().contains(context_->self.value()) || now < next_progress_) return;
  next_progress_ = now + kBetweenProgressLines;
  context_->log->Info("catching_up",
                      {{"applied_index", applying_->applied()}, {"of", catch_up_.final_size()}});
}

// Of its lists, only what is about this node or about the sender is of use. So a liar cannot fill the memory.
void Upkeep::OnReport(uint64_t node, const api::NodeReport& report) {
  if (peers_.Hear(node, report)) {
    context_->rolled_back.Renew(peers_.rolled_back());
    next_saving_ = kAtOnce;
    context_->log->Error("peer_old_copy",
                         {{"peer", node}, {"consequence", "it is ignored until it is replaced"}});
  }
  std::set<uint64_t> old_copies;
  for (const uint64_t named : report.old_copies) {
    if (named == node || named == context_->self.value()) old_copies.insert(named);
  }
  std::map<uint64_t, api::NodeReport> all = *context_->reports.Get();
  all[node] = {report.certificate_end_ms, report.does_lookups, {}, {old_copies.begin(), old_copies.end()}};
  all[node].is_unfit = report.is_unfit;
  context_->reports.Renew(std::move(all));
}

// The other one, this one, or a leader between them is wrong or lies; which, people find out. Only where the majority of
// the voters has signed something else is it this node for certain, which vouches for nothing then.
void Upkeep::OnOtherHistory(const HeadComparer::Difference& difference) {
  const std::string proof = context_->PathInData(fmt::format("OTHER_HISTORY-{}", difference.node));
  const absl::Status kept = context_->data.WriteOrKeep(proof, difference.head);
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
