#include "app/operations/retention.h"

#include <fmt/format.h>

#include "app/core/context.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/executor/executor.h"
#include "office/vault/records/retention.h"

namespace symbolon::app {
namespace {

absl::Status CheckPeriod(uint64_t years) {
  if (years >= 1 && years <= office::kMostKeepYears) return absl::OkStatus();
  return absl::InvalidArgumentError(
      fmt::format("--years: write a number from 1 to {}", office::kMostKeepYears));
}

absl::StatusOr<const identity::RecordType*> TypeOfPeriod(const std::string& name) {
  if (const identity::RecordType* const type = identity::FindRecordType(name)) return type;
  return absl::InvalidArgumentError("--type: name a record type, such as birth");
}

absl::StatusOr<ExtendRetention::Reply> ExtendAll(Context& context, const ExtendRetention& request) {
  constexpr size_t kMostInOneCommit = 4096;
  if (request.words.size() + request.attestation.size() + request.id.size() > 0)
    return absl::InvalidArgumentError("name records or give --all, not both");
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfPeriod(request.type));
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  RETURN_IF_ERROR(context.Confirm(
      request.yes,
      fmt::format("All your {} records will be kept for at least {} years. No date can be shortened again.",
                  type->name, request.years)));
  ExtendRetention::Reply reply;
  for (RecordId after;;) {
    ASSIGN_OR_RETURN(
        const auto some,
        office::Retention(context.vault()).ShorterThan(*type, request.years, kMostInOneCommit, after));
    if (some.empty()) return reply;
    RETURN_IF_ERROR(
        office::Executor::ApplyLocal(context.vault(), office::RetentionPlan{IdsIn(some), request.years}));
    reply.extended += some.size();
    after = some.back().id;
  }
}

}  // namespace

absl::StatusOr<Done> SetRetention::Run(Context& context) const {
  RETURN_IF_ERROR(CheckPeriod(years));
  ASSIGN_OR_RETURN(const identity::RecordType* const record_type, TypeOfPeriod(type));
  RETURN_IF_ERROR(context.OpenVault({.create = true, .any_network = true}));
  RETURN_IF_ERROR(office::Retention(context.vault()).SetPeriod(*record_type, years));
  return Done{};
}

absl::StatusOr<ShowRetention::Reply> ShowRetention::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  office::Retention retention(context.vault());
  Reply reply;
  const auto list = [&](std::vector<office::KeptRecord> kept,
                        std::vector<RecordView>& views) -> absl::Status {
    reply.more |= kept.size() > kMostFound;
    kept.resize(std::min(kept.size(), kMostFound));
    ASSIGN_OR_RETURN(const auto shown, context.View(IdsIn(kept), IfWithheld::kNumberOnly));
    for (const RecordView& view : shown) views.push_back(view);
    return absl::OkStatus();
  };
  ASSIGN_OR_RETURN(const auto expiring, retention.Expiring(NowMs(), kMostFound + 1));
  RETURN_IF_ERROR(list(expiring, reply.expiring));
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    ASSIGN_OR_RETURN(const uint64_t years, retention.Period(*type));
    if (years > 0) reply.periods.push_back({std::string(type->name), years});
    ASSIGN_OR_RETURN(const uint64_t least, retention.LeastYears(*type));
    ASSIGN_OR_RETURN(const auto too_short, retention.ShorterThan(*type, least, kMostFound + 1));
    RETURN_IF_ERROR(list(too_short, reply.too_short));
  }
  return reply;
}

absl::StatusOr<ExtendRetention::Reply> ExtendRetention::Run(Context& context) const {
  RETURN_IF_ERROR(CheckPeriod(years));
  if (all) return ExtendAll(context, *this);
  ASSIGN_OR_RETURN(const std::vector<RecordId> selected, SelectEach(context));
  office::RetentionPlan plan{.years = years};
  for (const RecordId one : selected) {
    RETURN_IF_ERROR(context.vault().records().CheckMayChange(one));
    ASSIGN_OR_RETURN(const bool is_short, office::Retention(context.vault()).IsShorterThan(one, years));
    if (is_short) plan.ids.push_back(one);
  }
  RETURN_IF_ERROR(office::Executor::ApplyLocal(context.vault(), plan));
  return Reply{plan.ids.size()};
}

}  // namespace symbolon::app
