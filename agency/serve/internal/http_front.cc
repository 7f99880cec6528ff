#include "serve/internal/http_front.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include <optional>
#include <utility>

#include "base/retry_after.h"
#include "serve/internal/json_body.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {
namespace {

constexpr char kJsonType[] = "application/json";
constexpr char kOpenApiPath[] = "/v1/openapi.json";
constexpr char kMetricsPath[] = "/metrics";
constexpr char kHealthPath[] = "/health";

// As google.rpc.Code maps them.
int HttpStatusOf(absl::StatusCode code) {
  constexpr int kStatuses[] = {200, 499, 500, 400, 504, 404, 409, 403, 429,
                               400, 409, 400, 501, 500, 503, 500, 401};
  return kStatuses[static_cast<size_t>(code)];
}

// False values are printed, too, so that no caller has to know a default.
http::Response JsonResponse(int status, const Message& message) {
  google::protobuf::util::JsonPrintOptions options;
#if GOOGLE_PROTOBUF_VERSION >= 5026000
  options.always_print_fields_with_no_presence = true;
#else
  options.always_print_primitive_fields = true;
#endif
  http::Response response{.status = status, .type = kJsonType};
  if (!google::protobuf::util::MessageToJsonString(message, &response.body, options).ok())
    return {.status = 500,
            .type = kJsonType,
            .body = R"({"code":"INTERNAL","message":"the reply has no JSON form"})"};
  response.body += '\n';
  return response;
}

http::Response ErrorResponse(const absl::Status& status, int http_status = 0) {
  pb::Error error;
  Fill(status, error);
  http::Response response = JsonResponse(http_status == 0 ? HttpStatusOf(status.code()) : http_status, error);
  response.retry_after_s = RetryAfterOf(status).value_or(response.retry_after_s);
  return response;
}

class HttpRoutes {
 public:
  HttpRoutes(Callers& callers, Methods& methods, std::string openapi)
      : callers_(callers), methods_(methods), openapi_(std::move(openapi)) {}

  std::optional<http::Response> Admit(const http::Incoming& request) const {
    const bool is_get = request.method == "GET" || request.method == "HEAD";
    // A load balancer has no token, and must not queue behind calls that wait for the database.
    if (auto ready = methods_.monitor().Readiness(request.path); ready && is_get) return ready;
    const absl::Status admitted = callers_.Admit(request.authorization, request.client_certificate).status();
    if (!admitted.ok()) return Refuse(admitted);
    const Method* const method = methods_.Find(request.path);
    if (method == nullptr && request.path != kOpenApiPath && request.path != kMetricsPath &&
        request.path != kHealthPath)
      return Refuse(absl::NotFoundError(fmt::format("there is no such route: {} lists them", kOpenApiPath)));
    const bool is_post = method != nullptr && method->is_post;
    if (is_post ? request.method == "POST" : is_get) return std::nullopt;
    http::Response refusal = Refuse(absl::UnimplementedError(is_post ? "use POST" : "use GET"), 405);
    if (is_post) refusal.allow = "POST";
    return refusal;
  }

  http::Response Answer(const http::Incoming& request) const {
    if (request.path == kOpenApiPath) return {.type = kJsonType, .body = openapi_};
    if (request.path == kMetricsPath)
      return {.type = "text/plain; version=0.0.4", .body = methods_.Metrics()};
    if (request.path == kHealthPath) {
      const absl::Status health = methods_.Health();
      if (health.ok()) return {.type = kJsonType, .body = "{\"status\":\"SERVING\"}\n"};
      return ErrorResponse(health);
    }
    const Method& method = *methods_.Find(request.path);
    const std::unique_ptr<Message> asked(method.request->New()), reply(method.reply->New());
    const absl::Status read =
        ReadJsonBody(method.is_post ? request.body : "{}", request.content_encoding, *asked);
    if (!read.ok()) return Refuse(read);
    absl::StatusOr<Caller> caller = callers_.Identify(request.authorization, request.client_certificate);
    if (!caller.ok()) return Refuse(caller.status());
    caller->has_gone = request.has_gone;
    const absl::Status status = methods_.Answer(method, *caller, *asked, request.idempotency_key, *reply);
    return status.ok() ? JsonResponse(200, *reply) : ErrorResponse(status);
  }

  http::Response Refuse(const absl::Status& why, int http_status = 0) const {
    methods_.CountRefusal(why.code());
    return ErrorResponse(why, http_status);
  }

 private:
  Callers& callers_;
  Methods& methods_;
  const std::string openapi_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<http::Server>> StartHttpFront(const std::string& address, const Tls& tls,
                                                             Callers& callers, Methods& methods,
                                                             std::string openapi) {
  const auto routes = std::make_shared<const HttpRoutes>(callers, methods, std::move(openapi));
  http::Options options{.listen_address = address, .tls = tls.identity};
  options.client_authorities = tls.client_authorities;
  options.max_body_bytes = methods.max_request_bytes();
  options.threads = kHttpThreads;
  options.api = {[routes](const http::Incoming& request) { return routes->Admit(request); },
                 [routes](const http::Incoming& request) { return routes->Answer(request); }};
  options.refusal = [routes](int status, const std::string& why) {
    const absl::StatusCode code = status == 400   ? absl::StatusCode::kInvalidArgument
                                  : status == 408 ? absl::StatusCode::kDeadlineExceeded
                                                  : absl::StatusCode::kResourceExhausted;
    return routes->Refuse({code, why}, status);
  };
  return http::Server::Start(std::move(options), nullptr);
}

}  // namespace symbolon::serve::internal
