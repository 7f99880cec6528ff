#pragma once
// Manages saved mappings (rules that turn table columns into record attributes) that belong to no office. An upgrade, a
// transfer of records or a merge of vaults can leave a mapping unassigned.

#include <string>
#include <vector>

#include "app/core/operation.h"

namespace symbolon::app {

// Assigns or discards unassigned mappings, and lists the remainder. The caller must have authority over all offices.
struct AssignMappings {
  static constexpr Policy kPolicy{"records mappings", Right::kAdminister, Audit::kChange};
  std::string assign{};                // the id of a mapping
  std::vector<std::string> to{};       // codes of offices, or * for the agency
  std::vector<std::string> discard{};  // the ids of the mappings to discard
  struct Unassigned {
    // `why` says why the mapping belongs to no office, and `mapping` is the mapping's text.
    std::string id, why, mapping;
    SYMBOLON_FIELDS(id, why, mapping);
  };
  struct Reply {
    std::vector<Unassigned> unassigned;
    SYMBOLON_FIELDS(unassigned);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
