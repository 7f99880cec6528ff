#include "node/clients/held_lists.h"

#include <absl/algorithm/container.h>
#include <fmt/format.h>

#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::node {
namespace {

bool Outdates(const ledger::ClientList& newer, const ledger::ClientList& list,
              const ledger::Membership& members) {
  if (newer.Covers(list)) return true;
  // A node that builds its ledger again does not know yet who will be a steward.
  return newer.agency == list.agency && list.registry_version < newer.registry_version &&
         newer.registry_version <= members.version && newer.Counts(*members.registry) &&
         !list.Counts(*members.registry);
}

}  // namespace

std::string HeldLists::FileOf(const Digest& digest) const {
  return folder_ + "/" + ToHex(digest);
}

std::shared_ptr<const HeldLists::All> HeldLists::all() const {
  const std::lock_guard lock(mutex_);
  return all_;
}

void HeldLists::Publish(All lists) {
  absl::c_sort(lists, [](const auto& a, const auto& b) { return a->digest < b->digest; });
  auto published = std::make_shared<const All>(std::move(lists));
  const std::lock_guard lock(mutex_);
  all_.swap(published);
}

absl::Status HeldLists::Load() {
  if (!disk_->Exists(folder_)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk_->List(folder_));
  All lists;
  for (const std::string& name : names) {
    const auto digest = DigestFromHex(name);
    if (!digest.ok()) continue;  // it was being written
    auto bytes = disk_->Read(FileOf(*digest), ledger::kMaxClientListBytes);
    // A file that is too long is damaged. One that cannot be read now may be the only copy.
    if (!absl::IsResourceExhausted(bytes.status())) RETURN_IF_ERROR(bytes.status());
    auto list = bytes.ok() ? ledger::DecodeClientList(*bytes, network_) : bytes.status();
    if (!list.ok() || Sha256(*bytes) != *digest) {
      log_->Warning("client_list_damaged", {{"file", FileOf(*digest)}});
      continue;
    }
    lists.push_back(std::make_shared<const Held>(Held{*digest, *std::move(bytes), *std::move(list)}));
  }
  Publish(std::move(lists));
  return absl::OkStatus();
}

absl::Status HeldLists::Take(Bytes bytes, const ledger::Membership& members) {
  ASSIGN_OR_RETURN(ledger::ClientList list, ledger::DecodeClientList(bytes, network_));
  if (list.registry_version > members.version) {
    return absl::UnavailableError(
        fmt::format("the list is of version {} of the registry, and this node has {}", list.registry_version,
                    members.version));
  }
  if (!list.Counts(*members.registry)) {
    return absl::InvalidArgumentError(fmt::format("no steward of {} has signed this list", list.agency));
  }
  const std::lock_guard lock(writing_);
  All lists = *all();
  size_t beside = 0;
  for (const auto& held : lists) {
    if (held->list.Covers(list)) return absl::OkStatus();
    if (held->list.signer == list.signer && !list.Covers(held->list)) ++beside;
  }
  if (beside >= kMaxOfSteward || lists.size() >= ledger::kMaxHeldLists) {
    return absl::InvalidArgumentError(
        "this node has too many lists that this one does not cover: run `symbolon client sign`");
  }
  const Digest digest = Sha256(bytes);
  const absl::Status written = data_->Write(FileOf(digest), bytes);
  if (!written.ok()) return absl::UnavailableError(written.message());
  log_->Info("client_list", {{"agency", list.agency}, {"keys", uint64_t{list.keys.size()}}});
  lists.push_back(std::make_shared<const Held>(Held{digest, std::move(bytes), std::move(list)}));
  Publish(std::move(lists));
  TidyLocked(members);
  return absl::OkStatus();
}

void HeldLists::Tidy(const ledger::Membership& members) {
  const std::lock_guard lock(writing_);
  TidyLocked(members);
}

void HeldLists::TidyLocked(const ledger::Membership& members) {
  const std::shared_ptr<const All> before = all();
  All kept;
  for (const auto& held : *before) {
    const bool is_outdated = absl::c_any_of(*before, [&](const auto& other) {
      return other != held && Outdates(other->list, held->list, members);
    });
    if (!is_outdated || !disk_->Remove(FileOf(held->digest)).ok()) kept.push_back(held);
  }
  if (kept.size() != before->size()) Publish(std::move(kept));
}

}  // namespace symbolon::node
