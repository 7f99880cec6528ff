#include "client/holders/passport_holder.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <span>

#include "identity/canonical/latin_name.h"
#include "identity/canonical/mrz.h"

namespace symbolon::passports {
namespace {

// Table 6.A lets a state choose these forms too. CanonicalLatinName writes AE, AA, OE, UE and N.
struct OtherForm {
  const char *upper, *lower, *written;
};
constexpr OtherForm kOtherForms[] = {{"Ä", "ä", "A"}, {"Å", "å", "A"},   {"Ö", "ö", "O"},
                                     {"Ü", "ü", "U"}, {"Ü", "ü", "UXX"}, {"Ñ", "ñ", "NXX"}};

// A name, and the field of the zone that has it, if any.
struct WrittenName {
  std::vector<std::string> family, given;
  std::string field;

  WrittenName(const LatinName& name, std::string name_field)
      : family(absl::StrSplit(name.family, absl::ByAnyChar(" <"), absl::SkipEmpty())),
        given(absl::StrSplit(name.given, absl::ByAnyChar(" <"), absl::SkipEmpty())),
        field(std::move(name_field)) {}

  std::string Letters() const { return absl::StrJoin(family, "") + absl::StrJoin(given, ""); }
  std::string Uncut() const { return absl::StrJoin(family, "<") + "<<" + absl::StrJoin(given, "<"); }
  // Doc 9303 ends a cut name with a letter. Some printers simply cut, and may leave a filler there.
  bool MayBeCut() const { return !field.empty() && !field.ends_with(given.empty() ? "<<<" : "<<"); }
};

// States divide the same words differently, but LI NAN is not LIN AN.
bool FamilyNameEndsWithWordOf(const WrittenName& name, const WrittenName& other) {
  const size_t end = absl::StrJoin(name.family, "").size();
  size_t at = 0;
  for (const auto* const words : {&other.family, &other.given}) {
    for (const std::string& word : *words) at += at < end ? word.size() : 0;
  }
  return at == end;
}

// A state may shorten each word, and leave out the later words of both the family name and the given name.
bool IsShortFor(const std::vector<std::string>& few, const std::vector<std::string>& all, bool is_also_cut) {
  const auto fits = [&](const std::string& part, const std::string& word) {
    return word.starts_with(part) || (is_also_cut && part.starts_with(word));
  };
  const auto [in_few, in_all] = std::ranges::mismatch(few, all, fits);
  return in_few == few.end() || (is_also_cut && in_all == all.end());
}

Agreement CompareAsCut(const WrittenName& cut, const WrittenName& whole) {
  if (!cut.MayBeCut() || !IsShortFor(cut.family, whole.family, whole.MayBeCut()) ||
      !IsShortFor(cut.given, whole.given, whole.MayBeCut()))
    return Agreement::kDiffers;
  // A printer that leaves a filler has shortened no word.
  return !cut.field.ends_with('<') || whole.Uncut().starts_with(cut.field) ? Agreement::kSame
                                                                           : Agreement::kSimilar;
}

Agreement CompareNames(const WrittenName& a, const WrittenName& b) {
  if (a.Letters() != b.Letters()) return std::min(CompareAsCut(a, b), CompareAsCut(b, a));
  return FamilyNameEndsWithWordOf(a, b) || FamilyNameEndsWithWordOf(b, a) ? Agreement::kSame
                                                                          : Agreement::kSimilar;
}

// The division is a guess, so it must end the family name exactly where the other name does.
Agreement CompareAsDivided(const WrittenName& divided, const WrittenName& other) {
  const bool is_same = divided.Letters() == other.Letters() &&
                       absl::StrJoin(divided.family, "") == absl::StrJoin(other.family, "");
  return is_same ? Agreement::kSame : CompareAsCut(other, divided);
}

// An undivided name may begin with the family name or with the given names, so each division is tried in both orders.
Agreement CompareWithDivisions(const WrittenName& whole, const WrittenName& other) {
  Agreement best = Agreement::kDiffers;
  if (!whole.given.empty() || other.given.empty() || whole.MayBeCut()) return best;
  const std::span<const std::string> words = whole.family;
  for (size_t count = 1; count < words.size(); ++count) {
    const std::string front = absl::StrJoin(words.first(count), " ");
    const std::string back = absl::StrJoin(words.subspan(count), " ");
    best = std::min({best, CompareAsDivided({{front, back}, whole.field}, other),
                     CompareAsDivided({{back, front}, whole.field}, other)});
  }
  return best;
}

bool MayBeEqual(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, [](char x, char y) { return x == y || x == 'X' || y == 'X'; });
}

Agreement CompareBirthDates(std::string_view a, std::string_view b) {
  constexpr size_t kDigitsOfCentury = 2;
  a.remove_prefix(std::min(a.size(), kDigitsOfCentury));
  b.remove_prefix(kDigitsOfCentury);
  return a == b ? Agreement::kSame : MayBeEqual(a, b) ? Agreement::kSimilar : Agreement::kDiffers;
}

}  // namespace

Holder HolderOf(const Zone& zone) {
  return {.names = {{zone.family_name, zone.given_name}},
          .name_field = zone.mrz.empty() ? "" : identity::FieldsOfMrz(zone.mrz).name,
          .birth_date = zone.birth_date.empty() ? "XXXX-XX-XX" : zone.birth_date,
          .sex = zone.sex};
}

std::vector<std::string> LatinSpellings(std::string_view name) {
  std::vector<std::string> forms = {std::string(name)};
  for (const auto& [upper, lower, written] : kOtherForms) {
    for (size_t i = forms.size(); i-- > 0;) {
      std::string form = forms[i];
      if (absl::StrReplaceAll({{upper, written}, {lower, written}}, &form) > 0) forms.push_back(form);
    }
  }
  std::vector<std::string> spellings;
  for (const std::string& form : forms) {
    const identity::Canonical<Bytes> latin = identity::CanonicalLatinName(form);
    if (latin.ok() && !latin->empty()) spellings.push_back(*latin);
  }
  return spellings;
}

HolderAgreement CompareHolder(const Holder& holder, const Zone& passport) {
  const Holder shown = HolderOf(passport);
  const WrittenName in_passport(shown.names.front(), shown.name_field);
  HolderAgreement found;
  for (const LatinName& name : holder.names) {
    const WrittenName on_paper(name, holder.name_field);
    found.name =
        std::min({found.name, CompareNames(on_paper, in_passport),
                  CompareWithDivisions(on_paper, in_passport), CompareWithDivisions(in_passport, on_paper)});
  }
  if (!holder.birth_date.empty()) found.birth_date = CompareBirthDates(holder.birth_date, shown.birth_date);
  if (!holder.sex.empty())
    found.sex = MayBeEqual(holder.sex, shown.sex) ? Agreement::kSame : Agreement::kDiffers;
  return found;
}

}  // namespace symbolon::passports
