#pragma once
// Remembers for a week which calls with an idempotency key have had their acts stored. A call that fails afterwards has
// no stored reply (reply_store.h), and its retry must not act again.

#include <absl/status/statusor.h>

#include <optional>
#include <span>

#include "office/model/keyed_call.h"
#include "office/vault/base/vault_base.h"

namespace symbolon::office {

class KeyedActs {
 public:
  explicit KeyedActs(VaultBase& vault);

  // Describes the act on the record at this place of the call's request.
  KeyedAct Of(const KeyedCall& call, size_t place, RecordId record = kNoRecord) const;
  // Returns that act if it is stored. Fails with `key_reused` if the key was that of another request, and with
  // `approval_needed` or `no_such_request` if the call has asked for an approval that was not carried out.
  absl::StatusOr<std::optional<KeyedAct>> Find(const KeyedCall& call, size_t place = 0);
  // Prefetches what Find will read (Database::Expect).
  void Expect(const KeyedCall& call, size_t place);

  // Call these in the transaction that stores the acts, or that gives a pending batch other ids. Without `to`, the batch
  // is dropped, so its calls may act again.
  absl::Status Add(std::span<const KeyedAct> acts);
  absl::Status MoveBatch(RecordId first, uint64_t count, std::optional<RecordId> to);
  // Ties the call to the request for approval that it has made. The approver's act is then the call's own. If that act
  // `makes_version`, the outcome is the successor of `act.record`. Call each in the transaction that changes the request.
  absl::Status AddAsked(const KeyedAct& act, uint64_t request, bool makes_version);
  absl::Status NoteCarriedOut(uint64_t request);
  // Forgets an act that was taken back.
  absl::Status Remove(const KeyedAct& act);

 private:
  const VaultKey& key_;
  Database& database_;
};

absl::Status KeyReused();

}  // namespace symbolon::office
