#pragma once
// Operations on incoming notices: deaths registered in this vault, and deaths, births and marriages that partner
// offices report (docs/guides/notices.md). Each office decides how a notice affects its records. Asking for a notice
// that does not concern the caller's office fails with NotFound.

#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"

namespace symbolon::app {

struct IncomingNotice {
  uint64_t notice = 0;
  std::string time, record_type;
  std::optional<std::string> partner;  // unset for a death that was registered here
  std::string state;   // "new", "corrected", "replaced", "suspended", "revoked" or "withdrawn"
  bool waits = false;  // the caller's office has yet to decide
  std::optional<Attributes> attributes;  // unset if erased, or withheld from the caller
  std::string passport;                  // the person's passport according to the partner; an unattested hint
  std::string person;                    // the names and the date of birth, as one line
  bool matched = false;                  // a record that the caller may see matches the notice
  std::vector<OfficeName> waits_at{};    // the other offices that have yet to decide about a matching record
  SYMBOLON_FIELDS(notice, time, record_type, partner, state, waits, attributes, passport, matched, waits_at);
};

// A record to be reported to a partner. An erased record has no number, type or attributes.
struct OutgoingNotice {
  RecordId id{};
  // `state` is "waits" (a clerk has yet to approve sending), "on_its_way" or "withheld". `kind` is the type of the
  // message that is waiting, or that was approved last.
  std::string partner, state, since, kind;
  bool may_have_left = false;    // whether the partner may already have a notice of the record
  std::string refusal, problem;  // why the notice was refused, and why the last attempt to send it failed
  uint64_t since_ms = 0;
  std::optional<std::string> number{}, record_type{};
  std::optional<Attributes> attributes{};
  std::string person{};
  bool restricted = false;
  bool needs_statement = true;  // A release needs the statement that nobody in the record has fled.
  SYMBOLON_FIELDS(id, partner, state, since, kind, number, may_have_left, refusal, problem, record_type,
                  attributes, restricted, needs_statement);
};

// Matches new deaths against the vault's records, and lists up to 100 notices for each value of `state`. A missing
// vault is not an error.
struct ListNotices {
  static constexpr Policy kPolicy{"notices list", Right::kDecideDeaths, Audit::kView};
  bool all = false;         // also lists the notices that were decided or withheld
  bool again = false;       // compares all deaths again
  bool catches_up = false;  // processes all new records, which may be too slow for a web request
  std::string after{};      // the `next` of the page before
  SYMBOLON_FIELDS(all, again, after);
  struct Reply {
    std::vector<IncomingNotice> notices;
    std::vector<OutgoingNotice> dispatches;
    std::vector<std::string> partners;
    bool more = false;
    bool followed = true;  // whether the statuses of the partners' records could be read from the ledger
    bool has_vault = false;
    Omittable<std::string> next{};
    SYMBOLON_FIELDS(notices, dispatches, partners, more, followed, next);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// A record of the caller's office that may belong to the deceased person.
struct DeathCandidate {
  AttestationNumber attestation_number{};
  std::string record_type, number;
  std::optional<OfficeName> office;
  Attributes attributes;
  bool match = false, by_name_only = false, sex_differs = false, suspended = false;
  bool marked = false;  // whether the record was suspended for this death
  std::string title;
  // The record is not a match, but resembles the death record or a record that was confirmed as a match.
  bool similar = false;
  // The record's retention period is over, so it has no attributes, but the death record cites its number.
  bool expired = false;
  SYMBOLON_FIELDS(attestation_number, record_type, number, office, attributes, match, by_name_only,
                  sex_differs, suspended, marked, similar, expired);
};

// Returns a notice with the records that may belong to the deceased person.
struct ShowNotice {
  static constexpr Policy kPolicy{"notices show", Right::kDecideDeaths, Audit::kView};
  uint64_t notice = 0;
  std::string search{};  // a number or names, whose records become candidates, too
  // The output file for the attributes and proofs that the partner has sent. Writing it counts as an export.
  File out{};
  RecordId death{};           // selects a death record of this vault, instead of `notice`
  std::string death_words{};  // selects the death record by number or names, instead of `death`
  SYMBOLON_FIELDS(notice, search, out, death);
  struct Reply : IncomingNotice {
    std::vector<DeathCandidate> records{};
    bool followed = true;  // whether the statuses of the partners' records could be read from the ledger
    bool more = false;     // the search has more results
    SYMBOLON_MORE_FIELDS(IncomingNotice, records, followed, more);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Confirms that these records belong to the deceased person, and suspends them atomically with the ground `death`.
struct ConfirmDeath {
  static constexpr Policy kPolicy{"notices confirm", Right::kDecideDeaths, Audit::kChange};
  uint64_t notice = 0;
  std::vector<AttestationNumber> attestation{};
  bool by_hand = false;  // overrides the refusals `no_match`, `weak_match` and `death_replaced`
  bool yes = false;      // skips the confirmation prompt
  SYMBOLON_FIELDS(notice, attestation, by_hand, yes);
  struct Reply {
    uint64_t notice = 0;
    std::vector<AttestationNumber> suspended;
    SYMBOLON_FIELDS(notice, suspended);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Undoes ConfirmDeath for the given records, or for all records of the notice. A record that is also suspended for
// another cause stays suspended.
struct UndoDeath {
  static constexpr Policy kPolicy{"notices undo", Right::kDecideDeaths, Audit::kChange};
  uint64_t notice = 0;
  std::vector<AttestationNumber> attestation{};
  bool yes = false;  // skips the confirmation prompt
  SYMBOLON_FIELDS(notice, attestation, yes);
  struct Reply {
    uint64_t notice = 0;
    std::vector<AttestationNumber> reinstated{}, still_suspended{};
    Omittable<std::vector<std::string>> causes{};  // why the records in `still_suspended` stay so
    SYMBOLON_FIELDS(notice, reinstated, still_suspended, causes);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Closes a notice without changing any record.
struct DismissNotice {
  static constexpr Policy kPolicy{"notices dismiss", Right::kDecideDeaths, Audit::kChange};
  uint64_t notice = 0;
  SYMBOLON_FIELDS(notice);
  struct Reply {
    uint64_t notice = 0;
    SYMBOLON_FIELDS(notice);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Closes a partner's notice, and destroys its contents. The caller must have authority over all offices of the vault.
struct EraseNotice {
  static constexpr Policy kPolicy{"notices erase", Right::kDecideDeaths, Audit::kChange};
  uint64_t notice = 0;
  bool yes = false;  // skips the confirmation prompt
  using Reply = DismissNotice::Reply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct NoticeCounts {
  // The incoming notices that await a decision, and the outgoing notices that a clerk must release for sending.
  uint64_t to_decide = 0, to_release = 0;
  bool more = false;
  SYMBOLON_FIELDS(to_decide, to_release, more);
};
// Matches a bounded number of new deaths, and collects new records to report to partners. Returns true if no work
// remains.
absl::StatusOr<bool> CatchUpNotices(Context& context);
// Counts the notices that wait for the caller's office. It shows no record, and does a bounded amount of work.
absl::StatusOr<NoticeCounts> CountNotices(Context& context);

}  // namespace symbolon::app
