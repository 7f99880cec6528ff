// A post without a network: syncing, importing, and what it then says about papers.

#include <gmock/gmock.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "base/error_reason.h"
#include "base/text_encoding.h"
#include "client/file_stamp.h"
#include "client/offline/segment_folder.h"
#include "client/offline/snapshot_file.h"
#include "client/offline/sync_lists.h"
#include "client/verify/paper_checker.h"
#include "files/atomic_file.h"
#include "tests/client/status_world.h"

namespace symbolon::offline {
namespace {

using ledger::Status;
using ledger::Verdict;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr uint64_t kOneHourMs = uint64_t{3600} * 1000;
constexpr uint64_t kThreeYearsMs = kOneHourMs * 24 * 365 * 3;

class OfflinePost : public ::testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove_all(folder_); }

  void Sync(const Post& post) { ASSERT_EQ(SyncFrom(world_.Source(), post, {}).status(), absl::OkStatus()); }
  Post Stick(const std::string& name) {
    Post stick = world_.NewPost(folder_ / name);
    Sync(stick);
    return stick;
  }
  absl::Status ImportFrom(const Post& stick) {
    return Import(stick.bundle, SnapshotBeside(stick.bundle), post_).status();
  }
  PaperReason Reason(const std::string& paper, const CheckOptions& options = {}) {
    PaperChecker checker({.bundle = post_.bundle}, [this](const std::string& text) { notes_ += text; });
    const auto checked = checker.Check(paper, options);
    EXPECT_EQ(checked.status(), absl::OkStatus());
    return checked.ok() ? checked->result->reason : Verdict::kMalformedHeader;
  }
  std::string OldPaper(uint64_t number) { return world_.Paper(number, NowMs() - kThreeYearsMs); }
  static Bytes Contents(const std::string& file) { return files::ReadWholeFile(file, 1 << 24).value_or(""); }

  const Path folder_ = ::testing::TempDir() + "post_" + std::to_string(getpid());
  StatusWorld world_{1000};
  const Post post_ = world_.NewPost(folder_ / "post");
  std::string notes_;
};

TEST_F(OfflinePost, AnOldPaperHasTheStatusOfTheSnapshot) {
  world_.Set(1, Status::kRevoked);
  world_.Set(2, Status::kSuspended);
  world_.Publish(10, Status::kVoid);
  EXPECT_EQ(Reason(OldPaper(0)), PaperReason::kTooOld);
  Sync(post_);
  EXPECT_EQ(Reason(OldPaper(0)), PaperReason::kAccepted);
  EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
  EXPECT_EQ(Reason(OldPaper(2)), PaperReason::kSuspended);
  EXPECT_EQ(Reason(OldPaper(1005)), Verdict::kAttestationVoid);
  EXPECT_EQ(Reason(OldPaper(2000)), PaperReason::kStatusUnknown) << "a slow voter may have dated it";
  EXPECT_EQ(Reason(world_.Paper(0, NowMs() - kOneHourMs, Status::kSuspended)), PaperReason::kAccepted)
      << "it was reinstated";
}

TEST_F(OfflinePost, ANewerPaperSpeaksForItselfButARevocationWins) {
  world_.now_ms -= 48 * kOneHourMs;
  world_.Set(1, Status::kRevoked);
  world_.Set(2, Status::kSuspended);
  Sync(post_);
  EXPECT_EQ(Reason(world_.Paper(2000, NowMs())), PaperReason::kAccepted);
  EXPECT_EQ(Reason(world_.Paper(2, NowMs())), PaperReason::kAccepted);
  EXPECT_EQ(Reason(world_.Paper(1, NowMs())), PaperReason::kRevoked);
  EXPECT_EQ(Reason(world_.Paper(0, NowMs() - kThreeYearsMs, Status::kRevoked)), PaperReason::kRevoked);
}

TEST_F(OfflinePost, ThePolicySaysHowOldASnapshotMayBe) {
  world_.now_ms -= 48 * kOneHourMs;
  world_.Set(1, Status::kRevoked);
  Sync(post_);
  EXPECT_EQ(Reason(OldPaper(0)), PaperReason::kTooOld);
  EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
  EXPECT_EQ(Reason(OldPaper(0), {.limits = {.max_status_age_ms = 72 * kOneHourMs}}), PaperReason::kAccepted);
}

TEST_F(OfflinePost, FormerVotersCountUntilTheyAreDistrusted) {
  const std::string good = OldPaper(0), revoked = OldPaper(1);
  ASSERT_EQ(world_.members.AppendDecision(ledger::RemoveNode{1}).verdict, Verdict::kAccepted);
  world_.members.CarryOut();
  world_.Set(1, Status::kRevoked);
  Sync(post_);
  EXPECT_EQ(Reason(good), PaperReason::kAccepted);
  const CheckOptions wary{.distrusted = {"AAA-REG-1"}};
  EXPECT_EQ(Reason(good, wary), Verdict::kSignerDistrusted);
  EXPECT_EQ(Reason(revoked, wary), PaperReason::kRevoked);
  EXPECT_EQ(Reason(OldPaper(0), wary), PaperReason::kAccepted) << "signed by today's voters";
  PaperChecker checker({.bundle = post_.bundle}, NoNote);
  EXPECT_TRUE(absl::IsNotFound(checker.Check(good, {.distrusted = {"AAA-REG-9"}}).status()));
}

TEST_F(OfflinePost, ABadSnapshotIsRefusedAndTheLastGoodOneStays) {
  const Post older = Stick("older");
  world_.Set(1, Status::kRevoked);
  Sync(post_);
  world_.Set(2, Status::kRevoked);
  const Post newer = Stick("newer");
  StatusWorld other(1000, 4);
  const Post foreign = other.NewPost(folder_ / "foreign");
  ASSERT_TRUE(SyncFrom(other.Source(), foreign, {}).ok());
  EXPECT_EQ(ReasonOf(ImportFrom(older)), "older_state");
  EXPECT_EQ(ReasonOf(ImportFrom(foreign)), "other_network");

  const std::string file = SnapshotBeside(newer.bundle);
  const Bytes good = Contents(file);
  Bytes altered = good;
  altered[altered.size() - 9] ^= 0x40;  // in the runs of the revoked
  for (const Bytes& bad :
       {altered, good.substr(0, good.size() - 1), Bytes(), Contents(SnapshotBeside(older.bundle)),
        Contents(SnapshotBeside(foreign.bundle))}) {
    ASSERT_TRUE(files::WriteFileAtomically(file, bad).ok());
    EXPECT_FALSE(ImportFrom(newer).ok());
    // Also when somebody copies it over the post's file.
    ASSERT_TRUE(files::WriteFileAtomically(SnapshotBeside(post_.bundle), bad).ok());
    notes_.clear();
    EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
    EXPECT_EQ(Reason(OldPaper(2)), PaperReason::kAccepted);
    EXPECT_THAT(notes_, HasSubstr("using the last good one"));
  }
  ASSERT_TRUE(files::WriteFileAtomically(file, good).ok());
  EXPECT_EQ(ImportFrom(newer), absl::OkStatus());
  EXPECT_EQ(Reason(OldPaper(2)), PaperReason::kRevoked);
}

TEST_F(OfflinePost, ARunningCheckerTakesInANewSnapshotAlsoBesideADamagedBundle) {
  Sync(post_);
  PaperChecker checker({.bundle = post_.bundle}, NoNote);
  EXPECT_EQ(checker.Check(OldPaper(1), {})->result->reason, PaperReason::kAccepted);
  world_.Set(1, Status::kRevoked);
  Sync(post_);
  ASSERT_TRUE(files::WriteFileAtomically(post_.bundle, "{").ok());
  ASSERT_EQ(checker.Refresh(), absl::OkStatus());
  EXPECT_EQ(checker.Check(OldPaper(1), {})->result->reason, PaperReason::kRevoked);
}

TEST_F(OfflinePost, RemovedVotersCannotBringASnapshotOfTheirOwn) {
  StatusWorld thieves(1000);
  ASSERT_EQ(world_.members.AppendDecision(ledger::RemoveNode{1}).verdict, Verdict::kAccepted);
  world_.members.CarryOut();
  world_.Set(1, Status::kRevoked);
  Sync(post_);
  thieves.size = 5000;
  const Post stick = thieves.NewPost(folder_ / "stick");
  ASSERT_TRUE(SyncFrom(thieves.Source(), stick, {}).ok());
  EXPECT_FALSE(ImportFrom(stick).ok());
  EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
}

TEST_F(OfflinePost, ASyncResumesWhileTheLedgerGoesOn) {
  world_.Publish(2 * ledger::kNumbersPerSegment);
  world_.Set(3, Status::kSuspended);
  std::vector<uint64_t> segments;
  bool is_broken = true;
  SnapshotSource source = world_.Source();
  source.read = [&, read = source.read](api::SnapshotPart part) -> absl::StatusOr<Bytes> {
    if (part.kind != api::SnapshotPart::Kind::kSegment) return read(part);
    if (is_broken && part.number == 2) return absl::UnavailableError("the link broke");
    segments.push_back(part.number);
    return read(part);
  };
  EXPECT_TRUE(absl::IsUnavailable(SyncFrom(source, post_, {}).status()));
  world_.Set(3, Status::kValid);
  world_.Set(4, Status::kRevoked);
  is_broken = false;
  ASSERT_EQ(SyncFrom(source, post_, {}).status(), absl::OkStatus());
  EXPECT_EQ(Reason(OldPaper(3)), PaperReason::kAccepted);
  EXPECT_EQ(Reason(OldPaper(4)), PaperReason::kRevoked);

  world_.Publish(ledger::kNumbersPerSegment);
  world_.Set(3 * ledger::kNumbersPerSegment, Status::kRevoked);
  ASSERT_EQ(SyncFrom(source, post_, {}).status(), absl::OkStatus());
  EXPECT_EQ(Reason(OldPaper(3 * ledger::kNumbersPerSegment)), PaperReason::kRevoked);
  EXPECT_THAT(segments, ElementsAre(0, 1, 2)) << "each once, and then only updates";
}

TEST_F(OfflinePost, ARunningProgramGoesOnFromWhatItHasCheckedAndMendsTheFiles) {
  world_.Set(1, Status::kRevoked);
  world_.Set(2, Status::kRevoked);
  CheckedSnapshot checked;
  SnapshotSource source = world_.Source();
  ASSERT_EQ(SyncFrom(source, post_, {}, &checked).status(), absl::OkStatus());
  Bytes altered = Contents(SnapshotBeside(post_.bundle));
  altered[altered.size() - 9] ^= 0x40;
  for (const char* const name : {"status.snapshot", ".status.snapshot.newest"})
    ASSERT_TRUE(files::WriteFileAtomically(folder_ / "post" / name, altered).ok());
  source.read = [read = source.read](api::SnapshotPart part) {
    EXPECT_EQ(part.kind, api::SnapshotPart::Kind::kUpdate);
    return read(part);
  };
  ASSERT_EQ(SyncFrom(source, post_, {}, &checked).status(), absl::OkStatus());
  EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);

  world_.Set(3, Status::kRevoked);
  Sync(post_);  // by another program
  ASSERT_EQ(SyncFrom(source, post_, {}, &checked).status(), absl::OkStatus());
  EXPECT_EQ(Reason(OldPaper(3)), PaperReason::kRevoked);
}

TEST_F(OfflinePost, AnIdleSyncStoresOnlySignaturesWhichDateNoOtherSnapshot) {
  const std::string file = SnapshotBeside(post_.bundle);
  const auto date = [&] {
    return ReadNewestSnapshot(file, ReadNewestTrustFile(post_.bundle).value(), NoNote).value().head.time_ms;
  };
  CheckedSnapshot checked;
  const auto sync_after = [&](uint64_t pause_ms) {
    world_.now_ms += pause_ms;
    EXPECT_EQ(SyncFrom(world_.Source(), post_, {}, &checked).value().time_ms, world_.now_ms);
    EXPECT_EQ(date(), world_.now_ms);
    return Contents(file);
  };
  world_.now_ms -= 2 * kOneHourMs;
  const Bytes first = sync_after(0);
  EXPECT_EQ(sync_after(60'000), first);
  EXPECT_NE(sync_after(kOneHourMs), first);

  const uint64_t before_revocation_ms = world_.now_ms;
  world_.Set(1, Status::kRevoked);
  world_.now_ms += 60'000;
  ASSERT_TRUE(KeepRenewedHead(file, world_.Head(), world_.members.network().id()).ok());
  EXPECT_EQ(date(), before_revocation_ms);
  sync_after(0);
  EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
}

TEST_F(OfflinePost, PapersVerifyAgainWithoutANewEntryOnceTheVotersFastClocksAreCorrected) {
  CheckedSnapshot checked;
  const std::vector<std::function<void()>> ways = {
      [&] { Sync(post_); },
      [&] { EXPECT_EQ(SyncFrom(world_.Source(), post_, {}, &checked).status(), absl::OkStatus()); },
      [&] { EXPECT_EQ(ImportFrom(Stick("stick")), absl::OkStatus()); }};
  for (const auto& learn_fast_time : ways) {
    for (const auto& learn_right_time : ways) {
      learn_fast_time();
      world_.now_ms = NowMs() + kOneHourMs / 2;
      learn_fast_time();
      EXPECT_EQ(Reason(OldPaper(0)), Verdict::kHeadFromFuture);
      world_.now_ms = NowMs();
      learn_right_time();
      EXPECT_EQ(Reason(OldPaper(0)), PaperReason::kAccepted);
    }
  }
  EXPECT_EQ(notes_, "");
}

TEST_F(OfflinePost, ASourceThatHidesARevocationIsRefused) {
  Sync(post_);
  const Bytes before = Contents(SnapshotBeside(post_.bundle));
  world_.Set(1, Status::kRevoked);
  SnapshotSource liar = world_.Source();
  liar.read = [&](api::SnapshotPart) {
    return ledger::EncodeUpdate(world_.members.network().id(), {world_.Head(), 0, {}});
  };
  EXPECT_TRUE(absl::IsInvalidArgument(SyncFrom(liar, post_, {}).status()));
  EXPECT_EQ(Contents(SnapshotBeside(post_.bundle)), before);
}

TEST_F(OfflinePost, AfterTooManyChangesItGetsTheSegmentsAgain) {
  Sync(post_);
  world_.Set(1, Status::kRevoked);
  SnapshotSource source = world_.Source();
  source.read = [&, read = source.read](api::SnapshotPart part) -> absl::StatusOr<Bytes> {
    if (part.kind == api::SnapshotPart::Kind::kUpdate && part.number < world_.size)
      return absl::OutOfRangeError("");
    return read(part);
  };
  ASSERT_EQ(SyncFrom(source, post_, {}).status(), absl::OkStatus());
  EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
}

// The post keeps three segments. The first number of the middle one is revoked.
class PostWithSegments : public OfflinePost {
 protected:
  static constexpr uint64_t kMiddle = ledger::kNumbersPerSegment;

  void SetUp() override {
    world_.Publish(2 * ledger::kNumbersPerSegment);
    world_.Set(kMiddle, Status::kRevoked);
    Sync(With(post_, SnapshotLayout::kSegments));
  }

  static Post With(Post post, SnapshotLayout layout) {
    post.layout = layout;
    return post;
  }
  static ledger::StatusSnapshot SnapshotOf(const Post& post) {
    const ledger::Trust trust = ReadNewestTrustFile(post.bundle).value();
    return ReadNewestSnapshot(SnapshotBeside(post.bundle), trust, NoNote).value().statuses;
  }
  static std::string SegmentFile(const Post& post, uint64_t number) {
    return SegmentFolder(SnapshotBeside(post.bundle)).path() + "/" + ToHex(SnapshotOf(post).RootOf(number));
  }
  // Returns what the middle segment may be replaced by: altered, truncated, empty, swapped, stale, and missing.
  static std::vector<std::optional<Bytes>> WrongSegments(const Post& post) {
    const Bytes good = Contents(SegmentFile(post, 1));
    Bytes altered = good;
    altered[altered.size() - 9] ^= 0x40;
    return {altered,
            good.substr(0, good.size() - 1),
            Bytes(),
            Contents(SegmentFile(post, 0)),
            ledger::CompressSegment(""),
            std::nullopt};
  }
  static void Put(const std::string& file, const std::optional<Bytes>& contents) {
    ASSERT_TRUE(contents ? files::WriteFileAtomically(file, *contents).ok() : std::filesystem::remove(file));
  }
  // Syncs the post, and returns the numbers of the segments that it has downloaded.
  std::vector<uint64_t> SegmentsOfSync(CheckedSnapshot* checked = nullptr) {
    std::vector<uint64_t> numbers;
    SnapshotSource source = world_.Source();
    source.read = [&, read = source.read](api::SnapshotPart part) {
      if (part.kind == api::SnapshotPart::Kind::kSegment) numbers.push_back(part.number);
      return read(part);
    };
    EXPECT_EQ(SyncFrom(source, post_, {}, checked).status(), absl::OkStatus());
    return numbers;
  }

  const std::string file_ = SnapshotBeside(post_.bundle);
};

TEST_F(PostWithSegments, ItStaysSwitchedAndWritesOnlyWhatHasChanged) {
  const std::string untouched = SegmentFile(post_, 1), stamp = StampOfFile(untouched);
  world_.Set(1, Status::kRevoked);
  world_.Publish(ledger::kNumbersPerSegment);
  EXPECT_THAT(SegmentsOfSync(), ElementsAre());
  EXPECT_TRUE(SnapshotOf(post_).is_index());
  EXPECT_EQ(StampOfFile(untouched), stamp);
  EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
  EXPECT_EQ(Reason(OldPaper(kMiddle)), PaperReason::kRevoked);
  EXPECT_EQ(Reason(OldPaper(3 * kMiddle)), PaperReason::kAccepted);

  const Digest network = world_.members.network().id();
  EXPECT_FALSE(ledger::StatusSnapshot::Decode(Contents(file_), network).value().StatusOf(1).ok())
      << "a released reader must fail at the paper, and not go on without a snapshot";

  for (const std::string& bundle : {post_.bundle, post_.bundle + ".newest"})
    EXPECT_THAT(Contents(bundle), HasSubstr("needs_segments"))
        << "a released reader must refuse a copy of the folder";

  PaperChecker running({.bundle = post_.bundle}, NoNote);
  ASSERT_EQ(running.Refresh(), absl::OkStatus());
  Sync(With(post_, SnapshotLayout::kWhole));
  for (const std::string& bundle : {post_.bundle, post_.bundle + ".newest"})
    EXPECT_EQ(Contents(bundle), Contents(Stick("plain").bundle));
  EXPECT_EQ(Contents(file_), Contents(SnapshotBeside(Stick("plain").bundle)));
  EXPECT_FALSE(SegmentFolder(file_).Exists());
  EXPECT_EQ(running.Check(OldPaper(1), {}).value().result->reason, PaperReason::kRevoked);
}

TEST_F(PostWithSegments, AWrongSegmentGivesNoVerdictAndTheNextSyncMendsIt) {
  world_.Set(5, Status::kRevoked);
  CheckedSnapshot checked;
  SegmentsOfSync(&checked);
  const std::string segment = SegmentFile(post_, 1);
  for (const std::optional<Bytes>& wrong : WrongSegments(post_)) {
    Put(segment, wrong);
    EXPECT_THAT(SegmentsOfSync(&checked), ElementsAre(1)) << "before any check has met the damage";
    Put(segment, wrong);
    PaperChecker checker({.bundle = post_.bundle}, NoNote);
    for (const uint64_t number : {kMiddle, kMiddle + 1}) {
      const absl::Status refused = checker.Check(world_.Paper(number, NowMs()), {}).status();
      EXPECT_TRUE(absl::IsInvalidArgument(refused));
      EXPECT_THAT(std::string(refused.message()), HasSubstr("segment 1 is"));
    }
    EXPECT_EQ(Reason(OldPaper(0)), PaperReason::kAccepted);
    EXPECT_THAT(SegmentsOfSync(), ElementsAre(1));
    EXPECT_EQ(Reason(OldPaper(kMiddle)), PaperReason::kRevoked);
  }
}

TEST_F(PostWithSegments, ItImportsEitherLayoutAndRefusesAWrongSegment) {
  const Post older = Stick("older");
  world_.Set(5, Status::kRevoked);
  world_.Set(kMiddle + 1, Status::kRevoked);
  const Post stick = With(world_.NewPost(folder_ / "stick"), SnapshotLayout::kSegments);
  Sync(stick);
  const Post fresh{folder_ / "fresh" / "trust.json"};
  const std::string segment = SegmentFile(stick, 1);
  const Bytes good = Contents(segment), before = Contents(file_);
  for (const std::optional<Bytes>& wrong : WrongSegments(stick)) {
    Put(segment, wrong);
    EXPECT_TRUE(absl::IsInvalidArgument(ImportFrom(stick)));
    EXPECT_EQ(Contents(file_), before);
    EXPECT_FALSE(Import(stick.bundle, SnapshotBeside(stick.bundle), fresh).ok());
    EXPECT_FALSE(files::FileExists(fresh.bundle));
  }
  Put(segment, good);
  ASSERT_EQ(ImportFrom(stick), absl::OkStatus());
  EXPECT_EQ(Reason(OldPaper(kMiddle + 1)), PaperReason::kRevoked);
  ASSERT_TRUE(Import(stick.bundle, SnapshotBeside(stick.bundle), fresh).ok());
  EXPECT_FALSE(SnapshotOf(fresh).is_index());
  EXPECT_EQ(ReasonOf(ImportFrom(older)), "older_state");

  world_.Set(6, Status::kRevoked);
  ASSERT_EQ(ImportFrom(Stick("whole")), absl::OkStatus());
  EXPECT_TRUE(SnapshotOf(post_).is_index());
  EXPECT_EQ(Reason(OldPaper(6)), PaperReason::kRevoked);
}

TEST_F(PostWithSegments, ARefusedImportSwitchesNoPost) {
  const Post plain = Stick("plain");
  Put(SegmentFile(post_, 1), "altered");
  EXPECT_FALSE(Import(post_.bundle, file_, With(plain, SnapshotLayout::kSegments)).ok());
  Sync(plain);
  EXPECT_FALSE(SnapshotOf(plain).is_index());
  EXPECT_FALSE(BundleNeedsSegments(plain.bundle));
}

TEST_F(PostWithSegments, RootLeavesTheSegmentsToTheOwnerOfThePost) {
  constexpr uid_t kService = 61001;
  const Post post = Stick("service");
  if (::chown((folder_ / "service").c_str(), kService, kService) != 0) GTEST_SKIP() << "this needs root";
  Sync(With(post, SnapshotLayout::kSegments));
  struct stat segments {};
  ASSERT_EQ(::stat(SegmentFolder(SnapshotBeside(post.bundle)).path().c_str(), &segments), 0);
  EXPECT_EQ(segments.st_uid, kService);
}

TEST_F(PostWithSegments, AFileThatIsCopiedOverTheIndexMisleadsNobody) {
  const Bytes old_index = Contents(file_), old_whole = Contents(SnapshotBeside(Stick("older").bundle));
  world_.Set(1, Status::kRevoked);
  Sync(post_);
  world_.Set(2, Status::kRevoked);
  const Post stick = With(world_.NewPost(folder_ / "stick"), SnapshotLayout::kSegments);
  Sync(stick);
  for (const Bytes& copied : {old_index, old_whole, Contents(SnapshotBeside(stick.bundle))}) {
    Put(file_, copied);
    notes_.clear();
    EXPECT_EQ(Reason(OldPaper(1)), PaperReason::kRevoked);
    EXPECT_THAT(notes_, HasSubstr("using the last good one"));
  }
  Put(file_, Contents(SnapshotBeside(Stick("newer").bundle)));
  EXPECT_EQ(Reason(OldPaper(2)), PaperReason::kRevoked);
  Sync(post_);
  EXPECT_TRUE(SnapshotOf(post_).is_index());
}

TEST_F(PostWithSegments, ASyncThatFailsAtAnyFileLeavesAGoodState) {
  for (uint64_t step = 0; step < 3; ++step) {
    world_.Set(step, Status::kRevoked);
    world_.Set(kMiddle + 1 + step, Status::kRevoked);
    const std::string root = ToHex(SnapshotOf(Stick("ahead")).RootOf(1));
    const std::vector<std::string> written{SegmentFolder(file_).path() + "/" + root, file_,
                                           folder_ / "post" / ".status.snapshot.newest"};
    // A folder that is not empty takes the place of the temporary file, so that this cannot be written.
    const Path obstacle = written[step] + ".tmp." + std::to_string(getpid());
    std::filesystem::create_directories(obstacle / "inside");
    EXPECT_FALSE(SyncFrom(world_.Source(), post_, {}).ok());
    EXPECT_EQ(SnapshotOf(post_).CheckSegments(), absl::OkStatus());
    EXPECT_EQ(Reason(OldPaper(step)), step < 2 ? PaperReason::kAccepted : PaperReason::kRevoked);
    std::filesystem::remove_all(obstacle);
    Sync(post_);
    EXPECT_EQ(Reason(OldPaper(step)), PaperReason::kRevoked);
  }
}

TEST_F(PostWithSegments, AReplacedSegmentStaysForAWhileHoweverOldItIs) {
  const std::string replaced = SegmentFile(post_, 1), used = SegmentFile(post_, 0);
  const auto age = [&] {
    const auto long_ago = std::filesystem::file_time_type::clock::now() - 2 * kReplacedSegmentStays;
    for (const std::string& file : {replaced, used}) std::filesystem::last_write_time(file, long_ago);
  };
  age();
  world_.Set(kMiddle + 1, Status::kRevoked);
  Sync(post_);
  Sync(post_);
  ASSERT_TRUE(files::FileExists(replaced));
  age();
  Sync(post_);
  EXPECT_FALSE(files::FileExists(replaced));
  EXPECT_TRUE(files::FileExists(used));
}

TEST(PeriodicSync, RenewsStatusListsAlsoAfterTheClockWasPutBack) {
  const absl::Time now = absl::FromUnixSeconds(1'800'000'000);
  EXPECT_TRUE(AreListsDue(absl::InfinitePast(), now));
  EXPECT_FALSE(AreListsDue(now - absl::Minutes(14), now));
  EXPECT_TRUE(AreListsDue(now - absl::Minutes(15), now));
  EXPECT_TRUE(AreListsDue(now + absl::Hours(24), now));
}

}  // namespace
}  // namespace symbolon::offline
