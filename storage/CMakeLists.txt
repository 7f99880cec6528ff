symbolon_room(storage DEPENDS symbolon_files symbolon_ledger symbolon_consensus RocksDB::rocksdb absl::flat_hash_map)
