#include "office/rules/issuer.h"

#include "base/error_reason.h"
#include "client/visas/visa_agency.h"
#include "identity/travel_documents.h"
#include "identity/visa.h"

namespace symbolon::office {

absl::Status CheckIsIssuedBy(const ledger::Registry& registry, const std::string& agency,
                             const identity::Record& record) {
  const auto refuse = [&](const char* why) {
    return WithReason(absl::FailedPreconditionError(agency + why), "rejected.record_type_not_allowed");
  };
  if (IsEvisa(*record.type) && identity::StateOfAgency(agency).empty())
    return refuse(" cannot issue visas, because its id does not begin with the code of a state");
  const std::string_view kind = identity::TravelKindOf(record);
  if (kind.empty() || kind == identity::kVisaKind) return absl::OkStatus();
  const ledger::Agency* const issuer = registry.FindAgency(agency);
  if (issuer == nullptr || !visas::IssuesOnlyVisas(issuer->lookup)) return absl::OkStatus();
  return refuse(
      " has declared that it issues only visas. To end that, run `symbolon member lookup-keys "
      "--no-visas-only`");
}

}  // namespace symbolon::office
