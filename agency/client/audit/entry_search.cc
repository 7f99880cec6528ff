#include "client/audit/entry_search.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/entry_json.h"
#include "client/audit/period.h"
#include "ledger/index.h"
#include "ledger/merkle/proof_builder.h"

namespace symbolon {
namespace {

// The entries at these positions of one list match a filter.
struct MatchingEntries {
  std::string list;
  uint64_t begin = 0, end = 0;
};

template <typename Value>
std::vector<std::string> NamesIn(const std::map<std::string, Value>& map) {
  std::vector<std::string> names;
  names.reserve(map.size());
  for (const auto& [name, value] : map) names.push_back(name);
  return names;
}

absl::Status CheckFilterNames(const AgencyHistory& history, const EntryFilter& filter) {
  const auto refuse = [](const std::string& what, const auto& choices, const char* reason) {
    return WithReason(
        absl::InvalidArgumentError(fmt::format("{}. Choose from: {}", what, fmt::join(choices, ", "))),
        reason);
  };
  if (!filter.kind.empty() && std::ranges::count(kEntryFilterKinds, filter.kind) == 0)
    return refuse(filter.kind + " is no kind of entry", kEntryFilterKinds, "no_such_kind");
  if (filter.agency.empty() && filter.key.empty()) return absl::OkStatus();
  const auto agency = history.agencies().find(filter.agency);
  if (agency == history.agencies().end()) {
    return refuse(filter.agency.empty() ? "a key belongs to an agency, so name that too"
                                        : "the audited ledger has no agency " + filter.agency,
                  NamesIn(history.agencies()), "no_such_agency");
  }
  if (filter.key.empty() || agency->second.keys.contains(filter.key)) return absl::OkStatus();
  return refuse(fmt::format("{} has no key {} in the audited ledger", filter.agency, filter.key),
                NamesIn(agency->second.keys), "no_such_key");
}

absl::StatusOr<Period> PeriodOfFilter(const EntryFilter& filter) {
  const Period always{0, UINT64_MAX - 1};
  ASSIGN_OR_RETURN(const Period first, filter.first.empty() ? always : ParsePeriod(filter.first));
  ASSIGN_OR_RETURN(const Period last, filter.last.empty() ? always : ParsePeriod(filter.last));
  if (first.first_ms > last.last_ms)
    return WithReason(absl::InvalidArgumentError("the first day is after the last one"), "days_reversed");
  return Period{first.first_ms, last.last_ms};
}

absl::StatusOr<MatchingEntries> FindMatches(const EntryArchive& archive, const EntryFilter& filter) {
  RETURN_IF_ERROR(CheckFilterNames(archive.history(), filter));
  ASSIGN_OR_RETURN(const Period period, PeriodOfFilter(filter));
  MatchingEntries matches{EntryListName(filter.agency, filter.key, filter.kind)};
  ASSIGN_OR_RETURN(const uint64_t begin, archive.FirstEntryFrom(period.first_ms));
  ASSIGN_OR_RETURN(const uint64_t end, archive.FirstEntryFrom(period.last_ms + 1));
  ASSIGN_OR_RETURN(matches.begin, archive.lists().CountBelow(matches.list, begin));
  ASSIGN_OR_RETURN(matches.end, archive.lists().CountBelow(matches.list, end));
  return matches;
}

Json ArchivedJson(const EntryArchive& archive, const ArchivedEntry& entry, ShownChanges changes) {
  Json json = EntryJson(entry.header, entry.verdict, entry.action, changes);
  json["hash"] = ToHex(ledger::EntryLeafHash(entry.header_bytes));
  json["signers"] = SignersJson(archive, entry.header);
  return json;
}

absl::StatusOr<Json> MatchAt(const EntryArchive& archive, const MatchingEntries& matches, uint64_t position,
                             ShownChanges changes) {
  ASSIGN_OR_RETURN(const uint64_t index, archive.lists().At(matches.list, position));
  ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(index));
  return ArchivedJson(archive, entry, changes);
}

}  // namespace

Json SignersJson(const EntryArchive& archive, const ledger::EntryHeader& header) {
  Json signers = Json::array();
  for (const EntrySigner& signer : SignersOfEntry(ledger::DecodePayload(header, {}))) {
    Json& json = signers.emplace_back(Json{{"agency", signer.agency}, {"key", signer.key}});
    const AgencyHistory::Key* const key = archive.history().FindKey(signer, header.index);
    if (key == nullptr) continue;
    json["public_key"] = ToHex(key->public_key);
    if (key->end_entry != ledger::kOpenEnd) json["valid_before"] = key->end_entry;
  }
  return signers;
}

absl::StatusOr<Json> ListEntries(const AuditedLedger& ledger, const EntryFilter& filter, uint64_t before,
                                 uint64_t limit) {
  const EntryArchive& archive = ledger.archive;
  ASSIGN_OR_RETURN(const MatchingEntries matches, FindMatches(archive, filter));
  ASSIGN_OR_RETURN(const uint64_t below, archive.lists().CountBelow(matches.list, before));
  const uint64_t top = std::clamp(below, matches.begin, matches.end);
  const uint64_t bottom = top - std::min(limit, top - matches.begin);
  Json entries = Json::array();
  for (uint64_t position = top; position > bottom; --position) {
    ASSIGN_OR_RETURN(entries.emplace_back(), MatchAt(archive, matches, position - 1, ShownChanges::kFirst));
  }
  Json page = {{"matches", matches.end - matches.begin}, {"skipped", matches.end - top}};
  page["older"] = bottom > matches.begin ? entries.back().at("entry") : Json();
  page["newer"] = top < matches.end ? Json(archive.size() + 1) : Json();
  if (top + limit < matches.end) {
    ASSIGN_OR_RETURN(page["newer"], archive.lists().At(matches.list, top + limit));
  }
  page["entries"] = std::move(entries);
  page["agencies"] = NamesIn(archive.history().agencies());
  RETURN_IF_ERROR(NoteWrongDates(ledger, filter, page));
  return page;
}

absl::Status NoteWrongDates(const AuditedLedger& ledger, const EntryFilter& filter, Json& answer) {
  if (filter.first.empty() && filter.last.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Period period, PeriodOfFilter(filter));
  const auto overlapping = [&](auto runs) {
    std::erase_if(runs, [&](const auto& run) { return !run.Overlaps(period); });
    return runs;
  };
  if (const auto runs = overlapping(ledger.dated_ahead); !runs.empty())
    answer["dated_ahead"] = DatedAheadJson(runs);
  if (const auto runs = overlapping(ledger.dated_behind); !runs.empty())
    answer["dated_behind"] = DatedBehindJson(runs);
  return absl::OkStatus();
}

absl::StatusOr<uint64_t> ForEachEntry(const AuditedLedger& ledger, const EntryFilter& filter,
                                      const std::function<absl::Status(const Json&)>& take) {
  ASSIGN_OR_RETURN(const MatchingEntries matches, FindMatches(ledger.archive, filter));
  for (uint64_t position = matches.begin; position < matches.end; ++position) {
    ASSIGN_OR_RETURN(const Json entry, MatchAt(ledger.archive, matches, position, ShownChanges::kAll));
    RETURN_IF_ERROR(take(entry));
  }
  return matches.end - matches.begin;
}

absl::StatusOr<Json> ShowEntry(const AuditedLedger& ledger, uint64_t index) {
  const EntryArchive& archive = ledger.archive;
  if (index == 0 || index > archive.size()) {
    return WithReason(
        absl::NotFoundError(fmt::format("the audited ledger has the entries 1 to {}, and no entry {}",
                                        archive.size(), index)),
        "no_such_entry");
  }
  ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(index));
  ASSIGN_OR_RETURN(const ledger::Proof proof,
                   ledger::BuildInclusion(ledger::LeafOfEntry(index), archive.size(), archive));
  ASSIGN_OR_RETURN(const Digest root,
                   ledger::RootFromInclusion(ledger::EntryLeafHash(entry.header_bytes),
                                             ledger::LeafOfEntry(index), archive.size(), proof));
  if (ToHex(root) != TextField(ledger.head, "root"))
    return absl::DataLossError("the audit's state does not fit its signed head");
  Json json = ArchivedJson(archive, entry, ShownChanges::kAll);
  if (entry.verdict != ledger::Verdict::kAccepted) json["rejected_because"] = VerdictSentence(entry.verdict);
  json["header"] = ToBase64(entry.header_bytes);
  json["proof"] = Json::array();
  for (const Digest& hash : proof) json["proof"].push_back(ToHex(hash));
  return json;
}

}  // namespace symbolon
