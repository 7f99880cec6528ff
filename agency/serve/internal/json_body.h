#pragma once
// Reads the body of an HTTP request into a message.

#include <absl/status/status.h>
#include <google/protobuf/message.h>

#include <string_view>

namespace symbolon::serve::internal {

// Takes the JSON mapping of Protocol Buffers, in which base64 may also have line breaks. Fails with InvalidArgument,
// whose message says what was sent instead. `content_encoding` is that header's value, and only explains a failure.
absl::Status ReadJsonBody(std::string_view body, std::string_view content_encoding,
                          google::protobuf::Message& request);

}  // namespace symbolon::serve::internal
