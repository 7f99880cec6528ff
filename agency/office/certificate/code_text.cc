#include "office/certificate/code_text.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <vector>

#include "base/status_macros.h"
#include "identity/canonical/latin_name.h"
#include "identity/present.h"
#include "identity/travel_documents.h"

namespace symbolon::office {
namespace {

// The length of code that the square of a certificate holds with error correction M. A longer one has L, and could no longer be
// read if 2 mm of it were lost in a fold.
constexpr size_t kMostCharacters = 1540;

// What a desk compares with the paper, by importance. Numbers of registers are not among it: the paper has them as the office writes them,
// with signs that the record lacks, and 2-2023 beside 22023 looks like a forgery. Names are there as a whole or not at all. Latin letters come first, because
// every desk can read them.
constexpr std::pair<std::string_view, const char*> kByImportance[] = {
    {"birth",
     "family_name_latin given_name_latin, birth_date, sex, nationality, "
     "mother_family_name_latin mother_given_name_latin, "
     "father_family_name_latin father_given_name_latin, "
     "family_name given_name, birth_country"},
    {"death",
     "family_name_latin given_name_latin, death_date, birth_date, sex, family_name given_name, "
     "spouse_family_name_latin spouse_given_name_latin, birth_country"},
    {"marriage",
     "party_1_family_name_latin party_1_given_name_latin, "
     "party_2_family_name_latin party_2_given_name_latin, "
     "marriage_date, party_1_birth_date, party_2_birth_date, "
     "party_1_family_name party_1_given_name, party_2_family_name party_2_given_name"},
    {"identity_document",
     "family_name_latin given_name_latin, document_number, birth_date, sex, "
     "family_name given_name, nationality, document_kind, issuing_country"},
    {"travel_document",
     "family_name_latin given_name_latin, document_number, birth_date, sex, "
     "family_name given_name, nationality, issuing_state"},
    {"protection_status",
     "family_name_latin given_name_latin, status_kind, individual_number, birth_date, sex, "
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

}  // namespace

absl::StatusOr<std::string> CodeText(const identity::Credential& credential) {
  const identity::RecordType& type = *credential.record.type;
  const auto* const groups =
      std::ranges::find(kByImportance, type.name, [](const auto& of_type) { return of_type.first; });
  std::vector<std::string> names;
  // Also when the record has none: a line on the paper can be covered.
  for (const char* const end : {"expiry_date", "dissolution_date", "dissolution_kind"}) {
    if (identity::FindSlot(type, end) != nullptr) names.emplace_back(end);
  }
  // Without its code, a visa or a card would pass for a passport.
  if (!identity::SeriesOf(credential.record).empty()) names.emplace_back("document_code");
  std::string text;
  for (const absl::string_view group : absl::StrSplit(groups->second, ", ")) {
    const size_t before = names.size();
    AddNames(credential.record, group, names);
    if (names.size() == before) continue;
    ASSIGN_OR_RETURN(const identity::Presentation presentation, identity::Present(credential, names));
    std::string longer = identity::PresentationQrText(presentation);
    if (text.empty() || longer.size() <= kMostCharacters) {
      text = std::move(longer);
    } else {
      names.resize(before);  // a shorter one may still fit
    }
  }
  return text;
}

}  // namespace symbolon::office
