#include "office/publish/visa_rows.h"

#include <filesystem>
#include <utility>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/known.h"
#include "office/publish/file_source.h"
#include "office/publish/survey.h"
#include "office/vault/records/number_shape.h"

namespace symbolon::office {
namespace {

bool IsVisaWithZone(const identity::Record& record) {
  return identity::TravelKindOf(record) == identity::kVisaKind;
}

Bytes NumberAndSeries(const identity::Record& record, ByteView number) {
  return WithoutSpelling(number) + identity::SeriesOf(record);
}

// A row with a mistake counts too, because it shows that the register still has that visa.
absl::StatusOr<absl::flat_hash_set<Bytes>> ReadListedVisas(const std::string& file, const Mapping& mapping) {
  absl::flat_hash_set<Bytes> listed;
  if (std::error_code ignored; std::filesystem::is_other(file, ignored)) return listed;
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(file));
  ASSIGN_OR_RETURN(const auto records, OpenRecords(*source, mapping, /*is_checked=*/true));
  while (true) {
    RowInWork row;
    ASSIGN_OR_RETURN(const bool more, records->Cut(row));
    if (!more || !row.refusals.empty()) return listed;
    records->Convert(row);
    if (!row.record) continue;
    if (row.record->Get("mrz").empty())
      listed.insert(WithoutSpelling(row.key));  // It may be any visa with this number.
    if (IsVisaWithZone(*row.record)) listed.insert(NumberAndSeries(*row.record, row.key));
  }
}

}  // namespace

absl::StatusOr<std::vector<OtherVisa>> VisaRows::OtherVisas(const identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(std::vector<Candidate> candidates, CandidatesFor(vault_, *record.type, number));
  std::vector<OtherVisa> others;
  for (Candidate& one : candidates) {
    const std::optional<HeldRecord>& held = one.stored.held;
    if (!held || !IsVisaWithZone(held->record) || !IsOfOtherSeries(*held, record) ||
        !IsSamePerson(held->record, record) || one.stored.ending == Ending::kUndone)
      continue;
    if (!listed_) {
      ASSIGN_OR_RETURN(listed_, ReadListedVisas(options_.file, mapping_));
    }
    const auto claim = claimed_.find(one.stored.version.id);
    const bool has_own_row = listed_->contains(NumberAndSeries(held->record, held->number)) ||
                             listed_->contains(WithoutSpelling(held->number)) ||
                             (claim != claimed_.end() && claim->second != identity::SeriesOf(record));
    others.push_back({std::move(one.stored), has_own_row});
  }
  return others;
}

absl::Status VisaRows::CompareWithVisa(const HeldRecord& visa, bool keeps_data, identity::Record& record,
                                       ByteView number, std::optional<RowStatus> status, Comparison& found) {
  identity::Record with_its_data = record;
  with_its_data.values[identity::FindSlot(*record.type, "mrz")->number] =
      identity::WithOptionalDataOf(record.Get("mrz"), visa.record.Get("mrz"));
  if (keeps_data) record = with_its_data;
  ASSIGN_OR_RETURN(found, CompareWithVault(vault_, with_its_data, number, status));
  if (!found.before) return absl::OkStatus();
  // With `unmerged`, the publisher hashes the changed row again.
  found.unmerged = std::make_shared<const identity::Record>(record);
  return CompareWithRecord(vault_, *found.newest, record, found);
}

absl::Status VisaRows::Review(identity::Record& record, ByteView number, std::optional<RowStatus> status,
                              Comparison& found) {
  if (found.is_stranger || status == RowStatus::kLeaveOut || !IsVisaWithZone(record)) return absl::OkStatus();
  VisaRow row{.record = record, .ends = status > RowStatus::kValid};
  // Release 0.5.0 took a cancellation without the optional data for a visa that was never published, and noted that.
  const bool is_only_noted = found.known == Known::kEnded && !found.newest && row.OmitsOptionalData();
  row.is_known = found.known != Known::kNew && !(row.ends && is_only_noted);
  if (!row.ends && (row.is_known || found.returning)) return absl::OkStatus();

  ASSIGN_OR_RETURN(const std::vector<OtherVisa> others, OtherVisas(record, number));
  VisaMatch match = MatchVisa(row, others);
  found.doubtful_visas = std::move(match.doubtful);
  if (match.meant == nullptr) return absl::OkStatus();
  const StoredVersion& visa = *match.meant;
  ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(visa.version.id));
  if (access != Access::kChange) {
    if (row.ends) found.doubtful_visas = {visa.version.id};
    return absl::OkStatus();
  }
  // RevokedRows attests such a zone as revoked.
  const bool revokes_new_zone = status == RowStatus::kRevoked && !row.OmitsOptionalData();
  if (revokes_new_zone && visa.version.standing != Standing::kValid) return absl::OkStatus();
  const bool is_about_status = row.ends || (row.OmitsOptionalData() && visa.suspended);
  // Only a clerk can tell a further visa from a changed one, or a replacement from an old export of the revoked one.
  if (!row.ends && (visa.version.standing != Standing::kValid || !is_about_status)) {
    found.known = Known::kUndecided;
    return absl::OkStatus();
  }
  claimed_.try_emplace(visa.version.id, identity::SeriesOf(record));
  const bool keeps_data =
      is_about_status && !revokes_new_zone && (row.OmitsOptionalData() || !options_.correct);
  return CompareWithVisa(*visa.held, keeps_data, record, number, status, found);
}

}  // namespace symbolon::office
