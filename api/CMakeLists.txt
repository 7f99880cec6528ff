file(GLOB process CONFIGURE_DEPENDS process/*.cc)
add_library(symbolon_process OBJECT process/set_up.cc)
target_link_libraries(symbolon_process PRIVATE symbolon_flags gRPC::grpc++)

symbolon_room(api DEPENDS symbolon_ledger symbolon_consensus symbolon_proto gRPC::grpc++ OpenSSL::Crypto Boost::headers)
# What changes the whole process goes into each program of this project that speaks gRPC, and into no library.
get_target_property(sources symbolon_api SOURCES)
list(REMOVE_ITEM sources ${process})
# Two work-arounds, each only for the versions that need it. Their files say why.
if(gRPC_VERSION VERSION_LESS 1.52)
  target_compile_definitions(symbolon_api PRIVATE SYMBOLON_SPARE_THREADS)
else()
  list(FILTER sources EXCLUDE REGEX /spare_threads)
endif()
if(gRPC_VERSION VERSION_LESS 1.83 OR absl_VERSION VERSION_LESS 20230802)
  target_sources(symbolon_process PRIVATE process/monotonic_waits.cc)
endif()
set_target_properties(symbolon_api PROPERTIES SOURCES "${sources}")
add_dependencies(symbolon_api symbolon_process)
target_link_libraries(symbolon_api INTERFACE
  $<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:$<TARGET_OBJECTS:symbolon_process>> absl::synchronization ${CMAKE_DL_LIBS})
symbolon_uses_asio(symbolon_api)
