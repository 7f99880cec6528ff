#include "client/nodes/statements.h"

#include <absl/synchronization/mutex.h>
#include <fmt/format.h>

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "api/client.h"
#include "base/status_macros.h"
#include "client/nodes/any_node.h"
#include "client/nodes/background.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "identity/present.h"
#include "ledger/proofs/statement_gathering.h"

namespace symbolon {
namespace {

constexpr int kNodeTimeoutMs = 10'000;
constexpr int kRetryForMs = 5'000;

// What one voter says about each number.
struct Voice {
  std::string node;
  std::vector<Bytes> statements;
  absl::Status error;
};

Voice Ask(api::Client& client, const std::vector<uint64_t>& numbers) {
  const std::string node = client.NodeName();
  Voice voice{node, {}, {}};
  for (size_t i = 0; i < numbers.size(); i += api::kMaxStatements) {
    const std::vector<uint64_t> some(
        numbers.begin() + static_cast<ptrdiff_t>(i),
        numbers.begin() + static_cast<ptrdiff_t>(std::min(numbers.size(), i + api::kMaxStatements)));
    auto answer = client.SignStatements(some);
    if (!answer.ok()) return {node, {}, answer.status()};
    std::move(answer->begin(), answer->end(), std::back_inserter(voice.statements));
  }
  return voice;
}

absl::StatusOr<ledger::SignedStatement> Together(const std::vector<Voice>& voices, size_t which,
                                                 uint64_t number, size_t signatures,
                                                 const ledger::Trust& trust,
                                                 std::set<std::string>& offenders) {
  std::vector<ledger::StatementAnswer> answers;
  size_t unknown = 0;
  for (const Voice& voice : voices) {
    if (voice.statements.empty()) continue;
    if (voice.statements[which].empty()) {
      ++unknown;
    } else {
      answers.push_back({voice.node, voice.statements[which]});
    }
  }
  ledger::GatheredStatement gathered =
      ledger::GatherStatement(answers, number, trust, {.signatures = signatures});
  offenders.merge(gathered.offenders);
  if (gathered.statement) {
    identity::KeepLatestSignatures(std::max(signatures, voices.size() / 2 + 1),
                                   gathered.statement->signatures);
    return *std::move(gathered.statement);
  }
  if (unknown > voices.size() / 2) {
    return absl::NotFoundError(fmt::format("the ledger has no attestation {}", number));
  }
  std::string why;
  for (const Voice& voice : voices) {
    if (!voice.error.ok()) why += fmt::format("; {}", std::string(voice.error.message()));
    if (offenders.contains(voice.node)) why += fmt::format("; {} gave a false signature", voice.node);
  }
  return absl::UnavailableError(
      "too few nodes have signed: a desk without a network needs a majority of them" + why);
}

absl::StatusOr<std::vector<ledger::SignedStatement>> AllTogether(const std::vector<Voice>& voices,
                                                                 const std::vector<uint64_t>& numbers,
                                                                 size_t signatures,
                                                                 const ledger::Trust& trust,
                                                                 std::set<std::string>& offenders) {
  std::vector<ledger::SignedStatement> statements;
  for (size_t i = 0; i < numbers.size(); ++i) {
    ASSIGN_OR_RETURN(statements.emplace_back(),
                     Together(voices, i, numbers[i], signatures, trust, offenders));
  }
  return statements;
}

// A code is as old as its oldest signature. So a stalled voter's does not count while another voter may still answer.
bool HasOldSignature(const ledger::SignedStatement& statement) {
  constexpr uint64_t kTwoHeadsMs = 20'000;
  const auto [oldest, newest] =
      std::ranges::minmax(statement.signatures, {}, &ledger::HeadSignature::time_ms);
  return oldest.time_ms + kTwoHeadsMs < newest.time_ms;
}

}  // namespace

struct StatementSource::Question {
  explicit Question(std::vector<uint64_t> asked) : numbers(std::move(asked)) {}

  void Answer(Voice voice) {
    const absl::MutexLock lock(&mutex);
    voices[voice.node] = voice;
    ++answers;
  }

  // Waits until `enough` voters have answered, with an answer that the last call has not returned.
  std::map<std::string, Voice> AwaitNews(size_t enough) {
    const auto has_news = [&]() ABSL_SHARED_LOCKS_REQUIRED(mutex) {
      return answers > seen && voices.size() >= enough;
    };
    const absl::MutexLock lock(&mutex, absl::Condition(&has_news));
    seen = answers;
    return voices;
  }
  bool HasNewsWithin(absl::Duration time) {
    const auto has_news = [&]() ABSL_SHARED_LOCKS_REQUIRED(mutex) { return answers > seen; };
    const absl::MutexLock lock(&mutex);
    return mutex.AwaitWithTimeout(absl::Condition(&has_news), time);
  }

  const std::vector<uint64_t> numbers;
  absl::Mutex mutex;
  std::map<std::string, Voice> voices ABSL_GUARDED_BY(mutex);  // the last one of each voter
  size_t answers ABSL_GUARDED_BY(mutex) = 0, seen ABSL_GUARDED_BY(mutex) = 0;
};

// One thread for each voter, which takes only the newest question. So nothing piles up in front of a silent one.
class StatementSource::Voter {
 public:
  Voter(ClientProfile profile, ledger::Node node)
      : profile_(std::move(profile)),
        node_(std::move(node)),
        thread_(Background<void>::Start([this] { Run(); })) {}

  const ledger::Node& node() const { return node_; }
  // Does nothing while the voter is busy with this very question.
  void Put(const std::shared_ptr<Question>& question) {
    const std::lock_guard lock(mutex_);
    next_ = question;
    asked_.notify_one();
  }

 private:
  void Run() {
    for (std::shared_ptr<Question> question; (question = Next());) {
      const bool was_open = client_ != nullptr;
      Voice voice = AskOnce(question->numbers);
      // The connection may be one that a router has forgotten, or have a certificate that was replaced since.
      if (was_open && !voice.error.ok()) voice = AskOnce(question->numbers);
      if (const std::lock_guard lock(mutex_); next_ == question) next_.reset();
      question->Answer(std::move(voice));
    }
  }

  std::shared_ptr<Question> Next() {
    const std::stop_token& stop = api::CancelScope::token();
    std::unique_lock lock(mutex_);
    asked_.wait(lock, stop, [this] { return next_ != nullptr; });
    return stop.stop_requested() ? nullptr : next_;
  }

  Voice AskOnce(const std::vector<uint64_t>& numbers) {
    if (client_ == nullptr) {
      auto made = ConnectTo(profile_, node_, kNodeTimeoutMs);
      if (!made.ok()) return {node_.name, {}, made.status()};
      client_ = *std::move(made);
    }
    Voice voice = Ask(*client_, numbers);
    if (!voice.error.ok()) client_.reset();
    return voice;
  }

  const ClientProfile profile_;
  const ledger::Node node_;
  std::unique_ptr<api::Client> client_;
  std::mutex mutex_;  // guards next_
  std::condition_variable_any asked_;
  std::shared_ptr<Question> next_;
  Background<void> thread_;
};

StatementSource::StatementSource(ClientProfile profile) : profile_(std::move(profile)) {}
StatementSource::~StatementSource() = default;

void StatementSource::Reload(ClientProfile profile) {
  if (profile.certificate_file != profile_.certificate_file ||
      profile.private_key_file != profile_.private_key_file)
    voters_.clear();
  profile_ = std::move(profile);
  trust_.reset();
}

absl::Status StatementSource::FollowVoters() {
  ASSIGN_OR_RETURN(ReachedNodes nodes, ReachNodes(profile_));
  trust_ = std::move(nodes.trust);
  auto former = std::exchange(voters_, {});
  for (const std::string& name : trust_->VotersNow()) {
    const ledger::Node& node = *trust_->registry().FindNodeByName(name)->node;
    std::unique_ptr<Voter>& known = former[name];
    voters_[name] =
        known && known->node() == node ? std::move(known) : std::make_unique<Voter>(profile_, node);
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<ledger::SignedStatement>> GetStatements(const ClientProfile& profile,
                                                                   const std::vector<uint64_t>& numbers,
                                                                   size_t signatures) {
  return StatementSource(profile).Get(numbers, signatures);
}

absl::StatusOr<std::vector<ledger::SignedStatement>> StatementSource::JoinNews(
    Question& question, size_t enough, size_t signatures, std::set<std::string>& answered) {
  std::map<std::string, Voice> heard = question.AwaitNews(enough);
  std::vector<Voice> voices;
  for (const auto& [name, voter] : voters_) {
    if (heard.contains(name)) answered.insert(name);
    voices.push_back(std::move(heard[name]));
  }
  std::set<std::string> offenders;
  auto statements = AllTogether(voices, question.numbers, signatures, *trust_, offenders);
  for (const std::string& node : offenders) {
    if (!named_.insert(node).second) continue;
    profile_.note(
        fmt::format("warning: {} gave a false signature, which is left out. Tell your operator: that node "
                    "may be in the wrong hands",
                    node));
  }
  return statements;
}

absl::StatusOr<ledger::SignedStatement> StatementSource::GetOutside(const std::string& issuer,
                                                                    uint64_t number, size_t signatures) {
  constexpr std::chrono::seconds kWaitForOthers{3};
  if (!trust_) RETURN_IF_ERROR(FollowVoters());
  std::vector<Voter*> others;
  for (const auto& [name, voter] : voters_) {
    if (!AreOfOneState(trust_->registry().FindNodeByName(name)->agency->id, issuer))
      others.push_back(voter.get());
  }
  const bool may_suffice = others.size() >= std::max(signatures, voters_.size() / 2 + 1) &&
                           !AreOfOneState(profile_.agency, issuer);
  const auto question = std::make_shared<Question>(std::vector{number});
  const auto deadline = std::chrono::steady_clock::now() + kWaitForOthers;
  while (may_suffice && std::chrono::steady_clock::now() < deadline) {
    // A voter that was a moment behind is asked again.
    for (Voter* const voter : others) voter->Put(question);
    while (question->HasNewsWithin(absl::Milliseconds(200))) {
      std::set<std::string> answered;
      const auto statements = JoinNews(*question, 1, signatures, answered);
      if (statements.ok() && !HasOldSignature(statements->front())) return statements->front();
    }
  }
  ASSIGN_OR_RETURN(const auto statements, Get({number}, signatures));
  return statements.front();
}

absl::StatusOr<std::vector<ledger::SignedStatement>> StatementSource::Get(
    const std::vector<uint64_t>& numbers, size_t signatures) {
  if (!trust_) RETURN_IF_ERROR(FollowVoters());
  const auto question = std::make_shared<Question>(numbers);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kRetryForMs);
  for (const auto& [name, voter] : voters_) voter->Put(question);
  for (absl::Duration pause = absl::Milliseconds(50);;) {
    std::set<std::string> answered;
    auto statements = JoinNews(*question, voters_.size() / 2 + 1, signatures, answered);
    const bool is_all = answered.size() == voters_.size();
    if (statements.ok() && (is_all || std::ranges::none_of(*statements, HasOldSignature))) return statements;
    // A record is acknowledged as soon as one node has applied it, so even "not found" may only be a moment old.
    if (is_all && std::chrono::steady_clock::now() > deadline) {
      trust_.reset();
      return statements;
    }
    if (statements.ok() || question->HasNewsWithin(pause)) continue;
    // Voters may have been a moment behind, or others may vote by now.
    pause = std::min(2 * pause, absl::Seconds(1));
    if (is_all || pause == absl::Seconds(1)) RETURN_IF_ERROR(FollowVoters());
    for (const auto& [name, voter] : voters_) voter->Put(question);
  }
}

}  // namespace symbolon
