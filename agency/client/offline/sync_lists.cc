#include "client/offline/sync_lists.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>

#include <algorithm>
#include <future>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "api/status_list_numbers.h"
#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/list_cache.h"
#include "client/documents/outdated_note.h"
#include "client/files.h"
#include "client/kept_files.h"
#include "client/nodes/background.h"
#include "client/nodes/connect.h"
#include "client/nodes/head_watch.h"
#include "client/nodes/patience.h"
#include "client/offline/snapshot_file.h"
#include "files/atomic_file.h"

namespace symbolon::offline {
namespace {

constexpr size_t kMostLists = 20'000;
constexpr absl::Duration kBetweenListSyncs = absl::Minutes(15);

using AskedNode = Background<absl::StatusOr<std::map<uint64_t, Bytes>>>;
using AskedNodes = std::multimap<std::string, AskedNode>;  // by agency

absl::StatusOr<std::map<uint64_t, Bytes>> ReadLists(api::Client& client, uint64_t first,
                                                    const KnownLists& known) {
  const std::string node = client.NodeName();
  constexpr size_t kMostBytes = 64 << 20;
  Bytes fingerprints;
  std::map<std::string, ByteView> by_mention;
  for (const auto& [fingerprint, token] : known) {
    fingerprints += fingerprint;
    by_mention["=" + ToHex(fingerprint)] = token;
  }
  std::map<uint64_t, Bytes> tokens;
  for (uint64_t bytes = 0; bytes < kMostBytes;) {
    const absl::StatusOr<Bytes> lines =
        client.ReadSnapshot({api::SnapshotPart::Kind::kStatusLists, first, fingerprints});
    RETURN_IF_ERROR(lines.status());
    if (lines->empty()) return tokens;
    bytes += lines->size();
    for (const auto line : absl::StrSplit(absl::string_view(lines->data(), lines->size() - 1), '\n')) {
      const std::pair<std::string, Bytes> list = absl::StrSplit(line, ' ');
      uint64_t number = 0;
      if (!absl::SimpleAtoi(list.first, &number) || number < first || tokens.size() == kMostLists)
        return absl::DataLossError(node + " gives status lists that make no sense");
      first = number + 1;
      const auto mentioned = by_mention.extract(list.second);  // only once, so that memory stays bounded
      tokens[number] = mentioned ? Bytes(mentioned.mapped()) : list.second;
    }
  }
  return absl::ResourceExhaustedError(node + " has more than 64 MiB of status lists");
}

// A registrar may have handed a list to any node of its agency, also to a mirror.
AskedNodes AskAllForLists(const ClientProfile& profile, const ledger::Trust& trust, uint64_t first,
                          int timeout_ms, std::vector<Bytes> at_hand = {},
                          const std::string& only_agency = "") {
  const auto known = std::make_shared<KnownLists>();
  at_hand.resize(std::min(at_hand.size(), kMostLists));
  for (Bytes& token : at_hand) (*known)[api::ListFingerprint(token)].swap(token);
  const auto ask = [=, watch = HeadWatch::Of(profile)](
                       const std::string& node) -> absl::StatusOr<std::map<uint64_t, Bytes>> {
    RETURN_IF_ERROR(watch->silent().Check(node));
    const auto began = std::chrono::steady_clock::now();
    auto lists = ListsAtNode(profile, node, first, timeout_ms, *known);
    watch->silent().Observe(node, began, lists.status());
    return lists;
  };
  AskedNodes asked;
  const auto is_wanted = [&](const std::string& agency) {
    return only_agency.empty() || agency == only_agency;
  };
  for (const ledger::Member& node : trust.membership().in_force.members) {
    if (is_wanted(node.agency)) asked.emplace(node.agency, AskedNode::Start(std::bind_front(ask, node.name)));
  }
  if (!profile.mirror.empty() && is_wanted(profile.agency))
    asked.emplace(profile.agency, AskedNode::Start(std::bind_front(ask, profile.node)));
  return asked;
}

// Every node is told of a revoked signer. So once most have answered, an unwell one delays the verdict by a second at most.
std::vector<absl::StatusOr<std::map<uint64_t, Bytes>>> AnswersOfMost(AskedNodes asked) {
  using std::chrono::steady_clock;
  std::vector<absl::StatusOr<std::map<uint64_t, Bytes>>> answers;
  size_t good = 0;
  for (auto deadline = steady_clock::time_point::max();
       answers.size() < asked.size() && steady_clock::now() < deadline;) {
    for (auto& [agency, call] : asked) {
      if (!call.valid() || !call.EndsWithin(std::chrono::milliseconds(5))) continue;
      if (answers.emplace_back(call.Take()).ok() && ++good == asked.size() / 2 + 1)
        deadline = steady_clock::now() + std::chrono::seconds(1);
    }
  }
  return answers;
}

absl::Status TakeFromNodes(const Post& post, const ledger::Trust& trust, documents::ListCache& cache,
                           int64_t now_s) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(post.profile));
  AskedNodes asked = AskAllForLists(profile, trust, 0, /*timeout_ms=*/10'000, cache.Tokens());
  bool has_answer = false;
  std::map<std::string, absl::Status> outcomes;
  for (auto& [agency, answer] : asked) {
    const auto tokens = answer.Take();
    absl::Status& outcome = outcomes.try_emplace(agency, tokens.status()).first->second;
    if (!tokens.ok()) continue;
    outcome = absl::OkStatus();
    has_answer = true;
    for (const auto& [number, token] : *tokens) {
      // A node also keeps the lists of offices that have stopped signing.
      const absl::Status taken = cache.Take(token, documents::Issuers(trust), now_s);
      const bool has_ended = absl::IsFailedPrecondition(taken) ||
                             ReasonOf(taken) == documents::kSignerRevoked ||
                             (api::IsRevokedSigner(token) && absl::IsInvalidArgument(taken));
      if (!has_ended) outcome.Update(taken);
    }
  }
  // Only a verifier with this profile would ask again.
  if (has_answer && documents::ListsBeside(post.profile) == documents::ListsBeside(post.bundle))
    cache.revoked().NoteAsked();
  absl::Status first;
  for (const auto& [agency, outcome] : outcomes) first.Update(Annotate(outcome, agency));
  return first;
}

// A node keeps serving a list after its office has stopped signing, so only the ledger tells that it lacks a change.
absl::Status NoteOutdatedLists(const Post& post, const ledger::Trust& trust,
                               const documents::ListCache& cache, int64_t now_s) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(post.profile));
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> nodes, Connect(profile, /*timeout_ms=*/10'000));
  const auto ask = [&](const documents::ListOnLedger& list) -> absl::StatusOr<documents::ListStanding> {
    if (list.network != trust.network()) return documents::ListStanding();
    ASSIGN_OR_RETURN(const api::MissedChange missed, AskForMissedChange(*nodes, list.scope));
    if (missed.entry == 0) return documents::ListStanding();
    return documents::ListStanding{documents::ListStanding::kOutdated, missed.time_ms};
  };
  return cache.NoteOutdatedLists(trust, now_s, ask);
}

}  // namespace

bool AreListsDue(absl::Time last_download, absl::Time now) {
  return now < last_download || now >= last_download + kBetweenListSyncs;
}

absl::StatusOr<api::MissedChange> AskForMissedChange(api::Client& node, const api::ListScope& list) {
  constexpr int kBusyNodeMs = 10'000;
  const api::SnapshotPart question{.kind = api::SnapshotPart::Kind::kMissedChange, .scope = &list};
  absl::StatusOr<Bytes> answer = node.ReadSnapshot(question);
  for (Patience patience(kBusyNodeMs); absl::IsResourceExhausted(answer.status()) && patience.Wait();)
    answer = node.ReadSnapshot(question);
  RETURN_IF_ERROR(answer.status());
  return api::MissedChange::Decode(*answer);
}

absl::StatusOr<std::map<uint64_t, Bytes>> ListsAtNode(const ClientProfile& profile, const std::string& node,
                                                      uint64_t first, int timeout_ms,
                                                      const KnownLists& known) {
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, ConnectTo(profile, node, timeout_ms));
  return ReadLists(*client, first, known);
}

std::vector<Bytes> ListsOfAgency(const ClientProfile& profile, const ledger::Trust& trust,
                                 const std::string& agency, std::vector<Bytes> at_hand) {
  std::vector<Bytes> all;
  for (auto& [owner, answer] :
       AskAllForLists(profile, trust, 0, /*timeout_ms=*/3000, std::move(at_hand), agency)) {
    for (auto& [number, token] : answer.Take().value_or(std::map<uint64_t, Bytes>()))
      all.push_back(std::move(token));
  }
  return all;
}

std::optional<std::map<uint64_t, Bytes>> RevokedSignersAtNodes(const ClientProfile& profile,
                                                               const ledger::Trust& trust) {
  const api::AgencyAuthorities authorities = documents::Issuers(trust).History();
  std::map<uint64_t, Bytes> genuine;
  bool has_answer = false;
  for (const auto& entries :
       AnswersOfMost(AskAllForLists(profile, trust, api::kFirstRevokedSigner, /*timeout_ms=*/3000))) {
    if (!entries.ok()) continue;
    has_answer = true;
    for (const auto& [number, entry] : *entries) {
      if (genuine.contains(number)) continue;
      if (const auto signer = api::ReadRevokedSigner(entry, authorities); signer.ok())
        genuine[signer->Number()] = entry;
    }
  }
  return has_answer ? std::optional(genuine) : std::nullopt;
}

bool LearnRevokedSigners(const ClientProfile& profile, const ledger::Trust& trust,
                         documents::RevokedSigners& known) {
  const auto entries = RevokedSignersAtNodes(profile, trust);
  if (!entries) return false;
  for (const auto& [number, entry] : *entries) known.Take(entry, trust).IgnoreError();
  known.NoteAsked();
  return true;
}

bool LearnRevokedSigners(api::Client& node, const ledger::Trust& trust, documents::RevokedSigners& known) {
  const auto entries = ReadLists(node, api::kFirstRevokedSigner, {});
  if (!entries.ok()) return false;
  for (const auto& [number, entry] : *entries) known.Take(entry, trust).IgnoreError();
  known.NoteAsked();
  return true;
}

std::map<std::string, absl::Status> SpreadRevokedSigner(const ClientProfile& profile,
                                                        const ledger::Trust& trust, const Bytes& entry) {
  const auto hand_over = [&](const std::string& node) -> absl::Status {
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client,
                     ConnectTo(profile, node, /*timeout_ms=*/10'000));
    absl::Status kept = client->PutStatusList(api::kFirstRevokedSigner, entry);
    if (!absl::IsInvalidArgument(kept) && !absl::IsPermissionDenied(kept)) return kept;
    return Annotate(kept, "it may need an upgrade");
  };
  std::map<std::string, std::future<absl::Status>> asked;
  for (const ledger::Member& node : trust.membership().in_force.members)
    asked.emplace(node.name, std::async(std::launch::async, hand_over, node.name));
  std::map<std::string, absl::Status> lacking;
  for (auto& [node, answer] : asked) {
    if (absl::Status kept = answer.get(); !kept.ok()) lacking.emplace(node, std::move(kept));
  }
  return lacking;
}

absl::Status ExportLists(const std::map<uint64_t, Bytes>& tokens, const std::string& folder) {
  const Path lists = documents::ListsBeside(Path(folder) / "head");
  for (const auto& [number, token] : tokens) {
    RETURN_IF_ERROR(files::CreateDirectories(lists));
    RETURN_IF_ERROR(files::WriteFileAtomically(lists / (ToHex(Sha256(token)) + ".jwt"), token));
  }
  return absl::OkStatus();
}

absl::Status ExportListsOfNodes(const ClientProfile& profile, const std::string& folder, const Note& note) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  for (auto& [agency, answer] : AskAllForLists(profile, trust, 0, /*timeout_ms=*/3000)) {
    const auto tokens = answer.Take();
    if (tokens.ok()) RETURN_IF_ERROR(ExportLists(*tokens, folder));
    if (!tokens.ok()) note("the export lacks the status lists that a node of " + agency + " may have");
  }
  return absl::OkStatus();
}

absl::Status CheckPostWrites(const Post& post) {
  std::set<std::string> folders;
  for (const std::string& file : {post.profile, post.bundle}) {
    if (!file.empty())
      folders.insert(
          {Path(file).has_parent_path() ? Path(file).parent_path() : ".", documents::ListsBeside(file)});
  }
  for (const std::string& folder : folders) {
    if (absl::Status tried = CheckWritable(folder); !tried.ok() && !absl::IsNotFound(tried)) return tried;
  }
  return absl::OkStatus();
}

absl::Status ImportLists(const std::string& bundle, const Post& post, bool is_archive) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, ReadNewestTrustFile(post.bundle));
  documents::ListCache own(documents::ListsBeside(post.bundle), /*online=*/false, is_archive);
  absl::Status first;
  for (const Bytes& token : documents::ListCache(documents::ListsBeside(bundle), false).Tokens()) {
    const absl::Status taken =
        own.Take(token, documents::Issuers(trust), static_cast<int64_t>(NowMs() / 1000));
    if (ReasonOf(taken) != documents::kSignerRevoked) first.Update(taken);
  }
  if (!is_archive)
    first.Update(
        documents::CopyOutdatedNotes(documents::ListsBeside(bundle), documents::ListsBeside(post.bundle)));
  return first;
}

absl::Status SyncLists(const Post& post, const ListSources& sources) {
  const std::string folder = documents::ListsBeside(post.bundle);
  if (!post.profile.empty() && documents::ListsBeside(post.profile) != folder)
    ImportLists(post.profile, post).IgnoreError();
  ASSIGN_OR_RETURN(const ledger::Trust trust, ReadNewestTrustFile(post.bundle));
  const auto now_s = static_cast<int64_t>(NowMs() / 1000);
  documents::ListCache cache(folder, /*online=*/true);
  absl::Status status = sources.nodes ? TakeFromNodes(post, trust, cache, now_s) : absl::OkStatus();
  if (!sources.web_port.empty()) {
    const std::string url(absl::StripSuffix(sources.web_port, "/"));
    status.Update(cache.AskForRevoked(url + "/statuslists", trust));
  }
  if (sources.web)
    status.Update(
        cache.Renew({sources.addresses.begin(), sources.addresses.end()}, documents::Issuers(trust), now_s));
  if (!sources.nodes) return status;
  absl::Status noted = NoteOutdatedLists(post, trust, cache, now_s);
  // The office may have signed a new list since the nodes were asked.
  if (absl::IsFailedPrecondition(noted)) {
    status.Update(TakeFromNodes(post, trust, cache, now_s));
    noted = NoteOutdatedLists(post, trust, cache, now_s);
  }
  if (status.ok() || noted.ok()) return status.ok() ? noted : status;
  return {status.code(), std::string(status.message()) + "; " + std::string(noted.message())};
}

}  // namespace symbolon::offline
