#include "client/trust/bundle_text.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/format0.h"
#include "base/json_reader.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/json.h"
#include "ledger/entries/entry_header.h"

namespace symbolon {
namespace {

constexpr std::string_view kBeforeHeader = "  \"", kAfterHeaders = "\n ]", kBeforeHead = ",\n \"head\": \"";
constexpr std::string_view kNeedsSegments = ",\n \"needs_segments\": true";

// Refuses an unknown field, and one that occurs twice: two programs would read two networks from one file.
absl::StatusOr<Json> ParseTrust(ByteView text) {
  std::expected<Json, JsonFault> json = ReadJsonWithin<Json>(text, {.values = kMaxJsonValues});
  if (!json && json.error().kind == JsonFault::kRepeatedName)
    return absl::InvalidArgumentError(json.error().text);
  if (!json || !json->is_object() || json->value("format", Json()) != "symbolon-trust/v1")
    return absl::InvalidArgumentError("not a trust bundle (format symbolon-trust/v1)");
  for (const auto& [name, value] : json->items()) {
    if (name != "format" && name != "genesis" && name != "membership" && name != "head" &&
        name != "needs_segments")
      return absl::InvalidArgumentError(fmt::format("field {:.64}: is not a field of a trust bundle", name));
  }
  return *std::move(json);
}

// The bytes of a JSON text in base64.
absl::StatusOr<Bytes> BytesIn(const Json& json, const char* field) {
  absl::StatusOr<Bytes> bytes = json.is_string() ? FromBase64(json.get_ref<const std::string&>())
                                                 : absl::InvalidArgumentError("is not base64");
  if (!bytes.ok()) return Annotate(bytes.status(), fmt::format("field {}", field));
  return bytes;
}

// Format 0 gave configurations the number that tags have now, and tags are in no bundle.
bool IsFormat0Configuration(const Bytes& header) {
  const auto entry = ledger::DecodeEntryHeader(header);
  return entry.ok() && entry->rules == 0 && entry->kind == ledger::Kind::kTags;
}

}  // namespace

absl::StatusOr<BundleFields> ParseBundle(ByteView text) {
  ASSIGN_OR_RETURN(Json json, ParseTrust(text));
  BundleFields fields;
  ASSIGN_OR_RETURN(fields.genesis, BytesIn(json["genesis"], "genesis"));
  if (json.contains("membership") && !json["membership"].is_array())
    return absl::InvalidArgumentError("field membership: is not a list");
  for (const Json& item : json["membership"]) {
    ASSIGN_OR_RETURN(fields.headers.emplace_back(), BytesIn(item, "membership"));
  }
  if (std::ranges::any_of(fields.headers, IsFormat0Configuration)) {
    return absl::InvalidArgumentError(
        Format0Message("a trust bundle", "get that of the new network (symbolon member trust)"));
  }
  if (json.contains("head")) {
    ASSIGN_OR_RETURN(fields.head, BytesIn(json["head"], "head"));
  }
  fields.needs_segments = json.contains("needs_segments");
  if (fields.needs_segments && json["needs_segments"] != true)
    return absl::InvalidArgumentError("field needs_segments: is not true");
  return fields;
}

Bytes MembersText(ByteView genesis, const std::vector<Bytes>& headers) {
  Bytes text = "{\n \"format\": \"symbolon-trust/v1\",\n \"genesis\": \"" + ToBase64(genesis) + '"';
  for (const Bytes& header : headers) {
    text += &header == headers.data() ? ",\n \"membership\": [\n" : ",\n";
    text.append(kBeforeHeader).append(ToBase64(header)) += '"';
  }
  return text;
}

std::vector<Bytes> HeadersInMembersText(ByteView text) {
  std::vector<Bytes> headers;
  for (const auto piece : absl::StrSplit(absl::string_view(text.data(), text.size()), '\n')) {
    std::string_view line(piece.data(), piece.size());
    if (!line.starts_with(kBeforeHeader)) continue;
    line.remove_prefix(kBeforeHeader.size());
    headers.push_back(FromBase64(line.substr(0, line.rfind('"'))).value_or(""));
  }
  return headers;
}

Bytes BundleEnding::Text() const {
  Bytes text(has_headers ? kAfterHeaders : "");
  if (head) text.append(kBeforeHead).append(ToBase64(*head)) += '"';
  if (needs_segments) text += kNeedsSegments;
  return text + "\n}\n";
}

std::optional<BundleEnding> FindBundleEnding(ByteView text) {
  text.remove_prefix(text.size() - std::min(text.size(), kMaxBundleEndingBytes));
  BundleEnding ending{.has_headers = text.find(kAfterHeaders) != ByteView::npos,
                      .head = {},
                      .needs_segments = text.find(kNeedsSegments) != ByteView::npos};
  if (const size_t at = text.rfind(kBeforeHead); at != ByteView::npos) {
    const ByteView rest = text.substr(at + kBeforeHead.size());
    ending.head = FromBase64(rest.substr(0, rest.find('"'))).value_or("");
  }
  return text.ends_with(ending.Text()) ? std::optional(ending) : std::nullopt;
}

}  // namespace symbolon
