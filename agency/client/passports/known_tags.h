#pragma once
// Remembers the look-up tags of the passports in one check, so that a passport that is read again costs no second
// query. A tag says nothing about a status, which the post's own node proves anew each time.

#include <absl/base/thread_annotations.h>
#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <chrono>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "client/nodes/blind_question.h"
#include "client/passports/passport.h"

namespace symbolon::passports {

// Thread-safe. It keeps only hashes of personal data.
class KnownTags {
 public:
  // Returns the tags of an earlier call with the same arguments, or else those of `ask`.
  absl::StatusOr<LookupTags> GetOrAsk(const ledger::LookupKey& key, const std::string& purpose,
                                      const std::vector<Bytes>& inputs,
                                      absl::FunctionRef<absl::StatusOr<LookupTags>()> ask);

  // These two let a caller log each passport's look-up only once.
  bool WasAnnounced(const std::string& purpose, const Passport& passport) const;
  void NoteAnnounced(const std::string& purpose, const std::vector<Passport>& passports);

 private:
  mutable absl::Mutex mutex_;
  std::map<Digest, LookupTags> tags_ ABSL_GUARDED_BY(mutex_);
  std::set<Digest> announced_ ABSL_GUARDED_BY(mutex_);
};

// The tags of checks that take several calls. Thread-safe.
class OpenChecks {
 public:
  static constexpr std::chrono::minutes kLife{10};
  static constexpr size_t kMostChecks = 10'000;

  // Calls with the same name share their tags for kLife after the first. Beyond kMostChecks, a new name shares nothing.
  std::shared_ptr<KnownTags> TagsOf(const std::string& name);

 private:
  struct Check {
    std::shared_ptr<KnownTags> tags;
    std::chrono::steady_clock::time_point ends;
  };

  absl::Mutex mutex_;
  std::map<Digest, Check> checks_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::passports
