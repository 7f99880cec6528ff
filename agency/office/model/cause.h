#pragma once
// The causes for which a record is suspended. A record can have several causes, and is valid again only when all are
// lifted. An action adds or lifts specific causes, and leaves the others in place.

#include <algorithm>
#include <array>
#include <compare>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "office/model/ids.h"

namespace symbolon::office {

struct Cause {
  // The numbers are part of the vault's format. The kinds from kError on are the grounds that a clerk can give.
  enum Kind : uint8_t {
    kUnknown,
    // The vault was restored from a backup that may lack another cause, so only a clerk can make the record valid.
    kRestore,
    kTable,  // An imported table lists the record as suspended.
    kOpenCrvs,
    kNoGround,
    kError,
    kDuplicate,
    kFraud,
    kLost,
    kCourtOrder,
    kHolderRequest,
    kRetention,
    kDeath,
  };
  static constexpr std::array<std::string_view, kDeath + 1> kNames = {
      "unknown", "restore", "table",       "opencrvs",       "no_ground", "error", "duplicate",
      "fraud",   "lost",    "court_order", "holder_request", "retention", "death"};

  Kind kind = kUnknown;
  uint64_t notice = 0;  // the notice that reported the death; 0 for all other causes
  // The name of the system that the imported table came from, such as "Police", or the case reference that a clerk
  // gave. It is empty if neither was given, as in releases before 0.5.0.
  std::string source{};

  // Returns the cause of a clerk's suspension with this Why::ground.
  static Cause OfGround(std::string_view ground, const std::string& reference = "") {
    const auto* const found = std::ranges::find(kNames, ground);
    return {found == kNames.end() ? kNoGround : static_cast<Kind>(found - kNames.begin()), 0, reference};
  }
  static Cause OfTable(const std::string& source) { return {kTable, 0, source}; }
  auto operator<=>(const Cause&) const = default;  // NOLINT(modernize-use-nullptr): it has none
};

using Causes = std::set<Cause>;

inline bool HasCause(const Causes& causes, Cause::Kind kind) {
  return std::ranges::count(causes, kind, &Cause::kind) > 0;
}

// Returns the names of the causes' kinds, without repetitions.
inline std::vector<std::string> CauseNames(const Causes& causes) {
  std::vector<std::string> names;
  for (const Cause& cause : causes) {
    if (names.empty() || names.back() != Cause::kNames[cause.kind])
      names.emplace_back(Cause::kNames[cause.kind]);
  }
  return names;
}

// If an import mapping has no name, Cause::source is this prefix plus a hash of what the mapping reads.
inline constexpr std::string_view kUnnamedSource = "unnamed mapping ";
inline constexpr size_t kMostReferenceBytes = 200;

// When a table suspends a record that was revoked as a duplicate, the remaining record inherits the suspension, with a
// source such as "Police (for duplicate 12)". The duplicate's row can then lift the suspension, but the remaining
// record's row cannot.
inline constexpr std::string_view kForDuplicate = " (for duplicate ";
inline bool IsInherited(const Cause& cause) {
  return cause.kind == Cause::kTable && cause.source.find(kForDuplicate) != std::string::npos;
}
inline bool IsInheritedFrom(const Cause& cause, const std::string& source) {
  return cause.kind == Cause::kTable && cause.source.starts_with(source + std::string(kForDuplicate));
}

struct Suspension {
  Causes causes{};
  // The causes that were lifted while other causes remained. They are stored to recognise a repeated action.
  Causes lifted{};
};

// The causes that an act adds to a record, or lifts.
struct CauseChange {
  RecordId id{};  // This is the record's newest version.
  Causes causes{};
};

}  // namespace symbolon::office
