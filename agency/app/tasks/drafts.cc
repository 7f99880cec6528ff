#include "app/tasks/drafts.h"

#include <algorithm>

#include "app/core/context.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "identity/canonical/register_number.h"
#include "identity/catalogue/catalogue.h"
#include "office/registering/given_records.h"
#include "office/vault/staff/drafts.h"

namespace symbolon::app {

absl::StatusOr<Done> SaveDraft::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.create = create_vault}));
  office::Vault& vault = context.vault();
  office::Drafts drafts(vault, vault.log().actor());
  // Within one transaction, no erasure and no other tab can come between the checks and the draft.
  ASSIGN_OR_RETURN(office::Transaction transaction, vault.Begin());
  if (if_unchanged) {
    ASSIGN_OR_RETURN(const std::string stored, drafts.TextOf(form, NowMs()));
    if (!stored.empty() && stored != text && std::ranges::count(known, stored) == 0)
      return WithReason(absl::FailedPreconditionError("this draft was changed elsewhere: read it again"),
                        "draft_changed");
  }
  if (text.empty()) {
    RETURN_IF_ERROR(drafts.Remove(form));
    RETURN_IF_ERROR(transaction.Commit());
    return Done();
  }
  office::Draft draft{form, text, NowMs()};
  if (attestation) {
    ASSIGN_OR_RETURN(const office::Version version, office::VersionOf(vault, *attestation));
    ASSIGN_OR_RETURN(draft.record, vault.records().NewestVersionOf(version.id));
    RETURN_IF_ERROR(vault.records().CheckMayChange(*draft.record));
    RETURN_IF_ERROR(vault.records().Record(*draft.record).status());
  }
  const identity::RecordType* const record_type = identity::FindRecordType(type);
  if (const auto parts = identity::RegisterNumberInParts(number); record_type != nullptr && parts.ok())
    draft.number = vault.hashes().NumberKey(*record_type, *parts);
  RETURN_IF_ERROR(drafts.Put(draft));
  RETURN_IF_ERROR(transaction.Commit());
  return Done();
}

absl::StatusOr<ListDrafts::Reply> ListDrafts::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  Reply reply;
  if (!HasVault(context.profile())) return reply;
  RETURN_IF_ERROR(context.OpenVault());
  office::Vault& vault = context.vault();
  ASSIGN_OR_RETURN(const auto all, office::Drafts(vault, vault.log().actor()).List(NowMs()));
  for (const office::Draft& one : all) {
    ASSIGN_OR_RETURN(const bool is_shown, office::MayShowDraft(vault, one));
    if (!is_shown) continue;
    Draft shown{one.form, TimeText(one.time_ms), one.text, {}, one.request};
    if (one.record) {
      ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(*one.record));
      ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(newest));
      shown.attestation = version.attestation;
    }
    reply.drafts.push_back(std::move(shown));
  }
  return reply;
}

}  // namespace symbolon::app
