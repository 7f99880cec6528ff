// `symbolon sync`: what a post needs to verify without a network.

#include "client/offline/sync.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "client/files.h"
#include "client/offline/snapshot_file.h"
#include "client/patience.h"

namespace symbolon::cli {
namespace {

struct PostSyncArguments {
  std::string profile;
  std::string out;
  std::string from;
  uint32_t every_s = 0;
};

absl::StatusOr<offline::Synced> SyncPost(const Console& console, const PostSyncArguments& o,
                                         const offline::Post& post) {
  if (o.from.empty()) return offline::SyncFromNodes(post, console.Watch("syncing"));
  if (o.from.starts_with("http://") || o.from.starts_with("https://")) {
    return offline::SyncFromWeb(o.from, post, console.Watch("syncing"));
  }
  const std::string bundle = (Path(o.from) / "trust.json").string();
  return offline::Import(bundle, offline::SnapshotBeside(bundle), post);
}

absl::StatusOr<ExitCode> SyncOnce(const Console& console, const PostSyncArguments& o,
                                  const offline::Post& post) {
  const absl::StatusOr<offline::Synced> synced = SyncPost(console, o, post);
  if (IsAway(synced.status())) console.Note("what was here still counts, and the next sync resumes");
  RETURN_IF_ERROR(synced.status());
  const std::string snapshot = offline::SnapshotBeside(post.bundle), date = TimeText(synced->time_ms);
  const std::string network = ToHex(View(synced->network));
  console.Good(fmt::format("{} and {}: the status of {} attestations, as of {}", post.bundle, snapshot,
                           synced->attestations, date));
  if (synced->is_first) {
    console.Line(fmt::format(
        "  This folder now belongs to the network {}. Compare that id with your agency's.", network));
  }
  console.Object({{"ok", true},
                  {"trust", post.bundle},
                  {"snapshot", snapshot},
                  {"network", network},
                  {"as_of", date},
                  {"head_size", synced->size},
                  {"attestations", synced->attestations},
                  {"received_bytes", synced->received_bytes}});
  return kOk;
}

absl::StatusOr<ExitCode> RunSync(const Console& console, PostSyncArguments o) {
  if (o.profile.empty() && (o.from.empty() || o.out.empty())) o.profile = "client.toml";
  const offline::Post post = o.out.empty() ? offline::PostOf(o.profile)
                                           : offline::Post{(Path(o.out) / "trust.json").string(), o.profile};
  while (true) {
    absl::StatusOr<ExitCode> code = SyncOnce(console, o, post);
    if (o.every_s == 0) return code;
    if (!code.ok()) console.Error(code.status());
    std::this_thread::sleep_for(std::chrono::seconds(o.every_s));
  }
}

}  // namespace

void AddSync(CLI::App& app, Context& context) {
  auto o = std::make_shared<PostSyncArguments>();
  CLI::App* command =
      app.add_subcommand("sync", "Get the trust bundle and the status snapshot, to verify offline");
  command->add_option("--profile", o->profile,
                      "Client profile (default: client.toml; not needed with --from and --out)");
  command->add_option(
      "--out", o->out,
      "Directory for trust.json and status.snapshot (default: the files of the profile's desk)");
  command->add_option(
      "--from", o->from,
      "Import a directory that sync has written, or read the web port of a node or mirror (a URL)");
  command->add_option("--every", o->every_s, "Go on, and sync again after this many seconds")
      ->check(CLI::Range(1, 86400));
  OnRun(command, context, [=](const Console& console) { return RunSync(console, *o); });
}

}  // namespace symbolon::cli
