#include "client/offline/snapshot_file.h"

#include <fmt/format.h>

#include <string_view>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/file_stamp.h"
#include "client/files.h"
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

// Its segments are checked when they are used.
absl::StatusOr<ProvedSnapshot> OpenSnapshot(const absl::StatusOr<Bytes>& bytes, const ledger::Trust& trust) {
  RETURN_IF_ERROR(bytes.status());
  ASSIGN_OR_RETURN(ledger::StatusSnapshot snapshot, ledger::StatusSnapshot::Decode(*bytes, trust.network()));
  return Prove(std::move(snapshot), trust);
}

absl::StatusOr<ProvedSnapshot> OpenWholeSnapshot(const absl::StatusOr<Bytes>& bytes,
                                                 const ledger::Trust& trust) {
  ASSIGN_OR_RETURN(ProvedSnapshot snapshot, OpenSnapshot(bytes, trust));
  RETURN_IF_ERROR(snapshot.statuses.CheckSegments());
  return snapshot;
}

std::optional<ProvedSnapshot> ReadFileOrLastGood(const std::string& file, const ledger::Trust& trust,
                                                 const Note& note) {
  const auto copy = ReadSnapshotBytes(LastGoodOf(file));
  const auto bytes = ReadSnapshotBytes(file);
  auto kept = OpenSnapshot(copy, trust);
  if (kept.ok() && (absl::IsNotFound(bytes.status()) || (bytes.ok() && *bytes == *copy)))
    return *std::move(kept);
  if (absl::IsNotFound(bytes.status())) return std::nullopt;

  auto next = OpenWholeSnapshot(bytes, trust);
  const absl::Status taken = next.ok() && kept.ok() ? MayReplace(*kept, *next) : next.status();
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
  auto snapshot = OpenWholeSnapshot(std::move(bytes), trust);
  if (!snapshot.ok()) return Annotate(snapshot.status(), file);
  return snapshot;
}

absl::Status MayReplace(const ProvedSnapshot& kept, const ProvedSnapshot& next) {
  if (next.head.size == kept.head.size && next.statuses.head().head != kept.statuses.head().head) {
    return absl::DataLossError(
        fmt::format("the voters have signed two states of {} entries: keep both snapshots, and give them to "
                    "the operator of your node (docs/operating/disputes.md)",
                    kept.head.size));
  }
  if (std::pair(next.head.size, next.head.time_ms) >= std::pair(kept.head.size, kept.head.time_ms)) {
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
  return StampOfFile(file) + StampOfFile(LastGoodOf(file));
}

absl::Status KeepRenewedHead(const std::string& file, const ledger::SignedHead& head, const Digest& network) {
  return files::WriteFileAtomically(RenewedHeadOf(file), ledger::EncodeSignedHead(network, head));
}

absl::Status KeepSnapshot(const std::string& file, const ledger::StatusSnapshot& snapshot,
                          const Digest& network) {
  const Bytes bytes = snapshot.Encode(network);
  RETURN_IF_ERROR(files::WriteFileAtomically(file, bytes));
  return files::WriteFileAtomically(LastGoodOf(file), bytes);
}

}  // namespace symbolon::offline
