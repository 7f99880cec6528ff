#include "office/tagging/old_number_tags.h"

#include <algorithm>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "identity/travel_documents.h"
#include "ledger/entries/batch.h"
#include "ledger/proofs/tag_proof.h"
#include "office/executor/lookup_tags.h"
#include "office/vault/maintenance/check_store.h"

namespace symbolon::office {
namespace {

struct AttestedDocument {
  uint64_t attestation = 0;
  identity::Record record;
};

absl::StatusOr<std::optional<AttestedDocument>> OldestCardOrVisa(Vault& vault, uint16_t type) {
  ASSIGN_OR_RETURN(const RecordId start, CheckStore(vault).LastBatchWithoutCards());
  RecordId after = start;
  std::optional<AttestedDocument> found;
  while (!found) {
    ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, vault.records().NextBatch(after));
    if (!batch) break;
    ASSIGN_OR_RETURN(const Bytes signed_batch, vault.records().SignedBatchAt(batch->first));
    ASSIGN_OR_RETURN(const ledger::SignedBatch sent, ledger::DecodeSignedBatch(signed_batch));
    ASSIGN_OR_RETURN(
        const auto records,
        vault.records().RecordsOf(batch->first, sent.header.record_type == type ? batch->count : 0));
    for (size_t i = 0; i < records.size() && !found; ++i) {
      if (records[i] && !identity::SeriesOf(records[i]->record).empty())
        found = {batch->first_attestation.value() + i, records[i]->record};
    }
    if (!found) after = batch->first;
  }
  // Without the note, as in a read-only vault, the next call only takes longer.
  if (after != start) CheckStore(vault).NoteBatchWithoutCards(after).IgnoreError();
  return found;
}

absl::StatusOr<bool> IsFoundWithoutKind(api::Client& node, const std::string& agency,
                                        const OfficeLookupKey& key, const AttestedDocument& document) {
  Bytes input = std::move(identity::LookupInputs(*key.profile, document.record).at(0));
  const WipeOnExit wipe(input);
  Digest trait_key;
  ASSIGN_OR_RETURN(const Digest tag, LookupTagOf(key, input, &trait_key));
  ASSIGN_OR_RETURN(const std::vector<api::TagMatch> matches,
                   node.FindTags(agency, {{key.profile->id, tag}}, {}));
  const auto own = std::ranges::find(matches, document.attestation, &api::TagMatch::attestation_number);
  if (own == matches.end()) return false;
  ASSIGN_OR_RETURN(const ledger::TagProof proof, ledger::DecodeTagProof(own->tag_proof));
  return std::ranges::count(proof.tags, lookup::TraitTag(trait_key, identity::kCardKind),
                            &ledger::LookupTag::tag) == 0;
}

}  // namespace

absl::StatusOr<bool> HasCardsThatAnswerAsPassports(Vault& vault, const ClientProfile& profile,
                                                   const ledger::Trust& trust) {
  const uint16_t type = identity::FindRecordType("travel_document")->type;
  ASSIGN_OR_RETURN(std::vector<OfficeLookupKey> keys, LoadLookupKeys(profile, trust, type));
  std::erase_if(keys, [](const OfficeLookupKey& key) { return key.profile->name != "document"; });
  if (keys.empty()) return false;
  ASSIGN_OR_RETURN(const std::optional<AttestedDocument> oldest, OldestCardOrVisa(vault, type));
  if (!oldest) return false;
  ASSIGN_OR_RETURN(const auto node, Connect(profile));
  for (const OfficeLookupKey& key : keys) {
    ASSIGN_OR_RETURN(const bool is_found, IsFoundWithoutKind(*node, profile.agency, key, *oldest));
    if (is_found) return true;
  }
  return false;
}

}  // namespace symbolon::office
