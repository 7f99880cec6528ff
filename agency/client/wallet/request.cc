#include "client/wallet/request.h"

#include <array>
#include <map>
#include <string_view>

#include "api/tls.h"
#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/holder_key.h"
#include "client/documents/sd_jwt_vc.h"
#include "client/files.h"
#include "client/wallet/jwe.h"
#include "files/atomic_file.h"
#include "http/form.h"

namespace symbolon::wallet {
namespace {

using documents::P256Key;

// Beyond that, a phone hardly reads the code from a screen.
constexpr size_t kLongestCode = 2000;

struct RequestSigner {
  P256Key key;
  Json chain;
  std::string client_id;
};

// A post that had the document signer could sign births.
absl::StatusOr<RequestSigner> LoadRequestSigner(const WalletSettings& settings) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  const std::string& file = settings.request_certificate_file;
  ASSIGN_OR_RETURN(const P256Key key, P256Key::ReadFile(settings.request_key_file));
  ASSIGN_OR_RETURN(const std::string pem, files::ReadWholeFile(file, kMaxPemBytes));
  if (documents::DocumentSigner::Make(key, pem).ok())
    return absl::InvalidArgumentError(file +
                                      " is a document signer, which no post may have: use another key");
  RETURN_IF_ERROR(api::DescribeCertificateProblem(pem, file, static_cast<int64_t>(NowMs() / 1000)));
  ASSIGN_OR_RETURN(const Digest certified, api::SpkiDigest(pem));
  ASSIGN_OR_RETURN(const Digest own, documents::SpkiDigestOf(key));
  if (certified != own) return absl::InvalidArgumentError(file + " is the certificate of another key");
  RequestSigner signer{key, Json::array(), ""};
  for (size_t at = pem.find(kBegin); at != std::string::npos; at = pem.find(kBegin, at + 1)) {
    ASSIGN_OR_RETURN(const Bytes der, api::CertificateDer(pem.substr(at)));
    if (signer.chain.empty()) signer.client_id = "x509_hash:" + ToBase64Url(View(Sha256(der)));
    signer.chain.push_back(ToBase64(der));
  }
  return signer;
}

// With a fresh key for the answer, which goes into the ticket.
absl::StatusOr<std::string> SignRequest(const RequestSigner& signer, Json request, Json& ticket) {
  ASSIGN_OR_RETURN(const P256Key answer_key, P256Key::Generate());
  ASSIGN_OR_RETURN(ticket["key"], answer_key.PrivatePem());
  ASSIGN_OR_RETURN(Json jwk, documents::JwkOf(answer_key));
  jwk.update({{"kid", "answer"}, {"use", "enc"}, {"alg", "ECDH-ES"}});
  request["client_metadata"]["jwks"]["keys"] = Json::array({jwk});
  request["client_metadata"]["encrypted_response_enc_values_supported"] = Json::array({"A128GCM", "A256GCM"});
  request.update({{"response_mode", "direct_post.jwt"}, {"aud", "https://self-issued.me/v2"}});
  const Json header = {{"alg", "ES256"}, {"typ", "oauth-authz-req+jwt"}, {"x5c", signer.chain}};
  const std::string signed_part = ToBase64Url(header.dump()) + '.' + ToBase64Url(request.dump());
  ASSIGN_OR_RETURN(const Bytes signature, signer.key.Sign(signed_part));
  return signed_part + '.' + ToBase64Url(signature);
}

// Returns the fullest form of an unsigned request that fits a code, or else the shortest.
std::string FitIntoCode(const std::string& start, const Query& query, Json metadata) {
  constexpr size_t kFewSets = 8;
  const auto form = [&](bool is_brief, size_t more_sets) {
    return start + "&" +
           http::FormOf(
               {{"dcql_query", query.Dcql(is_brief, more_sets).dump()}, {"client_metadata", metadata.dump()}},
               kPlainInCodes);
  };
  if (form(/*is_brief=*/false, kFewSets).size() > kLongestCode) metadata.erase("client_name");
  const bool is_brief = form(/*is_brief=*/false, kFewSets).size() > kLongestCode;
  size_t more_sets = kMaxExtraClaimSets;
  while (more_sets > 0 && form(is_brief, more_sets).size() > kLongestCode) more_sets = more_sets * 3 / 4;
  return form(is_brief, more_sets);
}

// The members of the answer, whether it came as a form or encrypted. An error may come without encryption.
absl::StatusOr<Json> ReadResponse(ByteView body, const std::string& key_pem) {
  std::map<std::string, std::string> form =
      http::ReadForm(body).value_or(std::map<std::string, std::string>());
  if (form.contains("error")) return Json{{"error", form["error"]}};
  if (key_pem.empty()) {
    ASSIGN_OR_RETURN(const Json token, documents::ReadJson(form["vp_token"], "vp_token"));
    return Json{{"vp_token", token}};
  }
  ASSIGN_OR_RETURN(const P256Key key, P256Key::Parse(key_pem));
  ASSIGN_OR_RETURN(const Bytes plain, DecryptJwe(form["response"], key));
  return documents::ReadJson(plain, "response");
}

absl::StatusOr<std::string> PresentationIn(const absl::StatusOr<Json>& response) {
  RETURN_IF_ERROR(Annotate(response.status(), "the wallet's answer"));
  const Json* const token = documents::FindObject(*response, "vp_token");
  const Json shown = token == nullptr ? Json() : token->value(kQueryId, Json());
  if (shown.is_array() && shown.size() == 1 && shown[0].is_string()) return shown[0].get<std::string>();
  return absl::InvalidArgumentError(
      "the wallet's answer has not one presentation (vp_token of OpenID4VP 1.0)");
}

// Only a code that OAuth or OpenID4VP defines is repeated, because a wallet's own words may name its holder.
std::string WhyNothingIsShown(const std::string& error) {
  struct Known {
    std::string_view code, meaning;
  };
  static constexpr std::array<Known, 7> kKnown{{
      {"access_denied", "its holder has declined, or it has no credential with all that was asked for"},
      {"invalid_request", "it does not understand the request, which needs OpenID4VP 1.0 and DCQL"},
      {"invalid_client", "it does not accept how this post identifies itself"},
      {"invalid_request_uri", "it could not fetch the signed request"},
      {"invalid_request_object", "it does not accept the signed request"},
      {"vp_formats_not_supported", "it does not support SD-JWT credentials with ES256"},
      {"wallet_unavailable", "it could not be opened on the phone"},
  }};
  for (const Known& known : kKnown) {
    if (known.code == error) return std::string(known.meaning) + " (" + error + ")";
  }
  return "it has answered with an error that is unknown here";
}

}  // namespace

absl::StatusOr<Invitation> AskWallet(const WalletSettings& settings, const Query& query,
                                     const std::string& asker) {
  const std::string id = RandomId(), nonce = RandomId(), response_uri = settings.front + "/response/" + id;
  const Json es256 = Json::array({"ES256"});
  const Json formats = {
      {documents::kCredentialTyp, {{"sd-jwt_alg_values", es256}, {"kb-jwt_alg_values", es256}}}};
  const Json metadata = {{"vp_formats_supported", formats}, {"client_name", asker}};
  std::string client_id = "redirect_uri:" + response_uri, parameters;
  Json ticket = {{"id", id}, {"nonce", nonce}, {"type", query.type().name}, {"ask", query.attributes()}};
  Json session = {{"id", id}};
  if (settings.request_certificate_file.empty()) {
    const std::string start = http::FormOf({{"client_id", client_id},
                                            {"response_type", "vp_token"},
                                            {"response_mode", "direct_post"},
                                            {"response_uri", response_uri},
                                            {"nonce", nonce}},
                                           kPlainInCodes);
    parameters = FitIntoCode(start, query, metadata);
  } else {
    ASSIGN_OR_RETURN(const RequestSigner signer, LoadRequestSigner(settings));
    client_id = signer.client_id;
    const Json request = {{"client_id", client_id},       {"response_type", "vp_token"},
                          {"response_uri", response_uri}, {"nonce", nonce},
                          {"dcql_query", query.Dcql()},   {"client_metadata", metadata}};
    ASSIGN_OR_RETURN(session["request"], SignRequest(signer, request, ticket));
    parameters = http::FormOf({{"client_id", client_id}, {"request_uri", settings.front + "/request/" + id}},
                              kPlainInCodes);
  }
  if (parameters.size() > kLongestCode) {
    return WithReason(
        absl::InvalidArgumentError("this request does not fit a QR code: ask for fewer attributes, or "
                                   "give the profile a request certificate"),
        "request_too_long");
  }
  ticket["audience"] = client_id;
  RETURN_IF_ERROR(CallFront(settings, "request", session).status());
  return Invitation{"openid4vp://?" + parameters, "", ToBase64Url(ticket.dump()), NowMs() + kSessionLastsMs};
}

absl::StatusOr<Problem> CollectAnswer(const WalletSettings& settings, const std::string& ticket,
                                      const std::function<absl::Status(const Answer&)>& judge) {
  const Json known = documents::ReadJson(FromBase64Url(ticket).value_or(""), "ticket").value_or(Json());
  const documents::KeyBinding binding{TextIn(known, "audience"), TextIn(known, "nonce")};
  if (binding.audience.empty() || binding.nonce.empty())
    return absl::InvalidArgumentError("this is not the ticket of a request to a wallet");
  std::vector<std::string> attributes;
  for (const Json& name : known.value("ask", Json()))
    attributes.push_back(name.is_string() ? name.get<std::string>() : "");
  ASSIGN_OR_RETURN(const Query query, Query::Of(TextIn(known, "type"), attributes));
  const Json session = {{"id", TextIn(known, "id")}};
  ASSIGN_OR_RETURN(const Json news, CallFront(settings, "poll", session));
  if (!news.contains("response")) return ProblemIn(news);
  const absl::StatusOr<Json> response = ReadResponse(TextIn(news, "response"), TextIn(known, "key"));
  const bool has_declined = response.ok() && response->contains("error");
  if (!has_declined) RETURN_IF_ERROR(judge({query, binding, PresentationIn(response)}));
  CallFront(settings, "close", session).IgnoreError();  // its time ends soon anyway
  if (!has_declined) return Problem();
  const std::string why = WhyNothingIsShown(TextIn(*response, "error"));
  return WithReason(absl::PermissionDeniedError("the wallet shows nothing: " + why), "wallet_declined");
}

}  // namespace symbolon::wallet
