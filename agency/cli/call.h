#pragma once
// Lets a command call the application, as the system user or as the clerk that its options name. Prompts and messages
// go to the terminal.

#include <memory>
#include <optional>

#include "app/core/application.h"
#include "cli/console.h"
#include "cli/office.h"

namespace symbolon::cli {

// Lets a command make several calls with one log-in. The constructor's arguments must outlive the session.
class Session {
 public:
  Session(const Console& console, const OfficeOptions& options);

  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Call(const Operation& request) {
    RETURN_IF_ERROR(LogIn());
    return application_.Call(*caller_, request, TerminalCallOptions());
  }

  // Returns callbacks that prompt, warn and show progress at the terminal. The progress bar ends when the last copy of
  // the result is destroyed.
  app::CallOptions TerminalCallOptions() const;
  app::Application& application() { return application_; }

 private:
  absl::Status LogIn();

  const Console& console_;
  const OfficeOptions& options_;
  app::Application application_;
  std::optional<app::Principal> caller_;
};

// Implements most commands: calls the operation, and prints its reply as JSON or by `print(console, reply)`.
template <typename Operation, typename Print>
absl::StatusOr<ExitCode> CallAndPrint(const Console& console, const OfficeOptions& options,
                                      const Operation& request, const Print& print) {
  ASSIGN_OR_RETURN(const auto reply, Session(console, options).Call(request));
  print(console, reply);
  if constexpr (!std::is_base_of_v<app::Streamed, typename Operation::Reply>)
    console.Object(app::ReplyJson(reply));
  return app::ExitCodeOfReply(reply);
}

}  // namespace symbolon::cli
