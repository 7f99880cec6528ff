#pragma once
// What a table does not show, and a person has to say. Each step of a proposal either has evidence for its reading, or
// raises a question.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace symbolon::office {

// The answers, keyed by the id of their question.
using Answers = std::map<std::string, std::string>;

// Reads "ID=ANSWER", as a person gives it. InvalidArgument if it is no id of any question.
absl::Status AddAnswer(const std::string& said, Answers& answers);
// All answers to a question. Only "unused" takes several, which `Answers` and Question::answer hold as lines.
std::vector<std::string> AnswersTo(const std::string& id, const Answers& answers);

struct Question {
  enum class Kind : uint8_t {
    kSheet,     // "sheet": which one has the records?
    kEncoding,  // "encoding"
    kDate,      // "date:COLUMN": a format, and after a space its calendar; or "other"
    kSex,       // "sex:TEXT": M, F or X; or "wrong"
    kNone,      // "none:COLUMN:TEXT": does the text mean that there is no value? "yes" or "no"
    kJoin,      // "join:ATTRIBUTE": "all" of the columns, unless they are two spellings; or the name of one
    kType,      // "type": which type do the records have?
    kUnused,    // "unused": "none", "status:COLUMN" or "event:COLUMN"
    kStatus,    // "status:COLUMN:TEXT": one of kRowStatusNames
    kHeading,   // "heading:TEXT": whose are the columns below it? "self", "mother", ..., or "other"
    kZone,  // "zone:COLUMN": the offset from UTC at which its times are midnights; "+00:00" if they are none
    kAttribute,  // "attribute:NAME": the column that has it, "all:VALUE" for a constant, or "none"
    kValue,      // "value:ATTRIBUTE:TEXT": a code, or "wrong"
    kEstimated,  // "estimated:TEXT": does the text mark an estimated date? "yes" or "no"
    kTitles,     // "titles": "remove" the titles and remarks in names, or "keep" them
    // The remaining kinds concern lists of travellers.
    kColumn,  // "column:number", "column:state", "column:expiry": a column, "none", or the state of all rows
    kState,   // "state:TEXT": a state's code, or "unknown"
    kNationality,  // "nationality": does it stand in for an issuing state that is missing? "yes" or "no"
  };
  struct Choice {
    std::string answer;
    std::string reads{};  // what the table's text is with this answer, if that helps. Personal data
  };

  Kind kind = Kind::kSheet;
  std::string id;
  std::string column{};  // several are joined by " + "
  std::string text{};    // as it was read. Personal data
  std::vector<Choice> choices{};
  std::string answer{};      // what the proposal goes by; empty if there is not even a guess
  bool open = true;          // nobody has answered it yet
  bool is_required = false;  // while it is open, no source publishes anything

  // Takes the answer that has its id, if there is one. InvalidArgument if that is none of the choices.
  absl::Status Take(const Answers& answers);
  bool Offers(std::string_view choice) const;
  std::string_view kind_name() const;
  // Returns the question in English. It shows personal data only if `with_values`.
  std::string Sentence(bool with_values) const;
};

}  // namespace symbolon::office
