#pragma once
// The public check page as a folder for any web server (docs/check-page.md). The folder holds only what everybody may read,
// and is its own memory: like a post, it keeps its network and never goes back to an older state.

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

// Whether WriteSite has written to this folder.
bool IsSite(const std::string& folder);

// Writes the page, the trust bundle and the snapshot, or renews all of them. The page calls no paper valid by a status that is
// older than `max_age_seconds`. FailedPrecondition: the folder is no site, and has other files than hidden ones and a post's.
absl::StatusOr<offline::Synced> WriteSite(const Site& site, uint64_t max_age_seconds, const PostSync& sync);

// Renews the bundle and the snapshot. If `sync` fails, they stay as they are.
absl::StatusOr<offline::Synced> SyncSite(const Site& site, const PostSync& sync);

}  // namespace symbolon::desk
