#pragma once
// Reads the input of a scanner that emulates a keyboard (docs/specification/formats.md section 10.4). Pure.

#include <string>
#include <string_view>

namespace symbolon {

// Returns the text as it stands on the paper: each line without framing, suffix and AIM prefix (ISO/IEC 15424), and with
// Caps Lock undone. No character is guessed. A second call changes nothing, and only an empty text gives an empty one.
// A binary seal has no text, and becomes hexadecimal.
std::string ReadScan(std::string_view typed);

// Whether an unreadable text has the shape of a code or a zone that went through another keyboard layout.
bool IsInOtherLayout(std::string_view text);

// The cause and the remedy. The pages know this text from verifier/src/scan.ts.
inline constexpr std::string_view kOtherLayout =
    "the scanner and this computer seem to differ in their keyboard layout: set both to English (US), and "
    "scan again";

inline constexpr char kStartOfScan = 2, kEndOfScan = 3;  // STX and ETX

inline bool IsScanControl(char c) {
  return static_cast<unsigned char>(c) < ' ';
}

// Whether `next` ends this line in a stream of scans: CR, LF, ETX, or a tab behind a scan.
bool EndsScan(std::string_view line, char next);

// Tells whether the bytes begin as ICAO's binary seal does. No text in UTF-8 begins so.
inline bool HasStartOfBinarySeal(std::string_view bytes) {
  return bytes.starts_with("\xDC\x02") || bytes.starts_with("\xDC\x03");
}

}  // namespace symbolon
