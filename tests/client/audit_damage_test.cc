// One bit anywhere in an export is changed: the audit must say so, and where.

#include <gmock/gmock.h>

#include <fstream>
#include <random>

#include "base/encoding.h"
#include "client/audit/audit.h"
#include "files/atomic_file.h"
#include "tests/client/exported_ledger.h"

namespace symbolon {
namespace {

constexpr int kFlips = 200;
constexpr size_t kMostBytes = 1 << 20;

struct Where {
  std::string file;
  uint64_t first_entry = 0;
  uint64_t last_entry = 0;
  bool operator==(const Where&) const = default;
};
std::ostream& operator<<(std::ostream& out, const Where& where) {
  return out << where.file << ", entries " << where.first_entry << " to " << where.last_entry;
}

// Which of the items, each behind its length in two bytes, has the byte at `offset`.
size_t ItemAt(ByteView bytes, size_t offset) {
  Reader in(bytes, "items");
  for (size_t item = 0;; ++item) {
    in.Vec16("item");
    if (bytes.size() - in.remaining() > offset) return item;
  }
}

class AuditDamageTest : public ::testing::Test {
 protected:
  // More entries than a tile holds, of every kind.
  void SetUp() override {
    ledger_.AppendNoOp();
    for (uint32_t i = 0; i < 40; ++i) ledger_.AppendBatch(i % 3, 1 + i, i % 2 == 0);
    ledger_.AppendRejectedBatch(3);
    ledger_.AppendStatus(0, {{0, ledger::Status::kRevoked, std::nullopt}});
    ledger_.AppendDecision(
        ledger::AddNode{"AAA-REG", ledger::fixtures::MakeNode(4, ledger::NodeKind::kVoter, "AAA-REG-2")});
    ledger_.CarryOut();
    while (ledger_.entries().size() < 530) ledger_.AppendNoOp();
  }

  Where Expected(const std::string& file, ByteView bytes, size_t offset) {
    const uint64_t size = ledger_.entries().size();
    const auto one = [&](uint64_t entry) { return Where{file, entry, entry}; };
    if (file == "genesis") return one(0);
    if (file == "head" || file == "checkpoint") return one(size);
    if (file == "membership") return one(ledger_.state().membership().history[ItemAt(bytes, offset)]);
    if (file.starts_with("body/")) return one(*ledger::ParseTileIndexPath(file.substr(5)));
    const ledger::NamedTile named = *ledger::ParseTilePath(file);
    const uint64_t first = named.tile.index * ledger::kTileWidth;
    if (named.is_entries) return one(first + ItemAt(bytes, offset) + 1);
    const uint64_t item = first + offset / sizeof(Digest);
    const int bits = 8 * named.tile.level;
    return {file, (item << bits) + 1, (item + 1) << bits};
  }

  // All that is wrong by the audit.
  static std::vector<Where> Found(const ExportedLedger& exported) {
    const absl::StatusOr<Audited> audit = AuditBundle({}, exported.folder(), exported.trust(), "");
    if (!audit.ok()) return {{std::string(audit.status().message())}};
    std::vector<Where> found;
    if (const auto& finding = audit->report.finding)
      found.push_back({finding->part, finding->entry_index, finding->entry_index});
    for (const WrongFile& file : audit->wrong_files)
      found.push_back({file.name, file.first_entry, file.last_entry});
    return found;
  }

  ledger::fixtures::TestLedger ledger_;
};

TEST_F(AuditDamageTest, EveryFlippedBitIsFoundAndLocated) {
  const ExportedLedger exported(ledger_, false);
  ASSERT_THAT(Found(exported), ::testing::IsEmpty());
  std::vector<std::pair<std::string, size_t>> files;  // with their sizes
  size_t total = 0;
  for (const auto& item : std::filesystem::recursive_directory_iterator(exported.folder())) {
    if (!item.is_regular_file()) continue;
    files.emplace_back(item.path().lexically_relative(exported.folder()).string(), item.file_size());
    total += item.file_size();
  }
  std::sort(files.begin(), files.end());
  std::mt19937_64 random(2026);
  for (int flip = 0; flip < kFlips; ++flip) {
    // In turn: each byte is equally likely, and each file is, so that small ones are not left out.
    size_t file = random() % files.size(), offset = random() % files[file].second;
    if (flip % 2 == 0) {
      offset = random() % total;
      for (file = 0; offset >= files[file].second; ++file) offset -= files[file].second;
    }
    const std::string& name = files[file].first;
    const std::string path = exported.folder() + "/" + name;
    const Bytes whole = *files::ReadWholeFile(path, kMostBytes);
    const auto write = [&](char byte) {
      std::fstream(path, std::ios::in | std::ios::out | std::ios::binary).seekp(offset).put(byte);
    };
    write(static_cast<char>(whole[offset] ^ 1 << random() % 8));
    EXPECT_THAT(Found(exported), ::testing::ElementsAre(Expected(name, whole, offset)))
        << "byte " << offset << " of " << name;
    write(whole[offset]);
  }
}

}  // namespace
}  // namespace symbolon
