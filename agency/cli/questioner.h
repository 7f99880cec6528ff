#pragma once
// Puts the open questions of a proposed mapping to a person at a terminal.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cli/console.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"

namespace symbolon::cli {

class Questioner {
 public:
  enum class Mode : uint8_t {
    kPropose,     // Evident answers are guessed. Enter leaves a question open.
    kPublish,     // Evident answers are guessed. Enter takes the guess, unless it is about a status.
    kEverything,  // Nothing is skipped. Enter is as for kPublish.
  };
  Questioner(const Console& console, Mode mode) : console_(console), mode_(mode) {}

  // These two are the callbacks `ask` and `assign` of app::ProposeMapping.
  std::vector<std::string> Ask(const office::Proposal& proposal, const office::Question& question);
  std::map<std::string, std::string> Assign(const office::Proposal& proposal);

  // A sentence for each answer that was guessed. The caller must show them.
  const std::vector<std::string>& guesses() const { return guesses_; }

 private:
  const Console& console_;
  Mode mode_;
  bool has_unknown_headings_ = false;
  std::vector<std::string> guesses_;
};

// Returns the columns that have texts, but give neither an attribute nor a status.
std::vector<const office::SampleColumn*> UnusedColumns(const office::Proposal& proposal);

}  // namespace symbolon::cli
