#include "client/offline/predecessors.h"

#include <filesystem>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/last_export.h"
#include "client/files.h"
#include "client/offline/sync_lists.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"

namespace symbolon::offline {
namespace {

Path FolderBeside(const std::string& bundle) {
  return bundle + ".predecessors";
}

absl::StatusOr<ledger::Trust> OwnTrustOf(const Post& post) {
  if (post.profile.empty()) {
    if (files::FileExists(post.bundle)) return ReadTrustFile(post.bundle);
    return absl::NotFoundError(post.bundle + " is missing: sync this directory with the successor first");
  }
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(post.profile));
  return LoadTrust(profile);
}

// Its own network's papers would never be red again.
absl::StatusOr<Post> PostOfFormer(const ledger::Trust& former, const ledger::Trust& own, const Post& post) {
  const auto kept =
      post.bundle == PostOf(post.profile).bundle ? own : ReadTrustFile(post.bundle).value_or(own);
  if (own.network() == former.network() || kept.network() == former.network()) {
    return WithReason(
        absl::InvalidArgumentError("this is the network that the post belongs to, not its predecessor"),
        "other_network");
  }
  return Post{FolderBeside(post.bundle) / ToHex(former.network()).substr(0, 16) / "trust.json"};
}

// A source that is refused as older may still have lists that the kept one lacks, such as those of a lost node.
absl::StatusOr<Synced> ImportWithLists(const ledger::Trust& trust, ledger::StatusSnapshot statuses,
                                       const std::string& from, const Post& former) {
  absl::StatusOr<Synced> synced = Import(trust, std::move(statuses), former);
  ImportLists(Path(from) / "trust.json", former, /*is_archive=*/true).IgnoreError();
  return synced;
}

}  // namespace

absl::StatusOr<Synced> AddPredecessor(const std::string& from, const std::string& agreement, const Post& post,
                                      const Observer& observer) {
  ASSIGN_OR_RETURN(const ledger::Trust own, OwnTrustOf(post));
  const auto check_end = [&](const ledger::Trust& trust, const ledger::StatusSnapshot& statuses) {
    return Annotate(CheckAgreedEnd(agreement, own.genesis(), trust.genesis(), statuses.head().head), from);
  };
  if (files::FileExists(Path(from) / "head")) {
    ASSIGN_OR_RETURN(LastExport last, ReadLastExport(observer, from));
    ASSIGN_OR_RETURN(const Post former, PostOfFormer(last.trust, own, post));
    if (agreement.empty())
      return absl::InvalidArgumentError(
          "an export may end too early: name the members' agreement on its end with --agreement");
    RETURN_IF_ERROR(check_end(last.trust, last.statuses));
    return ImportWithLists(last.trust, std::move(last.statuses), from, former);
  }
  const std::string bundle = Path(from) / "trust.json";
  ASSIGN_OR_RETURN(const ledger::Trust trust, ReadTrustFile(bundle));
  ASSIGN_OR_RETURN(const Post former, PostOfFormer(trust, own, post));
  ASSIGN_OR_RETURN(ProvedSnapshot snapshot, ReadSnapshotFile(SnapshotBeside(bundle), trust));
  if (!agreement.empty()) RETURN_IF_ERROR(check_end(trust, snapshot.statuses));
  return ImportWithLists(trust, std::move(snapshot.statuses), from, former);
}

std::vector<Synced> CopyPredecessors(const std::string& bundle, const Post& post, const Note& note) {
  std::vector<Synced> carried;
  std::error_code none;
  if (std::filesystem::equivalent(FolderBeside(bundle), FolderBeside(post.bundle), none)) return carried;
  for (const auto& folder : std::filesystem::directory_iterator(FolderBeside(bundle), none)) {
    const absl::StatusOr<Synced> synced = AddPredecessor(folder.path(), "", post, {});
    if (synced.ok()) {
      carried.push_back(*synced);
    } else if (ReasonOf(synced.status()) != "older_state") {
      note("warning: a predecessor is not carried over: " + std::string(synced.status().message()));
    }
  }
  return carried;
}

std::vector<Predecessor> LoadPredecessors(const std::string& bundle, const Note& note) {
  std::vector<Predecessor> all;
  std::error_code none;
  for (const auto& folder : std::filesystem::directory_iterator(FolderBeside(bundle), none)) {
    const std::string file = folder.path() / "trust.json";
    absl::StatusOr<ledger::Trust> trust = ReadNewestTrustFile(file, note);
    if (!trust.ok()) {
      note("warning: a predecessor's papers cannot be checked: " + std::string(trust.status().message()));
      continue;
    }
    KnownStatuses statuses(file, *trust, note);
    all.push_back({*std::move(trust),
                   std::move(statuses),
                   {documents::ListsBeside(file), /*online=*/false, /*is_archive=*/true}});
  }
  return all;
}

}  // namespace symbolon::offline
