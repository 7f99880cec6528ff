#pragma once
// The results of synchronising an office's records and the ledger with the OpenCRVS civil registry.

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
  // The next three fields count records that were left unchanged.
  uint64_t different = 0;   // different from OpenCRVS, although OpenCRVS shows no correction
  uint64_t ended_here = 0;  // valid in OpenCRVS, but the office has suspended, revoked or erased them
  uint64_t revoked_unconfirmed = 0;  // not published, because they were already revoked on arrival
  uint64_t restricted = 0;           // hidden from other offices, because OpenCRVS has sealed them
  uint64_t untagged = 0;  // read while their look-up tags wait, because OpenCRVS may have sealed them
  std::map<std::string, uint64_t> warnings;  // counts of the admission's warnings, by reason
  SYMBOLON_FIELDS(published, corrected, revoked, suspended, reinstated);

  uint64_t changes() const { return published + corrected + suspended + reinstated + revoked + restricted; }
  std::string Text() const {
    return fmt::format("{} published, {} corrected, {} revoked, {} suspended, {} reinstated", published,
                       corrected, revoked, suspended, reinstated);
  }
};

// Maps an event's id to the reason why the event could not be applied. The reasons contain no record data.
using EventProblems = std::map<std::string, std::string>;

struct SyncSummary {
  uint64_t registered = 0;  // events that OpenCRVS has listed
  Reconciled records;
  uint64_t left_out = 0;  // new registrations, if `publish_new` is off
  // Counts the office's valid records that OpenCRVS has not listed, because they were imported from tables or are
  // outside the API client's scope. They are not counted if SyncOptions::since is set.
  uint64_t not_listed = 0;
  EventProblems problems;  // these events are queued, and will be tried again
  // Counts the registered events by each custom action that the settings do not name. The country may be using one of
  // these actions to revoke registrations.
  std::map<std::string, uint64_t> other_actions;
  SYMBOLON_FIELDS(registered, left_out, not_listed);
};

}  // namespace symbolon::office
