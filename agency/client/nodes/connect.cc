#include "client/nodes/connect.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <atomic>
#include <future>
#include <tuple>
#include <utility>
#include <vector>

#include "api/authorities.h"
#include "api/certificate_checks.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/any_node.h"
#include "client/nodes/find_node.h"
#include "client/nodes/head_memory.h"
#include "client/nodes/head_watch.h"
#include "client/nodes/receipt_check.h"
#include "client/nodes/revocation.h"
#include "client/profile/own_certificate.h"
#include "client/trust/head_order.h"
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

using IsTrusted = std::function<absl::Status(const std::string& chain)>;

absl::StatusOr<std::unique_ptr<api::Client>> Dial(const ClientProfile& profile, const std::string& name,
                                                  const std::string& address, IsTrusted is_trusted,
                                                  int timeout_ms) {
  RETURN_IF_ERROR(files::CheckPrivate(profile.private_key_file));
  api::ClientOptions options;
  options.address = address;
  options.node_name = name;
  options.timeout_ms = timeout_ms;
  options.is_trusted = std::move(is_trusted);
  options.certificate_file = profile.certificate_file;
  options.private_key_file = profile.private_key_file;
  TlsIdentity identity;
  ASSIGN_OR_RETURN(identity.certificate_chain, files::ReadWholeFile(profile.certificate_file, kMaxPemBytes));
  ASSIGN_OR_RETURN(identity.private_key, files::ReadWholeFile(profile.private_key_file, kMaxPemBytes));
  options.identity = std::move(identity);
  return api::Client::Create(std::move(options));
}

// By its registered key. So a client that has missed a change of authority still reaches it. `Node`: ledger::Node or Member.
template <typename Node>
absl::StatusOr<std::unique_ptr<api::Client>> DialNode(const ClientProfile& profile, const Node& node,
                                                      int timeout_ms) {
  return Dial(
      profile, node.name, node.address,
      [key = node.tls_spki](const std::string& chain) { return api::CheckRegisteredKey(chain, key); },
      timeout_ms);
}

// The registry has no key of a mirror. It is known by the authorities of the client's agency.
struct MirrorTrust {
  explicit MirrorTrust(const ledger::Trust& trust) { Follow(trust); }
  void Follow(const ledger::Trust& trust) {
    authorities.Renew({trust.genesis().registry, trust.authority_changes()});
  }

  Live<api::AgencyAuthorities> authorities;
  std::atomic<bool> has_refused = false;  // the certificate of the last connection
};

absl::StatusOr<std::unique_ptr<api::Client>> DialMirror(const ClientProfile& profile,
                                                        const std::shared_ptr<MirrorTrust>& mirror,
                                                        int timeout_ms) {
  if (mirror->authorities.Get()->Of(profile.agency).empty()) {
    return absl::NotFoundError(fmt::format(
        "this profile has not yet learned that {} is a member: ask a voter once, without the line "
        "`mirror`, or put a trust bundle beside the genesis (symbolon member trust)",
        profile.agency));
  }
  const auto is_trusted = [mirror, agency = profile.agency](const std::string& chain) {
    const uint64_t now_ms = NowMs();
    absl::Status checked = api::CheckServerCertificate(
        chain, mirror->authorities.Get()->PemOf(agency, now_ms), static_cast<int64_t>(now_ms / 1000));
    mirror->has_refused = !checked.ok();
    return checked;
  };
  return Dial(profile, profile.node, profile.mirror, is_trusted, timeout_ms);
}

// A client of a new agency first has to learn from a voter by which authority it knows its mirror.
bool KnowsMirror(const ClientProfile& profile, const ledger::Registry& registry) {
  return !profile.mirror.empty() && registry.FindAgency(profile.agency) != nullptr;
}

absl::StatusOr<std::vector<std::unique_ptr<api::Client>>> DialAll(const ClientProfile& profile,
                                                                  const ledger::Trust& trust,
                                                                  const std::shared_ptr<MirrorTrust>& mirror,
                                                                  int timeout_ms) {
  std::vector<std::unique_ptr<api::Client>> nodes;
  if (KnowsMirror(profile, trust.registry())) {
    ASSIGN_OR_RETURN(nodes.emplace_back(), DialMirror(profile, mirror, timeout_ms));
  }
  for (const ledger::Member& node : NodesToAsk(profile, trust)) {
    ASSIGN_OR_RETURN(nodes.emplace_back(), DialNode(profile, node, timeout_ms));
  }
  return nodes;
}

// A mirror may be all that a client reaches, and may have a certificate of an authority that the client has not heard of. So it
// is asked for the members although it is not trusted. Stewards and voters have signed all that the client takes from it.
absl::Status CheckAndLearn(const ClientProfile& profile, api::Client& node, HeadMemory& memory,
                           MirrorTrust& mirror, int timeout_ms) {
  const auto version = [&] { return memory.trust().membership().version; };
  const uint64_t known = version();
  absl::Status checked = memory.Check(node);
  const bool is_stranger = mirror.has_refused && node.NodeName() == profile.node;
  if (is_stranger) {
    const auto anybody = [](const std::string&) { return absl::OkStatus(); };
    ASSIGN_OR_RETURN(const auto stranger, Dial(profile, profile.node, profile.mirror, anybody, timeout_ms));
    memory.Check(*stranger).IgnoreError();
  }
  if (version() == known) return checked;
  mirror.Follow(memory.trust());
  return is_stranger ? memory.Check(node) : checked;
}

// Asks the node for the members only if the head needs that.
absl::StatusOr<ledger::HeadFacts> FollowToHead(api::Client& node, const ledger::SignedHead& head,
                                               ledger::Trust& trust) {
  if (const auto facts = trust.SetDate(head); facts.ok() && !facts->newer_registry) return *facts;
  RETURN_IF_ERROR(FollowMembers(node, trust).status());
  const auto facts = trust.SetDate(head);
  if (!facts.ok()) return absl::DataLossError("its newest head is not believed: " + facts.message());
  return *facts;
}

// A member without a number is the profile's mirror.
std::vector<NodeHead> AskEach(const ClientProfile& profile, const ledger::Trust& trust,
                              const std::vector<ledger::Member>& nodes, int timeout_ms) {
  std::vector<std::future<NodeHead>> asked;
  asked.reserve(nodes.size());
  for (const ledger::Member& node : nodes) {
    asked.push_back(std::async(std::launch::async, [&]() -> NodeHead {
      const auto client = node.number == 0
                              ? DialMirror(profile, std::make_shared<MirrorTrust>(trust), timeout_ms)
                              : DialNode(profile, node, timeout_ms);
      return client.ok() ? AskForHead(node, **client, trust) : NodeHead{node, client.status()};
    }));
  }
  std::vector<NodeHead> heads;
  heads.reserve(nodes.size());
  for (std::future<NodeHead>& one : asked) heads.push_back(one.get());
  return heads;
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

// Otherwise its user learns of the change when the nodes refuse the client.
void WarnOfFormerAuthority(const ClientProfile& profile, const api::AgencyAuthorities& authorities) {
  if (authorities.Of(profile.agency).size() < 2) return;
  const auto certificate = files::ReadWholeFile(profile.certificate_file, kMaxPemBytes);
  if (!certificate.ok()) return;
  const api::AgencyAuthority* const issuer = authorities.IssuerOf(*certificate, profile.agency, NowMs());
  if (issuer != nullptr && issuer->IsPresent()) return;
  profile.note(fmt::format(
      "warning: {} is not of the present certificate authority of {}{}: ask the agency for a new one",
      profile.certificate_file, profile.agency,
      issuer == nullptr ? "" : ", and counts until " + TimeText(issuer->counts_until_ms)));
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

NodeHead AskForHead(ledger::Member member, api::Client& node, ledger::Trust trust) {
  NodeHead shown{std::move(member), {}};
  shown.status = [&]() -> absl::Status {
    ASSIGN_OR_RETURN(api::NewestHead newest, node.Head());
    shown.evidence = std::move(newest.evidence);
    shown.cosigned = std::move(newest.cosigned);
    ASSIGN_OR_RETURN(shown.head, ledger::DecodeSignedHead(newest.head, trust.network()));
    ASSIGN_OR_RETURN(const ledger::HeadFacts facts, FollowToHead(node, shown.head, trust));
    shown.size = facts.size;
    shown.time_ms = facts.time_ms;
    shown.report = std::move(newest.report);
    return absl::OkStatus();
  }();
  return shown;
}

std::vector<NodeHead> AskAllNodes(const ClientProfile& profile, const ledger::Trust& trust, int timeout_ms) {
  std::vector<ledger::Member> nodes = trust.membership().in_force.members;
  if (KnowsMirror(profile, trust.registry()))
    nodes.push_back({0, ledger::NodeKind::kLearner, profile.agency, profile.node, profile.mirror});
  return AskEach(profile, trust, nodes, timeout_ms);
}

absl::StatusOr<std::unique_ptr<api::Client>> Connect(const ClientProfile& profile, int timeout_ms) {
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  const auto mirror = std::make_shared<MirrorTrust>(trust);
  WarnOfFormerAuthority(profile, *mirror->authorities.Get());
  ASSIGN_OR_RETURN(std::vector<std::unique_ptr<api::Client>> nodes,
                   DialAll(profile, trust, mirror, timeout_ms));
  const auto memory = std::make_shared<HeadMemory>(profile, std::move(trust));
  const auto find = [memory, profile, mirror, timeout_ms] {
    auto now = DialAll(profile, memory->trust(), mirror, timeout_ms);
    return now.ok() ? *std::move(now) : std::vector<std::unique_ptr<api::Client>>();
  };
  const std::shared_ptr<HeadWatch> watch = HeadWatch::Of(profile);
  const auto check = [memory, profile, mirror, timeout_ms, watch](api::Client& node) {
    RETURN_IF_ERROR(CheckOwnCertificate(profile));
    RETURN_IF_ERROR(CheckAndLearn(profile, node, *memory, *mirror, timeout_ms));
    RenewOwnCertificate(profile, memory->trust().registry(), node);
    return watch->Check(node, memory->shown());
  };
  return AskAny(std::move(nodes), check, find, DoubtsOf(profile, memory), profile.note,
                {watch, &watch->silent()});
}

absl::StatusOr<ledger::Trust> ReachAgain(const ClientProfile& profile, api::Client& client) {
  RETURN_IF_ERROR(CheckNodeNow(client));
  const std::optional<ledger::TrustDate> shown = HeadWatch::Of(profile)->ShownBy(client.NodeName());
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  if (shown) {
    if (const auto facts = RenewDate(shown->head, trust); facts.ok() && !facts->newer_registry) return trust;
  }
  return LoadTrust(profile, client);  // The check could not store the members, or has seen no head.
}

absl::StatusOr<ReachedNodes> ReachNodes(const ClientProfile& profile, int timeout_ms) {
  ClientProfile quiet = profile;
  quiet.note = NoNote;
  for (bool is_second = false;; is_second = true) {
    ASSIGN_OR_RETURN(const ledger::Trust before, LoadTrust(profile));
    ASSIGN_OR_RETURN(std::shared_ptr<api::Client> client, Connect(profile, timeout_ms));
    std::string first = client->NodeName();
    ASSIGN_OR_RETURN(ledger::Trust trust, ReachAgain(profile, *client));
    if (is_second || client->NodeName() == first || NodesToAsk(quiet, before) == NodesToAsk(quiet, trust))
      return ReachedNodes{std::move(client), std::move(first), std::move(trust)};
  }
}

absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile, const std::string& node,
                                                       int timeout_ms) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  const ledger::Registry& registry = trust.registry();
  if (node.empty() ? KnowsMirror(profile, registry) : !profile.mirror.empty() && node == profile.node) {
    return DialMirror(profile, std::make_shared<MirrorTrust>(trust), timeout_ms);
  }
  if (node.empty()) return DialNode(profile, NodesToAsk(profile, trust).front(), timeout_ms);
  ASSIGN_OR_RETURN(const ledger::Registry::NodeRef member, FindNode(registry, node));
  return DialNode(profile, *member.node, timeout_ms);
}

absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile,
                                                       const ledger::AddNode& node, int timeout_ms) {
  return DialNode(profile, node.node, timeout_ms);
}

absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile, const ledger::Node& node,
                                                       int timeout_ms) {
  return DialNode(profile, node, timeout_ms);
}

}  // namespace symbolon
