#pragma once
// Classifies the column headings of a passenger or crew list. It knows the headings of IMO FAL forms 5 and 6, their
// usual abbreviations, and the words in text/vocabulary.cc.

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

// Says which of a traveller's documents a column is about, as far as its heading shows that.
struct DocumentHeading {
  enum Part : uint8_t { kNothing, kNumber, kKind, kState, kExpiry };
  // The type of document that the heading names.
  enum Paper : uint8_t {
    kUnnamed,  // "Expiry date"
    kPassport,
    kDocument,  // "Identity document", whose kind each row may state
    kVisa,
    kOther,    // a seaman's book, an identity card, a medical certificate
    kUnknown,  // an unknown word that may name a document, as in "GMDSS expiry"
  };
  Part part = kNothing;
  Paper paper = kUnnamed;
  std::string word{};       // for kOther and kUnknown, the word that tells the documents apart
  int ordinal = 1;          // 2 for "Second passport" and for "Issuing state 2"
  bool has_expiry = false;  // whether the expiry date follows the number in the same cell

  bool may_be_passport() const { return paper == kPassport || paper == kDocument; }
  bool IsOfSamePaper(const DocumentHeading& other) const {
    return paper == other.paper && word == other.word && ordinal == other.ordinal;
  }
};
DocumentHeading DocumentHeadingOf(std::string_view name);

// Rates how much a row looks like the header of a traveller list (a HeaderScore, see table/table.h). It caches the
// result for each cell, because the top rows are rated several times. Not thread-safe.
class TravellerHeaderScore {
 public:
  size_t operator()(const std::vector<std::string>& names);

 private:
  std::map<std::string, Heading> seen_;
};

// Whether the text contains "passport" in any known language. `folded` must be normalised by Folded().
bool NamesPassport(const std::string& folded);

// Like NamesPassport, for the words "identity card".
bool NamesIdentityCard(const std::string& folded);

// Whether the cell is a label of the form around the table: "1.1 Name of ship", "Date and signature by master",
// "Total:".
bool IsFormLabel(std::string_view cell);
// Whether a cell that stands alone in its row names a group of travellers, such as "Passengers (FAL 6)".
bool IsTitleOfTable(std::string_view cell);

// Whether a heading mentions a passport, and does not refer to a date, or to issue, expiry or birth.
bool MayHeadPassportNumbers(std::string_view name);

}  // namespace symbolon::office
