#include "client/wallet/front_link.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <string>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/profile/bearer_tokens.h"
#include "files/atomic_file.h"
#include "http/client.h"

namespace symbolon::wallet {
namespace {

// The front is a public server, so its words reach a clerk only as a short line of ASCII.
std::string QuoteOf(const Json& reply, std::string_view name) {
  constexpr size_t kLongestQuote = 300;
  std::string text = TextIn(reply, name).substr(0, kLongestQuote);
  std::erase_if(text, [](unsigned char letter) { return !absl::ascii_isprint(letter); });
  return text;
}

}  // namespace

std::string RandomId() {
  return ToBase64Url(Secret<16>::Random().view());
}

std::string TextIn(const Json& object, std::string_view name) {
  const std::string* const text = documents::FindString(object, name);
  return text == nullptr ? "" : *text;
}

absl::StatusOr<Json> CallFront(const WalletSettings& settings, const char* call, Json body) {
  if (settings.front.empty()) {
    return WithReason(
        absl::FailedPreconditionError("the profile has no table [wallets] (docs/guides/wallets.md)"),
        "no_front");
  }
  if (!files::FileExists(settings.token_file))
    return absl::NotFoundError(settings.token_file +
                               " is missing: it needs a line of the front's token file");
  ASSIGN_OR_RETURN(const std::vector<std::string> tokens, ReadTokens(settings.token_file, NoNote));
  body["front"] = settings.front;
  const absl::StatusOr<http::Answer> answer =
      http::Ask({fmt::format("{}/counter/{}", settings.front, call), "Bearer " + tokens[0],
                 "application/json", body.dump(), std::chrono::seconds(10)});
  if (!answer.ok()) return WithReason(Annotate(answer.status(), "the wallet front"), "front_away");
  Json reply = documents::ReadJson(answer->body, "answer").value_or(Json());
  if (answer->status == 200 && reply.is_object()) return reply;
  const std::string error = TextIn(reply, "error"), why = QuoteOf(reply, "error_description");
  if (error == "wallet_expired" || error == "wallet_left")
    return WithReason(absl::DeadlineExceededError(why), error);
  if (error == "wrong_codes" || error == "session_used")
    return WithReason(absl::PermissionDeniedError(why), error);
  const std::string said =
      fmt::format("the wallet front answers {}{}{}", answer->status, why.empty() ? "" : ": ", why);
  if (answer->status == 429 || answer->status >= 500)
    return WithReason(absl::UnavailableError(said), "front_away");
  return absl::FailedPreconditionError(said);
}

Problem ProblemIn(const Json& news) {
  return {QuoteOf(news, "problem"), QuoteOf(news, "problem_text")};
}

}  // namespace symbolon::wallet
