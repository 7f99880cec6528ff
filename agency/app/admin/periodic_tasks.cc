#include "app/admin/periodic_tasks.h"

#include <algorithm>
#include <utility>

#include "app/admin/outbox_sender.h"
#include "app/core/connections.h"
#include "app/core/context.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "ledger/entries/batch_limits.h"
#include "office/executor/begin.h"
#include "office/executor/publish_lists.h"
#include "office/notices/courier.h"
#include "office/notices/inbox.h"
#include "office/tagging/tag_published.h"
#include "office/vault/recovery/scheduled_backups.h"
#include "office/vault/search/search_index.h"

namespace symbolon::app {
namespace {

// Each run is one call, by a connector of this name that has only the operation's right.
template <typename Operation>
PeriodicTask::Work Repeated(Application& application, const char* name, Operation request,
                            const CallOptions& options) {
  return [&application, name, request = std::move(request), options](const absl::Notification& ends) mutable {
    if constexpr (requires { request.wait_for_shutdown; })
      request.wait_for_shutdown = [&ends](absl::Duration time) {
        return ends.WaitForNotificationWithTimeout(time);
      };
    const auto reply =
        application.Call(Principal::Connector(name, {Operation::kPolicy.right}), request, options);
    if constexpr (requires { request.last; }) request.last = reply.value_or(request.last);
    return reply.status();
  };
}

// It rests until a search has needed the keys. The pause between the steps lets callers come first.
absl::Status AddSearchKeys(Connections& connections, const CallOptions& call,
                           const absl::Notification& ends) {
  ASSIGN_OR_RETURN(const ClientProfile profile, connections.Profile());
  const auto vault =
      connections.LeaseVault(profile, nullptr, /*create=*/false, call.vault_key.get(), /*from_reserve=*/true);
  if (!vault.ok()) return absl::OkStatus();
  office::SearchIndex index(**vault);
  if (index.Position().value_or(office::kFirstRecord) == office::kFirstRecord) return absl::OkStatus();
  return index.CatchUp([&](auto...) { return !ends.WaitForNotificationWithTimeout(absl::Milliseconds(100)); })
      .status();
}

// A vault that is locked or missing has no open connection here, so the last program that closes it deletes its log.
absl::Status PurgeErased(Connections& connections, const CallOptions& call) {
  ASSIGN_OR_RETURN(const ClientProfile profile, connections.Profile());
  const auto vault =
      connections.LeaseVault(profile, nullptr, /*create=*/false, call.vault_key.get(), /*from_reserve=*/true);
  return vault.ok() ? (*vault)->backups().PurgeErased() : absl::OkStatus();
}

// Health checks report a vault that is behind or away, so this is silent about those.
absl::Status WatchVault(Connections& connections, const CallOptions& call) {
  ASSIGN_OR_RETURN(const ClientProfile profile, connections.Profile());
  const auto vault =
      connections.LeaseVault(profile, nullptr, /*create=*/false, call.vault_key.get(), /*from_reserve=*/true);
  if (!vault.ok() || !connections.watch().Check(profile, **vault, std::chrono::seconds(0)).ok())
    return absl::OkStatus();
  const absl::Status remembered = office::Fallback(**vault).Remember();
  return absl::IsUnavailable(remembered) ? absl::OkStatus() : remembered;
}

}  // namespace

absl::StatusOr<BackUpIfDue::Reply> BackUpIfDue::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  Reply state = last;
  RETURN_IF_ERROR(office::BackUpIfDue(context.vault(), schedule, NowMs(), &state.erasures_stamp));
  return state;
}

absl::StatusOr<TagNewRecords::Reply> TagNewRecords::Run(Context& context) const {
  using std::chrono::steady_clock;
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Vault& vault = context.vault();
  const auto start = steady_clock::now();
  Reply state = last;
  if (start >= state.next_full_pass) state.done_below = office::kNoRecord;  // there may be new keys
  ASSIGN_OR_RETURN(state.seen, vault.records().NextId());
  if (office::IsBackgroundTaggingPaused(context.profile()) ||
      state.seen >= last.seen + ledger::kMaxBatchCount ||
      state.seen == std::max(state.done_below, office::kFirstRecord))
    return state;
  ASSIGN_OR_RETURN(auto client, Connect(context.profile()));
  ASSIGN_OR_RETURN(const auto registrar, office::Registrar::Open(context.profile(), vault, std::move(client),
                                                                 {.retry_for_ms = 5000}));
  RETURN_IF_ERROR(office::BeginPublishing(*registrar, vault).status());
  ASSIGN_OR_RETURN(const auto end, vault.records().NextId());
  bool is_whole = true;
  // What is published meanwhile comes first.
  const auto goes_on = [&](uint64_t, uint64_t) {
    const auto newest = vault.records().NextId().value_or(end);
    return is_whole = !wait_for_shutdown(absl::ZeroDuration()) &&
                      !office::IsBackgroundTaggingPaused(context.profile()) &&
                      newest < state.seen + ledger::kMaxBatchCount &&
                      (newest == end || steady_clock::now() < start + std::chrono::minutes(1));
  };
  RETURN_IF_ERROR(office::TagPublished(vault, *registrar, {state.done_below, goes_on}).status());
  if (is_whole && std::exchange(state.done_below, end) == office::kNoRecord)
    state.next_full_pass = steady_clock::now() + std::chrono::minutes(10);
  return state;
}

absl::StatusOr<PublishStatusLists::Reply> PublishStatusLists::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenRegistrar());
  if (context.profile().status_lists_url.empty()) {
    return absl::FailedPreconditionError(
        context.profile_file() +
        ": add the address under which everybody can read the lists, for example "
        "status_lists = \"https://id.example/statuslists\"");
  }
  ASSIGN_OR_RETURN(const uint64_t count, office::PublishStatusLists(context.registrar(), context.vault()));
  return Reply{count, context.profile().status_lists_url};
}

absl::StatusOr<Done> RenewStatusLists::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  if (!HasVault(context.profile())) return Done();
  const absl::Status opened = context.OpenVault({.any_network = true});
  if (ReasonOf(opened) == "passphrase_needed") return Done();
  RETURN_IF_ERROR(opened);
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(const auto lists, vault.outbox().SignedLists());
  // One list that stays due shows the office that renewing fails.
  const auto oldest = std::ranges::min_element(lists, {}, [](const auto& list) { return list.second; });
  const bool is_due = oldest != lists.end() && oldest->second + office::kListRenewedAfterMs < NowMs();
  if (is_due && oldest->second != 0) RETURN_IF_ERROR(vault.outbox().MarkListSigned(oldest->first, 0));
  if (!office::SignsLists(context.profile())) return Done();
  // It gives up at once, because clerks would wait for the batch key meanwhile.
  ASSIGN_OR_RETURN(auto client, Connect(context.profile(), /*timeout_ms=*/is_due ? 10'000 : 2000));
  if (!is_due && !office::AreListsBehind(*client, vault).value_or(false)) return Done();
  ASSIGN_OR_RETURN(const auto registrar,
                   office::Registrar::Open(context.profile(), vault, std::move(client), {.retry_for_ms = 0}));
  RETURN_IF_ERROR(office::PublishStatusLists(*registrar, vault, office::WhichLists::kOld).status());
  return Done();
}

absl::StatusOr<Done> ExchangeDueNotices::Run(Context& context) const {
  constexpr uint64_t kAtOnce = 1000;
  RETURN_IF_ERROR(context.OpenProfile());
  if (only_compares && !HasVault(context.profile())) return Done();
  const absl::Status opened = context.OpenVault({.any_network = true});
  if (only_compares && ReasonOf(opened) == "passphrase_needed") return Done();
  RETURN_IF_ERROR(opened);
  RETURN_IF_ERROR(
      office::LiveNoticeKeys(context.vault(), NowMs()).status());  // deletes those that have ended
  bool is_all = false;
  do {
    ASSIGN_OR_RETURN(is_all, office::Inbox(context.vault(), NowMs()).Compare(kAtOnce));
  } while (!is_all && !wait_for_shutdown(absl::Seconds(1)));  // the pause lets callers come first
  ASSIGN_OR_RETURN(const auto partners, office::PartnersOf(context.vault()));
  if (only_compares || partners.empty()) return Done();
  ASSIGN_OR_RETURN(auto courier, office::Courier::Open(context.profile(), context.vault()));
  ASSIGN_OR_RETURN(const auto done,
                   courier.Exchange(office::NoticesFolder(context.profile()), /*at_once=*/false));
  for (const office::Delivery& one : done.in) {
    if (one.outcome == "misaddressed") context.options().warn("a notice was refused: " + one.why);
  }
  if (!done.problems.empty()) return absl::UnavailableError(done.problems[0]);
  return Done();
}

absl::StatusOr<std::list<PeriodicTask>> StartPeriodicTasks(Application& application,
                                                           const PeriodicOptions& options) {
  Connections& connections = application.connections();
  ASSIGN_OR_RETURN(const ClientProfile profile, connections.Profile());
  const bool backs_up = !options.backups.folder.empty();
  std::list<PeriodicTask> tasks;
  if (profile.batch_key_id == 0) {
    if (!backs_up) return tasks;
    return absl::InvalidArgumentError("--backup-to needs a registrar's profile: no other has a vault");
  }
  CallOptions call{.warn = connections.options().note};
  if (!options.asks_a_person) call.ask_passphrase = options.ask_passphrase;
  if (backs_up || profile.tags_later || options.exchanges_notices) {
    const auto vault = connections.LeaseVault(profile, options.ask_passphrase, /*create=*/true);
    if (vault.ok()) {
      ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
      RETURN_IF_ERROR((*vault)->network().CheckNetwork(trust.network()));
      if (backs_up) RETURN_IF_ERROR((*vault)->backups().CheckIsFile());
      call.vault_key = std::make_shared<const office::VaultKey>((*vault)->key().Clone());
    } else if (backs_up || profile.vault_url.empty() || !absl::IsUnavailable(vault.status())) {
      return vault.status();
    }
  }
  if (!profile.vault_url.empty())
    tasks.emplace_back(
        "the watch over the vault", absl::Seconds(2), absl::Seconds(10),
        [&connections, call](const absl::Notification&) { return WatchVault(connections, call); }, call.warn);
  if (profile.vault_url.empty())
    tasks.emplace_back(
        "the purge of erased data", absl::Minutes(1), absl::Minutes(1),
        [&connections, call](const absl::Notification&) { return PurgeErased(connections, call); },
        call.warn);
  tasks.emplace_back(
      "the sending of waiting changes", absl::Seconds(2), absl::Seconds(2),
      [sender = OutboxSender(connections, call)](const absl::Notification&) mutable { return sender.Run(); },
      call.warn);
  if (!profile.status_lists_url.empty())
    tasks.emplace_back("the signing of status lists", absl::Minutes(1), absl::Seconds(10),
                       Repeated(application, "status lists", RenewStatusLists(), call), call.warn);
  if (backs_up)
    tasks.emplace_back("the scheduled backup", absl::Minutes(1), absl::Minutes(10),
                       Repeated(application, "scheduled backup", BackUpIfDue{options.backups}, call),
                       call.warn);
  tasks.emplace_back("the indexing for searches", absl::Minutes(1), absl::Minutes(5),
                     std::bind_front(AddSearchKeys, std::ref(connections), call), call.warn);
  if (profile.tags_later)
    tasks.emplace_back("tagging", absl::Seconds(2), absl::Minutes(1),
                       Repeated(application, "tagging", TagNewRecords(), call), call.warn);
  tasks.emplace_back(
      options.exchanges_notices ? "the exchange of notices" : "the comparison of deaths", absl::Seconds(30),
      absl::Minutes(5),
      Repeated(application, "notices", ExchangeDueNotices{.only_compares = !options.exchanges_notices}, call),
      call.warn);
  return tasks;
}

}  // namespace symbolon::app
