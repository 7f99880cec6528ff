#include "client/documents/signer.h"

#include <fmt/format.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>

#include "api/tls.h"
#include "base/error_reason.h"
#include "base/openssl.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/documents/revoked_signers.h"
#include "files/atomic_file.h"
#include "identity/canonical/country.h"

namespace symbolon::documents {
namespace {

constexpr size_t kMaxCertificateFile = 64 << 10;

using Certificate = Owned<X509, X509_free>;

absl::StatusOr<Certificate> ParseCertificate(ByteView der) {
  const unsigned char* at = Data(der);
  Certificate certificate(d2i_X509(nullptr, &at, static_cast<long>(der.size())));
  ERR_clear_error();
  if (!certificate || at != Data(der) + der.size()) {
    return absl::InvalidArgumentError("the signer's certificate is not an X.509 certificate in DER form");
  }
  return certificate;
}

// The only value of this kind in the subject; empty: there is none, or there are several.
std::string SubjectField(X509* certificate, int nid) {
  const X509_NAME* subject = X509_get_subject_name(certificate);
  const int at = X509_NAME_get_index_by_NID(subject, nid, -1);
  if (at < 0 || X509_NAME_get_index_by_NID(subject, nid, at) >= 0) return "";
  unsigned char* text = nullptr;
  const int size = ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at)));
  if (size < 0) return "";
  std::string value(reinterpret_cast<const char*>(text), static_cast<size_t>(size));
  OPENSSL_free(text);
  return value;
}

// The authority also issues certificates for connections. Whoever has one of those must not be able to sign a birth.
bool IsForDocuments(X509* certificate) {
  if (X509_check_ca(certificate) != 0 || (X509_get_key_usage(certificate) & KU_DIGITAL_SIGNATURE) == 0)
    return false;
  const Owned<EXTENDED_KEY_USAGE, EXTENDED_KEY_USAGE_free> usages(
      static_cast<EXTENDED_KEY_USAGE*>(X509_get_ext_d2i(certificate, NID_ext_key_usage, nullptr, nullptr)));
  for (int i = 0; usages && i < sk_ASN1_OBJECT_num(usages.get()); ++i) {
    char oid[64];
    OBJ_obj2txt(oid, sizeof oid, sk_ASN1_OBJECT_value(usages.get(), i), 1);
    if (std::string_view(oid) == api::kDocumentSigning) return true;
  }
  return false;
}

absl::StatusOr<SignerIdentity> ReadIdentity(X509* certificate) {
  if (!IsForDocuments(certificate)) {
    return absl::InvalidArgumentError("the signer's certificate is not one for signing documents");
  }
  ASSIGN_OR_RETURN(P256Key key, P256Key::Wrap(X509_get_pubkey(certificate)));
  SignerIdentity identity{SubjectField(certificate, NID_organizationName), "", std::move(key)};
  const std::string country = SubjectField(certificate, NID_countryName);
  if (country.empty()) return identity;
  // ISO 3166-1 reserves UN for the United Nations; their travel documents have UNO.
  const auto code = identity::CanonicalCountry(country == "UN" ? "UNO" : country);
  if (!code.ok()) return absl::InvalidArgumentError("the signer's certificate names no country that exists");
  identity.country = *code;
  return identity;
}

// Returns OpenSSL's result. Without `now_s`, dates are not looked at.
absl::StatusOr<int> VerifyChain(X509* certificate, X509* authority, std::optional<int64_t> now_s) {
  const Owned<X509_STORE, X509_STORE_free> trusted(X509_STORE_new());
  const Owned<X509_STORE_CTX, X509_STORE_CTX_free> context(X509_STORE_CTX_new());
  if (!trusted || !context || X509_STORE_add_cert(trusted.get(), authority) != 1 ||
      X509_STORE_CTX_init(context.get(), trusted.get(), certificate, nullptr) != 1) {
    return OpenSslError("preparing to check a certificate");
  }
  // A state's authority may itself have been certified by another one, which is not asked.
  X509_STORE_CTX_set_flags(context.get(),
                           X509_V_FLAG_PARTIAL_CHAIN | (now_s ? 0 : X509_V_FLAG_NO_CHECK_TIME));
  if (now_s) X509_VERIFY_PARAM_set_time(X509_STORE_CTX_get0_param(context.get()), *now_s);
  const bool accepted = X509_verify_cert(context.get()) == 1;
  ERR_clear_error();
  const int error = X509_STORE_CTX_get_error(context.get());
  return accepted ? X509_V_OK : error != X509_V_OK ? error : X509_V_ERR_UNSPECIFIED;
}

// Fails unless the authority has issued the certificate. Returns a doubt if only the dates of one of them are wrong.
absl::StatusOr<std::optional<DateDoubt>> CheckIssuedBy(X509* certificate, ByteView authority_der,
                                                       int64_t now_s) {
  ASSIGN_OR_RETURN(const Certificate authority, ParseCertificate(authority_der));
  ASSIGN_OR_RETURN(const int now, VerifyChain(certificate, authority.get(), now_s));
  if (now == X509_V_OK) return std::nullopt;
  const auto words = [](int error) {
    return fmt::format("the signer's certificate: {}", X509_verify_cert_error_string(error));
  };
  if (now != X509_V_ERR_CERT_NOT_YET_VALID && now != X509_V_ERR_CERT_HAS_EXPIRED)
    return absl::InvalidArgumentError(words(now));
  ASSIGN_OR_RETURN(const int ever, VerifyChain(certificate, authority.get(), std::nullopt));
  if (ever != X509_V_OK) return absl::InvalidArgumentError(words(ever));
  return DateDoubt{now == X509_V_ERR_CERT_HAS_EXPIRED ? DateDoubt::kSignerExpired : DateDoubt::kNotYetValid,
                   words(now)};
}

}  // namespace

absl::StatusOr<DocumentSigner> DocumentSigner::Load(const std::string& key_file,
                                                    const std::string& certificate_file) {
  ASSIGN_OR_RETURN(P256Key key, P256Key::ReadFile(key_file));
  ASSIGN_OR_RETURN(const std::string pem, files::ReadWholeFile(certificate_file, kMaxCertificateFile));
  auto signer = Make(std::move(key), pem);
  if (!signer.ok()) return Annotate(signer.status(), certificate_file);
  return signer;
}

absl::StatusOr<DocumentSigner> DocumentSigner::Make(P256Key key, const std::string& certificate_pem) {
  DocumentSigner signer(std::move(key));
  ASSIGN_OR_RETURN(signer.certificate_, api::CertificateDer(certificate_pem));
  ASSIGN_OR_RETURN(const Certificate certificate, ParseCertificate(signer.certificate_));
  ASSIGN_OR_RETURN(const SignerIdentity identity, ReadIdentity(certificate.get()));
  if (EVP_PKEY_eq(signer.key_.get(), identity.key.get()) != 1) {
    ERR_clear_error();
    return absl::FailedPreconditionError("the certificate belongs to another key: symbolon signer new");
  }
  signer.agency_ = identity.agency;
  signer.country_ = identity.country;
  return signer;
}

absl::StatusOr<SignerIdentity> ReadSignerCertificate(ByteView certificate_der) {
  ASSIGN_OR_RETURN(const Certificate certificate, ParseCertificate(certificate_der));
  return ReadIdentity(certificate.get());
}

absl::StatusOr<Digest> SpkiDigestOf(const P256Key& key) {
  unsigned char* der = nullptr;
  const int size = i2d_PUBKEY(key.get(), &der);
  if (size <= 0) return OpenSslError("writing a public key");
  const Digest digest = Sha256(ByteView(reinterpret_cast<const char*>(der), static_cast<size_t>(size)));
  OPENSSL_free(der);
  return digest;
}

NamedInCertificate WhoIsNamedIn(ByteView certificate_der, const ledger::Registry& registry) {
  const absl::StatusOr<Certificate> certificate = ParseCertificate(certificate_der);
  if (!certificate.ok()) return NamedInCertificate::kUnreadable;
  if (registry.FindAgency(SubjectField(certificate->get(), NID_organizationName)) != nullptr) {
    return NamedInCertificate::kAgency;
  }
  const X509_NAME* const issuer = X509_get_issuer_name(certificate->get());
  for (const ledger::Agency& agency : registry.agencies) {
    const absl::StatusOr<Certificate> authority = ParseCertificate(agency.ca_certificate);
    if (authority.ok() && X509_NAME_cmp(issuer, X509_get_subject_name(authority->get())) == 0) {
      return NamedInCertificate::kAuthority;
    }
  }
  return NamedInCertificate::kOthers;
}

absl::StatusOr<SignerIdentity> CheckSignerCertificate(ByteView certificate_der, const Issuers& issuers,
                                                      int64_t now_s) {
  ASSIGN_OR_RETURN(const Certificate certificate, ParseCertificate(certificate_der));
  ASSIGN_OR_RETURN(SignerIdentity identity, ReadIdentity(certificate.get()));
  const ledger::Agency* agency = issuers.registry().FindAgency(identity.agency);
  if (agency == nullptr) {
    return absl::InvalidArgumentError("the signer's certificate names no agency of this network");
  }
  ASSIGN_OR_RETURN(const Digest key, SpkiDigestOf(identity.key));
  if (issuers.notes() != nullptr) issuers.notes()->signer = {identity.agency, key};
  ASSIGN_OR_RETURN(const bool is_revoked, issuers.revoked() != nullptr
                                              ? issuers.revoked()->Has({identity.agency, key}, issuers)
                                              : false);
  if (is_revoked)
    return WithReason(absl::UnauthenticatedError(identity.agency + " has revoked its signer"),
                      kSignerRevoked);
  auto issued = CheckIssuedBy(certificate.get(), agency->ca_certificate, now_s);
  if (issued.ok() && !*issued) return identity;
  // Documents outlive an authority, and nothing proves when one was signed. So a former one has no end here.
  const api::AgencyAuthorities history = issuers.History();
  for (const api::AgencyAuthority& former : history.Of(identity.agency)) {
    if (former.IsPresent()) continue;
    auto by_former = CheckIssuedBy(certificate.get(), former.certificate, now_s);
    if (!by_former.ok() || (issued.ok() && *by_former)) continue;
    if (former.withdrawn) {  // the newest word about this key
      return absl::UnauthenticatedError(
          "the signer's certificate is of an authority that the members have withdrawn, as it may be stolen: "
          "the holder needs a new document");
    }
    if (!*by_former) return identity;
    issued = std::move(by_former);
  }
  RETURN_IF_ERROR(issued.status());
  RETURN_IF_ERROR(issuers.Tolerate(**issued));
  return identity;
}

}  // namespace symbolon::documents
