#pragma once
// What a passenger or crew list says, whatever its format (docs/reference/traveller-lists.md). All of it is personal data.

#include <absl/status/status.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tables/proposal/question.h"

namespace symbolon::office {

// The largest cruise ships carry about 10,000 people.
inline constexpr size_t kMaxTravellers = 20'000;
inline constexpr size_t kMaxListBytes = size_t{16} << 20;  // the limit for all files of a list together
inline constexpr size_t kMaxDocumentsOfTraveller = 9;

// The reasons (base/error_reason.h) with which a list is refused. The code is InvalidArgument.
inline constexpr char kNoTravellerList[] = "no_traveller_list";
inline constexpr char kListCutOff[] = "list_cut_off";
inline constexpr char kListIncomplete[] = "list_incomplete";  // what is there is whole, but parts are missing
inline constexpr char kListTooLarge[] = "list_too_large";
inline constexpr char kListDamaged[] = "list_damaged";
inline constexpr char kListEmpty[] = "list_empty";

absl::Status ListRefused(std::string_view reason, const std::string& message);

struct ListedDocument {
  enum class Kind : uint8_t { kPassport, kVisa, kOther };  // one whose kind is not stated is a passport

  Kind kind = Kind::kPassport;
  std::string written_number{};
  std::string number{};  // canonical; empty if what is written is not one readable number
  std::string written_state{};
  std::string state{};           // the issuing state, canonical; empty if it is not known
  bool state_assumed = false;    // from the nationality or from an answer
  std::string written_expiry{};  // as a table has it; YYYY-MM-DD from PAXLST
  std::string expiry{};          // YYYY-MM-DD; of a date that can be read in two ways, the later day
};

struct Traveller {
  size_t source = 0;          // an index into TravellerList::sources
  uint64_t line = 0;          // the line in the file or the sheet
  std::string name{};         // the family name comes first
  std::string birth_date{};   // as a table has it; YYYY-MM-DD from PAXLST
  std::string nationality{};  // as it is written
  bool crew = false;
  bool row_damaged = false;  // its cells may be in the wrong columns, so no document was taken
  std::vector<ListedDocument> documents{};
};

// Something about the list as a whole that its reader should know.
struct ListRemark {
  std::string code;  // docs/reference/traveller-lists.md has them
  std::string sentence;
  std::vector<uint64_t> numbers{};  // the numbers in `sentence`, in their order
};

struct TravellerList {
  std::vector<std::string> sources;   // "crew.xlsx, Arrival"
  std::vector<std::string> journeys;  // "VN610 HAN-BKK"
  std::vector<Traveller> travellers;
  std::vector<ListRemark> remarks;
  // While one is open, the documents may be misread. The others show a default that an answer can change.
  std::vector<Question> questions;

  bool HasOpenQuestions() const;
  // Refuses with kListTooLarge past the limits.
  absl::Status Add(Traveller traveller);
};

// Returns the text for display: one line, without the filler signs of a machine-readable zone, and of bounded length.
std::string ListedText(std::string_view text);

// Sets the written and the canonical number. False if the text says that there is none, as "N/A".
bool SetListedNumber(std::string_view text, ListedDocument& document);

// Returns the kind for a code of Doc 9303 or UN/EDIFACT 1001 ("P", "PD", "39"), or a word ("Passport", "Seaman's book").
ListedDocument::Kind DocumentKindOf(std::string_view text);

}  // namespace symbolon::office
