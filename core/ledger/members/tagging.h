#pragma once
// Every look-up request states a purpose. Offices state this purpose when they ask their agency's node to compute
// look-up tags, the keyed pseudonyms by which their records are found.

namespace symbolon::ledger {

inline constexpr char kTaggingPurpose[] = "tagging";

}  // namespace symbolon::ledger
