#include "client/documents/chip/security_object.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/documents/chip/data_group_1.h"
#include "client/documents/chip/lds_security_object.h"

namespace symbolon::documents {
namespace {

constexpr std::string_view kSecurityObjectTypes[] = {
    "2.23.136.1.1.1",         // id-icao-mrtd-security-ldsSecurityObject
    "1.3.27.1.1.1",           // the same in ICAO's former arc: Belgium, France
    "1.2.528.1.1006.1.20.1",  // the Netherlands
    "1.2.840.113549.1.7.1",   // id-data: China
};
constexpr char kEfSodTag = '\x77';  // [APPLICATION 23]
constexpr int kDataGroups = 16;

using Lds = Owned<LdsSecurityObject, LdsSecurityObject_free>;

absl::Status NoSecurityObject(const char* why) {
  ERR_clear_error();
  return absl::InvalidArgumentError(fmt::format("this is not the file EF.SOD of a chip: {}", why));
}

// Cuts the padding off `ef_sod`.
absl::StatusOr<pki::SignedData> ReadEnvelope(ByteView& ef_sod) {
  if (ef_sod.size() > kMaxSecurityObjectBytes) return NoSecurityObject("it is too long");
  if (!ef_sod.starts_with(kEfSodTag)) return NoSecurityObject("it does not begin like one");
  const unsigned char* at = Data(ef_sod);
  long length = 0;
  int tag = 0, tag_class = 0;
  const int form = ASN1_get_object(&at, &length, &tag, &tag_class, static_cast<long>(ef_sod.size()));
  const auto header = static_cast<size_t>(at - Data(ef_sod));
  if (form != V_ASN1_CONSTRUCTED || !IsPadding(ef_sod.substr(header + length))) {
    return NoSecurityObject("its length is wrong");
  }
  ef_sod = ef_sod.substr(0, header + length);
  std::optional<pki::SignedData> data = pki::SignedData::Read(ef_sod.substr(header));
  if (!data) return NoSecurityObject("it has no signed data");
  if (std::ranges::count(kSecurityObjectTypes, data->content_type()) == 0) {
    return NoSecurityObject("something else is signed in it");
  }
  if (data->signatures() < 1 || data->signatures() > pki::kMaxSignatures) {
    return NoSecurityObject("it must have one to four signatures");
  }
  return *std::move(data);
}

// The token of the slot hash_algorithm.
std::string AlgorithmName(const X509_ALGOR* algorithm) {
  const ASN1_OBJECT* id = nullptr;
  X509_ALGOR_get0(&id, nullptr, nullptr, algorithm);
  switch (OBJ_obj2nid(id)) {
    case NID_sha1:
      return "sha1";
    case NID_sha224:
      return "sha224";
    case NID_sha256:
      return "sha256";
    case NID_sha384:
      return "sha384";
    case NID_sha512:
      return "sha512";
    default:
      return "";
  }
}

absl::Status ReadHashes(ByteView content, SecurityObject& out) {
  const unsigned char* at = Data(content);
  const Lds lds(d2i_LdsSecurityObject(nullptr, &at, static_cast<long>(content.size())));
  if (!lds || at != Data(content) + content.size())
    return NoSecurityObject("its list of hashes cannot be read");
  const long version = ASN1_INTEGER_get(lds->version);
  if (version != 0 && version != 1) return NoSecurityObject("its version is neither 0 nor 1");
  out.hash_algorithm = AlgorithmName(lds->hash_algorithm);
  const EVP_MD* const algorithm = EVP_get_digestbyname(out.hash_algorithm.c_str());
  if (algorithm == nullptr) return NoSecurityObject("its hash algorithm is none of Doc 9303");
  const int count = sk_DataGroupHash_num(lds->hashes);
  for (int i = 0; i < std::min(count, kDataGroups + 1); ++i) {
    const DataGroupHash* const hash = sk_DataGroupHash_value(lds->hashes, i);
    const long number = ASN1_INTEGER_get(hash->number);
    Bytes bytes(reinterpret_cast<const char*>(ASN1_STRING_get0_data(hash->hash)),
                static_cast<size_t>(ASN1_STRING_length(hash->hash)));
    if (number < 1 || number > kDataGroups ||
        bytes.size() != static_cast<size_t>(EVP_MD_get_size(algorithm)) ||
        !out.hashes.emplace(static_cast<int>(number), std::move(bytes)).second) {
      return NoSecurityObject("one of its hashes is wrong");
    }
  }
  return out.hashes.contains(1) ? absl::OkStatus() : NoSecurityObject("it has no hash of data group 1");
}

}  // namespace

absl::StatusOr<SecurityObject> ReadSecurityObject(ByteView ef_sod,
                                                  std::span<const pki::Certificate> certificates) {
  ByteView unpadded = ef_sod;
  ASSIGN_OR_RETURN(pki::SignedData data, ReadEnvelope(unpadded));
  SecurityObject out;
  out.hash = Sha256(unpadded);
  out.padded_hash = Sha256(ef_sod);
  out.signature = data.Check(certificates);
  if (out.signature.state == pki::Signature::State::kAltered) {
    return absl::DataLossError("the chip's security object is not genuine: its signature does not fit");
  }
  RETURN_IF_ERROR(ReadHashes(data.content(), out));
  return out;
}

std::map<std::string, Bytes, std::less<>> SlotValues(const SecurityObject& object) {
  std::map<std::string, Bytes, std::less<>> values = {{"hash_algorithm", object.hash_algorithm},
                                                      {"sod_hash", Bytes(View(object.hash))}};
  for (const auto& [number, hash] : object.hashes) {
    const std::string slot = fmt::format("dg{}_hash", number);
    if (std::ranges::count(kChipSlots, slot) != 0) values[slot] = hash;
  }
  const X509* const signer = object.signature.signer.get();
  if (Digest digest{}; signer != nullptr && X509_digest(signer, EVP_sha256(), digest.data(), nullptr) == 1) {
    values["dsc_fingerprint"] = View(digest);
  }
  return values;
}

}  // namespace symbolon::documents
