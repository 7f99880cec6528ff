#pragma once
// The headers that many tests include. The build precompiles them, but each file still includes what it uses.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#ifdef __clang__
#include "api/peer.h"
#include "client/verify/paper_checker.h"
#include "consensus/raft.h"
#include "ledger/proofs/evidence.h"
#include "ledger/proofs/receipt.h"
#include "ledger/state/state.h"
#include "office/model/given_record.h"
#include "office/model/table_outcome.h"

// Nothing calls this. It makes clang instantiate the most used assertions once, in the precompiled header.
inline void InstantiateCommonAssertions(const std::vector<std::string>& words,
                                        const nlohmann::ordered_json& json) {
  EXPECT_EQ(json[0], json[1]) << json << words[0];
  EXPECT_EQ(words[0], words[1]);
  EXPECT_THAT(words[0], testing::HasSubstr(words[1]));
  EXPECT_THAT(words, testing::ElementsAre(words[0]));
}
#endif
