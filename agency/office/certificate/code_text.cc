#include "office/certificate/code_text.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <vector>

#include "base/status_macros.h"
#include "client/holders/passport_holder.h"
#include "identity/canonical/latin_name.h"
#include "identity/present.h"
#include "identity/travel_documents.h"
#include "office/certificate/code_path.h"
#include "office/certificate/whole_name.h"

namespace symbolon::office {
namespace {

// The length of code that the usual square of a certificate holds with error correction M. Only promised attributes may
// weaken that, because a code with L can no longer be read if 2 mm of it are lost in a fold.
constexpr size_t kMostCharacters = 1540;

// What a desk compares with the paper, by importance. Numbers of registers are not among it: the paper has them as the office writes them,
// with signs that the record lacks, and 2-2023 beside 22023 looks like a forgery. Names are there as a whole or not at all. Latin letters come first, because
// every desk can read them.
struct AttributesByImportance {
  std::string_view type;
  const char* promised;  // by docs/guides/certificates.md
  const char* further;
};
constexpr AttributesByImportance kByImportance[] = {
    {"birth",
     "family_name_latin given_name_latin, birth_date, sex, nationality, "
     "mother_family_name_latin mother_given_name_latin, "
     "father_family_name_latin father_given_name_latin",
     "family_name given_name, birth_country"},
    {"death", "family_name_latin given_name_latin, death_date, birth_date, sex",
     "family_name given_name, spouse_family_name_latin spouse_given_name_latin, birth_country"},
    {"marriage",
     "party_1_family_name_latin party_1_given_name_latin, "
     "party_2_family_name_latin party_2_given_name_latin, marriage_date",
     "party_1_family_name party_1_given_name, party_2_family_name party_2_given_name"},
    {"identity_document", "family_name_latin given_name_latin, document_number, birth_date, sex",
     "family_name given_name, nationality, document_kind, issuing_country"},
    {"travel_document", "family_name_latin given_name_latin, document_number, birth_date, sex",
     "family_name given_name, nationality, issuing_state"},
    {"protection_status",
     "family_name_latin given_name_latin, status_kind, individual_number, birth_date, sex",
     "family_name given_name, nationality, granting_country"},
};
constexpr std::string_view kLatin = "_latin";

const std::optional<Bytes>& ValueIn(const identity::Record& record, std::string_view name) {
  static const std::optional<Bytes> kNone;
  const identity::Slot* const slot = identity::FindSlot(*record.type, name);
  return slot == nullptr ? kNone : record.values[slot->number];
}

// "Kouassi" says no more than KOUASSI.
bool SaysNoMoreThanLatin(const identity::Record& record, const std::string& name) {
  const std::optional<Bytes>& latin = ValueIn(record, name + std::string(kLatin));
  const std::optional<Bytes>& own = ValueIn(record, name);
  if (!latin || !own || !absl::ascii_isalpha(own->front())) return false;
  const auto in_latin = identity::CanonicalLatinName(*own);
  return in_latin.ok() && *in_latin == *latin;
}

// Those of `group` that the record has and that add something to `names`. If a name is not known in Latin letters, it is there as
// it was registered.
void AddNames(const identity::Record& record, absl::string_view group, std::vector<std::string>& names) {
  for (const absl::string_view wanted : absl::StrSplit(group, ' ')) {
    std::string name(wanted);
    if (!ValueIn(record, name) && name.ends_with(kLatin)) name.resize(name.size() - kLatin.size());
    const bool is_new = std::ranges::count(names, name) == 0 && !SaysNoMoreThanLatin(record, name);
    if (ValueIn(record, name) && is_new) names.push_back(name);
  }
}

// Returns the attributes that no code may lack.
std::vector<std::string> IndispensableNames(const identity::Record& record) {
  std::vector<std::string> names;
  // They are shown also when the record has none, because a line on the paper can be covered.
  for (const char* const end : {"expiry_date", "dissolution_date", "dissolution_kind"}) {
    if (identity::FindSlot(*record.type, end) != nullptr) names.emplace_back(end);
  }
  // Without its code, a visa or a card would pass for a passport.
  if (!identity::SeriesOf(record).empty()) names.emplace_back("document_code");
  return names;
}

// A single name fits a passport, and is not called a family name, only if the code proves that there is no other.
void AddAbsentGivenName(const identity::Record& record, std::string_view person,
                        std::vector<std::string>& names) {
  const auto has = [&](const std::string& name) { return ValueIn(record, name).has_value(); };
  const NameAttributes name = NameAttributesOf(person);
  if (has(name.given + "_latin") || has(name.family) == has(name.given)) return;
  if (has(name.family + "_latin")) {
    names.push_back(name.given + "_latin");
  } else if (has(name.family)) {
    names.push_back(name.given);
  }
}

// Returns what a comparison with a passport needs, by importance.
std::vector<std::string> NamesForPassport(const identity::Record& record) {
  std::vector<std::string> names = {"party_1_birth_date", "party_2_birth_date", "party_1_family_name_after",
                                    "party_2_family_name_after"};
  std::erase_if(names, [&](const std::string& name) { return !ValueIn(record, name); });
  for (const std::string person : {"", "party_1_", "party_2_"}) {
    AddAbsentGivenName(record, person, names);
    // MUELLER fits MULLER only beside Müller.
    for (const char* const name : {"family_name", "given_name"}) {
      if (passports::LatinSpellings(record.Get(person + name)).size() > 1) names.push_back(person + name);
    }
  }
  return names;
}

// Returns what proves that the names of relatives are whole names.
std::vector<std::string> NamesForLabels(const identity::Record& record) {
  std::vector<std::string> names;
  for (const char* const relative : {"mother_", "father_", "spouse_"})
    AddAbsentGivenName(record, relative, names);
  return names;
}

absl::StatusOr<std::string> TextShowing(const identity::Credential& credential,
                                        const std::vector<std::string>& names) {
  ASSIGN_OR_RETURN(const identity::Presentation presentation, identity::Present(credential, names));
  return identity::PresentationQrText(presentation);
}

// Adds each of `groups` to `names` and `text` if the code keeps its usual size. An empty text takes any group.
absl::Status AddWhatFits(const identity::Credential& credential, const char* groups,
                         std::vector<std::string>& names, std::string& text) {
  for (const absl::string_view group : absl::StrSplit(groups, ", ")) {
    const size_t before = names.size();
    AddNames(credential.record, group, names);
    if (names.size() == before) continue;
    ASSIGN_OR_RETURN(std::string longer, TextShowing(credential, names));
    if (text.empty() || longer.size() <= kMostCharacters) {
      text = std::move(longer);
    } else {
      names.resize(before);  // A shorter group may still fit.
    }
  }
  return absl::OkStatus();
}

// Adds each of `wanted` to `names` and `text` if the square still allows error correction M.
absl::Status AddWhileStrong(const identity::Credential& credential, const std::vector<std::string>& wanted,
                            double side, std::vector<std::string>& names, std::string& text) {
  for (const std::string& name : wanted) {
    if (std::ranges::count(names, name) > 0) continue;
    names.push_back(name);
    ASSIGN_OR_RETURN(std::string longer, TextShowing(credential, names));
    const absl::StatusOr<CodePath> grown =
        longer.size() > kMostCharacters ? DrawCode(longer, side) : CodePath();
    if (grown.ok() && !grown->is_weak) {
      text = std::move(longer);
    } else {
      names.pop_back();
    }
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<CertificateCode> CodeOf(const identity::Credential& credential, double side) {
  const identity::Record& record = credential.record;
  const auto& attributes =
      *std::ranges::find(kByImportance, record.type->name, &AttributesByImportance::type);
  std::vector<std::string> promised = IndispensableNames(record);
  for (const absl::string_view group : absl::StrSplit(attributes.promised, ", "))
    AddNames(record, group, promised);

  CertificateCode code;
  std::vector<std::string> shown = promised;
  ASSIGN_OR_RETURN(code.text, TextShowing(credential, shown));
  const absl::StatusOr<CodePath> grown =
      code.text.size() > kMostCharacters ? DrawCode(code.text, side) : CodePath();
  code.is_weak = grown.ok() && grown->is_weak;
  if (!grown.ok()) {
    shown = IndispensableNames(record);
    code.text.clear();
    RETURN_IF_ERROR(AddWhatFits(credential, attributes.promised, shown, code.text));
  }
  if (!code.is_weak)
    RETURN_IF_ERROR(AddWhileStrong(credential, NamesForPassport(record), side, shown, code.text));
  RETURN_IF_ERROR(AddWhatFits(credential, attributes.further, shown, code.text));
  // A label comes last, so that it takes no room from a value.
  if (!code.is_weak)
    RETURN_IF_ERROR(AddWhileStrong(credential, NamesForLabels(record), side, shown, code.text));
  for (std::string& name : promised) {
    if (std::ranges::count(shown, name) == 0) code.left_out.push_back(std::move(name));
  }
  return code;
}

}  // namespace symbolon::office
