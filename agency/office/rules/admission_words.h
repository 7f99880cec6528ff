#pragma once
// The sentences with which every way of publishing reports an admission (office/rules/admit.h).

#include <string>
#include <string_view>
#include <vector>

#include "office/rules/admit.h"

namespace symbolon::office {

// Explains the reason of an objection or a case in a sentence.
std::string_view CaseSentence(std::string_view reason);
// Explains a RowDecision's reason to the person who has the table. Returns an empty text for any other reason.
std::string_view RowSentence(std::string_view reason);
// This ends the reasons of a row that a doubt holds.
inline constexpr char kWaitsForAnswer[] = "The row waits for an answer in `symbolon records cases`.";
// Is shown instead of RowSentence(kNeedsDecision) if a clerk has answered already.
inline constexpr char kKeptRefused[] =
    "A clerk has decided that this record stays refused, so no case is open. Remove it from the register. If "
    "the "
    "clerk was wrong, enter it with `symbolon records add --decide valid`, or with `records correct`.";

// Returns one sentence for each objection.
std::string ObjectionsInWords(const Objections& objections);
// Tells a clerk in sentences why the row waits, and what to do.
std::string ExplainWaiting(const Admission& admission);
// Returns the warning that a clerk acts despite this objection.
RecordProblem OverrideWarning(const Objection& objection);
// Returns the warning that a new record has a possible duplicate.
RecordProblem SamePersonWarning();

// Admit calls these for Admission::warnings and Admission::refusal.
std::vector<RecordProblem> WarningsOf(const Admission& admission, const Comparison& found,
                                      const RowPolicy& policy);
RecordProblem RefusalOfForm(const Admission& admission, const Comparison& found);

}  // namespace symbolon::office
