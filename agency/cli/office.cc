#include "cli/office.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "base/text_encoding.h"

namespace symbolon::cli {

void AddVaultOptions(CLI::App& command, OfficeOptions& options) {
  command.add_option("--profile", options.profile, "Registrar's client profile")->capture_default_str();
  command.add_option("--passphrase-file", options.passphrase_file,
                     "File whose first line is the vault's passphrase, if it has one (default: asks)");
  command.add_option(
      "--office", options.for_office,
      "Act for the office with this code, in a vault that has many (docs/operating/national.md)");
}

void AddOfficeOptions(CLI::App& command, OfficeOptions& options) {
  AddVaultOptions(command, options);
  CLI::Option* clerk = command.add_option("--clerk", options.clerk,
                                          "Log in as this clerk or auditor (default: the system user acts)");
  command
      .add_option("--clerk-passphrase-file", options.clerk_passphrase_file,
                  "File whose first line is that person's passphrase (default: asks)")
      ->needs(clerk);
}

CLI::Option* AddVerifierOptions(CLI::App& command, OfficeOptions& options) {
  options.needs_vault = false;
  AddOfficeOptions(command, options);
  command.remove_option(command.get_option("--office"));
  command.get_option("--passphrase-file")
      ->description("File with the passphrase of a shared vault, which logs look-ups");
  return command.get_option("--profile")->description("Verifier's client profile");
}

void AddReasonOptions(CLI::App& command, OfficeOptions& options) {
  command.add_option("--reason", options.why.reason,
                     "Why, for the office's log; destroyed when the record is erased");
  command.add_option("--ground", options.why.ground, "Why, as a code that stays in the log")
      ->check(CLI::IsMember(std::vector<std::string>(office::kGrounds.begin(), office::kGrounds.end())));
}

std::string Shown(const identity::Slot& slot, const std::optional<Bytes>& value) {
  if (!value) return "(none)";
  if (slot.type == identity::ValueType::kBytes) return ToHex(*value);
  std::string text = *value;
  if (slot.type == identity::ValueType::kLatinName) std::ranges::replace(text, '<', ' ');
  return text;
}

app::Attributes ShownAttributes(const std::string& record_type, const std::string& number,
                                app::Attributes attributes) {
  const identity::RecordType& type = *identity::FindRecordType(record_type);
  for (auto& [name, value] : attributes) {
    const identity::Slot* const slot = identity::FindSlot(type, name);
    if (slot == nullptr) continue;
    if (slot->number == type.key_slot) value = number;
    if (slot->type == identity::ValueType::kLatinName) value = Shown(*slot, value);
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
