#include "client/nodes/status_change.h"

#include <algorithm>

#include "base/status_macros.h"
#include "client/nodes/send.h"
#include "client/profile/ownership.h"

namespace symbolon {

const char* StatusName(api::AttestationStatus status) {
  constexpr const char* kNames[] = {"valid", "revoked", "suspended", "void", "unknown"};
  return kNames[static_cast<size_t>(status)];
}

absl::StatusOr<api::Submitted> SubmitStatusChange(const ClientProfile& profile, api::Client& client,
                                                  ledger::Trust& trust,
                                                  std::vector<ledger::StatusChange> changes, int retry_for_ms,
                                                  const std::function<absl::Status()>& may_sign) {
  if (changes.empty() || changes.size() > ledger::kMaxStatusChanges) {
    return absl::InvalidArgumentError("one status transaction changes from 1 to 1024 attestations");
  }
  ASSIGN_OR_RETURN(const SigningKey key, LoadBatchKey(profile));
  RETURN_IF_ERROR(FollowMembers(client, trust).status());
  std::vector<uint64_t> numbers;
  numbers.reserve(changes.size());
  for (const ledger::StatusChange& change : changes) numbers.push_back(change.attestation_number);
  RETURN_IF_ERROR(CheckOwnAttestations(profile, client, trust.registry(), std::move(numbers)));
  std::sort(changes.begin(), changes.end(),
            [](const auto& a, const auto& b) { return a.attestation_number < b.attestation_number; });
  ledger::StatusTransaction transaction;
  transaction.network = trust.network();
  transaction.issuer = profile.agency;
  transaction.key_id = profile.batch_key_id;
  transaction.changes = std::move(changes);
  ASSIGN_OR_RETURN(transaction.sequence, client.NextSequence(transaction.issuer, transaction.key_id));
  RETURN_IF_ERROR(may_sign());
  const Bytes signed_bytes = ledger::SignStatusTransaction(transaction, key);
  RETURN_IF_ERROR(key.Failure());
  return SendSigned(client, trust, signed_bytes, retry_for_ms,
                    [&] { return client.SubmitStatus(signed_bytes); });
}

}  // namespace symbolon
