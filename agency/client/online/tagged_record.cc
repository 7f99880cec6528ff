#include "client/online/tagged_record.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "client/online/trait_tags.h"
#include "client/profile/profile.h"
#include "client/verdict/node_proofs.h"
#include "identity/travel_documents.h"
#include "ledger/proofs/tag_proof.h"
#include "lookup/voprf.h"

namespace symbolon {

namespace {

using identity::PresentationFacts;
using identity::PresentationResult;

}  // namespace

absl::StatusOr<std::optional<PresentationResult>> ReadTagMatch(
    const api::TagMatch& match, const ledger::LookupTag& tag, const std::string& issuer, uint16_t record_type,
    const ledger::Trust& trust, identity::VerifyOptions limits, const Digest& trait_key) {
  const uint64_t number = match.attestation_number;
  const auto tag_proof = ledger::DecodeTagProof(match.tag_proof);
  if (!tag_proof.ok()) return NotProved(number, "the proof cannot be read");
  auto proved = ProveAttestation(number, match.attestation, trust, limits);
  RETURN_IF_ERROR(proved.status());
  const auto tagged = ledger::VerifyTag(*tag_proof, tag, *proved, trust);
  if (!tagged.ok()) return NotProved(number, tagged.message());
  if (proved->batch.issuer != issuer || proved->batch.record_type != record_type) return std::nullopt;
  limits.now_ms = NowMs();
  PresentationResult result = JudgeAttestation(match.attestation, *std::move(proved), trust, limits);
  if (!result.facts || result.facts->record_type->name != "travel_document") return result;
  result.facts->trait = TraitInTags(trait_key, tag_proof->tags);
  return result;
}

absl::StatusOr<TagFinder::Found> TagFinder::Find(const TagSearch& search, const LookupTags& asked,
                                                 ledger::Trust trust) const {
  const std::vector<ledger::LookupTag>& tags = asked.tags;
  constexpr int kBusyNodeMs = 10'000;
  const api::Freshness mode{search.linearizable ? api::Freshness::Mode::kLinearizable
                                                : api::Freshness::Mode::kAny};
  api::AsOf as_of;
  auto matches = client.FindTags(search.issuer, tags, mode, &as_of);
  for (Patience patience(kBusyNodeMs); absl::IsResourceExhausted(matches.status()) && patience.Wait();)
    matches = client.FindTags(search.issuer, tags, mode, &as_of);
  RETURN_IF_ERROR(matches.status());
  Found found{std::vector<std::vector<PresentationResult>>(tags.size()), {}};
  identity::VerifyOptions limits = search.limits;
  limits.now_ms = NowMs();
  bool has_followed = false;
  for (const api::TagMatch& match : *matches) {
    if (match.tag >= tags.size())
      return absl::DataLossError("the node's answer names a tag that was not asked for");
    const auto read = [&] {
      return ReadTagMatch(match, tags[match.tag], search.issuer, search.record_type, trust, search.limits,
                          asked.trait_keys.at(match.tag));
    };
    auto record = read();
    const bool needs_members =
        !record.ok() || (*record && (*record)->facts && (*record)->facts->head.newer_registry);
    if (needs_members && !std::exchange(has_followed, true)) {
      RETURN_IF_ERROR(FollowMembers(client, trust).status());
      record = read();
    }
    RETURN_IF_ERROR(record.status());
    // A linearizable answer is current, whatever this machine's clock says.
    if (*record && search.linearizable && MayChange(**record)) JudgeAge({}, limits, **record);
    if (*record) found.records[match.tag].push_back(**std::move(record));
  }
  if (!search.linearizable)
    found.stall = freshness.ApplyToMatches(found.records, name, as_of.applied_index, trust, search.limits);
  return found;
}

absl::StatusOr<TagFinder::Found> TagFinder::FindWithVisas(const TagSearch& search, const LookupTags& asked,
                                                          ledger::Trust trust) const {
  ASSIGN_OR_RETURN(Found found, Find(search, asked, trust));
  LookupTags of_visas = asked;
  for (size_t i = 0; i < asked.tags.size(); ++i)
    of_visas.tags[i].tag = lookup::TraitTag(asked.trait_keys.at(i), identity::kVisaKind);
  ASSIGN_OR_RETURN(const Found visas, Find(search, of_visas, std::move(trust)));
  for (size_t i = 0; i < asked.tags.size(); ++i)
    std::ranges::copy(visas.records[i], std::back_inserter(found.records[i]));
  found.stall.Update(visas.stall);
  return found;
}

std::string FinderOf(const api::Client& client, const std::string& first_node, const ClientProfile& profile,
                     const ledger::Registry& registry) {
  // The client may return to its first node at any time, so that must not be another agency's.
  if (!CheckFinder(first_node, profile.agency, registry).ok()) return first_node;
  const std::string asked = client.NodeName();
  return DoubtedAgency(profile, registry, asked).empty() ? asked : first_node;
}

std::string_view LikeliestKind(const std::vector<PresentationResult>& matches) {
  const auto of_kind = [&](std::string_view kind) {
    std::vector<PresentationResult> kept = matches;
    KeepMatchesOfKind(kind, kept);
    return kept;
  };
  const std::vector<PresentationResult> passports = of_kind(identity::kPassportKind);
  const bool are_replaced = std::ranges::count(passports, PaperReason::kReplaced,
                                               &PresentationResult::reason) == std::ssize(passports);
  if (are_replaced && !of_kind(identity::kCardKind).empty()) return identity::kCardKind;
  return passports.empty() && !matches.empty() ? identity::kVisaKind : identity::kPassportKind;
}

void KeepMatchesOfKind(std::string_view kind, std::vector<PresentationResult>& matches) {
  std::vector<PresentationFacts> stated;
  for (const PresentationResult& one : matches) {
    if (one.facts && !one.facts->trait.empty()) stated.push_back(*one.facts);
  }
  std::erase_if(matches, [&](const PresentationResult& one) {
    if (!one.facts) return false;
    if (!one.facts->trait.empty()) return one.facts->trait != kind;
    return std::ranges::any_of(stated, [&](const PresentationFacts& known) {
      // The old key and the new one have both found it.
      if (known.attestation_number == one.facts->attestation_number) return true;
      if (known.attestation_number < one.facts->attestation_number) return false;
      // An older visa must not vouch for a stolen passport, and a card's replaced version is no revoked passport.
      return known.trait == kind ? one.facts->status == ledger::Status::kValid
                                 : one.reason == PaperReason::kReplaced;
    });
  });
}

bool EndsInReplacement(const std::vector<PresentationResult>& matches) {
  const auto is_revoked = [](const auto& one) {
    return one.facts && one.facts->status == ledger::Status::kRevoked;
  };
  if (matches.empty() || !std::ranges::all_of(matches, is_revoked)) return false;
  const auto number = [](const PresentationResult& one) { return one.facts->attestation_number; };
  return std::ranges::max_element(matches, {}, number)->reason == PaperReason::kReplaced;
}

// An office that has a valid record itself has taken its own revocation back. A successor says that it was a duplicate.
const PresentationResult* FindDispute(const std::vector<PresentationResult>& matches) {
  for (const PresentationResult& other : matches) {
    if (other.reason != PaperReason::kRevoked && other.reason != PaperReason::kSuspended) continue;
    const auto takes_it_back = [&](const PresentationResult& own) {
      return own.facts && own.facts->issuer == other.facts->issuer &&
             own.facts->office == other.facts->office &&
             (own.facts->status == ledger::Status::kValid ||
              own.facts->attestation_number > other.facts->attestation_number);
    };
    if (std::ranges::none_of(matches, takes_it_back)) return &other;
  }
  return nullptr;
}

absl::Status CheckFinder(const std::string& node, const std::string& agency,
                         const ledger::Registry& registry) {
  const auto finder = registry.FindNodeByName(node);  // none: the own agency's mirror
  if (!finder || finder->agency->id == agency) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("this client asks {}, so {} could learn for whom you ask. Your agency needs a node or "
                  "a mirror of its own (docs/operating/nodes.md)",
                  node, finder->agency->id));
}

}  // namespace symbolon
