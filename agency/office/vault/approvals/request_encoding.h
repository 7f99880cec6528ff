#pragma once
// The stored form of requests for approval, and of the counts in requests and rules.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <vector>

#include "base/encoding.h"
#include "office/model/approval.h"
#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

void WriteCounts(Writer& out, const std::map<Act, uint64_t>& counts);
std::map<Act, uint64_t> ReadCounts(Reader& in);

// Encodes the part of a request that an approval binds. In a stored request it follows the time and the approver.
Bytes EncodeAsked(const Actor& asker, const Why& why, const Intent& intent);
absl::StatusOr<ApprovalRequest> DecodeRequest(uint64_t number, ByteView bytes);

// Returns the requests of all offices as they are stored, the oldest first, without those that are damaged or too old.
absl::StatusOr<std::vector<ApprovalRequest>> StoredRequests(VaultWithLog& vault);
// Returns the numbers of all stored requests in ascending order.
absl::StatusOr<std::vector<uint64_t>> StoredRequestNumbers(VaultWithLog& vault);

}  // namespace symbolon::office
