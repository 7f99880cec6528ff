#include "office/vault/audit/log_search.h"

#include <absl/strings/match.h>
#include <absl/strings/numbers.h>
#include <absl/strings/strip.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/log/log_index.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/log/stored_objections.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/withheld_grounds.h"

namespace symbolon::office {
namespace {

// All of these show the newest first.
absl::Status ReadBackwards(OfficeLog& log, LogIndex::Span span, const TakeLine& take) {
  for (uint64_t count = 32, last = span.last; last >= span.first; last -= count) {
    count = std::min({2 * count, last - span.first + 1, kLogLinesAtOnce});
    ASSIGN_OR_RETURN(std::vector<LogLine> lines, log.Read(last - count + 1, last));
    if (!std::all_of(lines.rbegin(), lines.rend(), take)) break;
  }
  return absl::OkStatus();
}

absl::Status ReadIndexed(VaultWithSearch& vault, const LogQuery& query, LogIndex::Span span,
                         const TakeLine& take) {
  LogIndex index(vault.storage().database(), vault.key());
  RETURN_IF_ERROR(index.KeepDays(query, span));
  if (query.actor.empty() && query.act.empty() && query.office == kWholeAgency)
    return ReadBackwards(vault.log(), span, take);
  while (span.first <= span.last) {
    ASSIGN_OR_RETURN(const std::vector<uint64_t> numbers, index.TakeNewest(query, span));
    for (const uint64_t number : numbers) {
      ASSIGN_OR_RETURN(std::vector<LogLine> lines, vault.log().Read(number, number));
      if (!take(lines[0])) return absl::OkStatus();
    }
  }
  return absl::OkStatus();
}

// Lines of a merged vault have numbers of their own, so they come only with the first page.
absl::Status ReadAbout(VaultWithSearch& vault, const std::vector<RecordId>& versions, uint64_t last,
                       bool with_merged, const TakeLine& take) {
  std::set<uint64_t, std::greater<>> own, before_merge;
  for (const RecordId id : versions) {
    ASSIGN_OR_RETURN(const auto numbers, LogIndex(vault.storage().database(), vault.key()).LinesAbout(id));
    for (const uint64_t number : numbers) {
      if (number <= last) own.insert(number);
      if (number >> kMergedShift != 0 && with_merged) before_merge.insert(number);
    }
  }
  for (const uint64_t number : own) {
    ASSIGN_OR_RETURN(std::vector<LogLine> lines, vault.log().Read(number, number));
    if (!take(lines[0])) return absl::OkStatus();
  }
  for (const MergedVault& merged : vault.merged()) {
    if (std::ranges::none_of(versions, [&](RecordId id) { return merged.Has(id); })) continue;
    ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault).Get(merged.office));
    for (const uint64_t number : before_merge) {
      if (number >> kMergedShift != merged.number) continue;
      const uint64_t own_number = number - (merged.number << kMergedShift);
      ASSIGN_OR_RETURN(std::vector<LogLine> lines, vault.MergedLog(merged).Read(own_number, own_number));
      for (std::string* const ids : {&lines[0].records, &lines[0].successors})
        *ids = ShiftedIds(*ids, merged.offset);
      lines[0].merged_from = office.code;
      lines[0].office = merged.office;
      if (!take(lines[0])) return absl::OkStatus();
    }
  }
  return absl::OkStatus();
}

// The search also takes names, of which an auditor must learn nothing. So each hit has to have the whole number.
absl::StatusOr<std::vector<RecordId>> VersionsWithNumber(VaultWithSearch& vault, const std::string& text) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault.search().FindMeant(text, INT32_MAX));
  const bool has_code = Offices(vault).Find(text.substr(0, text.find(':'))).ok();
  const auto number = identity::RegisterNumberInParts(has_code ? text.substr(text.find(':') + 1) : text);
  std::vector<RecordId> all;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
    ASSIGN_OR_RETURN(std::vector<Bytes> numbers, Filings(vault).NumbersOf(id));
    numbers.push_back(held.number);
    if (!number.ok() || !HasSpellingOf(numbers, *number)) continue;
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(id));
    all.insert(all.end(), versions.begin(), versions.end());
  }
  if (!all.empty()) return all;
  return absl::NotFoundError("no record that you may see has this number. An erased one has only its id");
}

bool LineMatches(const LogLine& line, const LogQuery& query, const std::vector<RecordId>& versions) {
  if (line.is_damaged) return true;
  if (line.time_ms < query.from_ms || line.time_ms >= query.until_ms) return false;
  if (query.office != kWholeAgency && line.office != query.office) return false;
  if (!query.act.empty() && line.act != query.act) return false;
  if (!query.actor.empty() && !absl::EqualsIgnoreCase(line.actor, query.actor) &&
      !absl::EqualsIgnoreCase(line.approver, query.actor))
    return false;
  const IdRanges records = RangesIn(line.records);
  return versions.empty() || std::ranges::any_of(versions, [&](RecordId id) { return records.Has(id); });
}

}  // namespace

std::string ShiftedIds(const std::string& ids, uint64_t offset) {
  std::vector<RecordId> all = RangesIn(ids).First(SIZE_MAX);
  for (RecordId& id : all) id += offset;
  return IdRanges::Of(std::move(all)).Text();
}

absl::Status CheckMayReadAll(VaultWithSearch& vault) {
  ASSIGN_OR_RETURN(const bool is_shared, vault.log().IsIndexed());
  const Actor& actor = vault.log().actor();
  if (!is_shared || HasWholeVault(actor) || actor.kind == Actor::Kind::kAuditor) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError("the log is about all offices: only an auditor reads all of it"),
      kReasonOtherOffice);
}

absl::Status ReadMatching(VaultWithSearch& vault, const LogQuery& query, const TakeLine& on_match) {
  if (!query.act.empty() && !ActNamed(query.act)) {
    const std::set<std::string_view> names(ActNames().begin(), ActNames().end());
    return absl::InvalidArgumentError(fmt::format("no act has this name: try {}", fmt::join(names, ", ")));
  }
  std::vector<RecordId> versions;
  if (!query.record) RETURN_IF_ERROR(CheckMayReadAll(vault));
  Access access = Access::kChange;
  const bool may_withhold = query.record && vault.log().actor().kind != Actor::Kind::kAuditor;
  if (query.record) {
    if (may_withhold) {
      ASSIGN_OR_RETURN(access, vault.records().AccessTo(*query.record));
    }
    if (access == Access::kHidden) return NoSuchRecord();
    ASSIGN_OR_RETURN(versions, vault.records().AllVersions(*query.record));
  } else if (!query.number.empty()) {
    ASSIGN_OR_RETURN(versions, VersionsWithNumber(vault, query.number));
  }
  ASSIGN_OR_RETURN(const LogHead head, vault.log().Head());
  const uint64_t last = query.before == 0 ? head.lines : std::min(head.lines, query.before - 1);
  absl::Status withheld;
  const auto take = [&](LogLine& line) {
    if (!LineMatches(line, query, versions)) return true;
    if (may_withhold) withheld.Update(WithholdGrounds(vault, access, line));
    if (!withheld.ok()) return false;
    if (access == Access::kRead) line.records = IdRanges::Of(versions).Text();
    // Earlier lines with these ids are about a batch that was withdrawn.
    const bool is_last = query.ends_at_publication && line.act == ActName(Act::kPublish) &&
                         RangesIn(line.records).Has(std::ranges::min(versions));
    return on_match(line) && !is_last;
  };
  ASSIGN_OR_RETURN(const bool has_all, versions.empty() ? false : vault.log().IsIndexed());
  ASSIGN_OR_RETURN(const uint64_t indexed,
                   has_all ? last : LogIndex(vault.storage().database(), vault.key()).CompleteUpTo());
  RETURN_IF_ERROR(indexed < last     ? ReadBackwards(vault.log(), {1, last}, take)
                  : versions.empty() ? ReadIndexed(vault, query, {1, last}, take)
                                     : ReadAbout(vault, versions, last, query.before == 0, take));
  return withheld;
}

absl::StatusOr<std::vector<Bytes>> NumbersOf(VaultWithSearch& vault, const LogLine& line) {
  constexpr uint64_t kMostNamed = 10;
  const IdRanges ids = RangesIn(line.records);
  std::vector<Bytes> numbers;
  if (ids.count() > kMostNamed || line.act == ActName(Act::kWithdraw))
    return numbers;  // others have got those ids
  for (const RecordId id : ids.First(kMostNamed)) {
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
    if (const absl::StatusOr<HeldRecord> held = vault.records().Record(newest);
        held.ok() && MaySee(vault.log().actor(), *held))
      numbers.push_back(held->AsRegistered());
  }
  return numbers;
}

absl::StatusOr<std::vector<LogLine>> SearchLog(VaultWithSearch& vault, const LogQuery& query) {
  std::vector<LogLine> found;
  size_t readings = 0;
  RETURN_IF_ERROR(ReadMatching(vault, query, [&](LogLine& line) {
    if (query.limits_readings_apart && line.is_reading()) {
      if (readings == query.most) return true;
      ++readings;
    }
    found.push_back(std::move(line));
    return found.size() - readings < query.most;
  }));
  return found;
}

absl::StatusOr<std::vector<LoggedAct>> ReadLoggedActs(VaultWithSearch& vault, Act act, RecordId id) {
  std::vector<LoggedAct> found;
  const auto take = [&](LogLine& line) {
    if (line.act != ActName(act)) return true;
    found.push_back({RangesIn(line.records), line.actor, line.ground, line.detail});
    if (act == Act::kOverride) found.back().overridden = DecodeObjections(line.detail);
    return true;
  };
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(id));
  ASSIGN_OR_RETURN(const LogHead head, vault.log().Head());
  ASSIGN_OR_RETURN(const bool is_indexed, vault.log().IsIndexed());
  RETURN_IF_ERROR(is_indexed ? ReadAbout(vault, versions, head.lines, /*with_merged=*/true, take)
                             : ReadBackwards(vault.log(), {1, head.lines}, take));
  return found;
}

absl::StatusOr<std::map<uint64_t, std::string>> GroundsOfDismissals(VaultWithSearch& vault) {
  std::map<uint64_t, std::string> grounds;
  const auto take = [&](LogLine& line) {
    absl::string_view detail = line.detail;
    uint64_t id = 0;
    if (line.act == ActName(Act::kSettle) && absl::ConsumePrefix(&detail, "case ") &&
        absl::ConsumeSuffix(&detail, ": dismissed") && absl::SimpleAtoi(detail, &id))
      grounds.emplace(id, line.ground);
    return true;
  };
  ASSIGN_OR_RETURN(const LogHead head, vault.log().Head());
  RETURN_IF_ERROR(ReadBackwards(vault.log(), {1, head.lines}, take));
  return grounds;
}

}  // namespace symbolon::office
