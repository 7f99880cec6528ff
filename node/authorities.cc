#include "node/authorities.h"

#include <algorithm>
#include <utility>

#include "api/certificate_checks.h"
#include "api/tls.h"
#include "base/status_macros.h"

namespace symbolon::node {
namespace {

Authorities::Own OwnAmong(const api::AgencyAuthorities& known, const std::string& agency, uint64_t now_ms) {
  Authorities::Own own{.present = "", .counting = known.PemOf(agency, now_ms)};
  for (const api::AgencyAuthority& authority : known.Of(agency)) {
    if (authority.IsPresent()) {
      own.present = api::CertificatePem(authority.certificate).value_or("");
    } else if (authority.CountsAt(now_ms)) {
      own.former_until_ms = std::max(own.former_until_ms, authority.counts_until_ms);
    }
  }
  return own;
}

}  // namespace

Authorities::Authorities(const Config* config, const NodeFiles* files, Runtime* runtime)
    : config_(config),
      files_(files),
      runtime_(runtime),
      in_file_(api::CertificatesIn(files->more_authorities)),
      applied_(ledger::MembershipAtGenesis(files->genesis, files->genesis_bytes)),
      known_(api::AgencyAuthorities(files->genesis.registry, {})) {
  const std::lock_guard lock(mutex_);
  Renew();
}

void Authorities::Follow(const ledger::Membership& applied, std::span<const Bytes> headers) {
  const uint64_t now_ms = runtime_->WallMilliseconds();
  const std::lock_guard lock(mutex_);
  const bool is_new = applied.version != applied_.version;
  if (is_new || applied.history.size() != applied_.history.size()) applied_ = applied;
  // A clock that was wrong for a while must not end an authority for good.
  if (!is_new && renewed_at_ms_ <= now_ms && now_ms < next_end_ms_) return;
  known_.Renew(api::AgencyAuthorities(files_->genesis.registry, headers));
  renewed_at_ms_ = now_ms;
  next_end_ms_ = known_.Get()->NextEndAfter(now_ms);
  if (is_new) shown_.clear();  // who is still ahead is asked again
  Renew();
}

Authorities::Shown Authorities::ShownBy(uint64_t node) const {
  const std::lock_guard lock(mutex_);
  const auto found = shown_.find(node);
  return found == shown_.end() ? Shown{applied_, {}} : found->second;
}

uint64_t Authorities::AskAfter(uint64_t node) const {
  const std::vector<uint64_t> history = ShownBy(node).membership.history;
  return history.empty() ? 0 : history.back();
}

absl::Status Authorities::Learn(uint64_t node, std::span<const Bytes> headers) {
  if (headers.empty()) return absl::OkStatus();
  Shown shown = ShownBy(node);
  for (const Bytes& header : headers) {
    ASSIGN_OR_RETURN(shown.membership, ledger::Follow(shown.membership, header));
    shown.headers.push_back(header);
  }
  const std::lock_guard lock(mutex_);
  if (shown.membership.version <= applied_.version) return absl::OkStatus();
  shown_[node] = std::move(shown);
  Renew();
  return absl::OkStatus();
}

bool Authorities::IsMembersServer(const std::string& chain) const {
  const auto now_s = static_cast<int64_t>(runtime_->WallMilliseconds() / 1000);
  if (api::CheckServerCertificate(chain, *of_callers_.Get(), now_s).ok()) return true;
  const auto key = api::SpkiDigest(chain);
  if (!key.ok()) return false;
  const std::lock_guard lock(mutex_);
  const auto node = applied_.registry->FindNodeByTlsKey(*key);
  return node && node->node->IsMember();
}

// A former member's authority stays: its node may still have to hear that it is removed.
void Authorities::Renew() {
  const uint64_t now_ms = runtime_->WallMilliseconds();
  const std::shared_ptr<const api::AgencyAuthorities> known = known_.Get();
  std::string of_callers = known->PemOfAll(now_ms);
  for (const auto& [node, shown] : shown_) {
    of_callers += api::AgencyAuthorities({}, shown.headers).PemOfAll(now_ms);
  }
  const auto self = applied_.registry->FindNode(config_->node_number);
  Own own = OwnAmong(*known, self ? self->agency->id : config_->agency, now_ms);
  // A new node or mirror does not know yet what was decided since the genesis. It believes the file with which it was made,
  // about each authority until the ledger speaks of it.
  for (const Bytes& authority : in_file_) {
    if (self || known->Knows(authority)) continue;
    const std::string pem = api::CertificatePem(authority).value_or("");
    of_callers += pem;
    if (&authority != &in_file_.front()) continue;
    if (own.present.empty()) own.present = pem;
    own.counting += pem;
  }
  if (of_callers != *of_callers_.Get()) of_callers_.Renew(std::move(of_callers));
  if (own != *own_.Get()) own_.Renew(std::move(own));
}

}  // namespace symbolon::node
