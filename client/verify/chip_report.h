#pragma once
// `verify` with the files of a passport's chip, and saying what was compared and what was not.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "client/json.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// As a reader saves them; empty if not given.
struct ChipFiles {
  std::string dg1;                // data group 1, with the machine-readable zone
  std::string sod;                // the security object
  std::vector<std::string> csca;  // for `sod`: see documents::CscaStore::Read
  std::vector<std::string> crl;

  bool any() const { return !dg1.empty() || !sod.empty(); }
};

struct ChipReport {
  Json json;                       // docs/verdicts.md
  std::vector<std::string> lines;  // the same for a person
};

// If the chip is not accepted (documents::CheckChip), its verdict becomes the reason of `result`. Nothing is reported, and `result`
// stays, without files or if the record is refused already. An error: a file is something else, or nothing can be compared.
absl::StatusOr<std::optional<ChipReport>> CompareChip(const ChipFiles& files, uint64_t now_ms,
                                                      identity::PresentationResult& result);

}  // namespace symbolon
