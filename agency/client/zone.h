#pragma once
// The machine-readable zone of a passport, a card or a visa, as readers deliver it (ICAO Doc 9303 parts 4 to 7). Pure.

#include <absl/status/statusor.h>

#include <string>
#include <string_view>
#include <vector>

namespace symbolon::passports {

// The fields of an MRZ. They are personal data, and unverified.
struct Zone {
  std::string mrz;            // the lines, joined by LF
  std::string_view format;    // "td1", "td2", "td3", "mrva" or "mrvb"
  std::string_view kind;      // "passport", "card" or "visa"
  std::string document_code;  // "P", "PD", "ID"
  std::string issuing_state;  // "DEU" for D<<. A code that ISO and ICAO do not list stays as it is.
  std::string number;         // whole, also if it goes on in the optional data
  std::string family_name;    // with spaces for fillers. The zone may have cut the names.
  std::string given_name;
  std::string nationality;
  std::string birth_date;   // "1974-08-12", with XX for unknown parts. Empty: the zone has no such date.
  std::string sex;          // "F", "M" or "X"
  std::string expiry_date;  // always a complete date; identity::kNoExpiry if the document has no end
};

// Whether the text is meant to be a zone, though perhaps cut or misread. No other paper's text is.
bool LooksLikeZone(std::string_view text);

// Takes lines that are joined by LF, CR, CR LF, spaces or nothing, in either letter case, and ignores a reader's labels such as
// "OCR Line 1:". `this_year` settles the centuries.
// InvalidArgument says what is wrong, such as the field whose check digit fails, and never quotes the zone.
absl::StatusOr<Zone> ReadZone(std::string_view text, int this_year);

// Joins the lines of zones in a stream where all other papers take one line each. A zone that lacks a line does not spoil
// the next one.
class ZoneJoiner {
 public:
  // Returns the papers that are complete with this line: none, one, or a broken zone and the next paper.
  std::vector<std::string> Add(std::string line);
  // Call it at the end of the stream. Returns the incomplete zone that was still waiting for a line, if any.
  std::vector<std::string> Finish();

 private:
  std::string held_;
  size_t lines_ = 0;
};

}  // namespace symbolon::passports
