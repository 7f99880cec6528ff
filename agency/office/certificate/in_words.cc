#include "office/certificate/in_words.h"

#include <set>
#include <utility>

#include "identity/display/sections.h"
#include "office/certificate/placeholder.h"
#include "office/certificate/words.h"

namespace symbolon::office {

std::vector<WordedSection> InWords(const identity::Record& record, std::string_view language) {
  const CertificatePage page{record, std::string(language), "", "", "", ""};
  const Language& words = *FindLanguage(language);
  std::vector<WordedSection> sections;
  std::set<const identity::Slot*> said;
  for (const identity::CertificateSection& section : identity::SectionsOf(*record.type)) {
    WordedSection worded{std::string(WordFor(section.heading, words)), {}};
    for (const identity::CertificateRow& row : section.rows) {
      const std::vector<const identity::Slot*> slots = identity::SlotsOf(row, *record.type);
      said.insert(slots.begin(), slots.end());
      const SubstitutedText value = Substitute(row.value, page);
      const SubstitutedText english = Substitute(row.english, page);
      if (!value.has_values && !english.has_values) continue;
      WordedRow& last = worded.rows.emplace_back(
          WordedRow{std::string(WordFor(row.label, words)), value.text, english.text});
      // "Thailand", and in English "Ranong, Thailand".
      if (english.text.ends_with(value.text)) last.value = std::exchange(last.in_english, "");
      for (const identity::Slot* const slot : slots) {
        if (record.values[slot->number]) last.attributes.emplace_back(slot->name);
      }
      if (row.label == "birth_type" && last.attributes.size() == 1)
        last.label = WordFor(last.attributes[0] + "_alone", words);
    }
    if (!worded.rows.empty()) sections.push_back(std::move(worded));
  }
  WordedSection others;
  for (const identity::Slot& slot : record.type->slots) {
    if (!record.values[slot.number] || said.contains(&slot)) continue;
    const std::string name(slot.name);
    others.rows.push_back({name, Substitute("{" + name + "}", page).text, "", {name}});
  }
  if (!others.rows.empty()) sections.push_back(std::move(others));
  return sections;
}

std::map<std::string_view, std::string_view> Labels(std::string_view language) {
  std::map<std::string_view, std::string_view> labels;
  const Language* const words = FindLanguage(language);
  if (words == nullptr) return labels;
  for (const Meaning& meaning : kLabelMeanings) labels[meaning.key] = WordFor(meaning.key, *words);
  return labels;
}

}  // namespace symbolon::office
