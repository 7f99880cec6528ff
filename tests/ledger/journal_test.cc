// A journal of look-ups: whatever was changed or removed is noticed, and named.

#include <gmock/gmock.h>

#include <vector>

#include "base/text_encoding.h"
#include "ledger/journal/journal_reader.h"
#include "ledger/merkle/hash.h"
#include "tests/ledger/mutations.h"

namespace symbolon::ledger {
namespace {

using testing::HasSubstr;

constexpr uint32_t kFirstDay = 20'811;  // 2026-12-24

JournalLine Question(uint64_t i) {
  JournalLine line;
  line.time_ms = kFirstDay * kMsOfDay + i * 1000;
  line.asker = i % 2 == 0 ? "BGD-ORG" : "THA-DOPA";
  line.client = Digest{static_cast<uint8_t>(i)};
  line.record_type = 1;
  line.profile = 2;
  line.epoch = 1;
  line.purpose = "registration";
  line.questions = 3;
  return line;
}

JournalHead HeadOf(const JournalPlace& place) {
  return {place.tree.size(), place.tree.Root(), 1'700'000'000};
}

// Three days of three lines each; the texts of their files, line by line.
struct Days {
  std::vector<std::vector<Bytes>> lines;
  std::vector<JournalHead> heads;  // after each line

  Days() {
    JournalPlace place;
    for (uint64_t i = 0; i < 9; ++i) {
      if (i % 3 == 0) lines.push_back({BeginJournalDay(place)});
      lines.back().push_back(AppendJournalLine(Question(i), place));
      heads.push_back(HeadOf(place));
    }
  }
  // The one with this number, from 1.
  Bytes& Line(uint64_t number) { return lines[(number - 1) / 3][(number - 1) % 3 + 1]; }
};

absl::Status Read(const std::vector<std::vector<Bytes>>& days, const std::vector<JournalHead>& heads = {}) {
  JournalReader reader;
  for (const JournalHead& head : heads) reader.Expect(head);
  for (const std::vector<Bytes>& day : days) {
    for (const Bytes& line : day) {
      if (absl::Status status = reader.Read(line); !status.ok()) return status;
    }
  }
  return reader.End();
}

std::string Says(const absl::Status& status) {
  return std::string(status.message());
}

TEST(JournalTest, WhatWasWrittenIsRead) {
  const Days days;
  Bytes text;
  for (const auto& day : days.lines) {
    for (const Bytes& line : day) text += line;
  }
  JournalReader reader;
  for (const JournalHead& head : days.heads) reader.Expect(head);
  uint64_t lines = 0;
  ASSERT_TRUE(reader
                  .Read(text,
                        [&](const JournalLine& line) {
                          JournalLine expected = Question(lines++);
                          expected.number = lines;
                          expected.before = line.before;
                          EXPECT_EQ(line, expected);
                        })
                  .ok());
  EXPECT_TRUE(reader.End().ok()) << reader.End();
  EXPECT_EQ(lines, 9u);
  EXPECT_EQ(reader.first_number(), 1u);
}

TEST(JournalTest, AChangedLineIsNamed) {
  for (uint64_t number = 1; number <= 7; ++number) {
    Days days;
    JournalLine line =
        *DecodeJournalLine(*FromBase64(days.Line(number).substr(0, days.Line(number).size() - 1)));
    line.asker = "PHL-PSA";
    days.Line(number) = ToBase64(EncodeJournalLine(line)) + "\n";
    EXPECT_EQ(Says(Read(days.lines)), "line " + std::to_string(number) + " of the journal was changed");
    EXPECT_EQ(Says(Read(days.lines, days.heads)),
              "line " + std::to_string(number) + " of the journal was changed");
    days.Line(number) = "nonsense\n";
    EXPECT_EQ(Says(Read(days.lines)), "line " + std::to_string(number) + " of the journal was changed");
  }
}

TEST(JournalTest, AMissingLineIsNamed) {
  for (uint64_t number = 1; number <= 9; ++number) {
    Days days;
    days.Line(number).clear();
    EXPECT_EQ(Says(Read(days.lines, {days.heads.back()})),
              "line " + std::to_string(number) + " of the journal is missing");
  }
  Days days;
  days.lines.erase(days.lines.begin() + 1);
  EXPECT_EQ(Says(Read(days.lines)), "lines 4 to 6 of the journal are missing");
  days.lines.pop_back();
  EXPECT_EQ(Says(Read(days.lines, days.heads)), "lines 4 to 9 of the journal are missing");
}

// Whoever has an export can write more lines behind it.
TEST(JournalTest, ALineThatTheNodeHasNotSignedIsNoLine) {
  const Days days;
  const JournalHead& head = days.heads.front();
  EXPECT_EQ(Says(Read(days.lines, {head})), "the node has signed only " + std::to_string(head.size) +
                                                " lines, and line " + std::to_string(head.size + 1) +
                                                " stands behind them");
}

// Whoever runs the node can write a whole new journal.
TEST(JournalTest, ANewlyWrittenJournalContradictsTheHeadsThatOthersHaveKept) {
  const Days days;
  std::vector<std::vector<Bytes>> other;
  JournalPlace place;
  for (uint64_t i = 0; i < 9; ++i) {
    if (i % 3 == 0) other.push_back({BeginJournalDay(place)});
    JournalLine line = Question(i);
    if (i == 4) line.questions = 1;
    other.back().push_back(AppendJournalLine(line, place));
  }
  EXPECT_TRUE(Read(other).ok());
  const JournalHead newest{place.tree.size(), place.tree.Root(), 0};
  EXPECT_TRUE(Read(other, {days.heads[3], newest}).ok());
  EXPECT_EQ(Says(Read(other, {days.heads[2], days.heads[6]})),
            "one of the lines 4 to 7 of the journal was changed since the node signed them");
}

TEST(JournalTest, OldDaysMayBeGone) {
  Days days;
  days.lines.erase(days.lines.begin());
  EXPECT_TRUE(Read(days.lines, {days.heads[2], days.heads[8]}).ok());
  const absl::Status older = Read(days.lines, {days.heads[1]});
  EXPECT_TRUE(absl::IsFailedPrecondition(older)) << older;
}

TEST(JournalTest, EveryChangedByteIsNoticed) {
  Days days;
  days.lines.pop_back();
  Bytes text;
  for (const auto& day : days.lines) {
    for (const Bytes& line : day) text += line;
  }
  fixtures::ForEachMutation(text, [&](const Bytes& changed, const std::string& how) {
    JournalReader reader;
    reader.Expect(days.heads[5]);
    const bool unnoticed = reader.Read(changed).ok() && reader.End().ok();
    EXPECT_FALSE(unnoticed) << how;
  });
}

TEST(JournalHeadTest, OnlyTheNodeItselfSignsForItsJournal) {
  Genesis genesis;
  genesis.origin = "symbolon.example/net1";
  const SigningKey key = SigningKey::FromSeed(Secret<32>({2}));
  Node node;
  node.name = "AGENCY-1";
  node.cosigning_key = key.public_key();
  const JournalHead head = Days().heads[8];
  const Bytes note = SignJournalHead(head, genesis, node.name, key).value();
  EXPECT_THAT(note, testing::StartsWith("symbolon.example/net1/journal/AGENCY-1\n9\n"));
  EXPECT_EQ(VerifyJournalHead(note, genesis, node).value(), head);

  Node other = node;
  other.name = "AGENCY-2";
  EXPECT_TRUE(absl::IsInvalidArgument(VerifyJournalHead(note, genesis, other).status()));
  other = node;
  other.cosigning_key = SigningKey::FromSeed(Secret<32>({3})).public_key();
  EXPECT_FALSE(VerifyJournalHead(note, genesis, other).ok());
  fixtures::ForEachMutation(
      note,
      [&](const Bytes& changed, const std::string& how) {
        EXPECT_FALSE(VerifyJournalHead(changed, genesis, node).ok()) << how;
      },
      fixtures::Flip::kOneBitOfEachByte);
}

TEST(JournalDayTest, ADayHasOneName) {
  EXPECT_EQ(JournalDayName(0), "1970-01-01");
  EXPECT_EQ(JournalDayName(kFirstDay), "2026-12-24");
  EXPECT_EQ(ParseJournalDayName("2026-12-24"), kFirstDay);
  for (const char* name :
       {"2026-12-24 ", "2026-12-32", "2026-02-29", "2026-1-01", "2026-01-1", "1969-12-31", "x", ""}) {
    EXPECT_EQ(ParseJournalDayName(name), std::nullopt) << name;
  }
}

// docs/specification/formats.md section 16.
TEST(JournalTest, TheExampleOfTheDocumentation) {
  JournalPlace place;
  EXPECT_EQ(BeginJournalDay(place),
            "c3ltYm9sb24vam91cm5hbC92MQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA==\n");
  JournalLine line = Question(0);
  line.client.fill(1);
  EXPECT_EQ(
      AppendJournalLine(line, place),
      "c3ltYm9sb24vam91L3YxAAAAAAAAAAABAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAGipVj0AAdCR0QtT1JHAQEB"
      "AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEAAQACAAAAAQxyZWdpc3RyYXRpb24AAwA=\n");
  EXPECT_EQ(ToHex(place.last), "a690102f935435e887fe62f9136de248c220529554f2c5f582a9eb51f4809def");
}

}  // namespace
}  // namespace symbolon::ledger
