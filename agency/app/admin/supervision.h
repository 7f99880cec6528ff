#pragma once
// A supervisor's operations. Each stays within the supervisor's jurisdiction, and shows nothing of other offices' restricted
// records.

#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "office/waiting/workload.h"

namespace symbolon::app {

// Gives the offices from which a page lets any clerk choose, in the order of their codes.
struct ListOfficeNames {
  static constexpr Policy kPolicy{"records offices", Right::kRead, Audit::kNone};
  bool own = false;  // only those of the jurisdiction, beginning with the caller's
  SYMBOLON_FIELDS(own);
  struct Reply {
    std::vector<OfficeName> offices;
    SYMBOLON_FIELDS(offices);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the offices of the jurisdiction, ten at a time: the caller's own first, and the others by their codes.
// The counts of an office include those of all offices below it.
struct ShowOverview {
  static constexpr Policy kPolicy{"clerk overview", Right::kSupervise, Audit::kNone};
  std::string search{};  // only the offices that have this in their code or name, or in the name of a clerk
  uint64_t skip = 0;     // the number of offices to skip
  bool by_backlog = false;  // gives all offices at once, the largest backlog first
  SYMBOLON_FIELDS(search, skip, by_backlog);
  struct Clerk {
    std::string name;
    bool supervisor = false, by_provider = false;
    SYMBOLON_FIELDS(name, supervisor, by_provider);
  };
  struct Backlog : office::Workload {
    SYMBOLON_FIELDS(refused, duplicates, notices, requests, unsent, to_print, undecided, more, cases);
  };
  struct Office : OfficeName {  // The agency itself has an empty code.
    Backlog backlog{};
    std::vector<uint64_t> registrations{};  // new records on each of `days`
    std::vector<Clerk> clerks{};
    SYMBOLON_MORE_FIELDS(OfficeName, backlog, registrations, clerks);
  };
  struct Reply {
    std::vector<Office> offices;
    uint64_t total = 0;             // offices on all pages
    std::vector<std::string> days;  // the last 30, in UTC
    // After a recovery, these two wait for a supervisor of the whole state.
    bool lost_attestations = false, notices_stopped = false;
    Omittable<uint64_t> lost_count{};  // the attestations that would be revoked, if the ledger can be asked
    SYMBOLON_FIELDS(offices, total, days, lost_attestations, notices_stopped, lost_count);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Removes a clerk, or asks a second clerk to approve one of the other changes (office/national/supervision.h).
struct ManageClerk {
  static constexpr Policy kPolicy{"clerk manage", Right::kSupervise, Audit::kChange};
  std::string change{};  // "add", "move", "reset" or "remove"
  std::string name{};
  std::string to{};  // the code of the clerk's new office; empty: the caller's own
  SYMBOLON_FIELDS(change, name, to);
  struct Reply {
    std::string name;
    Omittable<uint64_t> request{};
    Omittable<std::string> first_part{};  // the first part of the new passphrase, shown only once
    SYMBOLON_FIELDS(name, request, first_part);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
