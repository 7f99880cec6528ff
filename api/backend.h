#pragma once
// What a node must offer so that api/ can serve it over gRPC. Implemented by node/; faked in tests of api/.
//
// All functions are called concurrently. Those under "may wait for the disk" come from threads that are there for that. All
// others come from gRPC's few threads, which also carry the consensus between the nodes: they must not wait for anything.
// Functions with a `Done` return at once and call it exactly once, later or before they return, from any
// thread, also when the node is stopping (with UNAVAILABLE). Authorisation by role has happened; checks that
// need more than the role (is this registrar of the issuing agency?) are the backend's.
//
// Error codes that clients rely on: UNAVAILABLE (not done, or unknown: send the same bytes again),
// FAILED_PRECONDITION (a message that begins with kRejected names the verdict: these bytes never get in; any other:
// this node was removed, or is a mirror: ask another),
// OUT_OF_RANGE (sequence: the message and next_sequence say what is expected), RESOURCE_EXHAUSTED (busy,
// or a batch from the future by the leader's clock: try the same bytes later), NOT_FOUND, INVALID_ARGUMENT,
// PERMISSION_DENIED.

#include <absl/status/statusor.h>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "api/list_scope.h"
#include "api/roles.h"
#include "base/bytes.h"
#include "consensus/message.h"
#include "ledger/entries/batch.h"

namespace symbolon::api {

inline constexpr std::string_view kRejected = "rejected: ";
inline constexpr std::string_view kMirror = "this is a mirror";
inline constexpr std::string_view kNoLookups = "this node does no look-ups";

template <typename T>
using Done = std::function<void(absl::StatusOr<T>)>;

// Becomes true when nobody waits for the answer any more: the client has gone or its deadline has passed.
using Abandoned = std::shared_ptr<const std::atomic<bool>>;

// A signed batch or tag transaction with its body, a signed status transaction, or a decision of the stewards.
struct Transaction {
  enum class Kind : uint8_t { kBatch = 1, kStatus = 2, kGovernance = 3, kTags = 5 };  // as ledger kinds
  Kind kind = Kind::kBatch;
  Bytes signed_bytes;
  Bytes body;
};

struct Submitted {
  Bytes receipt;
  bool existing = false;
  uint64_t first_attestation = 0;
  uint32_t attestation_count = 0;
  uint64_t entry_index = 0;
};

// Where the leader put a forwarded transaction.
struct Forwarded {
  uint64_t index = 0;
  uint64_t term = 0;
  bool existing = false;
};

struct Freshness {
  enum class Mode : uint8_t { kAny, kAtLeast, kLinearizable };
  Mode mode = Mode::kAny;
  uint64_t index = 0;  // for kAtLeast
};

struct AsOf {
  uint64_t applied_index = 0;
  uint64_t applied_time_ms = 0;
};

// Values as AttestationStatus in proto/common.proto.
enum class AttestationStatus : uint8_t { kValid = 0, kRevoked = 1, kSuspended = 2, kVoid = 3, kUnknown = 4 };

struct Verified {
  AttestationStatus status = AttestationStatus::kUnknown;
  AsOf as_of;
  Bytes proof;       // attestation proof; empty when unknown or void
  Bytes commitment;  // that the proof is about
  Bytes revocation;  // receipt of the entry that revoked it; empty when it is not revoked
};

// Blinded elements of a question, and look-up tags that are asked for, in one call.
inline constexpr size_t kMaxLookups = 64;
// Attestations of one issuer that are shown for one tag.
inline constexpr size_t kMaxTagMatches = 16;

// Elements and proofs are those of lookup/voprf.h.
struct LookupQuestion {
  uint16_t record_type = 0;
  uint16_t profile = 0;
  uint32_t epoch = 0;
  std::string purpose;
  std::vector<Digest> blinded;  // 1 to kMaxLookups
  uint64_t journal_size = 0;    // of the newest head of the journal that the desk has kept
};

struct LookupAnswer {
  std::vector<Digest> evaluated;
  std::vector<Signature> proofs;
  uint32_t left_today = 0;  // of the asking agency's budget
  Bytes journal_head;       // ledger/journal/journal_head.h; covers the question
  std::vector<Digest>
      journal_proof;  // that the journal has only grown since journal_size; empty if that was on an earlier day
  bool incomplete = false;  // the issuer has batches that this look-up does not find yet
};

struct TagMatch {
  uint32_t tag = 0;  // which of those that were asked for
  uint64_t attestation_number = 0;
  Verified attestation;
  Bytes tag_proof;  // that the attestation carries the tag
};

// A part of the journal of look-ups (ledger/journal/journal_reader.h).
struct JournalPage {
  uint32_t day = 0;  // since 1970
  Bytes lines;
  Bytes head;  // in the first page
};
// The next page; nothing when that was all. May wait for the disk.
using JournalPages = std::function<absl::StatusOr<std::optional<JournalPage>>()>;

// What a call may read. When memory is not enough, it ends with some error, which says nothing else.
enum class MayRead : uint8_t { kMemory, kDisk };

struct LedgerEntry {
  Bytes header;
  Bytes body;
  uint32_t verdict = 0;
};

// What a node says of itself and of others. It is not signed, so it is good for advice only.
struct NodeReport {
  uint64_t certificate_end_ms = 0;  // 0: the node has not answered
  bool does_lookups = false;
  std::vector<uint16_t> untagged_types = {};  // of which its agency has batches that no look-up finds yet
  std::vector<uint64_t> old_copies = {};      // nodes that seem to run on an old copy of their data
  // How often its durable mark had been written at its start, and by now.
  uint64_t incarnation = 0, mark_writes = 0;
  bool is_unfit = false;  // It runs, but cannot take the place of a voter that fails.
};

// The newest final head that a node has, in two forms.
struct NewestHead {
  Bytes head;        // signed head, with the signatures of a majority
  Bytes checkpoint;  // C2SP checkpoint of the same size, signed by the node alone
  std::vector<Bytes> evidence =
      {};  // that the node has against others (ledger/proofs/evidence.h); to be checked
  NodeReport report = {};
  std::vector<Bytes> cosigned =
      {};  // for each witness of the node, the newest checkpoint that it has cosigned
};

// Who the nodes are, as entries that prove it (proto/governance.proto).
struct MembershipState {
  uint64_t applied_index = 0;
  uint64_t registry_version = 0;
  uint64_t decided_at = 0;
  uint64_t in_force_at = 0;
  bool carried_out = true;
  std::string waits_for;
  std::vector<Bytes> headers;
};

struct PeerState {
  std::string name;
  uint64_t number = 0;
  std::string address;
  bool reachable = false;
  uint64_t match_index = 0;
  std::string kind;  // "voter", "learner", "to come"
  bool caught_up = false;
  std::string agency;
  bool outdated = false;         // new rules for entries wait for its upgrade; known only on the leader
  uint64_t last_contact_ms = 0;  // 0: none since this node has started
  std::string problem = {};      // why it cannot be reached
};

struct CertificateEnd {
  std::string name;  // "node", "authority" (of the node's agency), "http" (its web port)
  uint64_t time_ms = 0;
};

// What the people who run a node should know, in their words.
struct Warning {
  bool urgent = false;  // the node, or the network, does not do its work now
  std::string what;
  std::string remedy;
  std::string reason = {};  // a code, such as "no_leader"
};

struct NodeState {
  std::string node_name;
  uint64_t node_number = 0;
  std::string role;
  uint64_t term = 0;
  std::string leader_name;
  uint64_t last_index = 0;
  uint64_t commit_index = 0;
  uint64_t applied_index = 0;
  uint64_t attestation_count = 0;
  uint64_t head_size = 0;     // of the newest final head; 0: there is none over what the node shows
  uint64_t head_time_ms = 0;  // until when that head proves the state
  uint32_t voters = 0;
  uint32_t voters_reachable = 0;
  int32_t failures_tolerable = 0;
  uint32_t liars_tolerable = 0;
  std::vector<PeerState> peers;
  std::string version;
  std::string last_error;
  std::string kind;  // "voter", "learner", "removed", "joining"
  uint64_t registry_version = 0;
  std::string change_under_way;
  std::string waits_for;
  uint32_t rules = 0;             // that the newest entry follows
  std::string standing;           // "member" or "recovering" (consensus/options.h)
  std::vector<Warning> warnings;  // the urgent ones first
  std::vector<Warning> advice;    // warnings that are no fault of the node, and change no exit code
  std::vector<CertificateEnd> certificates;

  std::vector<Warning> WarningsAndAdvice() const {
    std::vector<Warning> all = warnings;
    all.insert(all.end(), advice.begin(), advice.end());
    return all;
  }
};

// A part of the status snapshot (docs/specification/formats.md section 8.1).
struct SnapshotPart {
  enum class Kind : uint8_t { kSegment, kUpdate, kStatusLists, kMissedChange };
  Kind kind = Kind::kSegment;
  uint64_t number =
      0;  // of the segment or the first list, or the ledger's size behind which the update begins
  ByteView known_lists{};            // as GetSnapshotRequest.known_status_lists
  const ListScope* scope = nullptr;  // for kMissedChange
};

// Attestation numbers in one call of SignStatements.
inline constexpr size_t kMaxStatements = 256;
inline constexpr size_t kMaxStatusListBytes = size_t{128} << 10;

// A certificate that is to be renewed, and a signing request for the same. Both are PEM.
struct Renewal {
  std::string certificate;
  std::string request;
};

class ClientLists;  // api/client_lists.h
class Renewals;     // api/renewals.h

class Backend {
 public:
  virtual ~Backend() = default;

  // ---- authorisation: the registered holder of a certificate's key, by H(SubjectPublicKeyInfo)
  virtual std::optional<Caller> FindCaller(const Digest& spki_digest) const = 0;
  // The clients that agencies admit by themselves. Null: there are none.
  virtual ClientLists* client_lists() const { return nullptr; }
  // Null: it passes no certificates on.
  virtual Renewals* renewals() { return nullptr; }
  // FAILED_PRECONDITION when this node was removed: it learns nothing new, and serves only its operator and other nodes.
  virtual absl::Status MayServe() const = 0;

  // ---- publishing and status
  virtual void Submit(const Caller& caller, Transaction transaction, Done<Submitted> done) = 0;
  virtual absl::StatusOr<uint64_t> NextSequence(const Caller& caller, const std::string& issuer,
                                                uint32_t key_id) = 0;

  // Keeps a registrar's status list for the web. May wait for the disk.
  virtual absl::Status PutStatusList(const Caller& caller, uint64_t list, const Bytes& token) = 0;

  // ---- governance: decisions come by Submit, whoever the caller is
  // The history behind `after_index`, of at most a few hundred KB.
  virtual absl::StatusOr<MembershipState> Membership(uint64_t after_index) = 0;

  // ---- verification
  // Calls done when the node's state is as fresh as asked; the AsOf is the state's at that moment. Never
  // called for kAny. Waits that were abandoned must not pile up: whoever keeps a list of them goes through it
  // at least once a second and ends the abandoned ones with CANCELLED (a slot of ServerOptions is held until
  // then).
  virtual void WaitFor(Freshness freshness, Abandoned abandoned, Done<AsOf> done) = 0;
  // From the state as it is. They fail like MayServe, because a stream may go on when the node is removed.
  virtual absl::StatusOr<Verified> Verify(uint64_t attestation_number, MayRead may_read) = 0;
  // This node's signed statement about an attestation; empty when the number is unknown or void. May wait for the disk.
  // FAILED_PRECONDITION unless the node votes.
  virtual absl::StatusOr<Bytes> SignStatement(uint64_t attestation_number) = 0;
  virtual absl::StatusOr<std::vector<AttestationStatus>> Statuses(const std::vector<uint64_t>& numbers,
                                                                  AsOf* as_of) = 0;
  // May wait for the disk. OUT_OF_RANGE: too much has changed for an update. UNAVAILABLE: the node is behind.
  virtual absl::StatusOr<Bytes> ReadSnapshot(SnapshotPart /*part*/) { return absl::UnimplementedError(""); }

  // ---- look-up
  // `client`: digest of the caller's key. It is written down before anything is answered. PERMISSION_DENIED, always with the
  // same words, is what the issuer's rules refuse. FAILED_PRECONDITION with kNoLookups: ask another node of the issuer. May wait
  // for the disk, and takes some milliseconds of the processor.
  virtual absl::StatusOr<LookupAnswer> Evaluate(const Caller& caller, const Digest& client,
                                                const LookupQuestion& question) = 0;
  // OUT_OF_RANGE: more matches than one answer may have. May wait for the disk.
  virtual absl::StatusOr<std::vector<TagMatch>> FindTags(const std::string& issuer,
                                                         const std::vector<ledger::LookupTag>& tags,
                                                         AsOf* as_of) = 0;
  // Of these days, since 1970 and inclusive.
  virtual absl::StatusOr<JournalPages> ReadJournal(const Caller& caller, uint32_t first_day,
                                                   uint32_t last_day) = 0;

  // ---- ledger reading (applied entries only)
  virtual Bytes Genesis() const = 0;
  virtual absl::StatusOr<NewestHead> Head() = 0;
  virtual uint64_t AppliedIndex() const = 0;
  // These may wait for the disk.
  virtual absl::StatusOr<std::vector<Digest>> InclusionProof(uint64_t entry_index, uint64_t tree_size) = 0;
  virtual absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t first_size, uint64_t second_size) = 0;
  virtual absl::StatusOr<LedgerEntry> ReadEntry(uint64_t entry_index) = 0;

  // ---- operation
  virtual NodeState State() = 0;

  // ---- consensus; `from` of the message was checked against the sender's certificate, `to` and the network
  // against this node; what the message says is as hostile as the member that sent it
  virtual void Deliver(consensus::Message message) = 0;
  virtual void Forward(Transaction transaction, Done<Forwarded> done) = 0;
  // The holder of a certificate's key says that these entries made it a member; from the genesis on. OK: from
  // now on FindCaller knows it. PERMISSION_DENIED when they do not.
  virtual absl::Status Introduce(const Digest& spki_digest, const std::vector<Bytes>& headers) = 0;
};

}  // namespace symbolon::api
