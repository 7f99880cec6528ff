#include "tests/storage/damaged_store.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "files/atomic_file.h"
#include "storage/disk/rocks_database.h"
#include "storage/keys.h"

namespace symbolon::storage {
namespace {

namespace fs = std::filesystem;

void Flip(const std::string& path, size_t offset) {
  Bytes bytes = files::ReadWholeFile(path, kMaxFile).value();
  bytes[offset] = static_cast<char>(bytes[offset] ^ 0x10);
  ASSERT_OK(files::WriteFileAtomically(path, bytes));
}

}  // namespace

void DamagedStore::MakeStore() {
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  while (entries_.size() < kEntries) {
    entries_.push_back(ledger_.NoOp());
    entries_.push_back(ledger_.Batch(20));
    entries_.push_back(ledger_.Batch(3));
    ASSERT_OK(node->Persist({entries_.end() - 3, entries_.end()}));
    ASSERT_OK(node->ApplyTo(entries_.size() - 1));
    ledger_.NextTerm();
  }
  ASSERT_OK(node->ledger->RecordSigned({kEntries - 1, node->ledger->applied_root()}));
  ASSERT_OK(node->store->Close());
}

void DamagedStore::MakeKilledStore() {
  auto node = TestNode::Open(MakeOptions(), ledger_);
  ASSERT_OK(node.status());
  for (int i = 0; i < 12; ++i) {
    entries_.push_back(i % 3 == 0 ? ledger_.NoOp() : ledger_.Batch(20));
    ASSERT_OK(node->PersistAndApply({entries_.back()}));
    if (i % 4 == 3) ledger_.NextTerm();
  }
  Kill(*node);
}

void DamagedStore::MakeKilledStoreAfterFlushes() {
  Options options = MakeOptions();
  options.write_buffer_bytes = size_t{1} << 20;
  auto node = TestNode::Open(options, ledger_);
  ASSERT_OK(node.status());
  while (entries_.size() < kEntries) {
    entries_.push_back(ledger_.Batch(entries_.size() % 10 == 9 ? 2000 : 20));
    ASSERT_OK(node->PersistAndApply({entries_.back()}));
    if (entries_.size() % 7 == 0) ledger_.NextTerm();
  }
  Kill(*node);
}

void DamagedStore::Kill(TestNode& node) {
  if (!real()) return simulated_.KillProcess();
  // A copy of what lies on the disk now takes the place of what a clean stop leaves.
  const std::string dir = MakeOptions().dir;
  CopyRunningStore(*node.store, dir, dir + ".killed");
  node = TestNode();
  fs::remove_all(dir);
  fs::rename(dir + ".killed", dir);
}

void DamagedStore::FlipInTableFiles(const Bytes& piece) {
  int found = 0;
  for (const std::string& file : TableFiles()) {
    const size_t at = files::ReadWholeFile(file, kMaxFile)->find(piece);
    if (at == Bytes::npos) continue;
    Flip(file, at + piece.size() / 2);
    ++found;
  }
  ASSERT_EQ(found, 1);
}

std::vector<std::string> DamagedStore::TableFiles() {
  std::vector<std::string> files;
  for (const std::string& dir : {LogDir(), LedgerDir()}) {
    for (const auto& file : fs::directory_iterator(dir)) {
      if (file.path().extension() == ".sst") files.push_back(file.path());
    }
  }
  std::sort(files.begin(), files.end());
  return files;
}

void DamagedStore::FlipInFile(const std::string& file, const Bytes& piece) {
  const size_t at = files::ReadWholeFile(file, kMaxFile)->find(piece);
  ASSERT_NE(at, Bytes::npos) << file;
  Flip(file, at + piece.size() / 2);
}

void DamagedStore::Damage(Family family, ByteView key) {
  Bytes value;
  const bool in_log =
      family != Family::kMeta && Has(Content::kLog, family);  // of the two with meta, the ledger's
  const Content content = in_log ? Content::kLog : Content::kLedger;
  const std::string dir = in_log ? LogDir() : LedgerDir();
  {
    auto database =
        disk()->OpenDatabase(MakeOptions(), dir, content, WalEnd::kMustBeWhole, Access::kReadUnverified);
    ASSERT_OK(database.status());
    ASSERT_OK((*database)->Get(family, key, &value));
  }
  if (real()) {
    FlipInTableFiles(value);
  } else {
    ASSERT_TRUE(simulated_.FlipBitInRow(dir, family, key, value.size() / 2, 4));
  }
}

void DamagedStore::DamageHeader(uint64_t index) {
  Damage(Family::kHeaders, U64Key(index));
}

void DamagedStore::DamageBody(uint64_t index) {
  Damage(Family::kBodies, EncodeBodyKey({index, BodyTree::kCommitments, 0, 0}));
}

void DamagedStore::DamageTile() {
  // The edge is stored in runs, one for each applied range.
  Damage(Family::kTiles, TileKey(0, 0, 2));
}

std::vector<std::string> DamagedStore::LogFiles() {
  std::vector<std::string> logs;
  for (const auto& file : fs::directory_iterator(LogDir())) {
    if (file.path().extension() == ".log" && file.file_size() > 0) logs.push_back(file.path());
  }
  std::sort(logs.begin(), logs.end());
  return logs;
}

// The one that is written to. An older one may not be deleted yet.
std::string DamagedStore::LogFile() {
  const std::vector<std::string> logs = LogFiles();
  if (!logs.empty()) return logs.back();
  ADD_FAILURE() << "there is no log";
  return "";
}

void DamagedStore::DamageLog(double part) {
  if (real()) {
    const std::string path = LogFile();
    return Flip(path, static_cast<size_t>(part * static_cast<double>(fs::file_size(path))));
  }
  const auto records = static_cast<double>(simulated_.LogRecords(LogDir()));
  ASSERT_TRUE(simulated_.FlipBitInLog(LogDir(), static_cast<uint64_t>(part * records)));
}

void DamagedStore::DamageOldestLogFile() {
  if (!real()) return DamageLog(0.5);  // it has one
  const std::vector<std::string> logs = LogFiles();
  ASSERT_FALSE(logs.empty());
  const std::string& oldest = logs.front();
  Flip(oldest, fs::file_size(oldest) / 2);
}

void DamagedStore::LoseLogEnd(double part) {
  if (real()) {
    const std::string path = LogFile();
    const auto size = static_cast<double>(fs::file_size(path));
    return fs::resize_file(path, static_cast<uintmax_t>((1 - part) * size));
  }
  const auto records = static_cast<double>(simulated_.LogRecords(LogDir()));
  simulated_.LoseLogEnd(LogDir(), static_cast<uint64_t>(part * records) + 1);
}

void DamagedStore::ExpectWholeAfterCatchingUp(TestNode& node) {
  const uint64_t last = node.log->LastIndex().value();
  for (uint64_t index = 1; index <= last; ++index) {
    const auto entry = node.log->Read(consensus::Index(index), consensus::Index(index), SIZE_MAX);
    ASSERT_OK(entry.status());
    ASSERT_EQ(entry->front().term, entries_[index - 1].term);
    ASSERT_EQ(*entry->front().data, *entries_[index - 1].data) << "entry " << index;
  }
  ASSERT_LE(last, entries_.size());
  if (last < entries_.size()) {
    ASSERT_OK(node.Persist({entries_.begin() + static_cast<long>(last), entries_.end()}));
  }
  ASSERT_OK(node.ApplyTo(entries_.size()));
  const ledger::State expected = Replay(ledger_, entries_);
  EXPECT_EQ(node.state->Fingerprint(), expected.Fingerprint());
  EXPECT_EQ(node.ledger->applied_root(), expected.LedgerRoot());
  ASSERT_OK(node.ledger->RecordSigned({entries_.size(), expected.LedgerRoot()}));
}

}  // namespace symbolon::storage
