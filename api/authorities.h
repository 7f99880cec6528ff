#pragma once
// The agencies' certificate authorities (CAs): the current CAs in the member registry, and the CAs that they replaced
// (docs/operating/authorities.md). A CA may be a root or an intermediate. A CA's own issuer is not checked.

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

  Bytes certificate;  // DER, as it was registered
  // Connections accept this CA until this time, which is kNoEnd for the current CA.
  uint64_t counts_until_ms = kNoEnd;
  // Whether the CA's key may be stolen, so that nothing it issued is accepted (ledger/members/former_authority.h).
  bool withdrawn = false;

  // Whether this is the agency's current CA.
  bool IsPresent() const { return counts_until_ms == kNoEnd; }
  bool CountsAt(uint64_t now_ms) const { return !withdrawn && now_ms < counts_until_ms; }
};

// A value type whose const methods are thread-safe. A node keeps its instance in Context::authorities
// (node/authorities.h).
class AgencyAuthorities {
 public:
  AgencyAuthorities() = default;
  // `genesis` is the member registry at the network's founding. `headers` are the ledger entry headers of all accepted
  // membership decisions and configurations since then, in order (Trust::followed). They are not validated again.
  AgencyAuthorities(const ledger::Registry& genesis, std::span<const Bytes> headers);

  // Returns all CAs that the agency ever had, the current one first. The result is empty for an unknown agency.
  std::span<const AgencyAuthority> Of(std::string_view agency) const;

  // Whether any agency has, or ever had, this CA.
  bool Knows(ByteView authority_der) const;

  // Returns the agency's CA that is accepted at `now_ms` and directly signed the first certificate in the PEM text, or
  // null. The certificate's dates, names and key usages are not checked. Each call verifies a signature, so cache the
  // result.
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
