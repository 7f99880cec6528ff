#include "office/registering/given_records.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/json.h"
#include "files/atomic_file.h"
#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "identity/travel_documents.h"
#include "office/admission/admitter.h"
#include "office/admission/known.h"
#include "office/changes/change_records.h"
#include "office/executor/executor.h"
#include "office/publish/survey.h"
#include "office/publish/table_intent.h"
#include "office/registering/json_records.h"
#include "office/rules/admission_words.h"
#include "office/rules/correct.h"
#include "office/rules/record_doubts.h"
#include "office/vault/cases/cases.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/records/retention.h"
#include "office/vault/search/people_index.h"
#include "office/vault/staff/keyed_acts.h"
#include "office/waiting/waiting.h"

namespace symbolon::office {
namespace {

constexpr char kSecurityObject[] = "ef_sod";
constexpr size_t kLongestQuotedName = 40;
constexpr char kYearsEnding[] = ".keep-years";

// What is no name of an attribute may be a value in the wrong place.
std::string QuotableName(const std::string& name) {
  const bool is_name = name.size() <= kLongestQuotedName &&
                       std::ranges::all_of(name, [](char c) { return c == '_' || ('A' <= c && c <= 'z'); });
  return is_name ? name : "";
}

std::optional<RecordProblem> WhyNotGiven(const identity::RecordType& type, const std::string& name) {
  const identity::Slot* const slot = identity::FindSlot(type, name);
  if (slot == nullptr || slot->presence == identity::Presence::kReserved) {
    return RecordProblem{
        QuotableName(name), "unknown_attribute",
        fmt::format("A {} has no such attribute: docs/specification/records.md has the names.", type.name)};
  }
  if (slot->presence != identity::Presence::kDerived) return std::nullopt;
  return RecordProblem{name, "derived_attribute", "It follows from other attributes: leave it out."};
}

// By the rules for a table's row, so that a record is the same whichever way it comes.
ImportedRow ReadGiven(const GivenRecord& given, RecordOutcome& outcome) {
  Mapping mapping;
  mapping.type = identity::FindRecordType(given.type);
  if (mapping.type == nullptr) {
    outcome.refusals.push_back({"", "unknown_record_type", "There is no such record type."});
    return {};
  }
  for (const auto& [name, value] : given.attributes) {
    if (name == kSecurityObject && identity::FindSlot(*mapping.type, "sod_hash") != nullptr) {
      mapping.ef_sod = name;
    } else if (std::optional<RecordProblem> problem = WhyNotGiven(*mapping.type, name)) {
      outcome.refusals.push_back(*std::move(problem));
    }
  }
  if (!outcome.refusals.empty()) return {};
  for (const identity::Slot& slot : mapping.type->slots) {
    if (!given.attributes.contains(std::string(slot.name))) continue;
    FieldMapping& field = mapping.fields.emplace_back();
    field.slot = &slot;
    field.columns = {std::string(slot.name)};
  }
  ImportedRow row = JsonRecords::Create(mapping)->Read(
      [&](const std::string& column) { return given.attributes.at(column); });
  if (row.record) RefuseFutureDates(mapping, LatestToday(), *row.record, row);
  for (const Refusal& refusal : row.refusals) outcome.refusals.push_back(ProblemOfReading(refusal));
  for (const Refusal& warning : row.warnings) {
    outcome.warnings.push_back(ProblemOfReading(warning));
    if (IsDoubt(warning.reason)) outcome.warnings.back().is_doubt = true;
  }
  return row;
}

// If reading the record has warned of what now refuses it, that warning names the attribute.
void ReportAdmission(const Admission& admission, RecordOutcome& outcome) {
  outcome.warnings.insert(outcome.warnings.end(), admission.warnings.begin(), admission.warnings.end());
  if (admission.reason == kDoubtfulValue) return RefuseForDoubts(admission.doubts, outcome);
  if (!admission.refusal) return;
  const auto same = std::ranges::find(outcome.warnings, admission.refusal->reason, &RecordProblem::reason);
  outcome.refusals.push_back(same == outcome.warnings.end() ? *admission.refusal : *same);
  if (same != outcome.warnings.end()) outcome.warnings.erase(same);
}

struct AdmittedRecord {
  HeldRecord next;
  Comparison found{};
  Admission admission{};
  std::optional<Case> held{};
};

// Unless the record is to be attested, the outcome is final.
absl::StatusOr<AdmittedRecord> AdmitGiven(Vault& vault, Admitter& admitter, const GivenRecord& given,
                                          const ImportedRow& row, RecordOutcome& outcome) {
  AdmittedRecord one{{.number = row.key,
                      .record = *row.record,
                      .written = row.written,
                      .is_restricted = given.is_restricted}};
  ASSIGN_OR_RETURN(one.found, CompareWithVault(vault, one.next.record, row.key));
  RowPolicy policy{
      .reading = row.reading, .entrance = RowPolicy::kForm, .accepted_doubts = given.accepted_doubts};
  if (one.found.newest) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(*one.found.newest));
    outcome.attestation = version.attestation;
  } else if (given.is_decided_valid) {
    policy.decision = ledger::Status::kValid;
  }
  ASSIGN_OR_RETURN(one.admission, admitter.Judge(one.next.record, row.key, one.found, policy, row.warnings));
  ReportAdmission(one.admission, outcome);
  if (one.admission.waits())
    one.held = CaseOfRow({.number = row.key,
                          .record = *row.record,
                          .written = row.written,
                          .is_restricted = given.is_restricted},
                         one.found, one.admission, policy);
  return one;
}

absl::Status OpenCaseOfGiven(Vault& vault, Case held, uint64_t keep_years) {
  if (held.state != Case::kOpen) return absl::OkStatus();
  held.keep_years = keep_years;
  held.origin = vault.log().actor().name;
  return Cases(vault).Open(held);
}

absl::Status NoteAttested(Vault& vault, const HeldRecord& held, RecordOutcome& outcome) {
  // A record that returns may be filed under another number than it has.
  std::optional<RecordId> id;
  if (held.replaces) {
    ASSIGN_OR_RETURN(id, vault.records().NewestVersionOf(*held.replaces));
  } else {
    ASSIGN_OR_RETURN(id, vault.search().NewestLike(held.record, held.number));
  }
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id.value_or(kNoRecord)));
  outcome.attestation = version.attestation;
  outcome.is_new = true;
  ASSIGN_OR_RETURN(const std::optional<Bytes> other, vault.search().SamePerson(held.record, held.number));
  if (other || !held.to_compare.empty()) outcome.warnings.push_back(SamePersonWarning());
  return absl::OkStatus();
}

// Whether a version that has not ended has these values already.
absl::StatusOr<bool> HasCorrection(Vault& vault, RecordId id, const GivenAttributes& corrected,
                                   const RecordChange& change) {
  ASSIGN_OR_RETURN(HeldRecord held, vault.records().Record(id));
  for (const auto& [name, value] : corrected) {
    if (const std::optional<RecordProblem> problem = WhyNotGiven(*held.record.type, name))
      return WithReason(absl::InvalidArgumentError(problem->attribute + ": " + problem->sentence),
                        problem->reason);
  }
  const identity::Record before = held.record;
  RETURN_IF_ERROR(SetAttributes(change.settings, held));
  // An ordinary correction to the same values has not protected the child.
  if (change.adoption != Adoption::kNone && !held.former.is_confidential) return false;
  return held.record.values == before.values;
}

// Only attributes of its type, and no chip's files.
absl::Status KeepGiven(Waiting& waiting, const GivenRecord& given, const std::string& reason,
                       uint64_t keep_years) {
  constexpr size_t kLongestKeptValue = 1000;
  const identity::RecordType* const type = identity::FindRecordType(given.type);
  if (type == nullptr) return absl::OkStatus();
  GivenAttributes kept = given.attributes;
  std::erase_if(kept, [&](const auto& one) {
    return WhyNotGiven(*type, one.first).has_value() || one.second.size() > kLongestKeptValue;
  });
  if (kept.empty()) return absl::OkStatus();
  const auto key = kept.find(std::string(type->slots[type->key_slot].name));
  const auto number = identity::RegisterNumberInParts(key == kept.end() ? "" : key->second);
  return waiting.NoteRecord(*type, number.ok() ? *number : Bytes(), kept, reason,
                            {given.is_restricted, keep_years});
}

// Those that wait for an approval or a decision, and those that a connector could not publish.
absl::Status KeepUnpublished(Vault& vault, bool is_asked, const std::vector<GivenRecord>& records,
                             const std::vector<RecordOutcome>& outcomes, uint64_t keep_years) {
  const Actor::Kind kind = vault.log().actor().kind;
  const bool is_connector = kind == Actor::Kind::kConnector || kind == Actor::Kind::kService;
  std::optional<Waiting> waiting;
  for (size_t i = 0; i < records.size(); ++i) {
    const std::vector<RecordProblem>& refusals = outcomes[i].refusals;
    if (refusals.empty() ? !is_asked || outcomes[i].attestation
                         : !is_connector && refusals[0].reason != kNeedsDecision)
      continue;
    if (!waiting) {
      ASSIGN_OR_RETURN(waiting, Waiting::Open(vault, NowMs()));
    }
    RETURN_IF_ERROR(KeepGiven(*waiting, records[i], refusals.empty() ? "approval_needed" : refusals[0].reason,
                              keep_years));
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<uint64_t> DefaultYears(Vault* vault, const std::string& profile_file,
                                      const identity::RecordType& type) {
  if (vault != nullptr) {
    ASSIGN_OR_RETURN(const uint64_t years, Retention(*vault).DefaultYears(type));
    if (years > 0) return years;
    // Any office's clerk may have written the file.
    ASSIGN_OR_RETURN(const auto offices, Offices(*vault).List());
    if (!offices.empty()) return 0;
  }
  const Json all =
      ParseJson(files::ReadWholeFile(profile_file + kYearsEnding, kMaxMappingBytes).value_or(""));
  const Json years = all.is_object() ? all.value(std::string(type.name), Json()) : Json();
  return years.is_number_unsigned() && years.get<uint64_t>() <= kMostKeepYears ? years.get<uint64_t>() : 0;
}

absl::Status KeepForClerk(Vault& vault, const GivenRecord& given, uint64_t keep_years,
                          std::optional<Case> held) {
  if (held) RETURN_IF_ERROR(OpenCaseOfGiven(vault, *std::move(held), keep_years));
  ASSIGN_OR_RETURN(Waiting waiting, Waiting::Open(vault, NowMs()));
  return KeepGiven(waiting, given, kNeedsDecision, keep_years);
}

absl::Status ProtectGiven(Vault& vault, GivenRecord given) {
  const identity::RecordType* const type = identity::FindRecordType(given.type);
  std::erase_if(given.attributes,
                [&](const auto& one) { return type == nullptr || WhyNotGiven(*type, one.first); });
  RecordOutcome ignored;
  return ProtectedPeople(vault).Add({{ReadGiven(given, ignored).AsRead()}});
}

absl::StatusOr<CheckedRecord> CheckGiven(Vault* vault, const GivenRecord& given) {
  CheckedRecord checked;
  ImportedRow row = ReadGiven(given, checked.outcome);
  if (!row.record || !row.ok()) return checked;
  checked.record = *row.record;
  if (vault == nullptr) {
    ReportAdmission(Admit(*row.record, row.warnings, {}, {},
                          {.entrance = RowPolicy::kForm, .accepted_doubts = given.accepted_doubts}),
                    checked.outcome);
    return checked;
  }
  Admitter admitter(*vault);
  const ReadScope reads = vault->CacheReads();
  RETURN_IF_ERROR(admitter.Expect(*row.record, row.key));
  ASSIGN_OR_RETURN(AdmittedRecord one, AdmitGiven(*vault, admitter, given, row, checked.outcome));
  checked.held = std::move(one.held);
  // The comparison also copies corrections from another office's record, which may be restricted.
  if (one.found.kept_by_hand) {
    checked.quoted = *one.found.newest;
    checked.record = std::move(one.next.record);
  }
  const bool is_new = one.admission.attests();
  const RecordFacts& people = one.admission.facts;
  if (is_new && people.duplicate) {
    checked.quoted = *people.duplicate;
    ASSIGN_OR_RETURN(checked.same_person, vault->search().NumberToShow(checked.quoted));
  } else if (is_new) {
    ASSIGN_OR_RETURN(checked.same_person,
                     vault->search().SamePerson(*checked.record, row.key, Standing::kValid, &checked.quoted));
  }
  return checked;
}

PublishMutation::PublishMutation(const std::vector<GivenRecord>& records, uint64_t keep_years,
                                 std::optional<KeyedCall> call)
    : records_(records), keep_years_(keep_years), call_(std::move(call)) {
  for (const GivenRecord& given : records)
    rows_.push_back(ReadGiven(given, outcomes_of_reading_.emplace_back()));
}

absl::Status PublishMutation::ExpectPrepare(Vault& vault) const {
  for (size_t i = 0; call_ && i < records_.size(); ++i) KeyedActs(vault).Expect(*call_, i);
  Admitter admitter(vault);
  for (const ImportedRow& row : rows_) {
    if (row.record && row.ok()) RETURN_IF_ERROR(admitter.Expect(*row.record, row.key));
  }
  return absl::OkStatus();
}

void PublishMutation::ExpectFinish(Vault& vault) const {
  for (const auto& [place, held] : new_) {
    ReadAhead(vault).Number(vault.hashes().NumberKey(*held.record.type, held.number));
    ReadAhead(vault).Person(held.record);
  }
}

absl::StatusOr<Decided> PublishMutation::Prepare(Registrar& registrar, Vault& vault) {
  const ledger::Agency* const agency = registrar.trust().registry().FindAgency(registrar.profile().agency);
  outcomes_ = outcomes_of_reading_;
  new_.clear();
  held_.clear();
  Admitter admitter(vault);
  Intent overrides;
  ChangePlan plan{.keep_until_ms = KeepUntilMs(registrar, keep_years_)};
  std::set<std::pair<uint16_t, Bytes>> numbers;
  TableIntent intent;
  for (size_t i = 0; i < records_.size(); ++i) {
    ASSIGN_OR_RETURN(std::optional<RecordOutcome> stored, FindStoredOutcome(vault, call_, i));
    if (stored) {
      outcomes_[i] = *std::move(stored);
      continue;
    }
    ImportedRow row = rows_[i];
    if (!row.record || !row.ok()) continue;
    identity::Record& record = *row.record;
    if (agency != nullptr && !agency->MayIssue(record.type->type)) {
      outcomes_[i].refusals.push_back(
          {"", "record_type_not_allowed", "This agency may not issue such records."});
      continue;
    }
    ASSIGN_OR_RETURN(AdmittedRecord admitted, AdmitGiven(vault, admitter, records_[i], row, outcomes_[i]));
    if (admitted.held) held_.push_back(*std::move(admitted.held));
    if (!admitted.admission.attests()) continue;
    const auto is_same = [&](const HeldRecord& earlier) {
      if (earlier.record.type != record.type || WithoutSpelling(earlier.number) != WithoutSpelling(row.key))
        return false;
      std::vector<Candidate> one;
      one.push_back(
          {{.held = HeldRecord{earlier.number, earlier.record}}, SeparatorsAgree(earlier.number, row.key)});
      return Match(record, row.key, std::move(one)).known != Known::kNew;
    };
    if (!numbers
             .emplace(StoredNumberOf(*record.type),
                      identity::WithoutZerosInFront(row.key) + identity::SeriesOf(record))
             .second ||
        std::ranges::any_of(plan.to_attest, is_same)) {
      outcomes_[i].refusals.push_back(
          {"", "duplicate_key", "An earlier record of this request has the same number."});
      continue;
    }
    intent.AddNew(record, row.AsRegistered());
    ShowOverrides(admitted.admission, overrides);
    HeldRecord& next = plan.to_attest.emplace_back(std::move(admitted.next));
    CompleteVersion(admitted.found, admitted.admission, next);
    if (call_) next.keyed = KeyedActs(vault).Of(*call_, i);
    new_.emplace_back(i, HeldRecord{next.number, record, {}, next.replaces});
    if (const auto duplicate = admitted.admission.facts.duplicate)
      new_.back().second.to_compare = {*duplicate};
  }
  Intent whole = intent.Finish(Digest{}, 0, keep_years_);
  whole.shown.insert(whole.shown.end(), overrides.shown.begin(), overrides.shown.end());
  if (const auto decided = std::ranges::count(records_, true, &GivenRecord::is_decided_valid))
    whole.counts[Act::kReinstate] = decided;
  if (std::ranges::any_of(records_, &GivenRecord::is_restricted)) {
    whole.is_restricted = true;
    whole.shown.emplace_back("restricted");
    for (const HeldRecord& held : plan.to_attest) whole.content += held.is_restricted ? 'r' : '-';
  }
  return Decided{std::move(whole), std::move(plan)};
}

absl::Status PublishMutation::Finish(Vault& vault, absl::Status applied) {
  for (const auto& [place, held] : new_) {
    if (applied.ok()) applied = NoteAttested(vault, held, outcomes_[place]);
  }
  for (size_t i = 0; i < outcomes_.size(); ++i) {
    if (outcomes_[i].is_new) continue;
    // A record with an unknown attribute was not read, but its other attributes may show that somebody has fled.
    const identity::Record* const read = rows_[i].AsRead();
    RETURN_IF_ERROR(read != nullptr ? ProtectedPeople(vault).Add({{read}})
                                    : ProtectGiven(vault, records_[i]));
  }
  for (const Case& held : held_) RETURN_IF_ERROR(OpenCaseOfGiven(vault, held, keep_years_));
  // Also one that was published before.
  for (size_t i = 0; i < records_.size() && applied.ok(); ++i) {
    const RecordOutcome& outcome = outcomes_[i];
    if (!records_[i].is_restricted || !outcome.attestation || !outcome.refusals.empty() ||
        outcome.is_repeated)
      continue;
    ASSIGN_OR_RETURN(const Version version, VersionOf(vault, *outcome.attestation));
    ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(version.id));
    if (!IsRestricted(held)) applied = RestrictRecord(vault, version.id, true);
  }
  RETURN_IF_ERROR(
      KeepUnpublished(vault, ReasonOf(applied) == "approval_needed", records_, outcomes_, keep_years_));
  return applied;
}

GivenChange::GivenChange(RecordChange change, AttestationNumber attestation, GivenAttributes corrected)
    : RecordMutation(std::move(change)), attestation_(attestation), corrected_(std::move(corrected)) {
  for (const auto& [name, value] : corrected_) change_.settings.push_back(fmt::format("{}={}", name, value));
}

absl::StatusOr<Decided> GivenChange::Prepare(Registrar& registrar, Vault& vault) {
  const Act act = change_.act;
  ASSIGN_OR_RETURN(const Version version, VersionOf(vault, attestation_));
  RETURN_IF_ERROR(vault.records().CheckMayChange(version.id));
  change_.ids = {version.id};
  ASSIGN_OR_RETURN(std::optional<RecordOutcome> stored, FindStoredOutcome(vault, change_.call));
  if (stored) {
    changed_ = *std::move(stored);
    is_so_already_ = true;
    return Decided{};  // The executor sends what still waits.
  }
  // A suspension that names its revision follows its record to the newest version.
  if (change_.revision && act == Act::kSuspend) return RecordMutation::Prepare(registrar, vault);
  ASSIGN_OR_RETURN(const std::optional<Version> successor, SuccessorOf(vault, version));
  ASSIGN_OR_RETURN(const ledger::Status now, StatusInVault(vault, version));
  const Version& newer = successor ? *successor : version;
  is_so_already_ = act == Act::kRevoke && now == ledger::Status::kRevoked && !successor;
  if (act == Act::kCorrect && newer.standing == Standing::kValid) {
    ASSIGN_OR_RETURN(is_so_already_, HasCorrection(vault, newer.id, corrected_, change_));
  }
  changed_ = {newer.attestation};
  if (is_so_already_) {
    Decided repeated{{.act = act, .records = IdRanges::Span(newer.id, 1)}};
    // The caller's revocation must outlast the undoing of a table's.
    if (act == Act::kRevoke && !newer.undecided) repeated.plan.statuses.to_revoke = {newer.id};
    return repeated;
  }
  if (successor) {
    ASSIGN_OR_RETURN(const AttestationNumber newest, RequireAttestation(*successor));
    return Replaced(attestation_, newest);
  }
  if (now == ledger::Status::kRevoked && act != Act::kSuspend) return Revoked();
  // A suspension is sent even if the vault has it: the ledger may not.
  return RecordMutation::Prepare(registrar, vault);
}

absl::Status GivenChange::Finish(Vault& vault, absl::Status applied) {
  if (is_so_already_) return applied;
  RETURN_IF_ERROR(RecordMutation::Finish(vault, std::move(applied)));
  const bool keeps_version = change_.act == Act::kSuspend || change_.act == Act::kReinstate;
  changed_ = {outcome().successor.value_or(outcome().attestations[0]),
              !keeps_version || !outcome().changed_causes.empty()};
  changed_.warnings = WarningsOfChange(outcome());
  return absl::OkStatus();
}

absl::StatusOr<std::optional<RecordOutcome>> FindStoredOutcome(Vault& vault,
                                                               const std::optional<KeyedCall>& call,
                                                               size_t place) {
  if (!call) return std::nullopt;
  ASSIGN_OR_RETURN(const std::optional<KeyedAct> stored, KeyedActs(vault).Find(*call, place));
  if (!stored) return std::nullopt;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(stored->record));
  ASSIGN_OR_RETURN(const AttestationNumber attestation, RequireAttestation(version));
  return RecordOutcome{.attestation = attestation, .is_new = stored->is_new, .is_repeated = true};
}

absl::Status Revoked() {
  return WithReason(absl::FailedPreconditionError("this record is revoked"), "revoked");
}

absl::Status Replaced(AttestationNumber attestation, AttestationNumber successor) {
  return WithReason(absl::FailedPreconditionError(
                        fmt::format("attestation {} has taken the place of {}", successor, attestation)),
                    "replaced");
}

absl::StatusOr<Version> VersionOf(Vault& vault, AttestationNumber attestation) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.records().ByAttestation(attestation));
  ASSIGN_OR_RETURN(const Access access, id ? vault.records().AccessTo(*id) : Access::kHidden);
  if (access == Access::kHidden)
    return absl::NotFoundError(fmt::format("this office has no record with attestation {}", attestation));
  return vault.records().Get(*id);
}

absl::StatusOr<RecordId> NewestVersionForActor(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
  if (newest == id) return id;
  const absl::StatusOr<HeldRecord> held = vault.records().Record(newest);
  if (!absl::IsNotFound(held.status())) RETURN_IF_ERROR(held.status());
  return held.ok() && !MayFollowFormerIdentity(vault.log().actor(), *held) ? id : newest;
}

absl::StatusOr<std::optional<Version>> SuccessorOf(Vault& vault, const Version& version) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault.records().AllVersions(version.id));
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version other, vault.records().Get(id));
    if (other.replaces == version.id) return other;
  }
  return std::nullopt;
}

absl::StatusOr<ledger::Status> StatusInVault(Vault& vault, const Version& version) {
  if (version.standing == Standing::kEnded) return ledger::Status::kRevoked;
  if (version.standing != Standing::kValid)
    return absl::UnavailableError("a change of this record is on its way to the ledger: repeat it");
  ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(version.attestation));
  return is_suspended ? ledger::Status::kSuspended : ledger::Status::kValid;
}

}  // namespace symbolon::office
