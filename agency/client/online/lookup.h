#pragma once
// Finding the records of people who have no documents, by what they say (docs/specification/records.md section 2.9).
//
// The issuers do not learn for whom they were asked: their nodes see blinded points, and keep a journal of who asked,
// when, how often and why. The node that is asked for the records sees pseudorandom tags.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "client/nodes/before_asking.h"
#include "client/nodes/blind_question.h"
#include "client/profile/profile.h"
#include "identity/canonical/lookup_profile.h"
#include "identity/record.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// Further spellings are asked only within this first share of a day's quota, so all of an agency's guesses together take no more.
inline constexpr uint32_t kSpellingsPercent = 25;

struct LookupWish {
  std::vector<std::string> issuers;  // agency ids; all are asked at the same time
  const identity::RecordType* type = nullptr;
  // In the order in which they are tried. The next one is asked for only if those before have found nobody, because each
  // question counts against the day's budget.
  std::vector<const identity::LookupProfile*> profiles;
  std::string purpose;        // one that the issuers allow, such as "registration"
  bool linearizable = false;  // wait for everything acknowledged anywhere until now
  std::vector<identity::Record>
      people;  // 1 to api::kMaxLookups, as far as they are known (client/holders/described_person.h)
  BeforeAsking before_asking = {};
  // Says whether the asker may not learn of this attestation of its own agency. Calls come from one other thread.
  std::function<absl::StatusOr<bool>(uint64_t attestation)> is_hidden = {};
  bool exact = false;  // a miss is not asked again in further spellings
  // A long table asks in two rounds. In the first, misses only get `spellings_left_out`. The second gives those people again, with
  // the last `left_today`, and asks only their further spellings.
  bool defers_spellings = false;
  std::optional<uint32_t> left_for_second_round = {};
  identity::VerifyOptions limits = {};
};

// What one issuer has about one person.
struct LookupFinding {
  enum class Kind : uint8_t {
    kNone,
    kFound,        // one record; versions that are revoked may be there, too
    kSeveral,      // records of several people, or of one who was registered twice
    kRefused,      // the issuer does not allow it, or not so many questions a day
    kNotAnswered,  // its node cannot be reached, or does not prove what it says
  };
  std::string issuer;
  Kind kind = Kind::kNone;
  // Each one is proved, with its status. They have no attributes, and their order says nothing.
  std::vector<identity::PresentationResult> records = {};
  absl::Status why = {};  // of kRefused and kNotAnswered
  // How many more such questions the issuer answers today. With several profiles, where the fewest are left.
  std::optional<uint32_t> left_today = {};
  std::string_view by = {};                 // the profile that has found the records
  bool incomplete = false;                  // nothing current was found, and not all is searchable yet
  std::vector<std::string> confirmed = {};  // the attributes of a certificate that the records have, too
  std::string_view validity = {};           // ValidityOf the records
  uint32_t queries = 0;                     // what this answer has cost of the issuer's quotas
  uint32_t further_queries = 0;             // of those, for further spellings
  bool respelled = false;                   // a further spelling has found the records
  std::string asked_as =
      {};  // after a miss, the Latin form of names that were typed in another script. Personal data.
  bool spellings_left_out = false;  // Nobody was found, and not all further spellings could be asked.
  bool is_offline = false;          // No majority of the voters answers, so the statuses may be old.

  // Whether the records may be those of a twin with a similar name.
  bool sibling_may_match() const {
    return by == "heard" || by == "short_name" || (respelled && by != "certificate");
  }
};

// For each person, in order: one finding for each issuer, in their order. InvalidArgument when too little is known of a person,
// or there is no such issuer.
absl::StatusOr<std::vector<std::vector<LookupFinding>>> LookUp(const ClientProfile& profile,
                                                               const LookupWish& wish);

// A wish with this record type and these profiles, by their names. InvalidArgument if nobody can be found that way.
absl::StatusOr<LookupWish> WishFor(const std::string& type, const std::vector<std::string>& by);

// Each one once: its record would count as several.
void SetIssuers(const std::vector<std::string>& issuers, LookupWish& wish);

// Adds DescribePerson to the wish. InvalidArgument also when it is too little for each of its profiles.
absl::Status AddPerson(const std::vector<std::string>& said, LookupWish& wish);

}  // namespace symbolon
