#include "client/past/past_status.h"

#include <absl/time/time.h>
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/entry_json.h"
#include "client/documents/check_document.h"
#include "client/files.h"
#include "client/judge/check_seal.h"
#include "client/judge/paper.h"
#include "client/past/repeated_date.h"
#include "client/scans/scan.h"
#include "client/scans/zone.h"
#include "client/verdict/node_proofs.h"
#include "client/verdict/validity.h"
#include "client/verify/result_json.h"
#include "identity/disclosed_commitment.h"
#include "identity/travel_documents.h"

namespace symbolon {
namespace {

constexpr std::string_view kReplacementPending = "replacement_pending";

// The members' decisions about the issuer count too, because a check is not green while the issuer is suspended.
absl::Status AddStandings(const EntryArchive& archive, const Event& attested, std::vector<Event>& events) {
  bool is_suspended = false;
  for (const auto& [index, standing] : archive.history().agencies().at(attested.agency).standings) {
    const bool was_suspended = std::exchange(is_suspended, standing == ledger::Standing::kSuspended);
    // A suspended agency attests nothing, so earlier suspensions are over.
    if (index < attested.entry || was_suspended == is_suspended) continue;
    ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(index));
    events.push_back({attested.attestation, index, entry.header.time_ms, attested.agency,
                      is_suspended ? "issuer_suspended" : "issuer_suspension_ended"});
  }
  std::ranges::stable_sort(events, {}, &Event::entry);
  return absl::OkStatus();
}

// Returns what happened to the number, in the ledger's order.
absl::StatusOr<std::vector<Event>> EventsOf(uint64_t number, const AuditIndex& index,
                                            const EntryArchive& archive) {
  ASSIGN_OR_RETURN(const std::optional<ledger::BatchRef> batch, index.BatchOf(number));
  if (!batch) return std::vector<Event>();
  if (!batch->accepted) {
    ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(batch->entry_index));
    return std::vector<Event>{{number, batch->entry_index, entry.header.time_ms, "", "rejected"}};
  }
  ASSIGN_OR_RETURN(std::vector<Event> events, index.History({number}));
  RETURN_IF_ERROR(AddStandings(archive, Event(events.front()), events));
  return events;
}

// The correction of a suspended record takes three entries: the new version is attested, suspended, and linked. A power
// cut can put days between them, so their order decides and not their times. A record that was attested before its
// predecessor's suspension, or was reinstated before the link, had a status of its own.
absl::StatusOr<bool> InheritsSuspension(uint64_t number, const AuditIndex& index) {
  ASSIGN_OR_RETURN(const std::vector<Event> own, index.History({number}));
  if (own.size() < 2 || own[1].what != "suspended") return false;
  ASSIGN_OR_RETURN(const std::set<uint64_t> predecessors, index.PredecessorsOf(number));
  for (const uint64_t predecessor : predecessors) {
    ASSIGN_OR_RETURN(const std::vector<Event> earlier, index.History({predecessor}));
    const uint64_t link = earlier.back().entry;
    if (link < own[1].entry || (own.size() > 2 && own[2].entry < link)) continue;
    const auto next = std::ranges::upper_bound(earlier, own[0].entry, {}, &Event::entry);
    if (next != earlier.begin() && (next - 1)->what == "suspended") return true;
  }
  return false;
}

absl::Time MomentOfLedger(uint64_t time_ms) {
  return absl::FromUnixMillis(static_cast<int64_t>(time_ms));
}

// A paper's last day is a day in this zone. ValidityOf reads its clock as UTC, so it gets the zone's wall clock.
std::string_view LocalValidityOf(const identity::PresentationFacts& paper, uint64_t time_ms,
                                 absl::TimeZone zone) {
  const absl::Time shown =
      absl::FromCivil(absl::ToCivilSecond(MomentOfLedger(time_ms), zone), absl::UTCTimeZone());
  return ValidityOf(paper, static_cast<uint64_t>(absl::ToUnixMillis(std::max(shown, absl::UnixEpoch()))));
}

// Returns the status after all events up to this time.
std::string StatusAt(const std::vector<Event>& events, uint64_t time_ms, absl::TimeZone zone,
                     const identity::PresentationFacts* paper) {
  std::string status = "not_attested";
  bool issuer_is_suspended = false;
  for (const Event& event : events) {
    if (event.time_ms > time_ms) break;
    if (event.what.starts_with("issuer_")) {
      issuer_is_suspended = event.what == "issuer_suspended";
    } else if (event.what.starts_with("replaced")) {
      status = "replaced";
    } else if (event.what != "rejected") {
      status = event.what == "attested" ? "valid" : event.what;
    }
  }
  if (status != "valid" && status != kReplacementPending) return status;
  if (issuer_is_suspended) return "issuer_suspended";
  return paper != nullptr && LocalValidityOf(*paper, time_ms, zone) == kHasExpired ? "expired" : status;
}

// A verifier shows what the paper's statement says, so that must be true as well.
bool NamesBatch(const identity::Presentation& paper, const ArchivedEntry& entry,
                const ledger::BatchHeader& batch) {
  const auto* const said = std::get_if<ledger::SignedStatement>(&paper.proof);
  if (said == nullptr)
    return std::get<ledger::AttestationProof>(paper.proof).entry_header == entry.header_bytes;
  return said->statement.issuer == batch.issuer && said->statement.record_type == batch.record_type &&
         said->statement.version == batch.version;
}

Json SpansOf(const std::vector<Event>& events, const Period& period,
             const identity::PresentationFacts* paper) {
  // A paper expires at the zone's midnight, which falls within a day that was asked with another offset.
  const absl::Time midnight =
      absl::FromCivil(absl::ToCivilDay(MomentOfLedger(period.last_ms), period.zone), period.zone);
  std::vector<uint64_t> times = {period.first_ms, static_cast<uint64_t>(absl::ToUnixMillis(midnight))};
  for (const Event& event : events) times.push_back(event.time_ms);
  std::ranges::sort(times);
  Json spans = Json::array();
  for (const uint64_t time_ms : times) {
    if (time_ms < period.first_ms || time_ms > period.last_ms) continue;
    const std::string status = StatusAt(events, time_ms, period.zone, paper);
    if (spans.empty() || spans.back().at("status") != status)
      spans.push_back({{"from", TimeText(time_ms)}, {"status", status}});
  }
  return spans;
}

// The ledger has a visa as a travel document, which has no attribute for its first day.
bool MayBeVisa(const identity::RecordType& type, const Json& attributes) {
  const std::string code = TextField(attributes, "document_code") + TextField(attributes, "mrz");
  return type.name == "travel_document" &&
         (code.empty() || identity::TravelKindOf(code) == identity::kVisaKind);
}

Json DoubtfulDate(const Event& event, std::string_view cause, uint64_t from_ms) {
  return {{"entry", event.entry},
          {"time", TimeText(event.time_ms)},
          {"cause", cause},
          {"from", TimeText(from_ms)}};
}

// Whether a version with this status was not yet, or no longer, the one that counted for its document.
bool IsOutOfUse(const std::string& status) {
  return status == "not_attested" || status == kReplacementPending || status == "replaced";
}

struct LinkedVersion {
  uint64_t number = 0;
  bool is_earlier = false;
};

// Returns the versions that lead to this one or follow from it, nearest first. The ledger's rules allow no circle.
absl::StatusOr<std::vector<LinkedVersion>> LinkedVersionsOf(uint64_t number, const AuditIndex& index) {
  std::vector<LinkedVersion> versions = {{number, /*is_earlier=*/true}, {number, /*is_earlier=*/false}};
  for (size_t i = 0; i < versions.size(); ++i) {
    if (versions[i].is_earlier) {
      ASSIGN_OR_RETURN(const std::set<uint64_t> earlier, index.PredecessorsOf(versions[i].number));
      for (const uint64_t one : earlier) versions.push_back({one, /*is_earlier=*/true});
    } else {
      ASSIGN_OR_RETURN(const std::optional<uint64_t> later, index.SuccessorOf(versions[i].number));
      if (later) versions.push_back({*later, /*is_earlier=*/false});
    }
  }
  versions.erase(versions.begin(), versions.begin() + 2);
  return versions;
}

}  // namespace

Json PastStatus::Answer(uint64_t number, std::string_view status, bool is_complete) const {
  return {{"attestation", number},
          {"asked", period_.text},
          {"time_zone", period_.zone.name()},
          {"from", TimeText(period_.first_ms)},
          {"until", TimeText(period_.last_ms)},
          {"status_then", status},
          {"complete", is_complete},
          {"known_until", TimeText(head_time_ms_)},
          {"spans", Json::array()},
          {"history", Json::array()},
          {"versions", Json::array()}};
}

absl::StatusOr<Json> PastStatus::DoubtAboutLateDate(const Event& event) const {
  // While an entry is still dated after the audited head, it may belong before any period.
  const bool is_still_ahead = event.time_ms > head_time_ms_ + ledger::kClocksDifferMs;
  if (event.time_ms <= period_.first_ms && !is_still_ahead) return Json();
  for (const DatedAhead& run : dated_ahead_) {
    if (run.MayInclude(event.entry, event.time_ms) && (is_still_ahead || run.from_ms <= period_.last_ms))
      return DoubtfulDate(event, "dated_ahead", run.from_ms);
  }
  if (event.what == "rejected") return Json();
  ASSIGN_OR_RETURN(const std::optional<uint64_t> gap_ms, GapBeforeRepeatedDate(archive_, event.time_ms));
  return gap_ms && *gap_ms <= period_.last_ms ? DoubtfulDate(event, "repeated_date", *gap_ms) : Json();
}

absl::StatusOr<Json> PastStatus::DoubtAboutEarlyDate(const Event& event) const {
  if (event.time_ms > period_.last_ms || event.what == "rejected") return Json();
  for (const DatedBehind& run : dated_behind_) {
    if (run.first_entry <= event.entry && event.entry <= run.last_entry && period_.first_ms < run.until_ms)
      return DoubtfulDate(event, "dated_behind", run.head_time_ms);
  }
  // A head has shown that a fast clock stopped the time, so the entry was made before its date.
  const auto is_ahead = [&](const DatedAhead& run) { return run.MayInclude(event.entry, event.time_ms); };
  if (std::ranges::any_of(dated_ahead_, is_ahead)) return Json();
  ASSIGN_OR_RETURN(const std::optional<uint64_t> until_ms,
                   EndOfStoppedTime(archive_, event.entry, head_time_ms_));
  return until_ms && period_.first_ms < *until_ms ? DoubtfulDate(event, "stopped_time", event.time_ms)
                                                  : Json();
}

absl::StatusOr<Json> PastStatus::Of(uint64_t number, const identity::PresentationFacts* paper) const {
  ASSIGN_OR_RETURN(Json answer, OfVersion(number, paper));
  if (answer.contains("issuer")) {
    ASSIGN_OR_RETURN(answer["versions"], OtherVersionsOf(number));
    const Json& versions = answer.at("versions");
    const bool has_yielded =
        IsOutOfUse(answer.at("status_then")) && !versions.empty() && versions[0].at("applied") == true;
    answer["other_version_applied"] = has_yielded;
  }
  return answer;
}

absl::StatusOr<Json> PastStatus::OtherVersionsOf(uint64_t number) const {
  ASSIGN_OR_RETURN(const std::vector<LinkedVersion> linked, LinkedVersionsOf(number, index_));
  std::vector<Json> versions;
  for (const LinkedVersion& one : linked) {
    // A paper shows the attributes of its own version only, so nothing is known about the expiry of another.
    ASSIGN_OR_RETURN(Json version, OfVersion(one.number, nullptr));
    version.erase("versions");
    version["is_earlier"] = one.is_earlier;
    version["applied"] = std::ranges::any_of(version.at("spans"),
                                             [](const Json& span) { return !IsOutOfUse(span.at("status")); });
    versions.push_back(std::move(version));
  }
  // The newest version says what has become of the document.
  std::ranges::stable_sort(versions, {}, [](const Json& version) {
    return version.at("applied") == true ? 0 : version.at("is_newest") == true ? 1 : 2;
  });
  return Json(versions);
}

absl::StatusOr<Json> PastStatus::OfVersion(uint64_t number, const identity::PresentationFacts* paper) const {
  ASSIGN_OR_RETURN(const std::vector<Event> events, EventsOf(number, index_, archive_));
  Json answer = Answer(number, "unknown", /*is_complete=*/false);
  for (const Event& event : events) {
    ASSIGN_OR_RETURN(Json doubt, DoubtAboutLateDate(event));
    if (doubt.is_null()) {
      ASSIGN_OR_RETURN(doubt, DoubtAboutEarlyDate(event));
    }
    if (doubt.is_null()) continue;
    answer["doubtful_date"] = doubt;
    break;
  }
  if (period_.first_ms <= head_time_ms_ && !answer.contains("doubtful_date")) {
    // A later entry closes the period, because times never decrease. Without one, a leader's clock may still lag.
    ASSIGN_OR_RETURN(const uint64_t next, archive_.FirstEntryFrom(period_.last_ms + 1));
    const uint64_t margin_ms = next <= archive_.size() ? 0 : ledger::kClocksDifferMs;
    const uint64_t known_ms = std::max(head_time_ms_, events.empty() ? 0 : events.back().time_ms);
    Period known = period_;
    known.last_ms = std::min(period_.last_ms, known_ms);
    std::vector<Event> changes = events;
    ASSIGN_OR_RETURN(const bool inherits_suspension, InheritsSuspension(number, index_));
    if (inherits_suspension) changes.front().what = kReplacementPending;
    const Json spans = SpansOf(changes, known, paper);
    answer = Answer(number, spans.size() == 1 ? TextField(spans[0], "status") : "changed",
                    period_.last_ms + margin_ms <= head_time_ms_);
    answer["spans"] = spans;
  }
  for (const Event& event : events) {
    ASSIGN_OR_RETURN(const ArchivedEntry entry, archive_.Read(event.entry));
    answer["history"].push_back({{"entry", event.entry},
                                 {"time", TimeText(event.time_ms)},
                                 {"what", event.what},
                                 {"is_later", event.time_ms > period_.last_ms},
                                 {"hash", ToHex(ledger::EntryLeafHash(entry.header_bytes))},
                                 {"signers", SignersJson(archive_, entry.header)}});
    if (event.what != "attested") continue;
    answer["issuer"] = event.agency;
    answer["issuer_name"] = archive_.history().agencies().at(event.agency).name;
    answer["record_type"] = EntryJson(entry.header, entry.verdict, {}).at("record_type");
  }
  if (!answer.contains("issuer")) return answer;
  const bool is_replaced =
      std::ranges::any_of(events, [](const Event& event) { return event.what.starts_with("replaced"); });
  const bool is_revoked = std::ranges::count(events, "revoked", &Event::what) > 0;
  const bool was_valid =
      std::ranges::any_of(answer.at("spans"), [](const Json& span) { return span.at("status") == "valid"; });
  answer["is_newest"] = !is_replaced;
  // Both are final, so they come after every span in which it was valid.
  answer["withdrawn_later"] = was_valid && (is_replaced || is_revoked);
  return answer;
}

absl::StatusOr<Json> PastStatus::OfPaper(const identity::Presentation& paper,
                                         const BodySource& bodies) const {
  ASSIGN_OR_RETURN(Json answer, CompareWithLedger(paper, bodies));
  answer["paper_sha256"] = ToHex(Sha256(identity::EncodePresentation(paper)));
  return answer;
}

absl::StatusOr<Json> PastStatus::CompareWithLedger(const identity::Presentation& paper,
                                                   const BodySource& bodies) const {
  const uint64_t number = AttestationOf(paper);
  ASSIGN_OR_RETURN(const std::optional<ledger::BatchRef> batch, index_.BatchOf(number));
  // The paper may be newer than this copy of the ledger, so it is not called forged.
  if (!batch) return Answer(number, "beyond_ledger", /*is_complete=*/false);
  if (!batch->accepted) return Of(number, nullptr);
  ASSIGN_OR_RETURN(const ArchivedEntry entry, archive_.Read(batch->entry_index));
  ASSIGN_OR_RETURN(const Bytes body, bodies(batch->entry_index));
  const ledger::DecodedPayload payload = ledger::DecodePayload(entry.header, body);
  if (!payload.body) {
    return absl::DataLossError(
        fmt::format("entry {} is missing or damaged in this copy of the ledger: audit it with --full",
                    batch->entry_index));
  }
  identity::PresentationFacts facts;
  facts.record_type =
      identity::FindRecordType(payload.batch()->header.record_type, payload.batch()->header.version);
  if (facts.record_type == nullptr)
    return absl::UnimplementedError(
        "the paper's record type is unknown: install a newer version of this program");
  const auto commitment = identity::DisclosedCommitment(paper, *facts.record_type);
  if (!commitment.ok() || !NamesBatch(paper, entry, payload.batch()->header) ||
      *commitment != payload.body->commitments().at(number - batch->first_number))
    return Answer(number, "not_this_record", /*is_complete=*/true);
  Json attributes = Json::object();
  for (const identity::Disclosure& disclosure : paper.disclosures) {
    facts.attributes.push_back({&facts.record_type->slots[disclosure.slot], disclosure.value});
    const std::optional<std::string> text = TextOf(facts.attributes.back());
    attributes[std::string(facts.attributes.back().slot->name)] = text ? Json(*text) : Json();
  }
  ASSIGN_OR_RETURN(Json answer, Of(number, &facts));
  answer["attributes"] = attributes;
  if (MayBeVisa(*facts.record_type, attributes)) answer["first_day_unknown"] = true;
  // An expiry is already in the status.
  if (const std::string_view validity = LocalValidityOf(facts, period_.last_ms, period_.zone);
      !validity.empty() && validity != kHasExpired)
    answer["validity"] = validity;
  return answer;
}

absl::StatusOr<identity::Presentation> DecodePaperForAudit(std::string_view text) {
  const std::string read = ReadScan(text);
  if (!documents::IsDocument(read) && !seals::IsIcaoSeal(read) && !passports::LooksLikeZone(read))
    return DecodeShown(read);
  return WithReason(
      absl::InvalidArgumentError(
          "the ledger alone cannot confirm an eVisa, a passport, a seal or a wallet's credential. "
          "Check it with symbolon verify. If that names an attestation number, ask about it with --number"),
      "not_in_ledger");
}

ExitCode ExitCodeOfPastStatuses(const Json& statuses) {
  ExitCode code = kOk;
  for (const Json& status : statuses) {
    if (status.at("status_then") == "not_this_record") return kNotVerified;
    if (status.at("complete") == false) code = kStatusUnknown;
  }
  return code;
}

}  // namespace symbolon
