#include "ledger/merkle/memory_tree.h"

#include <gtest/gtest.h>

#include "ledger/merkle/hash.h"
#include "ledger/merkle/proof_builder.h"
#include "tests/ledger/merkle_reference.h"

namespace symbolon::ledger {
namespace {

TEST(MemoryTree, BuiltAtOnceOrLeafByLeafIsTheSame) {
  const std::vector<Digest> leaves = reference::Leaves(70);
  MemoryTree grown;
  EXPECT_EQ(grown.Root(), EmptyRoot());
  EXPECT_EQ(MemoryTree(std::vector<Digest>{}).Root(), EmptyRoot());
  for (uint64_t size = 1; size <= leaves.size(); ++size) {
    grown.Append(leaves[size - 1]);
    const MemoryTree built(std::vector<Digest>(leaves.begin(), leaves.begin() + static_cast<long>(size)));
    ASSERT_EQ(built.size(), grown.size());
    ASSERT_EQ(built.Root(), grown.Root());
    for (uint8_t level = 0; level < 8; ++level) {
      for (uint64_t i = 0; i < 70; ++i) {
        const auto a = built.Node(level, i), b = grown.Node(level, i);
        ASSERT_EQ(a.ok(), i < size >> level);
        ASSERT_EQ(a.ok(), b.ok());
        if (a.ok()) {
          ASSERT_EQ(*a, *b);
        }
      }
    }
  }
}

TEST(MemoryTree, ProofsInEarlierTreesDoNotChangeAsItGrows) {
  MemoryTree tree(reference::Leaves(11));
  const Proof before = tree.Inclusion(6);
  const Digest root = tree.Root();
  for (const Digest& leaf : reference::Leaves(50)) tree.Append(leaf);
  EXPECT_EQ(tree.InclusionAt(6, 11), before);
  EXPECT_EQ(tree.RootAt(11), root);
}

// A source that fails for one node, and counts.
class FailingTree : public NodeSource {
 public:
  FailingTree(const MemoryTree& tree, NodeCoordinate bad) : tree_(tree), bad_(bad) {}
  absl::StatusOr<Digest> Node(uint8_t level, uint64_t index) const override {
    if (NodeCoordinate{level, index} == bad_) return absl::DataLossError("tile 3 is corrupt");
    return tree_.Node(level, index);
  }

 private:
  const MemoryTree& tree_;
  NodeCoordinate bad_;
};

TEST(ProofBuilder, ErrorsOfTheSourceArePassedOnAsTheyAre) {
  const MemoryTree tree(reference::Leaves(13));
  const FailingTree source(tree, {2, 2});
  EXPECT_EQ(RootOf(13, source).status(), absl::DataLossError("tile 3 is corrupt"));
  EXPECT_EQ(BuildInclusion(0, 13, source).status(), absl::DataLossError("tile 3 is corrupt"));
  EXPECT_EQ(BuildConsistency(8, 13, source).status(), absl::DataLossError("tile 3 is corrupt"));
  EXPECT_EQ(*BuildInclusion(0, 11, source), tree.InclusionAt(0, 11));
}

TEST(ProofBuilder, OutOfRangeIsRefused) {
  const MemoryTree tree(reference::Leaves(13));
  EXPECT_EQ(BuildInclusion(13, 13, tree).status().code(), absl::StatusCode::kOutOfRange);
  EXPECT_EQ(BuildConsistency(14, 13, tree).status().code(), absl::StatusCode::kOutOfRange);
  EXPECT_EQ(*RootOf(0, tree), EmptyRoot());
}

}  // namespace
}  // namespace symbolon::ledger
