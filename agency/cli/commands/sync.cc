// `symbolon sync`: what a post needs to verify without a network. `symbolon site`: the same with the public check page.

#include "client/offline/sync.h"

#include <absl/strings/str_replace.h>
#include <absl/time/clock.h>
#include <fmt/format.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "cli/commands/default_profile.h"
#include "cli/post_policy.h"
#include "client/files.h"
#include "client/nodes/patience.h"
#include "client/offline/predecessors.h"
#include "client/offline/segment_folder.h"
#include "client/offline/snapshot_file.h"
#include "client/offline/sync_lists.h"
#include "desk/site.h"

namespace symbolon::cli {
namespace {

// An open page asks every five minutes, and the server's own sync takes some more.
constexpr uint64_t kShortestUsefulSiteAge = 600;

struct PostSyncArguments {
  std::string profile;
  std::string out;
  std::string from;
  std::string predecessor;
  std::string agreement;
  std::vector<std::string> lists;
  uint32_t every_s = 0;
  offline::SnapshotLayout layout = offline::SnapshotLayout::kAsBefore;
  bool is_on_demand = false;
};

void AddSnapshotLayout(CLI::App& command, PostSyncArguments& o) {
  command.add_flag_callback(
      "--segments", [&o] { o.layout = offline::SnapshotLayout::kSegments; },
      "From now on, keep the statuses in segments, so that only what has changed is written and downloaded");
  command
      .add_flag_callback(
          "--no-segments", [&o] { o.layout = offline::SnapshotLayout::kWhole; },
          "Go back to one file with all statuses")
      ->excludes("--segments");
}

absl::StatusOr<offline::Synced> SyncPost(const Console& console, const PostSyncArguments& o,
                                         const offline::Post& post) {
  Observer observer = console.Watch("syncing");
  // A site is synced in a private folder, whose name would tell nobody anything.
  observer.note = [&](const std::string& text) {
    const std::string named = (Path(o.out) / "").string(),
                      used = Path(post.bundle).remove_filename().string();
    // Also with --json: a post that only a timer syncs must hear that its certificate ends.
    Remark(o.out.empty() ? text : absl::StrReplaceAll(text, {{used, named}}));
  };
  if (o.from.empty()) return offline::SyncFromNodes(post, observer);
  if (o.from.starts_with("http://") || o.from.starts_with("https://")) {
    return offline::SyncFromWeb(o.from, post, observer);
  }
  const std::string bundle = (Path(o.from) / "trust.json").string();
  return offline::Import(bundle, offline::SnapshotBeside(bundle), post);
}

// Says what has come of it, and gives the same for --json.
Json TellSynced(const Console& console, const offline::Post& post, const offline::Synced& synced) {
  const std::string snapshot = offline::SnapshotBeside(post.bundle), date = TimeText(synced.time_ms);
  const std::string network = ToHex(View(synced.network));
  console.Good(fmt::format("{} and {}: the status of {} attestations, as of {}", post.bundle, snapshot,
                           synced.attestations, date));
  if (synced.is_first) {
    console.Line(fmt::format(
        "  This folder now belongs to the network {}. Compare that id with your agency's.", network));
  } else {
    console.Line("  Network id: " + network);
  }
  const offline::SegmentFolder segments(snapshot);
  if (segments.Exists()) console.Line("  The statuses are kept in segments, in " + segments.path());
  return {{"ok", true},
          {"trust", post.bundle},
          {"snapshot", snapshot},
          {"segments", segments.Exists() ? Json(segments.path()) : Json()},
          {"network", network},
          {"as_of", date},
          {"head_size", synced.size},
          {"attestations", synced.attestations},
          {"received_bytes", synced.received_bytes}};
}

// Sets the default profile.
offline::Post ChoosePost(PostSyncArguments& o) {
  if (o.profile.empty() && (o.from.empty() || o.out.empty())) o.profile = DefaultProfile();
  return {o.out.empty() ? offline::PostOf(o.profile).bundle : (Path(o.out) / "trust.json").string(),
          o.profile, o.layout};
}

// A directory keeps its network, also when that has ended.
absl::Status WithWayToSuccessor(const absl::Status& status, const std::string& out) {
  if (out.empty() || ReasonOf(status) != "other_network") return status;
  return WithReason(
      absl::Status(
          status.code(),
          fmt::format(
              "{0}. If the network of {1} has ended, sync its successor into a new directory, and then "
              "run: symbolon sync --predecessor {1} --out NEW",
              std::string(status.message()), out)),
      "other_network");
}

void TellPredecessor(const Console& console, const offline::Synced& synced) {
  console.Good(fmt::format(
      "the predecessor's papers are called genuine, and never valid, with their status of {} (entry {})",
      TimeText(synced.time_ms), synced.size));
  console.Line(fmt::format("  Its network id is {}. Compare that id with your agency's.",
                           ToHex(View(synced.network))));
}

absl::StatusOr<ExitCode> SyncOnce(const Console& console, const PostSyncArguments& o,
                                  const offline::Post& post, absl::Time& lists_synced) {
  const auto sync = [&](const offline::Post& into) { return SyncPost(console, o, into); };
  const bool is_site = !o.out.empty() && desk::IsSite(o.out);
  const absl::StatusOr<offline::Synced> synced =
      is_site ? desk::SyncSite({o.out, o.profile, o.layout}, sync) : sync(post);
  if (IsAway(synced.status())) {
    console.Note(is_site ? "the site keeps what it had"
                         : "what was here still counts, and the next sync resumes");
  }
  RETURN_IF_ERROR(WithWayToSuccessor(synced.status(), is_site ? "" : o.out));
  const bool imports = !o.from.empty() && !o.from.contains("://");
  if (!is_site && (imports || offline::AreListsDue(lists_synced, absl::Now()))) {
    const absl::Status lists =
        imports
            ? offline::ImportLists(Path(o.from) / "trust.json", post)
            : offline::SyncLists(
                  post,
                  {.nodes = synced->is_from_nodes, .web = true, .addresses = o.lists, .web_port = o.from});
    if (!lists.ok()) Remark("warning: a status list is not renewed: " + std::string(lists.message()));
    lists_synced = absl::Now();
  }
  Json told = TellSynced(console, post, *synced);
  told["predecessors"] = Json::array();
  if (!is_site && (imports || !o.profile.empty())) {
    const std::string source =
        imports ? (Path(o.from) / "trust.json").string() : offline::PostOf(o.profile).bundle;
    for (const offline::Synced& former : offline::CopyPredecessors(source, post, Remark)) {
      TellPredecessor(console, former);
      told["predecessors"].push_back(ToHex(View(former.network)));
    }
  }
  console.Object(told);
  return kOk;
}

// As --max-age takes it.
std::string MaxAgeArgument(uint64_t seconds) {
  constexpr uint64_t kHour = 3600, kDay = 24 * kHour;
  if (seconds == 0 || seconds % kHour != 0) return fmt::format("{}s", seconds);
  return seconds % kDay == 0 ? fmt::format("{}d", seconds / kDay) : fmt::format("{}h", seconds / kHour);
}

absl::StatusOr<ExitCode> RunSite(const Console& console, PostSyncArguments o,
                                 const app::PostOptions& policy) {
  const uint64_t max_age_seconds = policy.max_age_seconds();
  if (o.out.empty()) return absl::InvalidArgumentError("--out is empty: name a directory");
  if (o.is_on_demand) o.layout = offline::SnapshotLayout::kSegments;
  const offline::Post post = ChoosePost(o);
  const auto sync = [&](const offline::Post& into) { return SyncPost(console, o, into); };
  ASSIGN_OR_RETURN(const offline::Synced synced,
                   desk::WriteSite({o.out, o.profile, o.layout},
                                   {max_age_seconds, policy.accepts_expired, o.is_on_demand}, sync));
  const std::string page = (Path(o.out) / "index.html").string();
  console.Good(page + ": the check page");
  Json told = TellSynced(console, post, synced);
  const std::string age = MaxAgeArgument(max_age_seconds);
  console.Line(fmt::format("  A status that is older than {} is not shown as valid (--max-age).", age));
  if (o.is_on_demand) {
    console.Line(
        "  The page fetches only the segment that a paper needs. So its server learns when a visitor checks "
        "a "
        "paper, and among which million records that is. The page says so.");
  }
  if (max_age_seconds < kShortestUsefulSiteAge) {
    console.Note(fmt::format(
        "with --max-age {}, the page will seldom or never say \"Valid\": choose {}s or more, such as 1d", age,
        kShortestUsefulSiteAge));
  }
  console.Line(fmt::format(
      "  Serve {0} over HTTPS. Keep it current with: symbolon sync --out {0} --every 60{1}{2}", o.out,
      o.profile.empty() ? "" : " --profile " + o.profile, o.from.empty() ? "" : " --from " + o.from));
  told["page"] = page;
  told["on_demand"] = o.is_on_demand;
  told["max_age_seconds"] = max_age_seconds;
  console.Object(told);
  return kOk;
}

absl::StatusOr<ExitCode> TakePredecessor(const Console& console, PostSyncArguments o) {
  if (o.profile.empty() && o.out.empty()) o.profile = DefaultProfile();
  if (desk::IsSite(o.out))
    return absl::InvalidArgumentError(
        "the check page knows one network: keep the predecessor's page at its address");
  const offline::Post post =
      o.out.empty() ? offline::PostOf(o.profile) : offline::Post{Path(o.out) / "trust.json", o.profile};
  const auto synced = offline::AddPredecessor(o.predecessor, o.agreement, post, console.Watch("auditing"));
  RETURN_IF_ERROR(WithWayToSuccessor(synced.status(), o.out));
  TellPredecessor(console, *synced);
  if (o.agreement.empty()) {
    console.Doubtful(
        "what was revoked after that is not red here. To learn it: symbolon sync --predecessor EXPORT "
        "--agreement FILE");
  }
  console.Object({{"ok", true},
                  {"predecessor", ToHex(View(synced->network))},
                  {"as_of", TimeText(synced->time_ms)},
                  {"head_size", synced->size},
                  {"attestations", synced->attestations},
                  {"is_agreed_end", !o.agreement.empty()}});
  return kOk;
}

absl::StatusOr<ExitCode> RunSync(const Console& console, PostSyncArguments o) {
  if (!o.predecessor.empty()) return TakePredecessor(console, o);
  const offline::Post post = ChoosePost(o);
  for (absl::Time lists_synced = absl::InfinitePast();;) {
    absl::StatusOr<ExitCode> code = SyncOnce(console, o, post, lists_synced);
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
  command->add_option("--out", o->out,
                      "Directory for trust.json and status.snapshot, or of a site (default: the files of the "
                      "profile's desk)");
  command->add_option(
      "--from", o->from,
      "Import a directory that sync has written, or read the HTTP port of a node or mirror (a URL)");
  command
      ->add_option("--status-list", o->lists,
                   "URL of a status list that no node gives, to be kept from now on; repeatable")
      ->allow_extra_args(false);
  command->add_option("--every", o->every_s, "Go on, and sync again after this many seconds")
      ->check(CLI::Range(1, 86400));
  AddSnapshotLayout(*command, *o);
  command
      ->add_option(
          "--predecessor", o->predecessor,
          "Only take in a network that has ended: its last export, or a directory that sync has written")
      ->excludes("--from")
      ->excludes("--every")
      ->excludes("--segments")
      ->excludes("--no-segments")
      ->excludes("--status-list");
  command
      ->add_option("--agreement", o->agreement,
                   "The members' agreement on that network's end; an export needs it")
      ->needs("--predecessor");
  OnRun(command, context, [=](const Console& console) { return RunSync(console, *o); });
}

void AddSite(CLI::App& app, Context& context) {
  auto o = std::make_shared<PostSyncArguments>();
  auto policy = std::make_shared<app::PostOptions>();
  CLI::App* command =
      app.add_subcommand("site", "Write the public check page, as a static site for any web server");
  command->add_option("--out", o->out, "Directory to serve: a new or empty one, or a site to renew")
      ->required();
  command->add_option("--profile", o->profile,
                      "Client profile (default: client.toml; not needed with --from)");
  command->add_option("--from", o->from,
                      "As for sync: a directory, or the HTTP port of a node or mirror (a URL)");
  AddSnapshotLayout(*command, *o);
  command
      ->add_flag(
          "--on-demand", o->is_on_demand,
          "As --segments, but the page fetches only the segment that a paper needs, which the server learns")
      ->excludes("--no-segments");
  AddPostPolicy(*command, *policy);
  // The page asks no node, and always judges by the snapshot.
  for (const char* const name : {"--distrust", "--by-snapshot"})
    command->remove_option(command->get_option(name));
  OnRun(command, context, [=](const Console& console) { return RunSite(console, *o, *policy); });
}

}  // namespace symbolon::cli
