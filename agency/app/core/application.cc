#include "app/core/application.h"

#include <fmt/format.h>

#include "app/core/context.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/national/sessions.h"
#include "office/passphrase_forms.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

struct KeptPassphrase {
  std::string text;
  WipeOnExit wipe{text};
};

}  // namespace

AskPassphrase PassphraseInFile(const std::string& file) {
  return [file]() -> absl::StatusOr<std::string> {
    constexpr size_t kMaxPassphraseBytes = 1024;
    absl::StatusOr<std::string> text = files::ReadWholeFile(file, kMaxPassphraseBytes);
    if (!text.ok()) return WithReason(text.status(), "passphrase_needed");
    return office::PassphraseOfFile(*std::move(text));
  };
}

absl::Status CheckNewPassphrase(std::string_view passphrase, const Note& warn) {
  constexpr size_t kMinPassphrase = 12;
  const office::PassphraseForms forms(passphrase);
  if (forms.characters() >= kMinPassphrase || forms.bytes().size() >= kMinPassphrase) {
    if (forms.characters() < kMinPassphrase) {
      warn(fmt::format(
          "warning: the passphrase has fewer than {} characters, so it can be guessed. Choose a longer one",
          kMinPassphrase));
    }
    if (!forms.is_unicode()) {
      warn(
          "warning: the passphrase is neither UTF-8 nor UTF-16. Unless it is Windows-1252, typing its words "
          "will not "
          "work. Save it as UTF-8, or keep a copy of its file");
    }
    return absl::OkStatus();
  }
  return WithReason(
      absl::InvalidArgumentError(fmt::format(
          "the passphrase needs at least {} characters: a shorter one can be guessed", kMinPassphrase)),
      "short_passphrase");
}

Application::Application(ApplicationOptions options) {
  if (options.post.trust_file.empty()) options.post.trust_file = offline::PostOf(options.profile_file).bundle;
  // A profile that cannot be read fails the first call that needs it.
  if (!options.post.max_age) {
    if (const auto profile = LoadProfile(options.profile_file); profile.ok())
      options.post.max_age = profile->max_age_seconds;
  }
  connections_ = std::make_unique<Connections>(std::move(options));
}

Application::~Application() = default;

offline::PostLink& Application::StartSyncing() {
  return connections_->StartSyncing();
}

const ApplicationOptions& Application::options() const {
  return connections_->options();
}

absl::Status Application::Authorize(const Principal& caller, Right right) {
  if (caller.channel() != Channel::kDesk) return caller.CheckRight(right);
  ASSIGN_OR_RETURN(const std::string role, connections_->ProfileRole());
  return caller.CheckRight(right, role);
}

absl::Status Application::Unlock(const AskPassphrase& ask_passphrase, bool create) {
  ASSIGN_OR_RETURN(const ClientProfile profile, connections_->Profile());
  const auto vault = connections_->LeaseVault(profile, ask_passphrase, create);
  if (vault.ok()) connections_->KeepKeyOf(**vault);
  if (!options().is_server || profile.vault_url.empty() || !absl::IsUnavailable(vault.status()))
    return vault.status();
  options().note("warning: starting without the vault, and connecting later: " +
                 std::string(vault.status().message()));
  AskPassphrase kept;
  if (ask_passphrase && !files::FileExists(OpenerOf(profile, nullptr).key_file)) {
    const auto passphrase = std::make_shared<KeptPassphrase>();
    ASSIGN_OR_RETURN(passphrase->text, ask_passphrase());  // Later nobody may be at the terminal.
    kept = [passphrase] { return passphrase->text; };
  }
  connections_->UnlockLater(std::move(kept));
  return absl::OkStatus();
}

absl::StatusOr<Principal> Application::LogIn(const std::string& name, const AskPassphrase& of_person,
                                             const AskPassphrase& of_vault) {
  ASSIGN_OR_RETURN(const ClientProfile profile, connections_->Profile());
  ASSIGN_OR_RETURN(const auto vault, connections_->LeaseVault(profile, of_vault));
  ASSIGN_OR_RETURN(std::string passphrase, of_person());
  const WipeOnExit wipe(passphrase);
  ASSIGN_OR_RETURN(const office::Actor person, office::Staff(*vault).LogIn(name, passphrase, NowMs()));
  return Principal::Person(person, Channel::kTerminal);
}

office::Sessions Application::DeskSessions(std::string place, office::OpenIdProvider* provider) {
  const auto open = [this]() -> absl::StatusOr<std::shared_ptr<office::Vault>> {
    const auto nobody_to_ask = [] {
      return absl::FailedPreconditionError(
          "the vault has a passphrase: start the desk again, and give it there");
    };
    ASSIGN_OR_RETURN(const ClientProfile profile, connections_->Profile());
    ASSIGN_OR_RETURN(auto vault, connections_->LeaseVault(profile, nobody_to_ask, /*create=*/false, nullptr,
                                                          /*from_reserve=*/true));
    connections_->KeepKeyOf(*vault);
    return vault;
  };
  return {std::move(place), open, [this] { return connections_->key(); }, provider};
}

absl::Status Application::Dispatch(const Principal& caller, const Policy& policy, const CallOptions& options,
                                   const std::function<absl::Status(Context&)>& run) {
  RETURN_IF_ERROR(Authorize(caller, policy.right));
  RETURN_IF_ERROR(options.why.Check());
  try {
    Context context(*this, caller, policy, options);
    return context.Finish(run(context));
  } catch (...) {
    // The exception's text may quote a record, and errors reach logs.
    return absl::InternalError(
        fmt::format("`{}` has failed on an error in this program: please report it", policy.name));
  }
}

}  // namespace symbolon::app
