#pragma once
// Counts the work of the SQLite connections that are opened while it lives. They must be used by one thread.

#include <sqlite3.h>

#include <cstdint>

namespace symbolon::office {

class SqliteWork {
 public:
  SqliteWork() { sqlite3_auto_extension(reinterpret_cast<void (*)()>(Watch)); }
  ~SqliteWork() { sqlite3_reset_auto_extension(); }

  static inline uint64_t statements = 0, steps = 0;  // A step is an instruction of SQLite's virtual machine.

 private:
  static int Count(unsigned /*event*/, void* /*context*/, void* statement, void* /*time*/) {
    ++statements;
    steps += sqlite3_stmt_status(static_cast<sqlite3_stmt*>(statement), SQLITE_STMTSTATUS_VM_STEP, 1);
    return 0;
  }
  static int Watch(sqlite3* connection, char** /*error*/, const sqlite3_api_routines* /*api*/) {
    return sqlite3_trace_v2(connection, SQLITE_TRACE_PROFILE, Count, nullptr);
  }
};

}  // namespace symbolon::office
