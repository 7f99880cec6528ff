#include "app/connectors/operations.h"

#include <fmt/format.h>

#include <functional>

#include "app/core/context.h"
#include "client/files.h"
#include "office/connectors/paper_credential.h"
#include "office/connectors/register_sync.h"
#include "office/connectors/watched_folder.h"
#include "office/vault/approvals/approvals.h"

namespace symbolon::app {
namespace {

constexpr char kFlagWithheld[] =
    "OpenCRVS does not tell this client whether an event is sealed. A published record is then restricted "
    "only by restrict_actions, and a new one is published as restricted if there is a sign of a seal. "
    "Without the scope "
    "record.search, one that is sealed as it is registered gets permanent look-up tags. Give the client that "
    "scope for all areas and for sealed records, and run `symbolon office sync`.";
constexpr char kSealedExcluded[] =
    "This client's scope record.search leaves out sealed records, so a record that OpenCRVS seals after its "
    "publication is not restricted here. Remove that filter in OpenCRVS, and run `symbolon office sync` "
    "without --since.";

void WarnOfUnattested(Context& context, const office::Reconciled& done) {
  if (done.revoked_unconfirmed == 0) return;
  context.options().warn(fmt::format(
      "Revoked registrations that were never published: {}. Look-ups do not find them, and the same person "
      "can be registered anew, until they are attested, which is permanent. Confirm that once: "
      "`symbolon office sync` with --attest-revoked.",
      done.revoked_unconfirmed));
}

}  // namespace

// A connector keeps taking triggers while its vault moves to a successor network. Its registrars check the network.
constexpr VaultNeeds kConnectorsVault{.any_network = true};

absl::StatusOr<Done> CheckConnector::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault(kConnectorsVault));
  ASSIGN_OR_RETURN(const office::ApprovalRules rules, office::Approvals(context.vault(), NowMs()).Rules());
  if (!rules.empty())
    context.options().warn("the office's rules for approval are for people: a connector needs none");
  return Done();
}

absl::StatusOr<OpenEventQueue::Reply> OpenEventQueue::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault(kConnectorsVault));
  ASSIGN_OR_RETURN(auto queue, office::EventQueue::Open(context.vault()));
  queue->FollowKey(std::bind_front(&Connections::CurrentVaultKey, &context.connections()));
  return Reply{{}, std::move(queue)};
}

absl::StatusOr<ForgetEvent::Reply> ForgetEvent::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const auto queue, office::EventQueue::Open(context.vault()));
  RETURN_IF_ERROR(queue->Forget(event));
  return Reply{event};
}

absl::StatusOr<SyncReply> FollowEvents::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault(kConnectorsVault));
  Reply reply;
  const office::OpenRegistrar open_registrar = [&] { return context.NewRegistrar(); };
  const bool has_warned = worker.has_missed_flag();
  reply.stopped = worker.Work(context.vault(), open_registrar, reply);
  if (!has_warned && worker.has_missed_flag()) context.options().warn(kFlagWithheld);
  WarnOfUnattested(context, reply.records);
  return reply;
}

absl::StatusOr<SyncReply> SyncRegister::Run(Context& context) const {
  ASSIGN_OR_RETURN(const auto events, office::OpenCrvsEvents::Create(settings.country));
  RETURN_IF_ERROR(context.OpenVault());
  RETURN_IF_ERROR(WarnOfRecovery(context.vault(), context.options().warn));
  const std::string question = fmt::format(
      "Records will be suspended, reinstated and corrected as OpenCRVS says.{} --check counts them first.",
      no_new ? "" : " Every registration that the vault lacks will be published, however old it is.");
  RETURN_IF_ERROR(context.Confirm(yes || check, question));
  ASSIGN_OR_RETURN(const auto nodes, check ? context.Nodes() : std::shared_ptr<api::Client>());
  office::SyncOptions options{nullptr, nodes.get(), /*publish_new=*/!no_new, since, attest_revoked};
  if (!check) options.open_registrar = [&] { return context.NewRegistrar(); };
  options.on_progress = std::bind_front(context.options().progress, "comparing");
  office::OpenCrvsClient client(settings);
  Reply reply;
  reply.stopped = office::SyncWithOpenCrvs(context.vault(), *events, client, options, reply);
  if (client.search_excludes_sealed()) context.options().warn(kSealedExcluded);
  if (reply.records.untagged > 0) {
    context.options().warn(
        fmt::format("Records that have no look-up tags yet, because OpenCRVS's search has not told whether "
                    "they are sealed: {}. "
                    "The connector tags them later, and so does `symbolon office sync` without --since.",
                    reply.records.untagged));
  }
  WarnOfUnattested(context, reply.records);
  return reply;
}

absl::StatusOr<Done> SignPaperStatuses::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault(kConnectorsVault));
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(const auto due, vault.outbox().DueLists());
  if (context.profile().status_lists_url.empty() || (only_if_due && due.empty())) return Done();
  absl::Status status = context.OpenRegistrar();
  if (status.ok())
    status = office::PublishStatusLists(context.registrar(), vault, office::WhichLists::kNeeded).status();
  RETURN_IF_ERROR(Annotate(status, "printed codes keep their old status until the lists are signed"));
  return Done();
}

absl::StatusOr<IssuePaperCredential::Reply> IssuePaperCredential::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault(kConnectorsVault));
  const auto view = [&](RecordId id) { return context.View(id).status(); };
  ASSIGN_OR_RETURN(std::string credential,
                   office::IssueForPaper(context.vault(), signer, office::ListsOf(context.profile()), request,
                                         static_cast<int64_t>(NowMs() / 1000), wrong_requests, view));
  return Reply{std::move(credential)};
}

absl::StatusOr<PublishWatchedFile::Reply> PublishWatchedFile::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenRegistrar());
  const auto view = [&](const std::vector<office::Twice>& twice) {
    return context.View(IdsIn(twice), IfWithheld::kNumberOnly).status();
  };
  ASSIGN_OR_RETURN(const auto done, folder.Publish(file, context.registrar(), context.vault(), view));
  return Reply{done.refused == 0 && !done.held,
               done.attested,
               done.unchanged,
               done.refused,
               Path(file).filename().string(),
               done.refused_file,
               done.twice_file,
               done.warnings_file,
               done.held,
               done.past_limit_case};
}

}  // namespace symbolon::app
