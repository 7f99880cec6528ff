#pragma once
// A record as its printed certificate says it, for screens: who compares the two reads the same words in the same order.

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "identity/record.h"

namespace symbolon::office {

struct WordedRow {
  std::string label;
  std::string value;
  std::string in_english;                    // of what has another script or language; else empty
  std::vector<std::string> attributes = {};  // of the record that it says
};
struct WordedSection {
  std::string heading;
  std::vector<WordedRow> rows;
};

// Only what the record has. `language` is one of kLanguages (words.h). What certificates leave out is in a last section without
// a heading, with the names of the attributes as labels.
std::vector<WordedSection> InWords(const identity::Record& record, std::string_view language);

// The headings and labels of certificates, by their keys. None if certificates have no such language.
std::map<std::string_view, std::string_view> Labels(std::string_view language);

}  // namespace symbolon::office
