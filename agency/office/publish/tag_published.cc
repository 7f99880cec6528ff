#include "office/publish/tag_published.h"

#include <algorithm>

#include "base/status_macros.h"
#include "client/send.h"
#include "ledger/entries/tag_transaction.h"
#include "office/publish/lookup_tags.h"

namespace symbolon::office {
namespace {

constexpr int kRetryForMs = 120'000;

// In the order of their positions. Those that were erased are empty.
using BatchRecords = std::vector<std::optional<HeldRecord>>;

absl::StatusOr<BatchRecords> ReadRecords(Vault& vault, const AttestedBatch& batch) {
  BatchRecords records;
  for (uint64_t id = batch.first; id < batch.first + batch.count; ++id) {
    absl::StatusOr<HeldRecord> held = vault.Record(id);
    if (!held.ok() && !absl::IsNotFound(held.status())) return held.status();
    records.push_back(held.ok() ? std::optional(*std::move(held)) : std::nullopt);
  }
  return records;
}

// Whether the ledger has tags of this key for the batch. One record tells it for all, unless it has so many newer namesakes that no node
// shows it by this tag. If nobody can be found by this key, nothing is missing.
absl::StatusOr<bool> HasTags(Registrar& registrar, const AttestedBatch& batch, const BatchRecords& records,
                             const OfficeLookupKey& key) {
  for (size_t i = 0; i < records.size(); ++i) {
    if (!records[i]) continue;
    std::vector<Bytes> inputs = identity::LookupInputs(*key.profile, records[i]->record);
    if (inputs.empty()) continue;
    const auto tag = LookupTagOf(key, inputs[0]);
    for (Bytes& input : inputs) sodium_memzero(input.data(), input.size());
    RETURN_IF_ERROR(tag.status());
    ASSIGN_OR_RETURN(const std::vector<api::TagMatch> matches,
                     registrar.client().FindTags(registrar.profile().agency, {{key.profile->id, *tag}},
                                                 {api::Freshness::Mode::kLinearizable, 0}));
    const uint64_t number = batch.first_attestation + i;
    if (std::ranges::find(matches, number, &api::TagMatch::attestation_number) != matches.end()) return true;
    if (matches.size() < api::kMaxTagMatches) return false;
  }
  return true;
}

absl::Status SendTags(Registrar& registrar, const AttestedBatch& batch, const ledger::TagLists& tags) {
  const ClientProfile& profile = registrar.profile();
  ASSIGN_OR_RETURN(const SigningKey key, LoadBatchKey(profile));
  api::Client& client = registrar.client();
  ledger::TagTransaction transaction;
  transaction.network = registrar.trust().network();
  transaction.issuer = profile.agency;
  transaction.key_id = profile.batch_key_id;
  transaction.first_attestation_number = batch.first_attestation;
  transaction.count = batch.count;
  transaction.tag_root = TagRoot(tags);
  ASSIGN_OR_RETURN(transaction.sequence, client.NextSequence(transaction.issuer, transaction.key_id));
  const Bytes signed_bytes = ledger::SignTagTransaction(transaction, key);
  RETURN_IF_ERROR(key.Failure());
  Writer body;
  tags.Write(body);
  return SendSigned(client, registrar.trust(), signed_bytes, kRetryForMs,
                    [&] { return client.SubmitTags(signed_bytes, body.bytes()); })
      .status();
}

}  // namespace

absl::StatusOr<TaggedRecords> TagPublished(Vault& vault, Registrar& registrar,
                                           const std::function<void(uint64_t, uint64_t)>& on_progress) {
  RETURN_IF_ERROR(FollowMembers(registrar.client(), registrar.trust()).status());
  ASSIGN_OR_RETURN(const uint64_t end, vault.NextId());
  TaggedRecords done;
  for (uint64_t last = 0;;) {
    ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, vault.NextBatch(last));
    if (!batch) return done;
    last = batch->first;
    on_progress(last, end);
    ASSIGN_OR_RETURN(const BatchRecords records, ReadRecords(vault, *batch));
    const auto any = std::ranges::find_if(records, [](const auto& held) { return held.has_value(); });
    if (any == records.end()) continue;
    ASSIGN_OR_RETURN(std::vector<OfficeLookupKey> keys,
                     LoadLookupKeys(registrar.profile(), registrar.trust(), (*any)->record.type->type));
    std::vector<OfficeLookupKey> missing;
    for (OfficeLookupKey& key : keys) {
      ASSIGN_OR_RETURN(const bool has, HasTags(registrar, *batch, records, key));
      if (!has) missing.push_back(std::move(key));
    }
    (missing.empty() ? done.before : done.records) += batch->count;
    if (missing.empty()) continue;
    std::vector<const identity::Record*> contents;
    for (const auto& held : records) contents.push_back(held ? &held->record : nullptr);
    ASSIGN_OR_RETURN(MadeTags made, MakeLookupTags(missing, contents));
    if (made.lists[0].empty()) return made.left_out;
    ASSIGN_OR_RETURN(const ledger::TagLists tags, ledger::TagLists::Make(std::move(made.lists)));
    RETURN_IF_ERROR(SendTags(registrar, *batch, tags));
    RETURN_IF_ERROR(vault.CountTransaction());
    RETURN_IF_ERROR(made.left_out);
    RETURN_IF_ERROR(registrar.LetOthersWork());
  }
}

}  // namespace symbolon::office
