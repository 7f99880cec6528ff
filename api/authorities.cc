#include "api/authorities.h"

#include <absl/algorithm/container.h>

#include <algorithm>
#include <variant>

#include "api/certificate_checks.h"
#include "api/tls.h"
#include "ledger/entries/entry_header.h"
#include "ledger/entries/governance.h"
#include "ledger/members/former_authority.h"

namespace symbolon::api {
namespace {

constexpr uint64_t kFormerAuthorityMs = ledger::kFormerAuthorityDays * 86'400'000;

void FollowAgency(const ledger::Agency& next, uint64_t time_ms, std::vector<AgencyAuthority>& all) {
  if (!all.empty() && all.front().certificate == next.ca_certificate) return;
  constexpr uint64_t kLatest = AgencyAuthority::kNoEnd - kFormerAuthorityMs - 1;
  if (!all.empty()) all.front().counts_until_ms = std::min(time_ms, kLatest) + kFormerAuthorityMs;
  for (AgencyAuthority& former : all) {
    if (ledger::WithdrawsFormerAuthority(next) && former.CountsAt(time_ms)) former.withdrawn = true;
  }
  std::erase_if(all,
                [&](const AgencyAuthority& former) { return former.certificate == next.ca_certificate; });
  all.insert(all.begin(), AgencyAuthority{.certificate = next.ca_certificate});
}

}  // namespace

AgencyAuthorities::AgencyAuthorities(const ledger::Registry& genesis, std::span<const Bytes> headers) {
  for (const ledger::Agency& agency : genesis.agencies) FollowAgency(agency, 0, of_[agency.id]);
  for (const Bytes& bytes : headers) {
    const auto header = ledger::DecodeEntryHeader(bytes);
    if (!header.ok() || header->kind != ledger::Kind::kGovernance) continue;
    const auto decision = ledger::DecodeDecision(header->payload);
    if (!decision.ok()) continue;
    if (const auto* change = std::get_if<ledger::ChangeAgency>(&decision->proposal.action)) {
      FollowAgency(change->agency, header->time_ms, of_[change->agency.id]);
    }
  }
}

std::span<const AgencyAuthority> AgencyAuthorities::Of(std::string_view agency) const {
  const auto found = of_.find(agency);
  if (found == of_.end()) return {};
  return found->second;
}

bool AgencyAuthorities::Knows(ByteView authority_der) const {
  return absl::c_any_of(of_, [&](const auto& agency) {
    return absl::c_any_of(agency.second,
                          [&](const AgencyAuthority& one) { return one.certificate == authority_der; });
  });
}

const AgencyAuthority* AgencyAuthorities::IssuerOf(const std::string& certificate_pem,
                                                   std::string_view agency, uint64_t now_ms) const {
  for (const AgencyAuthority& authority : Of(agency)) {
    if (authority.CountsAt(now_ms) && HasIssued(authority.certificate, certificate_pem)) return &authority;
  }
  return nullptr;
}

// What is no certificate is nobody's authority.
std::string AgencyAuthorities::PemOf(std::string_view agency, uint64_t now_ms) const {
  std::string pem;
  for (const AgencyAuthority& authority : Of(agency)) {
    if (authority.CountsAt(now_ms)) pem += CertificatePem(authority.certificate).value_or("");
  }
  return pem;
}

std::string AgencyAuthorities::PemOfAll(uint64_t now_ms) const {
  std::string pem;
  for (const auto& [agency, authorities] : of_) pem += PemOf(agency, now_ms);
  return pem;
}

uint64_t AgencyAuthorities::NextEndAfter(uint64_t now_ms) const {
  uint64_t next = AgencyAuthority::kNoEnd;
  for (const auto& [agency, authorities] : of_) {
    for (const AgencyAuthority& authority : authorities) {
      if (authority.CountsAt(now_ms)) next = std::min(next, authority.counts_until_ms);
    }
  }
  return next;
}

}  // namespace symbolon::api
