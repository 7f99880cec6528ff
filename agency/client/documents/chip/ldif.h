#pragma once
// Parses LDIF (RFC 2849), the format of the downloads from the ICAO Public Key Directory.

#include <absl/status/status.h>

#include <functional>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::documents {

// Recognises LDIF by the first lines of the text.
bool IsLdif(ByteView text);

// Calls `take` for each base64-encoded value. The attribute name is in lower case and without options, such as
// "usercertificate". Fails with InvalidArgument if the text ends in the middle of a line, or has invalid base64.
absl::Status ReadLdif(ByteView text,
                      const std::function<absl::Status(std::string_view attribute, Bytes value)>& take);

}  // namespace symbolon::documents
