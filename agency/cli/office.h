#pragma once
// What the commands of a registry office share: their options, and how they print values.

#include <string>

#include "app/core/application.h"
#include "app/core/record_view.h"
#include "cli/console.h"
#include "client/profile/profile.h"
#include "identity/record.h"
#include "office/model/act.h"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace symbolon::cli {

struct OfficeOptions {
  std::string profile = "client.toml";
  std::string passphrase_file{};
  std::string clerk{};  // empty: the system user acts
  std::string clerk_passphrase_file{};
  office::Why why{};
  std::string for_office{};  // its code; empty: the actor's own
  bool needs_vault = true;   // false: only a log-in makes it ask for the vault's passphrase
  app::PostOptions post{};
};
// For a connector or a desk: without a log-in.
void AddVaultOptions(CLI::App& command, OfficeOptions& options);
void AddOfficeOptions(CLI::App& command, OfficeOptions& options);
// The same for a command that uses a vault only to log its look-ups. Returns the option --profile.
CLI::Option* AddVerifierOptions(CLI::App& command, OfficeOptions& options);
// --reason and --ground, for the log.
void AddReasonOptions(CLI::App& command, OfficeOptions& options);

// The value as people read it, and which values differ between two versions of a record, on standard error.
std::string Shown(const identity::Slot& slot, const std::optional<Bytes>& value);
void PrintDifferences(const Console& console, const identity::Record& before, const identity::Record& after);
// Returns the attributes of a record as people read them: Latin names have spaces, and its number is `number`.
app::Attributes ShownAttributes(const std::string& record_type, const std::string& number,
                                app::Attributes attributes);

}  // namespace symbolon::cli
