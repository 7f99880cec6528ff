#pragma once
// Validates and recognizes the URL of the public verification page, which a certificate may show as a second QR code.

#include <absl/status/status.h>

#include <string>
#include <string_view>

namespace symbolon {

// Fails with InvalidArgument unless `address` is an http or https URL that can be printed on a certificate. With
// `as_code`, it must also be printable as a QR code. The caller should prefix the error message with the setting's
// name.
absl::Status ValidateCheckAddress(std::string_view address, bool as_code);

// Whether a scanned line is a URL. The code of a verifiable document is never a URL.
bool IsWebAddress(std::string_view line);

// Removes the lines that are web addresses from the scan of one sheet, unless it has no other lines.
std::string WithoutWebAddresses(std::string_view scanned);

// Returns the error for a scan that holds only a web address.
absl::Status OnlyWebAddressError();

}  // namespace symbolon
