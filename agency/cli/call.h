#pragma once
// How a command calls the application: as the system user or the clerk of its options, with the terminal as its dialogue.

#include <memory>
#include <optional>

#include "app/core/application.h"
#include "cli/console.h"
#include "cli/office.h"

namespace symbolon::cli {

// Lets a command make several calls with one log-in. The arguments must outlive it.
class Session {
 public:
  Session(const Console& console, const OfficeOptions& options);

  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Call(const Operation& request) {
    RETURN_IF_ERROR(LogIn());
    return application_.Call(*caller_, request, Dialogue());
  }

  // Asks, warns and shows progress at the terminal. The progress bar ends with the last copy of the result.
  app::CallOptions Dialogue() const;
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
