// Makes certificates, and renews them (declared in tls.h, signing_request.h and reissuing.h).

#include <fmt/format.h>
#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>

#include "api/certificate_checks.h"
#include "api/internal/openssl.h"
#include "api/reissuing.h"
#include "api/signing_request.h"
#include "api/tls.h"
#include "base/status_macros.h"

namespace symbolon::api {
namespace {

using internal::KeyPtr;
using internal::X509Ptr;

constexpr int64_t kSecondsPerDay = 86400;
constexpr int64_t kClockSkewSeconds = 3600;
constexpr int64_t kStandardDays = 825;
constexpr int kMaxDays = 36500;
constexpr size_t kMaxCommonName = 64;  // ub-common-name of RFC 5280

absl::StatusOr<KeyPtr> NewKey() {
  KeyPtr key(EVP_EC_gen("P-256"));
  if (!key) return OpenSslError("generating a key");
  return key;
}

absl::Status CheckDays(int days) {
  if (days < 1 || days > kMaxDays) {
    return absl::InvalidArgumentError(
        fmt::format("a certificate is valid for 1 to {} days, not {}", kMaxDays, days));
  }
  return absl::OkStatus();
}

absl::Status CheckDnsName(const std::string& name) {
  const bool fits = !name.empty() && name.size() <= 253 && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '.';
  });
  if (!fits) return absl::InvalidArgumentError("a DNS name has 1 to 253 of a-z, 0-9, '-' and '.'");
  return absl::OkStatus();
}

// 128 random bits, as browsers' rules ask of public authorities.
absl::Status SetRandomSerial(X509* certificate) {
  const Owned<BIGNUM, BN_free> serial(BN_new());
  if (!serial || BN_rand(serial.get(), 127, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) != 1 ||
      BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate)) == nullptr) {
    return OpenSslError("choosing a serial number");
  }
  return absl::OkStatus();
}

absl::Status AddExtension(X509* certificate, X509* issuer, int nid, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx_nodb(&context);
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, &context, nid, value.c_str());
  const bool added = extension != nullptr && X509_add_ext(certificate, extension, -1) == 1;
  X509_EXTENSION_free(extension);
  return added ? absl::OkStatus() : OpenSslError("adding an extension to a certificate");
}

absl::Status AddToName(X509_NAME* name, const char* field, const std::string& value) {
  if (value.empty() || value.size() > kMaxCommonName) {
    return absl::InvalidArgumentError(
        fmt::format("the {} of a certificate has 1 to {} bytes", field, kMaxCommonName));
  }
  if (X509_NAME_add_entry_by_txt(name, field, MBSTRING_UTF8,
                                 reinterpret_cast<const unsigned char*>(value.data()),
                                 static_cast<int>(value.size()), -1, 0) != 1) {
    return OpenSslError("naming a certificate");
  }
  return absl::OkStatus();
}

// With a serial number of its own: each certificate of an authority has another.
absl::Status SetValidity(X509* certificate, int64_t from, int64_t until) {
  if (ASN1_TIME_set(X509_getm_notBefore(certificate), from) == nullptr ||
      ASN1_TIME_set(X509_getm_notAfter(certificate), until) == nullptr) {
    return OpenSslError("dating a certificate");
  }
  return SetRandomSerial(certificate);
}

absl::StatusOr<X509Ptr> Blank(EVP_PKEY* key, int64_t from, int64_t until) {
  X509Ptr certificate(X509_new());
  if (!certificate || X509_set_version(certificate.get(), X509_VERSION_3) != 1 ||
      X509_set_pubkey(certificate.get(), key) != 1) {
    return OpenSslError("making a certificate");
  }
  RETURN_IF_ERROR(SetValidity(certificate.get(), from, until));
  return certificate;
}

absl::Status AddDnsName(X509* certificate, const std::string& name) {
  const unsigned flags = X509_CHECK_FLAG_NEVER_CHECK_SUBJECT;  // browsers do not either
  if (X509_check_host(certificate, name.data(), name.size(), flags, nullptr) == 1) return absl::OkStatus();
  RETURN_IF_ERROR(CheckDnsName(name));
  using Names = Owned<GENERAL_NAMES, GENERAL_NAMES_free>;
  Names names(
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  if (!names) names.reset(GENERAL_NAMES_new());
  GENERAL_NAME* added = a2i_GENERAL_NAME(nullptr, nullptr, nullptr, GEN_DNS, name.c_str(), 0);
  if (!names || added == nullptr || sk_GENERAL_NAME_push(names.get(), added) == 0) {
    GENERAL_NAME_free(added);
    return OpenSslError("naming a certificate");
  }
  if (X509_add1_ext_i2d(certificate, NID_subject_alt_name, names.get(), 0, X509V3_ADD_REPLACE) != 1) {
    return OpenSslError("naming a certificate");
  }
  return absl::OkStatus();
}

absl::Status Sign(X509* certificate, EVP_PKEY* key) {
  if (X509_sign(certificate, key, internal::DigestFor(key)) <= 0)
    return OpenSslError("signing a certificate");
  return absl::OkStatus();
}

std::string ExtendedUsage(const CertificateRequest& request) {
  if (request.server && request.client) return "serverAuth,clientAuth";
  return request.server ? "serverAuth" : "clientAuth";
}

absl::StatusOr<std::string> AlternativeNames(const std::vector<std::string>& dns_names) {
  std::string names;
  for (const std::string& name : dns_names) {
    RETURN_IF_ERROR(CheckDnsName(name));
    names += (names.empty() ? "DNS:" : ",DNS:") + name;
  }
  return names;
}

absl::Status AddWishes(X509_REQ* request, const std::vector<std::string>& dns_names) {
  ASSIGN_OR_RETURN(const std::string names, AlternativeNames(dns_names));
  std::vector<std::pair<int, std::string>> wishes = {
      {NID_key_usage, "critical,digitalSignature"},
      {NID_ext_key_usage, names.empty() ? "clientAuth" : "serverAuth,clientAuth"}};
  if (!names.empty()) wishes.emplace_back(NID_subject_alt_name, names);
  STACK_OF(X509_EXTENSION)* extensions = nullptr;
  bool added = true;
  for (const auto& [nid, text] : wishes) {
    const Owned<X509_EXTENSION, X509_EXTENSION_free> one(
        X509V3_EXT_conf_nid(nullptr, nullptr, nid, text.c_str()));
    added = added && one && X509v3_add_ext(&extensions, one.get(), -1) != nullptr;
  }
  added = added && X509_REQ_add_extensions(request, extensions) == 1;
  sk_X509_EXTENSION_pop_free(extensions, X509_EXTENSION_free);
  return added ? absl::OkStatus() : OpenSslError("adding an extension to a signing request");
}

absl::Status AddEndExtensions(X509* certificate, X509* issuer, const std::string& extended_usage,
                              const std::vector<std::string>& dns_names) {
  RETURN_IF_ERROR(AddExtension(certificate, issuer, NID_basic_constraints, "critical,CA:FALSE"));
  RETURN_IF_ERROR(AddExtension(certificate, issuer, NID_key_usage, "critical,digitalSignature"));
  RETURN_IF_ERROR(AddExtension(certificate, issuer, NID_ext_key_usage, extended_usage));
  RETURN_IF_ERROR(AddExtension(certificate, issuer, NID_subject_key_identifier, "hash"));
  RETURN_IF_ERROR(AddExtension(certificate, issuer, NID_authority_key_identifier, "keyid"));
  ASSIGN_OR_RETURN(const std::string names, AlternativeNames(dns_names));
  if (names.empty()) return absl::OkStatus();
  return AddExtension(certificate, issuer, NID_subject_alt_name, names);
}

struct EndCertificate {
  std::vector<std::pair<const char*, std::string>> subject;
  std::string extended_usage;
  std::vector<std::string> dns_names = {};
  int64_t now_s = 0;
  int days = 0;
};

absl::StatusOr<X509Ptr> IssueFor(EVP_PKEY* key, const GeneratedAuthority& authority,
                                 const EndCertificate& wanted) {
  RETURN_IF_ERROR(CheckDays(wanted.days));
  ASSIGN_OR_RETURN(const X509Ptr issuer, internal::ReadCertificate(authority.certificate));
  ASSIGN_OR_RETURN(const KeyPtr issuer_key, internal::ReadPrivateKey(authority.private_key));
  ASSIGN_OR_RETURN(const int64_t last, internal::ReadTime(X509_get0_notAfter(issuer.get())));
  ASSIGN_OR_RETURN(X509Ptr certificate, Blank(key, wanted.now_s - kClockSkewSeconds,
                                              std::min(last, wanted.now_s + wanted.days * kSecondsPerDay)));
  X509* c = certificate.get();
  for (const auto& [field, value] : wanted.subject) {
    RETURN_IF_ERROR(AddToName(X509_get_subject_name(c), field, value));
  }
  if (X509_set_issuer_name(c, X509_get_subject_name(issuer.get())) != 1)
    return OpenSslError("naming an issuer");
  RETURN_IF_ERROR(AddEndExtensions(c, issuer.get(), wanted.extended_usage, wanted.dns_names));
  RETURN_IF_ERROR(Sign(c, issuer_key.get()));
  return certificate;
}

absl::StatusOr<X509Ptr> IssueForTls(EVP_PKEY* key, const GeneratedAuthority& authority,
                                    const CertificateRequest& request) {
  if (!request.server && !request.client) {
    return absl::InvalidArgumentError("a certificate must be for a server, a client or both");
  }
  return IssueFor(key, authority,
                  {.subject = {{"CN", request.common_name}},
                   .extended_usage = ExtendedUsage(request),
                   .dns_names = request.dns_names,
                   .now_s = request.now_s,
                   .days = request.days});
}

absl::StatusOr<X509Ptr> ReadEndCertificate(const std::string& pem) {
  ASSIGN_OR_RETURN(X509Ptr certificate, internal::ReadCertificate(pem));
  if (X509_check_ca(certificate.get()) == 0) return certificate;
  return absl::InvalidArgumentError(
      "this is the certificate of an authority; the registry names it, and it cannot be renewed");
}

// What the former issuer has said of itself must not be said of the next.
absl::Status NameIssuer(X509* certificate, X509* issuer) {
  for (const int nid : {NID_authority_key_identifier, NID_info_access, NID_crl_distribution_points,
                        NID_certificate_policies, NID_issuer_alt_name}) {
    X509_EXTENSION_free(X509_delete_ext(certificate, X509_get_ext_by_NID(certificate, nid, -1)));
  }
  if (X509_set_version(certificate, X509_VERSION_3) != 1 ||
      X509_set_issuer_name(certificate, X509_get_subject_name(issuer)) != 1) {
    return OpenSslError("naming an issuer");
  }
  return AddExtension(certificate, issuer, NID_authority_key_identifier, "keyid");
}

}  // namespace

absl::StatusOr<GeneratedAuthority> CreateAuthority(const std::string& agency_id, int64_t now_s, int days) {
  RETURN_IF_ERROR(CheckDays(days));
  ASSIGN_OR_RETURN(const KeyPtr key, NewKey());
  ASSIGN_OR_RETURN(const X509Ptr certificate,
                   Blank(key.get(), now_s - kClockSkewSeconds, now_s + days * kSecondsPerDay));
  X509* c = certificate.get();
  RETURN_IF_ERROR(AddToName(X509_get_subject_name(c), "O", agency_id));
  RETURN_IF_ERROR(AddToName(X509_get_subject_name(c), "CN", agency_id + " Symbolon CA"));
  if (X509_set_issuer_name(c, X509_get_subject_name(c)) != 1) return OpenSslError("naming an authority");
  RETURN_IF_ERROR(AddExtension(c, c, NID_basic_constraints, "critical,CA:TRUE,pathlen:0"));
  RETURN_IF_ERROR(AddExtension(c, c, NID_key_usage, "critical,keyCertSign,cRLSign"));
  RETURN_IF_ERROR(AddExtension(c, c, NID_subject_key_identifier, "hash"));
  RETURN_IF_ERROR(Sign(c, key.get()));
  GeneratedAuthority authority;
  ASSIGN_OR_RETURN(authority.certificate, internal::WriteCertificate(c));
  ASSIGN_OR_RETURN(authority.private_key, internal::WritePrivateKey(key.get()));
  return authority;
}

absl::StatusOr<GeneratedCertificate> IssueCertificate(const GeneratedAuthority& authority,
                                                      const CertificateRequest& request) {
  ASSIGN_OR_RETURN(const KeyPtr key, NewKey());
  ASSIGN_OR_RETURN(const X509Ptr certificate, IssueForTls(key.get(), authority, request));
  GeneratedCertificate made;
  ASSIGN_OR_RETURN(made.identity.certificate_chain, internal::WriteCertificate(certificate.get()));
  ASSIGN_OR_RETURN(made.identity.private_key, internal::WritePrivateKey(key.get()));
  ASSIGN_OR_RETURN(made.spki_digest, internal::SpkiDigestOf(certificate.get()));
  return made;
}

absl::StatusOr<GeneratedRequest> MakeSigningRequest(const std::string& common_name,
                                                    const std::vector<std::string>& dns_names) {
  ASSIGN_OR_RETURN(const KeyPtr key, NewKey());
  const internal::RequestPtr request(X509_REQ_new());
  if (!request || X509_REQ_set_pubkey(request.get(), key.get()) != 1) {
    return OpenSslError("making a signing request");
  }
  RETURN_IF_ERROR(AddToName(X509_REQ_get_subject_name(request.get()), "CN", common_name));
  RETURN_IF_ERROR(AddWishes(request.get(), dns_names));
  if (X509_REQ_sign(request.get(), key.get(), EVP_sha256()) <= 0) return OpenSslError("signing a request");
  GeneratedRequest made;
  ASSIGN_OR_RETURN(made.private_key, internal::WritePrivateKey(key.get()));
  ASSIGN_OR_RETURN(made.request, internal::WriteRequest(request.get()));
  ASSIGN_OR_RETURN(made.spki_digest, internal::SpkiDigestOf(X509_REQ_get_X509_PUBKEY(request.get())));
  return made;
}

absl::StatusOr<SigningRequest> ReadSigningRequest(const std::string& request) {
  ASSIGN_OR_RETURN(const internal::RequestPtr read, internal::ReadRequest(request));
  SigningRequest says;
  ASSIGN_OR_RETURN(says.spki_digest, internal::SpkiDigestOf(X509_REQ_get_X509_PUBKEY(read.get())));
  const std::optional<std::string> name = internal::CommonNameIn(X509_REQ_get_subject_name(read.get()));
  if (!name) return OpenSslError("reading the name in a signing request");
  says.common_name = *name;
  return says;
}

absl::StatusOr<std::string> IssueForRequest(const GeneratedAuthority& authority, const std::string& request,
                                            const CertificateRequest& wanted) {
  ASSIGN_OR_RETURN(const internal::RequestPtr read, internal::ReadRequest(request));
  ASSIGN_OR_RETURN(const X509Ptr certificate,
                   IssueForTls(X509_REQ_get0_pubkey(read.get()), authority, wanted));
  return internal::WriteCertificate(certificate.get());
}

absl::StatusOr<std::string> IssueDocumentCertificate(const GeneratedAuthority& authority,
                                                     const DocumentCertificateRequest& request) {
  ASSIGN_OR_RETURN(const KeyPtr key, internal::ReadPublicKey(request.public_key));
  EndCertificate wanted = {
      .subject = {}, .extended_usage = kDocumentSigning, .now_s = request.now_s, .days = request.days};
  if (!request.country.empty()) wanted.subject.emplace_back("C", request.country);
  wanted.subject.emplace_back("O", request.agency_id);
  wanted.subject.emplace_back("CN", request.agency_id + " document signer");
  ASSIGN_OR_RETURN(const X509Ptr certificate, IssueFor(key.get(), authority, wanted));
  return internal::WriteCertificate(certificate.get());
}

static absl::StatusOr<std::string> SignedRequestFor(const std::string& certificate,
                                                    const std::string& dns_name,
                                                    const std::function<absl::Status(X509_REQ*)>& sign) {
  ASSIGN_OR_RETURN(const X509Ptr old, ReadEndCertificate(certificate));
  if (!dns_name.empty()) RETURN_IF_ERROR(AddDnsName(old.get(), dns_name));
  const internal::RequestPtr request(X509_REQ_new());
  bool made = request && X509_REQ_set_pubkey(request.get(), X509_get0_pubkey(old.get())) == 1 &&
              X509_REQ_set_subject_name(request.get(), X509_get_subject_name(old.get())) == 1;
  STACK_OF(X509_EXTENSION)* extensions = nullptr;
  for (const int nid : {NID_basic_constraints, NID_key_usage, NID_ext_key_usage, NID_subject_alt_name}) {
    X509_EXTENSION* const one = X509_get_ext(old.get(), X509_get_ext_by_NID(old.get(), nid, -1));
    made = made && (one == nullptr || X509v3_add_ext(&extensions, one, -1) != nullptr);
  }
  made = made && (extensions == nullptr || X509_REQ_add_extensions(request.get(), extensions) == 1);
  sk_X509_EXTENSION_pop_free(extensions, X509_EXTENSION_free);
  if (!made) return OpenSslError("making a signing request");
  RETURN_IF_ERROR(sign(request.get()));
  ASSIGN_OR_RETURN(std::string text, internal::WriteRequest(request.get()));
  if (internal::ReadRequest(text).ok()) return text;
  return absl::InvalidArgumentError("the private key does not belong to the certificate");
}

absl::StatusOr<std::string> RequestAgain(const std::string& certificate, const std::string& private_key,
                                         const std::string& dns_name) {
  ASSIGN_OR_RETURN(const KeyPtr key, internal::ReadPrivateKey(private_key));
  return SignedRequestFor(certificate, dns_name, [&](X509_REQ* request) {
    return X509_REQ_sign(request, key.get(), internal::DigestFor(key.get())) > 0
               ? absl::OkStatus()
               : OpenSslError("signing a request");
  });
}

absl::StatusOr<std::string> RequestAgain(const std::string& certificate, const SignRequest& sign,
                                         const std::string& dns_name) {
  return SignedRequestFor(certificate, dns_name, [&](X509_REQ* request) -> absl::Status {
    Bytes message(static_cast<size_t>(std::max(0, i2d_re_X509_REQ_tbs(request, nullptr))), '\0');
    auto* out = reinterpret_cast<unsigned char*>(message.data());
    if (message.empty() || i2d_re_X509_REQ_tbs(request, &out) <= 0) return OpenSslError("encoding a request");
    ASSIGN_OR_RETURN(const Bytes signature, sign(message));
    // ASN1_BIT_STRING_set would drop the final zero bits, so the BIT STRING is read from DER.
    const Bytes der = Bytes{V_ASN1_BIT_STRING, static_cast<char>(signature.size() + 1), 0} + signature;
    const unsigned char* in = Data(der);
    X509_REQ_set0_signature(request, d2i_ASN1_BIT_STRING(nullptr, &in, static_cast<long>(der.size())));
    X509_ALGOR algorithm{OBJ_nid2obj(NID_ecdsa_with_SHA256), nullptr};
    return X509_REQ_set1_signature_algo(request, &algorithm) == 1 ? absl::OkStatus()
                                                                  : OpenSslError("signing a request");
  });
}

absl::StatusOr<std::string> RenewCertificate(const GeneratedAuthority& authority,
                                             const std::string& certificate_pem, const std::string& dns_name,
                                             int64_t now_s) {
  RETURN_IF_ERROR(ReadEndCertificate(certificate_pem).status());
  ASSIGN_OR_RETURN(const Bytes issuer, CertificateDer(authority.certificate));
  if (!HasIssued(issuer, certificate_pem)) {
    return absl::FailedPreconditionError(
        "another authority has issued it, and only that one can renew it. To move it to a new one: symbolon "
        "network renew --new-authority");
  }
  return ReissueCertificate(authority, certificate_pem, dns_name, now_s);
}

absl::StatusOr<std::string> ReissueCertificate(const GeneratedAuthority& authority,
                                               const std::string& certificate, const std::string& dns_name,
                                               int64_t now_s) {
  ASSIGN_OR_RETURN(const X509Ptr issuer, internal::ReadCertificate(authority.certificate));
  ASSIGN_OR_RETURN(const KeyPtr issuer_key, internal::ReadPrivateKey(authority.private_key));
  ASSIGN_OR_RETURN(const X509Ptr former, ReadEndCertificate(certificate));
  const X509Ptr renewed(X509_dup(former.get()));
  if (!renewed) return OpenSslError("copying a certificate");
  X509* c = renewed.get();
  ASSIGN_OR_RETURN(const Bytes issuer_der, CertificateDer(authority.certificate));
  if (!HasIssued(issuer_der, certificate)) RETURN_IF_ERROR(NameIssuer(c, issuer.get()));
  ASSIGN_OR_RETURN(const int64_t last, internal::ReadTime(X509_get0_notAfter(issuer.get())));
  if (last <= now_s) return absl::FailedPreconditionError("the authority itself has expired");
  ASSIGN_OR_RETURN(const int64_t old_from, internal::ReadTime(X509_get0_notBefore(c)));
  ASSIGN_OR_RETURN(const int64_t old_until, internal::ReadTime(X509_get0_notAfter(c)));
  const int64_t from = now_s - kClockSkewSeconds;
  // A shorter life would be over before now.
  const int64_t life = old_until - old_from > kClockSkewSeconds
                           ? old_until - old_from
                           : kClockSkewSeconds + kStandardDays * kSecondsPerDay;
  RETURN_IF_ERROR(SetValidity(c, from, std::min(last, from + life)));
  if (!dns_name.empty()) RETURN_IF_ERROR(AddDnsName(c, dns_name));
  RETURN_IF_ERROR(Sign(c, issuer_key.get()));
  return internal::WriteCertificate(c);
}

}  // namespace symbolon::api
