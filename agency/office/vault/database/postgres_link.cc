#include "office/vault/database/postgres_link.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <dlfcn.h>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>
#include <mutex>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/database/database.h"

namespace symbolon::office {
namespace {

constexpr std::chrono::seconds kHeartbeatEvery{1}, kOverdueAfter{3};
// A program that hangs loses its lease after this time. It is longer than a registrar's patience with the network.
constexpr std::chrono::seconds kHeartbeatsLast{140};
constexpr char kCommitSql[] = "COMMIT";

// The keepalives free the locks of a machine that has lost its power. All statements are written for indexes, and a plan that was
// made for an empty table is kept while that grows.
constexpr char kSessionSettings[] =
    "SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 2; SET tcp_keepalives_count = 3; "
    "SET tcp_user_timeout = 15000; SET lock_timeout = '60s'; "
    "SET enable_seqscan = off; SET enable_hashjoin = off; SET enable_mergejoin = off; SET jit = off; "
    "SET max_parallel_workers_per_gather = 0; SET plan_cache_mode = force_generic_plan; "
    "SET client_min_messages = warning; SET default_transaction_isolation = 'read committed'; "
    "SET symbolon.checks_key = 'on'; "  // The triggers of a re-keyed vault ask for this.
    "SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') <> "
    "'remote_apply'";

// libpq reports a warning on the thread that awaits the answer.
std::string& LastPostgresWarning() {
  thread_local std::string warning;
  return warning;
}

void* Libpq() {
  static void* const library = dlopen("libpq.so.5", RTLD_LAZY);
  return library;
}

// `doctor` names the holder of the turn by this.
std::string ApplicationName() {
  std::array<char, 256> machine{};
  gethostname(machine.data(), machine.size() - 1);
  return fmt::format("symbolon process {} on {}", getpid(), machine.data());
}

// libpq's own message would quote the address.
absl::StatusOr<std::map<std::string, std::string>> ParsePostgresAddress(const std::string& url) {
  PQconninfoOption* const options = SYMBOLON_PQ(conninfoParse)(url.c_str(), nullptr);
  if (options == nullptr)
    return absl::InvalidArgumentError(
        "the database's address is malformed: write postgresql://USER@HOST/DATABASE");
  // libpq takes what follows a / in a password for the name of the database.
  const size_t at = url.substr(0, url.find('?')).rfind('@');
  bool has_password = at != std::string::npos && url.find(':', url.find("//")) < at;
  std::map<std::string, std::string> all;
  for (const PQconninfoOption* option = options; option->keyword != nullptr; ++option) {
    if (option->val == nullptr) continue;
    all[option->keyword] = option->val;
    const std::string_view keyword = option->keyword;
    const std::string value = absl::AsciiStrToLower(option->val);
    has_password |= keyword.ends_with("password") || value.contains("password=") ||
                    (keyword == "user" && value.contains(':'));
  }
  SYMBOLON_PQ(conninfoFree)(options);
  if (!has_password) return all;
  return absl::InvalidArgumentError(
      "the database's address has a password, which others could read: put it into ~/.pgpass, or the file "
      "that PGPASSFILE names");
}

}  // namespace

void* FindInLibpq(const char* name) {
  void* const function = dlsym(Libpq(), name);
  if (function == nullptr) std::abort();  // the library's name changes when a function goes away
  return function;
}

std::string PostgresName(const std::string& url) {
  return url.substr(0, url.find('?'));
}

absl::Status DatabaseIsAway(const std::string& url, const std::string& why) {
  const std::string line =
      absl::StrReplaceAll(absl::StripAsciiWhitespace(why), {{"\n\t", " "}, {"\n", "; "}});
  return WithReason(absl::UnavailableError(
                        fmt::format("the vault's database {} cannot be used: {}", PostgresName(url), line)),
                    "database_unavailable");
}

absl::Status TransactionPooler(const std::string& url) {
  return WithReason(absl::UnavailableError(PostgresName(url) +
                                           " is behind a pooler in transaction mode, which cannot keep the "
                                           "turn to sign. Set its pool_mode to session, or connect directly"),
                    kTransactionPooler);
}

absl::StatusOr<std::vector<PostgresHost>> PostgresHosts(const std::string& url) {
  if (Libpq() == nullptr || dlsym(Libpq(), "PQpipelineSync") == nullptr)
    return absl::FailedPreconditionError(
        "a vault on PostgreSQL needs the library libpq, version 14 or later: install the package libpq5");
  ASSIGN_OR_RETURN(auto options, ParsePostgresAddress(url));
  std::vector<PostgresHost> hosts(1);
  for (const std::string key : {"host", "hostaddr", "port"}) {
    const std::vector<std::string> values = absl::StrSplit(options[key], ',');
    if (values.size() == 1) continue;
    hosts.resize(std::max(hosts.size(), values.size()));
    for (size_t i = 0; i < values.size(); ++i) {
      // An empty value overrides nothing, so such a list is left to libpq.
      if (values[i].empty() && key != "port") return std::vector<PostgresHost>(1);
      hosts[i][key] = values[i].empty() ? "5432" : values[i];
    }
  }
  return hosts;
}

absl::StatusOr<std::unique_ptr<PostgresLink>> PostgresLink::Connect(const std::string& url,
                                                                    const PostgresHost& host) {
  std::unique_ptr<PostgresLink> link(new PostgresLink(url, host));
  RETURN_IF_ERROR(link->Open());
  return link;
}

PostgresLink::~PostgresLink() {
  ends_.Notify();
  if (keeper_.joinable()) keeper_.join();
  if (connection_ != nullptr) SYMBOLON_PQ(finish)(connection_);
}

// Later options override earlier ones, so the address can change these defaults.
absl::Status PostgresLink::Open() {
  const std::string name = ApplicationName(), timeout = std::to_string(kProbeWithin.count());
  std::vector<const char*> keys = {"application_name",     "connect_timeout",  "keepalives_idle",
                                   "keepalives_interval",  "keepalives_count", "tcp_user_timeout",
                                   "target_session_attrs", "client_encoding",  "dbname"};
  std::vector<const char*> values = {name.c_str(), timeout.c_str(), "5",    "2",         "3",
                                     "15000",      "read-write",    "UTF8", url_.c_str()};
  for (const auto& [key, value] : host_) {
    keys.push_back(key.c_str());
    values.push_back(value.c_str());
  }
  keys.push_back(nullptr);
  values.push_back(nullptr);
  connection_ = SYMBOLON_PQ(connectdbParams)(keys.data(), values.data(), /*expand_dbname=*/1);
  if (SYMBOLON_PQ(status)(connection_) != CONNECTION_OK || SYMBOLON_PQ(setnonblocking)(connection_, 1) != 0)
    return Break(SYMBOLON_PQ(errorMessage)(connection_));
  if (constexpr int kOldest = 140'000; SYMBOLON_PQ(serverVersion)(connection_) < kOldest)
    return absl::FailedPreconditionError(PostgresName(url_) + ": a vault needs PostgreSQL 14 or later");
  const auto note_warning = [](void* link, const PGresult* warning) {
    static_cast<PostgresLink*>(link)->was_warned_ = true;
    // The detail is left out, because it can quote values.
    const char* const message = SYMBOLON_PQ(resultErrorField)(warning, PG_DIAG_MESSAGE_PRIMARY);
    LastPostgresWarning() = message == nullptr ? "" : message;
  };
  SYMBOLON_PQ(setNoticeReceiver)(connection_, note_warning, this);
  host_name_ = fmt::format("{}:{}", SYMBOLON_PQ(host)(connection_), SYMBOLON_PQ(port)(connection_));
  ASSIGN_OR_RETURN(
      const auto own,
      Row("SELECT extract(epoch FROM pg_postmaster_start_time()), pg_backend_pid(), pg_is_in_recovery()"));
  server_id_ = own[0];
  session_ = own[1];
  is_pooled_ = session_ != std::to_string(SYMBOLON_PQ(backendPID)(connection_));
  return own[2] == "t" ? Break(host_name_ + " is a standby") : absl::OkStatus();
}

absl::Status PostgresLink::BeginSession(Watcher& watcher) {
  RETURN_IF_ERROR(Execute(fmt::format("SET idle_in_transaction_session_timeout = '{}s'; {}", kLease.count(),
                                      kSessionSettings))
                      .status());
  watcher_ = &watcher;
  keeper_ = std::thread(&PostgresLink::KeepAlive, this);
  return absl::OkStatus();
}

// The lease is the session itself, so a program that has lost it can commit nothing.
void PostgresLink::KeepAlive() {
  sigset_t signals;  // They are for the thread that waits for them.
  sigfillset(&signals);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  while (!ends_.WaitForNotificationWithTimeout(absl::FromChrono(kHeartbeatEvery))) {
    const std::unique_lock lock(mutex_, std::try_to_lock);
    const Clock::duration since_call = Clock::now() - last_call_.load();
    if (!lock.owns_lock()) {
      if (since_call > kOverdueAfter) watcher_->OnSilence();
    } else if (!is_broken() && since_call < kHeartbeatsLast &&
               (has_turn_ || SYMBOLON_PQ(transactionStatus)(connection_) != PQTRANS_IDLE)) {
      Await(SYMBOLON_PQ(sendQuery)(connection_, ""), kLease).IgnoreError();
    }
  }
}

absl::Status PostgresLink::CheckServer(bool is_silent) {
  absl::Status status = watcher_ == nullptr ? absl::OkStatus() : watcher_->CheckServer(server_id_, is_silent);
  if (!status.ok()) SYMBOLON_PQ(finish)(connection_.exchange(nullptr));
  return status;
}

absl::StatusOr<std::unique_lock<std::mutex>> PostgresLink::BeginCall() {
  last_call_ = Clock::now();
  std::unique_lock lock(mutex_);
  if (is_broken()) return DatabaseIsAway(url_, "the connection was lost");
  RETURN_IF_ERROR(CheckServer(/*is_silent=*/false));
  return lock;
}

// A server speaks unasked only when it ends the connection.
bool PostgresLink::IsReusable() {
  const auto call = BeginCall();
  pollfd socket{SYMBOLON_PQ(socket)(connection_), POLLIN, 0};
  return call.ok() && poll(&socket, 1, 0) == 0;
}

absl::Status PostgresLink::Break(const std::string& why) {
  SYMBOLON_PQ(finish)(connection_.exchange(nullptr));
  return DatabaseIsAway(url_, why);
}

// By SQLSTATE. The detail is left out, because it quotes values.
absl::Status PostgresLink::ErrorOf(const PGresult* result) {
  const char* const code = SYMBOLON_PQ(resultErrorField)(result, PG_DIAG_SQLSTATE);
  if (code == nullptr) return Break(SYMBOLON_PQ(errorMessage)(connection_));
  const std::string_view state = code;
  const std::string message = SYMBOLON_PQ(resultErrorField)(result, PG_DIAG_MESSAGE_PRIMARY);
  if (state.starts_with("08") || state.starts_with("57") || state == "25006" || state == "25P03" ||
      state == "25P04")
    return Break(message);
  if (is_pooled_ && (state == "42P05" || state == "26000")) return TransactionPooler(url_);
  const std::string what = fmt::format("{}: {}", PostgresName(url_), message);
  if (state == "55P03")
    return DatabaseIsAway(url_, "another command holds it, or waits for its synchronous standby. Try again");
  if (state.starts_with("53")) {
    const absl::Status exhausted = absl::ResourceExhaustedError(what + ": tell the database's administrator");
    return state == "53100" ? WithReason(exhausted, kDiskFull) : exhausted;
  }
  if (state.starts_with("XX")) return absl::DataLossError(what + ": tell the database's administrator");
  if (state == "42501" || state == "3F000")
    return absl::FailedPreconditionError(what + ": the user must own the database");
  return absl::InternalError(what);
}

// Returns when all is sent, and libpq has a result or wants more data for COPY.
absl::Status PostgresLink::Transfer(Clock::time_point begun, std::chrono::seconds within) {
  while (true) {
    const int unsent = SYMBOLON_PQ(flush)(connection_);
    if (unsent < 0) return Break(SYMBOLON_PQ(errorMessage)(connection_));
    if (unsent == 0 && SYMBOLON_PQ(isBusy)(connection_) == 0) return absl::OkStatus();
    if (Clock::now() >= begun + within) break;
    pollfd socket{SYMBOLON_PQ(socket)(connection_),
                  static_cast<int16_t>(unsent == 0 ? POLLIN : POLLIN | POLLOUT), 0};
    if (poll(&socket, 1, /*timeout=*/1000) <= 0) {
      RETURN_IF_ERROR(CheckServer(/*is_silent=*/true));
    } else if (SYMBOLON_PQ(consumeInput)(connection_) == 0) {
      return Break(SYMBOLON_PQ(errorMessage)(connection_));
    }
  }
  if (watcher_ == nullptr) return Break(host_name_ + " does not answer");
  // A session that waits for its standby does not notice that the connection has ended, and would keep its locks. PQcancel
  // has no timeout.
  if (const auto other = Connect(url_, host_); other.ok() && (*other)->server_id_ == server_id_)
    (*other)
        ->Execute(fmt::format(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid = {} AND state = 'active'",
            session_))
        .IgnoreError();
  return Break(fmt::format("no answer within {} s. Is its synchronous standby down?", within.count()));
}

absl::StatusOr<PostgresLink::Result> PostgresLink::Await(int sent, std::chrono::seconds within) {
  const Clock::time_point begun = Clock::now();
  if (sent != 1) return Break(SYMBOLON_PQ(errorMessage)(connection_));
  absl::StatusOr<Result> last = Result();
  while (true) {
    RETURN_IF_ERROR(Transfer(begun, within));
    Result next(SYMBOLON_PQ(getResult)(connection_), &SYMBOLON_PQ(clear));
    if (!next) return last;
    const ExecStatusType status = SYMBOLON_PQ(resultStatus)(next.get());
    if (status == PGRES_COPY_IN || status == PGRES_PIPELINE_SYNC) return next;
    last = status == PGRES_FATAL_ERROR ? absl::StatusOr<Result>(ErrorOf(next.get())) : std::move(next);
    if (is_broken()) return last;
  }
}

absl::StatusOr<PostgresLink::Result> PostgresLink::Execute(const std::string& sql) {
  ASSIGN_OR_RETURN(const auto call, BeginCall());
  return Await(SYMBOLON_PQ(sendQuery)(connection_, sql.c_str()),
               watcher_ == nullptr ? kProbeWithin : answer_within_);
}

absl::StatusOr<std::vector<std::string>> PostgresLink::Row(const std::string& sql) {
  ASSIGN_OR_RETURN(const Result result, Execute(sql));
  std::vector<std::string> row(SYMBOLON_PQ(ntuples)(result.get()) == 0 ? 0
                                                                       : SYMBOLON_PQ(nfields)(result.get()));
  for (int i = 0; i < std::ssize(row); ++i) row[i] = SYMBOLON_PQ(getvalue)(result.get(), 0, i);
  return row;
}

size_t PostgresLink::Request::bytes() const {
  size_t sum = sql.size();
  for (const Rows::Value& value : parameters) {
    if (const auto* const blob = std::get_if<Bytes>(&value)) sum += blob->size();
  }
  return sum;
}

// Numbers go as digits, which suit every type that the server has inferred.
bool PostgresLink::Enqueue(const std::string& name, const Request& request) {
  // The earlier answers must not wait for a commit, which has a shorter timeout. Tests of crashes look for its text.
  if (request.sql == kCommitSql) {
    return SYMBOLON_PQ(sendFlushRequest)(connection_) == 1 &&
           SYMBOLON_PQ(sendQueryParams)(connection_, kCommitSql, 0, nullptr, nullptr, nullptr, nullptr, 0) ==
               1;
  }
  const size_t count = request.parameters.size();
  std::vector<std::string> digits(count);
  std::vector<const char*> values(count);
  std::vector<int> sizes(count), is_binary(count);
  for (size_t i = 0; i < count; ++i) {
    if (const auto* const number = std::get_if<uint64_t>(&request.parameters[i])) {
      digits[i] = std::to_string(static_cast<int64_t>(*number));
      values[i] = digits[i].c_str();
    } else if (const auto* const bytes = std::get_if<Bytes>(&request.parameters[i])) {
      values[i] = bytes->data();
      sizes[i] = static_cast<int>(bytes->size());
      is_binary[i] = 1;
    }
  }
  return SYMBOLON_PQ(sendQueryPrepared)(connection_, name.c_str(), static_cast<int>(count), values.data(),
                                        sizes.data(), is_binary.data(), /*resultFormat=*/1) == 1;
}

absl::StatusOr<std::vector<PostgresLink::Result>> PostgresLink::Run(const std::vector<Request>& requests,
                                                                    std::chrono::seconds commit_within) {
  ASSIGN_OR_RETURN(const auto call, BeginCall());
  was_warned_ = false;
  bool is_sent = SYMBOLON_PQ(enterPipelineMode)(connection_) == 1;
  std::vector<std::pair<std::string_view, bool>> steps;  // a text, and whether this step only prepares it
  for (const Request& request : requests) {
    auto named = prepared_.find(request.sql);
    if (named == prepared_.end()) {
      named = prepared_.emplace(request.sql, fmt::format("s{}", names_++)).first;
      is_sent &=
          SYMBOLON_PQ(sendPrepare)(connection_, named->second.c_str(), named->first.c_str(), 0, nullptr) == 1;
      steps.emplace_back(request.sql, true);
    }
    // A commit must never follow a statement that was left out.
    if (!is_sent || !Enqueue(named->second, request)) return Break(SYMBOLON_PQ(errorMessage)(connection_));
    steps.emplace_back(request.sql, false);
  }
  const int sent = SYMBOLON_PQ(pipelineSync)(connection_);
  std::vector<Result> results;
  absl::Status status;
  for (const auto& [sql, prepares] : steps) {
    absl::StatusOr<Result> result = Await(sent, sql == kCommitSql ? commit_within : answer_within_);
    if (is_broken()) return result.status();
    status.Update(result.status());
    if (prepares && !status.ok()) prepared_.erase(std::string(sql));
    if (!prepares && status.ok()) results.push_back(*std::move(result));
  }
  status.Update(Await(sent, answer_within_).status());
  if (!is_broken() && SYMBOLON_PQ(exitPipelineMode)(connection_) != 1)
    return Break(SYMBOLON_PQ(errorMessage)(connection_));
  RETURN_IF_ERROR(status);
  return results;
}

absl::Status PostgresLink::Copy(const char* table, ByteView data) {
  ASSIGN_OR_RETURN(const auto call, BeginCall());
  const std::string sql = fmt::format("COPY {} FROM STDIN (FORMAT binary)", table);
  RETURN_IF_ERROR(Await(SYMBOLON_PQ(sendQuery)(connection_, sql.c_str()), answer_within_).status());
  constexpr size_t kPartBytes = 128 << 10;  // libpq moves all unsent data after each write
  for (size_t at = 0; at < data.size(); at += kPartBytes) {
    const ByteView part = data.substr(at, kPartBytes);
    if (SYMBOLON_PQ(putCopyData)(connection_, part.data(), static_cast<int>(part.size())) != 1)
      return Break(SYMBOLON_PQ(errorMessage)(connection_));
    RETURN_IF_ERROR(Transfer(last_call_, answer_within_));
  }
  return Await(SYMBOLON_PQ(putCopyEnd)(connection_, nullptr), answer_within_).status();
}

// When its wait for the standby is cancelled, a commit succeeds with a mere warning.
absl::Status PostgresLink::Commit(std::vector<Request> requests, std::chrono::seconds within) {
  requests.push_back({kCommitSql});
  ASSIGN_OR_RETURN(const std::vector<Result> results, Run(requests, within));
  if (was_warned_)
    return DatabaseIsAway(url_, fmt::format("a change counts as unconfirmed, because its commit gave the "
                                            "warning \"{}\". Tell the database's administrator",
                                            LastPostgresWarning()));
  const std::string_view outcome = SYMBOLON_PQ(cmdStatus)(results.back().get());
  if (outcome == kCommitSql) return absl::OkStatus();
  return absl::InternalError(PostgresName(url_) + ": a transaction has failed");
}

}  // namespace symbolon::office
