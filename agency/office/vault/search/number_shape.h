#pragma once
// The shape of a number says where it has its separators. A vault finds numbers by keyed hashes, and keeps nothing else of
// an erased record. But a register uses few shapes, so every spelling that the vault may have can be tried.

#include <functional>
#include <vector>

#include "base/bytes.h"
#include "identity/record.h"

namespace symbolon::office {

// Returns, for each separator, how many letters and digits follow it, in ascending order.
Bytes ShapeOf(ByteView number);

// Returns the same letters and digits in each of these shapes, except the number's own.
std::vector<Bytes> OtherSpellings(ByteView number, const std::vector<Bytes>& shapes);

// ForEachSpelling passes `take` the number with separators in all possible places, the fewest first. It stops after
// kMostSpellings, which covers all spellings of 13 characters, and those with up to four separators of 19. If some are left,
// it tries as many more that keep the number's own separators.
inline constexpr size_t kMostSpellings = 4096;
void ForEachSpelling(ByteView number, const std::function<void(const Bytes&)>& take);
bool HasUntriedSpellings(ByteView number);

// Tells whether one number has all separators of the other. That is false for 1-23 and 12-3.
bool SeparatorsAgree(ByteView a, ByteView b);

// These extract the punctuation that `written` has in place of the number's hyphens, and put it back.
Bytes SeparatorsOf(ByteView number, ByteView written);
Bytes WithSeparators(ByteView number, ByteView separators);

// Returns what all spellings of a number have in common. Other numbers may give the same result.
Bytes WithoutSpelling(ByteView number);
// Tells whether one of `numbers` differs from `number` at most in separators and leading zeros.
bool HasSpellingOf(const std::vector<Bytes>& numbers, ByteView number);

// Returns what the record's number may have been before it lost the year of registration, in one of these shapes.
std::vector<Bytes> NumbersWithYear(const identity::Record& record, ByteView number,
                                   const std::vector<Bytes>& shapes);
// Returns what the record's number may have been before it got more parts, such as a year or a book, in one of these shapes.
std::vector<Bytes> ShorterNumbers(const identity::Record& record, ByteView number,
                                  const std::vector<Bytes>& shapes);

}  // namespace symbolon::office
