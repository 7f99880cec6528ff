#pragma once
// Names the profile and the offline files with which a post checks papers.

#include <string>

#include "client/offline/post_link.h"

namespace symbolon {

// The sources by which papers are judged. If both `profile` and `bundle` are set, the checker falls back to the trust
// bundle and its status snapshot when no node answers (docs/guides/offline.md).
struct TrustSources {
  std::string profile = {};  // the client profile; if empty, the checker works offline
  std::string bundle = {};   // the trust bundle; if empty, the checker works only online
  // If true, the checker syncs the snapshot and judges by it, so that no node learns which record is checked. This
  // needs both `profile` and `bundle`.
  bool by_snapshot = false;
  // An optional background sync of the bundle and the snapshot, which must outlive the checker. If it is set, a check
  // that could be done offline waits at most three seconds for the nodes, and does not wait during a known outage.
  offline::PostLink* link = nullptr;

  bool operator==(const TrustSources&) const = default;
};

}  // namespace symbolon
