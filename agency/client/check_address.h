#pragma once
// The address of a public check page, which a certificate may show as a second QR code.

#include <absl/status/status.h>

#include <string>
#include <string_view>

namespace symbolon {

// InvalidArgument, with words that may follow the setting's name, unless it is an http or https address that a certificate can
// print: also `as_code`, if that is asked for.
absl::Status ValidateCheckAddress(std::string_view address, bool as_code);

// Whether a scanned line is a web address. No paper is one.
bool IsWebAddress(std::string_view line);

// What a reader has found on one sheet, without the lines that are web addresses. Unchanged if nothing else is there.
std::string WithoutWebAddresses(std::string_view scanned);

// Why a web address alone gets no verdict.
absl::Status WebAddressIsNoPaper();

}  // namespace symbolon
