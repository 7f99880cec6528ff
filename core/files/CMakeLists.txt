symbolon_room(files DEPENDS symbolon_base)
target_link_libraries(symbolon_files PRIVATE PkgConfig::p11kit)
# In an object of its own, it does not make the partners' library depend on libsystemd.
set_source_files_properties(systemd.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(systemd_FOUND)
  target_link_libraries(symbolon_files PRIVATE PkgConfig::systemd)
  set_source_files_properties(systemd.cc PROPERTIES COMPILE_DEFINITIONS SYMBOLON_HAS_SYSTEMD)
endif()
