#pragma once
// What a passport's record says of its chip.

#include <optional>

#include "identity/canonical/reject.h"
#include "identity/record.h"

namespace symbolon::documents {

// Sets hash_algorithm, the hashes and dsc_fingerprint of a travel document from EF.SOD. Refuses a chip whose machine-readable zone
// is not the record's `mrz`. Of faces, fingers and irises the record gets at most the hash of data group 2. An object
// without its signer's certificate gives no dsc_fingerprint.
std::optional<identity::RejectCode> SetChipSlots(ByteView ef_sod, identity::Record& record);

}  // namespace symbolon::documents
