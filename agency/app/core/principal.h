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
  kRead,        // search and see records, and what waits for the office
  kPublish,
  kPrint,
  kExport,
  kOffer,  // issue a credential to a wallet
  kCorrect,
  kReissue,
  kSuspend,
  kReinstate,
  kRevoke,
  kDeduplicate,  // revoke a duplicate in favour of its survivor
  kErase,
  kRestrict,
  kDeliverNotice,  // as a partner state
  kDecideDeaths,   // read, confirm and release notices of deaths
  kApprove,
  kDecideCases,  // read and answer the cases that wait for a clerk
  kCheckVisas,   // learn whether a passport has a valid eVisa

  kManageOffice,    // the letterhead, and the list of what waits
  kManageLookUps,   // tags and look-up keys, which concern all offices
  kFollowRegister,  // publish, correct and end records as OpenCRVS says
  kReadLog,
  kOwnLogIn,   // change one's own passphrase
  kSupervise,  // the clerks and backlogs of the jurisdiction, and the last steps of a recovery
  kAuditLedger,
  kGovern,      // sign and submit the stewards' proposals
  kAdminister,  // staff, offices, partners, backups and migrations
};

// Returns the names of the rights that a named token can be given.
std::vector<std::string> TokenRightNames();

// The interface through which a call has arrived.
enum class Channel : uint8_t { kTerminal, kDesk, kService, kBackground };

// An authenticated caller. It cannot be changed, and there is no default one. A log-in or a named token is checked again
// whenever a call uses the vault, so the principal of a removed clerk is worthless.
class Principal {
 public:
  // The system user who runs this program: at a terminal, or at a desk whose vault has no clerks.
  static Principal SystemUser(Channel channel);
  // A clerk or an auditor who has logged in.
  static Principal Person(office::Actor actor, Channel channel);
  // A caller of the service with a named token, which has the rights with these names.
  static Principal NamedToken(office::Actor actor, const std::set<std::string>& rights);
  // A caller of the service with a token of the token file, or with a certificate. It has the basic rights.
  static Principal UnnamedToken(office::Actor actor);
  // A connector or a periodic task, under this name in the log.
  static Principal Connector(std::string name, std::set<Right> rights);

  // Returns this caller, acting for the office with this code. Calls fail unless that office is in its jurisdiction. An
  // empty code changes nothing.
  Principal ForOffice(const std::string& code) const;

  // OK if the caller holds the right. `profile_role` matters only at a desk, whose pages follow its profile.
  absl::Status CheckRight(Right right, std::string_view profile_role = "registrar") const;

  const office::Actor& actor() const { return actor_; }
  Channel channel() const { return channel_; }
  const std::string& office_code() const { return office_code_; }

 private:
  Principal(office::Actor actor, Channel channel, std::set<Right> granted = {}, std::string office_code = "");

  const office::Actor actor_;
  const Channel channel_;
  const std::set<Right> granted_;  // the rights of a token or a connector; people have those of their role
  const std::string office_code_;
};

}  // namespace symbolon::app
