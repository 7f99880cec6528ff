#pragma once
// `symbolon office sync` and `forget`, and what they have in common with the service.

#include <string>

#include "cli/commands/command.h"
#include "cli/office.h"
#include "office/registry/reconciler.h"

namespace symbolon::cli {

// `options` and `config` are those of `office`, and live as long as it does. They may stand before or behind the subcommand.
void AddOfficeSync(CLI::App& office, Context& context, OfficeOptions& options, std::string& config);

std::string ChangesText(const office::Reconciled& done);
Json ChangesJson(const office::Reconciled& done);

// Paper credentials are checked against status lists, so these are signed anew after a suspension or reinstatement. A failure is
// only told: the daily `symbolon signer lists` makes up for it.
void UpdateStatusLists(const Console& console, const std::string& profile_file, const ClientProfile& profile,
                       office::Vault& vault, const office::Reconciled& done);

}  // namespace symbolon::cli
