#include "client/scans/scan.h"

#include <gtest/gtest.h>

#include <string>

namespace symbolon {
namespace {

TEST(Scan, LosesWhatTheScannerHasAdded) {
  for (const char* typed : {"symbolon:a b+1", "]Q1SYMBOLON:A B+1", "\x02]q1symbolon:a b+1\r\n\x03",
                            "SYMBOLON:A B+1\t", "SYMBOLON:A B+1 "})
    EXPECT_EQ(ReadScan(typed), "SYMBOLON:A B+1") << typed;
  EXPECT_EQ(ReadScan("]o2P<UTO\r\n]o2L898\r\n"), "P<UTO\nL898");
  EXPECT_EQ(ReadScan("]q1HTTPS://A.EXAMPLE/b"), "https://a.example/B");
  EXPECT_EQ(ReadScan(ReadScan(" \u00DC\x02seal")), ReadScan(" \u00DC\x02seal"));
  EXPECT_EQ(ReadScan(R"({"DATA":"aB"})"), R"({"data":"Ab"})");
}

TEST(Scan, KeepsAllElse) {
  for (const char* typed :
       {"", "\x02\x03", "]Q1", "SYMBOLON:A\tB", "SZMBOLONÖAB", "eyJhbGci", "symbolon-presentation-v3:aB"})
    EXPECT_EQ(ReadScan(typed), typed);
}

TEST(Scan, BlamesTheLayoutOnlyForWhatLooksScanned) {
  EXPECT_TRUE(IsInOtherLayout("P;UTOERIKSSON;;ANNA;MARIA;;;;;;;;;;;;;;;;;;;"));
  std::string code = "000000";
  for (int i = 0; i < 10; ++i) code += "6BF+70790T9WJ G.FKY*4GO0";
  EXPECT_TRUE(IsInOtherLayout("SZMBOLONÖß(" + code));
  EXPECT_TRUE(IsInOtherLayout("ពឡណឥ" + std::string(200, '0')));
  EXPECT_FALSE(IsInOtherLayout(code));  // only its start was lost
  for (const char* other :
       {"no paper", "number,family_name,given_name,birth_date", "Это не документ, а просто несколько слов"})
    EXPECT_FALSE(IsInOtherLayout(other)) << other;
}

TEST(Scan, ATabEndsOnlyAScan) {
  EXPECT_TRUE(EndsScan("]q1symbolon:ab", '\t'));
  EXPECT_FALSE(EndsScan("symbolon-presentation-v3:ab", '\t'));
  EXPECT_FALSE(EndsScan("{", '\t'));
}

}  // namespace
}  // namespace symbolon
