#pragma once
// Certificates on paper, from the vault of an office.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "cli/office.h"

namespace symbolon::cli {

struct PrintOptions {
  std::string out;  // .pdf, or .png for a single one
  std::string language = "en";
  std::string templates = {};  // folder with those that the office has changed
  std::string check_at =
      {};  // an address to be printed, where anybody can check the code; empty: the profile's
};

// Prints these versions of records, in this order. True when the voters have signed their status, so that the codes can be
// checked without a network. Otherwise a note says why not.
absl::StatusOr<bool> PrintCertificates(const Console& console, const Office& office,
                                       const std::vector<uint64_t>& ids, const PrintOptions& options);

}  // namespace symbolon::cli
