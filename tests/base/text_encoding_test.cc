#include "base/text_encoding.h"

#include <gtest/gtest.h>

namespace symbolon {
namespace {

// RFC 4648 section 10.
TEST(TextEncoding, Rfc4648Vectors) {
  const std::pair<const char*, const char*> cases[] = {{"", ""},
                                                       {"f", "Zg=="},
                                                       {"fo", "Zm8="},
                                                       {"foo", "Zm9v"},
                                                       {"foob", "Zm9vYg=="},
                                                       {"fooba", "Zm9vYmE="},
                                                       {"foobar", "Zm9vYmFy"}};
  for (auto [raw, text] : cases) {
    EXPECT_EQ(ToBase64(raw), text);
    EXPECT_EQ(FromBase64(text).value(), raw);
  }
}

TEST(TextEncoding, OnlyCanonicalBase64IsAccepted) {
  for (const char* bad : {"Zg", "Zg=", "Zh==", "Zg==\n", " Zg==", "Zg===", "Z-==", "====", "Z"}) {
    EXPECT_FALSE(FromBase64(bad).ok()) << bad;
  }
  EXPECT_EQ(FromBase64Url("-_8").value(), "\xfb\xff");
  EXPECT_FALSE(FromBase64Url("-_8=").ok());
}

TEST(TextEncoding, OnlyLowerCaseHexIsAccepted) {
  EXPECT_EQ(FromHex("00ff").value(), Bytes("\x00\xff", 2));
  EXPECT_EQ(ToHex(Bytes("\x00\xff", 2)), "00ff");
  for (const char* bad : {"0", "0F", "0g", "0x00"}) EXPECT_FALSE(FromHex(bad).ok()) << bad;
  EXPECT_FALSE(DigestFromHex("00").ok());
}

// RFC 9285 section 4.
TEST(TextEncoding, Rfc9285Examples) {
  const std::pair<const char*, const char*> cases[] = {
      {"", ""}, {"AB", "BB8"}, {"Hello!!", "%69 VD92EX0"}, {"base-45", "UJCLQE7W581"}, {"ietf!", "QED8WEX0"}};
  for (auto [raw, text] : cases) {
    EXPECT_EQ(ToBase45(raw), text);
    EXPECT_EQ(FromBase45(text).value(), raw);
  }
  EXPECT_EQ(FromBase45("FGWU5").value(), "\xff\xff\xff");
}

TEST(TextEncoding, OnlyCanonicalBase45IsAccepted) {
  for (const char* bad : {"GGW", ":::", "V5", "::", "A", "BB8A", "bb8", "BB8\n", "00a", "0a",
                          "\xff"
                          "00"}) {
    EXPECT_FALSE(FromBase45(bad).ok()) << bad;
  }
}

}  // namespace
}  // namespace symbolon
