#include "ledger/auditor.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/index.h"

namespace symbolon::ledger {
namespace {

std::string IssuerOf(const DecodedEntry& entry) {
  const std::optional<SignedPart> part = SignedPartOf(entry.payload);
  return part.has_value() ? part->issuer : "";
}

std::string Name(Verdict verdict) {
  return std::string(VerdictName(verdict));
}

std::span<const StatusChange> StatusChangesIn(const DecodedEntry& entry) {
  if (entry.payload.status() == nullptr) return {};
  return entry.payload.status()->transaction.changes;
}

// What differs, for a person; empty when the heads are the same.
std::string Difference(const Head& own, const Head& stated) {
  if (own.ledger_root != stated.ledger_root) {
    return fmt::format("the ledger root is {}, not {}", ToHex(own.ledger_root), ToHex(stated.ledger_root));
  }
  if (own.status_root != stated.status_root || own.status_count != stated.status_count) {
    return "the status register is another";
  }
  return own == stated ? "" : "the members are others";
}

}  // namespace

std::string_view AuditCheckName(AuditCheck check) {
  switch (check) {
    case AuditCheck::kLeaf:
      return "leaf";
    case AuditCheck::kVerdict:
      return "verdict";
    case AuditCheck::kBody:
      return "body";
    case AuditCheck::kLeader:
      return "leader";
    case AuditCheck::kHead:
      return "head";
    case AuditCheck::kTooShort:
      return "too_short";
    case AuditCheck::kTooLong:
      return "too_long";
  }
  return "unknown";
}

Auditor::Auditor(State state, std::vector<Waypoint> waypoints, const AttestationSource* batches)
    : state_(std::move(state)), batches_(batches), waypoints_(std::move(waypoints)) {
  std::stable_sort(waypoints_.begin(), waypoints_.end(),
                   [](const Waypoint& a, const Waypoint& b) { return a.head.size < b.head.size; });
  if (!waypoints_.empty()) end_ = waypoints_.back().head.size;
}

absl::StatusOr<Auditor> Auditor::Start(const Genesis& genesis, std::vector<Waypoint> waypoints,
                                       const AttestationSource* batches) {
  ASSIGN_OR_RETURN(State state, State::AtGenesis(genesis));
  Auditor auditor(std::move(state), std::move(waypoints), batches);
  auditor.CheckWaypoints();
  return auditor;
}

bool Auditor::Find(uint64_t entry_index, std::string agency, AuditCheck check, Verdict verdict,
                   std::string detail) {
  report_.finding = AuditFinding{entry_index, std::move(agency), check, verdict, std::move(detail), {}};
  return false;
}

bool Auditor::CheckWaypoints() {
  for (; next_waypoint_ < waypoints_.size() &&
         waypoints_[next_waypoint_].head.size <= TreeSizeAfter(state_.applied_index());
       ++next_waypoint_) {
    const Waypoint& waypoint = waypoints_[next_waypoint_];
    if (const std::string difference = Difference(state_.MakeHead(), waypoint.head); !difference.empty()) {
      return Find(LastEntryOf(waypoint.head.size), "", AuditCheck::kHead, Verdict::kAccepted,
                  fmt::format("{} does not agree with entries 1 to {}: {}", waypoint.name, waypoint.head.size,
                              difference));
    }
  }
  return true;
}

bool Auditor::Add(const DecodedEntry& entry, const EntryClaim& claim, SignatureMemo* memo) {
  if (report_.finding.has_value()) return false;
  const uint64_t index = state_.applied_index() + 1;
  if (end_.has_value() && TreeSizeAfter(index) > *end_) {
    return Find(index, IssuerOf(entry), AuditCheck::kTooLong, Verdict::kAccepted,
                fmt::format("the last head covers only {} entries", *end_));
  }
  if (claim.leaf_hash.has_value() && *claim.leaf_hash != entry.leaf_hash) {
    return Find(index, IssuerOf(entry), AuditCheck::kLeaf, Verdict::kAccepted,
                fmt::format("the entry hashes to {}, but {} is in the tree", ToHex(entry.leaf_hash),
                            ToHex(*claim.leaf_hash)));
  }
  if (entry.body_fault() != Verdict::kAccepted) {
    return Find(index, IssuerOf(entry), AuditCheck::kBody, entry.body_fault(),
                std::string(VerdictSentence(entry.body_fault())));
  }
  const uint64_t were_suspended =
      std::ranges::count_if(StatusChangesIn(entry), [&](const StatusChange& change) {
        return state_.StatusOf(change.attestation_number) == Status::kSuspended;
      });
  const absl::StatusOr<Outcome> outcome =
      state_.Apply(entry, batches_ != nullptr ? *batches_ : issuers_, memo);
  if (!outcome.ok()) {
    return Find(index, IssuerOf(entry), AuditCheck::kVerdict, Verdict::kAccepted,
                std::string(outcome.status().message()));
  }
  Count(entry, *outcome, were_suspended);
  return Compare(entry, *outcome, claim) && CheckWaypoints();
}

void Auditor::Count(const DecodedEntry& entry, const Outcome& outcome, uint64_t were_suspended) {
  if (outcome.attested.has_value() && batches_ == nullptr)
    issuers_.Append(outcome.attested->count, outcome.attested->issuer);
  state_.SourceKnows(state_.attestation_count());
  if (report_.entries == 0) report_.first_time_ms = state_.place().time_ms;
  ++report_.entries;
  report_.attestations = state_.attestation_count();
  verdict_ = outcome.verdict;
  if (outcome.verdict != Verdict::kAccepted) {
    ++report_.rejected[outcome.verdict];
    return;
  }
  ++report_.accepted;
  const std::span<const StatusChange> changes = StatusChangesIn(entry);
  if (!outcome.attested.has_value() && changes.empty()) return;
  const auto now = [&](Status status) { return std::ranges::count(changes, status, &StatusChange::status); };
  const std::string issuer = IssuerOf(entry);
  if (outcome.attested.has_value()) report_.by_issuer[issuer] += outcome.attested->count;
  report_.revoked_by_issuer[issuer] += now(Status::kRevoked);
  report_.suspended_by_issuer[issuer] += now(Status::kSuspended) - were_suspended;
}

bool Auditor::Compare(const DecodedEntry& entry, const Outcome& outcome, const EntryClaim& claim) {
  // An issuer's bad transaction, correctly rejected, is part of a sound ledger. What only a leader can have caused is
  // not.
  const Verdict verdict = outcome.verdict;
  if (IsLeadersFault(verdict)) {
    return Find(outcome.index, IssuerOf(entry), AuditCheck::kLeader, verdict,
                std::string(VerdictSentence(verdict)));
  }
  if (claim.verdict.has_value() && *claim.verdict != verdict) {
    return Find(outcome.index, IssuerOf(entry), AuditCheck::kVerdict, verdict,
                fmt::format("the rules give {}, but {} was claimed", Name(verdict), Name(*claim.verdict)));
  }
  return true;
}

// From the state, so that an audit which was saved without these counts has them, too.
void Auditor::CountStatuses() {
  for (const auto& [issuer, issued] : report_.by_issuer) {
    report_.revoked_by_issuer[issuer] = report_.suspended_by_issuer[issuer] = 0;
  }
  for (uint64_t number = 0; number < issuers_.count(); ++number) {
    const std::optional<Status> status = state_.StatusOf(number);
    if (status != Status::kRevoked && status != Status::kSuspended) continue;
    auto& counts = status == Status::kRevoked ? report_.revoked_by_issuer : report_.suspended_by_issuer;
    ++counts[(*issuers_.BatchOf(number))->issuer];
  }
}

AuditReport Auditor::Finish() {
  const Head head = state_.MakeHead();
  report_.root = head.ledger_root;
  report_.status_root = head.status_root;
  report_.last_time_ms = state_.place().time_ms;
  report_.registry = state_.registry_pointer();
  report_.registry_version = state_.membership().version;
  if (!report_.finding.has_value() && next_waypoint_ < waypoints_.size()) {
    const Waypoint& missing = waypoints_[next_waypoint_];
    Find(state_.applied_index(), "", AuditCheck::kTooShort, Verdict::kAccepted,
         fmt::format("{} covers {} entries, but the ledger ends after {}", missing.name, missing.head.size,
                     state_.applied_index()));
  }
  return report_;
}

}  // namespace symbolon::ledger
