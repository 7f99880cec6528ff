#pragma once
// Prints what `symbolon verify` has found, with the next step for the officer. `is_without_nodes` says that the user
// has chosen to check by a snapshot, which changes that advice.

#include <cstddef>
#include <string>
#include <vector>

#include "cli/console.h"
#include "client/judge/checked_paper.h"
#include "client/verify/party.h"

namespace symbolon::cli {

// Where a paper was found.
struct PaperOrigin {
  std::string file;
  size_t page = 0;  // Only PDF files and pictures have pages, and the first is 1.
  bool has_code = true;
};

void PrintPaper(const Console& console, const CheckedPaper& paper, bool is_without_nodes, size_t page = 0);
// Prints one verdict for each code of a PDF file or a picture. `origins` has one entry for each paper of the party.
void PrintPages(const Console& console, const PartyVerdict& party, const std::vector<PaperOrigin>& origins,
                bool is_without_nodes);
// Prints each check of several files, and one verdict on all.
void PrintFiles(const Console& console, const PartyVerdict& party, const std::vector<PaperOrigin>& origins,
                bool is_without_nodes);

}  // namespace symbolon::cli
