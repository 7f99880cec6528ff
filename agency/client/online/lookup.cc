#include "client/online/lookup.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <thread>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/blind_question.h"
#include "client/nodes/connect.h"
#include "client/online/tagged_record.h"
#include "client/verdict/validity.h"
#include "identity/canonical/certificate_lines.h"
#include "identity/canonical/other_spellings.h"
#include "identity/travel_documents.h"

namespace symbolon {
namespace {

using identity::LookupProfile;
using identity::PresentationResult;

// What goes into the blind evaluation, for each person. Personal data, so it is wiped.
class PeopleInputs {
 public:
  explicit PeopleInputs(size_t people) : of_(people) {}
  ~PeopleInputs() {
    for (auto& inputs : of_) {
      for (Bytes& input : inputs) sodium_memzero(input.data(), input.size());
    }
  }
  PeopleInputs(const PeopleInputs&) = delete;
  PeopleInputs& operator=(const PeopleInputs&) = delete;

  size_t most() const {
    size_t most = 0;
    for (const auto& inputs : of_) most = std::max(most, inputs.size());
    return most;
  }
  std::vector<Bytes>& operator[](size_t person) { return of_[person]; }
  const std::vector<Bytes>& operator[](size_t person) const { return of_[person]; }

 private:
  std::vector<std::vector<Bytes>> of_;
};

bool IsRevoked(const PresentationResult& record) {
  return record.facts && record.facts->status == ledger::Status::kRevoked;
}

void KeepMeantKind(const identity::Record& said, std::vector<PresentationResult>& matches) {
  const std::string_view kind = identity::TravelKindOf(said);
  KeepMatchesOfKind(kind.empty() ? LikeliestKind(matches) : kind, matches);
}

// One agency's valid visa must not vouch for the stolen passport that another agency has under this number.
void DropVisasBesideOtherKinds(std::vector<LookupFinding>& findings) {
  const auto has_only_visas = [](const LookupFinding& one) {
    return LikeliestKind(one.records) == identity::kVisaKind;
  };
  const auto has_other = [&](const LookupFinding& one) {
    return !one.records.empty() && !has_only_visas(one);
  };
  if (std::ranges::none_of(findings, has_other)) return;
  for (LookupFinding& one : findings) {
    if (!has_only_visas(one)) continue;
    one.records.clear();
    one.kind = LookupFinding::Kind::kNone;
    one.by = one.validity = "";
  }
}

// Gives the verdict that `verify` gives on a paper. Only a zone that matches confirms an expiry date, but any that is over counts.
void JudgeAsPaper(const identity::Record& said, LookupFinding& finding) {
  const bool is_of_passport =
      said.type->name == "travel_document" && (finding.by == "zone" || finding.by == "document");
  const bool is_disputed = is_of_passport && FindDispute(finding.records) != nullptr;
  for (PresentationResult& record : finding.records) {
    if (!record.facts || IsRevoked(record)) continue;
    identity::PresentationFacts shown = *record.facts;
    finding.validity = ValidityOf(shown, NowMs());
    const Bytes last_day =
        finding.by == "zone"
            ? identity::ExpiryOfZone(said.Get("mrz"), std::stoi(TimeText(NowMs())), shown.trait)
            : Bytes(said.Get("expiry_date"));
    if (!last_day.empty()) shown.attributes = {{identity::FindSlot(*said.type, "expiry_date"), last_day}};
    const std::string_view as_said = ValidityOf(shown, NowMs());
    if (finding.by == "zone" || as_said == kHasExpired) finding.validity = as_said;
    VerdictParts parts{record};
    if (is_disputed) parts.others.push_back({PaperReason::kOfficesDisagree, "", VerdictPart::kMissing});
    if (finding.validity == kHasExpired)
      parts.others.push_back({PaperReason::kRecordExpired, "", VerdictPart::kMissing});
    record = *Join(std::move(parts));
  }
}

// All questions to one issuer, one after the other. Not thread-safe.
class OneIssuer {
 public:
  OneIssuer(const ClientProfile& profile, const LookupWish& wish, const std::string& id,
            const TagFinder& finder, ledger::Trust trust)
      : profile_(profile),
        wish_(wish),
        finder_(finder),
        trust_(std::move(trust)),
        issuer_(*trust_.registry().FindAgency(id)),
        people_(wish.people.size()) {}

  // No guess is paid for until everybody has been asked about as typed, by all profiles.
  std::vector<LookupFinding> Ask() {
    if (wish_.left_for_second_round) {
      left_today_ = left_by_profile_[wish_.profiles[0]->id] = *wish_.left_for_second_round;
      for (Person& person : people_) person.asked = true;
    } else {
      AskAsTyped();
    }
    for (const LookupProfile* by : wish_.profiles) {
      if (!wish_.exact) AskFurtherSpellings(*by);
    }
    return Findings();
  }

 private:
  struct Person {
    bool asked = false;
    absl::Status why;  // a question was not answered
    std::vector<PresentationResult> records = {};
    std::string_view by;
    uint32_t queries = 0;
    uint32_t further_queries = 0;
    bool spellings_left_out = false;
  };

  size_t KeysOf(const LookupProfile& by) const {
    return std::ranges::count_if(issuer_.lookup.keys, [&](const ledger::LookupKey& key) {
      return key.record_type == wish_.type->type && key.profile == by.id;
    });
  }

  // People are asked about together only if the quota lasts for all their questions. Otherwise it could end, day after day,
  // before anybody has a whole answer. The first person's answer tells how much is left.
  size_t EndOfGroup(size_t begin) const {
    size_t end = begin;
    for (size_t cost = 0; end < people_.size(); ++end) {
      for (const LookupProfile* by : wish_.profiles)
        cost += KeysOf(*by) * identity::LookupQuestions(*by, wish_.people[end]).size();
      if (cost > left_today_.value_or(0)) break;
    }
    return std::max(end, begin + 1);
  }

  void AskAsTyped() {
    for (size_t begin = 0, end = 0; begin < people_.size(); begin = end) {
      end = EndOfGroup(begin);
      AskGroup(begin, end);
      if (people_[begin].queries > 0 || people_[begin].why.ok()) continue;
      for (; end < people_.size(); ++end) people_[end].why = people_[begin].why;
    }
  }

  void AskGroup(size_t begin, size_t end) {
    for (const LookupProfile* by : wish_.profiles) {
      PeopleInputs inputs(people_.size());
      for (size_t i = begin; i < end; ++i) inputs[i] = identity::LookupQuestions(*by, wish_.people[i]);
      absl::Status asked;
      for (size_t which = 0; which < inputs.most() && asked.ok(); ++which)
        asked = AskAbout(*by, inputs, which, NotFound(inputs, which), /*further=*/false);
      if (!asked.ok() && !absl::IsPermissionDenied(asked))
        return;  // After a refusal, another profile may be allowed.
    }
  }

  size_t AffordableGuesses(const LookupProfile& by) const {
    if (wish_.defers_spellings || !left_by_profile_.contains(by.id)) return 0;
    const uint64_t per_day =
        ledger::BudgetOf(issuer_.lookup, profile_.agency, wish_.type->type, by.id, wish_.purpose);
    const uint64_t reserved = per_day - per_day * kSpellingsPercent / 100, left = left_by_profile_.at(by.id);
    return left > reserved ? (left - reserved) / KeysOf(by) : 0;
  }

  // Everybody's likeliest spelling comes first. A guess that is refused leaves the answer as typed standing.
  void AskFurtherSpellings(const LookupProfile& by) {
    if (KeysOf(by) == 0) return;
    PeopleInputs inputs(people_.size());
    for (size_t i = 0; i < people_.size(); ++i) {
      if (people_[i].records.empty()) inputs[i] = identity::FurtherQuestions(by, wish_.people[i]);
    }
    for (size_t which = 0; which < inputs.most(); ++which) {
      const std::vector<size_t> open = NotFound(inputs, which);
      size_t asked = std::min(open.size(), AffordableGuesses(by));
      if (!AskAbout(by, inputs, which, {open.begin(), open.begin() + asked}, /*further=*/true).ok())
        asked = 0;
      for (size_t i = asked; i < open.size(); ++i) people_[open[i]].spellings_left_out = true;
    }
  }

  // The people who have not been found yet, and have a question with this number.
  std::vector<size_t> NotFound(const PeopleInputs& inputs, size_t which) const {
    std::vector<size_t> open;
    for (size_t i = 0; i < people_.size(); ++i) {
      if (people_[i].records.empty() && which < inputs[i].size()) open.push_back(i);
    }
    return open;
  }

  absl::Status AskAbout(const LookupProfile& by, const PeopleInputs& inputs, size_t which,
                        const std::vector<size_t>& open, bool further) {
    absl::Status all;
    // While the issuer replaces its key there are two.
    for (const ledger::LookupKey& key : issuer_.lookup.keys) {
      if (open.empty() || key.record_type != wish_.type->type || key.profile != by.id) continue;
      std::vector<Bytes> questions;
      for (const size_t person : open) questions.push_back(inputs[person][which]);
      const absl::Status found = Find(key, open, std::move(questions), further);
      for (const size_t person : open) {
        people_[person].asked = true;
        if (!people_[person].records.empty()) people_[person].by = by.name;
        if (!further || !absl::IsPermissionDenied(found)) people_[person].why.Update(found);
      }
      all.Update(found);
    }
    if (!all.ok()) left_by_profile_.erase(by.id);  // No guess follows a failure.
    return all;
  }

  absl::Status Find(const ledger::LookupKey& key, const std::vector<size_t>& people,
                    std::vector<Bytes> questions, bool further) {
    RETURN_IF_ERROR(finder_.freshness.watch().CheckInReach(issuer_));
    ASSIGN_OR_RETURN(const LookupTags answer, asker_.Ask(key, wish_.purpose, std::move(questions)));
    for (const size_t person : people) {
      ++people_[person].queries;
      if (further) ++people_[person].further_queries;
    }
    left_today_ = std::min(left_today_.value_or(UINT32_MAX), answer.left_today);
    left_by_profile_[key.profile] = answer.left_today;
    incomplete_ = incomplete_ || answer.incomplete;
    const bool has_kinds =
        wish_.type->name == "travel_document" && identity::FindLookupProfile(key.profile)->name == "document";
    const TagSearch search{issuer_.id, wish_.type->type, wish_.linearizable, wish_.limits};
    ASSIGN_OR_RETURN(TagFinder::Found matches, has_kinds ? finder_.FindWithVisas(search, answer, trust_)
                                                         : finder_.Find(search, answer, trust_));
    stall_.Update(matches.stall);
    auto& found = matches.records;
    for (size_t i = 0; i < found.size(); ++i) {
      RETURN_IF_ERROR(DropHidden(found[i]));
      if (has_kinds) KeepMeantKind(wish_.people[people[i]], found[i]);
      for (PresentationResult& record : found[i]) Add(std::move(record), people_[people[i]].records);
    }
    return absl::OkStatus();
  }

  // Without a hidden record that stands, its revoked duplicates would make its paper red.
  absl::Status DropHidden(std::vector<PresentationResult>& records) const {
    if (!wish_.is_hidden || issuer_.id != profile_.agency) return absl::OkStatus();
    bool hides_standing = false;
    for (PresentationResult& record : std::exchange(records, {})) {
      ASSIGN_OR_RETURN(const bool hidden,
                       record.facts ? wish_.is_hidden(*record.facts->attestation_number) : false);
      hides_standing = hides_standing || (hidden && !IsRevoked(record));
      if (!hidden) records.push_back(std::move(record));
    }
    if (hides_standing) std::erase_if(records, IsRevoked);
    return absl::OkStatus();
  }

  // The old key and the new one may both lead to it.
  static void Add(PresentationResult record, std::vector<PresentationResult>& records) {
    const auto is_same = [&](const PresentationResult& other) {
      return other.facts && record.facts &&
             other.facts->attestation_number == record.facts->attestation_number;
    };
    if (std::ranges::none_of(records, is_same)) records.push_back(std::move(record));
  }

  std::vector<LookupFinding> Findings() {
    std::vector<LookupFinding> findings;
    const bool is_offline = finder_.freshness.watch().Look().is_cut_off;
    for (Person& person : people_) {
      using Kind = LookupFinding::Kind;
      LookupFinding& finding = findings.emplace_back(LookupFinding{issuer_.id});
      // While the issuer replaces its key, each key may have found another kind.
      if (person.by == "document") KeepMeantKind(wish_.people[findings.size() - 1], person.records);
      const auto standing = std::ranges::count_if(person.records, std::not_fn(IsRevoked));
      if (person.asked) person.why.Update(stall_);
      if (!person.records.empty()) {
        finding.kind = standing > 1 ? Kind::kSeveral : Kind::kFound;
      } else if (!person.why.ok()) {
        finding.kind = absl::IsPermissionDenied(person.why) ? Kind::kRefused : Kind::kNotAnswered;
        finding.why = person.why;
      } else if (!person.asked) {
        finding.kind = Kind::kRefused;
        finding.why = absl::PermissionDeniedError(
            fmt::format("{} has not permitted such a look-up of a {}", issuer_.id, wish_.type->name));
      }
      if (!person.records.empty() && wish_.profiles[0]->is_certificate())
        finding.confirmed = identity::CertificateLines(*wish_.type);
      finding.records = std::move(person.records);
      finding.left_today = left_today_;
      finding.by = person.by;
      finding.queries = person.queries;
      finding.further_queries = person.further_queries;
      finding.spellings_left_out = person.spellings_left_out && finding.kind == Kind::kNone;
      finding.respelled = person.further_queries > 0 && !finding.records.empty();
      for (const LookupProfile* by : wish_.profiles) {
        if (finding.kind == Kind::kNone && finding.asked_as.empty())
          finding.asked_as = identity::TransliteratedNames(*by, wish_.people[findings.size() - 1]);
      }
      finding.is_offline = is_offline;
      finding.incomplete = (incomplete_ || !stall_.ok()) &&
                           (finding.kind == Kind::kNone || EndsInReplacement(finding.records));
      JudgeAsPaper(wish_.people[findings.size() - 1], finding);
    }
    return findings;
  }

  const ClientProfile& profile_;
  const LookupWish& wish_;
  const TagFinder& finder_;
  const ledger::Trust trust_;
  const ledger::Agency& issuer_;
  TagAsker asker_{profile_, trust_, issuer_};
  absl::Status stall_;  // of the finder
  std::vector<Person> people_;
  std::map<uint16_t, uint32_t> left_by_profile_;
  std::optional<uint32_t> left_today_;
  bool incomplete_ = false;
};

absl::Status CheckWish(const LookupWish& wish, const ledger::Registry& registry) {
  if (wish.people.empty() || wish.people.size() > api::kMaxLookups || wish.issuers.empty()) {
    return absl::InvalidArgumentError(
        fmt::format("a look-up is about 1 to {} people, and asks at least one issuer", api::kMaxLookups));
  }
  for (const std::string& issuer : wish.issuers) {
    if (registry.FindAgency(issuer) == nullptr)
      return absl::InvalidArgumentError(fmt::format("{} is no member of the network", issuer));
  }
  for (size_t i = 0; i < wish.people.size(); ++i) {
    const bool is_enough = std::ranges::any_of(wish.profiles, [&](const LookupProfile* by) {
      return !identity::LookupInputs(*by, wish.people[i]).empty();
    });
    if (!is_enough) return absl::InvalidArgumentError(fmt::format("too little is known of person {}", i + 1));
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::vector<std::vector<LookupFinding>>> LookUp(const ClientProfile& profile,
                                                               const LookupWish& wish) {
  ASSIGN_OR_RETURN(ReachedNodes nodes, ReachNodes(profile));
  FreshnessRule freshness(profile);
  const TagFinder finder{
      *nodes.client, FinderOf(*nodes.client, nodes.first_node, profile, nodes.trust.registry()), freshness};
  if (wish.linearizable) {  // the issuer may have changed its keys a moment ago
    RETURN_IF_ERROR(finder.client.GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, nullptr).status());
    RETURN_IF_ERROR(FollowMembers(finder.client, nodes.trust).status());
  }
  const ledger::Trust& trust = nodes.trust;
  RETURN_IF_ERROR(CheckWish(wish, trust.registry()));
  RETURN_IF_ERROR(CheckFinder(finder.name, profile.agency, trust.registry()));
  // Else a question would be used up, and the issuer blamed.
  const std::vector<ledger::LookupTag> nobody = {{wish.profiles[0]->id, Digest{}}};
  const auto finds = finder.client.FindTags(wish.issuers[0], nobody, {});
  if (!finds.ok()) return Annotate(finds.status(), "your own agency's node, which finds the records");
  for (const std::string& issuer : wish.issuers) {
    if (wish.before_asking)
      RETURN_IF_ERROR(
          wish.before_asking(*trust.registry().FindAgency(issuer), wish.purpose, wish.people.size()));
  }
  std::vector<std::vector<LookupFinding>> by_issuer(wish.issuers.size());
  std::vector<std::thread> threads;
  for (size_t i = 0; i < wish.issuers.size(); ++i) {
    threads.emplace_back(
        [&, i] { by_issuer[i] = OneIssuer(profile, wish, wish.issuers[i], finder, trust).Ask(); });
  }
  for (std::thread& thread : threads) thread.join();
  std::vector<std::vector<LookupFinding>> by_person(wish.people.size());
  for (std::vector<LookupFinding>& findings : by_issuer) {
    for (size_t i = 0; i < findings.size(); ++i) by_person[i].push_back(std::move(findings[i]));
  }
  if (wish.type->name == "travel_document") std::ranges::for_each(by_person, DropVisasBesideOtherKinds);
  return by_person;
}

}  // namespace symbolon
