#include "cli/commands/command.h"

#include <algorithm>
#include <initializer_list>
#include <string>

#include "cli/commands/help.h"

namespace symbolon::cli {
namespace {

// Each command stands in --help under the heading of those who use it. A test refuses a command that has no such heading.
void AddAllCommands(CLI::App& app, Context& context) {
  const auto add_for = [&](const std::string& users,
                           std::initializer_list<void (*)(CLI::App&, Context&)> adders) {
    for (const auto add : adders) add(app, context);
    // Only now, because a command's own commands would inherit its heading.
    for (CLI::App* command : app.get_subcommands({})) {
      if (command->get_group() == app.get_group()) command->group("Commands for " + users);
    }
  };
  add_for("everyone", {AddDemo, AddDesk, AddDoctor, AddHelp});
  add_for("registrars", {AddPublish, AddRecords, AddNotices, AddClerk, AddSigner, AddOffice});
  add_for("verifiers", {AddVerify, AddLookup, AddTravellers, AddStatus, AddSync});
  add_for("holders", {AddPresent});
  add_for("auditors", {AddAudit, AddEvidence, AddExport, AddJournal, AddOfficeLog});
  add_for("operators and stewards",
          {AddNetwork, AddOffices, AddNode, AddMember, AddClient, AddServe, AddSite, AddWalletFront});
}

// A test refuses a long list of commands without headings.
void GroupLongLists(CLI::App& app) {
  CLI::App* parent = app.get_subcommand("records");
  const auto group = [&](const std::string& purpose, std::initializer_list<const char*> names) {
    for (const char* name : names) parent->get_subcommand(name)->group("Commands for " + purpose);
  };
  group("finding records", {"find", "show", "waiting"});
  group("certificates and credentials", {"export", "certificate", "letterhead", "template", "offer"});
  group("changing records",
        {"correct", "reissue", "suspend", "reinstate", "revoke", "erase", "restrict", "unrestrict"});
  group("adding records", {"add", "drafts", "save-draft", "mend", "publications", "undo"});
  group("numbers, offices and retention", {"renumber", "hand-over", "mappings", "retention", "keep"});
  group("the whole vault",
        {"revived", "backup", "restore", "passphrase", "rekey", "migrate", "tag", "reattest", "import"});

  parent = app.get_subcommand("clerk");
  group("administrators",
        {"add", "list", "offices", "import", "token", "readmit", "remove", "passphrase", "rule", "move"});
  group("clerks", {"requests", "approve", "finish", "reject", "own-passphrase"});
  group("supervisors", {"overview", "manage"});

  parent = app.get_subcommand("notices");
  group("deaths and received notices", {"list", "show", "confirm", "undo", "dismiss", "erase"});
  group("sending notices", {"resume", "release", "withhold", "withdraw", "erase-protection", "exchange"});
  group("partners", {"address", "renew-key", "add-partner", "remove-partner", "partners"});

  parent = app.get_subcommand("network");
  group("founding a network", {"prepare", "found", "join"});
  group("a training network", {"init", "up", "down"});
  group("members, nodes and keys",
        {"add-node", "add-mirror", "add-agency", "add-key", "renew-all", "renew", "replace-node"});
  group("offices with their own vaults",
        {"add-office", "register-offices", "list-offices", "stop-office", "take-over-office"});
}

// The parser reads an empty number as 0, which is somebody's attestation. A script's unset variable must not select it.
void RefuseEmptySelectors(const CLI::App& command) {
  for (const CLI::Option* option : command.get_options()) {
    const bool selects = option->check_lname("attestation") || option->check_lname("survivor") ||
                         (option->get_positional() && option->get_type_name().starts_with("UINT"));
    if (selects && std::ranges::count(option->results(), std::string()) > 0)
      throw CLI::ValidationError(option->get_name(), "it is empty: give a number");
  }
}

}  // namespace

void OnRun(CLI::App* command, Context& context,
           std::function<absl::StatusOr<ExitCode>(const Console&)> body) {
  command->callback([command, &context, body = std::move(body)] {
    RefuseEmptySelectors(*command);
    const Console console = context.take ? Console(context.take, context.note) : Console(context.json);
    const absl::StatusOr<ExitCode> result = body(console);
    if (!result.ok()) console.Error(result.status());
    context.exit_code = result.ok() ? *result : ExitCodeOf(result.status());
  });
}

int RunProgram(std::vector<std::string> arguments, Context context) {
  CLI::App app("Symbolon: a transparency log for civil registries", "symbolon");
  app.require_subcommand(1);
  app.fallthrough();
  app.formatter(NewHelpFormatter());
  app.failure_message(
      [&](const CLI::App*, const CLI::Error& e) { return ExplainUsageError(app, arguments, e); });
  app.set_version_flag("--version", context.version);
  app.add_flag("--json", context.json, "Print one JSON object per line (docs/reference/json-output.md)");
  AddAllCommands(app, context);
  GroupLongLists(app);
  try {
    app.parse(std::vector(arguments.rbegin(), arguments.rend()));  // CLI11 takes them from the back.
  } catch (const CLI::ParseError& e) {
    if (context.take) {
      Console(context.take).Error(absl::InvalidArgumentError(e.what()));
      return kBadInput;
    }
    return app.exit(e) == 0 ? kOk : kBadInput;
  }
  return context.exit_code;
}

}  // namespace symbolon::cli
