#include "client/offices/request.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/utf8.h"
#include "client/json.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

constexpr size_t kMaxOfficeName = 200;
constexpr size_t kMaxOfficeRequest = 64 << 10;

const char* FormatOf(OfficeRequest::Kind kind) {
  return kind == OfficeRequest::Kind::kRegistration ? "symbolon-office/v1" : "symbolon-signer/v1";
}

Bytes SignedPartOf(const OfficeRequest& request) {
  Writer out;
  out.Label(labels::kOfficeRequest).U8(static_cast<uint8_t>(request.kind)).Fixed(request.network);
  out.Vec32(request.agency).Vec32(request.name).Vec32(request.pem).Raw(View(request.batch_key));
  return out.Take();
}

template <size_t N>
bool ReadHexField(const Json& json, const char* field, std::array<uint8_t, N>& out) {
  const auto bytes = FromHex(TextField(json, field));
  if (!bytes.ok() || bytes->size() != N) return false;
  std::copy_n(Data(*bytes), N, out.begin());
  return true;
}

}  // namespace

absl::Status CheckOfficeName(const std::string& name) {
  if (!name.empty() && name.size() <= kMaxOfficeName && IsUtf8(name) &&
      std::ranges::none_of(name, absl::ascii_iscntrl) && name.front() != ' ' && name.back() != ' ') {
    return absl::OkStatus();
  }
  return absl::InvalidArgumentError(
      fmt::format("the name of an office has 1 to {} bytes of printable UTF-8, and no space at either end",
                  kMaxOfficeName));
}

std::string FingerprintOf(const PublicKey& batch_key) {
  return ToHex(View(batch_key)).substr(0, 16);
}

absl::Status SignOfficeRequest(const SigningKey& key, OfficeRequest& request) {
  request.batch_key = key.public_key();
  request.signature = key.Sign(SignedPartOf(request));
  return key.Failure();
}

absl::Status WriteOfficeRequest(const std::string& file, const OfficeRequest& request) {
  const Json json = {{"format", FormatOf(request.kind)},
                     {"network", ToHex(request.network)},
                     {"agency", request.agency},
                     {"name", request.name},
                     {"pem", request.pem},
                     {"batch_key", ToHex(View(request.batch_key))},
                     {"signature", ToHex(View(request.signature))}};
  return files::WriteFileAtomically(file, json.dump(1) + "\n");
}

absl::StatusOr<OfficeRequest> ReadOfficeRequest(const std::string& file, OfficeRequest::Kind kind,
                                                const Digest& network, const std::string& agency) {
  const auto wrong = [&](const std::string& why) {
    return absl::InvalidArgumentError(fmt::format("{}: {}", file, why));
  };
  const absl::StatusOr<Bytes> text = files::ReadWholeFile(file, kMaxOfficeRequest);
  if (!absl::IsResourceExhausted(text.status())) RETURN_IF_ERROR(text.status());
  const Json json = ParseJson(text.value_or(""));
  if (!json.is_object() || TextField(json, "format") != FormatOf(kind)) {
    return wrong(fmt::format("not a request of the format {}", FormatOf(kind)));
  }
  OfficeRequest request{.kind = kind,
                        .agency = TextField(json, "agency"),
                        .name = TextField(json, "name"),
                        .pem = TextField(json, "pem")};
  if (!ReadHexField(json, "network", request.network) ||
      !ReadHexField(json, "batch_key", request.batch_key) ||
      !ReadHexField(json, "signature", request.signature) || !IsRegistrable(request.batch_key) ||
      !VerifySignature(request.batch_key, SignedPartOf(request), request.signature)) {
    return wrong("the request was altered after it was signed: ask the office for it again");
  }
  if (request.network != network)
    return wrong("the request is for another network: the office has another genesis");
  if (request.agency != agency)
    return wrong(fmt::format("the request is for {}, not for {}", request.agency, agency));
  if (kind == OfficeRequest::Kind::kRegistration)
    RETURN_IF_ERROR(Annotate(CheckOfficeName(request.name), file));
  return request;
}

}  // namespace symbolon
