#include "node/clients/named_clients.h"

#include <absl/algorithm/container.h>
#include <fmt/format.h>

#include <algorithm>
#include <variant>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "ledger/entries/decoded_entry.h"

namespace symbolon::node {
namespace {

constexpr size_t kMaxRememberedIssuers = 2 * ledger::kMaxListedKeys;

// What one agency's lists say of a key.
struct Listing {
  bool revoked = false;
  std::optional<ledger::Role> role;  // in a list that counts
};

std::map<std::string, Listing> ListingsOf(const Digest& key, const HeldLists::All& lists,
                                          const ledger::Registry& registry) {
  std::map<std::string, Listing> listings;
  for (const auto& held : lists) {
    const auto found = held->list.keys.find(key);
    if (found == held->list.keys.end()) continue;
    Listing& listing = listings[held->list.agency];
    if (found->second == ledger::kRevokedKey) {
      listing.revoked = true;
    } else if (held->list.Counts(registry)) {
      listing.role = std::min(found->second, listing.role.value_or(found->second));
    }
  }
  return listings;
}

}  // namespace

NamedClients::NamedClients(Context* context, const Applying* applying)
    : context_(context),
      applying_(applying),
      held_(context->options.disk, &context->data, context->log, context->PathInData("clients"),
            context->files.network) {}

void NamedClients::FollowMembers() {
  const MembershipViewPtr members = applying_->membership();
  if (std::exchange(followed_, members) != members) held_.Tidy(members->membership);
}

bool NamedClients::Has(const Digest& digest) const {
  const auto lists = held_.all();
  return absl::c_any_of(*lists, [&](const auto& held) { return held->digest == digest; });
}

absl::StatusOr<api::Caller> NamedClients::Identify(const Digest& key, std::string_view certificate,
                                                   const std::optional<api::Caller>& registered) const {
  const MembershipViewPtr members = applying_->membership();
  const std::map<std::string, Listing> listings = ListingsOf(key, *held_.all(), members->registry());
  // Any agency can list or register any key. The certificate says whose client it is.
  std::set<std::string> claimants;
  for (const auto& [agency, listing] : listings) claimants.insert(agency);
  if (registered && claimants.empty()) return *registered;
  if (registered) claimants.insert(registered->agency);
  for (const std::string& agency : IssuersOf(certificate, claimants, members)) {
    if (registered && registered->agency == agency) break;
    const Listing& listing = listings.at(agency);
    if (listing.revoked) {
      return absl::PermissionDeniedError(
          fmt::format("{} has revoked this client (key digest {})", agency, ToHex(key)));
    }
    if (!listing.role) {
      return absl::PermissionDeniedError(
          fmt::format("whoever admitted this client is no steward of {} any more: the agency must run "
                      "`symbolon client sign`",
                      agency));
    }
    if (!caught_up_) {
      return absl::UnavailableError(
          "this node has started, and admits named clients when it has compared its lists with the others");
    }
    return api::Caller{agency, static_cast<api::Role>(*listing.role), 0};
  }
  if (registered) return *registered;
  // Unlike a client that is unknown here, it should not go on to a node that lags behind.
  if (PastOf(members)->clients.contains(key)) {
    return absl::PermissionDeniedError(
        fmt::format("the key of this client certificate is not registered any more (key digest {}): the "
                    "stewards have removed it",
                    ToHex(key)));
  }
  return absl::NotFoundError("");
}

std::vector<std::string> NamedClients::IssuersOf(std::string_view certificate,
                                                 const std::set<std::string>& claimants,
                                                 const MembershipViewPtr& members) const {
  const std::shared_ptr<const api::AgencyAuthorities> authorities = context_->authorities.known();
  const auto issuer_in = [&](const std::string& agency) {
    const Digest hash = Sha256({agency, "\n", certificate});
    {
      const std::lock_guard lock(mutex_);
      if (authorities_ != authorities || issuers_.size() > kMaxRememberedIssuers) issuers_.clear();
      authorities_ = authorities;
      if (const auto found = issuers_.find(hash); found != issuers_.end()) return found->second;
    }
    const api::AgencyAuthority* const issuer =
        authorities->IssuerOf(std::string(certificate), agency, context_->runtime->WallMilliseconds());
    const std::lock_guard lock(mutex_);
    if (authorities_ == authorities) issuers_[hash] = issuer;
    return issuer;
  };
  std::multimap<size_t, std::string> by_age;
  for (const std::string& agency : claimants) {
    const api::AgencyAuthority* const issuer = issuer_in(agency);
    if (issuer == nullptr) continue;
    if (claimants.size() == 1) return {agency};
    // An authority's certificate is public, so an agency could name another's as its own.
    const std::shared_ptr<const Past> past = PastOf(members);
    const auto brought = past->brought.find({agency, issuer->certificate});
    by_age.emplace(brought == past->brought.end() ? SIZE_MAX : brought->second, agency);
  }
  std::vector<std::string> issuers;
  for (const auto& [age, agency] : by_age) issuers.push_back(agency);
  return issuers;
}

std::shared_ptr<const NamedClients::Past> NamedClients::PastOf(const MembershipViewPtr& members) const {
  const std::lock_guard lock(mutex_);
  if (past_ && past_->members == members) return past_;
  const auto past = std::make_shared<Past>();
  past->members = members;
  const auto note = [&](const ledger::Agency& agency) {
    for (const ledger::ClientCertificate& client : agency.clients) past->clients.insert(client.spki);
    past->brought.emplace(std::pair(agency.id, agency.ca_certificate), past->brought.size());
  };
  for (const ledger::Agency& agency : context_->files.genesis.registry.agencies) note(agency);
  for (const Bytes& header : members->headers) {
    const ledger::DecodedEntry entry = ledger::DecodeEntry(header, {});
    const ledger::Decision* const decision = entry.payload.decision();
    if (decision == nullptr) continue;
    if (const auto* change = std::get_if<ledger::ChangeAgency>(&decision->proposal.action))
      note(change->agency);
  }
  past_ = past;
  return past_;
}

absl::StatusOr<Bytes> NamedClients::Read(ByteView digest) const {
  const auto lists = held_.all();
  std::vector<ledger::HeldList> index;
  for (const auto& held : *lists) {
    if (View(held->digest) == digest) return held->bytes;
    index.push_back({held->list.agency, held->digest});
  }
  if (digest.empty()) return ledger::EncodeListIndex(index);
  return absl::NotFoundError("this node has no such client list");
}

absl::Status NamedClients::Put(Bytes list) {
  return held_.Take(std::move(list), applying_->membership()->membership);
}

}  // namespace symbolon::node
