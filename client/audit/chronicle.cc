#include "client/audit/chronicle.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "identity/catalogue/catalogue.h"

namespace symbolon {
namespace {

constexpr size_t kNewest = 200;
constexpr size_t kShownChanges = 10;

std::string TypeName(const ledger::BatchHeader& batch) {
  const identity::RecordType* const type = identity::FindRecordType(batch.record_type, batch.version);
  return type != nullptr ? std::string(type->name) : fmt::format("type {}", batch.record_type);
}

std::string WhatHappened(const ledger::StatusChange& change) {
  if (change.successor) return fmt::format("replaced by {}", *change.successor);
  return std::string(ledger::StatusName(change.status));
}

Json EntryJson(const ledger::EntryHeader& header, ledger::Verdict verdict) {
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
    entry["changes"] = Json::array();
    for (size_t i = 0; i < std::min(changes.size(), kShownChanges); ++i) {
      entry["changes"].push_back(
          {{"attestation", changes[i].attestation_number}, {"what", WhatHappened(changes[i])}});
    }
  } else if (const ledger::SignedTagTransaction* const tags = payload.tags()) {
    entry["agency"] = tags->transaction.issuer;
    entry["first_attestation"] = tags->transaction.first_attestation_number;
    entry["count"] = tags->transaction.count;
  } else if (const ledger::Decision* const decision = payload.decision()) {
    entry["decision"] = ledger::DescribeAction(decision->proposal.action);
  }
  return entry;
}

}  // namespace

void Chronicle::Add(const ledger::DecodedEntry& entry, ledger::Verdict verdict) {
  const ledger::EntryHeader& header = entry.header;
  const ledger::SignedBatch* const batch = entry.payload.batch();
  const ledger::SignedStatusTransaction* const status = entry.payload.status();
  // The others are Raft's own, and of no interest to anybody.
  const bool is_signed = SignedPartOf(entry.payload).has_value() || entry.payload.decision() != nullptr;
  if (!is_signed) return;
  newest_.emplace_front(header, verdict);
  if (newest_.size() > kNewest) newest_.pop_back();
  if (verdict != ledger::Verdict::kAccepted) return;
  const std::string month = TimeText(header.time_ms).substr(0, 7);
  const auto happened = [&](uint64_t number, const std::string& agency, std::string what) {
    events_.push_back({number, header.index, header.time_ms, agency, std::move(what)});
  };
  if (batch != nullptr) {
    months_[{month, batch->header.issuer}].attested += header.attestation_count;
    for (const uint64_t number : numbers_) {
      if (number - header.first_attestation_number < header.attestation_count)
        happened(number, batch->header.issuer, "attested");
    }
  } else if (status != nullptr) {
    const ledger::StatusTransaction& transaction = status->transaction;
    for (const ledger::StatusChange& change : transaction.changes) {
      if (change.status == ledger::Status::kRevoked) ++months_[{month, transaction.issuer}].revoked;
      if (std::ranges::find(numbers_, change.attestation_number) != numbers_.end())
        happened(change.attestation_number, transaction.issuer, WhatHappened(change));
    }
  }
}

Json Chronicle::ToJson() const {
  Json months = Json::array(), newest = Json::array(), history = Json::array();
  for (const auto& [key, counts] : months_) {
    months.push_back({{"month", key.first},
                      {"agency", key.second},
                      {"attested", counts.attested},
                      {"revoked", counts.revoked}});
  }
  for (const auto& [header, verdict] : newest_) newest.push_back(EntryJson(header, verdict));
  for (const Event& event : events_) {
    history.push_back({{"attestation", event.attestation},
                       {"entry", event.entry},
                       {"time", TimeText(event.time_ms)},
                       {"agency", event.agency},
                       {"what", event.what}});
  }
  return {{"months", months}, {"newest_entries", newest}, {"history", history}};
}

Json Chronicle::Save() const {
  Json months = Json::array(), newest = Json::array(), events = Json::array();
  for (const auto& [key, counts] : months_)
    months.push_back({key.first, key.second, counts.attested, counts.revoked});
  for (const auto& [header, verdict] : newest_)
    newest.push_back({ToBase64(ledger::EncodeEntryHeader(header)), static_cast<uint16_t>(verdict)});
  for (const Event& e : events_) events.push_back({e.attestation, e.entry, e.time_ms, e.agency, e.what});
  return {{"numbers", numbers_}, {"months", months}, {"newest", newest}, {"events", events}};
}

absl::Status Chronicle::Restore(const Json& saved) {
  try {
    if (saved.at("numbers").get<std::vector<uint64_t>>() != numbers_) {
      return absl::InvalidArgumentError("the interrupted audit told the history of other attestations");
    }
    for (const Json& row : saved.at("months"))
      months_[{row.at(0), row.at(1)}] = {.attested = row.at(2), .revoked = row.at(3)};
    for (const Json& row : saved.at("newest")) {
      ASSIGN_OR_RETURN(const Bytes bytes, FromBase64(row.at(0).get_ref<const std::string&>()));
      ASSIGN_OR_RETURN(ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
      newest_.emplace_back(std::move(header), static_cast<ledger::Verdict>(row.at(1).get<uint16_t>()));
    }
    for (const Json& row : saved.at("events"))
      events_.push_back({row.at(0), row.at(1), row.at(2), row.at(3), row.at(4)});
  } catch (const Json::exception&) {
    return absl::DataLossError("the interrupted audit's history cannot be read: start anew");
  }
  return absl::OkStatus();
}

}  // namespace symbolon
