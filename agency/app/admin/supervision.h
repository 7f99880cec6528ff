#pragma once
// Operations for a supervisor, a clerk who also manages log-ins. They are limited to the supervisor's jurisdiction
// (their office and all offices below), and reveal nothing about records that other offices have restricted.

#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "office/model/workload.h"

namespace symbolon::app {

// Lists the offices for a selection list in the web interface, ordered by code. Any clerk may call it.
struct ListOfficeNames {
  static constexpr Policy kPolicy{"records offices", Right::kRead, Audit::kNone};
  bool own = false;  // lists only the caller's jurisdiction, with the caller's office first
  SYMBOLON_FIELDS(own);
  struct Reply {
    std::vector<OfficeName> offices;
    SYMBOLON_FIELDS(offices);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the offices of the jurisdiction, ten at a time: the caller's own first, and the others by their codes.
// With `by_backlog`, the counts of an office include those of all offices below it.
struct ShowOverview {
  static constexpr Policy kPolicy{"clerk overview", Right::kSupervise, Audit::kNone};
  // Lists only the offices whose code or name, or the name of one of whose clerks, contains this text.
  std::string search{};
  uint64_t skip = 0;        // the number of offices to skip
  bool by_backlog = false;  // gives all offices at once, the largest backlog first
  SYMBOLON_FIELDS(search, skip, by_backlog);
  struct Clerk {
    std::string name;
    // `by_provider` means that the clerk logs in through an OpenID provider.
    bool supervisor = false, by_provider = false;
    SYMBOLON_FIELDS(name, supervisor, by_provider);
  };
  // The numbers of an office's open tasks, by kind.
  struct Backlog : office::Workload {
    SYMBOLON_FIELDS(refused, duplicates, notices, requests, unsent, to_print, undecided, more, cases,
                    to_print_imported);
  };
  struct Office : OfficeName {  // The agency itself has an empty code.
    Backlog backlog{};
    std::vector<uint64_t> registrations{};  // new records on each of `days`
    std::vector<Clerk> clerks{};
    std::string parent{};  // the code of the office above, if that is in the jurisdiction
    SYMBOLON_MORE_FIELDS(OfficeName, backlog, registrations, clerks, parent);
  };
  struct Reply {
    std::vector<Office> offices;
    uint64_t total = 0;             // offices on all pages
    std::vector<std::string> days;  // the last 30, in UTC
    // Steps of a vault recovery that wait for a nationwide supervisor: revoking the attestations whose records were
    // lost, and resuming the sending of notices to partners.
    bool lost_attestations = false, notices_stopped = false;
    Omittable<uint64_t> lost_count{};  // the attestations that would be revoked, if the ledger can be asked
    SYMBOLON_FIELDS(offices, total, days, lost_attestations, notices_stopped, lost_count);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Removes a clerk at once, or requests a second clerk's approval to add a clerk, move a clerk or reset a passphrase
// (office/national/supervision.h).
struct ManageClerk {
  static constexpr Policy kPolicy{"clerk manage", Right::kSupervise, Audit::kChange, kChangesStaff};
  std::string change{};  // "add", "move", "reset" or "remove"
  std::string name{};
  std::string to{};  // the code of the clerk's new office; defaults to the caller's office
  SYMBOLON_FIELDS(change, name, to);
  struct Reply {
    std::string name;
    Omittable<uint64_t> request{};
    // The supervisor's part of the new passphrase, shown only once. The approver gets the second part.
    Omittable<std::string> first_part{};
    SYMBOLON_FIELDS(name, request, first_part);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
