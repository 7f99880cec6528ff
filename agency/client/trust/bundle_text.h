#pragma once
// The text of a trust bundle (docs/specification/formats.md section 12.3). Nothing here verifies what it says.
//
// All releases write the same layout. Its first part, the "members text", ends with the last member header, or with the genesis if
// there is none. A new head changes only the short ending after it, and a new decision only extends it.

#include <absl/status/statusor.h>

#include <optional>
#include <vector>

#include "base/bytes.h"

namespace symbolon {

struct BundleFields {
  Bytes genesis;
  std::vector<Bytes> headers;
  std::optional<Bytes> head;
  bool needs_segments = false;
};
// Reads any layout. InvalidArgument names the field.
absl::StatusOr<BundleFields> ParseBundle(ByteView text);

Bytes MembersText(ByteView genesis, const std::vector<Bytes>& headers);
// Returns the headers in a result of MembersText.
std::vector<Bytes> HeadersInMembersText(ByteView text);

struct BundleEnding {
  bool has_headers = false;
  std::optional<Bytes> head;
  bool needs_segments = false;

  Bytes Text() const;
};
// No ending is longer, even with the signatures of the most voters.
inline constexpr size_t kMaxBundleEndingBytes = 32 << 10;
// Returns the ending whose Text() stands at the end of `text`, or nothing if the layout is another.
std::optional<BundleEnding> FindBundleEnding(ByteView text);

}  // namespace symbolon
