#include "office/executor/commitment.h"

#include <gtest/gtest.h>

#include "base/sha256.h"

namespace symbolon::office {
namespace {

TEST(Commitment, IsTheSameWithEitherLibrary) {
#ifdef SYMBOLON_HAS_IPSEC_MB
  EXPECT_EQ(UsesMultiBufferHashing(), __builtin_cpu_supports("avx2") && __builtin_cpu_supports("aes"));
#endif
  Digest seed{};
  for (const char* const type : {"birth", "death", "marriage", "travel_document"}) {
    identity::Record record(*identity::FindRecordType(type));
    for (int i = 0; i < 100; ++i, seed = Sha256(View(seed))) {
      const identity::RecordSecret secret(seed);
      record.values[0] = Bytes(1 + 3 * i, static_cast<char>(seed[0]));
      ASSERT_EQ(CommitmentOf(record, secret).value(),
                identity::RecordTree::Build(record, secret)->commitment());
    }
    record.values[0] = "";
    EXPECT_TRUE(absl::IsInvalidArgument(CommitmentOf(record, {}).status()));
  }
}

}  // namespace
}  // namespace symbolon::office
