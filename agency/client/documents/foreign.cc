#include "client/documents/foreign.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <optional>
#include <string>
#include <vector>

#include "base/text_encoding.h"
#include "client/documents/json.h"
#include "client/documents/signer.h"

namespace symbolon::documents {
namespace {

// What a document says about where it comes from. Nothing of it is verified.
struct Provenance {
  std::string issuer;
  Bytes certificate;
  bool has_symbolon_type = false;
  std::string seal_type{};
};

std::string TextIn(const Json& object, std::string_view name) {
  const std::string* text = FindString(object, name);
  return text != nullptr ? *text : "";
}

std::optional<Provenance> ProvenanceOfSeal(const Json& seal) {
  const Json* data = FindObject(seal, "data");
  const Json* header = data != nullptr ? FindObject(*data, "hdr") : nullptr;
  const Json* signature = FindObject(seal, "sig");
  if (header == nullptr || signature == nullptr) return std::nullopt;
  return Provenance{"", FromPaddedBase64Url(TextIn(*signature, "cer")).value_or(""),
                    TextIn(*header, "t").starts_with("symbolon."), TextIn(*header, "t")};
}

std::optional<Provenance> ProvenanceOfToken(const std::string& header_part, const std::string& payload_part) {
  const absl::StatusOr<Json> header = ReadJson(FromPaddedBase64Url(header_part).value_or(""), "header");
  const absl::StatusOr<Json> payload = ReadJson(FromPaddedBase64Url(payload_part).value_or(""), "payload");
  if (!header.ok() || !payload.ok() || !header->is_object() || !payload->is_object()) return std::nullopt;
  Provenance provenance{TextIn(*payload, "iss"), "", TextIn(*payload, "vct").starts_with("urn:symbolon:")};
  const auto chain = header->find("x5c");
  if (chain != header->end() && chain->is_array() && !chain->empty() && chain->front().is_string()) {
    provenance.certificate = FromBase64(chain->front().get_ref<const std::string&>()).value_or("");
  }
  return provenance;
}

// RFC 7515 section 7.2: one signature beside the payload, or a list of them.
std::optional<Provenance> ProvenanceOfJsonToken(const Json& token) {
  const auto list = token.find("signatures");
  const Json& signature = list != token.end() && list->is_array() && !list->empty() ? list->front() : token;
  return ProvenanceOfToken(TextIn(signature, "protected"), TextIn(token, "payload"));
}

std::optional<Provenance> ProvenanceOf(ByteView text) {
  if (text.starts_with('{')) {
    const absl::StatusOr<Json> json = ReadJson(text, "document");
    if (!json.ok()) return std::nullopt;
    return json->contains("payload") ? ProvenanceOfJsonToken(*json) : ProvenanceOfSeal(*json);
  }
  std::string token(text.substr(0, text.find('~')));
  std::erase_if(token, absl::ascii_isspace);  // in a mail or a specification it is broken into lines
  const std::vector<std::string> parts = absl::StrSplit(token, absl::MaxSplits('.', 3));
  return parts.size() == 3 ? ProvenanceOfToken(parts[0], parts[1]) : std::nullopt;
}

}  // namespace

bool IsForeign(ByteView text, const ledger::Registry& registry) {
  const std::optional<Provenance> provenance = ProvenanceOf(text);
  if (!provenance || registry.FindAgency(provenance->issuer) != nullptr) return false;
  const NamedInCertificate named = WhoIsNamedIn(provenance->certificate, registry);
  // A member's authority may also certify signers of other documents, such as proofs of vaccination.
  return provenance->has_symbolon_type ? named == NamedInCertificate::kOthers
                                       : named != NamedInCertificate::kAgency;
}

std::string ForeignSealType(ByteView text) {
  const std::optional<Provenance> provenance = ProvenanceOf(text);
  if (!provenance || provenance->has_symbolon_type) return "";
  // Nobody has verified it, so it must not put a sentence into the verdict.
  constexpr size_t kLongestType = 20;
  const std::string& type = provenance->seal_type;
  return type.size() <= kLongestType &&
                 type.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") == std::string::npos
             ? type
             : "unknown";
}

absl::StatusOr<Bytes> FromPaddedBase64Url(std::string_view text) {
  if (text.size() % 4 == 0) text.remove_suffix(text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0);
  return FromBase64Url(text);
}

}  // namespace symbolon::documents
