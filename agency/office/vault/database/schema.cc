#include "office/vault/database/schema.h"

#include <array>

#include "base/sha256.h"
#include "base/status_macros.h"

namespace symbolon::office {
namespace {

// Records and batches hang together by ids: a batch has the ids from `first` on.
constexpr char kSchema[] = R"(
CREATE TABLE settings (name TEXT PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;
CREATE TABLE batches (first INTEGER PRIMARY KEY, count INTEGER NOT NULL, time INTEGER NOT NULL, keep_until INTEGER NOT NULL,
                      entry INTEGER, attestation INTEGER, signed BLOB NOT NULL, body BLOB NOT NULL, receipt BLOB);
CREATE TABLE records (id INTEGER PRIMARY KEY, number INTEGER NOT NULL, standing INTEGER NOT NULL, replaces INTEGER,
                      sealed BLOB);
CREATE INDEX numbers ON records (number);
CREATE INDEX replacements ON records (replaces) WHERE replaces IS NOT NULL;
CREATE INDEX due ON records (standing) WHERE standing IN (1, 2, 3);
CREATE TABLE words (word INTEGER, record INTEGER, PRIMARY KEY (word, record)) WITHOUT ROWID;
)";
// `ties` says which records the reason or request of a line is about. `tally` has what the rules count.
constexpr char kLogSchema[] = R"(
CREATE TABLE IF NOT EXISTS log (line INTEGER PRIMARY KEY, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS reasons (line INTEGER PRIMARY KEY, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS requests (line INTEGER PRIMARY KEY, until INTEGER NOT NULL, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS ties (line INTEGER, first INTEGER, last INTEGER NOT NULL, PRIMARY KEY (line, first)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS short_ties ON ties (first, last) WHERE last - first < 1024;
CREATE INDEX IF NOT EXISTS long_ties ON ties (last, first) WHERE last - first >= 1024;
CREATE TABLE IF NOT EXISTS line_offices (line INTEGER PRIMARY KEY, office INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS lapsed (line INTEGER PRIMARY KEY, time INTEGER NOT NULL, why BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS tally (act BLOB NOT NULL, until INTEGER NOT NULL, count INTEGER NOT NULL);
)";
// For tasks/. `number`, `one` and `other` are as `number` in `records`. Triggers also run in releases that know nothing
// of these tables, so their erasures reach them, too.
constexpr char kWaitingSchema[] = R"(
CREATE TABLE IF NOT EXISTS refusals (id INTEGER PRIMARY KEY AUTOINCREMENT, time INTEGER NOT NULL, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS refused (mark INTEGER PRIMARY KEY, refusal INTEGER NOT NULL, place INTEGER NOT NULL,
                                    number INTEGER, sealed BLOB NOT NULL);
CREATE INDEX IF NOT EXISTS refused_places ON refused (refusal, place);
CREATE INDEX IF NOT EXISTS refused_numbers ON refused (number);
CREATE TABLE IF NOT EXISTS twins (id INTEGER PRIMARY KEY AUTOINCREMENT, one INTEGER NOT NULL, other INTEGER NOT NULL,
                                  time INTEGER NOT NULL, UNIQUE (one, other));
CREATE INDEX IF NOT EXISTS twins_others ON twins (other);
CREATE INDEX IF NOT EXISTS twins_times ON twins (time);
CREATE TABLE IF NOT EXISTS unprinted (id INTEGER PRIMARY KEY);
CREATE TRIGGER IF NOT EXISTS last_refused AFTER DELETE ON refused
  WHEN NOT EXISTS (SELECT 1 FROM refused WHERE refusal = old.refusal)
  BEGIN DELETE FROM refusals WHERE id = old.refusal; END;
CREATE TRIGGER IF NOT EXISTS ended AFTER UPDATE ON records WHEN new.standing = 4 OR new.sealed IS NULL
  BEGIN DELETE FROM unprinted WHERE id = new.id; END;
CREATE TRIGGER IF NOT EXISTS erased AFTER UPDATE OF sealed ON records
  WHEN new.sealed IS NULL AND NOT EXISTS (SELECT 1 FROM records WHERE replaces = new.id AND number = new.number)
  BEGIN DELETE FROM refused WHERE number = new.number; DELETE FROM twins WHERE one = new.number OR other = new.number; END;
)";
// HeldRecord::written. The trigger also runs in releases that know nothing of the table.
constexpr char kWrittenSchema[] = R"(
CREATE TABLE IF NOT EXISTS separators (first INTEGER PRIMARY KEY, count INTEGER NOT NULL, signs BLOB);
CREATE TABLE IF NOT EXISTS written_numbers (id INTEGER PRIMARY KEY, written BLOB NOT NULL);
CREATE TRIGGER IF NOT EXISTS unwritten AFTER UPDATE OF sealed ON records BEGIN DELETE FROM written_numbers WHERE id = new.id; END;
)";
// What the ledger and the status lists have yet to hear, and what recovery_notes.h and number_shape.h keep.
constexpr char kRecoverySchema[] = R"(
CREATE TABLE IF NOT EXISTS due_suspensions (attestation INTEGER PRIMARY KEY);
CREATE TABLE IF NOT EXISTS table_suspensions (id INTEGER PRIMARY KEY);
CREATE TABLE IF NOT EXISTS status_lists (list INTEGER PRIMARY KEY, time INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS number_shapes (type INTEGER, shape BLOB, PRIMARY KEY (type, shape)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS shapeless (number INTEGER PRIMARY KEY, type INTEGER NOT NULL, time INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS undecided (id INTEGER PRIMARY KEY, status INTEGER NOT NULL, has_ended INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS holds (entry INTEGER PRIMARY KEY, type INTEGER NOT NULL, time INTEGER NOT NULL, not_valid INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS ended_numbers (number INTEGER PRIMARY KEY);
CREATE TRIGGER IF NOT EXISTS settled AFTER UPDATE OF sealed ON records BEGIN DELETE FROM undecided WHERE id = new.id; END;
)";
// Single registrations make many batches. `events` is that of sources/event_queue.h.
constexpr char kServingSchema[] = R"(
CREATE INDEX IF NOT EXISTS batch_attestations ON batches (attestation);
CREATE INDEX IF NOT EXISTS batch_entries ON batches (entry);
CREATE INDEX IF NOT EXISTS batch_times ON batches (time);
CREATE INDEX IF NOT EXISTS batch_ends ON batches (keep_until);
CREATE INDEX IF NOT EXISTS batches_pending ON batches (first) WHERE receipt IS NULL;
CREATE TABLE IF NOT EXISTS events (event INTEGER PRIMARY KEY, sealed BLOB NOT NULL, since INTEGER NOT NULL,
                                   told INTEGER NOT NULL, due INTEGER NOT NULL, problem BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS sessions (token INTEGER PRIMARY KEY, until INTEGER NOT NULL, sealed BLOB NOT NULL);
)";
// Empty until the vault is shared. A version without a row in `owners` is the agency's own. `assigned` says whose a row of
// `refusals` (kind 0) or `twins` (1) is. Only `mentions` (log_index.h) is filled in every vault.
constexpr char kSharedSchema[] = R"(
CREATE TABLE IF NOT EXISTS offices (id INTEGER PRIMARY KEY, parent INTEGER NOT NULL, code BLOB NOT NULL UNIQUE, name BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS owners (id INTEGER PRIMARY KEY, office INTEGER NOT NULL, is_restricted INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS owned ON owners (office, id);
CREATE TABLE IF NOT EXISTS assigned (item INTEGER, kind INTEGER, office INTEGER, PRIMARY KEY (item, kind, office)) WITHOUT ROWID;
CREATE TRIGGER IF NOT EXISTS no_refusal AFTER DELETE ON refusals BEGIN DELETE FROM assigned WHERE item = old.id AND kind = 0; END;
CREATE TRIGGER IF NOT EXISTS no_twins AFTER DELETE ON twins BEGIN DELETE FROM assigned WHERE item = old.id AND kind = 1; END;
CREATE TABLE IF NOT EXISTS staff (name INTEGER PRIMARY KEY, is_service INTEGER NOT NULL, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS mentions (subject INTEGER, line INTEGER, PRIMARY KEY (subject, line)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS activity (day INTEGER, who INTEGER, count INTEGER NOT NULL, sealed BLOB NOT NULL,
                                     PRIMARY KEY (day, who)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS merged (number INTEGER PRIMARY KEY, sealed_key BLOB NOT NULL, sealed BLOB NOT NULL);
)";

// For tag_notes.h and notice_store.h. Only causes_upgrade.cc reads `deceased`, and `table_suspensions` above.
constexpr char kNoticeSchema[] = R"(
CREATE TABLE IF NOT EXISTS tagging (first INTEGER PRIMARY KEY, keys INTEGER NOT NULL, state INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS batches_lost ON batches (first) WHERE length(receipt) = 0;
CREATE TABLE IF NOT EXISTS typed_batches (first INTEGER, type INTEGER, PRIMARY KEY (type, first)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS notices (id INTEGER PRIMARY KEY, record INTEGER, mark INTEGER, due INTEGER NOT NULL,
                                    keep_until INTEGER NOT NULL, head BLOB NOT NULL, content BLOB);
CREATE INDEX IF NOT EXISTS notice_records ON notices (record);
CREATE INDEX IF NOT EXISTS notice_marks ON notices (mark);
CREATE INDEX IF NOT EXISTS notices_due ON notices (due);
CREATE INDEX IF NOT EXISTS notices_kept ON notices (keep_until) WHERE content IS NOT NULL;
CREATE TABLE IF NOT EXISTS notice_tasks (notice INTEGER, office INTEGER, PRIMARY KEY (notice, office)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS deceased (id INTEGER, notice INTEGER, is_cause INTEGER NOT NULL, PRIMARY KEY (id, notice)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS deceased_notices ON deceased (notice);
CREATE TABLE IF NOT EXISTS dispatches (id INTEGER PRIMARY KEY, record INTEGER NOT NULL, office INTEGER NOT NULL, state INTEGER NOT NULL,
                                       is_stale INTEGER NOT NULL, head BLOB NOT NULL, hint BLOB);
CREATE INDEX IF NOT EXISTS dispatch_records ON dispatches (record);
CREATE INDEX IF NOT EXISTS dispatch_states ON dispatches (state, office);
CREATE INDEX IF NOT EXISTS dispatches_stale ON dispatches (id) WHERE is_stale = 1;
CREATE TRIGGER IF NOT EXISTS followed AFTER UPDATE OF standing ON records WHEN new.standing = 4
  BEGIN UPDATE notices SET due = 0 WHERE record = new.id; UPDATE dispatches SET is_stale = 1 WHERE record = new.id; END;
)";

// These find an office's tasks. `print_tasks` has the rows of `unprinted` below the setting `print tasks below`.
constexpr char kOwnTasksSchema[] = R"(
CREATE TABLE IF NOT EXISTS print_tasks (id INTEGER PRIMARY KEY, office INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS own_print_tasks ON print_tasks (office, id);
CREATE TRIGGER IF NOT EXISTS printed AFTER DELETE ON unprinted BEGIN DELETE FROM print_tasks WHERE id = old.id; END;
CREATE INDEX IF NOT EXISTS own_items ON assigned (office, kind, item);
CREATE INDEX IF NOT EXISTS own_notice_tasks ON notice_tasks (office, notice);
CREATE INDEX IF NOT EXISTS refusal_times ON refusals (time);
CREATE INDEX IF NOT EXISTS lapse_times ON lapsed (time);
)";

// For outbox/tag_limits.h.
constexpr char kTagLimitsSchema[] = R"(
CREATE TABLE IF NOT EXISTS tag_limits (id INTEGER PRIMARY KEY, scope INTEGER NOT NULL, is_due INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS tags_due ON tag_limits (id) WHERE is_due = 1;
CREATE TABLE IF NOT EXISTS confirmed_mappings (office INTEGER, mapping BLOB, PRIMARY KEY (office, mapping)) WITHOUT ROWID;
)";

// For sources/publications.h.
// A newly added record needs no row in `publication_events`, because `publication_batches` covers its first version.
// `unlinked` lists the versions whose successor is kept secret from the ledger, by `records correct --unlinked`.
constexpr char kPublicationSchema[] = R"(
CREATE TABLE IF NOT EXISTS publications (publication INTEGER PRIMARY KEY, time INTEGER NOT NULL, office INTEGER NOT NULL,
  type INTEGER NOT NULL, state INTEGER NOT NULL, source INTEGER NOT NULL, was_partial INTEGER NOT NULL, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS publication_batches (first INTEGER PRIMARY KEY, count INTEGER NOT NULL, added INTEGER NOT NULL,
  publication INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS batches_by_publication ON publication_batches (publication);
CREATE TABLE IF NOT EXISTS publication_events (id INTEGER NOT NULL, kind INTEGER NOT NULL, publication INTEGER NOT NULL, former BLOB);
CREATE INDEX IF NOT EXISTS events_by_version ON publication_events (id);
CREATE INDEX IF NOT EXISTS events_by_publication ON publication_events (publication, kind);
CREATE TABLE IF NOT EXISTS publication_numbers (number INTEGER PRIMARY KEY, publication INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS unlinked (id INTEGER PRIMARY KEY);
)";

// For outbox/kept_lists.h.
constexpr char kKeptListsSchema[] = R"(
CREATE TABLE IF NOT EXISTS kept_lists (list INTEGER PRIMARY KEY, sealed BLOB NOT NULL);
CREATE INDEX IF NOT EXISTS batches_lost ON batches (first) WHERE length(receipt) = 0;
)";

// For records/filings.h.
// `filings` has all register numbers of each renumbered record. `former_numbers` has the hashes of a version's
// earlier numbers; the current hash is in `records`. `predecessors` lists the offices that have handed records over
// to each office.
constexpr char kFilingSchema[] = R"(
CREATE TABLE IF NOT EXISTS filings (record INTEGER, place INTEGER, word INTEGER NOT NULL, sealed BLOB NOT NULL,
                                    PRIMARY KEY (record, place)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS filing_words ON filings (word);
CREATE TABLE IF NOT EXISTS former_numbers (id INTEGER, number INTEGER, PRIMARY KEY (id, number)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS former_keys ON former_numbers (number);
CREATE TABLE IF NOT EXISTS predecessors (office INTEGER, former INTEGER, PRIMARY KEY (office, former)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS closed_offices (id INTEGER PRIMARY KEY);
)";

// For search/people_index.h.
// `repeats` lists the pairs of possible duplicates (table `twins`) whose older record, when the pair was found, was
// hidden from other offices and was also revoked or suspended. `unswept` lists the erased versions whose keys may
// still be in the index. A trigger fills `unswept`, because older releases erase a version without removing its keys.
constexpr char kPeopleSchema[] = R"(
CREATE INDEX IF NOT EXISTS revoked_records ON records (id) WHERE standing <> 0 AND sealed IS NOT NULL;
CREATE TABLE IF NOT EXISTS unswept (id INTEGER PRIMARY KEY);
CREATE TRIGGER IF NOT EXISTS to_sweep AFTER UPDATE OF sealed ON records WHEN new.sealed IS NULL
  BEGIN INSERT INTO unswept VALUES (new.id) ON CONFLICT DO NOTHING; END;
CREATE TABLE IF NOT EXISTS repeats (pair INTEGER PRIMARY KEY);
CREATE TRIGGER IF NOT EXISTS no_repeat AFTER DELETE ON twins BEGIN DELETE FROM repeats WHERE pair = old.id; END;
)";

// For records/retention.h.
// A version has a row only if its date differs from that of its batch. A record has the date of its newest version.
constexpr char kRetentionSchema[] = R"(
CREATE TABLE IF NOT EXISTS retention (id INTEGER PRIMARY KEY, until INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS retention_ends ON retention (until);
CREATE TRIGGER IF NOT EXISTS unkept AFTER UPDATE OF sealed ON records WHEN new.sealed IS NULL
  BEGIN DELETE FROM retention WHERE id = new.id; END;
)";

// For notices/notice_matches.h.
// `due_comparisons` is the queue (DueComparison).
// `notice_matches` has a row for each record that matches a notice. `record` is the id of the record's first version.
// Despite its name, `is_decided` has three values: 0 if the match awaits a clerk, 1 if it is decided, and 2 if a clerk
// has decided that the record is about another person.
// `notice_keys` indexes the notices from partner agencies by hashes of the deceased's names and numbers.
// `dispatch_reissues` lists the record versions that are unchanged reissues of a version reported to a partner agency.
constexpr char kNoticeMatchSchema[] = R"(
CREATE TABLE IF NOT EXISTS due_comparisons (notice INTEGER PRIMARY KEY, round INTEGER NOT NULL, is_unread INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS notice_matches (notice INTEGER, record INTEGER, is_decided INTEGER NOT NULL,
  PRIMARY KEY (notice, record)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS matched_records ON notice_matches (record);
CREATE TABLE IF NOT EXISTS notice_keys (notice INTEGER, hash INTEGER, PRIMARY KEY (notice, hash)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS notice_hashes ON notice_keys (hash);
CREATE TRIGGER IF NOT EXISTS no_content AFTER UPDATE OF content ON notices WHEN new.content IS NULL
  BEGIN DELETE FROM notice_keys WHERE notice = new.id; END;
CREATE TABLE IF NOT EXISTS dispatch_reissues (id INTEGER PRIMARY KEY);
CREATE TRIGGER IF NOT EXISTS not_reissued AFTER DELETE ON records BEGIN DELETE FROM dispatch_reissues WHERE id = old.id; END;
)";

// For notices/protected_people.h.
// `mark` is a keyed hash of the identity. The trigger is needed because the ids of a batch that the ledger
// refuses are reused.
constexpr char kProtectionSchema[] = R"(
CREATE TABLE IF NOT EXISTS protected_people (mark INTEGER PRIMARY KEY, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS protected_keys (hash INTEGER, mark INTEGER, PRIMARY KEY (hash, mark)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS protected_versions (id INTEGER PRIMARY KEY, mark INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS protected_marks ON protected_versions (mark);
CREATE TRIGGER IF NOT EXISTS unprotected AFTER DELETE ON records BEGIN DELETE FROM protected_versions WHERE id = old.id; END;
)";

// For records/causes.h.
constexpr char kCauseSchema[] = R"(
CREATE TABLE IF NOT EXISTS causes (record INTEGER, kind INTEGER, notice INTEGER, is_lifted INTEGER NOT NULL,
                                   PRIMARY KEY (record, kind, notice)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS cause_kinds ON causes (kind, notice);
)";

// For staff/drafts.h.
// `mark` is the keyed hash of the author and the form's name. `number` is the keyed hash of a register number, `line`
// is the number of a request for approval, `until` is the expiry time, and `sealed` is the encrypted draft.
constexpr char kDraftSchema[] = R"(
CREATE TABLE IF NOT EXISTS drafts (mark INTEGER PRIMARY KEY, author INTEGER NOT NULL, number INTEGER, record INTEGER,
                                   line INTEGER, until INTEGER NOT NULL, sealed BLOB NOT NULL);
CREATE INDEX IF NOT EXISTS draft_authors ON drafts (author);
CREATE INDEX IF NOT EXISTS draft_numbers ON drafts (number);
CREATE INDEX IF NOT EXISTS draft_records ON drafts (record);
CREATE INDEX IF NOT EXISTS draft_lines ON drafts (line);
CREATE INDEX IF NOT EXISTS draft_ends ON drafts (until);
)";

// For log/revisions.h and staff/keyed_acts.h.
constexpr char kRetrySchema[] = R"(
CREATE TABLE IF NOT EXISTS revisions (id INTEGER PRIMARY KEY, changed INTEGER NOT NULL, reinstated INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS keyed_acts (key INTEGER PRIMARY KEY, request INTEGER NOT NULL, record INTEGER NOT NULL,
                                       is_new INTEGER NOT NULL, until INTEGER NOT NULL, asked INTEGER NOT NULL,
                                       follows INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS keyed_act_requests ON keyed_acts (asked) WHERE asked > 0;
CREATE INDEX IF NOT EXISTS keyed_act_ends ON keyed_acts (until);
)";

// For cases/cases.h.
// `mark` is equal for equal cases. Only a held row has a `number`, and a case with one ends when that is published.
constexpr char kCaseSchema[] = R"(
CREATE TABLE IF NOT EXISTS cases (id INTEGER PRIMARY KEY, mark INTEGER NOT NULL, number INTEGER, record INTEGER NOT NULL,
  against INTEGER NOT NULL, office INTEGER NOT NULL, state INTEGER NOT NULL, until INTEGER NOT NULL, sealed BLOB NOT NULL);
CREATE INDEX IF NOT EXISTS case_marks ON cases (mark);
CREATE INDEX IF NOT EXISTS case_numbers ON cases (number);
CREATE INDEX IF NOT EXISTS case_records ON cases (record);
CREATE INDEX IF NOT EXISTS case_evidence ON cases (against);
CREATE INDEX IF NOT EXISTS case_ends ON cases (until);
CREATE INDEX IF NOT EXISTS open_cases ON cases (state, office, id);
)";

// For search/postgres_index.h, in place of the table `words`.
constexpr char kServerIndexSchema[] =
    "DROP TABLE words; CREATE TABLE record_keys (record INTEGER PRIMARY KEY, person INTEGER, words "
    "INTEGER[] NOT NULL);"
    "CREATE INDEX persons ON record_keys (person); CREATE INDEX words ON record_keys USING gin (words)";

constexpr std::array kAddedSchemas = {
    // clang-format off
    kLogSchema,
    kWaitingSchema,
    kWrittenSchema,
    kTagLimitsSchema,
    kPublicationSchema,
    kRecoverySchema,
    kKeptListsSchema,
    kFilingSchema,
    kPeopleSchema,
    kServingSchema,
    kRetentionSchema,
    kSharedSchema,
    kNoticeSchema,
    kNoticeMatchSchema,
    kOwnTasksSchema,
    kProtectionSchema,
    kCauseSchema,
    kDraftSchema,
    kRetrySchema,
    // clang-format on
};

const Digest& SchemaStamp() {
  static const Digest stamp = [] {
    std::string all;
    for (const char* const schema : kAddedSchemas) all += schema;
    return Sha256(all);
  }();
  return stamp;
}

}  // namespace

absl::Status MakeFirstTables(Database& database) {
  RETURN_IF_ERROR(database.Execute(kSchema));
  return database.is_server() ? database.Execute(kServerIndexSchema) : absl::OkStatus();
}

absl::Status AddTables(Database& database) {
  for (const char* const schema : kAddedSchemas) RETURN_IF_ERROR(database.Execute(schema));
  RETURN_IF_ERROR(AddCaseTable(database));
  return Settings(database).Set("schema", View(SchemaStamp()));
}

std::vector<std::string_view> TriggersOn(std::string_view table) {
  std::vector<std::string_view> bodies;
  for (const std::string_view schema : kAddedSchemas) {
    for (size_t at = 0; (at = schema.find("CREATE TRIGGER", at)) != schema.npos;) {
      const size_t name = schema.find(" ON ", at) + 4, body = schema.find("BEGIN ", at);
      at = schema.find("END;", body);
      if (schema.substr(name).starts_with(table)) bodies.push_back(schema.substr(body, at + 4 - body));
    }
  }
  return bodies;
}

absl::StatusOr<bool> HasAllTables(Database& database) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> stamp, Settings(database).Get("schema"));
  return stamp == View(SchemaStamp());
}

absl::Status AddCaseTable(Database& database) {
  ASSIGN_OR_RETURN(
      const bool exists,
      database.HasRow(database.is_server() ? SqlText("SELECT 1 WHERE to_regclass('cases') IS NOT NULL")
                                           : SqlText("SELECT 1 FROM sqlite_master WHERE name = 'cases'")));
  if (exists) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
  RETURN_IF_ERROR(database.Execute(kCaseSchema));
  return transaction.Commit();
}

}  // namespace symbolon::office
