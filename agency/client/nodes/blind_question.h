#pragma once
// Asks an issuer for look-up tags without telling for whom (lookup/voprf.h).

#include <absl/status/statusor.h>

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/nodes/background.h"
#include "client/nodes/head_watch.h"
#include "client/profile/profile.h"
#include "ledger/entries/batch.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

struct LookupTags {
  std::vector<ledger::LookupTag> tags;
  uint32_t left_today = 0;           // So many queries remain in the quota.
  bool incomplete = false;           // the issuer has records that they do not find yet
  std::vector<Digest> trait_keys{};  // one for each tag (lookup::TraitTag)
};

// Keeps its connections from one question to the next. Not thread-safe.
class TagAsker {
 public:
  TagAsker(ClientProfile profile, const ledger::Trust& trust, ledger::Agency issuer)
      : profile_(std::move(profile)),
        genesis_(trust.genesis()),
        issuer_(std::move(issuer)),
        watch_(HeadWatch::Of(profile_)) {}

  // Begins to connect, so that the first question waits less.
  void Connect();

  // The tags of at most api::kMaxLookups inputs under one of the issuer's keys. Its nodes are asked in turn until one gives a
  // usable answer, except those that are known to be silent. One that may be silent is asked last.
  // PermissionDenied: the issuer does not allow it, or not so often. That is final. DataLoss: the answer does not prove that this key was used, or
  // the node has removed something from its journal.
  absl::StatusOr<LookupTags> Ask(const ledger::LookupKey& key, const std::string& purpose,
                                 std::vector<Bytes> inputs);

 private:
  absl::StatusOr<api::LookupAnswer> AskNode(const ledger::Node& node, api::LookupQuestion question);

  ClientProfile profile_;
  ledger::Genesis genesis_;
  ledger::Agency issuer_;
  std::shared_ptr<HeadWatch> watch_;                             // It knows the silent nodes.
  std::string answered_;                                         // the node that has given the last answer
  std::map<std::string, std::shared_ptr<api::Client>> clients_;  // by the node's name
  Background<absl::Status> connecting_;
};

}  // namespace symbolon
