symbolon_room(files DEPENDS symbolon_base)
target_link_libraries(symbolon_files PRIVATE PkgConfig::p11kit)
