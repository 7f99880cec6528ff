#pragma once
// Decodes what a page asks for into a call of the application. Files are given by the names that the desk has given them.

#include <absl/status/statusor.h>

#include <string>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "desk/file_folder.h"
#include "desk/jobs.h"

namespace symbolon::desk {

// Runs a command of this program that touches no vault. Its objects, notes and progress go to `job`.
using RunCommand = std::function<ExitCode(std::vector<std::string> arguments, const app::CallOptions& job)>;

struct Request {
  app::Application& application;
  const app::Principal& user;
  const RunCommand& run;
  const FileFolder& files;
  std::string_view file_folder;  // where this user's files are
  std::string_view profile;      // its file
  std::string_view steward;      // steward.toml, if the desk was started with it
  bool is_private = false;       // only this machine reaches the desk, and only with its key
  // If set, the vault has not confirmed the log-in. This must then succeed for all work but verifying.
  std::function<absl::Status()> confirm_login{};
};

// Decodes {"operation": "records find", "request": {"words": ["Somchai"]}}, with "reason", "ground" and "passphrase-file"
// beside them if need be. A supervisor may add "for-office" to list, open or decide the cases of an office below.
// PermissionDenied if the user lacks the right, and InvalidArgument for whatever is unknown.
absl::StatusOr<Work> DecodeCall(const Json& asked, const Request& request);
// The same for a command that touches no vault, such as {"command": "ledger show", "words": ["7"], "options": {"cached": true}}.
absl::StatusOr<Work> DecodeCommand(const Json& asked, const Request& request);

// The path of a page's file. InvalidArgument for a name that leads elsewhere.
absl::StatusOr<std::string> PathOf(std::string_view file_folder, const Json& name);

}  // namespace symbolon::desk
