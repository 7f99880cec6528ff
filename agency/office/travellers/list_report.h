#pragma once
// Formats the report on a passenger or crew list as text, JSON or CSV (docs/reference/traveller-lists.md).
// The output is personal data.

#include <string>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "office/travellers/check_list.h"

namespace symbolon::office {

inline constexpr char kWhatAMatchProves[] =
    "A match proves only that the issuing state has a valid record with this number. The expiry, the name, "
    "the birth date and the holder were not checked.";

// Returns "not_valid", "not_found", "expired", "not_checked" or "number_matches".
std::string_view ListAnswerName(ListAnswer answer);
// Returns the `result` of docs/reference/traveller-lists.md, such as "visa_not_confirmed".
std::string_view TravellerResultName(TravellerResult result);
// Explains the result of checking one document, and adds any remarks about the document.
std::string DocumentSentence(const CheckedDocument& checked);
// Returns "crew.xlsx, line 12", or only the line if the whole list comes from one file or sheet.
std::string PlaceOnList(const TravellerList& list, const Traveller& traveller);

// Says from which columns one document was read.
std::string ColumnsSentence(const TravellerList& list, const ColumnsOfDocument& columns);

// Says up to what time the report reflects revocations. The text is empty if no document matched a record.
std::string ListAgeSentence(const std::vector<CheckedTraveller>& checked);

// Describes what was read, and how many queries a check would take. `plan` is null while the user has yet to answer
// questions about how to read the list.
Json ListJson(const TravellerList& list, const ListPlan* plan);
// Returns the outcome, the counts, the people and the age of the statuses.
Json ListReportJson(const TravellerList& list, const std::vector<CheckedTraveller>& checked);
// Returns a row for each passport and for each traveller without a passport, and then a row for each remark. A
// spreadsheet will not interpret any cell as a formula.
std::string ListReportCsv(const TravellerList& list, const std::vector<CheckedTraveller>& checked);

// Counts the travellers whose eVisa check gave the result `answer`, such as "valid".
size_t CountVisas(const std::vector<CheckedTraveller>& checked, std::string_view answer);

}  // namespace symbolon::office
