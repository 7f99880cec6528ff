#include "client/audit/audit.h"

#include <fmt/format.h>

#include <filesystem>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/audit_state.h"
#include "client/audit/entry_json.h"
#include "client/audit/export.h"
#include "client/audit/export_writer.h"
#include "client/audit/replay.h"
#include "client/file_stamp.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "files/atomic_file.h"
#include "ledger/checkpoint/checkpoint.h"
#include "ledger/index.h"
#include "ledger/merkle/proof.h"

namespace symbolon {
namespace {

constexpr size_t kMaxHeadFile = ledger::kMaxMemberHistoryBytes;  // It may be a trust bundle.
constexpr uint64_t kEntriesOfPage = 50;

// A bundle without a date still proves its decisions.
LaterEntries KnownTo(const ledger::Trust& trust) {
  LaterEntries known{0, 0, "the trust bundle"};
  if (trust.date()) known = {trust.date()->head.head.size, trust.date()->time_ms, known.proved_by};
  if (trust.followed().empty()) return known;
  const auto last = ledger::DecodeEntryHeader(trust.followed().back());
  return last.ok() && last->index > known.size ? LaterEntries{last->index, last->time_ms, known.proved_by}
                                               : known;
}

// A file that cannot be read gets its error from the replay.
std::vector<SeenHead> HeadsAtHand(const ledger::Trust& trust, const std::string& since_file,
                                  const AuditState* state) {
  std::vector<SeenHead> heads;
  const auto add = [&](const std::string& source, const std::string& file) {
    const auto head = ledger::DecodeSignedHead(HeadIn(file).value_or(""), trust.network());
    if (head.ok()) heads.push_back({source, *head});
  };
  if (!since_file.empty()) add(since_file, since_file);
  if (state != nullptr) add("the last audit", state->head_file());
  if (trust.date()) heads.push_back({"the trust bundle", trust.date()->head});
  return heads;
}

// Only the head is signed. A reader of the report goes by its other fields, so an edited one must not seem confirmed.
absl::Status CheckReportStatesHead(const std::string& file, const ledger::Head& head) {
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(file, kMaxHeadFile));
  const Json report = ParseJson(bytes);
  if (!report.is_object()) return absl::OkStatus();
  if (report.value("ok", Json()) == false)
    return WithReason(absl::FailedPreconditionError(fmt::format(
                          "{}: is the report of a failed audit, so it is no start for another. Give --since "
                          "the last report that has passed. "
                          "If this one has replaced it, it is kept beside it, with \".kept-\" in its name",
                          file)),
                      "failed_audit");
  const Json proved = {
      {"entries", head.size}, {"root", ToHex(head.ledger_root)}, {"status_root", ToHex(head.status_root)}};
  for (const auto& [field, value] : proved.items()) {
    if (report.value(field, value) != value)
      return absl::DataLossError(
          fmt::format("{}: was edited: its field `{}` is not what the voters have signed", file, field));
  }
  return absl::OkStatus();
}

// Also the heads that `trust` refuses, because they may be those of a fork's other side.
LaterEntries AddHeadsOfNodes(const ClientProfile& profile, const ledger::Trust& trust,
                             std::vector<SeenHead>& heads) {
  constexpr int kTimeoutMs = 3000;
  LaterEntries known = KnownTo(trust);
  for (NodeHead& other : AskAllNodes(profile, trust, kTimeoutMs)) {
    if (other.size > known.size) known = {other.size, other.time_ms, other.node.name};
    if (other.head.head.size != 0)
      heads.push_back({other.node.name, other.head, true, std::move(other.evidence)});
  }
  return known;
}

Audited Forked(Audited audit, Fork fork, const std::string& file_prefix) {
  const std::string file = fmt::format("{}-{}", file_prefix, fork.evidence.second.head.size);
  if (files::WriteFileAtomically(file, EncodeEvidence(audit.trust->network(), fork.evidence)).ok())
    fork.file = file;
  ledger::AuditFinding& finding = audit.report.finding.emplace();
  finding.check = ledger::AuditCheck::kHead;
  finding.entry_index = fork.evidence.first.head.size;
  finding.detail = Describe(fork);
  audit.fork = std::move(fork);
  return audit;
}

// A node that is well may be a moment behind the others. Gives a smaller head in the end.
absl::StatusOr<Bytes> HeadOfSize(api::Client& client, const Digest& network, uint64_t size) {
  constexpr int kHeadLagMs = 2000;
  for (Patience patience(kHeadLagMs);;) {
    ASSIGN_OR_RETURN(api::NewestHead newest, client.Head());
    const auto head = ledger::DecodeSignedHead(newest.head, network);
    if (!head.ok() || head->head.size >= size || !patience.Wait()) return std::move(newest.head);
  }
}

// What both audits begin with. It adds the heads to the plan, whose `since_name` is the earlier head's file. The newest head has
// been verified. `date` is the one that the trust had before this audit.
absl::StatusOr<std::unique_ptr<Replay>> StartReplay(const Observer& observer, ReplayPlan plan,
                                                    std::optional<SavedAudit> saved,
                                                    const std::optional<ledger::TrustDate>& date,
                                                    Audited& out) {
  const ledger::Trust& trust = *out.trust;
  ASSIGN_OR_RETURN(const ledger::SignedHead end, ledger::DecodeSignedHead(out.head, trust.network()));
  out.head_time_ms = trust.VerifyHead(end)->time_ms;
  plan.head = out.head;
  // A consistency proof covers only the ledger root, but posts also rely on the date's status root.
  if (date && date->head.head.size <= end.head.size && date->head.head != end.head)
    plan.trusted = date->head.head;
  if (!plan.since_name.empty()) {
    ASSIGN_OR_RETURN(plan.since, HeadIn(plan.since_name));
    ASSIGN_OR_RETURN(const ledger::SignedHead since, ReadHead(plan.since, trust, plan.since_name));
    RETURN_IF_ERROR(CheckReportStatesHead(plan.since_name, since.head));
    out.earlier = since.head;
    out.earlier_time_ms = trust.VerifyHead(since)->time_ms;
  }
  const bool was_saved = saved.has_value();
  const AuditState* const state = plan.state;
  ASSIGN_OR_RETURN(std::unique_ptr<Replay> replay,
                   Replay::Start(observer, trust, std::move(plan), std::move(saved)));
  out.resumed = state != nullptr && state->resumes();
  if ((was_saved && replay->begin() > 1) || out.resumed)
    observer.note(fmt::format("going on after entry {}", replay->begin() - 1));
  if (state != nullptr) out.verified_before = replay->begin() - 1;
  return replay;
}

absl::StatusOr<std::optional<SavedAudit>> SavedIn(const std::string& progress_file) {
  if (progress_file.empty()) return std::nullopt;
  return LoadSavedAudit(progress_file);
}

// Of an export: by what it is checked, and whether its head is good. A damaged list of members is found in the end. Until then
// the entries tell who the nodes were. Unimplemented means that the members have changed under rules that are too new.
absl::Status CheckHead(ExportReader& reader, ledger::Trust& trust) {
  const ledger::Trust given = trust;
  const absl::Status followed = reader.FollowMembers(trust);
  const absl::Status status = ReadHead(reader.head().head, trust, "head").status();
  if (followed.ok() && status.ok()) return absl::OkStatus();
  trust = given;
  const absl::Status rules = FollowMembersInEntries(reader, trust);
  const absl::Status by_entries = ReadHead(reader.head().head, trust, "head").status();
  if (by_entries.ok()) return absl::OkStatus();
  if (absl::IsUnimplemented(followed)) RETURN_IF_ERROR(rules);
  return status.ok() ? by_entries : status;
}

// Another copy of the same export has another name, even in the same place, and so has another export.
std::string NameOfExport(const ExportReader& reader) {
  std::error_code ignored;  // The head still tells exports apart.
  const std::string place = std::filesystem::canonical(reader.folder(), ignored).string();
  return ToHex(Sha256({place, StampOfFile(place + "/head"), reader.head().head}));
}

// The size that the nodes have signed, by the checkpoint; 0 if it cannot be read.
uint64_t SizeInCheckpoint(ByteView checkpoint) {
  const auto note = ledger::ParseNote(checkpoint);
  const auto read = note.ok() ? ledger::ParseCheckpoint(note->text) : note.status();
  return read.ok() ? read->size : 0;
}

// Judges all entries. An error is that of a file, unless there is a finding.
absl::Status ReplayExport(ExportReader& reader, uint64_t size, Replay& replay) {
  for (uint64_t index = replay.begin(); index <= size; ++index) {
    absl::StatusOr<ExportedEntry> entry = reader.Read(index, size);
    if (!entry.ok()) {
      RETURN_IF_ERROR(replay.Drain());  // what is wrong before comes first
      return entry.status();
    }
    const absl::Status added =
        replay.Add([&reader, index, entry = *std::move(entry)]() -> absl::StatusOr<Replay::Entry> {
          ASSIGN_OR_RETURN(const Bytes body, reader.ReadBody(index));
          Replay::Entry read{ledger::DecodeEntry(entry.header, body), {entry.leaf_hash, std::nullopt}};
          // Where they differ, the entry is damaged. It may only look as if it had newer rules.
          if (read.entry.leaf_hash == entry.leaf_hash) RETURN_IF_ERROR(ledger::CheckRules(entry.header));
          return read;
        });
    RETURN_IF_ERROR(added);
  }
  return replay.Drain();
}

// A file that cannot be read, of those with this entry.
std::string UnreadableFile(const ExportReader& reader, uint64_t index, uint64_t size) {
  const ledger::TileId tile{0, (index - 1) / ledger::kTileWidth};
  const uint32_t width = ledger::TileWidthAt(size, tile);
  if (!reader.ReadTile(tile, size).ok()) return ledger::TilePath(tile, width);
  return reader.ReadBody(index).ok() ? ledger::EntriesPath(tile.index, width) : BodyPath(index);
}

// In which file the damage is.
absl::Status Locate(ExportReader& reader, const ledger::Head& head, ledger::AuditFinding& finding) {
  if (finding.check == ledger::AuditCheck::kBody) finding.part = BodyPath(finding.entry_index);
  if (finding.check == ledger::AuditCheck::kHead && finding.entry_index == head.size) finding.part = "head";
  if (finding.check != ledger::AuditCheck::kLeaf) return absl::OkStatus();
  ASSIGN_OR_RETURN(finding.part, FileNotSigned(reader, head, finding.entry_index));
  return absl::OkStatus();
}

// The registry in front of each entry that has changed the members, by its index, and the newest one behind them all.
absl::StatusOr<std::map<uint64_t, std::shared_ptr<const ledger::Registry>>> RegistriesOf(
    const ledger::Trust& trust) {
  std::map<uint64_t, std::shared_ptr<const ledger::Registry>> registries;
  ASSIGN_OR_RETURN(const Bytes genesis, ledger::EncodeGenesis(trust.genesis()));
  ledger::Membership members = ledger::MembershipAtGenesis(trust.genesis(), genesis);
  for (const Bytes& bytes : trust.followed()) {
    ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
    registries[header.index] = members.registry;
    ASSIGN_OR_RETURN(members, ledger::Follow(members, bytes));
  }
  registries[UINT64_MAX] = members.registry;
  return registries;
}

// The node gave it as the entry with this index.
absl::StatusOr<ledger::EntryHeader> ProveEntry(api::Client& client, const Bytes& header, uint64_t index,
                                               const ledger::Head& head) {
  ASSIGN_OR_RETURN(const std::vector<Digest> proof, client.InclusionProof(index, head.size));
  if (!ledger::VerifyInclusion(ledger::EntryLeafHash(header), ledger::LeafOfEntry(index), head.size, proof,
                               head.ledger_root)
           .ok())
    return absl::DataLossError(fmt::format("entry {} is not the one that the nodes have signed", index));
  return ledger::DecodeEntryHeader(header);
}

absl::StatusOr<uint64_t> DateAtNode(api::Client& client, const ledger::Head& head, uint64_t index) {
  Bytes header;
  RETURN_IF_ERROR(client.ReadEntries(index, index, [&](api::LedgerEntry entry) {
    header = std::move(entry.header);
    return absl::OkStatus();
  }));
  ASSIGN_OR_RETURN(const ledger::EntryHeader proved, ProveEntry(client, header, index, head));
  return proved.time_ms;
}

absl::StatusOr<uint64_t> DateInExport(ExportReader& reader, const ledger::Head& head, uint64_t index) {
  ASSIGN_OR_RETURN(const ExportedEntry entry, reader.Read(index, head.size));
  ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(entry.header));
  return header.time_ms;
}

// An export's head with an unknown registry digest passes as one with later decisions. Only the replayed ledger shows whether it
// also has the first `trusted` member headers, which the auditor brought along.
absl::Status CompareTrustedMembers(ExportReader& reader, size_t trusted, const ledger::Membership& replayed,
                                   Audited& audit) {
  const ledger::Trust& trust = *audit.trust;
  ASSIGN_OR_RETURN(const ledger::SignedHead end, ReadHead(audit.head, trust, "head"));
  if (!trust.VerifyHead(end)->newer_registry) return absl::OkStatus();
  for (size_t i = 0; i < trusted; ++i) {
    if (i < replayed.history.size()) {
      ASSIGN_OR_RETURN(const ExportedEntry entry, reader.Read(replayed.history[i], end.head.size));
      if (entry.header == trust.followed()[i]) continue;
    }
    ledger::AuditFinding& finding = audit.report.finding.emplace();
    finding.check = ledger::AuditCheck::kHead;
    finding.entry_index = trust.membership().history[i];
    finding.detail = fmt::format("the trust bundle and the ledger have different members after entry {}",
                                 finding.entry_index);
    break;
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status CompareDatesWithHeads(Audited& audit, const DateOfEntry& date_of,
                                   const std::optional<ledger::SignedHead>& last_head) {
  const ledger::AuditReport& report = audit.report;
  const auto date = [&](uint64_t index) {
    return index == report.entries ? report.last_time_ms : date_of(index);
  };
  const auto compare = [&](uint64_t size, uint64_t time_ms) -> absl::Status {
    if (size < report.entries) RETURN_IF_ERROR(AddDatedBehind(size, time_ms, date, audit.dated_behind));
    return size <= report.entries ? AddDatedAhead(size, time_ms, date, audit.dated_ahead) : absl::OkStatus();
  };
  RETURN_IF_ERROR(compare(report.entries, audit.head_time_ms));
  if (audit.earlier) RETURN_IF_ERROR(compare(audit.earlier->size, audit.earlier_time_ms));
  if (const auto& known = audit.trust->date())
    RETURN_IF_ERROR(compare(known->head.head.size, known->time_ms));
  if (last_head) {
    const auto last = audit.trust->VerifyHead(*last_head);
    if (last.ok()) RETURN_IF_ERROR(compare(last->size, last->time_ms));
  }
  // The head's own time is that of its slowest signer if only a bare quorum has signed.
  ASSIGN_OR_RETURN(const ledger::SignedHead head,
                   ledger::DecodeSignedHead(audit.head, audit.trust->network()));
  uint64_t signed_ms = 0;
  for (const ledger::HeadSignature& signature : head.signatures)
    signed_ms = std::max(signed_ms, signature.time_ms);
  return ExtendDatedBehind(report.entries, signed_ms, date, audit.dated_behind);
}

absl::StatusOr<Bytes> HeadIn(const std::string& file) {
  ASSIGN_OR_RETURN(Bytes bytes, files::ReadWholeFile(file, kMaxHeadFile));
  if (!bytes.starts_with('{')) return bytes;
  const Json json = ParseJson(bytes);
  if (json.is_discarded())
    return absl::InvalidArgumentError(
        fmt::format("{}: is no JSON of at most {} values", file, kMaxJsonValues));
  const Json head = json.is_object() ? json.value("head", Json()) : Json();
  if (head.is_string()) return FromBase64(head.get_ref<const std::string&>());
  return absl::InvalidArgumentError(file + ": has no field head: it says nothing about an earlier ledger");
}

absl::StatusOr<Json> EntriesBefore(const ClientProfile& profile, uint64_t before,
                                   const std::string& since_file) {
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(api::NewestHead newest, client->Head());
  if (!since_file.empty()) {
    ASSIGN_OR_RETURN(newest.head, HeadIn(since_file));
  }
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile, *client));
  ASSIGN_OR_RETURN(const ledger::SignedHead end,
                   ReadHead(newest.head, trust, since_file.empty() ? "the node's newest head" : since_file));
  ASSIGN_OR_RETURN(const auto registries, RegistriesOf(trust));
  Json entries = Json::array();
  uint64_t last = std::min(before == 0 ? 0 : before - 1, end.head.size);
  while (last > 0 && entries.size() < kEntriesOfPage) {
    const uint64_t count = std::min(last, kEntriesOfPage - entries.size());
    std::vector<std::pair<Bytes, ledger::Verdict>> read;
    RETURN_IF_ERROR(client->ReadEntries(last - count + 1, last, [&](api::LedgerEntry entry) {
      if (read.size() == count) return absl::DataLossError("the node gave more entries than were asked for");
      read.emplace_back(std::move(entry.header), static_cast<ledger::Verdict>(entry.verdict));
      return absl::OkStatus();
    }));
    if (read.size() < count) return absl::DataLossError("the node gave fewer entries than were asked for");
    for (; !read.empty(); read.pop_back(), --last) {
      ASSIGN_OR_RETURN(const ledger::EntryHeader header,
                       ProveEntry(*client, read.back().first, last, end.head));
      const ledger::DecodedPayload payload = ledger::DecodePayload(header, {});
      if (!IsListed(payload)) continue;
      const Json action = ActionIn(payload, *registries.lower_bound(last)->second);
      entries.push_back(EntryJson(header, read.back().second, action));
    }
  }
  return entries;
}

absl::StatusOr<Audited> AuditNode(const Observer& observer, const ClientProfile& profile,
                                  const std::string& since_file, Chronicle* chronicle,
                                  const std::string& progress_file, AuditState* state) {
  ASSIGN_OR_RETURN(std::optional<SavedAudit> saved, SavedIn(progress_file));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  Audited out;
  ASSIGN_OR_RETURN(out.trust, LoadTrust(profile));
  const std::optional<ledger::TrustDate> date = out.trust->date();  // The node's head will replace it.
  std::vector<SeenHead> heads = HeadsAtHand(*out.trust, since_file, state);
  const LaterEntries known = AddHeadsOfNodes(profile, *out.trust, heads);
  if (auto fork = FindFork(profile, *out.trust, heads)) return Forked(out, *fork, profile.evidence_file);
  ASSIGN_OR_RETURN(out.head, saved ? saved->head : HeadOfSize(*client, out.trust->network(), known.size));
  ASSIGN_OR_RETURN(out.trust, LoadTrust(profile, *client));  // after the head: it knows who signed
  ASSIGN_OR_RETURN(const ledger::SignedHead end, ReadHead(out.head, *out.trust, "the node's newest head"));
  if (std::ranges::none_of(
          heads, [&](const SeenHead& seen) { return seen.is_of_node && seen.head.head == end.head; })) {
    heads.push_back({saved ? progress_file : client->NodeName(), end, /*is_of_node=*/!saved});
    if (auto fork = FindFork(profile, *out.trust, heads, heads.size() - 1))
      return Forked(out, *fork, profile.evidence_file);
  }
  for (const std::string& voter : out.trust->VotersNow()) {
    const auto seen = std::ranges::find(heads, voter, &SeenHead::source);
    if (seen == heads.end() ? voter != client->NodeName() : seen->lacks_proof)
      out.not_compared.push_back(voter);
  }
  if (known.size > end.head.size) out.later = known;
  const ReplayPlan plan{.since_name = since_file,
                        .chronicle = chronicle,
                        .progress_file = progress_file,
                        .state = state,
                        .source = "a node"};
  ASSIGN_OR_RETURN(const std::unique_ptr<Replay> replay,
                   StartReplay(observer, plan, std::move(saved), date, out));
  const auto add = [&](api::LedgerEntry entry) {
    return replay->Add([entry = std::move(entry)]() -> absl::StatusOr<Replay::Entry> {
      RETURN_IF_ERROR(ledger::CheckRules(entry.header));
      return Replay::Entry{ledger::DecodeEntry(entry.header, entry.body),
                           {std::nullopt, static_cast<ledger::Verdict>(entry.verdict)}};
    });
  };
  absl::Status streamed;
  if (replay->begin() <= end.head.size) streamed = client->ReadEntries(replay->begin(), end.head.size, add);
  const absl::Status judged = replay->Drain();
  if (!replay->auditor().report().finding) {
    RETURN_IF_ERROR(streamed);
    RETURN_IF_ERROR(judged);
  }
  out.report = replay->auditor().Finish();
  if (state != nullptr || !out.Agrees()) return out;  // A state compares the dates of its own index.
  RETURN_IF_ERROR(
      CompareDatesWithHeads(out, [&](uint64_t index) { return DateAtNode(*client, end.head, index); }));
  return out;
}

absl::StatusOr<Audited> AuditBundle(const Observer& observer, const std::string& folder,
                                    const std::string& trust_file, const std::string& since_file,
                                    Chronicle* chronicle, const std::string& progress_file,
                                    const std::function<void(const ledger::State&)>& take_state,
                                    AuditState* state) {
  ASSIGN_OR_RETURN(std::optional<SavedAudit> saved, SavedIn(progress_file));
  ASSIGN_OR_RETURN(ExportReader reader, ExportReader::Open(folder));
  Audited out;
  out.of_export = true;
  out.own_genesis = trust_file.empty();
  ASSIGN_OR_RETURN(
      out.trust, out.own_genesis ? ledger::Trust::FromGenesis(reader.genesis()) : ReadTrustFile(trust_file));
  if (out.own_genesis) {
    observer.note("no --trust given: the export is checked against the genesis that came with it");
  }
  out.head = reader.head().head;
  if (auto fork = FindFork(reader, *out.trust, HeadsAtHand(*out.trust, since_file, state)))
    return Forked(
        out, *fork,
        (std::filesystem::absolute(folder) / "").lexically_normal().parent_path().string() + ".evidence");
  const LaterEntries known = KnownTo(*out.trust);
  const size_t trusted = out.trust->followed_count();
  if (const absl::Status head = CheckHead(reader, *out.trust); !head.ok()) {
    if (absl::IsUnimplemented(head)) return head;  // the program is too old
    const uint64_t size = SizeInCheckpoint(reader.head().checkpoint);
    out.wrong_files.push_back({"head", size, size, fmt::format("is wrong: {}", std::string(head.message()))});
    return out;
  }
  const ledger::Head end = ledger::DecodeSignedHead(out.head, out.trust->network())->head;
  if (known.size > end.size) out.later = known;
  const ReplayPlan plan{.since_name = since_file,
                        .chronicle = chronicle,
                        .progress_file = progress_file,
                        .state = state,
                        .source = NameOfExport(reader)};
  ASSIGN_OR_RETURN(const std::unique_ptr<Replay> replay,
                   StartReplay(observer, plan, std::move(saved), out.trust->date(), out));
  const absl::Status replayed = ReplayExport(reader, end.size, *replay);
  if (absl::IsUnimplemented(replayed)) return replayed;  // the program is too old
  out.report = replay->auditor().Finish();
  if (replay->auditor().report().entries < end.size && !absl::IsCancelled(replayed)) {
    const uint64_t index = out.report.entries + 1;
    out.report.finding.reset();  // it is not too short: a file cannot be read
    const std::string what = absl::IsNotFound(replayed)
                                 ? "is missing"
                                 : fmt::format("cannot be read: {}", std::string(replayed.message()));
    out.wrong_files.push_back({UnreadableFile(reader, index, end.size), index, index, what});
    return out;
  }
  if (out.report.finding) {
    RETURN_IF_ERROR(Locate(reader, end, *out.report.finding));
    if (out.report.finding->check != ledger::AuditCheck::kBody) return out;
    const uint64_t index = out.report.finding->entry_index;
    if (std::error_code none; !std::filesystem::exists(Path(folder) / BodyPath(index), none)) {
      out.report.finding.reset();
      out.wrong_files.push_back({BodyPath(index), index, index, "is missing"});
      return out;
    }
    ASSIGN_OR_RETURN(const ExportedEntry entry, reader.Read(index, end.size));
    if (const auto header = ledger::DecodeEntryHeader(entry.header); header.ok()) out.altered = *header;
    return out;
  }
  const ledger::Membership& members = replay->auditor().state().membership();
  RETURN_IF_ERROR(CompareTrustedMembers(reader, trusted, members, out));
  if (out.report.finding) return out;
  if (take_state) take_state(replay->auditor().state());
  ASSIGN_OR_RETURN(out.wrong_files,
                   CheckOtherFiles(reader, *out.trust, end, members.history, !out.IsIncremental()));
  if (out.IsIncremental()) return out;
  ASSIGN_OR_RETURN(out.unknown_files, UnknownFiles(folder, end.size));
  if (state != nullptr || !out.Agrees()) return out;  // A state compares the dates of its own index.
  RETURN_IF_ERROR(
      CompareDatesWithHeads(out, [&](uint64_t index) { return DateInExport(reader, end, index); }));
  return out;
}

}  // namespace symbolon
