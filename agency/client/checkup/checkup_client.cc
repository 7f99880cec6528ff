// The checks of client/checkup/checkup.h.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <set>

#include "api/certificate_checks.h"
#include "api/renewals.h"
#include "api/tls.h"
#include "base/status_macros.h"
#include "client/checkup/checkup.h"
#include "client/files.h"
#include "client/governance/client_book.h"
#include "client/governance/country_votes.h"
#include "client/nodes/connect.h"
#include "client/nodes/journal_memory.h"
#include "client/nodes/ledger_clock.h"
#include "client/offline/segment_folder.h"
#include "client/offline/snapshot_file.h"
#include "client/offline/sync.h"
#include "client/offline/sync_lists.h"
#include "client/profile/own_certificate.h"
#include "client/trust/training.h"
#include "files/atomic_file.h"
#include "identity/catalogue/catalogue.h"

namespace symbolon {
namespace {

constexpr int kTimeoutMs = 4000;
constexpr uint64_t kBehindMs = 60'000;
constexpr int64_t kDayMs = 86'400'000, kUrgentDays = 14;
constexpr char kIfMajorityIsLost[] = "If they are lost for good: docs/operating/lost-majority.md";

std::string RenewAllAt(const std::string& agency) {
  return fmt::format("On the machine of its authority: symbolon network renew-all DIR --agency {}", agency);
}

std::string EndText(int64_t days) {
  return days < 0 ? "has expired" : fmt::format("expires in {} days", days);
}

void NoteClock(int64_t error_ms, Checkup& checkup) {
  checkup.Covers("clock");
  if (std::abs(error_ms) <= static_cast<int64_t>(ledger::kClocksDifferMs)) return;
  checkup.Urgent(
      "clock", "wrong_clock",
      fmt::format("This computer's clock is {} {} the ledger's.",
                  AgeText(static_cast<uint64_t>(std::abs(error_ms))), error_ms > 0 ? "ahead of" : "behind"),
      "Let it follow a time server: timedatectl set-ntp true");
}

void CheckOwnEnd(const ClientProfile& profile, Checkup& checkup) {
  checkup.Covers("certificates");
  const std::string& file = profile.certificate_file;
  const std::optional<int64_t> days = DaysLeft(file);
  if (days && *days >= api::kRenewalWarningDays) return;
  if (!days || *days < 0) {
    return checkup.Urgent(
        "certificates", "client_certificate_expired",
        fmt::format("{} {}, so no node lets this client in.", file, days ? "has expired" : "cannot be read"),
        "Bring a new one from the agency's authority: symbolon network renew FILE, or symbolon client renew "
        "NAME");
  }
  checkup.Add({"certificates",
               {*days < kUrgentDays, fmt::format("{} {}.", file, EndText(*days)),
                RenewAllAt(profile.agency) + ". This client then fetches it", "client_certificate"}});
}

void CheckOwnIssuer(const ClientProfile& profile, const ledger::Registry& registry, Checkup& checkup) {
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  const auto own = files::ReadWholeFile(profile.certificate_file, kMaxPemBytes);
  if (agency == nullptr || !own.ok() || api::HasIssued(agency->ca_certificate, *own)) return;
  checkup.Later("certificates", "client_authority",
                profile.certificate_file + " is not of the agency's present authority.",
                RenewAllAt(profile.agency));
}

// The agency's folder knows those that have not asked, if this profile lies in it.
void CheckNamedClients(const ClientProfile& profile, api::Client& node, Checkup& checkup) {
  const auto days_until = [](int64_t end_s) {
    return (end_s * 1000 - static_cast<int64_t>(NowMs())) / kDayMs -
           (end_s * 1000 < static_cast<int64_t>(NowMs()) ? 1 : 0);
  };
  std::set<Digest> asking;
  for (const api::Renewal& renewal : node.ListRenewals().value_or(std::vector<api::Renewal>())) {
    const bool is_node = api::CheckServerName(renewal.certificate, api::ServerName(node.NodeName()),
                                              static_cast<int64_t>(NowMs() / 1000))
                             .ok();
    if (!is_node &&
        days_until(api::CertificateExpiry(renewal.certificate).value_or(0)) < api::kRenewalWarningDays)
      asking.insert(api::SpkiDigest(renewal.certificate).value_or(Digest{}));
  }
  if (!asking.empty()) {
    checkup.Later("certificates", "clients_wait",
                  fmt::format("{} clients wait for renewed certificates, and theirs expire within {} days.",
                              asking.size(), api::kRenewalWarningDays),
                  RenewAllAt(profile.agency));
  }
  const auto trust = LoadTrust(profile);
  const Path folder = std::filesystem::absolute(profile.members_file).parent_path().parent_path() / "clients";
  const auto book = trust.ok() ? ReadClientBook(folder, trust->network(), profile.agency) : trust.status();
  if (!book.ok()) return;
  for (const auto& [client, request] : book->entries) {
    const int64_t days = days_until(client.expires_s);
    if (client.revoked || client.expires_s == 0 || days >= api::kRenewalWarningDays ||
        asking.contains(client.key))
      continue;
    checkup.Later("certificates", "named_client",
                  fmt::format("The certificate of the client {} {}, and it has not asked for a new one.",
                              client.name, EndText(days)),
                  "Bring it one (symbolon client renew), or revoke it (symbolon client revoke)");
  }
}

std::string TopicOf(const std::string& reason) {
  if (reason == "clock_differs") return "clock";
  if (reason == "no_lookups") return "lookups";
  const bool is_about_tls =
      reason.contains("certificate") || reason.ends_with("_authority") || reason == "link_refused";
  return is_about_tls ? "certificates" : "nodes";
}

// A second node hides this fault from those who ask.
void CheckRefusedJournals(const ClientProfile& profile, const ledger::Trust& trust, Checkup& checkup) {
  std::vector<std::string> names;
  for (const ledger::Agency& agency : trust.registry().agencies) {
    for (const ledger::Node& node : agency.nodes) {
      if (node.IsMember() && JournalWitness(profile, trust.genesis(), node).HasRefused())
        names.push_back(node.name);
    }
  }
  if (names.empty()) return;
  checkup.Warn(
      "lookups", "journal_refused",
      fmt::format("Answers of {} are refused, because lines of the journal of look-ups are lost or changed.",
                  fmt::join(names, ", ")),
      fmt::format("Give the folder {} to that agency's auditors, and read "
                  "docs/operating/runbooks.md#a-lost-or-damaged-journal.",
                  profile.journals_folder));
}

// False: the agency's node does not answer.
bool CheckOwnNode(const ClientProfile& profile, const ledger::Registry& registry, Checkup& checkup) {
  const auto node = ConnectTo(profile, "", kTimeoutMs);
  const auto state = node.ok() ? (*node)->State() : node.status();
  if (!state.ok() || !DoubtedAgency(profile, registry, state->node_name).empty()) return false;
  for (api::Warning warning : state->warnings) {
    if (warning.reason == "no_quorum") warning.remedy += fmt::format(" {}", kIfMajorityIsLost);
    const std::string topic = TopicOf(warning.reason);
    checkup.Add({topic, std::move(warning)});
  }
  for (const api::Warning& advice : state->advice)
    checkup.Warn("nodes", advice.reason, advice.what, advice.remedy);
  CheckNamedClients(profile, **node, checkup);
  return true;
}

// `node_has_spoken`: an operator's own node has said what it sees of the others.
void CheckNodes(const ClientProfile& profile, const std::vector<NodeHead>& heads, bool node_has_spoken,
                Checkup& checkup) {
  const NodeHead& newest = *std::ranges::max_element(heads, {}, &NodeHead::time_ms);
  // An agency needs its only node even if that is a learner, because partners ask it about passports.
  // A mirror has the number 0.
  const auto is_own_node = [&](const ledger::Member& node) {
    return node.agency == profile.agency && node.number != 0;
  };
  const auto own_nodes = std::ranges::count_if(heads, is_own_node, &NodeHead::node);
  // A replacement is a decision, which needs a quorum.
  const std::string replace =
      checkup.Has("no_quorum") ? "docs/operating/lost-majority.md" : "symbolon network replace-node";
  for (const auto& [node, status, size, time_ms, report, head, evidence, cosigned] : heads) {
    const bool is_own = node.agency == profile.agency;
    const std::string ask = is_own ? "" : fmt::format("Ask {} to do this. ", node.agency);
    const auto says_old = [&, number = node.number](const NodeHead& other) {
      return std::ranges::count(other.report.old_copies, number) > 0;
    };
    if (!status.ok()) {
      if (node_has_spoken && !is_own && node.kind == ledger::NodeKind::kVoter &&
          (checkup.Has("voters_away") || checkup.Has("no_quorum")))
        continue;
      checkup.Add({"nodes",
                   {is_own_node(node) && (node.kind == ledger::NodeKind::kVoter || own_nodes == 1),
                    fmt::format("{} does not answer: {}.", node.name, std::string(status.message())),
                    fmt::format("{}Start it (systemctl start symbolon-node, or symbolon network up DIR). "
                                "If it is lost: {}",
                                ask, replace),
                    "node_away"}});
    } else if (std::ranges::any_of(heads, says_old)) {
      if (!checkup.Has(is_own ? "old_copy" : "peer_old_copy"))
        checkup.Add({"nodes",
                     {is_own, node.name + " runs on an old copy of its data.",
                      fmt::format("{}Replace it: {}", ask, replace), "node_old_copy"}});
    } else if (time_ms + kBehindMs < newest.time_ms) {
      checkup.Later(
          "nodes", "node_behind",
          fmt::format("{} is {} and {} entries behind {}.", node.name, AgeText(newest.time_ms - time_ms),
                      newest.size - std::min(size, newest.size), newest.node.name),
          ask + "Wait while it catches up. If it does not, its status says why: symbolon node status");
    }
    const int64_t days =
        (static_cast<int64_t>(report.certificate_end_ms) - static_cast<int64_t>(newest.time_ms)) / kDayMs;
    if (!is_own || node_has_spoken || report.certificate_end_ms == 0 || days >= api::kRenewalWarningDays)
      continue;
    checkup.Add({"certificates",
                 {days < kUrgentDays, fmt::format("The certificate of {} {}.", node.name, EndText(days)),
                  RenewAllAt(node.agency), "node_certificate"}});
  }
}

// An agency whose nodes are all away has its fault already.
void CheckLookups(const ClientProfile& profile, const ledger::Registry& registry,
                  const std::vector<NodeHead>& heads, Checkup& checkup) {
  for (const ledger::Agency& agency : registry.agencies) {
    const bool is_own = agency.id == profile.agency,
               may_ask = profile.role == "verifier" || profile.role == "registrar";
    const bool permits_us = std::ranges::any_of(agency.lookup.budgets, [&](const ledger::LookupBudget& row) {
      return row.per_day > 0 && (row.asker.empty() || row.asker == profile.agency);
    });
    if (agency.lookup.keys.empty() || !(is_own || (may_ask && permits_us))) continue;
    checkup.Covers("lookups");
    bool answers = false, does_them = false;
    std::set<std::string_view> untagged;
    for (const NodeHead& head : heads) {
      if (head.node.agency != agency.id || head.node.number == 0 || !head.status.ok()) continue;
      answers = true;
      does_them = does_them || head.report.does_lookups;
      for (const uint16_t number : head.report.untagged_types) {
        if (const identity::RecordType* const type = identity::FindRecordType(number, 1))
          untagged.insert(type->name);
      }
    }
    if (answers && !does_them && !(is_own && checkup.Has("no_lookups"))) {
      checkup.Add(
          {"lookups",
           {is_own,
            fmt::format("No node answers look-ups and passport checks in the records of {}.", agency.id),
            fmt::format(
                "The status of its node says why. If the seed is missing, {} copies its registrar's "
                "lookup.seed to its node, names it under [lookup] in node.toml, and starts the node again",
                agency.id),
            "no_lookups"}});
    }
    if (is_own && profile.role == "registrar" && !untagged.empty()) {
      checkup.Later(
          "lookups", "untagged",
          fmt::format("Some records of the agency ({}) are not searchable yet.", fmt::join(untagged, ", ")),
          "Each office runs: symbolon records tag");
    }
  }
}

void CheckUnreached(const ClientProfile& profile, const std::vector<NodeHead>& heads, Checkup& checkup) {
  if (checkup.Has("client_certificate_expired")) return;
  const auto refusal =
      std::ranges::find_if(heads, [](const NodeHead& head) { return absl::IsPermissionDenied(head.status); });
  if (refusal != heads.end()) {
    return checkup.Urgent(
        "nodes", "not_admitted",
        fmt::format("The nodes do not let this client in: {}.", std::string(refusal->status.message())),
        fmt::format("Ask {} to admit it: symbolon client add", profile.agency));
  }
  checkup.Urgent("nodes", "no_node",
                 fmt::format("No node answers: {}.", std::string(heads.front().status.message())),
                 "Look at this computer's link and its clock. If both are well, start the nodes: systemctl "
                 "start symbolon-node, or symbolon network up DIR");
}

void CheckBundleSize(const ledger::Trust& trust, Checkup& checkup) {
  const std::string warning = WarnOfBundleSize(trust.followed_bytes());
  if (warning.empty()) return;
  checkup.Warn("members", "large_trust_bundle", warning + ".",
               "Passport quotas for `all` make it grow more slowly: "
               "docs/operating/governance.md#the-size-of-the-trust-bundle");
}

void CheckVotes(const ledger::Registry& registry, Checkup& checkup) {
  if (const auto dominant = FindDominantCountry(registry, registry.liars)) {
    checkup.Warn("members", "dominant_country", dominant->Danger() + ".",
                 dominant->Remedy() + ": docs/operating/founding.md#one-vote-for-each-state");
  }
}

// A genesis cannot state f. Stewards who have decided on other things since may have chosen to stay without it.
void CheckFirstDecision(const ClientProfile& profile, const ledger::Trust& trust, Checkup& checkup) {
  constexpr size_t kVotersForTolerance = 4;
  if (trust.registry().liars > 0 || trust.registry().voters().size() < kVotersForTolerance ||
      IsTrainingNetwork(profile.genesis_file))
    return;
  const char* const what = "The network tolerates no Byzantine node, so one voter can halt or fork it.";
  if (trust.membership().version > 0)
    return checkup.Warn("members", "no_tolerance", what,
                        "symbolon member propose tolerance 1 --out tolerance.proposal");
  checkup.Later("nodes", "first_decision",
                fmt::format("The stewards have not made their first decision. {}", what),
                "Have them make it: docs/operating/founding.md#4-the-stewards-make-the-first-decision");
}

// A monitor may run as a user who must not write the post's files, so a missing right is only a warning.
void CheckWrites(const offline::Post& post, Checkup& checkup) {
  const absl::Status writes = offline::CheckPostWrites(post);
  if (writes.ok()) return;
  const std::string what =
      fmt::format("This post cannot store revocations for an outage: {}.", std::string(writes.message()));
  if (absl::IsPermissionDenied(writes))
    return checkup.Warn("snapshot", "cannot_write", what, "If this user checks papers, let it write there");
  checkup.Urgent("snapshot", "cannot_write", what, "Free space on that disk, or replace it");
}

}  // namespace

void CheckSnapshot(const CheckupOptions& options, Checkup& checkup) {
  checkup.Covers("snapshot");
  CheckWrites({options.bundle, options.profile_file}, checkup);
  const Path bundle = options.bundle;
  const bool is_own = options.bundle == offline::PostOf(options.profile_file).bundle;
  const std::string remedy = fmt::format(
      "symbolon sync{}{}",
      options.profile_file.empty() ? " --from SOURCE" : " --profile " + options.profile_file,
      is_own ? "" : " --out " + (bundle.has_parent_path() ? bundle.parent_path() / "" : ".").string());
  std::string refused;
  const Note note = [&](const std::string& why) { refused = why; };
  const auto trust = ReadNewestTrustFile(bundle, note);
  if (!trust.ok()) {
    return checkup.Urgent("snapshot", "no_trust",
                          fmt::format("The trust bundle {} is {}, so nothing is verified offline.",
                                      options.bundle, files::FileExists(bundle) ? "damaged" : "missing"),
                          "Check the name of the file, or get a new trust.json: " + remedy);
  }
  CheckBundleSize(*trust, checkup);
  const std::string file = offline::SnapshotBeside(bundle);
  if (!files::FileExists(file)) refused = file + " is missing: using the last good one";
  const auto snapshot = offline::ReadNewestSnapshot(file, *trust, note);
  if (!snapshot || !snapshot->statuses.CheckSegments().ok()) {
    return checkup.Urgent(
        "snapshot", "no_snapshot",
        fmt::format("The status snapshot beside {} is missing or damaged, so nothing is verified offline.",
                    options.bundle),
        remedy);
  }
  // An auditor or a monitor may be unable to write any of the post's files, which is no fault.
  const std::string segments = offline::SegmentFolder(file).path();
  if (snapshot->statuses.is_index() && ::access(segments.c_str(), W_OK) != 0 &&
      ::access((segments + "/..").c_str(), W_OK) == 0) {
    checkup.Urgent("snapshot", "segments_not_writable",
                   fmt::format("This user cannot write to {}, so a sync brings no revocations.", segments),
                   "Give that directory to the owner of its parent with chown.");
  }
  if (!refused.empty()) checkup.Later("snapshot", "snapshot_refused", refused + ".", remedy);
  const uint64_t now_ms = NowMs(), age_ms = now_ms - std::min(now_ms, snapshot->head.time_ms);
  if (snapshot->head.time_ms > now_ms && !checkup.Has("wrong_clock"))
    NoteClock(static_cast<int64_t>(now_ms - snapshot->head.time_ms), checkup);
  if (age_ms > options.max_age_s * 1000) {
    checkup.Urgent(
        "snapshot", "old_snapshot",
        fmt::format("The status snapshot is {} old, so nothing is verified offline.", AgeText(age_ms)),
        remedy);
  }
}

void CheckBesideNode(const ClientProfile& profile, api::Client& node, const api::NodeState& state,
                     Checkup& checkup) {
  // A node without warnings has a head of the last minute.
  const auto error_ms = static_cast<int64_t>(NowMs() - state.head_time_ms);
  if (state.warnings.empty() && state.head_size != 0)
    NoteClock(error_ms < 0 ? error_ms : std::max<int64_t>(error_ms - static_cast<int64_t>(kBehindMs), 0),
              checkup);
  CheckOwnEnd(profile, checkup);
  CheckNamedClients(profile, node, checkup);
}

absl::StatusOr<ledger::Trust> CheckClient(const ClientProfile& profile, const CheckupOptions& options,
                                          Checkup& checkup) {
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile, kTimeoutMs));
  // This also fetches a certificate that waits.
  const absl::StatusOr<LedgerClock> clock = ReadLedgerClock(*client, trust);
  if (clock.ok()) NoteClock(clock->error_ms, checkup);
  CheckOwnEnd(profile, checkup);
  CheckOwnIssuer(profile, trust.registry(), checkup);
  const std::vector<NodeHead> heads = AskAllNodes(profile, trust, kTimeoutMs);
  const bool any_answers = std::ranges::any_of(heads, [](const NodeHead& head) { return head.status.ok(); });
  if (any_answers) checkup.Covers("nodes");
  const bool node_has_spoken = profile.role == "operator" && CheckOwnNode(profile, trust.registry(), checkup);
  if (!any_answers) {
    CheckUnreached(profile, heads, checkup);
  } else {
    const bool has_leader = clock.ok() && client->Verify(0, {api::Freshness::Mode::kLinearizable, 0}).ok();
    if (!has_leader && !checkup.Has("no_quorum") && !checkup.Has("no_leader")) {
      checkup.Urgent(
          "nodes", "no_quorum",
          "The voters confirm nothing new: nobody can publish or revoke, and statuses grow old.",
          fmt::format("Bring back the nodes that are away: docs/operating/runbooks.md#no-leader. {}",
                      kIfMajorityIsLost));
    }
    CheckNodes(profile, heads, node_has_spoken, checkup);
    CheckLookups(profile, trust.registry(), heads, checkup);
    CheckFirstDecision(profile, trust, checkup);
  }
  CheckRefusedJournals(profile, trust, checkup);
  CheckBundleSize(trust, checkup);
  CheckVotes(trust.registry(), checkup);
  CheckupOptions post = options;
  if (const std::string own = offline::PostOf(options.profile_file).bundle;
      post.bundle.empty() && profile.role == "verifier" && files::FileExists(own))
    post.bundle = own;
  if (!post.bundle.empty()) {
    CheckSnapshot(post, checkup);
  } else if (profile.role == "verifier") {
    CheckWrites({"", options.profile_file}, checkup);
  }
  return trust;
}

}  // namespace symbolon
