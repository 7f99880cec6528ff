#pragma once
// What the headings of a passenger or crew list mean: those of IMO FAL forms 5 and 6, their usual short forms, and
// the words of proposal/vocabulary.cc.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace symbolon::office {

enum class Heading : uint8_t {
  kNone,
  kFamilyName,
  kGivenName,
  kName,
  kBirthDate,
  kNationality,
  kRank,
  kDocumentKind,
  kPassportNumber,
  kDocumentNumber,
  kKindAndNumber,  // in one cell, as in FAL form 5 before 2018
  kPerhapsNumber,  // "ID", "Number"
  kIssuingState,
  kPerhapsState,  // "Country", "Issued by"
  kExpiry,
};

Heading HeadingOf(std::string_view name);

// A HeaderScore (table/table.h). It remembers cells, as a table's top rows are tried several times. Not thread-safe.
class TravellerHeaderScore {
 public:
  size_t operator()(const std::vector<std::string>& names);

 private:
  std::map<std::string, Heading> seen_;
};

// Whether one of the words is "passport", in any language. `folded` is as Folded() gives it.
bool NamesPassport(const std::string& folded);

// Like NamesPassport, for the words "type" and "identity card".
bool NamesKind(const std::string& folded);
bool NamesIdentityCard(const std::string& folded);

// Whether the cell is a label of the form around the table: "1.1 Name of ship", "Date and signature by master", "Total:".
bool IsFormLabel(std::string_view cell);

}  // namespace symbolon::office
