#pragma once
// The public check page as a folder for any web server (docs/guides/check-page.md). The folder holds only what everybody may
// read, and no state is kept elsewhere: like a post, it keeps its network and never goes back to an older state.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>

#include "client/offline/sync.h"

namespace symbolon::desk {

// One of the calls of client/offline/sync.h.
using PostSync = std::function<absl::StatusOr<offline::Synced>(const offline::Post&)>;

struct Site {
  std::string folder;
  std::string profile = {};  // as in offline::Post
};

struct SitePolicy {
  uint64_t max_age_seconds = 0;  // the page calls no paper valid by an older status
  bool accepts_expired = false;
};

// Whether WriteSite has written to this folder.
bool IsSite(const std::string& folder);

// Writes the page, the trust bundle and the snapshot, or renews all of them. FailedPrecondition: the folder is no site, and
// has other files than hidden ones and a post's.
absl::StatusOr<offline::Synced> WriteSite(const Site& site, const SitePolicy& policy, const PostSync& sync);

// Renews the bundle and the snapshot. If `sync` fails, they stay as they are.
absl::StatusOr<offline::Synced> SyncSite(const Site& site, const PostSync& sync);

}  // namespace symbolon::desk
