#include "lookup/voprf.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>

#include "base/sha256.h"
#include "tests/ledger/vectors.h"

namespace symbolon::lookup {
namespace {

using nlohmann::json;
using std::string_view_literals::operator""sv;

// libsodium takes its next random scalars from here.
std::deque<Digest> chosen_scalars;

void TakeChosenScalar(void* out, size_t size) {
  ASSERT_EQ(size, 32u);
  ASSERT_FALSE(chosen_scalars.empty());
  std::copy_n(chosen_scalars.front().begin(), size, static_cast<uint8_t*>(out));
  chosen_scalars.pop_front();
}

class ChosenScalars {
 public:
  ChosenScalars() { randombytes_set_implementation(&chosen_); }
  ~ChosenScalars() { randombytes_set_implementation(&randombytes_sysrandom_implementation); }

 private:
  randombytes_implementation chosen_ = {.implementation_name = [] { return "chosen"; },
                                        .random = nullptr,
                                        .stir = nullptr,
                                        .uniform = nullptr,
                                        .buf = &TakeChosenScalar,
                                        .close = nullptr};
};

KeyPair KeyOf(const json& vectors) {
  return DeriveKeyPair(Secret<32>(VectorDigest(vectors["seed"])),
                       FromHex(vectors["key_info"].get<std::string>()).value());
}

TEST(Voprf, VectorsOfTheRfc) {
  const json vectors = Vectors("voprf_ristretto255_sha512.json");
  const KeyPair key = KeyOf(vectors);
  EXPECT_EQ(ToHex(key.secret_key.view()), vectors["sk"].get<std::string>());
  EXPECT_EQ(ToHex(key.public_key), vectors["pk"].get<std::string>());
  const ChosenScalars chosen;
  for (const json& c : vectors["cases"]) {
    std::vector<Bytes> inputs;
    std::vector<Digest> tags;
    for (const std::string hex : c["input"]) inputs.push_back(FromHex(hex).value());
    for (const std::string hex : c["output"])
      tags.push_back(Sha256({"symbolon/lookuptag/v1\0"sv, FromHex(hex).value()}));
    for (const Digest& blind : DigestsOf(c["blind"])) chosen_scalars.push_back(blind);
    chosen_scalars.push_back(VectorDigest(c["proof_random_scalar"]));

    const Blinded blinded = Blind(inputs).value();
    EXPECT_EQ(blinded.elements, DigestsOf(c["blinded_element"]));
    const Evaluation evaluation = BlindEvaluate(key, blinded.elements).value();
    EXPECT_EQ(evaluation.elements, DigestsOf(c["evaluation_element"]));
    ASSERT_EQ(evaluation.proofs.size(), 1u);
    EXPECT_EQ(ToHex(View(evaluation.proofs[0])), c["proof"].get<std::string>());
    EXPECT_EQ(Finalize(blinded, evaluation, key.public_key).value(), tags);
    for (size_t i = 0; i < inputs.size(); ++i) EXPECT_EQ(TagOf(key, inputs[i]).value(), tags[i]);
  }
}

// The example of docs/specification/formats.md section 15.
TEST(Voprf, ExampleOfTheFormats) {
  const Bytes info = KeyInfo({.issuer = "THA-DOPA", .record_type = 1, .profile = 2, .epoch = 1});
  EXPECT_EQ(ToHex(info), "085448412d444f50410001000200000001");
  Digest seed;
  seed.fill(1);
  const KeyPair key = DeriveKeyPair(Secret<32>(seed), info);
  EXPECT_EQ(ToHex(key.public_key), "38f681cf5dce88a537e2a7d8c73ed962a1abf1acc06032da20fcc3811a5f280a");
  const Bytes input =
      FromHex(
          "001273796d626f6c6f6e2f6c6f6f6b75702f763100086e6f5f706c61636500065241484d414e000e4159"
          "455348413c53494444494b41000a323032332d30382d3035000146")
          .value();
  EXPECT_EQ(ToHex(TagOf(key, input).value()),
            "b71cb2f455ff1200a4d76369f1b834ac26c0981578437ca18ee67f7612d51c8e");
}

// A desk that asks for seven people, which takes three proofs.
class Lookup : public testing::Test {
 protected:
  static KeyPair Key(const KeyUse& use) { return DeriveKeyPair(Secret<32>(Digest{1}), KeyInfo(use)); }
  absl::Status Answered(const Evaluation& evaluation) const {
    return Finalize(blinded_, evaluation, key_.public_key).status();
  }

  const KeyPair key_ = Key({.issuer = "THA-DOPA", .record_type = 1, .profile = 2, .epoch = 1});
  const std::vector<Bytes> people_ = {"1", "2", "3", "4", "5", "6", ""};
  const Blinded blinded_ = Blind(people_).value();
  const Evaluation evaluation_ = BlindEvaluate(key_, blinded_.elements).value();
};

TEST_F(Lookup, FindsTheTagsOfTheIssuer) {
  const auto tags = Finalize(blinded_, evaluation_, key_.public_key).value();
  ASSERT_EQ(tags.size(), people_.size());
  for (size_t i = 0; i < tags.size(); ++i) EXPECT_EQ(tags[i], TagOf(key_, people_[i]).value());
}

TEST_F(Lookup, TheSameQuestionLooksDifferentEachTime) {
  EXPECT_NE(Blind(people_).value().elements, blinded_.elements);
}

TEST_F(Lookup, EachUseHasItsOwnKey) {
  const KeyUse uses[] = {{.issuer = "PHL-PSA", .record_type = 1, .profile = 2, .epoch = 1},
                         {.issuer = "THA-DOPA", .record_type = 2, .profile = 2, .epoch = 1},
                         {.issuer = "THA-DOPA", .record_type = 1, .profile = 1, .epoch = 1},
                         {.issuer = "THA-DOPA", .record_type = 1, .profile = 2, .epoch = 2}};
  for (const KeyUse& use : uses) EXPECT_NE(Key(use).public_key, key_.public_key);
}

TEST_F(Lookup, AnotherKeyIsNoticed) {
  const KeyPair other = Key({.issuer = "THA-DOPA", .record_type = 1, .profile = 2, .epoch = 2});
  EXPECT_EQ(Answered(BlindEvaluate(other, blinded_.elements).value()).code(), absl::StatusCode::kDataLoss);
  // Also if the issuer claims to have used the registered one, and for a single person.
  KeyPair pretended{.secret_key = other.secret_key.Clone(), .public_key = key_.public_key};
  EXPECT_FALSE(Answered(BlindEvaluate(pretended, blinded_.elements).value()).ok());
  for (size_t i = 0; i < people_.size(); ++i) {
    Evaluation mixed = evaluation_;
    mixed.elements[i] = BlindEvaluate(other, blinded_.elements).value().elements[i];
    EXPECT_FALSE(Answered(mixed).ok());
  }
}

TEST_F(Lookup, AChangedBitOfAProofIsNoticed) {
  for (size_t bit = 0; bit < 512; ++bit) {
    Evaluation changed = evaluation_;
    changed.proofs[0][bit / 8] ^= static_cast<uint8_t>(1 << bit % 8);
    EXPECT_FALSE(Answered(changed).ok()) << bit;
  }
}

// A scalar plus the order of the group is the same scalar.
TEST_F(Lookup, AProofHasOneEncoding) {
  const Digest order =
      DigestFromHex("edd3f55c1a631258d69cf7a2def9de1400000000000000000000000000000010").value();
  for (const size_t scalar : {0, 32}) {
    Evaluation changed = evaluation_;
    sodium_add(changed.proofs[0].data() + scalar, order.data(), order.size());
    EXPECT_FALSE(Answered(changed).ok());
  }
}

TEST_F(Lookup, AnswersToOtherQuestionsAreNoticed) {
  EXPECT_FALSE(Answered(BlindEvaluate(key_, Blind(people_).value().elements).value()).ok());
  Evaluation changed = evaluation_;
  std::swap(changed.elements[0], changed.elements[1]);
  EXPECT_FALSE(Answered(changed).ok());
  changed = evaluation_;
  std::swap(changed.proofs[0], changed.proofs[1]);
  EXPECT_FALSE(Answered(changed).ok());
  changed = evaluation_;
  changed.elements.pop_back();
  EXPECT_FALSE(Answered(changed).ok());
  changed = evaluation_;
  changed.proofs.pop_back();
  EXPECT_FALSE(Answered(changed).ok());
  EXPECT_FALSE(Answered({}).ok());
}

TEST_F(Lookup, InvalidElementsAreRefused) {
  std::vector<Digest> invalid = DigestsOf(Vectors("ristretto255.json")["invalid_encodings"]);
  ASSERT_EQ(invalid.size(), 29u);
  invalid.push_back({});  // the identity
  for (const Element& element : invalid) {
    std::vector<Element> question = blinded_.elements;
    question[4] = element;
    const absl::Status refused = BlindEvaluate(key_, question).status();
    EXPECT_EQ(refused.code(), absl::StatusCode::kInvalidArgument);
    EXPECT_NE(refused.message().find("element 5"), std::string::npos) << refused;
    Evaluation answer = evaluation_;
    answer.elements[4] = element;
    EXPECT_FALSE(Answered(answer).ok());
    EXPECT_FALSE(Finalize(blinded_, evaluation_, element).ok());
  }
}

TEST_F(Lookup, NoElementsAndTooManyAreRefused) {
  EXPECT_EQ(BlindEvaluate(key_, {}).status().code(), absl::StatusCode::kInvalidArgument);
  const std::vector<Element> many(65'536, blinded_.elements[0]);
  EXPECT_EQ(BlindEvaluate(key_, many).status().code(), absl::StatusCode::kInvalidArgument);
  EXPECT_FALSE(Blind({Bytes(65'536, 'A')}).ok());
}

}  // namespace
}  // namespace symbolon::lookup
