// In place of ledger/entries/newest_rules.cc: the next version, or the one that SYMBOLON_TEST_RULES names. Rules 2 differ
// from rules 1 in their number alone.
#include <cstdlib>

#include "ledger/entries/entry_header.h"

namespace symbolon::ledger {
namespace {

uint8_t RulesOfThisTest() noexcept {
  const char* const named = std::getenv("SYMBOLON_TEST_RULES");
  return named == nullptr ? 2 : static_cast<uint8_t>(std::strtoul(named, nullptr, 10));
}

}  // namespace

const uint8_t kNewestRules = RulesOfThisTest();

}  // namespace symbolon::ledger
