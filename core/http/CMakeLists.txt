symbolon_room(http DEPENDS symbolon_base Boost::headers OpenSSL::SSL absl::strings ${CMAKE_DL_LIBS})
target_compile_definitions(symbolon_http PRIVATE SYMBOLON_VERSION="${PROJECT_VERSION}")
# libcurl is loaded when it is needed (internal/libcurl.h).
target_include_directories(symbolon_http SYSTEM PRIVATE ${curl_INCLUDE_DIRS})
symbolon_uses_asio(symbolon_http)
