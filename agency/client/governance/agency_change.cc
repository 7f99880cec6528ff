#include "client/governance/agency_change.h"

#include <fmt/format.h>

#include <algorithm>

#include "api/certificate_checks.h"
#include "api/tls.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/governance/requests.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

absl::StatusOr<Digest> ReadKeyDigest(const std::string& certificate_file) {
  ASSIGN_OR_RETURN(const std::string certificate, files::ReadWholeFile(certificate_file, kMaxPemBytes));
  const auto spki = api::SpkiDigest(certificate);
  return spki.ok() ? spki : Annotate(spki.status(), certificate_file);
}

absl::StatusOr<ledger::ClientCertificate> ReadClient(const std::string& text) {
  const size_t equals = text.find('=');
  const std::string role_name = text.substr(0, equals);
  for (ledger::Role role :
       {ledger::Role::kRegistrar, ledger::Role::kVerifier, ledger::Role::kAuditor, ledger::Role::kOperator}) {
    if (equals == std::string::npos || role_name != ledger::RoleName(role)) continue;
    ASSIGN_OR_RETURN(const Digest spki, ReadKeyDigest(text.substr(equals + 1)));
    return ledger::ClientCertificate{role, spki};
  }
  return absl::InvalidArgumentError(
      fmt::format("{}: must be a role and a certificate, such as verifier=tls.crt", text));
}

// `which`: the client's certificate, or how its key digest begins.
absl::Status RemoveClient(const std::string& which, ledger::Agency& agency) {
  std::string digest = which;
  if (files::FileExists(which)) {
    ASSIGN_OR_RETURN(const Digest spki, ReadKeyDigest(which));
    digest = ToHex(spki);
  }
  const auto is_meant = [&](const ledger::ClientCertificate& client) {
    return !digest.empty() && ToHex(client.spki).starts_with(digest);
  };
  if (std::ranges::count_if(agency.clients, is_meant) != 1) {
    return absl::NotFoundError(
        fmt::format("{}: not one client of {} has a key digest that begins so: see symbolon member list",
                    which, agency.id));
  }
  std::erase_if(agency.clients, is_meant);
  return absl::OkStatus();
}

absl::StatusOr<ledger::Action> Admit(const AgencyChange& change, const ledger::Registry& now) {
  RETURN_IF_ERROR(CheckIsNew(change.id, now));
  ASSIGN_OR_RETURN(ledger::Agency agency, ReadAgencyRequest(change.request));
  if (agency.id != change.id) {
    return absl::InvalidArgumentError(
        fmt::format("{} is the request of {}, not of {}", change.request, agency.id, change.id));
  }
  return ledger::ChangeAgency{std::move(agency)};
}

}  // namespace

ledger::Agency TermsOf(const ledger::Agency& agency) {
  ledger::Agency terms = agency;
  terms.nodes.clear();
  std::erase_if(terms.batch_keys,
                [](const ledger::BatchKey& key) { return key.valid_until != ledger::kOpenEnd; });
  for (ledger::BatchKey& key : terms.batch_keys) key.valid_from = 0;
  return terms;
}

absl::Status CheckIsNew(const std::string& id, const ledger::Registry& now) {
  const ledger::Agency* const agency = now.FindAgency(id);
  if (agency == nullptr) return absl::OkStatus();
  return absl::AlreadyExistsError(
      agency->standing == ledger::Standing::kFormer
          ? fmt::format("{} has left. Its id cannot be used again: choose another", id)
          : fmt::format("{} is a member already", id));
}

absl::StatusOr<ledger::Action> MakeAgencyChange(const AgencyChange& change, const ledger::Registry& now) {
  if (!change.request.empty()) return Admit(change, now);
  const ledger::Agency* const agency = now.FindAgency(change.id);
  if (agency == nullptr) {
    return absl::NotFoundError(fmt::format("{} is no member: admit it with --request", change.id));
  }
  if (agency->standing == ledger::Standing::kFormer) return CheckIsNew(change.id, now);
  ledger::Agency next = TermsOf(*agency);
  if (change.suspend) next.standing = ledger::Standing::kSuspended;
  if (change.reinstate) next.standing = ledger::Standing::kMember;
  if (!change.name.empty()) next.display_name = change.name;
  if (!change.issues.empty()) {
    ASSIGN_OR_RETURN(next.record_types, RecordTypesNamed(change.issues));
  }
  if (!change.authority.empty()) {
    ASSIGN_OR_RETURN(const std::string certificate, files::ReadWholeFile(change.authority, kMaxPemBytes));
    const auto der = api::AuthorityIn(certificate, static_cast<int64_t>(NowMs() / 1000));
    if (!der.ok()) return Annotate(der.status(), change.authority);
    next.ca_certificate = *der;
  }
  for (const std::string& digest : change.remove_clients) RETURN_IF_ERROR(RemoveClient(digest, next));
  for (const std::string& client : change.add_clients) {
    ASSIGN_OR_RETURN(next.clients.emplace_back(), ReadClient(client));
  }
  std::ranges::sort(next.clients, {}, [](const auto& client) { return std::tie(client.role, client.spki); });
  return ledger::ChangeAgency{std::move(next)};
}

absl::StatusOr<ledger::Action> MakePolicyChange(const PolicyChange& change, const ledger::Registry& now) {
  ledger::Policy next = now;
  for (const std::string& which : change.remove_stewards) {
    const size_t removed = std::erase_if(next.stewards, [&](const ledger::Steward& steward) {
      return which == fmt::format("{}/{}", steward.agency, steward.key_id);
    });
    if (removed == 0) {
      return absl::NotFoundError(fmt::format("{}: no such steward, see symbolon member list", which));
    }
  }
  for (const std::string& file : change.add_stewards) {
    ASSIGN_OR_RETURN(next.stewards.emplace_back(), ReadStewardRequest(file));
  }
  std::ranges::sort(next.stewards, {}, [](const auto& s) { return std::tie(s.agency, s.key_id); });
  if (change.threshold != 0) next.steward_threshold = static_cast<uint8_t>(change.threshold);
  if (!change.agencies_renew_keys.empty()) next.agencies_renew_keys = change.agencies_renew_keys == "yes";
  return ledger::ChangePolicy{std::move(next)};
}

}  // namespace symbolon
