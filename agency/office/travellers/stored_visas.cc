#include "office/travellers/stored_visas.h"

#include <array>
#include <map>
#include <set>

#include "base/status_macros.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {
namespace {

using BoundPassport = std::array<Bytes, 3>;  // the number, the state and the date of birth

std::optional<BoundPassport> PassportIn(const visas::VisaQuery& query) {
  const auto read = visas::ReadVisaQuery(query);
  const auto* const passport = std::get_if<visas::VisaQuery>(&read);
  if (passport == nullptr) return std::nullopt;
  return BoundPassport{passport->number, passport->state, passport->birth_date};
}

BoundPassport PassportOf(const identity::Record& visa) {
  return {Bytes(visa.Get("passport_number")), Bytes(visa.Get("passport_state")),
          Bytes(visa.Get("birth_date"))};
}

// Returns an empty text if nothing in the vault speaks against the visa.
absl::StatusOr<std::string> ObjectionToVisa(Vault& vault, const Version& version,
                                            const identity::Record& visa, const std::string& day) {
  if (version.standing != Standing::kValid) return "revoked";
  ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(version.attestation));
  if (is_suspended) return "suspended";
  if (visa.Get("expiry_date") < day) return "expired";
  return day < visa.Get("valid_from") ? "not_yet_valid" : "";
}

// The newest visa comes last, and gives the reason.
absl::Status AddStoredVisa(Vault& vault, RecordId id, const identity::Record& visa, const std::string& day,
                           StoredVisas& found) {
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  ASSIGN_OR_RETURN(const std::string objection, ObjectionToVisa(vault, version, visa, day));
  if (!objection.empty()) {
    if (found.otherwise.answer == visas::kAskTheState) found.otherwise.reason = objection;
  } else if (!version.attestation || version.undecided ||
             *version.attestation >= AttestationNumber(kOfPredecessor)) {
    found.otherwise = {visas::kNotChecked};
  } else {
    found.current.push_back({*version.attestation, Bytes(visa.Get("category"))});
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<FoundVisas> FindStoredVisas(Vault& vault, std::span<const visas::VisaQuery> queries,
                                           const std::string& day) {
  FoundVisas found;
  std::map<std::optional<BoundPassport>, size_t> places;
  std::set<Bytes> numbers;
  for (const visas::VisaQuery& query : queries) {
    const std::optional<BoundPassport> passport = PassportIn(query);
    const auto [place, is_new] = places.try_emplace(passport, found.passports.size());
    found.of_query.push_back(place->second);
    if (is_new)
      found.passports.push_back(passport ? StoredVisas()
                                         : StoredVisas{{}, {visas::kNotChecked, "bad_input"}});
    if (passport) numbers.insert(passport->front());
  }

  const ReadScope reads = vault.CacheReads();
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                   PeopleIndex(vault).StatingAnyOf({numbers.begin(), numbers.end()}));
  ReadAhead(vault).Certificates(ids);
  for (const RecordId id : ids) {
    const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    const auto asked = places.find(PassportOf(held->record));
    if (asked != places.end() && !IsRestricted(*held))
      RETURN_IF_ERROR(AddStoredVisa(vault, id, held->record, day, found.passports[asked->second]));
  }
  return found;
}

bool IsVisaOf(const identity::Record& record, const visas::VisaQuery& query) {
  return PassportIn(query) == PassportOf(record);
}

}  // namespace symbolon::office
