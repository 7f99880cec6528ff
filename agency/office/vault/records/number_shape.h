#pragma once
// Generates the alternative spellings of a register number, such as 1-23 and 12-3. The "shape" of a number is the
// positions of its separators. A vault keeps only a keyed hash of an erased record's number, so each spelling must be
// looked up separately. That is feasible because a register uses few shapes.

#include <functional>
#include <vector>

#include "base/bytes.h"
#include "identity/record.h"

namespace symbolon::office {

// Returns, for each separator, how many letters and digits follow it, in ascending order.
Bytes ShapeOf(ByteView number);

// Returns the same letters and digits in each of these shapes, except the number's own.
std::vector<Bytes> OtherSpellings(ByteView number, const std::vector<Bytes>& shapes);

// ForEachSpelling calls `take` with every placement of separators in the number, the fewest separators first. It
// stops after kMostSpellings, which covers all spellings of a 13-character number, or up to four separators in a
// 19-character number. If it hits this limit, it tries up to kMostSpellings more spellings that keep the number's
// existing separators.
inline constexpr size_t kMostSpellings = 4096;
void ForEachSpelling(ByteView number, const std::function<void(const Bytes&)>& take);
// Tells whether the number has more than kMostSpellings spellings, so that ForEachSpelling may miss some.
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

// Returns the numbers, in these shapes, that the record may have had if its register used to include the year of
// registration.
std::vector<Bytes> NumbersWithYear(const identity::Record& record, ByteView number,
                                   const std::vector<Bytes>& shapes);
// Returns the numbers, in these shapes, that the record may have had before its register added parts such as a year
// or a book.
std::vector<Bytes> ShorterNumbers(const identity::Record& record, ByteView number,
                                  const std::vector<Bytes>& shapes);

}  // namespace symbolon::office
