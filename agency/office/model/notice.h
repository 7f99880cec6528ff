#pragma once
// The stored forms of deaths and notices. A notice is a signed, encrypted report of a death, birth or marriage to a
// partner state (docs/guides/notices.md).

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/field_list.h"
#include "office/model/ids.h"

namespace symbolon::office {

inline constexpr uint64_t kNeverDue = INT64_MAX;  // a value of `due_ms` that means "never"
// By default, the key that decrypts an office's incoming notices works for this many days after it is replaced.
inline constexpr uint64_t kNoticeKeyOverlapDays = 30;
// Restoring a backup sets Dispatch::answer to this value for each notice that was being sent when the backup was made.
inline constexpr char kVaultRestored[] = "vault_restored";
// The Dispatch::answer of a notice that was stopped because a person in it may have sought protection, such as asylum.
inline constexpr char kProtectedPerson[] = "protected_person";

// The status of a partner's notice whose record was corrected, reissued or attested on a predecessor network.
inline constexpr char kNoticeReplaced[] = "replaced";

// A death in this vault, or an event that a partner has reported.
struct StoredNotice {
  uint64_t id = 0;  // The id is 0 until the notice is stored.
  uint64_t time_ms = 0;
  std::string type = "death";
  // The status of the reported record: "valid", "suspended", "replaced", "revoked" or "withdrawn".
  std::string status = "valid";
  bool is_corrected = false;
  // The time at which `status` is next refreshed.
  uint64_t due_ms = kNeverDue;
  // Matching records with ids below this value were already shown to a clerk by release 0.3.0.
  RecordId compared_below{};

  // A death in this vault has these fields.
  std::optional<RecordId> record{};
  uint64_t values = 0;  // This is a keyed hash of the person and the date of death.

  // A partner's notice has these fields.
  std::string partner{};
  // All messages about one record have the same `thread`, and `sequence` orders them.
  uint64_t thread = 0, sequence = 0;
  std::string network{};
  AttestationNumber attestation{};
  uint64_t keep_until_ms = 0;
  // The record's disclosed attributes with their proofs. This field and `passport` (a passport number) are personal
  // data, and are empty once the notice's content is destroyed.
  std::string presentation{};
  std::string passport{};

  // Tells whether the reported event is still in force.
  bool Stands() const { return status == "valid" || status == kNoticeReplaced; }
};

// Tracks a record that is to be reported to a partner, or has been reported.
struct Dispatch {
  // A notice waits for a clerk to release it, is withheld from the partner, is being sent, or was acknowledged by the
  // partner. The numbers are part of the vault's storage format.
  enum State : uint8_t { kWaits = 0, kWithheld = 1, kOnItsWay = 2, kAnswered = 3 };

  uint64_t id = 0;  // The id is 0 until the dispatch is stored.
  RecordId record{};
  OfficeId office{};
  std::string partner{};
  uint64_t thread = 0;
  State state = kWaits;
  uint64_t time_ms = 0;   // when `state` last changed
  uint64_t sequence = 0;  // the number of the last message released for sending; 0 before the first
  std::string kind{};     // the kind of that message
  uint64_t due_ms = 0;    // when the message is sent again
  // Stored only for compatibility with version 0.3.0 of this program. There it means that the notice was already
  // checked against all protection statuses (records of refugees and the like) with smaller ids.
  RecordId checked_below{};
  // The record version whose notice may have left this office, and so may be known to the partner. It is kNoRecord if
  // nothing was sent, or if the partner has confirmed a withdrawal.
  RecordId left{};
  std::string answer{};    // "received", or the reason why the message was not delivered
  std::string problem{};   // The last attempt failed for this reason.
  std::string passport{};  // This is personal data.
  bool is_stale = false;   // The reported version has since been revoked or erased.
};

// Links the newest version of a suspended record to the notice of its person's death.
struct DeathMark {
  RecordId id{};
  uint64_t notice = 0;
};

// What an office has agreed with a partner.
struct PartnerTerms {
  std::string agreement{};
  std::vector<std::string> sends{}, receives{};  // record types
  std::vector<std::string> countries{};  // the partner is notified of events of people from these countries
  bool by_birth_country = false;         // `countries` refers to birth, not nationality.
  uint64_t keep_days = 365;              // how long the partner's notices are stored once decided
  std::string url{};                     // the partner's service; if empty, notices go as files
  bool is_protection_agency = false;     // It protects refugees, so it may be told of their deaths.
};

// The result of receiving one envelope, which is an encrypted notice or answer.
struct Delivery {
  std::string file{};
  std::string partner{};  // empty if no partner has signed the envelope
  std::string outcome{};  // "received", "repeated", "answered", or why the envelope was refused or deferred
  std::string why{};      // that reason in words
  std::string answer{};   // an envelope for the partner, or empty
  SYMBOLON_FIELDS(file, partner, outcome, why);
};

// The result of one exchange with all partners.
struct Exchanged {
  std::vector<Delivery> in{};
  uint64_t sent = 0;
  std::vector<std::string> problems{};  // failures in sending, or in asking the ledger
};

}  // namespace symbolon::office
