#include "serve/internal/json_body.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <fmt/format.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>

#include "base/error_reason.h"
#include "base/json_reader.h"
#include "base/status_macros.h"
#include "client/scans/zone.h"
#include "office/pictures/picture_header.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

constexpr size_t kLongestQuote = 200;

bool IsCompressed(std::string_view body, std::string_view content_encoding) {
  constexpr std::string_view kGzip = "\x1f\x8b", kZstandard = "\x28\xb5\x2f\xfd";
  constexpr std::string_view kEncodings[] = {"gzip", "x-gzip", "deflate", "br", "zstd", "compress"};
  const std::string encoding = absl::AsciiStrToLower(std::string(content_encoding));
  return body.starts_with(kGzip) || body.starts_with(kZstandard) ||
         std::ranges::count(kEncodings, std::string_view(encoding)) > 0;
}

std::string WhyNoJson(std::string_view body, std::string_view content_encoding) {
  constexpr char kHowToSendFiles[] = R"(send JSON with the file in base64, such as {"file": "JVBERi0..."})";
  if (IsCompressed(body, content_encoding)) return "the body is compressed: send JSON without compression";
  if (body.starts_with("--")) return fmt::format("the body is a multipart form: {}", kHowToSendFiles);
  if (const std::string_view format = office::PictureFormatOf(body); !format.empty())
    return fmt::format("the body is a raw {} file: {}", format, kHowToSendFiles);
  const size_t start = body.find_first_not_of(" \t\r\n");
  if (start == std::string_view::npos) return "the body is empty: send a JSON object";
  if (body[start] != '{')
    return "the body is no JSON in UTF-8: send an object that begins with {, with any file in it in base64";
  return "the body is no JSON in UTF-8: is it cut off, or a line end not written as \\n?";
}

absl::Status RefusalOfBody(const JsonFault& fault, std::string_view body, std::string_view content_encoding) {
  if (fault.kind == JsonFault::kMalformed)
    return absl::InvalidArgumentError(WhyNoJson(body, content_encoding));
  const absl::Status refusal = absl::InvalidArgumentError("the body: " + fault.text);
  return fault.kind == JsonFault::kTooManyValues ? WithReason(refusal, "too_many") : refusal;
}

absl::Status ParseMessage(std::string_view json, google::protobuf::Message& request) {
  request.Clear();
  const auto read = google::protobuf::util::JsonStringToMessage({json.data(), json.size()}, &request);
  if (read.ok()) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format("the body is no {}: {}", request.GetDescriptor()->name(),
                                                std::string(read.message()).substr(0, kLongestQuote)));
}

const FieldDescriptor* FieldNamed(const Descriptor& type, const std::string& name) {
  const FieldDescriptor* const field = type.FindFieldByCamelcaseName(name);
  return field != nullptr ? field : type.FindFieldByName(name);
}

bool IsMisplacedZone(const Descriptor& type, const FieldDescriptor* field, const nlohmann::json& value) {
  if (type.name() != "VerifyRequest" || !value.is_string()) return false;
  if (field != nullptr && field->type() == FieldDescriptor::TYPE_STRING) return false;
  const auto& text = value.get_ref<const std::string&>();
  return absl::StrContains(text, '<') && passports::LooksLikeZone(text);
}

// Both alphabets of RFC 4648 count.
bool IsOfBase64(char c) {
  return absl::ascii_isalnum(static_cast<unsigned char>(c)) || absl::StrContains("+/-_=", c);
}

// Spaces are not removed, because they may be plus signs that were decoded as a form's.
absl::Status UnwrapBase64(const std::string& name, std::string& text, bool& has_changed) {
  if (absl::StartsWithIgnoreCase(text, "data:"))
    return absl::InvalidArgumentError(name + " begins with \"data:\": give only the base64 after the comma");
  if (std::erase_if(text, [](char c) { return c == '\r' || c == '\n'; }) > 0) has_changed = true;
  if (std::ranges::all_of(text, IsOfBase64)) return absl::OkStatus();
  return absl::InvalidArgumentError(name + " is no base64: give the contents in base64, without spaces");
}

// Removes the line breaks from all fields of bytes. Fails on the mistakes that the parser's own error would not explain.
absl::Status MendFields(const Descriptor& type, nlohmann::json& json, bool& has_changed) {
  if (json.is_array()) {
    for (nlohmann::json& item : json) RETURN_IF_ERROR(MendFields(type, item, has_changed));
  }
  if (!json.is_object()) return absl::OkStatus();
  for (auto& [name, value] : json.get_ref<nlohmann::json::object_t&>()) {
    const FieldDescriptor* const field = FieldNamed(type, name);
    if (IsMisplacedZone(type, field, value))
      return absl::InvalidArgumentError("give a passport's zone in code, not in " +
                                        name.substr(0, kLongestQuote));
    if (field == nullptr || field->is_map()) continue;
    if (field->type() == FieldDescriptor::TYPE_MESSAGE)
      RETURN_IF_ERROR(MendFields(*field->message_type(), value, has_changed));
    if (field->type() == FieldDescriptor::TYPE_BYTES && value.is_string())
      RETURN_IF_ERROR(UnwrapBase64(name, value.get_ref<std::string&>(), has_changed));
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status ReadJsonBody(std::string_view body, std::string_view content_encoding,
                          google::protobuf::Message& request) {
  if (constexpr std::string_view kMark = "\xef\xbb\xbf"; body.starts_with(kMark))
    body.remove_prefix(kMark.size());
  // The parser of Protocol Buffers takes some texts that are no JSON, and has no limits.
  auto json = ReadJsonWithin<nlohmann::json>(body, {.depth = kMaxJsonDepth, .values = kMaxValuesOfRequest});
  if (!json) return RefusalOfBody(json.error(), body, content_encoding);
  absl::Status read = ParseMessage(body, request);
  if (read.ok()) return read;
  bool has_changed = false;
  RETURN_IF_ERROR(MendFields(*request.GetDescriptor(), *json, has_changed));
  if (!has_changed) return read;
  return ParseMessage(json->dump(), request);
}

}  // namespace symbolon::serve::internal
