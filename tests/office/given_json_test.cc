#include "office/registering/given_json.h"

#include <gmock/gmock.h>

#include <string>

namespace symbolon::office {
namespace {

using testing::HasSubstr;

std::string ErrorOf(const std::string& json) {
  return std::string(ParseGivenAttributes(json).status().message());
}

TEST(GivenJson, NamesTheKeyWhoseValueIsNoText) {
  for (const std::string value : {"null", "7", "true", R"(["Ada"])", R"({"first": "Ada"})"})
    EXPECT_THAT(ErrorOf(R"({"sex": "F", "given_name": )" + value + "}"),
                HasSubstr("the value of given_name"));
}

TEST(GivenJson, NamesAKeyThatIsRepeated) {
  EXPECT_THAT(ErrorOf(R"({"sex": "F", "sex": "M"})"), HasSubstr("sex: occurs twice"));
}

TEST(GivenJson, NeedsOneWholeObject) {
  for (const char* const json : {"", "7", R"(["F"])", R"({"sex": "F")", R"({"sex": "F"} {})"})
    EXPECT_THAT(ErrorOf(json), HasSubstr("write a JSON object")) << json;
}

}  // namespace
}  // namespace symbolon::office
