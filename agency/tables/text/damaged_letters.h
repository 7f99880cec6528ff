#pragma once
// Recognises text whose letters were lost or misread on its way: "Nguy?n", "PeÃ±a", "Dvoøák". It goes by the shape of
// words, so it can only warn. Pure and thread-safe.

#include <cstddef>
#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::office {

// Returns the words of a UTF-8 text, in NFC: what is between white space and ASCII punctuation.
std::vector<std::u32string> WordsOf(ByteView text);

bool IsDamagedWord(const std::u32string& word);
size_t CountDamagedWords(ByteView text);

// Whether a cell's text has damaged letters. It also finds question marks and HTML entities in the place of letters.
bool HasDamagedLetters(ByteView text);

// Whether the language (ISO 639) has every letter of the word that is not ASCII, as far as CLDR knows.
bool FitsAlphabet(const std::u32string& word, const std::string& language);

}  // namespace symbolon::office
