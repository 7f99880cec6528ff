#pragma once
// A later version of OpenCRVS, or a country, may have an action that ends a registration, and that this program does not know.
// So an event with such an action is held, and one case `unknown_action` asks a clerk about all actions of that type.

#include <absl/status/status.h>

#include "office/connectors/opencrvs_event.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Marks the event as revoked if a clerk has said so of one of its unknown actions, and as held while one has no answer.
// It opens the cases that are missing, except in a dry run.
absl::Status FollowAnswersAboutActions(Vault& vault, RegisteredEvent& event, bool is_dry_run);

// Deletes the cases and answers about the actions that the settings name, because the settings decide about those.
absl::Status WithdrawCasesOfNamedActions(Vault& vault, const CountrySettings& settings);

}  // namespace symbolon::office
