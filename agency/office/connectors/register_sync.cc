#include "office/connectors/register_sync.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/patience.h"
#include "identity/canonical/register_number.h"
#include "office/connectors/event_reader.h"
#include "office/vault/maintenance/check_store.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/filings.h"

namespace symbolon::office {
namespace {

constexpr int kWaitForOpenCrvsMs = 30'000;
constexpr size_t kVersionsAtOnce = 1000;

template <typename F>
auto AskWhileBusy(const F& ask) {
  Patience patience(kWaitForOpenCrvsMs);
  while (true) {
    auto answer = ask();
    if (!absl::IsUnavailable(answer.status()) || !patience.Wait()) return answer;
  }
}

class RegisterSync {
 public:
  // With `catch_up`, it follows only sealed events. The value says which seals the vault has followed already.
  RegisterSync(Vault& vault, const OpenCrvsEvents& events, OpenCrvsClient& client, const SyncOptions& options,
               SyncSummary& summary, std::optional<SealsRead> catch_up = std::nullopt)
      : vault_(vault),
        events_(events),
        client_(client),
        options_(options),
        summary_(summary),
        catch_up_(catch_up) {}

  absl::Status Run() {
    ASSIGN_OR_RETURN(const RecordId next_id, vault_.records().NextId());
    listed_.resize(next_id.value());
    if (options_.open_registrar) {
      ASSIGN_OR_RETURN(queue_, EventQueue::Open(vault_));
    }
    RETURN_IF_ERROR(FinishWhatWasBegun());
    if (options_.attest_revoked) RETURN_IF_ERROR(Follow({}));  // It counts even if no event is read.
    for (const EventForm& form : events_.settings().forms) RETURN_IF_ERROR(Compare(form));
    // What the service could not do may be done by now.
    if (queue_) RETURN_IF_ERROR(queue_->RetryProblems());
    return options_.since || catch_up_ ? absl::OkStatus() : CountNotListed();
  }

 private:
  // After a kill the vault may agree with OpenCRVS, and the ledger not know it yet.
  absl::Status FinishWhatWasBegun() {
    Reconciled begun;
    ASSIGN_OR_RETURN(const std::vector<RecordId> pending, vault_.outbox().Pending());
    for (const RecordId first : pending) {
      const absl::StatusOr<VaultBatch> batch = vault_.outbox().PendingBatch(first);
      if (absl::IsNotFound(batch.status())) continue;  // the service was faster
      RETURN_IF_ERROR(batch.status());
      for (const HeldRecord& held : batch->records) ++(held.replaces ? begun.corrected : begun.published);
    }
    ASSIGN_OR_RETURN(const std::vector<DueChange> due, vault_.outbox().Due(kVersionsAtOnce));
    for (const DueChange& change : due) ++(change.successor ? begun.corrected : begun.revoked);
    if (begun.changes() == 0) return absl::OkStatus();
    RETURN_IF_ERROR(Follow({}));
    summary_.records = begun;
    return absl::OkStatus();
  }

  absl::Status Compare(const EventForm& form) {
    EventSearch search{.event = form.event, .changed_since = options_.since};
    while (true) {
      ASSIGN_OR_RETURN(const std::vector<ListedEvent> page,
                       AskWhileBusy([&] { return client_.NextPage(search); }));
      if (page.empty()) return absl::OkStatus();
      std::vector<std::string> to_read;
      for (const ListedEvent& event : page) {
        if (event.status != "REGISTERED" && event.registration_number.empty()) continue;
        ++summary_.registered;
        if (catch_up_ == SealsRead::kByActions && !event.has_seal_flag) continue;
        ASSIGN_OR_RETURN(const bool read, MustRead(*form.type, event));
        if (read) to_read.push_back(event.id);
      }
      if (!to_read.empty()) RETURN_IF_ERROR(Follow(to_read));

      options_.on_progress(summary_.registered, summary_.registered + search.left);
    }
  }

  absl::StatusOr<bool> MustRead(const identity::RecordType& type, const ListedEvent& event) {
    const auto number = identity::RegisterNumberInParts(event.registration_number);
    if (!number.ok()) return true;  // and say what is wrong
    ASSIGN_OR_RETURN(const std::optional<RecordId> newest, vault_.search().Newest(type, *number));
    if (newest && newest->value() < listed_.size()) listed_[newest->value()] = true;
    ASSIGN_OR_RETURN(const std::optional<Version> version, FindRegistration(vault_, type, *number));
    const bool may_differ =
        event.changed_after_registration || event.has_seal_flag || event.status != "REGISTERED";
    if (!version && !options_.publish_new) {
      ++summary_.left_out;
      // A table may have published it without its zeros, or it is filed under another number or office by now.
      return newest || (may_differ && Filings(vault_).is_used());
    }
    return !version || may_differ ? true : TagLimits(vault_).AwaitsSeal(type, *number);
  }

  // The batch key is held for one page, so that the service has its turn in between.
  absl::Status Follow(const std::vector<std::string>& ids) {
    std::unique_ptr<Registrar> registrar;
    if (options_.open_registrar) {
      ASSIGN_OR_RETURN(registrar, options_.open_registrar());
    }
    Reconciler reconciler = registrar ? Reconciler(vault_, events_, *registrar, summary_.records)
                                      : Reconciler(vault_, events_, *options_.ledger, summary_.records);
    RETURN_IF_ERROR(reconciler.Begin(options_.attest_revoked));
    EventReader reader(vault_, events_, client_, /*is_dry_run=*/!registrar);
    EventProblems problems;
    for (const std::string& id : ids) {
      absl::StatusOr<RegisteredEvent> found = AskWhileBusy([&] { return reader.Read(id); });
      if (ConcernsAllEvents(found.status())) return found.status();
      if (!found.ok()) {
        problems[id] = std::string(found.status().message());
        continue;
      }
      if (catch_up_ && found->is_sealed != true) continue;
      for (const std::string& action : found->other_actions) ++summary_.other_actions[action];
      if ((found->undecided || !found->seal_doubt.empty()) && queue_)
        RETURN_IF_ERROR(queue_->Add(id, NowMs()));
      RETURN_IF_ERROR(reconciler.Take(id, *std::move(found), options_.publish_new));
    }
    RETURN_IF_ERROR(reconciler.Finish());
    // The catch-up has done its work once it has read an event, and must not fail for that event's older problems.
    if (!catch_up_) problems.insert(reconciler.problems().begin(), reconciler.problems().end());
    for (const auto& [id, problem] : problems) {
      if (queue_) RETURN_IF_ERROR(queue_->Add(id, NowMs()));
    }
    summary_.problems.merge(problems);
    return absl::OkStatus();
  }

  absl::Status CountNotListed() {
    const std::vector<EventForm>& forms = events_.settings().forms;
    for (RecordId last{};;) {
      ASSIGN_OR_RETURN(const std::vector<DueChange> valid, vault_.records().Valid(last, kVersionsAtOnce));
      if (valid.empty()) return absl::OkStatus();
      last = valid.back().id;
      for (const DueChange& version : valid) {
        if (version.id.value() >= listed_.size() || listed_[version.id.value()]) continue;
        const absl::StatusOr<HeldRecord> held = vault_.records().Record(version.id);
        if (absl::IsNotFound(held.status())) continue;  // its time is over
        RETURN_IF_ERROR(held.status());
        if (std::ranges::find(forms, held->record.type, &EventForm::type) != forms.end())
          ++summary_.not_listed;
      }
    }
  }

  Vault& vault_;
  const OpenCrvsEvents& events_;
  OpenCrvsClient& client_;
  const SyncOptions& options_;
  SyncSummary& summary_;
  const std::optional<SealsRead> catch_up_;
  std::unique_ptr<EventQueue> queue_;  // null when nothing is changed
  std::vector<bool> listed_;           // by id, of the versions that were there at the start
};

}  // namespace

absl::Status SyncWithOpenCrvs(Vault& vault, const OpenCrvsEvents& events, OpenCrvsClient& client,
                              const SyncOptions& options, SyncSummary& summary) {
  ASSIGN_OR_RETURN(const SealsRead seals_read, CheckStore(vault).WhichSealsWereRead());
  ASSIGN_OR_RETURN(const RecordId next, vault.records().NextId());
  RETURN_IF_ERROR(RegisterSync(vault, events, client, options, summary).Run());
  if (seals_read == SealsRead::kAll || !options.open_registrar) return absl::OkStatus();
  // Earlier releases passed over seals, and a search for recent changes would never find those again.
  if (options.since && next != kFirstRecord) {
    SyncOptions all = options;
    all.since.reset();
    all.publish_new = false;
    SyncSummary sealed;
    RETURN_IF_ERROR(RegisterSync(vault, events, client, all, sealed, seals_read).Run());
    summary.records.restricted += sealed.records.restricted;
    summary.problems.insert(sealed.problems.begin(), sealed.problems.end());
    if (!sealed.problems.empty()) return absl::OkStatus();
  }
  return CheckStore(vault).NoteSealsRead();
}

}  // namespace symbolon::office
