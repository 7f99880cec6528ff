#include "identity/canonical/family_names.h"

#include <algorithm>
#include <string_view>

#include "identity/canonical/latin_name.h"

namespace symbolon::identity {
namespace {

// Not LE, which is a frequent Vietnamese name.
constexpr std::string_view kFamilyParticles[] = {
    "AL",    "BEN",   "BIN", "BINT", "BINTI", "DA",  "DAS",   "DE",  "DEL", "DELA",
    "DELLA", "DELOS", "DEN", "DER",  "DI",    "DO",  "DOS",   "DU",  "E",   "EL",
    "I",     "IBN",   "LA",  "LAS",  "LOS",   "SAN", "SANTA", "VAN", "VON", "Y"};
constexpr std::string_view kFamilySuffixes[] = {"FILHO", "II", "III", "IV", "JR", "JUNIOR", "SR"};
constexpr char kPartMark[] = "<*";

// The components of a mononym are no family names. A particle at the end is a name, as DAS in ROY<DAS.
std::vector<Bytes> FamilyParts(ByteView family_latin, ByteView given_latin) {
  if (given_latin.empty() || family_latin.empty()) return {Bytes(family_latin)};
  std::vector<Bytes> parts = NameComponents(family_latin, {});
  if (parts.size() > 1 && std::ranges::find(kFamilySuffixes, parts.back()) != std::end(kFamilySuffixes))
    parts.pop_back();
  const auto is_particle = [](const Bytes& part) {
    return std::ranges::find(kFamilyParticles, part) != std::end(kFamilyParticles);
  };
  parts.erase(std::remove_if(parts.begin(), parts.end() - 1, is_particle), parts.end() - 1);
  return parts;
}

std::vector<Bytes> FirstAndLast(const std::vector<Bytes>& parts) {
  if (parts.front() == parts.back()) return {parts.front()};
  return {parts.front(), parts.back()};
}

}  // namespace

Bytes FamilyNames(ByteView family_latin, ByteView given_latin) {
  Bytes all;
  for (const Bytes& part : FamilyParts(family_latin, given_latin)) all += (all.empty() ? "" : "<") + part;
  return all;
}

// The whole name comes last: while keys are replaced there is room for two, and other profiles find the whole name.
std::vector<Bytes> PublishedFamilyNames(ByteView family_latin, ByteView given_latin) {
  const std::vector<Bytes> parts = FamilyParts(family_latin, given_latin);
  std::vector<Bytes> values;
  if (parts.size() > 1) values = FirstAndLast(parts);
  for (Bytes& value : values) value += kPartMark;
  values.push_back(FamilyNames(family_latin, given_latin));
  return values;
}

std::vector<Bytes> AskedFamilyNames(ByteView family_latin, ByteView given_latin) {
  const std::vector<Bytes> parts = FamilyParts(family_latin, given_latin);
  std::vector<Bytes> values;
  if (parts.size() > 1) values = FirstAndLast(parts);
  if (parts.size() == 1 && !given_latin.empty()) values = {parts.front() + kPartMark};
  values.insert(values.begin(), FamilyNames(family_latin, given_latin));
  return values;
}

}  // namespace symbolon::identity
