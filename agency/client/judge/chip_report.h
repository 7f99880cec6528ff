#pragma once
// `verify` with the files of a passport's chip, and saying what was compared and what was not.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "client/json.h"
#include "client/judge/check_options.h"
#include "client/verdict/join.h"

namespace symbolon {

struct ChipEvidence;

struct ChipReport {
  Json json;                       // docs/specification/verdicts.md
  std::vector<std::string> lines;  // the same for a person
  bool accepted = false;           // The files are sound, whatever became of a challenge.
};

// Compares the chip with a genuine record (documents::CheckChip), and adds its part to `parts`. Fails if a file is
// something else, or if nothing can be compared.
absl::StatusOr<ChipReport> CompareChip(const ChipFiles& files, const ChipEvidence& chip, uint64_t now_ms,
                                       VerdictParts& parts);

// The check of a passport's chip by itself (documents::AuthenticateChip), before its zone is looked up.
struct PassportChip {
  std::string zone;  // the one that was given, or else that of data group 1
  PaperReason verdict = PaperReason::kChipNotChecked;
  std::string part;  // what the verdict is about
  ChipReport report;

  // Adds this to the ledger's answer about the zone. The worse one counts, and of two equally bad ones the ledger's.
  ChipReport AddTo(VerdictParts& parts) const;
};

// `zone` is what a reader has seen on the paper, with U+000A between the lines. An error: a file is something else, or nothing
// says whose chip it is.
absl::StatusOr<PassportChip> CheckPassportChip(const ChipFiles& files, const ChipEvidence& chip,
                                               const std::optional<std::string>& zone, uint64_t now_ms);

}  // namespace symbolon
