#pragma once
// The table of results: each row a value of this project, a reference of the same run, and their ratio.

#include <absl/status/status.h>

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

namespace symbolon::bench {

using Json = nlohmann::ordered_json;

double Percentile(std::vector<double> values, size_t percent);
double Median(std::vector<double> values);

struct Row {
  std::string what;
  std::string against;
  std::string unit;
  double value = 0;
  double reference = 0;
  bool lower_is_better = false;
  // Of value / reference; for `as_excess` of value - reference.
  double at_least = 0;
  double aim = 0;
  bool as_excess =
      false;           // the reference is a part that nobody can do without: what counts is what comes on top
  std::string note{};  // how it was taken, in a few words
  std::vector<double> ratios{};  // of each turn; if there are any, their median is the score

  double score() const {
    if (!ratios.empty()) return Median(ratios);
    return as_excess ? value - reference : value / reference;
  }
  // "aim", "least" or "below": which of the two marks the score reaches.
  std::string reached() const;
};

// Figures beside the table that explain it, in the order of measuring.
struct Detail {
  std::string name;
  double value = 0;
  std::string unit;
};

struct Report {
  std::vector<std::pair<std::string, std::string>> setup;
  std::vector<Row> rows;
  std::vector<Detail> details;
  std::vector<std::string> failures;

  // Each of these also prints a line at once.
  void Add(Row row);
  void Add(std::string name, double value, std::string unit);
  void NoteIfFailed(const std::string& what, const absl::Status& status);
  std::string Text() const;
  Json ToJson() const;
};

}  // namespace symbolon::bench
