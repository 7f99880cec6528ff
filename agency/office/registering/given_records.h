#pragma once
// Publishes and changes records at the request of a registry's own software. Each call is idempotent, so it can be
// repeated after any failure.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "office/changes/change_records.h"
#include "office/model/act.h"
#include "office/model/case.h"
#include "office/model/given_record.h"
#include "tables/importer.h"

namespace symbolon::office {

// The result of a dry run of PublishMutation for one record.
struct CheckedRecord {
  RecordOutcome outcome = {};
  std::optional<identity::Record> record = {};  // unset if the given values are refused
  std::optional<Bytes> same_person = {};        // the number of a valid record that seems to be this person's
  // The stored record whose data this result reveals, either in `same_person` or as corrected values in `record`.
  RecordId quoted = kNoRecord;
  std::optional<Case> held = {};  // the question for a clerk, if the record must wait for a decision
};
// Checks a record as PublishMutation would, and changes nothing. `vault` is null if the office has none yet.
absl::StatusOr<CheckedRecord> CheckGiven(Vault* vault, const GivenRecord& given);
// Adds the possible refugees whom `given` names to the vault's list of protected people, without publishing the record.
absl::Status ProtectGiven(Vault& vault, GivenRecord given);

// Returns the default retention period for this record type, in years. It comes from the vault, or else from the file
// that releases before 0.4.0 stored beside the profile.
absl::StatusOr<uint64_t> DefaultYears(Vault* vault, const std::string& profile_file,
                                      const identity::RecordType& type);

// Puts a record that needs a decision on the office's task list. The vault must be in no transaction.
absl::Status KeepForClerk(Vault& vault, const GivenRecord& given, uint64_t keep_years,
                          std::optional<Case> held = {});

// Publishes up to 4,096 records, and stores their outcomes in the same order. A record is refused if the stored record
// with its number differs from it, or is revoked or erased. The office's approval rules apply. Records that need an
// approval, and a connector's refused records, are queued for the office's clerks (office/waiting). `records` must
// outlive this object.
class PublishMutation final : public Mutation {
 public:
  // Reads and checks the records, so that nobody waits for that during the office's turn.
  PublishMutation(const std::vector<GivenRecord>& records, uint64_t keep_years,
                  std::optional<KeyedCall> call = {});

  bool attests() const override { return true; }
  absl::StatusOr<Decided> Prepare(Registrar& registrar, Vault& vault) override;
  absl::Status Finish(Vault& vault, absl::Status applied) override;
  absl::Status ExpectPrepare(Vault& vault) const override;
  void ExpectFinish(Vault& vault) const override;
  std::vector<RecordOutcome>& outcomes() { return outcomes_; }

 private:
  const std::vector<GivenRecord>& records_;
  const uint64_t keep_years_;
  const std::optional<KeyedCall> call_;
  std::vector<ImportedRow> rows_;  // `records_` as they were read
  std::vector<RecordOutcome> outcomes_of_reading_;
  std::vector<RecordOutcome> outcomes_;
  std::vector<std::pair<size_t, HeldRecord>> new_;  // each with its index in `records_`
  // The questions for a clerk about the records that must wait for a decision.
  std::vector<Case> held_;
};

// Corrects, suspends, reinstates or revokes the record with this attestation. Fails with NotFound if the vault lacks
// it, and with the reason `replaced` if another version has taken its place.
class GivenChange final : public RecordMutation {
 public:
  // The attestation and `corrected` take the place of the change's `ids` and `settings`.
  GivenChange(RecordChange change, AttestationNumber attestation, GivenAttributes corrected);

  absl::StatusOr<Decided> Prepare(Registrar& registrar, Vault& vault) override;
  absl::Status Finish(Vault& vault, absl::Status applied) override;
  const RecordOutcome& changed() const { return changed_; }

 private:
  const AttestationNumber attestation_;
  const GivenAttributes corrected_;
  // True if the record already has the requested revocation or correction, or the call's act is stored.
  bool is_so_already_ = false;
  RecordOutcome changed_;
};

// Returns the outcome of the act at this place of the call, if an earlier attempt has stored it. Fails with Unavailable
// while its new version has yet to reach the ledger.
absl::StatusOr<std::optional<RecordOutcome>> FindStoredOutcome(Vault& vault,
                                                               const std::optional<KeyedCall>& call,
                                                               size_t place = 0);

// These return FailedPrecondition with the reasons `revoked` and `replaced`.
absl::Status Revoked();
absl::Status Replaced(AttestationNumber attestation, AttestationNumber successor);

// Returns the version with this attestation, or NotFound if there is none that the actor may see.
absl::StatusOr<Version> VersionOf(Vault& vault, AttestationNumber attestation);
// Returns the record's newest version. Returns `id` instead if the newest version would reveal to the user a person's
// new identity after an adoption that another office has registered.
absl::StatusOr<RecordId> NewestVersionForActor(Vault& vault, RecordId id);
// Returns the version that has replaced this one, if any.
absl::StatusOr<std::optional<Version>> SuccessorOf(Vault& vault, const Version& version);
// Returns the status that the office has decided. Fails with Unavailable while the version's revocation, replacement or
// erasure has yet to reach the ledger.
absl::StatusOr<ledger::Status> StatusInVault(Vault& vault, const Version& version);

}  // namespace symbolon::office
