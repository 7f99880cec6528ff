#pragma once
// LDIF (RFC 2849), in which the ICAO Public Key Directory offers its downloads.

#include <absl/status/status.h>

#include <functional>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::documents {

// Recognises LDIF by the first lines of the text.
bool IsLdif(ByteView text);

// Calls `take` for each value that is written in base64, with its attribute in lower case and without options:
// "usercertificate". Fails with InvalidArgument if the text is cut off in a line, or such a value is no base64.
absl::Status ReadLdif(ByteView text,
                      const std::function<absl::Status(std::string_view attribute, Bytes value)>& take);

}  // namespace symbolon::documents
