#include <algorithm>
#include <set>

#include "identity/canonical/mrz.h"
#include "identity/import/proposal/proposal_steps.h"

namespace symbolon::identity {
namespace {

// A line, or all lines in one cell. A few cells may be mistyped.
bool IsMrzLine(const SampleColumn& column) {
  const size_t lines = std::ranges::count_if(column.values, [](const auto& value) {
    const std::string line = value.first.substr(0, value.first.find(' '));
    return (line.size() == 30 || line.size() == 36 || line.size() == 44) &&
           line.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789<") == std::string::npos;
  });
  return lines > 0 && lines * 2 >= column.values.size();
}

std::string WithoutFiller(std::string_view field) {
  return std::string(field.substr(0, field.find('<')));
}

// By the names of their slots.
std::map<std::string, std::string> ReadMrz(const std::string& mrz) {
  const std::string_view format = MrzFormatName(mrz);
  const std::string_view second = std::string_view(mrz).substr(mrz.find('\n') + 1);
  return {{"mrz_format", std::string(format)},
          {"document_code", WithoutFiller(std::string_view(mrz).substr(0, 2))},
          {"issuing_state", WithoutFiller(std::string_view(mrz).substr(2, 3))},
          {"nationality", WithoutFiller(second.substr(format == "td1" ? 15 : 10, 3))}};
}

}  // namespace

void AddPassportFields(Proposal& proposal) {
  const Slot* slot = FindSlot(*proposal.type, "mrz");
  if (slot == nullptr) return;
  ProposedField zone{.slot = slot, .join = "\n"};
  std::vector<size_t> positions;
  for (size_t i = 0; i < proposal.table.columns.size(); ++i) {
    const SampleColumn& column = proposal.table.columns[i];
    if (!column.usable || !IsMrzLine(column)) continue;
    zone.columns.push_back(column.name);
    positions.push_back(i);
  }
  if (positions.empty()) return;
  std::map<std::string, std::set<std::string>> told;
  for (const std::vector<std::string>& row : proposal.table.rows) {
    std::string lines;
    for (const size_t position : positions) lines += (lines.empty() ? "" : "\n") + row[position];
    std::ranges::replace(lines, ' ', '\n');
    const Canonical<Bytes> mrz = CanonicalMrz(lines);
    if (!mrz.ok()) continue;
    for (auto& [name, value] : ReadMrz(*mrz)) told[name].insert(std::move(value));
  }
  std::erase_if(proposal.fields, [&](const ProposedField& field) { return field.slot == slot; });
  proposal.Add(std::move(zone));
  for (const auto& [name, values] : told) {
    const Slot* other = FindSlot(*proposal.type, name);
    if (values.size() == 1 && proposal.FieldFor(*other) == nullptr)
      proposal.Add({.slot = other, .constant = *values.begin(), .sure = false});
  }
}

}  // namespace symbolon::identity
