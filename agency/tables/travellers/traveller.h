#pragma once
// What a passenger or crew list says, whatever its format (docs/reference/traveller-lists.md). All of it is personal data.

#include <absl/status/status.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tables/proposal/question.h"
#include "tables/table/table_row.h"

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
  std::string state{};             // the issuing state, canonical; empty if it is not known
  bool state_assumed = false;      // from the nationality or from an answer
  std::string written_expiry{};    // as a table has it; YYYY-MM-DD from PAXLST
  std::string expiry{};            // YYYY-MM-DD; of a date that can be read in two ways, the later day
  bool is_state_unclear = false;   // The table's issuing states may be those of another document.
  bool is_expiry_unclear = false;  // It has expired in one reading of the table, but not in another.
};

// The names of the columns from which one document of each row was read. A name is empty if there is no such column.
struct ColumnsOfDocument {
  size_t source = 0;  // an index into TravellerList::sources
  uint64_t line = 0;  // the line of the table's header
  ListedDocument::Kind kind = ListedDocument::Kind::kPassport;
  std::string number{}, state{}, expiry{};  // `state` may be a code that an answer has given.
  // An answer with one of these ids takes another of the `choices`. An id is empty if there is nothing to choose.
  std::string number_id{}, state_id{}, expiry_id{};
  std::vector<std::string> choices{};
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
  size_t visas_of_booking = 0;  // A booking's visas are only counted, with its first traveller.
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
  std::vector<ColumnsOfDocument> columns;
  // While one is open, nobody is checked. The others show a default, or leave some documents unchecked until they are answered.
  std::vector<Question> questions;

  bool HasOpenQuestions() const;
  // Refuses with kListTooLarge past the limits.
  absl::Status Add(Traveller traveller);
};

// Returns the text for display: one line, without the filler signs of a machine-readable zone, and of bounded length.
std::string ListedText(std::string_view text);

// Sets the written and the canonical number. False if the text says that there is none, as "N/A".
bool SetListedNumber(std::string_view text, ListedDocument& document, CellKind cell = CellKind::kText);

// Returns the number that was probably meant if nobody has this one: with the leading zeros that a spreadsheet drops, or with
// digits for the letters O and I. It is empty if nothing looks wrong.
std::string LikelyNumber(const ListedDocument& document);

// Returns the kind for a code of Doc 9303 or UN/EDIFACT 1001 ("P", "PD", "39"), or a word ("Passport", "Seaman's book").
ListedDocument::Kind DocumentKindOf(std::string_view text);

}  // namespace symbolon::office
