#include "app/publishing/whole_vault.h"

#include <fmt/format.h>

#include <functional>

#include "app/core/context.h"
#include "client/audit/last_export.h"
#include "client/files.h"
#include "office/changes/reissue.h"
#include "office/executor/begin.h"
#include "office/format0/format0_import.h"
#include "office/rules/jurisdiction.h"
#include "office/tagging/tag_published.h"
#include "office/vault/records/recovery_notes.h"

namespace symbolon::app {

absl::StatusOr<ImportCredentials::Reply> ImportCredentials::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  ASSIGN_OR_RETURN(auto all, office::SurveyFormat0(paths, statuses, context.profile().agency));
  RETURN_IF_ERROR(context.OpenVault({.create = true}));
  RETURN_IF_ERROR(context.OpenRegistrar());
  const uint64_t total = all.size();
  return office::ImportFormat0(context.registrar(), context.vault(), std::move(all), keep_years,
                               attest_revoked,
                               [&](uint64_t done) { context.options().progress("importing", done, total); });
}

absl::StatusOr<TagRecords::Reply> TagRecords::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenRegistrar());
  RETURN_IF_ERROR(office::BeginPublishing(context.registrar(), context.vault()).status());
  const auto on_progress = [&](uint64_t done, uint64_t total) {
    context.options().progress("tagging", done, total);
    return true;
  };
  return office::TagPublished(context.vault(), context.registrar(), {.on_progress = on_progress});
}

absl::StatusOr<ReissueAllRecords::Reply> ReissueAllRecords::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenRegistrar());
  office::Registrar& registrar = context.registrar();
  RETURN_IF_ERROR(office::BeginPublishing(registrar, context.vault()).status());
  ASSIGN_OR_RETURN(const auto old, office::FindOldCertificates(registrar, context.vault()));
  Reply reply{old.ids.size(), old.suspended};
  if (old.ids.empty()) {
    // An interrupted run may have left nothing but its request for approval, which this ends.
    RETURN_IF_ERROR(office::ReissueAll(registrar, context.vault(), {}, [](uint64_t) {}));
    return reply;
  }
  const std::string question = fmt::format(
      "Records that were signed with a former key: {}. They get new certificates, and the old ones will be "
      "refused.",
      old.ids.size());
  if (!yes) RETURN_IF_ERROR(registrar.WithoutKey([&] { return context.Confirm(yes, question); }));
  reply.day = TimeText(NowMs()).substr(0, 10);
  const auto on_progress = [&](uint64_t done) {
    context.options().progress("issuing", done, old.ids.size());
  };
  RETURN_IF_ERROR(office::ReissueAll(registrar, context.vault(), old.ids, on_progress));
  return reply;
}

absl::StatusOr<ReattestVault::Reply> ReattestVault::Run(Context& context) const {
  const CallOptions& call = context.options();
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Vault& vault = context.vault();
  RETURN_IF_ERROR(office::CheckIsStateWide(vault.log().actor()));
  const Observer auditing{.note = call.note, .progress = std::bind_front(call.progress, "auditing")};
  ASSIGN_OR_RETURN(LastExport last, ReadLastExport(auditing, predecessor));
  call.progress("", 0, 0);
  const ledger::Head end = last.statuses.head().head;
  on_audited(fmt::format("{} ends with entry {}, on {}", predecessor, end.size,
                         TimeText(last.trust.date()->time_ms)));
  ASSIGN_OR_RETURN(const ledger::Trust successor, LoadTrust(context.profile()));
  RETURN_IF_ERROR(
      Annotate(CheckAgreedEnd(agreement, successor.genesis(), last.trust.genesis(), end), predecessor));
  const std::string question =
      fmt::format("{} leaves {} for good.", vault.file(), last.trust.genesis().origin);
  RETURN_IF_ERROR(context.Confirm(yes || vault.network().is_moving(), question));
  RETURN_IF_ERROR(context.OpenRegistrar(/*moves_vault=*/true));
  const auto on_progress = std::bind_front(call.progress, "attesting");
  const absl::StatusOr<office::Reattested> moved =
      office::Reattest(context.registrar(), vault, last, on_progress);
  if (absl::IsNotFound(moved.status()) && !office::HasWholeVault(vault.log().actor()))
    return Annotate(moved.status(),
                    "a clerk cannot move other offices' restricted records, so run this without --clerk");
  ASSIGN_OR_RETURN(const auto done, moved);
  ASSIGN_OR_RETURN(const auto undecided, office::RecoveryNotes(vault).Undecided());
  return Reply{done.valid,  done.suspended, undecided.size(), end.size, successor.genesis().origin,
               done.revoked};
}

}  // namespace symbolon::app
