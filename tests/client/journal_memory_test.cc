#include "client/nodes/journal_memory.h"

#include <gmock/gmock.h>

#include <filesystem>

#include "files/atomic_file.h"
#include "ledger/journal/journal_line.h"
#include "ledger/merkle/memory_tree.h"
#include "tests/ledger/fixtures.h"

namespace symbolon {
namespace {

using ledger::fixtures::KeyNamed;
using ledger::fixtures::TestNetwork;
using testing::HasSubstr;

class JournalMemoryTest : public testing::Test {
 protected:
  JournalMemoryTest() {
    profile_.journals_folder = testing::TempDir() + "journals_" + std::to_string(getpid());
  }
  ~JournalMemoryTest() override { std::filesystem::remove_all(profile_.journals_folder); }

  JournalWitness Witness() { return {profile_, network_.genesis(), node_}; }
  // Of a journal in which the line `changed` was written anew. 0: none.
  Bytes Head(uint64_t lines, uint64_t day = kDay, uint64_t changed = 0) const {
    return *SignJournalHead({lines, Tree(lines, changed).Root(), day * ledger::kMsOfDay / 1000},
                            network_.genesis(), node_.name, KeyNamed("cosigning key of " + node_.name));
  }
  static ledger::MemoryTree Tree(uint64_t lines, uint64_t changed = 0) {
    ledger::MemoryTree tree;
    for (uint64_t i = 1; i <= lines; ++i) tree.Append(Digest{static_cast<uint8_t>(i == changed ? 99 : i)});
    return tree;
  }
  // What a node answers whose journal now has so many lines.
  absl::Status Answer(const JournalWitness& witness, uint64_t lines, uint64_t day = kDay,
                      uint64_t changed = 0) const {
    const uint64_t known = witness.known_size();
    const ledger::Proof proof =
        known <= lines ? Tree(lines, changed).Consistency(known, lines) : ledger::Proof();
    return witness.Check(Head(lines, day, changed), proof);
  }

  static constexpr uint64_t kDay = 20'811;  // 2026-12-24
  const TestNetwork network_;
  const ledger::Node node_ = TestNetwork::NodeOf(0);
  ClientProfile profile_;
};

TEST_F(JournalMemoryTest, ANodeThatRemovesOrChangesLinesIsFoundOut) {
  ASSERT_TRUE(Answer(Witness(), 7).ok());
  ASSERT_TRUE(Answer(Witness(), 9).ok());
  for (const uint64_t lines : {8, 9}) {  // 9: this question was not written down
    const absl::Status refused = Answer(Witness(), lines);
    EXPECT_TRUE(absl::IsDataLoss(refused)) << refused;
    EXPECT_THAT(std::string(refused.message()), HasSubstr(profile_.journals_folder + "/AAA-REG-1"));
  }
  // However often the desk asks again, and however long the false journal becomes.
  for (const uint64_t lines : {10, 11, 12})
    EXPECT_TRUE(absl::IsDataLoss(Answer(Witness(), lines, kDay, /*changed=*/3)));
  EXPECT_TRUE(Answer(Witness(), 10).ok());
}

TEST_F(JournalMemoryTest, BothHeadsOfARefusalAreKept) {
  ASSERT_TRUE(Answer(Witness(), 7).ok());
  EXPECT_FALSE(Witness().HasRefused());
  for (const uint64_t lines : {2, 3}) ASSERT_FALSE(Answer(Witness(), lines).ok());
  EXPECT_TRUE(Witness().HasRefused());
  const std::string known = profile_.journals_folder + "/AAA-REG-1";
  EXPECT_EQ(files::ReadWholeFile(known, 4096).value(), Head(7));
  const std::string refused =
      std::filesystem::directory_iterator(profile_.journals_folder + "/refused")->path();
  EXPECT_EQ(files::ReadWholeFile(refused, 4096).value(), Head(2));

  std::filesystem::remove(known);
  ASSERT_TRUE(Answer(Witness(), 7, kDay, /*changed=*/2).ok());
  EXPECT_FALSE(Witness().HasRefused()) << "the new journal only has the same size";
}

TEST_F(JournalMemoryTest, QuestionsAtTheSameTimeAccuseNobody) {
  ASSERT_TRUE(Answer(Witness(), 7).ok());
  const JournalWitness slow = Witness(), fast = Witness();
  ASSERT_TRUE(Answer(fast, 9).ok());
  EXPECT_TRUE(Answer(slow, 8).ok());
  EXPECT_TRUE(absl::IsDataLoss(Answer(Witness(), 9))) << "the first one was remembered";
}

// A node proves nothing about earlier days. Their heads do.
TEST_F(JournalMemoryTest, TheHeadOfAnEarlierDayStays) {
  ASSERT_TRUE(Answer(Witness(), 1).ok());
  ASSERT_TRUE(Answer(Witness(), 2).ok());
  ASSERT_TRUE(Witness().Check(Head(3, kDay + 1, /*changed=*/1), {}).ok());
  const std::string file = profile_.journals_folder + "/AAA-REG-1";
  EXPECT_EQ(files::ReadWholeFile(file + ".2026-12-24", 4096).value(), Head(2));
  EXPECT_EQ(files::ReadWholeFile(file + ".2026-12-25", 4096).value(), Head(3, kDay + 1, 1));
  EXPECT_TRUE(absl::IsDataLoss(Answer(Witness(), 4, kDay))) << "days only go on";
}

TEST_F(JournalMemoryTest, AHeadOfAnotherNodeDoesNotCount) {
  const ledger::Node other = TestNetwork::NodeOf(1);
  EXPECT_FALSE(JournalWitness(profile_, network_.genesis(), other).Check(Head(7), {}).ok());
}

}  // namespace
}  // namespace symbolon
