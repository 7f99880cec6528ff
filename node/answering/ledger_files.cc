#include "node/answering/ledger_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <string>
#include <vector>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/merkle/tile.h"

namespace symbolon::node {
namespace {

constexpr std::string_view kBody = "body/";
constexpr std::string_view kClientFiles = "clients/";
constexpr std::string_view kStatusFiles = "status/";
constexpr size_t kMaxRecentBytes = 8 << 20;
constexpr size_t kMaxRecentFiles = 256;

}  // namespace

absl::StatusOr<LedgerFile> LedgerFiles::Read(std::string_view name) const {
  RETURN_IF_ERROR(may_serve_());
  if (name == "genesis") return LedgerFile{context_->files.genesis_bytes, true};
  if (name == "head" || name == "checkpoint") {
    ASSIGN_OR_RETURN(api::NewestHead newest, ReadHead());
    if (name == "head") return LedgerFile{std::move(newest.head), false};
    if (newest.checkpoint.empty())
      return absl::UnavailableError("");  // a mirror has not got this checkpoint yet
    // When nothing new happens, it is the same one.
    Bytes cosigned = witnesses_->Cosigned();
    const size_t text = newest.checkpoint.find("\n\n") + 2;
    const bool same = cosigned.starts_with(ByteView(newest.checkpoint).substr(0, text));
    return LedgerFile{same ? std::move(cosigned) : std::move(newest.checkpoint), false};
  }
  if (name == "cosigned") {
    Bytes cosigned = witnesses_->Cosigned();
    if (cosigned.empty()) return absl::NotFoundError("");
    return LedgerFile{std::move(cosigned), false};
  }
  if (name == "keys") return LedgerFile{Keys(), false};
  if (name.starts_with(kClientFiles)) return ReadClients(name.substr(kClientFiles.size()));
  if (name.starts_with(kStatusFiles)) {
    ASSIGN_OR_RETURN(Bytes file, ReadStatuses(name.substr(kStatusFiles.size())));
    return LedgerFile{std::move(file), false};
  }
  if (name == "membership") {
    Writer out;
    for (const Bytes& header : applying_->membership()->headers) out.Vec16(header);
    return LedgerFile{out.Take(), false};
  }
  {
    const std::lock_guard lock(mutex_);
    const auto found = std::find_if(recent_.files.begin(), recent_.files.end(),
                                    [name](const auto& file) { return file.first == name; });
    if (found != recent_.files.end()) return LedgerFile{found->second, true};
  }
  ASSIGN_OR_RETURN(Bytes file, ReadFinal(name));
  const std::lock_guard lock(mutex_);
  recent_.files.emplace_back(name, file);
  recent_.bytes += file.size();
  while (recent_.bytes > kMaxRecentBytes || recent_.files.size() > kMaxRecentFiles) {
    recent_.bytes -= recent_.files.front().second.size();
    recent_.files.pop_front();
  }
  return LedgerFile{std::move(file), true};
}

absl::StatusOr<LedgerFile> LedgerFiles::ReadClients(std::string_view name) const {
  if (name == "index") {
    // A mirror that starts takes it for the newest.
    if (!clients_->caught_up()) return absl::UnavailableError("");
    ASSIGN_OR_RETURN(Bytes index, clients_->Read(""));
    return LedgerFile{std::move(index), false};
  }
  const auto digest = DigestFromHex(name);
  if (!digest.ok()) return absl::NotFoundError("");
  ASSIGN_OR_RETURN(Bytes list, clients_->Read(View(*digest)));
  return LedgerFile{std::move(list), true};
}

absl::StatusOr<Bytes> LedgerFiles::ReadStatuses(std::string_view name) const {
  if (name == "snapshot") return snapshots_->Whole();
  using Kind = api::SnapshotPart::Kind;
  const std::string_view folder = name.substr(0, name.find('/') + 1), text = name.substr(folder.size());
  api::SnapshotPart part{folder == "segment/" ? Kind::kSegment : Kind::kUpdate};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), part.number);
  const bool is_number = error == std::errc() && end == text.data() + text.size();
  if (!is_number || (folder != "segment/" && folder != "update/")) return absl::NotFoundError("");
  return snapshots_->Part(part);
}

// Each checkpoint costs a signature.
absl::StatusOr<api::NewestHead> LedgerFiles::ReadHead() const {
  const std::shared_ptr<const FinalHead> head = applying_->view()->head;
  const std::lock_guard lock(mutex_);
  if (head && head == recent_.head) return recent_.newest;
  ASSIGN_OR_RETURN(api::NewestHead newest, queries_->Head());
  // The next one may have come meanwhile.
  const bool is_whole = !newest.checkpoint.empty() && head == applying_->view()->head;
  if (is_whole) recent_.newest = newest;
  recent_.head = is_whole ? head : nullptr;
  return newest;
}

absl::StatusOr<Bytes> LedgerFiles::ReadFinal(std::string_view name) const {
  if (name.starts_with(kBody)) {
    const auto index = ledger::ParseTileIndexPath(name.substr(kBody.size()));
    if (!index || *index == 0 || *index > applying_->view()->head_size()) return absl::NotFoundError("");
    ASSIGN_OR_RETURN(Bytes body, applying_->ledger()->Body(*index));
    if (body.empty()) return absl::NotFoundError("");
    return body;
  }
  return ReadTile(name);
}

Bytes LedgerFiles::Keys() const {
  Bytes out;
  const auto add = [&](std::string name, ledger::SignatureType type, const PublicKey& key) {
    const auto verifier = ledger::VerifierKey::Make(std::move(name), type, key);
    if (verifier.ok()) out += verifier->ToString() + "\n";
  };
  const ledger::Genesis& genesis = context_->files.genesis;
  for (const auto& ref : applying_->membership()->registry().members()) {
    add(genesis.origin, ledger::SignatureType::kEd25519, ref.node->log_key);
    add(CosigningName(genesis, ref.node->name), ledger::SignatureType::kCosignature, ref.node->cosigning_key);
  }
  return out;
}

// What a partial tile holds never changes either: a longer one has another name.
absl::StatusOr<Bytes> LedgerFiles::ReadTile(std::string_view name) const {
  const auto named = ledger::ParseTilePath(name);
  const uint64_t size = applying_->view()->head_size();
  if (!named || named->width > ledger::TileWidthAt(size, named->tile)) return absl::NotFoundError("");
  const storage::LedgerStore& store = *applying_->ledger();
  if (!named->is_entries) {
    ASSIGN_OR_RETURN(Bytes items, store.Tile(named->tile.level, named->tile.index));
    items.resize(named->width * sizeof(Digest));
    return items;
  }
  std::vector<Bytes> headers;
  const uint64_t first = named->tile.index * ledger::kTileWidth + 1;
  for (uint64_t index = first; index < first + named->width; ++index) {
    ASSIGN_OR_RETURN(headers.emplace_back(), store.Header(index));
  }
  return ledger::EncodeEntryBundle(headers);
}

}  // namespace symbolon::node
