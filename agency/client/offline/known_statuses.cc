#include "client/offline/known_statuses.h"

#include <filesystem>
#include <utility>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "client/kept_files.h"

namespace symbolon::offline {
namespace {

using ledger::Status;

constexpr size_t kMaxRefusalBytes = 64;

// One file for each attestation, so that several processes need no lock.
std::string RefusalsBeside(const std::string& snapshot_file) {
  return snapshot_file + ".refused";
}

std::string RefusalFile(const std::string& snapshot_file, uint64_t number) {
  return RefusalsBeside(snapshot_file) + "/" + std::to_string(number);
}

absl::StatusOr<std::optional<StatusAsOf>> ReadRefusal(const std::string& file, const Digest& network) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> bytes, ReadKeptFile(file, kMaxRefusalBytes));
  if (!bytes) return std::nullopt;
  Reader in(*bytes, "refusal");
  const bool is_ours = in.Fixed32("network") == network;
  StatusAsOf known;
  known.status = in.U8("is revoked") != 0 ? Status::kRevoked : Status::kSuspended;
  known.head.size = in.U64("size");
  known.head.time_ms = in.U64("time");
  return is_ours && in.ExpectEnd().ok() ? std::optional(known) : std::nullopt;
}

}  // namespace

KnownStatuses::KnownStatuses(const std::string& bundle, const ledger::Trust& trust, const Note& note)
    : file_(SnapshotBeside(bundle)),
      network_(trust.network()),
      snapshot_(ReadNewestSnapshot(file_, trust, note)) {}

void KnownStatuses::LookForRefusals() {
  std::error_code error;
  const std::filesystem::directory_iterator first(RefusalsBeside(file_), error);
  has_refusals_ = error ? error != std::errc::no_such_file_or_directory : first != end(first);
  has_refusals_ = has_refusals_ || HasUnstoredFiles();
}

// A sync may have replaced the index and removed its segments since it was read.
absl::StatusOr<std::optional<Status>> KnownStatuses::StatusInSnapshot(ProvedSnapshot& snapshot,
                                                                      uint64_t number,
                                                                      const ledger::Trust& trust) const {
  auto status = snapshot.statuses.StatusOf(number);
  if (status.ok() || !snapshot.statuses.is_index()) return status;
  std::optional<ProvedSnapshot> newer = ReadNewestSnapshot(file_, trust, NoNote);
  if (!newer || !MayReplace(snapshot, *newer).ok()) return status;
  snapshot = *std::move(newer);
  return snapshot.statuses.StatusOf(number);
}

StoredStatus KnownStatuses::Read(uint64_t number, const ledger::Trust& trust, size_t signatures) {
  StoredStatus stored;
  if (has_refusals_) {
    const auto refusal = ReadRefusal(RefusalFile(file_, number), network_);
    stored.refusal = refusal.value_or(std::nullopt);
    // The refusals are private, so another user of the post has never seen them.
    if (!absl::IsPermissionDenied(refusal.status())) stored.unread_refusal = refusal.status();
  }
  if (!snapshot_) return stored;
  auto status = StatusInSnapshot(*snapshot_, number, trust);
  const ledger::StatusSnapshot& statuses = snapshot_->statuses;
  stored.snapshot = {.head = snapshot_->head,
                     .status = status.ok() ? status : Annotate(status.status(), file_),
                     .has_number = number < statuses.head().head.status_count,
                     .is_in_segments = statuses.is_index()};
  if (signatures != 0 && status.ok() && *status == Status::kValid) {
    const auto head = trust.VerifyHead(statuses.head(), {.signatures = signatures});
    stored.snapshot->lacks_signatures = !head.ok();
    if (head.ok()) stored.snapshot->head = *head;
  }
  return stored;
}

absl::Status KnownStatuses::Remember(const ProvedStatus& proved) {
  if (proved.status == Status::kValid) {
    if (has_refusals_) RemoveKeptFile(RefusalFile(file_, proved.number));
    return absl::OkStatus();
  }
  if (snapshot_ && snapshot_->head.size >= proved.head_size) return absl::OkStatus();
  has_refusals_ = true;
  Writer out;
  out.Fixed(network_).U8(proved.status == Status::kRevoked ? 1 : 0).U64(proved.head_size).U64(proved.time_ms);
  return KeepFile(RefusalFile(file_, proved.number), out.bytes(), /*is_private=*/true);
}

void ForgetRefusals(const std::string& snapshot_file, const Digest& network, uint64_t size) {
  std::error_code error, ignored;
  for (std::filesystem::directory_iterator file(RefusalsBeside(snapshot_file), error), end;
       !error && file != end; file.increment(error)) {
    const auto refusal = ReadRefusal(file->path().string(), network).value_or(std::nullopt);
    if (refusal && refusal->head.size <= size) std::filesystem::remove(file->path(), ignored);
  }
}

}  // namespace symbolon::offline
