#pragma once
// X.509 certificates and names, read as ICAO Doc 9303-12 and real passports write them.

#include <openssl/x509.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace symbolon::documents::pki {

using Certificate = std::shared_ptr<X509>;

// Returns a key that is equal for names that differ only in the order of their parts, string types, letter case or
// spaces.
std::string NameKey(const X509_NAME* name);
std::string NameText(const X509_NAME* name);   // RFC 4514
std::string CountryOf(const X509_NAME* name);  // "TH"; empty if the name has none

// Returns the common name in capitals, or an empty text.
std::string CommonNameOf(const X509_NAME* name);

// Returns milliseconds since 1970, or nullopt for nullptr or an invalid time.
std::optional<uint64_t> Milliseconds(const ASN1_TIME* time);

// Whether the certificate may sign other certificates. Some states' link certificates say so only in their key usage.
bool IsAuthority(X509* certificate);
// Whether the key of `authority` has signed `certificate`. Dates, purposes and curves are not looked at.
bool HasSigned(X509* authority, X509* certificate);
// Returns false if the certificate has an unreadable key, explicit curve parameters that match no named curve, or an
// unknown critical extension.
bool IsSupported(X509* certificate);
// Returns the object identifiers of the certificate's extended key usage, in dotted notation.
std::vector<std::string> Purposes(const X509* certificate);
// Returns the object identifier in dotted notation.
std::string Dotted(const ASN1_OBJECT* id);

}  // namespace symbolon::documents::pki
