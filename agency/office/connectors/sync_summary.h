#pragma once
// What was done to make the vault and the ledger follow OpenCRVS.

#include <fmt/format.h>

#include <cstdint>
#include <map>
#include <string>

#include "client/field_list.h"

namespace symbolon::office {

// Counts the records by what has happened to them.
struct Reconciled {
  uint64_t published = 0;
  uint64_t corrected = 0;
  uint64_t suspended = 0;
  uint64_t reinstated = 0;
  uint64_t revoked = 0;
  // The next three count records that are left as they are.
  uint64_t different = 0;   // they differ from OpenCRVS without a correction there
  uint64_t ended_here = 0;  // valid in OpenCRVS, but the office has suspended, revoked or erased them
  uint64_t revoked_unconfirmed = 0;          // revoked before they were published, and not attested
  uint64_t restricted = 0;                   // sealed in OpenCRVS
  std::map<std::string, uint64_t> warnings;  // counts of the admission's warnings, by reason
  SYMBOLON_FIELDS(published, corrected, revoked, suspended, reinstated);

  uint64_t changes() const { return published + corrected + suspended + reinstated + revoked + restricted; }
  std::string Text() const {
    return fmt::format("{} published, {} corrected, {} revoked, {} suspended, {} reinstated", published,
                       corrected, revoked, suspended, reinstated);
  }
};

// Says for the id of each event why it cannot be followed. The texts have no values of records.
using EventProblems = std::map<std::string, std::string>;

struct SyncSummary {
  uint64_t registered = 0;  // events that OpenCRVS has listed
  Reconciled records;
  uint64_t left_out = 0;  // new registrations, if `publish_new` is off
  // Valid records of the vault that OpenCRVS has not listed: they are from tables, or the client's scope hides them. Not
  // counted with `since`.
  uint64_t not_listed = 0;
  EventProblems problems;  // these events are queued, and will be tried again
  // Custom actions on registered events that the settings do not name, and how many events have them. One of them may be the
  // country's revocation.
  std::map<std::string, uint64_t> other_actions;
  SYMBOLON_FIELDS(registered, left_out, not_listed);
};

}  // namespace symbolon::office
