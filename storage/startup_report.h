#pragma once
// What a start found, and what the node's word is therefore worth (docs/specification/consensus.md, recovery).

#include <string>
#include <vector>

#include "consensus/options.h"

namespace symbolon::storage {

using consensus::Standing;

struct StartupReport {
  // kMember: the store holds everything that this node has promised. kRecovering: the log lacks entries that
  // were acknowledged.
  Standing standing = Standing::kMember;
  // kRecovering: the end of the log when this node last acknowledged anything.
  consensus::LogPosition promised;
  // What was found and done, a line each, for the node's log.
  std::vector<std::string> findings;
};

}  // namespace symbolon::storage
