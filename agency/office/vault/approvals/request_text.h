#pragma once
// Decodes and compares the texts of stored requests for approval.

#include <absl/status/statusor.h>

#include <string_view>
#include <vector>

#include "office/model/approval.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

bool HasLine(const Intent& intent, std::string_view prefix);

// Returns what an approval binds: the intent without the lines that merely describe records, and without those that
// begin with one of `ignored`. Waiting requests contain the other lines, so their wording must never change.
Intent BindingOf(const Intent& intent, const std::vector<std::string_view>& ignored = {});

// Returns the clerk's file reference of a suspension or a reinstatement.
std::string ReferenceOf(const Intent& intent);

// RequestFacts::lines lack the grounds that the actor may not read.
absl::StatusOr<RequestFacts> DecodeFacts(VaultWithRecords& vault, const Intent& intent);

}  // namespace symbolon::office
