#pragma once
// The status lists that a desk has seen. They are kept in files, so that it can go on for days without a network.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <string>

#include "client/documents/issuers.h"
#include "client/documents/status_list.h"

namespace symbolon::documents {

// Not thread-safe.
class ListCache {
 public:
  // The folder is made when the first list comes. `online`: whether lists may be asked for.
  ListCache(std::string folder, bool online) : folder_(std::move(folder)), online_(online) {}

  // The newest list that is known of this agency at this address. Its server is asked for another one when the list says so
  // (ttl), and at most once a minute when there is no good one: none that was signed in the last `max_age_s` seconds. Errors
  // say why there is none.
  absl::StatusOr<StatusList> Get(const std::string& agency, const std::string& uri, const Issuers& issuers,
                                 int64_t now_s, int64_t max_age_s);

 private:
  struct Kept {
    Bytes token;  // empty: none
    int64_t asked_s = 0;
  };
  Kept& Find(const std::string& uri, int64_t now_s);
  std::string FileOf(const std::string& uri) const;

  std::string folder_;
  bool online_;
  std::map<std::string, Kept> kept_;  // by address
};

}  // namespace symbolon::documents
