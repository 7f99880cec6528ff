#pragma once
// Carries out a clerk's answer to one case.

#include "office/executor/registrar.h"
#include "office/model/case.h"

namespace symbolon::office {

// Tells whether accepting the case would have an effect. Other cases only ask the clerk to look at a record.
inline bool CanAccept(const Case& one) {
  return one.row || one.reason == kCaseOtherSource || one.reason == kCaseDuplicate;
}

// Accepting publishes a held row, under the approval rules, or declares two sources the same. Dismissing a conflict keeps
// the record until the source changes again. Returns the new attestation, if any. Fails with `case_changed` if the row now
// has an objection that the case did not show. Call BeginPublishing first.
absl::StatusOr<std::optional<AttestationNumber>> AnswerCase(Registrar& registrar, Vault& vault, uint64_t id,
                                                            Case::State answer);

}  // namespace symbolon::office
