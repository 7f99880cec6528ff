#pragma once
// What the commands of a registry office share: the vault, and the registrar who works with it.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "cli/console.h"
#include "client/documents/signer.h"
#include "client/profile.h"
#include "office/publish/registrar.h"
#include "office/vault/vault.h"

namespace CLI {
class App;
}

namespace symbolon::cli {

struct OfficeOptions {
  std::string profile = "client.toml";
  std::string passphrase_file;
};
void AddOfficeOptions(CLI::App& command, OfficeOptions& options);

struct Office {
  ClientProfile profile;
  std::unique_ptr<office::Vault> vault;
  std::unique_ptr<office::Registrar> registrar;  // null unless asked for
};

enum class OfficeNeeds : uint8_t {
  kVault,
  kRegistrar,
  kNewVault
};  // kNewVault: made if there is none, with a registrar

absl::StatusOr<Office> OpenOffice(const Console& console, const OfficeOptions& options, OfficeNeeds needs);

// signer.key and signer.crt beside the registrar's profile, as `symbolon signer new` makes them.
absl::StatusOr<documents::DocumentSigner> LoadSigner(const std::string& profile);

// The value as people read it, and which values differ between two versions of a record, on standard error.
std::string Shown(const identity::Slot& slot, const std::optional<Bytes>& value);
Json AttributesJson(const identity::Record& record);
void PrintDifferences(const Console& console, const identity::Record& before, const identity::Record& after);

// Beside the vault. Keep both.
std::string VaultKeyFile(const ClientProfile& profile);

}  // namespace symbolon::cli
