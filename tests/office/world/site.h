#pragma once
// One installation of the product: a folder with a profile, keys and a vault, and the application that runs there.

#include <filesystem>
#include <memory>
#include <set>

#include "app/core/application.h"
#include "office/vault/vault.h"
#include "tests/office/world/network.h"

namespace symbolon::world {

absl::StatusOr<std::string> Passphrase();

class Site {
 public:
  // What the administrator has set up in the vault. A restore takes it back.
  struct Settings {
    std::vector<std::string> offices{};  // that are open
    int offices_made = 0;
    bool numbers_have_year = false, needs_approvals = false;
  };

  // Without a batch key, it is a border post.
  Site(std::filesystem::path place, State of, uint32_t batch_key, bool with_lists);

  // Writes the profile and the batch key, and restarts the application.
  void Configure();
  // Trusts this network from now on.
  void Join(Federation& federation);
  void Restart() { application_.reset(); }
  app::Application& application();
  std::string profile() const { return folder / "client.toml"; }
  // Returns the file's path.
  std::string Write(const std::string& name, const std::string& text) const;
  // Returns one of the application's connections to the vault. Give it back before a restart.
  std::shared_ptr<office::Vault> LeaseVault();
  // Returns a clerk of this office, who is hired if need be.
  app::Principal Clerk(const std::string& name, const std::string& office);

  // Calls an operation as the administrator, who acts for an office or for the whole agency.
  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Ask(const Operation& request, const std::string& office = "") {
    return application().Call(app::Principal::SystemUser(app::Channel::kTerminal).ForOffice(office), request);
  }

  const std::filesystem::path folder;
  const State state;
  const bool has_lists;
  uint32_t key_id;
  std::string database{};      // empty: the vault is a file
  int64_t clock_error_ms = 0;  // Only the calls of World::Perform see it.
  Settings settings{};
  std::set<std::string> lost_types{};  // A restore has lost decisions about records of these types.
  std::set<int> untagged{};            // A job may have left these entries without look-up tags.
  bool was_restored = false, was_renumbered = false, has_partner = false, was_rekeyed = false;
  std::set<uint64_t>
      provisional;  // A valid row lifts the suspension of these attestations without an approval.
  bool runs_approved_table = false;  // Its changes have had their approval with the answer to its case.

 private:
  std::unique_ptr<app::Application> application_;
};

}  // namespace symbolon::world
