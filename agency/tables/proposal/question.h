#pragma once
// Questions that the user must answer when a table is ambiguous. The code that proposes a mapping from columns to
// attributes asks a question wherever it lacks evidence.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace symbolon::office {

// The answers, keyed by the id of their question.
using Answers = std::map<std::string, std::string>;

// Parses the user's "ID=ANSWER" into `answers`. Fails with InvalidArgument if ID is not a valid question id.
absl::Status AddAnswer(const std::string& said, Answers& answers);
// Returns all answers to a question. Only the question "unused" can have several. `Answers` and Question::answer store
// them one per line.
std::vector<std::string> AnswersTo(const std::string& id, const Answers& answers);

struct Question {
  // Each comment gives the form of the question's id, what is asked, and the possible answers. The answer "wrong" means
  // that the text is not a valid value.
  enum class Kind : uint8_t {
    // "sheet": which sheet has the records?
    kSheet,
    // "encoding": which character encoding does the file have?
    kEncoding,
    // "date:COLUMN": how are dates written? A format, a space and a calendar; or "other"
    kDate,
    // "sex:TEXT": which sex does the text mean? M, F, X or "wrong"
    kSex,
    // "none:COLUMN:TEXT": does the text mean that there is no value? "yes" or "no"
    kNone,
    // "join:ATTRIBUTE": which columns make up the attribute? One column's name, or "all" unless the columns are two
    // spellings of the same value
    kJoin,
    // "type": which type do the records have?
    kType,
    // "unused": does an unused column hold the row's status, or the date of the registered event? "none",
    // "status:COLUMN" or "event:COLUMN"
    kUnused,
    // "status:COLUMN:TEXT": which status does the text mean? "valid", "suspended", "leave_out" or "revoked"
    kStatus,
    // "heading:TEXT": whom do the columns below this heading describe? "self", "mother", ..., or "other"
    kHeading,
    // "zone:COLUMN": were local dates converted to UTC timestamps, and from which time zone? That zone's UTC offset, or
    // "+00:00" if the dates were not converted
    kZone,
    // "attribute:NAME": which column has the attribute? A column, "all:VALUE" for a constant, or "none"
    kAttribute,
    // "value:ATTRIBUTE:TEXT": which code does the text stand for? A code, or "wrong"
    kValue,
    // "estimated:TEXT": does the text mark an estimated date? "yes" or "no"
    kEstimated,
    // "titles": "remove" the titles and remarks in names, or "keep" them
    // "titles:signs": "refuse" the names with a sign that no name has, or "keep" them
    kTitles,
    // "unit": what do the numbers of a visa's stay count? "hours", "days", "weeks", "months" or "years"
    kUnit,
    // "source": which register or list does the table come from? "same:SOURCE", "new", or "statuses" for a new list that
    // carries only statuses
    kSource,
    // The remaining kinds concern lists of travellers.
    // "column:number", "column:state", "column:expiry": which column has this detail of the document? A column, "none",
    // or one issuing state for all rows
    kColumn,
    // "state:TEXT": which state does the text name? A state's code, or "unknown"
    kState,
    // "nationality": should the nationality replace a missing issuing state? "yes" or "no"
    kNationality,
  };
  struct Choice {
    std::string answer;
    // An optional preview of how the table's text is read with this answer. It is personal data.
    std::string reads{};
  };

  Kind kind = Kind::kSheet;
  std::string id;
  std::string column{};  // the column's name, or several names joined by " + "
  std::string text{};    // the text in question, as read from the table; personal data
  std::vector<Choice> choices{};
  std::string answer{};  // the user's answer, or else a guess; empty if there is neither
  bool open = true;      // true until the user answers
  // If true, the proposed mapping cannot be used to publish any record until the question is answered.
  bool is_required = false;
  // If true, the guess leaves a doubt (tables/doubts.h), whose question shows the rows. So a person is asked only that.
  bool is_left_to_doubt = false;

  // Applies this question's answer from `answers`, if any. Fails with InvalidArgument if the answer is not a choice.
  absl::Status Take(const Answers& answers);
  bool Offers(std::string_view choice) const;
  std::string_view kind_name() const;
  // Returns the question in English. It shows personal data only if `with_values`.
  std::string Sentence(bool with_values) const;
};

}  // namespace symbolon::office
