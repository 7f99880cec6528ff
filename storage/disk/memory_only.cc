// RocksDB can be told to read only from its own cache. That misses what the system has in memory, which is most of a ledger on
// many machines, and it answers OK with an empty value when the table is not open. So the question is put to the system, below
// RocksDB: its files are opened a second time, and read with RWF_NOWAIT.
#include "storage/disk/memory_only.h"

#include <fcntl.h>
#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <string>
#include <utility>

namespace symbolon::storage {
namespace {

rocksdb::IOStatus NeedsDisk() {
  return rocksdb::IOStatus::Busy();
}

class File final : public rocksdb::FSRandomAccessFileOwnerWrapper {
 public:
  File(std::unique_ptr<rocksdb::FSRandomAccessFile> file, int descriptor)
      : FSRandomAccessFileOwnerWrapper(std::move(file)), descriptor_(descriptor) {}
  ~File() override {
    if (descriptor_ >= 0) close(descriptor_);
  }

  rocksdb::IOStatus Read(uint64_t offset, size_t size, const rocksdb::IOOptions& options,
                         rocksdb::Slice* result, char* scratch,
                         rocksdb::IODebugContext* debug) const override {
    if (!MemoryOnly::active()) {
      return FSRandomAccessFileOwnerWrapper::Read(offset, size, options, result, scratch, debug);
    }
    const iovec buffer = {scratch, size};
    const ssize_t read = preadv2(descriptor_, &buffer, 1, static_cast<off_t>(offset), RWF_NOWAIT);
    if (read != static_cast<ssize_t>(size)) return NeedsDisk();
    *result = rocksdb::Slice(scratch, size);
    return rocksdb::IOStatus::OK();
  }

  // Blocks that lie side by side are one read.
  rocksdb::IOStatus MultiRead(rocksdb::FSReadRequest* requests, size_t count,
                              const rocksdb::IOOptions& options, rocksdb::IODebugContext* debug) override {
    for (size_t first = 0, end = 0; first < count; first = end) {
      const uint64_t offset = requests[first].offset;
      size_t size = 0;
      for (; end < count && requests[end].offset == offset + size; ++end) size += requests[end].len;
      std::string joined(size, '\0');
      rocksdb::Slice read;
      const rocksdb::IOStatus status = Read(offset, size, options, &read, joined.data(), debug);
      for (size_t i = first; i < end; ++i) {
        const size_t has = status.ok() ? std::min(requests[i].len, read.size()) : 0;
        std::memcpy(requests[i].scratch, read.data(), has);
        read.remove_prefix(has);
        requests[i].result = rocksdb::Slice(requests[i].scratch, has);
        requests[i].status = status;
      }
    }
    return rocksdb::IOStatus::OK();
  }

 private:
  const int descriptor_;
};

class Files final : public rocksdb::FileSystemWrapper {
 public:
  using FileSystemWrapper::FileSystemWrapper;
  const char* Name() const override { return "symbolon"; }

  rocksdb::IOStatus NewRandomAccessFile(const std::string& name, const rocksdb::FileOptions& options,
                                        std::unique_ptr<rocksdb::FSRandomAccessFile>* result,
                                        rocksdb::IODebugContext* debug) override {
    if (MemoryOnly::active()) return NeedsDisk();
    rocksdb::IOStatus status = FileSystemWrapper::NewRandomAccessFile(name, options, result, debug);
    if (!status.ok()) return status;
    const int descriptor = open(name.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor >= 0) posix_fadvise(descriptor, 0, 0, POSIX_FADV_RANDOM);  // a miss must not read ahead
    *result = std::make_unique<File>(std::move(*result), descriptor);
    return status;
  }
};

}  // namespace

std::unique_ptr<rocksdb::Env> MakeEnv() {
  return rocksdb::NewCompositeEnv(std::make_shared<Files>(rocksdb::FileSystem::Default()));
}

}  // namespace symbolon::storage
