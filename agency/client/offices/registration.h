#pragma once
// An agency registers, replaces and stops its offices. The decision on the ledger comes last, so repeating a call resumes it
// after any interruption.

#include <absl/status/statusor.h>

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/governance/named_clients.h"
#include "client/governance/propose.h"
#include "client/offices/roster.h"
#include "files/file_descriptor.h"

namespace symbolon {

struct OfficeAdminFiles {
  std::string agency;
  Path roster;                        // a folder; made when it is needed
  ClientAdmin clients;                // its steward signs first, and its profile reaches the nodes
  std::vector<std::string> stewards;  // other steward.toml at hand, which sign if they must
};

struct NewOffice {
  std::string file;  // the file that holds `request`
  OfficeRequest request;
  std::string
      client_pem;  // the signing request, or the certificate that the agency's own PKI has issued for it
  uint32_t key_id = 0;
  bool replaces = false;
};

struct OfficeDecision {
  uint64_t entry_index = 0;   // 0: none was made
  std::string proposal = {};  // the file, if more stewards must sign
  std::string who_must_sign = {};
  std::vector<std::string> warnings = {};
};

class OfficeAdmin {
 public:
  // Asks the network for its members. Waits for other programs that work with this agency's offices.
  static absl::StatusOr<OfficeAdmin> Open(OfficeAdminFiles files);

  const ledger::Agency& agency() const { return *now_.trust.registry().FindAgency(files_.agency); }
  api::Client& client() const { return *now_.client; }
  const OfficeAdminFiles& files() const { return files_; }
  std::vector<ListedOffice> List() const { return ListOffices(agency(), roster_); }
  // Fails with NotFound for an unknown name, and for the first office.
  absl::StatusOr<ListedOffice> Find(const std::string& name) const;

  // Whether offices of these names can get a key each. With `replace` they must exist, else they must not.
  absl::Status CheckNames(const std::vector<std::string>& names, bool replace) const;
  // Reads and checks requests, gives their keys ids, and changes nothing. A request that waits for its decision keeps its
  // id. Without the key of the authority, each needs its certificate beside it: NAME.crt for NAME.request.
  absl::StatusOr<std::vector<NewOffice>> Plan(const std::vector<std::string>& request_files,
                                              bool replace) const;
  // Admits their clients, puts requests and certificates into the roster, allows tagging, and registers all keys in one
  // decision. An office that is replaced loses its older keys and clients.
  absl::StatusOr<OfficeDecision> Register(const std::vector<NewOffice>& offices);
  // Revokes the office's clients, and ends its keys. Its attestations stay as they are.
  absl::StatusOr<OfficeDecision> Stop(const ListedOffice& office);

 private:
  using MakeAction = std::function<ledger::Action(const ledger::Agency& now)>;

  OfficeAdmin(OfficeAdminFiles files, files::FileDescriptor lock, MembersNow now, Roster roster)
      : files_(std::move(files)), lock_(std::move(lock)), now_(std::move(now)), roster_(std::move(roster)) {}
  absl::StatusOr<NewOffice> ReadNewOffice(const std::string& file) const;
  uint32_t WaitingId(const PublicKey& key) const;
  uint32_t NextKeyId(uint32_t office) const;
  absl::Status Admit(const std::vector<NewOffice>& offices, std::vector<std::string>& warnings);
  absl::Status ShutOut(const std::vector<std::string>& clients, std::vector<std::string>& warnings);
  absl::Status Unlist(uint32_t key_id);
  absl::Status AllowOfficesTagging(std::vector<std::string>& warnings);
  absl::StatusOr<OfficeDecision> Decide(const MakeAction& make, const std::string& proposal_file);

  OfficeAdminFiles files_;
  files::FileDescriptor lock_;
  MembersNow now_;
  Roster roster_;
};

}  // namespace symbolon
