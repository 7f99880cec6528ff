#pragma once
// Keeps RocksDB from writing OPTIONS files. RocksDB writes, syncs and parses such a file twice for each column family
// of a new database, which slows a node's start. Nothing reads these files, because the program sets all options.

#include <rocksdb/env.h>
#include <rocksdb/options.h>

#include <memory>
#include <string_view>

namespace symbolon::storage {

// RocksDB's warnings about the missing files contain this.
inline constexpr std::string_view kNoOptionsFiles = "options files are not kept";

// Changes `options` so that the database writes no such files, if this version of RocksDB can do without them. The
// result must outlive the database.
std::unique_ptr<rocksdb::Env> WithoutOptionsFiles(rocksdb::DBOptions& options);

}  // namespace symbolon::storage
