#pragma once
// Stores the offices that share a vault, and their hierarchy. These offices only determine who may access which
// records: they have no signing keys, and do not appear on the ledger.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "office/model/organization.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

// The class is not thread-safe.
class Offices {
 public:
  explicit Offices(VaultWithLog& vault);

  absl::StatusOr<OfficeEntry> Get(OfficeId id);
  // Fails with `no_such_office` for an unknown code.
  absl::StatusOr<OfficeEntry> Find(const std::string& code);
  absl::StatusOr<std::vector<OfficeEntry>> List();
  // Adds an office, or changes its parent and name. It checks nothing, and needs the transaction of ImportOffices.
  absl::Status Put(const OfficeEntry& office);
  // Tells whether `top` is the office itself or lies above it.
  absl::StatusOr<bool> IsWithin(OfficeId office, OfficeId top);
  // Returns a copy of `actor` that acts for the office with this code, which must be the actor's office or lie below
  // it. An empty code changes nothing.
  absl::StatusOr<Actor> ActFor(Actor actor, const std::string& code);

  absl::StatusOr<OfficePolicy> Policy();

  // These read and write an office's own encoded letterhead, which is empty if it has none.
  absl::StatusOr<Bytes> StoredLetterhead(OfficeId office);
  absl::Status StoreLetterhead(OfficeId office, ByteView encoded);

 private:
  absl::StatusOr<std::vector<OfficeEntry>> Read(Statement& get);

  VaultWithLog& vault_;
  Database& database_;
};

}  // namespace symbolon::office
