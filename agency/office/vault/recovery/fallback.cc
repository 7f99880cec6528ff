#include "office/vault/recovery/fallback.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "files/lock.h"
#include "identity/same_person.h"
#include "office/rules/hold.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/vault_backups.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {
namespace {

// Each half of a trace fits many people of a state, so it identifies nobody who was erased.
constexpr uint64_t kTraceHalf = 1 << 18;

struct SeenPosition {
  uint64_t recovery = 0, line = 0;
  std::string hash = "-";
};

SeenPosition ReadSeen(const std::string& file) {
  SeenPosition seen;
  std::ifstream in(file);
  return in >> seen.recovery >> seen.line >> seen.hash ? seen : SeenPosition();
}

// Another program may have got further meanwhile.
absl::Status AdvanceSeen(const std::string& file, const SeenPosition& to, std::set<std::string> removals) {
  const files::FileDescriptor lock(open((file + "-lock").c_str(), O_RDONLY | O_CREAT | O_CLOEXEC, 0600));
  if (!lock.valid()) return files::ErrnoStatus(errno, "locking", file);
  RETURN_IF_ERROR(files::WaitForLock(lock.get(), file));
  RETURN_IF_ERROR(AddErasures(std::move(removals), Path(file).replace_extension("removals")));
  const SeenPosition seen = ReadSeen(file);
  if (std::pair(to.recovery, to.line) <= std::pair(seen.recovery, seen.line)) return absl::OkStatus();
  return files::WriteFileAtomically(file, fmt::format("{} {} {}\n", to.recovery, to.line, to.hash), 0600);
}

absl::StatusOr<bool> LogLacks(OfficeLog& log, const SeenPosition& seen) {
  if (seen.line == 0) return false;
  ASSIGN_OR_RETURN(const std::vector<LogLine> lines, log.Read(seen.line, seen.line));
  if (!lines[0].is_damaged) return ToHex(lines[0].hash) != seen.hash;
  // What this key cannot open proves nothing: the vault may be getting another key.
  const absl::StatusOr<LogHead> head = log.Head();
  if (!absl::IsDataLoss(head.status())) RETURN_IF_ERROR(head.status());
  return head.ok() && head->lines < seen.line;
}

// Clerks can still log in while the vault is behind, and may have read before anybody noticed.
absl::StatusOr<uint64_t> TimeOfLastChange(OfficeLog& log) {
  constexpr std::array kNoChanges = {Act::kLogIn, Act::kLockOut, Act::kAddClerk};
  ASSIGN_OR_RETURN(const LogHead head, log.Head());
  for (uint64_t number = head.lines; number > 0; --number) {
    ASSIGN_OR_RETURN(const std::vector<LogLine> lines, log.Read(number, number));
    const std::optional<Act> act = ActNamed(lines[0].act);
    if (act && !IsReading(*act) && std::ranges::count(kNoChanges, *act) == 0) return lines[0].time_ms;
  }
  return 0;
}

}  // namespace

absl::Status VaultBehind(std::string_view cause) {
  return WithReason(absl::UnavailableError(
                        fmt::format("the vault is behind: {}. An administrator must run `symbolon records "
                                    "restore --database` (docs/operating/vault-recovery.md)",
                                    cause)),
                    "vault_behind");
}

Fallback::Fallback(VaultWithSearch& vault) : vault_(vault), settings_(vault.storage().database()) {}

std::string Fallback::File(const char* extension) const {
  return Path(vault_.erasures_file()).replace_extension(extension);
}

// The file is read first and the settings last, so that neither a commit nor a recovery in between looks like a loss.
absl::StatusOr<FallbackState> Fallback::State() {
  const SeenPosition seen = ReadSeen(File("seen"));
  const ReadScope reads = vault_.CacheReads();
  vault_.storage().database().Expect(sql::kSettingsWithPrefix, Bytes("recovery"), uint64_t{INT64_MAX});
  ASSIGN_OR_RETURN(const bool lacks, LogLacks(vault_.log(), seen));
  ASSIGN_OR_RETURN(const auto numbers, settings_.Numbers("recovery"));
  std::map<std::string, uint64_t> noted(numbers.begin(), numbers.end());
  const uint64_t recovery = noted["ended"];
  return FallbackState{.recovery = recovery,
                       .last_lost = noted["lost"],
                       .is_marked = noted.contains(fmt::format("due after {}", recovery)),
                       .lacks_seen = recovery < seen.recovery || (recovery == seen.recovery && lacks),
                       .must_repeat = recovery > seen.recovery};
}

absl::Status Fallback::Remember() {
  const SeenPosition seen = ReadSeen(File("seen"));
  ASSIGN_OR_RETURN(const LogHead head, vault_.log().Head());
  if (head.lines <= seen.line) return absl::OkStatus();
  const SeenPosition next{seen.recovery, head.lines, ToHex(head.hash)};
  ASSIGN_OR_RETURN(const auto removed, settings_.Numbers("removed"));
  // A commit whose wait for the standby was cut short is visible, and yet a clean failover may drop it.
  RETURN_IF_ERROR(vault_.AwaitStandby());
  ASSIGN_OR_RETURN(const bool was_dropped, LogLacks(vault_.log(), next));
  ASSIGN_OR_RETURN(const FallbackState state, State());
  if (was_dropped || !state.is_current()) return absl::OkStatus();
  std::set<std::string> marks;
  for (const auto& [name, time_ms] : removed) marks.insert(fmt::format("removed:{}:{}", name, time_ms));
  return AdvanceSeen(File("seen"), next, std::move(marks));
}

absl::Status Fallback::MarkBehind(const FallbackState& state) {
  return settings_.Set(fmt::format("recovery due after {}", state.recovery), NowMs());
}

absl::Status Fallback::NoteLossSince(uint64_t recovery, uint64_t time_ms) {
  const std::string name = fmt::format("reenter {}", recovery);
  ASSIGN_OR_RETURN(const std::optional<uint64_t> noted, settings_.Number(name));
  return settings_.Set(name, std::min(time_ms, noted.value_or(time_ms)));
}

absl::Status Fallback::BeginRecovery() {
  ASSIGN_OR_RETURN(const FallbackState state, State());
  RETURN_IF_ERROR(MarkBehind(state));
  ASSIGN_OR_RETURN(const uint64_t since_ms, TimeOfLastChange(vault_.log()));
  RETURN_IF_ERROR(NoteLossSince(state.recovery, since_ms));
  RETURN_IF_ERROR(VaultBackups(vault_).NoteRestored());
  return RepeatRemovals();
}

absl::Status Fallback::EndRecovery(const Lost& lost) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const FallbackState state, State());
  if (!lost.latest.empty()) RETURN_IF_ERROR(NoteLossSince(state.recovery, lost.latest[0].time_ms));
  if (!lost.batches.empty()) {
    RETURN_IF_ERROR(NoteLossSince(state.recovery, lost.batches[0].time_ms));
    RETURN_IF_ERROR(settings_.Set("recovery lost", lost.batches.back().entry_index));
  }
  for (const LostChange& change : lost.latest) {
    const auto after =
        std::ranges::upper_bound(lost.batches, change.attestation, {}, &LostBatch::first_attestation);
    if (after == lost.batches.begin() || change.attestation - after[-1].first_attestation >= after[-1].count)
      continue;
    RETURN_IF_ERROR(settings_.Set(fmt::format("untraced {}-{}", vault_.network().moves(), change.attestation),
                                  after[-1].entry_index));
  }
  // A count would repeat itself if the vault fell back to before a recovery.
  const uint64_t recovery = std::max({NowMs(), state.recovery + 1, ReadSeen(File("seen")).recovery + 1});
  RETURN_IF_ERROR(settings_.Set("recovery ended", recovery));
  RETURN_IF_ERROR(transaction.Commit());
  return Rejoin(recovery);
}

absl::Status Fallback::Rejoin(uint64_t recovery) {
  RETURN_IF_ERROR(RepeatRemovals());
  RETURN_IF_ERROR(GiveTraces());
  // With a line of its own, the server also notices if the vault loses what it has just repeated.
  ASSIGN_OR_RETURN(const LogHead head, vault_.log().Head());
  RETURN_IF_ERROR(vault_.AwaitStandby());
  return AdvanceSeen(File("seen"), {recovery, head.lines, ToHex(head.hash)}, {});
}

absl::StatusOr<std::map<std::string, uint64_t>> Fallback::ToEnterAgain() {
  ASSIGN_OR_RETURN(const auto losses, settings_.Numbers("reenter"));
  std::map<std::string, uint64_t> items;
  for (const auto& [recovery, since_ms] : losses) {
    const std::string item = "again-" + recovery;
    ASSIGN_OR_RETURN(const bool is_done,
                     settings_.Has(fmt::format("{} {}", item, vault_.log().office().value())));
    if (!is_done) items[item] = since_ms;
  }
  return items;
}

absl::Status Fallback::Dismiss(const std::string& item) {
  ASSIGN_OR_RETURN(const auto items, ToEnterAgain());
  if (!items.contains(item)) return absl::NotFoundError(item + " is not on the list");
  return settings_.Set(fmt::format("{} {}", item, vault_.log().office().value()), NowMs());
}

absl::Status Fallback::RepeatRemovals() {
  const OfficeLog::As as(vault_.log(), {{Actor::Kind::kConnector, "restore"}});
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(MergeErasures(File("removals"), vault_.erasures_file()));
  ASSIGN_OR_RETURN(const std::set<std::string> lines, RecoveryNotes(vault_).Erasures());
  ASSIGN_OR_RETURN(const auto removed, settings_.Numbers("removed"));
  std::map<std::string, uint64_t> known_ms(removed.begin(), removed.end());
  for (const std::string& line : lines) {
    const std::vector<std::string> words = absl::StrSplit(line, ':');
    uint64_t time_ms = 0;
    if (words.size() != 3 || words[0] != "removed" || !absl::SimpleAtoi(words[2], &time_ms)) continue;
    if (known_ms[words[1]] >= time_ms) continue;
    ASSIGN_OR_RETURN(const auto added_ms, settings_.Number("added " + words[1]));
    if (added_ms >= time_ms) continue;
    known_ms[words[1]] = time_ms;
    for (const char* const word : {"removed ", "barred "})
      RETURN_IF_ERROR(settings_.Set(word + words[1], time_ms));
  }
  RETURN_IF_ERROR(ApplyPendingRemovals());
  return transaction.Commit();
}

absl::Status Fallback::ApplyPendingRemovals() {
  ASSIGN_OR_RETURN(const auto numbers, settings_.Numbers("barred"));
  const std::map<std::string, uint64_t> barred(numbers.begin(), numbers.end());
  ASSIGN_OR_RETURN(const std::vector<StaffMember> members, Staff(vault_).Members());
  for (const StaffMember& one : members) {
    // The old passphrase may have been stolen, and the new one is lost.
    ASSIGN_OR_RETURN(const uint64_t of_passphrase,
                     removals_.Hash(StaffRemovals::PassphraseTrackingKey(one.actor.name)));
    const bool has_passphrase = one.actor.kind != Actor::Kind::kService && one.subject.empty();
    if (has_passphrase && barred.contains(fmt::to_string(of_passphrase))) {
      RETURN_IF_ERROR(removals_.TakeRemoval(StaffRemovals::PassphraseTrackingKey(one.actor.name)).status());
      RETURN_IF_ERROR(Staff(vault_).SetPassphrase(one.actor.name, ToHex(Secret<16>::Random().view())));
    }
    ASSIGN_OR_RETURN(const uint64_t hash, removals_.Hash(one.actor.name));
    if (!barred.contains(fmt::to_string(hash))) continue;
    RETURN_IF_ERROR(removals_.TakeRemoval(one.actor.name).status());
    RETURN_IF_ERROR(Staff(vault_).Remove(one.actor.name));
  }
  return absl::OkStatus();
}

absl::StatusOr<uint64_t> Fallback::TraceOf(const identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(const uint64_t of_number, removals_.Hash(WithoutSpelling(number)));
  Bytes person = identity::PersonMark(record);
  if (person.empty()) person = fmt::format("{} {}", FirstBirthDate(record), record.Get("given_name"));
  ASSIGN_OR_RETURN(const uint64_t of_person, removals_.Hash(person));
  return of_number % kTraceHalf * kTraceHalf + of_person % kTraceHalf;
}

absl::Status Fallback::NoteTraces(const std::vector<RecordId>& ids) {
  constexpr size_t kMostTraced = 100;  // Reading more records would slow a large table down.
  if (!vault_.is_on_server() || ids.size() > kMostTraced) return absl::OkStatus();
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    if (version.erased || !version.attestation) continue;
    ASSIGN_OR_RETURN(const HeldRecord held, vault_.records().Record(id));
    ASSIGN_OR_RETURN(const uint64_t trace, TraceOf(held.record, held.number));
    std::ofstream(File("traces"), std::ios::app)
        << fmt::format("{}-{} {} .\n", vault_.network().moves(), *version.attestation, trace);
  }
  return absl::OkStatus();
}

absl::Status Fallback::GiveTraces() {
  ASSIGN_OR_RETURN(const auto numbers, settings_.Numbers("untraced"));
  const std::map<std::string, uint64_t> entries(numbers.begin(), numbers.end());
  std::ifstream in(File("traces"));
  for (std::string line; std::getline(in, line);) {
    // A line that a power cut has torn has another number of words.
    const std::vector<std::string> words = absl::StrSplit(line, ' ');
    uint64_t trace = 0;
    if (words.size() != 3 || !entries.contains(words[0]) || !absl::SimpleAtoi(words[1], &trace)) continue;
    RETURN_IF_ERROR(settings_.Set(fmt::format("traced {} {}", entries.at(words[0]), words[0]), trace));
  }
  return absl::OkStatus();
}

absl::StatusOr<bool> Fallback::MayConcern(const RowHold& hold, const identity::Record& record,
                                          ByteView number) {
  ASSIGN_OR_RETURN(auto traces, settings_.Numbers(fmt::format("traced {}", hold.entry_index)));
  const std::string network = fmt::format("{}-", vault_.network().moves());
  std::erase_if(traces, [&](const auto& one) { return !one.first.starts_with(network); });
  if (traces.size() < hold.not_valid) return true;
  ASSIGN_OR_RETURN(const uint64_t own, TraceOf(record, number));
  return std::ranges::any_of(traces, [&](const auto& one) {
    return one.second / kTraceHalf == own / kTraceHalf || one.second % kTraceHalf == own % kTraceHalf;
  });
}

absl::StatusOr<bool> Fallback::BeginSubmitting() {
  ASSIGN_OR_RETURN(const uint64_t checked, vault_.network().CheckedEntry());
  ASSIGN_OR_RETURN(const std::optional<uint64_t> interrupted, settings_.Number("submitting"));
  if (!vault_.is_on_server() || interrupted == checked) return false;
  RETURN_IF_ERROR(settings_.Set("submitting", checked));
  return true;
}

// Whatever another server is sending was committed before: as a pending batch, a standing, a due suspension or `submitting`.
absl::StatusOr<bool> Fallback::LacksAnyOf(const std::map<uint64_t, Bytes>& batches,
                                          const std::map<AttestationNumber, ledger::Status>& statuses,
                                          uint64_t known) {
  Database& database = vault_.storage().database();
  ASSIGN_OR_RETURN(const Transaction reading, Transaction::BeginReading(database));
  for (const auto& [entry, batch] : batches) {
    ASSIGN_OR_RETURN(const bool is_confirmed, vault_.network().KnowsBatchIn(entry));
    if (is_confirmed) continue;
    ASSIGN_OR_RETURN(const bool is_pending,
                     database.HasRow("SELECT 1 FROM batches WHERE receipt IS NULL AND signed = ?", batch));
    if (!is_pending) return true;
  }
  ASSIGN_OR_RETURN(const std::optional<uint64_t> submitting, settings_.Number("submitting"));
  ASSIGN_OR_RETURN(const uint64_t checked, vault_.network().CheckedEntry());
  ASSIGN_OR_RETURN(const bool is_restoring, RecoveryNotes(vault_).IsRestoring());
  if (submitting == checked || is_restoring) return false;
  ASSIGN_OR_RETURN(const uint64_t known_now, vault_.network().KnownSequence());
  ASSIGN_OR_RETURN(const std::vector<AttestationNumber> due, LedgerOutbox(vault_).DueSuspensions(/*most=*/1));
  for (const auto& [attestation, status] : statuses) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault_.records().ByAttestation(attestation));
    if (!id) continue;
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(*id));
    if (version.standing != Standing::kValid || version.erased || version.undecided) continue;
    if (status == ledger::Status::kRevoked) return true;
    ASSIGN_OR_RETURN(const bool is_suspended, vault_.records().IsSuspended(attestation));
    if (is_suspended != (status == ledger::Status::kSuspended) && known_now == known && due.empty())
      return true;
  }
  return false;
}

}  // namespace symbolon::office
