#pragma once
// Converts text from a named encoding to UTF-8 with ICU, piece by piece. Nothing is guessed or tried again.

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <string>

#include "base/bytes.h"

namespace symbolon::office {

inline constexpr std::string_view kReplacementCharacter = "\uFFFD";

// Whether the file begins with the mark of UTF-8, UTF-16 or UTF-32.
bool HasByteOrderMark(ByteView start);
// Whether the name is that of a known encoding that is no form of Unicode.
bool IsCodePage(const std::string& encoding);
// Whether the name is that of UTF-16 or UTF-32.
bool IsWideEncoding(const std::string& encoding);
// Returns the bytes of UTF-8 text in another encoding, with a substitute for each letter that it lacks.
std::string BytesInEncoding(const std::string& text, const std::string& encoding);

// Decodes one text. If it begins with a byte order mark, it has the encoding of the mark, whatever is named: somebody has
// saved the file again. Move-only, not thread-safe.
class TextDecoder {
 public:
  // What a byte does that is not valid in the encoding: it ends the text, or becomes kReplacementCharacter.
  enum class BadByte : uint8_t { kStops, kIsReplaced };

  // Whether a file may declare `encoding`: "utf-8", "utf-8-sig", or an IANA or platform name that ICU knows.
  // Encodings with escape sequences are not allowed.
  static bool Knows(const std::string& encoding);

  // Returns InvalidArgument for an encoding that is not known.
  static absl::StatusOr<TextDecoder> Create(const std::string& encoding, BadByte bad_byte = BadByte::kStops);

  TextDecoder(TextDecoder&&) noexcept;
  TextDecoder& operator=(TextDecoder&&) noexcept;
  ~TextDecoder();

  // Appends the UTF-8 of `bytes` to `out`. An incomplete character at the end waits for the next call, but is a bad byte
  // if `last` is set. Returns false if there was a bad byte. With kStops, `out` then has all text before that byte, and
  // the decoder must not be used again.
  bool Decode(ByteView bytes, bool last, std::string& out);

  // Whether the text is read in a code page. A byte order mark ends that, once it is decoded.
  bool reads_code_page() const;
  // Whether the decoded text began with a byte order mark.
  bool has_mark() const;

 private:
  class Impl;
  explicit TextDecoder(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace symbolon::office
