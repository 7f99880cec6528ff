#include "storage/disk/no_options_files.h"

#include <rocksdb/file_system.h>
#include <rocksdb/version.h>

#include <filesystem>
#include <string>

namespace symbolon::storage {
namespace {

class NoOptionsFiles final : public rocksdb::FileSystemWrapper {
 public:
  using FileSystemWrapper::FileSystemWrapper;
  const char* Name() const override { return "NoOptionsFiles"; }

  rocksdb::IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* result,
                                    rocksdb::IODebugContext* debug) override {
    if (std::filesystem::path(name).filename().string().starts_with("OPTIONS-"))
      return rocksdb::IOStatus::NotSupported(kNoOptionsFiles);
    return FileSystemWrapper::NewWritableFile(name, options, result, debug);
  }
};

}  // namespace

std::unique_ptr<rocksdb::Env> WithoutOptionsFiles(rocksdb::DBOptions& options) {
  auto env = rocksdb::NewCompositeEnv(std::make_shared<NoOptionsFiles>(options.env->GetFileSystem()));
  // Later versions deprecate this option, and then remove it.
#if ROCKSDB_MAJOR < 9
  options.fail_if_options_file_error = false;
  options.env = env.get();
#endif
  return env;
}

}  // namespace symbolon::storage
