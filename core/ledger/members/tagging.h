#pragma once
// The purpose under which an agency's offices ask its own node for the look-up tags of their records.

namespace symbolon::ledger {

inline constexpr char kTaggingPurpose[] = "tagging";

}  // namespace symbolon::ledger
