#pragma once
// Judges a history by people. It shares no code with the office, and knows neither numbers nor names.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>

namespace symbolon::office::simulation {

inline void Demand(bool holds, const std::string& otherwise) {
  if (!holds) throw std::runtime_error(otherwise);
}

inline void Must(const absl::Status& status) {
  Demand(status.ok(), status.ToString());
}
template <typename T>
T Must(absl::StatusOr<T> value) {
  Must(value.status());
  return *std::move(value);
}

class Model {
 public:
  enum Status : uint8_t { kValid, kRevoked, kSuspended };

  // What the ledger takes. `is_decision`: the office means the record, and not only a lost attestation.
  void Attested(uint64_t number, int person, uint64_t keep_until_ms) {
    attestations_[number] = {person};
    keep_until_ms_.try_emplace(person, keep_until_ms);
  }
  void Changed(uint64_t number, Status status, std::optional<uint64_t> successor, bool is_decision) {
    if (!attestations_.contains(number)) return;
    Attestation& one = attestations_[number];
    one = {one.person, status};
    if (successor) Demand(attestations_.at(*successor).person == one.person, "a person has replaced another");
    if (is_decision && !successor && status != kValid) Bar(one.person, status);
  }
  void ChangedByThief(uint64_t number, Status status) {
    attestations_[number] = {attestations_.at(number).person, status, true};
  }

  // What people say.
  void Bar(int person, Status status) { barred_.insert({person, status}); }
  void Lift(int person, Status status) { barred_.erase({person, status}); }
  void MayDestroy(int person) { keep_until_ms_[person] = 0; }

  // Once the ledger has confirmed all changes.
  void JudgeLedger() const {
    std::set<int> seen;
    for (const auto& [number, one] : attestations_) {
      if (one.status != kValid || one.by_thief) continue;
      const std::string who =
          "person " + std::to_string(one.person) + ", attestation " + std::to_string(number);
      Demand(!barred_.contains({one.person, kRevoked}), "valid again after a revocation: " + who);
      Demand(!barred_.contains({one.person, kSuspended}), "valid again after a suspension: " + who);
      Demand(seen.insert(one.person).second, "two valid versions: " + who);
    }
  }

  void DemandNotValid(int person) const {
    for (const auto& [number, one] : attestations_)
      Demand(one.person != person || one.status != kValid || one.by_thief,
             "valid against its status in the table: person " + std::to_string(person));
  }

  // The people whose records a vault had, and has now.
  void JudgeVault(const std::set<int>& before, const std::set<int>& after, uint64_t now_ms) const {
    for (const int person : before)
      Demand(after.contains(person) || keep_until_ms_.at(person) <= now_ms,
             "destroyed without a decision: person " + std::to_string(person));
  }

  struct Attestation {
    int person = 0;
    Status status = kValid;
    bool by_thief = false;
  };
  const std::map<uint64_t, Attestation>& attestations() const { return attestations_; }

 private:
  std::map<uint64_t, Attestation> attestations_;
  std::set<std::pair<int, Status>> barred_;
  std::map<int, uint64_t> keep_until_ms_;
};

}  // namespace symbolon::office::simulation
