#include "app/admin/signing_key.h"

#include "app/core/context.h"
#include "client/governance/renew_key.h"
#include "client/nodes/connect.h"

namespace symbolon::app {

absl::Status CheckSigningKey(Context& context) {
  RETURN_IF_ERROR(context.OpenProfile());
  const ClientProfile& profile = context.profile();
  if (profile.batch_key_id == 0) return absl::OkStatus();
  const auto client = Connect(profile, /*timeout_ms=*/2000);
  absl::StatusOr<ledger::Trust> trust = client.ok() ? LoadTrust(profile, **client) : client.status();
  if (!trust.ok()) trust = LoadTrust(profile);
  return trust.ok() ? CheckHasRenewedKey(profile, trust->registry()) : trust.status();
}

}  // namespace symbolon::app
