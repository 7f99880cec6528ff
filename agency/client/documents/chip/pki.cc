#include "client/documents/chip/pki.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <ctime>

#include "base/openssl.h"

namespace symbolon::documents::pki {
namespace {

std::string ValueOf(const X509_NAME_ENTRY* part) {
  unsigned char* utf8 = nullptr;
  const int size = ASN1_STRING_to_UTF8(&utf8, X509_NAME_ENTRY_get_data(part));
  std::string value = size > 0 ? std::string(reinterpret_cast<char*>(utf8), static_cast<size_t>(size)) : "";
  OPENSSL_free(utf8);
  absl::RemoveExtraAsciiWhitespace(&value);
  absl::AsciiStrToUpper(&value);
  return value;
}

}  // namespace

std::string NameKey(const X509_NAME* name) {
  std::vector<std::string> parts;
  for (int i = 0; i < X509_NAME_entry_count(name); ++i) {
    const X509_NAME_ENTRY* const part = X509_NAME_get_entry(name, i);
    const std::string value = ValueOf(part);
    parts.push_back(absl::StrCat(Dotted(X509_NAME_ENTRY_get_object(part)), "=", value.size(), ":", value));
  }
  std::sort(parts.begin(), parts.end());
  return absl::StrJoin(parts, ",");
}

std::string NameText(const X509_NAME* name) {
  const Owned<BIO, BIO_free_all> out(BIO_new(BIO_s_mem()));
  if (!out || X509_NAME_print_ex(out.get(), name, 0, XN_FLAG_RFC2253 & ~ASN1_STRFLGS_ESC_MSB) <= 0) return "";
  char* text = nullptr;
  const long size = BIO_get_mem_data(out.get(), &text);
  return {text, static_cast<size_t>(size)};
}

std::string CountryOf(const X509_NAME* name) {
  const int at = X509_NAME_get_index_by_NID(name, NID_countryName, -1);
  return at < 0 ? "" : ValueOf(X509_NAME_get_entry(name, at));
}

std::string CommonNameOf(const X509_NAME* name) {
  const int at = X509_NAME_get_index_by_NID(name, NID_commonName, -1);
  return at < 0 ? "" : ValueOf(X509_NAME_get_entry(name, at));
}

std::optional<uint64_t> Milliseconds(const ASN1_TIME* time) {
  std::tm parts{};
  if (time == nullptr || ASN1_TIME_to_tm(time, &parts) != 1) return std::nullopt;
  return static_cast<uint64_t>(std::max<std::time_t>(timegm(&parts), 0)) * 1000;
}

bool IsAuthority(X509* certificate) {
  return X509_check_ca(certificate) != 0 || ((X509_get_extension_flags(certificate) & EXFLAG_KUSAGE) != 0 &&
                                             (X509_get_key_usage(certificate) & KU_KEY_CERT_SIGN) != 0);
}

// X509_verify_cert cannot serve. It refuses the explicit curve parameters that Doc 9303-12 (4.1.6.3) demands, tries only the first
// of several keys with one name, and wants the parts of names in one order. Every path here has a single step.
bool HasSigned(X509* authority, X509* certificate) {
  const ASN1_OCTET_STRING* const key_id = X509_get0_subject_key_id(authority);
  const ASN1_OCTET_STRING* const wanted = X509_get0_authority_key_id(certificate);
  const bool is_named =
      (key_id != nullptr && wanted != nullptr && ASN1_OCTET_STRING_cmp(key_id, wanted) == 0) ||
      NameKey(X509_get_subject_name(authority)) == NameKey(X509_get_issuer_name(certificate));
  EVP_PKEY* const key = X509_get0_pubkey(authority);
  return is_named && key != nullptr && X509_verify(certificate, key) == 1;
}

bool IsSupported(X509* certificate) {
  const EVP_PKEY* const key = X509_get0_pubkey(certificate);
  if (key == nullptr || (X509_get_extension_flags(certificate) & (EXFLAG_CRITICAL | EXFLAG_INVALID)) != 0) {
    return false;
  }
  // OpenSSL names explicit parameters only if field, coefficients, generator, order and cofactor are those of a curve it knows.
  char curve[80];
  return EVP_PKEY_is_a(key, "EC") != 1 || EVP_PKEY_get_group_name(key, curve, sizeof curve, nullptr) == 1;
}

std::vector<std::string> Purposes(const X509* certificate) {
  const Owned<EXTENDED_KEY_USAGE, EXTENDED_KEY_USAGE_free> usage(
      static_cast<EXTENDED_KEY_USAGE*>(X509_get_ext_d2i(certificate, NID_ext_key_usage, nullptr, nullptr)));
  std::vector<std::string> purposes(usage ? sk_ASN1_OBJECT_num(usage.get()) : 0);
  for (size_t i = 0; i < purposes.size(); ++i) {
    purposes[i] = Dotted(sk_ASN1_OBJECT_value(usage.get(), static_cast<int>(i)));
  }
  return purposes;
}

std::string Dotted(const ASN1_OBJECT* id) {
  char text[128] = "";
  return OBJ_obj2txt(text, sizeof text, id, 1) > 0 ? text : "";
}

}  // namespace symbolon::documents::pki
