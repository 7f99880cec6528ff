#pragma once
// Reads a passenger or crew list in any supported format. The whole list is read first, so that errors are found before
// any traveller is looked up.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "base/bytes.h"
#include "tables/travellers/traveller.h"

namespace symbolon::office {

struct ListFile {
  std::string name;  // for reports and errors
  ByteView bytes;
};

struct ListOptions {
  Answers answers{};
  bool accept_incomplete = false;  // parts of a PAXLST may be missing; a cut-off file is still refused
  std::string today{};             // as YYYY-MM-DD
};

// Reads the files as one list. Fails with InvalidArgument for a bad list, with a reason from traveller.h, and for an
// answer that fits no question, without a reason. Error messages give line numbers, but never name a traveller.
absl::StatusOr<TravellerList> ReadTravellerList(const std::vector<ListFile>& files,
                                                const ListOptions& options);

// Whether a file is meant to be a traveller list, complete or not. For a text file, the first kilobytes decide.
bool IsTravellerList(ByteView bytes);

}  // namespace symbolon::office
