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

// Makes `text` valid UTF-8. Protocol Buffers reject other strings, and a published record may contain any bytes.
std::string AsUtf8(std::string text);

// Tells whether a request must have this field, which is so for all that are marked `optional` but a record's revision.
bool IsRequired(const google::protobuf::FieldDescriptor& field);
// Returns a request's fields as JSON, under the names that the application's operations use. Fails with
// InvalidArgument if a field marked `optional` in the .proto file is missing. Such fields are required: the keyword
// only serves to tell 0 from unset.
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
