#include "cli/commands/command.h"

#include <algorithm>

namespace symbolon::cli {

void OnRun(CLI::App* command, Context& context,
           std::function<absl::StatusOr<ExitCode>(const Console&)> body) {
  command->callback([&context, body = std::move(body)] {
    const Console console = context.take ? Console(context.take, context.desk_user) : Console(context.json);
    const absl::StatusOr<ExitCode> result = body(console);
    if (!result.ok()) console.Error(result.status());
    context.exit_code = result.ok() ? *result : ExitCodeOf(result.status());
  });
}

int RunProgram(std::vector<std::string> arguments, Context context) {
  CLI::App app("Symbolon: a transparency log for civil registries", "symbolon");
  app.require_subcommand(1);
  app.fallthrough();
  app.set_version_flag("--version", context.version);
  app.add_flag("--json", context.json, "Print one JSON object per line (docs/reference/json-output.md)");
  AddDesk(app, context);
  AddServe(app, context);
  AddNetwork(app, context);
  AddOffices(app, context);
  AddPublish(app, context);
  AddRecords(app, context);
  AddOffice(app, context);
  AddNotices(app, context);
  AddClerk(app, context);
  AddOfficeLog(app, context);
  AddPresent(app, context);
  AddVerify(app, context);
  AddSync(app, context);
  AddSite(app, context);
  AddLookup(app, context);
  AddTravellers(app, context);
  AddStatus(app, context);
  AddAudit(app, context);
  AddEvidence(app, context);
  AddJournal(app, context);
  AddExport(app, context);
  AddDoctor(app, context);
  AddNode(app, context);
  AddMember(app, context);
  AddClient(app, context);
  AddSigner(app, context);
  AddDemo(app, context);
  std::reverse(arguments.begin(), arguments.end());  // as CLI11 wants it
  try {
    app.parse(std::move(arguments));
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
