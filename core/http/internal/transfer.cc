#include "http/internal/transfer.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <mutex>
#include <system_error>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::http::internal {
namespace {

constexpr int kMaxRedirects = 5;
// Shorter than the wait for an answer: after a break of the link, one wait makes all its dead connections too old.
constexpr long kMaxIdleS = 15;

// Sets options of a handle, and remembers whether libcurl has refused one.
class Settings {
 public:
  explicit Settings(CURL* easy) : easy_(easy) {}

  template <typename Value>
  Settings& Set(CURLoption option, Value value) {
    if (code_ == CURLE_OK) code_ = SYMBOLON_CURL(easy_setopt)(easy_, option, value);
    return *this;
  }
  absl::Status status() const {
    if (code_ == CURLE_OK) return absl::OkStatus();
    return absl::UnavailableError(
        fmt::format("libcurl refuses a setting: {}", SYMBOLON_CURL(easy_strerror)(code_)));
  }

 private:
  CURL* easy_;
  CURLcode code_ = CURLE_OK;
};

template <typename Value>
Value InfoOf(CURL* easy, CURLINFO which) {
  Value value{};
  SYMBOLON_CURL(easy_getinfo)(easy, which, &value);
  return value;
}

CURLcode OnTlsContext(CURL*, void* context, void* authorities) {
  const bool given = static_cast<Authorities*>(authorities)->GiveTo(static_cast<SSL_CTX*>(context));
  return given ? CURLE_OK : CURLE_OUT_OF_MEMORY;
}

absl::StatusOr<std::unique_ptr<curl_slist, ReleaseList>> HeadersOf(const Request& request, bool post) {
  // Without a value, libcurl leaves a header out. With Expect it would wait a second for servers that do not know it.
  const std::string lines[] = {"Accept: " + request.accept, "Authorization: " + request.authorization,
                               "Content-Type: " + (post ? request.content_type : ""), "Expect:"};
  std::unique_ptr<curl_slist, ReleaseList> list;
  for (const std::string& line : lines) {
    if (std::any_of(line.begin(), line.end(), absl::ascii_iscntrl)) {
      return absl::InvalidArgumentError(
          fmt::format("the header {} has a control character", line.substr(0, line.find(':'))));
    }
    curl_slist* const first = SYMBOLON_CURL(slist_append)(list.get(), line.c_str());
    if (first == nullptr) return absl::UnavailableError("out of memory");
    if (!list) list.reset(first);
  }
  return list;
}

// A proxy would ask its own machine for loopback, and without TLS it would read credentials and data.
bool MayUseProxy(const Url& url, const Request& request) {
  return !url.loopback && (url.tls || (request.content_type.empty() && request.authorization.empty()));
}

// The variable that may name a proxy for this URL, or nothing. libcurl does not tell whether it has used one.
std::string ProxyVariableFor(const Url& url, const Request& request) {
  if (!MayUseProxy(url, request)) return "";
  for (const char* name : {url.tls ? "https_proxy" : "http_proxy", url.tls ? "HTTPS_PROXY" : "http_proxy",
                           "all_proxy", "ALL_PROXY"}) {
    if (const char* value = std::getenv(name); value != nullptr && *value != '\0') return name;
  }
  return "";
}

// A transfer that is given up waits for its name server, or leaves a thread to do so. In a long outage these must not pile up.
bool MayLeaveLookUp() {
  constexpr int kMostInMinute = 32;
  static std::mutex mutex;
  static std::chrono::steady_clock::time_point minute_ends;
  static int left = 0;
  const std::lock_guard lock(mutex);
  if (const auto now = std::chrono::steady_clock::now(); now >= minute_ends) {
    minute_ends = now + std::chrono::minutes(1);
    left = 0;
  }
  return ++left <= kMostInMinute;
}

bool IsRedirect(int status) {
  return status == 301 || status == 302 || status == 303 || status == 307 || status == 308;
}

}  // namespace

absl::StatusOr<std::unique_ptr<Transfer>> Transfer::Start(CURLM* multi, Authorities* authorities,
                                                          const Request* request) {
  ASSIGN_OR_RETURN(Url url, ParseUrl(request->url));
  std::unique_ptr<Transfer> transfer(new Transfer(multi, request, std::move(url)));
  RETURN_IF_ERROR(Settings(transfer->handle())
                      .Set(CURLOPT_PROTOCOLS_STR, "http,https")
                      .Set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1})
                      .Set(CURLOPT_USERAGENT, "symbolon/" SYMBOLON_VERSION)
                      .Set(CURLOPT_ACCEPT_ENCODING, "gzip")
                      .Set(CURLOPT_NOSIGNAL, 1L)
                      .Set(CURLOPT_MAXAGE_CONN, kMaxIdleS)
                      .Set(CURLOPT_CAINFO, static_cast<const char*>(nullptr))
                      .Set(CURLOPT_CAPATH, static_cast<const char*>(nullptr))
                      .Set(CURLOPT_SSL_CTX_FUNCTION, OnTlsContext)
                      .Set(CURLOPT_SSL_CTX_DATA, authorities)
                      .Set(CURLOPT_WRITEFUNCTION, OnBody)
                      .Set(CURLOPT_WRITEDATA, transfer.get())
                      .Set(CURLOPT_ERRORBUFFER, transfer->detail_.data())
                      .status());
  RETURN_IF_ERROR(transfer->Send());
  return transfer;
}

Transfer::Transfer(CURLM* multi, const Request* request, Url url)
    : multi_(multi),
      request_(request),
      url_(std::move(url)),
      post_(!request->content_type.empty()),
      easy_(SYMBOLON_CURL(easy_init)()) {}

Transfer::~Transfer() {
  const bool waits_for_name = InfoOf<curl_off_t>(handle(), CURLINFO_NAMELOOKUP_TIME_T) == 0;
  if (is_running_ && waits_for_name && MayLeaveLookUp()) {
    Settings(handle()).Set(CURLOPT_QUICK_EXIT, 1L);
#if LIBCURL_VERSION_NUM >= 0x081400
    // Since libcurl 8.20, the threads that look names up belong to the multi handle.
    SYMBOLON_CURL(multi_setopt)(multi_, CURLMOPT_QUICK_EXIT, 1L);
#endif
  }
  SYMBOLON_CURL(multi_remove_handle)(multi_, handle());
}

absl::Status Transfer::Send() {
  answer_ = {};
  ASSIGN_OR_RETURN(headers_, HeadersOf(*request_, post_));
  Settings settings(handle());
  settings.Set(CURLOPT_URL, url_.text.c_str()).Set(CURLOPT_HTTPHEADER, headers_.get());
  // Null leaves the choice to the environment.
  settings.Set(CURLOPT_PROXY, MayUseProxy(url_, *request_) ? nullptr : "");
  if (post_) {
    // libcurl makes no copy of it, which the caller could not wipe.
    settings.Set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request_->body.size()))
        .Set(CURLOPT_POSTFIELDS, request_->body.data());
  } else {
    settings.Set(CURLOPT_HTTPGET, 1L);
  }
  RETURN_IF_ERROR(settings.status());
  const CURLMcode added = SYMBOLON_CURL(multi_add_handle)(multi_, handle());
  is_running_ = true;
  return added == CURLM_OK ? absl::OkStatus() : Failure(SYMBOLON_CURL(multi_strerror)(added));
}

// It gets the bytes when they are unpacked.
size_t Transfer::OnBody(char* bytes, size_t size, size_t count, void* self) {
  Transfer& transfer = *static_cast<Transfer*>(self);
  transfer.progressed_ = true;
  if (transfer.answer_.body.size() + size * count > transfer.request_->max_answer_bytes) {
    transfer.too_large_ = true;
    return CURL_WRITEFUNC_ERROR;
  }
  transfer.answer_.body.append(bytes, size * count);
  return size * count;
}

bool Transfer::HasProgressed() {
  return std::exchange(progressed_, false);
}

absl::StatusOr<bool> Transfer::OnDone(CURLcode result) {
  SYMBOLON_CURL(multi_remove_handle)(multi_, handle());
  is_running_ = false;
  if (too_large_)
    return Failure(fmt::format("its answer has more than {} MiB", request_->max_answer_bytes >> 20));
  if (result != CURLE_OK) return NoAnswer(result);
  answer_.status = static_cast<int>(InfoOf<long>(handle(), CURLINFO_RESPONSE_CODE));
  const char* const location = InfoOf<char*>(handle(), CURLINFO_REDIRECT_URL);
  if (!IsRedirect(answer_.status) || location == nullptr) return true;
  RETURN_IF_ERROR(Redirect(location));
  return false;
}

absl::Status Transfer::Redirect(const std::string& location) {
  if (++redirects_ > kMaxRedirects) return Failure(fmt::format("more than {} redirects", kMaxRedirects));
  absl::StatusOr<Url> next = ParseUrl(location);
  if (!next.ok()) return Failure("its redirect is not followed: " + std::string(next.status().message()));
  if (url_.tls && !next->tls) return Failure("its redirect from https to http is not followed");
  if ((post_ || !request_->authorization.empty()) && !next->HasOriginOf(url_)) {
    return Failure(fmt::format(
        "it redirects to {}://{}, and credentials and data go only to the address that is configured",
        next->tls ? "https" : "http", next->server));
  }
  if (answer_.status == 303) post_ = false;  // "see other": the data have arrived
  url_ = *std::move(next);
  return Send();
}

// libcurl's details may have the password of a proxy, or times that would make each line of a log a new one. Those about a
// certificate have neither.
absl::Status Transfer::NoAnswer(CURLcode result) const {
  if (result == CURLE_PEER_FAILED_VERIFICATION && detail_.front() != '\0') return Failure(detail_.data());
  if (const auto status = InfoOf<long>(handle(), CURLINFO_HTTP_CONNECTCODE); status >= 300) {
    return Failure(fmt::format("the proxy refuses the connection with HTTP status {}", status));
  }
  std::string why = SYMBOLON_CURL(easy_strerror)(result);
  const auto error = static_cast<int>(InfoOf<long>(handle(), CURLINFO_OS_ERRNO));
  if (result == CURLE_COULDNT_CONNECT && error != 0) why += ": " + std::generic_category().message(error);
  return Failure(why);
}

absl::Status Transfer::Failure(const std::string& why) const {
  // Before an answer, the cause may as well be the proxy.
  const std::string variable = answer_.status == 0 && !too_large_ ? ProxyVariableFor(url_, *request_) : "";
  return absl::UnavailableError(
      fmt::format("{}: {}{}", url_.server, why, variable.empty() ? "" : " (" + variable + " is set)"));
}

}  // namespace symbolon::http::internal
