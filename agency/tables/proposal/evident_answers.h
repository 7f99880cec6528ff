#pragma once
// Spares a person the questions of a proposal that the table all but answers. Use it only where that person sees the
// guesses before anything is published. A job gets every question, because nobody watches it.

#include <optional>
#include <string>
#include <vector>

#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"

namespace symbolon::office {

// Returns a text of the column that may say that its record is not valid, such as "Struck out, duplicate".
std::optional<std::string> TextThatCancels(const SampleColumn& column);

// Returns the question without the choices that cannot be meant, such as a column of districts as the status. A column
// stays a choice unless its heading or its cells show that it holds something else.
Question WithPlausibleChoices(const Proposal& proposal, Question question);

// Returns the columns that are read as provinces, although most of their texts name none. Counties and districts often
// have no code, so nearly every row would be refused.
std::vector<std::string> ColumnsWithoutProvinces(const Proposal& proposal);

// Returns the attribute that a question of the kind "value" is about.
std::string AttributeOfWord(const Question& question);

// Returns the answer to an open question of `proposal`, or nothing if a person has to give it.
std::optional<std::string> EvidentAnswer(const Proposal& proposal, const Question& question);

}  // namespace symbolon::office
