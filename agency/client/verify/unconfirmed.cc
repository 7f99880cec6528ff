#include "client/verify/unconfirmed.h"

#include <algorithm>
#include <string>

#include "identity/display/sections.h"

namespace symbolon {
namespace {

const identity::DisclosedAttribute* DisclosureOf(const identity::PresentationFacts& facts,
                                                 std::string_view name) {
  const auto found = std::ranges::find(facts.attributes, name, [](const auto& a) { return a.slot->name; });
  return found == facts.attributes.end() ? nullptr : &*found;
}

bool ShowsValueOf(const identity::PresentationFacts& facts, std::string_view name) {
  const identity::DisclosedAttribute* const shown = DisclosureOf(facts, name);
  return shown != nullptr && shown->value.has_value();
}

}  // namespace

std::vector<UnconfirmedLine> UnconfirmedLines(const identity::PresentationFacts& facts) {
  std::vector<UnconfirmedLine> lines;
  for (const identity::CertificateSection& section : identity::SectionsOf(*facts.record_type)) {
    for (const identity::CertificateRow& row : section.rows) {
      UnconfirmedLine line{section.heading, row.label};
      for (const identity::Slot* const slot : identity::SlotsOf(row, *facts.record_type)) {
        if (DisclosureOf(facts, slot->name) == nullptr) line.attributes.push_back(slot->name);
        if (ShowsValueOf(facts, slot->name)) line.confirmed = Confirmed::kPart;
      }
      if (line.attributes.empty()) continue;
      const auto has_latin = [&](std::string_view name) {
        return ShowsValueOf(facts, std::string(name) + "_latin");
      };
      if (std::ranges::all_of(line.attributes, has_latin)) line.confirmed = Confirmed::kLatin;
      lines.push_back(std::move(line));
    }
  }
  return lines;
}

Json UnconfirmedJson(const identity::PresentationFacts& facts) {
  constexpr const char* kConfirmed[] = {"nothing", "part", "latin"};
  Json lines = Json::array();
  for (const UnconfirmedLine& line : UnconfirmedLines(facts)) {
    lines.push_back({{"section", line.section},
                     {"line", line.label},
                     {"confirmed", kConfirmed[static_cast<size_t>(line.confirmed)]},
                     {"attributes", line.attributes}});
  }
  return {{"not_confirmed", lines}, {"proves_holder", false}};
}

}  // namespace symbolon
