#pragma once
// Brings the vault and the ledger in line with the events, such as births, in the civil registration system OpenCRVS.
// Only an event's present state counts, so events may be given repeatedly and in any order. Interrupted work is
// finished when its event is given again. The rules are in office/rules/registration.h.

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "office/admission/known.h"
#include "office/connectors/opencrvs_event.h"
#include "office/connectors/sync_summary.h"
#include "office/executor/executor.h"

namespace symbolon::office {

// Returns the newest record version with exactly this register number, or an erased version that may have had the
// number.
absl::StatusOr<std::optional<Version>> FindRegistration(Vault& vault, const identity::RecordType& type,
                                                        ByteView number);

// Processes up to 1,000 events: call Begin, then Take for each event, then Finish. Fetch the events from OpenCRVS only
// after opening the Registrar. Otherwise another process could apply a newer state of an event first. Not thread-safe.
class Reconciler {
 public:
  // All arguments must outlive the reconciler.
  Reconciler(Vault& vault, const OpenCrvsEvents& events, Registrar& registrar, Reconciled& done)
      : vault_(vault), events_(events), ledger_(registrar.client()), registrar_(&registrar), done_(done) {}
  // This constructor makes a dry run: `done` counts what would be done.
  Reconciler(Vault& vault, const OpenCrvsEvents& events, api::Client& ledger, Reconciled& done)
      : vault_(vault), events_(events), ledger_(ledger), registrar_(nullptr), done_(done) {}

  // `attest_revoked` means that the office has opted to publish registrations even if they are already revoked on
  // arrival.
  absl::Status Begin(bool attest_revoked = false);
  // Plans the changes for the event with the id `event` and the current state `found`. If `publish_new` is false, only
  // records that the vault already has are updated.
  absl::Status Take(const std::string& event, RegisteredEvent found, bool publish_new = true);
  // Carries out what Take has gathered. After an error, the events must be given again.
  absl::Status Finish();

  const EventProblems& problems() const { return problems_; }

 private:
  // An event whose record is queued for publication. `known` is the result of comparing the record with the vault.
  struct Waiting {
    std::string event;
    RegisteredEvent found;
    Comparison known;
  };
  // The pending changes of one office.
  struct Work {
    ChangePlan plan;  // every change except new versions
    std::vector<AttestationNumber> to_suspend;
    // The records to publish, by batch. Valid records come last, because a revoked or suspended record may block their
    // publication.
    std::map<std::pair<RegisteredEvent::State, std::string_view>, std::vector<Waiting>, std::greater<>>
        batches;
  };

  absl::StatusOr<RegistrationState> ReadState(RegisteredEvent& found);
  absl::StatusOr<uint64_t> SetStatus(const std::vector<AttestationNumber>& attestations,
                                     ledger::Status status, ChangePlan& plan);
  // Queues the record in `work` for publication, or reports a problem if another queued event has the same number.
  void Gather(Waiting waiting, Work& work);
  // Returns the record version to publish, or nullopt if the record must wait for a clerk.
  absl::StatusOr<std::optional<HeldRecord>> VersionOf(const Waiting& waiting, Reconciled& done);
  // Hides a record from other offices if OpenCRVS has sealed it (marked it as confidential). If a hidden record is
  // unsealed, it asks a clerk to decide.
  absl::Status FollowSeal(bool is_sealed, const StoredVersion& stored);
  // Queues the look-up tags that have waited, once there is no doubt about the seal. Call it after FollowSeal.
  absl::Status ReleaseTags(const RegisteredEvent& found, const std::optional<StoredVersion>& stored);
  absl::Status Publish(const std::vector<Waiting>& batch, std::optional<OfficeId> office,
                       const ApplyStep& step);

  Vault& vault_;
  const OpenCrvsEvents& events_;
  api::Client& ledger_;
  Registrar* const registrar_;
  Reconciled& done_;
  bool attests_revoked_ = false;
  // The connector's own office (nullopt) comes last, because that office may have been closed to new registrations.
  std::map<std::optional<OfficeId>, Work, std::greater<>> work_;
  std::set<std::pair<const identity::RecordType*, Bytes>> gathered_numbers_;
  EventProblems problems_;
};

}  // namespace symbolon::office
