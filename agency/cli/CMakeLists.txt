symbolon_room(cli DEPENDS symbolon_desk symbolon_serve symbolon_storage)
add_executable(symbolon main.cc)
target_link_libraries(symbolon PRIVATE symbolon_cli symbolon_version)
