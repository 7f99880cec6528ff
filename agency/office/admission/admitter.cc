#include "office/admission/admitter.h"

#include <absl/strings/match.h>

#include <utility>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/former_numbers.h"
#include "office/admission/known.h"
#include "office/rules/hold.h"
#include "office/vault/read_ahead.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/renewals.h"
#include "office/vault/recovery/recovery_notes.h"
#include "office/vault/search/number_shape.h"
#include "office/vault/sources/publications.h"
#include "office/vault/staff/cases.h"

namespace symbolon::office {
namespace {

// The vault cannot tell a second visa from a first one whose own number was corrected.
absl::StatusOr<bool> HasOtherValidVisa(Vault& vault, const identity::Record& record, ByteView number) {
  if (identity::TravelKindOf(record) != identity::kVisaKind) return false;
  ASSIGN_OR_RETURN(const std::vector<Candidate> all, CandidatesFor(vault, *record.type, number));
  return std::ranges::any_of(all, [&](const Candidate& one) {
    const std::optional<HeldRecord>& held = one.stored.held;
    return held && one.stored.version.standing == Standing::kValid && MaySee(vault.log().actor(), *held) &&
           identity::TravelKindOf(held->record) == identity::kVisaKind &&
           IsSamePerson(held->record, record) && held->record.Get("expiry_date") >= record.Get("issue_date");
  });
}

absl::StatusOr<bool> IsCardWithNumberOfPassport(Vault& vault, const identity::Record& record,
                                                ByteView number) {
  if (identity::TravelKindOf(record) != identity::kCardKind) return false;
  ASSIGN_OR_RETURN(const std::vector<Candidate> all, CandidatesFor(vault, *record.type, number));
  return std::ranges::any_of(all, [&](const Candidate& one) {
    const std::optional<HeldRecord>& held = one.stored.held;
    return held && MaySee(vault.log().actor(), *held) &&
           identity::TravelKindOf(held->record) == identity::kPassportKind;
  });
}

}  // namespace

absl::Status Admitter::Expect(const identity::Record& record, ByteView number) {
  if (!vault_.is_on_server()) return absl::OkStatus();
  const identity::RecordType& type = *record.type;
  ReadAhead ahead(vault_);
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(type));
  std::vector<Bytes> numbers = RelatedNumbers(record, number, shapes);
  numbers.emplace_back(number);
  for (const OfficeId office : Filings(vault_).Lineage(type)) {
    for (const Bytes& one : numbers) {
      const uint64_t key = vault_.search().NumberKey(type, one, office);
      ahead.Number(key);
      ahead.EndedNumber(key);
      if (Filings(vault_).is_used()) ahead.EndedNumber(DoubtKey(key));
      vault_.register_notes().Expect(type, one, office);
    }
  }
  if (!identity::SeriesOf(record).empty()) {
    ahead.Number(vault_.search().EndedKey(record, number));
    ahead.EndedNumber(vault_.search().EndedKey(record, number));
  }
  ahead.Obstacles(vault_.search().NumberKey(type, number));
  people_.Expect(record);
  return absl::OkStatus();
}

absl::StatusOr<RecordFacts> Admitter::Gather(const identity::Record& record, ByteView number,
                                             const Comparison& found) {
  ASSIGN_OR_RETURN(RecordFacts facts,
                   size_ == kTable ? people_.OfRow(record, found) : people_.Of(record, found));
  ASSIGN_OR_RETURN(facts.replaces_valid_document, ReplacesValidDocument(vault_, record));
  ASSIGN_OR_RETURN(facts.was_restricted, WasRestricted(record, number, found));
  if (found.known == Known::kNew && !found.is_stranger) {
    ASSIGN_OR_RETURN(facts.has_other_visa, HasOtherValidVisa(vault_, record, number));
    ASSIGN_OR_RETURN(facts.has_number_of_passport, IsCardWithNumberOfPassport(vault_, record, number));
  }
  if (found.before && found.newest && CompletesDate(found.before->record, record)) {
    ASSIGN_OR_RETURN(const LoggedActs::Lines overridden, overrides_.About(*found.newest));
    facts.year_was_accepted = std::ranges::any_of(overridden, [](const auto& line) {
      return absl::StrContains(line.second, kUnforeseen) || absl::StrContains(line.second, kNewReading);
    });
  }
  ASSIGN_OR_RETURN(facts.revoked, RevocationByOtherSource(found));
  facts.may_be_erased = found.known == Known::kNew && MayBeErasedUnseen(vault_, record, number);
  if (found.returning) {
    ASSIGN_OR_RETURN(StoredVersion returning, ReadToMakeValid(vault_, found.returning->version.id));
    facts.causes = std::move(returning.deaths);
  }
  if (!found.before && found.known != Known::kChanged) RETURN_IF_ERROR(AddHeldRows(record, number, facts));
  const std::optional<RecordId> like = found.newest ? found.newest : found.with_shorter_number;
  if (!like || (found.known != Known::kUndecided && !HasOtherNames(found))) return facts;
  ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(*like));
  ASSIGN_OR_RETURN(facts.like_number, access == Access::kHidden ? Evidence() : people_.EvidenceOf(*like));
  return facts;
}

absl::StatusOr<Admission> Admitter::Judge(const identity::Record& record, ByteView number,
                                          const Comparison& found, const RowPolicy& policy,
                                          std::span<const Refusal> warnings) {
  ASSIGN_OR_RETURN(RecordFacts facts,
                   NeedsFacts(found, policy) ? Gather(record, number, found) : RecordFacts());
  return Admit(record, warnings, found, std::move(facts), policy);
}

absl::StatusOr<bool> Admitter::WasRestricted(const identity::Record& record, ByteView number,
                                             const Comparison& found) {
  if (HasOtherNames(found)) {
    ASSIGN_OR_RETURN(const HeldRecord ended, vault_.records().Record(*found.newest));
    return ended.is_restricted;
  }
  if (found.newest || found.returning) return false;
  if (!lost_restrictions_) {
    ASSIGN_OR_RETURN(lost_restrictions_, RecoveryNotes(vault_).LostRestrictions());
  }
  return !lost_restrictions_->empty() &&
         lost_restrictions_->contains(RecoveryNotes(vault_).RestrictedNumberMark(record, number));
}

// An unnamed mapping may be the mended form of the one that has revoked, so only a grave ground stops that.
absl::StatusOr<std::optional<Evidence>> Admitter::RevocationByOtherSource(const Comparison& found) {
  if (found.known != Known::kEnded || found.ending != Ending::kByTable || !found.newest) return std::nullopt;
  const std::string& own = vault_.log().author().source;
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(*found.newest));
  for (const RecordEvent& event : history) {
    const std::string& other = event.source_name;
    if (event.kind != RecordEvent::kRevoked || event.version != found.newest || event.is_undone ||
        other.empty() || other == own)
      continue;
    ASSIGN_OR_RETURN(const LoggedActs::Lines lines, revocations_.About(*found.newest));
    const bool is_grave =
        !lines.empty() && lines[0].first.Has(*found.newest) && IsGraveGround(lines[0].second);
    if (is_grave || (!own.starts_with(kUnnamedSource) && !other.starts_with(kUnnamedSource)))
      return people_.EvidenceOf(*found.newest);
  }
  return std::nullopt;
}

// What other sources have decided about a held row counts, whichever of them publishes it.
absl::Status Admitter::AddHeldRows(const identity::Record& record, ByteView number, RecordFacts& facts) {
  if (size_ == kTable && !held_numbers_) {
    ASSIGN_OR_RETURN(held_numbers_, Cases(vault_).HeldNumbers());
  }
  if (held_numbers_ && held_numbers_->empty()) return absl::OkStatus();
  const uint64_t key = vault_.search().NumberKey(*record.type, number);
  if (held_numbers_ && !std::ranges::binary_search(*held_numbers_, key)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<Case> all, Cases(vault_).WithNumber(key));
  for (const Case& one : all) {
    if (!one.row || !MaySee(vault_.log().actor(), *one.row) || IsOfOtherSeries(*one.row, record)) continue;
    facts.was_restricted |= one.row->is_restricted;
    if (one.is_suspended && one.source != vault_.log().author().source)
      facts.causes.insert(Cause::OfTable(one.source));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
