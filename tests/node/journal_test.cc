// The journal of look-ups on a disk: what was answered stays written, and budgets hold, whatever happens in between.

#include "node/journal/journal.h"

#include <gmock/gmock.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <thread>

#include "ledger/journal/journal_reader.h"
#include "node/journal/journal_keeper.h"
#include "tests/storage/support/disk_with_space.h"
#include "tests/storage/test_store.h"

namespace symbolon::node {
namespace {

using ledger::LookupOutcome;

constexpr char kJournalFolder[] = "/journal";
constexpr uint64_t kJournalDay = 20'811;  // 2026-12-24
constexpr uint64_t kJournalNoon = kJournalDay * ledger::kMsOfDay + ledger::kMsOfDay / 2;
constexpr char kJournalDayFile[] = "/journal/2026-12-24";

constexpr ssize_t kHeadBytes = 64;  // at most

// Unsigned: who signs is tested in tests/ledger/journal_test.cc.
absl::StatusOr<Bytes> WriteHead(const ledger::JournalHead& head) {
  return std::to_string(head.size) + " " + std::to_string(head.time_s) + " " + Bytes(View(head.root));
}
ledger::JournalHead ReadHead(const Bytes& head) {
  ledger::JournalHead out{.size = std::stoull(head), .time_s = std::stoull(head.substr(head.find(' ')))};
  head.copy(reinterpret_cast<char*>(out.root.data()), out.root.size(), head.size() - out.root.size());
  return out;
}

std::unique_ptr<Journal> OpenJournal(storage::Disk& disk, const std::string& folder = kJournalFolder) {
  auto journal = Journal::Open(&disk, folder, WriteHead);
  EXPECT_TRUE(journal.ok()) << journal.status();
  return *std::move(journal);
}

ledger::JournalLine AskedFor(uint16_t tags = 1, uint64_t time_ms = kJournalNoon,
                             const std::string& asker = "BGD-ORG") {
  ledger::JournalLine line;
  line.time_ms = time_ms;
  line.asker = asker;
  line.record_type = 1;
  line.profile = 2;
  line.epoch = 1;
  line.purpose = "registration";
  line.questions = tags;
  return line;
}

// Of the journal from this day on, held against heads that somebody has kept.
absl::Status CheckJournal(const Journal& journal, const std::vector<Bytes>& heads, uint32_t first_day = 0) {
  ledger::JournalReader reader;
  for (const Bytes& head : heads) reader.Expect(ReadHead(head));
  const api::JournalPages pages = journal.Pages(first_day, 0);
  while (true) {
    const auto page = pages();
    if (!page.ok()) return page.status();
    if (!*page) return reader.End();
    if (!(*page)->head.empty()) reader.Expect(ReadHead((*page)->head));
    if (absl::Status status = reader.Read((*page)->lines); !status.ok()) return status;
  }
}

// ---- budgets

TEST(JournalTest, ParallelQuestionsGetNoMoreThanTheBudget) {
  storage::SimulatedDisk disk;
  const auto journal = OpenJournal(disk);
  constexpr int kThreads = 8, kQuestions = 40;
  std::atomic<int> evaluated = 0, refused = 0;
  std::vector<std::thread> askers;
  for (int i = 0; i < kThreads; ++i) {
    askers.emplace_back([&] {
      for (int q = 0; q < kQuestions; ++q) {
        const auto noted = journal->Note(AskedFor(3), 100);
        ASSERT_TRUE(noted.ok()) << noted.status();
        ++(noted->outcome == LookupOutcome::kEvaluated ? evaluated : refused);
      }
    });
  }
  for (std::thread& asker : askers) asker.join();
  EXPECT_EQ(evaluated, 33) << "33 times 3 of 100";
  EXPECT_EQ(refused, kThreads * kQuestions - 33);
  EXPECT_TRUE(CheckJournal(*journal, {}).ok());
  EXPECT_EQ(journal->Note(AskedFor(1), 100)->left_today, 0u) << "a smaller question still fits";
}

TEST(JournalTest, ABudgetIsOfOneAgencyTypeProfilePurposeAndDay) {
  storage::SimulatedDisk disk;
  const auto journal = OpenJournal(disk);
  EXPECT_EQ(journal->Note(AskedFor(4), 5)->left_today, 1u);
  EXPECT_EQ(journal->Note(AskedFor(2), 5)->outcome, LookupOutcome::kBudgetUsedUp);
  ledger::JournalLine other = AskedFor(4);
  other.purpose = "border";
  EXPECT_EQ(journal->Note(other, 5)->left_today, 1u);
  other = AskedFor(4);
  other.profile = 1;
  EXPECT_EQ(journal->Note(other, 5)->left_today, 1u);
  EXPECT_EQ(journal->Note(AskedFor(4, kJournalNoon, "THA-DOPA"), 5)->left_today, 1u);
  other = AskedFor(1);
  other.epoch = 2;
  EXPECT_EQ(journal->Note(other, 5)->left_today, 0u) << "a second epoch is no second budget";

  EXPECT_EQ(journal->Note(AskedFor(4, kJournalNoon + ledger::kMsOfDay), 5)->left_today, 1u);
  EXPECT_EQ(journal->Note(AskedFor(4, kJournalNoon), 5)->outcome, LookupOutcome::kBudgetUsedUp)
      << "a clock that is put back brings no second budget";
  EXPECT_TRUE(CheckJournal(*journal, {}).ok());
}

TEST(JournalTest, ARestartBringsNoSecondBudget) {
  storage::SimulatedDisk disk;
  EXPECT_EQ(OpenJournal(disk)->Note(AskedFor(4), 5)->left_today, 1u);
  disk.KillProcess();
  const auto journal = OpenJournal(disk);
  EXPECT_EQ(journal->Note(AskedFor(2), 5)->outcome, LookupOutcome::kBudgetUsedUp);
  EXPECT_EQ(journal->Note(AskedFor(1), 5)->left_today, 0u);
}

// The parameter says whether the node restarts before each question.
class JournalAheadTest : public testing::TestWithParam<bool> {
 protected:
  // Returns whether a question on that day was evaluated, of three a day. Checks its head as a released post does.
  bool Ask(uint64_t day) {
    if (journal_ == nullptr || GetParam())
      journal_ = Journal::Open(&disk_, kJournalFolder, WriteHead, large_file_bytes_).value();
    const Journal::Noted noted =
        journal_->Note(AskedFor(1, kJournalNoon + day * ledger::kMsOfDay), 3, known_.size).value();
    const ledger::JournalHead head = ReadHead(noted.head);
    EXPECT_GE(head.time_s, known_.time_s);
    const bool is_later_day = head.time_s / 86400 > known_.time_s / 86400;
    EXPECT_TRUE(is_later_day ||
                ledger::VerifyConsistency(known_.size, head.size, known_.root, head.root, noted.proof).ok());
    known_ = head;
    return noted.outcome == LookupOutcome::kEvaluated;
  }
  int UseUp(uint64_t day) {
    int evaluated = 0;
    for (int i = 0; i < 4; ++i) evaluated += Ask(day) ? 1 : 0;
    return evaluated;
  }

  storage::SimulatedDisk disk_;
  uint64_t large_file_bytes_ = Journal::kLargeFileBytes;
  std::unique_ptr<Journal> journal_;
  ledger::JournalHead known_;
};
INSTANTIATE_TEST_SUITE_P(Restarts, JournalAheadTest, testing::Bool());

TEST_P(JournalAheadTest, EachTrueDayHasOneQuota) {
  EXPECT_TRUE(Ask(0));
  EXPECT_TRUE(Ask(365));
  EXPECT_EQ(UseUp(0), 2) << "the question before the jump counts";
  for (uint64_t day = 1; day < 4; ++day) EXPECT_EQ(UseUp(day), 3) << day;
  EXPECT_EQ(UseUp(0), 0);
  EXPECT_TRUE(Ask(730));
  EXPECT_EQ(UseUp(3), 0) << "a second jump brings no second quota";
  EXPECT_EQ(UseUp(365), 2);
  EXPECT_THAT(disk_.List(kJournalFolder).value(),
              testing::UnorderedElementsAre("2026-12-24", "2027-12-24", "2028-12-23"));
  EXPECT_OK(CheckJournal(*journal_, {}));
}

TEST_P(JournalAheadTest, ALargeFileEndsWithTheTrueDay) {
  large_file_bytes_ = 1000;  // five lines
  EXPECT_TRUE(Ask(365));
  for (uint64_t day = 0; day < 3; ++day) {
    EXPECT_EQ(UseUp(day), 3) << day;
    EXPECT_EQ(UseUp(day), 0) << day;
  }
  EXPECT_EQ(UseUp(1), 0);
  EXPECT_THAT(disk_.List(kJournalFolder).value(),
              testing::UnorderedElementsAre("2027-12-24", "2027-12-25", "2027-12-26"));
  EXPECT_OK(CheckJournal(*journal_, {}));
}

TEST(JournalTest, WhoIsRefusedAllDayDoesNotFillTheDisk) {
  storage::SimulatedDisk disk;
  const auto journal = OpenJournal(disk);
  for (int i = 0; i < 2 * Journal::kMaxRefusals; ++i) {
    EXPECT_EQ(journal->Note(AskedFor(), 0)->outcome, LookupOutcome::kBudgetUsedUp);
  }
  const size_t full = disk.Read(kJournalDayFile, size_t{1} << 30)->size();
  EXPECT_EQ(journal->Note(AskedFor(), 0)->outcome, LookupOutcome::kBudgetUsedUp);
  EXPECT_EQ(disk.Read(kJournalDayFile, size_t{1} << 30)->size(), full);
  EXPECT_EQ(journal->Note(AskedFor(), 1)->outcome, LookupOutcome::kEvaluated);
  EXPECT_GT(disk.Read(kJournalDayFile, size_t{1} << 30)->size(), full);
  EXPECT_NE(journal->Note(AskedFor(1, kJournalNoon - ledger::kMsOfDay), 0)->head, "")
      << "each day has its own limit";
}

// ---- the disk

// The first write waits until the test lets it go.
class SlowDisk final : public storage::DiskWithSpace {
 public:
  using DiskWithSpace::DiskWithSpace;
  absl::StatusOr<std::unique_ptr<storage::FixedFile>> OpenFixed(const std::string& path) override {
    return std::make_unique<File>(this, DiskWithSpace::OpenFixed(path).value());
  }
  void Release() {
    const std::lock_guard lock(mutex_);
    released_ = true;
    changed_.notify_all();
  }
  std::atomic<int> writes = 0;

 private:
  class File final : public storage::FixedFile {
   public:
    File(SlowDisk* disk, std::unique_ptr<storage::FixedFile> file) : disk_(disk), file_(std::move(file)) {}
    absl::Status Write(uint64_t offset, ByteView bytes) override {
      ++disk_->writes;
      std::unique_lock lock(disk_->mutex_);
      disk_->changed_.wait(lock, [this] { return disk_->released_; });
      return file_->Write(offset, bytes);
    }

   private:
    SlowDisk* const disk_;
    const std::unique_ptr<storage::FixedFile> file_;
  };
  std::mutex mutex_;
  std::condition_variable changed_;
  bool released_ = false;
};

TEST(JournalTest, QuestionsThatWaitForTheDiskShareTheNextWrite) {
  storage::SimulatedDisk real;
  SlowDisk disk(&real);
  const auto journal = OpenJournal(disk);
  constexpr int kAskers = 16;
  std::atomic<int> answered = 0, begun = 0;
  std::vector<std::thread> askers;
  for (int i = 0; i < kAskers; ++i) {
    askers.emplace_back([&] {
      ++begun;
      EXPECT_TRUE(journal->Note(AskedFor(), 100).ok());
      ++answered;
    });
  }
  while (disk.writes == 0 || begun < kAskers) std::this_thread::yield();
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  EXPECT_EQ(answered, 0) << "nobody is answered before the disk has it";
  disk.Release();
  for (std::thread& asker : askers) asker.join();
  EXPECT_LT(disk.writes, kAskers);
  EXPECT_TRUE(CheckJournal(*journal, {}).ok());
}

// What is left of the last write after a power cut, byte for byte.
TEST(JournalTest, ALineThatWasCutOffGoesAndTheOthersStay) {
  storage::SimulatedDisk disk;
  Bytes kept;
  size_t before = 0;
  {
    const auto journal = OpenJournal(disk);
    kept = journal->Note(AskedFor(), 10)->head;
    before = disk.Read(kJournalDayFile, 1 << 20)->size();
    ASSERT_TRUE(journal->Note(AskedFor(), 10).ok());
  }
  const Bytes whole = disk.Read(kJournalDayFile, 1 << 20).value();
  for (size_t size = before; size < whole.size(); ++size) {
    for (const Bytes& rest : {Bytes(), Bytes(3, '\0')}) {
      ASSERT_OK(disk.Replace(kJournalDayFile, whole.substr(0, size) + rest, 0600));
      const auto journal = OpenJournal(disk);
      EXPECT_EQ(journal->Note(AskedFor(), 10)->left_today, 8u) << size;
      EXPECT_TRUE(CheckJournal(*journal, {kept}).ok()) << size;
    }
  }
}

TEST(JournalTest, WhatWasAnsweredSurvivesEveryLossOfPower) {
  for (uint64_t seed = 0; seed < 300; ++seed) {
    storage::SimulatedDisk disk;
    std::vector<Bytes> heads;
    for (int life = 0; life < 4; ++life) {
      const auto journal = OpenJournal(disk);
      disk.FailFrom(1 + (seed + life) % 7, storage::Fault::kPowerCut);
      for (uint64_t i = 0; i < 8; ++i) {
        const auto noted = journal->Note(AskedFor(1, kJournalNoon + i * ledger::kMsOfDay / 3), 1000);
        if (noted.ok()) heads.push_back(noted->head);
      }
      disk.LosePower(seed);
      disk.Heal();
    }
    const absl::Status status = CheckJournal(*OpenJournal(disk), heads);
    EXPECT_TRUE(status.ok()) << "seed " << seed << ": " << status;
  }
}

// A desk sends the size of the last head that it has kept.
TEST(JournalTest, EachAnswerProvesThatTheLinesOfTheDayHaveStayed) {
  storage::SimulatedDisk disk;
  auto journal = OpenJournal(disk);
  ledger::JournalHead before;
  for (uint64_t i = 0; i < 60; ++i) {
    if (i % 7 == 0) journal = nullptr, journal = OpenJournal(disk);
    const auto noted =
        journal->Note(AskedFor(1, kJournalNoon + i * ledger::kMsOfDay / 12), 1000, before.size);
    const ledger::JournalHead now = ReadHead(noted->head);
    if (i > 0) {
      EXPECT_TRUE(ledger::VerifyConsistency(before.size, now.size, before.root, now.root, noted->proof).ok())
          << i;
    }
    before = now;
  }
  EXPECT_TRUE(journal->Note(AskedFor(1, kJournalNoon + 6 * ledger::kMsOfDay), 1000, 3)->proof.empty())
      << "of an earlier day";
}

// The questions begin two days, and then go back to the first.
TEST(JournalKeeperTest, TheJournalHealsAfterEachFailedOperation) {
  bool has_failed = true;
  for (uint64_t first = 1; has_failed; ++first) {
    storage::SimulatedDisk disk;
    JournalKeeper keeper(&disk, kJournalFolder, WriteHead);
    std::vector<Bytes> heads;
    has_failed = false;
    disk.FailFrom(first, storage::Fault::kError);
    for (const uint64_t day : {0, 0, 1, 0}) {
      const auto noted = keeper.Note(AskedFor(1, kJournalNoon + day * ledger::kMsOfDay), 10);
      EXPECT_EQ(keeper.failure(), noted.status()) << first;
      if (noted.ok()) heads.push_back(noted->head);
      has_failed = has_failed || !noted.ok();
    }
    EXPECT_EQ(keeper.Open().ok(), !has_failed) << first;
    disk.Heal();
    const auto noted = keeper.Note(AskedFor(), 10);
    ASSERT_TRUE(noted.ok()) << first << ": " << noted.status();
    EXPECT_OK(keeper.failure());
    heads.push_back(noted->head);
    disk.LosePower(first);
    EXPECT_OK(CheckJournal(*OpenJournal(disk), heads));
    EXPECT_TRUE(has_failed || first > 6) << "the sweep is too short";
  }
}

TEST(JournalKeeperTest, AJournalThatIsAheadHasNotHealedWhileTodaysFileIsUnreadable) {
  struct DiskWithBadFile : storage::SimulatedDisk {
    absl::StatusOr<Bytes> Read(const std::string& path, size_t limit) const override {
      return path == bad_file ? absl::InternalError("EIO") : SimulatedDisk::Read(path, limit);
    }
    std::string bad_file;
  } disk;
  JournalKeeper keeper(&disk, kJournalFolder, WriteHead);
  ASSERT_TRUE(keeper.Note(AskedFor(), 10).ok());
  ASSERT_TRUE(keeper.Note(AskedFor(1, kJournalNoon + ledger::kMsOfDay), 10).ok());
  disk.bad_file = kJournalDayFile;
  EXPECT_FALSE(keeper.Note(AskedFor(), 10).ok());
  EXPECT_FALSE(keeper.Open().ok());
  disk.bad_file.clear();
  EXPECT_OK(keeper.Open());
}

TEST(JournalKeeperTest, AJournalThatHasLostALineStaysStopped) {
  storage::SimulatedDisk disk;
  JournalKeeper keeper(&disk, kJournalFolder, WriteHead);
  ASSERT_TRUE(keeper.Note(AskedFor(), 10).ok());
  const Bytes one_line = disk.Read(kJournalDayFile, 1 << 20).value();
  ASSERT_TRUE(keeper.Note(AskedFor(), 10).ok());
  const Bytes two_lines = disk.Read(kJournalDayFile, 1 << 20).value();
  disk.FailFrom(1, storage::Fault::kError);
  EXPECT_FALSE(keeper.Note(AskedFor(), 10).ok());
  disk.Heal();
  for (const Bytes& lines : {one_line, two_lines}) {
    ASSERT_OK(disk.Replace(kJournalDayFile, lines, 0600));
    EXPECT_EQ(keeper.Note(AskedFor(), 10).status(),
              absl::DataLossError("/journal has 1 lines, but 2 were acknowledged"));
  }
}

TEST(JournalTest, AChangedLineIsNamedAtTheStart) {
  storage::SimulatedDisk disk;
  {
    const auto journal = OpenJournal(disk);
    for (int i = 0; i < 5; ++i) ASSERT_TRUE(journal->Note(AskedFor(), 10).ok());
  }
  Bytes lines = disk.Read(kJournalDayFile, 1 << 20).value();
  const size_t first = lines.find('\n') + 1, second = lines.find('\n', first) + 1;
  ASSERT_OK(disk.Replace(kJournalDayFile, lines.erase(first, second - first), 0600));
  const absl::Status status = Journal::Open(&disk, kJournalFolder, WriteHead).status();
  EXPECT_TRUE(absl::IsDataLoss(status));
  EXPECT_EQ(std::string(status.message()), "/journal/2026-12-24: line 1 of the journal is missing");
}

TEST(JournalTest, AnAuditorGetsTheDaysThatWereAskedFor) {
  storage::SimulatedDisk disk;
  const auto journal = OpenJournal(disk);
  for (uint64_t day = 0; day < 5; ++day) {
    ASSERT_TRUE(journal->Note(AskedFor(1, kJournalNoon + day * ledger::kMsOfDay), 10).ok());
  }
  const api::JournalPages pages = journal->Pages(kJournalDay + 1, kJournalDay + 3);
  ASSERT_TRUE(journal->Note(AskedFor(1, kJournalNoon + 4 * ledger::kMsOfDay), 10).ok());
  std::vector<uint32_t> days;
  for (auto page = pages().value(); page; page = pages().value()) {
    EXPECT_EQ(page->head.empty(), !days.empty());
    days.push_back(page->day);
  }
  EXPECT_THAT(days, testing::ElementsAre(kJournalDay + 1, kJournalDay + 2, kJournalDay + 3));
}

// A quiet month must not look as if somebody had removed the journal.
TEST(JournalTest, AnAuditorOfDaysWithoutQuestionsFindsNothingWrong) {
  storage::SimulatedDisk disk;
  const auto journal = OpenJournal(disk);
  for (uint64_t day = 0; day < 3; ++day) {
    ASSERT_TRUE(journal->Note(AskedFor(1, kJournalNoon + day * ledger::kMsOfDay), 10).ok());
  }
  EXPECT_OK(CheckJournal(*journal, {}, kJournalDay + 30));
}

// Asks until somebody kills it, and says through a pipe what was answered.
[[noreturn]] void AskForever(const std::string& folder, int answers) {
  const auto journal = OpenJournal(*storage::OperatingSystemDisk(), folder);
  std::vector<std::thread> askers;
  for (int i = 0; i < 4; ++i) {
    askers.emplace_back([&] {
      while (true) {
        Bytes head = journal->Note(AskedFor(), UINT32_MAX)->head;
        head.insert(0, kHeadBytes - head.size(), '0');
        if (write(answers, head.data(), kHeadBytes) != kHeadBytes) _exit(1);
      }
    });
  }
  while (true) pause();
}

TEST(JournalTest, WhatWasAnsweredSurvivesAKilledProcess) {
  const storage::TemporaryFolder folder;
  std::vector<Bytes> heads;
  for (int life = 0; life < 5; ++life) {
    int answers[2];
    ASSERT_EQ(pipe(answers), 0);
    const pid_t child = fork();
    ASSERT_GE(child, 0);
    if (child == 0) {
      close(answers[0]);
      AskForever(folder.path(), answers[1]);
    }
    close(answers[1]);
    Bytes head(kHeadBytes, '\0');
    int answered = 0;
    while (read(answers[0], head.data(), kHeadBytes) == kHeadBytes) {
      heads.push_back(head);
      if (++answered == 100) kill(child, SIGKILL);
    }
    close(answers[0]);
    waitpid(child, nullptr, 0);
    EXPECT_GE(answered, 100);
    EXPECT_OK(CheckJournal(*OpenJournal(*storage::OperatingSystemDisk(), folder.path()), heads));
  }
}

}  // namespace
}  // namespace symbolon::node
