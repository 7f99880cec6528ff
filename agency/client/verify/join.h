#pragma once
// Joins the parts of one verdict, such as a visa and its passport, or a record and its chip.

#include <cstdint>
#include <string>

#include "identity/verify_presentation.h"

namespace symbolon {

struct VerdictPart {
  // Says which reason is named if the part and the verdict are both amber.
  enum Kind : uint8_t {
    kLeading,    // The worse one is named, and this part's if they are equally bad.
    kFollowing,  // The worse one is named, and the verdict's if they are equally bad.
    kMissing,    // The check was asked for, but not answered. Any finding says more.
  };

  ledger::Verdict reason = ledger::Verdict::kAccepted;
  std::string detail{};
  Kind kind = kLeading;
};

// Makes `verdict` as bad as `part`: it is green only if both are, and red if either is. A missing part is always
// amber. The first red reason stays, and so do the facts. Returns whether the verdict now names the part's reason.
bool JoinPart(identity::PresentationResult& verdict, VerdictPart part);

}  // namespace symbolon
