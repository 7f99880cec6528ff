#pragma once
// What a node shows for a look-up tag.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "api/client.h"
#include "client/nodes/blind_question.h"
#include "client/online/freshness.h"
#include "identity/verify_presentation.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

// The record that the match proves, with its status and without attributes. Nothing if it is one of another issuer or type:
// anybody can put somebody else's tag on records of their own. DataLoss when the match proves nothing.
absl::StatusOr<std::optional<identity::PresentationResult>> ReadTagMatch(
    const api::TagMatch& match, const ledger::LookupTag& tag, const std::string& issuer, uint16_t record_type,
    const ledger::Trust& trust, identity::VerifyOptions limits = {}, const Digest& trait_key = {});

struct TagSearch {
  std::string issuer;
  uint16_t record_type = 0;
  bool linearizable = false;
  identity::VerifyOptions limits = {};
};
// Finds records by their tags at a node of the own agency, and holds their statuses to the rule of freshness. Thread-safe.
struct TagFinder {
  struct Found {
    std::vector<std::vector<identity::PresentationResult>> records;  // for each tag
    absl::Status stall;                                              // why newer records may be missing
  };
  // Takes at most api::kMaxLookups tags.
  absl::StatusOr<Found> Find(const TagSearch& search, const LookupTags& asked, ledger::Trust trust) const;
  // Works like Find for the numbers of travel documents, and also finds visas. That costs no further query.
  absl::StatusOr<Found> FindWithVisas(const TagSearch& search, const LookupTags& asked,
                                      ledger::Trust trust) const;

  api::Client& client;
  std::string name;  // of that node
  FreshnessRule& freshness;
};

// Returns the node at which `client` finds tags: the one that it asks now if that is of its own agency, and otherwise its first.
std::string FinderOf(const api::Client& client, const std::string& first_node, const ClientProfile& profile,
                     const ledger::Registry& registry);

// Removes the matches of a number that are known to be of another kind of document. Releases before 0.5.0 did not
// state the kind, so most of their records stay.
void KeepMatchesOfKind(std::string_view kind, std::vector<identity::PresentationResult>& matches);

// Returns the kind that a bare number stands for: a passport if one may be among its matches, otherwise a card, and
// otherwise a visa.
std::string_view LikeliestKind(const std::vector<identity::PresentationResult>& matches);

// Says whether all matches are revoked, and the newest names a successor. That one may lack its tags.
bool EndsInReplacement(const std::vector<identity::PresentationResult>& matches);

// Returns the match by which an office disputes another office's valid passport, or null.
const identity::PresentationResult* FindDispute(const std::vector<identity::PresentationResult>& matches);

// FailedPrecondition unless the node with this name may look for the tags of this agency's questions. Issuers know whose they
// are, and another agency could tell them.
absl::Status CheckFinder(const std::string& node, const std::string& agency,
                         const ledger::Registry& registry);

}  // namespace symbolon
