#pragma once
// `symbolon office sync` and `forget`, and what they have in common with the service.

#include <string>

#include "cli/commands/command.h"
#include "cli/office.h"
#include "office/registry/event_worker.h"

namespace symbolon::cli {

// Its name in the office's log.
inline constexpr char kOpenCrvsConnector[] = "OpenCRVS";

// `options` and `config` are those of `office`, and live as long as it does. They may stand before or behind the subcommand.
void AddOfficeSync(CLI::App& office, Context& context, OfficeOptions& options, std::string& config);

std::string ChangesText(const office::Reconciled& done);
Json ChangesJson(const office::Reconciled& done);

// Paper credentials are checked against status lists, so these must follow each suspension and reinstatement. The registrar
// keeps others from changing a status meanwhile. FailedPrecondition if the vault lacks records: its lists would be wrong.
absl::Status SignStatusListsAnew(const ClientProfile& profile, office::Vault& vault,
                                 const office::OpenRegistrar& open_registrar);

}  // namespace symbolon::cli
