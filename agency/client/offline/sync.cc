#include "client/offline/sync.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <optional>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/folder_files.h"
#include "client/nodes/connect.h"
#include "client/nodes/head_watch.h"
#include "client/offline/known_statuses.h"
#include "client/offline/segment_folder.h"
#include "client/offline/snapshot_file.h"
#include "client/trust/head_order.h"
#include "files/atomic_file.h"
#include "files/lock.h"
#include "http/client.h"

namespace symbolon::offline {
namespace {

using Part = api::SnapshotPart;

absl::Status OtherNetwork(const std::string& what, const Digest& theirs, const Digest& ours) {
  const auto name = [](const Digest& id) { return ToHex(View(id)).substr(0, 16); };
  return WithReason(absl::FailedPreconditionError(
                        fmt::format("{} is of another network: {}, not {}", what, name(theirs), name(ours))),
                    "other_network");
}

// One sync or import of a post at a time.
absl::StatusOr<files::FileDescriptor> LockPost(const Post& post) {
  const std::string folder = Path(post.bundle).parent_path().string(),
                    file = SnapshotBeside(post.bundle) + ".lock";
  if (!folder.empty()) RETURN_IF_ERROR(files::CreateDirectories(folder));
  files::FileDescriptor fd(::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
  if (!fd.valid()) return files::ErrnoStatus(errno, "opening", file);
  RETURN_IF_ERROR(files::WaitForLock(fd.get(), file));
  // A killed sync leaves them, and each may have megabytes.
  const std::string snapshot = Path(file).stem().string();
  for (const std::string& prefix :
       {snapshot, "." + snapshot, Path(post.bundle).filename().string() + ".tmp."})
    RemoveUnfinishedFiles(folder.empty() ? "." : folder, prefix);
  return fd;
}

// Tells whether `longer` has followed all that `trust` has, and more.
bool LeadsOn(const ledger::Trust& longer, const ledger::Trust& trust) {
  return longer.network() == trust.network() && longer.followed_count() > trust.followed_count() &&
         (trust.followed_count() == 0 ||
          std::equal(trust.followed().begin(), trust.followed().end(), longer.followed().begin()));
}

absl::Status Merge(const ledger::Trust& other, ledger::Trust& trust) {
  if (LeadsOn(other, trust)) {  // Its decisions are verified already.
    const std::optional<ledger::TrustDate> own = std::exchange(trust, other).date();
    if (own) static_cast<void>(trust.SetDate(own->head));
  } else if (other.membership().registry_digest != trust.membership().registry_digest) {
    for (const Bytes& header : other.followed()) RETURN_IF_ERROR(trust.FollowNew(header));
  }
  // A head that the newer members do not bear out gives no date, and does no harm.
  if (other.date()) static_cast<void>(RenewDate(other.date()->head, trust));
  return absl::OkStatus();
}

// All that the post trusts so far. Nothing: it is new, and has no profile.
absl::StatusOr<std::optional<ledger::Trust>> TrustOf(const Post& post) {
  std::optional<ledger::Trust> trust;
  if (!post.profile.empty()) {
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(post.profile));
    ASSIGN_OR_RETURN(trust, LoadTrust(profile));
  }
  bool is_remembered = post.bundle == PostOf(post.profile).bundle;
  for (const std::string& file : {post.bundle + ".newest", post.bundle}) {
    const auto kept = ReadTrustFile(file);
    if (!kept.ok()) continue;
    if (!trust) trust = *kept;
    if (kept->network() == trust->network()) {
      RETURN_IF_ERROR(Annotate(Merge(*kept, *trust), file));
      is_remembered = true;
    } else if (!is_remembered) {
      return OtherNetwork(post.bundle, kept->network(), trust->network());
    }
  }
  return trust;
}

absl::Status KeepTrust(const Post& post, const ledger::Trust& trust,
                       std::optional<bool> needs_segments = std::nullopt) {
  RETURN_IF_ERROR(RenewTrustFile(post.bundle, trust, needs_segments));
  return ReadNewestTrustFile(post.bundle).status();  // it remembers
}

// `kept` is the post's snapshot so far. The bundle says that it needs segments for as long as an index may lie beside it. It is
// written only when all segments have proved to be right, so a refused import neither switches a post nor chooses its network.
absl::StatusOr<Synced> KeepAll(const Post& post, const ledger::Trust& trust, bool is_trust_kept,
                               const std::optional<ProvedSnapshot>& kept, const ProvedSnapshot& snapshot) {
  const std::string file = SnapshotBeside(post.bundle);
  const bool said = BundleNeedsSegments(post.bundle);
  const bool was_in_segments = said || (kept && kept->statuses.is_index());
  const bool in_segments =
      post.layout == SnapshotLayout::kAsBefore ? was_in_segments : post.layout == SnapshotLayout::kSegments;
  const auto keep_trust = [&] {
    return is_trust_kept && (said || !in_segments) ? absl::OkStatus()
                                                   : KeepTrust(post, trust, said || in_segments);
  };
  RETURN_IF_ERROR(KeepSnapshot(file, snapshot.statuses, trust.network(), in_segments, keep_trust));
  if (said && !in_segments) RETURN_IF_ERROR(KeepTrust(post, trust, false));
  ForgetRefusals(file, trust.network(), snapshot.head.size);
  return Synced{trust.network(), snapshot.head.size, snapshot.head.time_ms,
                snapshot.statuses.head().head.status_count};
}

// Tells whether the trust's date is the head in the files, signed anew. A copy on a stick has only the signatures in the
// file, so those must not get old.
bool IsOnlySignedAnew(const CheckedSnapshot& checked, const ledger::Trust& trust, const std::string& file) {
  constexpr uint64_t kRewrittenAfterMs = 3'600'000;
  const auto& date = trust.date();
  return checked.statuses && date && date->head.head == checked.statuses->head().head &&
         date->time_ms >= checked.time_ms && date->time_ms < checked.time_ms + kRewrittenAfterMs &&
         checked.stamp == StampOfSnapshot(file);
}

// Gets a snapshot from a source.
class Download {
 public:
  Download(const SnapshotSource& source, const Post& post, const Observer& observer, ledger::Trust& trust)
      : source_(source),
        post_(post),
        observer_(observer),
        trust_(trust),
        parts_(SnapshotBeside(post.bundle) + ".parts") {}

  uint64_t received_bytes() const { return received_bytes_; }

  absl::StatusOr<ledger::StatusSnapshot> Get(const std::optional<ProvedSnapshot>& kept, bool is_checked) {
    // An update would carry damage on.
    if (kept && (kept->statuses.is_index() || is_checked || kept->statuses.CheckSegments().ok())) {
      auto next = Updated(*kept);
      // The update may have come upon damage that the files' metadata did not show.
      if (kept->statuses.is_index() && absl::IsInvalidArgument(next.status())) next = Updated(*kept);
      if (!absl::IsOutOfRange(next.status())) return next;
    }
    const bool resumes = files::FileExists(parts_.string());
    auto whole = Whole();
    // What an earlier call has left may be too old, or false.
    return resumes && IsNoUse(whole.status()) ? Whole() : std::move(whole);
  }

 private:
  static bool IsNoUse(const absl::Status& status) {
    return absl::IsOutOfRange(status) || absl::IsInvalidArgument(status);
  }

  absl::StatusOr<Bytes> Read(Part::Kind kind, uint64_t number) {
    ASSIGN_OR_RETURN(Bytes bytes, source_.read({kind, number}));
    received_bytes_ += bytes.size();
    return bytes;
  }

  absl::StatusOr<ledger::SnapshotUpdate> Update(uint64_t since) {
    ASSIGN_OR_RETURN(const Bytes bytes, Read(Part::Kind::kUpdate, since));
    ASSIGN_OR_RETURN(ledger::SnapshotUpdate update, ledger::DecodeUpdate(bytes, trust_.network()));
    // The members may have changed during a long download.
    if (const auto head = trust_.VerifyHead(update.head); !head.ok() || head->newer_registry) {
      RETURN_IF_ERROR(source_.follow(trust_));
      RETURN_IF_ERROR(KeepTrust(post_, trust_));
    }
    const auto head = trust_.VerifyHead(update.head);
    if (!head.ok()) return absl::InvalidArgumentError("snapshot update: " + head.message());
    return update;
  }

  // Fails with OutOfRange if the whole snapshot has to be downloaded, which can be resumed.
  absl::StatusOr<ledger::StatusSnapshot> Updated(const ProvedSnapshot& kept) {
    constexpr size_t kMostMended = 64;
    const SegmentFolder folder(SnapshotBeside(post_.bundle));
    const std::vector<uint64_t> damaged =
        kept.statuses.is_index() ? folder.FindDamaged(kept.statuses) : std::vector<uint64_t>();
    if (!damaged.empty()) {
      observer_.note(fmt::format("{} has missing or damaged segments ({} of {}): getting new ones",
                                 folder.path(), damaged.size(), kept.statuses.segment_count()));
    }
    if (damaged.size() > kMostMended) return absl::OutOfRangeError("too many segments are damaged");
    uint64_t since = kept.head.size;
    std::vector<ledger::SnapshotSegment> replacements;
    for (const uint64_t number : damaged) {
      ASSIGN_OR_RETURN(const Bytes bytes, Read(Part::Kind::kSegment, number));
      ASSIGN_OR_RETURN(ledger::SnapshotSegment segment, ledger::DecodeSegment(bytes));
      if (segment.number != number) return absl::InvalidArgumentError("snapshot segment: has another number");
      since = std::min(since, segment.size);
      replacements.push_back(std::move(segment));
    }
    ASSIGN_OR_RETURN(const ledger::SnapshotUpdate update, Update(since));
    return kept.statuses.Updated(update, replacements);
  }

  absl::StatusOr<ledger::SnapshotSegment> Segment(uint64_t number) {
    const std::string file = (parts_ / std::to_string(number)).string();
    auto kept = ledger::DecodeSegment(files::ReadWholeFile(file, ledger::kMaxSnapshotPartBytes).value_or(""));
    if (kept.ok()) return kept;
    ASSIGN_OR_RETURN(const Bytes bytes, Read(Part::Kind::kSegment, number));
    ASSIGN_OR_RETURN(ledger::SnapshotSegment segment, ledger::DecodeSegment(bytes));
    RETURN_IF_ERROR(CreateFolderForOwnerOfParent(parts_.string()));
    RETURN_IF_ERROR(files::WriteFileAtomically(file, bytes));
    return segment;
  }

  // The signed head says how many segments there are, so a source cannot send them without end.
  absl::StatusOr<ledger::StatusSnapshot> Assemble() {
    const auto& date = trust_.date();
    if (!date) return absl::UnavailableError("no head is final yet: ask again");
    const uint64_t count = ledger::SegmentCount(date->head.head.status_count);
    uint64_t since = date->head.head.size;
    size_t bytes = 0;
    std::vector<ledger::SnapshotSegment> segments;
    while (segments.size() < count) {
      ASSIGN_OR_RETURN(ledger::SnapshotSegment segment, Segment(segments.size()));
      since = std::min(since, segment.size);
      bytes += segment.runs.size();
      if (bytes > ledger::kMaxSnapshotBytes)
        return absl::InvalidArgumentError("the snapshot is above 256 MiB");
      segments.push_back(std::move(segment));
      observer_.progress(segments.size(), count);
    }
    ASSIGN_OR_RETURN(const ledger::SnapshotUpdate update, Update(since));
    return ledger::StatusSnapshot::Assemble(segments, update);
  }

  absl::StatusOr<ledger::StatusSnapshot> Whole() {
    auto snapshot = Assemble();
    std::error_code ignored;
    if (snapshot.ok() || IsNoUse(snapshot.status())) std::filesystem::remove_all(parts_, ignored);
    return snapshot;
  }

  const SnapshotSource& source_;
  const Post& post_;
  const Observer& observer_;
  ledger::Trust& trust_;
  const Path parts_;
  uint64_t received_bytes_ = 0;
};

absl::StatusOr<Bytes> GetFromWeb(http::Connection& web, const std::string& url, const std::string& name) {
  ASSIGN_OR_RETURN(
      std::vector<http::Answer> answers,
      web.Get({&name, 1}, name == "membership" ? ledger::kMaxMemberHistoryBytes : http::kUsualAnswerBytes));
  const int status = answers.front().status;
  if (status == 200) return std::move(answers.front().body);
  const std::string what = fmt::format("{} answers {} for {}", url, status, name);
  if (status == 416) return absl::OutOfRangeError(what);
  return status >= 500 ? absl::UnavailableError(what)
                       : absl::InvalidArgumentError(what + ": name the HTTP port of a node or mirror");
}

// The files are judged by all that the post knows. So a bundle that leaves out a change of voters cannot bring their keys back.
absl::StatusOr<Synced> TakeOver(
    const std::string& bundle, const ledger::Trust& brought,
    const std::function<absl::StatusOr<ProvedSnapshot>(const ledger::Trust&)>& prove, const Post& post) {
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, LockPost(post));
  ASSIGN_OR_RETURN(const std::optional<ledger::Trust> own, TrustOf(post));
  ledger::Trust trust = own.value_or(brought);
  if (brought.network() != trust.network()) return OtherNetwork(bundle, brought.network(), trust.network());
  const std::optional<ProvedSnapshot> kept = ReadNewestSnapshot(SnapshotBeside(post.bundle), trust, NoNote);
  RETURN_IF_ERROR(Annotate(Merge(brought, trust), bundle));
  ASSIGN_OR_RETURN(const ProvedSnapshot next, prove(trust));
  if (kept) RETURN_IF_ERROR(MayReplace(*kept, next));
  if (next.head.newer_registry) {
    return absl::InvalidArgumentError(bundle + ": lacks changes of the members that the snapshot covers");
  }
  static_cast<void>(RenewDate(next.statuses.head(), trust));  // it is verified
  ASSIGN_OR_RETURN(Synced synced, KeepAll(post, trust, /*is_trust_kept=*/false, kept, next));
  synced.is_first = !own;
  return synced;
}

}  // namespace

Post PostOf(const std::string& profile) {
  return {profile + ".trust.json", profile};
}

absl::StatusOr<Synced> SyncFrom(const SnapshotSource& source, const Post& post, const Observer& observer,
                                CheckedSnapshot* checked) {
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, LockPost(post));
  ASSIGN_OR_RETURN(std::optional<ledger::Trust> trust, TrustOf(post));
  if (!trust) {
    return absl::FailedPreconditionError(fmt::format(
        "a server must not choose the network: name a profile, or put the network's trust bundle at {}",
        post.bundle));
  }
  RETURN_IF_ERROR(source.follow(*trust));
  RETURN_IF_ERROR(KeepTrust(post, *trust));
  const std::string file = SnapshotBeside(post.bundle);
  if (const auto& date = trust->date();
      date && checked != nullptr && IsOnlySignedAnew(*checked, *trust, file)) {
    RETURN_IF_ERROR(KeepRenewedHead(file, date->head, trust->network()));
    return Synced{trust->network(), date->head.head.size, date->time_ms, date->head.head.status_count};
  }
  std::optional<ProvedSnapshot> kept = ReadNewestSnapshot(file, *trust, [&](const std::string&) {
    observer.note(file + " is damaged, outdated or foreign: getting a new one");
  });
  const bool is_checked = kept && !kept->statuses.is_index() && checked != nullptr && checked->statuses &&
                          !checked->statuses->is_index() &&
                          checked->statuses->head().head == kept->statuses.head().head;
  if (is_checked) {
    ASSIGN_OR_RETURN(kept->statuses, checked->statuses->Updated({kept->statuses.head(), 0, {}}));
  }
  Download download(source, post, observer, *trust);
  absl::StatusOr<ledger::StatusSnapshot> statuses = download.Get(kept, is_checked);
  if (!statuses.ok()) return WithReason(statuses.status(), kSnapshotNotRenewed);
  ASSIGN_OR_RETURN(ProvedSnapshot next, Prove(*std::move(statuses), *trust));
  // Another node may not have the newest signatures of the same head yet.
  const absl::Status newer = kept ? MayReplace(*kept, next) : absl::OkStatus();
  const bool stays = kept && absl::IsFailedPrecondition(newer) && next.head.size == kept->head.size;
  if (stays) {
    // Only the signatures stay, because the kept segments may be damaged.
    ASSIGN_OR_RETURN(next.statuses, next.statuses.Updated({kept->statuses.head(), 0, {}}));
    next.head = kept->head;
  } else {
    RETURN_IF_ERROR(newer);
  }
  ASSIGN_OR_RETURN(Synced synced, KeepAll(post, *trust, /*is_trust_kept=*/true, kept, next));
  if (checked != nullptr) *checked = {next.statuses, synced.time_ms, StampOfSnapshot(file)};
  synced.received_bytes = download.received_bytes();
  return synced;
}

SnapshotSource SourceAt(api::Client& client) {
  const auto follow = [&client](ledger::Trust& trust) -> absl::Status {
    ASSIGN_OR_RETURN(const api::NewestHead newest, client.Head());
    RETURN_IF_ERROR(FollowMembers(client, trust).status());
    return SetDate(newest.head, client.NodeName(), trust);
  };
  const auto read = [&client](Part part) { return client.ReadSnapshot(part); };
  return {follow, read};
}

absl::StatusOr<Synced> SyncFromNodes(const Post& post, const Observer& observer, CheckedSnapshot* checked) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(post.profile, observer.note));
  // The post's files are not locked while silent nodes are waited for.
  const absl::StatusOr<ReachedNodes> nodes = ReachNodes(profile);
  // A mistake in the post's own files is reported before an outage.
  const SnapshotSource away{[&](ledger::Trust&) { return nodes.status(); },
                            [&](Part) { return nodes.status(); }};
  ASSIGN_OR_RETURN(Synced synced,
                   SyncFrom(nodes.ok() ? SourceAt(*nodes->client) : away, post, observer, checked));
  const std::shared_ptr<HeadWatch> watch = HeadWatch::Of(profile);
  synced.stall = watch->StallOf(nodes.value().first_node);
  if (synced.stall.ok() && nodes->client->NodeName() != nodes->first_node)
    synced.silent_node = nodes->first_node;
  synced.is_from_nodes = true;
  synced.is_cut_off = watch->Look().is_cut_off;
  return synced;
}

absl::StatusOr<Synced> SyncFromWeb(const std::string& url, const Post& post, const Observer& observer) {
  ASSIGN_OR_RETURN(const std::unique_ptr<http::Connection> web,
                   http::Connection::To(url.ends_with('/') ? url : url + "/", ""));
  std::optional<uint64_t> stalled_at_ms;
  const auto follow = [&](ledger::Trust& trust) -> absl::Status {
    ASSIGN_OR_RETURN(const Bytes genesis, GetFromWeb(*web, url, "genesis"));
    const Digest network = ledger::NetworkId(genesis);
    if (network != trust.network()) return OtherNetwork(url, network, trust.network());
    ASSIGN_OR_RETURN(const Bytes head, GetFromWeb(*web, url, "head"));
    const auto shown = ledger::DecodeSignedHead(head, network);
    // The history can have megabytes, and the head shows whether it has anything new.
    if (!shown.ok() || shown->head.registry_digest != trust.membership().registry_digest) {
      ASSIGN_OR_RETURN(const Bytes membership, GetFromWeb(*web, url, "membership"));
      RETURN_IF_ERROR(Annotate(trust.FollowFile(membership), url));
    }
    if (shown.ok()) {
      const auto facts = trust.VerifyHead(*shown, {});
      if (facts.ok() && facts->time_ms + kMaxLagMs < NowMs()) stalled_at_ms = facts->time_ms;
    }
    return SetDate(head, url, trust);
  };
  const auto read = [&](Part part) {
    const char* const kind = part.kind == Part::Kind::kSegment ? "segment" : "update";
    return GetFromWeb(*web, url, fmt::format("status/{}/{}", kind, part.number));
  };
  absl::StatusOr<Synced> synced = SyncFrom({follow, read}, post, observer);
  if (!stalled_at_ms) return synced;
  observer.note(
      fmt::format("warning: {} has stalled, or this machine's clock is ahead: it knows nothing after {}{}",
                  url, TimeText(*stalled_at_ms), post.profile.empty() ? "" : ". Asking the profile's nodes"));
  if (post.profile.empty()) return synced;
  absl::StatusOr<Synced> newer = SyncFromNodes(post, observer);
  if (newer.ok()) return newer;
  observer.note("warning: the nodes have given nothing newer: " + std::string(newer.status().message()));
  return synced;
}

absl::StatusOr<Synced> Import(const std::string& bundle, const std::string& snapshot, const Post& post) {
  ASSIGN_OR_RETURN(const ledger::Trust brought, ReadTrustFile(bundle));
  return TakeOver(
      bundle, brought, [&](const ledger::Trust& trust) { return ReadSnapshotFile(snapshot, trust); }, post);
}

absl::StatusOr<Synced> Import(const ledger::Trust& brought, ledger::StatusSnapshot statuses,
                              const Post& post) {
  return TakeOver(
      "the export", brought, [&](const ledger::Trust& trust) { return Prove(std::move(statuses), trust); },
      post);
}

}  // namespace symbolon::offline
