#pragma once
// Operations on the offices that share a vault, on their clerks, auditors and named tokens, and on the rules for
// approvals. New people and tokens belong to the office for which the caller acts.

#include "app/core/application.h"
#include "app/core/record_view.h"
#include "app/core/table_view.h"

namespace symbolon::app {

struct StaffName {
  std::string name;
  SYMBOLON_FIELDS(name);
};

// Requires a second person's approval for one kind of action (`act`).
struct ApprovalRule {
  std::string act;
  // How many records in 24 hours need no approval. Unset if the rule was removed.
  std::optional<uint64_t> above;
  Omittable<bool> exempt_unnamed{};  // The rule does not bind callers of the service without a named token.
  SYMBOLON_FIELDS(act, above, exempt_unnamed);
};

// Creates a log-in for a person. From then on, the desk (the web interface) requires everybody to log in.
struct AddClerk {
  static constexpr Policy kPolicy{"clerk add", Right::kAdminister, Audit::kChange};
  std::string name{};
  std::string role = "clerk";  // or "supervisor" or "auditor"
  AskPassphrase new_passphrase{};
  struct Reply {
    std::string name, role;
    SYMBOLON_FIELDS(name, role);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Adds the new people of a table, and writes their random passphrases to `out`. People whom the table lists under
// another office are moved there.
struct ImportClerks {
  static constexpr Policy kPolicy{"clerk import", Right::kAdminister, Audit::kChange, kChangesStaff};
  std::string file{}, out{};
  std::vector<std::string> said{};  // answers to questions about the table, as QUESTION=ANSWER
  struct Reply {
    uint64_t added = 0;
    std::optional<std::string> file;
    uint64_t left_out = 0;  // the number of rows that say that the person has left
    // People who can still log in, although the table says that they have left, or omits them from their office and
    // role.
    std::vector<std::string> leavers{};
    TableAccountView table{};
    std::vector<std::string> moved{};
    std::vector<std::string> removed_before{};  // These people are left out until somebody readmits them.
    SYMBOLON_FIELDS(added, file, left_out, leavers, table, moved, removed_before);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Creates a named bearer token for the API service. The vault stores only the token's hash.
struct AddToken {
  static constexpr Policy kPolicy{"clerk token", Right::kAdminister, Audit::kChange};
  std::string name{};
  std::vector<std::string> may{};  // the token's rights, from TokenRightNames()
  bool exempt = false;             // the rules for approvals do not apply to the token
  uint32_t quota = 0;              // how many passports a token with the right "visas" may query per day
  struct Reply {
    std::string name, token;
    SYMBOLON_FIELDS(name, token);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Removes a log-in or a token, and cancels its sessions, requests and approvals.
struct RemoveClerk {
  static constexpr Policy kPolicy{"clerk remove", Right::kAdminister, Audit::kChange, kChangesStaff};
  std::string name{};
  struct Reply : StaffName {
    // `lacks_approver` means that approval rules remain, but nobody is left to approve. `ends_logins` means that nobody
    // is left at all, so a desk that is started from now on requires no log-in.
    bool lacks_approver = false, ends_logins = false;
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Moves a clerk to another office, and cancels the clerk's sessions, requests, approvals and drafts.
struct MoveClerk {
  static constexpr Policy kPolicy{"clerk move", Right::kAdminister, Audit::kChange, kChangesStaff};
  std::string name{};
  std::string to{};  // the code of an office, or "*" for all
  using Reply = StaffName;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Lets a removed person log in by the OpenID provider again.
struct ReadmitClerk {
  static constexpr Policy kPolicy{"clerk readmit", Right::kAdminister, Audit::kChange};
  std::string name{};
  using Reply = StaffName;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Sets a person's passphrase, which ends their sessions, requests and approvals.
struct SetClerkPassphrase {
  static constexpr Policy kPolicy{"clerk passphrase", Right::kAdminister, Audit::kChange, kChangesStaff};
  std::string name{};
  AskPassphrase new_passphrase{};
  using Reply = StaffName;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Changes the caller's passphrase. At the desk, `present` must be the current passphrase, and a mismatch counts as a
// failed log-in.
struct ChangeOwnPassphrase {
  static constexpr Policy kPolicy{"clerk own-passphrase", Right::kOwnLogIn, Audit::kChange, kChangesStaff};
  std::string present{}, next{};
  SYMBOLON_FIELDS(present, next);
  using Reply = StaffName;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the people, tokens and rules. A caller who has named an office gets only that office's people and tokens.
struct ListStaff {
  static constexpr Policy kPolicy{"clerk list", Right::kReadLog, Audit::kNone};
  struct Member {
    std::string name, role;
    Omittable<std::string> office{};
    Omittable<std::vector<std::string>> may{};  // a token's rights
    // Each flag is either true or omitted. `by_provider` means that the person logs in through OpenID.
    Omittable<bool> exempt{}, by_provider{}, removed{}, supervisor{};
    SYMBOLON_FIELDS(name, role, office, may, exempt, by_provider, removed, supervisor);
  };
  struct Reply {
    std::vector<Member> clerks;
    std::vector<ApprovalRule> rules;
    bool needs_login = false;
    SYMBOLON_FIELDS(clerks, rules);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Demands a second person's approval for an act, or with `off` lifts that demand.
struct SetApprovalRule {
  static constexpr Policy kPolicy{"clerk rule", Right::kAdminister, Audit::kChange};
  std::string act{};
  uint64_t above = 0;
  bool off = false;
  bool exempt_unnamed = false;  // as in ApprovalRule
  using Reply = ApprovalRule;
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct OfficeSettings {
  std::string print;                         // where certificates are printed: "anywhere" or "jurisdiction"
  std::vector<std::string> local_numbers{};  // record types whose numbers repeat between offices
  SYMBOLON_FIELDS(print, local_numbers);
};

struct ListOffices {
  static constexpr Policy kPolicy{"clerk offices", Right::kReadLog, Audit::kNone};
  SYMBOLON_FIELDS();
  struct Entry : OfficeName {
    std::optional<std::string> parent;
    SYMBOLON_MORE_FIELDS(OfficeName, parent);
  };
  struct Reply : OfficeSettings {
    std::vector<Entry> offices{};
    SYMBOLON_MORE_FIELDS(OfficeSettings, offices);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Imports a table of offices, and changes the settings. What the request leaves empty stays as it is.
struct SetOffices {
  static constexpr Policy kPolicy{"clerk set-offices", Right::kAdminister, Audit::kChange};
  std::string file{}, print{};
  // A bit mask (office::TypeBit) of the record types whose numbers are unique only within an office.
  std::optional<uint64_t> local_types{};
  std::vector<std::string> said{};  // answers to questions about the table, as QUESTION=ANSWER
  struct Reply : OfficeSettings {
    // These fields count offices. `not_listed` counts the existing offices that the table omits, which are not deleted.
    Omittable<uint64_t> added{}, changed{}, not_listed{};
    Omittable<TableAccountView> table{};
    SYMBOLON_MORE_FIELDS(OfficeSettings, added, changed, not_listed, table);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
