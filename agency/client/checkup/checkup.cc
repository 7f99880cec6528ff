#include "client/checkup/checkup.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "client/files.h"

namespace symbolon {
namespace {

// Released nodes send only sentences.
std::string_view ReasonOfSentence(std::string_view what) {
  static constexpr std::pair<std::string_view, std::string_view> kReasons[] = {
      {"Last error: ", "last_error"},
      {"None of the sources", "no_source"},
      {"voters can be reached", "no_quorum"},
      {" cannot be reached. ", "voters_away"},
      {" has yet to catch up. ", "voter_behind"},
      {"No node leads", "no_leader"},
      {"can prove nothing yet", "no_head"},
      {"no newer head", "old_head"},
      {"entries behind", "behind"},
      {"The disk is almost full", "disk_low"},
      {"The disk does not return", "disk_unreadable"},
      {"The disk has lost", "recovering"},
      {"A new certificate cannot be used", "certificate_refused"},
      {"Other nodes refuse the certificate", "unknown_authority"},
      {"has expired.", "certificate_expired"},
      {" expires in ", "certificate_expires"},
      {"have removed this node", "removed"},
      {"signs nothing any more", "signing_stopped"},
      {"has another time", "clock_differs"}};
  for (const auto& [words, reason] : kReasons) {
    if (what.contains(words)) return reason;
  }
  return "";
}

}  // namespace

std::string ReasonOfWarning(const api::Warning& warning) {
  if (!warning.reason.empty()) return warning.reason;
  if (warning.remedy.contains("disputes.md")) return "evidence";
  if (warning.remedy.contains("#when-it-fails")) return "link_refused";
  const std::string_view reason = ReasonOfSentence(warning.what);
  return reason.empty() && warning.remedy.contains("#a-new-certificate-authority") ? "former_authority"
                                                                                   : std::string(reason);
}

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
