#pragma once
// Versions of records, and the batches in which they are attested. A record gets a new version when it is
// corrected or reissued.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/status_change.h"
#include "office/model/cause.h"
#include "office/model/held_record.h"
#include "office/model/ids.h"

namespace symbolon::office {

// Each time a vault moves to a successor network, this offset is added to the attestation numbers and entry indexes
// that it has from earlier networks.
inline constexpr uint64_t kOfPredecessor = 1'000'000'000'000'000;

// Holds the state of a version, without personal data.
struct Version {
  RecordId id{};
  Standing standing = Standing::kValid;  // whether the version is valid, revoked, or about to be revoked
  bool erased = false;
  std::optional<RecordId> replaces;              // This is the record's previous version.
  std::optional<AttestationNumber> attestation;  // unset until the ledger has confirmed the batch
  uint64_t time_ms = 0;                          // when the version was published
  // The ledger's status of the record's last version. It is set only while a clerk has yet to decide about a status
  // change that was made without this vault.
  std::optional<ledger::Status> undecided{};
  uint64_t revision = 0;  // Every act on the record raises it (vault/log/revisions.h).
};

// Returns the version's attestation, or Unavailable while its batch is pending.
inline absl::StatusOr<AttestationNumber> RequireAttestation(const Version& version) {
  if (version.attestation) return *version.attestation;
  return absl::UnavailableError(
      "this record is still on its way to the ledger: run `symbolon publish` again");
}
// Names the version's attestation in a message.
inline std::string AttestationText(const Version& version) {
  return version.attestation ? fmt::to_string(*version.attestation) : "(pending)";
}

// Holds the keyed hashes by which a version is found.
struct RecordKeys {
  std::optional<uint64_t> number;
  // The hash of the attributes that identify the person (identity::PersonMark).
  std::optional<uint64_t> person;
  std::vector<uint64_t> words;  // the hashes of the search terms (SearchWords and PeopleKeysOf)
  RecordId not_before{};        // No version with a smaller id has this number or this person.
};

// Holds a batch with its records, in the order of their positions.
struct VaultBatch {
  RecordId first{};  // The vault assigns this id to the first record.
  Bytes signed_batch;
  Bytes body;
  uint64_t time_ms = 0;
  uint64_t keep_until_ms = 0;  // The records are erased at this time.
  std::vector<HeldRecord> records;
  std::optional<Cause> to_suspend{};  // If set, all records are suspended for this cause.
  // The records' index keys. RecordWriter::Add consumes them, or computes them if they are missing.
  std::vector<RecordKeys> keys{};
  // If set, `body` has all look-up tags for the set of look-up keys with this fingerprint (MarkOfKeys).
  std::optional<uint64_t> tagged_with{};
  std::vector<uint64_t> requests{};  // Storing the batch uses up these approved requests.
};

// Describes a batch that the ledger has. Its ids and its attestation numbers are both consecutive.
struct AttestedBatch {
  RecordId first{};
  uint32_t count = 0;
  AttestationNumber first_attestation{};
};

// Pairs a version with its attestation. In the queue of unsent changes, it stands for a revocation, replacement or
// erasure that the ledger does not have yet.
struct DueChange {
  RecordId id{};
  AttestationNumber attestation{};
  std::optional<AttestationNumber> successor;  // the attestation that replaces `attestation`
};

// The last known status of a registration in the source register (OpenCRVS).
enum class InRegister : uint8_t {
  kValid = 0,
  kRevoked = 1,  // The record is suspended until the register reinstates it.
};

}  // namespace symbolon::office
