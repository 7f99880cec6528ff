#include "client/checkup/checkup.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "client/files.h"

namespace symbolon {

void Checkup::Covers(const std::string& topic) {
  if (std::ranges::count(topics_, topic) == 0) topics_.push_back(topic);
}

void Checkup::Add(Fault fault) {
  Covers(fault.topic);
  const auto place = std::ranges::find_if(
      faults_, [&](const Fault& other) { return fault.warning.urgent && !other.warning.urgent; });
  faults_.insert(place, std::move(fault));
}

void Checkup::Urgent(const std::string& topic, std::string reason, std::string what, std::string remedy) {
  Add({topic, {true, std::move(what), std::move(remedy), std::move(reason)}});
}

void Checkup::Later(const std::string& topic, std::string reason, std::string what, std::string remedy) {
  Add({topic, {false, std::move(what), std::move(remedy), std::move(reason)}});
}

void Checkup::Warn(std::string topic, std::string reason, std::string what, std::string remedy) {
  if (std::ranges::any_of(warnings_, [&](const Fault& other) { return other.warning.reason == reason; }))
    return;
  warnings_.push_back({std::move(topic), {false, std::move(what), std::move(remedy), std::move(reason)}});
}

bool Checkup::Has(std::string_view reason) const {
  return std::ranges::any_of(faults_, [&](const Fault& fault) { return fault.warning.reason == reason; });
}

}  // namespace symbolon
