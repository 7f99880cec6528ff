#include "app/core/context.h"

#include <unistd.h>

#include <filesystem>

#include "app/core/kept_call.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"
#include "office/notices/courier.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/log/repeated_readings.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

// Clerks may have been added or removed since the caller was authenticated.
absl::StatusOr<office::Actor> CurrentActor(office::Vault& vault, const Principal& caller) {
  office::Staff staff(vault);
  RETURN_IF_ERROR(staff.CheckLogIn(caller.actor()));
  if (caller.actor().stamp.empty() && caller.channel() == Channel::kDesk) {
    ASSIGN_OR_RETURN(const bool needs_login, staff.NeedsLogIn());
    if (needs_login) return office::LogInNeeded("this office has clerks: log in");
  }
  return office::Offices(vault).ActFor(caller.actor(), caller.office_code());
}

}  // namespace

absl::StatusOr<bool> HasLostAttestations(Context& context) {
  RETURN_IF_ERROR(context.OpenProfile());
  if (context.profile().vault_url.empty()) return false;
  const CallOptions& call = context.options();
  ASSIGN_OR_RETURN(const auto vault, context.connections().LeaseVault(context.profile(), call.ask_passphrase,
                                                                      /*create=*/false, call.vault_key.get(),
                                                                      /*from_reserve=*/true));
  ASSIGN_OR_RETURN(const auto state, context.connections().watch().Check(context.profile(), *vault));
  ASSIGN_OR_RETURN(const bool is_settled,
                   state.last_lost == 0 ? true : vault->network().KnowsBatchIn(state.last_lost));
  return !is_settled;
}

absl::Status WarnOfRecovery(office::Vault& vault, const Note& warn) {
  office::RecoveryNotes notes(vault);
  ASSIGN_OR_RETURN(const auto ids, notes.Undecided());
  ASSIGN_OR_RETURN(const auto holds, notes.Holds());
  if (!ids.empty() || !holds.empty())
    warn("warning: a recovery waits for your decisions: symbolon records waiting");
  return absl::OkStatus();
}

absl::Status Context::OpenProfile() {
  if (profile_) return absl::OkStatus();
  ASSIGN_OR_RETURN(profile_, connections_.Profile());
  return absl::OkStatus();
}

absl::Status Context::OpenVault(VaultNeeds needs) {
  if (vault_) return absl::OkStatus();
  RETURN_IF_ERROR(OpenProfile());
  const bool from_reserve = caller_.channel() == Channel::kBackground || policy_.Has(kIsUrgent);
  // A publication with the wrong profile fails, and must leave no empty vault behind.
  if (policy_.right == Right::kPublish && profile().role != "registrar" && profile().batch_key_id == 0)
    needs.create = false;
  ASSIGN_OR_RETURN(auto lease, connections_.LeaseVault(profile(), options_.ask_passphrase, needs.create,
                                                       options_.vault_key.get(), from_reserve));
  if (!needs.any_network) {
    ASSIGN_OR_RETURN(const Bytes genesis, files::ReadWholeFile(profile().genesis_file, kMaxGenesisBytes));
    RETURN_IF_ERROR(lease->network().CheckNetwork(ledger::NetworkId(genesis)));
  }
  if (!is_current_ && !needs.even_if_rolled_back) {
    RETURN_IF_ERROR(connections_.watch().Check(profile(), *lease).status());
    is_current_ = true;
  }
  ASSIGN_OR_RETURN(office::Actor actor, CurrentActor(*lease, caller_));
  vault_.emplace(std::move(lease),
                 office::Author{.actor = std::move(actor),
                                .why = options_.why,
                                .lapse_guard = options_.keeps_requests ? &watch_ : nullptr});
  if (policy_.Has(kChangesStaff)) RETURN_IF_ERROR(watch_.Begin(vault()));
  // The desk shows this on its start page, and `records waiting` lists it.
  const bool warns = caller_.channel() == Channel::kTerminal && policy_.name != "records waiting";
  return warns ? WarnOfRecovery(vault(), options_.warn) : absl::OkStatus();
}

absl::Status Context::OpenRegistrar(bool moves_vault) {
  if (registrar_) return absl::OkStatus();
  RETURN_IF_ERROR(OpenVault());
  ASSIGN_OR_RETURN(registrar_, NewRegistrar(moves_vault));
  return absl::OkStatus();
}

absl::StatusOr<std::unique_ptr<office::Registrar>> Context::NewRegistrar(bool moves_vault) {
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile()));
  const office::RegistrarOptions settings{connections_.options().retry_for_ms, options_.note, moves_vault};
  ClientProfile with_warnings = profile();
  // Other callers read what this program prints.
  if (caller_.channel() == Channel::kDesk || caller_.channel() == Channel::kService) {
    with_warnings.note = [this](const std::string& text) {
      connections_.options().note(text);
      options_.warn(text);
    };
  }
  ASSIGN_OR_RETURN(auto opened, office::Registrar::Open(with_warnings, vault(), std::move(client), settings));
  if (policy_.audit == Audit::kChange) RETURN_IF_ERROR(watch_.Begin(vault()));
  return opened;
}

void Context::CloseVault() {
  registrar_.reset();
  vault_.reset();
}

absl::StatusOr<std::shared_ptr<api::Client>> Context::Nodes() {
  RETURN_IF_ERROR(OpenProfile());
  return connections_.LeaseNodes(profile());
}

absl::Status Context::NoteShown(const std::vector<RecordId>& ids, ShownAs shown_as) {
  if (policy_.audit == Audit::kSearch) shown_as = ShownAs::kFound;
  std::vector<RecordId> unlogged = ids;
  std::erase_if(unlogged, [&](RecordId id) { return logged_.contains(id) && logged_.at(id) >= shown_as; });
  if (unlogged.empty() && !ids.empty()) return absl::OkStatus();
  office::Act act = office::Act::kList;
  if (shown_as == ShownAs::kFound) act = office::Act::kSearch;
  if (shown_as == ShownAs::kOpened) act = office::Act::kView;
  const std::string_view detail = shown_as == ShownAs::kListed ? policy_.name : "";
  // Without ids, nothing tells whether two openings were about the same person.
  const bool may_repeat = caller_.channel() == Channel::kDesk && shown_as != ShownAs::kFound &&
                          (!ids.empty() || shown_as == ShownAs::kListed);
  RETURN_IF_ERROR(may_repeat ? office::NoteReadingOnce(vault(), act, unlogged, detail, NowMs())
                             : vault().log().NoteReading(act, unlogged, detail));
  for (const RecordId id : unlogged) logged_[id] = shown_as;
  return absl::OkStatus();
}

absl::Status Context::Submit(office::Mutation& mutation) {
  office::WriteQueue* const queue = registrar_ ? nullptr : connections_.queue();
  if (queue == nullptr) {
    RETURN_IF_ERROR(OpenRegistrar());
    return office::ApplyAlone(registrar(), vault(), mutation);
  }
  ASSIGN_OR_RETURN(mutation.author, Author());
  mutation.warn = options_.warn;
  CloseVault();
  WatchedMutation watched(mutation, watch_);
  return queue->Run(watched);
}

absl::Status Context::WithTurn(const office::TurnWork& work) {
  if (office::WriteQueue* const queue = connections_.queue()) {
    ASSIGN_OR_RETURN(const office::Author author, Author());
    return queue->WithTurn(author, work, options_.warn);
  }
  RETURN_IF_ERROR(OpenVault());
  ASSIGN_OR_RETURN(const auto own, NewRegistrar());
  return work(*own, vault());
}

absl::StatusOr<office::Author> Context::Author() {
  const bool is_plain_token = caller_.channel() == Channel::kService && caller_.office_code().empty();
  if (is_plain_token && !is_current_) is_current_ = connections_.IsVaultCurrent();
  if (!is_plain_token || !is_current_) RETURN_IF_ERROR(OpenVault());
  return vault_ ? vault().log().author() : office::Author{caller_.actor(), options_.why};
}

absl::Status Context::Confirm(bool yes, const std::string& question) const {
  if (yes) return absl::OkStatus();
  if (options_.confirm) return options_.confirm(question);
  return absl::FailedPreconditionError("not done: there is no terminal to ask at. To go on, add --yes. " +
                                       question);
}

// A server leaves its frequent calls to the periodic watch. The ledger shows a lost registration anyway.
absl::Status Context::RememberChange() {
  const bool is_frequent = policy_.Has(kIsFrequent) || caller_.channel() == Channel::kBackground;
  if (!is_current_ || policy_.audit != Audit::kChange || (is_frequent && connections_.options().is_server))
    return absl::OkStatus();
  registrar_.reset();
  RETURN_IF_ERROR(OpenProfile());
  if (profile().vault_url.empty()) return absl::OkStatus();
  RETURN_IF_ERROR(OpenVault({.any_network = true}));
  return office::Fallback(vault()).Remember();
}

void Context::Keep(Json request) {
  kept_request_ = std::move(request);
  kept_at_ms_ = NowMs();
}

// A repeated call makes no new request, and the old one has its call already.
absl::Status Context::KeepCall() {
  RETURN_IF_ERROR(OpenVault());
  ASSIGN_OR_RETURN(auto made, office::Approvals(vault(), NowMs()).Requests());
  std::erase_if(made, [&](const office::ApprovalRequest& one) {
    return one.asker.stamp != caller_.actor().stamp || one.time_ms < kept_at_ms_;
  });
  if (made.size() != 1) return absl::OkStatus();
  const office::ApprovalRequest& asked = made[0];
  // Words may find another record tomorrow.
  if (kept_request_.contains("words") && asked.intent.records.count() == 1) {
    ASSIGN_OR_RETURN(const office::Version version, vault().records().Get(asked.intent.records.First(1)[0]));
    kept_request_.update({{"words", ""}, {"published", ""}, {"attestation", AttestationText(version)}});
  }
  KeptCall call{std::string(policy_.name), Json::object(), options_.why.ground, options_.why.reason};
  for (const auto& [name, value] : kept_request_.items()) {
    if (value != Json("")) call.request[name] = value;
  }
  return call.Store(vault(), asked);
}

// The act is over, so a failure here changes no result. Outdated requests then lapse when they are next listed.
absl::Status Context::ReportOnRequests(absl::Status result) {
  const bool has_asked = ReasonOf(result) == "approval_needed", is_about_staff = policy_.Has(kChangesStaff);
  const bool may_have_asked = has_asked || (is_about_staff && result.ok());
  if ((!watch_.has_requests() && !may_have_asked) || (!vault_ && IsAway(result))) return result;
  registrar_.reset();
  if (!OpenVault({.any_network = true}).ok()) return result;
  if (watch_.has_requests()) watch_.ReportLapses(vault(), is_about_staff).IgnoreError();
  if (!may_have_asked) return result;
  const std::string remark = watch_.ReportLackOfApprovers(vault(), /*may_repeat=*/has_asked).value_or("");
  if (remark.empty()) return result;
  if (has_asked)
    return WithReason(absl::Status(result.code(), std::string(result.message()) + ". " + remark),
                      "approval_needed");
  if (!options_.remark) options_.warn("warning: " + remark);
  return result;
}

absl::Status Context::Finish(absl::Status result) {
  // If this fails, the author can still repeat the call.
  if (!kept_request_.is_null() && ReasonOf(result) == "approval_needed") KeepCall().IgnoreError();
  if (policy_.audit == Audit::kSearch && vault_ && logged_.empty())
    RETURN_IF_ERROR(NoteShown({}, ShownAs::kFound));
  // A new record may show that somebody has fled whose notice lies in an outbox. A server leaves that to its periodic exchange.
  if (policy_.Has(kAddsPeople) && vault_ && !connections_.options().is_server) {
    const absl::Status recalled = office::RecallProtectedNotices(profile(), vault());
    if (!recalled.ok())
      options_.warn("warning: run `symbolon notices exchange` before the outbox is carried away: " +
                    std::string(recalled.message()));
  }
  result = ReportOnRequests(std::move(result));
  if (result.ok()) RememberChange().IgnoreError();  // The change is made, so the call has succeeded.
  CloseVault();
  // A connection that has failed may wait long before it tries again.
  if (IsAway(result)) connections_.CloseIdle();
  return result;
}

absl::Status CheckCanWrite(const std::string& file) {
  const std::filesystem::path folder = std::filesystem::path(file).parent_path() / ".";
  if (access(file.c_str(), F_OK) == 0 || access(folder.c_str(), W_OK) == 0) return absl::OkStatus();
  return absl::ErrnoToStatus(errno, "writing " + file);
}

}  // namespace symbolon::app
