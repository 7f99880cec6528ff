#pragma once
// Defines the formats of a vault, and how long it keeps items that wait for a clerk.

#include <absl/status/statusor.h>

#include <cstdint>

#include "office/vault/database/database.h"

namespace symbolon::office {

inline constexpr uint64_t kVaultFormat = 1;
// A vault gets this format when it first stores a clerk or a free-text reason. Releases without an audit log refuse
// it, because they would skip approvals, and would leave the reasons behind when erasing records.
inline constexpr uint64_t kFormatWithClerks = 2;
// A vault gets this format when it becomes large (record_index.h).
inline constexpr uint64_t kFormatWithRuns = 3;
// A vault gets this format on PostgreSQL, and with offices, named tokens, log-ins by a provider, or over 500 clerks.
// It then logs searches and views, too. Releases without per-office access control refuse it.
inline constexpr uint64_t kSharedFormat = 4;
// No program opens these formats. They mark the target database of an unfinished migration, and the source file of a
// finished migration.
inline constexpr uint64_t kFormatUnfinished = 1000, kFormatMoved = 1001;

// Sets the vault's format, unless it has a higher one.
absl::Status RaiseFormat(Database& database, uint64_t format);
// Keeps releases before 0.4.0 from opening the vault, or from acting on it if they have it open. Call it in the
// transaction that stores something which they would misread.
absl::Status RefuseOlderPrograms(Database& database);
// Works like RefuseOlderPrograms, and also keeps out release 0.4.0, which does not support data sources, former
// identities or clerks' cases.
absl::Status RefuseProgramsWithoutSources(Database& database);
// Works like RefuseProgramsWithoutSources, and also keeps out release 0.5.0, which would seal an eVisa without its
// category. The vault then has the setting kKnowsCategories.
absl::Status RefuseProgramsWithoutCategories(Database& database);
inline constexpr char kKnowsCategories[] = "knows visa categories";
// Adds an index, and the triggers that block writes by releases before 0.4.0 (fence.h). Release 0.4.0 did not create
// these, but works with them. A vault on a database server always gets the triggers, because programs there do not
// notice what an older release writes meanwhile. This needs a transaction.
absl::Status MakeAdditions(Database& database);
absl::StatusOr<bool> LacksAdditions(Database& database);

// The name of a setting that exists from when data of an older release is detected until all conversions have
// finished.
inline constexpr char kUpgradeDue[] = "upgrade due";
// This setting has the length of the log when a release after 0.3.0 first opened the vault.
inline constexpr char kFirstUpgrade[] = "first upgrade";

// These delete the items that are kept for a fixed period, and kNextExpiry has the same periods. Their parameter is the
// current time. Refused rows and lapsed approval requests are kept for 30 days. Possible duplicates and the counts of
// clerks' actions are kept for 90 days. Notices, cases and drafts each store their own expiry time.
inline constexpr char kForgetOldRefusals[] =
    "DELETE FROM refused WHERE refusal IN (SELECT id FROM refusals WHERE time <= ? - 2592000000)";
inline constexpr char kForgetOldLapses[] = "DELETE FROM lapsed WHERE time <= ? - 2592000000";
inline constexpr char kForgetOldPairs[] = "DELETE FROM twins WHERE time <= ? - 7776000000";
inline constexpr char kForgetOldActivity[] =
    "DELETE FROM activity WHERE day <= ? / CAST(86400000 AS BIGINT) - 90";
// A query for the earliest time at which RemoveExpiredItems has something to delete, or a request or a record may
// expire.
inline constexpr char kNextExpiry[] =
    "SELECT min(due) FROM (SELECT min(time) + 2592000000 AS due FROM refusals "
    "WHERE (SELECT min(place) FROM refused WHERE refusal = id) IS NOT NULL "
    "UNION ALL SELECT min(time) + 2592000000 FROM lapsed "
    "UNION ALL SELECT min(time) + 7776000000 FROM twins "
    "UNION ALL SELECT (min(day) + 90) * 86400000 FROM activity "
    "UNION ALL SELECT min(keep_until) FROM notices WHERE content IS NOT NULL AND id NOT IN (SELECT notice "
    "FROM notice_tasks) "
    "UNION ALL SELECT min(until) FROM requests "
    "UNION ALL SELECT min(until) FROM drafts "
    "UNION ALL SELECT min(until) FROM cases "
    "UNION ALL SELECT min(keep_until) FROM batches "
    "UNION ALL SELECT min(until) FROM retention) AS times";

}  // namespace symbolon::office
