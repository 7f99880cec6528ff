#include "client/documents/chip/lds_security_object.h"

namespace symbolon::documents {

ASN1_SEQUENCE(DataGroupHash) =
    {
        ASN1_SIMPLE(DataGroupHash, number, ASN1_INTEGER),
        ASN1_SIMPLE(DataGroupHash, hash, ASN1_OCTET_STRING),
} static_ASN1_SEQUENCE_END(DataGroupHash)

        ASN1_SEQUENCE(LdsSecurityObject) =
            {
                ASN1_SIMPLE(LdsSecurityObject, version, ASN1_INTEGER),
                ASN1_SIMPLE(LdsSecurityObject, hash_algorithm, X509_ALGOR),
                ASN1_SEQUENCE_OF(LdsSecurityObject, hashes, DataGroupHash),
                ASN1_OPT(LdsSecurityObject, version_info, ASN1_ANY),
} ASN1_SEQUENCE_END(LdsSecurityObject)

                IMPLEMENT_ASN1_FUNCTIONS(LdsSecurityObject)

}  // namespace symbolon::documents
