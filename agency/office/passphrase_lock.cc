#include "office/passphrase_lock.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "office/passphrase_forms.h"

namespace symbolon::office {
namespace {

// A salt that begins so says that the key is made of the words. Earlier releases take it for random bytes.
constexpr std::string_view kSaltOfWords = "word";

}  // namespace

absl::StatusOr<SaltedKey> NewPassphraseKey(ByteView passphrase) {
  Bytes salt(Secret<kPassphraseSaltBytes>::Random().view());
  salt.replace(0, kSaltOfWords.size(), kSaltOfWords);
  ASSIGN_OR_RETURN(Secret<32> key, KeyFromPassphrase(PassphraseForms(passphrase).words(), salt));
  return SaltedKey{std::move(salt), std::move(key)};
}

absl::StatusOr<bool> TryPassphraseKeys(ByteView passphrase, ByteView salt,
                                       absl::FunctionRef<absl::StatusOr<bool>(const Secret<32>&)> opens) {
  PassphraseForms forms(passphrase);
  std::vector<ByteView> tried;
  if (salt.starts_with(kSaltOfWords)) {
    tried = {forms.words()};
    // One random salt in 2^32 begins like that, too.
    if (forms.bytes() != forms.words()) tried.emplace_back(forms.bytes());
  } else {
    // Most often it comes from the same file as when it was set.
    tried = {forms.bytes()};
    for (const std::string& form : forms.All(/*with_rare=*/true)) {
      if (form != forms.bytes()) tried.emplace_back(form);
    }
  }
  for (const ByteView form : tried) {
    ASSIGN_OR_RETURN(const Secret<32> key, KeyFromPassphrase(form, salt));
    ASSIGN_OR_RETURN(const bool has_opened, opens(key));
    if (has_opened) return true;
  }
  return false;
}

}  // namespace symbolon::office
