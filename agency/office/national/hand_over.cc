#include "office/national/hand_over.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/status_macros.h"
#include "client/files.h"
#include "identity/canonical/register_number.h"
#include "office/admission/known.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/filings.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kHandedOverAtOnce = 1024;

// Returns the number that a record gets at the plan's new office. An erased record has none.
absl::StatusOr<Bytes> NumberAtNewOffice(Vault& vault, RecordId id, const HandOverPlan& plan,
                                        HandedOver& done) {
  const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
  if (absl::IsNotFound(held.status())) return Bytes();
  RETURN_IF_ERROR(held.status());
  ASSIGN_OR_RETURN(Bytes number, Filings(vault).FiledNumber(id, held->number));
  for (bool is_first = true; vault.hashes().HasLocalNumbers(*held->record.type); is_first = false) {
    ASSIGN_OR_RETURN(const auto others, CandidatesFor(vault, *held->record.type, number, {}, plan.to));
    if (std::ranges::none_of(
            others, [&](const Candidate& one) { return one.is_close && one.stored.version.id != id; }))
      break;
    ASSIGN_OR_RETURN(const OfficeEntry from, Offices(vault).Get(plan.from));
    const auto code = identity::RegisterNumberInParts(from.code);
    number =
        fmt::format("{}-{}", code.ok() && !code->empty() ? *code : fmt::format("OFFICE{}", from.id), number);
    done.renumbered += is_first;
  }
  return number;
}

absl::Status HandOverSome(Vault& vault, HandOverPlan plan, const auto& ids, bool applies, HandedOver& done) {
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(Bytes number, NumberAtNewOffice(vault, id, plan, done));
    plan.filings.push_back({id, std::move(number)});
  }
  done.records += ids.size();
  ASSIGN_OR_RETURN(const std::vector<ApprovalRequest> requests, Approvals(vault, NowMs()).Requests());
  for (const ApprovalRequest& request : requests) {
    if (std::ranges::any_of(ids, [&](RecordId id) { return request.intent.records.Has(id); }))
      done.lapsing.insert(request.number);
  }
  return applies ? Executor::ApplyLocal(vault, plan) : absl::OkStatus();
}

absl::StatusOr<HandedOver> HandOverListed(Vault& vault, const HandOver& request, bool applies) {
  RETURN_IF_ERROR(
      Filings(vault).CheckIsOpen(vault.log().office() == kWholeAgency ? kWholeAgency : request.to));
  std::map<OfficeId, std::set<RecordId>> by_owner;
  for (const RecordId id : request.ids) {
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
    ASSIGN_OR_RETURN(const OfficeId owner, Filings(vault).OwnerOf(newest));
    if (owner == request.to) continue;
    RETURN_IF_ERROR(vault.records().CheckMayChange(newest));
    by_owner[owner].insert(newest);
  }
  HandedOver done;
  for (const auto& [owner, ids] : by_owner)
    RETURN_IF_ERROR(HandOverSome(vault, {owner, request.to}, ids, applies, done));
  return done;
}

}  // namespace

absl::StatusOr<HandedOver> HandOverRecords(Registrar* registrar, Vault& vault, const HandOver& request) {
  const bool applies = registrar != nullptr;
  HandedOver done;
  for (RecordId after = kNoRecord;;) {
    // A batch that is still pending might be refused, and other records would then get its ids.
    if (applies) RETURN_IF_ERROR(Executor(*registrar).FinishPending().status());
    if (!request.from) return HandOverListed(vault, request, applies);
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                     Filings(vault).OwnedBy(*request.from, after, kHandedOverAtOnce));
    RETURN_IF_ERROR(HandOverSome(vault, {*request.from, request.to, /*is_whole=*/true, request.closes}, ids,
                                 applies, done));
    if (ids.size() < kHandedOverAtOnce) return done;
    after = ids.back();
    if (applies) RETURN_IF_ERROR(registrar->LetOthersWork());
  }
}

}  // namespace symbolon::office
