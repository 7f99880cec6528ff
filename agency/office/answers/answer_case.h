#pragma once
// Carries out a clerk's answer to a case: a question about a row or record that the clerk accepts or dismisses.

#include "office/executor/registrar.h"
#include "office/model/case.h"

namespace symbolon::office {

// Tells whether accepting the case would have an effect. Other cases only ask the clerk to look at a record.
inline bool CanAccept(const Case& one) {
  if (one.reason == kCaseUnknownNumber) return false;  // Its row is too short to be published.
  return one.row || one.reason == kCaseOtherSource || one.reason == kCaseDuplicate ||
         one.reason == kCasePastLimit || one.reason == kCaseReplacedDocuments ||
         one.reason == kCaseReturnedRow || one.reason == kCaseUnknownAction || one.reason == kCaseDoubt;
}

// Returns the values that accepting the case of a held row would publish.
absl::StatusOr<identity::Record> ValuesIfAccepted(Vault& vault, const Case& one);

struct ClerksAnswer {
  Case::State state = Case::kDismissed;
  std::optional<std::string>
      kept_attribute{};  // This answers a case `past_limit` by keeping the attribute's values.
  uint64_t days = 0;     // Accepting a case `returned_row` needs it (LiftReturnedRow).
  bool means_none =
      false;  // This answers a case `doubt`, like accepting ("real") and dismissing ("leave out").
};

// Accepting a case publishes the row that was held back, which may need a second clerk's approval, or declares two data
// sources to be the same, or confirms the changes past a source's limit. Dismissing a conflict leaves the record unchanged until the source's row changes again.
// Returns the new attestation, if any. Fails with `case_changed` if there is now a reason against publishing the row
// that the case did not show. Call BeginPublishing first.
absl::StatusOr<std::optional<AttestationNumber>> AnswerCase(Registrar& registrar, Vault& vault, uint64_t id,
                                                            const ClerksAnswer& answer);

}  // namespace symbolon::office
