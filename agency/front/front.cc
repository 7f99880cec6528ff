#include "front/front.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/wallet/front_link.h"
#include "front/metadata.h"
#include "front/proofs.h"
#include "front/refusal.h"
#include "front/sessions.h"
#include "http/form.h"
#include "http/server.h"
#include "identity/catalogue/catalogue.h"
#include "office/certificate/words.h"

namespace symbolon::front {
namespace {

using Json = documents::Json;
using wallet::TextIn;

constexpr size_t kMaxBodyBytes = 32 << 10;
constexpr int kSpareThreads = 16;  // beside those of wallets that wait

http::Response Say(const Json& body, int status = 200) {
  return {.status = status,
          .type = "application/json",
          .body = body.dump(-1, ' ', false, Json::error_handler_t::replace),
          .is_secret = true};
}

http::Response SayError(int status, const std::string& error, const std::string& why) {
  return Say({{"error", error.empty() ? "invalid_request" : error}, {"error_description", why}}, status);
}

int HttpStatusOf(const absl::Status& error) {
  if (absl::IsResourceExhausted(error)) return 429;
  if (absl::IsUnauthenticated(error)) return 401;
  return absl::IsNotFound(error) ? 404 : 400;
}

http::Response SayError(const absl::Status& error) {
  return SayError(HttpStatusOf(error), ReasonOf(error), std::string(error.message()));
}

absl::StatusOr<Json> Done(const absl::Status& status) {
  RETURN_IF_ERROR(status);
  return Json::object();
}

std::string BearerOf(const http::Incoming& request) {
  constexpr char kScheme[] = "Bearer ";
  const std::string said(request.authorization);
  return absl::StartsWithIgnoreCase(said, kScheme) ? said.substr(sizeof(kScheme) - 1) : "";
}

// Returns the id of the session that a wallet's request names outside its body, or an empty string. An access token
// begins with that id, and it counts here under any scheme, such as DPoP.
std::string SessionOf(const http::Incoming& request) {
  const std::string_view path = request.path;
  if (path.starts_with("/request/") || path.starts_with("/response/"))
    return std::string(path.substr(path.rfind('/') + 1));
  if (path != "/credential") return "";
  const std::string_view token = request.authorization.substr(request.authorization.rfind(' ') + 1);
  return std::string(token.substr(0, token.find('.')));
}

// Returns the one key proof of a credential request. Draft 15 has it in `proof` or in `proofs`. OpenID4VCI 1.0 has only
// `proofs` and ignores unknown members, so that one counts if a wallet sends both.
absl::StatusOr<std::string> ProofIn(const Json& asked) {
  if (const Json* const proofs = documents::FindObject(asked, "proofs")) {
    const Json tokens = proofs->value("jwt", Json());
    if (tokens.is_array() && tokens.size() == 1 && tokens[0].is_string()) return tokens[0].get<std::string>();
    return Refused("invalid_proof", "proofs.jwt must have exactly one proof");
  }
  const Json* const proof = documents::FindObject(asked, "proof");
  if (proof == nullptr) return Refused("invalid_proof", "it has neither proofs nor proof");
  if (TextIn(*proof, "proof_type") != "jwt" || TextIn(*proof, "jwt").empty())
    return Refused("invalid_proof", "proof must have the proof_type jwt, and the member jwt");
  return TextIn(*proof, "jwt");
}

// How often an address may ask. Addresses share a fixed number of places by a keyed hash, so that no crowd costs memory.
class Rates {
 public:
  explicit Rates(uint32_t per_second) : cost_(kSecond / per_second) {}

  // Each request costs its share of a second, and an address may be one second in debt.
  bool Admit(ByteView peer) {
    std::array<uint8_t, crypto_shorthash_BYTES> hash{};
    crypto_shorthash(hash.data(), Data(peer), peer.size(), key_.data());
    auto& paid_until = paid_until_[hash[0] << 8 | hash[1]];
    const auto now = std::chrono::steady_clock::now(), next = std::max(paid_until, now) + cost_;
    if (next > now + kSecond) return false;
    paid_until = next;
    return true;
  }

 private:
  static constexpr std::chrono::nanoseconds kSecond = std::chrono::seconds(1);
  const std::chrono::nanoseconds cost_;
  const Secret<crypto_shorthash_KEYBYTES> key_ = Secret<crypto_shorthash_KEYBYTES>::Random();
  std::vector<std::chrono::steady_clock::time_point> paid_until_{1 << 16};
};

class RunningFront final : public Front {
 public:
  explicit RunningFront(FrontOptions options)
      : options_(std::move(options)),
        rates_(options_.requests_per_second),
        sessions_(options_.sessions_of_token) {
    for (const std::string& token : options_.tokens) owners_.emplace(Sha256(token), owners_.size());
  }
  ~RunningFront() override { sessions_.Stop(); }
  RunningFront(const RunningFront&) = delete;
  RunningFront& operator=(const RunningFront&) = delete;

  absl::Status Listen() {
    const http::Api api{[this](const http::Incoming& request) { return Admit(request); },
                        [this](const http::Incoming& request) { return Answer(request); }};
    ASSIGN_OR_RETURN(
        server_,
        http::Server::Start(
            {.listen_address = options_.listen,
             .tls = options_.tls,
             .every_minute = [this] { sessions_.ForgetExpired(); },
             .max_body_bytes = kMaxBodyBytes,
             .threads = kMostWaitingWallets + kSpareThreads,
             .api = api,
             .refusal = [](int status, const std::string& why) { return SayError(status, "", why); }},
            {}));
    url_ = options_.url.empty() ? "http://" + server_->address() : options_.url;
    pages_["/.well-known/openid-credential-issuer"] = Say(IssuerMetadata(options_, url_));
    pages_["/.well-known/oauth-authorization-server"] = Say(AuthorizationServerMetadata(url_));
    pages_["/authorize"] =
        SayError(400, "access_denied", "only pre-authorized codes are taken: ask the office for an offer");
    pages_["/health"] = Say({{"ok", true}});
    is_ready_ = true;
    return absl::OkStatus();
  }

  std::string url() const override { return url_; }

 private:
  std::optional<size_t> OwnerOf(const http::Incoming& request) const {
    const auto found = owners_.find(Sha256(BearerOf(request)));
    return found == owners_.end() ? std::nullopt : std::optional(found->second);
  }

  // Answers with an error, and lets the office or post of the request's session know.
  http::Response Refuse(const http::Incoming& request, const absl::Status& refusal) {
    sessions_.NoteRefusal(SessionOf(request), refusal);
    return SayError(refusal);
  }

  // On the server's one thread.
  std::optional<http::Response> Admit(const http::Incoming& request) {
    if (!is_ready_) return SayError(TooMany("the front is starting"));
    if (OwnerOf(request)) return std::nullopt;
    if (!rates_.Admit(request.peer))
      return Refuse(request, TooMany(fmt::format("an address may make {} requests a second",
                                                 options_.requests_per_second)));
    if (!request.path.starts_with("/counter/")) return std::nullopt;
    return SayError(401, "invalid_token", "it does not know this token");
  }

  http::Response Answer(const http::Incoming& request) {
    const std::string path(request.path), last = path.substr(path.rfind('/') + 1);
    const bool is_post = request.method == "POST";
    absl::StatusOr<Json> answer;
    if (const auto page = pages_.find(path); page != pages_.end() && !is_post) return page->second;
    if (!is_post && path == "/request/" + last) {
      const absl::StatusOr<std::string> token = sessions_.RequestOf(last);
      if (token.ok()) return {.type = "application/oauth-authz-req+jwt", .body = *token, .is_secret = true};
      answer = token.status();
    } else if (is_post && path == "/response/" + last) {
      answer = Respond(last, request.body);
    } else if (is_post && path == "/token") {
      answer = Token(request.body);
    } else if (is_post && path == "/nonce") {
      answer = Json{{"c_nonce", proofs_.NewNonce()}};
    } else if (is_post && path == "/credential") {
      answer = Credential(BearerOf(request), request.body);
    } else if (const auto owner = OwnerOf(request); owner && is_post && path == "/counter/" + last) {
      answer = ForCounter(*owner, last, request.body);
    } else {
      answer = Refused("invalid_request", "this is a server for wallets, and it has no such route",
                       absl::StatusCode::kNotFound);
    }
    return answer.ok() ? Say(*answer) : Refuse(request, answer.status());
  }

  absl::StatusOr<Json> Token(ByteView body) {
    auto form = http::ReadForm(body);
    if (!form) return Refused("invalid_request", "the body is no form");
    if ((*form)["grant_type"] != wallet::kPreAuthorizedGrant) {
      absl::Status refusal = Refused("unsupported_grant_type", "only pre-authorized codes are taken");
      sessions_.NoteRefusal((*form)["pre-authorized_code"], refusal);
      return refusal;
    }
    ASSIGN_OR_RETURN(const Sessions::AccessToken token,
                     sessions_.Redeem((*form)["pre-authorized_code"], (*form)["tx_code"]));
    return Json{{"access_token", token.text}, {"token_type", "Bearer"}, {"expires_in", token.lasts_s}};
  }

  absl::StatusOr<Json> Credential(const std::string& access_token, ByteView body) {
    ASSIGN_OR_RETURN(const std::string type, sessions_.TypeOf(access_token));
    const Json asked = documents::ReadJson(body, "request").value_or(Json());
    if (documents::FindString(asked, "credential_configuration_id") == nullptr) {
      return Refused("invalid_credential_request",
                     asked.contains("format")
                         ? "it has format in place of credential_configuration_id, so the wallet is too old: "
                           "it needs OpenID4VCI 1.0 or draft 15"
                         : "the body is no JSON object with credential_configuration_id");
    }
    if (TextIn(asked, "credential_configuration_id") != type)
      return Refused("unknown_credential_configuration", "the offer is for the configuration " + type);
    ASSIGN_OR_RETURN(const std::string proof, ProofIn(asked));
    ASSIGN_OR_RETURN(std::string key, proofs_.KeyIn(proof, url_));
    ASSIGN_OR_RETURN(const std::string credential, sessions_.AwaitCredential(access_token, std::move(key)));
    return Json{{"credentials", Json::array({Json{{"credential", credential}}})}};
  }

  absl::StatusOr<Json> Respond(const std::string& id, ByteView body) {
    const auto form = http::ReadForm(body);
    if (!form || !(form->contains("vp_token") || form->contains("response") || form->contains("error")))
      return Refused("invalid_request", "the body is no form with vp_token, response or error");
    return Done(sessions_.Respond(id, std::string(body)));
  }

  absl::StatusOr<Json> ForCounter(size_t owner, const std::string& call, ByteView body) {
    ASSIGN_OR_RETURN(const Json asked, documents::ReadJson(body, "request"));
    if (TextIn(asked, "front") != url_)
      return Refused("invalid_request", "the profile must name it as wallets do: " + url_);
    const std::string id = TextIn(asked, "id"), type = TextIn(asked, "type"),
                      digits = TextIn(asked, "tx_code");
    const identity::RecordType* const offered = identity::FindRecordType(type);
    if (call == "offer" && digits.size() == 6 && offered != nullptr && !identity::IsEvisa(*offered))
      return Done(sessions_.OpenOffer(owner, id, type, digits));
    if (call == "request") return Done(sessions_.OpenRequest(owner, id, TextIn(asked, "request")));
    if (call == "give") return Done(sessions_.Give(owner, id, TextIn(asked, "credential")));
    if (call == "close") return Done(sessions_.Close(owner, id));
    if (call != "poll") return Refused("invalid_request", "it does not know this call, or this record type");
    ASSIGN_OR_RETURN(const Sessions::News news, sessions_.Poll(owner, id));
    if (news.name != nullptr) return Json{{news.name, news.text}};
    if (news.problem.reason.empty()) return Json::object();
    return Json{{"problem", news.problem.reason}, {"problem_text", news.problem.text}};
  }

  const FrontOptions options_;
  std::map<Digest, size_t> owners_;  // hashed, so that the time of a search tells nothing about a token
  Rates rates_;
  Sessions sessions_;
  Proofs proofs_;
  std::atomic<bool> is_ready_ = false;  // then the next two are set
  std::string url_;
  std::map<std::string, http::Response> pages_;
  std::unique_ptr<http::Server> server_;  // the first to end
};

}  // namespace

absl::StatusOr<std::unique_ptr<Front>> Front::Start(FrontOptions options) {
  std::string& url = options.url;
  while (url.ends_with('/')) url.pop_back();
  if (url.empty()
          ? !options.tls.Get()->certificate_chain.empty()
          : !http::IsProtected(url) || url.find_first_of("/?# ", url.find("//") + 2) != std::string::npos) {
    return absl::InvalidArgumentError(
        "--url must be the front's public address without a path, such as https://wallet.example");
  }
  for (const std::string& code : options.languages) {
    if (office::FindLanguage(code) == nullptr)
      return absl::InvalidArgumentError("certificates have no language " + code);
  }
  auto front = std::make_unique<RunningFront>(std::move(options));
  RETURN_IF_ERROR(front->Listen());
  return front;
}

}  // namespace symbolon::front
