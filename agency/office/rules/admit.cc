#include "office/rules/admit.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "office/rules/hold.h"
#include "office/rules/jurisdiction.h"
#include "office/rules/suspension.h"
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
      if (policy.correct) return {RowDecision::kAttest, "", found.newest};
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
};

std::optional<Evidence> EvidenceIf(bool applies, const Evidence& evidence = {}) {
  return applies ? std::optional(evidence) : std::nullopt;
}

std::optional<Evidence> ConflictingAttributes(const Applicant& row) {
  std::string names;
  for (const uint8_t slot : row.found.merge.conflicts)
    names.append(names.empty() ? "" : ", ").append(row.record.type->slots[slot].name);
  return EvidenceIf(!names.empty(), {kNoRecord, names});
}

std::optional<Evidence> UnforeseenAttributes(const Applicant& row) {
  if (row.reading.unforeseen.none()) return std::nullopt;
  std::string names;
  for (const identity::Slot& slot : row.record.type->slots) {
    const bool is_published =
        row.found.before && row.found.before->record.values[slot.number] == row.record.values[slot.number];
    // Holding back an earlier expiry would keep the old certificate valid.
    const bool corrects_expiry = row.found.before && slot.name == "expiry_date";
    if (row.reading.unforeseen[slot.number] && !is_published && !corrects_expiry)
      names.append(names.empty() ? "" : ", ").append(slot.name);
  }
  return EvidenceIf(!names.empty(), {kNoRecord, names});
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
  return EvidenceIf(before && LosesDissolution(before->record, row.record));
}

struct AdmissionCheck {
  std::string_view reason, sentence;
  std::optional<Evidence> (*find)(const Applicant&);
};

// A row waits for a clerk if any of these checks finds something.
constexpr AdmissionCheck kAdmissionChecks[] = {
    {kOtherTwin, "The row names somebody who has another record, as when the numbers of twins are swapped",
     [](const Applicant& row) { return EvidenceIf(row.found.is_other_twin); }},
    {kConflict, "The source has changed values that a clerk or another source has changed in another way",
     ConflictingAttributes},
    {kNewReading, "The row has not changed, but it is now read in another way than when it was published",
     [](const Applicant& row) { return EvidenceIf(HasOnlyNewReading(row.record, row.found, row.reading)); }},
    {"erased_number",
     "This may be the number of a record that was erased, or that ended before it was published",
     [](const Applicant& row) {
       return EvidenceIf(row.found.known == Known::kUndecided && row.found.may_be_erased);
     }},
    {"uncertain_number",
     "This may be a record that had another number, or that was changed while the vault was lost",
     [](const Applicant& row) {
       return EvidenceIf(row.found.known == Known::kUndecided && !row.found.may_be_erased,
                         row.facts.like_number);
     }},
    {"other_names", "A revoked record has this number and date of birth, but other names",
     [](const Applicant& row) { return EvidenceIf(HasOtherNames(row.found), row.facts.like_number); }},
    {kDissolutionRemoved, "This would remove the dissolution of a marriage", RemovedDissolution},
    {"after_death", "The document seems to have been issued after its holder's confirmed death",
     [](const Applicant& row) { return row.facts.death; }},
    {"rests_on_fraud", "The holder's birth record was revoked or suspended for fraud",
     [](const Applicant& row) { return row.facts.fraud; }},
    {"repeats_ended",
     "This seems to be the person of a record that is revoked or suspended, or of a confirmed death",
     [](const Applicant& row) { return row.facts.ended; }},
    {"revoked_by_other", "Another source's table has revoked this record",
     [](const Applicant& row) { return row.facts.revoked; }},
    {"repeats_row", "This seems to be the person of a revoked or suspended row in the same table",
     [](const Applicant& row) { return EvidenceIf(row.facts.repeats_row); }},
    {kUnforeseen,
     "The row contradicts its zone or a constant of the mapping, or has a text that the mapping does not "
     "list. If the row is right, propose the mapping again",
     UnforeseenAttributes}};

std::vector<RecordProblem> WarningsOfFacts(const Comparison& found, const RecordFacts& facts) {
  std::vector<RecordProblem> warnings;
  const auto add = [&](identity::RejectCode code) {
    warnings.push_back(
        {"", std::string(identity::ReasonName(code)), std::string(identity::ReasonSentence(code))});
  };
  if (facts.resembles_ended) add(identity::RejectCode::kPersonWasRevoked);
  if (facts.replaces_valid_document)
    warnings.push_back({"replaces_document_number", "replaced_document_valid",
                        "The document that this one replaces is still valid. `symbolon records waiting` "
                        "lists both: revoke the old one."});
  if (facts.has_number_of_passport)
    warnings.push_back(
        {"", "number_of_passport",
         "A passport has this card's number. Posts before release 0.5.0 take the valid one of the two "
         "for the other, even if that is stolen. Ask your partners to upgrade."});
  if (facts.has_other_visa)
    warnings.push_back({"", "other_visa_valid",
                        "This person has another valid visa with this number. If the new one replaces it, "
                        "revoke the old one."});
  if (found.merge.keeps_others)
    warnings.push_back({"", "changed_by_other_source",
                        "Another source has changed this record since, and its values stay. If that table "
                        "was wrong, undo it: symbolon records publications."});
  if (facts.may_be_erased) add(identity::RejectCode::kMayBeErased);
  if (HasCause(facts.causes, Cause::kTable))
    warnings.push_back({"", "other_cause",
                        "Another source has called this record suspended, so it is published as suspended."});
  if (HasCause(facts.causes, Cause::kDeath))
    warnings.push_back(
        {"", "other_cause", "The holder's death is confirmed, so this record returns suspended."});
  if (facts.was_restricted)
    warnings.push_back({"", "restricted_again",
                        "A former record with this number was restricted, so this one is restricted too."});
  return warnings;
}

// A doubt about a published record's values is no reason to end it, so only `valid` settles that.
RowDecision DecideDespite(std::string_view objection, RowDecision decision,
                          std::optional<ledger::Status> by_clerk) {
  if (by_clerk == ledger::Status::kValid) return decision;
  if (objection == kOtherTwin) return {RowDecision::kRefuse, kOtherTwin};
  if (!by_clerk || objection == kConflict || objection == kUnforeseen)
    return {RowDecision::kRefuse, kNeedsDecision};
  decision.action = by_clerk == ledger::Status::kRevoked ? RowDecision::kEnd : RowDecision::kAttestSuspended;
  return decision;
}

}  // namespace

struct AdmissionStamp {
  static Admitted If(bool is_admitted) {
    Admitted mark;
    mark.is_set_ = is_admitted;
    return mark;
  }
};

std::string Objection::Text() const {
  return evidence.text.empty() ? std::string(reason) : fmt::format("{} ({})", reason, evidence.text);
}

std::string Admission::ObjectionsText() const {
  std::string text;
  for (const Objection& one : objections) text += (text.empty() ? "" : "; ") + one.Text();
  return text;
}

std::string EvidenceInWords(const std::string& evidence) {
  const size_t colon = evidence.find(": ");
  if (!evidence.starts_with("attestation ") || colon == std::string::npos) return evidence;
  const std::string grounds = evidence.substr(colon + 2);
  return evidence.substr(0, colon + 2) + CausesInWords(absl::StrSplit(grounds, ", "));
}

std::string ObjectionsInWords(const std::string& objections) {
  const std::vector<std::string> all = absl::StrSplit(objections, "; ", absl::SkipEmpty());
  std::string text;
  for (const std::string& one : all) {
    const size_t open = one.find(" (");
    text += fmt::format("{}{}", text.empty() ? "" : " ", CaseSentence(one.substr(0, open)));
    if (open != std::string::npos)
      text += " (" + EvidenceInWords(one.substr(open + 2, one.size() - open - 3)) + ")";
    text += ".";
  }
  return text;
}

std::string Admission::Explanation() const {
  return ObjectionsInWords(ObjectionsText()) +
         " If this record is right, a clerk accepts it in `symbolon records cases`, or gives it again with "
         "--decide valid.";
}

bool NeedsFacts(const Comparison& found, const RowPolicy& policy) {
  if (policy.status == RowStatus::kLeaveOut || policy.status == RowStatus::kRevoked) return false;
  return found.known == Known::kNew || found.known == Known::kUndecided ||
         (found.known == Known::kChanged && policy.correct) || (found.known == Known::kEnded && policy.again);
}

Admission Admit(const identity::Record& record, std::span<const Refusal> warnings, const Comparison& found,
                RecordFacts facts, const RowPolicy& policy) {
  if (policy.status == RowStatus::kLeaveOut) return {{RowDecision::kLeaveOut}};
  if (found.known == Known::kOtherOffice) return {{RowDecision::kRefuse, kReasonOtherOffice}};
  if (policy.status == RowStatus::kRevoked) return {DecideRevoked(found, policy)};
  if (KeepsItsPrecision(record, found, facts, policy))
    return {{RowDecision::kKeep}, {}, {}, std::move(facts)};
  if (HasOnlyNewReading(record, found, policy.reading) &&
      !(policy.correct && policy.decision == ledger::Status::kValid)) {
    const std::string advice =
        ". Its record stays until a clerk accepts it in `symbolon records cases`, or gives it again with "
        "--correct --decide valid.";
    return {{RowDecision::kKeep},
            {{kNewReading, {}}},
            {{"", kNewReading, std::string(CaseSentence(kNewReading)) + advice}}};
  }
  RowDecision decision = DecideByNumber(record, found, policy);
  if (decision.action == RowDecision::kKeep) return {decision, {}, WarningsOfFacts(found, {})};
  if (!decision.attests()) return {decision};
  if (policy.status == RowStatus::kSuspended) decision.action = RowDecision::kAttestSuspended;
  std::vector<Objection> objections;
  for (const AdmissionCheck& check : kAdmissionChecks) {
    std::optional<Evidence> evidence = check.find({record, found, facts, policy.reading});
    if (evidence && policy.may_wait) objections.push_back({check.reason, *std::move(evidence)});
  }
  // A suspended row is red either way, and would be only amber while it waited.
  if (policy.status == RowStatus::kSuspended && !found.before)
    std::erase_if(objections, [](const Objection& one) { return one.reason == kUnforeseen; });
  if (!objections.empty()) decision = DecideDespite(objections[0].reason, decision, policy.decision);
  // A clerk who ends a doubtful row ends its number, and not the record that it might have continued.
  if (found.returning &&
      (decision.attests() || (decision.action == RowDecision::kEnd && found.known != Known::kUndecided)))
    decision.version = found.returning->version.id;
  if (!decision.attests()) return {decision, std::move(objections), {}, std::move(facts)};
  if (const auto bar = std::ranges::find_if(warnings, BarsNewVersion, &Refusal::reason);
      bar != warnings.end())
    return {{RowDecision::kRefuse, identity::ReasonName(bar->reason)}};
  return {decision, std::move(objections), WarningsOfFacts(found, facts), std::move(facts)};
}

// A needless restriction can be lifted, but a disclosure is final.
void MarkAdmitted(const Admission& admission, HeldRecord& next) {
  next.admitted = AdmissionStamp::If(admission.attests());
  next.to_compare = admission.facts.to_compare;
  next.causes = admission.facts.causes;
  next.overrides = admission.ObjectionsText();
  next.is_restricted |= admission.facts.was_restricted;
}

bool CompleteVersion(const Comparison& found, const Admission& admission, HeldRecord& next) {
  next.replaces = admission.version;
  MarkAdmitted(admission, next);
  if (found.known == Known::kEnded && !found.returning && next.overrides.empty())
    next.overrides = "erased_number";
  if (found.before) KeepNotesByHand(*found.before, found.merge, next);
  const bool is_merged = ContinueRecord(found, next);
  return is_merged || found.unmerged || next.by_hand || admission.facts.was_restricted;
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
  for (const Objection& one : admission.objections)
    intent.shown.push_back(std::string(kOverrideLine) + one.Text());
}

Case CaseOfRow(HeldRecord row, const Comparison& found, const Admission& admission, const RowPolicy& policy) {
  if (found.unmerged) row.record = *found.unmerged;
  row.is_restricted |= admission.facts.was_restricted;
  const auto with_record = std::ranges::find_if(
      admission.objections, [](const Objection& one) { return one.evidence.id != kNoRecord; });
  return {.reason = std::string(admission.objections.at(0).reason),
          .record = found.newest.value_or(kNoRecord),
          .against = with_record == admission.objections.end() ? kNoRecord : with_record->evidence.id,
          .evidence = admission.ObjectionsText(),
          .row = std::make_shared<const HeldRecord>(std::move(row)),
          .is_suspended = policy.status == RowStatus::kSuspended,
          .may_return = policy.again && found.known == Known::kEnded};
}

std::string_view CaseSentence(std::string_view reason) {
  if (reason == kCaseDuplicate) return "These two records seem to be about one person";
  if (reason == kCaseHolderDied)
    return "This record is valid, but a clerk has confirmed its holder's death for another record";
  if (reason == kCaseRevived)
    return "This record seems to repeat one that was revoked, suspended, erased or corrected";
  if (reason == "recovery")
    return "This record was published after a restore, and may have ended in the lost vault";
  if (reason == "lifted")
    return "An earlier release has reinstated this record, although a death or a loss may still hold";
  if (reason == kCaseOtherSource)
    return "A table calls records valid that a table with another mapping has suspended. Accept if both come "
           "from the same register";
  if (reason == kCaseFraudulentBirth)
    return "This document is valid, but its holder's birth record was revoked or suspended for fraud";
  if (reason == kCaseEndedElsewhere) return "Another office's table calls this record revoked or suspended";
  if (reason == kCaseVisaMayHaveEnded)
    return "A table has corrected, revoked or suspended a visa with this number and holder, and may mean "
           "this one. "
           "`symbolon records show --attestation` has its zone";
  if (reason == kCaseDuplicateEnded)
    return "This record was kept in place of a duplicate, which a table now calls suspended or revoked";
  if (reason == kCaseSealedButFound)
    return "OpenCRVS has sealed this record. It is restricted now, but other agencies' look-ups still find "
           "it";
  if (reason == kCaseUnsealed)
    return "OpenCRVS has unsealed this record. It stays restricted until a clerk lifts that";
  const auto* const check = std::ranges::find(kAdmissionChecks, reason, &AdmissionCheck::reason);
  return check == std::end(kAdmissionChecks) ? reason : check->sentence;
}

// A mistake elsewhere in the row keeps no record valid, and lifts no suspension.
std::optional<Act> ActOfRow(RowStatus status, const RowDecision& decision, bool by_table) {
  if (status == RowStatus::kRevoked) return Act::kRevoke;
  if (status == RowStatus::kSuspended && !by_table) return Act::kSuspend;
  const bool lifts = status == RowStatus::kValid && by_table && decision.action != RowDecision::kRefuse;
  return lifts ? std::optional(Act::kReinstate) : std::nullopt;
}

std::string_view RowSentence(std::string_view reason) {
  if (reason == kStatusChanged)
    return "This status would revoke, suspend or reinstate a published record. A person must confirm that: "
           "publish these rows "
           "with the command or at the desk.";
  if (reason == kReasonOtherPerson) {
    return "This number already belongs to another person's record. Is a part of the number missing, such as "
           "the year, the book or a former office's code? If an earlier table was wrong, undo it: symbolon "
           "records publications.";
  }
  if (reason == kReasonOtherOffice)
    return "Another office has a record with this number. This office cannot change it, unless it gets the "
           "record by `symbolon records hand-over`.";
  if (reason == kOtherTwin) {
    return "This row names somebody who has another record. Were the numbers of twins swapped? A record "
           "keeps its suspensions. If the row is right, publish it with --correct --decide valid.";
  }
  if (reason == kOtherZeros) {
    return "The record was published before, and its number had other zeros in front. Spreadsheets remove "
           "them: export the table again, and do not save it in a spreadsheet.";
  }
  if (reason == kChangedSincePublished) {
    return "The record was published before and is different now. With --correct the file's version "
           "replaces it.";
  }
  if (reason == kNeedsDecision) {
    return "This row waits for a clerk, because another record or its mapping contradicts it. "
           "Publishing the table opens a case, and `symbolon records cases` then shows why. "
           "Decide there, or publish the row with --decide valid, "
           "suspended or revoked (docs/reference/life.md#held-records).";
  }
  for (const auto code : {identity::RejectCode::kChangedNumber, identity::RejectCode::kAfterRegistration,
                          identity::RejectCode::kNoLatinFamilyName}) {
    if (reason == identity::ReasonName(code)) return identity::ReasonSentence(code);
  }
  return "";
}

}  // namespace symbolon::office
