#pragma once
// Wraps one connection of libpq. The library is loaded on first use, because linking it would slow down every start.

#include <absl/status/statusor.h>
#include <absl/synchronization/notification.h>
#include <libpq-fe.h>

#include <atomic>
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "base/bytes.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

void* FindInLibpq(const char* name);

// SYMBOLON_PQ(clear) stands for PQclear. Use it only after a PostgresLink was created.
#define SYMBOLON_PQ(name)                                                                   \
  (*[] {                                                                                    \
    static const auto found =                                                               \
        reinterpret_cast<decltype(&PQ##name)>(::symbolon::office::FindInLibpq("PQ" #name)); \
    return found;                                                                           \
  }())

// The server ends a session that holds a transaction or the signing lock and is silent for kLease. A running client
// prevents this by sending heartbeats.
inline constexpr std::chrono::seconds kLease{10};
// The timeouts for a statement before BeginSession, for a commit, and for any other statement.
inline constexpr std::chrono::seconds kProbeWithin{4}, kCommitWithin{20}, kAnswerWithin{90};
inline constexpr char kTransactionPooler[] = "transaction_pooler";

// The options of libpq that select one host of an address.
using PostgresHost = std::map<std::string, std::string>;
// Returns the hosts of an address. It loads libpq and checks the address, so call it first.
absl::StatusOr<std::vector<PostgresHost>> PostgresHosts(const std::string& url);

// A call ends at its deadline, or when the watcher finds the server frozen. One thread may use a link at a time.
class PostgresLink {
 public:
  // Distinguishes a busy server from one that is frozen or replaced.
  class Watcher {
   public:
    virtual ~Watcher() = default;
    // Runs on the link's own thread while an answer is overdue.
    virtual void OnSilence() = 0;
    // Checks that the server is still usable. `is_silent` is true if the link is waiting for an answer. Returning an
    // error closes the connection. The method must not block.
    virtual absl::Status CheckServer(const std::string& server_id, bool is_silent) = 0;
  };

  using Result = std::shared_ptr<PGresult>;

  // One statement, with a value for each of $1, $2 and so on.
  struct Request {
    std::string_view sql;
    std::vector<Rows::Value> parameters{};

    size_t bytes() const;
    auto operator<=>(const Request&) const = default;
  };

  // Connects to a writable server. Until BeginSession, each answer must come within kProbeWithin.
  static absl::StatusOr<std::unique_ptr<PostgresLink>> Connect(const std::string& url,
                                                               const PostgresHost& host);
  // Applies the vault's settings, and starts the heartbeats. The watcher must outlive the link.
  absl::Status BeginSession(Watcher& watcher);
  ~PostgresLink();
  PostgresLink(const PostgresLink&) = delete;
  PostgresLink& operator=(const PostgresLink&) = delete;

  bool is_broken() const { return connection_ == nullptr; }
  bool IsReusable();
  const std::string& host_name() const { return host_name_; }
  const std::string& server_id() const { return server_id_; }  // It changes when the server restarts.
  const std::string& session() const { return session_; }      // the id of the server's process
  // Tells whether the connection goes through a connection pooler.
  bool is_pooled() const { return is_pooled_; }
  // While the link holds the signing lock (the "turn"), heartbeats are sent between transactions, too.
  bool has_turn() const { return has_turn_; }
  void set_has_turn(bool has_turn) { has_turn_ = has_turn; }
  void set_has_deadline(bool has_deadline) {
    answer_within_ = has_deadline ? kAnswerWithin : std::chrono::years(10);
  }

  // Runs statements without parameters, and returns the result of the last one as text.
  absl::StatusOr<Result> Execute(const std::string& sql);
  // Works like Execute, but returns only the first row, which is empty if there is none.
  absl::StatusOr<std::vector<std::string>> Row(const std::string& sql);
  // Runs the statements in one round trip, up to the first that fails. The results are binary.
  absl::StatusOr<std::vector<Result>> Run(const std::vector<Request>& requests,
                                          std::chrono::seconds commit_within = kCommitWithin);
  // `data` is in the binary format of COPY.
  absl::Status Copy(const char* table, ByteView data);
  // Runs the statements and commits, in one round trip.
  absl::Status Commit(std::vector<Request> requests, std::chrono::seconds within = kCommitWithin);

 private:
  using Clock = std::chrono::steady_clock;

  PostgresLink(std::string url, PostgresHost host) : url_(std::move(url)), host_(std::move(host)) {}
  absl::Status Open();
  void KeepAlive();
  // Locks `mutex_`. Each call to the server begins with BeginCall, and holds the returned lock until it ends.
  absl::StatusOr<std::unique_lock<std::mutex>> BeginCall();
  absl::Status CheckServer(bool is_silent);
  // Sends and receives until a result is ready. Closes the connection if that takes longer than `within` from `begun`.
  absl::Status Transfer(Clock::time_point begun, std::chrono::seconds within);
  bool Enqueue(const std::string& name, const Request& request);
  // Waits for a result. `sent` is the return value of the libpq function that has sent the request.
  absl::StatusOr<Result> Await(int sent, std::chrono::seconds within);
  absl::Status ErrorOf(const PGresult* result);
  // Closes the connection, and returns the error DatabaseIsAway.
  absl::Status Break(const std::string& why);

  const std::string url_;
  const PostgresHost host_;
  std::string host_name_, server_id_, session_;
  bool is_pooled_ = false;
  std::chrono::seconds answer_within_ = kAnswerWithin;
  Watcher* watcher_ = nullptr;
  std::mutex mutex_;  // held by the thread that talks to the server: the caller or `keeper_`
  std::atomic<PGconn*> connection_ = nullptr;
  std::atomic<Clock::time_point> last_call_{};
  std::atomic<bool> has_turn_ = false;
  std::map<std::string, std::string, std::less<>> prepared_{{"COMMIT", ""}};  // statement names by SQL
  uint64_t names_ = 0;                    // the counter for naming prepared statements
  std::atomic<bool> was_warned_ = false;  // whether the server has sent a warning since the last Run began
  absl::Notification ends_;               // tells `keeper_` to stop
  std::thread keeper_;                    // sends the heartbeats
};

// These errors are Unavailable, with the reasons `database_unavailable` and `transaction_pooler`.
absl::Status DatabaseIsAway(const std::string& url, const std::string& why);
absl::Status TransactionPooler(const std::string& url);
// Returns the address without its options, for messages.
std::string PostgresName(const std::string& url);

}  // namespace symbolon::office
