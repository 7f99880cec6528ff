// `symbolon records tag`: old records can be looked up with the agency's new keys.

#include <fmt/format.h>

#include <optional>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/office.h"
#include "office/publish/known.h"
#include "office/publish/tag_published.h"

namespace symbolon::cli {
namespace {

absl::StatusOr<ExitCode> Tag(const Console& console, const OfficeOptions& options) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, options, OfficeNeeds::kRegistrar));
  RETURN_IF_ERROR(office::BeginPublishing(*office.registrar, *office.vault).status());
  std::optional<Progress> progress;
  const auto on_progress = [&](uint64_t done, uint64_t total) {
    if (!progress) progress.emplace(console, "tagging", total);
    progress->Set(done);
    return true;
  };
  ASSIGN_OR_RETURN(const office::TaggedRecords tagged,
                   office::TagPublished(*office.vault, *office.registrar, {.on_progress = on_progress}));
  progress.reset();
  console.Good(
      fmt::format("{} records have new look-up tags; {} needed none", tagged.records, tagged.before));
  console.Object({{"ok", true}, {"tagged", tagged.records}, {"before", tagged.before}});
  return kOk;
}

}  // namespace

void AddTag(CLI::App& records, Context& context) {
  auto options = std::make_shared<OfficeOptions>();
  CLI::App* tag =
      records.add_subcommand("tag", "Add the look-up tags that published records lack, the newest first");
  AddOfficeOptions(*tag, *options);
  OnRun(tag, context, [=](const Console& console) { return Tag(console, *options); });
}

}  // namespace symbolon::cli
