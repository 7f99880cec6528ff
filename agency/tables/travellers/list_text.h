#pragma once
// Turns the bytes of a passenger or crew list into text. A bad byte costs only its field, so that all other passports
// are still checked.

#include <absl/status/statusor.h>

#include <string>

#include "base/bytes.h"
#include "tables/proposal/question.h"
#include "tables/travellers/read_list.h"
#include "tables/travellers/traveller.h"

namespace symbolon::office {

// A byte order mark names the encoding, or else the answer "encoding" does, or else the header of each EDIFACT
// interchange. The default is UTF-8. Each bad byte becomes U+FFFD, and `list` then gets the remark "encoding". It also
// gets the optional question "encoding" if another answer may help. Fails with InvalidArgument for an unknown encoding.
absl::StatusOr<std::string> DecodeListFile(const ListFile& file, const Answers& answers, TravellerList& list);

// Returns the ASCII of a file in any encoding, which tells a list from other files. Other letters may be U+FFFD.
std::string RoughText(ByteView start);

}  // namespace symbolon::office
