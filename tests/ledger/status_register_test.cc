#include "ledger/state/status_register.h"

#include <gtest/gtest.h>

#include <map>
#include <random>

#include "base/sha256.h"
#include "ledger/merkle/hash.h"
#include "ledger/merkle/memory_tree.h"
#include "ledger/merkle/proof.h"
#include "tests/ledger/vectors.h"

namespace symbolon::ledger {
namespace {

// The register as docs/specification/formats.md describes it, recomputed from scratch each time.
struct Model {
  std::vector<Status> statuses;

  StatusChunk Chunk(uint64_t number) const {
    StatusChunk chunk{};
    for (uint64_t i = 0; i < kNumbersPerChunk; ++i) {
      const uint64_t at = number * kNumbersPerChunk + i;
      if (at >= statuses.size()) break;
      chunk[i / 4] = static_cast<uint8_t>(chunk[i / 4] | static_cast<int>(statuses[at]) << (2 * (i % 4)));
    }
    return chunk;
  }
  Digest Root() const {
    std::vector<Digest> leaves;
    for (uint64_t n = 0; n < StatusChunkCount(statuses.size()); ++n)
      leaves.push_back(StatusLeafHash(n, Chunk(n)));
    return MemoryTree(leaves).Root();
  }
};

// The published vectors of the IETF Token Status List with two bits a status (the one with one bit does not apply).
TEST(StatusRegister, PacksAsTheTokenStatusList) {
  const auto vectors = Vectors("status_list.json");
  int checked = 0;
  for (const auto& c : vectors["cases"]) {
    if (c["bits"] != 2) continue;
    const uint64_t entries = c["entries"];
    StatusRegister r;
    r.Append(entries, Status::kValid);
    for (const auto& [number, value] : c["statuses"].items()) {
      r.Set(std::stoull(number), static_cast<Status>(value.get<int>()));
    }
    Bytes bytes;
    for (uint64_t i = 0; i < StatusChunkCount(entries); ++i) bytes.append(View(r.Chunk(i)));
    bytes.resize((entries + 3) / 4);
    if (c.contains("bytes_hex")) {
      EXPECT_EQ(ToHex(bytes), c["bytes_hex"].get<std::string>());
    }
    if (c.contains("sha256_of_bytes")) {
      EXPECT_EQ(ToHex(Sha256(bytes)), c["sha256_of_bytes"].get<std::string>());
    }
    ++checked;
  }
  EXPECT_EQ(checked, 2);
  const auto values = vectors["values"];
  EXPECT_EQ(static_cast<int>(Status::kValid), values["VALID"].get<int>());
  EXPECT_EQ(static_cast<int>(Status::kRevoked), values["INVALID"].get<int>());
  EXPECT_EQ(static_cast<int>(Status::kSuspended), values["SUSPENDED"].get<int>());
  EXPECT_EQ(static_cast<int>(Status::kVoid), values["APPLICATION_SPECIFIC"].get<int>());
}

TEST(StatusRegister, EmptyHasTheEmptyRoot) {
  EXPECT_EQ(StatusRegister().Root(), EmptyRoot());
}

TEST(StatusRegister, RootIsThatOfTheModelAroundChunkBoundaries) {
  StatusRegister r;
  Model model;
  for (uint64_t step : {1, 254, 1, 1, 255, 256, 512, 300, 4096, 1}) {
    r.Append(step, Status::kValid);
    model.statuses.resize(model.statuses.size() + step, Status::kValid);
    EXPECT_EQ(r.Root(), model.Root()) << r.count();
    r.Set(r.count() - 1, Status::kRevoked);
    model.statuses.back() = Status::kRevoked;
    EXPECT_EQ(r.Root(), model.Root()) << r.count();
  }
}

class StatusRegisterHistory : public ::testing::TestWithParam<int> {
 protected:
  void Change() {
    if (r_.count() == 0 || random_() % 3 == 0) {
      const uint64_t n = random_() % (random_() % 8 == 0 ? 20000 : 600);
      const Status status = random_() % 3 == 0 ? Status::kVoid : Status::kValid;
      r_.Append(n, status);
      model_.statuses.resize(model_.statuses.size() + n, status);
      return;
    }
    for (int i = 0; i < 5; ++i) {
      const uint64_t number = random_() % r_.count();
      const auto status = static_cast<Status>(random_() % 4);
      r_.Set(number, status);
      model_.statuses[number] = status;
    }
  }

  // From what a node would have on disk.
  StatusRegister Restored() {
    for (const auto& [number, chunk] : r_.TakeChanges()) disk_[number] = chunk;
    Bytes chunks;
    for (const auto& [number, chunk] : disk_) chunks.append(View(chunk));
    return *StatusRegister::Restore(r_.count(), chunks);
  }

  void Check(StatusRegister& r) const {
    const Digest root = model_.Root();
    ASSERT_EQ(r.Root(), root);
    for (uint64_t number = 0; number < r.count(); number += 101) {
      const StatusProof proof = r.Prove(number);
      const uint64_t chunk = StatusChunkOf(number);
      ASSERT_EQ(StatusInChunk(proof.chunk, number), model_.statuses[number]);
      ASSERT_TRUE(VerifyInclusion(StatusLeafHash(chunk, proof.chunk), chunk, StatusChunkCount(r.count()),
                                  proof.path, root)
                      .ok());
    }
  }

  std::mt19937_64 random_{static_cast<uint64_t>(GetParam())};
  StatusRegister r_;
  Model model_;
  std::map<uint64_t, StatusChunk> disk_;
};

TEST_P(StatusRegisterHistory, EveryNumberIsProvedAlsoAfterRestoring) {
  for (int i = 0; i < 40; ++i) {
    Change();
    if (i % 3 == 0) Check(r_);
    if (i % 7 == 0) r_ = Restored();
  }
  Check(r_);
}

INSTANTIATE_TEST_SUITE_P(Seeds, StatusRegisterHistory, ::testing::Range(0, 12));

// A register keeps fewer levels of its tree each time that it doubles, from 2^16 chunks on.
TEST(StatusRegister, ALargeOneStillProvesItsNumbers) {
  StatusRegister r;
  MemoryTree tree;
  Bytes stored;
  for (const uint64_t chunks : {1, 1 << 16, (1 << 16) + 1, (1 << 19) + 5}) {
    r.Append(chunks * kNumbersPerChunk - r.count(), Status::kValid);
    r.Set(r.count() - 1, Status::kRevoked);
    for (uint64_t chunk = tree.size(); chunk < chunks; ++chunk) {
      tree.Append(StatusLeafHash(chunk, r.Chunk(chunk)));
      stored.append(View(r.Chunk(chunk)));
    }
    ASSERT_EQ(r.Root(), tree.Root()) << chunks;
    ASSERT_EQ(StatusRegister::Restore(r.count(), stored)->Root(), tree.Root()) << chunks;
    for (const uint64_t chunk : {uint64_t{0}, chunks / 3, chunks - 1}) {
      const StatusProof proof = r.Prove(chunk * kNumbersPerChunk);
      EXPECT_TRUE(
          VerifyInclusion(StatusLeafHash(chunk, proof.chunk), chunk, chunks, proof.path, tree.Root()).ok())
          << "chunk " << chunk << " of " << chunks;
    }
  }
}

TEST(StatusRegister, ValidNumbersThatFitTouchNoChunk) {
  StatusRegister r;
  r.Append(10, Status::kValid);
  r.TakeChanges();
  r.Append(10, Status::kValid);
  EXPECT_TRUE(r.TakeChanges().empty());
  r.Append(1, Status::kVoid);
  EXPECT_EQ(r.TakeChanges().size(), 1u);
}

}  // namespace
}  // namespace symbolon::ledger
