#pragma once
// What canonical forms need from Unicode, without ICU in any header. Code points are char32_t, and strings of
// them are std::u32string. Pure and thread-safe.
//
// Version 1 of the canonical forms uses Unicode 15.0. A character that was assigned later counts as
// unassigned, whatever the library knows, so an upgrade of the library never changes which values are
// accepted. Unicode promises that normalisation and upper-casing of assigned characters stay the same.

#include <string>

#include "base/bytes.h"
#include "identity/canonical/reject.h"

namespace symbolon::identity {

// Refuses ill-formed UTF-8 with kBadEncoding: overlong forms, surrogates, anything past U+10FFFF.
Canonical<std::u32string> DecodeUtf8(ByteView bytes);
Bytes EncodeUtf8(const std::u32string& text);

// UAX #15, in linear time: more than 160 combining marks in a row are not sorted as a whole.
std::u32string Nfc(const std::u32string& text);
std::u32string Nfkc(const std::u32string& text);
std::u32string Nfd(const std::u32string& text);

// Full upper-case mapping (SpecialCasing), without the rules of any language.
std::u32string ToUpper(const std::u32string& text);

// General categories.
bool IsForbidden(char32_t c);            // Cc, Cs, Co, Cn
bool IsLetter(char32_t c);               // L*
bool IsMark(char32_t c);                 // M*
bool IsNonspacingMark(char32_t c);       // Mn, Me
bool IsNumber(char32_t c);               // Nd, Nl, No
bool IsPunctuationOrSymbol(char32_t c);  // P*, S*
bool IsSeparator(char32_t c);            // Z*

// False for a letter of another script than Latin. True for characters that belong to no script or
// to several.
bool IsLatinOrCommon(char32_t c);

// Replaces every decimal digit (Nd) by the ASCII digit of the same value.
std::u32string AsciiDigits(std::u32string text);

}  // namespace symbolon::identity
