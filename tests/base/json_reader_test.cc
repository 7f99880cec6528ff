#include "base/json_reader.h"

#include <gtest/gtest.h>

#include <string>

namespace symbolon {
namespace {

std::string JsonFaultOf(std::string_view text, JsonLimits limits = {}) {
  const auto read = ReadJsonWithin<nlohmann::json>(text, limits);
  return read ? "" : read.error().text;
}

TEST(JsonReader, GivesWhatTheLibraryGives) {
  constexpr std::string_view kText =
      R"({"z": [1, -2, 0.5, 18446744073709551615, null, true], "a": {"z": "\u00e9"}, "e": {}})";
  EXPECT_EQ(ReadJsonWithin<nlohmann::json>(kText).value(), nlohmann::json::parse(kText));
  EXPECT_EQ(ReadJsonWithin<nlohmann::ordered_json>(kText).value().dump(),
            nlohmann::ordered_json::parse(kText).dump());
}

TEST(JsonReader, NamesTheFaultWithoutQuotingAValue) {
  EXPECT_EQ(JsonFaultOf(R"({"name": Amara})"), "not JSON at byte 10");
  EXPECT_EQ(JsonFaultOf(std::string("{}\0{}", 5)), "not JSON at byte 3");
  EXPECT_EQ(JsonFaultOf(R"({"sex": 1, "b": {"sex": 1}, "sex": 1})"), "field sex: occurs twice");
  EXPECT_EQ(JsonFaultOf(R"({"Amara": 1, "Amara": 1})"), "field (not an identifier): occurs twice");
}

TEST(JsonReader, KeepsItsLimits) {
  EXPECT_EQ(JsonFaultOf("[[]]", {.depth = 2}), "");
  EXPECT_EQ(JsonFaultOf("[[{}]]", {.depth = 2}), "nested deeper than 2 levels");
  EXPECT_EQ(JsonFaultOf("[{}, 1]", {.values = 3}), "");
  EXPECT_EQ(JsonFaultOf("[{}, 1, 2]", {.values = 3}), "has more than 3 values");
}

}  // namespace
}  // namespace symbolon
