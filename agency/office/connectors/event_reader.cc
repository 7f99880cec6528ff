#include "office/connectors/event_reader.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/status_macros.h"
#include "office/connectors/reconciler.h"
#include "office/vault/maintenance/check_store.h"
#include "office/vault/outbox/tag_limits.h"

namespace symbolon::office {
namespace {

constexpr char kSearchIsBehind[] = "OpenCRVS's search does not show its last change yet";
constexpr char kSearchLacksEvent[] =
    "OpenCRVS's search does not show it. Has this client the scope record.search for all areas?";

// The count includes requests and their answers, so it grows with each new action that has one of these names.
uint64_t CountCustomActions(const documents::Json& event, const std::vector<std::string>& names) {
  uint64_t count = 0;
  for (const documents::Json& action : event.at("actions")) {
    const std::string* const name = documents::FindString(action, "customActionType");
    if (name != nullptr && std::ranges::find(names, *name) != names.end()) ++count;
  }
  return count;
}

}  // namespace

absl::StatusOr<RegisteredEvent> EventReader::Read(const std::string& id) {
  ASSIGN_OR_RETURN(const documents::Json json, client_.GetEvent(id));
  ASSIGN_OR_RETURN(RegisteredEvent event, events_.Read(json));
  if (event.state == RegisteredEvent::State::kNotRegistered) return event;

  // Any action can add the flag, and OpenCRVS does not wait for its index. So only an up-to-date result rules out a seal.
  const absl::StatusOr<SealFlag> asked = AskForFlag(id, *documents::FindString(json, "type"), event.updated);
  if (!asked.ok()) {
    event.seal_doubt = std::string(asked.status().message());
    if (event.other_actions.empty()) return event;
    if (event.state == RegisteredEvent::State::kRegistered) return asked.status();
    // The revocation of a published record must not wait for the search.
    ASSIGN_OR_RETURN(const std::optional<Version> version,
                     FindRegistration(vault_, *event.type, event.row.key));
    if (version) return event;
    return asked.status();
  }
  SealFlag flag = *asked;
  if (flag == SealFlag::kOutdated) event.seal_doubt = kSearchIsBehind;
  if (flag == SealFlag::kWithheld) {
    has_missed_flag_ = true;
    ASSIGN_OR_RETURN(const bool is_new, IsNew(event));
    if (!is_new) return event;
    if (event.other_actions.empty() && !client_.search_excludes_sealed()) {
      // One refusal by a gateway must not end a wait that an earlier search has begun.
      ASSIGN_OR_RETURN(const bool waits, TagLimits(vault_).AwaitsSeal(*event.type, event.row.key));
      if (may_search_ || waits) event.seal_doubt = kSearchLacksEvent;
      return event;
    }
    flag = SealFlag::kSet;
  }

  CheckStore store(vault_);
  const uint64_t restrictions = CountCustomActions(json, events_.settings().restrict_actions);
  ASSIGN_OR_RETURN(const std::optional<uint64_t> when_flagged, store.RestrictionsWhenFlagged(id));
  if (flag == SealFlag::kSet) {
    event.is_sealed = true;
    if (!is_dry_run_ && when_flagged != restrictions) RETURN_IF_ERROR(store.NoteFlagged(id, restrictions));
  } else if (when_flagged && (when_flagged == restrictions || !event.is_sealed)) {
    // The removal of the flag also ends the restricting actions that came before it.
    event.is_sealed = false;
  }
  return event;
}

absl::StatusOr<SealFlag> EventReader::AskForFlag(const std::string& id, const std::string& type,
                                                 absl::Time updated) {
  if (!may_search_) return SealFlag::kWithheld;
  absl::StatusOr<SealFlag> flag = client_.GetSealFlag(id, type, updated);
  // A client that only follows triggers needs no scope for searching.
  may_search_ = !absl::IsPermissionDenied(flag.status());
  if (!may_search_) return SealFlag::kWithheld;
  return flag;
}

absl::StatusOr<bool> EventReader::IsNew(const RegisteredEvent& event) {
  ASSIGN_OR_RETURN(const bool waits, TagLimits(vault_).AwaitsSeal(*event.type, event.row.key));
  if (waits || !event.row.ok()) return waits;
  ASSIGN_OR_RETURN(const std::optional<Version> version,
                   FindRegistration(vault_, *event.type, event.row.key));
  return !version;
}

}  // namespace symbolon::office
