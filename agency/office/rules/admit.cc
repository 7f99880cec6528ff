#include "office/rules/admit.h"

#include <algorithm>
#include <utility>

#include "office/rules/admission_words.h"
#include "office/rules/guarantees.h"
#include "office/rules/hold.h"
#include "office/rules/jurisdiction.h"
#include "office/rules/people.h"
#include "office/rules/record_doubts.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

bool HaveLostDigits(const identity::Record& before, const identity::Record& now) {
  return std::ranges::any_of(now.type->slots, [&](const identity::Slot& slot) {
    const std::optional<Bytes>&old_value = before.values[slot.number], &value = now.values[slot.number];
    return slot.type == identity::ValueType::kNumber && old_value && value &&
           HasLostDigits(*old_value, *value);
  });
}

// A revoked row without a record leaves its number, so that an older export cannot publish it.
RowDecision DecideRevoked(const Comparison& found, const RowPolicy& policy) {
  if (found.known == Known::kOtherPerson) return {RowDecision::kRefuse, kReasonOtherPerson};
  if (found.known == Known::kUndecided && found.newest_is_undecided)
    return policy.decision ? RowDecision{RowDecision::kEnd, "", found.newest}
                           : RowDecision{RowDecision::kRefuse, kNeedsDecision};
  const bool ends = found.known == Known::kNew || found.known == Known::kUndecided;
  return {ends ? RowDecision::kEnd : RowDecision::kLeaveOut};
}

RowDecision DecideByNumber(const identity::Record& record, const Comparison& found, const RowPolicy& policy) {
  const std::optional<RecordId> undecided = found.newest_is_undecided ? found.newest : std::nullopt;
  switch (found.known) {
    case Known::kNew:
      return {RowDecision::kAttest};
    case Known::kUnchanged:
      return {RowDecision::kKeep};
    case Known::kChanged: {
      if (policy.checks_digits && HaveLostDigits(found.before->record, record))
        return {RowDecision::kRefuse, identity::ReasonName(identity::RejectCode::kChangedNumber)};
      if (policy.correct || found.has_other_names) return {RowDecision::kAttest, "", found.newest};
      const size_t key = record.type->key_slot;
      return {RowDecision::kRefuse,
              found.before->record.values[key] == record.values[key] ? kChangedSincePublished : kOtherZeros};
    }
    case Known::kEnded:
      return {policy.again ? RowDecision::kAttest : RowDecision::kLeaveOut, "", undecided};
    case Known::kOtherPerson:
    case Known::kOtherOffice:
      return {RowDecision::kRefuse, kReasonOtherPerson};
    case Known::kRevokedInRegister:
      return {RowDecision::kLeaveOut};
    case Known::kUndecided:
      break;
  }
  return {RowDecision::kAttest, "", undecided};
}

struct Applicant {
  const identity::Record& record;
  const Comparison& found;
  const RecordFacts& facts;
  const RowReading& reading;
  const Breaches& breaches;
  std::span<const Refusal> doubts;
};

std::optional<Evidence> EvidenceIf(bool applies, const Evidence& evidence = {}) {
  return applies ? std::optional(evidence) : std::nullopt;
}

std::optional<Evidence> ConflictingAttributes(const Applicant& row) {
  std::vector<std::string> names;
  names.reserve(row.found.merge.conflicts.size());
  for (const uint8_t slot : row.found.merge.conflicts) names.emplace_back(row.record.type->slots[slot].name);
  return EvidenceIf(!names.empty(), Evidence::OfAttributes(names));
}

std::optional<Evidence> UnforeseenAttributes(const Applicant& row) {
  if (row.reading.unforeseen.none()) return std::nullopt;
  std::vector<std::string> names;
  for (const identity::Slot& slot : row.record.type->slots) {
    const bool is_published =
        row.found.before && row.found.before->record.values[slot.number] == row.record.values[slot.number];
    if (row.reading.unforeseen[slot.number] && !is_published) names.emplace_back(slot.name);
  }
  return EvidenceIf(!names.empty(), Evidence::OfAttributes(names));
}

bool HasOnlyNewReading(const identity::Record& record, const Comparison& found, const RowReading& reading) {
  return found.known == Known::kChanged && found.before && reading.Explains(found.before->record, record);
}

// A day that the register has found since is a correction, but must not stop a job that makes no corrections.
bool KeepsItsPrecision(const identity::Record& record, const Comparison& found, const RecordFacts& facts,
                       const RowPolicy& policy) {
  return found.known == Known::kChanged && found.before &&
         policy.reading.DiffersOnlyInPrecision(found.before->record, record) &&
         (!policy.correct || facts.year_was_accepted || !CompletesDate(found.before->record, record));
}

std::optional<Evidence> RemovedDissolution(const Applicant& row) {
  const auto& before =
      row.found.before || !row.found.returning ? row.found.before : row.found.returning->held;
  if (!before) return std::nullopt;
  identity::Record next = row.record;
  for (size_t slot = 0; slot < identity::kSlotCount; ++slot) {
    if (row.found.merge.silent[slot]) next.values[slot] = before->record.values[slot];
  }
  return EvidenceIf(LosesDissolution(before->record, next));
}

struct AdmissionCheck {
  Objection::Kind kind;
  std::optional<Evidence> (*find)(const Applicant&);
};

// A row waits for a clerk if any of these checks finds something.
constexpr AdmissionCheck kAdmissionChecks[] = {
    {Objection::kOtherTwin, [](const Applicant& row) { return EvidenceIf(row.found.is_other_twin); }},
    {Objection::kConflict, ConflictingAttributes},
    {Objection::kNewReading,
     [](const Applicant& row) { return EvidenceIf(HasOnlyNewReading(row.record, row.found, row.reading)); }},
    {Objection::kErasedNumber,
     [](const Applicant& row) {
       return EvidenceIf(row.found.known == Known::kUndecided && row.found.may_be_erased);
     }},
    {Objection::kUncertainNumber,
     [](const Applicant& row) {
       return EvidenceIf(row.found.known == Known::kUndecided && !row.found.may_be_erased,
                         row.facts.like_number);
     }},
    {Objection::kOtherNames,
     [](const Applicant& row) {
       return EvidenceIf(HasOtherNames(row.found) || row.found.has_other_names, row.facts.like_number);
     }},
    {Objection::kDissolutionRemoved, RemovedDissolution},
    {Objection::kAfterDeath, [](const Applicant& row) { return row.facts.death; }},
    {Objection::kRestsOnFraud, [](const Applicant& row) { return row.facts.fraud; }},
    {Objection::kRepeatsEnded, [](const Applicant& row) { return row.facts.ended; }},
    {Objection::kRevokedByOther,
     [](const Applicant& row) { return EvidenceIf(row.breaches.revocation, row.facts.revocation); }},
    {Objection::kRepeatsRow, [](const Applicant& row) { return EvidenceIf(row.facts.repeats_row); }},
    {Objection::kNotForeseen, UnforeseenAttributes},
    {Objection::kRevoked,
     [](const Applicant& row) { return EvidenceIf(row.facts.is_reissued, row.facts.revocation); }}};

Objections ObjectionsTo(const Applicant& row, const RowPolicy& policy) {
  Objections all;
  for (const AdmissionCheck& check : kAdmissionChecks) {
    std::optional<Evidence> evidence = check.find(row);
    if (evidence && policy.may_wait) all.push_back({check.kind, *std::move(evidence)});
  }
  if (policy.entrance == RowPolicy::kSingleRecord && policy.may_wait) {
    for (const Refusal& doubt : row.doubts)
      all.push_back(Objection::OfDoubt(doubt.column, doubt.reason_code()));
  }
  if (row.breaches.refusal) all.push_back(Objection::OfRefusal());
  return all;
}

Objections WithAcceptedDoubts(const Admission& admission) {
  Objections all = admission.objections;
  all.insert(all.end(), admission.accepted.begin(), admission.accepted.end());
  return all;
}

// Doubts follow from a row's values, so they do not tell two questions about it apart.
std::set<Objection::Kind> KindsOf(const Objections& objections) {
  std::set<Objection::Kind> kinds;
  for (const Objection& one : objections) {
    if (!one.IsRefusal() && one.kind != Objection::kDoubtfulValue)
      kinds.insert(one.kind == Objection::kRepeatsRow ? Objection::kRepeatsEnded : one.kind);
  }
  return kinds;
}

// A revoked record notes its sources' suspensions itself, and loses them when they are withdrawn.
bool CarriesSuspension(const Comparison& found, const RowPolicy& policy) {
  const bool is_noted =
      found.known == Known::kEnded && found.returning && found.returning->version.id == found.newest;
  return policy.status == RowStatus::kSuspended && !is_noted;
}

// Only a case remembers the suspension of a held row, so each source's suspended row needs its own.
bool IsAnswered(const Applicant& row, const Objections& objections, const RowPolicy& policy) {
  const bool is_suspended = CarriesSuspension(row.found, policy) && !row.found.before;
  return std::ranges::any_of(row.facts.dismissed, [&](const Case& one) {
    const uint64_t values = MarkOfValues(row.found.unmerged ? *row.found.unmerged : row.record);
    return (one.values_mark == 0 || one.values_mark == values) &&
           KindsOf(one.objections) == KindsOf(objections) &&
           (!is_suspended || (one.is_suspended && row.facts.source.HasName(one.source)));
  });
}

// A doubt about a published record's values is no reason to end it, so only `valid` settles that.
RowDecision DecideDespite(const Applicant& row, const Objections& objections, RowDecision decision,
                          const RowPolicy& policy) {
  const bool is_settled = policy.decision && !row.found.merge.is_inconsistent &&
                          !(row.breaches.refusal && policy.entrance == RowPolicy::kTable) &&
                          (policy.correct || !row.found.has_other_names);
  if (is_settled && policy.decision == ledger::Status::kValid) return decision;
  const Objection::Kind first = objections[0].kind;
  if (first == Objection::kOtherTwin) return {RowDecision::kRefuse, kOtherTwin};
  // A full export lists such records for ever, so they must not stop it.
  const bool is_ended_by_clerk = KindsOf(objections) == std::set{Objection::kRevokedByOther} &&
                                 row.facts.revoked_by.contains(IdOfClerk());
  if (!is_settled && (is_ended_by_clerk || !policy.may_wait)) return {RowDecision::kLeaveOut};
  if (!is_settled || first == Objection::kConflict || first == Objection::kNotForeseen ||
      row.found.has_other_names)
    return {RowDecision::kRefuse, kNeedsDecision};
  decision.action =
      policy.decision == ledger::Status::kRevoked ? RowDecision::kEnd : RowDecision::kAttestSuspended;
  return decision;
}

Admission AdmitVersion(const Applicant& row, std::span<const Refusal> warnings, RowDecision decision,
                       const RowPolicy& policy) {
  const Comparison& found = row.found;
  if (policy.status == RowStatus::kSuspended) decision.action = RowDecision::kAttestSuspended;
  Objections objections = ObjectionsTo(row, policy);
  if (!objections.empty()) decision = DecideDespite(row, objections, decision, policy);
  // A clerk who ends a doubtful row ends its number, and not the record that it might have continued.
  if (found.returning &&
      (decision.attests() || (decision.action == RowDecision::kEnd && found.known != Known::kUndecided)))
    decision.version = found.returning->version.id;
  if (!decision.attests()) {
    const bool is_answered = decision.action != RowDecision::kEnd && IsAnswered(row, objections, policy);
    return {decision, std::move(objections), {}, is_answered};
  }
  if (const auto bar = std::ranges::find_if(warnings, BarsNewVersion, &Refusal::reason);
      bar != warnings.end())
    return {{RowDecision::kRefuse, identity::ReasonName(bar->reason)}};
  // Otherwise the certificate of the expired record would stay valid.
  if (found.is_expired) decision.version = found.newest;
  return {decision, std::move(objections)};
}

Admission AdmitValues(const Applicant& row, std::span<const Refusal> warnings, const RowPolicy& policy) {
  const auto& [record, found, facts, reading, breaches, doubts] = row;
  if (policy.status == RowStatus::kLeaveOut) return {{RowDecision::kLeaveOut}};
  if (found.known == Known::kOtherOffice) return {{RowDecision::kRefuse, kReasonOtherOffice}};
  if (policy.status == RowStatus::kRevoked) return {DecideRevoked(found, policy)};
  if (found.known == Known::kChanged && !policy.changes_values) return {{RowDecision::kKeep}};
  if (KeepsItsPrecision(record, found, facts, policy)) return {{RowDecision::kKeep}};
  const bool is_refused = breaches.refusal && policy.entrance == RowPolicy::kTable;
  if (HasOnlyNewReading(record, found, reading) &&
      (is_refused || !policy.correct || policy.decision != ledger::Status::kValid))
    return {{RowDecision::kKeep}, {{Objection::kNewReading}}, {}, is_refused};
  const RowDecision decision = DecideByNumber(record, found, policy);
  // A doubt comes before the objections, whose case would publish the row without showing it.
  const bool is_changed_row =
      policy.entrance == RowPolicy::kTable && decision.reason == kChangedSincePublished;
  if (!doubts.empty() && policy.entrance != RowPolicy::kSingleRecord &&
      (decision.attests() || is_changed_row))
    return {{RowDecision::kRefuse, kDoubtfulValue}};
  return decision.attests() ? AdmitVersion(row, warnings, decision, policy) : Admission{decision};
}

// One differing attribute is a typo or a correction. Other names with another sex or personal number are not.
bool MayNameAnother(const Applicant& row) {
  if (row.found.is_other_twin || row.found.has_other_names) return true;
  if (row.found.known != Known::kChanged || !row.found.before) return false;
  const NamedPerson named = SubjectsOf(row.record)[0], holder = SubjectsOf(row.found.before->record)[0];
  const bool have_two_numbers = !named.personal_number.empty() && !holder.personal_number.empty() &&
                                named.personal_number != holder.personal_number;
  return (have_two_numbers || SexesDiffer(named, holder)) && StatesOtherName(named, holder);
}

Admission AdmitRow(const Applicant& row, std::span<const Refusal> warnings, const RowPolicy& policy) {
  const bool is_decided = policy.status == RowStatus::kValid ? policy.decision == ledger::Status::kValid
                                                             : policy.decision.has_value();
  if (row.facts.may_be_expired && !is_decided) return {{RowDecision::kRefuse, kNeedsDecision}};
  Admission admission = AdmitValues(row, warnings, policy);
  const bool is_in_doubt = admission.reason == kDoubtfulValue;
  const bool may_name_another = !admission.attests() && MayNameAnother(row);
  admission.applies_status = policy.status != RowStatus::kValid || (!may_name_another && !is_in_doubt);
  return admission;
}

}  // namespace

struct AdmissionStamp {
  static Admitted If(bool is_admitted) {
    Admitted mark;
    mark.is_set_ = is_admitted;
    return mark;
  }
};

const identity::Record* PublishedValuesOf(const Comparison& found) {
  const std::optional<HeldRecord>& held = found.returning ? found.returning->held : found.before;
  return held ? &held->record : nullptr;
}

bool NeedsFacts(const Comparison& found, const RowPolicy& policy) {
  if (policy.status == RowStatus::kLeaveOut || policy.status == RowStatus::kRevoked) return false;
  return found.known == Known::kNew || found.known == Known::kUndecided ||
         (found.known == Known::kChanged && (policy.correct || found.has_other_names)) ||
         (found.known == Known::kEnded && policy.again);
}

Admission Admit(const identity::Record& record, std::span<const Refusal> warnings, const Comparison& found,
                RecordFacts facts, const RowPolicy& policy) {
  // A decision about all rows of a table must not put the former parents on a child's certificate.
  const std::optional<HeldRecord>& held = found.returning ? found.returning->held : found.before;
  if (policy.decision && policy.entrance == RowPolicy::kTable && held && held->former.is_confidential) {
    RowPolicy undecided = policy;
    undecided.decision.reset();
    return Admit(record, warnings, found, std::move(facts), undecided);
  }
  const Breaches breaches = CheckGuarantees({.is_published = found.before.has_value()}, {}, {facts.source},
                                            {.revoked_by = facts.revoked_by, .is_refused = facts.is_refused});
  // A row that arrives revoked is attested despite its doubts, so they count once a table would make it valid.
  const bool returns = policy.entrance == RowPolicy::kTable && found.known == Known::kEnded;
  std::vector<Refusal> doubts;
  Objections accepted;
  for (const Refusal& one : warnings) {
    if (!DoubtsNewValue(one, record, returns ? nullptr : PublishedValuesOf(found))) continue;
    if (IsAcceptedDoubt(one, policy.accepted_doubts)) {
      accepted.push_back(Objection::OfDoubt(one.column, one.reason_code()));
    } else {
      doubts.push_back(one);
    }
  }
  Admission admission = AdmitRow({record, found, facts, policy.reading, breaches, doubts}, warnings, policy);
  admission.doubts = std::move(doubts);
  admission.accepted = std::move(accepted);
  admission.facts = std::move(facts);
  admission.warnings = WarningsOf(admission, found, policy);
  if (policy.entrance == RowPolicy::kForm && !admission.attests() && admission.action != RowDecision::kKeep)
    admission.refusal = RefusalOfForm(admission, found);
  return admission;
}

// A needless restriction can be lifted, but a disclosure is final.
void MarkAdmitted(const Admission& admission, HeldRecord& next) {
  const RecordFacts& facts = admission.facts;
  next.admitted = AdmissionStamp::If(admission.attests());
  next.to_compare = facts.to_compare;
  next.causes = facts.causes;
  next.overrides = WithAcceptedDoubts(admission);
  next.is_restricted |= facts.was_restricted || facts.copies_restricted;
  next.withholds_tags = facts.withholds_tags;
  // Whoever publishes a document as valid despite a death says that its holder is somebody else.
  if (admission.action != RowDecision::kAttest || !HasObjection(admission.objections, Objection::kAfterDeath))
    return;
  next.other_deaths = facts.deaths;
  next.other_deaths.erase(0);  // A clerk's suspension for a death has no notice.
  for (const Cause& cause : facts.causes) next.other_deaths.erase(cause.notice);
}

bool CompleteVersion(const Comparison& found, const Admission& admission, HeldRecord& next) {
  next.replaces = admission.version;
  MarkAdmitted(admission, next);
  if (found.known == Known::kEnded && !found.returning &&
      !HasObjection(next.overrides, Objection::kOtherNames))
    next.overrides.insert(next.overrides.begin(), {Objection::kErasedNumber});
  if (found.before) KeepNotesByHand(*found.before, found.merge, next);
  const bool is_merged = ContinueRecord(found, next);
  return is_merged || found.unmerged || next.by_hand || next.is_restricted;
}

void AdmitRenewal(const StoredVersion& old, HeldRecord& next) {
  next.admitted = AdmissionStamp::If(old.version.standing == Standing::kValid);
}

Causes AdmitLifting(const StoredVersion& one, const Causes& lifted, StatusDecisions& statuses,
                    std::optional<Standing> afterwards) {
  const bool stays_revoked =
      afterwards.value_or(one.version.standing) != Standing::kValid && !one.version.undecided;
  Causes remaining = one.causes;
  // A revocation in OpenCRVS is noted before the connector gets its turn to suspend.
  if (one.in_register != InRegister::kValid && remaining.insert(Cause{Cause::kOpenCrvs}).second)
    statuses.to_suspend.push_back({one.version.id, {Cause{Cause::kOpenCrvs}}});
  for (const Cause& cause : lifted) remaining.erase(cause);
  if (remaining.empty() && !one.deaths.empty() && !stays_revoked) {
    remaining = one.deaths;
    statuses.to_suspend.push_back({one.version.id, remaining});
  }
  statuses.to_reinstate.push_back({{one.version.id, lifted}, AdmissionStamp::If(one.knows_deaths)});
  return remaining;
}

void ShowOverrides(const Admission& admission, Intent& intent) {
  for (const Objection& one : WithAcceptedDoubts(admission))
    intent.shown.push_back(std::string(kOverrideLine) + one.Text());
}

Case CaseOfRow(HeldRecord row, const Comparison& found, const Admission& admission, const RowPolicy& policy,
               const Author& author) {
  if (found.unmerged) row.record = *found.unmerged;
  row.is_restricted |= admission.facts.was_restricted || admission.facts.copies_restricted;
  const auto with_record = std::ranges::find_if(
      admission.objections, [](const Objection& one) { return one.evidence.id != kNoRecord; });
  return {.reason = std::string(admission.objections.at(0).reason()),
          .record = found.newest.value_or(kNoRecord),
          .against = with_record == admission.objections.end() ? kNoRecord : with_record->evidence.id,
          .evidence = EncodeObjections(WithAcceptedDoubts(admission)),
          .row = std::make_shared<const HeldRecord>(std::move(row)),
          .objections = WithAcceptedDoubts(admission),
          .source = author.source.name,
          .unmapped = author.source.unmapped,
          .ground = Cause::OfGround(author.why.ground).kind,
          .is_suspended = CarriesSuspension(found, policy),
          .may_return = policy.again && found.known == Known::kEnded,
          .state = admission.is_answered ? Case::kDismissed : Case::kOpen};
}

}  // namespace symbolon::office
