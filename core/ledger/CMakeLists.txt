# A test replaces this object.
set_source_files_properties(entries/newest_rules.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
symbolon_room(ledger DEPENDS symbolon_base absl::flat_hash_map absl::flat_hash_set)
