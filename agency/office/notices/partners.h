#pragma once
// Manages partners: the offices with which this office has agreed to exchange notices of deaths, births and marriages.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/json.h"
#include "office/model/notice.h"
#include "office/notices/message.h"
#include "office/vault/vault.h"

namespace symbolon::office {

inline constexpr size_t kMostPartners = 1000;
// An entry of PartnerTerms::countries that matches every country.
inline constexpr char kAllCountries[] = "all";

struct Partner : PartnerTerms {
  NoticeAddress address{};
  // Records with smaller ids are not queued automatically, but a clerk may still send them.
  RecordId since{};
  std::string token{};  // the access token for the partner's service
  // The fingerprint of the partner's previous key, which notices in transit still name as their sender.
  std::string former_fingerprint{};

  std::string name() const { return address.Name(); }
  // Says whether the agreement covers this record.
  bool AgreementCovers(const identity::Record& record) const;
  // Says whether a subject of the record is from one of `countries`.
  bool NamesCountryOf(const identity::Record& record) const;
};

// Describes the partner, and leaves its token out.
Json PartnerJson(const Partner& partner);

absl::StatusOr<std::vector<Partner>> PartnersOf(Vault& vault);
// Returns the partner with this name, or NotFound (`no_such_partner`).
absl::StatusOr<Partner> FindPartner(Vault& vault, const std::string& name);
// Adds a partner, or replaces the one with the same name. Like RemovePartner, it affects all offices and is logged.
absl::Status SetPartner(Vault& vault, Partner partner);
absl::Status RemovePartner(Vault& vault, const std::string& name);

}  // namespace symbolon::office
