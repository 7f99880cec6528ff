#pragma once
// Changes single records for a person. Each function reads the vault, asks the rules, and gives the plan to the executor.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "office/executor/begin.h"
#include "office/executor/executor.h"
#include "office/model/act.h"
#include "office/model/given_record.h"
#include "office/rules/admit.h"
#include "office/rules/decide.h"

namespace symbolon::office {

// Asks a person to confirm a change that only the approval rules can still stop. `next` is the new version,
// or null. `outcome` has no successor yet. If the callback releases the batch key (Registrar::WithoutKey),
// the change is decided anew.
using AskAboutChange =
    std::function<absl::Status(const ChangeOutcome& outcome, const identity::Record* next)>;

// Carries out the change under the approval rules, for all named records or for none. Call BeginChange first.
absl::StatusOr<ChangeOutcome> ChangeRecords(Registrar& registrar, Vault& vault, const RecordChange& change,
                                            const AskAboutChange& ask = nullptr);

struct CorrectionPreview {
  HeldRecord next;
  ChangeOutcome outcome;
  Admission admission;
};
// Decides a correction as ChangeRecords would, and changes nothing. It needs no network.
absl::StatusOr<CorrectionPreview> PreviewCorrection(Vault& vault, const RecordChange& change);

// Returns the warnings about a change as sentences.
std::vector<RecordProblem> WarningsOfChange(const ChangeOutcome& outcome);

// ChangeRecords as a mutation, for a WriteQueue. It asks no question.
class RecordMutation : public Mutation {
 public:
  explicit RecordMutation(RecordChange change) : change_(std::move(change)) {}

  bool attests() const override { return change_.act == Act::kCorrect || change_.act == Act::kReissue; }
  absl::StatusOr<Decided> Prepare(Registrar& registrar, Vault& vault) override;
  absl::Status Finish(Vault& vault, absl::Status applied) override;
  const ChangeOutcome& outcome() const { return outcome_; }

 protected:
  RecordChange change_;

 private:
  ChangeOutcome outcome_;
};

// Approves a request of ChangeRecords as the vault's actor, and carries it out in the name of the clerk who has asked.
absl::StatusOr<ChangeOutcome> ApproveChange(Registrar& registrar, Vault& vault, uint64_t request,
                                            const AskAboutChange& ask = nullptr);

// Revokes the versions with these ids, and names the attestation `survivor` as their successor. If that is another office's,
// only the ledger judges it. A survivor in this vault takes over their restriction and the causes of their suspensions.
absl::StatusOr<ChangeOutcome> EndDuplicates(Registrar& registrar, Vault& vault,
                                            const std::vector<RecordId>& ids, AttestationNumber survivor,
                                            const AskAboutChange& ask);

// Sends one transaction, whether or not the vault has the records. The ledger takes all changes or none. After a crash, the
// same call updates the vault from the ledger, even if the ledger refuses the repeated transaction.
absl::StatusOr<api::Submitted> SetStatus(Registrar& registrar, Vault& vault,
                                         const std::vector<ledger::StatusChange>& changes);

// Hides a record from all other offices, or shows it again. It needs neither the network nor the batch key.
absl::Status RestrictRecord(Vault& vault, RecordId id, bool is_restricted);

// Lets the rows that wait because of a lost batch be published. The approval rules for reinstating apply.
absl::Status ReleaseHeldRows(Registrar& registrar, const RowHold& hold);

// Notes that OpenCRVS has revoked a registration: from now on it gets no paper credential, and tables do not publish it.
// This needs no network, and changes no status.
absl::Status NoteRevocation(Vault& vault, const identity::RecordType& type, ByteView number);

}  // namespace symbolon::office
