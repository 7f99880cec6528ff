#include "ledger/snapshot/status_snapshot.h"

#include <gmock/gmock.h>

#include <random>

#include "tests/ledger/fixtures.h"
#include "tests/ledger/vectors.h"

namespace symbolon::ledger {
namespace {

StatusRuns RunsOfVector(const nlohmann::json& list) {
  StatusRuns runs;
  for (const auto& run : list) runs.push_back({run[0], run[1], static_cast<Status>(run[2].get<int>())});
  return runs;
}

TEST(StatusSnapshot, RunsAreAsInTheVectors) {
  const nlohmann::json vectors = Vectors("status_snapshot.json");
  for (const auto& vector : vectors["runs"]) {
    const Bytes bytes = FromHex(vector["bytes"].get<std::string>()).value();
    Reader in(bytes, "runs");
    const StatusRuns read = ReadRuns(in, vector["end"]);
    ASSERT_EQ(in.ExpectEnd().ok(), vector.contains("runs")) << vector["name"];
    if (!vector.contains("runs")) continue;
    EXPECT_EQ(read, RunsOfVector(vector["runs"])) << vector["name"];
    Writer out;
    WriteRuns(read, out);
    EXPECT_EQ(out.bytes(), bytes) << vector["name"];
  }
}

TEST(StatusSnapshot, SnapshotAndUpdateAreAsInTheVectors) {
  const nlohmann::json vector = Vectors("status_snapshot.json")["snapshot"];
  const auto bytes = [&](const char* name) { return FromHex(vector[name].get<std::string>()).value(); };
  const Digest network = VectorDigest(vector["network"]);
  const StatusSnapshot first = fixtures::Get(StatusSnapshot::Decode(bytes("before"), network));
  EXPECT_EQ(first.CheckSegments(), absl::OkStatus());
  EXPECT_EQ(EncodeSegment(first.Segment(1)), bytes("segment_1"));
  StatusSnapshot next = fixtures::Get(first.Updated(fixtures::Get(DecodeUpdate(bytes("update"), network))));
  EXPECT_EQ(next.Encode(network), bytes("after"));
  for (const auto& [number, status] : vector["statuses_after"].items()) {
    EXPECT_EQ(fixtures::Get(next.StatusOf(std::stoull(number))), static_cast<Status>(status.get<int>()))
        << number;
  }
}

TEST(StatusSnapshot, UpdatesFromEntriesLeadToEverySignedState) {
  std::mt19937_64 random(38);  // NOLINT(cert-msc32-c,cert-msc51-cpp): repeatable
  fixtures::TestLedger ledger;
  const Digest& network = ledger.network().id();
  StatusSnapshot snapshot = fixtures::Get(StatusSnapshot::Assemble({}, {ledger.SignedNow(), 0, {}}));
  ledger.AppendBatch(0, 3);
  for (int round = 0; round < 30; ++round) {
    for (uint64_t i = random() % 6; i > 0; --i) {
      const uint64_t choice = random() % 6;
      const auto count = static_cast<uint32_t>(1 + random() % 40);
      if (choice == 0) ledger.AppendBatch(0, count);
      if (choice == 1) ledger.AppendRejectedBatch(count);
      if (choice < 2) continue;
      // Some of these are rejected, too.
      ledger.AppendStatus(0,
                          {{random() % std::min<uint64_t>(ledger.state().attestation_count(), 12),
                            static_cast<Status>(random() % 8 == 0 ? 1 : 2 * (random() % 2)), std::nullopt}});
    }
    // An update may begin before the snapshot.
    SnapshotUpdate update{ledger.SignedNow(), random() % (snapshot.head().head.size + 1), {}};
    UpdateBuilder builder;
    for (uint64_t i = update.since; i < ledger.entries().size(); ++i) {
      const auto& entry = ledger.entries()[i];
      ASSERT_TRUE(builder.Add(fixtures::Get(DecodeEntryHeader(entry.header)), entry.outcome.verdict).ok());
    }
    update.runs = builder.Runs();
    snapshot =
        fixtures::Get(snapshot.Updated(fixtures::Get(DecodeUpdate(EncodeUpdate(network, update), network))));
    snapshot = fixtures::Get(StatusSnapshot::Decode(snapshot.Encode(network), network));
    for (uint64_t number = 0; number <= ledger.state().attestation_count(); ++number) {
      ASSERT_EQ(fixtures::Get(snapshot.StatusOf(number)), ledger.state().StatusOf(number)) << number;
    }
  }
}

TEST(StatusSnapshot, NoChangedBitOfASegmentChangesAnAnswer) {
  fixtures::TestLedger ledger;
  ledger.AppendBatch(0, 300);
  ledger.AppendStatus(0, {{7, Status::kRevoked, std::nullopt}, {290, Status::kSuspended, std::nullopt}});
  const Digest& network = ledger.network().id();
  const SnapshotSegment segment{.runs = CompressSegment(CopySegment(ledger.state().statuses(), 0))};
  const Bytes good =
      fixtures::Get(StatusSnapshot::Assemble({segment}, {ledger.SignedNow(), 2, {}})).Encode(network);
  for (size_t bit = 8 * (good.size() - segment.runs.size() - 36); bit < 8 * good.size(); ++bit) {
    Bytes bad = good;
    bad[bit / 8] = static_cast<char>(bad[bit / 8] ^ (1 << (bit % 8)));
    auto snapshot = StatusSnapshot::Decode(bad, network);
    EXPECT_FALSE(snapshot.ok() && snapshot->StatusOf(7).ok()) << bit;
  }
}

}  // namespace
}  // namespace symbolon::ledger
