#pragma once
// Reads an office's files of format 0, the format of builds before 0.1.0: a credential file for each record, and the
// records' statuses on the old ledger (docs/upgrading.md#format-0). No file is changed.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "identity/credential.h"
#include "ledger/entries/status_change.h"

namespace symbolon::office {

struct Format0File {
  std::string path;
  const identity::RecordType* type = nullptr;
  Bytes number;              // the record's register number, in canonical form
  uint64_t attestation = 0;  // its attestation number on the old ledger
  ledger::Status status = ledger::Status::kValid;
};

absl::StatusOr<identity::Format0Credential> ReadFormat0File(const std::string& path);

// Checks every file, and returns one file per record. If a record was published again, its unrevoked file is chosen.
// `paths` are credential files and folders of them. `status_files` hold the output of the old build's `--json status
// get`.
//
// An error names the first file that is damaged, is of another agency or network, or has no status.
absl::StatusOr<std::vector<Format0File>> SurveyFormat0(const std::vector<std::string>& paths,
                                                       const std::vector<std::string>& status_files,
                                                       const std::string& agency);

}  // namespace symbolon::office
