#include "api/authorizer.h"

#include <fmt/format.h>

#include <mutex>
#include <unordered_map>

#include "api/client_lists.h"
#include "api/refusal.h"
#include "api/tls.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::api {
namespace {

constexpr Role kPeople[] = {Role::kRegistrar, Role::kVerifier, Role::kAuditor, Role::kOperator, Role::kNode};
constexpr RoleSet kRegistrars = {Role::kRegistrar};
constexpr RoleSet kOperators = {Role::kOperator};
constexpr RoleSet kAuditors = {Role::kAuditor};
// Officers who have a person before them, and those who register one.
constexpr RoleSet kLookingUp = {Role::kRegistrar, Role::kVerifier};
// The signatures of the stewards decide. A registrar whose key was stolen must not wait for an operator.
constexpr RoleSet kHandingIn = {Role::kRegistrar, Role::kOperator};
constexpr RoleSet kNodes = {Role::kNode};
constexpr RoleSet kVerifying = {Role::kRegistrar, Role::kVerifier, Role::kAuditor, Role::kOperator};
// The only thing that a stranger with a member's certificate may do: show that it is none.
constexpr RoleSet kAnyCertificate = {Role::kUnregistered, Role::kNode};
constexpr RoleSet kAnyRegistered = {Role::kRegistrar, Role::kVerifier, Role::kAuditor, Role::kOperator,
                                    Role::kNode};
constexpr char kNodeStatus[] = "/symbolon.v1.NodeAdmin/GetNodeStatus";
constexpr char kSnapshot[] = "/symbolon.v1.StatusRegister/GetSnapshot";
constexpr char kReadJournal[] = "/symbolon.v1.Lookup/ReadJournal";

// The method without its slashes and package, for messages.
std::string ShortName(std::string_view method) {
  const size_t dot = method.substr(0, method.rfind('/')).rfind('.');
  std::string name(method.substr(dot == std::string_view::npos ? 0 : dot + 1));
  for (char& c : name) {
    if (c == '/') c = '.';
  }
  return name;
}

}  // namespace

std::string RoleSet::Describe() const {
  std::string text;
  for (const Role role : kPeople) {
    if (!Contains(role)) continue;
    if (!text.empty()) text += " or ";
    text += RoleName(role);
  }
  return text;
}

const std::map<std::string, RoleSet, std::less<>>& RpcRules() {
  static const auto& rules = *new std::map<std::string, RoleSet, std::less<>>{
      {"/symbolon.v1.Publishing/SubmitBatch", kRegistrars},
      {"/symbolon.v1.Publishing/SubmitTags", kRegistrars},
      {"/symbolon.v1.Publishing/NextSequence", kRegistrars},
      {"/symbolon.v1.Publishing/PutStatusList", kRegistrars},
      {"/symbolon.v1.StatusRegister/SubmitStatus", kRegistrars},
      {"/symbolon.v1.StatusRegister/GetStatus", kVerifying},
      {kSnapshot, kVerifying},
      {"/symbolon.v1.Verification/Verify", kVerifying},
      {"/symbolon.v1.Verification/VerifyMany", kVerifying},
      {"/symbolon.v1.Verification/SignStatements", kVerifying},
      {"/symbolon.v1.Lookup/Evaluate", kLookingUp},
      {"/symbolon.v1.Lookup/FindTags", kLookingUp},
      {kReadJournal, kAuditors},
      {"/symbolon.v1.LedgerReading/GetGenesis", kAnyRegistered},
      {"/symbolon.v1.LedgerReading/GetHead", kAnyRegistered},
      {"/symbolon.v1.LedgerReading/GetCheckpoint", kAnyRegistered},
      {"/symbolon.v1.LedgerReading/GetInclusionProof", kAnyRegistered},
      {"/symbolon.v1.LedgerReading/GetConsistencyProof", kAnyRegistered},
      {"/symbolon.v1.LedgerReading/ReadEntries", kAnyRegistered},
      {kNodeStatus, kOperators},
      {"/symbolon.v1.ConsensusTransport/Deliver", kNodes},
      {"/symbolon.v1.ConsensusTransport/Forward", kNodes},
      {"/symbolon.v1.ConsensusTransport/Introduce", kAnyCertificate},
      {"/symbolon.v1.Governance/SubmitDecision", kHandingIn},
      {"/symbolon.v1.Governance/GetMembership", kAnyRegistered},
      {"/symbolon.v1.ClientLists/PutClientList", kAnyRegistered},
      {"/symbolon.v1.ClientLists/ReadClientList", kAnyRegistered},
      {"/symbolon.v1.Renewals/RenewCertificate", kVerifying},
      {"/symbolon.v1.Renewals/ListRenewals", kOperators},
      {"/symbolon.v1.Renewals/PutCertificate", kOperators},
      {"/grpc.health.v1.Health/Check", kAnyRegistered},
      {"/grpc.health.v1.Health/Watch", kAnyRegistered},
      {"/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", kAnyRegistered},
      {"/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", kAnyRegistered},
  };
  return rules;
}

// Digests of the certificates seen. A certificate is a kilobyte of base64 that comes with every call; parsing
// it costs more than most calls. Only who passed the TLS handshake gets here, so that strangers cannot fill
// it.
class Authorizer::DigestCache {
 public:
  absl::StatusOr<Digest> Get(std::string_view pem) {
    {
      const std::lock_guard lock(mutex_);
      if (const auto found = digests_.find(pem); found != digests_.end()) return found->second;
    }
    std::string key(pem);
    ASSIGN_OR_RETURN(const Digest digest, SpkiDigest(key));
    const std::lock_guard lock(mutex_);
    if (bytes_ >= kMaxBytes) {
      digests_.clear();
      bytes_ = 0;
    }
    bytes_ += key.size();
    digests_.emplace(std::move(key), digest);
    return digest;
  }

 private:
  struct Hash : std::hash<std::string_view> {
    using is_transparent = void;  // looks up without a copy
  };
  static constexpr size_t kMaxBytes = size_t{16} << 20;
  std::mutex mutex_;
  size_t bytes_ = 0;
  std::unordered_map<std::string, Digest, Hash, std::equal_to<>> digests_;
};

Authorizer::Authorizer(const Backend* backend)
    : backend_(backend), digests_(std::make_unique<DigestCache>()) {}
Authorizer::~Authorizer() = default;

absl::StatusOr<Digest> Authorizer::KeyDigest(std::string_view certificate_pem) const {
  absl::StatusOr<Digest> digest = digests_->Get(certificate_pem);
  if (!digest.ok()) return absl::PermissionDeniedError("the client certificate cannot be read");
  return digest;
}

absl::StatusOr<Caller> Authorizer::Identify(std::string_view certificate_pem) const {
  const absl::StatusOr<Digest> digest = KeyDigest(certificate_pem);
  if (!digest.ok()) return digest.status();
  std::optional<Caller> registered = backend_->FindCaller(*digest);
  if (const ClientLists* lists = backend_->client_lists()) {
    absl::StatusOr<Caller> caller = lists->Identify(*digest, certificate_pem, registered);
    if (!absl::IsNotFound(caller.status())) return caller;
  }
  if (registered) return *std::move(registered);
  return absl::PermissionDeniedError(fmt::format(
      "the key of this client certificate {} {}) and is no named client that this node knows: ask "
      "the agency to add it, or use the certificate that was added",
      kUnknownClient, ToHex(*digest)));
}

absl::StatusOr<Caller> Authorizer::Authorize(std::string_view method,
                                             std::string_view certificate_pem) const {
  const auto rule = RpcRules().find(method);
  if (rule == RpcRules().end()) return absl::PermissionDeniedError(std::string(kUnknownCall));
  absl::StatusOr<Caller> identified = Identify(certificate_pem);
  if (!identified.ok() && rule->second.Contains(Role::kUnregistered)) {
    return kStranger;
  }
  ASSIGN_OR_RETURN(Caller caller, std::move(identified));
  if (!rule->second.Contains(caller.role)) {
    return absl::PermissionDeniedError(
        fmt::format("{} needs the role {}; this certificate is registered as {} of {}", ShortName(method),
                    rule->second.Describe(), RoleName(caller.role), caller.agency));
  }
  // A removed node still hands over what only it has: its journal and its status lists.
  const bool hands_over = method == kReadJournal || (method == kSnapshot && caller.role == Role::kOperator);
  if (caller.role != Role::kNode && method != kNodeStatus && !hands_over)
    RETURN_IF_ERROR(backend_->MayServe());
  return caller;
}

}  // namespace symbolon::api
