// These steps of the judge are about machine-readable zones and chips, and about the papers that come with a passport.

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "base/status_macros.h"
#include "client/judge/steps.h"
#include "client/time_text.h"
#include "identity/travel_documents.h"
#include "identity/visa.h"

namespace symbolon::steps {
namespace {

using identity::Answer;
using identity::PresentationResult;

absl::StatusOr<passports::Zone> ReadZoneNow(const StepContext& step, std::string_view lines) {
  return passports::ReadZone(lines, std::stoi(TimeText(step.limits.now_ms)));
}

// `zone` is what a reader has seen on the paper, if anything.
absl::Status AuthenticatePassportChip(StepContext& step, const std::optional<std::string>& zone) {
  RETURN_IF_ERROR(step.Demand(step.evidence.chip, questions::Chip{}));
  ASSIGN_OR_RETURN(PassportChip chip,
                   CheckPassportChip(step.options.chip, *step.evidence.chip, zone, step.limits.now_ms));
  step.found.chip = std::make_shared<PassportChip>(std::move(chip));
  return absl::OkStatus();
}

// An unreadable zone is refused without a look at the chip.
absl::Status AuthenticateChipBeside(StepContext& step, const std::string& lines) {
  if (lines.empty()) return AuthenticatePassportChip(step, std::nullopt);
  const absl::StatusOr<passports::Zone> zone = ReadZoneNow(step, lines);
  return zone.ok() ? AuthenticatePassportChip(step, zone->mrz) : absl::OkStatus();
}

struct LookedUpZone {
  PresentationResult record;
  std::optional<passports::Zone> zone = {};
  const OfficeAnswer* answer = nullptr;  // It is null if the zone is unreadable.

  bool fell_back() const { return answer != nullptr && (answer->is_offline || answer->finding.is_offline); }
  // A state that is no member, or has no record, says nothing against the document.
  bool SpeaksAgainst() const {
    using enum passports::Why;
    const passports::Why why = answer != nullptr ? answer->finding.why : kNone;
    return record.answer() == Answer::kNotVerified || why == kZoneDiffers || why == kZoneRevoked ||
           why == kOfficesDisagree;
  }
  bool IsOfNoMember() const {
    return record.reason == PaperReason::kStateNoMember || (answer != nullptr && answer->is_of_no_member);
  }
};

// `how` lacks only the passport.
absl::StatusOr<LookedUpZone> AskOffice(StepContext& step, std::string_view lines,
                                       questions::Office how = {}) {
  absl::StatusOr<passports::Zone> zone = ReadZoneNow(step, lines);
  if (!zone.ok()) return LookedUpZone{{PaperReason::kBadZone, std::string(zone.status().message()), {}}};
  const passports::Passport& passport = how.passport = passports::PassportOf(*zone);
  const auto known = step.evidence.offices.find(zone->mrz);
  if (known == step.evidence.offices.end()) return step.Ask(std::move(how));
  RETURN_IF_ERROR(known->second.failure());
  const OfficeAnswer& answer = *known->second;
  zone->expiry_date = answer.finding.expiry_date;
  // A seal's terms have judged both documents by the day of arrival.
  const bool accepts_expired = step.options.accepts_expired || step.found.seal != nullptr;
  return LookedUpZone{passports::JudgeFinding(passport, answer.finding, accepts_expired), *std::move(zone),
                      &answer};
}

bool DisclosesItsChip(const identity::PresentationFacts& facts) {
  return std::ranges::any_of(facts.attributes, [](const identity::DisclosedAttribute& shown) {
    const std::string_view name = shown.slot->name;
    return shown.value && (name == "dg1_hash" || name == "mrz" || name == "sod_hash");
  });
}

// Tells whether the chip stands for the holder's passport. A travel document's own chip is compared with its record
// instead, and a passport beside it must not weaken that check.
bool IsChipOfHolder(StepContext& step) {
  const auto& facts = step.record().facts;
  if (!step.options.compares_holder || !step.options.chip.any() || !facts) return false;
  return facts->record_type->name != "travel_document" ||
         (!step.options.seal.zones.empty() && !DisclosesItsChip(*facts));
}

bool HasGenuineSeal(const StepContext& step) {
  return step.found.seal && step.found.seal->document;
}

// It is empty if the caller names none, and the post's agency is of no state or not known.
const std::string& DestinationOf(const StepContext& step) {
  const std::string& named = step.options.seal.destination;
  if (!named.empty()) return named;
  return step.options.own_state.empty() ? step.evidence.post.state : step.options.own_state;
}

// Returns nothing for a paper that is not known to be a visa.
std::optional<std::string> StateOfVisa(StepContext& step) {
  if (HasGenuineSeal(step)) {
    const seals::SealedDocument& sealed = *step.found.seal->document;
    return sealed.visa ? std::optional(sealed.zone.issuing_state) : std::nullopt;
  }
  if (const auto& zone = step.found.details.zone)
    return zone->kind == identity::kVisaKind ? std::optional(zone->issuing_state) : std::nullopt;
  const auto says_visa = [](const identity::DisclosedAttribute& shown) {
    const std::string_view name = shown.slot->name;
    return (name == "document_code" || name == "mrz") && shown.value && shown.value->starts_with('V');
  };
  const auto& facts = step.record().facts;
  if (!facts || std::ranges::none_of(facts->attributes, says_visa)) return std::nullopt;
  return identity::StateOfAgency(facts->issuer);
}

// The zone's year has two digits, so a record that matches it knows better.
void CheckExpiryOfHoldersPassport(StepContext& step, const OfficeAnswer* answer) {
  CheckedHolder* const holder = step.found.holder.get();
  if (holder == nullptr) return;
  if (answer != nullptr && answer->finding.zone_matches)
    holder->passport_has_expired = answer->finding.expired;
  if (holder->passport_has_expired && !step.options.accepts_expired)
    step.Add({PaperReason::kPassportExpired, seals::kAboutPassport, VerdictPart::kMissing,
              VerdictPart::kPassport});
}

}  // namespace

absl::Status AuthenticateChipOfZone(StepContext& step) {
  if (!step.options.chip.any()) return absl::OkStatus();
  return AuthenticateChipBeside(step, std::get<papers::Zone>(step.paper).text);
}

absl::Status LookUpZone(StepContext& step) {
  ASSIGN_OR_RETURN(
      LookedUpZone found,
      AskOffice(step, step.found.chip ? step.found.chip->zone : std::get<papers::Zone>(step.paper).text));
  step.record() = std::move(found.record);
  step.found.details.fell_back = found.fell_back();
  step.found.details.zone = std::move(found.zone);
  if (found.answer != nullptr) step.found.details.passport = found.answer->finding;
  return absl::OkStatus();
}

// With a visa, the chip is the passport's.
absl::Status CompareChipWithRecord(StepContext& step) {
  if (!step.options.chip.any() || !step.record().facts || step.ShowsEvisa() || IsChipOfHolder(step) ||
      step.found.parts.answer() == Answer::kNotVerified)
    return absl::OkStatus();
  RETURN_IF_ERROR(step.Demand(step.evidence.chip, questions::Chip{}));
  ASSIGN_OR_RETURN(step.found.details.chip,
                   CompareChip(step.options.chip, *step.evidence.chip, step.limits.now_ms, step.found.parts));
  return absl::OkStatus();
}

absl::Status AuthenticateIcaoSeal(StepContext& step) {
  const Gathered<documents::CscaStore>& signers = step.evidence.seal_signers;
  RETURN_IF_ERROR(step.Await(signers, questions::SealSigners{}));
  step.found.details.seal = step.found.seal = std::make_shared<seals::CheckedSeal>();
  const auto store =
      signers.is_present() ? absl::StatusOr<const documents::CscaStore*>(&*signers) : signers.failure();
  ASSIGN_OR_RETURN(step.record(), AuthenticateSeal(std::get<papers::IcaoSeal>(step.paper).text, store,
                                                   step.limits.now_ms, *step.found.seal));
  return absl::OkStatus();
}

absl::Status ReadEvisaTerms(StepContext& step) {
  if (!step.ShowsEvisa()) return absl::OkStatus();
  const absl::StatusOr<seals::SealedDocument> visa = seals::ReadEvisa(*step.record().facts);
  if (!visa.ok()) {
    step.Add({PaperReason::kSealNotChecked, std::string(visa.status().message())});
    return absl::OkStatus();
  }
  seals::CheckedSeal seal{.kind = "evisa", .document = *visa};
  if (DestinationOf(step) != visa->zone.issuing_state) seal.not_for = DestinationOf(step);
  step.found.details.seal = step.found.seal = std::make_shared<seals::CheckedSeal>(std::move(seal));
  return absl::OkStatus();
}

absl::Status CheckSealTerms(StepContext& step) {
  if (!HasGenuineSeal(step)) return absl::OkStatus();
  RETURN_IF_ERROR(step.Demand(step.evidence.today, questions::Today{}));
  seals::CheckedSeal& seal = *step.found.seal;
  step.found.terms = JudgeTerms(step.options.seal, step.limits.now_ms, *step.evidence.today, seal);
  if (seal.document->zone.expiry_date < seal.day) step.found.details.validity = kHasExpired;
  return absl::OkStatus();
}

// The chip may be all that shows the passport, so the terms are judged again with its zone.
absl::Status AuthenticateChipOfSeal(StepContext& step) {
  if (!HasGenuineSeal(step) || !step.options.chip.any()) return absl::OkStatus();
  RETURN_IF_ERROR(step.Demand(step.evidence.today, questions::Today{}));
  const auto& passport = step.found.seal->passport;
  RETURN_IF_ERROR(AuthenticatePassportChip(step, passport ? std::optional(passport->mrz) : std::nullopt));
  seals::SealOptions with_chip = step.options.seal;
  with_chip.zones += "\n" + step.found.chip->zone;
  step.found.terms = JudgeTerms(with_chip, step.limits.now_ms, *step.evidence.today, *step.found.seal);
  return absl::OkStatus();
}

absl::Status LookUpSealedZone(StepContext& step) {
  if (!HasGenuineSeal(step)) return absl::OkStatus();
  const seals::CheckedSeal& seal = *step.found.seal;
  // A visa's seal lacks the end of its zone, so only the printed one finds its record.
  const bool can_be_found =
      seal.kind != "evisa" && step.evidence.post.has_profile && (!seal.document->visa || seal.printed);
  if (can_be_found && AnswerOfReason(step.found.terms.reason) >= Answer::kStatusUnknown) {
    auto found = AskOffice(step, seal.printed.value_or(seal.document->zone).mrz, {.is_optional = true});
    if (step.question) return found.status();
    if (found.ok() && (found->record.facts || found->SpeaksAgainst())) {
      step.record() = std::move(found->record);
      step.found.details.fell_back = found->fell_back();
      step.found.details.is_training = step.evidence.post.is_training;
    }
  }
  step.Add(step.found.terms);
  return absl::OkStatus();
}

absl::Status RefuseUnlessVisa(StepContext& step) {
  if (step.options.is_one_of_several || step.ShowsEvisa() ||
      step.found.parts.answer() < Answer::kStatusUnknown)
    return absl::OkStatus();
  seals::SealOptions asked = step.options.seal;
  // Other forms of a visa have a destination too, but no terms.
  if (StateOfVisa(step)) asked.destination.clear();
  return RefuseOptionsOfVisa(asked, step.options.compares_holder,
                             std::holds_alternative<papers::Zone>(step.paper));
}

absl::Status CheckValidity(StepContext& step) {
  PaperDetails& details = step.found.details;
  const auto& facts = step.record().facts;
  const auto& passport = details.passport;
  const bool is_zone = std::holds_alternative<papers::Zone>(step.paper);
  details.is_training = step.evidence.post.is_training;
  if (!is_zone && facts && step.record().reason != PaperReason::kRevoked) {
    const ledger::Agency* const issuer = step.trust().registry().FindAgency(facts->issuer);
    details.issuer_has_left = issuer != nullptr && issuer->standing == ledger::Standing::kFormer;
  }
  if (details.issuer_has_left) step.Add({PaperReason::kIssuerHasLeft, "", VerdictPart::kMissing});
  if (step.ShowsEvisa()) return absl::OkStatus();  // Its terms go by the day of arrival.
  if (passport && passport->expired) details.validity = kHasExpired;
  const bool zone_lacks_its_end = passport && passport->zone_matches && passport->expiry_date.empty();
  if ((!is_zone || zone_lacks_its_end) && facts && details.validity.empty())
    details.validity = ValidityOf(*facts, step.limits.now_ms);
  if (const auto end = ReasonOfValidity(details.validity, step.options.accepts_expired))
    step.Add({*end, "", VerdictPart::kMissing});
  return absl::OkStatus();
}

absl::Status CheckDestination(StepContext& step) {
  const std::optional<std::string> state = StateOfVisa(step);
  step.found.details.is_visa = state.has_value();
  const std::string& destination = DestinationOf(step);
  if (!state || (!destination.empty() && destination == *state)) return absl::OkStatus();
  step.Add({PaperReason::kOtherDestination,
            fmt::format("it is a visa for {}{}", *state,
                        destination.empty() ? ", and this post's state is not known" : ""),
            VerdictPart::kMissing});
  return absl::OkStatus();
}

absl::Status CompareHolder(StepContext& step) {
  const std::string& lines = step.options.seal.zones;
  if (!step.options.compares_holder || !step.record().facts || step.ShowsEvisa() ||
      step.found.parts.answer() == Answer::kNotVerified)
    return absl::OkStatus();
  if (lines.empty() && !IsChipOfHolder(step)) {
    // A travel document's own chip has been compared with its record.
    step.found.details.awaits_holder = !step.options.chip.any();
    if (step.found.details.awaits_holder) step.Add({PaperReason::kPassportNeeded, "", VerdictPart::kMissing});
    return absl::OkStatus();
  }
  RETURN_IF_ERROR(step.Demand(step.evidence.today, questions::Today{}));
  if (IsChipOfHolder(step)) RETURN_IF_ERROR(AuthenticateChipBeside(step, lines));
  const auto holder = std::make_shared<CheckedHolder>(CheckedHolder{step.found.parts.reason()});
  step.found.details.holder = step.found.holder = holder;
  const absl::StatusOr<passports::Zone> zone =
      ReadZoneNow(step, step.found.chip ? step.found.chip->zone : lines);
  if (!zone.ok()) {
    step.Add({PaperReason::kBadZone, std::string(zone.status().message()), VerdictPart::kLeading,
              VerdictPart::kPassport});
    return absl::OkStatus();
  }
  holder->passport = *zone;
  holder->passport_has_expired = zone->expiry_date < *step.evidence.today;
  holder->match = MatchHolder(*step.record().facts, *zone);
  step.Add(holder->match.Part());
  return absl::OkStatus();
}

absl::Status LookUpPassport(StepContext& step) {
  seals::CheckedSeal* const seal = step.found.seal.get();
  CheckedHolder* const holder = step.found.holder.get();
  const seals::PassportCheck when = step.options.seal.passport_check;
  if (when == seals::PassportCheck::kSkipped || (seal == nullptr && holder == nullptr))
    return absl::OkStatus();
  const std::optional<passports::Zone>& passport = seal != nullptr ? seal->passport : holder->passport;
  if (!passport) return absl::OkStatus();
  // An error must not hide a refusal. Another state's seal needs no profile, and is amber without one.
  const bool is_demanded = when == seals::PassportCheck::kDemanded;
  const bool may_fail =
      step.found.parts.answer() == Answer::kNotVerified || (!is_demanded && !step.record().facts);
  const auto found = AskOffice(step, passport->mrz, {.only_if_permitted = !is_demanded});
  if (step.question || !found.ok()) return !step.question && may_fail ? absl::OkStatus() : found.status();

  if (found->answer == nullptr || found->answer->is_permitted) {
    (seal != nullptr ? seal->passport_check : holder->passport_check) = found->record;
    step.found.details.fell_back |= found->fell_back();
    if (found->answer != nullptr)
      step.found.details.pair = CheckedPair{.passport_finding = found->answer->finding};
    // Nobody can be asked about the passport of a state that is no member, so the visa alone decides.
    if (found->record.reason != PaperReason::kAccepted && (seal == nullptr || !found->IsOfNoMember()))
      step.Add({found->record.reason, seals::kAboutPassport,
                found->SpeaksAgainst() ? VerdictPart::kLeading : VerdictPart::kMissing,
                VerdictPart::kPassport});
  }
  CheckExpiryOfHoldersPassport(step, found->answer);
  return absl::OkStatus();
}

absl::Status AddChip(StepContext& step) {
  if (step.found.chip) step.found.details.chip = step.found.chip->AddTo(step.found.parts);
  return absl::OkStatus();
}

absl::Status TellPairApart(StepContext& step) {
  const VerdictParts& parts = step.found.parts;
  const seals::CheckedSeal* const seal = step.found.seal.get();
  const CheckedHolder* const holder = step.found.holder.get();
  const PaperReason of_passport = parts.ReasonAbout(VerdictPart::kPassport);
  const bool is_misread = of_passport == PaperReason::kBadZone;
  if (holder == nullptr && (seal == nullptr || (!seal->passport && !is_misread))) return absl::OkStatus();

  CheckedPair pair = step.found.details.pair.value_or(CheckedPair());
  if (parts.answer() != Answer::kVerified) pair.at_fault = parts.subject();
  pair.paper_reason = parts.ReasonAbout(VerdictPart::kPaper);
  // A visa's days are judged only once its passport is readable, and is the right one.
  const bool has_open_terms = seal != nullptr && (is_misread || !seal->differences.decisive.empty());
  if (has_open_terms && pair.paper_reason == PaperReason::kAccepted)
    pair.paper_reason = PaperReason::kPassportNeeded;

  const auto& check = seal != nullptr ? seal->passport_check : holder->passport_check;
  const bool has_expired = seal != nullptr ? seal->passport && seal->passport->expiry_date < seal->day
                                           : holder->passport_has_expired;
  if (of_passport != PaperReason::kAccepted) {
    pair.passport_reason = of_passport;
  } else if (has_expired) {
    pair.passport_reason = PaperReason::kPassportExpired;
  } else if (check && check->reason == PaperReason::kAccepted) {
    pair.passport_reason = PaperReason::kAccepted;
  }
  step.found.details.pair = std::move(pair);
  return absl::OkStatus();
}

}  // namespace symbolon::steps
