#include "client/verify/party.h"

#include <algorithm>
#include <map>
#include <memory>
#include <numeric>
#include <ranges>
#include <tuple>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/judge/evidence.h"
#include "client/judge/pairing.h"
#include "client/passports/known_tags.h"
#include "client/scans/scan.h"
#include "client/verify/chip_files.h"
#include "client/verify/paper_checker.h"
#include "client/verify/result_json.h"
#include "identity/travel_documents.h"

namespace symbolon {
namespace {

using identity::Answer;
using passports::Zone;

// A paper with all its repetitions.
struct Distinct {
  std::string text;
  ChipFiles chip;
  std::vector<size_t> places = {};
  bool compares_holder = false;
  bool is_foreign = false;
};

absl::StatusOr<Zone> ReadZoneNow(std::string_view text) {
  return passports::ReadZone(text, std::stoi(TimeText(NowMs())));
}

std::optional<size_t> FirstPlace(const Distinct& paper) {
  return paper.places.empty() ? std::nullopt : std::optional(std::ranges::min(paper.places));
}

std::vector<size_t> NumbersBelow(size_t count) {
  std::vector<size_t> numbers(count);
  std::iota(numbers.begin(), numbers.end(), 0);
  return numbers;
}

// Returns how bad a check is, with the worst first. An unreadable page must not hide what a readable one shows.
auto RankOf(const PartyCheck& check) {
  constexpr Answer kFromWorst[] = {Answer::kNotVerified, Answer::kNotChecked, Answer::kStatusUnknown,
                                   Answer::kUnreadable, Answer::kVerified};
  if (!check.paper.ok()) return std::tuple(ptrdiff_t{1}, PaperReason::kAccepted, std::string_view());
  const identity::PresentationResult& result = *check.paper->result;
  return std::tuple(std::ranges::find(kFromWorst, result.answer()) - kFromWorst, result.reason.code(),
                    std::string_view(result.part));
}

bool IsRed(const absl::StatusOr<CheckedPaper>& paper) {
  return paper.ok() && paper->result->answer() == Answer::kNotVerified;
}

// The papers are sorted by their contents before anything is checked. So their order cannot decide a tie, nor which
// passport gets the last query of a quota.
class PartyJudge {
 public:
  PartyJudge(std::span<const PartyPaper> given, CheckOptions options, CheckTexts check)
      : given_(given), options_(std::move(options)), check_(check), group_of_(NumbersBelow(given.size())) {
    if (!options_.known_tags) options_.known_tags = std::make_shared<passports::KnownTags>();
  }

  absl::StatusOr<PartyVerdict> Run() {
    for (size_t i = 0; i < given_.size(); ++i) {
      const PartyPaper& paper = given_[i];
      if (paper.unread) {
        checks_.push_back({*paper.unread, {i}, i});
      } else {
        Add({ReadScan(paper.text), paper.chip, {i}, paper.compares_holder, paper.is_foreign});
      }
    }
    if (distinct_.size() == 1) {
      CheckWithStatedCompanions(distinct_.begin()->second);
    } else if (!distinct_.empty()) {
      RETURN_IF_ERROR(CheckSeveral());
    } else {
      CheckStatedPassport();
    }
    return Conclude();
  }

 private:
  void Add(Distinct paper) {
    if (passports::LooksLikeZone(paper.text)) {
      if (const absl::StatusOr<Zone> zone = ReadZoneNow(paper.text); zone.ok()) paper.text = zone->mrz;
    }
    const auto [known, is_new] = distinct_.try_emplace({paper.text, paper.chip}, paper);
    if (is_new) return;
    std::ranges::copy(paper.places, std::back_inserter(known->second.places));
    known->second.compares_holder |= paper.compares_holder;
    known->second.is_foreign &= paper.is_foreign;
  }

  CheckOptions OptionsFor(const Distinct& paper) const {
    CheckOptions options = options_;
    if (paper.chip.any()) options.chip = paper.chip;
    options.compares_holder |= paper.compares_holder;
    return options;
  }

  absl::StatusOr<CheckedPaper> CheckOne(const Distinct& paper, const CheckOptions& options) const {
    return std::move(check_({paper.text}, options)[0]);
  }

  // The caller's paper is `of`, and `with` are the zones that it was checked with.
  PartyCheck& Keep(absl::StatusOr<CheckedPaper> verdict, const Distinct& of,
                   std::initializer_list<const Distinct*> with = {}) {
    if (!verdict.ok() && of.is_foreign)
      verdict = UnreadablePaper(absl::InvalidArgumentError("this QR code is no certificate or seal"));
    PartyCheck& check = checks_.emplace_back(std::move(verdict), of.places, FirstPlace(of));
    for (const Distinct* const other : with) {
      if (other != nullptr) std::ranges::copy(other->places, std::back_inserter(check.places));
    }
    std::ranges::sort(check.places);
    Group(of.places);
    return check;
  }

  void Group(const std::vector<size_t>& places) {
    for (const size_t place : places | std::views::drop(1)) {
      const size_t a = group_of_[places[0]], b = group_of_[place];
      if (a != b) std::ranges::replace(group_of_, std::max(a, b), std::min(a, b));
    }
  }
  void Group(const Distinct& a, const Distinct& b) {
    if (!a.places.empty() && !b.places.empty()) Group({a.places[0], b.places[0]});
    Group(b.places);
  }

  void CheckWithStatedCompanions(const Distinct& paper) {
    const absl::StatusOr<CheckedPaper>& verdict = Keep(CheckOne(paper, OptionsFor(paper)), paper).paper;
    const bool is_in_doubt =
        verdict.ok() && !IsRed(verdict) && verdict->result->answer() != Answer::kVerified;
    if (is_in_doubt && !verdict->pair) CheckStatedPassport();
  }

  // A paper that cannot be checked is compared with nothing, but a stolen passport beside it must still be red.
  void CheckStatedPassport() {
    if (options_.seal.zones.empty() || options_.seal.passport_check == seals::PassportCheck::kSkipped) return;
    CheckOptions alone = options_;
    alone.seal.zones.clear();
    alone.chip = {};
    alone.is_one_of_several = true;
    for (const std::string& zone : passports::SplitZones(options_.seal.zones)) {
      if (auto verdict = CheckOne({zone, {}}, alone); IsRed(verdict)) checks_.push_back({std::move(verdict)});
    }
  }

  // The stated chip is that of the stated passport, however many papers come with them.
  void AddStatedCompanions() {
    stated_chip_ = options_.chip;
    bool has_passport = false;
    for (std::string& zone : passports::SplitZones(options_.seal.zones)) {
      const absl::StatusOr<Zone> read = ReadZoneNow(zone);
      const bool is_passport = read.ok() && read->kind != identity::kVisaKind;
      Add({std::move(zone), is_passport ? stated_chip_ : ChipFiles()});
      has_passport |= is_passport;
    }
    if (stated_chip_.any() && !has_passport) Add({"", stated_chip_});
  }

  // A stated chip that no paper claims is compared with a passport of the party, so that it cannot pass for another's.
  void CheckZoneAlone(Distinct zone) {
    const auto lacks_chip = [](const Distinct& other) {
      return !other.chip.any() && !other.text.starts_with('V');
    };
    if (const auto passport = std::ranges::find_if(of_zones_, lacks_chip);
        zone.text.empty() && zone.places.empty() && passport != of_zones_.end()) {
      zone.text = passport->text;
      zone.places = passport->places;
    }
    Keep(CheckOne(zone, OptionsFor(zone)), zone);
  }

  absl::Status CheckSeveral() {
    const CheckOptions asked = options_;
    AddStatedCompanions();
    options_.seal.zones.clear();
    options_.chip = {};
    options_.is_one_of_several = true;
    // A paper that is read again without its chip is still the same paper.
    const Distinct* before = nullptr;
    for (const Distinct& paper : distinct_ | std::views::values) {
      if (before != nullptr && !paper.text.empty() && paper.text == before->text) Group(*before, paper);
      before = &paper;
    }
    SortOutZones();
    CheckPapersWithZones();
    for (size_t i = 0; i < zones_.size(); ++i) {
      if (!is_judged_[i]) CheckZoneAlone(of_zones_[i]);
    }
    const auto excuses_options = [](const PartyCheck& one) {
      return !one.paper.ok() || one.paper->is_visa || one.paper->seal ||
             one.paper->result->answer() < Answer::kStatusUnknown;
    };
    if (std::ranges::any_of(checks_, excuses_options)) return absl::OkStatus();
    return RefuseOptionsOfVisa(asked.seal, asked.compares_holder, /*is_zone=*/false);
  }

  // Returns nothing for another kind of paper, and for a zone or a chip that cannot be read.
  static std::optional<Zone> ZoneOf(const Distinct& paper) {
    std::string text = paper.text;
    if (text.empty() && paper.chip.any()) {
      ChipFiles without_certificates = paper.chip;
      without_certificates.csca = without_certificates.crl = {};
      if (const auto chip = ReadChipFiles(without_certificates); chip.ok())
        text = chip->contents.mrz.value_or("");
    }
    const absl::StatusOr<Zone> zone =
        passports::LooksLikeZone(text) ? ReadZoneNow(text) : absl::NotFoundError("");
    return zone.ok() ? std::optional(*zone) : std::nullopt;
  }

  // A printed zone is judged together with each chip that has its number, so that a difference shows.
  void SortOutZones() {
    std::vector<std::pair<Zone, const Distinct*>> printed, chips;
    for (const Distinct& paper : distinct_ | std::views::values) {
      std::optional<Zone> zone = ZoneOf(paper);
      if (!zone) {
        papers_.push_back(&paper);
      } else {
        (paper.chip.any() ? chips : printed).emplace_back(*std::move(zone), &paper);
      }
    }
    const auto add = [&](const Zone& zone, Distinct paper) {
      zones_.push_back(zone);
      Group(paper.places);
      of_zones_.push_back(std::move(paper));
    };
    const auto have_one_number = [](const Zone& a, const Zone& b) {
      return std::tie(a.number, a.issuing_state, a.kind) == std::tie(b.number, b.issuing_state, b.kind);
    };
    std::vector<bool> has_printed(chips.size());
    for (const auto& [zone, paper] : printed) {
      const size_t before = zones_.size();
      for (size_t i = 0; i < chips.size(); ++i) {
        const auto& chip = chips[i];
        if (!have_one_number(zone, chip.first)) continue;
        Distinct both{paper->text, chip.second->chip, paper->places};
        std::ranges::copy(chip.second->places, std::back_inserter(both.places));
        add(zone, std::move(both));
        has_printed[i] = true;
      }
      if (zones_.size() == before) add(zone, *paper);
    }
    for (size_t i = 0; i < chips.size(); ++i) {
      const auto& chip = chips[i];
      if (!has_printed[i] || !chip.second->text.empty()) add(chip.first, *chip.second);
    }
    is_judged_.resize(zones_.size());
  }

  // Plain codes go to the node in one request.
  std::vector<absl::StatusOr<CheckedPaper>> CheckPapersAlone() const {
    const auto is_plain = [](const Distinct* paper) { return !paper->chip.any() && !paper->compares_holder; };
    std::vector<std::string_view> texts;
    for (const Distinct* const paper : papers_ | std::views::filter(is_plain)) texts.push_back(paper->text);
    std::vector<absl::StatusOr<CheckedPaper>> of_plain, all;
    if (!texts.empty()) of_plain = check_(texts, options_);
    auto next = of_plain.begin();
    for (const Distinct* const paper : papers_)
      all.push_back(is_plain(paper) ? std::move(*next++) : CheckOne(*paper, OptionsFor(*paper)));
    return all;
  }

  // Only a genuine paper can say which passport is its own. So each is first checked by itself.
  void CheckPapersWithZones() {
    std::vector<absl::StatusOr<CheckedPaper>> alone = CheckPapersAlone();
    std::vector<Companions> companions(papers_.size());
    std::vector<size_t> unclaimed = NumbersBelow(zones_.size());
    for (size_t i = 0; i < papers_.size(); ++i) {
      if (!alone[i].ok()) continue;
      companions[i] =
          FindCompanions(*alone[i], options_.compares_holder || papers_[i]->compares_holder, zones_);
      for (const std::vector<size_t>* const some : {&companions[i].passports, &companions[i].printed}) {
        for (const size_t zone : *some) {
          Group(*papers_[i], of_zones_[zone]);
          std::erase(unclaimed, zone);
        }
      }
    }
    for (size_t i = 0; i < papers_.size(); ++i) {
      if (alone[i].ok()) AddClosestPassport(*alone[i], unclaimed, companions[i].passports);
      if (alone[i].ok()) CompareStatedChip(*papers_[i], *alone[i]);
      if (companions[i].passports.empty() && companions[i].printed.empty()) {
        Keep(std::move(alone[i]), *papers_[i]);
      } else {
        CheckWithCompanions(*papers_[i], companions[i]);
      }
    }
  }

  // Names change, so a certificate that lacks a passport is compared with one that differs. They form no group. A
  // marriage has two people, and a second passport must not look as if it were the spouse's.
  void AddClosestPassport(const CheckedPaper& alone, std::span<const size_t> unclaimed,
                          std::vector<size_t>& passports) {
    if (!alone.awaits_holder) return;
    const identity::PresentationFacts& facts = *alone.result->facts;
    lacks_own_passport_ |= passports.empty();
    if (passports.size() >= (facts.record_type->name == "marriage" ? 2U : 1U)) return;
    if (const auto closest = FindClosestPassport(facts, zones_, unclaimed)) passports.push_back(*closest);
  }

  // A travel document's record may have the hashes of its chip, which its zone cannot show.
  void CompareStatedChip(const Distinct& paper, const CheckedPaper& alone) {
    const auto& facts = alone.result->facts;
    if (!stated_chip_.any() || paper.chip.any() || alone.is_visa || alone.seal || !facts ||
        facts->record_type->name != "travel_document")
      return;
    CheckOptions options = OptionsFor(paper);
    options.chip = stated_chip_;
    Keep(CheckOne(paper, options), paper);
  }

  void CheckWithCompanions(const Distinct& paper, const Companions& companions) {
    const auto or_none = [&](const std::vector<size_t>& zones) {
      std::vector<std::optional<size_t>> choices(zones.begin(), zones.end());
      if (choices.empty()) choices.emplace_back();
      return choices;
    };
    for (const std::optional<size_t> passport : or_none(companions.passports)) {
      for (const std::optional<size_t> printed : or_none(companions.printed))
        CheckWith(paper, passport, printed);
    }
  }

  void CheckWith(const Distinct& paper, std::optional<size_t> passport, std::optional<size_t> printed) {
    CheckOptions options = OptionsFor(paper);
    // A chip that is not judged here is judged with its zone alone.
    const bool takes_chip = passport && !paper.chip.any();
    if (takes_chip) options.chip = of_zones_[*passport].chip;
    if (passport) options.seal.zones = zones_[*passport].mrz;
    if (printed) options.seal.zones += "\n" + zones_[*printed].mrz;
    PartyCheck& check =
        Keep(CheckOne(paper, options), paper,
             {passport ? &of_zones_[*passport] : nullptr, printed ? &of_zones_[*printed] : nullptr});
    if (passport) check.place_of_passport = FirstPlace(of_zones_[*passport]);
    if (!check.paper.ok()) return;
    if (passport && check.paper->pair && (takes_chip || !of_zones_[*passport].chip.any()))
      is_judged_[*passport] = true;
    if (printed && !of_zones_[*printed].chip.any()) is_judged_[*printed] = true;
  }

  absl::StatusOr<PartyVerdict> Conclude() {
    if (checks_.empty()) return absl::InvalidArgumentError("no paper is given");
    std::vector<size_t> from_worst = NumbersBelow(checks_.size()), in_order = from_worst;
    std::ranges::stable_sort(from_worst, {}, [&](size_t i) { return RankOf(checks_[i]); });
    RETURN_IF_ERROR(checks_[from_worst[0]].paper.status());
    std::ranges::stable_sort(in_order, {},
                             [&](size_t i) { return checks_[i].place_of_paper.value_or(given_.size()); });

    PartyVerdict party{.checks = {},
                       .check_of = std::vector<size_t>(given_.size()),
                       .group_of = group_of_,
                       .waits_for_passport = lacks_own_passport_};
    std::vector<size_t> new_place(checks_.size());
    for (const size_t i : in_order) {
      party.waits_for_passport |= checks_[i].paper.ok() && LacksPassport(*checks_[i].paper);
      new_place[i] = party.checks.size();
      party.checks.push_back(std::move(checks_[i]));
    }
    for (const size_t i : from_worst | std::views::reverse) {
      for (const size_t place : party.checks[new_place[i]].places) party.check_of[place] = new_place[i];
    }
    party.worst = new_place[from_worst[0]];
    return party;
  }

  const std::span<const PartyPaper> given_;
  CheckOptions options_;
  const CheckTexts check_;
  ChipFiles stated_chip_;
  std::map<std::pair<std::string, ChipFiles>, Distinct> distinct_;
  std::vector<const Distinct*> papers_;  // These are all but the readable zones and chips.
  // These three have one entry for each zone: its fields, what shows it, and whether a paper's check has covered it.
  std::vector<Zone> zones_;
  std::vector<Distinct> of_zones_;
  std::vector<bool> is_judged_;
  std::vector<PartyCheck> checks_;
  std::vector<size_t> group_of_;
  bool lacks_own_passport_ = false;
};

}  // namespace

std::optional<size_t> PartyVerdict::at_fault() const {
  if (verdict().result->answer() == Answer::kVerified) return std::nullopt;
  const bool blames_passport = verdict().pair && verdict().pair->at_fault == VerdictPart::kPassport;
  return blames_passport ? checks[worst].place_of_passport : checks[worst].place_of_paper;
}

absl::StatusOr<PartyVerdict> CheckParty(std::span<const PartyPaper> papers, const CheckOptions& options,
                                        CheckTexts check) {
  return PartyJudge(papers, options, check).Run();
}

Json PartyJson(const PartyVerdict& party) {
  const auto or_null = [](std::optional<size_t> place) { return place ? Json(*place) : Json(); };
  Json checks = Json::array();
  for (const PartyCheck& check : party.checks) {
    checks.push_back(
        {{"paper", or_null(check.place_of_paper)},
         {"passport", or_null(check.place_of_passport)},
         {"places", check.places},
         {"verdict", check.paper.ok() ? PaperJson(*check.paper) : ErrorJson(check.paper.status())}});
  }
  Json json = PaperJson(party.verdict());
  json["party"] = {{"checks", std::move(checks)},
                   {"worst", party.worst},
                   {"at_fault", or_null(party.at_fault())},
                   {"groups", party.group_of},
                   {"waits_for_passport", party.waits_for_passport}};
  return json;
}

}  // namespace symbolon
