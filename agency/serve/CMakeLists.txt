# The service's messages are apart from the node's, which must not link them. Its descriptors, with their comments, are part of
# the program: reflection and the OpenAPI file come from them.
set(generated ${CMAKE_BINARY_DIR}/generated)
set(proto ${CMAKE_SOURCE_DIR}/proto/service/service.proto)
set(out ${generated}/proto/service/service)
add_custom_command(
  OUTPUT ${out}.pb.cc ${out}.pb.h
  COMMAND ${CMAKE_COMMAND} -E make_directory ${generated}/proto/service
  COMMAND protobuf::protoc -I ${CMAKE_SOURCE_DIR} --cpp_out=${generated} ${proto}
  DEPENDS ${proto})
symbolon_room(serve DEPENDS symbolon_app prometheus-cpp::core)
target_sources(symbolon_serve PRIVATE ${out}.pb.cc)
set_source_files_properties(${out}.pb.cc PROPERTIES COMPILE_OPTIONS $<$<BOOL:${SYMBOLON_QUICK_BUILD}>:-O1> SKIP_PRECOMPILE_HEADERS ON)
symbolon_embed_descriptors(symbolon_serve internal/descriptors.cc ${proto})
symbolon_generates(symbolon_serve ${out}.pb.cc)
