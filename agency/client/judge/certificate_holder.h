#pragma once
// Compares a certificate, or any other form of a record, with its holder's passport (docs/guides/certificates.md). The
// functions have no side effects.

#include <optional>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "client/scans/zone.h"
#include "client/verdict/join.h"

namespace symbolon {

// The lists have "name", "birth_date" and "sex". A zone that is no passport's is the difference "document_kind".
struct HolderMatch {
  bool matches = false;      // Namesakes with the same date of birth match too.
  std::string_view party{};  // For a marriage, this is "party_1" or "party_2", whichever fits better.
  std::vector<std::string_view> differences{};
  std::vector<std::string_view> not_disclosed{};  // This includes what the record lacks.

  // Returns what the comparison adds to the verdict. That is never red, because names change.
  VerdictPart Part() const;
};

// Only the record's own person counts, and never a parent or a spouse whom it names. One party of a marriage must fit
// as a whole. Its sex may be undisclosed, because no printed code of a marriage has it.
HolderMatch MatchHolder(const identity::PresentationFacts& facts, const passports::Zone& passport);

struct CheckedHolder {
  PaperReason record_reason = PaperReason::kAccepted;  // This is the verdict without the passport.
  // The other members are set only if the passport's zone is readable.
  std::optional<passports::Zone> passport{};
  bool passport_has_expired = false;
  HolderMatch match{};
  std::optional<identity::PresentationResult> passport_check{};  // This is set if the state was to be asked.
};

// Returns the object "holder" of docs/reference/json-output.md.
Json HolderJson(const CheckedHolder& holder);

}  // namespace symbolon
