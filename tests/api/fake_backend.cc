#include "tests/api/fake_backend.h"

#include <algorithm>

#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::api {

void FakeBackend::Set(bool* flag) {
  const std::lock_guard lock(mutex_);
  *flag = true;
}

absl::Status FakeBackend::Failure() const {
  const std::lock_guard lock(mutex_);
  return failure_;
}

void FakeBackend::FailWith(absl::Status status) {
  const std::lock_guard lock(mutex_);
  failure_ = std::move(status);
}

void FakeBackend::SetEntryBody(Bytes body) {
  const std::lock_guard lock(mutex_);
  entry_body_ = std::move(body);
}

void FakeBackend::Register(const Digest& spki_digest, Caller caller) {
  const std::lock_guard lock(mutex_);
  callers_[spki_digest] = std::move(caller);
}

void FakeBackend::Unregister(const Digest& spki_digest) {
  const std::lock_guard lock(mutex_);
  callers_.erase(spki_digest);
}

void FakeBackend::WaitUntilHeld(size_t submissions, size_t waits) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [&] { return held_submissions_.size() >= submissions && held_waits_.size() >= waits; });
}

void FakeBackend::ReleaseSubmissions() {
  std::vector<std::function<void()>> held;
  {
    const std::lock_guard lock(mutex_);
    hold_submissions_ = false;
    held.swap(held_submissions_);
  }
  for (const auto& answer : held) answer();
}

void FakeBackend::ReleaseWaits() {
  std::vector<HeldWait> held;
  {
    const std::lock_guard lock(mutex_);
    hold_waits_ = false;
    held.swap(held_waits_);
  }
  for (const HeldWait& wait : held) wait.done(AsOf{kApplied, 1});
}

void FakeBackend::ReleaseReads() {
  const std::lock_guard lock(mutex_);
  hold_reads_ = false;
  changed_.notify_all();
}

bool FakeBackend::EndAbandonedWaits() {
  std::vector<HeldWait> ended;
  bool none_left = false;
  {
    const std::lock_guard lock(mutex_);
    const auto middle = std::stable_partition(held_waits_.begin(), held_waits_.end(),
                                              [](const HeldWait& wait) { return !wait.abandoned->load(); });
    ended.assign(middle, held_waits_.end());
    held_waits_.erase(middle, held_waits_.end());
    none_left = held_waits_.empty();
  }
  for (const HeldWait& wait : ended) wait.done(absl::CancelledError("abandoned"));
  return none_left;
}

std::vector<consensus::Message> FakeBackend::WaitForMessages(size_t count) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [&] { return messages_.size() >= count; });
  return messages_;
}

size_t FakeBackend::message_count() const {
  const std::lock_guard lock(mutex_);
  return messages_.size();
}

std::vector<std::pair<Caller, Transaction>> FakeBackend::submitted() const {
  const std::lock_guard lock(mutex_);
  return submitted_;
}

std::optional<Caller> FakeBackend::FindCaller(const Digest& spki_digest) const {
  const std::lock_guard lock(mutex_);
  const auto found = callers_.find(spki_digest);
  if (found == callers_.end()) return std::nullopt;
  return found->second;
}

void FakeBackend::Submit(const Caller& caller, Transaction transaction, Done<Submitted> done) {
  const absl::Status failure = Failure();
  const bool existing = transaction.signed_bytes == "sent before";
  auto answer = [done = std::move(done), failure, existing] {
    if (!failure.ok()) return done(failure);
    done(Submitted{"receipt bytes", existing, 40, 2, 7});
  };
  {
    const std::lock_guard lock(mutex_);
    if (!hold_submissions_) submitted_.emplace_back(caller, std::move(transaction));
    if (hold_submissions_) {
      held_submissions_.emplace_back(std::move(answer));
      changed_.notify_all();
      return;
    }
  }
  answer();
}

absl::StatusOr<uint64_t> FakeBackend::NextSequence(const Caller& caller, const std::string& issuer,
                                                   uint32_t key_id) {
  if (issuer != caller.agency) return absl::PermissionDeniedError("not a key of the caller's agency");
  return key_id + 100;
}

void FakeBackend::WaitFor(Freshness freshness, Abandoned abandoned, Done<AsOf> done) {
  {
    const std::lock_guard lock(mutex_);
    if (hold_waits_) {
      held_waits_.push_back({std::move(abandoned), std::move(done)});
      changed_.notify_all();
      return;
    }
  }
  if (freshness.mode == Freshness::Mode::kAtLeast && freshness.index > kApplied + 10) {
    return done(absl::UnavailableError("that far the ledger is not"));
  }
  done(AsOf{kApplied, 1});
}

absl::StatusOr<Verified> FakeBackend::Verify(uint64_t attestation_number, MayRead may_read) {
  if (absl::Status failure = Failure(); !failure.ok()) return failure;
  const bool on_disk = attestation_number % 2 == 1;
  if (on_disk && may_read == MayRead::kMemory) return absl::AbortedError("");
  if (on_disk) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !hold_reads_; });
  }
  Verified verified;
  verified.as_of = {kApplied, 12345};
  if (attestation_number >= kAttestations) return verified;
  verified.status = attestation_number % 10 == 3 ? AttestationStatus::kRevoked : AttestationStatus::kValid;
  verified.proof = "proof of " + std::to_string(attestation_number);
  return verified;
}

absl::StatusOr<Bytes> FakeBackend::SignStatement(uint64_t attestation_number) {
  RETURN_IF_ERROR(Failure());
  return Bytes("statement " + std::to_string(attestation_number));
}

absl::StatusOr<std::vector<AttestationStatus>> FakeBackend::Statuses(const std::vector<uint64_t>& numbers,
                                                                     AsOf* as_of) {
  *as_of = {kApplied, 12345};
  std::vector<AttestationStatus> statuses;
  for (const uint64_t number : numbers) {
    statuses.push_back(number >= kAttestations ? AttestationStatus::kUnknown
                       : number % 10 == 3      ? AttestationStatus::kRevoked
                                               : AttestationStatus::kValid);
  }
  return statuses;
}

absl::StatusOr<LookupAnswer> FakeBackend::Evaluate(const Caller& caller, const Digest& client,
                                                   const LookupQuestion& question) {
  RETURN_IF_ERROR(Failure());
  {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !hold_reads_; });
  }
  return LookupAnswer{question.blinded, {Signature{9}}, 41, caller.agency + " " + ToHex(client), {Digest{7}}};
}

absl::StatusOr<std::vector<TagMatch>> FakeBackend::FindTags(const std::string& issuer,
                                                            const std::vector<ledger::LookupTag>& tags,
                                                            AsOf* as_of) {
  RETURN_IF_ERROR(Failure());
  *as_of = {kApplied, 12345};
  std::vector<TagMatch> matches;
  for (uint32_t i = 0; i < tags.size(); ++i) {
    if (issuer != "THA-DOPA" || tags[i].tag[0] != 1) continue;
    Verified attestation;
    attestation.status = AttestationStatus::kValid;
    matches.push_back({i, i, attestation, "tag proof"});
  }
  return matches;
}

absl::StatusOr<JournalPages> FakeBackend::ReadJournal(const Caller& caller, uint32_t first_day,
                                                      uint32_t last_day) {
  RETURN_IF_ERROR(Failure());
  return [caller, day = first_day, last_day]() mutable -> absl::StatusOr<std::optional<JournalPage>> {
    if (day > last_day) return std::nullopt;
    const Bytes head = day % 100 == 0 ? "head" : "";
    return JournalPage{day++, caller.agency + "\n", head};
  };
}

absl::StatusOr<NewestHead> FakeBackend::Head() {
  if (absl::Status failure = Failure(); !failure.ok()) return failure;
  return NewestHead{"head bytes", "checkpoint bytes"};
}

absl::StatusOr<std::vector<Digest>> FakeBackend::InclusionProof(uint64_t entry_index, uint64_t tree_size) {
  if (entry_index == 0 || entry_index > tree_size)
    return absl::InvalidArgumentError("no such entry in that tree");
  return std::vector<Digest>{Digest{1}, Digest{2}};
}

absl::StatusOr<std::vector<Digest>> FakeBackend::ConsistencyProof(uint64_t first_size, uint64_t second_size) {
  if (first_size > second_size) return absl::InvalidArgumentError("sizes in the wrong order");
  return std::vector<Digest>{Digest{3}};
}

absl::StatusOr<LedgerEntry> FakeBackend::ReadEntry(uint64_t entry_index) {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return !hold_reads_; });
  if (!failure_.ok()) return failure_;
  return LedgerEntry{"header " + std::to_string(entry_index), entry_body_,
                     static_cast<uint32_t>(entry_index % 3)};
}

NodeState FakeBackend::State() {
  NodeState state;
  state.node_name = "THA-NODE";
  state.node_number = 1;
  state.role = "follower";
  state.term = 4;
  state.leader_name = "KEN-NODE";
  state.last_index = 1003;
  state.commit_index = 1002;
  state.applied_index = kApplied;
  state.attestation_count = kAttestations;
  state.head_size = 999;
  state.head_time_ms = 1750000000000;
  state.voters = 3;
  state.voters_reachable = 1;
  state.failures_tolerable = -1;
  state.peers.push_back({"KEN-NODE", 2, "ken.example:7000", true, 998, "learner", true, "KEN-CRS", true});
  state.kind = "voter";
  state.registry_version = 3;
  state.change_under_way = "remove node 4";
  state.waits_for = "more voters";
  state.rules = 2;
  state.standing = "recovering";
  state.warnings.push_back({.urgent = true, .what = "no leader", .remedy = "wait"});
  state.advice.push_back({.what = "no cosignature", .remedy = "ask"});
  state.version = "1.2.3";
  state.last_error = "disk full";
  return state;
}

void FakeBackend::Deliver(consensus::Message message) {
  const std::lock_guard lock(mutex_);
  messages_.push_back(std::move(message));
  changed_.notify_all();
}

void FakeBackend::Forward(Transaction transaction, Done<Forwarded> done) {
  const absl::Status failure = Failure();
  auto answer = [done = std::move(done), failure] {
    if (!failure.ok()) return done(failure);
    done(Forwarded{55, 4, true});
  };
  {
    const std::lock_guard lock(mutex_);
    if (!hold_submissions_) submitted_.emplace_back(Caller{}, std::move(transaction));
    if (hold_submissions_) {
      held_submissions_.emplace_back(std::move(answer));
      changed_.notify_all();
      return;
    }
  }
  answer();
}

absl::StatusOr<MembershipState> FakeBackend::Membership(uint64_t after_index) {
  if (absl::Status failure = Failure(); !failure.ok()) return failure;
  MembershipState state{.applied_index = kApplied,
                        .registry_version = 3,
                        .decided_at = 40,
                        .in_force_at = 30,
                        .carried_out = false,
                        .waits_for = "node 6 to catch up",
                        .headers = {}};
  for (uint64_t index : {20, 30, 40}) {
    if (index > after_index) state.headers.push_back("header " + std::to_string(index));
  }
  return state;
}

absl::Status FakeBackend::Introduce(const Digest& spki_digest, const std::vector<Bytes>& headers) {
  if (headers != std::vector<Bytes>{"let", "me", "in"}) return absl::PermissionDeniedError("a stranger");
  Register(spki_digest, {"KEN-CRS", Role::kNode, 2});
  return absl::OkStatus();
}

}  // namespace symbolon::api
