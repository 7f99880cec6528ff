#include "office/vault/search/record_search.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "identity/same_person.h"
#include "identity/travel_documents.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/search/people_index.h"
#include "office/vault/search/postgres_index.h"
#include "office/vault/search/record_finder.h"
#include "office/vault/search/vault_with_search.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

constexpr char kIsFiledUnderKey[] = "SELECT 1 FROM records WHERE id = ? AND number = ?";

// The series has small letters, which no number has.
Bytes NumberInSeries(ByteView series, ByteView number) {
  return series.empty() ? Bytes(number) : fmt::format("{} {}", series, WithoutSpelling(number));
}

// Returns the records that an office has ever filed under a number, including erased ones, and whether each still has it.
absl::StatusOr<std::map<RecordId, bool>> HoldersOfNumber(VaultWithSearch& vault,
                                                         const identity::RecordType& type, ByteView number,
                                                         OfficeId office) {
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault.shapes().NumberShapes(type));
  std::vector<Bytes> spellings = OtherSpellings(number, shapes);
  spellings.emplace_back(number);
  std::map<RecordId, bool> holders;
  for (const Bytes& spelling : spellings) {
    if (!SeparatorsAgree(number, spelling)) continue;
    const uint64_t key = vault.hashes().NumberKey(type, spelling, office);
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault.search().WithNumberKey(key));
    ASSIGN_OR_RETURN(const bool has_ended, RecoveryNotes(vault).HasEnded(key));
    if (has_ended && ids.empty()) holders[kNoRecord] = true;
    for (const RecordId id : ids) {
      ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
      ASSIGN_OR_RETURN(holders[newest], vault.storage().database().HasRow(kIsFiledUnderKey, newest, key));
    }
  }
  return holders;
}

// No status counts here, or repeating a revocation or an erasure would reach the next person with that number.
absl::StatusOr<bool> IsMeantByNumber(VaultWithSearch& vault, RecordId id, const HeldRecord& held,
                                     ByteView number, std::optional<OfficeId> named) {
  if (!Filings(vault).is_used()) return true;
  ASSIGN_OR_RETURN(auto others,
                   HoldersOfNumber(vault, *held.record.type, number, named.value_or(*held.office)));
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
  const auto own = others.extract(newest);
  if (own && own.mapped()) return true;
  ASSIGN_OR_RETURN(const std::vector<Bytes> numbers, Filings(vault).NumbersOf(id));
  // A part of a former number names nobody. Other words, such as a name with a number, still do.
  if (!own && (named || !HasSpellingOf(numbers, number)))
    return others.empty() && std::ranges::none_of(numbers, [&](const Bytes& one) {
             return WithoutSpelling(one).find(WithoutSpelling(number)) != Bytes::npos;
           });
  if (others.empty()) return true;
  if (named && std::ranges::any_of(others, [](const auto& other) { return other.second; })) return false;
  return WithReason(
      absl::FailedPreconditionError("several records have or had this number: write OFFICE:NUMBER with the "
                                    "present number, or give the person's names or --attestation"),
      "ambiguous_number");
}

}  // namespace

absl::StatusOr<std::vector<RecordId>> RecordSearch::Find(std::string_view words, size_t most) {
  ASSIGN_OR_RETURN(RecordPage page, FindPage(vault_, {std::string(words)}, most));
  return std::move(page.ids);
}

absl::StatusOr<std::vector<RecordId>> RecordSearch::FindMeant(std::string_view words, size_t most) {
  constexpr size_t kMostPassedOver = 500;  // Thousands of other offices may have this number, too.
  const ReadScope reads(database_);
  ASSIGN_OR_RETURN(RecordPage page, FindPage(vault_, {std::string(words)}, most + kMostPassedOver));
  const auto number = identity::RegisterNumberInParts(page.named ? WithoutOffice(words) : words);
  if (!number.ok() || number->find_first_of("0123456789") == Bytes::npos) {
    page.ids.resize(std::min(page.ids.size(), most));
    return std::move(page.ids);
  }
  const OfficeId own = vault_.log().office();
  std::vector<RecordId> found;
  std::set<OfficeId> with_number;
  for (const RecordId id : page.ids) {
    if (found.size() == most) break;
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    ASSIGN_OR_RETURN(const Bytes filed, Filings(vault_).FiledNumber(id, held->number));
    const bool repeats =
        vault_.hashes().HasLocalNumbers(*held->record.type) &&
        WithoutSpelling(held->number + " " + filed).find(WithoutSpelling(*number)) != Bytes::npos;
    if (repeats && !page.named && own != kWholeAgency && held->office != own) continue;
    ASSIGN_OR_RETURN(const bool is_meant, IsMeantByNumber(vault_, id, *held, *number, page.named));
    if (!is_meant) continue;
    if (repeats) with_number.insert(*held->office);
    found.push_back(id);
  }
  if (with_number.size() < 2) return found;
  return WithReason(absl::FailedPreconditionError(
                        "several offices have this number: write OFFICE:NUMBER, with the office's code"),
                    "ambiguous_number");
}

absl::StatusOr<std::optional<RecordId>> RecordSearch::FindValid(std::string_view words) {
  constexpr size_t kMostVersions = 100;
  ASSIGN_OR_RETURN(const std::vector<RecordId> found, FindMeant(words, kMostVersions));
  const auto number = identity::RegisterNumberInParts(WithoutOffice(words));
  std::vector<RecordId> valid, exact;  // 0012 and 12 may be two people
  for (const RecordId id : found) {
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    if (version.standing != Standing::kValid) continue;
    valid.push_back(id);
    ASSIGN_OR_RETURN(const HeldRecord held, vault_.records().Record(id));
    ASSIGN_OR_RETURN(const Bytes filed, Filings(vault_).FiledNumber(id, held.number));
    if (number.ok() && (held.number == *number || filed == *number)) exact.push_back(id);
  }
  const std::vector<RecordId>& meant = exact.empty() ? valid : exact;
  return meant.size() == 1 ? std::optional(meant[0]) : std::nullopt;
}

absl::StatusOr<std::vector<RecordId>> RecordSearch::WithNumber(const identity::RecordType& type,
                                                               ByteView number) {
  ASSIGN_OR_RETURN(const RecordIndex::Hold hold, index_.HoldStill());
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, WithNumberKey(vault_.hashes().NumberKey(type, number)));
  std::vector<RecordId> newest;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const bool is_replaced, database_.HasRow(sql::kNextVersion, id));
    if (!is_replaced) newest.push_back(id);
  }
  return newest;
}

absl::StatusOr<std::optional<RecordId>> RecordSearch::Newest(const identity::RecordType& type,
                                                             ByteView number) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> found, WithNumber(type, number));
  if (found.size() == 1) return found[0];
  std::optional<RecordId> newest;
  for (const RecordId id : found) {
    // A former number counts only if nobody else has had it.
    ASSIGN_OR_RETURN(const bool is_filed,
                     database_.HasRow(kIsFiledUnderKey, id, vault_.hashes().NumberKey(type, number)));
    if (!is_filed) continue;
    if (!newest) newest = id;
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
    if (held.ok() && held->number == number) return id;
  }
  return newest;
}

absl::StatusOr<std::optional<RecordId>> RecordSearch::NewestLike(const identity::Record& record,
                                                                 ByteView number) {
  if (identity::TravelKindOf(record).empty()) return Newest(*record.type, number);
  ASSIGN_OR_RETURN(const std::vector<RecordId> found, WithNumber(*record.type, number));
  std::optional<RecordId> newest;
  for (const RecordId id : found) {
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
    if (held.ok() && identity::SeriesOf(held->record) != identity::SeriesOf(record)) continue;
    if (held.ok() && held->number == number) return id;
    if (!newest) newest = id;
  }
  return newest;
}

uint64_t RecordSearch::EndedKey(const identity::Record& record, ByteView number,
                                std::optional<OfficeId> office, ByteView series) const {
  return vault_.hashes().NumberKey(
      *record.type, NumberInSeries(series.empty() ? identity::SeriesOf(record) : Bytes(series), number),
      office);
}

absl::StatusOr<std::vector<RecordId>> RecordSearch::WithNumberKey(uint64_t key) {
  return index_.Find(RecordIndex::kNumber, key);
}

absl::StatusOr<bool> RecordSearch::HasErased(const identity::RecordType& type, ByteView number) {
  return index_.Visit(RecordIndex::kNumber, vault_.hashes().NumberKey(type, number), [&](uint64_t id) {
    return database_.HasRow("SELECT 1 FROM records WHERE id = ? AND sealed IS NULL", id);
  });
}

absl::StatusOr<std::optional<Bytes>> RecordSearch::SamePerson(const identity::Record& record, ByteView number,
                                                              Standing standing, RecordId* its_id) {
  RecordId id{};
  ASSIGN_OR_RETURN(const std::optional<HeldRecord> twin,
                   FindDuplicate(record, number, KeysWithoutWords(record, number), std::nullopt, standing,
                                 /*as_actor=*/true, &id));
  if (!twin) return std::nullopt;
  if (its_id != nullptr) *its_id = id;
  return NumberToShow(id);
}

absl::StatusOr<Bytes> RecordSearch::NumberToShow(RecordId id) {
  ASSIGN_OR_RETURN(const HeldRecord held, vault_.records().Record(id));
  if (*held.office == kWholeAgency || held.office == vault_.log().office()) return held.number;
  ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault_).Get(*held.office));
  return office.code + ":" + held.number;
}

absl::StatusOr<std::optional<HeldRecord>> RecordSearch::FindDuplicate(const identity::Record& record,
                                                                      ByteView number, const RecordKeys& keys,
                                                                      std::optional<RecordId> not_indexed,
                                                                      Standing standing, bool as_actor,
                                                                      RecordId* its_id) {
  std::optional<HeldRecord> twin;
  if (!keys.person) return twin;
  const auto look_at = [&](uint64_t id) -> absl::StatusOr<bool> {
    absl::StatusOr<HeldRecord> other = vault_.records().Record(RecordId(id));
    if (absl::IsNotFound(other.status())) return false;
    RETURN_IF_ERROR(other.status());
    if (other->standing != standing || other->record.type != record.type ||
        (as_actor && !MaySee(vault_.log().actor(), *other)) ||
        (other->number == number &&
         vault_.hashes().NumberKey(*record.type, number, other->office) == keys.number))
      return false;
    Bytes mark = identity::PersonMark(record), other_mark = identity::PersonMark(other->record);
    const WipeOnExit wipe(mark), wipe_other(other_mark);
    if (mark == other_mark) twin = *std::move(other);
    if (twin && its_id != nullptr) *its_id = RecordId(id);
    return twin.has_value();
  };
  if (keys.not_before != kAfterAllRecords)
    RETURN_IF_ERROR(index_.Visit(RecordIndex::kPerson, *keys.person, look_at, keys.not_before).status());
  if (!twin && not_indexed) RETURN_IF_ERROR(look_at(not_indexed->value()).status());
  return twin;
}

RecordKeys RecordSearch::KeysOf(const HeldRecord& held, std::optional<OfficeId> office) const {
  RecordKeys keys = KeysWithoutWords(held.record, held.number, office);
  const std::vector<Bytes> words = SearchWords(held.record, held.number), people = PeopleKeysOf(held);
  keys.words.reserve(words.size() + people.size());
  for (const Bytes& word : words) keys.words.push_back(vault_.key().WordHash(word));
  for (const Bytes& key : people) keys.words.push_back(vault_.key().WordHash(key));
  return keys;
}

RecordKeys RecordSearch::KeysWithoutWords(const identity::Record& record, ByteView number,
                                          std::optional<OfficeId> office) const {
  return {vault_.hashes().NumberKey(*record.type, number, office), vault_.hashes().PersonKey(record), {}};
}

// A record that is erased or damaged is still found by its number.
absl::StatusOr<std::vector<IndexedRecord>> RecordSearch::KeysBetween(
    RecordId first, uint64_t count, const std::function<RecordKeys(const HeldRecord&)>& keys_of) {
  ASSIGN_OR_RETURN(Statement get,
                   database_.Use("SELECT id, number, sealed FROM records WHERE id >= ? AND id < ?"));
  get.Bind(0, first).Bind(1, first + count);
  for (std::vector<IndexedRecord> records;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return records;
    IndexedRecord& record = records.emplace_back(IndexedRecord{RecordId(get.Integer(0)), {}});
    const absl::StatusOr<HeldRecord> held = vault_.records().Unsealed(record.id, get.Blob(2));
    if (held.ok()) record.keys = keys_of ? keys_of(*held) : KeysOf(*held);
    if (absl::IsFailedPrecondition(held.status())) return held.status();  // a newer program can read it
    record.keys.number = get.Integer(1);
  }
}

absl::StatusOr<std::map<uint64_t, bool>> RecordSearch::KeysBeforeMerge(const identity::Record& record,
                                                                       ByteView number) {
  const identity::RecordType& type = *record.type;
  std::map<uint64_t, bool> tried, known;
  std::vector<Bytes> spellings, former;
  for (const MergedVault& merged : vault_.merged()) {
    const bool is_own = !vault_.hashes().HasLocalNumbers(type) || merged.office == vault_.log().office();
    if (!merged.has_ended_numbers ||
        (!is_own && std::ranges::count(Filings(vault_).Lineage(type), merged.office) == 0) ||
        !MayHaveExistedAt(record, merged.time_ms))
      continue;
    if (spellings.empty()) {
      ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(type));
      spellings = OtherSpellings(number, shapes);
      spellings.emplace_back(number);
      former = ShorterNumbers(record, number, shapes);
      std::ranges::move(NumbersWithYear(record, number, shapes), std::back_inserter(former));
    }
    const auto key_of = [&](ByteView spelling) {
      return merged.key.NumberHash(fmt::format("{}:{}", type.name, identity::WithoutZerosInFront(spelling)));
    };
    const auto add = [&](const Bytes& spelling) {
      tried[key_of(spelling)] |= is_own && SeparatorsAgree(number, spelling);
    };
    tried.emplace(DoubtKey(key_of(number)), false);
    tried[key_of(NumberInSeries(identity::SeriesOf(record), number))] |= is_own;
    for (const Bytes& one : former) tried.emplace(key_of(one), false);
    for (const Bytes& spelling : spellings) {
      add(spelling);
      if (SeparatorsAgree(number, spelling))
        tried[merged.key.NumberHash(fmt::format("revoked {}:{}", type.name, spelling))] = is_own;
    }
    tried[merged.key.NumberHash(
        fmt::format("format 0 {}:{}", type.name, record.values[type.key_slot].value_or("")))] = is_own;
    if (merged.has_shapeless) ForEachSpelling(number, add);
  }
  if (tried.empty()) return known;
  std::vector<uint64_t> keys;
  keys.reserve(tried.size());
  for (const auto& [key, is_close] : tried) keys.push_back(key);
  ASSIGN_OR_RETURN(keys, PostgresIndex(database_).KnownNumbers(keys));
  for (const uint64_t key : keys) known[key] = tried[key];
  return known;
}

absl::StatusOr<RecordSearch::Reading> RecordSearch::BeginReading() {
  ASSIGN_OR_RETURN(RecordIndex::Hold hold, index_.HoldStill());
  ASSIGN_OR_RETURN(
      const bool has_other_numbers,
      database_.HasRow(
          "SELECT 1 FROM settings WHERE name > 'format 0 ' AND name < 'format 0!' UNION ALL "
          "SELECT 1 FROM settings WHERE name > 'revoked ' AND name < 'revoked!' UNION ALL "
          "SELECT 1 FROM ended_numbers UNION ALL SELECT 1 FROM holds WHERE not_valid > 0 LIMIT 1"));
  return Reading(std::move(hold), has_other_numbers);
}

absl::StatusOr<bool> RecordSearch::Reading::MayKnow(const RecordKeys& keys) const {
  if (has_other_numbers_ || !keys.number) return true;
  const auto any = [](uint64_t) -> absl::StatusOr<bool> { return true; };
  ASSIGN_OR_RETURN(const bool has_number,
                   hold_->Visit(RecordIndex::kNumber, *keys.number, any, keys.not_before));
  if (has_number || !keys.person) return has_number;
  return hold_->Visit(RecordIndex::kPerson, *keys.person, any, keys.not_before);
}

absl::Status RecordSearch::Reading::Expect(const std::vector<uint64_t>& numbers,
                                           const std::vector<uint64_t>& persons) const {
  RETURN_IF_ERROR(hold_->Expect(RecordIndex::kNumber, numbers));
  return hold_->Expect(RecordIndex::kPerson, persons);
}

// One transaction, so an interruption leaves the B-trees as they were.
absl::Status RecordSearch::ExpectRecords(uint64_t count, const std::function<void(uint64_t)>& on_rebuilding) {
  // Below these, B-trees are fast enough.
  constexpr uint64_t kManyNewRecords = 1000, kLargeVault = 10'000;
  if (count < kManyNewRecords) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const RecordId end, vault_.records().NextId());
  if (end - kFirstRecord + count <= kLargeVault) return absl::OkStatus();
  ASSIGN_OR_RETURN(const bool has_begun, BeginRuns(on_rebuilding));
  if (!has_begun) return absl::OkStatus();
  RETURN_IF_ERROR(transaction.Commit());
  return database_.PurgeDeleted();
}

absl::StatusOr<bool> RecordSearch::BeginRuns(const std::function<void(uint64_t)>& on_rebuilding) {
  constexpr uint64_t kRecordsIndexedAtOnce = 32'768;
  ASSIGN_OR_RETURN(const bool begins, index_.BeginRuns());
  if (!begins) return false;
  ASSIGN_OR_RETURN(const RecordId end, vault_.records().NextId());
  on_rebuilding(end - kFirstRecord);
  for (RecordId first = kFirstRecord; first < end; first += kRecordsIndexedAtOnce) {
    ASSIGN_OR_RETURN(const std::vector<IndexedRecord> records, KeysBetween(first, kRecordsIndexedAtOnce));
    RETURN_IF_ERROR(index_.Add(records));
  }
  RETURN_IF_ERROR(PeopleIndex(vault_).NoteIndexedBelow(end));
  return true;
}

}  // namespace symbolon::office
