#include "app/core/kept_call.h"

#include "client/files.h"
#include "identity/canonical/register_number.h"
#include "identity/catalogue/catalogue.h"

namespace symbolon::app {

absl::StatusOr<KeptCall> KeptCall::Load(office::Vault& vault, const office::Actor& author, uint64_t number) {
  ASSIGN_OR_RETURN(const office::Draft draft, office::Drafts(vault, author).OfRequest(number));
  const Json kept = ParseJson(draft.text);
  if (!kept.is_object()) return KeptCall();
  return KeptCall{TextField(kept, "operation"),   kept.value("request", Json()),
                  TextField(kept, "ground"),      TextField(kept, "reason"),
                  TextField(kept, "returned_by"), TextField(kept, "returned_because")};
}

absl::Status KeptCall::Store(office::Vault& vault, const office::ApprovalRequest& asked) const {
  office::Drafts drafts(vault, asked.asker);
  ASSIGN_OR_RETURN(office::Draft draft, drafts.OfRequest(asked.number));
  draft.text = Encode(*this).dump(-1, ' ', false, Json::error_handler_t::replace);
  draft.time_ms = NowMs();
  if (asked.intent.records.count() == 1) draft.record = asked.intent.records.First(1)[0];
  if (const std::vector<office::GivenRecord>& added = asked.facts.new_records; added.size() == 1) {
    const identity::RecordType& type = *identity::FindRecordType(added[0].type);
    const auto number =
        identity::RegisterNumberInParts(added[0].attributes.at(std::string(type.slots[type.key_slot].name)));
    if (number.ok()) draft.number = vault.hashes().NumberKey(type, *number, asked.asker.office);
  }
  return drafts.Put(draft);
}

}  // namespace symbolon::app
