#pragma once
// Reads UN/EDIFACT PAXLST messages (advance passenger information) of version D.02B and later. A long list comes in
// numbered parts, in one or several files, in any order. The reader also accepts PNRGOV booking messages (pnrgov.h),
// which use the same envelopes.

#include <absl/status/status.h>

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "tables/travellers/traveller.h"

namespace symbolon::office {

// Reads the files of one list. Not thread-safe.
class PaxlstReader {
 public:
  // Adds travellers to `list`, which must outlive the reader. `current_year` decides the century of two-digit birth
  // years.
  PaxlstReader(TravellerList& list, int current_year) : list_(list), current_year_(current_year) {}

  // Reads one file in UTF-8. Its travellers are attributed to the last element of `list.sources`. Issuing states are
  // stored as written.
  absl::Status Read(std::string_view text);
  // Call it after the last file. Missing parts or segments fail with kListIncomplete, or with `accept_incomplete` add a
  // remark.
  absl::Status Finish(bool accept_incomplete);

 private:
  struct Message;
  // The messages that make one list.
  struct Parts {
    std::set<uint64_t> numbers;  // the part numbers seen; empty if the list is not split
    uint64_t last = 0;           // the number of the part that is marked as the last
    uint64_t travellers = 0;
    uint64_t stated = 0;  // the stated number of travellers in all parts
    bool lacks_segments = false;
  };

  absl::Status Add(Message& message);
  std::string WhatIsMissing(const Parts& parts) const;

  TravellerList& list_;
  const int current_year_;
  std::map<std::string, Parts> parts_;
  // The content of each numbered part that was read, so that duplicates are skipped.
  std::set<std::string> seen_;
  // The first two flags mean that fewer messages, or fewer bookings, were read than the file states. `lacks_booking_segments_`
  // means that a message has all its bookings, but fewer segments than it states.
  bool lacks_messages_ = false, lacks_bookings_ = false, lacks_booking_segments_ = false;
  uint64_t not_travelling_ = 0;  // the number of people reported as cancelled or not on board
};

}  // namespace symbolon::office
