#include "cli/passphrase.h"

#include <fmt/format.h>
#include <openssl/evp.h>

#include <algorithm>

#include "app/core/application.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "cli/confirm.h"

namespace symbolon::cli {
namespace {

constexpr int kMaxPassphrase = 1024;

absl::StatusOr<std::string> Read(const Console& console, const std::string& of, const std::string& file,
                                 const std::string& option, bool is_new) {
  if (!file.empty()) return app::PassphraseInFile(file)();
  if (!IsPersonThere(console)) {
    return absl::FailedPreconditionError(fmt::format("there is no terminal to ask at: add {} FILE", option));
  }
  std::string typed(kMaxPassphrase, '\0');
  const WipeOnExit wipe(typed);
  const std::string prompt = fmt::format("Passphrase of the {}: ", of);
  if (EVP_read_pw_string(typed.data(), kMaxPassphrase, prompt.c_str(), is_new ? 1 : 0) != 0) {
    return absl::InvalidArgumentError("no passphrase, or not the same twice: nothing was done");
  }
  return std::string(typed.c_str());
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
  RETURN_IF_ERROR(app::CheckNewPassphrase(passphrase));
  return passphrase;
}

}  // namespace symbolon::cli
