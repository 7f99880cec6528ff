#include "app/verifying/lookups.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "app/verifying/checking.h"
#include "app/verifying/visas.h"
#include "base/error_reason.h"
#include "client/holders/described_person.h"
#include "client/online/lookup.h"
#include "office/travellers/list_report.h"
#include "office/travellers/list_visas.h"

namespace symbolon::app {
namespace {

absl::StatusOr<std::vector<std::optional<visas::VisaAnswer>>> VisasOnList(Context& context,
                                                                          const CheckTravellers::Reply& of) {
  if (of.visa_for.empty()) return std::vector<std::optional<visas::VisaAnswer>>();
  const auto ask = [&](const std::vector<visas::VisaQuery>& queries,
                       const std::string& day) -> absl::StatusOr<std::vector<visas::VisaAnswer>> {
    ASSIGN_OR_RETURN(auto answered, (AskVisas{{queries, day, of.visa_for}}.Run(context)));
    return std::move(answered.visas);
  };
  return office::CheckListedVisas(of.list, of.visa_for, of.days, ask);
}

}  // namespace

absl::StatusOr<LookupWish> LookUpRequest::Wish() const {
  if (issuer.empty() || purpose.empty())
    return absl::InvalidArgumentError("a look-up needs issuers and a purpose");
  std::vector<std::string> profiles = SplitAtCommas(by);
  if (profiles.empty()) profiles = {"strict"};
  ASSIGN_OR_RETURN(LookupWish wish, WishFor(type, profiles));
  SetIssuers(SplitAtCommas(issuer), wish);
  wish.purpose = purpose;
  wish.linearizable = linearizable;
  wish.exact = exact;
  return wish;
}

Json LookUpPerson::Reply::json() const {
  Json found = symbolon::ToJson(findings);
  if (of_certificate) found["unchecked"] = unchecked;
  return found;
}

absl::StatusOr<LookUpPerson::Reply> LookUpPerson::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  ASSIGN_OR_RETURN(LookupWish wish, Wish());
  RETURN_IF_ERROR(AddPerson(words, wish));
  wish.before_asking = LookUpLog(context);
  wish.limits = context.connections().options().post.limits();
  HideRestricted(context, wish);
  ASSIGN_OR_RETURN(auto findings, LookUp(context.profile(), wish));
  Reply reply{
      {}, std::move(findings[0]), wish.profiles[0]->is_certificate(), UncheckedLines(*wish.type, words)};
  const identity::LookupProfile* const one_name = identity::FindLookupProfile("one_family_name");
  reply.may_have_two_names = SumUp(reply.findings) == Found::kNobody && !reply.of_certificate &&
                             std::ranges::count(wish.profiles, one_name) == 0 &&
                             identity::LookupQuestions(*one_name, wish.people[0]).size() > 1;
  return reply;
}

Json CheckTravellers::Reply::json() const {
  Json report = office::ListJson(list, plan ? &*plan : nullptr);
  if (checked) report.update(office::ListReportJson(list, *checked));
  if (!checked || visa_for.empty()) return report;
  report.update({{"visa_for", visa_for}, {"on", *arrivals().begin()}, {"days", arrivals()}});
  for (const char* const said : {visas::kValid, visas::kAskTheState, visas::kNotChecked})
    report["visas"][said] = office::CountVisas(*checked, said);
  return report;
}

ExitCode CheckTravellers::Reply::exit_code() const {
  if (!checked) return plan ? kOk : kBadInput;
  const office::ListOutcome outcome = office::OutcomeOfList(list, *checked);
  if (outcome == office::ListOutcome::kStop) return kNotVerified;
  return outcome == office::ListOutcome::kNumbersMatch ? kOk : kNotChecked;
}

absl::StatusOr<office::TravellerList> CheckTravellers::ReadList() const {
  if (words.empty()) return absl::InvalidArgumentError("LIST is required");
  office::ListOptions options{.accept_incomplete = incomplete};
  for (const std::string& one : answer) RETURN_IF_ERROR(office::AddAnswer(one, options.answers));
  absl::StatusOr<office::TravellerList> listed =
      office::ReadTravellerFiles({words.begin(), words.end()}, options);
  if (ReasonOf(listed.status()) != office::kListIncomplete) return listed;
  return office::ListRefused(
      office::kListIncomplete,
      std::string(listed.status().message()) +
          ". Name the files of all parts, or add --incomplete to check those who are there");
}

absl::StatusOr<CheckTravellers::Reply> CheckTravellers::Run(Context& context) const {
  if (count && yes) return absl::InvalidArgumentError("--count excludes --yes");
  Reply reply;
  if (visa_for.empty() && !on.empty()) return absl::InvalidArgumentError("--on requires --visa-for");
  std::string day;
  if (!visa_for.empty()) {  // Without passports, this only finds out whether anybody can be asked.
    ASSIGN_OR_RETURN(const auto settled, (AskVisas{{{}, on, visa_for}}.Run(context)));
    reply.visa_for = settled.visa_for;
    day = settled.on;
  }
  ASSIGN_OR_RETURN(reply.list, read ? read() : ReadList());
  if (reply.list.HasOpenQuestions()) return reply;
  if (!visa_for.empty())
    reply.days = on.empty() ? office::SettleArrivalDays(reply.list, day)
                            : std::vector(reply.list.travellers.size(), day);
  ASSIGN_OR_RETURN(const auto checker, LeaseChecker(context, *this));
  if (!prefers_speed) RETURN_IF_ERROR(checker->Refresh());
  ASSIGN_OR_RETURN(reply.plan, office::PlanListCheck(reply.list, purpose, *checker));
  if (on_plan) RETURN_IF_ERROR(on_plan(*reply.plan));
  if (count) return reply;
  const size_t queries = reply.plan->at_most();
  RETURN_IF_ERROR(
      context.Confirm(yes || queries == 0, fmt::format("This uses up to {} of today's queries.", queries)));
  // The visas come first, so that a locked vault costs no queries.
  ASSIGN_OR_RETURN(const auto visa_answers, VisasOnList(context, reply));
  const CheckOptions options = CheckOptionsOf(context, *this);
  const Observer observer{.note = context.options().note,
                          .progress = std::bind_front(context.options().progress, "travellers")};
  ASSIGN_OR_RETURN(
      reply.checked,
      office::CheckTravellers(reply.list, {purpose, options.limits, linearizable, options.before_asking},
                              *checker, observer));
  if (!visa_for.empty()) office::AddVisas(reply.list, visa_answers, reply.days, *reply.checked);
  return reply;
}

}  // namespace symbolon::app
