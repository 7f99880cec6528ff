#include "office/publish/renumbering.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/canonical/register_number.h"
#include "office/admission/known.h"
#include "office/publish/survey_published.h"
#include "office/vault/records/filings.h"

namespace symbolon::office {
namespace {

constexpr size_t kRenumberedAtOnce = 1024;

class RenumberingPlanner {
 public:
  explicit RenumberingPlanner(Vault& vault) : vault_(vault) {}

  absl::StatusOr<std::string> Take(SurveyedRow& row) {
    RETURN_IF_ERROR(ChooseReading(row));
    identity::Record record = *row.record;
    ASSIGN_OR_RETURN(const Comparison found, CompareWithVersions(vault_, record, row.key));
    if (found.known == Known::kOtherOffice) return kReasonOtherOffice;
    OpenRow open{vault_.hashes().NumberKey(*record.type, row.key),
                 found.is_erased ? std::nullopt : found.newest, found.known};
    std::vector<MovedRow> moved;
    // An identical record ends the search. If another row gets that record, this one waits for a decision.
    if (found.with_shorter_number) {
      ASSIGN_OR_RETURN(moved, FindMoved(vault_, row, found, {}));
    }
    const bool is_settled = !moved.empty() && moved[0].resemblance == Resemblance::kIdentical;
    // Where the old and the new numbers overlap, a row can look like a correction of its twin.
    if (found.known != Known::kUnchanged && !is_settled) {
      ASSIGN_OR_RETURN(const std::vector<RecordId> hinted, FollowCells(row, open));
      ASSIGN_OR_RETURN(moved, FindMoved(vault_, row, found, hinted));
      open.is_explained =
          moved.empty() || std::ranges::count(hinted, moved[0].id) > 0 || found.with_shorter_number;
    }
    if (HasFoundItsRecord(found) && moved.empty()) {
      seen_.Add(*found.newest);
      ++result_.unchanged;
      return "";
    }
    open_[row.line] = open;
    std::ranges::move(moved, std::back_inserter(claims_));
    return "";
  }

  absl::StatusOr<Renumbering> Finish() && {
    ASSIGN_OR_RETURN(const bool is_explained, Assign());
    ASSIGN_OR_RETURN(const bool doubts_all, is_explained ? false : HasRecordsWithoutRow());
    for (const auto& [line, open] : open_) {
      const bool is_doubtful =
          !open.holder && open.known != Known::kEnded && (doubts_all || open.names_ended_number);
      if (is_doubtful) result_.doubtful_keys.push_back(open.key);
      result_.waiting += is_doubtful || open.known == Known::kUndecided;
    }
    result_.without_record = open_.size();
    std::ranges::sort(result_.moved, {}, &MovedRow::line);
    return std::move(result_);
  }

 private:
  struct OpenRow {
    uint64_t key = 0;
    std::optional<RecordId> holder{};  // the record that has the row's number now
    Known known = Known::kNew;
    bool names_ended_number = false;
    bool is_explained = true;  // The row shows its old number, so the row of an erased record would, too.
  };

  // A record that was published before the answer "none" has the row's cells as they stand.
  absl::Status ChooseReading(SurveyedRow& row) {
    const std::optional<ImportedRow>& whole = row.by_answers.with_all_cells;
    if (!whole) return absl::OkStatus();
    identity::Record record = *whole->record;
    ASSIGN_OR_RETURN(const Comparison found, CompareWithVersions(vault_, record, row.key));
    ASSIGN_OR_RETURN(const std::vector<MovedRow> moved, FindMoved(vault_, *whole, found, {}));
    if (found.known == Known::kUnchanged ||
        std::ranges::count(moved, Resemblance::kIdentical, &MovedRow::resemblance) > 0)
      row.record = whole->record;
    return absl::OkStatus();
  }

  // The old number often stands in a column of its own.
  absl::StatusOr<std::vector<RecordId>> FollowCells(const SurveyedRow& row, OpenRow& open) {
    std::vector<RecordId> ids;
    for (const std::string& cell : row.cells.fields) {
      const auto number = identity::RegisterNumberInParts(cell);
      if (!number.ok() || number->find_first_of("0123456789") == Bytes::npos) continue;
      identity::Record record = *row.record;
      ASSIGN_OR_RETURN(const Comparison found, CompareByNumbers(vault_, record, *number));
      if (HasFoundItsRecord(found)) ids.push_back(*found.newest);
      if (found.returning) ids.push_back(found.returning->version.id);
      // Every publication tries the parts of a number by itself.
      if (!AreNumbersRelated(*number, row.key) || row.key.find('-') == Bytes::npos)
        open.names_ended_number |= found.known == Known::kEnded || found.known == Known::kUndecided;
    }
    return ids;
  }

  // Gives each record to the row that fits it best. Returns whether all those rows show their old numbers.
  absl::StatusOr<bool> Assign() {
    std::ranges::stable_sort(claims_, std::greater(),
                             [](const MovedRow& one) { return std::pair(one.resemblance, one.is_related); });
    std::map<RecordId, uint64_t> displaced;
    bool is_explained = true;
    for (MovedRow& claim : claims_) {
      const auto open = open_.find(claim.line);
      if (open == open_.end() || seen_.Has(claim.id)) continue;
      if (open->second.holder) displaced[*open->second.holder] = claim.line;
      is_explained &= open->second.is_explained;
      seen_.Add(claim.id);
      open_.erase(open);
      result_.moved.push_back(std::move(claim));
    }
    for (const MovedRow& moved : result_.moved) displaced.erase(moved.id);
    if (displaced.empty()) return is_explained;
    return WithReason(
        absl::FailedPreconditionError(fmt::format("line {}: another record has this number, and the table "
                                                  "gives it no new one. Add its row. Nothing was renumbered",
                                                  displaced.begin()->second)),
        "number_taken");
  }

  absl::StatusOr<bool> HasRecordsWithoutRow() {
    for (RecordId after = kNoRecord;;) {
      ASSIGN_OR_RETURN(const auto ids,
                       Filings(vault_).OwnedBy(vault_.log().office(), after, kRenumberedAtOnce));
      if (!std::ranges::all_of(ids, [&](RecordId id) { return seen_.Has(id); })) return true;
      if (ids.empty()) break;
      after = ids.back();
    }
    ASSIGN_OR_RETURN(const RecordSearch::Reading reading, vault_.search().BeginReading());
    return reading.has_other_numbers();
  }

  Vault& vault_;
  SeenRecords seen_;
  std::map<uint64_t, OpenRow> open_;  // by their lines
  std::vector<MovedRow> claims_;
  Renumbering result_;
};

}  // namespace

absl::StatusOr<Renumbering> PlanRenumbering(Vault& vault, const PublishOptions& options) {
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMapping(options));
  RenumberingPlanner planner(vault);
  ASSIGN_OR_RETURN(const Survey survey, SurveyPublished(vault, options.file, mapping,
                                                        [&](SurveyedRow& row) { return planner.Take(row); }));
  if (survey.unreadable)
    return absl::InvalidArgumentError(options.file + ": " + survey.refusals.at(0).Text());
  for (const Refused& odd : survey.odd) {
    if (odd.reason == identity::ReasonName(identity::RejectCode::kCutLine))
      return WithReason(absl::InvalidArgumentError(options.file + ": " + odd.Text()), odd.reason);
  }
  ASSIGN_OR_RETURN(Renumbering renumbering, std::move(planner).Finish());
  renumbering.refused = survey.bad;
  return renumbering;
}

// The short step comes first, so that an interruption leaves enough records for `publish` to notice.
absl::Status Renumber(Registrar& registrar, Vault& vault, const Renumbering& renumbering) {
  RenumberPlan plan{.doubtful_keys = renumbering.doubtful_keys};
  size_t left = renumbering.moved.size();
  for (const MovedRow& moved : renumbering.moved) {
    plan.filings.push_back({moved.id, moved.after});
    if (--left % kRenumberedAtOnce != 0) continue;
    RETURN_IF_ERROR(Executor(registrar).FinishPending().status());
    RETURN_IF_ERROR(Executor::ApplyLocal(vault, std::exchange(plan, {})));
    RETURN_IF_ERROR(registrar.LetOthersWork());
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
