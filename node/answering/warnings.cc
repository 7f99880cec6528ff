#include "node/answering/warnings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>

#include "node/certificates.h"

namespace symbolon::node {
namespace {

constexpr uint64_t kOldHeadMs = 60'000;
// Committed entries that are not applied yet. Under load there are always some.
constexpr uint64_t kFarBehind = 10'000;
constexpr int64_t kUrgentDays = 14;

class Warnings {
 public:
  void Urgent(std::string what, std::string remedy) { Add(true, std::move(what), std::move(remedy)); }
  void Later(std::string what, std::string remedy) { Add(false, std::move(what), std::move(remedy)); }
  void Add(bool urgent, std::string what, std::string remedy) {
    found_.push_back({.urgent = urgent, .what = std::move(what), .remedy = std::move(remedy)});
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
          "None of the sources gives what this mirror can believe. Its proofs grow old.",
          "The log says why, at source_left. Look at the network of this machine, or name more sources.");
    }
  } else if (state.failures_tolerable < 0 && !has_quorum) {
    out.Urgent(fmt::format("Only {} of {} voters can be reached. Nothing new gets into the ledger.",
                           state.voters_reachable, state.voters),
               fmt::format("Bring back {}. If they are well, look at the network of this machine.", names));
  } else if (!away.empty()) {
    out.Later(fmt::format("{} cannot be reached. {}", names,
                          state.failures_tolerable <= 0
                              ? "If one more voter fails, nothing new gets into the ledger."
                              : fmt::format("{} more may fail.", state.failures_tolerable)),
              fmt::format("Ask the people who run {}.", names));
  }
  if (state.kind != "mirror" && state.failures_tolerable >= 0 && state.leader_name.empty()) {
    out.Urgent("No node leads. Nothing new gets into the ledger.",
               "Wait a minute. If it lasts, read docs/runbooks.md#no-leader.");
  }
  if (state.head_size == 0) {
    out.Urgent(fmt::format("This node can prove nothing yet. It has applied {} of {} committed entries.",
                           state.applied_index, state.commit_index),
               "Wait until it has caught up.");
  } else if (now_ms > state.head_time_ms + kOldHeadMs) {
    const uint64_t minutes = (now_ms - state.head_time_ms) / 60'000;
    out.Urgent(
        fmt::format(
            "This node has had no newer head for {} minute{}. It gives no receipts, and its proofs grow old.",
            minutes, minutes == 1 ? "" : "s"),
        "If it was away, wait until it has caught up. Otherwise read docs/runbooks.md#no-new-heads.");
  }
}

void CheckCatchingUp(const Context& context, const api::NodeState& state, bool has_quorum, uint64_t applied,
                     Warnings& out) {
  const auto catching_up = context.catching_up.Get();
  const bool waits = state.failures_tolerable < 0 && has_quorum;
  const std::string consequence =
      waits ? "Until then nothing new gets into the ledger."
            : fmt::format("Until then {} more may fail.", std::max(state.failures_tolerable, 0));
  const uint64_t all = std::max(context.final_entries.load(), state.commit_index);
  if (all > applied &&
      (catching_up->contains(state.node_number) || state.commit_index > state.applied_index + kFarBehind)) {
    out.Add(waits,
            fmt::format("This node is {} entries behind. It has applied {} of {} ({} %).", all - applied,
                        applied, all, 100 * applied / all),
            "Wait. If it grows, this machine or its link is too slow for what the agencies publish.");
  }
  for (const api::PeerState& peer : state.peers) {
    if (peer.kind != "voter" || !peer.reachable || !catching_up->contains(peer.number)) continue;
    out.Add(waits, fmt::format("{} has yet to catch up. {}", peer.name, consequence),
            "Stop no other voter meanwhile. The status of that node shows its progress.");
  }
}

void CheckDisk(const Context& context, const api::NodeState& state, Warnings& out) {
  if (context.disk_low) {
    out.Urgent(fmt::format("The disk is almost full: {} MiB are left. This node takes no new entries.",
                           context.free_disk_bytes >> 20),
               "Free space, or make the disk larger. The node goes on by itself.");
  }
  if (context.disk_unreadable) {
    out.Later("The disk does not return old entries.", "Check the disk. The node tries again every minute.");
  }
  if (state.standing == "recovering") {
    out.Later(
        "The disk has lost entries that this node had acknowledged. Until it has them again, it never leads "
        "and signs "
        "nothing.",
        "The leader sends what is missing. Find out whether the disk must be replaced.");
  }
}

void CheckCertificates(const Context& context, const api::NodeState& state, uint64_t now_ms, Warnings& out) {
  if (context.certificate_refused) {
    out.Later("A new certificate cannot be used. Do not restart the node with it.",
              "The node's log says why, at certificate_refused.");
  }
  if (std::optional<api::Warning> issuer = IssuerWarning(context)) {
    out.Add(issuer->urgent, std::move(issuer->what), std::move(issuer->remedy));
  }
  for (const api::PeerState& peer : state.peers) {
    if (!context.troubled_peers.Get()->contains(peer.number) || peer.problem.empty()) continue;
    out.Later(fmt::format("{}: {}.", peer.name, peer.problem), "Read docs/authorities.md#when-it-fails.");
  }
  const auto now_s = static_cast<int64_t>(now_ms / 1000);
  for (const CertificateExpiry& certificate : CertificateExpiries(context)) {
    const int64_t days = (certificate.expiry_s - now_s) / 86400;
    if (days >= certificate.warning_days) continue;
    std::string whose = "this node", remedy = "Renew it with \"symbolon network renew\".";
    if (certificate.name == "http") {
      whose = "the web port";
      remedy = fmt::format("Put a new one into {}.", context.config.http.certificate_file);
    } else if (certificate.name == "authority") {
      whose = "the agency's authority";
      remedy = "Read docs/operating.md#tls-certificates.";
    }
    const bool expired = certificate.expiry_s <= now_s;
    out.Add(days < kUrgentDays && certificate.name != "http",
            fmt::format("The certificate of {} {}.", whose,
                        expired ? "has expired" : fmt::format("expires in {} days", days)),
            std::move(remedy));
  }
}

}  // namespace

std::vector<api::Warning> FindWarnings(const Context& context, const api::NodeState& state, size_t quorum,
                                       uint64_t applied) {
  Warnings out;
  if (state.kind == "removed") {
    out.Urgent("The members have removed this node. It learns nothing new, and answers no questions.",
               "Switch it off for good.");
    return out.Take();
  }
  const uint64_t now_ms = context.runtime->WallMilliseconds();
  const bool has_quorum = state.voters_reachable >= quorum;
  CheckNetwork(state, has_quorum, now_ms, out);
  CheckCatchingUp(context, state, has_quorum, applied, out);
  CheckDisk(context, state, out);
  CheckCertificates(context, state, now_ms, out);
  if (context.signing_stopped) {
    out.Urgent("This node signs nothing any more, because the ledger here and elsewhere differ.",
               "Keep the data folder. Read about signing_stopped in docs/runbooks.md#log-events.");
  }
  for (const KeptEvidence::Item& evidence : context.evidence.All()) {
    out.Urgent(evidence.says, "Read docs/disputes.md, and call the other agencies.");
  }
  if (context.clock_differs) {
    out.Later("A majority of the voters has another time than this machine.",
              "Set the clock, and let it follow a time server.");
  }
  if (!state.last_error.empty())
    out.Later("Last error: " + state.last_error, "The log of the node says more.");
  return out.Take();
}

}  // namespace symbolon::node
