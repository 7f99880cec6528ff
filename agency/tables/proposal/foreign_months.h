#pragma once
// Lets a proposal read dates whose months have names in a language that the vocabulary lacks.

#include <map>
#include <string>

#include "tables/proposal/table_sample.h"

namespace symbolon::office {

// Gives the sample's dates English months. Returns the language of each column that it has changed, by its name.
// `country` is the office's, and may be empty.
std::map<std::string, std::string> TranslateMonths(const std::string& country, TableSample& table);

}  // namespace symbolon::office
