symbolon_tests(http DEPENDS symbolon_http symbolon_api ZLIB::ZLIB)
symbolon_uses_asio(http_test)
