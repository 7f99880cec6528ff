#pragma once
// Who calls an operation, and which rights that caller has. Jurisdiction and approvals depend on the record, and are
// decided in office/rules.

#include <absl/status/status.h>

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "office/model/act.h"

namespace symbolon::app {

// Each operation requires one right. The table in principal.cc says who holds it.
enum class Right : uint8_t {
  kVerify,      // check papers, and see the state of the network
  kLookUp,      // ask another state about a person
  kUseService,  // learn the outcome of one's own calls; every token has it
  kFind,        // learn the attestation and the status of a register number
  kRead,        // search and see records, and the office's pending tasks
  kPublish,
  kPrint,
  kPrintAnywhere,  // print and export records of other offices
  kExport,
  kOffer,  // issue a credential to a wallet
  kCorrect,
  kReissue,
  kSuspend,
  kReinstate,
  kRevoke,
  kDeduplicate,  // revoke a duplicate in favour of the record that is kept
  kErase,
  kRestrict,       // hide a record from other offices
  kDeliverNotice,  // deliver a partner state's report of a death, birth or marriage
  kDecideDeaths,   // read, confirm and release notices of deaths
  kApprove,
  kDecideCases,  // read and answer the cases that wait for a clerk
  kCheckVisas,   // learn whether a passport has a valid eVisa

  kManageOffice,    // manage the letterhead and the list of pending tasks
  kManageLookUps,   // manage look-up tags and keys, which concern all offices
  kFollowRegister,  // mirror the registrations, corrections and revocations of OpenCRVS
  kReadLog,
  kOwnLogIn,   // change one's own passphrase
  kSupervise,  // manage clerks, see backlogs, and finish a vault recovery
  kAuditLedger,
  kGovern,      // sign and submit proposals to change the network's members, nodes and keys
  kAdminister,  // staff, offices, partners, backups and migrations
};

// Returns the names of the rights that a named token can be given.
std::vector<std::string> TokenRightNames();

// The interface through which a call has arrived. The desk is the web interface, and the service is the API.
enum class Channel : uint8_t { kTerminal, kDesk, kService, kBackground };

// An authenticated caller. It is immutable and has no default constructor. A log-in or a named token is checked again
// whenever a call uses the vault, so a removed clerk's Principal grants no access.
class Principal {
 public:
  // The system user who runs this program: at a terminal, or at a desk whose vault has no clerks.
  static Principal SystemUser(Channel channel);
  // A clerk or an auditor who has logged in.
  static Principal Person(office::Actor actor, Channel channel);
  // A caller of the service with a named token, which has the rights with these names.
  static Principal NamedToken(office::Actor actor, const std::set<std::string>& rights);
  // A caller of the service with a token from the token file, or with a TLS certificate. It may verify, look up, find,
  // publish, print, correct, suspend, reinstate, revoke, deliver notices, and offer credentials to wallets.
  static Principal UnnamedToken(office::Actor actor);
  // A connector or a periodic task, under this name in the log.
  static Principal Connector(std::string name, std::set<Right> rights);

  // Returns a copy of this caller that acts for the office with this code. Calls fail unless that is the caller's
  // office or an office below it. An empty code changes nothing.
  Principal ForOffice(const std::string& code) const;

  // Returns OK if the caller holds the right. `profile_role` matters only at a desk, where the role in the client
  // profile limits the available pages.
  absl::Status CheckRight(Right right, std::string_view profile_role = "registrar") const;

  const office::Actor& actor() const { return actor_; }
  Channel channel() const { return channel_; }
  const std::string& office_code() const { return office_code_; }

 private:
  Principal(office::Actor actor, Channel channel, std::set<Right> granted = {}, std::string office_code = "");

  const office::Actor actor_;
  const Channel channel_;
  // The rights of a token or a connector. A person's rights come from their role instead.
  const std::set<Right> granted_;
  const std::string office_code_;
};

}  // namespace symbolon::app
