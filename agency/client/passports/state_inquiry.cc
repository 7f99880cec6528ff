#include "client/passports/state_inquiry.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "api/backend.h"
#include "client/online/tagged_record.h"
#include "client/verdict/join.h"
#include "client/visas/visa_agency.h"
#include "identity/canonical/lookup_profile.h"
#include "identity/travel_documents.h"
#include "ledger/members/tagging.h"

namespace symbolon::passports {
namespace {

using identity::PresentationResult;
using ledger::Status;

constexpr std::string_view kByZone = "zone", kByNumber = "document";

uint16_t TravelDocuments() {
  return identity::FindRecordType("travel_document")->type;
}

// Why an office was not asked.
struct Obstacle {
  Why why = Why::kNone;
  std::string office;
  std::string detail;
  std::vector<std::string> other_purposes = {};
};

// One way to ask one office.
struct Way {
  Way(const StateInquiry& inquiry, const ledger::Agency& agency, std::string_view name)
      : office(&agency), by(identity::FindLookupProfile(name)) {
    for (const ledger::LookupKey& key : agency.lookup.keys) {
      if (key.record_type == TravelDocuments() && key.profile == by->id) keys.push_back(key);
    }
    const auto budget = [&](const std::string& purpose) {
      // The agency's offices make their tags with it.
      return purpose == ledger::kTaggingPurpose
                 ? 0
                 : BudgetOf(agency.lookup, inquiry.asker, TravelDocuments(), by->id, purpose);
    };
    per_day = budget(inquiry.purpose);
    if (keys.empty()) {
      Close(Why::kNoKey, fmt::format("{} has not set up the look-up travel_document:{}", agency.id, name));
    } else if (per_day == 0) {
      std::set<std::string> others;
      for (const ledger::LookupBudget& row : agency.lookup.budgets) {
        if (budget(row.purpose) > 0) others.insert(row.purpose);
      }
      Close(Why::kNotPermitted,
            fmt::format("{} permits {} no look-up travel_document:{} for the purpose {}{}{}", agency.id,
                        inquiry.asker, name, inquiry.purpose, others.empty() ? "" : ", only for ",
                        fmt::join(others, ", ")));
      closed->other_purposes.assign(others.begin(), others.end());
    }
  }

  void Close(Why why, std::string detail) { closed = Obstacle{why, office->id, std::move(detail)}; }
  void Fail(const absl::Status& error) {
    Close(absl::IsDataLoss(error) ? Why::kBadAnswer : Why::kNoAnswer,
          fmt::format("{}: {}", office->id, std::string(error.message())));
  }

  const ledger::Agency* office;
  const identity::LookupProfile* by;
  std::vector<ledger::LookupKey> keys;  // two while the office replaces its key
  uint32_t per_day = 0;
  std::optional<uint32_t> left_today;
  bool may_be_short = false;       // a call was refused before any has told what is left
  std::optional<Obstacle> closed;  // then nobody else is asked for in this way
};

// What all offices have said about one passport in one way.
struct Matches {
  const PresentationResult* With(Status status) const {
    const PresentationResult* best = nullptr;
    for (const PresentationResult& record : records) {
      const bool is_better = best == nullptr || record.reason == PaperReason::kAccepted;
      if (record.facts && record.facts->status == status && is_better) best = &record;
    }
    return best;
  }
  bool IsValidAt(const ledger::Agency& agency) const {
    return std::ranges::any_of(records, [&](const PresentationResult& record) {
      return record.reason == PaperReason::kAccepted && record.facts->issuer == agency.id;
    });
  }
  void Note(const std::optional<Obstacle>& met) {
    if (!obstacle) obstacle = met;
    if (!failure && met && met->why != Why::kNoKey && met->why != Why::kNotPermitted) failure = met;
  }

  std::vector<PresentationResult> records;
  std::optional<Obstacle> obstacle;      // the first
  std::optional<Obstacle> failure = {};  // the first at an office that permits the query
  std::string untagged_at = {};          // an office that has records which this way does not find yet
};

struct Open {
  const Passport* passport;
  Matches zone = {}, number = {};
  absl::Status stall = {};  // as in TagFinder::Found
  // These are all of the number's matches, if the document may be of another kind.
  std::vector<PresentationResult> of_any_kind = {};
};

// A scanned visa is found only by its zone, because its number may be that of its holder's passport.
bool IsVisa(const Passport& passport) {
  return identity::TravelKindOf(passport.mrz) == identity::kVisaKind;
}

void Explain(const Obstacle& obstacle, Finding& finding) {
  finding.why = obstacle.why;
  finding.detail = obstacle.detail;
  finding.other_purposes = obstacle.other_purposes;
  if (!finding.record) finding.office = obstacle.office;
}

Finding Matched(Outcome outcome, const PresentationResult& record, bool by_zone) {
  Finding finding{
      .outcome = outcome, .zone_matches = by_zone, .office = record.facts->issuer, .record = record};
  if (record.facts->status != Status::kValid || record.reason == PaperReason::kAccepted) return finding;
  finding.outcome = Outcome::kNotAsked;
  finding.why = Why::kStatusInDoubt;
  finding.detail = fmt::format("a record matches, but its status cannot be relied on: {}",
                               record.part.empty() ? record.reason.name() : record.part);
  return finding;
}

Finding NumberOnly(const Open& open, const PresentationResult& record) {
  Finding finding = Matched(Outcome::kNumberOnly, record, false);
  if (finding.outcome != Outcome::kNumberOnly) return finding;
  if (open.passport->mrz.empty()) {
    Explain({Why::kNoZone, "", "only the number was given"}, finding);
  } else if (!open.zone.untagged_at.empty()) {
    Explain({Why::kNotSearchable, "",
             fmt::format("the zone was not compared: some documents of {} are not searchable by it yet",
                         open.zone.untagged_at)},
            finding);
  } else if (open.zone.With(Status::kRevoked) != nullptr) {
    Explain(
        {Why::kZoneRevoked, "", "the record with this zone is revoked, and the valid one has another zone"},
        finding);
  } else {
    Explain(open.zone.obstacle.value_or(
                Obstacle{Why::kZoneDiffers, "",
                         "the office has another zone for this number, or has not yet tagged the record"}),
            finding);
  }
  return finding;
}

Finding UnlessDisputed(const Matches& matches, Finding finding) {
  const PresentationResult* const other = FindDispute(matches.records);
  if (finding.outcome == Outcome::kNotAsked || other == nullptr) return finding;
  const auto words = [](const identity::PresentationFacts& of) {
    return fmt::format("attestation {} of {}, office {}, is {}", *of.attestation_number, of.issuer, of.office,
                       ledger::StatusName(*of.status));
  };
  Explain({Why::kOfficesDisagree, "", words(*finding.record->facts) + "; " + words(*other->facts)}, finding);
  finding.outcome = Outcome::kNotAsked;
  finding.record = *Join({*finding.record, {{PaperReason::kOfficesDisagree}}});
  finding.contrary = other->facts;
  return finding;
}

// `matches`: of the widest way in which the offices have answered.
Finding Missed(const Matches& matches) {
  if (matches.untagged_at.empty()) return {.outcome = Outcome::kNotRegistered};
  Finding finding{.outcome = Outcome::kNotAsked};
  Explain({Why::kNotSearchable, matches.untagged_at,
           fmt::format("nothing was found, but some documents of {} are not searchable yet",
                       matches.untagged_at)},
          finding);
  return finding;
}

std::optional<Finding> AwaitingSuccessor(const Open& open) {
  const std::string& office = open.zone.untagged_at.empty() ? open.number.untagged_at : open.zone.untagged_at;
  std::vector<PresentationResult> all = open.zone.records;
  all.insert(all.end(), open.number.records.begin(), open.number.records.end());
  if (office.empty() || !EndsInReplacement(all)) return std::nullopt;
  return Finding{.why = Why::kNotSearchable,
                 .detail = "the record was replaced, and its new version may not be searchable yet",
                 .office = office};
}

// An office that permits the query but has not answered may have revoked what another calls valid.
Finding UnlessUnanswered(const Matches& matches, Finding finding) {
  if (finding.outcome != Outcome::kValid || !matches.failure) return finding;
  Finding open{.outcome = Outcome::kNotAsked};
  Explain(*matches.failure, open);
  return open;
}

// A correction leaves a revoked record behind, so a revoked match counts last.
Finding Conclude(const Open& open) {
  if (const auto* record = open.zone.With(Status::kValid))
    return UnlessUnanswered(open.zone, UnlessDisputed(open.zone, Matched(Outcome::kValid, *record, true)));
  if (const auto* record = open.zone.With(Status::kSuspended))
    return Matched(Outcome::kSuspended, *record, true);
  if (const auto* record = open.number.With(Status::kValid))
    return UnlessDisputed(open.number, NumberOnly(open, *record));
  if (std::optional<Finding> waiting = AwaitingSuccessor(open)) return *std::move(waiting);
  if (const auto* record = open.zone.With(Status::kRevoked)) return Matched(Outcome::kRevoked, *record, true);
  if (const auto* record = open.number.With(Status::kSuspended))
    return Matched(Outcome::kSuspended, *record, false);
  if (const auto* record = open.number.With(Status::kRevoked))
    return Matched(Outcome::kRevoked, *record, false);
  Finding finding{.outcome = Outcome::kNotAsked};
  if (!open.zone.records.empty() || !open.number.records.empty()) {
    Explain(
        {Why::kStatusInDoubt, "", "a record matches that this program cannot read: install a newer version"},
        finding);
    return finding;
  }
  if (IsVisa(*open.passport) && open.zone.obstacle) {
    Explain(*open.zone.obstacle, finding);
    return finding;
  }
  if (!open.number.obstacle) return Missed(IsVisa(*open.passport) ? open.zone : open.number);
  // An office that offers only the zone has said all that it ever says.
  const bool is_offered =
      open.number.obstacle->why != Why::kNoKey && open.number.obstacle->why != Why::kNotPermitted;
  if (is_offered || open.passport->mrz.empty()) {
    Explain(*open.number.obstacle, finding);
  } else if (open.zone.obstacle) {
    Explain(open.zone.obstacle->why == Why::kNoKey ? *open.number.obstacle : *open.zone.obstacle, finding);
  } else {
    return Missed(open.zone);
  }
  return finding;
}

// A revoked card is reported even beside a valid passport, because the traveller may hold either. A visa counts only
// if nothing else has the number, which is often that of a foreign passport.
Finding ConcludeForAnyKind(const Open& open) {
  const auto is_red = [](const Finding& one) {
    return one.outcome == Outcome::kRevoked || one.outcome == Outcome::kSuspended;
  };
  Finding as_passport = Conclude(open);
  if (open.of_any_kind.empty() || is_red(as_passport)) return as_passport;
  Open other = open;
  other.number.records = open.of_any_kind;
  const auto has_ended = [](const PresentationResult& one) {
    return one.reason == PaperReason::kRevoked || one.reason == PaperReason::kSuspended;
  };
  // A record from before release 0.5.0 states no kind, so it may be one more visa.
  const bool may_hide_visa = as_passport.is_kind_unknown() &&
                             std::ranges::any_of(open.of_any_kind, [&](const PresentationResult& one) {
                               return has_ended(one) && one.facts->trait == identity::kVisaKind;
                             });
  const bool is_visa = may_hide_visa || LikeliestKind(open.of_any_kind) == identity::kVisaKind;
  KeepMatchesOfKind(is_visa ? identity::kVisaKind : identity::kCardKind, other.number.records);
  // Several visas may have one number, so a valid one does not vouch for the others.
  if (is_visa && std::ranges::any_of(other.number.records, has_ended))
    std::erase_if(other.number.records, std::not_fn(has_ended));
  Finding as_other = Conclude(other);
  const bool counts =
      as_passport.outcome == Outcome::kNotRegistered || (is_red(as_other) && !as_other.is_kind_unknown());
  return counts ? as_other : as_passport;
}

Bytes InputOf(const Way& way, const Passport& passport) {
  if (way.by->name == kByZone) return identity::LookupInput(*way.by, {passport.mrz});
  return identity::LookupInput(*way.by, {passport.issuing_state, passport.number});
}

Matches& MatchesOf(const Way& way, Open& open) {
  return way.by->name == kByZone ? open.zone : open.number;
}

void TakeReply(OfficeReply& reply, std::span<Open* const> passports, Way& way) {
  const absl::StatusOr<TagFinder::Found> found = reply.found.get();
  if (!found.ok()) way.Fail(found.status());
  for (size_t i = 0; i < passports.size(); ++i) {
    Matches& matches = MatchesOf(way, *passports[i]);
    if (!found.ok()) {
      matches.Note(way.closed);
      continue;
    }
    matches.records.insert(matches.records.end(), found->records[i].begin(), found->records[i].end());
    if (passports[i]->passport->may_be_other_kind)
      std::ranges::copy(found->records[i], std::back_inserter(passports[i]->of_any_kind));
    const std::string& zone = passports[i]->passport->mrz;
    if (way.by->name == kByNumber)
      KeepMatchesOfKind(zone.empty() ? identity::kPassportKind : identity::TravelKindOf(zone),
                        matches.records);
    if (reply.incomplete || !found->stall.ok()) matches.untagged_at = way.office->id;
    passports[i]->stall.Update(found->stall);
  }
}

// An office refuses a call as a whole, and does not say what would fit. A single query finds that out.
void AskWithKey(const AskOffice& ask, const ledger::LookupKey& key, const std::vector<Open*>& all, Way& way) {
  struct Call {
    std::span<Open* const> passports;
    OfficeReply reply;
  };
  std::vector<Call> calls;
  size_t done = 0;
  while (done < all.size() && !way.closed) {
    const size_t count = std::min<size_t>(
        {all.size() - done, api::kMaxLookups, way.left_today.value_or(way.may_be_short ? 1 : way.per_day)});
    std::vector<Bytes> inputs;
    inputs.reserve(count);
    for (size_t i = 0; i < count; ++i) inputs.push_back(InputOf(way, *all[done + i]->passport));
    absl::StatusOr<OfficeReply> reply =
        count == 0 ? absl::PermissionDeniedError("") : ask(*way.office, key, inputs);
    if (reply.ok()) {
      way.left_today = reply->left_today;
      calls.push_back({std::span(all).subspan(done, count), *std::move(reply)});
      done += count;
    } else if (!absl::IsPermissionDenied(reply.status())) {
      way.Fail(reply.status());
    } else if (count > 1) {
      way.left_today.reset();
      way.may_be_short = true;
    } else {
      way.left_today = 0;
      way.Close(Why::kBudgetUsedUp,
                fmt::format("{} answers {} such queries a day, and no more until midnight UTC",
                            way.office->id, way.per_day));
    }
  }
  for (; done < all.size(); ++done) MatchesOf(way, *all[done]).Note(way.closed);
  for (Call& call : calls) TakeReply(call.reply, call.passports, way);
}

// Each query costs budget, so none is made that could not change the finding.
bool IsWorthAsking(const Way& way, const Open& open) {
  if (!MayHaveIssued(*way.office, *open.passport)) return false;
  if (way.by->name == kByZone) return !open.passport->mrz.empty() && !open.zone.IsValidAt(*way.office);
  return !IsVisa(*open.passport) && open.zone.With(Status::kValid) == nullptr &&
         open.zone.With(Status::kSuspended) == nullptr && !open.number.IsValidAt(*way.office);
}

void AskInOneWay(const AskOffice& ask, std::vector<Open>& all, Way& way) {
  // Without a key there is one round, which notes the obstacle.
  for (size_t i = 0; i < std::max<size_t>(way.keys.size(), 1); ++i) {
    std::vector<Open*> worth;
    for (Open& open : all) {
      if (IsWorthAsking(way, open)) worth.push_back(&open);
    }
    AskWithKey(ask, way.keys.empty() ? ledger::LookupKey() : way.keys[i], worth, way);
  }
}

std::vector<Way> WaysOf(const StateInquiry& inquiry) {
  std::vector<Way> ways;
  for (const std::string_view by : {kByZone, kByNumber}) {
    for (const ledger::Agency* office : inquiry.offices) ways.emplace_back(inquiry, *office, by);
  }
  return ways;
}

}  // namespace

std::vector<const ledger::Agency*> OfficesOf(const ledger::Registry& registry, const std::string& state) {
  std::vector<const ledger::Agency*> offices;
  for (const ledger::Agency& agency : registry.agencies) {
    const bool is_of_state =
        agency.id.starts_with(state + "-") && agency.standing != ledger::Standing::kFormer;
    // Not MayIssue: what a suspended office has revoked must still be red.
    if (is_of_state && std::ranges::binary_search(agency.record_types, TravelDocuments()))
      offices.push_back(&agency);
  }
  // A finding without a record names the first one.
  std::ranges::stable_sort(offices, {},
                           [](const ledger::Agency* one) { return visas::IssuesOnlyVisas(one->lookup); });
  return offices;
}

bool MayHaveIssued(const ledger::Agency& office, const Passport& passport) {
  return IsVisa(passport) || !visas::IssuesOnlyVisas(office.lookup);
}

std::vector<Queries> StateInquiry::Count() const {
  std::vector<Queries> all;
  for (const Way& way : WaysOf(*this)) {
    const auto count = static_cast<size_t>(std::ranges::count_if(
        passports, [&](const Passport& passport) { return IsWorthAsking(way, {&passport}); }));
    if (count > 0)
      all.push_back(
          {way.office->id, way.by->name, count, way.closed ? 0 : count * way.keys.size(), way.per_day});
  }
  std::ranges::stable_sort(all, {}, &Queries::office);
  return all;
}

void StateInquiry::Run(const AskOffice& ask,
                       const std::function<void(size_t, const Finding&)>& on_finding) const {
  std::vector<Way> ways = WaysOf(*this);
  // The records of one call are found while the office answers the next ones of its group.
  constexpr size_t kGroup = 8 * api::kMaxLookups;
  for (size_t first = 0; first < passports.size(); first += kGroup) {
    std::vector<Open> some;
    for (size_t i = first; i < std::min(first + kGroup, passports.size()); ++i)
      some.push_back({&passports[i]});
    for (Way& way : ways) AskInOneWay(ask, some, way);
    for (size_t i = 0; i < some.size(); ++i) {
      Finding finding = ConcludeForAnyKind(some[i]);
      if (finding.why == Why::kNotSearchable && !some[i].stall.ok())
        finding.detail += fmt::format(" ({})", std::string(some[i].stall.message()));
      if (finding.office.empty()) finding.office = offices.front()->id;
      for (const Way& way : ways) {
        if (way.office->id == finding.office && way.left_today)
          finding.left_today = std::min(*way.left_today, finding.left_today.value_or(UINT32_MAX));
      }
      on_finding(first + i, finding);
    }
  }
}

}  // namespace symbolon::passports
