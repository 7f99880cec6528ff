#pragma once
// Builds the metadata that an agency's wallet server publishes (OpenID4VCI 1.0, section 12; RFC 8414). It does no I/O.

#include <string>

#include "client/documents/json.h"
#include "front/front.h"

namespace symbolon::front {

// Every record type is a credential configuration of the same name. Labels are those of printed certificates.
documents::Json IssuerMetadata(const FrontOptions& options, const std::string& url);
documents::Json AuthorizationServerMetadata(const std::string& url);

}  // namespace symbolon::front
