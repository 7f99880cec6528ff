#include "tests/office/world/machine.h"

#include <libpq-fe.h>
#include <poll.h>
#include <sodium.h>
#include <sqlite3.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>

namespace symbolon::world {
namespace {

// Counts a step, and returns whether the fault strikes at it.
bool Strikes() {
  return TheMachine().steps_left > 0 && --TheMachine().steps_left == 0;
}

bool StrikesAfterCommit() {
  return TheMachine().fault == Fault::kPowerAfter || TheMachine().fault == Fault::kDatabaseAfter;
}

void ReportPowerCut() {
  if (TheMachine().IsDead() && TheMachine().on_power_cut) TheMachine().on_power_cut();
}

int AfterCommitInSqlite(void* /*unused*/, sqlite3* connection, const char* /*name*/, int /*pages*/) {
  sqlite3_wal_hook(connection, nullptr, nullptr);
  ReportPowerCut();
  return SQLITE_OK;
}

// Returns 1 to turn the commit into a rollback.
int BeforeCommitInSqlite(void* connection) {
  if (TheMachine().IsDead()) return 1;
  if (!Strikes()) return 0;
  if (StrikesAfterCommit()) {
    sqlite3_wal_hook(static_cast<sqlite3*>(connection), AfterCommitInSqlite, nullptr);
    return 0;
  }
  ReportPowerCut();
  return 1;
}

int WatchCommits(sqlite3* connection, char** /*error*/, const void* /*api*/) {
  sqlite3_commit_hook(connection, BeforeCommitInSqlite, connection);
  return SQLITE_OK;
}

decltype(&PQsendQueryParams) send_query = nullptr;
decltype(&PQflush) flush = nullptr;
decltype(&PQsocket) socket_of = nullptr;

// The server carries out all that was sent, and then closes the connection. None of its answers reaches the program.
void CutConnection(PGconn* connection) {
  pollfd socket{socket_of(connection), POLLOUT, 0};
  while (flush(connection) == 1) poll(&socket, 1, -1);
  shutdown(socket.fd, SHUT_WR);
  socket.events = POLLIN;
  std::array<char, 4096> answers{};
  while (poll(&socket, 1, -1) == 1 && read(socket.fd, answers.data(), answers.size()) > 0) continue;
}

int SendWithPower(PGconn* connection, const char* sql, int count, const Oid* types, const char* const* values,
                  const int* sizes, const int* formats, int result_format) {
  const bool is_commit = std::string_view(sql) == "COMMIT";
  const bool strikes = is_commit && Strikes();
  const bool is_lost = strikes ? !StrikesAfterCommit() : is_commit && TheMachine().IsDead();
  const int sent =
      send_query(connection, is_lost ? "ROLLBACK" : sql, count, types, values, sizes, formats, result_format);
  if (!strikes) return sent;
  CutConnection(connection);
  ReportPowerCut();
  return sent;
}

}  // namespace

// The linker puts it between the vault and libpq.
void* FindSymbol(void* library, const char* name) asm("__wrap_dlsym");
void* FindRealSymbol(void* library, const char* name) asm("__real_dlsym");
void* FindSymbol(void* library, const char* name) {
  void* const found = FindRealSymbol(library, name);
  if (std::string_view(name) != "PQsendQueryParams") return found;
  send_query = reinterpret_cast<decltype(send_query)>(found);
  flush = reinterpret_cast<decltype(flush)>(FindRealSymbol(library, "PQflush"));
  socket_of = reinterpret_cast<decltype(socket_of)>(FindRealSymbol(library, "PQsocket"));
  return reinterpret_cast<void*>(SendWithPower);
}

bool Machine::HasPower() {
  if (fault == Fault::kPowerBefore && Strikes()) ReportPowerCut();
  return !IsDead();
}

Machine& TheMachine() {
  static Machine machine = [] {
    // No other process opens the vault, so SQLite need not lock it for each statement, nor count its memory.
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    sqlite3_vfs_register(sqlite3_vfs_find("unix-excl"), /*makeDflt=*/1);
    sqlite3_auto_extension(reinterpret_cast<void (*)()>(WatchCommits));
    return Machine();
  }();
  return machine;
}

// Its symbol is that of std::chrono::system_clock::now, so it takes the place of the standard library's.
std::chrono::system_clock::time_point MachineTime() asm("_ZNSt6chrono3_V212system_clock3nowEv");
std::chrono::system_clock::time_point MachineTime() {
  return std::chrono::system_clock::time_point(
      std::chrono::milliseconds(TheMachine().true_ms + TheMachine().clock_error_ms));
}

}  // namespace symbolon::world

// Hashing one passphrase takes longer than a history.
extern "C" int crypto_pwhash(unsigned char* const out, unsigned long long size, const char* const passphrase,
                             unsigned long long length, const unsigned char* const salt,
                             unsigned long long /*passes*/, size_t /*memory*/, int /*algorithm*/) {
  return crypto_generichash(out, size, reinterpret_cast<const unsigned char*>(passphrase), length, salt,
                            crypto_pwhash_SALTBYTES);
}

extern "C" int crypto_pwhash_str(char out[crypto_pwhash_STRBYTES], const char* const passphrase,
                                 unsigned long long length, unsigned long long /*passes*/,
                                 size_t /*memory*/) {
  out[std::string_view(passphrase, length).copy(out, crypto_pwhash_STRBYTES - 1)] = '\0';
  return 0;
}
