// libFuzzer target for passenger and crew lists, PAXLST and tables. Open questions get their first choice, so that the rest
// is read, too. An input with "<row" becomes two sheets of a workbook, and a form feed divides an input into two files.

#include <cstdlib>

#include "base/error_reason.h"
#include "identity/canonical/country.h"
#include "identity/canonical/number.h"
#include "tables/table/table.h"
#include "tables/travellers/read_list.h"
#include "tests/office/import/xlsx.h"

namespace {

namespace identity = symbolon::identity;
namespace office = symbolon::office;

std::string WorkbookOfRows(const std::string& rows) {
  office::Xlsx book;
  book.Number("0", "000000000");
  book.Number("0", "14");
  book.AddSheet("One", rows);
  book.AddSheet("Two", rows);
  return book.File();
}

// What is asked must be canonical, and what is shown must be UTF-8.
void CheckList(const office::TravellerList& list) {
  for (const office::Traveller& traveller : list.travellers) {
    if (traveller.source >= list.sources.size() || !identity::DecodeUtf8(traveller.name).ok()) std::abort();
    for (const office::ListedDocument& document : traveller.documents) {
      if (!document.number.empty() && *identity::CanonicalNumber(document.number) != document.number)
        std::abort();
      if (!document.state.empty() && *identity::CanonicalCountry(document.state) != document.state)
        std::abort();
    }
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  std::string input(reinterpret_cast<const char*>(data), size);
  if (!office::IsBinaryFile(input) && input.contains("<row")) input = WorkbookOfRows(input);
  const std::string_view all = input;
  const size_t end = office::IsBinaryFile(all) ? std::string::npos : all.find('\f');
  std::vector<office::ListFile> files = {{"a", all.substr(0, end)}};
  if (end != std::string::npos) files.push_back({"b", all.substr(end + 1)});
  if (size % 8 == 0) office::IsTravellerList(all);
  office::ListOptions options{.accept_incomplete = size % 2 == 0, .today = "2026-06-15"};
  if (size % 3 == 0) options.answers["nationality"] = "yes";
  for (int round = 0; round < 3; ++round) {
    const absl::StatusOr<office::TravellerList> list = office::ReadTravellerList(files, options);
    if (!list.ok() && round == 0 && symbolon::ReasonOf(list.status()).empty()) std::abort();
    if (!list.ok()) break;
    CheckList(*list);
    if (list->questions.empty()) break;
    for (const office::Question& question : list->questions)
      options.answers[question.id] = question.choices.empty() ? "VNM" : question.choices[0].answer;
  }
  return 0;
}
