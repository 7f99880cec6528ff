#pragma once
// A client profile, client.toml: who I am, and which network I trust. The network's ledger says which nodes there are.

#include <absl/status/statusor.h>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/client.h"
#include "base/ed25519.h"
#include "client/observer.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

// The table [wallets] of a profile.
struct WalletSettings {
  std::string front;  // the public address of the agency's wallet front; empty: there is none
  std::string token_file;
  std::string request_certificate_file;  // with its chain; empty: requests are not signed
  std::string request_key_file;
};

// A table such as [visas.THA] of a profile names the service that answers for that state's eVisas.
struct VisaService {
  std::string url;
  std::string token_file;
};

// Paths in a profile are relative to its folder; here they are resolved.
struct ClientProfile {
  Note note = NoNote;  // hears what happens to connections that are made by this profile
  std::string agency;
  std::string role;
  std::string node;    // is asked first; empty: the agency's own
  std::string mirror;  // host:port of a mirror of the agency, which `node` names; empty: none
  std::string genesis_file;
  std::string
      members_file;  // what this client knows of the members and the newest head; it can learn it again
  std::string evidence_file;    // how files of evidence begin that this client writes
  std::string journals_folder;  // heads of journals of look-ups (client/nodes/journal_memory.h)
  std::string certificate_file;
  std::string private_key_file;
  uint32_t batch_key_id = 0;  // registrars only; 0: none
  std::string batch_key_file;
  std::string vault_file;  // registrars only: the office's records (office/vault/vault.h)
  std::string vault_url;   // if set, the vault is in this database, and only its key is beside `vault_file`
  std::vector<uint32_t>
      merged_offices;                // whose records the vault has taken over; a registrar reads them there
  std::string lookup_seed_file;      // beside it: from which its look-up keys come (files/seed_file.h)
  std::string status_lists_url;      // where everybody can read its status lists; empty: nowhere
  std::string check_at;              // the public check page that its certificates name; empty: none
  bool check_at_code = false;        // its certificates show that address as a second QR code, too
  bool tags_later = false;           // batches of several records get their look-up tags afterwards
  bool has_single_database = false;  // The shared vault has no standby on purpose.
  // If this is set, the post accepts statuses of this age during an outage.
  std::optional<uint64_t> max_age_seconds;
  WalletSettings wallets;
  std::map<std::string, VisaService> visa_services;  // by state
  std::string file;                                  // from which it was read
};

bool IsDatabaseUrl(std::string_view place);
// The vault's file, or its database.
inline const std::string& VaultPlace(const ClientProfile& profile) {
  return profile.vault_url.empty() ? profile.vault_file : profile.vault_url;
}
bool HasVault(const ClientProfile& profile);

// Errors name file, line and field.
absl::StatusOr<ClientProfile> LoadProfile(const std::string& file, Note note = NoNote);

// What the profile's genesis file proves, and who the members are since, as far as this client has learned or a trust bundle
// beside the genesis says (trust.json).
absl::StatusOr<ledger::Trust> LoadTrust(const ClientProfile& profile);
// The same up to now, as the node proves by the stewards' decisions, and dated by its newest head.
absl::StatusOr<ledger::Trust> LoadTrust(const ClientProfile& profile, api::Client& client);
// Dates the trust by a node's newest head. DataLoss when the head covers changes of the members that the trust lacks although the
// node was asked for them later.
absl::Status SetDate(ByteView head, const std::string& node, ledger::Trust& trust);
// Follows the members' decisions that `trust` does not know yet; the node's last answer.
absl::StatusOr<api::MembershipState> FollowMembers(api::Client& client, ledger::Trust& trust);

// The issuer's signing key; refuses a key file that others may read.
absl::StatusOr<SigningKey> LoadBatchKey(const ClientProfile& profile);
// Where `symbolon member renew-key` puts the key with this number: beside the old one.
std::string RenewedKeyFile(const ClientProfile& profile, uint32_t id);
// The number of the key that has replaced the profile's, if its file is here; 0: none.
absl::StatusOr<uint32_t> FindRenewedKey(const ClientProfile& profile, const ledger::Registry& registry);

}  // namespace symbolon
