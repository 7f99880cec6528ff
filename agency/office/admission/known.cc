#include "office/admission/known.h"

#include <algorithm>

#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/admission/expired.h"
#include "office/admission/former_numbers.h"
#include "office/model/listing.h"
#include "office/rules/holder.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/fallback.h"
#include "office/vault/search/people_index.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_sources.h"
#include "tables/record_rules.h"
#include "tables/text/cell_guess.h"

namespace symbolon::office {
namespace {

bool MayBeShapeless(const Vault& vault, const identity::Record& record) {
  const uint64_t last_ms = vault.shapes().LastShapelessMs(*record.type);
  return last_ms != 0 && MayHaveExistedAt(record, last_ms);
}

absl::Status AddCandidates(Vault& vault, uint64_t key, bool is_close, std::vector<Candidate>& candidates) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault.search().WithNumberKey(key));
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
    if (newest != id && std::ranges::count(ids, newest) > 0) continue;
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault, newest));
    // The wrong table may have been another office's. Its record then counts only if a decision hangs on it.
    if (stored.ending == Ending::kUndone && stored.held->office != vault.log().office()) {
      if (!stored.suspended && !stored.held->by_hand && !stored.held->is_restricted) continue;
      stored.ending = Ending::kByTable;
    }
    candidates.push_back({std::move(stored), is_close && newest == id});
  }
  ASSIGN_OR_RETURN(const bool has_ended, RecoveryNotes(vault).HasEnded(key));
  if (!has_ended) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Ending ending, Publications(vault).EndingOfNumber(key));
  ASSIGN_OR_RETURN(const std::string source,
                   ending == Ending::kByTable ? Publications(vault).SourceOfEndedNumber(key) : "");
  candidates.push_back({{.ending = ending}, is_close});
  if (!source.empty()) candidates.back().stored.revoked_by = {IdOfSource(source)};
  return absl::OkStatus();
}

// Releases before 0.7.0 kept no listings, so what the source has stated then is not certain.
absl::Status AddListings(Vault& vault, const Source& source, RecordId id, TableChanges& tables) {
  const Listings& listings = *source.listings;
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(id));
  SlotSet stated_earlier;
  bool is_listed = listings.present.Has(versions);
  for (const Listing& earlier : listings.earlier) {
    stated_earlier |= earlier.StatedOf(versions);
    is_listed |= earlier.Has(versions);
  }
  tables.never_listed = ~(listings.present.StatedOf(versions) | stated_earlier);
  if (!is_listed && listings.unlisted_until_ms != 0) {
    ASSIGN_OR_RETURN(const Version first, vault.records().Get(std::ranges::min(versions)));
    if (first.time_ms <= listings.unlisted_until_ms) tables.perhaps_listed.set();
  }
  tables.perhaps_listed &= tables.never_listed;
  return absl::OkStatus();
}

// Only a row that would change a value needs the record's history.
absl::Status AddTableChanges(Vault& vault, const identity::Record& row, RecordId id, HeldRecord& held) {
  const Source& source = vault.log().author().source;
  const auto would_change = [&](const identity::Slot& slot) {
    const uint8_t at = slot.number;
    const bool may_be_meant = row.values[at] || !source.unmapped[at] || held.standing != Standing::kValid;
    return may_be_meant && slot.presence != identity::Presence::kDerived &&
           row.values[at] != held.record.values[at];
  };
  if (!source.IsJob() || (held.behind.empty() && std::ranges::none_of(row.type->slots, would_change)))
    return absl::OkStatus();
  RETURN_IF_ERROR(RowSources(vault).AddTableChanges(id, held));
  return source.listings ? AddListings(vault, source, id, held.tables) : absl::OkStatus();
}

absl::StatusOr<Comparison> MatchWithHistory(Vault& vault, identity::Record& record, ByteView number,
                                            std::vector<Candidate> candidates) {
  for (auto& [stored, is_close] : candidates) {
    if (stored.held) RETURN_IF_ERROR(AddTableChanges(vault, record, stored.version.id, *stored.held));
  }
  return Match(record, number, std::move(candidates), vault.log().author().source);
}

absl::StatusOr<Comparison> CompareByNumber(Vault& vault, identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(std::vector<Candidate> candidates, CandidatesFor(vault, record, number));
  RETURN_IF_ERROR(FollowFilings(vault, record, number, candidates));
  ASSIGN_OR_RETURN(Comparison found, MatchWithHistory(vault, record, number, std::move(candidates)));
  if (found.known != Known::kNew) return found;
  const std::vector<Bytes> erased = ErasedSpellings(vault, record, number);
  ASSIGN_OR_RETURN(const auto before_merge, vault.search().KeysBeforeMerge(record, number));
  if (erased.empty() && before_merge.empty()) return found;
  ASSIGN_OR_RETURN(candidates, CandidatesFor(vault, record, number, erased));
  RETURN_IF_ERROR(FollowFilings(vault, record, number, candidates));
  for (const auto& [key, is_close] : before_merge) {
    const size_t count = candidates.size();
    RETURN_IF_ERROR(AddCandidates(vault, key, is_close, candidates));
    // A doubt also counts while ended numbers are ignored.
    if (!is_close && candidates.size() == count) candidates.push_back({{}, false});
  }
  return MatchWithHistory(vault, record, number, std::move(candidates));
}

// A credential of format 0 has its number without the parts. What was not valid there, and is not in the vault, has ended.
absl::StatusOr<Comparison> CompareWithAllFormats(Vault& vault, identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(Comparison found, CompareByNumber(vault, record, number));
  if (found.known != Known::kNew) return found;
  const Bytes canonical = record.values[record.type->key_slot].value_or("");
  ASSIGN_OR_RETURN(const std::optional<ledger::Status> old,
                   vault.register_notes().StatusInFormat0(*record.type, canonical));
  if (!old) return found;
  ASSIGN_OR_RETURN(found, CompareByNumber(vault, record, canonical));
  if (found.known == Known::kOtherPerson) return Comparison();
  if (found.known == Known::kNew && old != ledger::Status::kValid) found.known = Known::kEnded;
  return found;
}

// Twins share all but their given names. People have several documents, so those count only if a suspension is at stake.
absl::StatusOr<bool> NamesOtherTwin(Vault& vault, const identity::Record& record, const Comparison& found) {
  if (found.known != Known::kChanged || NameWords(record) == NameWords(found.before->record)) return false;
  const NamedPerson before = SubjectsOf(found.before->record)[0];
  if (before.is_newborn && record.Get("given_name") == found.before->record.Get("given_name")) return false;
  ASSIGN_OR_RETURN(const std::vector<PersonMatch> matches,
                   PeopleIndex(vault).Find(SubjectsOf(record)[0], &record));
  for (const PersonMatch& match : matches) {
    if (match.id == found.newest || match.held.record.type != record.type ||
        match.likeness < Likeness::kPossible || match.person.birth_date != before.birth_date ||
        match.person.mother != before.mother || ComparePeople(before, match.person) >= match.likeness ||
        !MaySee(vault.log().actor(), match.held))
      continue;
    ASSIGN_OR_RETURN(const StoredVersion own, ReadStored(vault, *found.newest));
    ASSIGN_OR_RETURN(const StoredVersion other, ReadStored(vault, match.id));
    if (own.suspended || other.suspended || (before.is_newborn && other.ending != Ending::kUndone))
      return true;
  }
  return false;
}

// A court may change both names at once. That is for a clerk to confirm, and no reason to stop a table.
absl::Status FollowPersonalNumber(Vault& vault, identity::Record& record, Comparison& found) {
  if (found.known != Known::kOtherPerson || !vault.log().author().source.IsJob()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(*found.newest));
  const auto agrees = [&](const char* name) {
    return !record.Get(name).empty() && record.Get(name) == held.record.Get(name);
  };
  if (!agrees("personal_number") || (IsStandInNumber(record.Get("personal_number")) && !agrees("birth_date")))
    return absl::OkStatus();
  RETURN_IF_ERROR(CompareWithRecord(vault, *found.newest, record, found));
  found.has_other_names = found.known == Known::kChanged;
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<bool> IsValidOnLedger(Registrar& registrar, std::optional<AttestationNumber> attestation) {
  if (!attestation) return false;
  ASSIGN_OR_RETURN(const auto statuses,
                   registrar.client().GetStatus({attestation->value()},
                                                {api::Freshness::Mode::kLinearizable, 0}, nullptr));
  return statuses[0] == api::AttestationStatus::kValid;
}

absl::StatusOr<StoredVersion> ReadStored(Vault& vault, RecordId id) {
  StoredVersion stored;
  ASSIGN_OR_RETURN(stored.version, vault.records().Get(id));
  ASSIGN_OR_RETURN(stored.keep_until_ms, vault.records().KeepUntil(id));
  ASSIGN_OR_RETURN(stored.suspended, vault.records().IsSuspended(stored.version.attestation));
  if (stored.version.erased) {
    stored.ending = Ending::kByClerk;
  } else if (stored.version.standing == Standing::kEnded && !stored.version.undecided) {
    ASSIGN_OR_RETURN(stored.ending, Publications(vault).EndingOf(id));
  }
  ASSIGN_OR_RETURN(Suspension suspension, stored.suspended ? SuspensionOf(vault, id) : Suspension());
  stored.causes = std::move(suspension.causes);
  stored.lifted = std::move(suspension.lifted);
  if (stored.version.erased) return stored;
  ASSIGN_OR_RETURN(stored.held, vault.records().Record(id));
  ASSIGN_OR_RETURN(const Bytes filed, Filings(vault).FiledNumber(id, stored.held->number));
  ASSIGN_OR_RETURN(stored.in_register, vault.register_notes().StandingInRegister(*stored.held->record.type,
                                                                                 filed, stored.held->office));
  if (HasCause(stored.causes, Cause::kOpenCrvs)) stored.in_register = InRegister::kRevoked;
  return stored;
}

absl::StatusOr<std::vector<Candidate>> CandidatesFor(Vault& vault, const identity::RecordType& type,
                                                     ByteView number, const std::vector<Bytes>& more,
                                                     std::optional<OfficeId> office) {
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault.shapes().NumberShapes(type));
  std::vector<Bytes> spellings = OtherSpellings(number, shapes);
  spellings.emplace(spellings.begin(), number);
  spellings.insert(spellings.end(), more.begin(), more.end());
  std::vector<Candidate> candidates;
  for (const Bytes& spelling : spellings)
    RETURN_IF_ERROR(AddCandidates(vault, vault.hashes().NumberKey(type, spelling, office),
                                  SeparatorsAgree(number, spelling), candidates));
  return candidates;
}

absl::StatusOr<std::vector<Candidate>> CandidatesFor(Vault& vault, const identity::Record& record,
                                                     ByteView number, const std::vector<Bytes>& more,
                                                     std::optional<OfficeId> office) {
  ASSIGN_OR_RETURN(std::vector<Candidate> all, CandidatesFor(vault, *record.type, number, more, office));
  const auto is_of_other_series = [&](const Candidate& one) {
    return one.stored.held && IsOfOtherSeries(*one.stored.held, record);
  };
  // Earlier releases did not note the kind of a revoked row. Its number blocks every kind, unless the row was attested too:
  // then the oldest record with the number shows the kind.
  const Candidate* oldest = nullptr;
  for (const Candidate& one : all) {
    if (one.stored.version.id != kNoRecord &&
        (oldest == nullptr || one.stored.version.id < oldest->stored.version.id))
      oldest = &one;
  }
  const bool was_other =
      oldest != nullptr && is_of_other_series(*oldest) && oldest->stored.version.standing != Standing::kValid;
  const bool has_series = !identity::SeriesOf(record).empty();
  std::erase_if(all, is_of_other_series);
  const auto is_ended_number = [](const Candidate& one) { return one.stored.version.id == kNoRecord; };
  if ((has_series || was_other) && std::ranges::any_of(all, is_ended_number)) {
    ASSIGN_OR_RETURN(const bool is_of_passport, RecoveryNotes(vault).HasEnded(vault.search().EndedKey(
                                                    record, number, office, identity::kPassportKind)));
    if (is_of_passport ? has_series : was_other) std::erase_if(all, is_ended_number);
  }
  if (!has_series) return all;
  RETURN_IF_ERROR(
      AddCandidates(vault, vault.search().EndedKey(record, number, office), /*is_close=*/true, all));
  return all;
}

std::vector<Bytes> ErasedSpellings(const Vault& vault, const identity::Record& record, ByteView number) {
  return MayBeShapeless(vault, record) ? vault.shapes().ShapelessSpellings(*record.type, number)
                                       : std::vector<Bytes>();
}

bool MayBeErasedUnseen(const Vault& vault, const identity::Record& record, ByteView number) {
  return MayBeShapeless(vault, record) && HasUntriedSpellings(number);
}

uint64_t KeepUntilMs(const Registrar& registrar, uint64_t keep_years) {
  return keep_years == 0 ? kKeptForEver : registrar.Now() + keep_years * kMsPerYear;
}

absl::Status CompareWithRecord(Vault& vault, RecordId id, identity::Record& record, Comparison& found) {
  ASSIGN_OR_RETURN(HeldRecord held, vault.records().Record(id));
  RETURN_IF_ERROR(AddTableChanges(vault, record, id, held));
  found.newest = id;
  MergeWithRecord(std::move(held), vault.log().author().source, record, found);
  return absl::OkStatus();
}

absl::StatusOr<Comparison> CompareByNumbers(Vault& vault, identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(Comparison found, CompareWithAllFormats(vault, record, number));
  if (found.known == Known::kNew) {
    ASSIGN_OR_RETURN(Comparison former, CompareWithFormerNumbers(vault, record, number, found));
    if (former.known != Known::kNew) return former;
  }
  if (!found.newest || found.known != Known::kEnded) return found;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(*found.newest));
  if (!version.erased) return found;
  if (!MayHaveExistedAt(record, version.time_ms)) return DoubtOfErased();
  ASSIGN_OR_RETURN(const bool is_decided,
                   RecoveryNotes(vault).HasEnded(vault.search().EndedKey(record, number)));
  found.is_erased = true;
  found.is_expired = IsExpired(version);
  // Records whose retention has ended are many, and much older than any new registration.
  found.may_be_another = !is_decided && version.standing == Standing::kEnded;
  return found;
}

// A person whose status has ceased may flee again, and keeps their number. Only the date tells the two statuses apart.
absl::Status CompareRecognitions(Vault& vault, const identity::Record& record, Comparison& found) {
  const std::optional<HeldRecord>& held = found.returning ? found.returning->held : found.before;
  if (record.type->name != "protection_status" || !held || !found.newest) return absl::OkStatus();
  const auto order = record.Get("granted_date") <=> held->record.Get("granted_date");
  const bool is_later = order > 0 && found.known == Known::kEnded;
  if (!is_later && !(order < 0 && found.known == Known::kChanged)) return absl::OkStatus();
  LoggedActs log(vault, Act::kRevoke);
  ASSIGN_OR_RETURN(const auto revocations,
                   is_later ? log.AboutVersion(*found.newest) : log.About(*found.newest));
  const NamedPerson named = SubjectsOf(record)[0], holder = SubjectsOf(held->record)[0];
  if (revocations.empty() || revocations[0].ground != "cessation" || StatesOtherName(named, holder))
    return absl::OkStatus();
  ASSIGN_OR_RETURN(StoredVersion former, ReadStored(vault, *found.newest));
  found = Comparison();
  if (!is_later) {
    found.known = Known::kEnded;  // The row is that of the status which has ceased.
    return absl::OkStatus();
  }
  // What clerks have corrected in the former status, such as its expiry, does not hold for the new one.
  former.held->by_hand.reset();
  former.held->behind.clear();
  former.held->changes.clear();
  found.returning = std::make_shared<const StoredVersion>(std::move(former));
  return absl::OkStatus();
}

absl::StatusOr<Comparison> CompareWithVersions(Vault& vault, identity::Record& record, ByteView number) {
  ASSIGN_OR_RETURN(Comparison found, CompareByNumbers(vault, record, number));
  ASSIGN_OR_RETURN(const Access access,
                   found.newest ? vault.records().AccessTo(*found.newest) : Access::kChange);
  // An office may have taken over the agency's register without its records.
  if (access == Access::kRead && found.known == Known::kEnded &&
      vault.hashes().HasLocalNumbers(*record.type)) {
    ASSIGN_OR_RETURN(const OfficeId owner, Filings(vault).OwnerOf(*found.newest));
    ASSIGN_OR_RETURN(const bool is_decided,
                     RecoveryNotes(vault).HasEnded(vault.search().EndedKey(record, number)));
    if (owner == kWholeAgency) return Comparison{is_decided ? Known::kEnded : Known::kUndecided, {}, {}};
  }
  if (access != Access::kChange) {
    Comparison other = OfOtherOffice(found.before ? found.newest : std::nullopt);
    if (found.known == Known::kEnded) other.ended_with_number = found.newest;
    return other;
  }
  RETURN_IF_ERROR(CompareRecognitions(vault, record, found));
  if (found.known != Known::kNew) return found;
  ASSIGN_OR_RETURN(const std::vector<RowHold> holds, RecoveryNotes(vault).Holds());
  for (const RowHold& hold : holds) {
    if (hold.record_type != record.type->type || !MayHaveExistedAt(record, hold.time_ms)) continue;
    ASSIGN_OR_RETURN(const bool may_concern, Fallback(vault).MayConcern(hold, record, number));
    if (may_concern) found.known = Known::kUndecided;
  }
  return found;
}

absl::StatusOr<Comparison> CompareWithVault(Vault& vault, identity::Record& record, ByteView number,
                                            std::optional<RowStatus> status) {
  ASSIGN_OR_RETURN(Comparison found, CompareWithVersions(vault, record, number));
  RETURN_IF_ERROR(FollowPersonalNumber(vault, record, found));
  if (found.known == Known::kUnchanged || found.known == Known::kOtherPerson ||
      found.known == Known::kOtherOffice)
    return found;
  ASSIGN_OR_RETURN(found.is_other_twin, NamesOtherTwin(vault, record, found));
  ASSIGN_OR_RETURN(InRegister standing, vault.register_notes().StandingInRegister(*record.type, number));
  if (standing == InRegister::kValid && found.newest) {  // the row may have other zeros than the register
    ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, *found.newest));
    standing = stored.in_register;
  }
  if (standing == InRegister::kValid) return found;
  const bool is_unpublished =
      found.known == Known::kNew || (found.known == Known::kUndecided && !found.newest_is_undecided);
  if (is_unpublished && (status == RowStatus::kSuspended || status == RowStatus::kRevoked)) return found;
  Comparison revoked{Known::kRevokedInRegister, found.newest, {}};
  revoked.names_holder = found.before && !found.is_other_twin &&
                         NamesHolder(found.unmerged ? *found.unmerged : record, found.before->record);
  return revoked;
}

}  // namespace symbolon::office
