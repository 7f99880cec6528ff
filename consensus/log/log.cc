#include "consensus/log/log.h"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::consensus {
namespace {

// How many entries fit in `max_bytes`; the first always does.
class Budget {
 public:
  explicit Budget(size_t max_bytes) : left_(max_bytes) {}
  bool Take(const Entry& entry) {
    const size_t bytes = entry.bytes();
    if (bytes > left_ && !first_) return false;
    left_ -= std::min(bytes, left_);
    first_ = false;
    return true;
  }
  bool spent() const { return left_ == 0; }
  size_t left() const { return left_; }

 private:
  size_t left_;
  bool first_ = true;
};

absl::Status TooFarApart(Index index, const Configuration& before, const Configuration& after) {
  return absl::InvalidArgumentError(
      fmt::format("configuration entry {} changes more than one voter at once, from {} to {}", index,
                  before.ToString(), after.ToString()));
}

}  // namespace

Log::Log(const LogView* view, Configuration genesis, ConfigurationReader read, size_t cache_bytes,
         TermMap terms)
    : view_(view),
      read_configuration_(std::move(read)),
      cache_bytes_(cache_bytes),
      terms_(std::move(terms)),
      configurations_(std::move(genesis)),
      durable_(terms_.last().index),
      handed_(terms_.last().index) {}

absl::StatusOr<Log> Log::Open(const LogView* view, Configuration genesis, ConfigurationReader read,
                              size_t cache_bytes) {
  ASSIGN_OR_RETURN(TermMap terms, TermMap::Load(*view));
  Log log(view, std::move(genesis), std::move(read), cache_bytes, std::move(terms));
  RETURN_IF_ERROR(log.LoadConfigurations());
  return log;
}

// The configurations are what the log says, committed or not (thesis 4.1).
absl::Status Log::LoadConfigurations() {
  ASSIGN_OR_RETURN(const std::vector<Index> indexes, view_->ConfigurationIndexes());
  for (Index index : indexes) {
    if (index <= configurations_.newest_index() || index > last().index) {
      return absl::DataLossError(fmt::format(
          "the stored list of configuration entries names entry {}, after entry {}, in a log that ends at {}",
          index, configurations_.newest_index(), last().index));
    }
    ASSIGN_OR_RETURN(const std::vector<Entry> entries, Read(index, index, 1));
    if (entries.front().kind != EntryKind::kConfiguration) {
      return absl::DataLossError(
          fmt::format("entry {} is listed as a configuration entry, but it is not one", index));
    }
    ASSIGN_OR_RETURN(Configuration next, ReadConfiguration(entries.front()));
    if (Configuration::VoterDifference(configurations_.newest(), next) > 1) {
      return absl::DataLossError(TooFarApart(index, configurations_.newest(), next).message());
    }
    configurations_.Append(index, std::move(next));
  }
  return absl::OkStatus();
}

absl::StatusOr<Configuration> Log::ReadConfiguration(const Entry& entry) const {
  if (!read_configuration_) {
    return absl::FailedPreconditionError(fmt::format(
        "entry {} is a configuration, and this node has no reader for such entries", entry.index));
  }
  absl::StatusOr<Configuration> configuration = read_configuration_(*entry.data);
  absl::Status status = configuration.ok() ? configuration->Validate() : configuration.status();
  if (!status.ok()) return Annotate(status, fmt::format("configuration entry {}", entry.index));
  return configuration;
}

absl::Status Log::CheckReadable(const std::vector<Entry>& entries) const {
  for (const Entry& entry : entries) {
    if (entry.kind == EntryKind::kConfiguration) RETURN_IF_ERROR(ReadConfiguration(entry).status());
  }
  return absl::OkStatus();
}

absl::Status Log::CheckChanges(Index prev, const std::vector<Entry>& entries) const {
  Configuration before = configurations_.At(prev);
  for (const Entry& entry : entries) {
    if (entry.kind != EntryKind::kConfiguration) continue;
    ASSIGN_OR_RETURN(Configuration after, ReadConfiguration(entry));
    if (!before.IsStepTo(after)) return TooFarApart(entry.index, before, after);
    before = std::move(after);
  }
  return absl::OkStatus();
}

absl::Status Log::Append(Entry entry) {
  assert(entry.index == Next(last().index) && entry.data != nullptr);
  if (entry.kind == EntryKind::kConfiguration) {
    ASSIGN_OR_RETURN(Configuration configuration, ReadConfiguration(entry));
    configurations_.Append(entry.index, std::move(configuration));
  }
  terms_.Append(entry.term);
  tail_bytes_ += entry.bytes();
  unpersisted_bytes_ += entry.bytes();
  tail_.push_back(std::move(entry));
  return absl::OkStatus();
}

void Log::TruncateFrom(Index first) {
  while (!tail_.empty() && tail_.back().index >= first) {
    const size_t bytes = tail_.back().bytes();
    tail_bytes_ -= bytes;
    if (tail_.back().index > durable_) unpersisted_bytes_ -= bytes;
    tail_.pop_back();
  }
  terms_.TruncateFrom(first);
  configurations_.TruncateFrom(first);
  writes_.TruncateFrom(first);
  durable_ = std::min(durable_, last().index);
  handed_ = std::min(handed_, last().index);
}

const Entry* Log::InTail(Index index) const {
  if (index < TailBegin() || index > last().index) return nullptr;
  return &tail_[index - TailBegin()];
}

absl::StatusOr<std::vector<Entry>> Log::Read(Index first, Index last_wanted, size_t max_bytes) const {
  assert(Index(1) <= first && first <= last_wanted && last_wanted <= last().index);
  Budget budget(max_bytes);
  std::vector<Entry> out;
  if (first < TailBegin()) {
    const Index stop = std::min(last_wanted, Before(TailBegin()));
    absl::StatusOr<std::vector<Entry>> read = view_->Read(first, stop, max_bytes);
    if (!read.ok()) return Annotate(read.status(), fmt::format("reading log entries {} to {}", first, stop));
    for (Entry& entry : *read) {
      const Index expected = first + out.size();
      if (entry.index != expected || entry.index > stop || TermAt(expected) != entry.term || !entry.data) {
        return absl::DataLossError(fmt::format(
            "the stored log gave entry {} of term {} where entry {} of term {} must be; it is damaged",
            entry.index, entry.term, expected, TermAt(expected).value_or(Term())));
      }
      if (!budget.Take(entry)) return out;
      out.push_back(std::move(entry));
    }
    if (out.empty())
      return absl::DataLossError(fmt::format("the stored log gave nothing for entry {}", first));
    if (out.back().index < stop) return out;
  }
  for (Index i = first + out.size(); i <= last_wanted && !(budget.spent() && !out.empty()); i = Next(i)) {
    const Entry& entry = *InTail(i);
    if (!budget.Take(entry)) break;
    out.push_back(entry);
  }
  return out;
}

Log::Batch Log::HandOut(bool hard_state, bool awaited, uint64_t tick, bool locks) {
  Batch batch;
  for (Index i = Next(handed_); i <= last().index; i = Next(i)) batch.entries.push_back(*InTail(i));
  handed_ = last().index;
  if (hard_state || locks || !batch.entries.empty() || (awaited && !writes_.empty())) {
    batch.token = writes_.Begin(batch.entries.empty() ? Index() : handed_, hard_state, tick);
  }
  return batch;
}

bool Log::Persisted(PersistToken token) {
  const std::optional<Index> proved = writes_.Complete(token);
  if (!proved) return false;
  const Index end = std::min(*proved, handed_);
  for (; durable_ < end; durable_ = Next(durable_)) unpersisted_bytes_ -= InTail(Next(durable_))->bytes();
  TrimCache();
  return true;
}

void Log::TrimCache() {
  while (!tail_.empty() && tail_.front().index <= durable_ &&
         tail_bytes_ - unpersisted_bytes_ > cache_bytes_) {
    tail_bytes_ -= tail_.front().bytes();
    tail_.pop_front();
  }
}

}  // namespace symbolon::consensus
