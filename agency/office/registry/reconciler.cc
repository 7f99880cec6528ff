#include "office/registry/reconciler.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/apply.h"
#include "office/publish/by_hand.h"
#include "office/rules/record_rules.h"

namespace symbolon::office {
namespace {

using EventState = RegisteredEvent::State;

constexpr char kNumberOfAnother[] =
    "its registration number is that of somebody else, in the vault or in another event: compare the two";
constexpr char kEventNeedsDecision[] =
    "it may be a record that was revoked, suspended or corrected: see `symbolon records waiting`";
constexpr char kCorrectionWaits[] =
    "it was corrected, but this office has suspended the record: "
    "`symbolon records reinstate`, then `symbolon office sync`";

// Often the record is right, and the settings are not the country's.
std::string WhyNotPublished(const RegisteredEvent& found) {
  const auto has = [&](identity::RejectCode code) {
    return std::ranges::find(found.row.refusals, code, &Refusal::reason) != found.row.refusals.end();
  };
  std::string text = Reasons(found.row.refusals);
  if (has(identity::RejectCode::kBadCountry))
    text += " A code of OpenCRVS's own, such as FAR, needs a line under [countries] in office.toml.";
  if (has(identity::RejectCode::kMissingValue) || has(identity::RejectCode::kNoName))
    text +=
        fmt::format(" Other ids of fields go under [opencrvs.{}.fields] in office.toml.", found.type->name);
  if (has(identity::RejectCode::kUnknownValue) || has(identity::RejectCode::kBadSex))
    text += fmt::format(" Other options go under [opencrvs.{}.values] in office.toml.", found.type->name);
  return text;
}

bool IsLive(const std::optional<Version>& version) {
  return version && version->attestation && version->standing == Standing::kValid;
}

}  // namespace

absl::StatusOr<std::optional<Version>> FindRegistration(Vault& vault, const identity::RecordType& type,
                                                        ByteView number) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> id, vault.Newest(type, number));
  if (!id) return std::nullopt;
  ASSIGN_OR_RETURN(const Version version, vault.Get(*id));
  if (version.erased) return version;
  ASSIGN_OR_RETURN(const HeldRecord held, vault.Record(*id));
  return held.number == number ? std::optional(version) : std::nullopt;
}

absl::Status Reconciler::Begin() {
  if (registrar_ == nullptr) return absl::OkStatus();
  RETURN_IF_ERROR(BeginPublishing(*registrar_, vault_).status());
  for (const EventForm& form : events_.settings().forms) {
    for (const std::string& attribute : form.added_attributes)
      RETURN_IF_ERROR(vault_.NoteAttributeIsRead(*form.type, attribute));
  }
  return absl::OkStatus();
}

absl::Status Reconciler::Take(const std::string& event, RegisteredEvent found, bool publish_new) {
  if (found.state == EventState::kNotRegistered) return absl::OkStatus();
  Comparison known;
  std::optional<Version> version;
  if (found.row.ok()) {
    ASSIGN_OR_RETURN(known, CompareWithVersions(vault_, *found.row.record, found.row.key));
    if (known.newest) {
      ASSIGN_OR_RETURN(version, vault_.Get(*known.newest));
    } else if (!found.corrected.empty()) {  // perhaps beyond recognition, after the office has ended it
      ASSIGN_OR_RETURN(version, FindRegistration(vault_, *found.type, found.row.key));
      if (version) known.known = Known::kEnded;
    }
  } else if (!found.row.key.empty()) {
    ASSIGN_OR_RETURN(version, FindRegistration(vault_, *found.type, found.row.key));
  }
  bool corrected = false;
  if (known.known == Known::kChanged || known.known == Known::kOtherPerson) {
    // The number is the system's own, so after a correction it says whose record this is, whatever has changed.
    ASSIGN_OR_RETURN(corrected, IsCorrection(found, *version));
    if (known.known == Known::kOtherPerson && !corrected) {
      problems_[event] = kNumberOfAnother;
      return absl::OkStatus();
    }
  }
  if (found.state != EventState::kRegistered) return End(found, version);

  ASSIGN_OR_RETURN(const bool suspended_here, Reinstate(found, version));
  if (!version && !publish_new) return absl::OkStatus();
  if (known.known == Known::kUndecided) {
    problems_[event] = kEventNeedsDecision;
    return absl::OkStatus();
  }
  if (!version && known.known == Known::kEnded) {  // in format 0, or in a lost vault
    ++done_.ended_here;
    return absl::OkStatus();
  }
  if (version && (!IsLive(version) || version->erased || suspended_here)) {
    if (!version->attestation) return absl::OkStatus();  // on its way
    ++done_.ended_here;
    if (corrected) problems_[event] = kCorrectionWaits;
  } else if (!found.row.ok() && (!version || !found.corrected.empty())) {
    problems_[event] = WhyNotPublished(found);
  } else if (!version || corrected) {
    Gather(event, std::move(found), known);
  } else if (known.known != Known::kUnchanged) {
    ++done_.different;
  }
  return absl::OkStatus();
}

// A record also looks different when the office has named more places or fields. Then it stays as it is, even if another attribute
// was corrected once: its certificates must not become invalid.
absl::StatusOr<bool> Reconciler::IsCorrection(const RegisteredEvent& found, const Version& version) {
  if (found.corrected.empty()) return false;
  ASSIGN_OR_RETURN(const HeldRecord held, vault_.Record(version.id));
  const EventForm& form = *std::ranges::find(events_.settings().forms, found.type, &EventForm::type);
  for (const identity::Slot* const slot : found.corrected) {
    const std::optional<Bytes>& published = held.record.values[slot->number];
    if (published == found.row.record->values[slot->number]) continue;
    if (published || !form.added_attributes.contains(std::string(slot->name))) return true;
    ASSIGN_OR_RETURN(const uint64_t first, vault_.FirstIdWithAttribute(*found.type, slot->name));
    if (version.id >= first) return true;
  }
  return false;
}

absl::Status Reconciler::End(const RegisteredEvent& found, const std::optional<Version>& version) {
  if (found.state == EventState::kEnded) {
    if (!IsLive(version)) return absl::OkStatus();
    ++done_.revoked;
    plan_.to_revoke.push_back(version->id);
    return absl::OkStatus();
  }
  if (registrar_ != nullptr) RETURN_IF_ERROR(NoteRevocation(vault_, *found.type, found.row.key));
  if (IsLive(version)) to_suspend_.push_back(*version->attestation);
  return absl::OkStatus();
}

// Returns whether the record stays suspended.
absl::StatusOr<bool> Reconciler::Reinstate(const RegisteredEvent& found,
                                           const std::optional<Version>& version) {
  ASSIGN_OR_RETURN(const InRegister noted, vault_.StandingInRegister(*found.type, found.row.key));
  const bool lift = noted == InRegister::kRevoked && IsLive(version);
  if (lift) {
    ASSIGN_OR_RETURN(const uint64_t changed, SetStatus({*version->attestation}, ledger::Status::kValid));
    done_.reinstated += changed;
  }
  if (noted != InRegister::kValid)
    plan_.register_notes.push_back({found.type, found.row.key, InRegister::kValid});
  if (lift || !IsLive(version)) return false;
  return vault_.IsSuspended(*version->attestation);
}

// Returns how many had another status. The vault notes a status before the ledger has it, so only the ledger can tell.
absl::StatusOr<uint64_t> Reconciler::SetStatus(const std::vector<uint64_t>& attestations,
                                               ledger::Status status) {
  uint64_t changed = 0;
  if (attestations.empty()) return changed;
  api::AsOf as_of;
  ASSIGN_OR_RETURN(const std::vector<api::AttestationStatus> now,
                   ledger_.GetStatus(attestations, {api::Freshness::Mode::kLinearizable, 0}, &as_of));
  for (size_t i = 0; i < attestations.size(); ++i) {
    if (now[i] == api::AttestationStatus::kRevoked)
      continue;  // with a stolen key; the ledger would refuse them all
    const bool differs = now[i] != static_cast<api::AttestationStatus>(status),
               suspends = status == ledger::Status::kSuspended;
    if (differs) ++changed;
    ASSIGN_OR_RETURN(const bool suspended, vault_.IsSuspended(attestations[i]));
    if (!differs && suspended == suspends) continue;
    ASSIGN_OR_RETURN(const std::optional<uint64_t> id, vault_.ByAttestation(attestations[i]));
    (suspends ? plan_.to_suspend : plan_.to_reinstate).push_back(id.value_or(0));
  }
  return changed;
}

void Reconciler::Gather(const std::string& event, RegisteredEvent found, const Comparison& known) {
  const bool repeated = std::ranges::any_of(waiting_, [&](const Waiting& other) {
    return other.record.record.type == found.type && other.record.number == found.row.key;
  });
  if (repeated) {
    problems_[event] = kNumberOfAnother;
    return;
  }
  std::vector<Refusal>& refusals = found.row.refusals;
  for (const auto [slot, reason] : FaultsOfNewVersion(*found.row.record, NowMs()))
    refusals.push_back({0, std::string(slot->name), reason});
  if (refusals.empty())
    std::ranges::copy_if(found.row.warnings, std::back_inserter(refusals), BarsNewVersion, &Refusal::reason);
  if (!refusals.empty()) {
    problems_[event] = WhyNotPublished(found);
    return;
  }
  HeldRecord held{std::move(found.row.key), *std::move(found.row.record), {}, known.newest, Standing::kValid};
  if (known.kept_by_hand) KeepNotesByHand(*known.before, held);
  waiting_.push_back({event, std::move(held)});
}

// What ends a certificate goes first: it must not wait for a record that the ledger refuses.
absl::Status Reconciler::Finish() {
  std::ranges::sort(to_suspend_);
  to_suspend_.erase(std::unique(to_suspend_.begin(), to_suspend_.end()), to_suspend_.end());
  ASSIGN_OR_RETURN(const uint64_t suspended, SetStatus(to_suspend_, ledger::Status::kSuspended));
  done_.suspended += suspended;
  if (registrar_ == nullptr) return PublishGathered([](const Plan&) { return Applied(); });
  return ApplyInSteps(*registrar_, vault_, {}, [&](const ApplyStep& step) {
    RETURN_IF_ERROR(step(std::exchange(plan_, {})).status());
    return PublishGathered(step);
  });
}

absl::Status Reconciler::PublishGathered(const ApplyStep& step) {
  const uint64_t keep_until_ms =
      registrar_ == nullptr ? 0 : KeepUntilMs(*registrar_, events_.settings().keep_years);
  // One batch has records of one type.
  for (const EventForm& form : events_.settings().forms) {
    std::vector<std::string> events;
    std::vector<HeldRecord> records;
    uint64_t corrected = 0;
    for (Waiting& waiting : waiting_) {
      if (waiting.event.empty() || waiting.record.record.type != form.type) continue;
      if (waiting.record.replaces) ++corrected;
      events.push_back(std::exchange(waiting.event, ""));
      records.push_back(std::move(waiting.record));
    }
    if (!records.empty()) {
      absl::Status attested =
          step({.to_attest = std::move(records), .keep_until_ms = keep_until_ms}).status();
      if (!attested.ok()) {
        for (const std::string& event : events) problems_[event] = std::string(attested.message());
        return attested;
      }
    }
    done_.published += events.size() - corrected;
    done_.corrected += corrected;
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
