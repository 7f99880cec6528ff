#include "client/documents/chip/csca_store.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <openssl/pem.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/documents/chip/ldif.h"

namespace symbolon::documents {
namespace {

constexpr char kMasterListType[] = "2.23.136.1.1.2";  // id-icao-cscaMasterList
constexpr char kDerSequence = '\x30';
// Other blocks, such as keys, are passed over.
constexpr std::string_view kPemLabels[] = {PEM_STRING_X509,  PEM_STRING_X509_OLD,     PEM_STRING_X509_CRL,
                                           PEM_STRING_PKCS7, PEM_STRING_PKCS7_SIGNED, PEM_STRING_CMS};

absl::Status NoCscaFile(const std::string& file) {
  ERR_clear_error();
  return absl::InvalidArgumentError(
      file + ": not a certificate, master list or revocation list, or one of them cannot be read");
}

template <typename T, typename Parse>
T* ParseFront(ByteView& bytes, Parse parse) {
  const unsigned char* at = Data(bytes);
  T* const object = parse(nullptr, &at, static_cast<long>(bytes.size()));
  if (object != nullptr) bytes.remove_prefix(static_cast<size_t>(at - Data(bytes)));
  ERR_clear_error();
  return object;
}

using AnyValue = Owned<ASN1_TYPE, ASN1_TYPE_free>;
void FreeAnyValues(ASN1_SEQUENCE_ANY* values) {
  sk_ASN1_TYPE_pop_free(values, ASN1_TYPE_free);
}
using AnyValues = Owned<ASN1_SEQUENCE_ANY, FreeAnyValues>;

// With its tag and length. Nothing if it has another type.
ByteView EncodingOf(const ASN1_TYPE* value, int type) {
  if (value == nullptr || value->type != type) return {};
  return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(value->value.asn1_string)),
          static_cast<size_t>(ASN1_STRING_length(value->value.asn1_string))};
}

// A security object names its signer by the serial number, or by the key identifier (RFC 5652 section 5.3).
bool MayBeNamedIn(ByteView certificate, ByteView ef_sod) {
  constexpr ByteView kVersion3("\xA0\x03\x02\x01\x02\x02", 6), kKeyIdentifier("\x06\x03\x55\x1D\x0E\x04", 6);
  const auto is_named = [&](size_t length_at) {
    return length_at < certificate.size() &&
           ef_sod.find(certificate.substr(length_at, 1 + static_cast<uint8_t>(certificate[length_at]))) !=
               ByteView::npos;
  };
  const size_t version = certificate.find(kVersion3), key = certificate.find(kKeyIdentifier);
  return version == ByteView::npos || is_named(version + kVersion3.size()) ||
         (key != ByteView::npos && is_named(key + kKeyIdentifier.size() + 2));
}

}  // namespace

absl::Status CscaStore::Add(ByteView bytes, const std::string& file) {
  if (IsLdif(bytes)) return AddLdif(bytes, file);
  const size_t before = entries_.size() + revocation_lists_.size();
  // In DER, a length of 128 or more follows the tag. A text may begin with the digit 0, which is the same byte.
  const auto is_der = [&] { return bytes.size() > 1 && bytes[0] == kDerSequence && (bytes[1] & 0x80) != 0; };
  if (!is_der() && bytes.find("-----BEGIN") != ByteView::npos) {
    RETURN_IF_ERROR(AddPem(bytes, file));
  } else {
    while (bytes.starts_with(kDerSequence)) RETURN_IF_ERROR(AddDer(bytes, file));
    constexpr ByteView kFiller(" \r\n\x00\xff", 5);
    if (bytes.find_first_not_of(kFiller) != ByteView::npos) return NoCscaFile(file);
  }
  return entries_.size() + revocation_lists_.size() > before ? absl::OkStatus() : NoCscaFile(file);
}

std::vector<pki::Certificate> CscaStore::certificates() const {
  std::vector<pki::Certificate> all(entries_.size());
  std::ranges::transform(entries_, all.begin(), &Entry::certificate);
  return all;
}

std::vector<pki::Certificate> CscaStore::SignersFor(ByteView ef_sod) const {
  std::vector<pki::Certificate> found;
  for (ByteView der : signers_) {
    X509* const certificate = MayBeNamedIn(der, ef_sod) ? ParseFront<X509>(der, d2i_X509) : nullptr;
    if (certificate != nullptr) found.emplace_back(certificate, X509_free);
  }
  return found;
}

std::vector<pki::Certificate> CscaStore::FindSigners(const std::string& country,
                                                     const std::string& common_name,
                                                     const std::string& serial) const {
  BIGNUM* parsed = nullptr;
  BN_hex2bn(&parsed, serial.c_str());
  const Owned<BIGNUM, BN_free> number(parsed);
  const Owned<ASN1_INTEGER, ASN1_INTEGER_free> wanted(number ? BN_to_ASN1_INTEGER(number.get(), nullptr)
                                                             : nullptr);
  if (!wanted) return {};
  Bytes der(static_cast<size_t>(i2d_ASN1_INTEGER(wanted.get(), nullptr)), '\0');
  auto* end = reinterpret_cast<unsigned char*>(der.data());
  i2d_ASN1_INTEGER(wanted.get(), &end);

  std::vector<pki::Certificate> found = SignersFor(der);
  for (const Entry& entry : entries_) found.push_back(entry.certificate);
  std::erase_if(found, [&](const pki::Certificate& one) {
    const X509_NAME* const subject = X509_get_subject_name(one.get());
    return ASN1_INTEGER_cmp(X509_get0_serialNumber(one.get()), wanted.get()) != 0 ||
           pki::CountryOf(subject) != country || pki::CommonNameOf(subject) != common_name;
  });
  return found;
}

// One state's faulty master list must not cost all others. Without a revocation list, a revoked signer would be trusted.
absl::Status CscaStore::AddLdif(ByteView text, const std::string& file) {
  const size_t before = entries_.size() + revocation_lists_.size() + signers_.size();
  const absl::Status read = ReadLdif(text, [&](std::string_view attribute, Bytes value) {
    ByteView der = value;
    if (attribute == "certificaterevocationlist") {
      X509_CRL* const list = ParseFront<X509_CRL>(der, d2i_X509_CRL);
      if (list == nullptr) return absl::InvalidArgumentError("one of its revocation lists cannot be read");
      revocation_lists_.push_back({{list, X509_CRL_free}, file});
    } else if (attribute == "pkdmasterlistcontent" || attribute == "cscamasterlistdata" ||
               attribute == "cacertificate") {
      AddDer(der, file).IgnoreError();
    } else if (attribute == "usercertificate") {
      signers_.push_back(std::move(value));
    }
    return absl::OkStatus();
  });
  if (!read.ok()) return absl::InvalidArgumentError(file + ": " + std::string(read.message()));
  return entries_.size() + revocation_lists_.size() + signers_.size() > before ? absl::OkStatus()
                                                                               : NoCscaFile(file);
}

absl::Status CscaStore::AddPem(ByteView text, const std::string& file) {
  const Owned<BIO, BIO_free_all> bio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  if (!bio) return OpenSslError("reading " + file);
  char *label = nullptr, *header = nullptr;
  unsigned char* data = nullptr;
  long size = 0;
  while (PEM_read_bio(bio.get(), &label, &header, &data, &size) == 1) {
    ByteView der(reinterpret_cast<const char*>(data), static_cast<size_t>(size));
    const absl::Status added =
        std::ranges::count(kPemLabels, std::string_view(label)) != 0 ? AddDer(der, file) : absl::OkStatus();
    OPENSSL_free(label);
    OPENSSL_free(header);
    OPENSSL_free(data);
    RETURN_IF_ERROR(added);
  }
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) return NoCscaFile(file);
  ERR_clear_error();
  return absl::OkStatus();
}

absl::Status CscaStore::AddDer(ByteView& bytes, const std::string& file) {
  if (X509* const certificate = ParseFront<X509>(bytes, d2i_X509)) {
    entries_.push_back({{certificate, X509_free}, file, std::nullopt});
    return absl::OkStatus();
  }
  if (X509_CRL* const list = ParseFront<X509_CRL>(bytes, d2i_X509_CRL)) {
    revocation_lists_.push_back({{list, X509_CRL_free}, file});
    return absl::OkStatus();
  }
  const AnyValue value(ParseFront<ASN1_TYPE>(bytes, d2i_ASN1_TYPE));
  std::optional<pki::SignedData> data = pki::SignedData::Read(EncodingOf(value.get(), V_ASN1_SEQUENCE));
  if (!data) return NoCscaFile(file);
  if (data->content_type() == kMasterListType) return AddMasterList(*data, file);
  // The signers of some other signed file must not become trust anchors.
  if (data->signatures() != 0) return NoCscaFile(file);
  for (const pki::Certificate& certificate : data->certificates()) {
    entries_.push_back({certificate, file, std::nullopt});
  }
  return absl::OkStatus();
}

// CscaMasterList ::= SEQUENCE { version INTEGER, certList SET OF Certificate } (Doc 9303-12 section 9)
absl::Status CscaStore::AddMasterList(pki::SignedData& list, const std::string& file) {
  const pki::Signature signature = list.Check({});
  if (signature.state != pki::Signature::State::kValid) {
    return absl::InvalidArgumentError(fmt::format(
        "{}: the signature of this master list {}: get the list again from its publisher", file,
        signature.state == pki::Signature::State::kAltered ? "does not fit" : "cannot be checked"));
  }
  ByteView content = list.content();
  const AnyValues fields(ParseFront<ASN1_SEQUENCE_ANY>(content, d2i_ASN1_SEQUENCE_ANY));
  ByteView set = EncodingOf(sk_ASN1_TYPE_value(fields.get(), 1), V_ASN1_SET);
  const AnyValues members(ParseFront<ASN1_SEQUENCE_ANY>(set, d2i_ASN1_SET_ANY));
  if (!members) return NoCscaFile(file);
  for (int i = 0; i < sk_ASN1_TYPE_num(members.get()); ++i) {
    ByteView der = EncodingOf(sk_ASN1_TYPE_value(members.get(), i), V_ASN1_SEQUENCE);
    // Nobody can mend a signed list, so one state's unreadable certificate must not cost all others.
    const auto [known, is_new] = listed_.try_emplace(Bytes(der));
    if (is_new) known->second = {ParseFront<X509>(der, d2i_X509), X509_free};
    if (known->second) entries_.push_back({known->second, file, signature});
  }
  return absl::OkStatus();
}

}  // namespace symbolon::documents
