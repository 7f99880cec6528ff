#pragma once
// Lets an agency register, replace and stop its offices. Each change is a decision on the ledger, signed by stewards
// (the people who sign for an agency). That decision is the last step, so an interrupted call can be resumed by
// repeating it.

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
  Path roster;          // the folder of the offices' requests and certificates; created on demand
  ClientAdmin clients;  // provides the first steward to sign, and the connection to the nodes
  std::vector<std::string> stewards;  // more steward.toml files, used if more signatures are needed
};

struct NewOffice {
  std::string file;  // the file that holds `request`
  OfficeRequest request;
  // The office's TLS signing request, or the certificate that the agency's PKI has issued from that request.
  std::string client_pem;
  uint32_t key_id = 0;
  bool replaces = false;
};

struct OfficeDecision {
  uint64_t entry_index = 0;   // the decision's index in the ledger, or 0 if no decision was made
  std::string proposal = {};  // the path of the proposal file, if more stewards must sign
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
  // Fails with NotFound for an unknown name, and for the office with which the agency was founded.
  absl::StatusOr<ListedOffice> Find(const std::string& name) const;

  // Checks that each named office can get a new key. The offices must exist if `replace` is true, and must not
  // exist otherwise.
  absl::Status CheckNames(const std::vector<std::string>& names, bool replace) const;
  // Reads and checks the requests, and chooses an id for each key, without changing anything. A request that is already
  // awaiting a decision keeps its id. If the CA's private key is unavailable, each NAME.request needs its certificate
  // NAME.crt in the same folder.
  absl::StatusOr<std::vector<NewOffice>> Plan(const std::vector<std::string>& request_files,
                                              bool replace) const;
  // Admits the offices' clients, stores their requests and certificates in the roster, lets the offices create look-up
  // tags, and registers all keys in one decision. A replaced office loses its older keys and clients.
  absl::StatusOr<OfficeDecision> Register(const std::vector<NewOffice>& offices);
  // Revokes the office's clients, and retires its keys. The records that it has published keep their status.
  absl::StatusOr<OfficeDecision> Stop(const ListedOffice& office);

 private:
  using MakeAction = std::function<ledger::Action(const ledger::Agency& now)>;

  OfficeAdmin(OfficeAdminFiles files, files::FileDescriptor lock, MembersNow now, Roster roster)
      : files_(std::move(files)), lock_(std::move(lock)), now_(std::move(now)), roster_(std::move(roster)) {}
  absl::StatusOr<NewOffice> ReadNewOffice(const std::string& file) const;
  // Returns the id that this key has in the roster while it awaits a decision, or 0.
  uint32_t WaitingId(const PublicKey& key) const;
  uint32_t NextKeyId(uint32_t office) const;
  // Admits the offices' TLS clients, and stores the offices' requests and certificates in the roster.
  absl::Status Admit(const std::vector<NewOffice>& offices, std::vector<std::string>& warnings);
  // Revokes these clients, and deletes their pending requests.
  absl::Status RevokeOfficeClients(const std::vector<std::string>& clients,
                                   std::vector<std::string>& warnings);
  // Deletes the key's request and certificate from the roster.
  absl::Status Unlist(uint32_t key_id);
  // Gives the offices a quota for creating look-up tags, the pseudonyms by which records are found.
  absl::Status AllowOfficesTagging(std::vector<std::string>& warnings);
  // Has the available stewards sign the action that `make` returns, and submits the decision. If more signatures are
  // needed, it writes `proposal_file` instead.
  absl::StatusOr<OfficeDecision> Decide(const MakeAction& make, const std::string& proposal_file);

  OfficeAdminFiles files_;
  files::FileDescriptor lock_;
  MembersNow now_;  // the network's current members, and the connection to the nodes
  Roster roster_;
};

}  // namespace symbolon
