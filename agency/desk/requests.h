#pragma once
// Which commands a page may run, and what it may say to them.

#include <absl/status/statusor.h>

#include <string>
#include <string_view>
#include <vector>

#include "client/json.h"

namespace symbolon::desk {

struct Request {
  std::string_view role;         // of the profile
  std::string_view profile;      // its file
  std::string_view trust;        // the trust list that was kept for days without a network
  std::string_view file_folder;  // where the pages' files are
  std::string_view login;        // "clerk" or "auditor"; empty at a desk without log-ins
  std::string_view steward{};    // steward.toml, if the desk was started with it
  bool has_office = false;       // the clerk belongs to one of many
  bool is_private = false;       // only this machine reaches the desk, and only with its key
};

// {"command": "records find", "words": ["Somchai"], "options": {"type": "birth", "yes": true}} as arguments of the program.
// Files are given by the names that the desk has given them. InvalidArgument for everything that is not in the table.
// A chip is checked against the folder `csca` beside the profile, if that has files.
absl::StatusOr<std::vector<std::string>> ArgumentsOf(const Json& asked, const Request& request);

// The path of a page's file. InvalidArgument for a name that leads elsewhere.
absl::StatusOr<std::string> PathOf(std::string_view file_folder, const Json& name);

}  // namespace symbolon::desk
