#pragma once
// The headers that many tests include. The build precompiles them, but each file still includes what it uses.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#ifdef __clang__
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

// Nothing calls this. It makes clang instantiate the most used assertions once, in the precompiled header.
inline void InstantiateCommonAssertions(const std::vector<std::string>& words,
                                        const nlohmann::ordered_json& json) {
  EXPECT_EQ(json[0], json[1]) << json << words[0];
  EXPECT_EQ(words[0], words[1]);
  EXPECT_THAT(words[0], testing::HasSubstr(words[1]));
  EXPECT_THAT(words, testing::ElementsAre(words[0]));
}
#endif
