#include "cli/commands/command.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "cli/commands/default_profile.h"
#include "cli/commands/help.h"
#include "cli/commands/help_groups.h"

namespace symbolon::cli {
namespace {

constexpr char kDescription[] =
    "Symbolon lets states check each other's birth certificates, passports and visas without sharing their "
    "registers.\n"
    "Offices publish hashes of their records to a shared ledger, and partners check a document's QR code "
    "against it.\n"
    "To see it work on this machine, run `symbolon demo`.\n";

struct TopLevelCommand {
  std::string_view name;
  std::string_view users;
  void (*add)(CLI::App&, Context&);
};

// Each command stands in --help under the heading of those who use it. A test refuses a command that has no such heading.
constexpr TopLevelCommand kTopLevelCommands[] = {
    {"demo", "everyone", AddDemo},
    {"desk", "everyone", AddDesk},
    {"doctor", "everyone", AddDoctor},
    {"help", "everyone", AddHelp},
    {"publish", "registrars", AddPublish},
    {"records", "registrars", AddRecords},
    {"notices", "registrars", AddNotices},
    {"clerk", "registrars", AddClerk},
    {"signer", "registrars", AddSigner},
    {"office", "registrars", AddOffice},
    {"verify", "verifiers", AddVerify},
    {"lookup", "verifiers", AddLookup},
    {"travellers", "verifiers", AddTravellers},
    {"visa", "verifiers", AddVisa},
    {"status", "verifiers", AddStatus},
    {"sync", "verifiers", AddSync},
    {"serve", "partners' software", AddServe},
    {"present", "holders", AddPresent},
    {"audit", "auditors", AddAudit},
    {"ledger", "auditors", AddLedger},
    {"evidence", "auditors", AddEvidence},
    {"export", "auditors", AddExport},
    {"journal", "auditors", AddJournal},
    {"log", "auditors", AddOfficeLog},
    {"network", "operators and stewards", AddNetwork},
    {"network", "operators and stewards", AddOffices},
    {"node", "operators and stewards", AddNode},
    {"member", "operators and stewards", AddMember},
    {"client", "operators and stewards", AddClient},
    {"site", "operators and stewards", AddSite},
    {"wallet-front", "operators and stewards", AddWalletFront},
};

// Declaring all options takes longer than many commands do, so only the named command is added. Help and errors need all.
void AddCommands(CLI::App& app, Context& context, const std::vector<std::string>& arguments) {
  const auto named =
      std::ranges::find_if(arguments, [](const std::string& word) { return word != "--json"; });
  const bool needs_all = named == arguments.end() || *named == "help" ||
                         std::ranges::count(kTopLevelCommands, *named, &TopLevelCommand::name) == 0;
  if (!needs_all && named + 1 != arguments.end()) context.subcommand = named[1];
  for (const auto& [name, users, add] : kTopLevelCommands) {
    if (!needs_all && name != *named) continue;
    add(app, context);
    // The heading is set only now, because a command's own commands would inherit it.
    for (CLI::App* command : app.get_subcommands({})) {
      if (command->get_group() == app.get_group()) command->group("Commands for " + std::string(users));
    }
  }
}

// The parser reads an empty number as 0, which is somebody's attestation. A script's unset variable must not select it.
// Nor may it drop a filter or a file of an auditor's question.
void RefuseEmptySelectors(const CLI::App& command) {
  const bool is_question = command.get_parent()->get_name() == "ledger" || command.get_name() == "audit";
  for (const CLI::Option* option : command.get_options()) {
    if (std::ranges::count(option->results(), std::string()) == 0) continue;
    if (option->check_lname("attestation") || option->check_lname("survivor") ||
        (option->get_positional() && option->get_type_name().starts_with("UINT")))
      throw CLI::ValidationError(option->get_name(), "it is empty: give a number");
    if (is_question) throw CLI::ValidationError(option->get_name(), "it is empty: give a value");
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
  arguments = WithProfileAfterCommand(std::move(arguments));
  CLI::App app(kDescription, "symbolon");
  app.require_subcommand(1);
  app.fallthrough();
  app.formatter(NewHelpFormatter());
  app.failure_message(
      [&](const CLI::App*, const CLI::Error& e) { return ExplainUsageError(app, arguments, e); });
  app.set_version_flag("--version", context.version);
  app.add_flag("--json", context.json, "Print one JSON object per line (docs/reference/json-output.md)");
  AddCommands(app, context, arguments);
  GroupLongLists(app);
  AcceptDefaultProfiles(app);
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
