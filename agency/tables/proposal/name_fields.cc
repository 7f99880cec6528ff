#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <unicode/uscript.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/name_titles.h"
#include "identity/canonical/unicode.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/table_warnings.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

using NameColumns = std::vector<const ColumnFacts*>;

bool IsInAnotherAlphabet(const SampleColumn& column) {
  size_t others = 0;
  for (const auto& [text, rows] : column.values) {
    const identity::Canonical<std::u32string> points = identity::DecodeUtf8(text);
    others += points.ok() && !std::all_of(points->begin(), points->end(), identity::IsLatinOrCommon);
  }
  return others * 2 > column.values.size();
}

// Japanese is written in three.
UScriptCode ScriptOf(const std::string& text) {
  const std::u32string points = identity::DecodeUtf8(text).ok() ? *identity::DecodeUtf8(text) : U"";
  const auto letter = std::ranges::find_if(points, identity::IsLetter);
  if (letter == points.end() || IsNone(text)) return USCRIPT_UNKNOWN;
  UErrorCode error = U_ZERO_ERROR;
  const UScriptCode script = uscript_getScript(static_cast<UChar32>(*letter), &error);
  return script == USCRIPT_HIRAGANA || script == USCRIPT_KATAKANA ? USCRIPT_HAN : script;
}

bool IsMostlyLatin(const ColumnFacts& facts) {
  const auto& values = facts.column->values;
  return std::ranges::count(values, USCRIPT_LATIN, [](const auto& value) { return ScriptOf(value.first); }) *
             2 >
         std::ssize(values);
}

// In most rows that have both.
bool HaveTwoScripts(const ColumnFacts& one, const ColumnFacts& other, const TableSample& table) {
  std::ptrdiff_t balance = 0;
  for (const std::vector<std::string>& row : table.rows) {
    const UScriptCode first = ScriptOf(row[one.column - table.columns.data()]),
                      second = ScriptOf(row[other.column - table.columns.data()]);
    if (first != USCRIPT_UNKNOWN && second != USCRIPT_UNKNOWN) balance += first == second ? -1 : 1;
  }
  return balance > 0;
}

bool SomeRowIsEmpty(const NameColumns& columns, const TableSample& table) {
  return std::all_of(columns.begin(), columns.end(),
                     [&](const ColumnFacts* c) { return c->column->filled < table.rows.size(); });
}

// "Apellido materno" and "other names" come after the other column, wherever they are in the table.
bool ComesSecond(const ColumnFacts* facts) {
  const std::string name = " " + Folded(facts->column->name) + " ";
  return std::ranges::any_of(std::initializer_list<const char*>{"MATERNO ", " SEGUNDO", " SECOND", " OTHER"},
                             [&](const char* word) { return name.find(word) != std::string::npos; });
}

bool IsFormerName(const ColumnFacts* facts) {
  const std::string name = " " + Folded(facts->column->name) + " ";
  return std::ranges::any_of(
      std::initializer_list<const char*>{" MAIDEN ", " NOM DE NAISSANCE ", " PATRONYMIQUE ", " JEUNE FILLE ",
                                         " FORMER ", " PREVIOUS ", " ORIGINAL ", " SOLTERA ", " SOLTEIRA "},
      [&](const char* word) { return name.find(word) != std::string::npos; });
}

std::string Letters(const std::string& cell) {
  std::string letters = Folded(cell);
  std::erase(letters, ' ');
  return letters;
}

// "Müller" is "Muller" without accents, and "MUELLER" in a passport.
bool HaveSameLetters(const std::string& one, const std::string& other) {
  const identity::Canonical<Bytes> first = identity::CanonicalLatinName(one),
                                   second = identity::CanonicalLatinName(other);
  return Letters(one) == Letters(other) || (first.ok() && second.ok() && *first == *second);
}

// One has all words of the other, or another script, or most of its letters in their order: "Mohamed" and "Muhammad".
bool AreSpelledAlike(const std::string& one, const std::string& other) {
  const std::set<std::string> words = absl::StrSplit(Folded(one), ' '),
                              others = absl::StrSplit(Folded(other), ' ');
  if (std::ranges::includes(words, others) || std::ranges::includes(others, words) ||
      ScriptOf(one) != ScriptOf(other))
    return true;
  const std::u32string first = *identity::DecodeUtf8(Letters(one)),
                       second = *identity::DecodeUtf8(Letters(other));
  std::vector<size_t> common(second.size() +
                             1);  // the longest common subsequence with each start of `second`
  for (const char32_t letter : first) {
    for (size_t i = 0, diagonal = 0; i < second.size(); ++i)
      diagonal = std::exchange(common[i + 1],
                               letter == second[i] ? diagonal + 1 : std::max(common[i], common[i + 1]));
  }
  return common.back() * 10 >= (first.size() + second.size()) * 3;
}

// Whether half of the rows with both cells have them alike. Columns that are called parts of a name need stronger evidence,
// because people are called García García.
template <class Alike>
bool Repeats(const ColumnFacts& one, const ColumnFacts& other, const TableSample& table,
             const Alike& are_alike) {
  constexpr size_t kEnoughRows = 200;
  size_t both = 0, alike = 0;
  for (const std::vector<std::string>& row : table.rows) {
    const std::string &first = row[one.column - table.columns.data()],
                      &second = row[other.column - table.columns.data()];
    if (IsNone(first) || IsNone(second)) continue;
    alike += are_alike(first, second);
    if (++both == kEnoughRows) break;
  }
  const bool are_parts = ComesSecond(&one) != ComesSecond(&other) ||
                         (NamePartOf(one) == NamePart::kMiddle) != (NamePartOf(other) == NamePart::kMiddle);
  return are_parts ? alike > 2 && alike * 10 > both * 9 : alike > 0 && alike * 2 >= both;
}

bool HasOnlyAscii(const ColumnFacts& facts) {
  return std::ranges::all_of(facts.column->values, [](const auto& value) {
    return std::ranges::all_of(value.first, absl::ascii_isascii);
  });
}

// The names of one person.
class NamesOfPerson {
 public:
  NamesOfPerson(const std::vector<ColumnFacts>& columns, const std::string& whose, const TableSample& table,
                const identity::RecordType& type)
      : whose_(whose), table_(table), type_(type) {
    const identity::Slot* family_name = identity::FindSlot(type, whose + "family_name");
    needs_name_ = family_name != nullptr && family_name->presence == identity::Presence::kRequiredOneName;
    const bool middle_has_slot = identity::FindSlot(type, whose + "middle_name") != nullptr;
    for (const ColumnFacts& column : columns) {
      if (column.meaning.whose != whose || !column.column->usable) continue;
      const NamePart part = NamePartOf(column);
      const bool latin = column.meaning.latin;
      if (part == NamePart::kFamily && !latin && IsFormerName(&column)) {
        former_.push_back(&column);
        continue;
      }
      if (part == NamePart::kFamily)
        Add(latin ? family_latin_ : family_, latin ? family_ : family_latin_, column);
      if (part == NamePart::kGiven || (part == NamePart::kMiddle && !middle_has_slot))
        Add(latin ? given_latin_ : given_, latin ? given_ : given_latin_, column);
      if (part == NamePart::kWhole) Add(latin ? whole_latin_ : whole_, latin ? whole_ : whole_latin_, column);
    }
  }

  std::vector<ProposedField> Fields() {
    // Beside a maiden name and given names, "Nom" is the present family name.
    if (!former_.empty() && family_.empty() && !given_.empty()) family_.swap(whole_);
    for (const ColumnFacts* column : former_) {
      const bool has_present = !family_.empty() && !IsFormerName(family_.front());
      has_present && !HaveTwoScripts(*family_.front(), *column, table_)
          ? family_.push_back(column)
          : Add(family_, family_latin_, *column);
    }
    const bool only_whole =
        family_.empty() && given_.empty() && family_latin_.empty() && given_latin_.empty();
    if (whole_.empty()) whole_.swap(whole_latin_);
    // A name that is not divided is the primary identifier (9303-3 3.4).
    if (only_whole) {
      family_ = whole_;
      family_latin_ = whole_latin_;
    } else {
      PlaceWhole();
    }
    // It is on the certificate, so it has a value even if the register has it in Latin letters only.
    if (family_.empty() && needs_name_) family_ = family_latin_;
    // A Latin form of one part alone would lose the other part. Without any, both are derived.
    for (const auto& [latin, own] :
         {std::pair(&family_latin_, &family_), std::pair(&given_latin_, &given_)}) {
      if (has_repeated_ && latin->empty() && !own->empty() && IsMostlyLatin(*own->front())) {
        family_latin_.clear();
        given_latin_.clear();
      }
    }
    Put("family_name", family_, !only_whole);
    Put("given_name", given_, !only_whole);
    Put("family_name_latin", family_latin_, true);
    Put("given_name_latin", given_latin_, true);
    return std::move(fields_);
  }

 private:
  // A second column with the same names has their Latin form.
  void Add(NameColumns& columns, NameColumns& other_form, const ColumnFacts& column) {
    const bool again = !columns.empty() && column.column->filled * 10 > columns.front()->column->filled * 9 &&
                       IsMostlyLatin(column) && Repeats(*columns.front(), column, table_, HaveSameLetters);
    has_repeated_ |= again && IsMostlyLatin(*columns.front());
    // The accents are in the registered form, whichever column comes first.
    if (again && !column.meaning.latin && other_form.empty() && HasOnlyAscii(*columns.front()) &&
        !HasOnlyAscii(column))
      return other_form.push_back(std::exchange(columns.front(), &column));
    const bool is_other_script =
        !columns.empty() && !column.meaning.latin && HaveTwoScripts(*columns.front(), column, table_);
    if (is_other_script && IsMostlyLatin(*columns.front()) && !IsMostlyLatin(column) && other_form.empty())
      columns.swap(other_form);
    (again || (is_other_script && IsMostlyLatin(column)) ? other_form : columns).push_back(&column);
  }

  // One column with the whole name in the country's alphabet, beside the parts in Latin letters; or a column that is called
  // "name" and has the part that is missing.
  void PlaceWhole() {
    if (whole_.empty()) return;
    const bool has_parts = !family_.empty() && !given_.empty();
    if (has_parts && IsInAnotherAlphabet(*whole_.front()->column) &&
        !IsInAnotherAlphabet(*family_.front()->column)) {
      family_latin_ = std::exchange(family_, {});
      given_latin_ = std::exchange(given_, {});
    }
    if (given_.empty()) {
      const bool is_register_latin = family_.empty() || !IsInAnotherAlphabet(*family_.front()->column);
      if (SomeRowIsEmpty(whole_, table_) && needs_name_ && is_register_latin) given_ = given_latin_;
      given_.insert(given_.end(), whole_.begin(), whole_.end());
    } else if (family_.empty()) {
      family_ = whole_;
    } else {
      JoinWholeToChosenPart();
    }
  }

  // "Nom" is the family name beside "Prénom". It stays so when a person says that "Post-nom" is a family name too.
  void JoinWholeToChosenPart() {
    const auto is_chosen = [](const NameColumns& part) {
      return std::ranges::all_of(part, &ColumnFacts::is_chosen);
    };
    const ColumnFacts* const first = whole_.front();
    const auto repeats = [&](const ColumnFacts* part) { return AreTwoSpellings(*first, *part, table_); };
    if (is_chosen(family_) == is_chosen(given_) || std::ranges::any_of(family_, repeats) ||
        std::ranges::any_of(given_, repeats))
      return;
    NameColumns& part = is_chosen(family_) ? family_ : given_;
    part.insert(std::ranges::lower_bound(part, first), first);
  }

  void Put(const std::string& name, NameColumns columns, bool sure) {
    if (columns.empty()) return;
    std::erase_if(columns, [&, first = columns.front()](const ColumnFacts* c) {
      return c != first && HaveTwoScripts(*first, *c, table_);
    });
    std::stable_partition(columns.begin(), columns.end(), [](const ColumnFacts* c) {
      return !ComesSecond(c) && NamePartOf(*c) != NamePart::kMiddle;
    });
    const identity::Slot* slot = identity::FindSlot(type_, whose_ + name);
    if (slot == nullptr) slot = identity::FindSlot(type_, whose_ + name + "_latin");
    const bool taken =
        std::any_of(fields_.begin(), fields_.end(), [&](const ProposedField& f) { return f.slot == slot; });
    if (slot == nullptr || taken) return;
    ProposedField& field = fields_.emplace_back(ProposedField{.slot = slot, .sure = sure});
    for (const ColumnFacts* column : columns) {
      field.columns.push_back(column->column->name);
      // A middle name is a given name in Kenya, but not in the Philippines.
      field.sure &= column->meaning.sure && NamePartOf(*column) != NamePart::kMiddle;
      const bool is_said = column->is_chosen && columns.front()->is_chosen;
      field.join_is_guess |= column != columns.front() && !ComesSecond(column) && !is_said;
    }
  }

  const std::string& whose_;
  const TableSample& table_;
  const identity::RecordType& type_;
  bool needs_name_ = false;    // the record is about this person
  bool has_repeated_ = false;  // a name in Latin letters is there twice
  NameColumns family_, given_, whole_, family_latin_, given_latin_, whole_latin_, former_;
  std::vector<ProposedField> fields_;
};

}  // namespace

bool AreTwoSpellings(const ColumnFacts& one, const ColumnFacts& other, const TableSample& table) {
  return IsFormerName(&one) != IsFormerName(&other) || Repeats(one, other, table, AreSpelledAlike);
}

// A mapping that has published titles keeps them until somebody answers, and its new rows wait meanwhile.
absl::Status AskAboutTitles(const ProposalOptions& options, Proposal& proposal) {
  Question question{.kind = Question::Kind::kTitles, .id = "titles", .answer = "remove"};
  std::vector<ProposedField*> with_titles;
  for (ProposedField& field : proposal.fields) {
    const bool is_name = HoldsName(*field.slot);
    if (!is_name || (field.is_remembered && !options.answers.contains(question.id))) continue;
    for (const SampleColumn& column : proposal.table.columns) {
      if (std::ranges::count(field.columns, column.name) == 0) continue;
      const auto titled = std::ranges::find_if(column.values, [&](const auto& value) {
        // "(cancelled)" is no title, and has a doubt of its own.
        return identity::WithoutTitles(value.first, /*keeps_dit=*/true) != value.first &&
               !IsMarkedCell(value.first, /*is_number=*/false);
      });
      if (titled == column.values.end()) continue;
      if (identity::WithoutTitles(question.text).empty()) question.text = titled->first;
      question.column += (with_titles.empty() ? "" : " + ") + column.name;
      with_titles.push_back(&field);
    }
  }
  if (with_titles.empty()) return absl::OkStatus();
  question.choices = {{"remove", std::string(identity::WithoutTitles(question.text, /*keeps_dit=*/true))},
                      {"keep", question.text}};
  RETURN_IF_ERROR(question.Take(options.answers));
  for (ProposedField* const field : with_titles) {
    field->remove_titles = question.answer == "remove";
    field->remove_dit &= question.answer == "remove";
  }
  proposal.Ask(std::move(question), *with_titles.front());
  return absl::OkStatus();
}

void AddNames(const std::vector<ColumnFacts>& columns, Proposal& proposal) {
  for (const std::string whose : {"", "mother_", "father_", "party_1_", "party_2_", "spouse_"}) {
    for (ProposedField& field : NamesOfPerson(columns, whose, proposal.table, *proposal.type).Fields())
      proposal.Add(std::move(field));
  }
}

}  // namespace symbolon::office
