#include "client/judge/certificate_holder.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <tuple>

#include "client/holders/passport_holder.h"
#include "client/passports/passport.h"
#include "identity/canonical/date.h"
#include "identity/travel_documents.h"

namespace symbolon {
namespace {

using passports::LatinSpellings;
using Spellings = std::vector<std::string>;

// The disclosed attributes of one person. An attribute that is proved to have no value is an empty text.
class PersonLines {
 public:
  PersonLines(const identity::PresentationFacts& facts, std::string_view party)
      : facts_(facts), prefix_(party.empty() ? "" : std::string(party) + "_") {}

  bool Has(const char* name) const { return Find(name) != facts_.attributes.end(); }
  std::string Get(const char* name) const { return Has(name) ? Find(name)->value.value_or("") : ""; }

 private:
  std::vector<identity::DisclosedAttribute>::const_iterator Find(const char* name) const {
    return std::ranges::find(facts_.attributes, prefix_ + name, [](const auto& a) { return a.slot->name; });
  }

  const identity::PresentationFacts& facts_;
  const std::string prefix_;
};

void AddEachPair(const Spellings& families, const Spellings& givens, passports::Holder& holder) {
  for (const std::string& family : families) {
    for (const std::string& given : givens) holder.names.push_back({family, given});
  }
}

// MUELLER does not show whether it stands for Müller, and MICHAEL is not MICHAL. So only a name that is disclosed as
// it was registered has other spellings.
void AddLatinNames(const PersonLines& lines, passports::Holder& holder) {
  const std::string family = lines.Get("family_name_latin"), given = lines.Get("given_name_latin");
  const bool has_two_names = !lines.Get("family_name").empty() && !lines.Get("given_name").empty();
  if (family.empty() || !lines.Has("given_name_latin") || (given.empty() && has_two_names)) return;
  Spellings families = LatinSpellings(lines.Get("family_name"));
  families.push_back(family);
  std::ranges::move(LatinSpellings(lines.Get("family_name_after")), std::back_inserter(families));
  Spellings givens = given.empty() ? Spellings() : LatinSpellings(lines.Get("given_name"));
  givens.push_back(given);
  AddEachPair(families, givens, holder);
}

void AddRegisteredNames(const PersonLines& lines, passports::Holder& holder) {
  if (!lines.Has("family_name") || !lines.Has("given_name")) return;
  const std::string family = lines.Get("family_name"), given = lines.Get("given_name");
  if (family.empty() || given.empty()) return AddEachPair(LatinSpellings(family + given), {""}, holder);
  AddEachPair(LatinSpellings(family), LatinSpellings(given), holder);
}

passports::Holder HolderIn(const PersonLines& lines) {
  passports::Holder holder{.sex = lines.Get("sex")};
  // Two unknown dates are not the same date.
  const auto born = identity::ParseCanonicalDate(lines.Get("birth_date"));
  if (born && born->year) holder.birth_date = lines.Get("birth_date");
  AddLatinNames(lines, holder);
  AddRegisteredNames(lines, holder);
  return holder;
}

HolderMatch MatchPerson(const identity::PresentationFacts& facts, std::string_view party,
                        const passports::Zone& passport) {
  using enum passports::Agreement;
  const passports::HolderAgreement found = CompareHolder(HolderIn({facts, party}), passport);
  HolderMatch match{.party = party};
  for (const auto& [line, agreement] :
       {std::pair("name", found.name), {"birth_date", found.birth_date}, {"sex", found.sex}}) {
    if (agreement != kSame) (agreement == kUnknown ? match.not_disclosed : match.differences).push_back(line);
  }
  if (passport.kind != identity::kPassportKind) match.differences.emplace_back("document_kind");
  match.matches = match.differences.empty() && found.name == kSame && found.birth_date == kSame &&
                  (found.sex == kSame || !party.empty());
  return match;
}

}  // namespace

VerdictPart HolderMatch::Part() const {
  if (matches) return {};
  std::vector<std::string> lines(differences.begin(), differences.end());
  for (const std::string_view line : not_disclosed) lines.push_back(fmt::format("{} not disclosed", line));
  return {PaperReason::kPassportDiffers, fmt::to_string(fmt::join(lines, ", ")), VerdictPart::kLeading,
          VerdictPart::kComparison};
}

HolderMatch MatchHolder(const identity::PresentationFacts& facts, const passports::Zone& passport) {
  if (facts.record_type->name != "marriage") return MatchPerson(facts, "", passport);
  // A party of whom nothing is disclosed has no differences either, so the agreements count first.
  const auto distance = [](const HolderMatch& match) {
    return std::tuple(!match.matches, match.differences.size() + match.not_disclosed.size(),
                      match.differences.size());
  };
  return std::ranges::min({MatchPerson(facts, "party_1", passport), MatchPerson(facts, "party_2", passport)},
                          {}, distance);
}

Json HolderJson(const CheckedHolder& holder) {
  Json json = {{"matches", holder.match.matches}, {"record_reason", holder.record_reason.name()}};
  if (!holder.passport) return json;
  json.update(
      {{"differences", holder.match.differences},
       {"not_disclosed", holder.match.not_disclosed},
       {"namesakes_pass", true},
       {"passport", passports::ZoneJson(*holder.passport)},
       {"passport_expired", holder.passport_has_expired},
       {"passport_reason", holder.passport_check ? holder.passport_check->reason.name() : "unchecked"}});
  if (!holder.match.party.empty()) json["party"] = holder.match.party;
  return json;
}

}  // namespace symbolon
