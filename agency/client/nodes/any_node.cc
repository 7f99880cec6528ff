#include "client/nodes/any_node.h"

#include <absl/base/thread_annotations.h>
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "api/cancel_scope.h"
#include "api/refusal.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/nodes/head_watch.h"
#include "client/nodes/patience.h"
#include "client/profile/own_certificate.h"
#include "ledger/proofs/receipt.h"

namespace symbolon {
namespace {

// So long a check of a node holds.
constexpr std::chrono::seconds kChecked{60}, kStallHolds{10}, kStaysAway{10};
// Honest nodes give different answers while one of them is behind.
constexpr int kLagMs = 10'000;

const absl::Status& StatusOf(const absl::Status& status) {
  return status;
}
template <typename T>
const absl::Status& StatusOf(const absl::StatusOr<T>& answer) {
  return answer.status();
}

// A removed node refuses everything, but gives no verdict.
bool WasRemoved(const absl::Status& status) {
  return absl::IsFailedPrecondition(status) && !api::IsRejected(status);
}

bool MayAnotherAnswer(const absl::Status& status) {
  return IsAway(status) || WasRemoved(status) || api::IsUnknownClient(status) ||
         absl::IsUnimplemented(status);
}

// What an answer claims without proof, as a text by which two answers are compared. Empty: nothing.
struct ProvesItself {
  std::string operator()(const auto&) const { return ""; }
};
std::string ClaimOf(const std::vector<api::AttestationStatus>& statuses) {
  std::string text = "statuses ";
  for (const api::AttestationStatus status : statuses) text += static_cast<char>(status);
  return text;
}

// A receipt proves that the entry is in the ledger, but not that it was accepted. An honest node gives none for a rejected entry.
struct WasAccepted {
  std::string operator()(const absl::StatusOr<api::Submitted>& answer) const {
    const auto receipt = ledger::DecodeReceipt(answer->receipt);
    return "accepted " + (receipt.ok() ? receipt->entry_header : answer->receipt);
  }
};

class AnyNode final : public api::Client {
 public:
  AnyNode(std::vector<std::unique_ptr<api::Client>> nodes, CheckNode check, FindNodes find, Doubts doubts,
          Note note, std::shared_ptr<SilentNodes> silent)
      : check_(std::move(check)),
        find_(std::move(find)),
        doubts_(std::move(doubts)),
        note_(std::move(note)),
        silent_(std::move(silent)) {
    for (std::unique_ptr<api::Client>& node : nodes) nodes_.emplace_back(std::move(node), doubts_);
  }

  std::string NodeName() const override { return At(current_).client->NodeName(); }

  absl::StatusOr<api::Submitted> SubmitBatch(const Bytes& signed_batch, const Bytes& body) override {
    return Submit(signed_batch, [&](api::Client& node) { return node.SubmitBatch(signed_batch, body); });
  }
  absl::StatusOr<api::Submitted> SubmitStatus(const Bytes& signed_transaction) override {
    return Submit(signed_transaction,
                  [&](api::Client& node) { return node.SubmitStatus(signed_transaction); });
  }
  absl::StatusOr<api::Submitted> SubmitTags(const Bytes& signed_transaction, const Bytes& body) override {
    return Submit(signed_transaction,
                  [&](api::Client& node) { return node.SubmitTags(signed_transaction, body); });
  }
  absl::StatusOr<api::Submitted> SubmitDecision(const Bytes& decision) override {
    // The head in the receipt states the members.
    return Submit<ProvesItself>(decision, [&](api::Client& node) { return node.SubmitDecision(decision); });
  }
  absl::StatusOr<uint64_t> NextSequence(const std::string& issuer, uint32_t key_id) override {
    for (Patience patience(kLagMs);;) {
      int answers = 0;
      const auto next = Ask([&](api::Client& node) { return node.NextSequence(issuer, key_id); },
                            [&](const auto& said) {
                              ++answers;
                              return std::to_string(*said);
                            });
      if (next.ok() || answers < 2 || !patience.Wait()) return next;
    }
  }
  absl::StatusOr<api::Verified> Verify(uint64_t number, api::Freshness freshness) override {
    return VerifyOutside("", number, freshness);
  }
  absl::StatusOr<api::Verified> VerifyOutside(const std::string& issuer, uint64_t number,
                                              api::Freshness freshness) {
    const auto question = [&](api::Client& node) -> absl::StatusOr<api::Verified> {
      ASSIGN_OR_RETURN(api::Verified answer, node.Verify(number, freshness));
      if (answer.proof.empty() || IsBelieved(node)) return answer;
      const std::lock_guard lock(checking_);
      RETURN_IF_ERROR(doubts_.check_proof(node, answer, number));
      return answer;
    };
    const auto claim = [&](const auto& answer) -> std::string {
      if (!answer->proof.empty() && freshness.mode != api::Freshness::Mode::kLinearizable) return "";
      return fmt::format("{} {} {}", ClaimOf({answer->status}), answer->proof.empty(),
                         answer->revocation.empty());
    };
    return Ask(question, claim, issuer);
  }
  absl::Status VerifyMany(
      const std::vector<uint64_t>& numbers, api::Freshness freshness,
      const std::function<void(size_t, absl::StatusOr<api::Verified>)>& on_reply) override {
    RETURN_IF_ERROR(CheckSilence(current_));
    return AskOne(current_, [&](api::Client& node) { return node.VerifyMany(numbers, freshness, on_reply); });
  }
  absl::StatusOr<std::vector<api::AttestationStatus>> GetStatus(const std::vector<uint64_t>& numbers,
                                                                api::Freshness freshness,
                                                                api::AsOf* as_of) override {
    // A registrar revokes, erases and signs status lists by these. Other answers may differ because one node is behind.
    const bool is_linearizable = freshness.mode == api::Freshness::Mode::kLinearizable;
    return Ask([&](api::Client& node) { return node.GetStatus(numbers, freshness, as_of); },
               [&](const auto& answer) { return is_linearizable ? ClaimOf(*answer) : ""; });
  }
  absl::StatusOr<Bytes> ReadSnapshot(api::SnapshotPart part) override {
    const auto question = [&](api::Client& node) { return node.ReadSnapshot(part); };
    if (part.kind != api::SnapshotPart::Kind::kMissedChange) return Ask(question);
    return Ask(question, [](const auto& said) -> std::string {
      const auto missed = api::MissedChange::Decode(*said);
      return missed.ok() ? fmt::format("missed {} {}", missed->entry, missed->time_ms) : "unreadable";
    });
  }
  // Only the agency's own nodes serve its lists, also while others take its transactions.
  absl::Status PutStatusList(uint64_t list, const Bytes& token) override {
    if (const size_t i = current_; At(i).agency.empty()) return At(i).client->PutStatusList(list, token);
    AddNewNodes();  // The first one may have been replaced.
    absl::Status put = At(0).client->PutStatusList(list, token);
    for (size_t i = 1; i < Count(); ++i) {
      if (At(i).agency.empty() && At(i).client->PutStatusList(list, token).ok()) put = absl::OkStatus();
    }
    return put;
  }
  absl::StatusOr<std::vector<Bytes>> SignStatements(const std::vector<uint64_t>& numbers) override {
    return Ask([&](api::Client& node) { return node.SignStatements(numbers); });
  }
  // Another node may count its own budget.
  absl::StatusOr<api::LookupAnswer> Evaluate(const api::LookupQuestion& question) override {
    return At(current_).client->Evaluate(question);
  }
  // Another agency's node may be the issuer's, who knows the tags of all its records, and so would learn for whom this is.
  absl::StatusOr<std::vector<api::TagMatch>> FindTags(const std::string& issuer,
                                                      const std::vector<ledger::LookupTag>& tags,
                                                      api::Freshness freshness, api::AsOf* as_of) override {
    const size_t current = current_, i = At(current).agency.empty() ? current : 0;
    if (absl::Status status = Check(i); !status.ok() && ReasonOf(status) != kNodeStalled) return status;
    return At(i).client->FindTags(issuer, tags, freshness, as_of);
  }
  absl::Status ReadJournal(uint32_t first_day, uint32_t last_day,
                           const std::function<absl::Status(api::JournalPage)>& on_page) override {
    return At(current_).client->ReadJournal(first_day, last_day, on_page);
  }
  absl::StatusOr<Bytes> Genesis() override {
    return Ask([](api::Client& node) { return node.Genesis(); });
  }
  absl::StatusOr<api::NewestHead> Head() override {
    return Ask([](api::Client& node) { return node.Head(); });
  }
  absl::StatusOr<std::vector<Digest>> InclusionProof(uint64_t entry_index, uint64_t tree_size) override {
    return Ask([&](api::Client& node) { return node.InclusionProof(entry_index, tree_size); });
  }
  absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t first_size, uint64_t second_size) override {
    return Ask([&](api::Client& node) { return node.ConsistencyProof(first_size, second_size); });
  }

  // The next node goes on behind the last entry that came.
  absl::Status ReadEntries(uint64_t first_index, uint64_t last_index,
                           const std::function<absl::Status(api::LedgerEntry)>& on_entry) override {
    if (last_index == 0) return ReadToTheEnd(first_index, on_entry);
    absl::Status ended;  // by the caller
    const absl::Status read = Ask([&](api::Client& node) {
      if (first_index == last_index + 1) return absl::OkStatus();
      const absl::Status status =
          node.ReadEntries(first_index, last_index, [&](api::LedgerEntry entry) -> absl::Status {
            ++first_index;
            ended = on_entry(std::move(entry));
            return ended;
          });
      return ended.ok() ? status : absl::OkStatus();
    });
    return ended.ok() ? read : ended;
  }

  absl::StatusOr<api::NodeState> State() override { return At(current_).client->State(); }
  absl::StatusOr<api::MembershipState> Membership(uint64_t after_index) override {
    auto state = Ask([&](api::Client& node) { return node.Membership(after_index); });
    if (state.ok() && !state->headers.empty()) CheckAgain(current_);
    return state;
  }

  bool AsksStateOf(const std::string& issuer) const { return IsOfStateOf(current_, issuer); }
  bool HasNodeOfStateOf(const std::string& issuer) const {
    for (size_t i = 0; !issuer.empty() && i < Count(); ++i) {
      if (IsOfStateOf(i, issuer)) return true;
    }
    return false;
  }

  absl::Status CheckNow() {
    ForgetCheck(current_);
    return Ask([](api::Client&) { return absl::OkStatus(); });
  }

 private:
  struct Node {
    Node(std::unique_ptr<api::Client> c, const Doubts& doubts)
        : client(std::move(c)), agency(doubts.agency_of(client->NodeName())) {}
    const std::unique_ptr<api::Client> client;
    const std::string agency;  // empty: it is believed
    std::atomic<bool> told = false, accused = false;
    std::atomic<std::chrono::steady_clock::time_point> away_until = {};
    std::optional<std::chrono::steady_clock::time_point> checked;  // guarded by checking_
    absl::Status stall;                                            // what that check has found; likewise
  };

  // A node stays where it is when others are added.
  Node& At(size_t i) const {
    const std::lock_guard lock(adding_);
    return nodes_[i];
  }
  size_t Count() const {
    const std::lock_guard lock(adding_);
    return nodes_.size();
  }

  // Until it has gone well, the node's answers do not count.
  absl::Status Check(size_t i) {
    const std::lock_guard lock(checking_);
    Node& node = At(i);
    const auto now = std::chrono::steady_clock::now();
    if (node.checked && now - *node.checked < (node.stall.ok() ? kChecked : kStallHolds)) return node.stall;
    node.checked.reset();
    absl::Status checked = check_(*node.client);
    if (!checked.ok() && ReasonOf(checked) != kNodeStalled) return checked;
    node.checked = now;
    return node.stall = checked;
  }

  void ForgetCheck(size_t i) {
    const std::lock_guard lock(checking_);
    At(i).checked.reset();
  }

  void CheckAgain(size_t i) {
    ForgetCheck(i);
    Check(i).IgnoreError();  // the next question gets it
  }

  // False: nobody has joined.
  bool AddNewNodes() {
    const std::lock_guard lock(checking_);
    const size_t before = Count();
    for (std::unique_ptr<api::Client>& found : find_()) {
      const std::lock_guard adding(adding_);
      const auto is_same = [&](const Node& node) { return node.client->NodeName() == found->NodeName(); };
      if (std::ranges::none_of(nodes_, is_same)) nodes_.emplace_back(std::move(found), doubts_);
    }
    return Count() > before;
  }

  template <typename Question>
  auto AskOne(size_t i, const Question& question) -> decltype(question(std::declval<api::Client&>())) {
    const auto began = std::chrono::steady_clock::now();
    const absl::Status checked = Check(i);
    auto answer = checked.ok() ? question(*At(i).client) : checked;
    if (answer.ok()) return answer;
    if (silent_) silent_->Observe(At(i).client->NodeName(), began, StatusOf(answer));
    if (IsAway(StatusOf(answer))) At(i).away_until = std::chrono::steady_clock::now() + kStaysAway;
    return answer;
  }

  absl::Status CheckSilence(size_t i) const {
    return silent_ ? silent_->Check(At(i).client->NodeName()) : absl::OkStatus();
  }

  // The current node has answered since.
  bool WasJustAway(size_t i) const {
    return i != current_ && std::chrono::steady_clock::now() < At(i).away_until.load();
  }

  bool IsOfStateOf(size_t i, const std::string& issuer) const {
    return !issuer.empty() && AreOfOneState(At(i).agency, issuer);
  }

  // Gives the nodes for one question: the current one, the others, those that have joined, and then the silent ones.
  class Order {
   public:
    Order(AnyNode& any, const std::string& avoided_issuer) : any_(any), avoided_issuer_(avoided_issuer) {}

    std::optional<size_t> Next() {
      while (!has_seen_all_ && (seen_ < any_.Count() || any_.AddNewNodes())) {
        const size_t node = seen_ < known_ ? (first_ + seen_) % known_ : seen_;
        ++seen_;
        if (any_.IsOfStateOf(node, avoided_issuer_)) continue;
        const bool is_silent = !any_.CheckSilence(node).ok();
        // The caller can turn to the snapshot or to the issuer, so a node that is away is not worth the wait.
        if (is_avoiding_ && (is_silent || any_.WasJustAway(node))) continue;
        if (!is_silent) return node;
        silent_.insert(silent_.begin(), node);
      }
      has_seen_all_ = true;
      if (silent_.empty()) return std::nullopt;
      const size_t node = silent_.back();
      silent_.pop_back();
      return node;
    }

   private:
    AnyNode& any_;
    const std::string& avoided_issuer_;
    const size_t first_ = any_.current_, known_ = any_.Count();
    const bool is_avoiding_ = any_.HasNodeOfStateOf(avoided_issuer_);
    size_t seen_ = 0;
    bool has_seen_all_ = false;
    std::vector<size_t> silent_;
  };

  // `claim` says what an answer claims without proof.
  template <typename Question, typename Claim = ProvesItself>
  auto Ask(const Question& question, const Claim& claim = {}, const std::string& avoided_issuer = "")
      -> decltype(question(std::declval<api::Client&>())) {
    using Answer = decltype(AskOne(0, question));
    struct HeldBack {
      size_t node;
      std::string claim;
      Answer answer;
    };
    std::vector<HeldBack> unconfirmed;
    Order order(*this, avoided_issuer);
    std::optional<size_t> due = order.Next();
    if (!due) return absl::UnavailableError("no node outside the issuer's state answers");
    const size_t first = *due;
    absl::Status first_error, why, shut_out;
    size_t last = first;
    for (size_t i = 0; due; ++i, due = order.Next()) {
      const size_t next = *due;
      if (i > 0) Tell(At(last), At(next), why);
      last = next;
      auto answer = AskOne(next, question);
      why = StatusOf(answer);
      if (i == 0) first_error = why;
      if (!why.ok() && api::CancelScope::token().stop_requested()) return answer;
      if (api::IsUnknownClient(why)) shut_out = why;
      if (MayAnotherAnswer(why)) continue;
      const std::string said = IsBelieved(*At(next).client) ? ""
                               : why.ok()                   ? claim(answer)
                                                            : absl::StatusCodeToString(why.code());
      if (said.empty()) {
        current_ = next;
        return answer;
      }
      for (HeldBack& earlier : unconfirmed) {
        if (earlier.claim != said || At(earlier.node).agency == At(next).agency) continue;
        current_ = earlier.node;
        return std::move(earlier.answer);  // to the second node, a new transaction is one that exists
      }
      unconfirmed.push_back({next, said, std::move(answer)});
    }
    if (unconfirmed.empty() && shut_out.ok() && ReasonOf(first_error) == kNodeStalled &&
        IsBelieved(*At(first).client))
      return question(*At(first).client);
    if (unconfirmed.empty()) return first_error;
    if (!shut_out.ok()) return shut_out;  // the one that has answered has not heard of it yet
    return Unconfirmed(At(unconfirmed.front().node), StatusOf(unconfirmed.front().answer));
  }

  // The caller has no head to check these entries with.
  absl::Status ReadToTheEnd(uint64_t first_index,
                            const std::function<absl::Status(api::LedgerEntry)>& on_entry) {
    const size_t i = current_;
    if (IsBelieved(*At(i).client))
      return AskOne(i, [&](api::Client& node) { return node.ReadEntries(first_index, 0, on_entry); });
    // The first node may lag behind the one that the caller has asked so far. So the caller must begin again.
    current_ = 0;
    const std::string why = IsBelieved(*At(0).client)
                                ? At(0).client->NodeName() + " did not answer. Start it, or wait for it"
                                : "your agency has none";
    return absl::UnavailableError(fmt::format(
        "the ledger must be searched at a node that you trust, and {}. To trust another one, write node = "
        "\"NAME\" as the first line of your profile. `symbolon member list` shows the names",
        why));
  }

  // Also when there is no second agency to ask.
  bool IsBelieved(const api::Client& client) const {
    const std::lock_guard lock(adding_);
    const std::string& agency =
        std::ranges::find(nodes_, &client, [](const Node& node) { return node.client.get(); })->agency;
    return agency.empty() || std::ranges::all_of(nodes_, [&](const Node& node) {
             return node.agency.empty() || node.agency == agency;
           });
  }

  static absl::Status Unconfirmed(const Node& node, const absl::Status& why) {
    return absl::UnavailableError(fmt::format("no second node confirms what {} says{}{}",
                                              node.client->NodeName(), why.ok() ? "" : ": ",
                                              std::string(why.message())));
  }

  // The caller checks the receipt, too. But it would give up at a false one, and the dishonest leader would stay.
  template <typename Claim = WasAccepted>
  absl::StatusOr<api::Submitted> Submit(
      ByteView sent, const std::function<absl::StatusOr<api::Submitted>(api::Client&)>& send) {
    return Ask(
        [&](api::Client& node) -> absl::StatusOr<api::Submitted> {
          ASSIGN_OR_RETURN(api::Submitted answer, send(node));
          if (IsBelieved(node)) return answer;
          const std::lock_guard lock(checking_);
          RETURN_IF_ERROR(doubts_.check_receipt(node, answer, sent));
          return answer;
        },
        Claim());
  }

  // Once for each node, however often a command tries again. That a mirror takes nothing new is no news, nor is a second opinion.
  void Tell(Node& from, const Node& to, const absl::Status& why) const {
    const bool lies = absl::IsDataLoss(why);
    if (api::IsMirror(why) || ReasonOf(why) == kCertificateExpired || !(lies || MayAnotherAnswer(why)) ||
        (lies ? from.accused : from.told).exchange(true))
      return;
    const std::string what = lies ? fmt::format("is not believed ({})", std::string(why.message()))
                             : WasRemoved(why)               ? "was removed from the network"
                             : api::IsUnknownClient(why)     ? "does not know this client"
                             : ReasonOf(why) == kNodeStalled ? "has stalled"
                                                             : "cannot answer now";
    note_(fmt::format("{} {}: asking {}", from.client->NodeName(), what, to.client->NodeName()));
  }

  mutable std::mutex adding_;
  mutable std::deque<Node> nodes_ ABSL_GUARDED_BY(adding_);
  std::atomic<size_t> current_ = 0;
  const CheckNode check_;  // one call at a time, of all three
  const FindNodes find_;
  const Doubts doubts_;
  const Note note_;
  const std::shared_ptr<SilentNodes> silent_;  // It may be null.
  std::mutex checking_;
};

}  // namespace

std::unique_ptr<api::Client> AskAny(std::vector<std::unique_ptr<api::Client>> nodes, CheckNode check,
                                    FindNodes find, Doubts doubts, Note note,
                                    std::shared_ptr<SilentNodes> silent) {
  return std::make_unique<AnyNode>(std::move(nodes), std::move(check), std::move(find), std::move(doubts),
                                   std::move(note), std::move(silent));
}

bool AsksStateOf(api::Client& any, const std::string& issuer) {
  return dynamic_cast<AnyNode&>(any).AsksStateOf(issuer);
}

bool HasNodeOfStateOf(api::Client& any, const std::string& issuer) {
  return dynamic_cast<AnyNode&>(any).HasNodeOfStateOf(issuer);
}

absl::StatusOr<api::Verified> VerifyOutside(api::Client& any, const std::string& issuer, uint64_t number,
                                            api::Freshness freshness) {
  if (issuer.empty()) return any.Verify(number, freshness);
  return dynamic_cast<AnyNode&>(any).VerifyOutside(issuer, number, freshness);
}

bool AreOfOneState(std::string_view agency, std::string_view other) {
  return agency.substr(0, agency.find('-')) == other.substr(0, other.find('-'));
}

absl::Status CheckNodeNow(api::Client& any) {
  return dynamic_cast<AnyNode&>(any).CheckNow();
}

}  // namespace symbolon
