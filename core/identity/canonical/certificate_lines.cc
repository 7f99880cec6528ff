#include "identity/canonical/certificate_lines.h"

#include <algorithm>

#include "identity/canonical/folded_name.h"
#include "identity/canonical/register_number.h"

namespace symbolon::identity {
namespace {

std::vector<std::string> PartiesOf(const RecordType& type) {
  if (type.name == "marriage") return {"party_1_", "party_2_"};
  return {""};
}

Bytes WithoutLeadingZeros(ByteView number) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  Bytes out;
  for (size_t i = 0; i < number.size(); ++i) {
    const bool leads = number[i] == '0' && (out.empty() || !is_digit(out.back()));
    if (!leads || i + 1 == number.size() || !is_digit(number[i + 1])) out += number[i];
  }
  return out;
}

// Who leaves the separators out does not show which zeros lead a part. So there is a spelling with these zeros, too.
std::vector<Bytes> NumberSpellings(ByteView number) {
  const Canonical<Bytes> parts = RegisterNumberInParts(number), whole = RegisterNumber(number);
  if (!parts.ok() || !whole.ok()) return {};
  const Canonical<Bytes> shortest = RegisterNumber(WithoutLeadingZeros(*parts));
  if (!shortest.ok()) return {};
  return {WithoutLeadingZeros(*shortest), WithoutLeadingZeros(*whole)};
}

// Empty if somebody has no such name. A paper may have the parties of a marriage in either order.
Bytes NamesOfParties(const Record& record, const std::string& ending) {
  std::vector<Bytes> names;
  for (const std::string& party : PartiesOf(*record.type)) {
    const auto folded = [&](const char* name) {
      return FoldedName(record.Get(std::string(party).append(name).append(ending)));
    };
    if (names.emplace_back(folded("family_name") + folded("given_name")).empty()) return {};
  }
  std::ranges::sort(names);
  return names.size() == 1 ? names[0] : names[0] + '<' + names[1];
}

}  // namespace

std::vector<std::string> CertificateLines(const RecordType& type) {
  if (FindSlot(type, "registration_number") == nullptr) return {};
  std::vector<std::string> lines = {"registration_number"};
  for (const std::string& party : PartiesOf(type))
    lines.insert(lines.end(), {party + "family_name", party + "given_name"});
  lines.push_back(std::string(type.name) + "_date");
  return lines;
}

std::vector<std::vector<Bytes>> CertificateSpellings(const Record& record, ByteView number) {
  std::vector<std::vector<Bytes>> all;
  const std::vector<std::string> lines = CertificateLines(*record.type);
  if (lines.empty() || record.Get(lines.back()).empty()) return all;
  const Bytes names[] = {NamesOfParties(record, ""), NamesOfParties(record, "_latin")};
  for (const Bytes& spelling : NumberSpellings(number)) {
    for (const Bytes& name : names) {
      std::vector<Bytes> fields = {spelling, name, Bytes(record.Get(lines.back()))};
      if (!name.empty() && std::ranges::find(all, fields) == all.end()) all.push_back(std::move(fields));
    }
  }
  return all;
}

}  // namespace symbolon::identity
