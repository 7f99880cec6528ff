#pragma once
// Finds the files that contradict their named encoding, although it has a letter for each of their bytes. Such a file is
// refused, and never read in another encoding.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "tables/table/table_row.h"
#include "tables/text/text_decoder.h"

namespace symbolon::office {

// Watches the pieces of one file, to tell whether it is UTF-8 with letters beyond ASCII.
class Utf8Watch {
 public:
  // `last` says that the file ends with these bytes.
  void See(ByteView bytes, bool last);

  // Whether the whole file is valid, or has so many letters before its first bad byte that chance cannot explain them.
  bool is_utf8() const;
  // Whether further bytes cannot change that.
  bool is_settled() const { return has_bad_byte_ || has_ended_ || is_utf8(); }

 private:
  TextDecoder decoder_ = *TextDecoder::Create("utf-8");
  size_t letters_ = 0;
  bool has_bad_byte_ = false;
  bool has_ended_ = false;
};

// The same for a file that is in memory.
bool IsUtf8BeyondAscii(ByteView file);

// Whether the file begins with as many zero bytes as UTF-16 has. A stray one is only a fault of its row.
bool HasManyZeroBytes(ByteView start);

// Returns what the start of a file proves against the encoding. `is_whole` says that the file ends there.
std::optional<EncodingFault> FindContradiction(ByteView start, bool is_whole, const std::string& encoding);

// Returns the cause and the way out, as sentences. `setting` is the place that names the encoding, such as "the answer".
std::string ExplainEncodingFault(EncodingFault fault, const std::string& encoding, std::string_view setting);

}  // namespace symbolon::office
