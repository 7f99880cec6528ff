#pragma once
// A new node for an agency of a network that exists: to add one, or to replace one whose disk is lost.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>

#include "ledger/members/registry.h"
#include "provision/layout.h"

namespace symbolon::cli {

struct NewNode {
  std::string agency;
  uint64_t number = 0;                      // 0: the next that neither `members` nor this folder have seen
  std::string name;                         // empty: the agency's id and its next number
  std::string address = "127.0.0.1:0";      // port 0: a free one
  int days = 825;                           // of validity of its certificate
  bool service = false;                     // in place for the service of this machine; needs root
  std::optional<ledger::Registry> members;  // as they are now; without it, as the genesis has them
  std::string token = {};                   // for its signing keys; empty: files
  Path seed = {};                           // the agency's lookup.seed; empty: it answers no look-ups
};

struct NewNodeFolder {
  uint64_t number = 0;
  std::string name;
  std::string address;
  Path folder;   // node.toml, keys, an empty store
  Path request;  // for the stewards
};

// One that no member has, and no folder here, not even an unfinished one.
absl::StatusOr<uint64_t> FreeNodeNumber(const Path& network, const std::string& agency,
                                        const ledger::Registry& members);

// Makes DIR/<agency>/node-<number>, or the service's folders. The node is nobody's
// before stewards have admitted it: symbolon member propose add-node.
absl::StatusOr<NewNodeFolder> AddNodeFolder(const Path& network, const NewNode& wanted, int64_t now_s);

}  // namespace symbolon::cli
