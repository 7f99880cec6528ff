#pragma once
// The single entry point for checking a "paper", which is anything that a holder shows: a presentation (such as a
// certificate's QR code), an SD-JWT credential, a seal, a visa, or a machine-readable zone with or without a passport's
// chip. It decodes the paper, gathers the evidence that the judge (client/judge/) asks for, and joins the judge's parts.

#include <absl/status/statusor.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "client/judge/check_options.h"
#include "client/judge/checked_paper.h"
#include "client/observer.h"
#include "client/passports/passport_checker.h"
#include "client/verify/chip_files.h"
#include "client/verify/trust_sources.h"
#include "client/wallet/request.h"

namespace symbolon {

class EvidenceSource;

// Returns the verdict for input from which no text could be read.
CheckedPaper UnreadablePaper(const absl::Status& why);

// What `symbolon --json verify` prints.
Json PaperJson(const CheckedPaper& paper);

// Not thread-safe.
class PaperChecker {
 public:
  PaperChecker(TrustSources sources, Note note);
  ~PaperChecker();
  PaperChecker(PaperChecker&&) noexcept;
  PaperChecker& operator=(PaperChecker&&) noexcept;

  const TrustSources& sources() const;

  // Loads the current membership. The connection is reused between calls as long as the profile's first node answers.
  absl::Status Refresh();
  // Refreshes if the last refresh is over ten seconds old, or the state of TrustSources::link has changed. Every check
  // calls this first.
  absl::Status RefreshIfDue();
  // Makes the next check refresh if the bundle or the snapshot was written since the last refresh.
  void LookForNewFiles();
  // Returns the membership that the last Refresh loaded, or null if Refresh has not run or has failed.
  const ledger::Trust* trust() const;

  // Checks one paper. Unrecognised text gets the verdict "unreadable", and is not an error. An error means that the
  // check could not be made.
  absl::StatusOr<CheckedPaper> Check(std::string_view text, const CheckOptions& options);

  // Checks each text, in order. The node is asked about all at once, and presentations are verified on all cores.
  std::vector<absl::StatusOr<CheckedPaper>> CheckAll(const std::vector<std::string_view>& texts,
                                                     const CheckOptions& options);

  // Like Check, for a wallet's answer. The credential must match the query, and its holder's key must have signed for
  // this request.
  absl::StatusOr<CheckedPaper> CheckWallet(const wallet::Answer& answer, const CheckOptions& options);

  // Checks the passports with their issuing states, and returns one finding for each passport, in order.
  absl::StatusOr<std::vector<passports::Finding>> CheckPassports(const std::vector<passports::Passport>& all,
                                                                 const passports::AskOptions& options);
  // Counts the queries that CheckPassports would send.
  absl::StatusOr<std::vector<passports::Queries>> CountQueries(const std::vector<passports::Passport>& all,
                                                               const std::string& purpose);

  // Returns the verdict on each attestation (a record's hash on the ledger), as a majority of the voting nodes knows it
  // now. It does not work offline.
  absl::StatusOr<std::vector<JoinedVerdict>> CheckAttestations(const std::vector<uint64_t>& numbers,
                                                               const identity::VerifyOptions& limits);

 private:
  std::unique_ptr<EvidenceSource> source_;
};

}  // namespace symbolon
