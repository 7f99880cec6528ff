#include "node/stored_ledger.h"

#include <fmt/format.h>

#include <optional>
#include <utility>

#include "base/status_macros.h"
#include "storage/lost_data.h"

namespace symbolon::node {
namespace {

// `checked` gets the stored state, which takes long to restore.
absl::StatusOr<std::unique_ptr<storage::Store>> OpenNodeStore(const Context& context,
                                                              std::optional<ledger::State>* checked) {
  const Config& config = context.config;
  storage::Options store;
  store.dir = config.data_dir;
  store.disk = context.options.disk;
  // A mirror has promised nothing that it could forget.
  store.create_if_missing = context.options.create_store || config.is_mirror();
  if (config.verify_at_start == Config::StartCheck::kAuto) store.verify = storage::Verification::kAuto;
  if (config.verify_at_start == Config::StartCheck::kFull) store.verify = storage::Verification::kFull;
  store.block_cache_bytes = config.memory.block_cache_bytes;
  store.write_buffer_bytes = config.memory.write_buffer_bytes;
  store.tile_cache_bytes = config.memory.tile_cache_bytes;
  store.reserve_bytes = static_cast<uint64_t>(config.limits.min_free_disk_bytes);
  store.check_state = [&context, checked](const ledger::StateSnapshot& stored,
                                          const Digest& root) -> absl::Status {
    ASSIGN_OR_RETURN(ledger::State state, ledger::State::Restore(context.files.genesis, stored));
    if (state.LedgerRoot() != root) return absl::DataLossError("it is of a tree with another root");
    checked->emplace(std::move(state));
    return absl::OkStatus();
  };
  store.warn = [log = context.options.log](const std::string& line) {
    log->Warning("storage", {{"message", line}});
  };
  auto opened = storage::Store::Open(store, {context.files.network, config.node_number});
  if (absl::IsNotFound(opened.status()) && !context.options.create_store) {
    return absl::NotFoundError(fmt::format(
        "{}: mount its disk. If the disk is lost, replace the node (docs/operating/governance.md); only a "
        "node that has never run may begin with nothing (--create)",
        std::string(opened.status().message())));
  }
  return opened;
}

}  // namespace

absl::StatusOr<StoredLedger> OpenStoredLedger(const Context& context) {
  RETURN_IF_ERROR(storage::CheckNoLostData(*context.options.disk, context.config.data_dir));
  std::optional<ledger::State> state;
  ASSIGN_OR_RETURN(auto store, OpenNodeStore(context, &state));
  ASSIGN_OR_RETURN(auto log, storage::RaftLog::Open(store.get()));
  // A newer version may have written it.
  if (const consensus::Index last = log->LastIndex(); last != consensus::Index()) {
    ASSIGN_OR_RETURN(const auto entries, log->Read(last, last, 1));
    RETURN_IF_ERROR(ledger::CheckRules(entries.front().data->header));
  }
  ASSIGN_OR_RETURN(auto applied, storage::LedgerStore::Open(store.get()));
  // The ledger may have been dropped after its state was checked.
  if (!state || applied->applied_index() == 0) {
    ASSIGN_OR_RETURN(state, ledger::State::AtGenesis(context.files.genesis));
  }
  return StoredLedger{std::move(store), std::move(log), std::move(applied), *std::move(state)};
}

}  // namespace symbolon::node
