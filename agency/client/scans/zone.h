#pragma once
// Parses the machine-readable zone (MRZ) of a passport, a card or a visa, as readers deliver it (ICAO Doc 9303 parts 4
// to 7). It does no I/O.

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
  std::string number;         // the complete number, even if it continues in the optional data
  std::string family_name;    // Filler characters become spaces. Both names may be truncated.
  std::string given_name;
  std::string nationality;
  std::string birth_date;   // "1974-08-12", with XX for unknown parts; empty if the zone has no birth date
  std::string sex;          // "F", "M" or "X"
  std::string expiry_date;  // always a complete date; identity::kNoExpiry if the document never expires
};

// Whether the text looks like a zone, even if truncated or misread. It is false for all other supported document
// formats.
bool LooksLikeZone(std::string_view text);

// Parses a zone whose lines are joined by LF, CR, CR LF, spaces or nothing, in either letter case. It ignores a
// reader's labels such as "OCR Line 1:". `this_year` determines the century of two-digit years. Fails with
// InvalidArgument, whose message names the problem, such as a field with a wrong check digit, but never quotes the
// zone.
absl::StatusOr<Zone> ReadZone(std::string_view text, int this_year);

// Joins the lines of each zone in a stream of scans, where every other document takes one line. A zone with a missing
// line does not affect the next zone.
class ZoneJoiner {
 public:
  // Returns the documents that this line completes. There are at most two: an incomplete zone and the document after
  // it.
  std::vector<std::string> Add(std::string line);
  // Call it at the end of the stream. Returns the incomplete zone that was still waiting for a line, if any.
  std::vector<std::string> Finish();

 private:
  std::string held_;
  size_t lines_ = 0;
};

// Splits a text into the zones that it has, in their order.
std::vector<std::string> SplitZones(std::string_view text);

}  // namespace symbolon::passports
