// How often the look-up profile `heard` finds people whose names an office writes as it hears them, and how often
// it finds somebody else. Prints the figures for each language.

#include "identity/canonical/heard_name.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <random>
#include <set>
#include <sstream>
#include <unordered_map>

#include "identity/canonical/family_names.h"

namespace symbolon::identity {
namespace {

// A line of tests/vectors/name_spellings.csv, which samples/name_spellings.py writes.
struct Name {
  bool held_out;  // the rules were made without it
  double share;   // of 1,000 people
  std::vector<Bytes> spellings;
};

// "male", "female", "family", "middle_male" and "middle_female" names of each language.
std::map<std::string, std::map<std::string, std::vector<Name>>> ReadNames() {
  std::map<std::string, std::map<std::string, std::vector<Name>>> names;
  std::ifstream in(SYMBOLON_SOURCE_DIR "/tests/vectors/name_spellings.csv");
  std::string half, language, kind, share, spellings;
  std::getline(in, half);
  while (std::getline(in, half, ',') && std::getline(in, language, ',') && std::getline(in, kind, ',') &&
         std::getline(in, share, ',') && std::getline(in, spellings)) {
    Name name{half == "1", std::stod(share), {}};
    std::istringstream words(spellings);
    for (Bytes word; words >> word;) name.spellings.push_back(word);
    names[language][kind].push_back(std::move(name));
  }
  return names;
}

struct Language {
  std::string name;
  std::vector<std::vector<std::string>>
      ways;               // to be called, all equally frequent; "" is the sex of the person
  int places;             // of birth: so many of one size would tell people apart as well as the real ones
  bool in_latin_letters;  // registers then have the first spelling
};

const std::vector<Language> kLanguages = {
    {"arabic", {{"", "family"}, {"", "male", "family"}, {"", "male", "family"}}, 15, false},
    {"persian", {{"", "family"}, {"", "family"}, {"", "", "family"}}, 17, false},
    {"russian", {{"", "family"}}, 40, false},
    {"spanish", {{"", "family", "family"}, {"", "", "family", "family"}}, 10, true},
    {"french", {{"", "family"}, {"", "family"}, {"", "", "family"}}, 11, true},
    {"vietnamese", {{"family", "middle_", ""}, {"family", "middle_", "", ""}}, 38, true},
    {"thai", {{"", "family"}}, 45, false},
    {"bengali", {{"", "family"}, {"", "", "family"}}, 38, false},
    {"burmese", {{"", ""}, {"", "", ""}, {"", "", ""}, {"", "", "", ""}}, 11, false},
};

bool IsAsked(const Bytes& registered, const std::vector<Bytes>& variants) {
  return std::find(variants.begin(), variants.end(), registered) != variants.end();
}

TEST(HeardName, FindsNineOfTenSpellingsWithAtMostEightEvaluations) {
  const auto names = ReadNames();
  int all = 0, all_found = 0;
  for (const Language& language : kLanguages) {
    int count = 0, at_once = 0, found = 0;
    for (const auto& [kind, list] : names.at(language.name)) {
      for (const Name& name : list) {
        const std::set<Bytes> spellings(name.spellings.begin(), name.spellings.end());
        for (const Bytes& registered : spellings) {
          if (!name.held_out || (language.in_latin_letters && registered != name.spellings[0])) continue;
          for (const Bytes& written : spellings) {
            if (written == registered) continue;
            const std::vector<Bytes> asked = HeardNameVariants(written, {});
            ASSERT_LE(asked.size(), 8u);
            ++count;
            at_once += asked[0] == HeardName(registered, {});
            found += IsAsked(HeardName(registered, {}), asked);
          }
        }
      }
    }
    fmt::print("{:<10} {:5} spellings, found at once {:.2f}, in the end {:.2f}\n", language.name, count,
               1.0 * at_once / count, 1.0 * found / count);
    EXPECT_GT(found, 0.75 * count) << language.name;
    all += count;
    all_found += found;
  }
  EXPECT_GT(all, 3000);
  EXPECT_GT(all_found, 0.9 * all);
}

// People of one language. Not every name is in the list: other ones are made of two that are.
class People {
 public:
  People(const Language& language, const std::map<std::string, std::vector<Name>>& names)
      : language_(language), names_(names) {}

  struct Person {
    Bytes registered, written;  // by two offices
    std::string sex_and_place;
    // The same names again: those in the register, and those at the desk.
    std::vector<Bytes> family[2] = {};
    Bytes given[2] = {};
  };

  Person Next() {
    const std::string sex = Below(2) == 0 ? "male" : "female";
    const size_t offices = names_.at(sex)[0].spellings.size();
    const size_t registrar = language_.in_latin_letters ? 0 : Below(offices);
    const size_t desk = Below(offices);
    Person person{{}, {}, fmt::format("{} {}", sex, Below(language_.places))};
    for (const std::string& kind : language_.ways[Below(language_.ways.size())]) {
      const std::vector<Bytes> name = Draw(kind.empty() || kind.ends_with('_') ? kind + sex : kind);
      person.registered += (person.registered.empty() ? "" : "<") + name[registrar];
      person.written += (person.written.empty() ? "" : "<") + name[desk];
      for (const int side : {0, 1}) {
        const Bytes& spelling = name[side == 0 ? registrar : desk];
        if (kind == "family") {
          person.family[side].push_back(spelling);
        } else {
          person.given[side] += (person.given[side].empty() ? "" : "<") + spelling;
        }
      }
    }
    return person;
  }

 private:
  size_t Below(size_t n) { return random_() % n; }

  std::vector<Bytes> Draw(const std::string& kind) {
    const std::vector<Name>& names = names_.at(kind);
    double total = 0;
    for (const Name& name : names) total += name.share;
    double at = std::uniform_real_distribution<>(0, std::max(total, 1000.0))(random_);
    for (const Name& name : names) {
      if ((at -= name.share) < 0) return name.spellings;
    }
    std::vector<Bytes> rare = names[Below(names.size())].spellings;
    const std::vector<Bytes>& other = names[Below(names.size())].spellings;
    for (size_t i = 0; i < rare.size(); ++i)
      rare[i] = rare[i].substr(0, (rare[i].size() + 1) / 2) + other[i].substr(other[i].size() / 2);
    return rare;
  }

  const Language& language_;
  const std::map<std::string, std::vector<Name>>& names_;
  std::mt19937_64 random_{1};
};

// The ledger has a million people, born on any day of 80 years. Whom the desk looks for is not among them.
TEST(HeardName, FindsAStrangerInFewerThanOneOf10000Lookups) {
  constexpr int kRegistered = 20'000, kLookups = 1'000, kDays = 80 * 365;
  const auto names = ReadNames();
  double strangers = 0;
  for (const Language& language : kLanguages) {
    People people(language, names.at(language.name));
    std::unordered_map<Bytes, int> ledger;
    for (int i = 0; i < kRegistered; ++i) {
      const People::Person person = people.Next();
      ++ledger[HeardName(person.registered, {}) + person.sex_and_place];
    }
    int found = 0;
    for (int i = 0; i < kLookups; ++i) {
      const People::Person person = people.Next();
      for (const Bytes& asked : HeardNameVariants(person.written, {})) {
        const auto same = ledger.find(asked + person.sex_and_place);
        if (same != ledger.end()) found += same->second;
      }
    }
    const double in_own_ledger = 1e6 / kRegistered * found / kLookups / kDays;
    fmt::print("{:<10} {:.2f} strangers in 10,000 look-ups if all speak it\n", language.name,
               1e4 * in_own_ledger);
    // Each language has an equal part of the ledger and of the look-ups.
    strangers += in_own_ledger / std::size(kLanguages) / std::size(kLanguages);
  }
  fmt::print("together   {:.2f}\n", 1e4 * strangers);
  EXPECT_LT(strangers, 1e-4);
}

// The values of one_family_name, with the other fields behind them. Side 0 is the register, and 1 the desk.
std::vector<Bytes> ByOneFamilyName(const People::Person& person, int side, bool is_short, size_t turn) {
  std::vector<Bytes> family = person.family[side];
  if (is_short && family.size() == 2) family = {Bytes(family[turn % 2])};
  const Bytes given = family.empty() ? "" : person.given[side];
  const Bytes whole = family.empty() ? person.given[side] : fmt::format("{}", fmt::join(family, "<"));
  std::vector<Bytes> values = side == 0 ? PublishedFamilyNames(whole, given) : AskedFamilyNames(whole, given);
  for (Bytes& value : values) value += " " + given + " " + person.sex_and_place[0];
  return values;
}

// The same ledger, asked by one_family_name, which needs no place. Either the register or the desk has only one of two names.
TEST(HeardName, OneFamilyNameFindsNoMoreStrangers) {
  constexpr size_t kRegistered = 10'000, kLookups = 3'000, kDays = 80 * 365;
  const auto names = ReadNames();
  double strangers[2] = {};
  for (const Language& language : kLanguages) {
    People people(language, names.at(language.name));
    std::vector<People::Person> all(kRegistered + kLookups);
    for (People::Person& person : all) person = people.Next();
    for (const int short_side : {0, 1}) {
      std::unordered_map<Bytes, int> ledger;
      int found = 0;
      for (size_t i = 0; i < all.size(); ++i) {
        const int side = i < kRegistered ? 0 : 1;
        for (const Bytes& value : ByOneFamilyName(all[i], side, side == short_side, i)) {
          if (side == 0) ++ledger[value];
          if (side == 1) found += ledger[value];
        }
      }
      const double in_own_ledger = 1e6 / kRegistered * found / kLookups / kDays;
      fmt::print("{:<10} {:.2f} strangers in 10,000 look-ups if all speak it\n", language.name,
                 1e4 * in_own_ledger);
      strangers[short_side] += in_own_ledger / std::size(kLanguages) / std::size(kLanguages);
    }
  }
  fmt::print("together   {:.2f} with one name in the register, {:.2f} at the desk\n", 1e4 * strangers[0],
             1e4 * strangers[1]);
  EXPECT_LT(std::max(strangers[0], strangers[1]), 0.35e-4)
      << "docs/specification/records.md says 0.3 of 10,000";
}

}  // namespace
}  // namespace symbolon::identity
