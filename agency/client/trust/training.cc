#include "client/trust/training.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"

namespace symbolon {
namespace {

// What `network init` without a plan has called its network in every release.
constexpr std::string_view kTrainingOrigin = "training.symbolon.example";
constexpr size_t kMostGenesisBytesRead = 16 << 20;
constexpr size_t kLargestTrainingMark = 4096;

std::string TrainingMarkFile(const std::string& genesis_file) {
  return genesis_file + ".training";
}

bool IsOnOneMachine(const ledger::Agency& agency) {
  return std::ranges::all_of(agency.nodes,
                             [](const ledger::Node& node) { return node.address.starts_with("127.0.0.1:"); });
}

}  // namespace

absl::Status MarkAsTraining(const std::string& genesis_file, ByteView genesis) {
  return files::WriteFileAtomically(
      TrainingMarkFile(genesis_file),
      fmt::format("This network is for training, so its certificates say \"specimen\":\n{}\n",
                  ToHex(ledger::NetworkId(genesis))));
}

bool IsTrainingNetwork(const std::string& genesis_file) {
  const Bytes bytes = files::ReadWholeFile(genesis_file, kMostGenesisBytesRead).value_or("");
  const Bytes mark = files::ReadWholeFile(TrainingMarkFile(genesis_file), kLargestTrainingMark).value_or("");
  if (mark.find(ToHex(ledger::NetworkId(bytes))) != Bytes::npos) return true;
  const absl::StatusOr<ledger::Genesis> genesis = ledger::DecodeGenesis(bytes);
  return genesis.ok() && IsTrainingGenesis(*genesis);
}

bool IsTrainingGenesis(const ledger::Genesis& genesis) {
  return genesis.origin == kTrainingOrigin && std::ranges::all_of(genesis.registry.agencies, IsOnOneMachine);
}

}  // namespace symbolon
