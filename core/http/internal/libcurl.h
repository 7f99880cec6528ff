#pragma once
// Loads libcurl at the first request. libcurl depends on 26 more libraries, so normal linking would add 6 ms to every
// start of `symbolon`, although most commands make no HTTP request.

#include <absl/status/status.h>
#include <curl/curl.h>

#include <memory>

namespace symbolon::http::internal {

// Must have succeeded before a function of the library is called. Thread-safe.
absl::Status LoadLibcurl();

void* FindInLibcurl(const char* name);

// SYMBOLON_CURL(easy_init) is curl_easy_init, with the type that the header of the library gives it.
#define SYMBOLON_CURL(name)                                                                                 \
  (*[] {                                                                                                    \
    static const auto found =                                                                               \
        reinterpret_cast<decltype(&curl_##name)>(::symbolon::http::internal::FindInLibcurl("curl_" #name)); \
    return found;                                                                                           \
  }())

// CURL and CURLM are both void, so each has a deleter of its own.
struct ReleaseEasy {
  void operator()(CURL* easy) const { SYMBOLON_CURL(easy_cleanup)(easy); }
};
struct ReleaseMulti {
  void operator()(CURLM* multi) const { SYMBOLON_CURL(multi_cleanup)(multi); }
};
struct ReleaseList {
  void operator()(curl_slist* list) const { SYMBOLON_CURL(slist_free_all)(list); }
};
struct ReleaseUrl {
  void operator()(CURLU* url) const { SYMBOLON_CURL(url_cleanup)(url); }
};

}  // namespace symbolon::http::internal
