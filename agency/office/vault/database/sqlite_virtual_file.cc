#include "office/vault/database/sqlite_virtual_file.h"

#include <fmt/format.h>
#include <sqlite3.h>

#include <algorithm>
#include <cstring>

namespace symbolon::office {
namespace {

struct VirtualFileState {
  VirtualFile& file;
  uint64_t size = 0;
  absl::Status status{};
};

// SQLite allocates this. A journal has no state, and forgets what it gets, because a failed copy is thrown away whole.
struct VirtualHandle {
  sqlite3_file base;
  VirtualFileState* state;
};

VirtualFileState* StateOfHandle(sqlite3_file* handle) {
  return reinterpret_cast<VirtualHandle*>(handle)->state;
}

int ReadVirtual(sqlite3_file* handle, void* into, int size, sqlite3_int64 offset) {
  std::memset(into, 0, size);
  VirtualFileState* const state = StateOfHandle(handle);
  if (state == nullptr) return SQLITE_IOERR_SHORT_READ;
  const absl::StatusOr<Bytes> read = state->file.Read(offset, size);
  state->status.Update(read.status());
  if (!state->status.ok()) return SQLITE_IOERR_READ;
  return read->copy(static_cast<char*>(into), size) == static_cast<size_t>(size) ? SQLITE_OK
                                                                                 : SQLITE_IOERR_SHORT_READ;
}

int WriteVirtual(sqlite3_file* handle, const void* from, int size, sqlite3_int64 offset) {
  VirtualFileState* const state = StateOfHandle(handle);
  if (state == nullptr) return SQLITE_OK;
  if (state->status.ok())
    state->status = state->file.Write(offset, ByteView(static_cast<const char*>(from), size));
  state->size = std::max<uint64_t>(state->size, offset + size);
  return state->status.ok() ? SQLITE_OK : SQLITE_IOERR_WRITE;
}

int SizeOfVirtual(sqlite3_file* handle, sqlite3_int64* size) {
  const VirtualFileState* const state = StateOfHandle(handle);
  *size = state == nullptr ? 0 : static_cast<sqlite3_int64>(state->size);
  return SQLITE_OK;
}

constexpr sqlite3_io_methods VirtualMethods() {
  const auto nothing_to_do = [](auto...) { return SQLITE_OK; };
  sqlite3_io_methods methods{};
  methods.iVersion = 1;
  methods.xRead = ReadVirtual;
  methods.xWrite = WriteVirtual;
  methods.xFileSize = SizeOfVirtual;
  methods.xClose = nothing_to_do;
  methods.xTruncate = nothing_to_do;  // The first page says how many pages count.
  methods.xSync = nothing_to_do;
  methods.xLock = nothing_to_do;
  methods.xUnlock = nothing_to_do;
  methods.xCheckReservedLock = [](sqlite3_file*, int* is_locked) { return *is_locked = 0; };
  methods.xFileControl = [](auto...) { return SQLITE_NOTFOUND; };
  methods.xSectorSize = [](auto...) { return 0; };
  methods.xDeviceCharacteristics = [](auto...) { return SQLITE_IOCAP_POWERSAFE_OVERWRITE; };
  return methods;
}

int OpenVirtual(sqlite3_vfs* system, const char* /*name*/, sqlite3_file* handle, int flags, int* opened_as) {
  static constexpr sqlite3_io_methods kMethods = VirtualMethods();
  auto* const state = static_cast<VirtualFileState*>(system->pAppData);
  *reinterpret_cast<VirtualHandle*>(handle) = {{&kMethods},
                                               (flags & SQLITE_OPEN_MAIN_DB) != 0 ? state : nullptr};
  if (opened_as != nullptr) *opened_as = flags;
  return SQLITE_OK;
}

}  // namespace

absl::Status WithSqliteUri(VirtualFile& file,
                           const std::function<absl::Status(const std::string& uri)>& use) {
  VirtualFileState state{file};
  const std::string name = fmt::format("symbolon-{}", fmt::ptr(&state));
  sqlite3_vfs system = *sqlite3_vfs_find(nullptr);  // for its clock and its randomness
  system.zName = name.c_str();
  system.pAppData = &state;
  system.szOsFile = sizeof(VirtualHandle);
  system.xOpen = OpenVirtual;
  system.xDelete = [](auto...) { return SQLITE_OK; };
  system.xAccess = [](sqlite3_vfs*, const char*, int, int* exists) { return *exists = 0; };
  system.xFullPathname = [](sqlite3_vfs*, const char* path, int size, char* full) {
    sqlite3_snprintf(size, full, "%s", path);
    return SQLITE_OK;
  };
  sqlite3_vfs_register(&system, /*makeDflt=*/0);
  const absl::Status used = use("file:copy?vfs=" + name);
  sqlite3_vfs_unregister(&system);
  return state.status.ok() ? used : state.status;
}

}  // namespace symbolon::office
