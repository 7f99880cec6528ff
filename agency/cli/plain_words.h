#pragma once
// Names attributes, their values and the choices about a table in English, with the words of the desk.

#include <string>
#include <string_view>

#include "identity/catalogue/catalogue.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/question.h"

namespace symbolon::cli {

// Returns "Second spouse: date of birth" for "party_2_birth_date".
std::string AttributeInWords(std::string_view attribute);
// `reading` is as in office::ColumnChoice. Returns "Female" for "F", and "Indonesia" for "IDN".
std::string ValueInWords(const identity::RecordType& type, std::string_view reading,
                         const std::string& value);
// `values` follows "all:" in the answer about an attribute. It may have the sexes of both spouses.
std::string ConstantInWords(const identity::RecordType& type, std::string_view attribute,
                            const std::string& values);
// Returns a text such as: Sex ("K" is Female, "M" is Male).
std::string ChoiceInWords(const identity::RecordType& type, const office::ColumnChoice& choice);
// Returns the words for one of the question's answers.
std::string AnswerInWords(const identity::RecordType& type, const office::Question& question,
                          const std::string& answer);

}  // namespace symbolon::cli
