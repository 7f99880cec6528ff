#include "office/notices/outbox.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/canonical/number.h"
#include "identity/present.h"
#include "office/changes/change_records.h"
#include "office/notices/protection.h"
#include "office/rules/people.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/protected_people.h"

namespace symbolon::office {
namespace {

absl::Status NotReleased(const char* reason, const std::string& why) {
  return WithReason(absl::FailedPreconditionError("not released: " + why), reason);
}

// Enough to find the person, and the event's date and country. Of relatives only the parents' names.
bool IsDisclosed(std::string_view name) {
  if (name.starts_with("mother_") || name.starts_with("father_")) return name.contains("_name");
  constexpr std::string_view kEndings[] = {
      "_name",       "_name_latin", "sex",     "birth_date", "_country",      "birth_subdivision",
      "birth_place", "nationality", "_number", "death_date", "marriage_date", "dissolution_date"};
  return !name.starts_with("spouse_") &&
         std::ranges::any_of(kEndings, [&](std::string_view ending) { return name.ends_with(ending); });
}

// Nothing unless it is valid, and on the ledger.
absl::StatusOr<std::optional<HeldRecord>> ValidRecord(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  if (version.erased || version.standing != Standing::kValid || !version.attestation) return std::nullopt;
  return vault.records().Record(id);
}

// Looks into the vault only if the record itself suggests a refugee. The release and each exchange check everything.
absl::StatusOr<bool> MayBeTold(Vault& vault, const Partner& partner, const std::optional<HeldRecord>& valid) {
  if (!valid || !partner.AgreementCovers(valid->record)) return false;
  if (!SuggestsRefugee(valid->record)) return true;
  ASSIGN_OR_RETURN(const Clearance clearance, ClearanceOf(vault, partner, valid->record));
  return clearance.kind != Clearance::kForbidden;
}

// The issuer of a travel document is not known before a clerk names it.
absl::StatusOr<bool> IsToBeOffered(Vault& vault, const Partner& partner, const identity::Record& record) {
  ASSIGN_OR_RETURN(const Clearance clearance, ClearanceOf(vault, partner, record));
  return clearance.kind == Clearance::kEntrusted ||
         (clearance.kind == Clearance::kNobodyProtected && partner.NamesCountryOf(record));
}

absl::Status CheckIsIssuer(const Partner& partner, const Clearance& clearance, const Release& release) {
  ASSIGN_OR_RETURN(const bool has_issued, release.has_issued(clearance.travel_document));
  if (has_issued) return absl::OkStatus();
  return NotReleased(
      kProtectedPerson,
      partner.name() + " has neither granted this person's status nor issued their travel document");
}

std::string KindOfNotice(const Dispatch& dispatch) {
  if (dispatch.left != kNoRecord && dispatch.left != dispatch.record) return kNoticeCorrected;
  return dispatch.left == kNoRecord || dispatch.kind == kNoticeWithdrawn ? kNoticeNew : dispatch.kind;
}

// Finishing comes first: a batch that is on its way would count as lost.
absl::Status CheckLedgerHasNoOtherStatus(Registrar& registrar, Vault& vault) {
  RETURN_IF_ERROR(BeginChange(registrar, vault, Act::kExport));
  ASSIGN_OR_RETURN(const Lost lost, Executor(registrar).FindLost());
  const uint16_t type = identity::FindRecordType("protection_status")->type;
  if (std::ranges::count(lost.batches, type, &LostBatch::record_type) == 0) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError(
          "no notice leaves: this office has attested protection statuses that its vault lacks, and they may "
          "be anybody's. Bring back the right vault, or settle the loss (docs/guides/recovery.md), enter "
          "them again, and run `symbolon notices resume`"),
      kStatusesLost);
}

}  // namespace

// Revoking what was lost does not bring it back, and nothing shows whether a new status is one of those.
absl::Status Outbox::CheckNoProtectionLost(Registrar& registrar) {
  RETURN_IF_ERROR(CheckLedgerHasNoOtherStatus(registrar, vault_));
  ASSIGN_OR_RETURN(const bool has_lost, store_.HasLostRefugeeData());
  if (!has_lost) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError(
          "no notice leaves: this vault has lost protection statuses or other signs of flight, and they may "
          "be anybody's. "
          "Enter them all again, revoked and refused ones too, and then run `symbolon notices resume`"),
      kStatusesLost);
}

absl::StatusOr<bool> Outbox::Resume(Registrar& registrar) {
  RETURN_IF_ERROR(CheckIsStateWide(vault_.log().actor()));
  RETURN_IF_ERROR(vault_.log().CheckMayChange());
  RETURN_IF_ERROR(CheckLedgerHasNoOtherStatus(registrar, vault_));
  ASSIGN_OR_RETURN(const bool has_lost, store_.HasLostRefugeeData());
  if (!has_lost) return false;
  RETURN_IF_ERROR(vault_.log().Note(
      {Act::kRelease, {}, "notices; stated: all lost protection statuses were entered again"}));
  RETURN_IF_ERROR(store_.NoteRefugeeDataReentered());
  return true;
}

// The thread comes from the first attestation, so that a vault that was restored continues it.
absl::StatusOr<Dispatch> Outbox::DispatchFor(const Partner& partner, RecordId id) {
  ASSIGN_OR_RETURN(const std::vector<Dispatch> all, store_.DispatchesOf(id));
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(id));
  const auto known = std::ranges::find(all, partner.name(), &Dispatch::partner);
  if (known != all.end()) return *known;
  ASSIGN_OR_RETURN(const Version first, vault_.records().Get(std::ranges::min(versions)));
  const absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
  if (!absl::IsNotFound(held.status())) RETURN_IF_ERROR(held.status());  // an erased one can be withdrawn
  ASSIGN_OR_RETURN(const AttestationNumber attestation, RequireAttestation(first));
  std::string subject = fmt::format("notice of {} for {}", attestation, partner.name());
  // A successor network counts its attestations from zero, and the partner keeps the threads of the former one.
  if (const auto moves = vault_.network().moves(); moves > 0) subject += fmt::format(" after move {}", moves);
  const uint64_t thread = vault_.key().first().NumberHash(subject);
  return Dispatch{0, id, held.ok() ? held->office.value_or(kWholeAgency) : kWholeAgency, partner.name(),
                  thread};
}

// As it is now. Within a transaction.
absl::StatusOr<std::optional<Dispatch>> Outbox::StillOnItsWay(const Dispatch& dispatch) {
  ASSIGN_OR_RETURN(std::vector<Dispatch> all, store_.DispatchesOf(dispatch.record));
  for (Dispatch& now : all) {
    if (now.id == dispatch.id && now.sequence == dispatch.sequence && now.state == Dispatch::kOnItsWay)
      return std::move(now);
  }
  return std::nullopt;
}

absl::Status Outbox::Set(Dispatch& dispatch, Dispatch::State state) {
  if (dispatch.id == 0 || dispatch.state != state) dispatch.time_ms = now_ms_;
  dispatch.state = state;
  if (state != Dispatch::kOnItsWay) dispatch.passport = dispatch.problem = "";
  return store_.Put(dispatch);
}

absl::Status Outbox::CollectNew(const std::vector<Partner>& partners,
                                const std::vector<WalkedRecord>& records) {
  std::vector<std::pair<const Partner*, RecordId>> covered;
  for (const auto& [id, held] : records) {
    for (const Partner& partner : partners) {
      if (!partner.AgreementCovers(held.record)) continue;
      ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(id));
      if (std::ranges::min(versions) < partner.since) continue;
      ASSIGN_OR_RETURN(const bool is_offered, IsToBeOffered(vault_, partner, held.record));
      if (is_offered) covered.emplace_back(&partner, id);
    }
  }
  if (covered.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  for (const auto& [partner, id] : covered) {
    ASSIGN_OR_RETURN(const std::optional<HeldRecord> still, ValidRecord(vault_, id));
    if (!still) continue;
    ASSIGN_OR_RETURN(Dispatch dispatch, DispatchFor(*partner, id));
    if (dispatch.id == 0) RETURN_IF_ERROR(Set(dispatch, Dispatch::kWaits));
  }
  return transaction.Commit();
}

absl::Status Outbox::FollowChange(Dispatch& dispatch, const std::vector<Partner>& partners) {
  ASSIGN_OR_RETURN(const RecordId id, vault_.records().NewestVersionOf(dispatch.record));
  ASSIGN_OR_RETURN(const Version newest, vault_.records().Get(id));
  if (!newest.attestation) return absl::OkStatus();
  ASSIGN_OR_RETURN(const bool is_reissued, NoticeMatches(vault_).WasOnlyReissued(dispatch.record));
  if (is_reissued && dispatch.left == dispatch.record) dispatch.left = id;
  dispatch.record = id;
  dispatch.is_stale = false;
  ASSIGN_OR_RETURN(const std::optional<HeldRecord> valid, ValidRecord(vault_, id));
  const auto partner = std::ranges::find(partners, dispatch.partner, &Partner::name);
  ASSIGN_OR_RETURN(const bool may_be_told,
                   partner != partners.end() ? MayBeTold(vault_, *partner, valid) : false);
  const bool is_open = dispatch.state == Dispatch::kWaits || dispatch.state == Dispatch::kOnItsWay;
  if (dispatch.left == kNoRecord && is_open && !may_be_told) return store_.Remove(dispatch);
  // The partner knows all that a reissued record says.
  if (is_reissued && valid && dispatch.state == Dispatch::kAnswered) return store_.Put(dispatch);
  const bool waits = dispatch.left == kNoRecord ? is_open
                                                : dispatch.kind != kNoticeWithdrawn &&
                                                      (!valid || dispatch.state != Dispatch::kWithheld);
  return Set(dispatch, waits ? Dispatch::kWaits : dispatch.state);
}

absl::Status Outbox::FollowChanges() {
  ASSIGN_OR_RETURN(std::vector<Dispatch> stale, store_.StaleDispatches());
  if (stale.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(stale, store_.StaleDispatches());
  ASSIGN_OR_RETURN(const std::vector<Partner> partners, PartnersOf(vault_));
  for (Dispatch& dispatch : stale) RETURN_IF_ERROR(FollowChange(dispatch, partners));
  return transaction.Commit();
}

absl::StatusOr<bool> Outbox::Collect(uint64_t most) {
  constexpr size_t kAtOnce = 4096;
  RETURN_IF_ERROR(FollowChanges());
  ASSIGN_OR_RETURN(const std::vector<Partner> partners, PartnersOf(vault_));
  bool is_all = true;
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    RecordId from = kAfterAllRecords;
    for (const Partner& partner : partners) {
      if (std::ranges::count(partner.sends, type->name) > 0) from = std::min(from, partner.since);
    }
    if (from == kAfterAllRecords) continue;
    ASSIGN_OR_RETURN(const bool has_all, WalkThroughNew(vault_, fmt::format("notices of {}", type->name),
                                                        *type, from, kAtOnce, most, [&](const auto& records) {
                                                          return CollectNew(partners, records);
                                                        }));
    is_all = is_all && has_all;
  }
  return is_all;
}

absl::StatusOr<NoticePage<ShownDispatch>> Outbox::List(Dispatch::State state, size_t most, uint64_t after) {
  const size_t read = most + kMostPassedOver;
  const Actor& actor = vault_.log().actor();
  ASSIGN_OR_RETURN(const std::vector<Partner> partners, PartnersOf(vault_));
  ASSIGN_OR_RETURN(std::vector<Dispatch> found,
                   store_.Dispatches(state, HasWholeVault(actor) ? std::nullopt : std::optional(actor.office),
                                     read, after));
  std::vector<ShownDispatch> all;
  size_t i = 0;
  for (; i < found.size() && all.size() < most; ++i) {
    const Dispatch& dispatch = found[i];
    const auto partner = std::ranges::find(partners, dispatch.partner, &Partner::name);
    if (partner == partners.end() || !vault_.records().CheckMayShow(dispatch.record).ok()) continue;
    ASSIGN_OR_RETURN(const std::optional<HeldRecord> valid, ValidRecord(vault_, dispatch.record));
    if (!valid && dispatch.left == kNoRecord) continue;
    ASSIGN_OR_RETURN(const bool may_be_told, MayBeTold(vault_, *partner, valid));
    const bool withdraws = dispatch.left != kNoRecord && (dispatch.kind == kNoticeWithdrawn || !may_be_told);
    const std::string kind = state > Dispatch::kWithheld ? dispatch.kind
                             : withdraws                 ? kNoticeWithdrawn
                                                         : KindOfNotice(dispatch);
    all.push_back({dispatch, kind});
  }
  return NoticePage<ShownDispatch>{std::move(all), i < found.size() || i == read ? found[i - 1].id : 0};
}

// By the clock, so that a vault that was restored does not use a number again.
absl::Status Outbox::Send(const Partner& partner, RecordId id, bool withdraws, const std::string& passport) {
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(Dispatch dispatch, DispatchFor(partner, id));
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
  dispatch.record = id;
  dispatch.is_stale = !withdraws && version.standing == Standing::kEnded;
  dispatch.kind = withdraws ? kNoticeWithdrawn : KindOfNotice(dispatch);
  if (withdraws && dispatch.left == kNoRecord) dispatch.left = id;
  dispatch.sequence = std::max(dispatch.sequence + 1, now_ms_);
  dispatch.due_ms = 0;
  dispatch.checked_below = kFirstRecord;
  dispatch.answer = dispatch.problem = "";
  dispatch.passport = passport;
  RETURN_IF_ERROR(Set(dispatch, Dispatch::kOnItsWay));
  return transaction.Commit();
}

absl::Status Outbox::ReleaseTo(Registrar& registrar, const Partner& partner, RecordId id,
                               const Release& release) {
  RETURN_IF_ERROR(vault_.records().CheckMayChange(id));
  RETURN_IF_ERROR(CheckNoProtectionLost(registrar));
  ASSIGN_OR_RETURN(const std::optional<HeldRecord> held, ValidRecord(vault_, id));
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
  ASSIGN_OR_RETURN(const bool is_suspended, vault_.records().IsSuspended(version.attestation));
  if (!held || is_suspended)
    return NotReleased("record_not_valid",
                       "this record is revoked, replaced or suspended, or not on the ledger yet");
  const auto passport = release.passport.empty() ? identity::Canonical<Bytes>(Bytes())
                                                 : identity::CanonicalNumber(release.passport);
  if (!passport.ok()) return absl::InvalidArgumentError("a passport number has Latin letters and digits");
  ASSIGN_OR_RETURN(const Clearance clearance, ClearanceOf(vault_, partner, held->record, *passport));
  if (clearance.kind == Clearance::kForbidden) {
    return NotReleased(kProtectedPerson,
                       "a person in this record may have sought protection, or has no state's nationality. "
                       "This partner may not be told of it (docs/guides/refugees.md)");
  }
  if (!partner.AgreementCovers(held->record))
    return NotReleased("not_agreed",
                       fmt::format("the agreement with {} does not cover this record", partner.name()));
  const bool needs_statement = clearance.NeedsStatementFor(partner);
  if (needs_statement && !release.nobody_has_fled)
    return NotReleased("statement_needed",
                       "state that no person in it, parents and spouses included, has sought protection "
                       "(--nobody-has-fled)");
  if (held->record.type->name != "death" && !release.is_requested)
    return NotReleased(
        "request_needed",
        "a birth or a marriage leaves only if the person or a parent has asked for it (--requested)");
  const bool is_issuer = clearance.kind == Clearance::kIfIssuer;
  if (is_issuer) RETURN_IF_ERROR(CheckIsIssuer(partner, clearance, release));
  const Bytes& hint = is_issuer ? clearance.travel_document : *passport;
  RETURN_IF_ERROR(
      HandOut(vault_, Act::kExport, {id},
              fmt::format("notice to {}{}{}", partner.name(),
                          needs_statement ? "; stated: no named person has sought protection" : "",
                          release.is_requested ? "; on request" : ""),
              hint));
  if (partner.is_protection_agency) RETURN_IF_ERROR(ProtectedPeople(vault_).AddDeceased({&held->record, id}));
  return Send(partner, id, /*withdraws=*/false, hint);
}

// In one transaction, so that the notice cannot leave between the question and the decision.
absl::StatusOr<Withdrawal> Outbox::Withdraw(const Partner& partner, RecordId id) {
  RETURN_IF_ERROR(vault_.records().CheckMayChange(id));
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(const Dispatch dispatch, DispatchFor(partner, id));
  ASSIGN_OR_RETURN(const bool is_from_backup, store_.IsFromBackup(id));
  const Withdrawal withdrawal = dispatch.left != kNoRecord ? Withdrawal::kDue
                                : is_from_backup           ? Withdrawal::kDueAfterRestore
                                                           : Withdrawal::kNotNeeded;
  if (withdrawal != Withdrawal::kNotNeeded) {
    RETURN_IF_ERROR(
        vault_.log()
            .Append({Act::kExport, IdRanges::Span(id, 1), "withdrawal of the notice to " + partner.name()})
            .status());
    RETURN_IF_ERROR(Send(partner, dispatch.record, /*withdraws=*/true, ""));
  } else if (dispatch.state == Dispatch::kOnItsWay) {
    RETURN_IF_ERROR(Withhold(partner, id));
  } else {
    return NotReleased("never_sent", partner.name() +
                                         " has no notice of this record: none has left, or it "
                                         "was withdrawn before");
  }
  RETURN_IF_ERROR(transaction.Commit());
  return withdrawal;
}

absl::Status Outbox::Withhold(const Partner& partner, RecordId id) {
  RETURN_IF_ERROR(vault_.records().CheckMayChange(id));
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(Dispatch dispatch, DispatchFor(partner, id));
  RETURN_IF_ERROR(Set(dispatch, Dispatch::kWithheld));
  RETURN_IF_ERROR(
      vault_.log().Append({Act::kWithhold, IdRanges::Span(id, 1), "from " + partner.name()}).status());
  return transaction.Commit();
}

absl::StatusOr<bool> Outbox::StopIfProtected(const Dispatch& dispatch, const identity::Record& record) {
  ASSIGN_OR_RETURN(const bool may_leave, MayStillLeave(vault_, dispatch, record));
  if (may_leave) return false;
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(std::optional<Dispatch> now, StillOnItsWay(dispatch));
  if (!now) return true;
  now->answer = kProtectedPerson;
  RETURN_IF_ERROR(Set(*now, Dispatch::kWaits));
  RETURN_IF_ERROR(transaction.Commit());
  return true;
}

absl::StatusOr<std::vector<Dispatch>> Outbox::OnTheirWay() {
  RETURN_IF_ERROR(FollowChanges());
  ASSIGN_OR_RETURN(const std::vector<Dispatch> released,
                   store_.Dispatches(Dispatch::kOnItsWay, std::nullopt, INT64_MAX));
  std::vector<Dispatch> may_leave;
  for (const Dispatch& dispatch : released) {
    ASSIGN_OR_RETURN(std::optional<HeldRecord> held, ValidRecord(vault_, dispatch.record));
    if (dispatch.kind == kNoticeWithdrawn) {
      may_leave.push_back(dispatch);
    } else if (held && vault_.records().CheckMayShow(dispatch.record).ok()) {
      ASSIGN_OR_RETURN(const bool is_stopped, StopIfProtected(dispatch, held->record));
      if (!is_stopped) may_leave.push_back(dispatch);
    }
  }
  return may_leave;
}

// The message is made anew each time, so that the vault keeps no second copy of a person's data.
absl::StatusOr<std::optional<NoticeMessage>> Outbox::BeginSending(const Dispatch& dispatch) {
  ASSIGN_OR_RETURN(const std::optional<HeldRecord> held, ValidRecord(vault_, dispatch.record));
  if (held && dispatch.kind != kNoticeWithdrawn)
    RETURN_IF_ERROR(StopIfProtected(dispatch, held->record).status());
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(std::optional<Dispatch> now, StillOnItsWay(dispatch));
  if (!now) return std::nullopt;
  NoticeMessage message{dispatch.kind, dispatch.thread, dispatch.sequence};
  if (dispatch.kind == kNoticeWithdrawn) return message;
  if (now->is_stale) return std::nullopt;
  ASSIGN_OR_RETURN(const identity::Credential credential, vault_.records().Credential(dispatch.record));
  now->left = now->record;
  RETURN_IF_ERROR(store_.Put(*now));
  RETURN_IF_ERROR(transaction.Commit());
  std::vector<std::string> names;
  for (const identity::Slot& slot : credential.record.type->slots) {
    if (IsDisclosed(slot.name)) names.emplace_back(slot.name);
  }
  ASSIGN_OR_RETURN(const identity::Presentation shown, identity::Present(credential, names));
  message.presentation = identity::PresentationLine(shown);
  message.passport = dispatch.passport;
  return message;
}

absl::Status Outbox::NoteAttempt(const Dispatch& dispatch, uint64_t again_ms, const std::string& problem) {
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(std::optional<Dispatch> now, StillOnItsWay(dispatch));
  if (!now) return absl::OkStatus();
  now->due_ms = again_ms;
  now->problem = problem;
  RETURN_IF_ERROR(store_.Put(*now));
  return transaction.Commit();
}

// What was refused waits for a clerk again.
absl::StatusOr<bool> Outbox::TakeAnswer(const Partner& partner, const NoticeMessage& answer) {
  ASSIGN_OR_RETURN(Transaction transaction, store_.Begin());
  ASSIGN_OR_RETURN(std::vector<Dispatch> all,
                   store_.Dispatches(Dispatch::kOnItsWay, std::nullopt, INT64_MAX));
  for (Dispatch& dispatch : all) {
    if (dispatch.partner != partner.name() || dispatch.thread != answer.thread ||
        dispatch.sequence != answer.sequence)
      continue;
    dispatch.answer = answer.answer;
    if (dispatch.kind == kNoticeWithdrawn && answer.answer == kNoticeReceived) dispatch.left = kNoRecord;
    RETURN_IF_ERROR(Set(dispatch, answer.answer == kNoticeReceived ? Dispatch::kAnswered : Dispatch::kWaits));
    RETURN_IF_ERROR(vault_.log()
                        .Append({Act::kReceive, IdRanges::Span(dispatch.record, 1),
                                 fmt::format("answer of {}: {}", partner.name(), answer.answer)})
                        .status());
    RETURN_IF_ERROR(transaction.Commit());
    return true;
  }
  return false;
}

}  // namespace symbolon::office
