#pragma once
// The tables of printed certificates, for a page that has no program to ask. desk/web/src/site/wording.ts reads them.

#include <string>

#include "client/json.h"

namespace symbolon::desk {

// Returns the rows of each record type, and the words for labels, tokens and places. `language` is one that certificates
// have.
Json CertificateWords(const std::string& language);

}  // namespace symbolon::desk
