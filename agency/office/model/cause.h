#pragma once
// The causes for which a record is suspended. A record can have several causes, and is valid again only when all are
// lifted. An action adds or lifts specific causes, and leaves the others in place.

#include <algorithm>
#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "office/model/ids.h"
#include "office/model/publication.h"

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
    kCessation,
  };
  static constexpr std::array<std::string_view, kCessation + 1> kNames = {
      "unknown", "restore", "table",       "opencrvs",       "no_ground", "error", "duplicate",
      "fraud",   "lost",    "court_order", "holder_request", "retention", "death", "cessation"};

  Kind kind = kUnknown;
  uint64_t notice = 0;  // the notice that reported the death; 0 for all other causes
  // The name of the system that the imported table came from, such as "Police", or the case reference that a clerk
  // gave. It is empty if neither was given, as in releases before 0.5.0.
  std::string source{};
  // The ground with which a table was published. It is kUnknown for a cause from before 0.6.0. Comparisons ignore it.
  Kind ground = kUnknown;
  // A survivor inherits a table's cause from its duplicate. This is then the duplicate's attestation number.
  std::optional<uint64_t> duplicate{};
  // A table's cause stands in for a revocation or suspension that waits for a person.
  bool is_provisional = false;

  // Returns what a clerk sees and names in place of `source`, such as "Police (for duplicate 12)".
  std::string Reference() const {
    if (is_provisional) return source + kProvisional;
    return duplicate ? source + kForDuplicate + std::to_string(*duplicate) + ")" : source;
  }
  static constexpr char kForDuplicate[] = " (for duplicate ", kProvisional[] = " (provisional)";

  // Returns the cause of a clerk's suspension with this Why::ground.
  static Cause OfGround(std::string_view ground, const std::string& reference = "") {
    const auto* const found = std::ranges::find(kNames, ground);
    return {found == kNames.end() ? kNoGround : static_cast<Kind>(found - kNames.begin()), 0, reference};
  }
  static Cause OfTable(const std::string& source, Kind ground = kUnknown) {
    return {kTable, 0, source, ground};
  }
  // It has no ground, because any valid row must lift it, and a bad table must not raise suspicions of fraud.
  static Cause Provisional(const std::string& source) { return {kTable, 0, source, kNoGround, {}, true}; }
  // Returns the cause of a document that a renewal has replaced. No table lifts it.
  static Cause OfReplacement() { return {kNoGround, 0, "replaced by a newer document"}; }

  auto operator<=>(const Cause& other) const { return Key() <=> other.Key(); }
  bool operator==(const Cause& other) const { return Key() == other.Key(); }

 private:
  std::tuple<Kind, uint64_t, std::string> Key() const { return {kind, notice, Reference()}; }
};

using Causes = std::set<Cause>;

inline bool HasCause(const Causes& causes, Cause::Kind kind) {
  return std::ranges::count(causes, kind, &Cause::kind) > 0;
}

// That a lost paper was found says nothing about these grounds.
inline bool OutlastsFinding(Cause::Kind ground) {
  return ground == Cause::kFraud || ground == Cause::kDeath || ground == Cause::kCourtOrder;
}

// Tells whether `causes` lack this cause, or have it only with a ground that finding the paper would lift.
inline bool AddsTo(const Cause& cause, const std::set<Cause>& causes) {
  const auto same = causes.find(cause);
  return same == causes.end() || (OutlastsFinding(cause.ground) && !OutlastsFinding(same->ground));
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

inline constexpr size_t kMostReferenceBytes = 200;

struct Suspension {
  Causes causes{};
  // The causes that were lifted while other causes remained. They are stored to recognise a repeated action.
  Causes lifted{};
};

// The causes that an act adds to a record, or lifts.
struct CauseChange {
  RecordId id{};  // This is the record's newest version.
  Causes causes{};
  // If a table ends a provisional suspension by this change, its undo finds this event and suspends the record again.
  std::optional<RecordEvent::Kind> event{};
};

}  // namespace symbolon::office
