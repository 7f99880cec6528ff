#pragma once
// Provinces and counties as people read them. Thread-safe.

#include <map>
#include <string>
#include <string_view>

namespace symbolon::office {

struct Subdivision {
  std::string name;    // in a language of the country
  std::string type;    // "Province"
  std::string parent;  // the code of the larger part to which it belongs; often empty
};
// All of Debian's package, by their codes.
const std::map<std::string, Subdivision>& AllSubdivisions();

// The name of the part of a country with this code of ISO 3166-2, such as "Ranong" for TH-85: in the language if it has a
// name of its own there, or else in that of the country. Empty when Debian's package iso-codes is not there, or does not know
// the code.
std::string SubdivisionInWords(std::string_view code, std::string_view language);

}  // namespace symbolon::office
