#pragma once
// Reads the travellers in the tables of a passenger or crew list, such as IMO FAL forms 5 and 6. It needs no mapping
// file.

#include <absl/status/status.h>

#include <vector>

#include "tables/travellers/list_tables.h"

namespace symbolon::office {

// Adds to `list` the travellers of all tables, the columns that were read, and any questions about these columns.
// Issuing states are stored as written. Errors have one of the reasons in traveller.h, such as kListTooLarge.
absl::Status ReadTravellerTables(const std::vector<ListTable>& tables, const ListOptions& options,
                                 TravellerList& list);

}  // namespace symbolon::office
