#pragma once
// The report on a passenger or crew list, in words, as JSON and as CSV (docs/reference/traveller-lists.md). Personal data.

#include <string>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "office/travellers/check_list.h"

namespace symbolon::office {

inline constexpr char kWhatAMatchProves[] =
    "A match proves only that the issuing state has a valid record with this number. The expiry, the name, "
    "the birth date and the holder were not checked.";

// "not_valid", "not_found", "expired", "not_checked", "number_matches"
std::string_view ListAnswerName(ListAnswer answer);
// Why the document has its answer, and what else is to be known about it.
std::string DocumentSentence(const CheckedDocument& checked);
// "crew.xlsx, line 12", or only the line if the list has one source.
std::string PlaceOnList(const TravellerList& list, const Traveller& traveller);

// Says how old the statuses of the report are. Empty if no record was found.
std::string ListAgeSentence(const std::vector<CheckedTraveller>& checked);

// What was read, and what a check would cost. `plan` is null while questions are open.
Json ListJson(const TravellerList& list, const ListPlan* plan);
// "answers", "problems", "match_proves", "people", and the age of the statuses.
Json ListReportJson(const TravellerList& list, const std::vector<CheckedTraveller>& checked);
// A row for each passport, or traveller without one, and then one for each remark. No cell is a formula.
std::string ListReportCsv(const TravellerList& list, const std::vector<CheckedTraveller>& checked);

}  // namespace symbolon::office
