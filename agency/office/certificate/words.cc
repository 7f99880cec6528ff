#include "office/certificate/words.h"

#include <algorithm>

namespace symbolon::office {

const Language* FindLanguage(std::string_view code) {
  const auto found = std::ranges::find(kLanguages, code, &Language::code);
  return found == kLanguages.end() ? nullptr : &*found;
}

std::string_view WordFor(std::string_view key, const Language& language) {
  const size_t column = static_cast<size_t>(&language - kLanguages.data());
  for (const auto& table : {kLabelMeanings, kTokenMeanings}) {
    const auto found = std::ranges::find(table, key, &Meaning::key);
    if (found != table.end()) return found->words[column];
  }
  return {};
}

}  // namespace symbolon::office
