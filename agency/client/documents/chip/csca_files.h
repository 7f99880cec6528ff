#pragma once
// Reads the states' certificates and revocation lists from files and folders.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/documents/chip/csca_store.h"

namespace symbolon::documents {

inline constexpr size_t kMaxCscaFileBytes = 4 << 20;  // a master list of all states has about 1 MiB
inline constexpr size_t kMaxCscaBytes = 32 << 20;     // the limit for all files together
inline constexpr size_t kMaxLdifBytes = 256 << 20;    // for all *.ldif files; ICAO's largest has 74 MiB
inline constexpr size_t kMaxCscaFiles = 10'000;

// Each path is a file in a format that CscaStore::Add accepts, or a folder of such files. Only revocation lists are
// loaded from the `crl` paths. If a limit above is exceeded, fails with ResourceExhausted before parsing anything.
absl::StatusOr<CscaStore> ReadCscaStore(const std::vector<std::string>& csca,
                                        const std::vector<std::string>& crl);

}  // namespace symbolon::documents
