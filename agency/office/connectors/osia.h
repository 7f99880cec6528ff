#pragma once
// The export of a population registry in the form of OSIA: persons, each with identities. A mapping file says how the fields
// become attributes, as it does for the columns of a CSV file.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/documents/json.h"
#include "office/registering/json_records.h"

namespace symbolon::office {

// What the registry says of an identity. One that was only claimed is not published.
enum class OsiaStatus : uint8_t { kClaimed, kValid, kInvalid, kRevoked };

struct OsiaIdentity {
  size_t person = 0;  // its position in the file, from 1
  OsiaStatus status = OsiaStatus::kClaimed;
  ImportedRow row;  // unless kClaimed
};

struct OsiaImport {
  std::vector<OsiaIdentity> identities;
  uint64_t biometric_skipped = 0;  // pieces of biometric data, of which nothing was read
};

// The identities of this type, such as "BIRTH" or "NATIONAL_ID". The mapping's columns are the names of biographic and
// contextual data. InvalidArgument when the file is no list of persons.
absl::StatusOr<OsiaImport> ReadOsiaPersons(const documents::Json& persons, std::string_view identity_type,
                                           const JsonRecords& records);

}  // namespace symbolon::office
