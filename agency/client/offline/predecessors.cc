#include "client/offline/predecessors.h"

#include <fmt/format.h>

#include <filesystem>
#include <utility>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/last_export.h"
#include "client/documents/check_document.h"
#include "client/files.h"
#include "client/offline/sync_lists.h"
#include "client/profile.h"
#include "client/verify/online.h"
#include "files/atomic_file.h"

namespace symbolon::offline {
namespace {

Path FolderBeside(const std::string& bundle) {
  return bundle + ".predecessors";
}

absl::StatusOr<Digest> NetworkOf(const Post& post) {
  if (post.profile.empty()) {
    ASSIGN_OR_RETURN(const ledger::Trust trust, ReadTrustFile(post.bundle));
    return trust.network();
  }
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(post.profile));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  return trust.network();
}

// Its own network's papers would never be red again.
absl::StatusOr<Post> PostOfFormer(const ledger::Trust& former, const Post& post) {
  ASSIGN_OR_RETURN(const Digest own, NetworkOf(post));
  if (own == former.network())
    return absl::InvalidArgumentError("this is the network that the post belongs to, not its predecessor");
  return Post{FolderBeside(post.bundle) / ToHex(former.network()).substr(0, 16) / "trust.json"};
}

}  // namespace

absl::StatusOr<Synced> AddPredecessor(const std::string& from, const Post& post, const Observer& observer) {
  if (files::FileExists(Path(from) / "head")) {
    ASSIGN_OR_RETURN(LastExport last, ReadLastExport(observer, from));
    ASSIGN_OR_RETURN(const Post former, PostOfFormer(last.trust, post));
    return Import(last.trust, std::move(last.statuses), former);
  }
  const std::string bundle = Path(from) / "trust.json";
  ASSIGN_OR_RETURN(const ledger::Trust trust, ReadTrustFile(bundle));
  ASSIGN_OR_RETURN(const Post former, PostOfFormer(trust, post));
  ASSIGN_OR_RETURN(const Synced synced, Import(bundle, SnapshotBeside(bundle), former));
  ImportLists(bundle, former).IgnoreError();  // without them, the status of documents is not known
  return synced;
}

Predecessors::Predecessors(const std::string& bundle, const Note& note) {
  std::error_code none;
  for (const auto& folder : std::filesystem::directory_iterator(FolderBeside(bundle), none)) {
    const std::string file = folder.path() / "trust.json";
    absl::StatusOr<ledger::Trust> trust = ReadNewestTrustFile(file, note);
    if (!trust.ok()) {
      note("warning: a predecessor's papers cannot be checked: " + std::string(trust.status().message()));
      continue;
    }
    KnownStatuses statuses(file, *trust, note);
    all_.push_back(
        {*std::move(trust), std::move(statuses), {documents::ListsBeside(file), /*online=*/false}});
  }
}

absl::StatusOr<std::optional<identity::PresentationResult>> Predecessors::Judge(
    std::string_view text, const identity::Presentation* presentation,
    const identity::VerifyOptions& limits) {
  for (Former& former : all_) {
    identity::PresentationResult result =
        presentation == nullptr ? documents::CheckDocument(text, former.trust, former.lists, limits, false)
                                : identity::VerifyPresentation(*presentation, former.trust, limits);
    // Only one of its nodes could tell whether a short code is genuine.
    if (const auto& date = former.trust.date(); result.reason == ledger::Verdict::kNeedsNode && date &&
                                                AttestationOf(*presentation) < date->head.head.status_count) {
      return identity::PresentationResult{
          result.reason, "it may be of the network that has ended, whose nodes are gone", std::nullopt};
    }
    RETURN_IF_ERROR(former.statuses.Amend(result, former.trust, limits).status());
    if (!result.facts) continue;
    if (result.answer() == identity::Answer::kNotVerified) return result;
    result.reason = ledger::Verdict::kFormerNetwork;
    result.part = result.facts->status
                      ? fmt::format("it was valid there on {}", TimeText(result.facts->head.time_ms))
                      : "its last status there is not known";
    return result;
  }
  return std::nullopt;
}

}  // namespace symbolon::offline
