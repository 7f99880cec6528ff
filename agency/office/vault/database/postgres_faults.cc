#include <fmt/format.h>

#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/database/postgres.h"
#include "office/vault/database/postgres_cluster.h"

namespace symbolon::office {
namespace {

absl::Status DatabaseFault(const char* reason, const std::string& text) {
  return WithReason(absl::UnavailableError(text), reason);
}

// A holder is frozen if it misses heartbeats. Its name tells since when it has the turn (Postgres::TakeTurn).
absl::Status DiagnoseTurn(PostgresLink& link, std::vector<absl::Status>& faults) {
  ASSIGN_OR_RETURN(
      const auto holder,
      link.Row(fmt::format(
          "SELECT regexp_replace(application_name, ' since [0-9]+', ''), pid FROM {} AND (wait_event_type = "
          "'Client' AND state_change < now() - interval '3s' OR substring(application_name, ' since "
          "([0-9]+)')"
          "::bigint < extract(epoch FROM now()) - 30)",
          kLockHolders)));
  if (holder.empty()) return absl::OkStatus();
  faults.push_back(DatabaseFault(
      "turn_held",
      fmt::format("{} (database session {}) keeps the turn to sign or write, so other acts wait. A "
                  "frozen program loses it within seconds. If this lasts, end that program",
                  holder[0], holder[1])));
  return absl::OkStatus();
}

// An ordinary user cannot see which replicas are synchronous, so a commit is tried. It takes no lock and changes no table.
absl::Status DiagnoseStandby(PostgresCluster& cluster, PostgresLink& link,
                             std::vector<absl::Status>& faults) {
  ASSIGN_OR_RETURN(const auto standbys, link.Row("SELECT current_setting('synchronous_standby_names'), "
                                                 "count(*) FROM pg_stat_replication"));
  if (standbys[0].empty()) {
    faults.push_back(DatabaseFault("no_synchronous_standby",
                                   "the database has no synchronous standby, so a failover can lose "
                                   "acknowledged acts"));
    return absl::OkStatus();
  }
  if (standbys[1] != "0") {
    RETURN_IF_ERROR(link.Execute("BEGIN; SELECT pg_logical_emit_message(true, 'symbolon', '')").status());
    if (link.Commit({}, kProbeWithin).ok()) return absl::OkStatus();
    RETURN_IF_ERROR(cluster.Link().status());
  }
  faults.push_back(
      DatabaseFault("standby_away",
                    fmt::format("the database waits for its synchronous standby ({}), which confirms nothing",
                                standbys[0])));
  return absl::OkStatus();
}

absl::Status DiagnoseDurability(PostgresLink& link, std::vector<absl::Status>& faults) {
  ASSIGN_OR_RETURN(const auto settings,
                   link.Row("SELECT current_setting('fsync'), current_setting('full_page_writes')"));
  if (settings[0] == "on" && settings[1] == "on") return absl::OkStatus();
  faults.push_back(DatabaseFault(
      "not_durable",
      fmt::format("a power cut can corrupt the database, because it has fsync = {} and full_page_writes = {}",
                  settings[0], settings[1])));
  return absl::OkStatus();
}

absl::Status DiagnoseCluster(const std::string& url, std::vector<absl::Status>& faults) {
  ASSIGN_OR_RETURN(PostgresCluster* const cluster, PostgresCluster::Of(url));
  const PostgresCluster::Survey survey = cluster->Look();
  if (!survey.conflict.ok()) faults.push_back(survey.conflict);
  if (ReasonOf(survey.conflict) == kTransactionPooler) return absl::OkStatus();
  RETURN_IF_ERROR(survey.primary.status());
  ASSIGN_OR_RETURN(auto link, cluster->Link());
  RETURN_IF_ERROR(DiagnoseTurn(*link, faults));
  RETURN_IF_ERROR(DiagnoseDurability(*link, faults));
  RETURN_IF_ERROR(DiagnoseStandby(*cluster, *link, faults));
  cluster->Keep(std::move(link));
  return absl::OkStatus();
}

}  // namespace

std::vector<absl::Status> DiagnosePostgres(const std::string& url) {
  std::vector<absl::Status> faults;
  if (const absl::Status asked = DiagnoseCluster(url, faults); !asked.ok())
    faults.push_back(DatabaseFault("database_away", std::string(asked.message())));
  return faults;
}

std::string PostgresPrimary(const std::string& url) {
  const absl::StatusOr<PostgresCluster*> cluster = PostgresCluster::Of(url);
  return cluster.ok() ? (*cluster)->last_survey().primary.value_or(PostgresCluster::Primary()).name : "";
}

}  // namespace symbolon::office
