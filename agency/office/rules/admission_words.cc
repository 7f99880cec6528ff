#include "office/rules/admission_words.h"

#include <fmt/format.h>

#include <algorithm>

#include "office/rules/adoption.h"
#include "office/rules/jurisdiction.h"
#include "office/rules/record_doubts.h"
#include "office/rules/suspension.h"
#include "office/rules/unapplied_case.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

// These are in the order of Objection::Kind.
constexpr std::array<std::string_view, Objection::kNames.size()> kObjectionSentences = {
    "The row names somebody who has another record, as when the numbers of twins are swapped",
    "The source would change values that a clerk or another source has decided, or those of an adopted child",
    "The row has not changed, but it is now read in another way than when it was published",
    "This may be the number of a record that was erased, or that ended before it was published",
    "This may be a record that had another number, or that was changed while the vault was lost",
    "A record has this number, and this date of birth or personal number, but other names",
    "This would remove the dissolution of a marriage",
    "The document seems to have been issued after its holder's confirmed death",
    "The holder's birth record was revoked or suspended for fraud",
    "This seems to be the person of a record that is revoked or suspended, or of a confirmed death",
    "A clerk or another source has revoked or refused this record",
    "This seems to be the person of a revoked or suspended row in the same table",
    "The row contradicts its zone or a constant of the mapping, or has a text that the mapping does not "
    "list. If "
    "the row is right, propose the mapping again",
    "This record was revoked",
    "A value may be wrong",
    "The source has cancelled this entry, and now lists it as valid again"};

std::vector<RecordProblem> WarningsOfFacts(const Comparison& found, const RecordFacts& facts) {
  std::vector<RecordProblem> warnings;
  const auto add = [&](identity::RejectCode code) {
    warnings.push_back(
        {"", std::string(identity::ReasonName(code)), std::string(identity::ReasonSentence(code))});
  };
  if (facts.resembles_ended) add(identity::RejectCode::kPersonWasRevoked);
  if (facts.replaces_valid_document)
    warnings.push_back({"replaces_document_number", "replaced_document_valid",
                        "The document that this one replaces is still valid. Revoke or suspend it. "
                        "It waits in the queue."});
  if (facts.has_number_of_passport)
    warnings.push_back(
        {"", "number_of_passport",
         "A passport has this card's number. Posts before release 0.5.0 take the valid one of the two "
         "for the other, even if that is stolen. Ask your partners to upgrade."});
  if (facts.has_other_visa)
    warnings.push_back({"", "other_visa_valid",
                        "This person has another valid visa with this number. If the new one replaces it, "
                        "revoke the old one."});
  if (facts.has_lost_passport)
    warnings.push_back(
        {"passport_number", "passport_lost",
         "Another eVisa for this passport was suspended or revoked as lost. Make sure that the "
         "holder has the passport again. `symbolon records find` lists its visas by its number."});
  if (found.merge.keeps_others)
    warnings.push_back({"", "changed_by_other_source",
                        "The record keeps values that another source has changed since, or that a clerk has "
                        "kept against this row. If the row is right, use `symbolon records correct`."});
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
  if (facts.copies_restricted)
    warnings.push_back({"", "restricted_again",
                        "A restricted birth has this personal number, so this one is restricted too."});
  return warnings;
}

}  // namespace

std::string_view CaseSentence(std::string_view reason) {
  if (reason == kCaseDuplicate) return "These two records seem to be about one person";
  if (reason == kCasePastLimit) return "A table would make changes that a person must confirm";
  if (reason == kCaseDoubt) return "Rows of a table wait, because some of their values may be wrong";
  if (reason == kCaseReplacedDocuments)
    return "This source has published renewals, and the documents that they replace are still valid";
  if (reason == kCaseReturnedRow)
    return "A clerk had reinstated this record. Its row then was missing from a table, came back, and has "
           "suspended it again. Either the paper was reported anew, or the list comes in several parts";
  if (reason == kAdoptionLeftovers)
    return "After an adoption, these attributes may still have values of the former name or parents. Correct "
           "or empty them with `records correct`";
  if (reason == kCaseHolderDied)
    return "This record is valid, but a clerk has confirmed its holder's death for another record";
  if (reason == kCaseRevived)
    return "This record seems to repeat one that was revoked, suspended, erased or corrected";
  if (reason == "recovery")
    return "This record was published after a restore, and may have ended in the lost vault";
  if (reason == "lifted")
    return "An earlier release has reinstated this record, although a death or a loss may still hold";
  if (reason == kCaseOtherSource)
    return "Two tables with different mappings disagree about the statuses or values of some records. Do "
           "both "
           "come from the same register? If so, each may lift and correct what the other has said";
  if (reason == kCaseFraudulentBirth)
    return "This document is valid, but its holder's birth record was revoked or suspended for fraud";
  if (reason == kCaseEndedElsewhere)
    return "A table calls this record revoked or suspended, but its row was not applied";
  if (reason == kCaseUnknownNumber)
    return "A list of statuses reports this paper, but no record was found for its number, and the row is "
           "too short or too doubtful to be published. If a register publishes the number later, it begins "
           "suspended";
  if (reason == kCaseVisaMayHaveEnded)
    return "A table has corrected, revoked or suspended a visa with this number and holder, and may mean "
           "this one. "
           "`symbolon records show --attestation` has its zone";
  if (reason == kCaseDuplicateEnded)
    return "This record was kept in place of a duplicate, and a table has changed the status of that "
           "duplicate";
  if (reason == kCaseSealedButFound)
    return "OpenCRVS has sealed this record. It is restricted now, but other agencies' look-ups still find "
           "it";
  if (reason == kCaseUnsealed)
    return "OpenCRVS has unsealed this record. It stays restricted until a clerk lifts that";
  if (reason == kCaseUnknownAction)
    return "OpenCRVS has a type of action that the connector does not know, so events with it are held. Ask "
           "the administrator of OpenCRVS whether it ends a registration";
  const auto* const name = std::ranges::find(Objection::kNames, reason);
  return name == Objection::kNames.end() ? reason : kObjectionSentences[name - Objection::kNames.begin()];
}

std::string_view RowSentence(std::string_view reason) {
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
    return "The record was published before and is different now. `symbolon publish --correct` replaces it "
           "with the file's version.";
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

std::string ObjectionsInWords(const Objections& objections) {
  std::string text;
  for (const Objection& one : objections) {
    const Evidence& evidence = one.evidence;
    text += fmt::format("{}{}", text.empty() ? "" : " ", kObjectionSentences[one.kind]);
    if (one.kind == Objection::kDoubtfulValue && !evidence.grounds.empty()) {
      const std::optional<identity::RejectCode> doubt = identity::ReasonNamed(evidence.grounds[0]);
      text += fmt::format(" ({}). {}", evidence.Text(), doubt ? SentenceWithoutTable(*doubt) : "");
      continue;
    }
    const std::string grounds = evidence.withholds_grounds ? "" : CausesInWords(evidence.grounds);
    if (!evidence.subject.empty())
      text += fmt::format(" ({}{}{})", evidence.subject, grounds.empty() ? "" : ": ", grounds);
    text += ".";
  }
  return text;
}

std::string ExplainWaiting(const Admission& admission) {
  if (admission.is_answered) return kKeptRefused;
  const bool needs_case =
      std::ranges::any_of(admission.objections, &Objection::IsRefusal) || !admission.doubts.empty();
  return ObjectionsInWords(admission.objections) +
         " If this record is right, a clerk accepts it in `symbolon records cases`" +
         (needs_case ? "." : ", or gives it again with --decide valid.");
}

RecordProblem OverrideWarning(const Objection& objection) {
  return {"", "objection_overridden", ObjectionsInWords({objection})};
}

RecordProblem SamePersonWarning() {
  return {"", "same_person", "Another valid record, with another number, seems to be about the same person."};
}

std::vector<RecordProblem> WarningsOf(const Admission& admission, const Comparison& found,
                                      const RowPolicy& policy) {
  std::vector<RecordProblem> warnings;
  if (admission.attests()) warnings = WarningsOfFacts(found, admission.facts);
  if (admission.action == RowDecision::kKeep && admission.objections.empty())
    warnings = WarningsOfFacts(found, {});
  if (found.before && (found.merge.silent & ~found.source.unmapped).any() && policy.changes_values &&
      !found.merge.keeps_others && admission.action != RowDecision::kRefuse)
    warnings.push_back(
        {"", "changed_by_other_source",
         found.merge.perhaps_withdrawn.any()
             ? "The record keeps values for which this row has empty cells, because the vault cannot tell "
               "whether this source has stated them. A clerk decides in `symbolon records cases`."
             : "The record keeps values for which this row has empty cells, because this source has "
               "never stated them. If the row is right, use `symbolon records correct`."});
  if (found.merge.keeps_zeros && policy.changes_values && admission.action != RowDecision::kRefuse)
    warnings.push_back(
        {"", kOtherZeros,
         "A number in this row has lost its leading zeros, so the record keeps its own. Spreadsheets "
         "remove them. If the row is right, use `symbolon records correct`."});
  if (admission.action == RowDecision::kKeep && admission.needs_case())
    warnings.push_back(
        {"", std::string(admission.objections[0].reason()),
         ObjectionsInWords(admission.objections) +
             " Its record stays until a clerk accepts it in `symbolon records cases`, or gives it "
             "again with --correct --decide valid."});
  if (admission.action == RowDecision::kLeaveOut && !admission.objections.empty())
    warnings.push_back(
        {"", kEndedByClerk,
         admission.is_answered
             ? kKeptRefused
             : "These stay revoked or erased, because that may have been a clerk's own decision. A "
               "clerk can bring each one back in `symbolon records cases`."});
  if (policy.entrance == RowPolicy::kForm && found.kept_by_hand)
    warnings.insert(warnings.begin(),
                    {"", "corrected_since", "The record was corrected since, and keeps its new values."});
  return warnings;
}

// A form has no flags to correct or bring back a record, so it gets other advice than a table.
RecordProblem RefusalOfForm(const Admission& admission, const Comparison& found) {
  if (found.known == Known::kChanged)
    return {"", "differs", "This number was published with other values: correct that record."};
  if (found.known == Known::kOtherPerson)
    return {"", kReasonOtherPerson, "This number was published for somebody else."};
  if (found.known == Known::kEnded || found.known == Known::kRevokedInRegister)
    return {
        "", "revoked",
        "This record was revoked or erased. `symbolon records reissue --decide valid` mends a mistaken "
        "revocation, and `publish --again --decide valid` an erasure. Use `symbolon records undo` if a wrong "
        "table has revoked it."};
  return {"", std::string(admission.reason),
          admission.waits() ? ExplainWaiting(admission) : std::string(RowSentence(admission.reason))};
}

}  // namespace symbolon::office
