#include "office/vault/database/postgres_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <future>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostIdleLinks = 16;

// A pooler in transaction mode lets two clients share a session, or moves a client to another.
absl::Status CheckOwnSession(const std::string& url, const PostgresHost& host, PostgresLink& link) {
  if (!link.is_pooled()) return absl::OkStatus();
  const auto other = PostgresLink::Connect(url, host);
  ASSIGN_OR_RETURN(const auto now, link.Row("SELECT pg_backend_pid()"));
  const bool is_shared = now[0] != link.session() || (other.ok() && (*other)->session() == link.session());
  return is_shared ? TransactionPooler(url) : absl::OkStatus();
}

absl::StatusOr<PostgresCluster::Primary> ProbeHost(const std::string& url, const PostgresHost& host,
                                                   bool is_only_host) {
  ASSIGN_OR_RETURN(const auto link, PostgresLink::Connect(url, host));
  RETURN_IF_ERROR(CheckOwnSession(url, host, *link));
  auto probed = link->Row(
      "SELECT system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8) FROM pg_control_system()");
  // Hosted databases may refuse these functions. Only the choice among several hosts cannot do without them.
  if (!probed.ok() && is_only_host && !link->is_broken()) probed = std::vector<std::string>(2);
  ASSIGN_OR_RETURN(const auto history, std::move(probed));
  // The server's idle time-outs do not end the lease of a program that froze within a statement, such as COPY.
  link->Execute(fmt::format("SELECT pg_terminate_backend(pid) FROM {} AND state = 'active' AND "
                            "wait_event_type = 'Client' AND state_change < now() - interval '15s' AND "
                            "EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted)",
                            kLockHolders))
      .IgnoreError();
  return PostgresCluster::Primary{host, link->host_name(), link->server_id(), history[0], history[1]};
}

absl::Status TwoPrimaries(const std::string& what) {
  return WithReason(
      absl::UnavailableError(what + ". Stop the former primary, and let it rejoin as a standby: "
                                    "docs/operating/national.md#failover"),
      "two_primaries");
}

}  // namespace

absl::StatusOr<PostgresCluster*> PostgresCluster::Of(const std::string& url) {
  static std::mutex mutex;
  static auto& all = *new std::map<std::string, PostgresCluster*>;
  const std::lock_guard lock(mutex);
  if (const auto known = all.find(url); known != all.end()) return known->second;
  ASSIGN_OR_RETURN(std::vector<PostgresHost> hosts, PostgresHosts(url));
  return all[url] = new PostgresCluster(url, std::move(hosts));
}

PostgresCluster::Survey PostgresCluster::Choose(const std::vector<Primary>& writable) {
  const Primary& best = *std::ranges::max_element(writable, {}, &Primary::timeline);
  std::string& newest = newest_timelines_[best.system_id];
  if (best.timeline < newest) {
    const absl::Status former = TwoPrimaries(
        fmt::format("the database server {} is a former primary, and its successor does not answer (if you "
                    "have restored it, start this program again)",
                    best.name));
    return {former, former};
  }
  newest = best.timeline;
  Survey survey{best};
  for (const Primary& other : writable) {
    if (other.server_id == best.server_id) continue;
    const bool is_former = other.system_id == best.system_id && other.timeline < best.timeline;
    survey.conflict =
        TwoPrimaries(fmt::format("the database has two primaries, {} and {}, and {} is used", best.name,
                                 other.name, is_former ? "only the first, which is newer," : "neither"));
    if (!is_former) return {survey.conflict, survey.conflict};
  }
  return survey;
}

PostgresCluster::Survey PostgresCluster::AskHosts() {
  std::vector<std::future<absl::StatusOr<Primary>>> probes;
  probes.reserve(hosts_.size());
  for (const PostgresHost& host : hosts_)
    probes.push_back(std::async(std::launch::async, ProbeHost, url_, host, hosts_.size() == 1));
  std::vector<Primary> writable;
  absl::Status failure;
  for (auto& probe : probes) {
    const absl::StatusOr<Primary> one = probe.get();
    if (ReasonOf(one.status()) == kTransactionPooler) return {one, one.status()};
    if (one.ok()) {
      writable.push_back(*one);
    } else {
      failure = failure.ok() ? one.status() : Annotate(failure, std::string(one.status().message()));
    }
  }
  return writable.empty() ? Survey{failure} : Choose(writable);
}

PostgresCluster::Survey PostgresCluster::Look(std::chrono::seconds max_age) {
  const auto asked = std::chrono::steady_clock::now();
  const std::lock_guard one_at_a_time(looking_);
  if (asked - max_age < current_until_) return last_survey();
  Survey survey = AskHosts();
  current_until_ = std::chrono::steady_clock::now();
  const bool is_silent = !survey.primary.ok() && current_until_ - asked > kProbeWithin / 2;
  // Otherwise callers that work one after the other would each wait for a frozen host.
  if (is_silent) current_until_ += std::chrono::seconds(1);
  const std::lock_guard lock(mutex_);
  silent_surveys_ = is_silent ? silent_surveys_ + 1 : 0;
  return last_ = std::move(survey);
}

PostgresCluster::Survey PostgresCluster::last_survey() {
  const std::lock_guard lock(mutex_);
  return last_;
}

// A server that only refuses further connections still serves those that it has.
absl::Status PostgresCluster::CheckServer(const std::string& server_id, bool is_silent) {
  const std::lock_guard lock(mutex_);
  if (!last_.primary.ok()) return is_silent && silent_surveys_ > 1 ? last_.primary.status() : last_.conflict;
  if (last_.primary->server_id == server_id) return absl::OkStatus();
  return DatabaseIsAway(url_, "its primary has changed. Try again");
}

std::unique_ptr<PostgresLink> PostgresCluster::TakeIdle() {
  const std::lock_guard lock(mutex_);
  if (idle_.empty() || silent_surveys_ > 0) return nullptr;
  std::unique_ptr<PostgresLink> link = std::move(idle_.back());
  idle_.pop_back();
  return link;
}

absl::StatusOr<std::unique_ptr<PostgresLink>> PostgresCluster::ConnectTo(
    const absl::StatusOr<Primary>& primary) {
  RETURN_IF_ERROR(primary.status());
  ASSIGN_OR_RETURN(auto link, PostgresLink::Connect(url_, primary->host));
  if (link->server_id() != primary->server_id) return DatabaseIsAway(url_, "it has restarted. Try again");
  RETURN_IF_ERROR(link->BeginSession(*this));
  return link;
}

absl::StatusOr<std::unique_ptr<PostgresLink>> PostgresCluster::Link() {
  while (std::unique_ptr<PostgresLink> idle = TakeIdle()) {
    if (idle->IsReusable()) return idle;
  }
  if (auto link = ConnectTo(last_survey().primary); link.ok()) return link;
  return ConnectTo(Look().primary);
}

void PostgresCluster::Keep(std::unique_ptr<PostgresLink> link) {
  if (link->is_broken()) return;
  const std::lock_guard lock(mutex_);
  if (idle_.size() < kMostIdleLinks) idle_.push_back(std::move(link));
}

}  // namespace symbolon::office
