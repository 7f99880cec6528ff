#include "node/answering/warnings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "node/certificates.h"

namespace symbolon::node {
namespace {

constexpr uint64_t kOldHeadMs = 60'000;
// Committed entries that are not applied yet. Under load there are always some.
constexpr uint64_t kFarBehind = 10'000;
constexpr int64_t kUrgentDays = 14;
// Its own people have been warned for two months by then.
constexpr uint64_t kPeerWarningDays = 30;
constexpr uint64_t kDayMs = 86'400'000;

class Warnings {
 public:
  void Urgent(const char* reason, std::string what, std::string remedy) {
    Add(true, reason, std::move(what), std::move(remedy));
  }
  void Later(const char* reason, std::string what, std::string remedy) {
    Add(false, reason, std::move(what), std::move(remedy));
  }
  void Add(bool urgent, std::string reason, std::string what, std::string remedy) {
    found_.push_back({urgent, std::move(what), std::move(remedy), std::move(reason)});
  }
  std::vector<api::Warning> Take() {
    std::stable_partition(found_.begin(), found_.end(), [](const api::Warning& w) { return w.urgent; });
    return std::move(found_);
  }

 private:
  std::vector<api::Warning> found_;
};

void CheckNetwork(const api::NodeState& state, bool has_quorum, uint64_t now_ms, Warnings& out) {
  std::vector<std::string> away;
  for (const api::PeerState& peer : state.peers) {
    if (peer.kind == "voter" && !peer.reachable) away.push_back(peer.name);
  }
  const std::string names = fmt::format("{}", fmt::join(away, ", "));
  if (state.kind == "mirror") {
    if (state.leader_name.empty()) {
      out.Urgent(
          "no_source", "None of the sources gives what this mirror can believe. Its proofs grow old.",
          "The log says why, at source_left. Look at the network of this machine, or name more sources.");
    }
  } else if (state.failures_tolerable < 0 && !has_quorum) {
    out.Urgent("no_quorum",
               fmt::format("Only {} of {} voters can be reached. Nothing new gets into the ledger.",
                           state.voters_reachable, state.voters),
               fmt::format("Bring back {}. If they are well, look at the network of this machine.", names));
  } else if (!away.empty()) {
    out.Later("voters_away",
              fmt::format("{} cannot be reached. {}", names,
                          state.failures_tolerable <= 0
                              ? "If one more voter fails, nothing new gets into the ledger."
                              : fmt::format("{} more may fail.", state.failures_tolerable)),
              fmt::format("Ask the people who run {}.", names));
  }
  if (state.kind != "mirror" && state.failures_tolerable >= 0 && state.leader_name.empty()) {
    out.Urgent("no_leader", "No node leads. Nothing new gets into the ledger.",
               "Wait a minute. If it lasts, read docs/operating/runbooks.md#no-leader.");
  }
  if (state.head_size == 0) {
    out.Urgent("no_head",
               fmt::format("This node can prove nothing yet. It has applied {} of {} committed entries.",
                           state.applied_index, state.commit_index),
               "Wait until it has caught up.");
  } else if (now_ms > state.head_time_ms + kOldHeadMs) {
    const uint64_t minutes = (now_ms - state.head_time_ms) / 60'000;
    out.Urgent(
        "old_head",
        fmt::format(
            "This node has had no newer head for {} minute{}. It gives no receipts, and its proofs grow old.",
            minutes, minutes == 1 ? "" : "s"),
        "If it was away, wait until it has caught up. Otherwise read "
        "docs/operating/runbooks.md#no-new-heads.");
  }
}

void CheckCatchingUp(const Context& context, const api::NodeState& state, bool has_quorum, uint64_t applied,
                     const std::set<uint64_t>& old_copies, Warnings& out) {
  const auto catching_up = context.catching_up.Get();
  const bool waits = state.failures_tolerable < 0 && has_quorum;
  const std::string consequence =
      waits ? "Until then nothing new gets into the ledger."
            : fmt::format("Until then {} more may fail.", std::max(state.failures_tolerable, 0));
  const uint64_t all = std::max(context.final_entries.load(), state.commit_index);
  const bool has_other_cause = context.disk_low || context.cannot_answer_leader;  // Waiting would not help.
  if (all > applied && !has_other_cause &&
      (catching_up->contains(state.node_number) || state.commit_index > state.applied_index + kFarBehind)) {
    out.Add(waits, "behind",
            fmt::format("This node is {} entries behind. It has applied {} of {} ({} %).", all - applied,
                        applied, all, 100 * applied / all),
            "Wait. If it grows, this machine or its link is too slow for what the agencies publish.");
  }
  if (context.cannot_answer_leader) {
    out.Urgent("cannot_answer_leader",
               "This node hears its leader, but cannot reach it. It takes no part in decisions.",
               "Check the leader's address in \"symbolon member list\", and the firewall of this machine.");
  }
  const auto reports = context.reports.Get();
  for (const api::PeerState& peer : state.peers) {
    if (peer.kind != "voter" || !peer.reachable || old_copies.contains(peer.number)) continue;
    if (reports->contains(peer.number) && reports->at(peer.number).is_unfit) {
      out.Add(waits, "voter_unfit", fmt::format("{} runs, but needs a repair. {}", peer.name, consequence),
              "Stop no other voter meanwhile. The status of that node names the cause, such as a full disk.");
    } else if (catching_up->contains(peer.number)) {
      out.Add(waits, "voter_behind", fmt::format("{} has yet to catch up. {}", peer.name, consequence),
              "Stop no other voter meanwhile. The status of that node shows its progress.");
    }
  }
}

void CheckDisk(const Context& context, const api::NodeState& state, Warnings& out) {
  if (context.disk_low) {
    out.Urgent("disk_low",
               fmt::format("The disk is almost full: {} MiB are left. This node takes no new entries.",
                           context.free_disk_bytes >> 20),
               "Free space, or make the disk larger. The node goes on by itself.");
  }
  if (const absl::Status failure = context.data.failure(); !failure.ok()) {
    out.Urgent("disk_fails",
               fmt::format("This node cannot read or write a file: {}.", std::string(failure.message())),
               "Free space, or repair the disk. The node goes on by itself.");
  }
  if (context.disk_unreadable) {
    out.Later("disk_unreadable", "The disk does not return old entries.",
              "Check the disk. The node tries again every minute.");
  }
  if (state.standing == "recovering") {
    out.Later(
        "recovering",
        "The disk has lost entries that this node had acknowledged. Until it has them again, it never leads "
        "and signs "
        "nothing.",
        "The leader sends what is missing. Find out whether the disk must be replaced.");
  }
}

void CheckCertificates(const Context& context, const api::NodeState& state, uint64_t now_ms, Warnings& out) {
  if (context.certificate_refused) {
    out.Later("certificate_refused", "A new certificate cannot be used. Do not restart the node with it.",
              "The node's log says why, at certificate_refused.");
  }
  if (std::optional<api::Warning> issuer = IssuerWarning(context)) {
    out.Add(issuer->urgent, std::move(issuer->reason), std::move(issuer->what), std::move(issuer->remedy));
  }
  for (const api::PeerState& peer : state.peers) {
    if (!context.troubled_peers.Get()->contains(peer.number) || peer.problem.empty()) continue;
    out.Later("link_refused", fmt::format("{}: {}.", peer.name, peer.problem),
              "Read docs/operating/authorities.md#when-it-fails.");
  }
  const auto now_s = static_cast<int64_t>(now_ms / 1000);
  for (const CertificateExpiry& certificate : CertificateExpiries(context)) {
    const int64_t days = (certificate.expiry_s - now_s) / 86400;
    if (days >= certificate.warning_days) continue;
    std::string whose = "this node",
                remedy = "On the machine of the agency's authority, run \"symbolon network renew-all\".";
    if (certificate.name == "http") {
      whose = "the web port";
      remedy = fmt::format("Put a new one into {}.", context.config.http.certificate_file);
    } else if (certificate.name == "authority") {
      whose = "the agency's authority";
      remedy = "Read docs/operating/authorities.md#renewal.";
    }
    const bool expired = certificate.expiry_s <= now_s;
    out.Add(days < kUrgentDays && certificate.name != "http",
            expired ? "certificate_expired" : "certificate_expires",
            fmt::format("The certificate of {} {}.", whose,
                        expired ? "has expired" : fmt::format("expires in {} days", days)),
            std::move(remedy));
  }
}

// Connections that are open outlast a certificate. So nothing else shows its end before the next restart.
void CheckPeerCertificates(const Context& context, const api::NodeState& state, uint64_t now_ms,
                           Warnings& out) {
  const auto reports = context.reports.Get();
  for (const api::PeerState& peer : state.peers) {
    const uint64_t end_ms = reports->contains(peer.number) ? reports->at(peer.number).certificate_end_ms : 0;
    if (end_ms == 0 || end_ms > now_ms + kPeerWarningDays * kDayMs) continue;
    out.Later(
        "peer_certificate",
        end_ms <= now_ms
            ? fmt::format("The certificate of {} has expired. No new connection with it can be made.",
                          peer.name)
            : fmt::format("The certificate of {} expires in {} days.", peer.name, (end_ms - now_ms) / kDayMs),
        fmt::format("Ask {} to run \"symbolon network renew-all\".", peer.agency));
  }
}

std::string NameOfNode(const api::NodeState& state, uint64_t number) {
  const auto peer = std::ranges::find(state.peers, number, &api::PeerState::number);
  if (peer != state.peers.end()) return peer->name;
  return number == state.node_number ? state.node_name : fmt::format("node {}", number);
}

std::string DescribeClock(const api::NodeState& state, std::optional<uint64_t> disputed, int64_t ahead_ms) {
  const int64_t minutes = std::abs(ahead_ms) / 60'000;
  const std::string amount = minutes >= 48 * 60 ? fmt::format("{} days", (minutes + 12 * 60) / (24 * 60))
                             : minutes >= 120   ? fmt::format("{} hours", (minutes + 30) / 60)
                                              : fmt::format("{} minute{}", minutes, minutes == 1 ? "" : "s");
  const char* const direction = ahead_ms > 0 ? "ahead of" : "behind";
  if (!disputed) return fmt::format("{} {} the network's time", amount, direction);
  return fmt::format("{} {} that of {}, which dates new entries. No majority agrees, so either may be wrong",
                     amount, direction, NameOfNode(state, *disputed));
}

constexpr char kCheckBothClocks[] =
    "Have both clocks checked now, because a wrong date stays for ever. Read "
    "docs/operating/runbooks.md#wrong-clocks.";

void CheckOwnClock(const Context& context, const api::NodeState& state, Warnings& out) {
  const std::map<uint64_t, int64_t> wrong = context.clock.WrongClocks();
  if (const auto own = wrong.find(state.node_number); own != wrong.end()) {
    const std::optional<uint64_t> disputed = context.clock.DisputedClock();
    out.Later("clock_differs",
              fmt::format("The clock of this machine, {}, is {}.", state.node_name,
                          DescribeClock(state, disputed, own->second)),
              disputed ? kCheckBothClocks : "Set the clock, and let it follow a time server.");
  } else if (context.clock_differs && !context.clock.FollowsVoters()) {
    out.Later("clock_differs", "A majority of the voters has another time than this machine.",
              "Set the clock, and let it follow a time server.");
  }
}

void CheckOldCopies(const api::NodeState& state, const std::set<uint64_t>& old_copies, Warnings& out) {
  if (old_copies.contains(state.node_number)) {
    out.Urgent("old_copy",
               "This node runs on an old copy of its data: it has forgotten what it told the others.",
               "Replace it with \"symbolon network replace-node\". Read "
               "docs/operating/runbooks.md#an-old-copy first.");
  }
  for (const api::PeerState& peer : state.peers) {
    if (!old_copies.contains(peer.number)) continue;
    out.Add(state.failures_tolerable < 0, "peer_old_copy",
            fmt::format("{} runs on an old copy of its data, and does not help the network.", peer.name),
            fmt::format("Ask {} to replace it with \"symbolon network replace-node\".", peer.agency));
  }
}

void CheckLookups(const Context& context, const api::NodeState& state, const Circumstances& now,
                  Warnings& out) {
  const auto self = now.registry->FindNode(state.node_number);
  if (!self) return;
  if (!now.journal_failure.ok()) {
    return out.Urgent(
        "no_lookups",
        fmt::format("This node answers no look-ups and passport checks, because its journal has failed: {}.",
                    std::string(now.journal_failure.message())),
        absl::IsDataLoss(now.journal_failure)
            ? "Read docs/operating/runbooks.md#a-lost-or-damaged-journal."
            : "Free space, or repair the disk. The node goes on by itself.");
  }
  if (now.has_all_seeds || self->agency->lookup.keys.empty()) return;
  if (!context.files.lookup_seeds.empty()) {
    return out.Urgent("no_lookups",
                      "This node lacks the seed of a look-up key, and cannot answer with that key.",
                      "Copy the registrar's lookup.seed to this node, and start the node again.");
  }
  const auto reports = context.reports.Get();
  for (const api::PeerState& peer : state.peers) {
    if (peer.agency != self->agency->id || !peer.reachable) continue;
    const auto report = reports->find(peer.number);
    if (report == reports->end() || report->second.certificate_end_ms == 0 || report->second.does_lookups)
      return;
  }
  out.Urgent(
      "no_lookups",
      fmt::format("No node answers look-ups and passport checks in the records of {}.", self->agency->id),
      "If another node of the agency has the seed, read its status. Otherwise copy the registrar's "
      "lookup.seed to this node, name it under [lookup] in node.toml, and start the node again.");
}

}  // namespace

std::set<uint64_t> FindOldCopies(const Context& context, const api::NodeState& state) {
  const std::vector<uint64_t> found = context.old_copies.At(context.runtime->Now());
  std::set<uint64_t> nodes = *context.rolled_back.Get();
  nodes.insert(found.begin(), found.end());
  const auto reports = context.reports.Get();
  size_t accusers = 0;
  for (const api::PeerState& peer : state.peers) {
    if (!peer.reachable || !reports->contains(peer.number)) continue;
    const std::vector<uint64_t>& named = reports->at(peer.number).old_copies;
    if (std::ranges::count(named, peer.number) > 0) nodes.insert(peer.number);
    if (std::ranges::count(named, state.node_number) > 0) ++accusers;
  }
  if (accusers > state.liars_tolerable) nodes.insert(state.node_number);
  return nodes;
}

std::vector<api::Warning> FindWarnings(const Context& context, const api::NodeState& state,
                                       const Circumstances& now) {
  Warnings out;
  if (state.kind == "removed") {
    out.Urgent("removed",
               "The members have removed this node. It learns nothing new, and answers no questions.",
               "Switch it off for good.");
    return out.Take();
  }
  const uint64_t now_ms = context.runtime->WallMilliseconds();
  const bool has_quorum = state.voters_reachable >= now.quorum;
  const std::set<uint64_t> old_copies = FindOldCopies(context, state);
  CheckOldCopies(state, old_copies, out);
  if (!old_copies.contains(state.node_number)) {  // or it would be told to wait
    CheckNetwork(state, has_quorum, context.clock.NowMs(), out);
    CheckCatchingUp(context, state, has_quorum, now.applied, old_copies, out);
  }
  CheckDisk(context, state, out);
  CheckCertificates(context, state, now_ms, out);
  CheckPeerCertificates(context, state, now_ms, out);
  CheckLookups(context, state, now, out);
  if (context.signing_stopped) {
    out.Urgent("signing_stopped",
               "This node signs nothing any more, because the ledger here and elsewhere differ.",
               "Keep the data folder. Read about signing_stopped in docs/operating/runbooks.md#log-events.");
  }
  for (const KeptEvidence::Item& evidence : context.evidence.All()) {
    out.Urgent("evidence", evidence.says, "Read docs/operating/disputes.md, and call the other agencies.");
  }
  CheckOwnClock(context, state, out);
  if (!state.last_error.empty())
    out.Later("last_error", "Last error: " + state.last_error, "The log of the node says more.");
  return out.Take();
}

std::vector<api::Warning> FindWrongPeerClocks(const Context& context, const api::NodeState& state) {
  const std::map<uint64_t, int64_t> wrong = context.clock.WrongClocks();
  const std::optional<uint64_t> disputed = context.clock.DisputedClock();
  Warnings out;
  for (const api::PeerState& peer : state.peers) {
    if (!wrong.contains(peer.number)) continue;
    out.Later("peer_clock",
              fmt::format("The clock of {} is {}.", peer.name,
                          DescribeClock(state, disputed, wrong.at(peer.number))),
              disputed ? kCheckBothClocks
                       : fmt::format("Ask {} to check it. Read docs/operating/runbooks.md#wrong-clocks.",
                                     peer.agency));
  }
  return out.Take();
}

}  // namespace symbolon::node
