// The part of cases.h that asks about a person's other records after an act on one of them.

#include <algorithm>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/rules/hold.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {

absl::Status OpenCasesForFraud(VaultWithSearch& vault, const std::vector<RecordId>& ids) {
  for (const RecordId id : ids) {
    const absl::StatusOr<HeldRecord> birth = vault.records().Record(id);
    if (!absl::IsNotFound(birth.status())) RETURN_IF_ERROR(birth.status());
    if (!birth.ok() || birth->record.type->name != "birth") continue;
    const NamedPerson person = SubjectsOf(birth->record)[0];
    ASSIGN_OR_RETURN(const std::vector<PersonMatch> matches, PeopleIndex(vault).FindLinked(person));
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    // An answer to an earlier suspicion, which was cleared, does not answer a new one.
    ASSIGN_OR_RETURN(const bool is_new, IsInForce(vault, id));
    if (is_new)
      RETURN_IF_ERROR(vault.storage().database().Run(
          "DELETE FROM cases WHERE against = ? AND number IS NULL AND state = ?", id,
          uint64_t{Case::kDismissed}));
    for (const PersonMatch& match : matches) {
      const bool is_of_others = birth->office != match.held.office;
      const auto is_its_birth = [&](const PersonMatch& other) {
        return other.id != id && other.person.is_newborn && other.held.standing == Standing::kValid &&
               other.person.birth_number == match.person.birth_number;
      };
      if (!IsDocument(*match.held.record.type) || !RestsOnBirth(match.person, person, match.likeness) ||
          (match.person.birth_number != person.birth_number && std::ranges::any_of(matches, is_its_birth)))
        continue;
      RETURN_IF_ERROR(Cases(vault).Open(
          is_of_others && birth->former.is_confidential && !IsRestricted(*birth)
              ? Case{kCaseFraudulentBirth, match.id}
              : Case{kCaseFraudulentBirth, match.id, id, "attestation " + AttestationText(version)}));
    }
  }
  return absl::OkStatus();
}

absl::Status OpenCasesForSurvivors(VaultWithSearch& vault, RecordId id) {
  const absl::StatusOr<HeldRecord> ended = vault.records().Record(id);
  if (!absl::IsNotFound(ended.status())) RETURN_IF_ERROR(ended.status());
  if (!ended.ok() || IsDocument(*ended->record.type)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto matches, PeopleIndex(vault).Find(SubjectsOf(ended->record)[0], &ended->record));
  for (const PersonMatch& match : matches) {
    if (match.held.standing == Standing::kValid && SufficesToHold(match.likeness, *ended->record.type) &&
        AreOfSameKind(ended->record, match.held.record))
      RETURN_IF_ERROR(Cases(vault).Open({.reason = "repeats_ended",
                                         .record = match.id,
                                         .against = id,
                                         .evidence = "a table calls the revoked one suspended",
                                         .source = vault.log().author().source.name}));
  }
  return absl::OkStatus();
}

absl::Status OpenCasesForDeath(VaultWithSearch& vault, RecordId id) {
  const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
  if (!absl::IsNotFound(held.status())) RETURN_IF_ERROR(held.status());
  if (!held.ok() || !IsKeptFromOthers(*held)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<PersonMatch> matches,
                   PeopleIndex(vault).FindLinked(SubjectsOf(held->record)[0]));
  for (const PersonMatch& match : matches) {
    if (match.likeness == Likeness::kSame && match.held.office != held->office &&
        IsDocument(*match.held.record.type))
      RETURN_IF_ERROR(Cases(vault).Open({kCaseHolderDied, match.id, id}));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
