#include "provision/join.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "api/certificate_checks.h"
#include "api/client.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/governance/admission.h"
#include "client/governance/consequences.h"
#include "client/governance/founding.h"
#include "client/governance/proposal_file.h"
#include "files/atomic_file.h"
#include "files/lock.h"
#include "provision/node_folder.h"
#include "provision/prepare.h"
#include "provision/service.h"
#include "provision/tls_key.h"
#include "provision/undo.h"

namespace symbolon::cli {
namespace {

absl::Status CheckGenesisDigest(const Joining& joining) {
  std::string expected = absl::AsciiStrToLower(joining.options.digest);
  std::erase(expected, ' ');
  const std::string digest = ToHex(ledger::NetworkId(joining.genesis_bytes));
  if (joining.options.digest.empty() || expected == digest) return absl::OkStatus();
  return absl::InvalidArgumentError(
      fmt::format("{} is another genesis, or was altered: its digest is {}, not {}", joining.options.genesis,
                  InGroups(digest), InGroups(expected)));
}

absl::Status CheckHasNotJoined(const Joining& joining) {
  const std::string& agency = joining.own.agency.id;
  const Path node = NodeDir(joining.network, agency);
  const std::string here = GenesisFile(joining.network).string();
  const bool has_genesis = files::FileExists(here);
  const bool is_other =
      has_genesis && files::ReadWholeFile(here, kMaxGenesisBytes).value_or("") != joining.genesis_bytes;
  if (!files::FileExists(node.string())) {
    return absl::AlreadyExistsError(
        fmt::format("there is no {}: if {} has joined already, its node was moved to the service",
                    node.string(), agency));
  }
  if (!files::FileExists(ConfigIn(node).string())) {
    if (!is_other) return absl::OkStatus();
    return absl::AlreadyExistsError(
        fmt::format("{} is another genesis than {}: compare their digests with the other states, and delete "
                    "the wrong one",
                    here, joining.options.genesis));
  }
  const std::string start_over =
      fmt::format("stop the node, delete {} and {}, and join again", ConfigIn(node).string(),
                  NodeData(joining.network, agency).string());
  if (is_other) {
    return absl::AlreadyExistsError(fmt::format(
        "{} has joined another network already. Only if the states have given that one up: delete "
        "{}, {}",
        agency, here, start_over));
  }
  return absl::AlreadyExistsError(fmt::format(
      "{} has joined this network already{}", agency,
      joining.options.proposal.empty()
          ? ""
          : ". Only if its node was never admitted, and a new proposal gives it another number: " +
                start_over));
}

absl::Status TakeAsFounder(Joining& joining) {
  joining.members = joining.genesis.registry;
  if (!CostsOfTolerance(joining.members, 1).empty())
    joining.first_proposal = joining.network / (joining.own.agency.id + ".first.proposal");
  absl::Status status = CheckGenesisFor(joining.own, joining.genesis);
  if (status.ok()) return status;
  return absl::InvalidArgumentError(
      fmt::format("{}: {}. {}", joining.options.genesis, std::string(status.message()),
                  absl::IsNotFound(status)
                      ? "To join it later, send your .founder file to a member, and add the proposal that "
                        "comes back: --proposal FILE"
                      : "Do not join it: run symbolon network found yourself, on the states' files"));
}

absl::Status TakeAsNewcomer(Joining& joining) {
  const std::string& file = joining.options.proposal;
  ASSIGN_OR_RETURN(const Admission admission, ReadAdmissionFile(file));
  const auto course = SimulateAdmission(admission, joining.genesis);
  if (!course.ok()) return Annotate(course.status(), file);
  if (course->node.agency != joining.own.agency.id) {
    return absl::InvalidArgumentError(
        fmt::format("{} admits {}, not {}", file, course->node.agency, joining.own.agency.id));
  }
  RETURN_IF_ERROR(Annotate(CheckOwnPart(joining.own, course->after()), file));
  ASSIGN_OR_RETURN(const Json shown, DescribeAdmission(admission, joining.genesis));
  joining.who_must_sign = shown["who_must_sign"];
  joining.members = course->after();
  joining.membership = admission.steps.front().membership;
  return absl::OkStatus();
}

// `node_name`: empty for a client.
absl::Status CheckOwnCertificate(const Path& folder, const Digest& key, const std::string& node_name,
                                 const std::string& authority, int64_t now_s) {
  const std::string file = (folder / "tls.crt").string();
  if (const std::string todo = CertificateToFetch(folder); !todo.empty()) return absl::NotFoundError(todo);
  ASSIGN_OR_RETURN(const std::string chain, files::ReadWholeFile(file, kMaxPemBytes));
  RETURN_IF_ERROR(api::DescribeCertificateProblem(chain, file, now_s));
  ASSIGN_OR_RETURN(const Digest certified, api::SpkiDigest(chain));
  if (certified != key) {
    return absl::InvalidArgumentError(
        fmt::format("{}: its first certificate is for another key than the tls.key beside it", file));
  }
  return node_name.empty() ? Annotate(api::CheckClientCertificate(chain, authority), file)
                           : api::CheckNodeCertificate(chain, file, authority, api::ServerName(node_name));
}

// All at once, because each round through a PKI may take days.
absl::Status CheckOwnCertificates(const Joining& joining, int64_t now_s) {
  const Founder& own = joining.own;
  ASSIGN_OR_RETURN(const std::string authority, api::CertificatePem(own.agency.ca_certificate));
  const std::vector<Path> folders = TlsFoldersOf(joining.network, own);
  std::vector<std::string> problems;
  for (size_t i = 0; i < folders.size(); ++i) {
    if (!files::FileExists(folders[i].string())) continue;  // the client has moved to its own machine
    const absl::Status status =
        i == 0 ? CheckOwnCertificate(folders[i], own.node().tls_spki, own.node().name, authority, now_s)
               : CheckOwnCertificate(folders[i], own.agency.clients[i - 1].spki, "", authority, now_s);
    if (!status.ok())
      problems.push_back(fmt::format("({}) {}", problems.size() + 1, std::string(status.message())));
  }
  if (problems.empty()) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("certificates are missing or wrong: {}", fmt::join(problems, "; ")));
}

absl::Status WriteGenesisFiles(const Joining& joining, Undo& undo) {
  const Path& network = joining.network;
  const Bytes& genesis = joining.genesis_bytes;
  const auto bundle = ReadTrustFile(TrustFile(network).string());
  const bool knows_more = bundle.ok() && bundle->network() == ledger::NetworkId(genesis) &&
                          bundle->followed().size() >= joining.membership.size();
  if (!knows_more) {
    RETURN_IF_ERROR(
        WriteTrustFile(undo.WillMake(TrustFile(network)).string(), genesis, joining.membership, {}));
  }
  for (const Path& folder : {network, StewardDir(network, joining.own.agency.id)}) {
    if (!files::FileExists(folder.string()))
      continue;  // the steward has moved to a machine without a network
    RETURN_IF_ERROR(files::WriteFileAtomically(undo.WillMake(GenesisFile(folder)).string(), genesis));
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<Joining> CheckJoining(const Path& network, const JoinOptions& options, int64_t now_s) {
  Joining joining;
  joining.network = network;
  joining.options = options;
  if (!options.listen.empty() && !ledger::IsHostPort(options.listen)) {
    return absl::InvalidArgumentError("--listen must be host:port, such as [::]:4100");
  }
  ASSIGN_OR_RETURN(joining.own, PreparedIn(network));
  ASSIGN_OR_RETURN(joining.genesis_bytes, files::ReadWholeFile(options.genesis, kMaxGenesisBytes));
  auto genesis = ledger::DecodeGenesis(joining.genesis_bytes);
  if (!genesis.ok()) return Annotate(genesis.status(), options.genesis + " is no genesis, or is damaged");
  joining.genesis = *std::move(genesis);
  RETURN_IF_ERROR(CheckGenesisDigest(joining));
  RETURN_IF_ERROR(options.proposal.empty() ? TakeAsFounder(joining) : TakeAsNewcomer(joining));
  RETURN_IF_ERROR(CheckHasNotJoined(joining));
  RETURN_IF_ERROR(CheckOwnCertificates(joining, now_s));
  if (options.service) RETURN_IF_ERROR(CheckServiceIsFree());
  return joining;
}

absl::StatusOr<Path> JoinNetwork(const Joining& joining) {
  const std::string& agency = joining.own.agency.id;
  const ledger::Node& node = joining.members.FindAgency(agency)->nodes.front();
  const bool service = joining.options.service;
  const Path prepared = NodeDir(joining.network, agency);
  Path folder = service ? kServiceDir : prepared;
  NodePlan plan{agency, node.number, node.name,
                joining.options.listen.empty() ? node.address : joining.options.listen};
  plan.founding = joining.options.proposal.empty();
  plan.lookups = files::FileExists((prepared / "lookup.seed").string());
  ASSIGN_OR_RETURN(const std::string authority, api::CertificatePem(joining.own.agency.ca_certificate));
  ASSIGN_OR_RETURN(plan.authorities, AuthoritiesOfNode(authority, joining.members));
  plan.needs_proofs = joining.members.liars > 0;

  // Another join may have begun while this one waited for its answer.
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, files::LockFolder((joining.network / agency).string()));
  RETURN_IF_ERROR(CheckHasNotJoined(joining));

  Undo undo;
  RETURN_IF_ERROR(WriteGenesisFiles(joining, undo));
  if (!joining.first_proposal.empty()) {
    RETURN_IF_ERROR(WriteProposalFile(undo.WillMake(joining.first_proposal).string(),
                                      FirstProposal(ledger::NetworkId(joining.genesis_bytes), 1)));
  }
  undo.WillFill(folder);
  if (service) {
    RETURN_IF_ERROR(BeginService(joining.genesis_bytes, plan, undo));
    RETURN_IF_ERROR(CopyKeysToService(prepared));
  }
  RETURN_IF_ERROR(CreateStore(folder / plan.data, ledger::NetworkId(joining.genesis_bytes), node.number));
  if (service) RETURN_IF_ERROR(GiveToService());
  if (!plan.founding) RETURN_IF_ERROR(WriteNodeRequest(NodeRequest(folder), {agency, node}));
  // Last: a node with a configuration has joined.
  RETURN_IF_ERROR(WriteNodeConfig(folder, plan));
  undo.Keep();
  if (!service) return folder;
  // Two nodes with one identity could vote twice.
  std::error_code error;
  std::filesystem::remove_all(prepared, error);
  if (error)
    return files::ErrnoStatus(error.value(), "the node is installed, but please delete", prepared.string());
  RETURN_IF_ERROR(files::SyncDirectory(prepared.parent_path().string()));
  return folder;
}

}  // namespace symbolon::cli
