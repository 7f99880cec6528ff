#pragma once
// The offices with which this one has agreed to exchange notices.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/json.h"
#include "office/notices/message.h"
#include "office/vault/vault.h"

namespace symbolon::office {

inline constexpr size_t kMostPartners = 1000;
inline constexpr char kAllCountries[] = "all";

struct Partner {
  NoticeAddress address{};
  std::string agreement{};
  std::vector<std::string> sends{}, receives{};  // record types
  // Whose events it hears of.
  std::vector<std::string> countries{};
  bool by_birth_country = false;  // and not by nationality
  uint64_t since = 0;             // records with smaller ids are released only on a clerk's own initiative
  uint64_t keep_days = 365;       // its notices, once they are decided
  // Of its service. Empty: notices travel as files.
  std::string url{}, token{};

  std::string name() const { return address.Name(); }
  // Whether the agreement covers it.
  bool HearsOf(const identity::Record& record) const;
};

// Without the token.
Json PartnerJson(const Partner& partner);

absl::StatusOr<std::vector<Partner>> PartnersOf(Vault& vault);
// NotFound (`no_such_partner`).
absl::StatusOr<Partner> FindPartner(Vault& vault, const std::string& name);
// Takes the place of one with the same name. Both are for the whole vault, and logged.
absl::Status SetPartner(Vault& vault, Partner partner);
absl::Status RemovePartner(Vault& vault, const std::string& name);

}  // namespace symbolon::office
