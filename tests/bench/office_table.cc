#include "tests/bench/office_table.h"

#include <fmt/format.h>

#include <array>
#include <cmath>
#include <iterator>
#include <random>
#include <string_view>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::bench {

std::string DrawName(std::mt19937_64& random, double names) {
  constexpr std::array<std::string_view, 32> kSyllables = {
      "na",  "ri",   "ko",  "ma",  "sa",  "len", "do",  "vi",  "tan", "be",  "lu",
      "mor", "chai", "pe",  "gon", "si",  "ra",  "hos", "min", "to",  "yen", "wi",
      "suk", "ja",   "fer", "ni",  "kha", "los", "dé",  "mü",  "ño",  "ar"};
  constexpr std::array<std::string_view, 16> kFirst = {"Al", "Ba",  "Che", "Di", "Es", "Fa", "Gu",  "Ha",
                                                       "Jo", "Kri", "Le",  "Ma", "No", "Pa", "Sri", "Tho"};
  auto rank = static_cast<uint64_t>(std::pow(names, std::uniform_real_distribution()(random)));
  std::string name(kFirst[rank % kFirst.size()]);
  rank /= kFirst.size();
  do {
    name += kSyllables[rank % kSyllables.size()];
    rank /= kSyllables.size();
  } while (rank > 0);
  return name;
}

std::map<std::string, std::string> DrawBirth(uint64_t number) {
  std::mt19937_64 random(number);
  const uint64_t year = 1940 + random() % 84, month = 1 + random() % 12, day = 1 + random() % 28;
  return {{"registration_number", fmt::format("88{:010}", number)},
          {"registration_date", "2024-03-01"},
          {"family_name", DrawName(random, kFamilyNames)},
          {"given_name", DrawName(random, kGivenNames)},
          {"sex", random() % 2 == 0 ? "F" : "M"},
          {"birth_date", fmt::format("{}-{:02}-{:02}", year, month, day)},
          {"birth_country", "THA"}};
}

const char kBirthsMapping[] = R"(version = 4
source = "Civil register"
record_type = "birth"
keep_years = 100
[fields]
registration_number = { column = "number" }
registration_date = { column = "registered" }
family_name = { column = "family" }
given_name = { column = "given" }
sex = { column = "sex" }
birth_date = { column = "born" }
birth_country = { const = "THA" }
mother_family_name_latin = { column = "mother_family" }
mother_given_name_latin = { column = "mother_given" }
)";

absl::Status WriteBirths(const std::string& file, uint64_t first_number, uint64_t births) {
  constexpr size_t kBytesAtOnce = 1 << 20;
  ASSIGN_OR_RETURN(files::GrowingFile table, files::GrowingFile::Create(file));
  std::mt19937_64 random(first_number);
  std::string text = "number,registered,family,given,sex,born,mother_family,mother_given\n";
  for (uint64_t number = first_number; number < first_number + births; ++number) {
    const uint64_t year = 1940 + random() % 85, month = 1 + random() % 11, day = 1 + random() % 28;
    const char sex = random() % 2 == 0 ? 'F' : 'M';
    const std::array<std::string, 4> names = {DrawName(random, kFamilyNames), DrawName(random, kGivenNames),
                                              DrawName(random, kFamilyNames), DrawName(random, kGivenNames)};
    fmt::format_to(std::back_inserter(text), "99{:010},{}-{:02}-{:02},{},{},{},{}-{:02}-{:02},{},{}\n",
                   number, year, month + 1, day, names[0], names[1], sex, year, month, day, names[2],
                   names[3]);
    if (text.size() < kBytesAtOnce) continue;
    RETURN_IF_ERROR(table.Append(text));
    text.clear();
  }
  RETURN_IF_ERROR(table.Append(text));
  return table.Finish();
}

}  // namespace symbolon::bench
