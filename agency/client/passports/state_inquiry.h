#pragma once
// Decides which queries to send to a state's passport offices, and interprets the answers. The caller does the network
// I/O. "Zone" means a passport's machine-readable zone.

#include <absl/status/statusor.h>

#include <functional>
#include <future>
#include <string>
#include <vector>

#include "client/online/tagged_record.h"
#include "client/passports/passport.h"
#include "ledger/members/registry.h"

namespace symbolon::passports {

// Returns the state's member agencies that may issue travel documents. An agency's state is the prefix of its id, which
// the members approved when they admitted the agency.
std::vector<const ledger::Agency*> OfficesOf(const ledger::Registry& registry, const std::string& state);

// Returns false if the document is no visa, and the agency has declared that it issues only visas.
bool MayHaveIssued(const ledger::Agency& office, const Passport& passport);

// The queries that one office would get under one look-up profile (a set of attributes to search by). Each profile has
// its own quota.
struct Queries {
  std::string office;
  std::string_view by;   // the look-up profile: "zone" or "document"
  size_t passports = 0;  // the number of distinct passports
  size_t at_most = 0;    // the most queries needed; 0 if the office has no key or permits none
  uint32_t per_day = 0;  // the daily quota; only OfficeReply tells how much of it remains
};

struct OfficeReply {
  // The matching records. The next call may start before this future is ready.
  std::future<absl::StatusOr<TagFinder::Found>> found;
  uint32_t left_today = 0;
  bool incomplete = false;  // the office has records that are not searchable yet
};
// Makes one call with at most api::kMaxLookups inputs. Fails with PermissionDenied if the quota does not cover all
// inputs.
using AskOffice = std::function<absl::StatusOr<OfficeReply>(
    const ledger::Agency& office, const ledger::LookupKey& key, const std::vector<Bytes>& inputs)>;

struct StateInquiry {
  std::string asker;  // agency id
  std::string purpose;
  std::vector<const ledger::Agency*> offices;  // at least one
  std::vector<Passport> passports;             // distinct, with state and number in canonical form

  // Returns two rows for each office, or one if no passport has a zone.
  std::vector<Queries> Count() const;
  // Calls `on_finding` once for each passport, with its index. It does not judge the date of expiry.
  void Run(const AskOffice& ask, const std::function<void(size_t, const Finding&)>& on_finding) const;
};

}  // namespace symbolon::passports
