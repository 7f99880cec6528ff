#include "node/proposing/log_tail.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

// Clocks may be wrong by years, and an entry that a majority has taken must be good for everybody. So no node
// compares it with its own clock; but what binds all later entries is at least a date.
constexpr uint64_t kLatestTimeMs = 7'258'118'400'000;

absl::Status False(const consensus::Entry& entry, std::string_view what) {
  return absl::InvalidArgumentError(
      fmt::format("entry {} of term {} is false: {}", entry.index, entry.term, what));
}

}  // namespace

LogTail::Item LogTail::Describe(const consensus::Entry& entry) const {
  Item item;
  item.term = entry.term.value();
  item.leaf = ledger::EntryLeafHash(entry.data->header);
  item.tree = items_.empty() ? base_tree_ : items_.back().tree;
  item.tree.Append(item.leaf);
  const auto header = ledger::DecodeEntryHeader(entry.data->header);
  item.place = header.ok() ? ledger::After(place(), *header) : ledger::AfterMalformed(place());
  if (!header.ok() || header->kind == ledger::Kind::kNoOp) return item;
  item.membership = header->kind == ledger::Kind::kGovernance || header->kind == ledger::Kind::kConfiguration;
  const ledger::DecodedPayload payload = ledger::DecodePayload(*header, {});
  if (payload.configuration() != nullptr) item.configuration = *payload.configuration();
  if (const auto sequence = ledger::SequencePlaceOf(payload)) {
    item.key.emplace(sequence->issuer, sequence->key_id);
    item.sequence = sequence->sequence;
    item.signed_digest = sequence->signed_digest;
  }
  return item;
}

void LogTail::Append(const consensus::Entry& entry) {
  const uint64_t index = entry.index.value();
  if (index <= base_.index) return;  // applied: it cannot be another
  if (index <= last_index()) {
    const Item& here = items_[index - items_.front().place.index];
    if (here.term == entry.term.value() && here.leaf == ledger::EntryLeafHash(entry.data->header)) return;
    while (last_index() >= index) PopBack();
  }
  Item item = Describe(entry);
  if (item.key) {
    sequences_[*item.key].push_back(item.sequence);
    by_digest_.emplace(item.signed_digest, entry.position());
  }
  if (item.membership) {
    ++membership_entries_;
    // Judged here once, because a lying leader can fill the log with refused decisions and repeated configurations.
    const ledger::Membership before = MembersAfter(Before(entry.index));
    auto after = ledger::Follow(before, entry.data->header);
    if (after.ok() && after->history.size() > before.history.size())
      steps_[index] = {entry.data->header, *std::move(after)};
  }
  items_.push_back(std::move(item));
}

std::optional<Digest> LogTail::RootAt(consensus::Index index, std::span<const consensus::Entry> more) const {
  const Item* item = Find(index);
  if (item == nullptr && index.value() != base_.index) return std::nullopt;
  const ledger::CompactRange& tree = item != nullptr ? item->tree : base_tree_;
  if (more.empty()) return tree.Root();
  ledger::CompactRange longer = tree;
  for (const consensus::Entry& entry : more) longer.Append(ledger::EntryLeafHash(entry.data->header));
  return longer.Root();
}

std::optional<Digest> LogTail::LeafAt(consensus::Index index) const {
  const Item* item = Find(index);
  return item != nullptr ? std::optional(item->leaf) : std::nullopt;
}

size_t LogTail::CountOf(consensus::Term term) const {
  const auto first = std::partition_point(items_.begin(), items_.end(),
                                          [term](const Item& item) { return item.term < term.value(); });
  return static_cast<size_t>(items_.end() - first);
}

std::optional<LogTail::Parting> LogTail::FindParting(const consensus::AppendRequest& append) const {
  const Item* before = Find(append.prev.index);
  if (before != nullptr && before->term != append.prev.term.value()) return Parting{append.prev.index, true};
  const std::optional<Digest> root = append.root == Digest() ? std::nullopt : RootAt(append.prev.index);
  if (root && root != append.root) return Parting{append.prev.index, false};
  for (const consensus::Entry& entry : append.entries) {
    const Item* here = Find(entry.index);
    if (here == nullptr) continue;
    if (here->term != entry.term.value()) return Parting{entry.index, true};
    if (here->leaf != ledger::EntryLeafHash(entry.data->header)) return Parting{entry.index, false};
  }
  return std::nullopt;
}

const LogTail::Item* LogTail::Find(consensus::Index index) const {
  if (index.value() <= base_.index || index.value() > last_index()) return nullptr;
  return &items_[index.value() - items_.front().place.index];
}

ledger::Membership LogTail::MembersAfter(consensus::Index index) const {
  const auto later = steps_.upper_bound(index.value());
  return later == steps_.begin() ? applied_members_() : std::prev(later)->second.after;
}

std::map<uint64_t, Bytes> LogTail::StepsUpTo(consensus::Index index) const {
  std::map<uint64_t, Bytes> headers;
  for (const auto& [at, step] : steps_) {
    if (at <= index.value()) headers.emplace(at, step.header);
  }
  return headers;
}

absl::Status LogTail::CheckFollows(const consensus::AppendRequest& append) const {
  const std::vector<consensus::Entry>& entries = append.entries;
  const std::optional<Parting> parting = FindParting(append);
  if (parting && parting->at <= append.prev.index) return absl::OkStatus();
  const uint64_t first_new = parting ? parting->at.value() : last_index() + 1;
  size_t i = 0;
  while (i < entries.size() && entries[i].index.value() < first_new) ++i;
  if (i == entries.size() || entries[i].index.value() > first_new) return absl::OkStatus();
  const consensus::Index last = Before(entries[i].index);
  const Item* last_item = Find(last);
  ledger::Place place = last_item == nullptr ? base_ : last_item->place;
  std::optional<ledger::Membership> members;
  for (; i < entries.size(); ++i) {
    const consensus::Entry& entry = entries[i];
    const auto header = ledger::DecodeEntryHeader(entry.data->header);
    if (!header.ok()) return False(entry, std::string(header.status().message()));
    if (header->term != entry.term.value()) {
      return False(entry, fmt::format("its header names term {}", header->term));
    }
    const ledger::Verdict verdict = ledger::JudgePlace(place, *header);
    if (verdict != ledger::Verdict::kAccepted) return False(entry, ledger::VerdictSentence(verdict));
    if (header->time_ms > kLatestTimeMs) return False(entry, "it is dated after the year 2200");
    // Released verifiers refuse all that follows. So a leader cannot begin later rules without the stewards.
    const bool begins_rules = header->rules > std::max(place.rules, ledger::kLastRulesThatBeginByThemselves);
    if (begins_rules && ledger::DecodePayload(*header, {}).rules != header->rules)
      return False(entry, "it begins rules that nobody has decided");
    const bool must_follow = header->kind == ledger::Kind::kConfiguration || begins_rules;
    if (must_follow || header->kind == ledger::Kind::kGovernance) {
      // Not to wait until earlier steps are applied: they may become final only together with the entries that come now.
      if (!members) members = MembersAfter(last);
      auto next = ledger::Follow(*members, entry.data->header);
      if (!next.ok() && must_follow) return False(entry, std::string(next.status().message()));
      if (next.ok()) members = *std::move(next);  // else it is refused when it is applied, too
    }
    place = ledger::After(place, *header);
  }
  return absl::OkStatus();
}

void LogTail::Forget(const Item& item) {
  if (item.membership) {
    --membership_entries_;
    steps_.erase(item.place.index);
  }
  if (!item.key) return;
  const auto found = by_digest_.find(item.signed_digest);
  if (found != by_digest_.end() && found->second.index.value() == item.place.index) by_digest_.erase(found);
}

void LogTail::PopBack() {
  const Item& item = items_.back();
  Forget(item);
  if (item.key) {
    const auto found = sequences_.find(*item.key);
    found->second.pop_back();
    if (found->second.empty()) sequences_.erase(found);
  }
  items_.pop_back();
}

void LogTail::DropThrough(uint64_t index) {
  while (!items_.empty() && items_.front().place.index <= index) {
    const Item& item = items_.front();
    base_ = item.place;
    base_tree_ = item.tree;
    Forget(item);
    if (item.key) {
      const auto found = sequences_.find(*item.key);
      found->second.pop_front();
      if (found->second.empty()) sequences_.erase(found);
    }
    items_.pop_front();
  }
}

const ledger::Configuration* LogTail::NewestConfiguration() const {
  if (membership_entries_ == 0) return nullptr;
  for (auto item = items_.rbegin(); item != items_.rend(); ++item) {
    if (item->configuration) return &*item->configuration;
  }
  return nullptr;
}

std::optional<consensus::LogPosition> LogTail::Find(const Digest& signed_digest) const {
  const auto found = by_digest_.find(signed_digest);
  if (found == by_digest_.end()) return std::nullopt;
  return found->second;
}

std::optional<uint64_t> LogTail::LastSequence(const std::string& issuer, uint32_t key_id) const {
  const auto found = sequences_.find(Key(issuer, key_id));
  if (found == sequences_.end()) return std::nullopt;
  return found->second.back();
}

}  // namespace symbolon::node
