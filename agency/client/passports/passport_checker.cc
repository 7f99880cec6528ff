#include "client/passports/passport_checker.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <mutex>
#include <optional>
#include <set>
#include <thread>
#include <tuple>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/blind_question.h"
#include "client/nodes/patience.h"
#include "client/online/tagged_record.h"
#include "identity/canonical/country.h"
#include "identity/canonical/date.h"
#include "identity/canonical/lookup_profile.h"
#include "identity/canonical/number.h"
#include "identity/travel_documents.h"

namespace symbolon::passports {
namespace {

constexpr int kBusyOfficeMs = 10'000;
constexpr size_t kStateLetters = 3;

struct StateList {
  StateInquiry inquiry;
  std::vector<std::vector<size_t>> places;  // of each of its passports in the caller's list
};

struct SortedPassports {
  std::map<std::string, StateList> by_state;
  std::vector<std::pair<size_t, Finding>> settled;  // nobody is asked about these
};

// Empty if it is none. A code that no list has is that of no member.
std::string StateCode(const std::string& text) {
  const identity::Canonical<Bytes> code = identity::CanonicalCountry(text);
  if (code.ok()) return *code;
  const bool is_code = text.size() == kStateLetters && std::ranges::all_of(text, absl::ascii_isalpha);
  return is_code ? absl::AsciiStrToUpper(text) : "";
}

Finding NotAsked(Why why, std::string detail) {
  return {.outcome = Outcome::kNotAsked, .why = why, .detail = std::move(detail)};
}

Finding WithoutOffice(const ledger::Registry& registry, const std::string& state) {
  if (!IsMemberState(registry, state)) return {.outcome = Outcome::kNoMember};
  return NotAsked(Why::kNoOffice,
                  "the state is a member, but none of its agencies here issues travel documents");
}

SortedPassports SortByState(const std::vector<Passport>& passports, const std::string& asker,
                            const std::string& purpose, const ledger::Registry& registry) {
  SortedPassports sorted;
  std::map<std::tuple<std::string, std::string, std::string, bool>, size_t> seen;
  for (size_t i = 0; i < passports.size(); ++i) {
    const std::string state = StateCode(passports[i].issuing_state);
    const identity::Canonical<Bytes> number = identity::CanonicalNumber(passports[i].number);
    if (state.empty() || !number.ok() || number->empty()) {
      sorted.settled.emplace_back(
          i, NotAsked(Why::kBadInput, state.empty() ? "the issuing state is missing, or is no code of a state"
                                                    : "the document number is missing, or is none"));
      continue;
    }
    std::vector<const ledger::Agency*> offices = OfficesOf(registry, state);
    if (std::ranges::none_of(offices,
                             [&](const ledger::Agency* one) { return MayHaveIssued(*one, passports[i]); })) {
      sorted.settled.emplace_back(i, WithoutOffice(registry, state));
      continue;
    }
    StateList& list =
        sorted.by_state.try_emplace(state, StateList{{asker, purpose, std::move(offices), {}}, {}})
            .first->second;
    const auto [known, is_new] = seen.try_emplace(
        {state, *number, passports[i].mrz, passports[i].may_be_other_kind}, list.places.size());
    if (is_new) {
      list.inquiry.passports.push_back(
          {state, *number, "", passports[i].mrz, passports[i].may_be_other_kind});
      list.places.emplace_back();
    }
    list.places[known->second].push_back(i);
  }
  return sorted;
}

// Thread-safe.
class Findings {
 public:
  Findings(const std::vector<Passport>& passports, const AskOptions& options)
      : passports_(passports), options_(options), all_(passports.size()) {}

  // A passport is good through its last day.
  void Set(size_t index, Finding finding) {
    finding.expiry_date = passports_[index].expiry_date;
    if (finding.zone_matches && !finding.record->facts->trait.empty())
      finding.expiry_date =
          identity::ExpiryOfZone(passports_[index].mrz, std::stoi(today_), finding.record->facts->trait);
    const std::string& expiry = finding.expiry_date;
    finding.expired = identity::ParseCanonicalDate(expiry) && expiry < today_;
    if (finding.expired && (finding.outcome == Outcome::kValid || finding.outcome == Outcome::kNumberOnly))
      finding.outcome = Outcome::kExpired;
    const std::lock_guard lock(mutex_);
    all_[index] = std::move(finding);
    options_.on_finding(index, all_[index]);
  }
  void SetAll(const StateList& list, const Finding& finding) {
    for (const std::vector<size_t>& places : list.places) {
      for (const size_t index : places) Set(index, finding);
    }
  }
  std::vector<Finding> Take() { return std::move(all_); }

 private:
  const std::vector<Passport>& passports_;
  const AskOptions& options_;
  const std::string today_ = TimeText(NowMs()).substr(0, sizeof("2000-01-01") - 1);
  std::mutex mutex_;
  std::vector<Finding> all_;
};

// Why no office is worth asking: without the records, a query would be used up for nothing.
std::optional<Finding> TryOwnNode(const TagFinder& finder, const std::string& agency,
                                  const ledger::Registry& registry, const std::function<void()>& connect) {
  const auto no_own_node = [](const absl::Status& why) {
    return NotAsked(Why::kNoOwnNode, std::string(why.message()));
  };
  if (const absl::Status own = CheckFinder(finder.name, agency, registry); !own.ok()) return no_own_node(own);
  if (finder.client.NodeName() != finder.name && finder.freshness.watch().StallOf(finder.name).ok()) {
    return NotAsked(
        Why::kNoOwnNode,
        fmt::format("{} does not answer, and no other agency's node may learn whom you check", finder.name));
  }
  const ledger::Agency* const asker = registry.FindAgency(agency);
  if (asker == nullptr || asker->standing != ledger::Standing::kMember)
    return NotAsked(Why::kNotPermitted,
                    fmt::format("{} is suspended or no member, so no office answers it", agency));
  connect();  // The handshakes with the offices run meanwhile.
  const absl::Status finds =
      finder.client.FindTags(agency, {{identity::FindLookupProfile("zone")->id, Digest{}}}, {}).status();
  if (finds.ok()) return std::nullopt;
  if (absl::IsPermissionDenied(finds)) return NotAsked(Why::kNotPermitted, std::string(finds.message()));
  return no_own_node(Annotate(finds, "your own agency's node, which finds the records"));
}

}  // namespace

bool IsMemberState(const ledger::Registry& registry, const std::string& state) {
  const std::string prefix = StateCode(state) + "-";
  return std::ranges::any_of(registry.agencies, [&](const ledger::Agency& agency) {
    return agency.id.starts_with(prefix) && agency.standing != ledger::Standing::kFormer;
  });
}

bool PermitsCheck(const ledger::Registry& registry, const Passport& passport, const std::string& asker,
                  const std::string& purpose) {
  const auto permits_for = [&](const std::string& agency, const std::string& stated) {
    const SortedPassports sorted = SortByState({passport}, agency, stated, registry);
    return !sorted.by_state.empty() &&
           std::ranges::any_of(sorted.by_state.begin()->second.inquiry.Count(),
                               [](const Queries& one) { return one.at_most > 0; });
  };
  // A mistyped purpose must not switch the check off, so whoever names one is held to all that the state permits.
  std::set<std::string> purposes = {purpose};
  if (purpose != kDefaultPurpose) {
    for (const ledger::Agency* const office : OfficesOf(registry, StateCode(passport.issuing_state))) {
      for (const ledger::LookupBudget& row : office->lookup.budgets) purposes.insert(row.purpose);
    }
  }
  const auto permits = [&](const std::string& agency) {
    return std::ranges::any_of(purposes, std::bind_front(permits_for, agency));
  };
  return asker.empty() ? std::ranges::any_of(registry.agencies, permits, &ledger::Agency::id)
                       : permits(asker);
}

// Used by one thread at a time, because an office is of one state.
struct PassportChecker::Line {
  absl::StatusOr<LookupTags> Ask(const ledger::LookupKey& key, const std::string& purpose,
                                 const std::vector<Bytes>& inputs) {
    RETURN_IF_ERROR(away);
    for (Patience patience(kBusyOfficeMs);;) {
      absl::StatusOr<LookupTags> tags = asker.Ask(key, purpose, inputs);
      if (IsAway(tags.status())) away = tags.status();
      if (!absl::IsResourceExhausted(tags.status()) || !patience.Wait()) return tags;
    }
  }

  std::vector<ledger::Node> nodes;  // for which `asker` was made
  TagAsker asker;
  absl::Status away = {};  // then it is not waited for again, and the next Check gets a new connection
};

PassportChecker::PassportChecker(std::string profile_file, Note note)
    : profile_file_(std::move(profile_file)), note_(std::move(note)) {}
PassportChecker::~PassportChecker() = default;
PassportChecker::PassportChecker(PassportChecker&&) noexcept = default;
PassportChecker& PassportChecker::operator=(PassportChecker&&) noexcept = default;

absl::StatusOr<std::vector<Queries>> PassportChecker::Count(const std::vector<Passport>& passports,
                                                            const std::string& purpose,
                                                            const ledger::Trust& trust) const {
  std::vector<Queries> all;
  if (profile_file_.empty()) return all;
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file_, note_));
  for (const auto& [state, list] :
       SortByState(passports, profile.agency, purpose, trust.registry()).by_state) {
    for (Queries& queries : list.inquiry.Count()) all.push_back(std::move(queries));
  }
  return all;
}

absl::StatusOr<std::vector<Finding>> PassportChecker::Check(const std::vector<Passport>& passports,
                                                            const AskOptions& options,
                                                            const ledger::Trust& trust,
                                                            const TagFinder* finder) {
  Findings findings(passports, options);
  if (finder == nullptr || profile_file_.empty()) {
    for (size_t i = 0; i < passports.size(); ++i)
      findings.Set(i, NotAsked(Why::kOffline, "there is no network"));
    return findings.Take();
  }
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file_, note_));
  const SortedPassports sorted = SortByState(passports, profile.agency, options.purpose, trust.registry());
  for (const auto& [index, finding] : sorted.settled) findings.Set(index, finding);
  if (sorted.by_state.empty()) return findings.Take();
  const auto connect = [&] {
    for (const auto& [state, list] : sorted.by_state) {
      for (const ledger::Agency* office : list.inquiry.offices) {
        std::unique_ptr<Line>& line = lines_[office->id];
        if (line && line->away.ok() && line->nodes == office->nodes) continue;
        line = std::make_unique<Line>(Line{office->nodes, TagAsker(profile, trust, *office)});
        // An office that will not be asked must not learn that its passports are here.
        const auto is_asked = [&](const Queries& one) { return one.office == office->id && one.at_most > 0; };
        if (std::ranges::any_of(list.inquiry.Count(), is_asked)) line->asker.Connect();
      }
    }
  };
  if (const auto obstacle = TryOwnNode(*finder, profile.agency, trust.registry(), connect)) {
    for (const auto& [state, list] : sorted.by_state) findings.SetAll(list, *obstacle);
    return findings.Take();
  }
  KnownTags* const known = options.known_tags.get();
  for (const auto& [state, list] : sorted.by_state) {
    for (const ledger::Agency* office : list.inquiry.offices) {
      const auto count = std::ranges::count_if(list.inquiry.passports, [&](const Passport& one) {
        return MayHaveIssued(*office, one) &&
               (known == nullptr || !known->WasAnnounced(options.purpose, one));
      });
      if (options.before_asking && count > 0)
        RETURN_IF_ERROR(options.before_asking(*office, options.purpose, count));
    }
    if (known != nullptr) known->NoteAnnounced(options.purpose, list.inquiry.passports);
  }
  HeadWatch& watch = finder->freshness.watch();
  const auto ask_state = [&](const StateList& list) {
    const auto find = std::ranges::any_of(list.inquiry.passports, &Passport::may_be_other_kind)
                          ? &TagFinder::FindWithVisas
                          : &TagFinder::Find;
    const auto ask = [&](const ledger::Agency& office, const ledger::LookupKey& key,
                         const std::vector<Bytes>& inputs) -> absl::StatusOr<OfficeReply> {
      RETURN_IF_ERROR(watch.CheckInReach(office));
      const auto query = [&] { return lines_.at(office.id)->Ask(key, options.purpose, inputs); };
      ASSIGN_OR_RETURN(const LookupTags tags,
                       known != nullptr ? known->GetOrAsk(key, options.purpose, inputs, query) : query());
      const TagSearch search{office.id, key.record_type, options.linearizable, options.limits};
      return OfficeReply{std::async(std::launch::async, find, finder, search, tags, trust), tags.left_today,
                         tags.incomplete};
    };
    list.inquiry.Run(ask, [&](size_t which, Finding finding) {
      finding.is_offline = watch.Look().is_cut_off;
      for (const size_t index : list.places[which]) findings.Set(index, finding);
    });
  };
  std::vector<std::thread> threads;
  threads.reserve(sorted.by_state.size());
  for (const auto& [state, list] : sorted.by_state) threads.emplace_back(ask_state, std::cref(list));
  for (std::thread& thread : threads) thread.join();
  return findings.Take();
}

}  // namespace symbolon::passports
