#include "node/answering/asked_witness.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <deque>

#include "ledger/checkpoint/add_checkpoint.h"
#include "ledger/checkpoint/cosignature.h"

namespace symbolon::node {
namespace {

class AskedWitnessTest : public ::testing::Test {
 protected:
  static constexpr uint64_t kSize = 7;

  // The witness gives these answers, and is away after them. Returns the reason of the warning, if there is one.
  std::string WarningAfter(std::deque<http::Answer> answers) {
    answers_ = std::move(answers);
    witness_.Ask(note_, {kSize, signed_ms_}, now_ms_).IgnoreError();
    EXPECT_TRUE(answers_.empty());
    const api::Warning warning = witness_.Warning().value_or(api::Warning());
    EXPECT_EQ(warning.urgent, warning.reason == "witness_contradicts");
    return warning.reason;
  }
  http::Answer Cosigns(const SigningKey& key) const {
    return {200, ledger::FormatCosignatures(checkpoint_,
                                            {ledger::Cosign(checkpoint_, "witness.example", key, 1)})};
  }
  static http::Answer Knows(uint64_t size) { return {409, fmt::format("{}\n", size)}; }

  absl::StatusOr<http::Answer> NextAnswer() {
    if (answers_.empty()) return absl::UnavailableError("Connection refused");
    http::Answer answer = answers_.front();
    answers_.pop_front();
    return answer;
  }

  const SigningKey key_ = SigningKey::Generate(), log_key_ = SigningKey::Generate();
  const ledger::Checkpoint checkpoint_{"log.example", kSize, Digest{1}};
  const ledger::SignedNote note_ =
      ledger::ParseNote(ledger::SignCheckpoint(checkpoint_, log_key_).value()).value();
  uint64_t now_ms_ = 0, signed_ms_ = 0;
  std::deque<http::Answer> answers_;
  AskedWitness witness_{
      ledger::VerifierKey::Make("witness.example", ledger::SignatureType::kCosignature, key_.public_key())
          .value(),
      [this](const Bytes&) { return NextAnswer(); }, [](uint64_t, uint64_t) { return ledger::Proof(); }};
};

TEST_F(AskedWitnessTest, AContradictionCountsAfterAFailureAndStaysUntilACosignature) {
  EXPECT_EQ(WarningAfter({}), "");
  EXPECT_EQ(WarningAfter({Knows(3), {422, ""}}), "witness_contradicts");
  for (int i = 0; i < AskedWitness::kLastingFailures; ++i) EXPECT_EQ(WarningAfter({}), "witness_contradicts");
  EXPECT_EQ(WarningAfter({Cosigns(log_key_)}), "witness_contradicts");
  EXPECT_EQ(witness_.cosigned(), "");
  EXPECT_EQ(WarningAfter({Cosigns(key_)}), "");
  EXPECT_THAT(witness_.cosigned(), ::testing::HasSubstr(Cosigns(key_).body));
}

TEST_F(AskedWitnessTest, AnotherRootOfTheSameSizeIsAContradiction) {
  EXPECT_EQ(WarningAfter({Knows(kSize), Knows(kSize)}), "witness_contradicts");
}

TEST_F(AskedWitnessTest, ALargerLedgerIsAContradictionOnceTheVotersSignTheSmallerOneMinutesLater) {
  EXPECT_EQ(WarningAfter({Knows(kSize + 1)}), "");
  now_ms_ += 3'600'000;  // The node is cut off.
  EXPECT_EQ(WarningAfter({Knows(kSize + 2)}), "");
  signed_ms_ = now_ms_;
  EXPECT_EQ(WarningAfter({Knows(kSize + 2)}), "witness_contradicts");
}

TEST_F(AskedWitnessTest, OtherFailuresAreNoContradictionAndWarnOnlyIfTheyLast) {
  EXPECT_EQ(WarningAfter({Knows(kSize + 1)}), "");
  EXPECT_EQ(WarningAfter({{409, "<html>"}}), "");
  EXPECT_EQ(WarningAfter({Knows(3), Knows(3), Knows(3)}), "");
  EXPECT_EQ(WarningAfter({Knows(4), Knows(5), Knows(kSize)}), "");
  EXPECT_EQ(WarningAfter({Cosigns(log_key_)}), "");
  EXPECT_EQ(WarningAfter({{403, ""}}), "witness_fails");
  EXPECT_THAT(witness_.Warning()->what, ::testing::HasSubstr("403"));
  EXPECT_EQ(WarningAfter({Cosigns(key_)}), "");
}

}  // namespace
}  // namespace symbolon::node
