#include "office/vault/sources/publications.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/catalogue/catalogue.h"
#include "office/rules/undo.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {
namespace {

// A merged vault's publications are numbered like the lines of its log, and stay sealed with its key.
constexpr uint64_t kFirstMergedPublication = uint64_t{1} << kMergedShift;

constexpr char kVisibleUndone[] = "undone as far as visible";

std::string HandedOverUndoneSetting(uint64_t number, OfficeId office) {
  return fmt::format("undone as far as handed over {} {}", number, office.value());
}

std::string VisibleUndoneSetting(uint64_t number) {
  return fmt::format("{} {}", kVisibleUndone, number);
}

Bytes EncodeChangedValues(const std::map<uint8_t, ChangedValue>& values) {
  Writer out;
  for (const auto& [slot, value] : values)
    out.U8(slot).Fixed(value.before).Fixed(value.after).Fixed(value.in_register).Vec16(value.typed);
  return out.Take();
}

// Releases before 0.5.0 noted no source.
void ReadPublicationTexts(ByteView plain, Publication& one) {
  Reader in(plain, "publication");
  for (std::string* const text : {&one.by, &one.name, &one.source_name}) {
    if (in.remaining() > 0) *text = in.Vec32("text", 0, plain.size());
  }
}

}  // namespace

Publications::Publications(VaultWithRecords& vault)
    : vault_(vault), database_(vault.storage().database()), current_(vault.log().author().publication) {}

absl::StatusOr<Publication> Publications::Get(uint64_t number) {
  absl::Status unknown = WithReason(
      absl::NotFoundError(fmt::format(
          "this office has no publication {}: `symbolon records publications` lists them", number)),
      "no_such_publication");
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith("SELECT time, office, type, state, sealed FROM publications WHERE publication = ?",
                        number));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return unknown;
  Publication one{number, get.Integer(0), OfficeId(get.Integer(1)),
                  identity::FindStoredType(static_cast<uint16_t>(get.Integer(2)), 1),
                  static_cast<Publication::State>(get.Integer(3))};
  const Actor& actor = vault_.log().actor();
  ASSIGN_OR_RETURN(const bool is_within, Offices(vault_).IsWithin(one.office, actor.office));
  if (one.type == nullptr) return unknown;
  // Nobody else can undo the restricted records that were handed over to this office.
  if (one.state == Publication::kUndoing && actor.office != one.office) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> own, RestrictedVersionsOf(number, Access::kChange));
    one.is_handed_over = !own.empty();
  }
  const bool may_see =
      is_within && MaySee(actor, {.number = {}, .record = identity::Record(*one.type), .office = one.office});
  if (!may_see && !one.is_handed_over) return unknown;
  ASSIGN_OR_RETURN(const Bytes plain, Unseal(number, get.Blob(4)));
  ReadPublicationTexts(plain, one);
  if (one.is_handed_over) {
    ASSIGN_OR_RETURN(const auto done,
                     Settings(database_).Number(HandedOverUndoneSetting(number, actor.office)));
    if (done) one.state = Publication::kUndone;
    return one;
  }
  ASSIGN_OR_RETURN(const std::vector<RecordId> hidden, RestrictedVersionsOf(number, Access::kHidden));
  if (hidden.empty()) return one;
  ASSIGN_OR_RETURN(const auto counts, CountsOf(number));
  if (std::ranges::all_of(counts, [](const auto& count) { return count.second == 0; })) return unknown;
  ASSIGN_OR_RETURN(const auto undone_by, Settings(database_).Number(VisibleUndoneSetting(number)));
  if (undone_by && (actor.office != one.office || OfficeId(*undone_by) == one.office))
    one.state = Publication::kUndone;
  return one;
}

absl::StatusOr<std::vector<RecordId>> Publications::RestrictedVersionsOf(uint64_t number, Access wanted) {
  std::vector<RecordId> found;
  if (HasWholeVault(vault_.log().actor())) return found;
  // Protection statuses are restricted without a mark. Only those that have left the publishing office matter here.
  const SqlText sql = SqlText::Intern(fmt::format(
      "SELECT id FROM publication_batches JOIN owners ON id >= first AND id < first + count WHERE {0} "
      "UNION SELECT id FROM publication_events JOIN owners USING (id) WHERE {0}",
      "publication = ?1 AND (is_restricted = 1 OR "
      "office <> (SELECT office FROM publications WHERE publication = ?1 AND type = ?2))"));
  const uint64_t status_type = identity::FindRecordType("protection_status")->type;
  ASSIGN_OR_RETURN(const auto restricted, database_.Integers<RecordId>(sql, number, status_type));
  for (const RecordId id : restricted) {
    ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(id));
    if (access == wanted) found.push_back(id);
  }
  return found;
}

absl::Status Publications::NoteVisibleUndone(const Publication& one) {
  const OfficeId office = vault_.log().actor().office;
  return Settings(database_).Set(
      one.is_handed_over ? HandedOverUndoneSetting(one.number, office) : VisibleUndoneSetting(one.number),
      office.value());
}

absl::StatusOr<std::vector<uint64_t>> Publications::UnfinishedUndos() {
  ASSIGN_OR_RETURN(const auto noted, Settings(database_).Numbers(kVisibleUndone));
  std::vector<uint64_t> numbers;
  for (const auto& [number, office] : noted) {
    const absl::StatusOr<Publication> one = Get(std::stoull(number));
    if (!absl::IsNotFound(one.status())) RETURN_IF_ERROR(one.status());
    if (one.ok() && one->state == Publication::kUndoing) numbers.push_back(one->number);
  }
  return numbers;
}

absl::StatusOr<std::vector<Publication>> Publications::List(uint64_t before, size_t most) {
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> numbers,
      database_.Integers("SELECT publication FROM publications ORDER BY time DESC, publication DESC"));
  std::vector<Publication> all;
  for (auto at = before == 0 ? numbers.begin() : std::ranges::find(numbers, before);
       at != numbers.end() && all.size() < most; ++at) {
    absl::StatusOr<Publication> one = Get(*at);
    if (*at == before || absl::IsNotFound(one.status())) continue;
    ASSIGN_OR_RETURN(all.emplace_back(), std::move(one));
  }
  return all;
}

absl::StatusOr<std::vector<Publication>> Publications::OfTable(uint64_t source, uint64_t since_ms) {
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> numbers,
      database_.Integers("SELECT publication FROM publications WHERE source = ? AND office = ? AND time >= ? "
                         "ORDER BY time, publication",
                         source, vault_.log().office(), since_ms));
  std::vector<Publication> all;
  for (const uint64_t number : numbers) {
    absl::StatusOr<Publication> one = Get(number);
    if (absl::IsNotFound(one.status())) continue;
    ASSIGN_OR_RETURN(all.emplace_back(), std::move(one));
  }
  return all;
}

absl::StatusOr<std::map<RecordEvent::Kind, uint64_t>> Publications::CountsOf(uint64_t number) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith("SELECT kind, count(*) FROM publication_events WHERE publication = ?1 GROUP BY kind "
                        "UNION ALL SELECT 0, added FROM publication_batches WHERE publication = ?1",
                        number));
  std::map<RecordEvent::Kind, uint64_t> counts;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    counts[static_cast<RecordEvent::Kind>(get.Integer(0))] += get.Integer(1);
  }
  ASSIGN_OR_RETURN(const std::vector<RecordId> hidden, RestrictedVersionsOf(number, Access::kHidden));
  for (const RecordId id : hidden) {
    ASSIGN_OR_RETURN(const RecordHistory history, HistoryForUndo(id));
    for (const RecordEvent& event : history) {
      if (event.publication == number && event.version == id) --counts[event.kind];
    }
  }
  return counts;
}

absl::StatusOr<std::vector<RecordId>> Publications::VersionsOf(uint64_t number) {
  return database_.Integers<RecordId>(
      "SELECT id FROM publication_batches JOIN records ON id >= first AND id < first + count WHERE "
      "publication = ?1 "
      "UNION SELECT id FROM publication_events WHERE publication = ?1 ORDER BY 1",
      number);
}

absl::StatusOr<bool> Publications::WasPartial(uint64_t source) {
  return database_.HasRow("SELECT 1 FROM publications WHERE source = ? AND was_partial = 1", source);
}

absl::StatusOr<RecordHistory> Publications::HistoryOf(RecordId id) {
  ASSIGN_OR_RETURN(RecordHistory history, HistoryForUndo(id));
  std::erase_if(history, std::mem_fn(&RecordEvent::EndsProvisional));
  return history;
}

absl::StatusOr<RecordHistory> Publications::HistoryForUndo(RecordId id) {
  ASSIGN_OR_RETURN(std::vector<RecordId> versions, vault_.records().AllVersions(id));
  std::ranges::sort(versions);
  RecordHistory history;
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith("SELECT publication, state FROM (SELECT * FROM publication_batches WHERE first <= ?1 "
                        "ORDER BY first DESC LIMIT 1) "
                        "AS batch JOIN publications USING (publication) WHERE ?1 < first + count",
                        versions[0]));
  ASSIGN_OR_RETURN(const bool is_of_table, get.Step());
  if (is_of_table)
    history.push_back(
        {versions[0], RecordEvent::kAdded, get.Integer(0), get.Integer(1) >= Publication::kUndoing});
  for (const RecordId version : versions) RETURN_IF_ERROR(AddEvents(version, history));
  return history;
}

absl::StatusOr<Ending> Publications::EndingOf(RecordId id) {
  ASSIGN_OR_RETURN(const RecordHistory history, HistoryOf(id));
  if (const std::optional<Ending> ending = EndingBy(history)) return *ending;
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, VersionsAcrossMoves(vault_, id));
  // If an undoing has held the record back, it is still that table which has revoked it.
  const bool by_table = std::ranges::any_of(history, [&](const RecordEvent& event) {
    return event.kind == RecordEvent::kRevoked && std::ranges::count(versions, event.version) > 0;
  });
  return by_table ? Ending::kByTable : Ending::kUnknown;
}

absl::StatusOr<std::vector<RecordId>> VersionsAcrossMoves(VaultWithRecords& vault, RecordId id) {
  std::vector<RecordId> ids = {id};
  if (vault.network().moves() == 0) return ids;
  const auto moves_since = [](const Version& version) {
    return version.attestation.value_or(AttestationNumber()).value() / kOfPredecessor;
  };
  ASSIGN_OR_RETURN(Version version, vault.records().Get(id));
  while (version.replaces) {
    ASSIGN_OR_RETURN(const Version before, vault.records().Get(*version.replaces));
    if (moves_since(before) <= moves_since(version)) break;
    ids.push_back(before.id);
    version = before;
  }
  return ids;
}

absl::StatusOr<Ending> Publications::EndingOfNumber(uint64_t key) {
  ASSIGN_OR_RETURN(const bool by_table,
                   database_.HasRow("SELECT 1 FROM publication_numbers WHERE number = ?", key));
  return by_table ? Ending::kByTable : Ending::kUnknown;
}

absl::StatusOr<std::string> Publications::SourceOfEndedNumber(uint64_t key) {
  ASSIGN_OR_RETURN(const auto number,
                   database_.Integer("SELECT publication FROM publication_numbers WHERE number = ?", key));
  return number ? SourceOf(*number) : std::string();
}

absl::StatusOr<std::string> Publications::SourceOf(uint64_t number) {
  ASSIGN_OR_RETURN(Statement get,
                   database_.UseWith("SELECT sealed FROM publications WHERE publication = ?", number));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  ASSIGN_OR_RETURN(const Bytes texts, found ? Unseal(number, get.Blob(0)) : Bytes());
  Publication publication;
  ReadPublicationTexts(texts, publication);
  return std::move(publication.source_name);
}

absl::StatusOr<bool> Publications::HasUndone() {
  return database_.HasRow("SELECT 1 FROM publications WHERE state >= ? LIMIT 1",
                          uint64_t{Publication::kUndoing});
}

absl::StatusOr<uint64_t> Publications::Begin(const Publication& publication) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(
      const auto last,
      database_.Integer("SELECT publication FROM publications WHERE publication < ? ORDER BY 1 DESC LIMIT 1",
                        kFirstMergedPublication));
  const uint64_t number = last.value_or(0) + 1;
  const Bytes sealed = vault_.key().Seal(VaultKey::Sealed::kPublication, number,
                                         Writer()
                                             .Vec32(vault_.log().actor().name)
                                             .Vec32(publication.name)
                                             .Vec32(vault_.log().author().source.name)
                                             .Take());
  RETURN_IF_ERROR(database_.Run("INSERT INTO publications VALUES (?, ?, ?, ?, 0, ?, ?, ?)", number,
                                publication.time_ms, vault_.log().office(),
                                uint64_t{StoredNumberOf(*publication.type)}, publication.source,
                                uint64_t{publication.was_partial}, sealed));
  RETURN_IF_ERROR(transaction.Commit());
  return number;
}

absl::Status Publications::Advance(uint64_t number, Publication::State state) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(database_.Run("UPDATE publications SET state = ?1 WHERE publication = ?2 AND state < ?1",
                                uint64_t{state}, number));
  if (state != Publication::kUndoing) return transaction.Commit();
  // They would revoke without a note, and that would pass for the work of this undoing.
  RETURN_IF_ERROR(RefuseOlderPrograms(database_));
  for (const SqlText sql : SqlList{"DELETE FROM ended_numbers WHERE number IN (SELECT number FROM "
                                   "publication_numbers WHERE publication = ?)",
                                   "DELETE FROM publication_numbers WHERE publication = ?"})
    RETURN_IF_ERROR(database_.Run(sql, number));
  RETURN_IF_ERROR(vault_.log().Add({Act::kUndo, {}, fmt::format("publication {}", number)}));
  return transaction.Commit();
}

absl::Status Publications::Note(RecordEvent::Kind kind, const std::vector<RecordId>& ids) {
  if (ids.empty() || (current_ == 0 && kind != RecordEvent::kRevoked)) return absl::OkStatus();
  Rows events{4};
  for (const RecordId id : ids) events.Add(id).Add(uint64_t{kind}).Add(current_).AddNull();
  return Store(events);
}

// A clerk who undoes a thief's revocation decides nothing about the record, so undoing its table must still revoke it.
absl::StatusOr<bool> Publications::WasOnlyEndedByOthers(RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
  if (!version.undecided) return false;
  ASSIGN_OR_RETURN(const RecordHistory history, HistoryOf(id));
  return !EndingBy(history);
}

absl::Status Publications::NoteBatch(const VaultBatch& batch) {
  if (current_ == Author::kUndoing) return absl::OkStatus();
  Rows events{4};
  uint64_t added = 0;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    const HeldRecord& held = batch.records[i];
    const auto add = [&](RecordEvent::Kind kind) -> Rows& {
      return events.Add(batch.first + i).Add(uint64_t{kind}).Add(current_);
    };
    const bool is_revoked = held.standing == Standing::kToRevoke;
    if (is_revoked && current_ != 0) add(RecordEvent::kRevoked).AddNull();
    if (!held.replaces) ++added;
    if (!held.replaces || is_revoked) continue;
    const absl::StatusOr<HeldRecord> before = vault_.records().Record(*held.replaces);
    if (absl::IsNotFound(before.status())) {  // It has expired, so there are no former values.
      add(RecordEvent::kReturned).AddNull();
      continue;
    }
    RETURN_IF_ERROR(before.status());
    const bool returns = before->standing == Standing::kEnded;
    ASSIGN_OR_RETURN(const bool is_repair,
                     current_ == 0 && returns ? WasOnlyEndedByOthers(*held.replaces) : false);
    if (current_ == 0 && returns && !is_repair) add(RecordEvent::kReturned).AddNull();
    if (current_ == 0) continue;
    Bytes plain = EncodeChangedValues(ChangedValues(*before, held.record));
    const WipeOnExit wipe(plain);
    add(returns ? RecordEvent::kReturned : RecordEvent::kCorrected)
        .Add(vault_.key().Seal(VaultKey::Sealed::kPublication, current_, plain));
  }
  RETURN_IF_ERROR(Store(events));
  if (current_ == 0) return absl::OkStatus();
  return database_.Run("INSERT INTO publication_batches VALUES (?, ?, ?, ?)", batch.first,
                       uint64_t{batch.records.size()}, added, current_);
}

absl::Status Publications::NoteEndedNumber(uint64_t key) {
  if (current_ == 0) return database_.Run("DELETE FROM publication_numbers WHERE number = ?", key);
  return database_.Run("INSERT INTO publication_numbers VALUES (?, ?) ON CONFLICT DO NOTHING", key, current_);
}

absl::Status Publications::MoveBatch(RecordId first, uint64_t count, std::optional<RecordId> to) {
  if (!to) {
    RETURN_IF_ERROR(database_.Run("DELETE FROM publication_batches WHERE first = ?", first));
    return database_.Run("DELETE FROM publication_events WHERE id >= ? AND id < ?", first, first + count);
  }
  RETURN_IF_ERROR(database_.Run("UPDATE publication_batches SET first = ? WHERE first = ?", to, first));
  return database_.Run("UPDATE publication_events SET id = id - ?1 + ?3 WHERE id >= ?1 AND id < ?2", first,
                       first + count, to);
}

absl::Status Publications::ForgetRevocations(const std::vector<RecordId>& ids) {
  for (const RecordId id : ids)
    RETURN_IF_ERROR(database_.Run("DELETE FROM publication_events WHERE id = ? AND kind = ?", id,
                                  uint64_t{RecordEvent::kRevoked}));
  return absl::OkStatus();
}

absl::Status Publications::DestroyFormerValues(const IdRanges& versions) {
  for (const auto& [first, last] : versions.ranges())
    RETURN_IF_ERROR(
        database_.Run("UPDATE publication_events SET former = NULL WHERE id BETWEEN ? AND ?", first, last));
  return absl::OkStatus();
}

// What has made the version comes first, and a clerk's revocation last. A merged vault's publications are older than ours.
absl::Status Publications::AddEvents(RecordId id, RecordHistory& history) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith(
          "SELECT kind, publication, state, source, former, sealed, office FROM publication_events LEFT JOIN "
          "publications USING (publication) "
          "WHERE id = ? ORDER BY kind > 2, publication = 0, publication < ?, publication, kind",
          id, kFirstMergedPublication));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    history.push_back({id, static_cast<RecordEvent::Kind>(get.Integer(0)), get.Integer(1),
                       get.Integer(2) >= Publication::kUndoing, get.Integer(3)});
    if (!get.IsNull(5)) {
      ASSIGN_OR_RETURN(const Bytes texts, Unseal(get.Integer(1), get.Blob(5)));
      Publication publication;
      ReadPublicationTexts(texts, publication);
      history.back().source_name = std::move(publication.source_name);
      history.back().office = OfficeId(get.Integer(6));
    }
    if (get.IsNull(4)) continue;
    ASSIGN_OR_RETURN(Bytes plain, Unseal(get.Integer(1), get.Blob(4)));
    const WipeOnExit wipe(plain);
    Reader in(plain, "former values");
    while (in.ok() && in.remaining() > 0) {
      const uint8_t slot = in.U8("slot");
      history.back().values[slot] = {in.Fixed32("before"), in.Fixed32("after"), in.Fixed32("register"),
                                     Bytes(in.Vec16("typed"))};
    }
    RETURN_IF_ERROR(in.ExpectEnd());
  }
}

// Undoing adds no events: it makes the records what their histories say. A move to a successor network decides nothing.
absl::Status Publications::Store(const Rows& events) {
  if (current_ == Author::kUndoing || vault_.network().is_moving()) return absl::OkStatus();
  if (current_ != 0) {
    ASSIGN_OR_RETURN(const auto state,
                     database_.Integer("SELECT state FROM publications WHERE publication = ?", current_));
    if (state >= uint64_t{Publication::kUndoing})
      return absl::FailedPreconditionError(
          "somebody has undone this publication meanwhile: see `symbolon log show`");
  }
  return database_.Insert("publication_events", events);
}

absl::StatusOr<Bytes> Publications::Unseal(uint64_t number, ByteView sealed) const {
  const auto merged = std::ranges::find(vault_.merged(), number >> kMergedShift, &MergedVault::number);
  const VaultKey& key = merged == vault_.merged().end() ? vault_.key() : merged->key;
  std::optional<Bytes> plain =
      key.Unseal(VaultKey::Sealed::kPublication, number % kFirstMergedPublication, sealed);
  if (plain) return *std::move(plain);
  return absl::DataLossError(
      fmt::format("{}: publication {} was damaged or changed: restore a backup", database_.file(), number));
}

absl::Status Publications::HandOver(OfficeId from, OfficeId to) {
  return database_.Run("UPDATE publications SET office = ?2 WHERE office = ?1", from, to);
}

absl::Status AddEndedNumber(Database& database, uint64_t key) {
  return database.Run("INSERT INTO ended_numbers VALUES (?) ON CONFLICT DO NOTHING", key);
}

}  // namespace symbolon::office
