#include "office/waiting/waiting.h"

#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <cstdint>
#include <set>
#include <string_view>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/json.h"
#include "files/atomic_file.h"
#include "identity/same_person.h"
#include "office/admission/known.h"
#include "office/publish/file_source.h"
#include "office/publish/survey.h"
#include "office/publish/table_numbering.h"
#include "office/rules/admission_words.h"
#include "office/rules/people.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/office_log.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/staff/drafts.h"
#include "tables/proposal/proposal.h"
#include "tables/table/spreadsheet_text.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostClosedAtOnce = 500;

// Returns an SQL expression for the first id of the table's batch that has this version, or NULL if it is not imported.
std::string ImportedBatchOf(std::string_view id) {
  return fmt::format(
      "(SELECT first FROM publication_batches WHERE first + count > {0} AND first = "
      "(SELECT max(first) FROM publication_batches WHERE first <= {0}))",
      id);
}

// Returns SQL that selects the newest ?3 ids that are not imported. `newest_below` is an expression for the newest
// candidate below the id {0}. The recursion jumps over each imported batch, where a filter would visit all of its rows.
std::string WithoutImportedIds(std::string_view newest_below) {
  const std::string batch = ImportedBatchOf("one");
  return fmt::format(
      "WITH RECURSIVE walk (one, taken) AS (SELECT {0}, CAST(0 AS BIGINT) UNION ALL "
      "SELECT {1}, taken + CASE WHEN {2} IS NULL THEN 1 ELSE 0 END FROM walk "
      "WHERE one IS NOT NULL AND taken < ?3) "
      "SELECT one AS id FROM walk WHERE one IS NOT NULL AND taken < ?3 AND {2} IS NULL",
      fmt::format(fmt::runtime(newest_below), INT64_MAX),
      fmt::format(fmt::runtime(newest_below), "coalesce(" + batch + ", one)"), batch);
}

constexpr char kDeleteUnprinted[] = "DELETE FROM unprinted WHERE id <= ?";
constexpr char kDeleteRefusal[] = "DELETE FROM refused WHERE refusal = ?";
constexpr char kReadPair[] =
    "SELECT one, other, time, pair FROM twins LEFT JOIN repeats ON pair = id WHERE id = ?";
constexpr char kDeletePair[] = "DELETE FROM twins WHERE id = ?";

bool AreStillAlike(const identity::Record& a, const identity::Record& b) {
  return identity::PersonMark(a) == identity::PersonMark(b) ||
         ComparePeople(SubjectsOf(a)[0], SubjectsOf(b)[0]) == Likeness::kSame;
}

// Each loop takes one round trip, and names the keys of the next.
absl::Status ExpectPairs(Vault& vault, Database& database, std::span<const uint64_t> pairs) {
  ReadAhead ahead(vault);
  std::vector<uint64_t> numbers;
  std::vector<RecordId> ids;
  for (const uint64_t pair : pairs) database.Expect(kReadPair, pair);
  for (const uint64_t pair : pairs) {
    ASSIGN_OR_RETURN(Statement get, database.UseWith(kReadPair, pair));
    RETURN_IF_ERROR(get.Step().status());
    for (const int column : {0, 1}) ahead.Number(numbers.emplace_back(get.Integer(column)));
  }
  for (const uint64_t number : numbers) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.search().WithNumberKey(number));
    for (const RecordId id : versions) ahead.Version(ids.emplace_back(id));
  }
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    if (version.attestation) ahead.Attestation(*version.attestation);
  }
  return absl::OkStatus();
}

absl::Status WaitsNoMore() {
  return WithReason(absl::NotFoundError("this waits no more: it was published, dismissed or too old"),
                    "waits_no_more");
}

// The comment of an open question quotes cells, perhaps of rows that were published.
std::string WithoutQuotedCells(std::string mapping) {
  const std::string_view mark = kOpenQuestion;
  for (size_t at = 0; (at = mapping.find(mark, at)) != std::string::npos;) {
    at += mark.size();
    mapping.erase(at, mapping.find('\n', at) - at);
  }
  return mapping;
}

}  // namespace

struct Waiting::Row {
  std::string mark;  // what is the same when it is refused again
  Bytes number;
  std::string text;
  bool needs_decision =
      false;  // It is kept even if its number was erased, because it may be somebody else's.
};

absl::StatusOr<Waiting> Waiting::Open(Vault& vault, uint64_t now_ms) {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, vault.Connect());
  Waiting waiting(vault, std::move(database), now_ms);
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*waiting.database_));
  for (const char* const sql : kForgetOldWaiting) RETURN_IF_ERROR(waiting.database_->Run(sql, now_ms));
  RETURN_IF_ERROR(transaction.Commit());
  return waiting;
}

uint64_t Waiting::MarkOf(const std::string& text) const {
  const OfficeId office = vault_->log().office();
  return vault_->key().NumberHash(office == kWholeAgency ? "refused:" + text
                                                         : fmt::format("refused@{}:{}", office, text));
}

// Given `office = ?`, a server may walk through all offices' rows by id. A range and this order leave it only the office's index.
absl::StatusOr<std::vector<uint64_t>> Waiting::Own(Kind kind, uint64_t most, std::optional<uint64_t> only,
                                                   uint64_t last_id, std::string_view condition) {
  const Actor& actor = vault_->log().actor();
  const std::string assigned = fmt::format("FROM assigned WHERE kind = {}", int{kind});
  const std::string is_own =
      HasWholeVault(actor)
          ? "0 = ?4"
          : fmt::format("coalesce((SELECT min(office + 0) {} AND item = id), 0) = ?4", assigned);
  const std::string ids = actor.office == kWholeAgency
                              ? fmt::format("id FROM {} WHERE {} AND id BETWEEN ?1 AND ?2 AND {} ORDER BY",
                                            kind == kRefusal ? "refusals" : "twins", is_own,
                                            fmt::format(fmt::runtime(condition), "id"))
                              : fmt::format(
                                    "item {} AND office BETWEEN ?4 AND ?4 AND item + 0 BETWEEN ?1 AND ?2 "
                                    "AND {} ORDER BY office DESC, kind DESC,",
                                    assigned, fmt::format(fmt::runtime(condition), "item"));
  const char* const sql = InternSql(fmt::format("SELECT {} 1 DESC LIMIT ?3", ids));
  return database_->Integers(sql, only.value_or(0), only.value_or(last_id), most, actor.office);
}

// `print_tasks` is filled here and in bounded steps, so that publishing pays nothing for it. What it lacks yet is searched.
absl::StatusOr<std::string> Waiting::OwnUnprinted(RecordId& below, Imports imports) {
  constexpr char kPosition[] = "print tasks below";
  constexpr uint64_t kFew = 100, kInOneStep = 20'000, kMostSteps = 16;
  if (HasWholeVault(vault_->log().actor())) {
    return imports == Imports::kIncluded
               ? "SELECT id FROM unprinted WHERE id >= ?1 AND id >= ?2 ORDER BY id DESC LIMIT ?3"
               : WithoutImportedIds(
                     "(SELECT max(id) FROM unprinted WHERE id >= ?1 AND id >= ?2 AND id < {0})");
  }
  ASSIGN_OR_RETURN(const RecordId settled, vault_->records().FirstUnsettled());
  ASSIGN_OR_RETURN(const auto stored, Settings(*database_).Number(kPosition));
  below = RecordId(stored.value_or(0));
  for (uint64_t step = 0; step < kMostSteps && below + kFew < settled; ++step) {
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
    ASSIGN_OR_RETURN(const auto meanwhile, Settings(*database_).Number(kPosition));
    if (meanwhile.value_or(0) != below.value()) break;  // Another program is at it.
    const RecordId first = std::exchange(below, std::min(settled, below + kInOneStep));
    RETURN_IF_ERROR(
        database_->Run("INSERT INTO print_tasks SELECT id, coalesce(office, 0) FROM unprinted LEFT JOIN "
                       "owners USING (id) WHERE id >= ? AND id < ? ON CONFLICT DO NOTHING",
                       first, below));
    RETURN_IF_ERROR(Settings(*database_).Set(kPosition, below.value()));
    RETURN_IF_ERROR(transaction.Commit());
  }
  const std::string newer = vault_->log().office() == kWholeAgency
                                ? "unprinted LEFT JOIN owners USING (id) WHERE coalesce(office, 0)"
                                : "owners JOIN unprinted USING (id) WHERE office";
  if (imports == Imports::kLeftOut) {
    // Each database needs its own form to jump into the index by office and id.
    const std::string older =
        database_->is_server() ? "office >= ?1 AND (office, id) < (?1, {0})" : "office = ?1 AND id < {0}";
    return WithoutImportedIds(
        fmt::format("coalesce((SELECT id FROM {} = ?1 AND id >= ?2 AND id < {{0}} ORDER BY id DESC LIMIT 1), "
                    "(SELECT id FROM print_tasks WHERE {} ORDER BY office DESC, id DESC LIMIT 1))",
                    newer, older));
  }
  return fmt::format(
      "SELECT id FROM (SELECT id FROM {} = ?1 AND id >= ?2 ORDER BY id DESC LIMIT ?3) AS newer UNION "
      "SELECT id FROM (SELECT id FROM print_tasks WHERE office BETWEEN ?1 AND ?1 ORDER BY office DESC, "
      "id DESC LIMIT ?3) AS older "
      "ORDER BY id DESC LIMIT ?3",
      newer);
}

absl::Status Waiting::Keep(const Unpublished& head, const identity::RecordType* type,
                           const std::vector<Row>& rows) {
  const VaultKey& key = vault_->key();
  ASSIGN_OR_RETURN(const bool is_shared, vault_->log().IsIndexed());
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  ASSIGN_OR_RETURN(
      const auto made,
      database_->Integers("INSERT INTO refusals (time, sealed) VALUES (?, x'') RETURNING id", now_ms_));
  const uint64_t id = made.at(0);
  const OfficeId office = vault_->log().office();
  if (office != kWholeAgency)
    RETURN_IF_ERROR(database_->Insert("assigned", Rows{3}.Add(id).Add(uint64_t{0}).Add(office)));
  uint64_t place = 0;
  for (const Row& row : rows) {
    std::optional<uint64_t> number;
    if (!row.number.empty()) {
      number = vault_->hashes().NumberKey(*type, row.number);
      ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_->search().WithNumberKey(*number));
      if (!row.needs_decision && !versions.empty() &&
          absl::IsNotFound(vault_->records().Record(versions[0]).status()))
        continue;  // erased
    }
    const uint64_t mark = MarkOf(row.mark);
    const Bytes sealed = key.Seal(VaultKey::Sealed::kRefusedRow, mark, row.text);
    RETURN_IF_ERROR(
        database_->Run("DELETE FROM refused WHERE (mark = ? OR number = ?) AND refusal < ? AND "
                       "coalesce((SELECT office FROM assigned WHERE item = refusal AND kind = 0), 0) = ?",
                       mark, number, id, office));
    RETURN_IF_ERROR(database_->Run("INSERT INTO refused VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING", mark,
                                   id, ++place, number, sealed));
  }
  if (place == 0) return absl::OkStatus();
  Writer out;
  out.Vec32(head.kind).Vec32(vault_->log().actor().name).Vec32(head.name).Vec32(head.reason);
  out.Vec32(head.mapping).Vec32(head.text).U64(head.not_kept);
  const Bytes sealed = key.Seal(VaultKey::Sealed::kRefusal, id, out.bytes());
  RETURN_IF_ERROR(database_->Run("UPDATE refusals SET sealed = ? WHERE id = ?", sealed, id));
  RETURN_IF_ERROR(database_->Run(
      "DELETE FROM refused WHERE refusal <= (SELECT id FROM refusals ORDER BY id DESC LIMIT 1 OFFSET ?)",
      is_shared ? kMostRefusalsKept * 100 : kMostRefusalsKept));
  return transaction.Commit();
}

absl::Status Waiting::NoteTable(const std::string& name, const std::string& mapping_file,
                                const PublishSummary& summary) {
  const std::string whole = "file:" + name;
  if (summary.refused > 0 && summary.refused_file.empty()) {
    const std::string reason = summary.sums.empty() ? "" : summary.sums.front().reason;
    return Keep({.kind = Unpublished::kFile, .name = name, .reason = reason}, nullptr, {{whole, "", ""}});
  }
  RETURN_IF_ERROR(database_->Run("DELETE FROM refused WHERE mark = ?", MarkOf(whole)));
  std::vector<Row> erased;
  std::string lines = name + ", line";
  for (const auto& [line, number] : summary.erased_numbers) {
    lines += fmt::format("{} {}", erased.empty() ? "" : ",", line);
    erased.push_back({"erased:" + number, number, "", true});
  }
  if (!erased.empty() && !summary.examples.empty())
    RETURN_IF_ERROR(Keep({.kind = Unpublished::kFile, .name = lines, .reason = kErasedNumber},
                         summary.examples[0].record.type, erased));
  if (summary.refused == 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(mapping_file, kMaxMappingBytes));
  ASSIGN_OR_RETURN(const Mapping mapping, ParseMapping(text, mapping_file));
  // One reading for the cells, and one for the numbers in them.
  ASSIGN_OR_RETURN(const auto source, FileSource::Open(summary.refused_file));
  ASSIGN_OR_RETURN(const auto again, FileSource::Open(summary.refused_file));
  ASSIGN_OR_RETURN(const auto table, OpenTableFor(mapping, source->AsTable()));
  ASSIGN_OR_RETURN(const auto records, OpenRecords(*again, mapping));
  std::vector<Row> rows;
  TableRow cells;
  ImportedRow read;
  while (rows.size() < kMostRefusedRowsKept) {
    ASSIGN_OR_RETURN(const bool more, table->Next(cells));
    if (!more) break;
    RETURN_IF_ERROR(records->Next(read).status());
    std::string line = SpreadsheetLine(cells.fields, table->delimiter());
    const bool waits = !cells.fields.empty() && cells.fields.front() == RowSentence(kNeedsDecision);
    if (!cells.fields.empty()) cells.fields.front().clear();  // the reasons name lines, which change
    rows.push_back({SpreadsheetLine(cells.fields, ','), read.key, std::move(line), waits});
  }
  return Keep({.kind = Unpublished::kRows,
               .name = name,
               .not_kept = summary.refused - std::min(summary.refused, kMostRefusedRowsKept),
               .mapping = WithoutQuotedCells(text),
               .text = "\xEF\xBB\xBF" + SpreadsheetLine(table->header().fields, table->delimiter())},
              mapping.type, rows);
}

absl::Status Waiting::NoteRecord(const identity::RecordType& type, ByteView number,
                                 const std::map<std::string, std::string>& attributes,
                                 const std::string& reason, RecordChoices choices) {
  const std::string text = Json(attributes).dump(-1, ' ', false, Json::error_handler_t::replace);
  // A record has no mapping, so its choices can stand there without a new format.
  const Json chosen = {{"restricted", choices.is_restricted}, {"keep_years", choices.keep_years}};
  return Keep({.kind = Unpublished::kRecord,
               .name = std::string(type.name),
               .reason = reason,
               .mapping = chosen.dump()},
              &type, {{text, Bytes(number), text, reason == kNeedsDecision}});
}

absl::StatusOr<Unpublished> Waiting::Head(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT time, sealed, (SELECT count(*) FROM refused WHERE refusal = id) "
                                  "FROM refusals WHERE id = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  const std::optional<Bytes> plain =
      found ? vault_->key().Unseal(VaultKey::Sealed::kRefusal, id, get.Blob(1)) : std::nullopt;
  if (!plain) return WaitsNoMore();
  Unpublished head{.id = id, .time_ms = get.Integer(0), .rows = get.Integer(2)};
  Reader in(*plain, "refused rows");
  for (std::string* text : {&head.kind, &head.by, &head.name, &head.reason, &head.mapping, &head.text})
    *text = in.Vec32("text", 0, plain->size());
  head.not_kept = in.U64("rows");
  RETURN_IF_ERROR(in.ExpectEnd());
  if (head.kind != Unpublished::kRecord) return head;
  if (const Json chosen = ParseJson(std::exchange(head.mapping, "")); chosen.is_object())
    head.choices = {chosen.value("restricted", false), chosen.value("keep_years", uint64_t{0})};
  if (vault_->log().actor().is_visiting && (head.choices.is_restricted || head.name == "protection_status"))
    return WaitsNoMore();
  return head;
}

absl::StatusOr<std::vector<Unpublished>> Waiting::Refused(size_t most) {
  ASSIGN_OR_RETURN(const auto ids, Own(kRefusal, most));
  return Heads(ids);
}

absl::StatusOr<std::vector<Unpublished>> Waiting::RefusedWithoutOtherTask(size_t most) {
  static constexpr char kHasOwnRow[] =
      "EXISTS (SELECT 1 FROM refused WHERE refusal = {} AND "
      "NOT EXISTS (SELECT 1 FROM cases WHERE cases.number = refused.number) AND "
      "NOT EXISTS (SELECT 1 FROM drafts WHERE drafts.number = refused.number AND line + 0 > 0))";
  ASSIGN_OR_RETURN(const auto ids, Own(kRefusal, most, {}, INT64_MAX, kHasOwnRow));
  return Heads(ids);
}

absl::StatusOr<std::vector<Unpublished>> Waiting::Heads(const std::vector<uint64_t>& ids) {
  std::vector<Unpublished> all;
  for (const uint64_t id : ids) {
    absl::StatusOr<Unpublished> head = Head(id);
    if (absl::IsNotFound(head.status())) continue;
    RETURN_IF_ERROR(head.status());
    head->mapping = head->text = "";
    all.push_back(*std::move(head));
  }
  return all;
}

absl::StatusOr<Unpublished> Waiting::RefusedInFull(uint64_t id) {
  ASSIGN_OR_RETURN(const auto own, Own(kRefusal, 1, id));
  ASSIGN_OR_RETURN(Unpublished all, Head(own.empty() ? 0 : id));
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT mark, sealed FROM refused WHERE refusal = ? ORDER BY place"));
  get.Bind(0, id);
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    const std::optional<Bytes> row =
        vault_->key().Unseal(VaultKey::Sealed::kRefusedRow, get.Integer(0), get.Blob(1));
    if (!row) return absl::DataLossError(vault_->file() + ": a refused row was damaged: dismiss these rows");
    all.text += *row;
  }
}

// With fewer than two records if it is settled.
absl::StatusOr<PossibleDuplicate> Waiting::Pair(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get, database_->UseWith(kReadPair, id));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return PossibleDuplicate{id};
  std::set<RecordId> ids;
  for (const uint64_t number : {get.Integer(0), get.Integer(1)}) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_->search().WithNumberKey(number));
    ids.insert(versions.begin(), versions.end());
  }
  PossibleDuplicate pair{id, get.Integer(2)};
  const bool is_repeat = !get.IsNull(3);
  for (const RecordId one : ids) {
    StoredVersion stored;
    ASSIGN_OR_RETURN(stored.version, vault_->records().Get(one));
    if (stored.version.erased) continue;
    ASSIGN_OR_RETURN(stored.held, vault_->records().Record(one));
    ASSIGN_OR_RETURN(stored.suspended, vault_->records().IsSuspended(stored.version.attestation));
    const bool is_valid = stored.version.standing == Standing::kValid && !stored.suspended;
    const bool stays = is_repeat
                           ? is_valid || IsRestricted(*stored.held)
                           : is_valid && (pair.records.empty() ||
                                          AreStillAlike(pair.records[0].second.record, stored.held->record));
    if (stays) pair.records.emplace_back(stored.version, *std::move(stored.held));
  }
  return pair;
}

absl::StatusOr<std::vector<PossibleDuplicate>> Waiting::Duplicates(size_t most, uint64_t last_id) {
  ASSIGN_OR_RETURN(const auto ids, Own(kTwins, most + kMostClosedAtOnce, {}, last_id));
  std::vector<PossibleDuplicate> all;
  std::vector<uint64_t> settled;
  std::optional<ReadScope> reads = vault_->CacheReads();
  const ReadScope own_reads(*database_);
  if (vault_->is_on_server())
    RETURN_IF_ERROR(ExpectPairs(*vault_, *database_, std::span(ids).first(std::min(most, ids.size()))));
  for (size_t i = 0; i < ids.size() && all.size() < most; ++i) {
    ASSIGN_OR_RETURN(PossibleDuplicate pair, Pair(ids[i]));
    if (pair.records.size() < 2) {
      settled.push_back(ids[i]);
    } else {
      std::erase_if(pair.records,
                    [&](const auto& one) { return !MaySee(vault_->log().actor(), one.second); });
      if (pair.records.size() > 1) all.push_back(std::move(pair));
    }
  }
  reads.reset();
  if (settled.empty()) return all;
  // Without the lock, a record may only have seemed to end, in the middle of its correction.
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  for (const uint64_t id : settled) {
    ASSIGN_OR_RETURN(const PossibleDuplicate pair, Pair(id));
    if (pair.records.size() < 2) RETURN_IF_ERROR(database_->Run(kDeletePair, id));
  }
  RETURN_IF_ERROR(transaction.Commit());
  return all;
}

absl::StatusOr<std::vector<Version>> Waiting::ToPrint(size_t most, Imports imports) {
  RecordId below{};
  ASSIGN_OR_RETURN(const std::string ids, OwnUnprinted(below, imports));
  // The last column is 0 for a version that is neither ended nor suspended.
  static constexpr char kVersions[] =
      "SELECT own.id, time, attestation + own.id - first, standing + (SELECT count(*) FROM settings "
      "WHERE name = 'suspended ' || (attestation + own.id - first)) "
      "FROM ({}) AS own CROSS JOIN records CROSS JOIN batches WHERE records.id = own.id "
      "AND first = (SELECT max(first) FROM batches WHERE first <= own.id) ORDER BY 1 DESC";
  const char* const sql = InternSql(fmt::format(kVersions, ids));
  std::vector<Version> all;
  // Nearly always, few of the newest ones are suspended.
  for (const uint64_t limit : {most + most / 8, most + kMostClosedAtOnce}) {
    all.clear();
    ASSIGN_OR_RETURN(Statement get, database_->UseWith(sql, vault_->log().office(), below, limit));
    for (uint64_t rows = 0; all.size() < most; ++rows) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more && rows < limit) return all;
      if (!more) break;
      if (get.IsNull(2) || get.Integer(3) != 0) continue;
      const Version version{RecordId(get.Integer(0)),          Standing::kValid, false, {},
                            AttestationNumber(get.Integer(2)), get.Integer(1)};
      // A clerk who acts for a lower office does not see its restricted records.
      ASSIGN_OR_RETURN(const Access access, vault_->log().actor().is_visiting
                                                ? vault_->records().AccessTo(version.id)
                                                : Access::kChange);
      if (access != Access::kHidden) all.push_back(version);
    }
    if (all.size() == most) break;
  }
  return all;
}

absl::StatusOr<std::optional<uint64_t>> Waiting::LastBackUpMs() {
  ASSIGN_OR_RETURN(const auto times,
                   database_->Integers("SELECT value FROM settings WHERE name = 'backup' LIMIT ?", 1));
  // A clock that was ahead must not make it look fresh until that day.
  constexpr uint64_t kDayMs = 86'400'000;
  return times.empty() || times[0] > now_ms_ + kDayMs ? std::nullopt : std::optional(times[0]);
}

absl::Status Waiting::Dismiss(const std::string& item) {
  if (item.starts_with("column-")) return MappingStore(*vault_).Close(item, /*is_no_status=*/true);
  const std::map<std::string, const char*> ways = {{"refused", kDeleteRefusal},
                                                   {"duplicate", kDeletePair},
                                                   {"request", "DELETE FROM lapsed WHERE line = ?"},
                                                   {"returned", "DELETE FROM lapsed WHERE line = ?"},
                                                   {"print", kDeleteUnprinted},
                                                   {"registered", kDeleteUnprinted}};
  const size_t dash = item.find('-');
  const auto way = ways.find(item.substr(0, dash));
  uint64_t id = 0;
  if (way == ways.end() || !absl::SimpleAtoi(item.substr(dash + 1), &id))
    return absl::InvalidArgumentError("name what is dismissed as the list does, such as refused-3");
  if (way->first == "request" || way->first == "returned") {
    Drafts drafts(*vault_, vault_->log().actor());
    ASSIGN_OR_RETURN(const bool has_lapsed, database_->HasRow("SELECT 1 FROM lapsed WHERE line = ?", id));
    ASSIGN_OR_RETURN(const Draft returned, drafts.OfRequest(id));
    // "returned-N" also drops the refused copy of the request's record, whose author edits it again or gives it up.
    if (has_lapsed && way->first == "returned" && !returned.text.empty()) {
      ASSIGN_OR_RETURN(
          const auto ids,
          database_->Integers(
              "SELECT refusal FROM refused WHERE number IN (SELECT number FROM drafts WHERE line = ?)", id));
      ASSIGN_OR_RETURN(const std::vector<Unpublished> copies, Heads(ids));
      for (const Unpublished& copy : copies) {
        if (copy.kind == Unpublished::kRecord) RETURN_IF_ERROR(Dismiss("refused-" + std::to_string(copy.id)));
      }
    }
    if (has_lapsed) RETURN_IF_ERROR(drafts.Remove(returned.form));
  }
  if (way->first == "print" || way->first == "registered") {
    const std::string spares =
        way->first == "print" ? "" : " AND " + ImportedBatchOf("unprinted.id") + " IS NULL";
    if (HasWholeVault(vault_->log().actor())) return database_->Run(InternSql(way->second + spares), id);
    const char* const own =
        vault_->log().office() == kWholeAgency
            ? "DELETE FROM unprinted WHERE id <= ? AND NOT EXISTS (SELECT 1 FROM owners WHERE owners.id "
              "= unprinted.id AND office <> ?)"
            : "DELETE FROM unprinted WHERE id IN (SELECT id FROM owners WHERE id <= ? AND office = ?)";
    return database_->Run(InternSql(own + spares), id, vault_->log().office());
  }
  if (way->first == "refused" || way->first == "duplicate") {
    ASSIGN_OR_RETURN(const auto own, Own(way->first == "refused" ? kRefusal : kTwins, 1, id));
    if (own.empty()) return absl::OkStatus();
  }
  // Each of the two offices decides for itself.
  if (way->first == "duplicate" && !HasWholeVault(vault_->log().actor())) {
    ASSIGN_OR_RETURN(
        Statement remove,
        database_->Use("DELETE FROM assigned WHERE item = ?1 AND kind = 1 AND office = ?2 AND "
                       "(SELECT count(*) FROM assigned WHERE item = ?1 AND kind = 1) > 1 RETURNING item"));
    ASSIGN_OR_RETURN(const auto removed, remove.Bind(0, id).Bind(1, vault_->log().office()).Integers());
    if (!removed.empty()) return absl::OkStatus();
  }
  RETURN_IF_ERROR(database_->Run(way->second, id));
  return database_->PurgeDeleted();
}

}  // namespace symbolon::office
