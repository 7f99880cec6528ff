#pragma once
// A single record as a form or a registry's own software gives it, and what becomes of it.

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
  bool is_decided_valid = false;  // A person has decided to publish it even if it would be held.
  bool is_restricted = false;     // Only its own office may see it.
};

// A refusal or a warning. It never quotes a value.
struct RecordProblem {
  std::string attribute;  // It is empty if the problem concerns the whole record.
  std::string reason;     // The reason is a code.
  std::string sentence;
  SYMBOLON_FIELDS(attribute, reason, sentence);
};

struct RecordOutcome {
  // The attestation of the newest version with this register number, if there is one.
  std::optional<AttestationNumber> attestation = {};
  bool is_new = false;                       // This call has changed the ledger.
  std::vector<RecordProblem> refusals = {};  // If there are any, the record was left out.
  std::vector<RecordProblem> warnings = {};
};

// What a registry's own software learns about one attestation. Only the certificate has personal data.
struct RecordReport {
  AttestationNumber attestation{};
  ledger::Status status = ledger::Status::kValid;  // The office has decided this status.
  std::optional<AttestationNumber> replaced_by{};
  Bytes receipt{};
  std::string code{};  // This is the text of the certificate's QR code.
  Bytes pdf{};
  bool code_needs_network = false;  // The voters could not sign the code.
};

}  // namespace symbolon::office
