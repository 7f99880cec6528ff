#pragma once
// Reads the input of a scanner that emulates a keyboard (docs/specification/formats.md section 10.4). The functions
// have no side effects.

#include <string>
#include <string_view>

namespace symbolon {

// Returns the text as it is encoded on the document. It strips the framing, suffix and AIM prefix (ISO/IEC 15424) from
// each line, and undoes Caps Lock, but never guesses a character. It is idempotent, and the result is empty only for
// empty input. An ICAO binary seal is returned in hexadecimal.
std::string ReadScan(std::string_view typed);

// Whether unreadable text looks like a QR code's content or a machine-readable zone typed with the wrong keyboard
// layout.
bool IsInOtherLayout(std::string_view text);

// The error message for a wrong keyboard layout. verifier/src/scan.ts has the same text for the web pages.
inline constexpr std::string_view kOtherLayout =
    "the scanner and this computer seem to differ in their keyboard layout: set both to English (US), and "
    "scan again";

inline constexpr char kStartOfScan = 2, kEndOfScan = 3;  // STX and ETX

inline bool IsScanControl(char c) {
  return static_cast<unsigned char>(c) < ' ';
}

// Whether `next` ends this line in a stream of scans. CR, LF and ETX do, and so does a tab that follows a scan.
bool EndsScan(std::string_view line, char next);

// Whether the bytes start with the magic number of ICAO's binary seal, also if a scanning app has saved them as UTF-8 text.
bool HasStartOfBinarySeal(std::string_view bytes);

}  // namespace symbolon
