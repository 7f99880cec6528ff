#include "client/documents/sd_jwt.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::documents {
namespace {

constexpr char kDigests[] = "_sd";
constexpr char kElementDigest[] = "...";
constexpr size_t kSaltBytes = 16;
constexpr size_t kMaxDisclosures = 256;

absl::Status SdRefused(const std::string& why) {
  return absl::InvalidArgumentError("selective disclosure: " + why);
}

std::string RandomText(size_t bytes) {
  Bytes random(bytes, '\0');
  randombytes_buf(random.data(), random.size());
  return ToBase64Url(random);
}

absl::StatusOr<Json> ReadDisclosure(ByteView disclosure) {
  const absl::StatusOr<Bytes> text = FromBase64Url(disclosure);
  if (!text.ok()) return SdRefused("a disclosure is not base64url");
  return ReadJson(*text, "a disclosure");
}

bool IsClaimDisclosure(const Json& d) {
  return d.is_array() && d.size() == 3 && d[0].is_string() && d[1].is_string() && d[1] != kDigests &&
         d[1] != kElementDigest;
}

bool IsElementDisclosure(const Json& d) {
  return d.is_array() && d.size() == 2 && d[0].is_string();
}

// Walks through a payload and replaces digests by what was disclosed.
class DisclosureReader {
 public:
  absl::Status Add(ByteView disclosure) {
    ASSIGN_OR_RETURN(Json content, ReadDisclosure(disclosure));
    if (!disclosed_.emplace(DisclosureDigest(disclosure), std::move(content)).second) {
      return SdRefused("a disclosure is there twice");
    }
    return absl::OkStatus();
  }

  // `open`: names of claims of this object that may neither be disclosed nor have disclosures inside.
  absl::Status OpenObject(Json& object, const std::vector<std::string_view>& open) {
    if (object.contains(kElementDigest)) return SdRefused("a digest of an element is outside an array");
    const Json digests = object.value(kDigests, Json::array());
    if (!digests.is_array()) return SdRefused("_sd is not a list of digests");
    object.erase(kDigests);
    for (const std::string_view name : open) {
      const auto member = object.find(name);
      if (member != object.end() && HasDigests(*member)) {
        return SdRefused(fmt::format("parts of {} are hidden", name));
      }
    }
    for (const Json& digest : digests) {
      ASSIGN_OR_RETURN(const std::optional<Json> found, Take(digest));
      if (!found) continue;
      if (!IsClaimDisclosure(*found)) return SdRefused("a disclosure is not a salt, a name and a value");
      const std::string name = (*found)[1];
      if (std::find(open.begin(), open.end(), name) != open.end()) {
        return SdRefused(fmt::format("{} must not be a disclosure", name));
      }
      if (object.contains(name)) return SdRefused("a claim is there twice");
      object[name] = (*found)[2];
    }
    for (Json& member : object) RETURN_IF_ERROR(Open(member));
    return absl::OkStatus();
  }

  bool UsedAll() const { return disclosed_.empty(); }

 private:
  absl::Status Open(Json& value) {
    if (value.is_object()) return OpenObject(value, {});
    return value.is_array() ? OpenArray(value) : absl::OkStatus();
  }

  absl::Status OpenArray(Json& array) {
    Json shown = Json::array();
    for (Json& element : array) {
      if (element.is_object() && element.contains(kElementDigest)) {
        if (element.size() != 1) return SdRefused("a digest of an element has other members beside it");
        ASSIGN_OR_RETURN(const std::optional<Json> found, Take(element[kElementDigest]));
        if (!found) continue;
        if (!IsElementDisclosure(*found)) return SdRefused("a disclosure is not a salt and an element");
        element = Json((*found)[1]);
      }
      RETURN_IF_ERROR(Open(element));
      shown.push_back(std::move(element));
    }
    array = std::move(shown);
    return absl::OkStatus();
  }

  // What is behind a digest; nullopt: it was not disclosed, or is a decoy.
  absl::StatusOr<std::optional<Json>> Take(const Json& digest) {
    if (!digest.is_string()) return SdRefused("a digest is not a text");
    if (!seen_.insert(digest.get<std::string>()).second) return SdRefused("a digest is there twice");
    auto node = disclosed_.extract(digest.get<std::string>());
    if (node.empty()) return std::nullopt;
    return std::move(node.mapped());
  }

  static bool HasDigests(const Json& value) {
    if (value.is_object() && (value.contains(kDigests) || value.contains(kElementDigest))) return true;
    return value.is_structured() && std::any_of(value.begin(), value.end(), HasDigests);
  }

  std::map<std::string, Json> disclosed_;  // by digest; those that were not taken yet
  std::set<std::string> seen_;
};

}  // namespace

std::string MakeDisclosure(std::string_view name, const Json& value) {
  return ToBase64Url(Json::array({RandomText(kSaltBytes), name, value}).dump());
}

std::string DisclosureDigest(ByteView disclosure) {
  return ToBase64Url(View(Sha256(disclosure)));
}

std::string DecoyDigest() {
  return RandomText(sizeof(Digest));
}

absl::StatusOr<SdJwt> SplitSdJwt(ByteView text) {
  const size_t last = text.rfind('~');
  if (last == ByteView::npos) return SdRefused("it has no tilde behind the token");
  SdJwt parts;
  parts.bound = text.substr(0, last + 1);
  parts.key_binding = text.substr(last + 1);
  size_t end = text.find('~');
  parts.jwt = text.substr(0, end);
  while (end < last) {
    const size_t start = end + 1;
    end = text.find('~', start);
    parts.disclosures.push_back(text.substr(start, end - start));
  }
  if (parts.disclosures.size() > kMaxDisclosures) return SdRefused("it has too many disclosures");
  return parts;
}

absl::StatusOr<Json> Disclose(Json payload, const std::vector<ByteView>& disclosures,
                              const std::vector<std::string_view>& always_open) {
  const auto algorithm = payload.find("_sd_alg");
  if (algorithm != payload.end() && *algorithm != "sha-256") {
    return SdRefused("its hash algorithm (_sd_alg) is not sha-256");
  }
  payload.erase("_sd_alg");
  DisclosureReader reader;
  for (const ByteView disclosure : disclosures) RETURN_IF_ERROR(reader.Add(disclosure));
  RETURN_IF_ERROR(reader.OpenObject(payload, always_open));
  if (!reader.UsedAll()) return SdRefused("a disclosure belongs to no digest that the issuer signed");
  return payload;
}

}  // namespace symbolon::documents
