#pragma once
// Exports the layout and the translations of printed certificates for the static check page, which has no backend.
// desk/web/src/site/wording.ts reads them.

#include <string>

#include "client/json.h"

namespace symbolon::desk {

// Returns the certificate rows of each record type, and the translations of labels, enumerated values and places.
// `language` must be a language in which certificates can be printed.
Json CertificateWords(const std::string& language);

}  // namespace symbolon::desk
