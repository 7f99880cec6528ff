#pragma once
// The address of a public check page, which a certificate may show as a second QR code.

#include <absl/status/status.h>

#include <string>
#include <string_view>

namespace symbolon {

// Fails with InvalidArgument unless this is an http or https address that a certificate can print, with `as_code` also as a
// QR code. The message is worded to follow the setting's name.
absl::Status ValidateCheckAddress(std::string_view address, bool as_code);

// Whether a scanned line is a web address. No paper is one.
bool IsWebAddress(std::string_view line);

// Removes the lines that are web addresses from the scan of one sheet, unless it has no other lines.
std::string WithoutWebAddresses(std::string_view scanned);

// Returns the error for a scan that holds only a web address.
absl::Status WebAddressIsNoPaper();

}  // namespace symbolon
