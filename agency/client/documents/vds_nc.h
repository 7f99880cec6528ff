#pragma once
// A seal for paper that border software can read offline: ICAO's Visible Digital Seal for non-constrained environments
// (VDS-NC 1.1). It is a text for a QR code. docs/specification/documents.md section 4 has the exact form.

#include <absl/status/statusor.h>

#include <optional>
#include <string>

#include "client/documents/issuers.h"
#include "client/documents/json.h"
#include "client/documents/signer.h"
#include "client/documents/status_list.h"
#include "identity/record.h"
#include "identity/verify_presentation.h"

namespace symbolon::documents {

// Where the ledger has an eVisa's status.
struct SealOnLedger {
  Digest network{};
  uint64_t attestation_number = 0;
};

// Contains personal data, so the caller wipes it. FailedPrecondition when the signer's certificate names no country.
absl::StatusOr<std::string> IssueVdsNc(const identity::Record& record, const DocumentSigner& signer,
                                       const StatusReference& status,
                                       const std::optional<SealOnLedger>& ledger = {});

// Fails with FailedPrecondition (`only_as_seal`) for an eVisa. In any other form, verifiers would accept it without its
// passport and before its first day.
absl::Status CheckIsNoEvisa(const identity::RecordType& type);

struct VerifiedSeal {
  std::string agency;
  std::string country;
  const identity::RecordType* type = nullptr;
  Json message;            // whose paper it is, for comparison with what is printed
  StatusReference status;  // StatusList::CheckValid judges it
};

// Errors have the reason. InvalidArgument: it is not genuine. PermissionDenied: the agency may not issue such records.
// Unimplemented: its type is unknown here. FailedPrecondition: it is genuine, but the paper has expired.
absl::StatusOr<VerifiedSeal> VerifyVdsNc(ByteView text, const Issuers& issuers, int64_t now_s);

// Returns the attestation number that an eVisa's seal names, if it is one of this network.
std::optional<uint64_t> AttestationIn(const VerifiedSeal& seal, const Digest& network);

// Adds what the message says to the facts, whose type is set: the attributes of the record, as far as they can be told.
void ReadMessage(const Json& message, identity::PresentationFacts& facts);

}  // namespace symbolon::documents
