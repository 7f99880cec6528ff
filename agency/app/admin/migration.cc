#include "app/admin/migration.h"

#include <fmt/format.h>

#include "app/core/context.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "office/national/hand_over.h"
#include "office/national/moving.h"
#include "office/vault/base/unlock.h"
#include "office/vault/database/open_database.h"
#include "office/vault/database/postgres.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/sharing.h"

namespace symbolon::app {
namespace {

absl::Status DescribeConflicts(Context& context, const office::MergeResult& result, MergedOffice& merged) {
  constexpr std::pair<const char*, const char*> kKinds[] = {
      {"duplicate", "one person, and both are valid. End one with `records revoke --survivor`"},
      {"same_number", "two people with one number. Correct one, or name it as OFFICE:NUMBER"},
      {"ended", "only one of them was valid. If the merge has suspended that one, revoke or reinstate it"}};
  std::vector<RecordId> ids;
  for (const auto& found : result.conflicts) ids.insert(ids.end(), {found.id, found.other_id});
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kNumberOnly));
  for (const office::MergeConflict& found : result.conflicts) {
    MergedOffice::Conflict conflict{kKinds[found.kind].first, kKinds[found.kind].second};
    for (const RecordId id : {found.id, found.other_id}) {
      ASSIGN_OR_RETURN(const office::Version version, context.vault().records().Get(id));
      ASSIGN_OR_RETURN(const office::Access access, context.vault().records().AccessTo(id));
      if (views.contains(id)) {
        const RecordView& view = views.at(id);
        conflict.records.push_back(
            {version.attestation, view.number_as_registered, view.office, view.record_type});
      } else if (access != office::Access::kHidden) {
        conflict.records.push_back({version.attestation});
      }
    }
    if (conflict.records.size() == 2) merged.conflicts.push_back(std::move(conflict));
  }
  return absl::OkStatus();
}

absl::Status MergeOneVault(Context& context, const MergeVaults& request, const std::string& argument,
                           MergeVaults::Reply& reply) {
  const size_t sign = argument.find('=');
  if (sign == std::string::npos)
    return absl::InvalidArgumentError(
        "write --merge CODE=PROFILE, with the code that the office has in this vault");
  const std::string code = argument.substr(0, sign);
  ASSIGN_OR_RETURN(const ClientProfile other, LoadProfile(argument.substr(sign + 1), context.options().warn));
  if (other.batch_key_id == 0) return absl::InvalidArgumentError("only a registrar's profile has a vault");
  // A person may have to type its passphrase, so others work meanwhile.
  absl::StatusOr<office::VaultKey> key;
  RETURN_IF_ERROR(context.registrar().WithoutKey([&]() -> absl::Status {
    ASSIGN_OR_RETURN(const auto file, office::OpenDatabase(other.vault_file, /*create=*/false));
    key = office::UnlockDatabase(*file, OpenerOf(other, [&] { return request.passphrase_of(code); }));
    return key.status();
  }));
  const office::Opener opener{"", {}, &*key};
  ASSIGN_OR_RETURN(const office::MergeResult result,
                   office::MergeOffice(context.registrar(), context.vault(), code, other, opener,
                                       context.options().progress));
  context.options().progress("", 0, 0);
  const office::MergedVault& merged = context.vault().merged().at(result.number - 1);
  ASSIGN_OR_RETURN(const office::OfficeEntry owner, office::Offices(context.vault()).Get(merged.office));
  if (owner.code != code)
    return absl::AlreadyExistsError("that vault was merged before, as the office " + owner.code);
  reply.merged.push_back({code, merged.count, result.is_new, result.had_rules, result.staff_left_out});
  reply.files_to_delete.push_back(other.vault_file);
  RETURN_IF_ERROR(DescribeConflicts(context, result, reply.merged.back()));
  request.on_merged(reply.merged.back());
  return absl::OkStatus();
}

absl::Status CheckKeysOfMerged(Context& context, MergeVaults::Reply& reply) {
  for (const office::MergedVault& merged : context.vault().merged()) {
    ASSIGN_OR_RETURN(const office::MergedKeys keys, office::CheckMergedKeys(context.registrar(), merged));
    ASSIGN_OR_RETURN(const office::OfficeEntry entry, office::Offices(context.vault()).Get(merged.office));
    if (!keys.are_stopped) reply.keys_to_stop.push_back({entry.code, merged.ledger_office});
    if (keys.transactions_since == 0) continue;
    reply.used_since.push_back(entry.code);
    reply.transactions_since.push_back(keys.transactions_since);
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<MoveVault::Reply> MoveVault::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  const ClientProfile& profile = context.profile();
  if (!profile.vault_url.empty()) {
    if (url.empty() || url == profile.vault_url) return Reply();
    return absl::InvalidArgumentError(
        "the vault is in another database already. Move that with PostgreSQL's own tools, and change `vault` "
        "in the profile");
  }
  if (profile.batch_key_id == 0) return absl::InvalidArgumentError("only a registrar's profile has a vault");
  if (!IsDatabaseUrl(url))
    return absl::InvalidArgumentError("say where to: --to postgresql://USER@HOST/DATABASE");
  RETURN_IF_ERROR(office::OpenPostgres(url).status());
  RETURN_IF_ERROR(
      context.Confirm(yes || !HasVault(profile),
                      "The vault will move to the database. Its file can no longer be used afterwards."));
  const office::Opener opener = OpenerOf(profile, context.options().ask_passphrase);
  ASSIGN_OR_RETURN(const uint64_t count,
                   office::MigrateVault(profile.vault_file, url, opener, context.options().progress));
  RETURN_IF_ERROR(office::SwitchProfile(context.profile_file(), url));
  return Reply{count};
}

absl::StatusOr<MergeVaults::Reply> MergeVaults::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  office::Vault& vault = context.vault();
  if (!vault.is_on_server()) return absl::FailedPreconditionError("move the vault to PostgreSQL first");
  if (local_types) {
    ASSIGN_OR_RETURN(const office::OfficePolicy policy, office::Offices(vault).Policy());
    RETURN_IF_ERROR(office::SetOfficePolicy(vault, {*local_types, policy.prints_anywhere}));
  }
  RETURN_IF_ERROR(context.Confirm(
      yes || merge.empty(),
      fmt::format("Offices to merge: {}. Their own vaults can no longer be used afterwards.", merge.size())));
  Reply reply;
  reply.files_to_delete = {context.profile().vault_file};
  if (!as_office.empty()) {
    ASSIGN_OR_RETURN(const office::OfficeEntry first, office::Offices(vault).Find(as_office));
    RETURN_IF_ERROR(context.OpenRegistrar());
    ASSIGN_OR_RETURN(const auto done,
                     office::HandOverRecords(&context.registrar(), vault, {first.id, office::kWholeAgency}));
    reply.handed_over = done.records;
  }
  if (!merge.empty() || !vault.merged().empty()) {
    RETURN_IF_ERROR(context.OpenRegistrar());
    for (const std::string& one : merge)
      RETURN_IF_ERROR(Annotate(MergeOneVault(context, *this, one, reply), one));
    context.registrar().Unlock();
    RETURN_IF_ERROR(CheckKeysOfMerged(context, reply));
    RETURN_IF_ERROR(WarnOfRecovery(vault, context.options().warn));
  }
  reply.ok = reply.used_since.empty();
  std::erase_if(reply.files_to_delete,
                [&](const auto& file) { return !reply.ok || !files::FileExists(file); });
  reply.vault = vault.file();
  reply.key_file = OpenerOf(context.profile(), nullptr).key_file;
  reply.agency = context.profile().agency;
  return reply;
}

}  // namespace symbolon::app
