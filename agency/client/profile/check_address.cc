#include "client/profile/check_address.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>

namespace symbolon {
namespace {

constexpr size_t kLongestPrintedAddress = 256;
// The small square of a certificate holds 106 bytes in modules that survive a copier.
constexpr size_t kLongestAddressInCode = 100;

// Empty if the text has neither scheme.
std::string_view AfterWebScheme(std::string_view text) {
  for (const std::string_view scheme : {"https://", "http://"}) {
    if (text.starts_with(scheme)) return text.substr(scheme.size());
  }
  return {};
}

bool IsVisibleAsciiText(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return absl::ascii_isgraph(static_cast<unsigned char>(c)); });
}

}  // namespace

absl::Status ValidateCheckAddress(std::string_view address, bool as_code) {
  const std::string_view rest = AfterWebScheme(address);
  const std::string_view server = rest.substr(0, rest.find_first_of("/?#"));
  if (server.empty() || server.starts_with(':'))
    return absl::InvalidArgumentError("must be a web address, such as https://check.example.org");
  if (!IsVisibleAsciiText(address)) {
    return absl::InvalidArgumentError(
        "may have only visible ASCII characters: write other host names as xn--..., and a space as %20");
  }
  if (server.contains('@'))
    return absl::InvalidArgumentError("must have no user name or password: it is printed for everybody");
  const size_t longest = as_code ? kLongestAddressInCode : kLongestPrintedAddress;
  if (address.size() <= longest) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format("has {} characters; at most {} fit {}", address.size(),
                                                longest,
                                                as_code ? "the small QR code (check_at_code)" : "the sheet"));
}

bool IsWebAddress(std::string_view line) {
  line = line.substr(0, line.find_last_not_of(" \t\r\n") + 1);
  return !AfterWebScheme(line).empty() && IsVisibleAsciiText(line);
}

std::string WithoutWebAddresses(std::string_view scanned) {
  std::string kept;
  for (std::string_view rest = scanned; !rest.empty();) {
    const std::string_view line = rest.substr(0, std::min(rest.find_first_of("\r\n"), rest.size() - 1) + 1);
    if (!IsWebAddress(line)) kept += line;
    rest.remove_prefix(line.size());
  }
  return kept.find_first_not_of(" \t\r\n") == std::string::npos ? std::string(scanned) : kept;
}

absl::Status OnlyWebAddressError() {
  return absl::InvalidArgumentError("this is only a web address: scan the large code of the certificate");
}

}  // namespace symbolon
