#include "identity/paper_reason.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <regex>
#include <string>

namespace symbolon {
namespace {

struct Row {
  std::string name;
  std::string sentence;
  bool operator==(const Row&) const = default;
};

std::map<int, Row> TableOfThePage() {
  std::ifstream in(SYMBOLON_SOURCE_DIR "/docs/specification/verdicts.md");
  EXPECT_TRUE(in.good());
  std::map<int, Row> rows;
  const std::regex row(R"(\| (\d+) \| `([a-z0-9_]+)` \| (.*) \|)");
  std::string line;
  while (std::getline(in, line)) {
    std::smatch match;
    if (!std::regex_match(line, match, row)) continue;
    EXPECT_TRUE(rows.emplace(std::stoi(match[1]), Row{match[2], match[3]}).second) << line;
  }
  return rows;
}

TEST(PaperReason, ThePageAndTheCodeAgree) {
  std::map<int, Row> code;
  for (const ledger::VerdictInfo& info : ledger::AllVerdicts()) {
    code[static_cast<int>(info.verdict)] = {std::string(info.name), std::string(info.sentence)};
  }
  for (const PaperReasonInfo& info : AllPaperReasons()) {
    const PaperReason reason = info.code;
    EXPECT_TRUE(
        code.emplace(info.code, Row{std::string(reason.name()), std::string(reason.sentence())}).second)
        << info.name;
  }
  EXPECT_EQ(TableOfThePage(), code);
}

}  // namespace
}  // namespace symbolon
