#include "client/documents/jwt.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/proofs/trust.h"

namespace symbolon::documents {
namespace {

constexpr int64_t kClocksDifferS = ledger::kClocksDifferMs / 1000;

absl::Status JwtRefused(const std::string& why) {
  return absl::InvalidArgumentError("signed token: " + why);
}

absl::StatusOr<Json> ReadPart(ByteView part, std::string_view what) {
  const absl::StatusOr<Bytes> text = FromBase64Url(part);
  if (!text.ok()) return JwtRefused(fmt::format("the {} is not base64url", what));
  ASSIGN_OR_RETURN(Json json, ReadJson(*text, what));
  if (!json.is_object()) return JwtRefused(fmt::format("the {} is not a JSON object", what));
  return json;
}

// A date that is there must be one: else one reader would refuse what another accepts.
absl::Status CheckDates(const Json& payload, const Issuers& issuers, int64_t now_s) {
  for (const char* name : {"iat", "nbf", "exp"}) {
    if (payload.contains(name) && !FindInteger(payload, name)) {
      return JwtRefused(fmt::format("{} is not a whole number of seconds", name));
    }
  }
  if (FindInteger(payload, "iat").value_or(now_s) > now_s + kClocksDifferS ||
      FindInteger(payload, "nbf").value_or(now_s) > now_s + kClocksDifferS) {
    RETURN_IF_ERROR(issuers.Tolerate(
        {DateDoubt::kNotYetValid, "signed token: it is not valid yet, by this machine's clock"}));
  }
  if (FindInteger(payload, "exp").value_or(now_s + 1) <= now_s) {
    return absl::FailedPreconditionError("signed token: it has expired");
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<Bytes> CertificateIn(const Json& header) {
  const auto x5c = header.find("x5c");
  if (x5c == header.end() || !x5c->is_array() || x5c->size() != 1 || !x5c->front().is_string()) {
    return JwtRefused("the header has not one certificate (x5c), that of the signer");
  }
  const absl::StatusOr<Bytes> der = FromBase64(x5c->front().get_ref<const std::string&>());
  if (!der.ok()) return JwtRefused("the certificate is not base64");
  return *der;
}

absl::StatusOr<Jwt> ReadJwt(ByteView token, std::string_view alg) {
  const size_t first = token.find('.');
  const size_t last = token.rfind('.');
  if (first == last || token.find('.', first + 1) != last) return JwtRefused("it has not three parts");
  Jwt jwt;
  ASSIGN_OR_RETURN(jwt.header, ReadPart(token.substr(0, first), "header"));
  ASSIGN_OR_RETURN(jwt.payload, ReadPart(token.substr(first + 1, last - first - 1), "payload"));
  jwt.signed_part = token.substr(0, last);
  const absl::StatusOr<Bytes> signature = FromBase64Url(token.substr(last + 1));
  if (!signature.ok()) return JwtRefused("the signature is not base64url");
  jwt.signature = *signature;
  const std::string* algorithm = FindString(jwt.header, "alg");
  if (algorithm == nullptr || *algorithm != alg)
    return JwtRefused(fmt::format("its algorithm (alg) is not {}", alg));
  if (jwt.header.contains("crit")) return JwtRefused("it has extensions that are unknown here (crit)");
  return jwt;
}

absl::StatusOr<Jwt> ParseJwt(ByteView token, std::string_view typ) {
  ASSIGN_OR_RETURN(Jwt jwt, ReadJwt(token, "ES256"));
  const std::string* type = FindString(jwt.header, "typ");
  if (type == nullptr || *type != typ) return JwtRefused(fmt::format("its type (typ) is not {}", typ));
  return jwt;
}

absl::StatusOr<std::string> SignJwt(const DocumentSigner& signer, std::string_view typ, const Json& payload) {
  const Json header = {{"alg", "ES256"}, {"typ", typ}, {"x5c", {ToBase64(signer.certificate())}}};
  std::string token = ToBase64Url(header.dump()) + "." + ToBase64Url(payload.dump());
  ASSIGN_OR_RETURN(const Bytes signature, signer.Sign(token));
  return token + "." + ToBase64Url(signature);
}

// The day is enough, and does not tell which credentials were issued together. An export needs no node, so it cannot go by
// the ledger's time.
int64_t IssueTimeOf(int64_t now_s) {
  constexpr int64_t kSecondsPerDay = 86400, kFastestClockS = int64_t{15} * 3600;
  return (now_s - kFastestClockS) / kSecondsPerDay * kSecondsPerDay;
}

absl::StatusOr<VerifiedJwt> VerifyJwt(ByteView token, std::string_view typ, const Issuers& issuers,
                                      int64_t now_s) {
  ASSIGN_OR_RETURN(Jwt jwt, ParseJwt(token, typ));
  ASSIGN_OR_RETURN(const Bytes certificate, CertificateIn(jwt.header));
  ASSIGN_OR_RETURN(const SignerIdentity signer, CheckSignerCertificate(certificate, issuers, now_s));
  if (!signer.key.Verify(jwt.signed_part, jwt.signature)) return JwtRefused("the signature is wrong");
  const std::string* issuer = FindString(jwt.payload, "iss");
  if (jwt.payload.contains("iss") && (issuer == nullptr || *issuer != signer.agency)) {
    return JwtRefused("it names another issuer (iss) than its certificate");
  }
  RETURN_IF_ERROR(CheckDates(jwt.payload, issuers, now_s));
  return VerifiedJwt{std::move(jwt.payload), signer.agency};
}

}  // namespace symbolon::documents
