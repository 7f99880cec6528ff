#pragma once
// Brings the vault and the ledger in line with OpenCRVS's events. Only an event's present state counts, so events may be
// given repeatedly and in any order. Interrupted work is finished when its event is given again.
// The rules are in office/rules/registration.h.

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

// Returns the newest version with exactly this number, or one that was erased and may have had it.
absl::StatusOr<std::optional<Version>> FindRegistration(Vault& vault, const identity::RecordType& type,
                                                        ByteView number);

// Processes up to 1,000 events: call Begin, Take for each, and Finish. Read the events while the registrar is open, or
// another program may act on a later state first. Not thread-safe.
class Reconciler {
 public:
  // All arguments must outlive the reconciler.
  Reconciler(Vault& vault, const OpenCrvsEvents& events, Registrar& registrar, Reconciled& done)
      : vault_(vault), events_(events), ledger_(registrar.client()), registrar_(&registrar), done_(done) {}
  // This constructor makes a dry run: `done` counts what would be done.
  Reconciler(Vault& vault, const OpenCrvsEvents& events, api::Client& ledger, Reconciled& done)
      : vault_(vault), events_(events), ledger_(ledger), registrar_(nullptr), done_(done) {}

  // `attest_revoked` is the office's lasting confirmation that registrations are attested even if they arrive revoked.
  absl::Status Begin(bool attest_revoked = false);
  absl::Status Take(const std::string& event, RegisteredEvent found, bool publish_new = true);
  // Carries out what Take has gathered. After an error, the events must be given again.
  absl::Status Finish();

  const EventProblems& problems() const { return problems_; }

 private:
  struct Waiting {
    std::string event;
    RegisteredEvent found;
    Comparison known;
  };
  // What is to be done in the name of one office.
  struct Work {
    ChangePlan plan;  // every change except new versions
    std::vector<AttestationNumber> to_suspend;
    // The records to attest, by batch. Valid ones come last, because the others may hold them back.
    std::map<std::pair<RegisteredEvent::State, std::string_view>, std::vector<Waiting>, std::greater<>>
        batches;
  };

  absl::StatusOr<RegistrationState> ReadState(RegisteredEvent& found);
  absl::StatusOr<uint64_t> SetStatus(const std::vector<AttestationNumber>& attestations,
                                     ledger::Status status, ChangePlan& plan);
  void Gather(Waiting waiting, Work& work);
  absl::StatusOr<std::optional<HeldRecord>> VersionOf(const Waiting& waiting, Reconciled& done);
  absl::Status FollowSeal(bool is_sealed, const StoredVersion& stored);
  absl::Status Publish(const std::vector<Waiting>& batch, std::optional<OfficeId> office,
                       const ApplyStep& step);

  Vault& vault_;
  const OpenCrvsEvents& events_;
  api::Client& ledger_;
  Registrar* const registrar_;
  Reconciled& done_;
  bool attests_revoked_ = false;
  // The connector's own office comes last, because it may be closed.
  std::map<std::optional<OfficeId>, Work, std::greater<>> work_;
  std::set<std::pair<const identity::RecordType*, Bytes>> gathered_numbers_;
  EventProblems problems_;
};

}  // namespace symbolon::office
