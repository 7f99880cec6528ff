#include "tests/bench/office.h"

#include <fmt/format.h>
#include <openssl/sha.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstring>
#include <filesystem>
#include <thread>

#include "base/labels.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "identity/record_tree.h"
#include "provision/process.h"
#include "tests/bench/load.h"
#include "tests/bench/office_table.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/program.h"
#include "tests/bench/symbolon_network.h"

namespace symbolon::bench {
namespace {

// The 32 leaves of a birth as the table has it, each after RFC 6962's first byte.
std::vector<Bytes> LeavesOfABirth() {
  constexpr size_t kValues = 12;  // with those that are derived
  const identity::RecordType& type = *identity::FindRecordType("birth");
  std::vector<Bytes> leaves;
  for (const identity::Slot& slot : type.slots) {
    const auto value = slot.number < kValues ? std::optional<ByteView>("JAIDEESUK") : std::nullopt;
    identity::AppendAttributeLeaf(identity::TypeIdOf(type), slot.number, {}, slot.name, value,
                                  leaves.emplace_back(1, '\0'));
  }
  return leaves;
}

// The hashes of a commitment and nothing else: HMAC-SHA-512 keyed once, a salt and a leaf for each slot, and the tree. Each secret
// is the commitment before it.
void CommitAlone(std::vector<Bytes>& leaves, Digest& secret) {
  std::array<SHA512_CTX, 2> keyed;
  for (size_t i = 0; i < keyed.size(); ++i) {
    std::array<uint8_t, SHA512_CBLOCK> pad;
    pad.fill(i == 0 ? 0x36 : 0x5c);
    for (size_t at = 0; at < secret.size(); ++at) pad[at] ^= secret[at];
    SHA512_Init(&keyed[i]);
    SHA512_Update(&keyed[i], pad.data(), pad.size());
  }
  const auto sha256 = [](const void* data, size_t size, Digest& out) {
    SHA256_CTX context;
    SHA256_Init(&context);
    SHA256_Update(&context, data, size);
    SHA256_Final(out.data(), &context);
  };
  std::array<Digest, 2 * identity::kSlotCount> nodes;
  std::array<uint8_t, labels::kSalt.size() + 5> message{};
  for (size_t slot = 0; slot < leaves.size(); ++slot) {
    message.back() = static_cast<uint8_t>(slot);
    std::array<uint8_t, SHA512_DIGEST_LENGTH> mac;
    SHA512_CTX context = keyed[0];
    SHA512_Update(&context, message.data(), message.size());
    SHA512_Final(mac.data(), &context);
    context = keyed[1];
    SHA512_Update(&context, mac.data(), mac.size());
    SHA512_Final(mac.data(), &context);
    std::memcpy(&leaves[slot][1], mac.data(), sizeof(Digest));
    sha256(leaves[slot].data(), leaves[slot].size(), nodes[identity::kSlotCount + slot]);
  }
  std::array<uint8_t, 1 + 2 * sizeof(Digest)> pair{1};
  for (size_t i = identity::kSlotCount - 1; i > 0; --i) {
    std::memcpy(&pair[1], &nodes[2 * i], 2 * sizeof(Digest));
    sha256(pair.data(), pair.size(), nodes[i]);
  }
  secret = nodes[1];
}

// The best of three.
double CommitmentsPerSecond(uint64_t records) {
  std::vector<Bytes> leaves = LeavesOfABirth();
  Digest secret{};
  double best = 0;
  for (int round = 0; round < 3; ++round) {
    const double start = ThreadCpuSeconds();
    for (uint64_t i = 0; i < records; ++i) CommitAlone(leaves, secret);
    best = std::max(best, static_cast<double>(records) / (ThreadCpuSeconds() - start));
  }
  return best;
}

}  // namespace

absl::StatusOr<Publication> PublishBirths(const SymbolonNetwork& network, const std::string& agency,
                                          uint64_t first, uint64_t births, uint64_t attested,
                                          const std::string& programs) {
  const Path table = network.folder() / "births.csv", mapping = network.folder() / "births.toml",
             log = network.folder() / "publish.log";
  RETURN_IF_ERROR(WriteBirths(table, first, births));
  RETURN_IF_ERROR(files::WriteFileAtomically(mapping, kBirthsMapping));
  RETURN_IF_ERROR(files::WriteFileAtomically(log, ""));
  RETURN_IF_ERROR(network.AwaitCaughtUp());
  ASSIGN_OR_RETURN(const Path program, SymbolonIn(programs));
  const auto start = std::chrono::steady_clock::now();
  ASSIGN_OR_RETURN(const pid_t pid,
                   cli::SpawnDetached({program, "publish", table, "--mapping", mapping, "--profile",
                                       cli::Profile(network.folder(), agency, "registrar")},
                                      log));
  Publication done;
  int status = 0;
  // The peak that wait4 reports would include this process's own.
  while (waitpid(pid, &status, WNOHANG) == 0) {
    done.peak_mib = std::max(done.peak_mib, static_cast<double>(MemoryOf(pid).peak) / (1 << 20));
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  done.rows_per_second = static_cast<double>(births) / seconds;
  ASSIGN_OR_RETURN(const Bytes said, files::ReadWholeFile(log, 1 << 26));
  // The second form is that of the releases which the benchmark compares with.
  for (const std::string& result :
       {fmt::format(" Published {} record", attested), fmt::format(" {} attested now,", attested)}) {
    if (status == 0 && said.find(result) != Bytes::npos) return done;
  }
  return absl::InternalError("symbolon publish: " +
                             said.substr(said.size() - std::min<size_t>(said.size(), 500)));
}

absl::Status MeasureOffice(const Options& options, const std::string& folder, Report& report) {
  const uint64_t rows = options.rows;
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 1));
  const std::string &small = network->agencies()[0], &large = network->agencies()[1];
  const double floor = CommitmentsPerSecond(rows / 20);
  Progress(fmt::format("a table of {} rows, twice", rows));
  ASSIGN_OR_RETURN(const Publication first, PublishBirths(*network, small, 10 * rows, rows, rows));
  ASSIGN_OR_RETURN(const Publication again, PublishBirths(*network, small, 10 * rows, rows, 0));
  Progress("a table of ten times as many, and then the first one, in another office");
  ASSIGN_OR_RETURN(const Publication tenfold, PublishBirths(*network, large, 0, 10 * rows, 10 * rows));
  ASSIGN_OR_RETURN(const Publication more, PublishBirths(*network, large, 10 * rows, rows, rows));
  report.Add({.what = "rows that `symbolon publish` publishes",
              .against = "their hashes alone, on one core",
              .unit = "/s",
              .value = first.rows_per_second,
              .reference = floor,
              .at_least = 0.5,
              .aim = 1.2,
              .note = fmt::format("{} births with nine attributes, without look-up tags", rows)});
  report.Add({.what = "the same into a vault of ten times as many",
              .against = "into an empty vault",
              .unit = "/s",
              .value = more.rows_per_second,
              .reference = first.rows_per_second,
              .at_least = 0.8,
              .aim = 1,
              .note = ""});
  report.Add({.what = "the same rows again, unchanged",
              .against = "their first publication",
              .unit = "/s",
              .value = again.rows_per_second,
              .reference = first.rows_per_second,
              .at_least = 4,
              .aim = 10,
              .note = ""});
  report.Add({.what = "memory of publishing ten times as many rows",
              .against = "of the first publication",
              .unit = "MiB",
              .value = tenfold.peak_mib,
              .reference = first.peak_mib,
              .lower_is_better = true,
              .at_least = 1.5,
              .aim = 1,
              .note = "the peak of the process"});
  report.Add("office: rows of the tenfold table", tenfold.rows_per_second, "/s");
  const Path vault = cli::Profile(network->folder(), large, "registrar").parent_path();
  report.Add("office: vault for each record",
             static_cast<double>(DiskBytes(vault)) / static_cast<double>(11 * rows), "bytes");
  return absl::OkStatus();
}

}  // namespace symbolon::bench
