#include "cli/commands/help_groups.h"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

namespace symbolon::cli {
namespace {

constexpr size_t kMostUngroupedOptions = 12;

void GroupCommands(CLI::App& app) {
  std::string_view parent = "records";
  const auto group = [&](const std::string& purpose, std::initializer_list<std::string_view> names) {
    for (CLI::App* command : app.get_subcommands([&](CLI::App* one) { return one->get_name() == parent; })) {
      for (CLI::App* below : command->get_subcommands({})) {
        if (std::ranges::count(names, below->get_name()) > 0) below->group("Commands for " + purpose);
      }
    }
  };
  group("finding records", {"list", "find", "show", "waiting"});
  group("certificates and credentials", {"export", "certificate", "letterhead", "template", "offer"});
  group("changing records",
        {"correct", "reissue", "suspend", "reinstate", "revoke", "erase", "restrict", "unrestrict"});
  group("adding records", {"add", "publications", "undo"});
  group("cases that wait for a clerk", {"cases", "decide"});
  group("numbers, offices and retention", {"renumber", "hand-over", "retention", "keep"});
  group("the whole vault", {"check", "backup", "restore", "passphrase", "rekey", "migrate", "tag"});
  group("rare tasks", {"mend", "drafts", "save-draft", "mappings", "revived", "reattest", "import"});

  parent = "clerk";
  group("administrators",
        {"add", "list", "offices", "import", "token", "readmit", "remove", "passphrase", "rule", "move"});
  group("clerks", {"requests", "approve", "finish", "reject", "own-passphrase"});
  group("supervisors", {"overview", "manage"});

  parent = "notices";
  group("deaths and received notices", {"list", "show", "confirm", "undo", "dismiss", "erase"});
  group("sending notices", {"resume", "release", "withhold", "withdraw", "erase-protection", "exchange"});
  group("partners", {"address", "renew-key", "add-partner", "remove-partner", "partners"});

  parent = "network";
  group("founding a network", {"prepare", "found", "join"});
  group("a training network", {"init", "up", "status", "down"});
  group("members, nodes and keys",
        {"add-node", "add-mirror", "add-agency", "add-key", "renew-all", "renew", "replace-node"});
  group("offices with their own vaults",
        {"add-office", "register-offices", "list-offices", "stop-office", "take-over-office"});
}

void GroupOptions(CLI::App& command) {
  for (CLI::App* below : command.get_subcommands({})) GroupOptions(*below);
  if (command.get_options().size() <= kMostUngroupedOptions) return;
  const auto group = [&](const std::string& purpose, std::initializer_list<const char*> names) {
    for (const char* const name : names) {
      if (CLI::Option* option = command.get_option_no_throw(name)) option->group("Options for " + purpose);
    }
  };
  group("logging in", {"--passphrase-file", "--office", "--clerk", "--clerk-passphrase-file"});
  group("backups", {"--backup-to", "--backup-passphrase-file", "--backup-hours", "--backup-keep"});
  const std::string& name = command.get_name();
  if (name == "verify" || name == "desk" || name == "serve") {
    group("how strict a check is", {"--max-age", "--max-trust-age", "--distrust", "--accept-expired",
                                    "--by-snapshot", "--signatures", "--linearizable", "--require-status"});
  }
  if (name == "verify") {
    group("a passport's chip", {"--chip", "--sod", "--dg2", "--dg15", "--challenge", "--response", "--dtc",
                                "--portrait", "--csca", "--crl"});
    group("a visa, or the holder's passport",
          {"--passport", "--passport-follows", "--zone", "--on", "--visa-for", "--own-state",
           "--check-passport", "--skip-passport", "--compare-holder"});
    group("a wallet", {"--wallet", "--type", "--ask", "--qr", "--no-wait", "--ticket"});
  } else if (name == "publish") {
    group("proposing a mapping",
          {"--propose", "--source", "--column", "--value", "--answer", "--keep-years"});
    group("rows that have ended or wait", {"--again", "--decide", "--attest-revoked", "--revoke-lost"});
    group("large tables", {"--batch-size", "--tag-later"});
  } else if (name == "serve") {
    group("admitting callers",
          {"--token-file", "--client-ca", "--named-tokens", "--certificate", "--private-key", "--rate"});
  } else if (name == "audit") {
    group("a status on an earlier day", {"--at", "--time-zone", "--paper"});
  } else if (name == "list") {
    group("filtering", {"--first", "--last", "--agency", "--kind", "--key"});
  }
}

}  // namespace

void GroupLongLists(CLI::App& app) {
  GroupCommands(app);
  GroupOptions(app);
}

}  // namespace symbolon::cli
