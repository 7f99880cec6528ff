#include "client/documents/chip/signed_data.h"

#include <openssl/rsa.h>

#include <algorithm>

namespace symbolon::documents::pki {
namespace {

constexpr size_t kMaxCandidates = 16;  // each costs a signature check

bool Identifies(CMS_SignerInfo* info, X509* certificate) {
  if (CMS_SignerInfo_cert_cmp(info, certificate) == 0) return true;
  X509_NAME* issuer = nullptr;
  ASN1_INTEGER* serial = nullptr;
  return CMS_SignerInfo_get0_signer_id(info, nullptr, &issuer, &serial) == 1 && serial != nullptr &&
         ASN1_INTEGER_cmp(serial, X509_get0_serialNumber(certificate)) == 0 &&
         NameKey(issuer) == NameKey(X509_get_issuer_name(certificate));
}

std::optional<uint64_t> SigningTime(const CMS_SignerInfo* info) {
  for (const int type : {V_ASN1_UTCTIME, V_ASN1_GENERALIZEDTIME}) {
    const void* const time = CMS_signed_get0_data_by_OBJ(info, OBJ_nid2obj(NID_pkcs9_signingTime), -3, type);
    if (time != nullptr) return Milliseconds(static_cast<const ASN1_TIME*>(time));
  }
  return std::nullopt;
}

// The SET of the signed attributes, in the order in which they came.
Bytes SignedAttributes(const CMS_SignerInfo* info) {
  Bytes attributes;
  for (int i = 0; i < CMS_signed_get_attr_count(info); ++i) {
    unsigned char* der = nullptr;
    const int size = i2d_X509_ATTRIBUTE(CMS_signed_get_attr(info, i), &der);
    if (size > 0) attributes.append(reinterpret_cast<const char*>(der), size);
    OPENSSL_free(der);
  }
  unsigned char header[8];
  unsigned char* end = header;
  ASN1_put_object(&end, /*constructed=*/1, static_cast<int>(attributes.size()), V_ASN1_SET, V_ASN1_UNIVERSAL);
  return Bytes(header, end) + attributes;
}

const EVP_MD* MaskDigest(const X509_ALGOR& pss) {
  const Owned<RSA_PSS_PARAMS, RSA_PSS_PARAMS_free> parameters(
      static_cast<RSA_PSS_PARAMS*>(ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(RSA_PSS_PARAMS), pss.parameter)));
  if (!parameters) return nullptr;
  if (parameters->maskGenAlgorithm == nullptr) return EVP_sha1();
  const Owned<X509_ALGOR, X509_ALGOR_free> hash(static_cast<X509_ALGOR*>(
      ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(X509_ALGOR), parameters->maskGenAlgorithm->parameter)));
  return hash ? EVP_get_digestbyobj(hash->algorithm) : nullptr;
}

// An RSA-PSS signature shows how long its salt is. OpenSSL's CMS insists on the length that is declared, which nobody has signed.
bool FitsWithAnySalt(CMS_SignerInfo* info, ByteView content) {
  EVP_PKEY* key = nullptr;
  X509_ALGOR *hash = nullptr, *algorithm = nullptr;
  CMS_SignerInfo_get0_algs(info, &key, nullptr, &hash, &algorithm);
  if (OBJ_obj2nid(algorithm->algorithm) != NID_rsassaPss) return false;
  const EVP_MD* const digest = EVP_get_digestbyobj(hash->algorithm);
  const EVP_MD* const mask = MaskDigest(*algorithm);
  const Bytes message = CMS_signed_get_attr_count(info) >= 0 ? SignedAttributes(info) : Bytes(content);
  const ASN1_OCTET_STRING* const signature = CMS_SignerInfo_get0_signature(info);
  const Owned<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
  EVP_PKEY_CTX* options = nullptr;
  return digest != nullptr && mask != nullptr && context &&
         EVP_DigestVerifyInit(context.get(), &options, digest, nullptr, key) == 1 &&
         EVP_PKEY_CTX_set_rsa_padding(options, RSA_PKCS1_PSS_PADDING) > 0 &&
         EVP_PKEY_CTX_set_rsa_mgf1_md(options, mask) > 0 &&
         EVP_PKEY_CTX_set_rsa_pss_saltlen(options, RSA_PSS_SALTLEN_AUTO) > 0 &&
         EVP_DigestVerify(context.get(), ASN1_STRING_get0_data(signature), ASN1_STRING_length(signature),
                          Data(message), message.size()) == 1;
}

// `digests` has hashed the content.
Signature CheckOne(CMS_SignerInfo* info, ByteView content, BIO* digests, std::vector<Certificate> candidates,
                   std::span<const Certificate> others) {
  using State = Signature::State;
  Signature out{State::kNoCertificate, nullptr, SigningTime(info)};
  const bool has_attributes = CMS_signed_get_attr_count(info) >= 0;
  // Attributes have the content's hash, which needs no key.
  if (const int fits = has_attributes ? CMS_SignerInfo_verify_content(info, digests) : 1; fits != 1) {
    out.state = fits == 0 ? State::kAltered : State::kUnsupported;
    return out;
  }
  X509_ALGOR* algorithm = nullptr;
  CMS_SignerInfo_get0_algs(info, nullptr, nullptr, nullptr, &algorithm);

  // Real chips misspell the signer's identifier (Malaysia, Ukraine). So it only says which key to try first, and whose failure counts.
  const X509* const sole =
      candidates.size() == 1 && !IsAuthority(candidates[0].get()) ? candidates[0].get() : nullptr;
  const auto is_meant = [&](const Certificate& c) { return c.get() == sole || Identifies(info, c.get()); };
  std::copy_if(others.begin(), others.end(), std::back_inserter(candidates), is_meant);
  std::stable_partition(candidates.begin(), candidates.end(), is_meant);
  candidates.resize(std::min(candidates.size(), kMaxCandidates));
  for (const Certificate& candidate : candidates) {
    int fits = -1;  // as OpenSSL says that it could not check
    if (const EVP_PKEY* const key = X509_get0_pubkey(candidate.get())) {
      CMS_SignerInfo_set1_signer_cert(info, candidate.get());
      fits = has_attributes ? CMS_SignerInfo_verify(info) : CMS_SignerInfo_verify_content(info, digests);
      if (fits == 1 || FitsWithAnySalt(info, content)) return {State::kValid, candidate, out.signed_at_ms};
      // An ECDSA signature whose structure is damaged gives an error, too.
      if (EVP_PKEY_is_a(key, "EC") == 1) fits = 0;
    }
    if (!is_meant(candidate)) continue;
    out.state =
        fits == 0 && OBJ_obj2nid(algorithm->algorithm) != NID_undef ? State::kAltered : State::kUnsupported;
  }
  return out;
}

}  // namespace

std::optional<SignedData> SignedData::Read(ByteView bytes) {
  const unsigned char* at = Data(bytes);
  SignedData data;
  data.cms_.reset(d2i_CMS_ContentInfo(nullptr, &at, static_cast<long>(bytes.size())));
  ERR_clear_error();
  if (!data.cms_ || at != Data(bytes) + bytes.size() ||
      OBJ_obj2nid(CMS_get0_type(data.cms_.get())) != NID_pkcs7_signed) {
    return std::nullopt;
  }
  return data;
}

std::string SignedData::content_type() const {
  return Dotted(CMS_get0_eContentType(cms_.get()));
}

ByteView SignedData::content() const {
  const ASN1_OCTET_STRING* const content = *CMS_get0_content(cms_.get());
  if (content == nullptr) return {};
  return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(content)),
          static_cast<size_t>(ASN1_STRING_length(content))};
}

std::vector<Certificate> SignedData::certificates() const {
  STACK_OF(X509)* const all = CMS_get1_certs(cms_.get());
  std::vector<Certificate> out;
  while (X509* const certificate = sk_X509_shift(all)) out.emplace_back(certificate, X509_free);
  sk_X509_free(all);
  return out;
}

int SignedData::signatures() const {
  return std::max(sk_CMS_SignerInfo_num(CMS_get0_SignerInfos(cms_.get())), 0);
}

Signature SignedData::Check(std::span<const Certificate> others) {
  Signature first;
  const Owned<BIO, BIO_free_all> digests(content().empty() ? nullptr : CMS_dataInit(cms_.get(), nullptr));
  char buffer[4096];
  while (digests && BIO_read(digests.get(), buffer, sizeof buffer) > 0) {
  }
  for (int i = 0; digests && i < std::min(signatures(), kMaxSignatures); ++i) {
    CMS_SignerInfo* const info = sk_CMS_SignerInfo_value(CMS_get0_SignerInfos(cms_.get()), i);
    const Signature one = CheckOne(info, content(), digests.get(), certificates(), others);
    if (i == 0 || one.signer) first = one;
    if (one.signer) break;
  }
  ERR_clear_error();
  return first;
}

}  // namespace symbolon::documents::pki
