#pragma once
// Asks a person at a terminal about a table: for its type, then about its columns, and then about their words.

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/console.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/column_review.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"

namespace symbolon::cli {

class Questioner {
 public:
  enum class Mode : uint8_t {
    kPropose,  // Enter leaves a question open.
    kPublish,  // Enter takes the guess, unless it is about the type or a status.
    kOnlySource,  // The command has brought its own answers, but its user may not know that there is another source.
  };
  Questioner(const Console& console, Mode mode) : console_(console), mode_(mode) {}

  // This is the callback `ask` of app::ProposeMapping. It returns all answers as soon as there is a new one.
  std::optional<office::PersonsAnswers> Ask(const office::ReviewedProposal& table);
  // This is its callback `ask_encoding`.
  std::optional<office::PersonsAnswers> AskEncoding(const office::Question& question);
  const office::PersonsAnswers& said() const { return said_; }

  // Makes the next Ask begin with a change. `typed` is empty, or a number of the overview, which a choice may follow.
  void BeginWithChange(std::string typed) { change_ = std::move(typed); }

 private:
  // Each of these returns whether the person has said something new.
  bool AskNext(const office::ReviewedProposal& table);
  bool AskFirstOpen(const office::ReviewedProposal& table, const std::set<office::Question::Kind>& kinds);
  bool AskQuestion(const office::ReviewedProposal& table, const office::Question& question,
                   const std::string& typed = "");
  bool AskColumn(const office::ReviewedProposal& table, const office::ReviewedColumn& column,
                 const std::string& typed = "");
  bool AskWhetherRight(const office::ReviewedProposal& table, std::string typed);
  bool AskForMissing(const office::ReviewedProposal& table, const office::Question& question);
  void TakeChoice(const office::ReviewedProposal& table, const std::string& column,
                  const office::ColumnChoice& choice);

  const Console& console_;
  Mode mode_;
  office::PersonsAnswers said_;
  std::set<std::string> postponed_;  // ids of questions
  std::optional<std::string> change_;
};

// Returns a numbered line for each column, for the type, and for each answer that can be changed.
std::vector<std::string> OverviewOf(const office::Proposal& proposal, const office::ColumnReview& review);

// Returns a sentence for each answer that was given for the person. The caller must show them.
std::vector<std::string> EvidentGuesses(const office::Proposal& proposal, const office::ColumnReview& review);

// Returns the columns that have texts, but give neither an attribute nor a status.
std::vector<const office::SampleColumn*> UnusedColumns(const office::Proposal& proposal);

}  // namespace symbolon::cli
