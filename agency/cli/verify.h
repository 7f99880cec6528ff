#pragma once
// Saying what a verification has found.

#include <string_view>

#include "cli/console.h"
#include "client/judge/checked_paper.h"
#include "client/verify/result_json.h"

namespace symbolon::cli {

// Prints the first line of a verdict. Of a paper and its passport, it first names the one that is at fault.
void PrintHeadline(const Console& console, const identity::PresentationResult& result,
                   const PaperDetails& details = {});

// Prints the headline, the confirmed lines of a paper that somebody shows, and what those do not prove.
void Print(const Console& console, const identity::PresentationResult& result,
           const PaperDetails& details = {});

// Returns the name of a status, but "not revoked" for a valid record of a document that has expired.
std::string_view StatusInWords(ledger::Status status, bool has_expired);

}  // namespace symbolon::cli
