#pragma once
// The ASN.1 type LDSSecurityObject of ICAO Doc 9303-10, versions 0 and 1, for OpenSSL.

#include <openssl/asn1t.h>
#include <openssl/x509.h>

namespace symbolon::documents {

struct DataGroupHash {
  ASN1_INTEGER* number;
  ASN1_OCTET_STRING* hash;
};
DEFINE_STACK_OF(DataGroupHash)

struct LdsSecurityObject {
  ASN1_INTEGER* version;
  X509_ALGOR* hash_algorithm;
  STACK_OF(DataGroupHash) * hashes;
  ASN1_TYPE* version_info;  // optional
};

DECLARE_ASN1_FUNCTIONS(LdsSecurityObject)

}  // namespace symbolon::documents
