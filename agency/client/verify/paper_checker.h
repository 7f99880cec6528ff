#pragma once
// The single entry point for checking what somebody shows: a presentation, an SD-JWT credential, a seal, a visa or a
// machine-readable zone, with a passport's chip or without.

#include <absl/status/statusor.h>

#include <array>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/client.h"
#include "client/background.h"
#include "client/connect.h"
#include "client/documents/list_cache.h"
#include "client/observer.h"
#include "client/offline/known_statuses.h"
#include "client/offline/post_link.h"
#include "client/offline/predecessors.h"
#include "client/online/freshness.h"
#include "client/passports/passport_checker.h"
#include "client/revocation.h"
#include "client/validity.h"
#include "client/verify/check_seal.h"
#include "client/verify/chip_report.h"
#include "client/wallet/request.h"

namespace symbolon {

// The sources by which papers are judged. With both files, the trust bundle counts when no node answers. So does the status
// snapshot beside it (docs/guides/offline.md).
struct TrustSources {
  std::string profile = {};  // empty: offline
  std::string bundle = {};   // empty: online only
  // With both files: sync the snapshot and judge by it, so that no node learns an attestation number.
  bool by_snapshot = false;
  // Keeps these files current, and must outlive the checker. With it, a paper that can be judged offline waits for the nodes
  // for at most three seconds, and not at all while the post is offline.
  offline::PostLink* link = nullptr;

  bool operator==(const TrustSources&) const = default;
};

struct CheckOptions {
  identity::VerifyOptions limits = {};  // its time is ignored: this machine's clock counts
  bool linearizable = false;            // as in VerifyOnline
  ChipFiles chip = {};
  std::vector<std::string> distrusted = {};          // nodes whose signatures in a code do not count
  std::string purpose = passports::kDefaultPurpose;  // the purpose stated to a passport's issuer
  bool waits_for_nodes = false;     // CheckAll gives a slow node its time, also with a PostLink
  bool accepts_expired = false;     // what is genuine, but expired, counts as verified
  BeforeAsking before_asking = {};  // called before a passport is looked up
  seals::SealOptions seal = {};
};

struct CheckedPaper {
  identity::PresentationResult result;
  std::optional<ChipReport> chip = {};
  bool issuer_has_left = false;  // nobody can revoke the paper any more
  bool fell_back = false;        // Too few nodes have answered, so the offline rules have decided.
  bool by_snapshot = false;      // the status is the snapshot's
  // Both are set if the text is a machine-readable zone that can be read.
  std::optional<passports::Zone> zone = {};
  std::optional<passports::Finding> passport = {};
  std::string_view validity = {};  // the result of ValidityOf
  bool is_stale_online =
      false;  // a node has just answered with an old status: the network or this clock is wrong
  bool is_training = false;                     // the network is a training network
  std::optional<NewestVersion> successor = {};  // what has replaced the paper, as a node says
  bool holder_signed = false;  // a wallet has signed for this check, with the key in its credential
  std::vector<std::string> not_shown = {};  // requested attributes that the wallet has not shown
  std::shared_ptr<const seals::CheckedSeal> seal =
      {};  // It is set for an eVisa, and for the ICAO seals of other states.
};

// The verdict on what could not even be read as a text.
CheckedPaper UnreadablePaper(const absl::Status& why);

// What `symbolon --json verify` prints.
Json PaperJson(const CheckedPaper& paper);

// Not thread-safe.
class PaperChecker {
 public:
  PaperChecker(TrustSources sources, Note note) : sources_(std::move(sources)), note_(std::move(note)) {}

  const TrustSources& sources() const { return sources_; }

  // Learns who the members are now. The connection stays open from one call to the next while the first node answers.
  absl::Status Refresh();
  // Every check does this first. It refreshes what is older than ten seconds, and what the link has news about.
  absl::Status RefreshIfDue();
  // Makes a refresh due if the bundle or the snapshot was written since the last one.
  void LookForNewFiles() {
    if (ReadFileTimes() != file_times_) refreshed_ -= std::chrono::hours(1);
  }
  // Returns what the last Refresh has learned. It is null before the first Refresh, and after a failed one.
  const ledger::Trust* trust() const { return trust_ ? &*trust_ : nullptr; }

  // A text that is no paper is unreadable: that is a verdict, too. An error means that
  // nothing is known about the paper.
  absl::StatusOr<CheckedPaper> Check(std::string_view text, const CheckOptions& options);

  // Checks each text, in order. The node is asked about all at once, and presentations are verified on all cores.
  std::vector<absl::StatusOr<CheckedPaper>> CheckAll(const std::vector<std::string_view>& texts,
                                                     const CheckOptions& options);

  // As Check. The credential must be what was asked for, and its holder's key must have signed for this request.
  absl::StatusOr<CheckedPaper> CheckWallet(const wallet::Answer& answer, const CheckOptions& options);

  // As PassportChecker's Check and Count.
  absl::StatusOr<std::vector<passports::Finding>> CheckPassports(const std::vector<passports::Passport>& all,
                                                                 const passports::AskOptions& options);
  absl::StatusOr<std::vector<passports::Queries>> CountQueries(const std::vector<passports::Passport>& all,
                                                               const std::string& purpose);

  // Returns the verdict on each of these attestations, as a majority of the voters knows it now. Nothing is answered offline.
  absl::StatusOr<std::vector<identity::PresentationResult>> CheckAttestations(
      const std::vector<uint64_t>& numbers, const identity::VerifyOptions& limits);

 private:
  // Whether a node is asked, and how many changes of the members are known.
  using Basis = std::pair<bool, size_t>;

  // What is known of a text before it is judged.
  struct Prepared {
    absl::StatusOr<identity::Presentation> presentation;
    std::optional<api::Verified> answer = {};
    // `result` is valid only while the checker's basis() equals `basis`.
    std::optional<identity::PresentationResult> result = {};
    Basis basis = {};
    const documents::KeyBinding* binding = nullptr;
    bool has_waited = false;  // a wait for the nodes has timed out
  };
  using NodeAnswers = std::vector<std::optional<api::Verified>>;

  static absl::StatusOr<ReachedNodes> Reach(const TrustSources& sources, const Note& note,
                                            std::shared_ptr<api::Client> open, const std::string& first_node);
  absl::Status Take(absl::StatusOr<ReachedNodes> reached);
  absl::Status RefreshInTime();
  bool IsStillReaching() const {
    return reaching_.valid() && (sources_.link == nullptr || !sources_.link->state().offline);
  }
  bool IsDue() const;
  // When the bundle and the snapshot were written.
  using FileTimes = std::array<std::filesystem::file_time_type, 2>;
  FileTimes ReadFileTimes() const;
  absl::StatusOr<CheckedPaper> CheckShown(std::string_view text, const CheckOptions& options,
                                          Prepared& prepared);
  absl::StatusOr<CheckedPaper> CheckZone(std::string_view text, const CheckOptions& options);
  absl::StatusOr<CheckedPaper> CheckIcaoSeal(std::string_view text, const CheckOptions& options);
  absl::StatusOr<CheckedPaper> CheckEvisa(CheckedPaper paper, const CheckOptions& options);
  absl::StatusOr<CheckedPaper> JoinWithZones(CheckedPaper paper, seals::CheckedSeal seal,
                                             CheckOptions options);
  void LookUpSealedZone(const seals::CheckedSeal& seal, const CheckOptions& options, CheckedPaper& paper);
  absl::Status AskPredecessors(std::string_view text, const CheckOptions& options, const Prepared& prepared,
                               CheckedPaper& paper);
  void AddValidity(const CheckOptions& options, CheckedPaper& paper, bool is_zone = false) const;
  absl::Status ReadBundle();
  bool asks() const { return client_ && !sources_.by_snapshot; }
  Basis basis() const { return {asks(), trust_->followed().size()}; }
  std::optional<identity::PresentationResult> Settle(Prepared& prepared,
                                                     const identity::VerifyOptions& limits) const;
  absl::Status AskNode(const Prepared& prepared, const identity::VerifyOptions& limits, bool linearizable,
                       CheckedPaper& paper);
  identity::PresentationResult JudgeDocument(std::string_view text, const identity::VerifyOptions& limits,
                                             bool linearizable, const documents::KeyBinding* binding);
  absl::Status JudgeCode(const CheckOptions& options, const identity::VerifyOptions& limits,
                         Prepared& prepared, CheckedPaper& paper);
  absl::StatusOr<CheckedPaper> Judge(std::string_view text, const CheckOptions& options, Prepared& prepared);
  absl::StatusOr<CheckedPaper> Check(std::string_view text, const CheckOptions& options, Prepared& prepared);
  void AskInTime(std::vector<Prepared>& all, const CheckOptions& options);

  TrustSources sources_;
  Note note_;
  std::shared_ptr<api::Client> client_;  // none without a network
  std::string first_node_;
  std::optional<ledger::Trust> trust_;
  std::chrono::steady_clock::time_point refreshed_;
  offline::LinkState link_state_;  // as of the last refresh
  FileTimes file_times_{};         // as of the last refresh
  bool is_training_ = false;
  std::optional<documents::ListCache> lists_;
  std::optional<offline::KnownStatuses> statuses_;     // with a bundle
  std::optional<offline::Predecessors> predecessors_;  // read when a paper is not proved
  std::unique_ptr<FreshnessRule> freshness_;           // with a profile
  Background<absl::StatusOr<ReachedNodes>> reaching_;  // a connection attempt that took too long
  Background<NodeAnswers> asking_;                     // a query that took too long
  Background<bool> probe_;                             // without a link: whether a node answers again
  passports::PassportChecker passports_{sources_.profile, note_};
};

}  // namespace symbolon
