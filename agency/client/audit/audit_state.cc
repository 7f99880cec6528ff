#include "client/audit/audit_state.h"

#include <fmt/format.h>
#include <unistd.h>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/audit_report.h"
#include "client/folder_files.h"
#include "files/atomic_file.h"
#include "files/lock.h"

namespace symbolon {
namespace {

// A reader of the archive loads only this small file, and not the statuses of all attestations.
constexpr char kArchiveFile[] = "/archive.audit-cache";

// A checksum guards it, not its signatures: the head stays binding when its signers are no longer trusted.
std::string KeptHeadText(ByteView head) {
  return Json{{"head", ToBase64(head)}, {"sha256", ToHex(Sha256(head))}}.dump();
}

absl::StatusOr<ledger::SignedHead> ReadKeptHead(const std::string& file, const Digest& network) {
  const Bytes bytes = HeadIn(file).value_or("");
  const std::string text = KeptHeadText(bytes);
  const auto head = ledger::DecodeSignedHead(bytes, network);
  if (head.ok() && files::ReadWholeFile(file, text.size()).value_or("") == text) return *head;
  return absl::DataLossError(
      file +
      ": is missing, damaged or of another network: restore it, or move its folder away and "
      "compare the ledger with your last report (--since)");
}

}  // namespace

absl::StatusOr<Audited> AuditState::Audit(const Observer& observer, const std::string& folder, bool full,
                                          Chronicle& chronicle, const Run& run, const Ask& ask) {
  RETURN_IF_ERROR(files::CreateDirectories(folder, 0700));
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, files::LockFolder(folder));
  RemoveUnfinishedFiles(folder);
  AuditState first(folder, full, ask);
  absl::StatusOr<Audited> audit = first.Attempt(chronicle, run);
  if (first.doubt_.empty()) return audit;
  observer.note(fmt::format("replaying all entries, because of this: {}", first.doubt_));
  RETURN_IF_ERROR(first.Remove(first.progress_file_));
  audit = AuditState(folder, true, ask).Attempt(chronicle, run);
  if (audit.ok()) audit->repeated_because = first.doubt_;
  return audit;
}

absl::Status AuditState::ReadLast(const std::string& folder,
                                  const std::function<absl::Status(const AuditedLedger&)>& read) {
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, files::LockFolder(folder));
  const auto saved = LoadSavedAudit(folder + kArchiveFile);
  if (!saved.ok() && !absl::IsDataLoss(saved.status())) return saved.status();
  if (!saved.ok() || !*saved) {
    return WithReason(absl::FailedPreconditionError(
                          folder + ": has no index of entries from a sound audit. Add --profile or --bundle, "
                                   "so that the ledger is audited first"),
                      "not_indexed");
  }
  const Json& json = (*saved)->chronicle;
  ASSIGN_OR_RETURN(const std::vector<DatedAhead> dated_ahead, LoadDatedAhead(folder));
  ASSIGN_OR_RETURN(const std::vector<DatedBehind> dated_behind, LoadDatedBehind(folder));
  EntryArchive archive;
  absl::Status status = archive.Open(folder, json.at("salt"), json.at("archive"), AuditFile::Access::kRead);
  if (status.ok()) status = read({archive, json.at("head"), dated_ahead, dated_behind});
  if (archive.damage().ok()) return status;
  return absl::DataLossError(std::string(archive.damage().message()) +
                             ". Add --profile or --bundle to rebuild it");
}

absl::Status AuditState::damage() const {
  return index_.damage().ok() && archive_ ? archive_->damage() : index_.damage();
}

absl::StatusOr<Audited> AuditState::Attempt(Chronicle& chronicle, const Run& run) {
  ASSIGN_OR_RETURN(Audited audit, run(&chronicle_, this));
  if (audit.fork) return audit;
  // The replay takes a failure of the index for a finding, but the ledger is not to blame.
  auto history = damage().ok() ? index_.History(chronicle.numbers()) : damage();
  if (absl::IsDataLoss(history.status())) doubt_ = std::string(history.status().message());
  RETURN_IF_ERROR(history.status());
  // An incomplete copy says nothing against the cache.
  const bool is_incomplete =
      !audit.report.finding &&
      std::ranges::all_of(audit.wrong_files, [](const WrongFile& file) { return file.what == "is missing"; });
  if (audit.verified_before > 0 && !audit.Agrees() && !is_incomplete) {
    doubt_ = audit.report.finding ? Describe(*audit.report.finding) : Describe(audit.wrong_files.front());
    return audit;
  }
  if (!audit.Agrees() && !is_incomplete && end_ != 0) RETURN_IF_ERROR(Remove(progress_file_));
  if (audit.Agrees()) {
    const absl::Status concluded = Conclude(audit);
    if (absl::IsDataLoss(damage())) doubt_ = std::string(damage().message());
    RETURN_IF_ERROR(concluded);
  }
  chronicle = std::move(chronicle_);
  chronicle.set_events(*std::move(history));
  return audit;
}

absl::Status AuditState::Conclude(Audited& audit) {
  audit.full_replay_ms = index_.started_ms();
  RETURN_IF_ERROR(KeepWrongDates(audit));  // before the last head is replaced
  if (!auditor_.empty()) RETURN_IF_ERROR(Keep(audit.head));
  return archive_ ? PublishArchive(audit) : absl::OkStatus();
}

absl::Status AuditState::KeepWrongDates(Audited& audit) const {
  ASSIGN_OR_RETURN(const std::vector<DatedAhead> ahead, LoadDatedAhead(folder_));
  ASSIGN_OR_RETURN(const std::vector<DatedBehind> behind, LoadDatedBehind(folder_));
  audit.dated_ahead = ahead;
  audit.dated_behind = behind;
  RETURN_IF_ERROR(CompareDatesWithHeads(
      audit, [&](uint64_t index) { return index_.DateOf(index); }, last_head_));
  if (audit.dated_ahead != ahead) RETURN_IF_ERROR(SaveDatedAhead(folder_, audit.dated_ahead));
  return audit.dated_behind == behind ? absl::OkStatus() : SaveDatedBehind(folder_, audit.dated_behind);
}

absl::StatusOr<ledger::Auditor> AuditState::Begin(const ledger::Trust& trust,
                                                  std::vector<ledger::Waypoint> waypoints,
                                                  const std::string& source) {
  source_ = source;
  end_ = waypoints.front().head.size;
  const bool cached = files::FileExists(cache_file_);
  if (cached || files::FileExists(head_file_)) {
    ASSIGN_OR_RETURN(last_head_, ReadKeptHead(head_file_, trust.network()));
    const ledger::Head& kept = last_head_->head;
    // A node that is catching up looks the same as one that has lost entries, so this is no finding.
    if (end_ < kept.size) {
      const std::string why = fmt::format(
          "this ledger ends at entry {}, so it does not extend the {} entries that were audited before: "
          "audit a newer export, or a node that is not behind. If there is none, entries were removed, "
          "and --since {} without --state proves it",
          end_, kept.size, head_file_);
      return WithReason(absl::FailedPreconditionError(why), "behind_last_audit");
    }
    waypoints.push_back({kept, "the head of the last audit"});
  }
  // A full replay removes the cache first. So progress beside a cache is that of a replay that has ended.
  is_incremental_ = cached && !full_;
  resumes_ = !cached && files::FileExists(progress_file_);
  if (is_incremental_ || resumes_) {
    const std::string& file = resumes_ ? progress_file_ : cache_file_;
    const std::optional<SavedAudit> saved = LoadSavedAudit(file).value_or(std::nullopt);
    const bool lacks_archive = ask_ && saved && !saved->chronicle.contains("archive");
    // A full replay vouches for every file of one copy, so it cannot continue in another one.
    if (!lacks_archive && (is_incremental_ || !saved || saved->chronicle.value("source", "") == source)) {
      absl::StatusOr<ledger::Auditor> auditor = Continue(trust.genesis(), waypoints, file, saved);
      doubt_ = std::string(auditor.status().message());
      return auditor;
    }
    is_incremental_ = resumes_ = false;
  }
  // If this replay finds something, no later audit may skip it.
  RETURN_IF_ERROR(Remove(folder_ + kArchiveFile));
  RETURN_IF_ERROR(Remove(progress_file_));
  RETURN_IF_ERROR(Remove(cache_file_));
  RETURN_IF_ERROR(index_.Open(folder_, Json::object()));
  RETURN_IF_ERROR(
      archive_.emplace().Open(folder_, index_.started_ms(), Json::object(), AuditFile::Access::kWrite));
  return ledger::Auditor::Start(trust.genesis(), std::move(waypoints), &index_);
}

// The auditor appends the new entries to its own tree. So if it comes to the new head, that head extends the old one.
absl::StatusOr<ledger::Auditor> AuditState::Continue(const ledger::Genesis& genesis,
                                                     const std::vector<ledger::Waypoint>& waypoints,
                                                     const std::string& file,
                                                     const std::optional<SavedAudit>& saved) {
  if (!saved || !saved->chronicle.contains("index")) return absl::DataLossError(file + ": is damaged");
  RETURN_IF_ERROR(index_.Open(folder_, saved->chronicle["index"]));
  if (saved->chronicle.contains("archive")) {
    RETURN_IF_ERROR(archive_.emplace().Open(folder_, index_.started_ms(), saved->chronicle["archive"],
                                            AuditFile::Access::kWrite));
  } else {
    RETURN_IF_ERROR(Remove(folder_ + kArchiveFile));  // An earlier release has audited since it was written.
  }
  RETURN_IF_ERROR(chronicle_.Restore(saved->chronicle));
  if (index_.size() > end_) return absl::DataLossError(file + ": is of a longer ledger");
  for (const ledger::Waypoint& waypoint : waypoints) {
    if (waypoint.head.size > index_.size()) continue;
    ASSIGN_OR_RETURN(const bool agrees, waypoint.head.size == 0 ? false : index_.HadHead(waypoint.head));
    if (!agrees)
      return absl::DataLossError(waypoint.name + " is not of the entries that were audited before");
  }
  return ledger::Auditor::Resume(genesis, waypoints, saved->auditor, &index_);
}

absl::Status AuditState::Add(const ledger::DecodedEntry& entry, const ledger::Registry& before,
                             ledger::Auditor& auditor) {
  RETURN_IF_ERROR(index_.Add(entry, auditor.verdict(), auditor.MakeHead()));
  if (archive_) RETURN_IF_ERROR(archive_->Add(entry, auditor.verdict(), before, auditor.state().registry()));
  if (index_.size() == end_) auditor_ = auditor.Save();
  return absl::OkStatus();
}

absl::Status AuditState::SaveProgress(ledger::Auditor& auditor) {
  // The last entry is always replayed again, so that the audit which reports a head has reproduced it.
  if (is_incremental_ || index_.size() == end_) return absl::OkStatus();
  SavedAudit saved{{}, {}, chronicle_.Save(), auditor.Save()};
  saved.chronicle["source"] = source_;
  RETURN_IF_ERROR(SyncInto(saved.chronicle));
  return SaveAudit(progress_file_, saved);
}

absl::Status AuditState::SyncInto(Json& saved) {
  ASSIGN_OR_RETURN(saved["index"], index_.Sync());
  if (!archive_) return absl::OkStatus();
  ASSIGN_OR_RETURN(saved["archive"], archive_->Sync());
  return absl::OkStatus();
}

absl::Status AuditState::PublishArchive(const Audited& audit) {
  const Json report = AuditJson(audit);
  Json head;
  for (const char* const field : {"network", "entries", "root", "head", "head_time", "signed_by", "missing"})
    head[field] = report.at(field);
  ASSIGN_OR_RETURN(const Json archive, archive_->Sync());
  const Json json = {{"head", head}, {"salt", index_.started_ms()}, {"archive", archive}};
  RETURN_IF_ERROR(SaveAudit(folder_ + kArchiveFile, {{}, {}, json, {}}));
  return ask_ ? ask_(audit, index_, {*archive_, head, audit.dated_ahead, audit.dated_behind})
              : absl::OkStatus();
}

absl::Status AuditState::Remove(const std::string& file) const {
  if (unlink(file.c_str()) == 0) return files::SyncDirectory(folder_);
  return errno == ENOENT ? absl::OkStatus() : files::ErrnoStatus(errno, "removing", file);
}

// After a kill between the two files, the next audit goes on from the older cache, and passes the head on its way.
absl::Status AuditState::Keep(const Bytes& head) {
  SavedAudit saved{head, {}, chronicle_.Save(), std::move(auditor_)};
  RETURN_IF_ERROR(SyncInto(saved.chronicle));
  RETURN_IF_ERROR(files::WriteFileAtomically(head_file_, KeptHeadText(head)));
  RETURN_IF_ERROR(SaveAudit(cache_file_, saved));
  return Remove(progress_file_);
}

}  // namespace symbolon
