#pragma once
// Replays a ledger from its genesis and compares what it finds with what was claimed: leaves, verdicts, and signed
// heads. Says which entry is the first wrong one, whose it is, and which check it fails.
//
// The caller hands over the entries one by one, in order. It may stop at any entry, and go on later from what Save() gave.
// Memory is that of the state, and of an IssuerRegister unless the caller keeps the batches.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/state/issuer_register.h"
#include "ledger/state/state.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

enum class AuditCheck : uint8_t {
  kLeaf,      // the entry does not hash to the leaf that was claimed
  kVerdict,   // the rules give another verdict than was claimed
  kBody,      // the body is not the one that the entry's header commits to
  kLeader,    // the header breaks a rule that its leader had to keep
  kHead,      // the ledger leads to another state than a signed head states
  kTooShort,  // the ledger ends before the size of a head
  kTooLong,   // the ledger goes on after the size of the last head
};

std::string_view AuditCheckName(AuditCheck check);  // snake_case

struct AuditFinding {
  uint64_t entry_index = 0;  // the first wrong entry; of a head, the last entry that it covers
  std::string agency;        // the issuer; empty when the entry has none
  AuditCheck check = AuditCheck::kLeaf;
  Verdict verdict = Verdict::kAccepted;  // by the rules
  std::string detail;                    // for a person
  std::string part;                      // the file of an export that is damaged, as far as known
};

// What somebody said about an entry; compared when given.
struct EntryClaim {
  std::optional<Digest> leaf_hash;
  std::optional<Verdict> verdict;
};

// A head that the replay must come to.
struct Waypoint {
  Head head;
  std::string name;  // in findings, e.g. "the node's head" or the file of an earlier one
};

struct AuditReport {
  uint64_t entries = 0;
  uint64_t first_time_ms = 0;  // of the first entry, by its leader's clock
  uint64_t last_time_ms = 0;
  uint64_t attestations = 0;
  uint64_t accepted = 0;
  std::map<Verdict, uint64_t> rejected;       // entries by verdict
  std::map<std::string, uint64_t> by_issuer;  // accepted attestations by agency
  // How many of them are so after the last entry. Replaced ones are revoked.
  std::map<std::string, uint64_t> revoked_by_issuer, suspended_by_issuer;
  uint64_t registry_version = 0;             // accepted decisions
  std::shared_ptr<const Registry> registry;  // after the last entry
  Digest root{};
  Digest status_root{};
  std::optional<AuditFinding> finding;  // the first; nothing is looked at after it
};

// Not thread-safe.
class Auditor {
 public:
  // `waypoints` in any order; the ledger must end with the largest. The caller has verified their signatures.
  // `batches`, if given, must know each accepted batch before the next entry is added.
  static absl::StatusOr<Auditor> Start(const Genesis& genesis, std::vector<Waypoint> waypoints,
                                       const AttestationSource* batches = nullptr);
  // Goes on with the entry after those that the saved auditor had seen. DataLoss when `saved` is damaged. The genesis and
  // `batches` must be the same as then. Waypoints among those entries are not checked.
  static absl::StatusOr<Auditor> Resume(const Genesis& genesis, std::vector<Waypoint> waypoints,
                                        ByteView saved, const AttestationSource* batches = nullptr);
  // All that it knows, as long as there is no finding.
  Bytes Save();

  // The next entry. False once there is a finding. An entry may be decoded ahead on other threads, and its signatures
  // verified (VerifyAhead) with this memo.
  bool Add(const DecodedEntry& entry, const EntryClaim& claim = {}, SignatureMemo* memo = nullptr);
  bool Add(ByteView header, ByteView body, const EntryClaim& claim = {}) {
    return Add(DecodeEntry(header, body), claim);
  }
  // No more entries.
  AuditReport Finish();

  const AuditReport& report() const { return report_; }
  const State& state() const { return state_; }
  Head MakeHead() { return state_.MakeHead(); }
  Verdict verdict() const { return verdict_; }  // on the last entry, by the rules

 private:
  Auditor(State state, std::vector<Waypoint> waypoints, const AttestationSource* batches);
  bool Find(uint64_t entry_index, std::string agency, AuditCheck check, Verdict verdict, std::string detail);
  bool CheckWaypoints();
  void Count(const DecodedEntry& entry, const Outcome& outcome, uint64_t were_suspended);
  void CountStatuses();
  bool Compare(const DecodedEntry& entry, const Outcome& outcome, const EntryClaim& claim);

  State state_;
  const AttestationSource* batches_;
  IssuerRegister issuers_;           // empty if there are `batches_`
  std::vector<Waypoint> waypoints_;  // ascending by size
  size_t next_waypoint_ = 0;
  std::optional<uint64_t> end_;  // the largest waypoint's size
  Verdict verdict_ = Verdict::kAccepted;
  AuditReport report_;
};

}  // namespace symbolon::ledger
