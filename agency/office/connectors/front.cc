#include "office/connectors/front.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "base/error_reason.h"
#include "base/retry_after.h"
#include "base/status_macros.h"
#include "client/files.h"

namespace symbolon::office {
namespace {

constexpr char kPaperPath[] = "/credentials/paper";
constexpr int64_t kAskForKeyEveryS = 60;
constexpr int64_t kOneDayS = 24 * 60 * 60;
constexpr size_t kProblemsShown = 50;

struct Trigger {
  std::string event_type;
  std::string action;
};

// /trigger/events/birth/actions/REGISTER. OpenCRVS's own texts write the beginning in three ways.
std::optional<Trigger> TriggerOf(std::string_view path) {
  std::vector<std::string> parts = absl::StrSplit(absl::string_view(path.data(), path.size()), '/');
  if (parts.size() == 6 && (parts[1] == "trigger" || parts[1] == "triggers")) parts.erase(parts.begin() + 1);
  if (parts.size() != 5 || parts[1] != "events" || parts[3] != "actions") return std::nullopt;
  return Trigger{parts[2], parts[4]};
}

// A token of OpenCRVS 2.0 names it. Otherwise only the body does, which is the event.
absl::StatusOr<std::string> EventOfTrigger(const documents::Json& claims, ByteView body) {
  constexpr size_t kLongestId = 100;
  if (const std::string* const event = documents::FindString(claims, "eventId")) return *event;
  const documents::Json json = documents::ReadJson(body, "the trigger").value_or(documents::Json::object());
  const std::string* event = documents::FindString(json, "id");
  if (event == nullptr) event = documents::FindString(json, "eventId");
  const auto is_of_id = [](char c) { return absl::ascii_isalnum(c) || c == '-' || c == '_'; };
  if (event != nullptr && !event->empty() && event->size() <= kLongestId &&
      std::ranges::all_of(*event, is_of_id))
    return *event;
  return absl::InvalidArgumentError(
      "the trigger names no event: forward {\"id\": payload.id} "
      "(docs/guides/opencrvs.md)");
}

int HttpStatusOf(const absl::Status& status) {
  switch (status.code()) {
    case absl::StatusCode::kUnauthenticated:
      return 401;
    case absl::StatusCode::kNotFound:
      return 404;
    case absl::StatusCode::kInvalidArgument:
      return 400;
    case absl::StatusCode::kFailedPrecondition:
      return 409;
    case absl::StatusCode::kOutOfRange:
      return 422;
    case absl::StatusCode::kResourceExhausted:
      return 429;
    case absl::StatusCode::kUnavailable:
      return 503;
    default:
      return 500;
  }
}

int64_t NowS() {
  return static_cast<int64_t>(NowMs() / 1000);
}

}  // namespace

http::Response Front::Get(std::string_view path) {
  if (path != "/") return {.status = 404, .body = "there is only one page: /\n"};
  Bytes text;
  bool well = true;
  std::map<std::string, absl::Status> parts = health_.Get();
  if (parts_.queue != nullptr) parts[kTriggersPart] = refused_.status();
  for (const auto& [part, status] : parts) {
    // A client needs no right to search, and triggers work without it.
    well &= status.ok() || (part == kComparisonPart && absl::IsPermissionDenied(status));
    text += fmt::format("{}: {}\n", part, status.ok() ? "works" : std::string(status.message()));
  }
  if (parts_.queue != nullptr) {
    const auto size = parts_.queue->Size();
    const auto problems = parts_.queue->WithProblems(kProblemsShown);
    if (!size.ok() || !problems.ok()) return {.status = 500, .body = "the vault cannot be read\n"};
    text += fmt::format("events of OpenCRVS that wait: {}\n", *size);
    for (const QueuedEvent& event : *problems)
      text += fmt::format("  event {}: {}\n", event.id, event.problem);
    well &= problems->empty();
  }
  return {.status = well ? 200 : 503, .body = (well ? "all is well\n" : "please look after this\n") + text};
}

http::Response Front::Take(const http::Post& post) {
  absl::StatusOr<http::Response> answer = Answer(post);
  if (answer.ok()) return *std::move(answer);
  if (TriggerOf(post.path)) refused_.Add(answer.status());
  return {.status = HttpStatusOf(answer.status()),
          .body = Bytes(answer.status().message()) + "\n",
          .retry_after_s = RetryAfterOf(answer.status()).value_or(1)};
}

// OpenCRVS may have a new key.
absl::StatusOr<documents::Json> Front::CheckToken(std::string_view authorization) {
  const int64_t now = NowS();
  absl::StatusOr<documents::Json> claims =
      absl::UnavailableError("the public key of OpenCRVS is not known yet");
  if (key_) claims = key_->Check(authorization, now);
  if (claims.ok() || now < key_asked_s_ + kAskForKeyEveryS) return claims;
  key_asked_s_ = now;
  ASSIGN_OR_RETURN(const std::string pem, parts_.opencrvs->GetPublicKey());
  ASSIGN_OR_RETURN(key_, AuthKey::Parse(pem));
  return key_->Check(authorization, now);
}

absl::StatusOr<documents::Json> Front::CheckTrigger(std::string_view authorization) {
  if (parts_.trigger_secret && parts_.trigger_secret->IsIn(authorization)) return documents::Json::object();
  if (HasToken(authorization)) return CheckToken(authorization);
  return absl::UnauthenticatedError(parts_.trigger_secret
                                        ? "the trigger lacks the secret of trigger_secret_file: let the "
                                          "country configuration send it (docs/guides/opencrvs.md)"
                                        : "the trigger has no token, and OpenCRVS sends none since 2.2: set "
                                          "trigger_secret_file in office.toml, and let the "
                                          "country configuration send that secret (docs/guides/opencrvs.md)");
}

absl::StatusOr<http::Response> Front::Answer(const http::Post& post) {
  const std::optional<Trigger> trigger = TriggerOf(post.path);
  const bool for_paper = post.path == kPaperPath && parts_.issue_paper;
  if (parts_.queue == nullptr || (!trigger && !for_paper))
    return absl::NotFoundError("nothing is configured for this path: see docs/guides/opencrvs.md");
  if (for_paper) {
    // A credential has names, so the secret for triggers is not enough.
    RETURN_IF_ERROR(CheckToken(post.authorization).status());
    ASSIGN_OR_RETURN(const documents::Json request, documents::ReadJson(post.body, "the request"));
    const int64_t now = NowS();
    if (now >= wrong_since_s_ + kOneDayS) {
      wrong_since_s_ = now;
      wrong_requests_.clear();
    }
    absl::StatusOr<std::string> credential = parts_.issue_paper(request, wrong_requests_);
    if (ReasonOf(credential.status()) == kTooManyWrongRequests)
      return WithRetryAfter(credential.status(), wrong_since_s_ + kOneDayS - now);
    RETURN_IF_ERROR(credential.status());
    return http::Response{.body = *std::move(credential)};
  }
  ASSIGN_OR_RETURN(const documents::Json claims, CheckTrigger(post.authorization));
  // The client's scope hides events of other types, so they would wait for ever.
  if (parts_.event_types.contains(trigger->event_type) && MayChangeRecord(trigger->action)) {
    ASSIGN_OR_RETURN(const std::string event, EventOfTrigger(claims, post.body));
    RETURN_IF_ERROR(parts_.queue->Add(event, NowMs()));
  }
  return http::Response{.type = "application/json", .body = "{}"};
}

}  // namespace symbolon::office
