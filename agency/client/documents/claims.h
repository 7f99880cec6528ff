#pragma once
// What a record says, in the words of wallets: the claims of a credential (docs/specification/documents.md section 2).

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "client/documents/json.h"
#include "identity/record.h"
#include "identity/verify_presentation.h"

namespace symbolon::documents {

// Says whether a marriage has a dissolution. It is no disclosure, so the holder cannot withhold it.
inline constexpr std::string_view kMarriageEndedClaim = "marriage_ended";

// Returns the value of kMarriageEndedClaim, or nothing if the record is no marriage.
std::optional<bool> HasMarriageEnded(const identity::Record& record);

// "family_name". A claim inside another one has both names: "place_of_birth.country".
std::string ClaimName(const identity::Slot& slot);

// nullopt: the record does not tell. InvalidArgument, naming the slot, for a value that is not canonical.
absl::StatusOr<std::optional<Json>> ClaimValue(const identity::Record& record, const identity::Slot& slot);

// The other way round: adds what the claims say to the facts, whose type is set. Claims about the credential itself, such as
// `exp`, are left out. If kMarriageEndedClaim is false, the attributes of a dissolution are absent in its place.
void ReadClaims(Json claims, identity::PresentationFacts& facts);

// The type of a credential (vct): "urn:symbolon:birth:1". nullptr: there is no such record type.
std::string CredentialType(const identity::RecordType& type);
const identity::RecordType* FindCredentialType(std::string_view vct);

// The first second (since 1970, UTC) at which the record is no longer valid. nullopt: it does not expire.
std::optional<int64_t> ExpiryOf(const identity::Record& record);

}  // namespace symbolon::documents
