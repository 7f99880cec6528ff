#include "client/visas/visa_query.h"

#include <absl/time/time.h>
#include <fmt/format.h>

#include <map>

#include "base/status_macros.h"
#include "client/json.h"
#include "client/profile/bearer_tokens.h"
#include "files/atomic_file.h"
#include "http/client.h"
#include "identity/canonical/country.h"
#include "identity/canonical/date.h"
#include "identity/canonical/number.h"

namespace symbolon::visas {

std::string SentenceOf(const VisaAnswer& answer) {
  static const std::map<std::string_view, std::string_view> sentences = {
      {kValid, "The passport has a valid eVisa on that day. Its entries are not counted here."},
      {kAskTheState,
       "No valid eVisa was found, so ask the state. The traveller may need none, or have another kind of "
       "visa."},
      {kNotChecked, "The eVisa could not be checked."},
      {"several_birth_dates", "The eVisa was not checked: ask for each date of birth in a call of its own."},
      {"revoked", "The eVisa was revoked."},
      {"suspended", "The eVisa is suspended."},
      {"expired", "The eVisa has expired by that day."},
      {"not_yet_valid", "The eVisa is not yet valid on that day."},
      {"passport_expired", "The passport has an eVisa, but has itself expired by that day."},
      {"bad_input",
       "The eVisa was not checked: that needs the passport's state, its number and the date of birth."},
      {"state", "The eVisa was not checked: write the passport's state as a code, such as VNM."},
      {"number", "The eVisa was not checked: the passport's number cannot be read."},
      {"birth_date",
       "The eVisa was not checked: write the date of birth with its whole year, as YYYY-MM-DD."}};
  if (!answer.unreadable.empty()) return std::string(sentences.at(answer.unreadable));
  const std::string_view sentence = sentences.at(answer.reason.empty() ? answer.answer : answer.reason);
  return answer.category ? fmt::format("{} Category: {}.", sentence, *answer.category)
                         : std::string(sentence);
}

std::variant<VisaQuery, VisaAnswer> ReadVisaQuery(const VisaQuery& query) {
  const auto state = identity::CanonicalCountry(query.state),
             number = identity::CanonicalNumber(query.number),
             born = identity::CanonicalDate(query.birth_date);
  VisaAnswer refusal{.reason = "bad_input"};
  if (!born.ok() || born->empty() || born->starts_with('X')) refusal.unreadable = "birth_date";
  if (!number.ok()) refusal.unreadable = "number";
  if (!state.ok()) refusal.unreadable = "state";
  if (!refusal.unreadable.empty()) return refusal;
  return VisaQuery{*state, *number, *born};
}

std::string LocalDay(uint64_t time_ms) {
  // Abseil would silently use UTC for a zone in POSIX's notation, such as TZ=ICT-7.
  const auto seconds = static_cast<time_t>(time_ms / 1000);
  tm local{};
  localtime_r(&seconds, &local);
  return absl::FormatCivilTime(absl::CivilDay(1900 + local.tm_year, 1 + local.tm_mon, local.tm_mday));
}

absl::StatusOr<std::string> ReadArrivalDay(const std::string& text) {
  if (text.empty()) return text;
  if (const auto day = identity::ParseCanonicalDate(text); day && day->full()) return text;
  return absl::InvalidArgumentError("write the day of arrival as YYYY-MM-DD, such as 2027-03-31");
}

absl::StatusOr<std::string> ReadDestination(const std::string& text) {
  if (text.empty()) return text;
  if (const identity::Canonical<Bytes> state = identity::CanonicalCountry(text); state.ok()) return *state;
  return absl::InvalidArgumentError("write the destination as the code of a state, such as THA");
}

static absl::StatusOr<std::vector<VisaAnswer>> CallVisaService(const VisaService& service,
                                                               const std::string& destination,
                                                               std::span<const VisaQuery> queries,
                                                               const std::string& day) {
  if (!files::FileExists(service.token_file))
    return absl::NotFoundError(service.token_file +
                               " is missing: it needs the token that the visas' issuer has given you");
  ASSIGN_OR_RETURN(const std::vector<std::string> tokens, ReadTokens(service.token_file, NoNote));
  Json request = {{"visa_for", destination}, {"on", day}};
  for (const VisaQuery& one : queries)
    request["passports"].push_back(
        {{"state", one.state}, {"number", one.number}, {"birth_date", one.birth_date}});
  ASSIGN_OR_RETURN(const http::Answer got, http::Ask({service.url + "/v1/check-visas", "Bearer " + tokens[0],
                                                      "application/json", request.dump()}));

  constexpr size_t kLongestQuote = 300;
  Json reply = ParseJson(got.body);
  if (!reply.is_object()) reply = Json::object();
  if (got.status != 200)
    return absl::UnavailableError(
        fmt::format("it answers {}: {}", got.status, TextField(reply, "message").substr(0, kLongestQuote)));
  if (!reply["visas"].is_array() || reply["visas"].size() != queries.size())
    return absl::DataLossError("its reply lacks an answer for each passport");
  std::vector<VisaAnswer> answers;
  for (const Json& one : reply["visas"]) {
    const std::string said = one.is_object() ? TextField(one, "answer") : "";
    answers.push_back({said == kValid || said == kAskTheState ? said : kNotChecked});
    // Another state's text must not steer a terminal.
    const identity::Canonical<Bytes> category =
        identity::CanonicalText(said == kValid ? TextField(one, "category") : "");
    if (!category.ok()) answers.back() = {kNotChecked};
    if (category.ok() && !category->empty()) answers.back().category = *category;
  }
  return answers;
}

// A child may travel on a parent's passport, but the service checks only one date of birth for a passport in each call.
absl::StatusOr<std::vector<VisaAnswer>> AskVisaService(const VisaService& service,
                                                       const std::string& destination,
                                                       std::span<const VisaQuery> queries,
                                                       const std::string& day) {
  std::map<std::pair<std::string, std::string>, std::map<std::string, size_t>> call_of_date;
  std::map<size_t, std::vector<size_t>> places_of_call;
  for (size_t i = 0; i < queries.size(); ++i) {
    const auto read = ReadVisaQuery(queries[i]);
    const VisaQuery& query = std::holds_alternative<VisaQuery>(read) ? std::get<VisaQuery>(read) : queries[i];
    auto& calls = call_of_date[{query.state, query.number}];
    places_of_call[calls.try_emplace(query.birth_date, calls.size()).first->second].push_back(i);
  }
  std::vector<VisaAnswer> answers(queries.size());
  for (const auto& [call, places] : places_of_call) {
    std::vector<VisaQuery> part;
    for (const size_t i : places) part.push_back(queries[i]);
    ASSIGN_OR_RETURN(const std::vector<VisaAnswer> some, CallVisaService(service, destination, part, day));
    for (size_t i = 0; i < places.size(); ++i) answers[places[i]] = some[i];
  }
  return answers;
}

}  // namespace symbolon::visas
