#include "app/publishing/mappings.h"

#include <absl/strings/str_join.h>

#include <algorithm>

#include "app/core/context.h"
#include "base/sha256.h"
#include "base/text_encoding.h"
#include "office/publish/remembered.h"
#include "office/vault/offices/offices.h"
#include "office/vault/sources/mapping_store.h"

namespace symbolon::app {
namespace {

std::string IdOfMapping(const office::StoredMapping& mapping) {
  return ToHex(Sha256(mapping.name + mapping.text)).substr(0, 12);
}

absl::Status AssignOneMapping(office::Vault& vault, const std::string& id,
                              const std::vector<std::string>& codes) {
  ASSIGN_OR_RETURN(office::Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(const auto all, office::MappingStore(vault).Unassigned());
  const auto found = std::ranges::find(all, id, IdOfMapping);
  if (found == all.end())
    return absl::NotFoundError(id + " is no unassigned mapping: `symbolon records mappings` lists them");
  std::vector<office::OfficeId> offices;
  for (const std::string& code : codes) {
    ASSIGN_OR_RETURN(const auto entry,
                     code == "*" ? office::OfficeEntry() : office::Offices(vault).Find(code));
    offices.push_back(entry.id);
  }
  RETURN_IF_ERROR(office::MappingStore(vault).Assign(*found, offices));
  const std::string outcome = codes.empty() ? " discarded" : " assigned to " + absl::StrJoin(codes, ",");
  RETURN_IF_ERROR(vault.log().Add({office::Act::kSetOffices, {}, "mapping " + id + outcome}));
  return transaction.Commit();
}

}  // namespace

absl::StatusOr<AssignMappings::Reply> AssignMappings::Run(Context& context) const {
  if (assign.empty() != to.empty()) return absl::InvalidArgumentError("give --assign and --to together");
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  office::Vault& vault = context.vault();
  RETURN_IF_ERROR(office::CheckIsStateWide(vault.log().actor()));
  if (!assign.empty()) RETURN_IF_ERROR(AssignOneMapping(vault, assign, to));
  for (const std::string& id : discard) RETURN_IF_ERROR(AssignOneMapping(vault, id, {}));
  office::ListCurrentMappingFiles(vault, context.profile_file())
      .IgnoreError();  // The folder may be read-only.
  ASSIGN_OR_RETURN(const auto left, office::MappingStore(vault).Unassigned());
  Reply reply;
  for (const auto& one : left) reply.unassigned.push_back({IdOfMapping(one), one.why_unassigned, one.text});
  return reply;
}

}  // namespace symbolon::app
