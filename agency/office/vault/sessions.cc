#include "office/vault/sessions.h"

#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "office/vault/office_log.h"

namespace symbolon::office {
namespace {

absl::StatusOr<std::string> NobodyToAsk() {
  return absl::FailedPreconditionError("the vault has a passphrase: start the desk again, and give it there");
}

}  // namespace

std::shared_ptr<const VaultKey> Sessions::Key() {
  const std::lock_guard lock(mutex_);
  return key_;
}

absl::StatusOr<std::unique_ptr<Vault>> Sessions::OpenVault(
    const std::function<absl::StatusOr<std::string>()>& ask_passphrase) {
  const std::shared_ptr<const VaultKey> known = Key();
  ASSIGN_OR_RETURN(std::unique_ptr<Vault> vault,
                   Vault::Open(vault_file_, {key_file_, ask_passphrase, known.get()}, /*create=*/false));
  const std::lock_guard lock(mutex_);
  if (key_ == nullptr) key_ = std::make_shared<const VaultKey>(vault->key().Clone());
  return vault;
}

absl::Status Sessions::Unlock(const std::function<absl::StatusOr<std::string>()>& ask_passphrase) {
  return OpenVault(ask_passphrase).status();
}

// With a vault that cannot be read, papers can still be checked. What opens the vault looks for clerks itself.
bool Sessions::AreNeeded() {
  if (!are_needed_ && HasClerks(vault_file_).value_or(false)) are_needed_ = true;
  return are_needed_;
}

absl::StatusOr<std::string> Sessions::LogIn(const std::string& name, std::string_view passphrase,
                                            uint64_t now_ms) {
  const std::lock_guard alone(one_login_);
  ASSIGN_OR_RETURN(const std::unique_ptr<Vault> vault, OpenVault(NobodyToAsk));
  RETURN_IF_ERROR(Staff(*vault).LogIn(name, passphrase, now_ms));
  RETURN_IF_ERROR(vault->log().Note({Act::kLogIn}));
  std::string token = ToHex(Secret<32>::Random().view());
  const std::lock_guard lock(mutex_);
  sessions_[Sha256(token)] = {vault->log().actor(), now_ms, now_ms};
  return token;
}

void Sessions::LogOut(std::string_view token) {
  const std::lock_guard lock(mutex_);
  sessions_.erase(Sha256(token));
}

absl::StatusOr<DeskUser> Sessions::UserOf(std::string_view token, uint64_t now_ms, bool is_at_work) {
  DeskUser user{{}, Key()};
  if (!AreNeeded()) return user;
  {
    const std::lock_guard lock(mutex_);
    std::erase_if(sessions_, [&](const auto& one) {
      return now_ms >= one.second.used_ms + kSessionIdleMs || now_ms >= one.second.begun_ms + kSessionLastsMs;
    });
    const auto found = sessions_.find(Sha256(token));
    if (found == sessions_.end()) return LogInNeeded("log in first");
    if (is_at_work) found->second.used_ms = now_ms;
    user.actor = found->second.actor;
  }
  ASSIGN_OR_RETURN(const std::unique_ptr<Vault> vault, OpenVault(NobodyToAsk));
  RETURN_IF_ERROR(Staff(*vault).Resume(user.actor));
  return user;
}

}  // namespace symbolon::office
