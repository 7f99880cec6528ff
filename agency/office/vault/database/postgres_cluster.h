#pragma once
// Finds the primary among the hosts in a database's URL, and pools connections (links) to it. Each promotion of a
// standby increases PostgreSQL's timeline id. So a writable server with a lower timeline than this process has seen is
// a former primary, and is never used.

#include <absl/status/statusor.h>

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "office/vault/database/postgres_link.h"

namespace symbolon::office {

// The keys of the advisory locks for writing and for signing. Each database has its own locks.
inline constexpr int64_t kWriteLock = 0x73796d62'00000001, kTurnLock = 0x73796d62'00000002;
// The SQL that follows FROM to list the sessions that hold either advisory lock.
inline constexpr char kLockHolders[] =
    "pg_locks JOIN pg_stat_activity USING (pid) WHERE locktype = 'advisory' AND classid = x'73796d62'::int "
    "AND granted AND datname = current_database()";

// Thread-safe.
class PostgresCluster final : private PostgresLink::Watcher {
 public:
  struct Primary {
    PostgresHost host{};
    std::string name{}, server_id{}, system_id{};
    std::string timeline{};  // in eight hexadecimal digits
  };
  // The result of probing all hosts.
  struct Survey {
    absl::StatusOr<Primary> primary{};
    absl::Status conflict{};  // `two_primaries` or `transaction_pooler`
  };

  // Returns the one instance for this address, which lasts as long as the process.
  static absl::StatusOr<PostgresCluster*> Of(const std::string& url);

  // Returns an idle link to the primary, or connects.
  absl::StatusOr<std::unique_ptr<PostgresLink>> Link();
  // Returns a link to the pool, or closes it if 16 links are idle already. The link must hold no transaction and no
  // lock.
  void Keep(std::unique_ptr<PostgresLink> link);
  // Probes all hosts at once, unless the last result is younger than `max_age`. If the primary has changed,
  // older links break.
  Survey Look(std::chrono::seconds max_age = {});
  Survey last_survey();

 private:
  PostgresCluster(std::string url, std::vector<PostgresHost> hosts)
      : url_(std::move(url)), hosts_(std::move(hosts)) {}
  void OnSilence() override { Look(std::chrono::seconds(1)); }
  absl::Status CheckServer(const std::string& server_id, bool is_silent) override;
  Survey AskHosts();
  Survey Choose(const std::vector<Primary>& writable);
  std::unique_ptr<PostgresLink> TakeIdle();
  absl::StatusOr<std::unique_ptr<PostgresLink>> ConnectTo(const absl::StatusOr<Primary>& primary);

  const std::string url_;
  const std::vector<PostgresHost> hosts_;
  std::mutex looking_;  // guards the next two members; lock it before `mutex_`
  // The time up to which the last survey counts as fresh.
  std::chrono::steady_clock::time_point current_until_;
  std::map<std::string, std::string> newest_timelines_;  // by system id
  std::mutex mutex_;                                     // guards the members below
  Survey last_;
  int silent_surveys_ = 0;  // the number of consecutive surveys that have timed out
  std::vector<std::unique_ptr<PostgresLink>> idle_;
};

}  // namespace symbolon::office
