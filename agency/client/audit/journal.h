#pragma once
// The journals of look-ups of an issuer's nodes, as auditors of the agency read them: from the nodes, or from an export.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "client/files.h"
#include "client/profile/profile.h"
#include "ledger/journal/journal_reader.h"

namespace symbolon {

// Where the journals are.
struct JournalSource {
  std::string exported;                 // (journal_export.h); empty: the nodes are asked
  std::string trust = "trust.json";     // for an export: who the nodes are
  std::string profile = "client.toml";  // else: of an auditor
  std::string node;                // else: its number or name; empty: all of the agency's that do look-ups
  Note note = NoNote;              // else: as in LoadProfile
  uint32_t first_day = 0;          // since 1970; what is before it is not read
  std::vector<std::string> heads;  // that others have kept: files, folders with them, or exports in one file
  std::function<void(uint64_t lines, uint64_t total)> progress = Observer().progress;
};

struct JournalFacts {
  std::string node;
  uint64_t first_line = 0;
  uint64_t last_line = 0;
  uint64_t head_time_ms = 0;  // of the newest head
  uint64_t heads = 0;         // of others, with which it agrees
  bool are_missing = false;   // the first lines, though all were asked for
  ledger::LookupRules rules;  // of the node's agency, as they are now
};

struct Journals {
  struct Unread {
    std::string node;
    absl::Status why;
  };
  std::vector<JournalFacts> read;  // at least one, that of the oldest node first
  // A node that is away may have no journal at all. Nobody can tell.
  std::vector<Unread> unread;
};

// Reads all from the first day on, and checks it. `on_line` gets each question. Fails if no journal can be read, or if one breaks off.
// DataLoss names the line that was changed or is missing.
absl::StatusOr<Journals> ReadJournals(const JournalSource& source,
                                      const std::function<void(const ledger::JournalLine&)>& on_line);

// Reads them from the nodes, and writes an export.
absl::StatusOr<Journals> ExportJournals(const JournalSource& source, const std::string& out, bool one_file);

// "birth:strict"
std::string LookupKindText(uint16_t record_type, uint16_t profile);

// Who asks for what: one row for each desk and kind of question.
struct JournalSum {
  uint64_t asked = 0;
  uint64_t refused = 0;
  std::map<uint32_t, uint64_t> by_day = {};  // asked
  std::map<uint32_t, uint64_t> refused_by_day = {};
  std::map<uint32_t, uint64_t> over_limit_by_day =
      {};  // those of the refused that the daily limit has stopped
};
class JournalSums {
 public:
  // Asking agency, the beginning of the client's key digest, record type, profile, purpose.
  using Who = std::tuple<std::string, std::string, uint16_t, uint16_t, std::string>;

  void Add(const ledger::JournalLine& line);
  // Who has asked most comes first.
  std::vector<std::pair<Who, JournalSum>> Sorted() const;

 private:
  std::map<Who, JournalSum> sums_;
};

}  // namespace symbolon
