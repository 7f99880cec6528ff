#pragma once
// Lets a remembered mapping name the encoding of the next export of its table, as a mapping file would.

#include <absl/status/statusor.h>

#include <string>

#include "office/model/stored_mapping.h"
#include "tables/mapping.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/table_sample.h"
#include "tables/table/table_row.h"

namespace symbolon::office {

// Reads the sample once. A file that needs the answer "encoding" has the encoding of the mapping of `options.source`, or
// else of the mapping for its columns, if it has their names byte for byte. Otherwise this fails as EncodingNeeded does.
absl::StatusOr<TableSample> ReadSampleOfOffice(const TableFile& file, const ProposalOptions& options,
                                               const StoredMappings& remembered);

// Keeps the code page of `before` for a workbook, and for a file with a byte order mark or only ASCII.
void KeepCodePage(const Mapping& before, TableSample& table);

}  // namespace symbolon::office
