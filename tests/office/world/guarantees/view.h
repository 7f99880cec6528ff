#pragma once
// All that the judge of the guarantees is told: what a job has asked for, and what users see afterwards.

#include <algorithm>
#include <optional>
#include <set>

#include "tests/office/world/families.h"

namespace symbolon::world::guarantees {

enum class Status : uint8_t { kAbsent, kValid, kSuspended, kRevoked };
inline constexpr const char* kStatusNames[] = {"absent", "valid", "suspended", "revoked"};

inline const char* NameOf(Status status) {
  return kStatusNames[static_cast<int>(status)];
}

// The limit of a mapping without `change_limit`, in an office with few records.
inline constexpr int kDefaultLimit = 5;
// A source's name has this suffix in its provisional suspensions.
inline constexpr char kProvisional[] = " (provisional)";

inline std::string CauseOfTable(const std::string& source) {
  return "table " + source;
}

// A record as `records show` and a border post report it.
struct Seen {
  std::string title{}, office{};
  bool is_birth = false, is_neighbour = false;
  Status status = Status::kAbsent;
  Values values{};
  uint64_t attestation = 0;
  std::multiset<std::string> causes{};  // of its suspension that name a source, each as "CAUSE SOURCE"
  bool is_restricted = false;
  Status paper = Status::kAbsent;                 // the verdict of its newest code
  bool is_found = false, is_found_green = false;  // by a look-up

  bool IsLive() const { return status == Status::kValid || status == Status::kSuspended; }
  // Returns an empty text if the record lacks the attribute.
  std::string ValueOf(const std::string& name) const { return values.contains(name) ? values.at(name) : ""; }
  // A provisional suspension does not count here.
  bool IsSuspendedBy(const std::string& source) const { return causes.contains(CauseOfTable(source)); }
  bool InheritsSuspensionOf(const std::string& source) const {
    return std::ranges::any_of(causes, [&](const std::string& cause) {
      return cause.starts_with(CauseOfTable(source) + " (for duplicate");
    });
  }
  bool IsProvisionalBy(const std::string& source) const { return IsSuspendedBy(source + kProvisional); }
};

inline std::set<std::string> ChangedAttributes(const Seen& before, const Seen& now) {
  std::set<std::string> names;
  for (const Seen* const one : {&before, &now}) {
    for (const auto& [name, value] : one->values) {
      if (before.ValueOf(name) != now.ValueOf(name)) names.insert(name);
    }
  }
  return names;
}

struct OpenCase {
  std::string reason, evidence;
  int record = -1;
  Values row{};  // empty if the case offers no row
  auto operator<=>(const OpenCase&) const = default;
};

// Where a case waits, and which records it shows. Neither makes it another question.
struct CaseScope {
  std::string office;
  std::set<int> records;
};

struct View {
  std::vector<Seen> records{};  // by entry
  std::map<uint64_t, OpenCase> cases{};
  std::map<uint64_t, CaseScope> scopes{};       // by case
  std::map<uint64_t, std::string> questions{};  // The cases `past_limit` are only here, with their sources.
};

struct Row {
  Values values;  // The source states these attributes. An empty one asks for removal.
  std::optional<Status> status{};
  std::string cells{};  // of a table's row, read or unread
  bool is_refused =
      false;  // The reply has found a mistake in this row of a spoilt or held table, or a doubt holds it.
  bool operator==(const Row& other) const {
    return values == other.values && status == other.status && cells == other.cells;
  }
};

// A table, an event, a call of the service, or a form.
struct Job {
  std::string source;         // who really sends it, whatever its mapping says
  std::map<int, Row> rows{};  // by entry
  std::string ground{};
  bool is_table = false, corrects = false, again = false, decides_valid = false, restricts = false;
  bool only_statuses = false;   // Its mapping says that it carries no values.
  bool is_clerks_word = false;  // A clerk has accepted this very row, or has given it with --decide valid.
  // The reply says whether the job's good rows have taken effect, and whether a single record has got a warning.
  bool is_applied = true, was_warned = false;

  int limit = 0;
  std::string table{};  // It is equal for equal files.
  bool is_spoilt = false, is_doubtful = false;
  int other_rows = 0;  // The table has so many rows besides `rows`.
  // The reply says whether the table is held, whether no bad row has stopped it, and whether the job exits with 0.
  bool is_held = false, is_read = true, has_succeeded = false;
  int refusals = 0;
  uint64_t publication = 0;
};

}  // namespace symbolon::world::guarantees
