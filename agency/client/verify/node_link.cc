#include "client/verify/node_link.h"

#include <chrono>
#include <functional>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/kept_files.h"
#include "client/nodes/patience.h"
#include "client/offline/snapshot_file.h"
#include "client/trust/training.h"
#include "identity/visa.h"

namespace symbolon {
namespace {

// Connects to the nodes and loads the membership. Reuses the client `open` if it is connected to `first_node`.
absl::StatusOr<ReachedNodes> Reach(const TrustSources& sources, const Note& note,
                                   std::shared_ptr<api::Client> open, const std::string& first_node) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(sources.profile, note));
  if (sources.by_snapshot && sources.link == nullptr) {
    RETURN_IF_ERROR(offline::SyncFromNodes({sources.bundle, sources.profile}, {.note = note}).status());
  }
  // Another agency's node learns what is checked here, so the first node gets a new chance. But a server stays with its
  // agency's second machine until the first one answers its link again.
  const auto may_stay = [&] {
    if (open->NodeName() == first_node || !HeadWatch::Of(profile)->silent().Check(first_node).ok())
      return true;
    if (sources.link == nullptr || sources.link->state().silent_node.empty()) return false;
    const auto known = LoadTrust(profile);
    return known.ok() && DoubtedAgency(profile, known->registry(), open->NodeName()).empty();
  };
  if (open && may_stay()) {
    auto trust = ReachAgain(profile, *open);
    // A first node that has failed may have moved, which only a new client finds out.
    if (trust.ok() && may_stay()) return ReachedNodes{std::move(open), first_node, *std::move(trust)};
    if (IsAway(trust.status()))
      return trust.status();  // otherwise the profile may have a new certificate by now
  }
  return ReachNodes(profile);
}

}  // namespace

PostState NodeLink::state() const {
  const bool is_link_up = sources_.link != nullptr && !client_ && !sources_.link->state().offline;
  return {.trust = trust_ ? &*trust_ : nullptr,
          .state = freshness_ ? identity::StateOfAgency(freshness_->profile().agency) : "",
          .has_profile = !sources_.profile.empty(),
          .has_bundle = statuses_.has_value(),
          .is_connected = client_ != nullptr,
          .asks_nodes = client_ && !sources_.by_snapshot,
          .may_reach_nodes = client_ || is_link_up,
          .is_connecting = IsStillConnecting(),
          .is_training = is_training_};
}

std::vector<offline::Predecessor>& NodeLink::predecessors() {
  if (!predecessors_) {
    predecessors_ = offline::LoadPredecessors(
        sources_.bundle.empty() ? offline::PostOf(sources_.profile).bundle : sources_.bundle, note_);
  }
  return *predecessors_;
}

absl::Status NodeLink::Take(absl::StatusOr<ReachedNodes> reached) {
  if (IsAway(reached.status()) && !sources_.bundle.empty()) {
    if (sources_.link != nullptr) sources_.link->Wake(/*is_away=*/true);
    return ReadBundle();
  }
  trust_.reset();
  RETURN_IF_ERROR(reached.status());
  client_ = std::move(reached->client);
  first_node_ = std::move(reached->first_node);
  trust_ = std::move(reached->trust);
  is_training_ |= IsTrainingNetwork(freshness_->profile().genesis_file);
  lists_.emplace(documents::ListsBeside(sources_.profile), /*online=*/true);
  file_times_ = ReadFileTimes();
  if (!sources_.bundle.empty()) statuses_.emplace(sources_.bundle, *trust_, note_);
  return absl::OkStatus();
}

absl::Status NodeLink::Refresh() {
  trust_.reset();
  predecessors_.reset();
  StoreUnstoredFiles().IgnoreError();  // They count in this process meanwhile.
  if (sources_.link != nullptr) link_state_ = sources_.link->state();
  if (!freshness_ && !sources_.profile.empty()) {
    ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(sources_.profile));
    const bool syncs_bundle = sources_.link != nullptr || sources_.by_snapshot;
    freshness_ = std::make_unique<FreshnessRule>(std::move(profile), syncs_bundle ? sources_.bundle : "");
  }
  absl::Status status = sources_.profile.empty() ? ReadBundle()
                        : !sources_.bundle.empty()
                            ? RefreshInTime()
                            : Take(Reach(sources_, note_, std::move(client_), first_node_));
  refreshed_ = std::chrono::steady_clock::now();
  return status;
}

NodeLink::FileTimes NodeLink::ReadFileTimes() const {
  if (sources_.bundle.empty()) return {};
  std::error_code missing;
  return {std::filesystem::last_write_time(sources_.bundle, missing),
          std::filesystem::last_write_time(offline::SnapshotBeside(sources_.bundle), missing)};
}

// A refresh reads the snapshot, so it is too slow for each paper. A new head is signed every ten seconds, too, so the suspension
// of an issuer shows no later than a revocation.
bool NodeLink::IsDue() const {
  constexpr std::chrono::seconds kTrustHolds{10}, kBetweenReconnects{1};
  const auto age = std::chrono::steady_clock::now() - refreshed_;
  if (!trust_ || age >= kTrustHolds) return true;
  if (sources_.link == nullptr) return false;
  const offline::LinkState now = sources_.link->state();
  return now.offline != link_state_.offline || now.contact_ms != link_state_.contact_ms ||
         now.snapshot_ms != link_state_.snapshot_ms || (!now.offline && !client_ && age > kBetweenReconnects);
}

// In an outage, an attempt may take minutes. A link makes them in the background; without one, a probe does.
absl::Status NodeLink::RefreshIfDue() {
  if (!IsDue()) return absl::OkStatus();
  if (!trust_ || client_ || sources_.profile.empty() || sources_.link != nullptr) return Refresh();
  if (freshness_->watch().ReachesAnyVoter()) return Refresh();
  // A mirror may answer where no voter does.
  if (!probe_.valid() || probe_.EndsWithin({})) {
    if (probe_.valid() && probe_.Take()) return Refresh();
    probe_ = Background<bool>::Start(
        [profile = sources_.profile] { return !IsAway(Reach({profile}, NoNote, nullptr, "").status()); });
    if (!freshness_->profile().mirror.empty() && probe_.EndsWithin(std::chrono::seconds(1)) && probe_.Take())
      return Refresh();
  }
  refreshed_ = std::chrono::steady_clock::now();
  return ReadBundle();
}

void NodeLink::StartReaching() {
  known_silences_ = freshness_->watch().silent().count();
  reaching_ =
      decltype(reaching_)::Start(std::bind_front(&Reach, sources_, note_, std::move(client_), first_node_));
}

// A new attempt goes around that node, while the old one would keep the post offline until its timeout.
bool NodeLink::MayWaitForSilentNode() {
  return freshness_->watch().silent().count() != known_silences_;
}

absl::Status NodeLink::AwaitConnection() {
  while (!reaching_.EndsWithin(std::chrono::milliseconds(100))) {
    if (MayWaitForSilentNode()) StartReaching();
  }
  return Take(reaching_.Take());
}

absl::Status NodeLink::Reconnect() {
  constexpr std::chrono::seconds kAfterFailure{2};  // The other papers of a batch need not wait again.
  if (std::chrono::steady_clock::now() < next_reconnect_) return absl::OkStatus();
  if (!reaching_.valid() || reaching_.EndsWithin({})) StartReaching();
  const auto ends_within = [this](std::chrono::milliseconds time) {
    if (MayWaitForSilentNode()) StartReaching();
    return reaching_.EndsWithin(time);
  };
  const bool has_ended = freshness_->watch().Await(ends_within, HeadWatch::Needs::kMajority);
  RETURN_IF_ERROR(has_ended ? Take(reaching_.Take()) : ReadBundle());
  if (!client_) next_reconnect_ = std::chrono::steady_clock::now() + kAfterFailure;
  if (client_ && sources_.link != nullptr) sources_.link->Wake(/*is_away=*/false);
  return absl::OkStatus();
}

absl::Status NodeLink::RefreshInTime() {
  // Its connection is of use, but what it has learned may be hours old.
  if (reaching_.valid() && reaching_.EndsWithin({})) {
    if (auto late = reaching_.Take(); late.ok()) {
      client_ = std::move(late->client);
      first_node_ = std::move(late->first_node);
    }
  }
  offline::PostLink* const link = sources_.link;
  if (link != nullptr && link->state().offline && ReadBundle().ok()) return absl::OkStatus();
  if (!reaching_.valid() || link == nullptr || MayWaitForSilentNode()) {
    StartReaching();
    // Without a link the snapshot may be old, so any node that answers is worth the wait.
    const auto needs = link != nullptr ? HeadWatch::Needs::kAnswer : HeadWatch::Needs::kAnyVoter;
    if (freshness_->watch().Await([this](auto time) { return reaching_.EndsWithin(time); }, needs))
      return Take(reaching_.Take());
    if (link != nullptr) link->Wake(/*is_away=*/false);
  }
  return ReadBundle().ok() ? absl::OkStatus() : AwaitConnection();
}

absl::Status NodeLink::ReadBundle() {
  client_.reset();
  trust_.reset();
  if (sources_.bundle.empty()) return absl::InvalidArgumentError("name a profile or a trust bundle");
  file_times_ = ReadFileTimes();
  ASSIGN_OR_RETURN(trust_, ReadNewestTrustFile(sources_.bundle, note_));
  is_training_ |= IsTrainingGenesis(trust_->genesis());
  lists_.emplace(documents::ListsBeside(sources_.bundle), /*online=*/false);
  statuses_.emplace(sources_.bundle, *trust_, note_);
  return absl::OkStatus();
}

}  // namespace symbolon
