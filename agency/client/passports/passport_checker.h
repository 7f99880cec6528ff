#pragma once
// Checks passports with the offices of their issuing states. The queries are blinded: an office learns how many
// passports are checked, but not which passports.

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "api/client.h"
#include "client/nodes/before_asking.h"
#include "client/nodes/blind_question.h"
#include "client/observer.h"
#include "client/passports/known_tags.h"
#include "client/passports/passport.h"
#include "client/passports/state_inquiry.h"
#include "ledger/proofs/trust.h"

namespace symbolon::passports {

struct AskOptions {
  std::string purpose = kDefaultPurpose;
  identity::VerifyOptions limits = {};  // the time in `limits` is ignored in favour of this machine's clock
  // If true, the node first catches up with all acknowledged writes.
  bool linearizable = false;
  // Called before an issuer is queried. Returning an error cancels the queries.
  BeforeAsking before_asking = {};
  // If this is set, no office is asked again for what it has answered.
  std::shared_ptr<KnownTags> known_tags = {};
  // Called once for each passport, when its finding is final, in any order. Calls come from any thread, one at a time.
  std::function<void(size_t index, const Finding&)> on_finding = [](size_t, const Finding&) {};
};

// Not thread-safe. PaperChecker owns an instance, and passes it the node connection and the verified membership.
class PassportChecker {
 public:
  // With an empty `profile_file`, the checker is offline.
  PassportChecker(std::string profile_file, Note note);
  ~PassportChecker();
  PassportChecker(PassportChecker&&) noexcept;
  PassportChecker& operator=(PassportChecker&&) noexcept;

  // Counts the queries that Check would send, by state, office and look-up profile (the attributes to search by).
  // States without an office are left out.
  absl::StatusOr<std::vector<Queries>> Count(const std::vector<Passport>& passports,
                                             const std::string& purpose, const ledger::Trust& trust) const;

  // Returns one finding for each passport, in order. All states are asked in parallel, and the connections stay open.
  // If the daily quota is too small, the first passports use it up. `finder` searches the ledger for the matching
  // records, and is null when offline. The call fails only for a problem with the client profile.
  absl::StatusOr<std::vector<Finding>> Check(const std::vector<Passport>& passports,
                                             const AskOptions& options, const ledger::Trust& trust,
                                             const TagFinder* finder);

 private:
  struct Line;  // a connection to an office

  std::string profile_file_;
  Note note_;
  std::map<std::string, std::unique_ptr<Line>> lines_;  // by agency id
};

// Whether the passport's state lets the agency `asker` check it for this purpose. If `asker` is empty, any agency counts.
bool PermitsCheck(const ledger::Registry& registry, const Passport& passport, const std::string& asker,
                  const std::string& purpose);

// Whether the state that a zone names has an agency in the network.
bool IsMemberState(const ledger::Registry& registry, const std::string& state);

}  // namespace symbolon::passports
