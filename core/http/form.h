#pragma once
// Encodes and parses queries and forms (application/x-www-form-urlencoded), and checks whether a URL is safe for
// secrets.

#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace symbolon::http {

// Whether the URL uses https, or points to this machine.
bool IsProtected(const std::string& url);

// Encodes every byte as %XX, except letters, digits, "-._~" and the characters in `plain`.
std::string PercentEncoded(std::string_view text, std::string_view plain = "");
std::string FormOf(std::initializer_list<std::pair<const char*, std::string_view>> fields,
                   std::string_view plain = "");

// Parses a form. Returns nullopt if an escape is malformed, or a name occurs twice.
std::optional<std::map<std::string, std::string>> ReadForm(std::string_view text);

}  // namespace symbolon::http
