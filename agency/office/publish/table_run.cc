#include "office/publish/table_run.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/apply_statuses.h"
#include "office/publish/lines_text.h"
#include "office/rules/undo.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {

absl::Status TableRun::Add(const ImportedRow& row, const Comparison& found, const Admission& decision) {
  if (HasObjection(decision.objections, Objection::kDissolutionRemoved)) undissolved_.push_back(row.line);
  if (decision.action == RowDecision::kRefuse) return absl::OkStatus();
  if (found.known == Known::kEnded && decision.attests())
    ended_.push_back({row.line, found.newest.value_or(kNoRecord), row.key, found.ending, found.is_expired});
  if (row.status == RowStatus::kSuspended) ++suspended_rows_;
  if (row.status == RowStatus::kSuspended && found.newest) suspended_.push_back(*found.newest);
  if (row.status != RowStatus::kRevoked) return absl::OkStatus();
  if (found.newest) revoked_.push_back(*found.newest);
  const auto is_own = [&](SourceId id) { return vault_.log().author().source.HasId(id); };
  if (!found.newest && !std::ranges::all_of(found.revoked_by, is_own))
    ended_by_several_.push_back(vault_.search().EndedKey(*row.record, row.key));
  if (options_.again) revoked_numbers_.emplace(WithoutSpelling(row.key), row.key);
  return absl::OkStatus();
}

absl::Status TableRun::EndSurvey(const Mapping& mapping, Survey& survey) {
  publication_.type = mapping.type;
  publication_.name = options_.TableName();
  // The counts tell mappings apart that read the same file's statuses differently.
  publication_.source =
      (suspended_rows_ << 16 ^ survey.left_out) << 16 | uint64_t{survey.digest[0]} << 8 | survey.digest[1];
  if (!undissolved_.empty())
    survey.warnings.push_back({"", "dissolution_removed",
                               "These rows empty dissolution_date or dissolution_kind of a dissolved "
                               "marriage. Is this an older export?",
                               undissolved_.size(), LinesText(undissolved_).substr(sizeof "lines")});
  if (ended_.empty()) return absl::OkStatus();
  // Two rows may be one record. Then the revoked one counts.
  std::ranges::sort(revoked_);
  std::erase_if(ended_, [&](const EndedRow& row) {
    const auto [first, end] = revoked_numbers_.equal_range(WithoutSpelling(row.number));
    return std::ranges::binary_search(revoked_, row.version) ||
           std::any_of(first, end,
                       [&](const auto& revoked) { return SeparatorsAgree(revoked.second, row.number); });
  });
  // Repeating the command, as after an interruption, must not bring back what it has left out.
  ASSIGN_OR_RETURN(const bool was_partial, Publications(vault_).WasPartial(publication_.source));
  if (was_partial) chosen_group_ = Ending::kByTable;
  for (const EndedRow& row : ended_) chosen_group_ = std::min(chosen_group_, row.ending);
  std::vector<uint64_t> left;
  for (const EndedRow& row : ended_) {
    (row.ending == chosen_group_ ? brought_back_ : left).push_back(row.line);
    if (row.ending == chosen_group_ && row.is_expired) ++superseded_;
  }
  if (left.empty()) return absl::OkStatus();
  publication_.was_partial = true;
  survey.warnings.push_back(
      {"", kEndedByClerk,
       "These stay revoked or erased, because that may have been a clerk's own decision. To bring one back, "
       "publish a table with only its row, with --again --decide valid.",
       left.size(), LinesText(left).substr(sizeof "lines")});
  return absl::OkStatus();
}

absl::StatusOr<bool> TableRun::JoinsRevocation() const {
  for (const RecordId id : revoked_) {
    ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
    std::set<std::string> revokers;
    for (const RecordEvent& event : history) {
      if (event.kind == RecordEvent::kRevoked && !event.is_undone && event.version == id)
        revokers.insert(event.source_name);
    }
    const auto is_own = [&](const std::string& name) { return vault_.log().author().source.HasName(name); };
    if (!revokers.empty() && std::ranges::none_of(revokers, is_own)) return true;
  }
  return false;
}

std::set<uint64_t> TableRun::LeftEnded() const {
  std::set<uint64_t> lines;
  for (const EndedRow& row : ended_) {
    if (row.ending != chosen_group_) lines.insert(row.line);
  }
  return lines;
}

std::string TableRun::Question() const {
  std::string question = fmt::format("{} of the records will be attested again: {}.", brought_back_.size(),
                                     LinesText(brought_back_));
  if (brought_back_.size() > superseded_) {
    question += fmt::format(
        " {} of them were revoked or erased before. {}", brought_back_.size() - superseded_,
        chosen_group_ == Ending::kByTable
            ? "A table has revoked them. They keep their suspensions and corrections."
        : chosen_group_ == Ending::kByClerk
            ? "This overrules a clerk's own decision, such as a revocation for fraud or an erasure."
            : "The vault cannot tell whether that was a clerk's own decision, such as a revocation for "
              "fraud.");
  }
  if (superseded_ == 0) return question;
  return fmt::format(
      "{} The retention has ended for {} of them: their old certificates will be refused from now on, and "
      "their suspensions stay.",
      question, superseded_);
}

absl::StatusOr<uint64_t> TableRun::CarryOut(uint64_t now_ms, const ApplyStep& step,
                                            const std::function<absl::Status(const ApplyStep&)>& steps) {
  publication_.time_ms = now_ms;
  RETURN_IF_ERROR(steps([&](Plan plan) -> absl::StatusOr<Applied> {
    ASSIGN_OR_RETURN(const Author author, AuthorOfRun());
    return ApplyInPublication(vault_, author.publication, step, std::move(plan));
  }));
  // The vault knows one publication for such a number. Without it, only a clerk can free the number.
  for (const uint64_t key : ended_by_several_) RETURN_IF_ERROR(Publications(vault_).NoteEndedNumber(key));
  RETURN_IF_ERROR(NoteRepeated(RecordEvent::kRevoked, revoked_));
  RETURN_IF_ERROR(NoteRepeated(RecordEvent::kStillSuspended, suspended_));
  if (publication_.number != 0)
    RETURN_IF_ERROR(
        Executor::ApplyLocal(vault_, PublicationPlan{publication_.number, Publication::kPublished}));
  return publication_.number;
}

// The publication begins with its first change.
absl::StatusOr<Author> TableRun::AuthorOfRun() {
  if (publication_.number == 0) {
    ASSIGN_OR_RETURN(publication_.number, Publications(vault_).Begin(publication_));
  }
  Author author = vault_.log().author();
  author.publication = publication_.number;
  return author;
}

absl::Status TableRun::NoteRepeated(RecordEvent::Kind kind, const std::vector<RecordId>& ids) {
  std::vector<RecordId> repeated;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
    if (IsWorthRepeating(history, kind, publication_.source, vault_.log().author().source.name))
      repeated.push_back(id);
  }
  if (repeated.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Author author, AuthorOfRun());
  const OfficeLog::As as(vault_.log(), std::move(author));
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(Publications(vault_).Note(kind, repeated));
  return transaction.Commit();
}

}  // namespace symbolon::office
