#include "client/documents/sd_jwt_vc.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/claims.h"
#include "client/documents/holder_key.h"
#include "client/documents/jwt.h"
#include "client/documents/sd_jwt.h"
#include "client/documents/vds_nc.h"

namespace symbolon::documents {
namespace {

constexpr char kKeyBindingTyp[] = "kb+jwt";
// The nonce proves freshness, so a phone's clock may be as wrong as when it received the credential.
constexpr int64_t kKeyBindingWithinS = 600;
const std::vector<std::string_view> kAlwaysOpen = {
    "iss", "nbf", "exp", "cnf", "vct", "vct#integrity", "aka_vcts", "status", kMarriageEndedClaim};

absl::Status VcRefused(const std::string& why) {
  return absl::InvalidArgumentError("credential: " + why);
}

// The disclosures of a record, and the digests that stand for them. An absent attribute has a decoy, so that the number of
// digests does not tell who has, for example, no father in the register.
class Hidden {
 public:
  absl::Status Add(const identity::Record& record) {
    std::map<std::string, Group> inner;
    for (const identity::Slot& slot : record.type->slots) {
      if (slot.presence == identity::Presence::kReserved) continue;
      const std::string name = ClaimName(slot);
      const size_t dot = name.find('.');
      Group& group = dot == std::string::npos ? top_ : inner[name.substr(0, dot)];
      ASSIGN_OR_RETURN(const std::optional<Json> value, ClaimValue(record, slot));
      AddTo(group, dot == std::string::npos ? name : name.substr(dot + 1), value);
    }
    for (auto& [name, group] : inner) {
      const Json digests = {{"_sd", Sorted(group)}};
      AddTo(top_, name, group.any ? std::optional(digests) : std::nullopt);
    }
    return absl::OkStatus();
  }

  Json digests() { return Sorted(top_); }
  const std::string& disclosures() const { return disclosures_; }  // each with a tilde behind it

 private:
  struct Group {
    std::vector<std::string> digests;
    bool any = false;
  };

  void AddTo(Group& group, std::string_view name, const std::optional<Json>& value) {
    if (!value) {
      group.digests.push_back(DecoyDigest());
      return;
    }
    const std::string disclosure = MakeDisclosure(name, *value);
    group.digests.push_back(DisclosureDigest(disclosure));
    group.any = true;
    disclosures_ += disclosure + "~";
  }

  // In an order that says nothing about the slots.
  static Json Sorted(Group& group) {
    std::sort(group.digests.begin(), group.digests.end());
    return group.digests;
  }

  Group top_;
  std::string disclosures_;
};

// RFC 9901 section 7.3.
absl::Status CheckKeyBinding(const SdJwt& parts, const Json& claims, const Issuers& issuers,
                             const Expectation& expected) {
  const Json* confirmation = FindObject(claims, "cnf");
  if (confirmation == nullptr) return VcRefused("it is bound to no holder's key (cnf)");
  ASSIGN_OR_RETURN(const P256Key key, HolderKeyIn(*confirmation));
  if (parts.key_binding.empty()) return VcRefused("it is shown without a signature of the holder's key");
  ASSIGN_OR_RETURN(const Jwt binding, ParseJwt(parts.key_binding, kKeyBindingTyp));
  if (!key.Verify(binding.signed_part, binding.signature)) {
    return VcRefused("whoever shows it has not the holder's key");
  }
  const std::string* audience = FindString(binding.payload, "aud");
  const std::string* nonce = FindString(binding.payload, "nonce");
  const std::string* digest = FindString(binding.payload, "sd_hash");
  if (nonce == nullptr || *nonce != expected.nonce)
    return VcRefused("the holder has signed for another occasion (nonce), so this may be a replay");
  if (audience == nullptr || *audience != expected.audience)
    return VcRefused("the holder has signed for another verifier (aud)");
  if (digest == nullptr || *digest != ToBase64Url(View(Sha256(parts.bound)))) {
    return VcRefused("the holder has signed other disclosures");
  }
  const std::optional<int64_t> issued = FindInteger(binding.payload, "iat");
  if (!issued) return VcRefused("the holder's signature has no time (iat)");
  if (*issued <= expected.now_s + kKeyBindingWithinS && *issued >= expected.now_s - kKeyBindingWithinS)
    return absl::OkStatus();
  return issuers.Tolerate({DateDoubt::kHolderSignedAtOtherTime,
                           "credential: the holder has not signed just now, or the clock of the phone or of "
                           "this machine is wrong"});
}

}  // namespace

absl::StatusOr<std::string> IssueSdJwtVc(const identity::Record& record, const DocumentSigner& signer,
                                         const Issuance& issuance) {
  RETURN_IF_ERROR(CheckIsNoEvisa(*record.type));
  Hidden hidden;
  RETURN_IF_ERROR(hidden.Add(record));
  Json payload = {{"iat", IssueTimeOf(issuance.now_s)},
                  {"vct", CredentialType(*record.type)},
                  {"status", StatusClaim(issuance.status)},
                  {"_sd_alg", "sha-256"},
                  {"_sd", hidden.digests()}};
  if (const std::optional<int64_t> expiry = ExpiryOf(record)) payload["exp"] = *expiry;
  if (const std::optional<bool> ended = HasMarriageEnded(record)) payload[kMarriageEndedClaim] = *ended;
  if (!issuance.holder_key.empty()) {
    ASSIGN_OR_RETURN(payload["cnf"], ConfirmationOf(issuance.holder_key));
  }
  if (issuance.names_issuer) payload["iss"] = signer.agency();
  ASSIGN_OR_RETURN(const std::string token, SignJwt(signer, kCredentialTyp, payload));
  return token + "~" + hidden.disclosures();
}

absl::StatusOr<VerifiedCredential> VerifySdJwtVc(ByteView text, const Issuers& issuers,
                                                 const Expectation& expected) {
  ASSIGN_OR_RETURN(const SdJwt parts, SplitSdJwt(text));
  ASSIGN_OR_RETURN(VerifiedJwt jwt, VerifyJwt(parts.jwt, kCredentialTyp, issuers, expected.now_s));
  VerifiedCredential credential;
  credential.agency = jwt.agency;
  absl::StatusOr<Json> claims = Disclose(std::move(jwt.payload), parts.disclosures, kAlwaysOpen);
  if (!claims.ok()) return absl::DataLossError(claims.status().message());
  credential.claims = *std::move(claims);
  const std::string* vct = FindString(credential.claims, "vct");
  credential.type = vct != nullptr ? FindCredentialType(*vct) : nullptr;
  if (credential.type == nullptr) {
    return absl::UnimplementedError("credential: its type (vct) is none of docs/specification/documents.md");
  }
  if (!issuers.registry().MayIssue(credential.agency, credential.type->type)) {
    return absl::PermissionDeniedError(
        fmt::format("credential: {} may not issue a {}", credential.agency, credential.type->name));
  }
  const bool binding_wanted = !expected.audience.empty() || !expected.nonce.empty();
  if (binding_wanted) {
    RETURN_IF_ERROR(
        WithReason(CheckKeyBinding(parts, credential.claims, issuers, expected), kHolderNotProved));
  } else if (!parts.key_binding.empty()) {
    return VcRefused("the holder has signed for one verifier; say for whom and with which nonce");
  }
  ASSIGN_OR_RETURN(credential.status, ReadStatusClaim(credential.claims));
  if (expected.status_list != nullptr) {
    RETURN_IF_ERROR(expected.status_list->CheckValid(credential.agency, credential.status));
  }
  return credential;
}

}  // namespace symbolon::documents
