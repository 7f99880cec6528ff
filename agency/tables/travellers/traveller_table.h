#pragma once
// Reads the travellers in the tables of a passenger or crew list, such as IMO FAL forms 5 and 6. It needs no mapping file.

#include <absl/status/status.h>

#include <vector>

#include "tables/travellers/list_tables.h"

namespace symbolon::office {

// Adds the travellers of all tables, the columns that were read, and the questions about them. States stay as they are
// written. Refuses with the reasons of traveller.h.
absl::Status ReadTravellerTables(const std::vector<ListTable>& tables, const ListOptions& options,
                                 TravellerList& list);

}  // namespace symbolon::office
