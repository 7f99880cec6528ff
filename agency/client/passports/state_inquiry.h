#pragma once
// Which questions the offices of one state get about its passports, and what their answers mean. It has no connection of its own.

#include <absl/status/statusor.h>

#include <functional>
#include <future>
#include <string>
#include <vector>

#include "client/online/tagged_record.h"
#include "client/passports/passport.h"
#include "ledger/members/registry.h"

namespace symbolon::passports {

// Those who speak for a state's passports: its members that may issue travel documents. An agency's state is the beginning of
// its id, which the stewards have agreed to.
std::vector<const ledger::Agency*> OfficesOf(const ledger::Registry& registry, const std::string& state);

// What one office would be asked in one way. Each way has a budget of its own.
struct Queries {
  std::string office;
  std::string_view by;   // the look-up profile: "zone" or "document"
  size_t passports = 0;  // different ones
  size_t at_most = 0;    // queries. None if the office has no key or permits none.
  uint32_t per_day = 0;  // the daily limit. What is left of it today, only the office's answer tells.
};

struct OfficeReply {
  std::future<absl::StatusOr<TagFinder::Found>> found;  // The next call need not wait for it.
  uint32_t left_today = 0;
  bool incomplete = false;  // as in LookupTags
};
// One call with at most api::kMaxLookups inputs. PermissionDenied: the budget does not cover them all.
using AskOffice = std::function<absl::StatusOr<OfficeReply>(
    const ledger::Agency& office, const ledger::LookupKey& key, const std::vector<Bytes>& inputs)>;

struct StateInquiry {
  std::string asker;  // agency id
  std::string purpose;
  std::vector<const ledger::Agency*> offices;  // at least one
  std::vector<Passport> passports;             // different ones, with state and number in canonical form

  // Two rows for each office, or one if no passport has a zone.
  std::vector<Queries> Count() const;
  // Calls `on_finding` once for each passport, with its index. It does not judge the date of expiry.
  void Run(const AskOffice& ask, const std::function<void(size_t, const Finding&)>& on_finding) const;
};

}  // namespace symbolon::passports
