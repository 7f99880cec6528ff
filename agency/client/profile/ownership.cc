#include "client/profile/ownership.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "ledger/proofs/attestation_proof.h"

namespace symbolon {
namespace {

constexpr size_t kFewKeysLeft = 32;

// The node may not have applied the batch yet.
absl::StatusOr<api::Verified> FindAttestation(api::Client& client, uint64_t number) {
  ASSIGN_OR_RETURN(api::Verified answer, client.Verify(number, {}));
  if (answer.status != api::AttestationStatus::kUnknown) return answer;
  return client.Verify(number, {api::Freshness::Mode::kLinearizable, 0});
}

struct AttestingBatch {
  ledger::BatchHeader batch;
  uint64_t end = 0;  // the first number behind it
};

absl::StatusOr<AttestingBatch> BatchInProof(ByteView bytes) {
  ASSIGN_OR_RETURN(const ledger::AttestationProof proof, ledger::DecodeAttestationProof(bytes));
  ASSIGN_OR_RETURN(const ledger::EntryHeader entry, ledger::DecodeEntryHeader(proof.entry_header));
  ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(entry.payload));
  return AttestingBatch{batch.header, entry.first_attestation_number + entry.attestation_count};
}

}  // namespace

bool HasOffices(const ledger::Agency& agency) {
  return std::ranges::any_of(agency.batch_keys,
                             [](const ledger::BatchKey& key) { return ledger::OfficeOfKey(key.id) != 0; });
}

std::vector<ledger::BatchKey> KeysOfOffice(const ledger::Agency& agency, uint32_t office) {
  std::vector<ledger::BatchKey> keys = agency.batch_keys;
  std::erase_if(keys, [&](const ledger::BatchKey& key) { return ledger::OfficeOfKey(key.id) != office; });
  return keys;
}

void SetKeysOfOffice(uint32_t office, const std::vector<ledger::BatchKey>& keys, ledger::Agency& terms) {
  std::erase_if(terms.batch_keys,
                [&](const ledger::BatchKey& key) { return ledger::OfficeOfKey(key.id) == office; });
  terms.batch_keys.insert(terms.batch_keys.end(), keys.begin(), keys.end());
  std::ranges::sort(terms.batch_keys, {}, &ledger::BatchKey::id);
}

absl::Status CheckOwnAttestations(const ClientProfile& profile, api::Client& client,
                                  const ledger::Registry& registry, std::vector<uint64_t> numbers) {
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  if (agency == nullptr || !HasOffices(*agency)) return absl::OkStatus();
  std::ranges::sort(numbers);
  uint64_t checked_until = 0;  // one answer tells it for the whole batch
  for (const uint64_t number : numbers) {
    if (number < checked_until) continue;
    ASSIGN_OR_RETURN(const api::Verified answer, FindAttestation(client, number));
    if (answer.status == api::AttestationStatus::kVoid) continue;
    // Another office may get this number before our transaction arrives.
    if (answer.status == api::AttestationStatus::kUnknown) {
      return absl::FailedPreconditionError(fmt::format("there is no attestation {}", number));
    }
    ASSIGN_OR_RETURN(const AttestingBatch found, BatchInProof(answer.proof));
    const uint32_t office = ledger::OfficeOfKey(found.batch.key_id);
    if (found.batch.issuer == profile.agency && office != OfficeOf(profile) &&
        std::ranges::count(profile.merged_offices, office) == 0) {
      return absl::FailedPreconditionError(fmt::format(
          "attestation {} belongs to another office: office {} has published it, and this profile is that of "
          "office {}",
          number, office, OfficeOf(profile)));
    }
    checked_until = found.end;
  }
  return absl::OkStatus();
}

absl::Status CheckPublishedBy(api::Client& client, uint64_t number, const std::string& agency,
                              uint32_t office) {
  ASSIGN_OR_RETURN(const api::Verified answer, FindAttestation(client, number));
  const absl::StatusOr<AttestingBatch> found = BatchInProof(answer.proof);
  if (!found.ok()) return absl::FailedPreconditionError("this network does not have its records");
  const uint32_t publisher = ledger::OfficeOfKey(found->batch.key_id);
  if (found->batch.issuer == agency && publisher == office) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("office {} of {} has published its records", publisher, found->batch.issuer));
}

absl::StatusOr<std::string> CheckRoomForKeys(const ledger::Agency& agency, size_t more) {
  const size_t used = agency.batch_keys.size();
  if (used + more > kMaxBatchKeys) {
    return absl::FailedPreconditionError(fmt::format(
        "an agency can have at most {} batch keys, ended ones included. {} has used {}, and this needs {} "
        "more. Further offices need a second agency (docs/guides/offices.md#limits)",
        kMaxBatchKeys, agency.id, used, more));
  }
  const size_t left = kMaxBatchKeys - used - more;
  if (left >= kFewKeysLeft) return "";
  return fmt::format(
      "only {} of the {} batch keys of {} are left. Each new office, renewed key and take-over uses one up "
      "for "
      "ever: keep some for keys that are lost or stolen",
      left, kMaxBatchKeys, agency.id);
}

}  // namespace symbolon
