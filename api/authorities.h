#pragma once
// The certificate authorities of the agencies: those in the registry, and those that decisions have replaced
// (docs/operating/authorities.md). An authority may be a root or an intermediate one. Its own issuer is not checked.

#include <absl/status/status.h>

#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "ledger/members/registry.h"

namespace symbolon::api {

struct AgencyAuthority {
  static constexpr uint64_t kNoEnd = UINT64_MAX;

  Bytes certificate;                  // DER, as it was registered
  uint64_t counts_until_ms = kNoEnd;  // connections accept it until then; kNoEnd: it is the current CA
  // Its key may be stolen: nothing that it has issued counts any more (ledger/members/former_authority.h).
  bool withdrawn = false;

  bool IsPresent() const { return counts_until_ms == kNoEnd; }
  bool CountsAt(uint64_t now_ms) const { return !withdrawn && now_ms < counts_until_ms; }
};

// A value type. Thread-safe while nobody assigns. A node has its own in Context::authorities (node/authorities.h).
class AgencyAuthorities {
 public:
  AgencyAuthorities() = default;
  // `headers`: the accepted decisions and configurations since the genesis, in order (Trust::followed). They are not judged
  // again.
  AgencyAuthorities(const ledger::Registry& genesis, std::span<const Bytes> headers);

  // Returns all CAs that the agency ever had, the current one first. The result is empty for an unknown agency.
  std::span<const AgencyAuthority> Of(std::string_view agency) const;

  // Whether any agency has, or ever had, this CA.
  bool Knows(ByteView authority_der) const;

  // Returns the authority of the agency that counts at `now_ms` and has itself signed the first certificate of the PEM text.
  // Null: there is none. Dates, names and uses of the certificate are not looked at. It verifies a signature, so remember
  // the answer.
  const AgencyAuthority* IssuerOf(const std::string& certificate_pem, std::string_view agency,
                                  uint64_t now_ms) const;

  // These return the CAs that are accepted at `now_ms`, as concatenated PEM, for one agency or for all.
  std::string PemOf(std::string_view agency, uint64_t now_ms) const;
  std::string PemOfAll(uint64_t now_ms) const;
  // Returns the next time after `now_ms` at which a CA stops being accepted, or AgencyAuthority::kNoEnd.
  uint64_t NextEndAfter(uint64_t now_ms) const;

 private:
  std::map<std::string, std::vector<AgencyAuthority>, std::less<>> of_;
};

}  // namespace symbolon::api
