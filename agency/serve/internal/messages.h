#pragma once
// Converts between the library's types and the service's protobuf messages.

#include <absl/status/status.h>
#include <google/protobuf/message.h>

#include <cstdint>
#include <string>

#include "client/json.h"
#include "client/verify/paper_checker.h"
#include "proto/service/service.pb.h"

namespace symbolon::serve::internal {

namespace pb = service::v1;

// Protocol Buffers refuse a string that is no UTF-8, and an issuer may have committed to any bytes.
std::string AsUtf8(std::string text);

// Returns the fields of a request by the names that operations have for them. Fails with InvalidArgument if one is missing
// that the .proto file calls `optional`: it has that word so that 0 can be told from nothing.
absl::StatusOr<Json> FieldsOf(const google::protobuf::Message& request);
// Copies those fields of `json` that the message has.
absl::Status FillFromJson(const Json& json, google::protobuf::Message& message);

void Fill(uint64_t time_ms, google::protobuf::Timestamp& out);
void Fill(const wallet::Invitation& invitation, pb::WalletInvitation& out);
void Fill(const absl::Status& error, pb::Error& out);
pb::Status StatusFor(ledger::Status status);
absl::Status Fill(const CheckedPaper& paper, pb::Verdict& out);

// Fails with InvalidArgument if a request has more than `most` of `what`.
absl::Status CheckCount(size_t count, int most, const char* what);

}  // namespace symbolon::serve::internal
