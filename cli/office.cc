#include "cli/office.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/passphrase.h"
#include "client/connect.h"

namespace symbolon::cli {

void AddOfficeOptions(CLI::App& command, OfficeOptions& options) {
  command.add_option("--profile", options.profile, "Registrar's client profile")->capture_default_str();
  command.add_option("--passphrase-file", options.passphrase_file,
                     "File whose first line is the vault's passphrase, if it has one (default: asks)");
}

std::string VaultKeyFile(const ClientProfile& profile) {
  return profile.vault_file + ".key";
}

absl::StatusOr<Office> OpenOffice(const Console& console, const OfficeOptions& options, OfficeNeeds needs) {
  Office office;
  ASSIGN_OR_RETURN(office.profile, LoadProfile(options.profile, Remark));
  const office::Opener opener{VaultKeyFile(office.profile), [&console, &options] {
                                return AskPassphrase(console, "vault", options.passphrase_file);
                              }};
  ASSIGN_OR_RETURN(office.vault,
                   office::Vault::Open(office.profile.vault_file, opener, needs == OfficeNeeds::kNewVault));
  if (needs == OfficeNeeds::kVault) return office;
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(office.profile));
  office::RegistrarOptions registrar;
  registrar.note = [&console](const std::string& text) { console.Note(text); };
  ASSIGN_OR_RETURN(office.registrar, office::Registrar::Open(office.profile, *office.vault, std::move(client),
                                                             std::move(registrar)));
  return office;
}

std::string Shown(const identity::Slot& slot, const std::optional<Bytes>& value) {
  if (!value) return "(none)";
  if (slot.type == identity::ValueType::kBytes) return ToHex(*value);
  std::string text = *value;
  if (slot.type == identity::ValueType::kLatinName) std::ranges::replace(text, '<', ' ');
  return text;
}

Json AttributesJson(const identity::Record& record) {
  Json attributes = Json::object();
  for (const identity::Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    if (value)
      attributes[std::string(slot.name)] = slot.type == identity::ValueType::kBytes ? ToHex(*value) : *value;
  }
  return attributes;
}

void PrintDifferences(const Console& console, const identity::Record& before, const identity::Record& after) {
  for (const identity::Slot& slot : before.type->slots) {
    const std::optional<Bytes>& old_value = before.values[slot.number];
    const std::optional<Bytes>& new_value = after.values[slot.number];
    if (old_value == new_value) continue;
    console.Note(
        fmt::format("    {:<26} {} → {}", slot.name, Shown(slot, old_value), Shown(slot, new_value)));
  }
}

}  // namespace symbolon::cli
