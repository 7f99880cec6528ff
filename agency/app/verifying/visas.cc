#include "app/verifying/visas.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>

#include "app/operations/records.h"
#include "app/verifying/checking.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "client/nodes/patience.h"
#include "identity/visa.h"
#include "office/travellers/stored_visas.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

// All passports begin as not checked.
absl::StatusOr<VisasRequest::Reply> BeginVisasReply(Context& context, const VisasRequest& request) {
  RETURN_IF_ERROR(context.OpenProfile());
  ASSIGN_OR_RETURN(const std::string state, visas::ReadDestination(request.visa_for));
  ASSIGN_OR_RETURN(const std::string day, visas::ReadArrivalDay(request.on));
  return VisasRequest::Reply{state.empty() ? identity::StateOfAgency(context.profile().agency) : state,
                             day.empty() ? visas::LocalDay(NowMs()) : day,
                             std::vector<visas::VisaAnswer>(request.passports.size())};
}

// The cause is in the caller's own request, so it reveals no visa.
VisasRequest::Reply WithUnreadableNamed(const VisasRequest& request, VisasRequest::Reply reply) {
  for (size_t i = 0; i < reply.visas.size(); ++i) {
    const auto read = visas::ReadVisaQuery(request.passports[i]);
    if (const auto* const refusal = std::get_if<visas::VisaAnswer>(&read)) reply.visas[i] = *refusal;
  }
  return reply;
}

// Another agency of the state would find no visa for anybody.
bool HoldsVisasOf(const ClientProfile& profile, const std::string& state) {
  if (identity::StateOfAgency(profile.agency) != state || !HasVault(profile)) return false;
  const absl::StatusOr<ledger::Trust> trust = LoadTrust(profile);
  const ledger::Agency* const agency = trust.ok() ? trust->registry().FindAgency(profile.agency) : nullptr;
  return agency == nullptr ||
         std::ranges::count(agency->record_types, identity::FindRecordType("visa")->type) > 0;
}

absl::Status CountAndLogQueries(Context& context, size_t count) {
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(office::Transaction transaction, vault.Begin());
  if (context.caller().channel() == Channel::kService)
    RETURN_IF_ERROR(office::Staff(vault).UseQuota(context.caller().actor(), count, NowMs()));
  RETURN_IF_ERROR(vault.log().Add({.act = office::Act::kLookUp,
                                   .detail = fmt::format("{} visa {}", context.profile().agency, count),
                                   .is_explained = false}));
  return transaction.Commit();
}

// One valid visa outweighs all others.
visas::VisaAnswer AnswerWithStatuses(const office::StoredVisas& stored,
                                     std::span<const JoinedVerdict> statuses) {
  visas::VisaAnswer answer = stored.otherwise;
  std::set<std::string> categories;
  for (size_t i = 0; i < statuses.size(); ++i) {
    const identity::PresentationResult& status = *statuses[i];
    if (status.reason == PaperReason::kAccepted) {
      categories.insert(stored.current[i].category);
    } else if (status.answer() != identity::Answer::kNotVerified) {
      answer = {visas::kNotChecked};
    } else if (answer.answer == visas::kAskTheState) {
      answer.reason = status.reason == PaperReason::kSuspended ? "suspended" : "revoked";
    }
  }
  if (categories.empty()) return answer;
  categories.erase("");
  if (categories.empty()) return {visas::kValid};
  return {.answer = visas::kValid, .category = fmt::to_string(fmt::join(categories, "; "))};
}

// Returns the places of the queries whose passport comes with several dates of birth. Two that differ only in the order of
// day and month count as one, because a passenger list with 03/04/1980 is asked for with both.
std::vector<size_t> GuessedQueries(std::span<const visas::VisaQuery> queries) {
  struct Asked {
    std::set<std::pair<std::string, std::set<std::string>>>
        dates;  // the year, and the month and day in any order
    std::vector<size_t> places;
  };
  std::map<std::pair<std::string, std::string>, Asked> passports;
  for (size_t i = 0; i < queries.size(); ++i) {
    const auto read = visas::ReadVisaQuery(queries[i]);
    const auto* const query = std::get_if<visas::VisaQuery>(&read);
    if (query == nullptr) continue;
    const std::string& born = query->birth_date;
    Asked& asked = passports[{query->state, query->number}];
    asked.dates.emplace(born.substr(0, 4), std::set{born.substr(5, 2), born.substr(8, 2)});
    asked.places.push_back(i);
  }
  std::vector<size_t> guessed;
  for (const auto& [passport, asked] : passports) {
    if (asked.dates.size() > 1) guessed.insert(guessed.end(), asked.places.begin(), asked.places.end());
  }
  return guessed;
}

// The search checks the caller's right to read records, and logs what it shows. The answer stands without it.
void AddVisaRecords(Context& context, const visas::VisaQuery& passport, VisasRequest::Reply& reply) {
  const auto found = context.application().Call(
      context.caller(), FindRecords{{.words = {passport.number}, .type = "visa"}}, context.options());
  if (!found.ok()) return;
  for (const RecordView& view : found->records) {
    if (view.restricted || !office::IsVisaOf(view.record, passport)) continue;
    if (!reply.records) reply.records.emplace();
    reply.records->push_back(view);
  }
}

}  // namespace

ExitCode VisasRequest::Reply::exit_code() const {
  const auto has = [&](const char* answer) {
    return std::ranges::count(visas, answer, &visas::VisaAnswer::answer) > 0;
  };
  return has(visas::kNotChecked) ? kNotChecked : has(visas::kAskTheState) ? kStatusUnknown : kOk;
}

absl::StatusOr<VisasRequest::Reply> AnswerVisas::Run(Context& context) const {
  ASSIGN_OR_RETURN(Reply reply, BeginVisasReply(context, *this));
  if (!HoldsVisasOf(context.profile(), reply.visa_for))
    return absl::FailedPreconditionError(
        fmt::format("{} has no eVisas for {}", context.profile().agency, reply.visa_for));
  if (passports.empty()) return reply;
  RETURN_IF_ERROR(context.OpenVault());
  RETURN_IF_ERROR(CountAndLogQueries(context, passports.size()));
  ASSIGN_OR_RETURN(const auto stored, office::FindStoredVisas(context.vault(), passports, reply.on));
  context.CloseVault();

  std::vector<uint64_t> numbers;
  for (const office::StoredVisas& one : stored.passports) {
    for (const office::CurrentVisa& visa : one.current) numbers.push_back(visa.attestation.value());
  }
  ASSIGN_OR_RETURN(const auto checker, LeaseChecker(context, {}));
  const auto statuses = checker->CheckAttestations(numbers, CheckOptionsOf(context, {}).limits);
  // Nobody is checked then, or an outage would show who has a visa.
  if (!statuses.ok()) {
    context.options().warn("no eVisa was checked, because the ledger gives no fresh status");
    context.options().note(std::string(statuses.status().message()));
    return WithUnreadableNamed(*this, std::move(reply));
  }
  std::span rest(*statuses);
  std::vector<visas::VisaAnswer> answers;
  for (const office::StoredVisas& one : stored.passports) {
    answers.push_back(AnswerWithStatuses(one, rest.first(one.current.size())));
    rest = rest.subspan(one.current.size());
    if (context.caller().channel() == Channel::kService) answers.back().reason.clear();
  }
  for (size_t i = 0; i < passports.size(); ++i) reply.visas[i] = answers[stored.of_query[i]];
  if (context.caller().channel() == Channel::kService) {
    for (const size_t i : GuessedQueries(passports))
      reply.visas[i] = {visas::kNotChecked, "several_birth_dates"};
  }
  return WithUnreadableNamed(*this, std::move(reply));
}

absl::StatusOr<VisasRequest::Reply> AskVisas::Run(Context& context) const {
  ASSIGN_OR_RETURN(Reply reply, BeginVisasReply(context, *this));
  const ClientProfile& profile = context.profile();
  const auto service = profile.visa_services.find(reply.visa_for);
  if (service == profile.visa_services.end()) {
    if (HoldsVisasOf(profile, reply.visa_for)) {
      ASSIGN_OR_RETURN(reply,
                       context.application().Call(context.caller(), AnswerVisas{{passports, on, visa_for}},
                                                  context.options()));
      for (size_t i = 0; names_visas && i < passports.size(); ++i)
        AddVisaRecords(context, passports[i], reply);
      return reply;
    }
    return WithReason(absl::FailedPreconditionError(
                          fmt::format("only their issuer knows the eVisas for {0}: name its service under "
                                      "[visas.{0}] in your profile (docs/guides/visas.md)",
                                      reply.visa_for)),
                      "no_visa_service");
  }
  for (size_t done = 0; done < passports.size(); done += visas::kMostQueriesInCall) {
    const auto some =
        std::span(passports).subspan(done, std::min(visas::kMostQueriesInCall, passports.size() - done));
    const auto answers = visas::AskVisaService(service->second, reply.visa_for, some, reply.on);
    if (!answers.ok()) {
      context.options().warn(fmt::format("the visa service of {} has failed: {}", reply.visa_for,
                                         std::string(answers.status().message())));
      break;
    }
    std::ranges::copy(*answers, &reply.visas[done]);
  }
  return WithUnreadableNamed(*this, std::move(reply));
}

}  // namespace symbolon::app
