#pragma once
// Manages a vault's accounts: clerks, auditors, and services with named API tokens. Each change is logged.

#include <absl/status/statusor.h>

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "office/model/act.h"
#include "office/model/organization.h"
#include "office/rules/authorize.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

struct StaffMember {
  Actor actor{};
  std::string hash{};              // This is the hash of the passphrase or the token.
  std::string subject{};           // the person's id at an OpenID provider, or empty
  std::set<std::string> rights{};  // Only a service has rights.
  bool is_removed = false;         // A removed person with a subject is kept, to refuse further log-ins.
  uint32_t tries = 0;              // This counts the attempts since the last successful log-in.
  uint64_t tried_ms = 0;
  uint32_t quota = 0;  // the number of passports whose visas a service may query per day
};

// Returns a passphrase of almost 100 random bits, in groups of letters that nobody confuses.
std::string RandomPassphrase();
// Fails with `no_passphrase` for a person whose passphrase and office an OpenID provider manages. It also refuses a
// service's account.
absl::Status CheckHasPassphrase(const StaffMember& member);

// Tells, without the vault's key, whether its web interface (the desk) asks for a log-in. Returns false if there is
// no such vault.
absl::StatusOr<bool> HasClerks(const std::string& place);
// Tells, without the key, whether the vault is a shared one, which logs searches, views and look-ups.
absl::StatusOr<bool> IsShared(const std::string& place);

// Names that differ only in the case of Latin letters are the same. An auditor has no office.
class Staff {
 public:
  explicit Staff(VaultWithSearch& vault);

  // Adds a clerk or an auditor. From then on, releases that keep no log refuse the vault. Adding a supervisor makes
  // it a shared vault, which releases before 0.4.0 refuse.
  absl::Status Add(const Actor& person, std::string_view passphrase);
  // Refuses a name that is malformed, or taken (`name_taken`).
  absl::Status CheckNewName(const std::string& name);
  // Adds all people or none, with random passphrases. `keep` receives the passphrases before the commit.
  absl::Status AddMany(const std::vector<Actor>& people,
                       const std::function<absl::Status(const std::vector<std::string>&)>& keep);
  // Adds a service, and returns its token, of which only a hash is kept.
  absl::StatusOr<std::string> AddService(Actor service, std::set<std::string> rights, uint32_t quota = 0);
  // Counts queries against a service's quota for the day in UTC, and needs a transaction. Fails with ResourceExhausted
  // (`quota_used_up`) unless all of them fit.
  absl::Status UseQuota(const Actor& service, uint64_t queries, uint64_t now_ms);
  // These three cancel the person's sessions, requests and approvals. Move and Remove also delete the person's
  // drafts. Move works only within the acting user's office and the offices below it.
  absl::Status Move(const std::string& name, OfficeId to);
  absl::Status Remove(const std::string& name);
  absl::Status SetPassphrase(const std::string& name, std::string_view passphrase);
  // Undoes Remove for a person who logs in through a provider, and frees the name.
  absl::Status Readmit(const std::string& name);
  // Makes the vault a shared one whose desk always asks for a log-in. It needs a transaction.
  absl::Status RequireLogIn();

  absl::StatusOr<std::vector<StaffMember>> Members(bool only_services = false);
  absl::StatusOr<std::optional<StaffMember>> Find(const std::string& name);
  // Fails with NotFound if nobody has the name.
  absl::StatusOr<StaffMember> Get(const std::string& name);
  // Lists the members who are not removed.
  absl::StatusOr<std::vector<Actor>> List();
  absl::StatusOr<bool> NeedsLogIn() { return Settings(database_).Has("staff"); }

  // Authenticates a person. Fails with `wrong_login`, or with `shut_out` after too many attempts.
  absl::StatusOr<Actor> LogIn(const std::string& name, std::string_view passphrase, uint64_t now_ms);
  // Logs in a person whom an OpenID provider has authenticated, with the role and office that the provider gives.
  absl::StatusOr<Actor> Admit(Actor person, const std::string& subject);
  // Returns the code of the person's present office, or an empty text.
  absl::StatusOr<std::string> OfficeCodeOf(const std::string& name);
  // Fails with `login_needed` after a removal or a new passphrase. An actor without a log-in always passes.
  absl::Status CheckLogIn(const Actor& actor);
  // Tells whether the actor's account still exists, and the actor's log-in is still valid.
  absl::StatusOr<bool> HasValidLogIn(const Actor& actor);

  // Insert copies in a member of another vault. MoveToTable moves the staff from a setting into the table that shared
  // vaults use. Merges and migrations use these within their transactions.
  absl::Status Insert(StaffMember member);
  absl::Status MoveToTable();

  // These keep encrypted sessions under a keyed hash of their token. An unknown session reads as empty.
  absl::StatusOr<Bytes> ReadSession(std::string_view token);
  absl::Status StoreSession(std::string_view token, ByteView session, uint64_t until_ms);
  absl::Status RemoveSession(std::string_view token);
  absl::Status RemoveOldSessions(uint64_t now_ms);

  // These prefetch what CheckLogIn and ReadSession will read (Database::Expect).
  void ExpectLogIn(const Actor& actor);
  void ExpectSession(std::string_view token);

 private:
  // Tells whether the accounts are stored in an SQL table. A vault that is not shared stores all accounts in one
  // setting, as earlier releases expect.
  absl::StatusOr<bool> HasTable();
  absl::StatusOr<std::vector<StaffMember>> ReadSetting();
  uint64_t RowOf(const std::string& name) const;
  absl::StatusOr<std::optional<StaffMember>> ReadRow(std::optional<uint64_t> row);
  // This needs a transaction. A member with neither a hash nor a subject is deleted.
  absl::Status Store(const StaffMember& member);
  // Fails if `more` new accounts would exceed the vault's limit. Converts the vault to a shared vault if the accounts
  // require that.
  absl::Status CheckRoom(bool for_service, size_t more);
  // Changes a member in one transaction. Fails with NotFound if nobody has the name.
  absl::Status Change(const std::string& name, const std::function<absl::Status(StaffMember&)>& change);

  VaultWithSearch& vault_;
  Database& database_;
};

// Logs everybody out.
absl::Status RemoveAllSessions(Database& database);

}  // namespace symbolon::office
