#pragma once
// Operations on the deaths that this vault has registered, and on the events that partners report (docs/guides/notices.md).
// Each office decides about its own records. A notice that does not concern the caller's office is NotFound.

#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"

namespace symbolon::app {

struct IncomingNotice {
  uint64_t notice = 0;
  std::string time, record_type;
  std::optional<std::string> partner;  // none for a death that was registered here
  std::string state;   // "new", "corrected", "replaced", "suspended", "revoked" or "withdrawn"
  bool waits = false;  // the caller's office has yet to decide
  std::optional<Attributes> attributes;  // none if they are erased, or withheld from the caller
  std::string passport;                  // a hint of the partner, which is not attested
  std::string person;                    // the names and the date of birth, as one line
  bool matched = false;                  // a record that the caller may see matches the notice
  std::vector<OfficeName> waits_at{};    // the other offices that have still to decide about such a record
  SYMBOLON_FIELDS(notice, time, record_type, partner, state, waits, attributes, passport, matched, waits_at);
};

// A record of which a partner is to be told. An erased one has no number, type or attributes.
struct OutgoingNotice {
  RecordId id{};
  std::string partner, state, since, kind;
  bool may_have_left = false;
  std::string refusal, problem;  // why it waits again, and why the last attempt to send it has failed
  uint64_t since_ms = 0;
  std::optional<std::string> number{}, record_type{};
  std::optional<Attributes> attributes{};
  std::string person{};
  bool restricted = false;
  SYMBOLON_FIELDS(id, partner, state, since, kind, number, may_have_left, refusal, problem, record_type,
                  attributes, restricted);
};

// Compares new deaths with the vault, and lists up to 100 notices of each state. It works without a vault.
struct ListNotices {
  static constexpr Policy kPolicy{"notices list", Right::kDecideDeaths, Audit::kView};
  bool all = false;         // also those that were decided or withheld
  bool again = false;       // compares all deaths again
  bool catches_up = false;  // goes through all new records, which may take too long for a page
  std::string after{};      // the `next` of the page before
  SYMBOLON_FIELDS(all, again, after);
  struct Reply {
    std::vector<IncomingNotice> notices;
    std::vector<OutgoingNotice> dispatches;
    std::vector<std::string> partners;
    bool more = false;
    bool followed = true;  // the ledger has said whether the partners' records are still valid
    bool has_vault = false;
    Omittable<std::string> next{};
    SYMBOLON_FIELDS(notices, dispatches, partners, more, followed, next);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// A record of the caller's office that may be that of the deceased.
struct DeathCandidate {
  AttestationNumber attestation_number{};
  std::string record_type, number;
  std::optional<OfficeName> office;
  Attributes attributes;
  bool match = false, by_name_only = false, sex_differs = false, suspended = false;
  bool marked = false;  // it was suspended for this death
  std::string title;
  bool similar = false;  // it does not match, but resembles the death or a record that was confirmed
  bool expired = false;  // its retention has ended, so it has no attributes, but the death states its number
  SYMBOLON_FIELDS(attestation_number, record_type, number, office, attributes, match, by_name_only,
                  sex_differs, suspended, marked, similar, expired);
};

// Gives a notice with its candidates.
struct ShowNotice {
  static constexpr Policy kPolicy{"notices show", Right::kDecideDeaths, Audit::kView};
  uint64_t notice = 0;
  std::string search{};       // a number or names, whose records become candidates, too
  File out{};                 // the file for the partner's presentation; writing it counts as an export
  RecordId death{};           // instead of `notice`: a death in this vault
  std::string death_words{};  // instead of `death`: that record's number or names
  SYMBOLON_FIELDS(notice, search, out, death);
  struct Reply : IncomingNotice {
    std::vector<DeathCandidate> records{};
    bool followed = true;
    bool more = false;  // the search has more results
    SYMBOLON_MORE_FIELDS(IncomingNotice, records, followed, more);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Suspends all of these records with the ground `death`, or none.
struct ConfirmDeath {
  static constexpr Policy kPolicy{"notices confirm", Right::kDecideDeaths, Audit::kChange};
  uint64_t notice = 0;
  std::vector<AttestationNumber> attestation{};
  bool by_hand = false;  // overrides the refusals `no_match`, `weak_match` and `death_replaced`
  bool yes = false;
  SYMBOLON_FIELDS(notice, attestation, by_hand, yes);
  struct Reply {
    uint64_t notice = 0;
    std::vector<AttestationNumber> suspended;
    SYMBOLON_FIELDS(notice, suspended);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Takes a confirmation back, for these records or for all. A record with another cause stays suspended.
struct UndoDeath {
  static constexpr Policy kPolicy{"notices undo", Right::kDecideDeaths, Audit::kChange};
  uint64_t notice = 0;
  std::vector<AttestationNumber> attestation{};
  bool yes = false;
  SYMBOLON_FIELDS(notice, attestation, yes);
  struct Reply {
    uint64_t notice = 0;
    std::vector<AttestationNumber> reinstated{}, still_suspended{};
    Omittable<std::vector<std::string>> causes{};  // why the records in `still_suspended` stay so
    SYMBOLON_FIELDS(notice, reinstated, still_suspended, causes);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Files a notice without changing a record.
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

// Files a partner's notice, and destroys its contents. The caller must act for the whole vault.
struct EraseNotice {
  static constexpr Policy kPolicy{"notices erase", Right::kDecideDeaths, Audit::kChange};
  uint64_t notice = 0;
  bool yes = false;
  using Reply = DismissNotice::Reply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct NoticeCounts {
  uint64_t to_decide = 0, to_release = 0;
  bool more = false;
  SYMBOLON_FIELDS(to_decide, to_release, more);
};
// Compares a bounded number of new deaths, and collects new records for partners. Returns whether none is left.
absl::StatusOr<bool> CatchUpNotices(Context& context);
// Counts what waits for the caller's office, for other operations. It shows no record, and does a bounded amount of work.
absl::StatusOr<NoticeCounts> CountNotices(Context& context);

}  // namespace symbolon::app
