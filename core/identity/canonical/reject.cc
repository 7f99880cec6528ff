#include "identity/canonical/reject.h"

#include <algorithm>
#include <array>

namespace symbolon::identity {
namespace {

struct Reason {
  RejectCode code;
  std::string_view name;
  std::string_view sentence;
};

constexpr std::array kReasons = std::to_array<Reason>({
    {RejectCode::kBadEncoding, "bad_encoding",
     "The file has bytes that are not valid in its encoding. Save it again as \"CSV UTF-8\"."},
    {RejectCode::kBadCharacter, "bad_character",
     "There is a character that is not allowed, perhaps copied from another program. Type the text again."},
    {RejectCode::kTooLong, "too_long", "The text is too long. Is this the right column?"},
    {RejectCode::kDigitInName, "digit_in_name",
     "There is a digit in a name. Correct the name. Or is this the wrong column?"},
    {RejectCode::kUntransliterable, "untransliterable",
     "The program cannot write this name in Latin letters. Add a column that has it in Latin letters."},
    {RejectCode::kNoName, "no_name",
     "The person has no name. At least one of the columns for names needs a value."},
    {RejectCode::kBadDate, "bad_date",
     "There is no such day, or it is written in a way that cannot be read. For an estimated date of birth, "
     "write only "
     "the year."},
    {RejectCode::kDayWithoutMonth, "day_without_month",
     "The date has a day, but no month. Add the month, or delete the day."},
    {RejectCode::kIncompleteDate, "incomplete_date", "This date must have a day, a month and a year."},
    {RejectCode::kTwoDigitYear, "two_digit_year",
     "The year must have four digits. Write the date with the whole year."},
    {RejectCode::kYearOutOfRange, "year_out_of_range",
     "The year is not between 1850 and 2150. Is it a year of another calendar?"},
    {RejectCode::kBadSex, "bad_sex",
     "This word for a sex is not known. Correct the cell, or say what the word means."},
    {RejectCode::kBadCountry, "bad_country",
     "This country is not known. Correct the cell, or say what the word means."},
    {RejectCode::kBadSubdivision, "bad_subdivision",
     "This province is not known. Correct the cell, or say what the word means."},
    {RejectCode::kBadNumber, "bad_number",
     "This is no number: it is a word such as N/A, or too long. If there is none, leave the cell empty."},
    {RejectCode::kBadInteger, "bad_integer", "This must be a whole number."},
    {RejectCode::kBadBytes, "bad_bytes",
     "This is not the contents of a chip in hexadecimal. Is this the right column?"},
    {RejectCode::kBadEnum, "bad_enum",
     "This word is not known here. Correct the cell, or say what the word means."},
    {RejectCode::kBadMrz, "bad_mrz",
     "These are not the lines of a machine-readable zone, with all their characters."},
    {RejectCode::kBadCheckDigit, "bad_check_digit",
     "A check digit of the machine-readable zone is wrong. Compare the lines with the document."},
    {RejectCode::kMrzFormatMismatch, "mrz_format_mismatch",
     "The lines of the machine-readable zone belong to another kind of document."},
    {RejectCode::kBadSod, "bad_sod",
     "This is not the security object of a chip, or it was altered. Export it again from the system that "
     "writes the chips."},
    {RejectCode::kDg1Mismatch, "dg1_mismatch",
     "The chip has another machine-readable zone than this row. Is it the chip of another document?"},
    {RejectCode::kMissingValue, "missing_value", "Every record of this kind needs a value here."},
    {RejectCode::kUnexpectedValue, "unexpected_value", "There must be no value here."},
    {RejectCode::kNotCanonical, "not_canonical", "The value has another form than it must have."},
    {RejectCode::kBeforeBirth, "before_birth",
     "This date is before the date of birth. Have two columns been exchanged, or day and month?"},
    {RejectCode::kBeforeFirstDay, "before_first_day",
     "The visa's last day is before its first day. Have two columns been exchanged, or day and month?"},
    {RejectCode::kBadStay, "bad_stay",
     "Write the stay as a number of days, from 1 to 9999. If a table's column counts hours, weeks, months or "
     "years, its mapping must name that `unit`. Such a stay is rounded down to whole days."},
    {RejectCode::kLongCategory, "long_category",
     "A visa's category may have at most 64 characters, and at most 40 with accents or in other scripts."},
    {RejectCode::kNotInPassports, "not_in_passports",
     "Passports have another code here, such as CHN for Hong Kong, GBR as the issuer for GBN, or the host "
     "state for a refugee. Copy the code from the passport's machine-readable zone, or give that zone as "
     "passport_mrz."},
    {RejectCode::kOddPassportNumber, "odd_passport_number",
     "A passport's machine-readable zone has at most nine letters and digits as its number, without a sign "
     "such as № or No. Copy the number from there, or give that zone as passport_mrz."},
    {RejectCode::kShortPassportNumber, "short_passport_number",
     "This passport number is short, and may have lost a leading zero. Compare it with the passport's "
     "machine-readable zone, or give that zone as passport_mrz."},
    {RejectCode::kSeveralLatinForms, "several_latin_forms",
     "Passports spell this name in several ways, as with U or UE for Ü. Give the Latin names as the "
     "passport's machine-readable zone has them, or give that zone as passport_mrz."},
    {RejectCode::kStandInName, "stand_in_name",
     "A word such as FNU stands for a missing name, and is not in the passport. Leave it out, or give the "
     "passport's machine-readable zone as passport_mrz."},
    {RejectCode::kInFuture, "in_future",
     "This date is still to come, but it says what has happened. Compare it with the register."},
    {RejectCode::kNeedsLatin, "needs_latin",
     "Without a name in Latin letters, other offices cannot find the record. Add a column with it, if your "
     "register has one."},
    {RejectCode::kWholeName, "whole_name",
     "The whole name is in one column. If people have a family name and given names, put them into two "
     "columns first."},
    {RejectCode::kSamePerson, "same_person",
     "An earlier row has the same name, sex, date of birth and mother, but another number. Was somebody "
     "registered twice?"},
    {RejectCode::kUnknownValue, "unknown_value",
     "This word is not known. Correct the cell, or say what the word means."},
    {RejectCode::kChangedNumber, "changed_number",
     "A spreadsheet has changed this number, as in 1.2E+08 or 12.0. Export the table again, and give the "
     "column the format \"Text\" before you save it."},
    {RejectCode::kSpreadsheetError, "spreadsheet_error",
     "The spreadsheet shows an error here, such as #N/A or ########. Repair the cell or widen the column, "
     "and save the table again."},
    {RejectCode::kWrongColumnCount, "wrong_column_count",
     "The row has more or fewer columns than the header. Perhaps a text has a line break or a separator in "
     "it: then it needs quotation marks."},
    {RejectCode::kDuplicateKey, "duplicate_key", "An earlier row has the same number."},
    {RejectCode::kNoHeader, "no_header",
     "No line at the top has the expected names of the columns. Is this the right table?"},
    {RejectCode::kMissingColumn, "missing_column", "The table has no such column."},
    {RejectCode::kDuplicateColumn, "duplicate_column",
     "The table has this column more than once. Rename the others."},
    {RejectCode::kEmptyFile, "empty_file", "The file is empty."},
    {RejectCode::kFieldTooLong, "field_too_long",
     "The text is longer than 64 KiB. Perhaps a closing quotation mark is missing."},
    {RejectCode::kRowTooLong, "row_too_long",
     "The row is longer than 1 MiB. Perhaps a closing quotation mark is missing."},
    {RejectCode::kDescribingRow, "describing_row",
     "This row only describes the columns, so it counts as a part of the header."},
    {RejectCode::kTitleInName, "title_in_name",
     "This name seems to have a title or a remark, such as Miss, Late or Baby of. Look-ups without it will "
     "not find the person. Remove it, or set remove_titles = true in the mapping."},
    {RejectCode::kSignInName, "sign_in_name",
     "This name has a sign that no name has, such as *, / or [. Its Latin form drops the sign and joins the "
     "words beside it, so look-ups may not find the person. Correct the name, or give each part a column."},
    {RejectCode::kSurnameCut, "surname_cut",
     "remove_titles has cut this name at \"dit\", although what follows may belong to the legal surname. To "
     "keep it, propose the mapping again, and delete remove_dit from it."},
    {RejectCode::kGuessedDate, "guessed_date",
     "This column is read as the date of registration only because it has dates. If that is right, delete "
     "the comment \"please check\" from that line of the mapping. Otherwise name the right column there."},
    {RejectCode::kLegacyFont, "legacy_font",
     "This cell has a font from before Unicode, such as VNI-Times or SutonnyMJ, which draws other letters "
     "than the cell holds. Convert the workbook to Unicode before you publish it."},
    {RejectCode::kNotForeseen, "not_foreseen",
     "This row contradicts a constant of the mapping, or has a text that the mapping does not list. Propose "
     "the mapping again."},
    {RejectCode::kOtherCentury, "other_century",
     "Borders read the expiry date in this machine-readable zone as a day of another century."},
    {RejectCode::kHalfUnknown, "half_unknown",
     "A part of this name only says that it is not known, as in Mary UNKNOWN, or only a relative is named, "
     "as in D/o Mohan."},
    {RejectCode::kCountryOrNone, "country_or_none",
     "NA is the code of Namibia, but it may also mean \"not available\"."},
    {RejectCode::kDetailsWithdrawn, "details_withdrawn",
     "This column says that a person's details are not available, but the row still has them."},
    {RejectCode::kVanishedStatus, "vanished_status",
     "The last table had a status in this column. This one lacks it, so cancelled rows would count as valid. "
     "Export it again."},
    {RejectCode::kBadQuoting, "bad_quoting",
     "A quotation mark is missing or not doubled. Save the table again from the spreadsheet program."},
    {RejectCode::kPartialInCalendar, "partial_in_calendar",
     "A year or a month of this calendar lies in two Gregorian ones. Write the whole date, or leave the cell "
     "empty."},
    {RejectCode::kDayNumber, "day_number",
     "This looks like a spreadsheet's number for a day, such as 45343. Give the cell a date format, and save "
     "the table again."},
    {RejectCode::kUnclearDateOrder, "unclear_date_order",
     "The mapping expects the year first, and nothing shows whether day or month comes first here. Propose "
     "the mapping again, or write the date as 2024-12-31."},
    {RejectCode::kMrzContradicts, "mrz_contradicts_row",
     "The machine-readable zone says something else. Is it the zone of another row?"},
    {RejectCode::kDamagedLetters, "damaged_letters",
     "Some letters seem to be lost or misread, as in Nguy?n or PeÃ±a. Compare them with the register, and "
     "check the encoding."},
    {RejectCode::kStandInDate, "stand_in_date",
     "Programs write such a date, as 1 January 1900, when there is none."},
    {RejectCode::kLooksLikeNone, "looks_like_none", "This text may mean \"none\", as NULL does."},
    {RejectCode::kZeroForSex, "zero_for_sex",
     "0 is read as \"not known\" (ISO/IEC 5218). If your register means a sex by it, say which."},
    {RejectCode::kNameNotInMrz, "name_not_in_mrz",
     "The machine-readable zone does not have this name. Is it the zone of a relative?"},
    {RejectCode::kIncompleteNumber, "incomplete_number",
     "One of the columns that make up the number is empty."},
    {RejectCode::kAfterRegistration, "after_registration",
     "The death or marriage is later than its registration. Compare both dates with the register."},
    {RejectCode::kNoLatinFamilyName, "no_latin_family_name",
     "Only the given name is there in Latin letters, and would be taken for the family name. Give both in "
     "Latin letters, or neither."},
    {RejectCode::kUnlikelyAge, "unlikely_age",
     "By this date of birth, the person was over 125 years old, or married under 12."},
    {RejectCode::kSameParties, "same_parties", "Both parties have the same names and date of birth."},
    {RejectCode::kPersonWasRevoked, "person_was_revoked",
     "A revoked or suspended record with another number seems to be about the same person."},
    {RejectCode::kMayBeErased, "may_be_erased",
     "An earlier release has erased records, and this number is too long to be compared with them in all "
     "spellings. "
     "Make sure that this record was not erased."},
    {RejectCode::kYearAsDay, "year_as_day",
     "A spreadsheet shows a year that is typed into a date cell as a day of 1905. Compare it with the "
     "register."},
    {RejectCode::kUnexpectedDate, "unexpected_date",
     "The spreadsheet has made a date of this cell, as it does with 1/2023. Give the column the format "
     "\"Text\", and enter the value again."},
    {RejectCode::kFormulaWithoutResult, "formula_without_result",
     "The cell has a formula, and its result was not saved. Open the workbook in a spreadsheet program, "
     "compute it, and save it again."},
    {RejectCode::kSumRow, "sum_row", "This row is a sum, not a record. Delete it."},
    {RejectCode::kHiddenRow, "hidden_row", "This row is hidden in the workbook, so it may not count."},
    {RejectCode::kStruckRow, "struck_row",
     "Text in this row is struck through, so the entry may be cancelled."},
    {RejectCode::kMergedCells, "merged_cells",
     "Cells are merged, and only the first of them gets the value. Unmerge them, and fill in each."},
    {RejectCode::kCutLine, "cut_line",
     "The file may be cut off: it has no last line end, and its last value is shorter than the others. Copy "
     "or export it again."},
    {RejectCode::kDittoMark, "ditto_mark",
     "This text may mean \"the same as above\", but it is not read so. Write the value into the cell."},
    {RejectCode::kSharedNumber, "shared_number",
     "Somebody else in the table has the same personal number. If it means \"none\", empty the cell or say "
     "so."},
    {RejectCode::kDigitsLost, "digits_lost",
     "All long numbers of this column have only zeros after the 15th digit, as a spreadsheet leaves them. "
     "Export the table "
     "again, without opening it in a spreadsheet."},
    {RejectCode::kShiftedMidnight, "shifted_midnight",
     "All dates of this column have the same late hour. If that is your midnight in UTC, they are read a day "
     "early: give "
     "the column a utc_offset, or propose the mapping again."},
    {RejectCode::kEmptyColumn, "empty_column",
     "This column for a name is empty in all rows. Is the name in another column, or did the export lose "
     "it?"},
    {RejectCode::kOtherPersonsColumn, "other_persons_column",
     "By the heading above it, this column is about another person than the mapping says. Propose the "
     "mapping again."},
    {RejectCode::kStatusNotRead, "status_not_read",
     "This column seems to have a status, but the mapping does not read it, so it revokes and suspends "
     "nothing. Propose the mapping again."},
    {RejectCode::kLeftOutButValid, "left_out_but_valid",
     "The status of this row means \"leave out\", but its record is published and not revoked. Revoke it, or "
     "say that the "
     "status means \"revoked\"."},
    {RejectCode::kMarkedRow, "marked_row",
     "A word, a colour or a note marks this row, so the entry may be cancelled."},
    {RejectCode::kOtherSheet, "other_sheet",
     "This sheet is not read. If it has no records, name the one that has them in the mapping."},
    {RejectCode::kStatusNotApplied, "status_not_applied",
     "This row's status was not applied, because the row is refused. Correct the row, or change its record "
     "by "
     "hand."},
    {RejectCode::kTooManyColumns, "too_many_columns",
     "The table has more than 4,096 columns. Delete those that are not needed, also empty ones."},
    {RejectCode::kOtherFileType, "other_file_type",
     "This is neither a CSV file nor an xlsx workbook, or it has a password. Open it in the spreadsheet "
     "program, and save it as xlsx without a password."},
    {RejectCode::kBadWorkbook, "bad_workbook",
     "The workbook is damaged or incomplete. Copy it again, or save it again from the spreadsheet program."},
    {RejectCode::kWorkbookTooLarge, "workbook_too_large",
     "The workbook is too large: it may unpack to at most 2 GiB and 100 times its size, with 128 MiB of "
     "different texts. A long text counts for each of its cells. Divide it, or save it as CSV."},
    {RejectCode::kSeveralSheets, "several_sheets",
     "Several sheets of the workbook have these columns. Say which one to read."},
    {RejectCode::kOtherDateOrder, "other_date_order",
     "This column has day and month in another order than the mapping says. So dates that seem good may be "
     "misread, too. Propose the mapping again."},
    {RejectCode::kDatesPartlyConverted, "dates_partly_converted",
     "A spreadsheet has converted only the dates whose day could be a month, so it has probably exchanged "
     "the two. Export the table again, without opening it in a spreadsheet."},
    {RejectCode::kOtherSexCodes, "other_sex_codes",
     "This column has other codes for the sexes than the mapping knows, or both of its codes are read as "
     "the same sex. So rows that seem good may be misread, too. Propose the mapping again."},
});

const Reason& Find(RejectCode code) {
  return *std::find_if(kReasons.begin(), kReasons.end(), [&](const Reason& r) { return r.code == code; });
}

}  // namespace

std::string_view ReasonName(RejectCode code) {
  return Find(code).name;
}

std::optional<RejectCode> ReasonNamed(std::string_view name) {
  const auto* const found = std::ranges::find(kReasons, name, &Reason::name);
  return found == kReasons.end() ? std::nullopt : std::optional(found->code);
}

std::string_view ReasonSentence(RejectCode code) {
  return Find(code).sentence;
}

bool IsOfWholeFile(RejectCode code) {
  return code == RejectCode::kBadEncoding ||
         (code >= RejectCode::kNoHeader && code < RejectCode::kBadQuoting);
}

}  // namespace symbolon::identity
