#include "client/audit/entry_json.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "client/audit/journal.h"
#include "client/files.h"
#include "client/governance/action_parts.h"
#include "identity/catalogue/catalogue.h"

namespace symbolon {
namespace {

constexpr size_t kShownChanges = 10;

std::string TypeName(const ledger::BatchHeader& batch) {
  const identity::RecordType* const type = identity::FindRecordType(batch.record_type, batch.version);
  return type != nullptr ? std::string(type->name) : fmt::format("type {}", batch.record_type);
}

Json BudgetsJson(const ledger::LookupRules& rules) {
  Json budgets = Json::array();
  for (const ledger::LookupBudget& row : rules.budgets) {
    budgets.push_back({{"asker", row.asker.empty() ? "all" : row.asker},
                       {"look_up", LookupKindText(row.record_type, row.profile)},
                       {"purpose", row.purpose},
                       {"per_day", row.per_day}});
  }
  return budgets;
}

Json TotalsOf(const std::vector<ledger::StatusChange>& changes) {
  std::map<std::string, uint64_t> totals = {{"revoked", 0}, {"replaced", 0}, {"suspended", 0}, {"valid", 0}};
  for (const ledger::StatusChange& change : changes)
    ++totals[change.successor ? "replaced" : WhatHappened(change)];
  return totals;
}

}  // namespace

bool IsListed(const ledger::DecodedPayload& payload) {
  return SignedPartOf(payload).has_value() || payload.decision() != nullptr;
}

Json ActionIn(const ledger::DecodedPayload& payload, const ledger::Registry& before) {
  return payload.decision() == nullptr ? Json() : PartsOfAction(payload.decision()->proposal.action, before);
}

std::string WhatHappened(const ledger::StatusChange& change) {
  if (change.successor) return fmt::format("replaced by {}", *change.successor);
  return std::string(ledger::StatusName(change.status));
}

Json EntryJson(const ledger::EntryHeader& header, ledger::Verdict verdict, const Json& action,
               ShownChanges shown) {
  const ledger::DecodedPayload payload = ledger::DecodePayload(header, {});
  Json entry = {{"entry", header.index},
                {"time", TimeText(header.time_ms)},
                {"kind", ledger::KindName(header.kind)},
                {"verdict", ledger::VerdictName(verdict)}};
  if (const ledger::SignedBatch* const batch = payload.batch()) {
    entry["agency"] = batch->header.issuer;
    entry["record_type"] = TypeName(batch->header);
    entry["first_attestation"] = header.first_attestation_number;
    entry["count"] = header.attestation_count;
  } else if (const ledger::SignedStatusTransaction* const status = payload.status()) {
    const std::vector<ledger::StatusChange>& changes = status->transaction.changes;
    entry["agency"] = status->transaction.issuer;
    entry["count"] = changes.size();
    entry["totals"] = TotalsOf(changes);
    entry["changes"] = Json::array();
    const size_t most = shown == ShownChanges::kAll ? changes.size() : kShownChanges;
    for (size_t i = 0; i < std::min(changes.size(), most); ++i) {
      entry["changes"].push_back(
          {{"attestation", changes[i].attestation_number}, {"what", WhatHappened(changes[i])}});
    }
  } else if (const ledger::SignedTagTransaction* const tags = payload.tags()) {
    entry["agency"] = tags->transaction.issuer;
    entry["first_attestation"] = tags->transaction.first_attestation_number;
    entry["count"] = tags->transaction.count;
  } else if (const ledger::Decision* const decision = payload.decision()) {
    entry["decision"] = ledger::DescribeAction(decision->proposal.action);
    if (!action.is_null()) entry["action"] = action;
    entry["stewards"] = Json::array();
    for (const ledger::StewardSignature& signature : decision->signatures)
      entry["stewards"].push_back(signature.agency);
    if (const auto* const lookup = std::get_if<ledger::ChangeLookup>(&decision->proposal.action))
      entry["budgets"] = BudgetsJson(lookup->rules);
  }
  return entry;
}

std::string DecisionInWords(const Json& entry) {
  // The details say what has changed, and the decision says only what holds from now on.
  const std::string details = TextField(entry.value("action", Json::object()), "details");
  return details.empty() ? TextField(entry, "decision") : absl::StrReplaceAll(details, {{"\n", " "}});
}

}  // namespace symbolon
