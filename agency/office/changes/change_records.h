#pragma once
// Changes individual records at a user's request. Each function reads the vault, gets a plan from office/rules/, and
// passes the plan to the executor.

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

// Asks the user to confirm a change that has passed all checks except a second clerk's approval. `next` is the new
// version, or null. `outcome.successor` is not set yet. If the callback releases the signing lock
// (Registrar::WithoutKey), the change is planned again, and fails if its records have changed meanwhile.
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

// Wraps ChangeRecords as a Mutation for a WriteQueue. It asks for no confirmation.
class RecordMutation : public Mutation {
 public:
  explicit RecordMutation(RecordChange change) : change_(std::move(change)) {}

  bool attests() const override { return change_.act == Act::kCorrect || change_.act == Act::kReissue; }
  absl::StatusOr<Decided> Prepare(Registrar& registrar, Vault& vault) override;
  absl::Status Finish(Vault& vault, absl::Status applied) override;
  // Makes later calls of Prepare fail if the records change from now on.
  absl::Status BindToRevision(Vault& vault);
  const ChangeOutcome& outcome() const { return outcome_; }

 protected:
  RecordChange change_;

 private:
  ChangeOutcome outcome_;
};

// Approves a request of ChangeRecords as the vault's actor, and carries it out in the name of the clerk who has asked.
absl::StatusOr<ChangeOutcome> ApproveChange(Registrar& registrar, Vault& vault, uint64_t request,
                                            const AskAboutChange& ask = nullptr);

// Revokes the duplicates `ids`, and names `survivor`, the attestation of the record that stays, as their successor. If
// the survivor belongs to another office, only the ledger validates it. A survivor in this vault inherits the
// duplicates' restriction and the causes of their suspensions. `revision` is as in RecordChange.
absl::StatusOr<ChangeOutcome> RevokeAsDuplicates(Registrar& registrar, Vault& vault,
                                                 const std::vector<RecordId>& ids, AttestationNumber survivor,
                                                 std::optional<uint64_t> revision, const AskAboutChange& ask);

// Sends the status changes to the ledger in one transaction, whether or not the vault has the records. The ledger
// accepts all changes or none. Repeating the call after a crash updates the vault from the ledger, even if the ledger
// refuses the repeated transaction.
absl::StatusOr<api::Submitted> SetStatus(Registrar& registrar, Vault& vault,
                                         const std::vector<ledger::StatusChange>& changes);

// Hides a record from all other offices, or shows it again. It needs neither the network nor the batch key.
absl::Status RestrictRecord(Vault& vault, RecordId id, bool is_restricted,
                            std::optional<KeyedAct> keyed = {});

// Allows publishing the rows that are held back because a batch is missing from the vault. It needs the same approval
// as a reinstatement.
absl::Status ReleaseHeldRows(Registrar& registrar, const RowHold& hold);

// Records that OpenCRVS has revoked a registration. From now on, the registration gets no paper credential, and tables
// do not publish it. The call needs no network, and changes no status.
absl::Status NoteRevocation(Vault& vault, const identity::RecordType& type, ByteView number);

}  // namespace symbolon::office
