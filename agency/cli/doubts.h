// Shows the doubts of a table (tables/doubts.h), and asks a person at a terminal about them.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/publishing/tables.h"
#include "cli/console.h"

namespace symbolon::cli {

// Returns a line for each example, and one for the texts that have none. They are personal data.
std::vector<std::string> ExampleLinesOf(const office::DoubtQuestion& doubt);

class DoubtQuestioner {
 public:
  explicit DoubtQuestioner(const Console& console) : console_(console) {}

  // Asks about each doubt once, however often it is called. Returns the new answers, without those that the person postpones.
  std::vector<app::AnswerToDoubt> Ask(const std::vector<office::DoubtQuestion>& doubts);

 private:
  const Console& console_;
  std::set<std::pair<std::string, std::string>> asked_;  // columns and reasons
};

}  // namespace symbolon::cli
