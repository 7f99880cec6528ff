#pragma once
// Why a value, a row or a file was refused. Reports and answers contain the code, but never the value.

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <variant>

namespace symbolon::identity {

// The names (ReasonName) are published in docs/specification/records.md and never change. The numbers may change, so they
// must not leave the process.
enum class RejectCode : uint8_t {
  // A value.
  kBadEncoding,       // not well-formed UTF-8, or not the declared encoding
  kBadCharacter,      // control, private-use, surrogate or unassigned, or not allowed in this type of value
  kTooLong,           // over 256 bytes of text, 128 of a Latin name, 64 of bytes
  kDigitInName,       // Doc 9303-3 section 4.6
  kUntransliterable,  // no table maps a letter to A-Z
  kNoName,            // a person has no name, or nothing is left of it
  kBadDate,           // the calendar has no such day, or the date does not have the declared format
  kDayWithoutMonth,
  kIncompleteDate,  // a partial date where a full one is needed
  kTwoDigitYear,
  kYearOutOfRange,     // outside 1850-2150
  kPartialInCalendar,  // a year or month alone, of a calendar whose years are not the Gregorian ones
  kDayNumber,          // a spreadsheet's day number where none is expected, or one that may be a year
  kUnclearDateOrder,   // the year is last, and nothing says whether day or month is first
  kBadSex,
  kBadCountry,
  kBadSubdivision,
  kBadNumber,
  kBadInteger,
  kBadBytes,  // not hexadecimal
  kBadEnum,   // not one of the slot's tokens
  kBadMrz,    // the lines have no format of Doc 9303 parts 4-7
  kBadCheckDigit,
  kMrzFormatMismatch,  // mrz_format names another format than the lines have
  kMrzContradicts,     // the zone says something else than the record
  kBadSod,             // not the security object of a chip, or one that was altered
  kDg1Mismatch,        // the chip has another machine-readable zone
  // A record.
  kMissingValue,      // a required slot has no value
  kUnexpectedValue,   // a reserved slot has a value
  kNotCanonical,      // the value is not in canonical form
  kBeforeBirth,       // a date is before a date of birth in the same record
  kBeforeFirstDay,    // A visa ends before it begins.
  kBadStay,           // A visa's stay is outside 1 to 9999 days.
  kLongCategory,      // A visa's category has more than 64 characters.
  kInFuture,          // what is said to have happened is still to come
  kNeedsLatin,        // a warning: the record gets no look-up tags
  kWholeName,         // a warning: several names, but no given name
  kSamePerson,        // a warning: an earlier row is about somebody with the same name, birth date and mother
  kDamagedLetters,    // a warning: Nguy?n, PeÃ±a
  kStandInDate,       // a warning: 1900-01-01
  kLooksLikeNone,     // a warning: NULL, or a placeholder in another letter case
  kZeroForSex,        // a warning: 0 is X, but many registers mean one of the sexes
  kNameNotInMrz,      // a warning: one of the two names is not in the zone
  kIncompleteNumber,  // a warning: one of the columns of the record's number is empty
  kYearAsDay,         // a warning: 1987 in a date cell is 9 June 1905
  kAfterRegistration,  // a death or a marriage
  kNoLatinFamilyName,  // the given name would take its place
  kUnlikelyAge,        // a warning
  kSameParties,        // a warning
  kPersonWasRevoked,   // a warning: under another number
  kMayBeErased,        // a warning: under its number with other separators
  // These say that a visa may not match its holder's passport.
  kNotInPassports,       // Passports have another code for this territory or status.
  kOddPassportNumber,    // It has a sign such as "№", or is too long for a passport's zone.
  kShortPassportNumber,  // It may have lost a leading zero.
  kSeveralLatinForms,    // The passport's state chooses how the name is spelt.
  kStandInName,          // A word such as FNU stands for a name that the holder does not have.
  // A file.
  kUnknownValue,      // not in the mapping's table of values
  kChangedNumber,     // a spreadsheet has made it 1.20034E+08 or 12.0
  kSpreadsheetError,  // #N/A, ########
  kUnexpectedDate,    // a spreadsheet has made a date of a number or text
  kFormulaWithoutResult,
  kSumRow,
  kWrongColumnCount,
  kDuplicateKey,
  // Warnings about a table.
  kHiddenRow,
  kStruckRow,
  kMergedCells,         // over several rows
  kCutLine,             // the last one
  kDittoMark,           // "-do-"
  kSharedNumber,        // different people have one personal number
  kDigitsLost,          // all long numbers have zeros after the 15th digit
  kShiftedMidnight,     // all dates have the same late hour
  kEmptyColumn,         // of names
  kOtherPersonsColumn,  // by the heading above it
  kStatusNotRead,
  kLeftOutButValid,
  kMarkedRow,  // "(cancelled)" in a name or number
  kOtherSheet,
  kStatusNotApplied,  // of a refused row
  kDescribingRow,     // It stands below the header, and only describes the columns.
  kTitleInName,
  kSignInName,        // The name has a sign such as * or /.
  kSurnameCut,        // An older mapping has removed "dit Lacombe" as a remark.
  kGuessedDate,       // Only its cells suggest that the column has the date of registration.
  kLegacyFont,        // The font draws other letters than the cell has.
  kNotForeseen,       // The row states something that the mapping does not expect.
  kOtherCentury,      // Verifiers read the zone's expiry date in another century.
  kHalfUnknown,       // A part of the name only says that it is not known, as in "Mary UNKNOWN".
  kCountryOrNone,     // "NA" is Namibia, or "not available".
  kDetailsWithdrawn,  // Another column says that this person's details are not available.
  kVanishedStatus,    // The register's last table had a column of statuses.
  // A whole file.
  kNoHeader,  // none of the first lines has a column of the mapping
  kMissingColumn,
  kDuplicateColumn,
  kEmptyFile,
  kFieldTooLong,
  kRowTooLong,
  kTooManyColumns,
  kOtherFileType,  // neither CSV nor xlsx
  kBadWorkbook,
  kWorkbookTooLarge,
  kSeveralSheets,         // they all have the columns of the mapping
  kOtherDateOrder,        // the column has day and month in another order than the mapping
  kDatesPartlyConverted,  // by a spreadsheet that took days for months
  kOtherSexCodes,         // the column has other codes than the mapping, and shares one with it
  // A row of a CSV file.
  kBadQuoting,
};

// "bad_date" for kBadDate.
std::string_view ReasonName(RejectCode code);
// Returns the code with this ReasonName.
std::optional<RejectCode> ReasonNamed(std::string_view name);
// What is wrong and what helps, for the person who has the file.
std::string_view ReasonSentence(RejectCode code);
// Whether no row of a file with this problem may be published, not even those that seem good.
bool IsOfWholeFile(RejectCode code);

// A canonical value, or the reason why there is none.
template <class T>
class [[nodiscard]] Canonical {
 public:
  Canonical(T value) : v_(std::move(value)) {}  // NOLINT(google-explicit-constructor): as StatusOr does
  Canonical(RejectCode code) : v_(code) {}      // NOLINT(google-explicit-constructor)

  bool ok() const { return v_.index() == 0; }
  // Only when ok().
  const T& operator*() const& { return std::get<0>(v_); }
  T&& operator*() && { return std::get<0>(std::move(v_)); }
  const T* operator->() const { return &std::get<0>(v_); }
  // Only when not ok().
  RejectCode reject() const { return std::get<1>(v_); }

 private:
  std::variant<T, RejectCode> v_;
};

}  // namespace symbolon::identity
