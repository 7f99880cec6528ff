#include "http/form.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "http/internal/libcurl.h"
#include "http/internal/url.h"

namespace symbolon::http {
namespace {

std::optional<std::string> PercentDecoded(std::string_view text) {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      out += text[i] == '+' ? ' ' : text[i];
      continue;
    }
    const std::string_view digits = text.substr(i + 1, 2);
    uint8_t byte = 0;
    if (digits.size() != 2 || std::from_chars(digits.begin(), digits.end(), byte, 16).ptr != digits.end())
      return std::nullopt;
    out += static_cast<char>(byte);
    i += digits.size();
  }
  return out;
}

}  // namespace

bool IsProtected(const std::string& url) {
  if (url.starts_with("https://")) return true;
  if (!internal::LoadLibcurl().ok()) return false;
  const absl::StatusOr<internal::Url> parsed = internal::ParseUrl(url);
  // Some browsers and versions of libcurl ask a name server for a name below localhost, or with a final dot.
  return parsed.ok() && parsed->loopback && !parsed->server.contains(".localhost") &&
         !parsed->server.contains(".:");
}

std::string PercentEncoded(std::string_view text, std::string_view plain) {
  std::string out;
  for (const char c : text) {
    const bool is_plain =
        absl::ascii_isalnum(c) || c == '-' || c == '.' || c == '_' || c == '~' || plain.contains(c);
    out += is_plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<uint8_t>(c));
  }
  return out;
}

std::string FormOf(std::initializer_list<std::pair<const char*, std::string_view>> fields,
                   std::string_view plain) {
  std::string form;
  for (const auto& [name, value] : fields)
    form += fmt::format("{}{}={}", form.empty() ? "" : "&", name, PercentEncoded(value, plain));
  return form;
}

std::optional<std::map<std::string, std::string>> ReadForm(std::string_view text) {
  std::map<std::string, std::string> fields;
  while (!text.empty()) {
    const std::string_view field = text.substr(0, text.find('&'));
    text.remove_prefix(std::min(field.size() + 1, text.size()));
    const size_t end = std::min(field.find('='), field.size());
    const auto name = PercentDecoded(field.substr(0, end)),
               value = PercentDecoded(field.substr(std::min(end + 1, field.size())));
    if (!name || !value || !fields.emplace(*name, *value).second) return std::nullopt;
  }
  return fields;
}

}  // namespace symbolon::http
