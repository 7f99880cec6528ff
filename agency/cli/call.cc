#include "cli/call.h"

#include "cli/confirm.h"
#include "cli/passphrase.h"

namespace symbolon::cli {

Session::Session(const Console& console, const OfficeOptions& options)
    : console_(console),
      options_(options),
      application_({.profile_file = options.profile, .note = Remark, .post = options.post}) {}

app::CallOptions Session::TerminalCallOptions() const {
  app::CallOptions dialogue{.why = options_.why, .warn = Remark};
  if (options_.needs_vault || !options_.passphrase_file.empty() || !options_.clerk.empty())
    dialogue.ask_passphrase = [this] { return AskPassphrase(console_, "vault", options_.passphrase_file); };
  if (IsPersonThere(console_))
    dialogue.confirm = [this](const std::string& question) {
      return Confirm(console_, question, "add --yes");
    };
  dialogue.note = [this](const std::string& text) { console_.Note(text); };
  dialogue.emit = [this](const Json& object) { console_.Object(object); };
  const auto shown = std::make_shared<std::pair<std::string, std::optional<Progress>>>();
  dialogue.progress = [this, shown](std::string_view stage, uint64_t done, uint64_t total) {
    auto& [label, bar] = *shown;
    if (std::exchange(label, stage) != stage) bar.reset();
    if (!bar && !stage.empty()) bar.emplace(console_, label, total);
    if (bar) bar->Set(done, total);
  };
  return dialogue;
}

absl::Status Session::LogIn() {
  if (caller_) return absl::OkStatus();
  const auto of_clerk = [this] {
    return AskPassphrase(console_, "clerk", options_.clerk_passphrase_file, "--clerk-passphrase-file");
  };
  ASSIGN_OR_RETURN(const app::Principal caller,
                   options_.clerk.empty()
                       ? app::Principal::SystemUser(app::Channel::kTerminal)
                       : application_.LogIn(options_.clerk, of_clerk, TerminalCallOptions().ask_passphrase));
  caller_.emplace(caller.ForOffice(options_.for_office));
  return absl::OkStatus();
}

}  // namespace symbolon::cli
