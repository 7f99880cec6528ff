#include "office/waiting/duplicate_cases.h"

#include "base/status_macros.h"
#include "client/files.h"
#include "office/changes/change_records.h"
#include "office/vault/cases/cases.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/causes.h"

namespace symbolon::office {

namespace {

// A restricted record holds no other office's document, because that would reveal it. Its own office gets the pair instead.
absl::StatusOr<std::string> ReasonOfPair(Vault& vault, const PossibleDuplicate& pair) {
  if (pair.records[0].second.record.type == pair.records[1].second.record.type) return kCaseDuplicate;
  for (const auto& [version, held] : pair.records) {
    ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, version.id));
    if (held.record.type->name == "death" || HasCause(suspension.causes, Cause::kDeath)) return "after_death";
  }
  return kCaseFraudulentBirth;
}

// The copy of a restricted birth has had no look-up tags. Now it is somebody else's birth.
absl::Status ReleaseWithheldTags(Vault& vault, const Case& pair) {
  for (const RecordId id : {pair.record, pair.against}) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
    if (!IsRestricted(held)) RETURN_IF_ERROR(TagLimits(vault).Lift(id));
  }
  return absl::OkStatus();
}

absl::Status AddDuplicateCases(Vault& vault, Waiting& waiting, uint64_t after, size_t most,
                               std::vector<Case>& cases) {
  ASSIGN_OR_RETURN(const auto pairs,
                   waiting.Duplicates(most - cases.size(),
                                      IsDuplicateCase(after) ? after - kDuplicateCases - 1 : INT64_MAX));
  for (const PossibleDuplicate& pair : pairs) {
    const Version &older = pair.records[0].first, &newer = pair.records[1].first;
    ASSIGN_OR_RETURN(const std::string reason, ReasonOfPair(vault, pair));
    cases.push_back(
        {.reason = reason,
         .record = newer.id,
         .against = older.id,
         .evidence = fmt::format("attestations {} and {}", AttestationText(newer), AttestationText(older)),
         .id = kDuplicateCases + pair.id,
         .time_ms = pair.time_ms});
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::vector<Case>> ListAllCases(Vault& vault, uint64_t after, size_t most) {
  ASSIGN_OR_RETURN(std::vector<Case> all, Cases(vault).List(after, most));
  if (all.size() >= most) return all;
  ASSIGN_OR_RETURN(Waiting waiting, Waiting::Open(vault, NowMs()));
  RETURN_IF_ERROR(AddDuplicateCases(vault, waiting, after, most, all));
  return all;
}

absl::StatusOr<Case> FindCase(Vault& vault, uint64_t id) {
  return CaseFinder(vault).Find(id);
}

absl::StatusOr<Case> CaseFinder::Find(uint64_t id) {
  if (!IsDuplicateCase(id)) return Cases(vault_).Get(id);
  if (!waiting_) {
    ASSIGN_OR_RETURN(waiting_, Waiting::Open(vault_, NowMs()));
  }
  std::vector<Case> pairs;
  RETURN_IF_ERROR(AddDuplicateCases(vault_, waiting_.value(), id + 1, 1, pairs));
  if (pairs.empty() || pairs[0].id != id) return NoOpenCase(id);
  return pairs[0];
}

absl::Status AnswerDuplicateCase(Registrar& registrar, Vault& vault, uint64_t id,
                                 std::optional<AttestationNumber> survivor) {
  ASSIGN_OR_RETURN(const Case one, FindCase(vault, id));
  if (survivor) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> kept, vault.records().ByAttestation(*survivor));
    if (kept != one.record && kept != one.against)
      return absl::InvalidArgumentError("the survivor must be one of the " + one.evidence);
    const auto is_confirmed = [](const ChangeOutcome&, const identity::Record*) { return absl::OkStatus(); };
    RETURN_IF_ERROR(RevokeAsDuplicates(registrar, vault, {kept == one.record ? one.against : one.record},
                                       *survivor, /*revision=*/{}, is_confirmed)
                        .status());
  } else {
    RETURN_IF_ERROR(ReleaseWithheldTags(vault, one));
  }
  RETURN_IF_ERROR(vault.log().Note({Act::kSettle, IdRanges::Span(one.record, 1),
                                    fmt::format("case {}: {}", id, survivor ? "accepted" : "dismissed")}));
  ASSIGN_OR_RETURN(Waiting waiting, Waiting::Open(vault, NowMs()));
  return waiting.Dismiss(fmt::format("duplicate-{}", id - kDuplicateCases));
}

}  // namespace symbolon::office
