#include "office/model/objection.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace symbolon::office {

Evidence Evidence::OfAttributes(std::vector<std::string> names) {
  return {.subject = fmt::to_string(fmt::join(names, ", ")), .attributes = std::move(names)};
}

std::string Evidence::Text() const {
  return grounds.empty() ? subject : fmt::format("{}: {}", subject, fmt::join(grounds, ", "));
}

Objection Objection::OfDoubt(const std::string& attribute, std::string_view doubt) {
  return {kDoubtfulValue, {.subject = attribute, .grounds = {std::string(doubt)}, .attributes = {attribute}}};
}

std::string Objection::Text() const {
  return evidence.subject.empty() ? std::string(reason()) : fmt::format("{} ({})", reason(), evidence.Text());
}

bool HasObjection(const Objections& all, Objection::Kind kind) {
  return std::ranges::count(all, kind, &Objection::kind) > 0;
}

std::vector<std::string> DoubtsAmong(const Objections& all) {
  std::vector<std::string> names;
  for (const auto& [kind, evidence] : all) {
    if (kind == Objection::kDoubtfulValue && !evidence.grounds.empty())
      names.push_back(evidence.subject + ":" + evidence.grounds[0]);
  }
  return names;
}

bool RepeatsObjection(const Objection& now, const Objection& earlier) {
  if (now.kind == Objection::kRepeatsEnded && earlier.kind == Objection::kRepeatsRow) return true;
  return now.kind == earlier.kind &&
         (now.evidence.subject.empty() || now.evidence.Text() == earlier.evidence.Text());
}

std::string EncodeObjections(const Objections& all) {
  std::string text;
  for (const Objection& one : all) text += (text.empty() ? "" : "; ") + one.Text();
  return text;
}

std::string WithoutWithheldGrounds(const std::string& stored, Objections all) {
  bool withholds = false;
  for (Objection& one : all) {
    if (one.evidence.withholds_grounds) one.evidence.grounds.clear();
    withholds |= one.evidence.withholds_grounds;
  }
  return withholds ? EncodeObjections(all) : stored;
}

}  // namespace symbolon::office
