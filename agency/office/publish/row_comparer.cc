#include "office/publish/row_comparer.h"

#include <algorithm>
#include <utility>

#include "base/secret.h"
#include "base/status_macros.h"
#include "office/admission/former_numbers.h"
#include "office/publish/kept_values.h"
#include "office/publish/short_rows.h"
#include "office/vault/records/number_shape.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kIdsInWindow = 4096;
constexpr size_t kMostWindows = 4;
// In a shuffled table, windows are read in vain. So each one must be earned, by this many unchanged rows.
constexpr uint64_t kPriceOfWindow = 1024, kMostCredit = 8 * kPriceOfWindow;

constexpr size_t kSecretAt = 3;  // after type and version (docs/specification/formats.md section 14)

}  // namespace

Bytes AsStored(const identity::Record& record, ByteView number) {
  return EncodeRecordWithSecret(record, number, {});
}

std::optional<RecordId> RowComparer::FindInWindows(uint64_t number_key, ByteView stored) const {
  constexpr size_t kAfterSecret = kSecretAt + identity::RecordSecret::size();
  for (const Window& window : windows_) {
    const auto found = window.by_number.find(number_key);
    if (found == window.by_number.end()) continue;
    const auto [id, at, size] = found->second;
    absl::StatusOr<Bytes> plain = vault_.key().Unseal(id.value(), ByteView(window.sealed).substr(at, size));
    if (!plain.ok()) continue;  // the full comparison reports it
    const WipeOnExit wipe(*plain);
    if (!plain->starts_with(stored.substr(0, kSecretAt)) ||
        !ByteView(*plain).substr(kAfterSecret).starts_with(stored.substr(kAfterSecret)))
      continue;
    if (plain->size() == stored.size()) return id;
    const absl::StatusOr<HeldRecord> held = DecodeHeldRecord(*plain);
    if (held.ok() && !held->by_hand && held->behind.empty()) return id;
  }
  return std::nullopt;
}

absl::Status RowComparer::ReadAround(RecordId id) {
  const RecordId first = id - (id - kFirstRecord) % kIdsInWindow;
  const bool is_second = std::exchange(missed_, first) == first;
  if (!is_second || credit_ < kPriceOfWindow || std::ranges::count(windows_, first, &Window::first) > 0)
    return absl::OkStatus();
  credit_ -= kPriceOfWindow;
  Window window;
  if (windows_.size() == kMostWindows) {
    window.sealed = std::move(windows_.back().sealed);
    window.sealed.clear();
    windows_.pop_back();
  }
  window.first = first;
  window.by_number.reserve(kIdsInWindow);
  RETURN_IF_ERROR(
      vault_.records().ForEachValid(first, kIdsInWindow, [&](RecordId one, uint64_t key, ByteView sealed) {
        window.by_number[key] = {one, window.sealed.size(), sealed.size()};
        window.sealed += sealed;
      }));
  windows_.push_front(std::move(window));
  return absl::OkStatus();
}

RecordKeys RowComparer::KeysOf(const identity::Record& record, ByteView number) const {
  if (!expects_unchanged_) return vault_.search().KeysWithoutWords(record, number);
  return {.number = vault_.hashes().NumberKey(*record.type, number), .person = {}, .words = {}};
}

void RowComparer::Pause() {
  reading_.reset();
  expects_unchanged_ = std::exchange(in_windows_, 0) > std::exchange(not_in_windows_, 0);
}

absl::Status RowComparer::BeginReading(const identity::RecordType& type) {
  if (reading_) return absl::OkStatus();
  ASSIGN_OR_RETURN(reading_, vault_.search().BeginReading());
  ASSIGN_OR_RETURN(shapes_, vault_.shapes().NumberShapes(type));
  return absl::OkStatus();
}

absl::Status RowComparer::Expect(const std::vector<Expected>& rows) {
  if (!vault_.is_on_server() || rows.empty() || expects_unchanged_) return absl::OkStatus();
  const identity::RecordType& type = *rows[0].record->type;
  RETURN_IF_ERROR(BeginReading(type));
  std::vector<uint64_t> numbers, persons;
  for (const auto& [record, number, keys] : rows) {
    numbers.push_back(keys->number.value_or(0));
    if (keys->person) persons.push_back(*keys->person);
    std::ranges::copy(OtherNumberKeys(vault_, *record, number, shapes_), std::back_inserter(numbers));
  }
  return reading_->Expect(numbers, persons);
}

absl::StatusOr<Comparison> RowComparer::Compare(identity::Record& record, ByteView number,
                                                const RecordKeys& keys, ByteView stored,
                                                std::optional<RowStatus> status) {
  const bool reads_ahead = !stored.empty() && keys.number;
  if (const auto id = reads_ahead ? FindInWindows(*keys.number, stored) : std::nullopt) {
    credit_ = std::min(credit_ + 1, kMostCredit);
    ++in_windows_;
    ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(*id));
    return access == Access::kChange ? Comparison{Known::kUnchanged, id, {}} : OfOtherOffice(id);
  }
  ++not_in_windows_;
  RETURN_IF_ERROR(BeginReading(*record.type));
  RecordKeys asked{keys.number, keys.person, {}, keys.not_before};
  if (!asked.person) asked.person = vault_.hashes().PersonKey(record);
  ASSIGN_OR_RETURN(bool may_know, reading_->MayKnow(asked));
  for (const uint64_t key : OtherNumberKeys(vault_, record, number, shapes_)) {
    if (may_know) break;
    ASSIGN_OR_RETURN(may_know, reading_->MayKnow({key, {}, {}, keys.not_before}));
  }
  // What the survey has called a stranger is not searched for again.
  if (!may_know && keys.not_before == kNoRecord) {
    ASSIGN_OR_RETURN(const auto before_merge, vault_.search().KeysBeforeMerge(record, number));
    may_know = !before_merge.empty() || !ErasedSpellings(vault_, record, number).empty();
  }
  if (!may_know) return Comparison{Known::kNew, {}, {}, false, /*is_stranger=*/true};
  RETURN_IF_ERROR(CompleteShortRow(vault_, record, number));
  ASSIGN_OR_RETURN(Comparison found, CompareWithVault(vault_, record, number, status));
  if (const std::optional<identity::Record> kept = WithKeptValues(kept_, number, record, found)) {
    record = *kept;
    const ValueHashes stated = std::move(found.merge.row);
    ASSIGN_OR_RETURN(found, CompareWithVault(vault_, record, number, status));
    // The source has not followed a correction by hand, although the kept value now stands in its row.
    if (found.merge.notes) {
      for (auto& [slot, hash] : found.merge.notes->last_rows[LineageOf(vault_.log().author().source.name)]) {
        if (stated.contains(slot)) hash = stated.at(slot);
      }
    }
    if (!found.unmerged) found.unmerged = std::make_shared<const identity::Record>(*kept);
    return found;
  }
  if (reads_ahead && found.known == Known::kUnchanged && found.newest) {
    credit_ = std::min(credit_ + 1, kMostCredit);
    RETURN_IF_ERROR(ReadAround(*found.newest));
  }
  return found;
}

}  // namespace symbolon::office
