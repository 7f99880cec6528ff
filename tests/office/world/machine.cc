#include "tests/office/world/machine.h"

#include <libpq-fe.h>
#include <sodium.h>
#include <sqlite3.h>

#include <algorithm>
#include <chrono>
#include <string_view>

namespace symbolon::world {
namespace {

int WatchCommits(sqlite3* connection, char** /*error*/, const void* /*api*/) {
  sqlite3_commit_hook(
      connection, [](void*) { return TheMachine().HasPower() ? 0 : 1; }, nullptr);
  return SQLITE_OK;
}

decltype(&PQsendQueryParams) send_query = nullptr;
int SendWithPower(PGconn* connection, const char* sql, int count, const Oid* types, const char* const* values,
                  const int* sizes, const int* formats, int result_format) {
  return send_query(connection,
                    std::string_view(sql) == "COMMIT" && !TheMachine().HasPower() ? "ROLLBACK" : sql, count,
                    types, values, sizes, formats, result_format);
}

}  // namespace

// The linker puts it between the vault and libpq.
void* FindSymbol(void* library, const char* name) asm("__wrap_dlsym");
void* FindRealSymbol(void* library, const char* name) asm("__real_dlsym");
void* FindSymbol(void* library, const char* name) {
  void* const found = FindRealSymbol(library, name);
  if (std::string_view(name) != "PQsendQueryParams") return found;
  send_query = reinterpret_cast<decltype(send_query)>(found);
  return reinterpret_cast<void*>(SendWithPower);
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
