#include "client/audit/export.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/export_from_data.h"
#include "client/audit/cosigned_checkpoints.h"
#include "client/offline/sync_lists.h"

namespace symbolon::cli {
namespace {

struct ExportOptions {
  std::string profile;
  std::string node;
  std::string out;
};

absl::StatusOr<ExportSummary> Run(const Console& console, const ExportOptions& o) {
  if (!o.node.empty()) return ExportFromData(console.Watch("exporting"), o.node, o.out);
  ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(const std::vector<ledger::SignedNote> cosigned, CollectCosigned(profile));
  ASSIGN_OR_RETURN(const ExportSummary summary, ExportFromNode(console.Watch("exporting"), profile, o.out));
  RETURN_IF_ERROR(WriteCosigned(o.out, cosigned));
  RETURN_IF_ERROR(offline::ExportListsOfNodes(profile, o.out, Remark));
  return summary;
}

absl::StatusOr<ExitCode> Export(const Console& console, const ExportOptions& o) {
  ASSIGN_OR_RETURN(ExportSummary summary, Run(console, o));
  console.Good(fmt::format("{} entries and {} bodies in {}", summary.entries, summary.bodies, o.out));
  if (!summary.node.empty()) console.Line("  from the node " + summary.node);
  console.Line(fmt::format("  next: symbolon audit --bundle {} --trust trust.json", o.out));
  Json result = {
      {"ok", true}, {"entries", summary.entries}, {"bodies", summary.bodies}, {"directory", o.out}};
  if (!summary.node.empty()) result["node"] = summary.node;
  console.Object(result);
  return kOk;
}

}  // namespace

void AddExport(CLI::App& app, Context& context) {
  auto o = std::make_shared<ExportOptions>();
  CLI::App* command =
      app.add_subcommand("export", "Write the ledger as files (C2SP tiles) for audit or a web server");
  auto* source = command->add_option_group("source");
  source->add_option("--profile", o->profile, "Client profile: export from a running node");
  source->add_option("--node", o->node, "node.toml of a stopped node: export from its data directory");
  source->require_option(1);
  command->add_option("--out", o->out, "Directory to create")->required();
  OnRun(command, context, [=](const Console& console) { return Export(console, *o); });
}

}  // namespace symbolon::cli
