symbolon_room(storage DEPENDS symbolon_files symbolon_ledger symbolon_consensus RocksDB::rocksdb absl::flat_hash_map)
if(MOLD)
  # RocksDB is a static library, so it too must stand before unoptimised code.
  target_link_options(symbolon_storage INTERFACE $<TARGET_FILE:RocksDB::rocksdb>)
endif()
