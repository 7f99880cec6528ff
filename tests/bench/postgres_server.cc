#include "tests/bench/postgres_server.h"

#include <absl/strings/ascii.h>
#include <absl/time/time.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <deque>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "tests/bench/program.h"

namespace symbolon::bench {
namespace {

constexpr char kServerPort[] = "5432", kRelayPort[] = "5433";

// `attach` is bind or connect. After a failure the result is not valid.
files::FileDescriptor SocketIn(const std::string& folder, const char* port,
                               int (*attach)(int, const sockaddr*, socklen_t)) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  (folder + "/.s.PGSQL." + port).copy(address.sun_path, sizeof address.sun_path - 1);
  files::FileDescriptor made(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (!made.valid() || attach(made.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return {};
  return made;
}

// It reads on while earlier bytes wait, so that a pipeline is delayed once, as on a real link.
void CarryBytes(int from, int to, std::chrono::milliseconds delay) {
  using std::chrono::steady_clock;
  std::deque<std::pair<steady_clock::time_point, std::string>> held;
  std::string buffer(1 << 16, '\0');
  pollfd source{from, POLLIN, 0};
  while (source.fd >= 0 || !held.empty()) {
    const auto left = held.empty() ? std::chrono::hours(1) : held.front().first - steady_clock::now();
    const timespec wait = absl::ToTimespec(absl::FromChrono(left));
    if (left.count() <= 0) {
      if (send(to, held.front().second.data(), held.front().second.size(), MSG_NOSIGNAL) < 0) break;
      held.pop_front();
    } else if (ppoll(&source, 1, &wait, nullptr) > 0) {
      const ssize_t bytes = read(from, buffer.data(), buffer.size());
      if (bytes <= 0) source.fd = -1;
      if (bytes > 0) held.emplace_back(steady_clock::now() + delay, buffer.substr(0, bytes));
    }
  }
  shutdown(to, SHUT_RDWR);
}

}  // namespace

absl::StatusOr<std::unique_ptr<PostgresServer>> PostgresServer::Start(const Path& logs,
                                                                      std::chrono::milliseconds round_trip) {
  auto server = std::make_unique<PostgresServer>();
  server->log_ = logs / "postgres.log";
  ASSIGN_OR_RETURN(server->folder_, server->Script({"start", "shared_buffers=8GB", "max_wal_size=8GB",
                                                    "max_connections=200"}));
  if (round_trip.count() == 0) return server;
  server->listener_ = SocketIn(server->folder_, kRelayPort, bind);
  if (!server->listener_.valid() || listen(server->listener_.get(), SOMAXCONN) != 0)
    return files::ErrnoStatus(errno, "listening in", server->folder_);
  server->relay_ = std::jthread([own = server.get(), round_trip] { own->Relay(round_trip); });
  return server;
}

PostgresServer::~PostgresServer() {
  if (!folder_.empty()) Script({"stop", folder_}).IgnoreError();
  if (listener_.valid()) shutdown(listener_.get(), SHUT_RDWR);
}

void PostgresServer::Relay(std::chrono::milliseconds round_trip) const {
  std::vector<std::jthread> connections;
  while (true) {
    files::FileDescriptor accepted(accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
    if (!accepted.valid()) return;
    connections.emplace_back([this, round_trip, client = std::move(accepted)] {
      const files::FileDescriptor server = SocketIn(folder_, kServerPort, connect);
      const std::jthread answers(CarryBytes, server.get(), client.get(), round_trip);
      CarryBytes(client.get(), server.get(), {});
    });
  }
}

absl::StatusOr<std::string> PostgresServer::Script(std::vector<std::string> words) const {
  words.insert(words.begin(), SYMBOLON_POSTGRES_SCRIPT);
  RETURN_IF_ERROR(RunToItsEnd(words, log_));
  ASSIGN_OR_RETURN(const Bytes said, files::ReadWholeFile(log_, 1 << 20));
  return std::string(absl::StripAsciiWhitespace(said));
}

absl::Status PostgresServer::MoveIn(const Path& profile, const std::string& database,
                                    const std::string& programs) const {
  ASSIGN_OR_RETURN(std::string url, Script({"database", folder_, database}));
  if (listener_.valid()) url = url.substr(0, url.rfind(kServerPort)) + kRelayPort;
  return RunSymbolon(profile, {"records", "migrate", "--to", url, "--yes"}, programs).status();
}

absl::Status PostgresServer::Sql(const std::string& database, const std::string& sql) const {
  return Script({"sql", folder_, database, sql}).status();
}

absl::Status PostgresServer::Settle(const std::string& database) const {
  RETURN_IF_ERROR(Sql(database, "VACUUM ANALYZE"));
  return Sql(database, "CHECKPOINT");
}

}  // namespace symbolon::bench
