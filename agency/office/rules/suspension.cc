#include "office/rules/suspension.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/rules/guarantees.h"

namespace symbolon::office {
namespace {

using CauseKinds = std::set<Cause::Kind>;

absl::StatusOr<CauseKinds> KindsNamed(const std::string& named) {
  CauseKinds kinds;
  const std::vector<std::string> names = absl::StrSplit(named, ", ");
  for (const std::string& name : names) {
    if (std::ranges::count(Cause::kNames, name) == 0)
      return absl::InvalidArgumentError(
          fmt::format("the cause is one of: {}", fmt::join(Cause::kNames, ", ")));
    kinds.insert(Cause::OfGround(name).kind);
  }
  return kinds;
}

// A suspension without a ground became `unknown` at the upgrade, and a nightly job repeats it. After a restore, `unknown` may be any cause.
bool HasOlderSuspensionWithoutGround(const StoredVersion& one) {
  return HasCause(one.causes, Cause::kUnknown) && !HasCause(one.causes, Cause::kRestore);
}

// A ground may also say why a suspension ends: a court order can lift one for fraud.
absl::StatusOr<CauseKinds> KindsMeantBy(Cause::Kind ground, const CauseKinds& present,
                                        const StoredVersion& one) {
  // The ground `error` says no more than none does, so these two count as one cause.
  if (ground == Cause::kError && present.contains(ground)) return CauseKinds{ground, Cause::kNoGround};
  if (ground != Cause::kNoGround && (present.contains(ground) || HasCause(one.lifted, ground)))
    return CauseKinds{ground};
  const bool is_beside_register =
      ground > Cause::kError && !present.empty() && one.in_register != InRegister::kValid;
  const size_t repeated = HasOlderSuspensionWithoutGround(one) ? present.count(Cause::kNoGround) : 0;
  if (present.size() - repeated > 1 || is_beside_register) {
    return WithReason(
        absl::FailedPreconditionError(fmt::format(
            "nothing was changed: attestation {} is suspended for several causes: {}. Which one has ended? "
            "Name it with `symbolon records reinstate --cause`, as one of: {}",
            AttestationText(one.version), CausesInWords(CauseNames(one.causes)), CausesText(one.causes))),
        "several_causes");
  }
  return present;
}

absl::StatusOr<Causes> CausesWithReference(const StoredVersion& one, std::string_view ground,
                                           const std::string& named, const std::string& reference) {
  Causes known = one.causes;
  known.insert(one.lifted.begin(), one.lifted.end());
  ASSIGN_OR_RETURN(const CauseKinds kinds, named.empty() ? CauseKinds() : KindsNamed(named));
  std::erase_if(known, [&](const Cause& cause) {
    return cause.Reference() != reference || (!kinds.empty() && !kinds.contains(cause.kind));
  });
  if (const Cause own = Cause::OfGround(ground, reference); known.contains(own)) known = {own};
  if (known.empty() && !one.causes.empty())
    return WithReason(absl::FailedPreconditionError("nothing was changed: no such cause has this reference. "
                                                    "`symbolon records show` lists the references"),
                      "no_such_reference");
  std::erase_if(known, [&](const Cause& cause) { return !one.causes.contains(cause); });
  if (HasCause(known, Cause::kTable) && one.causes.contains({Cause::kTable}))
    known.insert(Cause{Cause::kTable});
  return known;
}

// An older release did not note which table has suspended a record, so that cause counts as one with a named table's.
absl::Status KeepOneSource(const StoredVersion& one, Cause::Kind kind, Causes& lifted) {
  const auto is_named = [&](const Cause& cause) { return cause.kind == kind && !cause.source.empty(); };
  const auto is_unnamed = [&](const Cause& cause) { return cause.kind == kind && cause.source.empty(); };
  if (kind != Cause::kTable &&
      (std::ranges::any_of(lifted, is_unnamed) || std::ranges::any_of(one.lifted, is_unnamed)))
    std::erase_if(lifted, is_named);
  if (std::ranges::count_if(lifted, is_named) <= 1) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(fmt::format(
                        "nothing was changed: attestation {} has the cause {} from several sources, which "
                        "`symbolon records show` lists. Name the one that has ended with --reference",
                        AttestationText(one.version), Cause::kNames[kind])),
                    "several_causes");
}

}  // namespace

std::string CausesInWords(const std::vector<std::string>& names) {
  static const std::map<std::string, std::string> kWords = {
      {"unknown", "an unknown cause"},
      {"withheld", "a cause that only its own office and those above can read"},
      {"restore", "a cause that the restored backup may lack"},
      {"table", "its status in a table"},
      {"opencrvs", "its status in OpenCRVS"},
      {"no_ground", "a clerk's decision without a ground"},
      {"error", "an error"},
      {"duplicate", "a duplicate registration"},
      {"lost", "a lost paper"},
      {"court_order", "a court order"},
      {"holder_request", "the holder's request"}};
  std::string text;
  for (const std::string& name : names)
    text += (text.empty() ? "" : ", ") + (kWords.contains(name) ? kWords.at(name) : name);
  return text;
}

std::string CausesText(const Causes& causes) {
  return fmt::to_string(fmt::join(CauseNames(causes), ", "));
}

absl::Status CheckMaySuspend(const StoredVersion& one) {
  if (!one.version.attestation || one.version.standing != Standing::kValid)
    return WithReason(absl::FailedPreconditionError("this record is revoked"), "revoked");
  return absl::OkStatus();
}

Causes PlanSuspension(const StoredVersion& one, std::string_view ground, StatusDecisions& statuses,
                      const std::string& reference) {
  const bool says_nothing = ground.empty() && reference.empty();
  // Who undoes a thief's reinstatement means the causes that the record had.
  const bool undoes = one.version.undecided && one.suspended && says_nothing;
  Causes causes = undoes ? one.causes : Causes{Cause::OfGround(ground, reference)};
  if (!undoes && says_nothing && HasOlderSuspensionWithoutGround(one)) causes = {Cause{Cause::kUnknown}};
  statuses.to_suspend.push_back({one.version.id, causes});
  causes.insert(one.causes.begin(), one.causes.end());
  return causes;
}

absl::StatusOr<Causes> CausesToLift(const StoredVersion& one, std::string_view ground,
                                    const std::string& named, const std::string& reference) {
  if (!reference.empty()) return CausesWithReference(one, ground, named, reference);
  CauseKinds present;
  for (const Cause& cause : one.causes) present.insert(cause.kind);
  present.erase(Cause::kOpenCrvs);
  const bool has_own = !present.empty();
  present.erase(Cause::kRestore);
  ASSIGN_OR_RETURN(CauseKinds kinds, named.empty() ? KindsMeantBy(Cause::OfGround(ground).kind, present, one)
                                                   : KindsNamed(named));
  if (one.in_register != InRegister::kValid && (!has_own || kinds.contains(Cause::kOpenCrvs)))
    return WithReason(
        absl::FailedPreconditionError("OpenCRVS has revoked this registration: reinstate it there"),
        "revoked_in_register");
  // That one cause has ended says nothing about another, which a restore may have lost.
  const bool means_all = named.empty() && Cause::OfGround(ground).kind <= Cause::kError;
  if (means_all && std::ranges::includes(kinds, present)) kinds.insert(Cause::kRestore);
  Causes lifted = one.causes;
  std::erase_if(lifted, [&](const Cause& cause) { return !kinds.contains(cause.kind); });
  for (const Cause::Kind kind : kinds) RETURN_IF_ERROR(KeepOneSource(one, kind, lifted));
  // A clerk who names a cause means it, whatever the ground.
  return named.empty() ? LiftableCauses(std::move(lifted), {Source(), ground}) : lifted;
}

bool AreDifferentDocuments(const identity::Record& one, const identity::Record& other) {
  const size_t key = one.type->key_slot;
  return (one.type->name.ends_with("_document") || IsEvisa(*one.type)) &&
         one.values[key] != other.values[key];
}

// What concerns only the duplicate's registration or paper ends with it. OpenCRVS could never lift its cause from another number.
Causes CausesForSurvivor(const StoredVersion& duplicate, const StoredVersion& survivor) {
  const bool is_other_paper = AreDifferentDocuments(duplicate.held->record, survivor.held->record);
  Causes causes;
  const uint64_t attestation = duplicate.version.attestation.value_or(AttestationNumber()).value();
  for (Cause cause : duplicate.causes) {
    if (cause.kind == Cause::kDuplicate || cause.kind == Cause::kOpenCrvs) continue;
    if (is_other_paper && (cause.kind == Cause::kLost || cause.kind == Cause::kTable)) continue;
    if (cause.kind == Cause::kTable && !cause.source.empty() && !cause.duplicate)
      cause.duplicate = attestation % kOfPredecessor;
    cause.is_provisional = false;  // No question about the duplicate could lift it.
    if (!survivor.causes.contains(cause)) causes.insert(std::move(cause));
  }
  return causes == Causes{Cause{Cause::kRestore}} ? Causes() : causes;
}

}  // namespace symbolon::office
