#pragma once
// SQL queries that are needed in two places: one function runs them, and another prefetches them with Database::Expect.
// Columns named `sealed` hold encrypted data.

namespace symbolon::office::sql {

inline constexpr char kVersion[] =
    "SELECT standing, sealed IS NULL, replaces, status, time, attestation + id - first, changed FROM records "
    "LEFT JOIN undecided USING (id) LEFT JOIN revisions USING (id) LEFT JOIN batches ON first = (SELECT "
    "first FROM batches WHERE first <= ?1 ORDER BY first DESC LIMIT 1) WHERE id = ?1";
// The last column is nonzero if the record's history has an adoption, which release 0.4.0 recorded only in the table
// `unlinked`.
inline constexpr char kRecord[] =
    "SELECT sealed, replaces, standing, written, (SELECT CASE WHEN id < first + count THEN signs END FROM "
    "separators WHERE first <= id ORDER BY first DESC LIMIT 1), office, is_restricted, CASE WHEN replaces IS "
    "NOT NULL THEN (WITH RECURSIVE earlier (one) AS (SELECT CAST(?1 AS BIGINT) UNION ALL SELECT (SELECT "
    "replaces FROM records WHERE id = one AND replaces + 0 < id) FROM earlier WHERE one IS NOT NULL) SELECT "
    "count((SELECT 1 FROM unlinked WHERE id = one)) FROM earlier) END FROM records LEFT JOIN written_numbers "
    "USING (id) LEFT JOIN owners USING (id) WHERE id = ?1";
inline constexpr char kReceipt[] = "SELECT receipt FROM batches WHERE first <= ? ORDER BY first DESC LIMIT 1";
inline constexpr char kKeepUntil[] =
    "SELECT coalesce((SELECT until FROM retention WHERE id = ?1), keep_until) FROM batches WHERE first <= ?1 "
    "ORDER BY first DESC LIMIT 1";
inline constexpr char kByAttestation[] =
    "SELECT id FROM (SELECT first, count, attestation FROM batches WHERE attestation <= ?1 ORDER BY "
    "attestation DESC LIMIT 1) AS batch JOIN records ON id = first + ?1 - attestation WHERE ?1 < attestation "
    "+ count";
inline constexpr char kNextVersion[] = "SELECT id FROM records WHERE replaces = ?1 AND id + 0 > ?1";
inline constexpr char kNextId[] = "SELECT first + count FROM batches ORDER BY first DESC LIMIT 1";
// The first record id whose batch the ledger has not confirmed, or else the next free id.
inline constexpr char kFirstUnsettled[] =
    "SELECT coalesce((SELECT min(first + 0) FROM batches WHERE receipt IS NULL), first + count) FROM batches "
    "ORDER BY first DESC LIMIT 1";
inline constexpr char kOwner[] = "SELECT office, is_restricted FROM owners WHERE id = ?";
inline constexpr char kNextBatch[] =
    "SELECT first, count, attestation FROM batches WHERE first > ? AND length(receipt) > 0 AND attestation + "
    "0 < ? ORDER BY first LIMIT 1";
inline constexpr char kBatchOf[] =
    "SELECT first, time, attestation FROM batches WHERE first <= ? ORDER BY first DESC LIMIT 1";

inline constexpr char kWithNumbers[] =
    "SELECT number, id FROM records WHERE number = ANY (?1) UNION ALL SELECT number, id FROM former_numbers "
    "WHERE number = ANY (?1)";
inline constexpr char kWithPersons[] = "SELECT person, record FROM record_keys WHERE person = ANY (?)";
inline constexpr char kWithAnyWord[] = "SELECT record FROM record_keys WHERE words && ?";
inline constexpr char kPendingBatches[] = "SELECT first FROM batches WHERE receipt IS NULL ORDER BY first";
// The revocations, replacements and erasures that have yet to be sent to the ledger.
inline constexpr char kDueEndings[] =
    "SELECT old.id, old.standing, new.id, unlinked.id FROM records AS old LEFT JOIN unlinked ON unlinked.id "
    "= old.id LEFT JOIN records AS new ON new.replaces = old.id WHERE old.standing IN (1, 2, 3) ORDER BY "
    "old.id + 0";
inline constexpr char kDueSuspensions[] =
    "SELECT attestation FROM due_suspensions WHERE attestation >= ? ORDER BY attestation LIMIT ?";
inline constexpr char kIsSuspensionDue[] = "SELECT 1 FROM due_suspensions WHERE attestation = ?";
// The status lists that must be signed again.
inline constexpr char kDueLists[] = "SELECT list FROM status_lists WHERE time = 0";
inline constexpr char kMergedVaults[] = "SELECT * FROM merged WHERE number > ? ORDER BY number";
inline constexpr char kFirstBatch[] = "SELECT signed, receipt IS NULL FROM batches ORDER BY first LIMIT 1";
// The batches that are on the ledger but missing from the vault, and include revoked or suspended records. A table row
// that might repeat one of those records must wait for a clerk (RowHold).
inline constexpr char kHolds[] = "SELECT * FROM holds WHERE not_valid > 0 ORDER BY entry";
// Whether a register number that has no record is known to be revoked or erased.
inline constexpr char kHasEnded[] = "SELECT 1 FROM ended_numbers WHERE number = ?";
// Whether the vault lacks the records of some batch on the ledger.
inline constexpr char kHasLostBatch[] = "SELECT 1 FROM batches WHERE length(receipt) = 0 LIMIT 1";
inline constexpr char kRequests[] = "SELECT line, sealed, until FROM requests ORDER BY line";
// How many records currently count towards an act's limit for acting without a second clerk's approval.
inline constexpr char kTally[] =
    "SELECT CAST(coalesce(sum(count), 0) AS BIGINT) FROM tally WHERE act = ? AND until > ?";
// The known formats of a record type's register numbers.
inline constexpr char kShapes[] = "SELECT shape FROM number_shapes WHERE type = ?";
inline constexpr char kLogHead[] =
    "SELECT (SELECT value FROM settings WHERE name = 'log head'), coalesce(max(line), 0) FROM log WHERE line "
    "< ?";
inline constexpr char kLogLines[] =
    "SELECT log.sealed, reasons.sealed, line, office FROM log LEFT JOIN reasons USING (line) LEFT JOIN "
    "line_offices USING (line) WHERE line BETWEEN ? AND ? ORDER BY line";
inline constexpr char kOldRequests[] = "SELECT line FROM requests WHERE until <= ?";
// Whether the search index still has to be cleared of erased records.
inline constexpr char kHasUnswept[] = "SELECT 1 FROM unswept LIMIT 1";
inline constexpr char kOffice[] = "SELECT * FROM offices WHERE id = ?";
inline constexpr char kOfficeByCode[] = "SELECT * FROM offices WHERE code = ?";
// Whether office ?1 is office ?2, or is below it in the hierarchy.
inline constexpr char kIsWithin[] =
    "SELECT 1 FROM (WITH RECURSIVE above (one) AS (SELECT CAST(?1 AS BIGINT) UNION SELECT parent FROM "
    "offices JOIN above ON id = one) SELECT one FROM above) AS found WHERE one = ?2";
// The register numbers under which renumberings have filed a record.
inline constexpr char kFiledNumbers[] =
    "SELECT sealed, record FROM filings WHERE record = (WITH RECURSIVE earlier (one) AS (SELECT CAST(? AS "
    "BIGINT) UNION ALL SELECT replaces FROM records JOIN earlier ON id = one WHERE replaces + 0 < id) SELECT "
    "min(one) FROM earlier) ORDER BY place";
inline constexpr char kStaffMember[] = "SELECT name, sealed FROM staff WHERE name = ?";
inline constexpr char kSession[] = "SELECT sealed FROM sessions WHERE token = ?";
// The values by which a program detects that the vault was restored from a backup.
inline constexpr char kSignsOfRestore[] =
    "SELECT (SELECT max(line) FROM log), (SELECT value FROM settings WHERE name = 'key'), (SELECT value FROM "
    "settings WHERE name = 'restored below'), (SELECT value FROM settings WHERE name = 'moves'), (SELECT "
    "value FROM settings WHERE name = 'recovery ended')";
inline constexpr char kSettingsWithPrefix[] =
    "SELECT name, value FROM settings WHERE name > CAST(?1 AS TEXT) || ' ' AND name < CAST(?1 AS TEXT) || "
    "'!' LIMIT ?2";
inline constexpr char kFormat[] = "SELECT number FROM format";

inline constexpr char kHasFormat[] = "SELECT 1 WHERE to_regclass('format') IS NOT NULL";

inline constexpr char kCasesWithNumber[] = "SELECT id FROM cases WHERE number = ?";

}  // namespace symbolon::office::sql
