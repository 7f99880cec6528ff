// Damaged files: found, and nothing that was acknowledged is forgotten silently.

#include <gtest/gtest.h>

#include <filesystem>
#include <random>

#include "files/atomic_file.h"
#include "storage/disk/rocks_database.h"
#include "tests/storage/test_ledger.h"
#include "tests/storage/test_store.h"
#include "tests/support/sizes.h"

namespace symbolon::storage {
namespace {

namespace fs = std::filesystem;

class DamageTest : public StoreTest {
 protected:
  // A store with 12 entries of which 11 are applied, left as by a crash (everything in the write-ahead log)
  // or closed.
  void MakeStore(bool closed) {
    original_ = MakeOptions().dir;
    auto node = TestNode::Open(MakeOptions(), ledger_);
    ASSERT_OK(node.status());
    for (int i = 0; i < 4; ++i) {
      entries_.push_back(ledger_.NoOp());
      entries_.push_back(ledger_.Batch(20));
      entries_.push_back(ledger_.Batch(3));
      ASSERT_OK(node->Persist({entries_.end() - 3, entries_.end()}));
      ASSERT_OK(node->ApplyTo(entries_.size() - 1));
    }
    if (!closed) {
      CopyRunningStore(*node->store, original_, original_ + "-crashed");
      original_ += "-crashed";
    } else {
      ASSERT_OK(node->store->Close());
    }
  }
  // A fresh copy to damage.
  Options Copy() {
    Options options = MakeOptions();
    options.dir = folder_.path() + "/copy";
    fs::remove_all(options.dir);
    fs::copy(original_, options.dir, fs::copy_options::recursive);
    return options;
  }
  // Of both databases, relative to `dir`.
  std::vector<std::string> Files(const std::string& dir, const std::string& part_of_name) const {
    std::vector<std::string> out;
    for (const auto& file : fs::recursive_directory_iterator(dir)) {
      const std::string name = file.path().filename();
      if (file.is_regular_file() && name.find(part_of_name) != std::string::npos) {
        out.push_back(fs::relative(file.path(), dir));
      }
    }
    return out;
  }
  std::string OnlyLog(const std::string& dir) const {
    for (const std::string& log : Files(dir + "/log", ".log")) {
      if (fs::file_size(dir + "/log/" + log) > 0) return dir + "/log/" + log;
    }
    return "";
  }
  static void Flip(const std::string& path, size_t offset) {
    Bytes bytes = files::ReadWholeFile(path, kMaxFile).value();
    bytes[offset] = static_cast<char>(bytes[offset] ^ 0x10);
    ASSERT_OK(files::WriteFileAtomically(path, bytes));
  }
  // Everything of a store that opened is as it was made, up to where its log ends.
  void ExpectRight(TestNode& node) {
    const uint64_t last = node.log->LastIndex().value();
    ASSERT_LE(last, entries_.size());
    if (node.store->report().standing == Standing::kMember) {
      ASSERT_EQ(last, entries_.size());
    }
    ASSERT_OK(node.ApplyTo(last));
    EXPECT_EQ(node.state->Fingerprint(),
              Replay(ledger_, {entries_.begin(), entries_.begin() + static_cast<long>(last)}).Fingerprint());
    for (uint64_t index = 1; index <= last; ++index) {
      EXPECT_EQ(node.ledger->Header(index).value(), entries_[index - 1].data->header);
      EXPECT_EQ(node.ledger->Body(index).value(), entries_[index - 1].data->body);
    }
  }
  // Opens the damaged copy, and says whether everything was there.
  bool OpenAndCheck(const Options& options) {
    auto node = TestNode::Open(options, ledger_);
    EXPECT_OK(node.status());
    if (!node.ok()) return false;
    ExpectRight(*node);
    return node->store->report().findings.empty();
  }

  TestLedger ledger_;
  std::vector<consensus::Entry> entries_;
  std::string original_;
};

// L13, LV-33: junk after everything that was promised is cut, physically: what is written behind it is found
// by every later start.
TEST_F(DamageTest, ATornTailIsCutAndWorkGoesOn) {
  MakeStore(false);
  const std::vector<consensus::Entry> before = entries_;
  const std::vector<consensus::Entry> more = {ledger_.Batch(4), ledger_.NoOp(), ledger_.Batch(2)};
  const Bytes whole = files::ReadWholeFile(OnlyLog(original_), kMaxFile).value();
  for (const Bytes& junk : {Bytes(7, '\x55'), Bytes(300, '\xee'), Bytes(40000, '\0') + Bytes(10, 'x')}) {
    entries_ = before;
    const Options options = Copy();
    ASSERT_OK(files::WriteFileAtomically(OnlyLog(options.dir), whole + junk));
    for (const consensus::Entry& next : more) {
      auto node = TestNode::Open(options, ledger_);
      ASSERT_OK(node.status());
      EXPECT_EQ(node->store->report().standing, Standing::kMember);
      ExpectRight(*node);
      ASSERT_OK(node->Persist({next}));
      entries_.push_back(next);
    }
    auto node = TestNode::Open(options, ledger_);
    ASSERT_OK(node.status());
    ExpectRight(*node);
  }
}

// L12, L14: no flipped bit in the log passes for a torn tail.
TEST_F(DamageTest, NoFlippedBitInTheLogLosesAnythingSilently) {
  MakeStore(false);
  const size_t size = fs::file_size(OnlyLog(original_));
  int damaged = 0, whole = 0;
  for (size_t offset = 0; offset < size;
       offset += offset < 64 || offset + 64 > size ? QuickOrFull(3, 1) : QuickOrFull(601, 151)) {
    SCOPED_TRACE(offset);
    const Options options = Copy();
    Flip(OnlyLog(options.dir), offset);
    OpenAndCheck(options) ? ++whole : ++damaged;
  }
  EXPECT_GT(damaged, whole);
}

TEST_F(DamageTest, NoFlippedBitInATableFilePassesAFullCheck) {
  MakeStore(true);
  std::mt19937_64 random(3);
  int damaged = 0, harmless = 0;
  for (const std::string& file : Files(original_, ".sst")) {
    for (int i = 0; i < 4; ++i) {
      const Options options = Copy();
      const std::string path = options.dir + "/" + file;
      const size_t offset = random() % fs::file_size(path);
      SCOPED_TRACE(path + " at " + std::to_string(offset));
      Flip(path, offset);
      OpenAndCheck(options) ? ++harmless : ++damaged;  // parts of the file carry no data
    }
  }
  EXPECT_GT(damaged, harmless);
}

TEST_F(DamageTest, ADamagedManifestIsFound) {
  MakeStore(true);
  const std::vector<std::string> manifests = Files(original_, "MANIFEST");
  ASSERT_EQ(manifests.size(), 2u);
  for (const std::string& manifest : manifests) {
    const size_t size = fs::file_size(original_ + "/" + manifest);
    for (size_t offset = 0; offset < size; offset += 1 + size / 20) {
      SCOPED_TRACE(manifest + " at " + std::to_string(offset));
      const Options options = Copy();
      Flip(options.dir + "/" + manifest, offset);
      OpenAndCheck(options);
    }
  }
}

TEST_F(DamageTest, ALostTableFileIsFound) {
  MakeStore(true);
  for (const std::string& file : Files(original_, ".sst")) {
    SCOPED_TRACE(file);
    const Options options = Copy();
    fs::remove(options.dir + "/" + file);
    EXPECT_FALSE(OpenAndCheck(options));
  }
}

// The bytes of a piece of the ledger are damaged where they lie: an export shows exactly the damaged bytes.
class PieceDamageTest : public DamageTest {
 protected:
  // Flips a byte of `piece` in the one table file that holds it.
  void DamagePiece(const std::string& dir, const Bytes& piece) {
    int found = 0;
    for (const std::string& file : Files(dir, ".sst")) {
      const std::string path = dir + "/" + file;
      const size_t at = files::ReadWholeFile(path, kMaxFile)->find(piece);
      if (at == Bytes::npos) continue;
      Flip(path, at + piece.size() / 2);
      ++found;
    }
    ASSERT_EQ(found, 1);
  }
};

TEST_F(PieceDamageTest, OfAHeader) {
  MakeStore(true);
  Options options = Copy();
  const Bytes& header = entries_[4].data->header;
  DamagePiece(options.dir, header);
  auto store = Store::OpenReadOnlyForExport(options);
  ASSERT_OK(store.status());
  const auto ledger = LedgerStore::Open(store->get());
  ASSERT_OK(ledger.status());
  Bytes damaged = header;
  damaged[header.size() / 2] = static_cast<char>(damaged[header.size() / 2] ^ 0x10);
  EXPECT_EQ((*ledger)->Header(5).value(), damaged);
  EXPECT_EQ((*ledger)->Header(4).value(), entries_[3].data->header);
  EXPECT_EQ((*ledger)->Body(5).value(), entries_[4].data->body);
}

TEST_F(PieceDamageTest, OfABody) {
  MakeStore(true);
  Options options = Copy();
  const Bytes& body = entries_[4].data->body;
  DamagePiece(options.dir, body.substr(0, 512));  // the first tile
  auto store = Store::OpenReadOnlyForExport(options);
  ASSERT_OK(store.status());
  const auto ledger = LedgerStore::Open(store->get());
  ASSERT_OK(ledger.status());
  Bytes damaged = body;
  damaged[256] = static_cast<char>(damaged[256] ^ 0x10);
  EXPECT_EQ((*ledger)->Body(5).value(), damaged);
  EXPECT_EQ((*ledger)->Header(5).value(), entries_[4].data->header);
}

TEST_F(DamageTest, AnExportChangesNothingAndWritesNothing) {
  MakeStore(true);
  const Options options = Copy();
  const auto listing = [&] {
    std::vector<std::pair<std::string, uintmax_t>> files;
    for (const auto& file : fs::recursive_directory_iterator(options.dir)) {
      if (file.is_regular_file()) files.emplace_back(file.path(), file.file_size());
    }
    std::sort(files.begin(), files.end());
    return files;
  };
  const auto before = listing();
  {
    auto store = Store::OpenReadOnlyForExport(options);
    ASSERT_OK(store.status());
    EXPECT_EQ((*store)->identity(), ledger_.identity());
    const auto log = RaftLog::Open(store->get());
    ASSERT_OK(log.status());
    EXPECT_EQ((*log)->LastIndex(), consensus::Index(12));
    EXPECT_TRUE(absl::IsFailedPrecondition(
        (*log)->Persist(LogWrite{consensus::HardState{consensus::Term(9), std::nullopt}, {}})));
    const auto ledger = LedgerStore::Open(store->get());
    ASSERT_OK(ledger.status());
    EXPECT_TRUE(absl::IsFailedPrecondition((*ledger)->RecordSigned({1, Digest{}})));
    EXPECT_EQ((*ledger)->last_signed(), SignedTree{});
  }
  EXPECT_EQ(listing(), before);
}

}  // namespace
}  // namespace symbolon::storage
