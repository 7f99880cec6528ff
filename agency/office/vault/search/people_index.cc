#include "office/vault/search/people_index.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "absl/strings/str_join.h"
#include "base/status_macros.h"
#include "identity/canonical/number.h"
#include "office/model/by_hand.h"
#include "office/model/cause.h"
#include "office/rules/death.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/postgres.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/upgrade_progress.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/records/duplicate_pairs.h"
#include "office/vault/search/vault_with_search.h"
#include "office/vault/sources/publications.h"
#include "office/vault/tasks/pair_store.h"

namespace symbolon::office {

namespace {

// A number that a record states of another one must not select it for a change. No search word has a space.
constexpr char kStatedNumber[] = "stated ";

Bytes KeyOfStated(ByteView number) {
  return kStatedNumber + identity::WithoutZerosInFront(number);
}

// An older release loses the keys when it rebuilds the indexes as runs. So each layout has its own mark.
absl::StatusOr<const char*> NameOfPeopleMark(Database& database) {
  ASSIGN_OR_RETURN(const uint64_t format, database.is_server() ? kSharedFormat : database.Format());
  return format >= kFormatWithRuns ? "people below" : "people in words below";
}

// A version is stored under its shortest period, so a mere year asks for each of its days.
std::vector<Bytes> PeriodsToAsk(const NamedPerson& person) {
  std::vector<Bytes> periods = PeriodsOf(person.birth_date);
  if (periods.size() != 2) return periods;
  for (int month = 1; month <= 12; ++month) {
    for (int day = month; day <= 31; ++day)
      periods.push_back(fmt::format("{}{:02}{:02}", periods[0], month, day));
  }
  return periods;
}

// Without a year only the search words help. There, one word may be two, and two may be one.
std::set<Bytes> SearchesByName(const NamedPerson& person) {
  std::set<Bytes> searches;
  for (auto [family, given] : person.names) {
    searches.insert(absl::StrJoin(family, " ") + " " + absl::StrJoin(given, " "));
    family.push_back(absl::StrJoin(family, ""));
    given.push_back(absl::StrJoin(given, ""));
    for (const Bytes& one : family) {
      for (const Bytes& other : given) {
        const Bytes both = fmt::format("{} {}", one, other);
        for (size_t at = 0; at < both.size(); ++at) searches.insert(Bytes(both).insert(at, " "));
      }
    }
  }
  return searches;
}

bool HasNewLinks(const NamedPerson& person, std::set<Bytes>& followed) {
  const size_t before = followed.size();
  for (const auto& keys : {NumbersOf(person), NameKeys(person, {person.birth_date})})
    followed.insert(keys.begin(), keys.end());
  return followed.size() > before;
}

// Compares `person` with the record's subject as that was before its corrections.
Likeness CompareWithFormerIdentity(const NamedPerson& person, const HeldRecord& held) {
  const auto is_former = [&](uint64_t mark) { return held.former.marks.contains(mark); };
  if (held.former.marks.empty() || std::ranges::none_of(IdentityMarks(person), is_former))
    return Likeness::kNone;
  NamedPerson then = SubjectsOf(held.record)[0];
  then.names = person.names;
  then.birth_date = person.birth_date;
  return ComparePeople(person, then);
}

// If such a birth has the former identity of another, that one was misnamed, as twins often are.
bool IsOwnValidBirth(const PersonMatch& match) {
  return match.person.is_newborn && match.likeness == Likeness::kSame &&
         match.held.standing == Standing::kValid;
}

void AddFirstKeyHashes(const VaultKey& key, const NamedPerson& person, std::set<uint64_t>& hashes) {
  for (const Bytes& one : NameKeys(person, {PeriodsOf(person.birth_date)[0]}))
    hashes.insert(key.first().WordHash(one));
}

PersonMatch CompareSubjects(const NamedPerson& person, const identity::Record* source, PersonMatch match) {
  const bool was_corrected = source != nullptr && WasPersonCorrected(match.held);
  for (NamedPerson& subject : SubjectsOf(match.held.record)) {
    const Likeness likeness = std::max(
        ComparePeople(person, subject),
        was_corrected ? ComparePeople(SubjectsOf(WithPersonCorrected(*source, match.held))[0], subject)
                      : Likeness::kNone);
    if (likeness <= match.likeness) continue;
    match.likeness = likeness;
    match.person = std::move(subject);
  }
  return match;
}

std::vector<uint64_t> WordHashes(const VaultKey& key, const std::vector<Bytes>& words) {
  std::vector<uint64_t> hashes(words.size());
  std::ranges::transform(words, hashes.begin(), [&](const Bytes& word) { return key.WordHash(word); });
  return hashes;
}

std::vector<Bytes> KeysByNumber(const NamedPerson& person) {
  std::vector<Bytes> keys;
  for (const Bytes& number : NumbersOf(person)) keys.insert(keys.end(), {number, kStatedNumber + number});
  return keys;
}

std::vector<Bytes> KeysByName(const NamedPerson& person, const identity::Record* source) {
  std::vector<Bytes> keys = NameKeys(person, PeriodsToAsk(person));
  for (const uint64_t mark : IdentityMarks(person)) keys.push_back(FormerIdentityKey(mark));
  if (source != nullptr) keys.push_back(KeyBeforeCorrection(*source));
  return keys;
}

// This decrypts nothing, so that a thousand namesakes cost one statement. Causes are stored under a record's first version.
absl::StatusOr<std::vector<RecordId>> ThoseWithHistory(Database& database, const std::vector<RecordId>& ids) {
  // Subqueries leave a server no choice but its indexes. In SQLite, joins are three times as fast.
  static constexpr char kOnServer[] = R"(SELECT one FROM unnest(CAST(?1 AS BIGINT[])) AS asked (one)
    WHERE (SELECT standing <> 0 OR replaces IS NOT NULL FROM records WHERE id = one)
    OR (SELECT 1 FROM causes WHERE record = one LIMIT 1) = 1
    OR (SELECT (SELECT 1 FROM causes WHERE kind = ?2 AND notice = id LIMIT 1) FROM notices WHERE record = one LIMIT 1) = 1)";
  // While older releases may write to a file, it can have suspensions without a cause.
  static constexpr char kInFile[] =
      R"(SELECT records.id FROM json_each(CAST(?1 AS TEXT)) CROSS JOIN records ON records.id = value
    LEFT JOIN causes ON causes.record = records.id LEFT JOIN notices ON notices.record = records.id
    WHERE standing <> 0 OR replaces IS NOT NULL OR causes.record IS NOT NULL
    OR (notices.id IS NOT NULL AND EXISTS (SELECT 1 FROM causes WHERE kind = ?2 AND notice = notices.id))
    OR (NOT EXISTS (SELECT 1 FROM settings WHERE name = 'former causes retired')
      AND EXISTS (SELECT 1 FROM settings WHERE name > 'suspended ' AND name < 'suspended!')
      AND EXISTS (SELECT 1 FROM settings WHERE name = 'suspended ' ||
        (SELECT attestation + records.id - first FROM batches WHERE first <= records.id ORDER BY first DESC LIMIT 1))))";
  const Bytes list =
      database.is_server() ? BigintArray(Untyped(ids)) : fmt::format("[{}]", fmt::join(Untyped(ids), ","));
  return database.Integers<RecordId>(database.is_server() ? SqlText(kOnServer) : SqlText(kInFile), list,
                                     uint64_t{Cause::kDeath});
}

}  // namespace

bool MayFollowFormerIdentity(const Actor& actor, const HeldRecord& held) {
  return !held.former.is_confidential || HasWholeVault(actor) ||
         (!actor.is_visiting && held.office == actor.office);
}

Bytes FormerIdentityKey(uint64_t mark) {
  return fmt::format("formerly {}", mark);
}

std::vector<Bytes> PeopleKeysOf(const HeldRecord& held) {
  std::vector<Bytes> keys;
  for (const NamedPerson& person : SubjectsOf(held.record)) {
    for (Bytes& key : NameKeys(person, {PeriodsOf(person.birth_date)[0]})) keys.push_back(std::move(key));
  }
  for (const std::string_view name : {"birth_registration_number", "replaces_document_number",
                                      "travel_document_number", "passport_number"}) {
    if (const ByteView number = held.record.Get(name); !number.empty()) keys.push_back(KeyOfStated(number));
  }
  for (const uint64_t mark : held.former.marks) keys.push_back(FormerIdentityKey(mark));
  if (WasPersonCorrected(held)) keys.push_back(KeyBeforeCorrection(held.record, *held.by_hand));
  return keys;
}

// It asks for the same keys as Find, so that a server needs no further round trip.
absl::StatusOr<std::vector<PersonMatch>> PeopleIndex::RestrictedBirthsOf(const NamedPerson& person) {
  std::vector<PersonMatch> matches;
  if (person.personal_number.empty()) return matches;
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                   vault_.record_index().FindAnyWord(WordHashes(vault_.key(), KeysByNumber(person))));
  for (const RecordId id : std::set(ids.begin(), ids.end())) {
    absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    if (held->is_restricted && held->standing != Standing::kToReplace &&
        AreBirthsWithOneNumber(SubjectsOf(held->record)[0], person))
      matches.push_back({id, *std::move(held)});
  }
  return matches;
}

absl::StatusOr<std::vector<RecordId>> PeopleIndex::Restricted(uint64_t most) {
  return vault_.storage().database().Integers<RecordId>(
      "SELECT id FROM owners WHERE is_restricted = 1 LIMIT ?", most);
}

absl::StatusOr<std::vector<RecordId>> PeopleIndex::StatingAnyOf(const std::vector<Bytes>& numbers) {
  std::vector<Bytes> keys;
  keys.reserve(numbers.size());
  for (const Bytes& number : numbers) keys.push_back(KeyOfStated(number));
  ASSIGN_OR_RETURN(std::vector<RecordId> ids,
                   vault_.record_index().FindAnyWord(WordHashes(vault_.key(), keys)));
  std::ranges::sort(ids);
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

void PeopleIndex::ExpectStating(ByteView number) {
  vault_.storage().database().Expect(sql::kWithAnyWord,
                                     BigintArray(WordHashes(vault_.key(), {KeyOfStated(number)})));
}

void PeopleIndex::Expect(const NamedPerson& person, const identity::Record* source) {
  for (const std::vector<Bytes>& keys : {KeysByName(person, source), KeysByNumber(person)}) {
    if (!keys.empty())
      vault_.storage().database().Expect(sql::kWithAnyWord, BigintArray(WordHashes(vault_.key(), keys)));
  }
}

absl::StatusOr<std::vector<RecordId>> PeopleIndex::Candidates(const NamedPerson& person,
                                                              const identity::Record* source, bool by_name) {
  RecordIndex& index = vault_.record_index();
  if (by_name && vault_.is_on_server()) Expect(person, source);
  ASSIGN_OR_RETURN(std::vector<RecordId> ids,
                   by_name ? index.FindAnyWord(WordHashes(vault_.key(), KeysByName(person, source)))
                           : std::vector<RecordId>());
  const bool lacks_year = PeriodsOf(person.birth_date).size() == 1;
  for (const Bytes& search : by_name&& lacks_year ? SearchesByName(person) : std::set<Bytes>()) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> more,
                     index.FindWords(WordHashes(vault_.key(), SearchWords(search)), SIZE_MAX));
    ids.insert(ids.end(), more.begin(), more.end());
  }
  const auto sort_and_unique = [&] {
    std::ranges::sort(ids);
    ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  };
  sort_and_unique();
  if (namesakes_ == kWithHistory && ids.size() > kManyNamesakes) {
    ASSIGN_OR_RETURN(ids, ThoseWithHistory(vault_.storage().database(), ids));
  }
  ASSIGN_OR_RETURN(const auto by_number, index.FindAnyWord(WordHashes(vault_.key(), KeysByNumber(person))));
  ids.insert(ids.end(), by_number.begin(), by_number.end());
  sort_and_unique();
  return ids;
}

absl::StatusOr<std::vector<PersonMatch>> PeopleIndex::Find(const NamedPerson& person,
                                                           const identity::Record* source) {
  return Matches(person, source, /*by_name=*/true);
}

absl::StatusOr<std::vector<PersonMatch>> PeopleIndex::Matches(const NamedPerson& person,
                                                              const identity::Record* source, bool by_name) {
  const ReadScope reads = vault_.CacheReads();
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, Candidates(person, source, by_name));
  for (const RecordId id : ids) vault_.storage().database().Expect(sql::kRecord, id);
  std::vector<PersonMatch> matches;
  std::set<RecordId> renamed_births;
  bool has_own_birth = false;
  for (const RecordId id : ids) {
    absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    if (held->standing == Standing::kToReplace) continue;

    const bool looks_back = MayFollowFormerIdentity(vault_.log().actor(), *held);
    PersonMatch match = CompareSubjects(person, looks_back ? source : nullptr, {id, *std::move(held)});
    has_own_birth |= IsOwnValidBirth(match);
    if (const Likeness former = looks_back ? CompareWithFormerIdentity(person, match.held) : Likeness::kNone;
        former > match.likeness) {
      match.likeness = former;
      match.person = SubjectsOf(match.held.record)[0];
      if (match.person.is_newborn) renamed_births.insert(id);
    }
    if (match.likeness != Likeness::kNone) matches.push_back(std::move(match));
  }
  for (PersonMatch& match : matches) {
    if (has_own_birth && renamed_births.contains(match.id))
      match.likeness = ComparePeople(person, match.person);
  }
  std::erase_if(matches, [](const PersonMatch& match) { return match.likeness == Likeness::kNone; });
  return matches;
}

absl::StatusOr<std::vector<PersonMatch>> PeopleIndex::FindByFormerIdentity(const HeldRecord& held) {
  std::vector<PersonMatch> matches;
  if (held.former.keys.empty() || !MayFollowFormerIdentity(vault_.log().actor(), held)) return matches;
  std::vector<uint64_t> hashes;
  hashes.reserve(held.former.keys.size());
  for (const uint64_t key : held.former.keys) hashes.push_back(vault_.key().FromFirstWordHash(key));
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault_.record_index().FindAnyWord(hashes));
  for (const RecordId id : std::set(ids.begin(), ids.end())) {
    absl::StatusOr<HeldRecord> other = vault_.records().Record(id);
    if (absl::IsNotFound(other.status())) continue;
    RETURN_IF_ERROR(other.status());
    const auto likeness = [&](const NamedPerson& subject) {
      return CompareWithFormerIdentity(subject, held);
    };
    const NamedPerson best = std::ranges::max(SubjectsOf(other->record), {}, likeness);
    if (likeness(best) != Likeness::kNone && other->standing != Standing::kToReplace)
      matches.push_back({id, *std::move(other), best, likeness(best), /*is_linked=*/true});
  }
  if (held.record.type->name == "birth" && std::ranges::any_of(matches, IsOwnValidBirth)) matches.clear();
  return matches;
}

// What a wrong table has said, or a death that named the wrong person, links nobody.
absl::Status PeopleIndex::KeepFormerIdentity(HeldRecord& next) {
  if (!next.replaces) return absl::OkStatus();
  const absl::StatusOr<HeldRecord> old = vault_.records().Record(*next.replaces);
  if (!old.ok()) return absl::IsNotFound(old.status()) ? absl::OkStatus() : old.status();
  FormerIdentities& former = next.former;
  former.is_confidential |= old->former.is_confidential || next.is_adoption;
  if (!ProvesIdentity(*next.record.type)) return absl::OkStatus();
  former.marks = old->former.marks;
  former.keys = old->former.keys;
  const NamedPerson before = SubjectsOf(old->record)[0];
  const std::set<uint64_t> then = IdentityMarks(before), now = IdentityMarks(SubjectsOf(next.record)[0]);
  if (then == now) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Ending ending, old->standing == Standing::kEnded
                                            ? Publications(vault_).EndingOf(*next.replaces)
                                            : Ending::kUnknown);
  if (vault_.log().author().publication != Author::kUndoing && ending != Ending::kUndone) {
    former.marks.insert(then.begin(), then.end());
    AddFirstKeyHashes(vault_.key(), before, former.keys);
  }
  for (const uint64_t mark : now) former.marks.erase(mark);
  return absl::OkStatus();
}

absl::StatusOr<std::set<uint64_t>> PeopleIndex::FormerKeysFor(const HeldRecord& held, const VaultKey& other) {
  ASSIGN_OR_RETURN(const std::vector<PersonMatch> matches, FindByFormerIdentity(held));
  std::set<uint64_t> keys;
  for (const PersonMatch& match : matches) AddFirstKeyHashes(other, match.person, keys);
  return keys;
}

absl::StatusOr<std::vector<PersonMatch>> PeopleIndex::FindLinked(const NamedPerson& person,
                                                                 const identity::Record* source) {
  std::map<RecordId, PersonMatch> best;
  std::vector<NamedPerson> links = {person};
  std::set<Bytes> followed;
  HasNewLinks(person, followed);
  for (size_t i = 0; i < links.size(); ++i) {
    // Otherwise each of many namesakes would be compared with all the others.
    const bool by_name = i == 0 || StatesOtherName(links[i], person);
    ASSIGN_OR_RETURN(std::vector<PersonMatch> found, Matches(links[i], i == 0 ? source : nullptr, by_name));
    for (size_t j = 0; j < found.size(); ++j) {
      PersonMatch match = std::move(found[j]);
      const RecordId id = match.id;
      const bool is_by_former_name =
          i > 0 && by_name && ComparePeople(links[i], match.person) < match.likeness;
      if (i > 0 && !std::exchange(match.is_linked, true) && !is_by_former_name)
        match.likeness = CompareThrough(person, links[i], match.person);
      if (match.likeness <= (best.contains(id) ? best.at(id).likeness : Likeness::kNone)) continue;
      if (match.likeness == Likeness::kSame && match.held.standing == Standing::kValid &&
          MaySee(vault_.log().actor(), match.held) &&
          MayFollowFormerIdentity(vault_.log().actor(), match.held)) {
        if (HasNewLinks(match.person, followed)) links.push_back(match.person);
        ASSIGN_OR_RETURN(std::vector<PersonMatch> older, FindByFormerIdentity(match.held));
        std::ranges::move(older, std::back_inserter(found));
      }
      best.insert_or_assign(id, std::move(match));
    }
  }
  std::vector<PersonMatch> all;
  all.reserve(best.size());
  for (auto& [id, match] : best) all.push_back(std::move(match));
  return all;
}

absl::StatusOr<std::optional<std::vector<RecordId>>> PeopleIndex::NotValid(uint64_t most) {
  Database& database = vault_.storage().database();
  ASSIGN_OR_RETURN(
      std::vector<RecordId> ids,
      database.Integers<RecordId>("SELECT id FROM records WHERE standing <> 0 AND sealed IS NOT NULL LIMIT ?",
                                  most + 1));
  ASSIGN_OR_RETURN(
      const std::vector<AttestationNumber> suspended,
      database.Integers<AttestationNumber>("SELECT CAST(substr(name, 11) AS BIGINT) FROM settings WHERE "
                                           "name > 'suspended ' AND name < 'suspended!' LIMIT ?",
                                           most + 1));
  ASSIGN_OR_RETURN(
      const std::vector<RecordId> deaths,
      database.Integers<RecordId>("SELECT notices.record FROM causes JOIN notices ON notices.id = notice "
                                  "WHERE kind = ? AND is_lifted = 0 AND notices.record IS NOT NULL LIMIT ?",
                                  uint64_t{Cause::kDeath}, most + 1));
  if (ids.size() + suspended.size() + deaths.size() > most) return std::nullopt;
  for (const RecordId death : deaths) {
    ASSIGN_OR_RETURN(ids.emplace_back(), vault_.records().NewestVersionOf(death));
  }
  for (const AttestationNumber attestation : suspended) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault_.records().ByAttestation(attestation));
    if (id) ids.push_back(*id);
  }
  return ids;
}

absl::Status PeopleIndex::NotePairs(const HeldRecord& held, uint64_t number_key) {
  for (const RecordId id : held.to_compare) {
    ASSIGN_OR_RETURN(const RecordId newest, vault_.records().NewestVersionOf(id));
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(newest));
    if (version.erased) continue;
    ASSIGN_OR_RETURN(const HeldRecord other, vault_.records().Record(newest));
    RETURN_IF_ERROR(NoteDuplicates(vault_, number_key, *held.office, other));
    ASSIGN_OR_RETURN(const bool is_suspended, vault_.records().IsSuspended(version.attestation));
    if (!IsRestricted(other) || (version.standing == Standing::kValid && !is_suspended)) continue;
    RETURN_IF_ERROR(PairStore(vault_.storage().database())
                        .MarkAsRepeat(number_key, vault_.hashes().NumberKey(*other.record.type, other.number,
                                                                            other.office)));
  }
  return absl::OkStatus();
}

absl::Status PeopleIndex::CatchUp(UpgradeProgress* progress) {
  constexpr uint64_t kIndexedAtOnce = 32'768;
  Database& database = vault_.storage().database();
  RETURN_IF_ERROR(SweepErased());
  while (true) {
    ASSIGN_OR_RETURN(const char* const mark, NameOfPeopleMark(database));
    ASSIGN_OR_RETURN(const std::optional<uint64_t> below, Settings(database).Number(mark));
    ASSIGN_OR_RETURN(const RecordId end, vault_.records().NextId());
    const RecordId first = RecordId::From(below).value_or(kFirstRecord),
                   next = std::min(first + kIndexedAtOnce, end);
    if (first == end) return absl::OkStatus();
    if (progress != nullptr) progress->Advance(first - kFirstRecord);
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
    ASSIGN_OR_RETURN(const std::optional<uint64_t> meanwhile, Settings(database).Number(mark));
    if (meanwhile != below) continue;
    // The mark moves back if a batch was withdrawn, because its ids are used again.
    if (first < end) RETURN_IF_ERROR(Reindex(first, next - first));
    RETURN_IF_ERROR(Settings(database).Set(mark, next.value()));
    RETURN_IF_ERROR(transaction.Commit());
  }
}

absl::Status PeopleIndex::NoteIndexedBelow(RecordId end) {
  ASSIGN_OR_RETURN(const char* const mark, NameOfPeopleMark(vault_.storage().database()));
  return Settings(vault_.storage().database()).Set(mark, end.value());
}

absl::Status PeopleIndex::Reindex(RecordId first, uint64_t count) {
  ASSIGN_OR_RETURN(std::vector<IndexedRecord> records, vault_.search().KeysBetween(first, count));
  for (IndexedRecord& record : records) record.keys.number.reset();
  RETURN_IF_ERROR(vault_.record_index().Remove(records));
  return vault_.record_index().Add(records);
}

absl::Status PeopleIndex::SweepErased() {
  Database& database = vault_.storage().database();
  ASSIGN_OR_RETURN(const bool is_due, database.HasRow(sql::kHasUnswept));
  if (!is_due) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
  ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, database.Integers("SELECT id FROM unswept ORDER BY id"));
  RETURN_IF_ERROR(vault_.record_index().RemoveWordsOf(ids));
  ASSIGN_OR_RETURN(
      const std::vector<RecordId> used_again,
      database.Integers<RecordId>("SELECT id FROM unswept JOIN records USING (id) WHERE sealed IS NOT NULL"));
  for (const RecordId id : used_again) RETURN_IF_ERROR(Reindex(id, 1));
  RETURN_IF_ERROR(database.Run("DELETE FROM unswept"));
  return transaction.Commit();
}

absl::Status PeopleIndex::NoteSwept(RecordId id) {
  return vault_.storage().database().Run("DELETE FROM unswept WHERE id = ?", id);
}

}  // namespace symbolon::office
