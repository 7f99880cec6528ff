#include "tables/travellers/issuing_states.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/status_macros.h"
#include "identity/canonical/country.h"
#include "tables/text/cell_guess.h"
#include "tables/text/country_names.h"
#include "tables/text/text_decoder.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

// A column with more different texts than this has no states. The rest of them is not searched for.
constexpr size_t kMaxStateTexts = 1000;
constexpr char kStateUnknown[] = "unknown";

struct StateReading {
  std::vector<std::string> states{};  // that the text may mean
  bool sure = false;
};

StateReading ReadStateName(const std::string& text) {
  // Nigeria without its last letters would be Niger.
  if (text.contains(kReplacementCharacter)) return {};
  // "IND." is a code, but "Ind." may be short for Indonesia.
  const bool has_stop = text.ends_with('.') && std::ranges::none_of(text, absl::ascii_islower);
  if (const auto code = identity::CanonicalCountry(has_stop ? text.substr(0, text.size() - 1) : text);
      code.ok())
    return {{*code}, true};
  StateReading similar;
  for (const std::string& form : {Folded(text), WithoutFormOfState(Folded(text))}) {
    if (std::vector<std::string> named = CountriesNamed(form); named.size() > 1) return {std::move(named)};
    bool sure = true;
    const std::optional<std::string> state = form.empty() ? std::nullopt : CountryCell(form, sure);
    if (state && sure) return {{*state}, true};
    if (state && similar.states.empty()) similar.states = {*state};
  }
  return similar;
}

// Also "VNM - Viet Nam" and "Viet Nam (VN)", if both say the same.
StateReading ReadState(const std::string& text) {
  StateReading whole = ReadStateName(text);
  const size_t sign = text.find_first_of("-(/");
  if (whole.sure || sign == std::string::npos) return whole;
  StateReading first = ReadStateName(Folded(text.substr(0, sign)));
  const StateReading second = ReadStateName(Folded(text.substr(sign)));
  // A form may explain its code in a script whose names of states are not known here: "VN-越南".
  if (first.sure && second.states.empty() && std::ranges::none_of(text.substr(sign), absl::ascii_isalnum) &&
      identity::CanonicalCountry(Folded(text.substr(0, sign))).ok())
    return first;
  if (!first.sure || !second.sure) return whole;
  return first.states == second.states ? first : StateReading{{first.states[0], second.states[0]}};
}

bool AddsAReading(const SecondReading& reading, const Traveller& traveller) {
  const ListedDocument& second = reading.document;
  const bool has_state = !(reading.is_evident ? second.written_state : second.state).empty();
  return second.kind == ListedDocument::Kind::kPassport && has_state &&
         std::ranges::none_of(traveller.documents, [&](const ListedDocument& one) {
           return one.kind == second.kind && one.state == second.state && one.number == second.number &&
                  (!one.is_expiry_unclear || second.is_expiry_unclear);
         });
}

class StateTexts {
 public:
  StateTexts(const Answers& answers, TravellerList& list) : answers_(answers), list_(list) {}

  // Empty if it is not known.
  absl::StatusOr<std::string> StateOf(const std::string& text) {
    if (const auto known = states_.find(text); known != states_.end()) return known->second;
    if (states_.size() == kMaxStateTexts) return "";
    const StateReading reading = ReadState(text);
    if (reading.sure && !answers_.contains("state:" + text)) return states_[text] = reading.states[0];
    Question question{.kind = Question::Kind::kState, .id = "state:" + text, .text = text};
    for (const std::string& state : reading.states) question.choices.push_back({state, state});
    const auto said = answers_.find(question.id);
    if (said != answers_.end() && identity::CanonicalCountry(said->second).ok() &&
        std::ranges::count(reading.states, said->second) == 0)
      question.choices.push_back({said->second, said->second});
    if (question.choices.empty() && said == answers_.end()) return states_[text];
    question.choices.push_back({kStateUnknown});
    RETURN_IF_ERROR(question.Take(answers_));
    const identity::Canonical<Bytes> state = identity::CanonicalCountry(question.answer);
    list_.questions.push_back(std::move(question));
    return states_[text] = state.ok() ? *state : "";
  }

  // Works like StateOf, but asks no question.
  absl::StatusOr<std::string> StateIfEvident(const std::string& text) {
    if (unclear_.contains(text) || unclear_.size() + states_.size() >= kMaxStateTexts) return "";
    if (states_.contains(text) || answers_.contains("state:" + text) || ReadState(text).sure)
      return StateOf(text);
    unclear_.insert(text);
    return "";
  }

 private:
  const Answers& answers_;
  TravellerList& list_;
  std::map<std::string, std::string> states_;
  std::set<std::string> unclear_;
};

}  // namespace

absl::Status SettleIssuingStates(const Answers& answers, TravellerList& list) {
  // Until the columns are known, there is nothing to read.
  if (list.HasOpenQuestions()) return absl::OkStatus();
  Question nationality{.kind = Question::Kind::kNationality,
                       .id = "nationality",
                       .choices = {{"no"}, {"yes"}},
                       .answer = "no",
                       .open = false};
  RETURN_IF_ERROR(nationality.Take(answers));
  bool could_stand_in = false;
  StateTexts texts(answers, list);
  const auto settle = [&](const Traveller& traveller, ListedDocument& document) -> absl::Status {
    if (document.kind != ListedDocument::Kind::kPassport) return absl::OkStatus();
    if (IsNone(document.written_state)) document.written_state.clear();
    if (document.written_state.empty() && !IsNone(traveller.nationality)) {
      could_stand_in = true;
      document.state_assumed = nationality.answer == "yes";
      if (document.state_assumed) document.written_state = traveller.nationality;
    }
    // A question would stop the whole list, so it is asked only if both readings need its answer.
    const ListedDocument* const second =
        traveller.second_reading ? &traveller.second_reading->document : nullptr;
    const bool may_ask =
        second == nullptr || (second != &document && second->written_state == document.written_state);
    ASSIGN_OR_RETURN(document.state, may_ask ? texts.StateOf(document.written_state)
                                             : texts.StateIfEvident(document.written_state));
    return absl::OkStatus();
  };
  for (Traveller& traveller : list.travellers) {
    std::optional<SecondReading>& second = traveller.second_reading;
    if (second) RETURN_IF_ERROR(settle(traveller, second->document));
    for (ListedDocument& document : traveller.documents) RETURN_IF_ERROR(settle(traveller, document));
    if (second && !AddsAReading(*second, traveller)) second.reset();
  }
  if (could_stand_in) list.questions.push_back(std::move(nationality));
  return absl::OkStatus();
}

}  // namespace symbolon::office
