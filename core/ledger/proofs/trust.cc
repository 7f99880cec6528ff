#include "ledger/proofs/trust.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "ledger/entries/entry_header.h"

namespace symbolon::ledger {
namespace {

constexpr char kPart[] = "signed head";

Refusal No(Verdict reason) {
  return {reason, kPart};
}

// Decisions that change this are rare, so that few registries are kept.
bool SameRights(const Registry& a, const Registry& b) {
  return a.issue_time_granularity_s == b.issue_time_granularity_s &&
         std::ranges::all_of(a.agencies, [&](const Agency& agency) {
           const Agency* const other = b.FindAgency(agency.id);
           return other->standing == agency.standing && other->record_types == agency.record_types;
         });
}

// The quotas are most of a large registry, and say nothing about rights.
std::shared_ptr<const Registry> WithoutLookupRules(Registry registry) {
  for (Agency& agency : registry.agencies) agency.lookup = {};
  return std::make_shared<const Registry>(std::move(registry));
}

bool HasNewAuthority(const Registry& before, const Registry& after) {
  return std::ranges::any_of(after.agencies, [&](const Agency& agency) {
    const Agency* const known = before.FindAgency(agency.id);
    return known == nullptr || known->ca_certificate != agency.ca_certificate;
  });
}

}  // namespace

absl::StatusOr<Trust> Trust::FromGenesis(ByteView genesis_bytes) {
  Trust trust;
  ASSIGN_OR_RETURN(trust.genesis_, DecodeGenesis(genesis_bytes));
  trust.membership_ = MembershipAtGenesis(trust.genesis_, genesis_bytes);
  trust.NoteMembership(trust.genesis_.created_ms);
  return trust;
}

absl::Status Trust::Follow(ByteView entry_header) {
  const std::shared_ptr<const Registry> before = membership_.registry;
  ASSIGN_OR_RETURN(membership_, ledger::Follow(membership_, entry_header));
  if (!SameRights(*before, registry()))
    rights_.push_back({membership_.decided_at, WithoutLookupRules(*before)});
  if (HasNewAuthority(*before, registry())) authority_changes_.emplace_back(entry_header);
  followed_.Append(entry_header);
  NoteMembership(DecodeEntryHeader(entry_header)->time_ms);
  return absl::OkStatus();
}

absl::Status Trust::FollowNew(ByteView entry_header) {
  const auto header = DecodeEntryHeader(entry_header);
  const bool known =
      header.ok() && !membership_.history.empty() && header->index <= membership_.history.back();
  return known ? absl::OkStatus() : Follow(entry_header);
}

absl::Status Trust::FollowFile(ByteView membership) {
  Reader in(membership, "membership");
  while (in.remaining() > 0) {
    const ByteView header = in.Vec16("header", 1);
    RETURN_IF_ERROR(in.status());
    RETURN_IF_ERROR(FollowNew(header));
  }
  return absl::OkStatus();
}

const Registry& Trust::RightsAt(uint64_t entry_index) const {
  const auto next = std::ranges::find_if(
      rights_, [&](const EarlierRights& earlier) { return entry_index <= earlier.changed_at; });
  return next == rights_.end() ? registry() : *next->registry;
}

void Trust::NoteMembership(uint64_t time_ms) {
  const uint64_t index = membership_.history.empty() ? 0 : membership_.history.back();
  if (registries_.empty() || registries_.back().index != index) {
    registries_.push_back({index, membership_.registry_digest});
  }
  if (!voters_.empty() && voters_.back()->index == membership_.voters_index) return;
  auto voters = std::make_shared<Voters>();
  voters->index = membership_.voters_index;
  voters->time_ms = time_ms;
  voters->digest = membership_.voters_digest;
  for (const Member& member : membership_.in_force.members) {
    if (member.kind != NodeKind::kVoter) continue;
    const PublicKey& log_key = registry().FindNode(member.number)->node->log_key;
    voters->voters.push_back({member.number, member.name, member.agency, log_key});
  }
  voters_.push_back(std::move(voters));
}

std::vector<std::string> Trust::VotersNow() const {
  std::vector<std::string> names;
  for (const Voter& voter : voters_.back()->voters) names.push_back(voter.name);
  return names;
}

Checked<const Trust::Voters*> Trust::VotersOf(const Head& head) const {
  const auto found = std::find_if(voters_.begin(), voters_.end(),
                                  [&](const auto& voters) { return voters->index == head.voters_index; });
  if (found == voters_.end()) return No(Verdict::kVotersUnknown);
  // Others voted at this size.
  const auto next = std::next(found);
  if (next != voters_.end() && (*next)->index <= head.size) return No(Verdict::kVotersOutdated);
  return found->get();
}

Refusal Trust::WhyNoSigner(const Voters& voters, uint64_t node) const {
  const bool voted = std::any_of(voters_.begin(), voters_.end(), [&](const auto& earlier) {
    return earlier->index < voters.index &&
           std::any_of(earlier->voters.begin(), earlier->voters.end(),
                       [&](const Voter& voter) { return voter.number == node; });
  });
  return No(voted ? Verdict::kSignerNoLongerVoter : Verdict::kSignerNoVoter);
}

uint64_t Trust::ReplacedAt(const Voters& voters) const {
  const auto next = std::find_if(voters_.begin(), voters_.end(),
                                 [&](const auto& others) { return others->index > voters.index; });
  return next == voters_.end() ? std::numeric_limits<uint64_t>::max() : (*next)->time_ms;
}

std::optional<bool> Trust::HasNewerRegistry(const Head& head) const {
  const auto after = std::find_if(registries_.begin(), registries_.end(),
                                  [&](const KnownRegistry& known) { return known.index > head.size; });
  const KnownRegistry& known = *std::prev(after);
  if (known.digest == head.registry_digest) return false;
  // A newer one can only come from an entry that this trust has not followed.
  if (after != registries_.end() || known.index == head.size) return std::nullopt;
  return true;
}

Checked<HeadFacts> Trust::CheckSignatures(const Voters& voters, ByteView bytes,
                                          const std::vector<HeadSignature>& signatures,
                                          const HeadPolicy& policy) const {
  HeadFacts facts;
  std::vector<uint64_t> times;
  uint64_t last = 0;
  for (const HeadSignature& signature : signatures) {
    if (signature.node == last) return No(Verdict::kSignerRepeated);
    if (signature.node < last) return No(Verdict::kSignaturesUnsorted);
    last = signature.node;
    const auto voter = std::find_if(voters.voters.begin(), voters.voters.end(),
                                    [&](const Voter& v) { return v.number == signature.node; });
    if (voter == voters.voters.end()) return WhyNoSigner(voters, signature.node);
    if (!VerifyHeadSignature(bytes, signature, voter->log_key)) return No(Verdict::kBadHeadSignature);
    times.push_back(signature.time_ms);
    facts.signers.push_back({voter->name, voter->agency, signature.time_ms});
  }
  const size_t needed = std::max(voters.voters.size() / 2 + 1, policy.signatures);
  if (times.size() < needed) return No(Verdict::kTooFewSignatures);
  std::sort(times.begin(), times.end(), std::greater<>());
  facts.time_ms = times[needed - 1];
  if (policy.now_ms && facts.time_ms > *policy.now_ms + kClocksDifferMs) return No(Verdict::kHeadFromFuture);
  return facts;
}

Checked<HeadFacts> Trust::VerifySignatures(uint64_t voters_index, ByteView bytes,
                                           const std::vector<HeadSignature>& signatures,
                                           const HeadPolicy& policy) const {
  const auto voters = std::find_if(voters_.begin(), voters_.end(),
                                   [&](const auto& known) { return known->index == voters_index; });
  if (voters == voters_.end()) return No(Verdict::kVotersUnknown);
  TAKE_OR_REFUSE(HeadFacts facts, CheckSignatures(**voters, bytes, signatures, policy));
  facts.time_ms = std::min(facts.time_ms, ReplacedAt(**voters));
  return facts;
}

Checked<HeadFacts> Trust::VerifyHead(SignedHead signed_head, const HeadPolicy& policy) const {
  Head& head = signed_head.head;
  TAKE_OR_REFUSE(const Voters* voters, VotersOf(head));
  head.voters_digest = voters->digest;
  TAKE_OR_REFUSE(HeadFacts facts,
                 CheckSignatures(*voters, EncodeHead(network(), head), signed_head.signatures, policy));
  facts.size = head.size;

  const std::optional<bool> newer = HasNewerRegistry(head);
  if (!newer.has_value()) return No(Verdict::kRegistryDiffers);
  facts.newer_registry = *newer;
  // Honest voters sign no smaller size after a larger one.
  if (date_ && head.size < date_->head.head.size) {
    const auto& signatures = date_->head.signatures;
    const bool later = std::all_of(signatures.begin(), signatures.end(), [&](const HeadSignature& signature) {
      return signature.time_ms < facts.time_ms;
    });
    if (later) return No(Verdict::kVotersOutdated);
  }
  // Whoever has stolen the keys of former voters can date an old state as they like, but not after their time.
  facts.time_ms = std::min(facts.time_ms, ReplacedAt(*voters));
  return facts;
}

Checked<HeadFacts> Trust::SetDate(const SignedHead& head) {
  TAKE_OR_REFUSE(HeadFacts facts, VerifyHead(head));
  const bool newer =
      !date_ || std::pair(date_->head.head.size, date_->time_ms) < std::pair(facts.size, facts.time_ms);
  if (!newer) return facts;
  date_ = {head, facts.time_ms};
  // The signatures were checked with this digest, whatever the head's bytes said.
  date_->head.head.voters_digest = (*VotersOf(head.head))->digest;
  return facts;
}

}  // namespace symbolon::ledger
