#include "client/offline/snapshot_file.h"

#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/file_stamp.h"
#include "client/files.h"
#include "client/offline/segment_folder.h"
#include "client/trust/head_order.h"
#include "files/atomic_file.h"

namespace symbolon::offline {
namespace {

// Hidden, so that copying a stick's files over a post's does not replace it.
std::string LastGoodOf(const std::string& file) {
  return Path(file).replace_filename("." + Path(file).filename().string() + ".newest").string();
}

std::string RenewedHeadOf(const std::string& file) {
  return Path(LastGoodOf(file)).replace_extension("head").string();
}

absl::StatusOr<Bytes> ReadSnapshotBytes(const std::string& file) {
  absl::StatusOr<Bytes> bytes = files::ReadWholeFile(file, ledger::kMaxSnapshotBytes);
  if (!absl::IsResourceExhausted(bytes.status())) return bytes;
  return absl::InvalidArgumentError(file + ": is above 256 MiB, the limit for a snapshot");
}

absl::StatusOr<ledger::StatusSnapshot> DecodeSnapshot(const std::string& file,
                                                      const absl::StatusOr<Bytes>& bytes,
                                                      const Digest& network) {
  RETURN_IF_ERROR(bytes.status());
  return ledger::StatusSnapshot::Decode(*bytes, network, std::make_shared<SegmentFolder>(file));
}

// Its segments are checked when they are used.
absl::StatusOr<ProvedSnapshot> OpenSnapshot(const std::string& file, const absl::StatusOr<Bytes>& bytes,
                                            const ledger::Trust& trust) {
  ASSIGN_OR_RETURN(ledger::StatusSnapshot snapshot, DecodeSnapshot(file, bytes, trust.network()));
  return Prove(std::move(snapshot), trust);
}

// This also checks the segments that are within the bytes.
absl::StatusOr<ProvedSnapshot> OpenNewSnapshot(const std::string& file, const absl::StatusOr<Bytes>& bytes,
                                               const ledger::Trust& trust) {
  ASSIGN_OR_RETURN(ProvedSnapshot snapshot, OpenSnapshot(file, bytes, trust));
  if (!snapshot.statuses.is_index()) RETURN_IF_ERROR(snapshot.statuses.CheckSegments());
  return snapshot;
}

// An index that was copied here without its segments must not take the place of a snapshot that works.
absl::Status MayReplaceLastGood(const std::string& file, const ProvedSnapshot& kept,
                                const ProvedSnapshot& next) {
  RETURN_IF_ERROR(MayReplace(kept, next));
  if (!next.statuses.is_index()) return absl::OkStatus();
  for (const uint64_t i : SegmentFolder(file).FindDamaged(next.statuses)) {
    const bool is_shared = kept.statuses.is_index() && i < kept.statuses.segment_count() &&
                           kept.statuses.RootOf(i) == next.statuses.RootOf(i);
    if (!is_shared)
      return absl::InvalidArgumentError(fmt::format("status snapshot: segment {} is missing or altered", i));
  }
  return absl::OkStatus();
}

// Returns what the snapshot's file has to hold.
absl::StatusOr<Bytes> KeepSegments(const std::string& file, const ledger::StatusSnapshot& snapshot,
                                   const Digest& network) {
  std::vector<ledger::StatusSnapshot> current;
  for (const std::string& name : {file, LastGoodOf(file)}) {
    auto index = DecodeSnapshot(file, ReadSnapshotBytes(name), network);
    if (index.ok() && index->is_index()) current.push_back(*std::move(index));
  }
  RETURN_IF_ERROR(SegmentFolder(file).Keep(snapshot, current));
  return snapshot.EncodeIndex(network);
}

absl::StatusOr<Bytes> EncodeWhole(const ledger::StatusSnapshot& snapshot, const Digest& network) {
  if (!snapshot.is_index()) return snapshot.Encode(network);
  ASSIGN_OR_RETURN(const ledger::StatusSnapshot loaded, snapshot.Loaded());
  return loaded.Encode(network);
}

std::optional<ProvedSnapshot> ReadFileOrLastGood(const std::string& file, const ledger::Trust& trust,
                                                 const Note& note) {
  const auto copy = ReadSnapshotBytes(LastGoodOf(file));
  const auto bytes = ReadSnapshotBytes(file);
  auto kept = OpenSnapshot(file, copy, trust);
  if (kept.ok() && (absl::IsNotFound(bytes.status()) || (bytes.ok() && *bytes == *copy)))
    return *std::move(kept);
  if (absl::IsNotFound(bytes.status())) return std::nullopt;

  auto next = OpenNewSnapshot(file, bytes, trust);
  const absl::Status taken = next.ok() && kept.ok() ? MayReplaceLastGood(file, *kept, *next) : next.status();
  if (taken.ok()) {
    // Who may not write here checks the file each time.
    files::WriteFileAtomically(LastGoodOf(file), *bytes).IgnoreError();
    return *std::move(next);
  }
  note(fmt::format("{} is refused ({}): {}", file, std::string(taken.message()),
                   kept.ok() ? "using the last good one, of " + TimeText(kept->head.time_ms)
                             : "revocations are not known here"));
  return kept.ok() ? std::optional(*std::move(kept)) : std::nullopt;
}

}  // namespace

std::string SnapshotBeside(const std::string& bundle) {
  constexpr std::string_view kEnding = ".trust.json";
  if (bundle.ends_with(kEnding)) return bundle.substr(0, bundle.size() - kEnding.size()) + ".status.snapshot";
  return Path(bundle).replace_filename("status.snapshot").string();
}

absl::StatusOr<ProvedSnapshot> Prove(ledger::StatusSnapshot snapshot, const ledger::Trust& trust) {
  const auto head = trust.VerifyHead(snapshot.head());
  if (!head.ok()) return absl::InvalidArgumentError("status snapshot: " + head.message());
  return ProvedSnapshot{std::move(snapshot), *head};
}

absl::StatusOr<ProvedSnapshot> ReadSnapshotFile(const std::string& file, const ledger::Trust& trust) {
  ASSIGN_OR_RETURN(Bytes bytes, ReadSnapshotBytes(file));
  auto snapshot = OpenNewSnapshot(file, std::move(bytes), trust);
  if (!snapshot.ok()) return Annotate(snapshot.status(), file);
  if (snapshot->statuses.is_index() && !SegmentFolder(file).Exists()) {
    return WithReason(
        absl::InvalidArgumentError(
            "the status snapshot is only an index, and its folder of segments is not beside it: import "
            "the whole directory with `symbolon sync --from`, or have it written with --no-segments"),
        "no_segments");
  }
  return snapshot;
}

absl::Status MayReplace(const ProvedSnapshot& kept, const ProvedSnapshot& next) {
  if (next.head.size == kept.head.size && next.statuses.head().head != kept.statuses.head().head) {
    return absl::DataLossError(
        fmt::format("the voters have signed two states of {} entries: keep both snapshots, and give them to "
                    "the operator of your node (docs/operating/disputes.md)",
                    kept.head.size));
  }
  if (std::pair(next.head.size, next.head.time_ms) >= std::pair(kept.head.size, kept.head.time_ms) ||
      (next.head.size == kept.head.size && CorrectsHeadTime(next.head.time_ms, kept.head.time_ms))) {
    return absl::OkStatus();
  }
  return WithReason(absl::FailedPreconditionError(
                        fmt::format("the snapshot of {} is older than the one that is here, of {}",
                                    TimeText(next.head.time_ms), TimeText(kept.head.time_ms))),
                    "older_state");
}

std::optional<ProvedSnapshot> ReadNewestSnapshot(const std::string& file, const ledger::Trust& trust,
                                                 const Note& note) {
  std::optional<ProvedSnapshot> kept = ReadFileOrLastGood(file, trust, note);
  const auto head =
      ledger::DecodeSignedHead(ReadSnapshotBytes(RenewedHeadOf(file)).value_or(""), trust.network());
  if (!kept || !head.ok() || head->head != kept->statuses.head().head) return kept;
  const auto facts = trust.VerifyHead(*head);
  if (!facts.ok() || facts->time_ms <= kept->head.time_ms) return kept;
  auto renewed = kept->statuses.Updated({*head, 0, {}});
  if (!renewed.ok()) return kept;
  return ProvedSnapshot{*std::move(renewed), *facts};
}

std::string StampOfSnapshot(const std::string& file) {
  return StampOfFile(file) + StampOfFile(LastGoodOf(file)) + SegmentFolder(file).Stamp();
}

absl::Status KeepRenewedHead(const std::string& file, const ledger::SignedHead& head, const Digest& network) {
  return files::WriteFileAtomically(RenewedHeadOf(file), ledger::EncodeSignedHead(network, head));
}

absl::Status KeepSnapshot(const std::string& file, const ledger::StatusSnapshot& snapshot,
                          const Digest& network, bool in_segments,
                          const std::function<absl::Status()>& before_file) {
  const SegmentFolder folder(file);
  ASSIGN_OR_RETURN(const Bytes bytes,
                   in_segments ? KeepSegments(file, snapshot, network) : EncodeWhole(snapshot, network));
  RETURN_IF_ERROR(before_file());
  RETURN_IF_ERROR(files::WriteFileAtomically(file, bytes));
  RETURN_IF_ERROR(files::WriteFileAtomically(LastGoodOf(file), bytes));
  // Signatures of a fast clock would hide those that have just corrected them.
  ::unlink(RenewedHeadOf(file).c_str());
  std::error_code error;
  if (!in_segments) std::filesystem::remove_all(folder.path(), error);
  return error ? files::ErrnoStatus(error.value(), "removing", folder.path()) : absl::OkStatus();
}

}  // namespace symbolon::offline
