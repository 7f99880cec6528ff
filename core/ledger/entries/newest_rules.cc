#include "ledger/entries/entry_header.h"

namespace symbolon::ledger {

const uint8_t kNewestRules = 2;

}  // namespace symbolon::ledger
