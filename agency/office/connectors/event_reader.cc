#include "office/connectors/event_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "base/status_macros.h"
#include "office/connectors/reconciler.h"
#include "office/connectors/unknown_actions.h"
#include "office/vault/maintenance/check_store.h"
#include "office/vault/outbox/tag_limits.h"

namespace symbolon::office {
namespace {

constexpr char kSearchIsBehind[] = "OpenCRVS's search does not show its last change yet";
constexpr char kSearchLacksEvent[] =
    "OpenCRVS's search does not show it. Has this client the scope record.search for all areas?";

// The count includes requests and their answers, so it grows with each new action that has one of these names.
uint64_t CountNamedActions(const documents::Json& event, const std::vector<std::string>& names) {
  uint64_t count = 0;
  for (const documents::Json& action : event.at("actions")) {
    const std::string* name = documents::FindString(action, "customActionType");
    if (name == nullptr) name = documents::FindString(action, "type");
    if (name != nullptr && std::ranges::find(names, *name) != names.end()) ++count;
  }
  return count;
}

}  // namespace

absl::StatusOr<RegisteredEvent> EventReader::Read(const std::string& id) {
  ASSIGN_OR_RETURN(const documents::Json json, client_.GetEvent(id));
  ASSIGN_OR_RETURN(RegisteredEvent event, events_.Read(json));
  if (event.state == RegisteredEvent::State::kNotRegistered) return event;
  RETURN_IF_ERROR(FollowAnswersAboutActions(vault_, event, is_dry_run_));

  // Any action can add the flag, and OpenCRVS does not wait for its index. So only an up-to-date result rules out a seal.
  const absl::StatusOr<SearchedEvent> asked = Search(id, *documents::FindString(json, "type"), event.updated);
  RETURN_IF_ERROR(FollowStatus(id, asked.value_or(SearchedEvent()), event));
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
  SealFlag flag = asked->flag;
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
  const uint64_t restrictions = CountNamedActions(json, events_.settings().restrict_actions);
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

absl::StatusOr<SearchedEvent> EventReader::Search(const std::string& id, const std::string& type,
                                                  absl::Time updated) {
  if (!may_search_) return SearchedEvent();
  absl::StatusOr<SearchedEvent> searched = client_.SearchForEvent(id, type, updated);
  // A client that only follows triggers needs no scope for searching.
  may_search_ = !absl::IsPermissionDenied(searched.status());
  if (!may_search_) return SearchedEvent();
  return searched;
}

// The vault remembers an unknown status, because a search that fails or lags must not reinstate the record.
absl::Status EventReader::FollowStatus(const std::string& id, const SearchedEvent& searched,
                                       RegisteredEvent& event) {
  using State = RegisteredEvent::State;
  CheckStore store(vault_);
  ASSIGN_OR_RETURN(const std::string noted, store.UnknownStatusOf(id));
  std::string unknown = noted;
  if (searched.status == "REGISTERED") {
    if (searched.is_current) unknown.clear();
  } else if (searched.status == "REVOKED" || searched.status == "ARCHIVED") {
    // Unless the event's actions explain such a status, OpenCRVS has a new way to reach it.
    const bool is_explained = event.state != State::kRegistered || event.revocation_undecided;
    if (searched.is_current) unknown = is_explained ? "" : searched.status;
  } else if (!searched.status.empty()) {
    unknown = searched.status;
  }
  if (unknown != noted && !is_dry_run_) RETURN_IF_ERROR(store.NoteUnknownStatus(id, unknown));
  if (unknown.empty() || event.state != State::kRegistered) return absl::OkStatus();
  event.state = State::kRevoked;
  event.why_held = fmt::format(
      "this version does not know what its status {} means, so its record is suspended, or stays "
      "unpublished. {}",
      unknown,
      event.why_held.empty()
          ? "If that is right, add the action that gives this status to suspend_actions in office.toml. "
            "Otherwise upgrade Symbolon"
          : "A case asks about its unknown action: see `symbolon records cases`");
  return absl::OkStatus();
}

absl::StatusOr<bool> EventReader::IsNew(const RegisteredEvent& event) {
  ASSIGN_OR_RETURN(const bool waits, TagLimits(vault_).AwaitsSeal(*event.type, event.row.key));
  if (waits || !event.row.ok()) return waits;
  ASSIGN_OR_RETURN(const std::optional<Version> version,
                   FindRegistration(vault_, *event.type, event.row.key));
  return !version;
}

}  // namespace symbolon::office
