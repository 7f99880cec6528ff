#pragma once
// Asks the offices of the issuing states about passports, by blind look-up. They learn how many, and not which.

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "api/client.h"
#include "client/blind_question.h"
#include "client/observer.h"
#include "client/passports/passport.h"
#include "client/passports/state_inquiry.h"
#include "ledger/proofs/trust.h"

namespace symbolon::passports {

struct AskOptions {
  std::string purpose = kDefaultPurpose;
  identity::VerifyOptions limits = {};  // its time is ignored: this machine's clock counts
  bool linearizable = false;
  BeforeAsking before_asking = {};
  // Called once for each passport, when its finding is final, in any order. Calls come from any thread, one at a time.
  std::function<void(size_t index, const Finding&)> on_finding = [](size_t, const Finding&) {};
};

// Not thread-safe. PaperChecker has one, and gives it the connection and the trust.
class PassportChecker {
 public:
  // With an empty `profile_file`, the checker is offline.
  PassportChecker(std::string profile_file, Note note);
  ~PassportChecker();
  PassportChecker(PassportChecker&&) noexcept;
  PassportChecker& operator=(PassportChecker&&) noexcept;

  // Counts the queries by state, office and look-up profile, and sends none. A state without an office has no row.
  absl::StatusOr<std::vector<Queries>> Count(const std::vector<Passport>& passports,
                                             const std::string& purpose, const ledger::Trust& trust) const;

  // Returns one finding for each passport, in order. All states are asked at the same time, and the connections stay open. A
  // budget that is too small is used for the first passports. Without a `finder`, it is offline. An error is about the
  // profile.
  absl::StatusOr<std::vector<Finding>> Check(const std::vector<Passport>& passports,
                                             const AskOptions& options, const ledger::Trust& trust,
                                             const TagFinder* finder);

 private:
  struct Line;  // a connection to an office

  std::string profile_file_;
  Note note_;
  std::map<std::string, std::unique_ptr<Line>> lines_;  // by agency id
};

}  // namespace symbolon::passports
