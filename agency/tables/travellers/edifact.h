#pragma once
// Parses the syntax of UN/EDIFACT (ISO 9735): segments, elements, components, the service string advice UNA and the
// release (escape) character. Line breaks are ignored, because messages get wrapped in transit. Text around an
// interchange, such as the address lines of a teletype message, is skipped.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace symbolon::office {

inline constexpr size_t kMaxSegmentBytes = 4096;

struct Segment {
  uint64_t line = 0;  // the line on which the segment begins, counted from 1
  std::string tag;
  std::vector<std::vector<std::string>> elements;  // after the tag

  // Returns the trimmed value, or an empty string if there is none. Both indexes count from 0.
  std::string_view Value(size_t element, size_t component = 0) const;
};

// Whether an interchange, or a message without an envelope, begins in the first kilobytes.
bool IsEdifact(std::string_view text);

struct EncodedPart {
  std::string_view bytes;
  std::string encoding;
};

// Divides a file wherever the syntax identifier in UNB names another encoding, such as ISO 8859-1 for UNOC. It is UTF-8
// for the levels that have only ASCII, and without an identifier.
std::vector<EncodedPart> SplitByEncoding(std::string_view bytes);

// Reads one text, which may have several interchanges. The text must outlive the reader.
class EdifactReader {
 public:
  explicit EdifactReader(std::string_view text) : text_(text) {}

  // Reads the next segment, or returns false at the end. UNA is not returned as a segment. Errors have the reason
  // kListCutOff or kListDamaged (traveller.h).
  absl::StatusOr<bool> Next(Segment& segment);

 private:
  struct Separators {
    char component = ':', element = '+', release = '?', terminator = '\'';
  };

  absl::Status BeginInterchange();
  absl::Status ReadSegment(Segment& segment);
  void SkipTo(size_t position);

  std::string_view text_;
  size_t at_ = 0;
  uint64_t line_ = 1;
  Separators separators_;
  std::string last_tag_;  // the tag that ends the current interchange; empty between interchanges
};

}  // namespace symbolon::office
