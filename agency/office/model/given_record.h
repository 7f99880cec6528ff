#pragma once
// The input and the results of publishing a single record from a form or from a civil registry's software.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "client/field_list.h"
#include "ledger/entries/status_change.h"
#include "office/model/ids.h"

namespace symbolon::office {

// Maps the catalogue's attribute names to values, written as in a table's cells. Dates are YYYY-MM-DD.
using GivenAttributes = std::map<std::string, std::string>;

struct GivenRecord {
  std::string type;
  GivenAttributes attributes;
  bool is_decided_valid = false;  // A person has chosen to publish even a record that needs review.
  bool is_restricted = false;     // Only the office that owns the record may see it.
  // These doubts (tables/doubts.h) do not refuse the record. Each is written REASON or ATTRIBUTE:REASON.
  std::vector<std::string> accepted_doubts{};
};

// A refusal or a warning. It never quotes a value.
struct RecordProblem {
  std::string attribute;  // empty if the problem concerns the whole record
  std::string reason;     // a machine-readable code
  std::string sentence;
  Omittable<bool> is_doubt{};  // A request may accept it. If it has, the doubt is only a warning.
  SYMBOLON_FIELDS(attribute, reason, sentence, is_doubt);
};

struct RecordOutcome {
  // The attestation of the newest version with this register number, if there is one.
  std::optional<AttestationNumber> attestation = {};
  bool is_new = false;                       // This call has changed the ledger.
  std::vector<RecordProblem> refusals = {};  // If this is not empty, the record was not published.
  std::vector<RecordProblem> warnings = {};
  bool is_repeated = false;  // An earlier call with the same idempotency key has had this outcome.
};

// Describes one published record to a civil registry's software. Only the certificate (`code` and `pdf`) has personal
// data.
struct RecordReport {
  AttestationNumber attestation{};
  ledger::Status status = ledger::Status::kValid;  // the status that the office has decided
  std::optional<AttestationNumber> replaced_by{};
  uint64_t revision = 0;
  Bytes receipt{};
  std::string code{};  // This is the text of the certificate's QR code.
  Bytes pdf{};
  bool code_needs_network = false;  // The voting nodes could not sign `code`, so it verifies only online.
};

}  // namespace symbolon::office
