#include "office/rules/flight.h"

#include <algorithm>
#include <tuple>

namespace symbolon::office {
namespace {

// ICAO Doc 9303-4 has PR for refugees and PS for the stateless. Some states also use these codes for their own citizens.
bool IsIssuedAfterFlight(const identity::Record& record) {
  if (record.type->name != "travel_document") return record.type->name == "protection_status";
  const ByteView code = record.Get("document_code");
  return (code == "PR" || code == "PS") && record.Get("nationality") != record.Get("issuing_state");
}

}  // namespace

std::vector<NamedPerson> RefugeesNamedIn(const identity::Record& record) {
  const bool has_holder_fled = IsIssuedAfterFlight(record);
  const auto may_be_no_state = [](const auto& value) { return value && value->starts_with("XX"); };
  if (!has_holder_fled && std::ranges::none_of(record.values, may_be_no_state)) return {};
  std::vector<NamedPerson> people = PeopleNamedIn(record);
  std::erase_if(
      people, [&](const NamedPerson& one) { return !has_holder_fled && !one.nationality.starts_with("XX"); });
  return people;
}

std::vector<NamedPerson> ProtectedBy(const identity::Record& kept) {
  std::vector<NamedPerson> people = RefugeesNamedIn(kept);
  if (IsIssuedAfterFlight(kept)) return people;
  for (NamedPerson& subject : SubjectsOf(kept)) people.push_back(std::move(subject));
  return people;
}

bool NameSamePeople(const identity::Record& a, const identity::Record& b) {
  const auto traits = [](const NamedPerson& one) {
    return std::tuple(one.names, one.birth_date, one.sex, NumbersOf(one));
  };
  return std::ranges::equal(PeopleNamedIn(a), PeopleNamedIn(b), {}, traits, traits);
}

identity::Record OnlyIdentities(identity::Record record) {
  constexpr std::string_view kKept[] = {
      "_name",         "sex",           "birth_date",    "nationality",       "_number",
      "document_code", "issuing_state", "birth_country", "birth_subdivision", "former_habitual_residence"};
  for (const identity::Slot& slot : record.type->slots) {
    const auto is_in_name = [&](std::string_view part) { return slot.name.contains(part); };
    if (std::ranges::none_of(kKept, is_in_name)) record.values[slot.number].reset();
  }
  return record;
}

}  // namespace symbolon::office
