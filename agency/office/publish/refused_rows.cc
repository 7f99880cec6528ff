#include "office/publish/refused_rows.h"

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/former_numbers.h"
#include "office/admission/known.h"
#include "office/rules/holder.h"

namespace symbolon::office {

absl::StatusOr<RecordsOfRefusedRow> FindRecordsOfRefusedRow(Vault& vault, const ImportedRow& row,
                                                            const TableRow& cells) {
  ASSIGN_OR_RETURN(std::vector<Candidate> candidates, CandidatesFor(vault, *row.record->type, row.key));
  RETURN_IF_ERROR(FollowFilings(vault, *row.record, row.key, candidates));
  const bool is_misread = row.is_shifted || cells.doubt == identity::RejectCode::kCutLine;
  // Without its zone, a row does not show whether it is about a passport, a card or a visa.
  const bool shows_series = (row.ok() && !row.is_short) || !row.record->Get("mrz").empty();
  // Another name alone does not make it somebody else's row, because the holder may have married.
  const bool lacks_birthday = !row.ok() && row.record->Get("birth_date").empty();
  RecordsOfRefusedRow meant{.ids = {}, .is_misread = is_misread};
  std::vector<RecordId> named;
  for (const auto& [stored, is_close] : candidates) {
    if (!is_close) continue;
    if (stored.version.id == kNoRecord || stored.version.standing != Standing::kValid) {
      meant.has_ended |= !stored.held || MayNameHolder(*row.record, stored.held->record);
      if (!stored.held || is_misread || IsOfOtherSeries(*stored.held, *row.record) ||
          !NamesHolder(*row.record, stored.held->record))
        continue;
      ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(stored.version.id));
      if (access == Access::kChange) meant.revoked.push_back(stored.version.id);
      continue;
    }
    if (!stored.held) continue;
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(stored.version.id));
    const bool is_other_series = IsOfOtherSeries(*stored.held, *row.record);
    if (access != Access::kChange || (is_other_series && shows_series && !is_misread)) continue;
    identity::Record corrected = *row.record;
    if (stored.held->by_hand) KeepByHand(*stored.held, corrected);
    if (is_misread || lacks_birthday || MayNameHolder(corrected, stored.held->record))
      meant.ids.push_back(stored.version.id);
    if (!is_misread && !is_other_series && NamesHolder(corrected, stored.held->record))
      named.push_back(stored.version.id);
  }
  return named.size() == 1 ? RecordsOfRefusedRow{named, true} : meant;
}

}  // namespace symbolon::office
