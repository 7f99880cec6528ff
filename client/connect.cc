#include "client/connect.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <tuple>
#include <utility>
#include <vector>

#include "api/tls.h"
#include "base/status_macros.h"
#include "client/any_node.h"
#include "client/files.h"
#include "client/head_memory.h"
#include "client/receipt_check.h"
#include "client/revocation.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "ledger/proofs/attestation_proof.h"

namespace symbolon {
namespace {

// Learners serve their own agency; one whose name the profile gives is asked, too.
std::vector<ledger::Member> NodesToAsk(const ClientProfile& profile, const ledger::Trust& trust) {
  const auto place = [&](const ledger::Member& node) {
    return std::tuple(node.name != profile.node, node.agency != profile.agency,
                      node.kind != ledger::NodeKind::kVoter);
  };
  std::vector<ledger::Member> nodes = trust.membership().in_force.members;
  const auto is_named = [&](const ledger::Member& node) { return node.name == profile.node; };
  if (!profile.node.empty() && profile.mirror.empty() && std::none_of(nodes.begin(), nodes.end(), is_named)) {
    profile.note(fmt::format("{} is no node that this client knows: asking others", profile.node));
  }
  std::erase_if(nodes, [&](const auto& node) { return place(node) == std::tuple(true, true, true); });
  std::stable_sort(nodes.begin(), nodes.end(),
                   [&](const auto& a, const auto& b) { return place(a) < place(b); });
  return nodes;
}

absl::StatusOr<std::unique_ptr<api::Client>> Dial(const ClientProfile& profile,
                                                  const ledger::Registry& registry, const std::string& agency,
                                                  const std::string& name, const std::string& address,
                                                  int timeout_ms) {
  const ledger::Agency* of = registry.FindAgency(agency);
  if (of == nullptr) {
    return absl::NotFoundError(fmt::format(
        "this profile has not yet learned that {} is a member: ask a voter once, without the line "
        "`mirror`, or put a trust bundle beside the genesis (symbolon member trust)",
        agency));
  }
  RETURN_IF_ERROR(files::CheckPrivate(profile.private_key_file));
  api::ClientOptions options;
  options.address = address;
  options.node_name = name;
  options.timeout_ms = timeout_ms;
  ASSIGN_OR_RETURN(options.trusted_authority, api::CertificatePem(of->ca_certificate));
  TlsIdentity identity;
  ASSIGN_OR_RETURN(identity.certificate_chain, files::ReadWholeFile(profile.certificate_file, kMaxPemBytes));
  ASSIGN_OR_RETURN(identity.private_key, files::ReadWholeFile(profile.private_key_file, kMaxPemBytes));
  options.identity = std::move(identity);
  return api::Client::Create(std::move(options));
}

// A client of a new agency first has to learn from a voter by which authority it knows its mirror.
bool KnowsMirror(const ClientProfile& profile, const ledger::Registry& registry) {
  return !profile.mirror.empty() && registry.FindAgency(profile.agency) != nullptr;
}

absl::StatusOr<std::vector<std::unique_ptr<api::Client>>> DialAll(const ClientProfile& profile,
                                                                  const ledger::Trust& trust,
                                                                  int timeout_ms) {
  std::vector<std::unique_ptr<api::Client>> nodes;
  if (KnowsMirror(profile, trust.registry())) {
    ASSIGN_OR_RETURN(nodes.emplace_back(), Dial(profile, trust.registry(), profile.agency, profile.node,
                                                profile.mirror, timeout_ms));
  }
  for (const ledger::Member& node : NodesToAsk(profile, trust)) {
    ASSIGN_OR_RETURN(nodes.emplace_back(),
                     Dial(profile, trust.registry(), node.agency, node.name, node.address, timeout_ms));
  }
  return nodes;
}

// Whether the proof bears out what the node says. That it is about the paper at hand is for the caller to check.
absl::Status CheckProof(const api::Verified& answer, uint64_t number, api::Client& node,
                        ledger::Trust trust) {
  const absl::Status is_false =
      absl::DataLossError(fmt::format("the proof that {} gave does not hold", node.NodeName()));
  const auto proof = ledger::DecodeAttestationProof(answer.proof);
  Digest commitment;
  if (!proof.ok() || proof->attestation_number != number || answer.commitment.size() != commitment.size())
    return is_false;
  std::copy_n(Data(answer.commitment), commitment.size(), commitment.begin());
  RETURN_IF_ERROR(ledger::CheckRules(proof->entry_header));
  RETURN_IF_ERROR(FollowMembers(node, trust).status());
  const auto facts = ledger::VerifyAttestation(*proof, commitment, trust);
  if (!facts.ok() || static_cast<api::AttestationStatus>(facts->status) != answer.status) return is_false;
  const bool holds =
      answer.revocation.empty() || ReadRevocation(answer.revocation, trust, facts->batch.issuer, number);
  return holds ? absl::OkStatus() : is_false;
}

Doubts DoubtsOf(const ClientProfile& profile, const std::shared_ptr<HeadMemory>& memory) {
  return {
      .agency_of = [memory, profile](const std::string& name) -> std::string {
        return DoubtedAgency(profile, memory->trust().registry(), name);
      },
      .check_receipt =
          [memory](api::Client& node, const api::Submitted& answer, ByteView sent) {
            ledger::Trust trust = memory->trust();
            return CheckReceipt(answer, sent, node, trust).status();
          },
      .check_proof = [memory](api::Client& node, const api::Verified& answer,
                              uint64_t number) { return CheckProof(answer, number, node, memory->trust()); }};
}

}  // namespace

std::string DoubtedAgency(const ClientProfile& profile, const ledger::Registry& registry,
                          const std::string& name) {
  const auto node = registry.FindNodeByName(name);
  return name == profile.node || !node || node->agency->id == profile.agency ? "" : node->agency->id;
}

absl::StatusOr<ledger::Registry::NodeRef> FindNode(const ledger::Registry& registry,
                                                   const std::string& which) {
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(which.data(), which.data() + which.size(), number);
  const bool is_number = error == std::errc() && end == which.data() + which.size();
  const auto found = is_number ? registry.FindNode(number) : registry.FindNodeByName(which);
  if (!found) return absl::NotFoundError(fmt::format("no node has the number or name {}", which));
  return *found;
}

absl::StatusOr<std::unique_ptr<api::Client>> Connect(const ClientProfile& profile, int timeout_ms) {
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  ASSIGN_OR_RETURN(std::vector<std::unique_ptr<api::Client>> nodes, DialAll(profile, trust, timeout_ms));
  const auto memory = std::make_shared<HeadMemory>(profile, std::move(trust));
  const auto find = [memory, profile, timeout_ms] {
    auto now = DialAll(profile, memory->trust(), timeout_ms);
    return now.ok() ? *std::move(now) : std::vector<std::unique_ptr<api::Client>>();
  };
  return AskAny(
      std::move(nodes), [memory](api::Client& node) { return memory->Check(node); }, find,
      DoubtsOf(profile, memory), profile.note);
}

absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile, const std::string& node,
                                                       int timeout_ms) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  const ledger::Registry& registry = trust.registry();
  const auto dial = [&](const std::string& agency, const std::string& name, const std::string& address) {
    return Dial(profile, registry, agency, name, address, timeout_ms);
  };
  if (node.empty() ? KnowsMirror(profile, registry) : !profile.mirror.empty() && node == profile.node) {
    return dial(profile.agency, profile.node, profile.mirror);
  }
  if (node.empty()) {
    const ledger::Member first = NodesToAsk(profile, trust).front();
    return dial(first.agency, first.name, first.address);
  }
  ASSIGN_OR_RETURN(const ledger::Registry::NodeRef member, FindNode(registry, node));
  return dial(member.agency->id, member.node->name, member.node->address);
}

absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile,
                                                       const ledger::AddNode& node, int timeout_ms) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  return Dial(profile, trust.registry(), node.agency, node.node.name, node.node.address, timeout_ms);
}

}  // namespace symbolon
