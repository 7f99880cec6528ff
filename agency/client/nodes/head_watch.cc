#include "client/nodes/head_watch.h"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>
#include <set>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/background.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"

namespace symbolon {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds kRecentHead{kRecentHeadMs};
constexpr milliseconds kSurveyWait{2750}, kSurveyWaitInOutage{1000};
constexpr milliseconds kSurveyHolds{10'000}, kDoubtedSurveyHolds{2000};
constexpr int kSurveyTimeoutMs = 5000;
constexpr milliseconds kBetweenHeads{10'000};
// A post must leave a node that lacks entries before what that says is too old for a green verdict.
constexpr uint64_t kLeftBehindMs = kMaxLagMs - 15'000;

uint64_t MsSince(steady_clock::time_point time) {
  return std::chrono::duration_cast<milliseconds>(steady_clock::now() - time).count();
}

// If this machine's clock is ahead, a healthy node looks old too. But it has the others' entries in a moment.
bool CatchesUp(api::Client& node, const ClientProfile& profile, uint64_t size) {
  constexpr int kMomentMs = 2000;
  const auto trust = LoadTrust(profile);
  for (Patience patience(kMomentMs); trust.ok();) {
    const NodeHead now = AskForHead({}, node, *trust);
    if (now.size >= size) return true;
    if (!now.status.ok() || !patience.Wait()) break;
  }
  return false;
}

absl::Status ProbeNode(const ClientProfile& profile, const std::string& name) {
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> node, ConnectTo(profile, name, kSurveyTimeoutMs));
  return node->Head().status();
}

}  // namespace

// The watch's mutex guards it.
struct HeadWatch::Survey {
  bool has_majority() const { return answered.size() > voters / 2; }
  bool is_over() const { return ended == voters || steady_clock::now() >= waited_until; }

  Time began = steady_clock::now(), waited_until = began + kSurveyWait;
  size_t voters = 0, ended = 0;
  std::set<std::string> answered;
  std::vector<Background<void>> calls;
};

HeadWatch::HeadWatch(ClientProfile profile)
    : profile_(std::move(profile)), silent_(std::bind_front(&ProbeNode, std::cref(profile_))) {}

std::shared_ptr<HeadWatch> HeadWatch::Of(const ClientProfile& profile) {
  static std::mutex mutex;
  static auto& all = *new std::map<std::string, std::weak_ptr<HeadWatch>>;
  const std::lock_guard lock(mutex);
  std::weak_ptr<HeadWatch>& known = all[profile.members_file];
  if (std::shared_ptr<HeadWatch> watch = known.lock()) return watch;
  ClientProfile quiet = profile;
  quiet.note = NoNote;  // The watch may outlive this caller.
  auto watch = std::make_shared<HeadWatch>(std::move(quiet));
  known = watch;
  return watch;
}

void HeadWatch::Remember(const std::string& node, const ledger::TrustDate& head) {
  const Time now = steady_clock::now();
  Time first = now;
  for (const auto& [name, other] : shown_) {
    if (other.head.time_ms == head.time_ms) first = std::min(first, other.first);
  }
  shown_[node] = {head, first, now};
}

// A clock that is slow makes an old head look recent, but not for longer than that.
bool HeadWatch::KnowsRecentHead() const {
  return std::ranges::any_of(shown_, [](const auto& one) {
    return IsRecentHead(one.second.head.time_ms, NowMs()) &&
           steady_clock::now() < one.second.first + kRecentHead;
  });
}

bool HeadWatch::IsCurrent() const {
  const absl::MutexLock lock(&mutex_);
  return KnowsRecentHead();
}

std::shared_ptr<const HeadWatch::Survey> HeadWatch::StartSurvey(bool must_be_new) {
  std::shared_ptr<Survey> former;  // Its threads need the lock to end.
  const absl::MutexLock lock(&mutex_);
  auto next = std::make_shared<Survey>();
  if (survey_) {
    const auto age = next->began - survey_->began;
    const bool has_failed = !survey_->has_majority() && survey_->ended == survey_->voters;
    const bool is_in_doubt = has_failed || (must_be_new && survey_->has_majority());
    if (age < (is_in_doubt ? kDoubtedSurveyHolds : kSurveyHolds)) return survey_;
    if (has_failed && age < kRecentHead) next->waited_until = next->began + kSurveyWaitInOutage;
  }
  former = std::exchange(survey_, next);
  const auto trust = LoadTrust(profile_);
  if (!trust.ok()) return next;
  for (const std::string& name : trust->VotersNow()) {
    ++next->voters;
    next->calls.push_back(Background<void>::Start([this, survey = next.get(), name, known = *trust] {
      const auto node = ConnectTo(profile_, *known.registry().FindNodeByName(name)->node, kSurveyTimeoutMs);
      const NodeHead head = node.ok() ? AskForHead({}, **node, known) : NodeHead{{}, node.status()};
      silent_.Observe(name, survey->began, head.status);
      const absl::MutexLock guard(&mutex_);
      ++survey->ended;
      if (!head.status.ok()) return;
      survey->answered.insert(name);
      Remember(name, {head.head, head.time_ms});
    }));
  }
  return next;
}

void HeadWatch::WaitFor(const Survey& survey, const std::function<bool()>& is_enough) {
  const auto is_done = [&] { return survey.ended == survey.voters || is_enough(); };
  mutex_.AwaitWithTimeout(absl::Condition(&is_done),
                          absl::FromChrono(survey.waited_until - steady_clock::now()));
}

NewestKnownHead HeadWatch::Look() {
  constexpr size_t kStalledAndLiar = 2;
  const std::shared_ptr<const Survey> survey = IsCurrent() ? nullptr : StartSurvey();
  const absl::MutexLock lock(&mutex_);
  NewestKnownHead newest;
  if (survey) {
    WaitFor(*survey, [&]() ABSL_SHARED_LOCKS_REQUIRED(mutex_) {
      return KnowsRecentHead() || (survey->has_majority() && survey->answered.size() > kStalledAndLiar);
    });
    newest.is_cut_off = !survey->has_majority() && !KnowsRecentHead();
  }
  // A leader can backdate the largest head by its own signature, so size and time may come from two heads.
  for (const auto& [node, shown] : shown_) {
    newest.size = std::max(newest.size, shown.head.head.head.size);
    if (steady_clock::now() < shown.last + kRecentHead || shown.head.time_ms < NowMs())
      newest.time_ms = std::max(newest.time_ms, shown.head.time_ms);
  }
  newest.age_ms = AgeOfHeadMs(newest.time_ms);
  // Every change reaches a majority, and the next head then shows it.
  if (survey && survey->has_majority() && !KnowsRecentHead())
    newest.age_ms = MsSince(survey->began - kBetweenHeads);
  return newest;
}

// A slow clock makes a head look young, but it is at least as old as this process has known it.
uint64_t HeadWatch::AgeOfHeadMs(uint64_t time_ms) const {
  const uint64_t now_ms = NowMs();
  uint64_t age_ms = now_ms - std::min(now_ms, time_ms);
  for (const auto& [node, shown] : shown_) {
    if (shown.head.time_ms == time_ms) age_ms = std::max(age_ms, MsSince(shown.first));
  }
  return age_ms;
}

std::vector<std::string> HeadWatch::NodesAhead(uint64_t time_ms, bool asks_all) {
  const std::shared_ptr<const Survey> survey = asks_all ? StartSurvey() : nullptr;
  const absl::MutexLock lock(&mutex_);
  if (survey) WaitFor(*survey, [] { return false; });
  std::vector<std::string> nodes;
  for (const auto& [node, shown] : shown_) {
    if (shown.head.time_ms > time_ms && steady_clock::now() < shown.last + kRecentHead) nodes.push_back(node);
  }
  return nodes;
}

bool HeadWatch::ReachesAnyVoter() {
  const std::shared_ptr<const Survey> survey = StartSurvey();
  const absl::MutexLock lock(&mutex_);
  WaitFor(*survey, [&] { return !survey->answered.empty(); });
  return !survey->answered.empty();
}

absl::Status HeadWatch::CheckInReach(const ledger::Agency& agency) {
  if (!Look().is_cut_off) return absl::OkStatus();
  const absl::MutexLock lock(&mutex_);
  const std::set<std::string>& answered = survey_->answered;
  const auto may_answer = [&](const ledger::Node& node) {
    return node.IsMember() && (node.kind != ledger::NodeKind::kVoter || answered.contains(node.name));
  };
  if (answered.empty() || std::ranges::any_of(agency.nodes, may_answer)) return absl::OkStatus();
  return absl::UnavailableError("neither its node nor a majority of the voters can be reached");
}

absl::Status HeadWatch::Check(api::Client& node, const std::optional<ledger::TrustDate>& head) {
  const std::string name = node.NodeName();
  {
    const absl::MutexLock lock(&mutex_);
    if (!head) {
      shown_.erase(name);
      stalls_.erase(name);
      return absl::OkStatus();
    }
    Remember(name, *head);
  }
  const NewestKnownHead newest = Look();
  const uint64_t size = head->head.head.size;
  absl::Status stall;
  if (!NodesAhead(head->time_ms, /*asks_all=*/false).empty() &&
      (newest.time_ms > head->time_ms + kMaxLagMs ||
       (NowMs() > head->time_ms + kLeftBehindMs && newest.size > size &&
        !CatchesUp(node, profile_, newest.size)))) {
    stall = WithReason(absl::UnavailableError(fmt::format("{} has stalled: it knows nothing after {}", name,
                                                          TimeText(head->time_ms))),
                       kNodeStalled);
  }
  const absl::MutexLock lock(&mutex_);
  return stalls_[name] = stall;
}

std::optional<ledger::TrustDate> HeadWatch::ShownBy(const std::string& node) const {
  const absl::MutexLock lock(&mutex_);
  return shown_.contains(node) ? std::optional(shown_.at(node).head) : std::nullopt;
}

absl::Status HeadWatch::StallOf(const std::string& node) const {
  const absl::MutexLock lock(&mutex_);
  return stalls_.contains(node) ? stalls_.at(node) : absl::OkStatus();
}

bool HeadWatch::Await(const std::function<bool(milliseconds)>& ends_within, Needs needs) {
  constexpr milliseconds kUsualCall{400}, kPause{20};
  // An election is over in seconds. But if the heads are old already, the survey alone decides.
  const bool is_outage = needs == Needs::kMajority && !IsCurrent();
  const Time patient_until = steady_clock::now() + (is_outage ? kUsualCall : kSurveyWait);
  if (ends_within(kUsualCall)) return true;
  // A survey from before the call would not show a link that has just broken.
  const std::shared_ptr<const Survey> survey = StartSurvey(/*must_be_new=*/needs != Needs::kAnswer);
  while (!ends_within(kPause)) {
    if (steady_clock::now() < patient_until) continue;
    if (needs == Needs::kAnswer) return false;
    const absl::MutexLock lock(&mutex_);
    const bool is_in_reach = needs == Needs::kMajority ? survey->has_majority() : !survey->answered.empty();
    if (!is_in_reach && survey->is_over()) return false;
  }
  return true;
}

}  // namespace symbolon
