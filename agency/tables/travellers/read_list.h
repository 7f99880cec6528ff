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
  // The user's answers to questions about ambiguous parts of the list.
  Answers answers{};
  // Whether to accept a multi-part UN/EDIFACT passenger list (PAXLST) that lacks some parts. A truncated file is still
  // refused.
  bool accept_incomplete = false;
  std::string today{};  // as YYYY-MM-DD
};

// Reads the files as one list. A bad list fails with InvalidArgument and a reason code from traveller.h. An entry of
// `options.answers` that fits no question fails with InvalidArgument and no reason code. Error messages give line
// numbers, but never name a traveller.
absl::StatusOr<TravellerList> ReadTravellerList(const std::vector<ListFile>& files,
                                                const ListOptions& options);

// Whether a file is meant to be a traveller list, complete or not. For a text file, the first kilobytes decide.
bool IsTravellerList(ByteView bytes);

}  // namespace symbolon::office
