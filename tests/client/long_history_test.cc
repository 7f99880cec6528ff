// Trust bundles with many decisions.

#include <gmock/gmock.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "api/authorities.h"
#include "base/text_encoding.h"
#include "client/checkup/checkup.h"
#include "client/trust/verified_members.h"
#include "files/atomic_file.h"
#include "tests/client/decided_quotas.h"

namespace symbolon {
namespace {

class LongHistory : public ::testing::Test {
 protected:
  void SetUp() override {
    setenv("STATE_DIRECTORY", (folder_ / "cache").c_str(), /*replace=*/1);
    ForgetMembersInProcess();
    post_ = world_.NewPost(folder_ / "post");
    Decide(18);
  }
  void TearDown() override {
    unsetenv("STATE_DIRECTORY");
    ForgetMembersInProcess();
    std::filesystem::remove_all(folder_);
  }

  // Each decision adds about 28 kB to the post's bundle.
  void Decide(size_t decisions) {
    std::vector<std::string> purposes;
    for (char letter = 'a'; letter < 'l'; ++letter) purposes.emplace_back(32, letter);
    ASSERT_EQ(DecideQuotas(world_, decisions, purposes), absl::OkStatus());
    ASSERT_EQ(SyncFrom(world_.Source(), post_, {}).status(), absl::OkStatus());
  }
  std::vector<Bytes> Headers() const {
    std::vector<Bytes> headers;
    for (const auto& entry : world_.members.entries()) headers.push_back(entry.header);
    return headers;
  }
  static Bytes Contents(const Path& file) { return files::ReadWholeFile(file, 1 << 30).value_or(""); }
  static void Put(const Path& file, ByteView contents) {
    ASSERT_TRUE(files::WriteFileAtomically(file, contents, 0600).ok());
  }
  absl::StatusOr<ledger::Trust> ReadInNewProcess() const {
    ForgetMembersInProcess();
    return ReadTrustFile(post_.bundle);
  }

  Path CacheFile() const {
    return std::filesystem::directory_iterator(folder_ / "cache/verified-members")->path();
  }
  // Gives the network another name in the cache, by which UsesCache tells where a trust has come from.
  void MarkCache() const {
    Bytes saved = Contents(CacheFile()).substr(sizeof(Digest));
    saved.replace(saved.find("example/test"), 12, "example/mark");
    Put(CacheFile(), Bytes(View(Sha256({CacheFile().filename().string(), saved}))) + saved);
  }
  bool UsesCache() const { return ReadInNewProcess().value().genesis().origin.ends_with("/mark"); }

  const Path folder_ = ::testing::TempDir() + "long_history_" + std::to_string(getpid());
  offline::StatusWorld world_{100};
  offline::Post post_;
};

TEST_F(LongHistory, ARememberedTrustEqualsAVerifiedOne) {
  ledger::fixtures::TestLedger& members = world_.members;
  ledger::Agency agency = members.state().registry().agencies[2];
  agency.ca_certificate = "another authority";
  agency.record_types = {1};
  agency.batch_keys.resize(1);
  agency.nodes.clear();
  agency.lookup = {};
  ASSERT_EQ(members.AppendDecision(ledger::ChangeAgency{agency}).verdict, ledger::Verdict::kAccepted);
  const uint64_t changed_at = members.entries().size();
  const ledger::SignedHead by_former_voters = members.SignedNow();
  ASSERT_EQ(members.AppendDecision(ledger::RemoveNode{3}).verdict, ledger::Verdict::kAccepted);
  members.CarryOut();
  ++world_.size;
  Decide(0);
  const ledger::Trust verified = ReadTrustFile(post_.bundle).value(), remembered = ReadInNewProcess().value();
  EXPECT_EQ(remembered.Save(), verified.Save());
  EXPECT_EQ(remembered.genesis(), members.network().genesis());
  EXPECT_EQ(remembered.registry(), members.state().registry());
  EXPECT_EQ(remembered.followed(), Headers());
  EXPECT_TRUE(remembered.RightsAt(changed_at).MayIssue(agency.id, 4));
  EXPECT_FALSE(remembered.RightsAt(changed_at + 1).MayIssue(agency.id, 4));
  EXPECT_TRUE(remembered.VerifyHead(by_former_voters).ok());
  EXPECT_EQ(api::AgencyAuthorities(remembered.genesis().registry, remembered.authority_changes())
                .Of(agency.id)
                .size(),
            2U);
}

TEST_F(LongHistory, EachDecisionIsVerifiedOnce) {
  MarkCache();
  EXPECT_TRUE(UsesCache());
  ASSERT_TRUE(DecideQuotas(world_, 1).ok());
  std::filesystem::remove(post_.bundle);
  ASSERT_TRUE(WriteTrustFile(post_.bundle, world_.members.network().genesis_bytes(), Headers(), "").ok());
  EXPECT_TRUE(UsesCache()) << "only the new decision is verified";
  EXPECT_EQ(ReadInNewProcess()->followed(), Headers());
  Put(post_.bundle, ParseJson(Contents(post_.bundle)).dump());
  EXPECT_TRUE(UsesCache()) << "the layout does not matter";
}

TEST_F(LongHistory, AnAlteredBundleIsRefusedAlthoughTheTrueOneIsRemembered) {
  const Bytes good = Contents(post_.bundle);
  const auto altered_at = [&](size_t at) { return Bytes(good).replace(at, 1, good[at] == 'A' ? "B" : "A"); };
  const size_t list_end = good.find("\n ]");
  for (const Bytes& bad :
       {altered_at(good.size() / 2), altered_at(list_end - 20), altered_at(good.size() - 20),
        Bytes(good).erase(list_end, 3), good + "x", good.substr(0, list_end)}) {
    Put(post_.bundle, good);
    ASSERT_TRUE(ReadTrustFile(post_.bundle).ok());
    Put(post_.bundle, bad);
    EXPECT_FALSE(ReadTrustFile(post_.bundle).ok());
    EXPECT_FALSE(ReadInNewProcess().ok());
  }
}

TEST_F(LongHistory, ACacheThatIsDamagedOrOpenToOthersIsIgnored) {
  MarkCache();
  std::filesystem::permissions(CacheFile(), std::filesystem::perms::group_write,
                               std::filesystem::perm_options::add);
  EXPECT_FALSE(UsesCache());
  MarkCache();
  Bytes damaged = Contents(CacheFile());
  damaged[0] ^= 1;
  Put(CacheFile(), damaged);
  EXPECT_FALSE(UsesCache());
  std::filesystem::remove_all(folder_ / "cache");
  Put(folder_ / "cache", "no directory can be made here");
  EXPECT_EQ(ReadInNewProcess().value().followed(), Headers());
}

TEST_F(LongHistory, TheBundleIsWrittenAsReleasesWriteIt) {
  const Bytes text = Contents(post_.bundle);
  const Json json = ParseJson(text);
  EXPECT_EQ(text, json.dump(1) + "\n");
  EXPECT_EQ(json.size(), 4U);
  EXPECT_EQ(json["membership"][17], ToBase64(Headers()[17]));
}

TEST_F(LongHistory, AGoodBundleIsNotReplacedByOneThatCannotBeRead) {
  const Bytes good = Contents(post_.bundle);
  ledger::Trust lacking = ReadTrustFile(post_.bundle).value();
  ASSERT_TRUE(DecideQuotas(world_, 1).ok());
  ASSERT_TRUE(lacking.SetDate(world_.Head())->newer_registry);
  EXPECT_THAT(std::string(RenewTrustFile(post_.bundle, lacking).message()),
              ::testing::HasSubstr("stays as it is"));
  EXPECT_FALSE(
      WriteTrustFile(post_.bundle, world_.members.network().genesis_bytes(), {Headers()[1]}, "").ok());
  EXPECT_EQ(Contents(post_.bundle), good);
}

TEST_F(LongHistory, ANewHeadDoesNotRewriteThePostsOwnCopyAndCannotBeTakenBack) {
  const Bytes old_bundle = Contents(post_.bundle), own_copy = Contents(post_.bundle + ".newest");
  world_.Set(1, ledger::Status::kRevoked);
  Decide(0);
  EXPECT_EQ(Contents(post_.bundle + ".newest"), own_copy);
  Put(post_.bundle, old_bundle);
  EXPECT_EQ(ReadNewestTrustFile(post_.bundle).value().date()->head.head.size, world_.size);
}

TEST_F(LongHistory, APostWithSegmentsRewritesItsBundleOnlyOnceADay) {
  post_.layout = offline::SnapshotLayout::kSegments;
  Decide(0);
  const Bytes bundle = Contents(post_.bundle);
  world_.Set(1, ledger::Status::kRevoked);
  Decide(0);
  EXPECT_TRUE(Contents(post_.bundle) == bundle);
  EXPECT_EQ(ReadInNewProcess().value().date()->head.head.size, world_.size);
  world_.now_ms += uint64_t{25} * 3'600'000;
  Decide(0);
  std::filesystem::copy_file(post_.bundle, folder_ / "copy.json");
  EXPECT_EQ(ReadTrustFile(folder_ / "copy.json").value().date()->time_ms, world_.now_ms);
}

TEST_F(LongHistory, APostWorksWithABundleOfOverEightMebibytes) {
  Decide((9 << 20) / (std::filesystem::file_size(post_.bundle) / 18));
  ASSERT_GT(std::filesystem::file_size(post_.bundle), 8U << 20);
  Checkup checkup;
  CheckSnapshot({.profile_file = "", .bundle = post_.bundle}, checkup);
  EXPECT_THAT(checkup.faults(), ::testing::IsEmpty());
  EXPECT_THAT(checkup.warnings(), ::testing::IsEmpty());
}

}  // namespace
}  // namespace symbolon
