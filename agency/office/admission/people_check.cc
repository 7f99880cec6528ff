#include "office/admission/people_check.h"

#include <algorithm>

#include "base/status_macros.h"
#include "identity/presentation.h"
#include "office/admission/known.h"
#include "office/admission/other_visas.h"
#include "office/model/by_hand.h"
#include "office/rules/death.h"
#include "office/rules/undo.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/records/withheld_grounds.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

NamedPerson SoughtSubject(const identity::Record& record) {
  NamedPerson person = SubjectsOf(record)[0];
  if (person.is_newborn) person.birth_number.clear();  // Thousands of other births may have it.
  return person;
}

// It is empty if the death's content is gone.
absl::StatusOr<Bytes> DateOfDeathIn(Vault& vault, const StoredNotice& notice) {
  if (notice.record) {
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(*notice.record));
    ASSIGN_OR_RETURN(const StoredVersion death, ReadStored(vault, newest));
    return Bytes(death.held ? death.held->record.Get("death_date") : "");
  }
  if (notice.presentation.empty()) return Bytes();
  ASSIGN_OR_RETURN(const identity::Presentation shown, identity::DecodePresentationText(notice.presentation));
  identity::Record death(*identity::FindRecordType("death"));
  for (const identity::Disclosure& one : shown.disclosures) death.values.at(one.slot) = one.value;
  return Bytes(death.Get("death_date"));
}

// A death stays confirmed when the records that it has suspended are erased. A hidden one must leave no trace.
absl::StatusOr<std::vector<DeathMark>> ConfirmationsOf(Vault& vault, RecordId death) {
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, death));
  ASSIGN_OR_RETURN(const std::optional<StoredNotice> notice, NoticeStore(vault).OfDeath(death));
  if (!notice || stored.version.standing != Standing::kValid || stored.suspended)
    return std::vector<DeathMark>();
  ASSIGN_OR_RETURN(std::vector<DeathMark> marks, NoticeStore(vault).MarksBy(notice->id));
  std::erase_if(marks, [&](const DeathMark& mark) {
    const absl::StatusOr<HeldRecord> held = vault.records().Record(mark.id);
    return held.ok() && !MaySee(vault.log().actor(), *held);
  });
  return marks;
}

absl::StatusOr<bool> IsOnlyEndedBy(Vault& vault, uint64_t publication, const StoredVersion& stored) {
  if (publication == 0 || stored.ending == Ending::kByClerk ||
      std::ranges::any_of(stored.causes, [](const Cause& cause) { return cause.kind != Cause::kTable; }))
    return false;
  ASSIGN_OR_RETURN(RecordHistory history, Publications(vault).HistoryOf(stored.version.id));
  // The publication may only have repeated an earlier table's revocation, which outlasts the undo.
  for (RecordEvent& event : history) event.is_undone |= event.publication == publication;
  if (EndingBy(history) == Ending::kByTable) return false;
  const auto last = std::find_if(history.rbegin(), history.rend(), [&](const RecordEvent& event) {
    return !event.is_undone || event.publication == publication;
  });
  return last != history.rend() && last->publication == publication;
}

// The office's own error, the holder's wish and the end of a status say nothing against the person.
bool IsHarmlessGround(std::string_view ground) {
  return ground == "error" || ground == "holder_request" || ground == "cessation";
}

// A new record would lack the old one's restriction or dissolution.
bool LosesDecision(const HeldRecord& old, const identity::Record& record) {
  return old.is_restricted || LosesDissolution(old.record, record);
}

// The notice of an own death follows its record only at the next comparison.
absl::StatusOr<bool> DeathStands(Vault& vault, uint64_t id, bool also_if_erased = false) {
  ASSIGN_OR_RETURN(const StoredNotice notice, NoticeStore(vault).Get(id));
  if (!notice.record) return notice.Stands();
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(*notice.record));
  ASSIGN_OR_RETURN(const StoredVersion death, ReadStored(vault, newest));
  return (death.version.standing == Standing::kValid && !death.suspended) ||
         (also_if_erased && death.version.erased);
}

// If the confirmed registration of a death has ended, as a duplicate does, another one of that death takes its place.
absl::StatusOr<bool> ReplacesEndedDeath(Vault& vault, const identity::Record& death, const Causes& causes) {
  for (const Cause& cause : causes) {
    ASSIGN_OR_RETURN(const bool stands, cause.notice == 0 ? true : DeathStands(vault, cause.notice));
    if (stands) continue;
    ASSIGN_OR_RETURN(const StoredNotice ended, NoticeStore(vault).Get(cause.notice));
    ASSIGN_OR_RETURN(const Bytes date, DateOfDeathIn(vault, ended));
    if (date.empty() || death.Get("death_date").starts_with(date.substr(0, 4))) return true;
  }
  return false;
}

// Returns the notices that another record of its person holds against `stored`.
absl::StatusOr<std::vector<uint64_t>> DeathsShownBy(Vault& vault, const PersonMatch& match,
                                                    const StoredVersion& stored) {
  ASSIGN_OR_RETURN(const std::optional<StoredNotice> own, NoticeStore(vault).OfDeath(match.id));
  ASSIGN_OR_RETURN(const bool replaces,
                   own ? ReplacesEndedDeath(vault, match.held.record, stored.causes) : false);
  if (replaces) return std::vector{own->id};
  ASSIGN_OR_RETURN(const auto marks,
                   own ? ConfirmationsOf(vault, match.id) : NoticeStore(vault).MarksOf(match.id));
  std::vector<uint64_t> notices;
  for (const DeathMark& mark : marks) {
    ASSIGN_OR_RETURN(const bool is_other, NoticeMatches(vault).IsOtherPerson(mark.notice, stored.version.id));
    if (mark.notice != 0 && !is_other) notices.push_back(mark.notice);
  }
  return notices;
}

}  // namespace

absl::StatusOr<StoredVersion> ReadToMakeValid(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault, id));
  stored.knows_deaths = true;
  if (stored.version.standing == Standing::kValid && !stored.suspended) return stored;
  ASSIGN_OR_RETURN(stored.deaths, DeathsAgainst(vault, stored));
  return stored;
}

absl::StatusOr<Causes> DeathsAgainst(Vault& vault, const StoredVersion& stored) {
  Causes deaths;
  if (!stored.held || !ProvesIdentity(*stored.held->record.type)) return deaths;
  ASSIGN_OR_RETURN(const bool has_deaths, NoticeMatches(vault).HasNotices(1));
  if (!has_deaths) return deaths;
  const identity::Record& record = stored.held->record;
  ASSIGN_OR_RETURN(const auto matches, PeopleIndex(vault).FindLinked(SubjectsOf(record)[0], &record));
  for (const PersonMatch& match : matches) {
    if (match.likeness != Likeness::kSame || !MaySee(vault.log().actor(), match.held)) continue;
    ASSIGN_OR_RETURN(const std::vector<uint64_t> notices, DeathsShownBy(vault, match, stored));
    for (const uint64_t notice : notices) {
      const Cause death{Cause::kDeath, notice};
      // Erasing a death's record does not say that the person lives. Undoing its confirmation does.
      ASSIGN_OR_RETURN(const bool stands, DeathStands(vault, notice, /*also_if_erased=*/true));
      if (stands && !stored.causes.contains(death) && !stored.lifted.contains(death)) deaths.insert(death);
    }
  }
  return deaths;
}

void PeopleCheck::Expect(const identity::Record& record) {
  PeopleIndex(vault_).Expect(SoughtSubject(record), &record);
  if (IsEvisa(*record.type)) PeopleIndex(vault_).ExpectStating(record.Get("passport_number"));
}

absl::StatusOr<RecordFacts> PeopleCheck::Of(const identity::Record& record, const Comparison& known,
                                            const std::set<RecordId>& settled) {
  const std::optional<RecordId> own = known.newest;
  ASSIGN_OR_RETURN(std::vector<Related> all,
                   RelatedTo(record, known.returning ? known.returning->version.id : own));
  if (own && !all.empty()) RETURN_IF_ERROR(RemoveEarlierConflicts(*own, all));
  // It returns suspended. But if its addition was undone, it is a new document, and waits like one.
  if (known.returning && known.returning->ending != Ending::kUndone &&
      HasCause(known.returning->causes, Cause::kDeath))
    std::erase_if(all, [](const Related& one) { return one.bearing == Bearing::kAfterDeath; });
  std::erase_if(all, [&](const Related& one) { return settled.contains(one.id); });
  ASSIGN_OR_RETURN(RecordFacts facts, FactsOf(all));
  if (!own && !known.returning) RETURN_IF_ERROR(AddRestrictedBirths(record, facts));
  ASSIGN_OR_RETURN(facts.has_lost_passport, IsEvisa(*record.type) ? HasLostPassport(record, own) : false);
  return facts;
}

absl::StatusOr<bool> PeopleCheck::HasLostPassport(const identity::Record& visa, std::optional<RecordId> own) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, VisasOfSamePassport(vault_, visa));
  for (const RecordId id : ids) {
    if (id == own) continue;
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault_, id));
    ASSIGN_OR_RETURN(const std::set<std::string> grounds, GroundsOf(stored));
    if (grounds.contains("lost") || std::ranges::count(stored.causes, Cause::kLost, &Cause::ground) > 0)
      return true;
  }
  return false;
}

// Look-up tags are permanent, so the copy must be protected before it is attested.
absl::Status PeopleCheck::AddRestrictedBirths(const identity::Record& record, RecordFacts& facts) {
  if (record.type->name != "birth") return absl::OkStatus();
  const Actor& actor = vault_.log().actor();
  ASSIGN_OR_RETURN(const auto births, PeopleIndex(vault_).RestrictedBirthsOf(SoughtSubject(record)));
  for (const PersonMatch& birth : births) {
    const bool is_own = birth.held.office == actor.office && MaySee(actor, birth.held);
    (is_own ? facts.copies_restricted : facts.withholds_tags) = true;
    if (std::ranges::count(facts.to_compare, birth.id) == 0) facts.to_compare.push_back(birth.id);
  }
  return absl::OkStatus();
}

absl::Status PeopleCheck::RemoveEarlierConflicts(RecordId own, std::vector<Related>& all) {
  ASSIGN_OR_RETURN(const StoredVersion old, ReadStored(vault_, own));
  const bool returns = old.version.standing != Standing::kValid;
  ASSIGN_OR_RETURN(const auto history, returns ? Publications(vault_).HistoryOf(own) : RecordHistory());
  // A row that arrived revoked was never admitted, so all of its conflicts are new.
  if (!old.held || ArrivedRevoked(history)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<Related> before, RelatedTo(old.held->record, own));
  for (const Related& then : before) {
    ASSIGN_OR_RETURN(const bool still_holds, returns ? HoldsReturn(then) : false);
    if (still_holds) continue;
    std::erase_if(all, [&](const Related& now) { return then.id == now.id && then.bearing == now.bearing; });
  }
  return absl::OkStatus();
}

// Records that were valid side by side until a table merely cancelled them must be able to return.
absl::StatusOr<bool> PeopleCheck::HoldsReturn(const Related& other) {
  if (other.bearing != Bearing::kRepeats) return other.bearing > Bearing::kRepeats;
  ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault_, other.id));
  if (stored.version.standing == Standing::kValid || stored.ending != Ending::kByTable ||
      !stored.causes.empty())
    return true;
  ASSIGN_OR_RETURN(const std::set<std::string> grounds, GroundsOf(stored));
  return std::ranges::any_of(grounds, IsGraveGround);
}

absl::StatusOr<RecordFacts> PeopleCheck::FactsOf(const std::vector<Related>& all) {
  RecordFacts found;
  for (const auto& [id, bearing, is_visible, deaths] : all) {
    if (bearing != Bearing::kDuplicate || (is_visible && found.duplicate)) continue;
    if (is_visible) found.duplicate = id;
    found.to_compare.push_back(id);
  }
  for (const auto& [id, bearing, is_visible, deaths] : all) {
    // Unless the vault has the survivor of a duplicate, this record is it.
    const bool holds =
        bearing >= Bearing::kRepeats || (bearing == Bearing::kRepeatsDuplicate && found.duplicate);
    std::optional<Evidence>* evidence = &found.ended;
    if (bearing == Bearing::kAfterDeath) evidence = &found.death;
    if (bearing == Bearing::kRestsOnFraud) evidence = &found.fraud;
    if (holds && is_visible && !*evidence) {
      ASSIGN_OR_RETURN(*evidence, EvidenceOf(id));
    }
    if (is_visible) found.deaths.insert(deaths.begin(), deaths.end());
    if (holds && !is_visible) found.to_compare.push_back(id);
    found.resembles_ended |= is_visible && bearing != Bearing::kDuplicate && bearing != Bearing::kAfterDeath;
  }
  return found;
}

absl::StatusOr<RecordFacts> PeopleCheck::OfRow(const identity::Record& record, const Comparison& known) {
  if (!watched_ && rows_++ == next_try_) RETURN_IF_ERROR(BuildPeopleFilter(*record.type));
  return watched_ && !watched_->MayHave(record) ? RecordFacts() : Of(record, known);
}

absl::StatusOr<Evidence> PeopleCheck::EvidenceOf(RecordId id) {
  ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault_, id));
  if (stored.held && !MayFollowFormerIdentity(vault_.log().actor(), *stored.held)) return Evidence();
  if (stored.held && IsRestricted(*stored.held))
    return Evidence{id};  // Other offices may read the request and the log.
  ASSIGN_OR_RETURN(std::set<std::string> grounds, GroundsOf(stored));
  grounds.erase("");
  Evidence evidence{id,
                    "attestation " + AttestationText(stored.version),
                    {grounds.begin(), grounds.end()},
                    stored.version.attestation};
  RETURN_IF_ERROR(WithholdGrounds(vault_, evidence));
  return evidence;
}

// Whoever was registered anew has a valid birth for the document to rest on.
absl::Status PeopleCheck::AddFraudulentBirths(const NamedPerson& holder,
                                              const std::vector<PersonMatch>& matches,
                                              std::vector<Related>& all) {
  std::vector<Related> births;
  for (const PersonMatch& match : matches) {
    if (!RestsOnBirth(holder, match.person, match.likeness)) continue;
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault_, match.id));
    const bool is_visible = MaySee(vault_.log().actor(), match.held);
    const bool is_stated = holder.birth_number.empty() || holder.birth_number == match.person.birth_number;
    if (is_visible && is_stated && stored.version.standing == Standing::kValid && !stored.suspended)
      return absl::OkStatus();
    ASSIGN_OR_RETURN(const std::set<std::string> grounds, GroundsOf(stored));
    if (grounds.contains("fraud")) births.push_back({match.id, Bearing::kRestsOnFraud, is_visible});
  }
  all.insert(all.end(), births.begin(), births.end());
  return absl::OkStatus();
}

// The same marriage has both parties, so one of them finds it.
absl::StatusOr<std::vector<PeopleCheck::Related>> PeopleCheck::RelatedTo(const identity::Record& record,
                                                                         std::optional<RecordId> own) {
  const NamedPerson person = SoughtSubject(record);
  PeopleIndex index(vault_, PeopleIndex::kWithHistory);
  ASSIGN_OR_RETURN(const std::vector<PersonMatch> matches, IsDocument(*record.type)
                                                               ? index.FindLinked(person, &record)
                                                               : index.Find(person, &record));
  std::vector<Related> all;
  for (const PersonMatch& match : matches) {
    ASSIGN_OR_RETURN(const Bearing bearing, match.id == own ? Bearing::kNone : BearingOf(match, record));
    if (bearing == Bearing::kNone) continue;
    if (bearing == Bearing::kDuplicate && !MayFollowFormerIdentity(vault_.log().actor(), match.held) &&
        StatesOtherName(person, match.person))
      continue;
    const bool is_visible = MaySee(vault_.log().actor(), match.held);
    ASSIGN_OR_RETURN(const auto cause, bearing == Bearing::kRepeatsCancelled ? CauseAgainst(record)
                                                                             : std::optional<RecordId>());
    // The clerk is shown the record with the cause, and not the harmless one.
    all.push_back(
        {is_visible ? cause.value_or(match.id) : match.id, cause ? Bearing::kRepeats : bearing, is_visible});
    if (bearing != Bearing::kAfterDeath) continue;
    ASSIGN_OR_RETURN(all.back().deaths, DeathsBefore(record, match));
  }
  if (IsDocument(*record.type)) RETURN_IF_ERROR(AddFraudulentBirths(person, matches, all));
  return all;
}

absl::StatusOr<PeopleCheck::Bearing> PeopleCheck::BearingOf(const PersonMatch& match,
                                                            const identity::Record& record) {
  const bool is_document = IsDocument(*record.type);
  const bool is_same = SufficesToHold(match.likeness, *record.type);
  ASSIGN_OR_RETURN(const auto deaths, is_document ? DeathsBefore(record, match) : std::set<uint64_t>());
  if (!deaths.empty()) return is_same ? Bearing::kAfterDeath : Bearing::kResembles;
  if (!AreOfSameKind(record, match.held.record)) return Bearing::kNone;
  ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault_, match.id));
  if (stored.version.standing == Standing::kValid && !stored.suspended)
    return is_same && !is_document ? Bearing::kDuplicate : Bearing::kNone;
  ASSIGN_OR_RETURN(const bool is_being_undone, IsOnlyEndedBy(vault_, undone_, stored));
  if (is_being_undone || WasOnlyUndone(stored)) return Bearing::kNone;
  ASSIGN_OR_RETURN(const std::set<std::string> grounds, GroundsOf(stored));
  if (is_document && !RepeatsDocument(record, match.held.record, grounds)) return Bearing::kNone;
  if (!is_same) return Bearing::kResembles;
  ASSIGN_OR_RETURN(const bool is_cancelled, WasOnlyCancelled(stored, grounds));
  if (is_cancelled && !LosesDecision(match.held, record)) return Bearing::kRepeatsCancelled;
  return grounds == std::set<std::string>{"duplicate"} ? Bearing::kRepeatsDuplicate : Bearing::kRepeats;
}

absl::StatusOr<std::set<uint64_t>> PeopleCheck::DeathsBefore(const identity::Record& document,
                                                             const PersonMatch& holder) {
  NoticeStore store(vault_);
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, holder.held.record.type->name == "death"
                                                           ? ConfirmationsOf(vault_, holder.id)
                                                           : store.MarksOf(holder.id));
  std::set<uint64_t> notices;
  for (const DeathMark& mark : marks) {
    ASSIGN_OR_RETURN(const StoredNotice notice, mark.notice == 0 ? StoredNotice() : store.Get(mark.notice));
    ASSIGN_OR_RETURN(const Bytes date, DateOfDeathIn(vault_, notice));
    if (MayBeIssuedAfter(document, date)) notices.insert(mark.notice);
  }
  return notices;
}

// The log does not say which table a line is about. So a grave ground counts for each, unless a clerk has given it.
absl::Status PeopleCheck::RecallGrounds(StoredVersion& stored) {
  const auto lacks_ground = [](const Cause& one) {
    return one.kind == Cause::kTable && one.ground == Cause::kUnknown;
  };
  if (std::ranges::none_of(stored.causes, lacks_ground)) return absl::OkStatus();
  ASSIGN_OR_RETURN(LoggedActs::Lines lines, suspensions_.WithGround(stored.version.id));
  lines.resize(std::min(lines.size(), stored.causes.size() + stored.lifted.size()));
  Cause::Kind recalled = Cause::kUnknown;
  for (const LoggedAct& line : lines) {
    const Cause::Kind kind = Cause::OfGround(line.ground).kind;
    if (OutlastsFinding(kind) && !HasCause(stored.causes, kind) && !HasCause(stored.lifted, kind) &&
        recalled != Cause::kFraud)
      recalled = kind;
  }
  Causes causes;
  for (Cause cause : stored.causes) {
    if (lacks_ground(cause)) cause.ground = recalled;
    causes.insert(std::move(cause));
  }
  stored.causes = std::move(causes);
  return absl::OkStatus();
}

// Only the log has the ground of a revocation.
absl::StatusOr<std::set<std::string>> PeopleCheck::GroundsOf(StoredVersion& stored) {
  RETURN_IF_ERROR(RecallGrounds(stored));
  std::set<std::string> grounds;
  for (const Cause& cause : stored.causes) {
    grounds.emplace(Cause::kNames[cause.kind]);
    if (IsGraveGround(Cause::kNames[cause.ground])) grounds.emplace(Cause::kNames[cause.ground]);
  }
  if (stored.version.standing == Standing::kValid) return grounds;
  ASSIGN_OR_RETURN(const auto revocations, revocations_.WithGround(stored.version.id));
  if (!revocations.empty()) grounds.insert(revocations[0].ground);
  return grounds;
}

// The ground of an earlier version does not explain why this one was revoked.
absl::StatusOr<bool> PeopleCheck::WasOnlyCancelled(const StoredVersion& stored,
                                                   const std::set<std::string>& grounds) {
  if (stored.version.standing == Standing::kValid || grounds.empty() ||
      !std::ranges::all_of(grounds, IsHarmlessGround))
    return false;
  ASSIGN_OR_RETURN(const auto revocations, revocations_.AboutVersion(stored.version.id));
  return std::ranges::any_of(revocations, [](const auto& line) { return !line.ground.empty(); });
}

// Looks at the person's records of all types. A hidden one must leave no trace.
absl::StatusOr<std::optional<RecordId>> PeopleCheck::CauseAgainst(const identity::Record& record) {
  std::vector<PersonMatch> matches;
  const identity::Record* source = &record;  // only for the first subject
  for (NamedPerson& person : SubjectsOf(record)) {
    if (person.is_newborn) person.birth_number.clear();
    ASSIGN_OR_RETURN(auto some, PeopleIndex(vault_).FindLinked(person, std::exchange(source, nullptr)));
    std::ranges::move(some, std::back_inserter(matches));
  }
  for (const PersonMatch& match : matches) {
    if (!SufficesToHold(match.likeness, *record.type) || !MaySee(vault_.log().actor(), match.held)) continue;
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault_, match.id));
    ASSIGN_OR_RETURN(const std::set<std::string> grounds, GroundsOf(stored));
    if (std::ranges::any_of(grounds, IsGraveGround)) return match.id;
    ASSIGN_OR_RETURN(const std::vector<DeathMark> deaths, ConfirmationsOf(vault_, match.id));
    if (record.type->name != "death" && (grounds.contains("death") || !deaths.empty())) return match.id;
  }
  return std::nullopt;
}

absl::StatusOr<bool> PeopleCheck::MayReplace(const HeldRecord& old, const identity::Record& record) {
  if (!IsHarmlessGround(vault_.log().why().ground) || LosesDecision(old, record)) return false;
  ASSIGN_OR_RETURN(const std::optional<RecordId> cause, CauseAgainst(record));
  return !cause;
}

// Reading all those records pays only once the rows so far have cost about as much.
absl::Status PeopleCheck::BuildPeopleFilter(const identity::RecordType& type) {
  const uint64_t records_per_row = vault_.is_on_server() ? 4 : 256;
  next_try_ *= 2;
  PeopleIndex index(vault_);
  const uint64_t most = rows_ * records_per_row;
  ASSIGN_OR_RETURN(auto ids, index.NotValid(most));
  ASSIGN_OR_RETURN(const auto restricted,
                   type.name == "birth" ? index.Restricted(most + 1) : std::vector<RecordId>());
  if (!ids || restricted.size() > most) return absl::OkStatus();
  ids->insert(ids->end(), restricted.begin(), restricted.end());
  watched_.emplace(ids->size());
  return watched_->AddRecords(vault_, *ids, &type);
}

}  // namespace symbolon::office
