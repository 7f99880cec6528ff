#include "office/vault/approvals/request_text.h"

#include <algorithm>

#include "base/status_macros.h"
#include "client/json.h"
#include "office/model/case.h"
#include "office/vault/log/stored_objections.h"
#include "office/vault/records/withheld_grounds.h"

namespace symbolon::office {
namespace {

Adoption AdoptionIn(const Intent& intent) {
  if (intent.act != Act::kCorrect) return Adoption::kNone;
  if (intent.content == kUnlinkedAdoption) return Adoption::kUnlinked;
  return intent.content == kLinkedAdoption ? Adoption::kLinked : Adoption::kNone;
}

GivenRecord DecodeNewRecord(const std::string& json) {
  auto values = ParseJson(json).get<GivenAttributes>();
  std::string type = std::move(values.extract("record_type").mapped());
  return {std::move(type), std::move(values)};
}

}  // namespace

bool HasLine(const Intent& intent, std::string_view prefix) {
  return std::ranges::any_of(intent.shown, [&](const std::string& line) { return line.starts_with(prefix); });
}

// `records` and `content` already fix the people and values that the lines of a table or an undo describe.
Intent BindingOf(const Intent& intent, const std::vector<std::string_view>& ignored) {
  Intent bound = intent;
  // The case of a held table fixes its rows. A repeated table renews their examples, and may suspend some provisionally.
  if (intent.act == Act::kPublish && intent.content.starts_with(kCasePastLimit)) {
    bound.records = {};
    bound.counts.clear();
  }
  if (intent.act == Act::kUndo) {
    // The first line names the publication, and the others begin with what happens to a record.
    constexpr size_t kLinesOfEveryRelease = 100;
    bound.shown.resize(std::min(intent.shown.size(), kLinesOfEveryRelease));
    for (size_t i = 1; i < bound.shown.size(); ++i)
      bound.shown[i] = intent.shown[i].substr(0, intent.shown[i].find(':'));
  }
  std::erase_if(bound.shown, [&](const std::string& line) {
    const auto begins = [&](std::string_view prefix) { return line.starts_with(prefix); };
    const bool has_values = begins(kValuesLine) || begins(kKeepYearsLine) || begins(kOverrideLine);
    return (intent.act == Act::kPublish && !has_values) || std::ranges::any_of(ignored, begins);
  });
  return bound;
}

// Its content has two lines: the causes to lift, and the reference.
std::string ReferenceOf(const Intent& intent) {
  const size_t end = intent.content.find('\n');
  return end == Bytes::npos ? "" : intent.content.substr(end + 1);
}

absl::StatusOr<RequestFacts> DecodeFacts(VaultWithRecords& vault, const Intent& intent) {
  RequestFacts facts{.adoption = AdoptionIn(intent)};
  if (intent.act == Act::kSuspend || intent.act == Act::kReinstate) {
    facts.causes = intent.content.substr(0, intent.content.find('\n'));
    facts.reference = ReferenceOf(intent);
  }
  for (const std::string& line : intent.shown) {
    if (line.starts_with(kOverrideLine)) {
      facts.overrides.push_back(line);
      for (std::string& doubt : DoubtsAmong(DecodeObjections(line.substr(kOverrideLine.size()))))
        facts.accepted_doubts.push_back(std::move(doubt));
      ASSIGN_OR_RETURN(const std::string visible,
                       VisibleObjections(vault, line.substr(kOverrideLine.size())));
      facts.lines.push_back(std::string(kOverrideLine) + visible);
    } else if (intent.act == Act::kPublish && line.starts_with(kValuesLine)) {
      facts.new_records.push_back(DecodeNewRecord(line.substr(kValuesLine.size())));
    } else {
      facts.settings.push_back(line);
      facts.lines.push_back(line);
    }
  }
  if (!IsStaffChange(intent.act)) return facts;
  const size_t space = intent.content.find(' ');
  facts.clerk = intent.shown.at(0).substr(kClerkLine.size());
  facts.clerk_stamp = intent.content.substr(0, space);
  facts.first_part = intent.content.substr(space + 1);
  return facts;
}

}  // namespace symbolon::office
