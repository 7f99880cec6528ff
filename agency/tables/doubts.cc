#include "tables/doubts.h"

#include <algorithm>

namespace symbolon::office {

std::optional<DoubtAnswer> DoubtAnswerNamed(std::string_view name) {
  const auto* const found = std::ranges::find(kDoubtAnswerNames, name);
  if (found == kDoubtAnswerNames.end()) return std::nullopt;
  return static_cast<DoubtAnswer>(found - kDoubtAnswerNames.begin());
}

// The exceptions are listed, so that a new warning holds its rows unless somebody decides otherwise.
bool IsDoubt(identity::RejectCode warning) {
  using enum identity::RejectCode;
  switch (warning) {
    // These are about look-ups, about other records, or about rows that are not published.
    case kNeedsLatin:
    case kSamePerson:
    case kPersonWasRevoked:
    case kMayBeErased:
    case kLeftOutButValid:
    case kOtherSheet:
    case kDescribingRow:
    // These refuse a new version, or hold it for a question of their own.
    case kAfterRegistration:
    case kNoLatinFamilyName:
    case kNotForeseen:
    case kStatusNotRead:
      return false;
    default:
      return true;
  }
}

DoubtRule RuleOfDoubt(identity::RejectCode doubt) {
  using enum identity::RejectCode;
  switch (doubt) {
    case kLooksLikeNone:
    case kHalfUnknown:
    case kStandInDate:
    case kStandInName:
    case kDittoMark:
    case kDetailsWithdrawn:
    case kDamagedLetters:
    case kLegacyFont:
    case kSpreadsheetError:
      return {.is_of_column = true, .may_be_none = true, .needs_person = true};
    case kStruckRow:
    case kMarkedRow:
    case kCutLine:
      return {.needs_person = true};
    case kCountryOrNone:
    case kZeroForSex:
    case kYearAsDay:
    case kDigitInName:
    case kSignInName:
      return {.reach = DoubtRule::kText, .is_of_column = true, .may_be_none = true};
    case kTitleInName:
    case kSurnameCut:
    case kBadStay:
    case kSeveralLatinForms:
    case kOddPassportNumber:
    case kShortPassportNumber:
      return {.reach = DoubtRule::kText, .is_of_column = true};
    case kSharedNumber:
    case kIncompleteNumber:
    case kOtherCentury:
      return {.is_of_column = true};
    case kDigitsLost:
    case kOtherPersonsColumn:
      return {.reach = DoubtRule::kColumn, .is_of_column = true, .may_be_none = true};
    case kWholeName:
    case kEmptyColumn:
    case kShiftedMidnight:
    case kGuessedDate:
    case kOtherSexCodes:
    case kDatesPartlyConverted:
      return {.reach = DoubtRule::kColumn, .is_of_column = true};
    case kVanishedStatus:
      return {.reach = DoubtRule::kColumn};
    default:
      return {};
  }
}

}  // namespace symbolon::office
