#pragma once
// The reasons for which a record waits for a clerk. office/rules/admit.h finds them.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "office/model/ids.h"

namespace symbolon::office {

// Says what contradicts a row. It contains nothing personal.
struct Evidence {
  RecordId id{};          // the contradicting record, if there is one
  std::string subject{};  // Examples are "attestation 12" and "family_name, sex".
  std::vector<std::string>
      grounds{};  // why that attestation was revoked or suspended, or the name of a doubt
  // These two repeat what `subject` names.
  std::optional<AttestationNumber> attestation{};
  std::vector<std::string> attributes{};
  // The record is outside the actor's jurisdiction (vault/records/withheld_grounds.h), so nothing may show `grounds`.
  bool withholds_grounds = false;

  static Evidence OfAttributes(std::vector<std::string> names);
  // Returns the stored form, such as "attestation 12: fraud". Cases and approvals are recognised by it.
  std::string Text() const;
};

struct Objection {
  // A row's objections are listed in this order.
  enum Kind : uint8_t {
    kOtherTwin,
    kConflict,
    kNewReading,
    kErasedNumber,
    kUncertainNumber,
    kOtherNames,
    kDissolutionRemoved,
    kAfterDeath,
    kRestsOnFraud,
    kRepeatsEnded,
    kRevokedByOther,
    kRepeatsRow,
    kNotForeseen,
    kRevoked,        // A clerk brings the record back with `records reissue`.
    kDoubtfulValue,  // A single record has a doubt (tables/doubts.h).
    kRestored,       // The source has cancelled this entry, and lists it as valid again.
  };
  // Cases, the log and JSON have these names.
  static constexpr std::array<std::string_view, kRestored + 1> kNames = {
      "other_twin",       "conflict",      "new_reading",         "erased_number",
      "uncertain_number", "other_names",   "dissolution_removed", "after_death",
      "rests_on_fraud",   "repeats_ended", "revoked_by_other",    "repeats_row",
      "not_foreseen",     "revoked",       "doubtful_value",      "restored"};

  Kind kind = kOtherTwin;
  Evidence evidence{};

  // Returns the objection to a row whose case a clerk has dismissed.
  static Objection OfRefusal() { return {kRevokedByOther, {.subject = "refused by a clerk"}}; }
  // Returns the objection for one doubt about an attribute.
  static Objection OfDoubt(const std::string& attribute, std::string_view doubt);
  bool IsRefusal() const { return evidence.subject == OfRefusal().evidence.subject; }
  std::string_view reason() const { return kNames[kind]; }
  std::string Text() const;  // An example is "repeats_ended (attestation 12: fraud)".
};

using Objections = std::vector<Objection>;

bool HasObjection(const Objections& all, Objection::Kind kind);
// Returns the doubts among these objections, each as ATTRIBUTE:REASON.
std::vector<std::string> DoubtsAmong(const Objections& all);
// Tells whether `now` repeats `earlier`. A row that its table has ended is a record of the vault by the next run.
bool RepeatsObjection(const Objection& now, const Objection& earlier);

// Returns the form in which cases and the log store objections. That form has no Evidence::id.
std::string EncodeObjections(const Objections& all);
// Returns a stored text of these objections as the actor may read it: encoded anew, if any ground is withheld.
std::string WithoutWithheldGrounds(const std::string& stored, Objections all);

}  // namespace symbolon::office
