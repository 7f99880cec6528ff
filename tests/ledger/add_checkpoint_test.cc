#include "ledger/checkpoint/add_checkpoint.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text_encoding.h"
#include "ledger/checkpoint/cosignature.h"
#include "ledger/merkle/hash.h"
#include "ledger/merkle/memory_tree.h"
#include "tests/ledger/fixtures.h"

namespace symbolon::ledger {
namespace {

using fixtures::DigestOf;
using fixtures::KeyNamed;
using ::testing::HasSubstr;
using ::testing::SizeIs;

constexpr char kOrigin[] = "log.example/births";

VerifierKey KeyOf(const std::string& name, SignatureType type, const std::string& key) {
  return VerifierKey::Make(name, type, KeyNamed(key).public_key()).value();
}

class AddCheckpointTest : public ::testing::Test {
 protected:
  AddCheckpointTest() {
    for (int i = 0; i < 20; ++i) tree_.Append(DigestOf(std::to_string(i)));
  }

  Bytes Request(uint64_t old_size, uint64_t size, const std::string& key = "log") const {
    const Checkpoint checkpoint{kOrigin, size, tree_.RootAt(size)};
    const SignedNote note = ParseNote(SignCheckpoint(checkpoint, KeyNamed(key)).value()).value();
    return FormatAddCheckpoint({old_size, tree_.Consistency(std::min(old_size, size), size), note}).value();
  }
  absl::Status Judge(const Bytes& body) const {
    const auto request = ParseAddCheckpoint(body);
    return request.ok() ? JudgeAddCheckpoint(*request, log_).status() : request.status();
  }

  MemoryTree tree_;
  WitnessedLog log_{{KeyOf(kOrigin, SignatureType::kEd25519, "log")}, 0, EmptyRoot()};
};

TEST_F(AddCheckpointTest, TheRequestHasTheFormOfTheStandard) {
  const Bytes body = Request(8, 9);
  const Bytes begin = "old 8\n" + ToBase64(View(DigestOf("8"))) + "\n";  // the ninth leaf stands alone
  EXPECT_THAT(body, ::testing::StartsWith(begin));
  EXPECT_THAT(body, HasSubstr("\n\nlog.example/births\n9\n" + ToBase64(View(tree_.RootAt(9))) +
                              "\n\n\u2014 log.example/births "));
  EXPECT_TRUE(absl::IsInvalidArgument(Judge("old 08" + body.substr(5))));
  EXPECT_TRUE(absl::IsInvalidArgument(Judge(body.substr(6))));
  std::string many = "old 8\n";
  for (int i = 0; i < 64; ++i) many += ToBase64(View(DigestOf("8"))) + "\n";
  EXPECT_THAT(std::string(Judge(many + body.substr(begin.size())).message()), HasSubstr("63"));
}

TEST_F(AddCheckpointTest, OnlyWhatGoesOnFromTheLastOneIsCosigned) {
  EXPECT_TRUE(Judge(Request(0, 7)).ok());
  log_.size = 7;
  log_.root = tree_.RootAt(7);
  EXPECT_TRUE(Judge(Request(7, 7)).ok()) << "again, with a new time";
  EXPECT_TRUE(Judge(Request(7, 20)).ok());
  EXPECT_TRUE(absl::IsAborted(Judge(Request(0, 20))));
  EXPECT_TRUE(absl::IsAborted(Judge(Request(6, 6)))) << "it never goes back";
  EXPECT_TRUE(absl::IsInvalidArgument(Judge(Request(7, 6))));
  EXPECT_TRUE(absl::IsPermissionDenied(Judge(Request(7, 20, "a thief"))));
  log_.root = DigestOf("another history");
  EXPECT_TRUE(absl::IsFailedPrecondition(Judge(Request(7, 20))));
  EXPECT_TRUE(absl::IsAborted(Judge(Request(7, 7))));
}

TEST_F(AddCheckpointTest, AnotherLogMayHaveAnyOriginAndExtensionLines) {
  const auto judge = [&](const Bytes& extensions) {
    const Bytes text = FormatCheckpoint({"births + deaths", 7, tree_.RootAt(7)}) + extensions;
    return Judge(FormatAddCheckpoint({0, {}, {text, {SignNote(text, kOrigin, KeyNamed("log"))}}}).value());
  };
  EXPECT_TRUE(judge("").ok());
  EXPECT_TRUE(judge("Timestamp: 5\nmore\n").ok());
  EXPECT_TRUE(absl::IsInvalidArgument(judge("Timestamp: 5\n\nmore\n")));
}

TEST_F(AddCheckpointTest, TheLogTakesOnlyGoodSignaturesOfTheWitnessThatItKnows) {
  const Checkpoint checkpoint{kOrigin, 7, tree_.RootAt(7)};
  const Bytes text = FormatCheckpoint(checkpoint);
  const VerifierKey witness = KeyOf("witness.example/w1", SignatureType::kCosignature, "w1");
  const Bytes answer =
      FormatCosignatures(checkpoint, {Cosign(checkpoint, "witness.example/w1", KeyNamed("w1"), 1700000000),
                                      Cosign(checkpoint, "witness.example/w2", KeyNamed("w2"), 1700000000)});
  const auto taken = ParseCosignatures(text, answer, witness);
  ASSERT_TRUE(taken.ok()) << taken.status();
  ASSERT_THAT(*taken, SizeIs(1));
  EXPECT_EQ(taken->front().name, "witness.example/w1");
  const Checkpoint other{kOrigin, 8, tree_.RootAt(8)};
  EXPECT_FALSE(ParseCosignatures(FormatCheckpoint(other), answer, witness).ok());
  EXPECT_FALSE(ParseCosignatures(text, "", witness).ok());
  EXPECT_FALSE(ParseCosignatures(text, "more text\n\n" + answer, witness).ok());
}

}  // namespace
}  // namespace symbolon::ledger
