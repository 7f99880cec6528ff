#pragma once
// All that the judge knows beside the paper, and the questions by which it asks for more. These are plain values:
// client/verify/evidence_source.h does the I/O that fills them in. Each value says how old it is, by a signed head, a
// signing time, or the time until which the post knows it to be true.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "api/backend.h"
#include "api/revoked_signer.h"
#include "client/documents/chip/chip_contents.h"
#include "client/documents/chip/csca_store.h"
#include "client/documents/status_list.h"
#include "client/nodes/revocation.h"
#include "client/passports/passport.h"
#include "client/verdict/status_rules.h"

namespace symbolon {

// One piece of evidence. Once it is gathered, it is present, missing or failed.
template <typename T>
class Gathered {
 public:
  Gathered() = default;
  explicit Gathered(absl::StatusOr<T> found) : is_gathered_(true), failure_(found.status()) {
    if (found.ok()) value_ = *std::move(found);
  }
  // Nothing has gone wrong, but there is none, or nobody has answered in time.
  static Gathered Missing() {
    Gathered missing;
    missing.is_gathered_ = true;
    return missing;
  }

  bool is_gathered() const { return is_gathered_; }
  bool is_present() const { return value_.has_value(); }
  const absl::Status& failure() const { return failure_; }  // It is OK unless gathering has failed.
  const T& operator*() const { return *value_; }
  const T* operator->() const { return &*value_; }

 private:
  bool is_gathered_ = false;
  absl::Status failure_;
  std::optional<T> value_;
};

// How the post is connected at this moment.
struct PostState {
  const ledger::Trust* trust = nullptr;  // The members are needed only for codes and documents.
  std::string state{};                   // This is the state of the post's agency, if its profile was read.
  bool has_profile = false;
  bool has_bundle = false;       // It has a trust bundle, and so perhaps a snapshot.
  bool is_connected = false;     // A node has answered.
  bool asks_nodes = false;       // It is connected, and may tell a node which record it checks.
  bool may_reach_nodes = false;  // It is connected, or has only given up on one slow node.
  bool is_connecting = false;    // A slow attempt to connect is under way.
  bool is_training = false;
};

struct NodeProof {
  api::Verified answer;
  // A stream of answers is not checked on its way, so a bad answer is asked for again, which also finds another node.
  bool is_from_stream = false;
  bool may_be_newer = false;  // The node lacks the attestation, and no majority says whether that exists.
  bool is_only_at_issuer =
      false;  // There is no answer, because no node outside the issuer's state can give one.
  bool has_told_issuer = false;  // The post has asked without regard to the issuer's state.
};

struct SignerStanding {
  bool is_revoked = false;
  bool is_overdue =
      false;  // The post is connected, but no node has named the revoked signers in the last minute.
};

struct ListEvidence {
  absl::StatusOr<documents::StatusList> list = absl::UnknownError("");
  documents::ListStanding standing{};
  std::optional<documents::StatusList> expired{};  // This may be set if there is no `list`.
};

// What the post has kept about the paper from a network that its own has replaced.
struct FormerNetwork {
  const ledger::Trust* trust = nullptr;
  SignerStanding signer{};
  ListEvidence list{};
  StoredStatus stored{};
};

struct ChipEvidence {
  documents::ChipContents contents;
  std::optional<documents::CscaStore> store;  // There is none if the caller has named no certificates.
};

struct OfficeAnswer {
  passports::Finding finding;
  bool is_of_no_member = false;  // The post is offline, but knows that the passport's state is no member.
  bool is_permitted = true;      // The passport's state lets this post check it.
  bool is_offline = false;       // The post has a profile, but no node has answered.
};

struct PaperEvidence {
  uint64_t now_ms = 0;  // This is the post's clock, after the last piece was gathered.
  PostState post{};
  bool has_awaited_connection = false;  // The judge asks for that once in a check.
  Gathered<std::string> today{};        // This is the date in the post's time zone, as YYYY-MM-DD.
  Gathered<NodeProof> proof{};
  Gathered<std::monostate> members{};  // It is present if `post.trust` has followed the node since its proof.
  Gathered<StoredStatus> stored_status{};
  Gathered<SignerStanding> signer{};
  Gathered<ListEvidence> list{};
  Gathered<NewestKnownHead> newest_head{};
  Gathered<NewerStatus> newer_status{};
  Gathered<api::AsOf> last_entry{};  // It is missing unless a node that the post believes has named it.
  Gathered<NewestVersion> successor{};
  Gathered<std::vector<FormerNetwork>> predecessors{};
  Gathered<ChipEvidence> chip{};
  Gathered<documents::CscaStore> seal_signers{};
  std::map<std::string, Gathered<OfficeAnswer>> offices{};  // The key is the passport's zone.
};

// Each question is answered by the member of PaperEvidence that has its name.
namespace questions {

struct Connection {};  // The judge would rather wait for the nodes than give an open verdict.
struct Today {};
struct Proof {
  uint64_t number;
  std::string issuer = {};
  bool may_tell_issuer = false;  // Nothing else can settle the verdict.
};
struct Members {};
struct StoredStatus {
  uint64_t number;
};
struct Signer {
  api::RevokedSigner signer;
};
struct List {
  std::string issuer;
  documents::StatusReference reference;
};
struct NewestHead {};
struct NewerStatus {
  uint64_t number;
  uint64_t after_ms;
};
// This also asks for `newer_status`, but from a snapshot that is as new as a proof would be.
struct CurrentSnapshot {
  uint64_t number;
};
struct LastEntry {};
struct Successor {
  uint64_t number;
  std::string issuer;
};
struct Predecessors {};
struct Chip {};
struct SealSigners {};
struct Office {
  passports::Passport passport{};
  bool is_optional = false;        // A failure does not stop the check, so the user should hear of it.
  bool only_if_permitted = false;  // If the state permits no check, nobody is asked, and there is no finding.
};

}  // namespace questions

using EvidenceQuestion =
    std::variant<questions::Connection, questions::Today, questions::Proof, questions::Members,
                 questions::StoredStatus, questions::Signer, questions::List, questions::NewestHead,
                 questions::NewerStatus, questions::CurrentSnapshot, questions::LastEntry,
                 questions::Successor, questions::Predecessors, questions::Chip, questions::SealSigners,
                 questions::Office>;

}  // namespace symbolon
