#pragma once
// The status that an attestation or a paper had on a given day, according to an audited ledger.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/audit/audit.h"
#include "client/audit/audit_index.h"
#include "client/audit/entry_search.h"
#include "client/audit/period.h"
#include "client/exit_codes.h"
#include "client/json.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// The results are the `statuses` of docs/specification/json.md. The arguments of the constructor must outlive it.
class PastStatus {
 public:
  // Returns the body of an entry from any source. It is compared with the audited header.
  using BodySource = std::function<absl::StatusOr<Bytes>(uint64_t index)>;

  PastStatus(const Audited& audit, const AuditIndex& index, const EntryArchive& archive, Period period)
      : head_time_ms_(audit.head_time_ms),
        dated_ahead_(audit.dated_ahead),
        dated_behind_(audit.dated_behind),
        index_(index),
        archive_(archive),
        period_(std::move(period)) {}

  absl::StatusOr<Json> OfNumber(uint64_t number) const { return Of(number, nullptr); }
  // Also checks that the ledger holds the paper's record, and whether that had expired. It relies on no signature in the
  // paper, so the paper may be older than all of today's nodes and keys.
  absl::StatusOr<Json> OfPaper(const identity::Presentation& paper, const BodySource& bodies) const;

 private:
  absl::StatusOr<Json> Of(uint64_t number, const identity::PresentationFacts* paper) const;
  // The same without the field `versions`.
  absl::StatusOr<Json> OfVersion(uint64_t number, const identity::PresentationFacts* paper) const;
  // Returns the field `versions`: first those that applied at the time, then the newest, and then the nearest.
  absl::StatusOr<Json> OtherVersionsOf(uint64_t number) const;
  absl::StatusOr<Json> CompareWithLedger(const identity::Presentation& paper, const BodySource& bodies) const;
  // Returns the answer's field `doubtful_date` if the event may have happened before the end of the period, although it
  // is dated after its start. Otherwise returns null.
  absl::StatusOr<Json> DoubtAboutLateDate(const Event& event) const;
  // The same if the event may have happened after the start of the period, although it is dated before its end.
  absl::StatusOr<Json> DoubtAboutEarlyDate(const Event& event) const;
  // Returns the fields that every answer has.
  Json Answer(uint64_t number, std::string_view status, bool is_complete) const;

  const uint64_t head_time_ms_;
  const std::vector<DatedAhead>& dated_ahead_;
  const std::vector<DatedBehind>& dated_behind_;
  const AuditIndex& index_;
  const EntryArchive& archive_;
  const Period period_;
};

// Decodes a certificate's code or a presentation. Fails with InvalidArgument (`not_in_ledger`) for a passport, an eVisa or a
// wallet's credential, whose contents the ledger alone cannot confirm.
absl::StatusOr<identity::Presentation> DecodePaperForAudit(std::string_view text);

// Returns kNotVerified if a paper is not the ledger's, kStatusUnknown if an answer is incomplete, and otherwise kOk.
ExitCode ExitCodeOfPastStatuses(const Json& statuses);

// Returns the answers and their changes for a terminal.
std::vector<std::string> PastStatusLines(const Audited& audit, const Json& statuses);
// Returns a report for a printer, in lines of at most 78 characters. Each answer fits one page, and a form feed
// separates it from the evidence.
std::string PastStatusText(const Audited& audit, const Json& statuses);

}  // namespace symbolon
