#include "cli/passphrase.h"

#include <fmt/format.h>
#include <openssl/evp.h>

#include <algorithm>

#include "app/core/application.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "cli/confirm.h"
#include "office/passphrase_forms.h"

namespace symbolon::cli {
namespace {

constexpr int kMaxPassphrase = 1024;

absl::Status NoPassphraseTyped() {
  return absl::InvalidArgumentError("no passphrase, or not the same twice: nothing was done");
}

absl::StatusOr<std::string> ReadUnseen(const std::string& prompt) {
  std::string typed(kMaxPassphrase, '\0');
  const WipeOnExit wipe(typed);
  if (EVP_read_pw_string(typed.data(), kMaxPassphrase, prompt.c_str(), 0) != 0) return NoPassphraseTyped();
  return std::string(typed.c_str());
}

absl::StatusOr<std::string> Read(const Console& console, const std::string& of, const std::string& file,
                                 const std::string& option, bool is_new) {
  if (!file.empty()) return app::PassphraseInFile(file)();
  if (!IsPersonThere(console)) {
    return absl::FailedPreconditionError(fmt::format("there is no terminal to ask at: add {} FILE", option));
  }
  const std::string prompt = fmt::format("Passphrase of the {}: ", of);
  ASSIGN_OR_RETURN(std::string typed, ReadUnseen(prompt));
  if (!is_new) return typed;
  ASSIGN_OR_RETURN(std::string again, ReadUnseen("Verifying - " + prompt));
  const WipeOnExit wipe(again);
  if (office::PassphraseForms(typed).words() != office::PassphraseForms(again).words())
    return NoPassphraseTyped();
  return typed;
}

}  // namespace

absl::StatusOr<std::string> AskPassphrase(const Console& console, const std::string& of,
                                          const std::string& file, const std::string& option) {
  absl::StatusOr<std::string> passphrase = Read(console, of, file, option, false);
  if (!passphrase.ok()) return WithReason(passphrase.status(), "passphrase_needed");
  return passphrase;
}

absl::StatusOr<std::string> NewPassphrase(const Console& console, const std::string& of,
                                          const std::string& file, const std::string& option) {
  ASSIGN_OR_RETURN(std::string passphrase, Read(console, of, file, option, true));
  RETURN_IF_ERROR(app::CheckNewPassphrase(passphrase, Remark));
  return passphrase;
}

}  // namespace symbolon::cli
