#include "files/key_file.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <cerrno>
#include <filesystem>

#include "base/secret.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "files/token.h"

namespace symbolon::files {
namespace {

constexpr size_t kMaxKeyFileBytes = 4096;

absl::StatusOr<Bytes> ReadKeyText(const std::string& path) {
  RETURN_IF_ERROR(CheckPrivate(path));
  ASSIGN_OR_RETURN(Bytes text, ReadWholeFile(path, kMaxKeyFileBytes));
  if (!text.empty() && text.back() == '\n') text.pop_back();
  return text;
}

}  // namespace

absl::Status CheckPrivate(const std::string& path) {
  struct stat info = {};
  if (stat(path.c_str(), &info) != 0) return ErrnoStatus(errno, "reading", path);
  if ((info.st_mode & 077) == 0) return absl::OkStatus();
  std::string message = fmt::format("{} is a private key that others may read: chmod 600 {}", path, path);
  // WSL shows this mode for every writable file on a Windows drive.
  if ((info.st_mode & 0777) == 0777) {
    message +=
        " (on a Windows drive such as /mnt/c, chmod has no effect: first move the folder to your Linux home)";
  }
  return absl::FailedPreconditionError(message);
}

absl::StatusOr<SigningKey> MakeKeyFile(const std::string& path, const std::string& token) {
  if (token.empty()) {
    SigningKey key = SigningKey::Generate();
    RETURN_IF_ERROR(WriteKeyFile(path, key));
    return key;
  }
  const std::string name = std::filesystem::path(path).filename().string(), label = "symbolon " + name;
  ASSIGN_OR_RETURN(const std::string uri,
                   MakeTokenKey(token, label, name.substr(0, name.find_first_of("-."))));
  RETURN_IF_ERROR(WriteFileAtomically(path, uri + "\n", 0600));
  return ReadKeyFile(path);
}

absl::StatusOr<std::string> TokenOfKeyFile(const std::string& path) {
  ASSIGN_OR_RETURN(Bytes text, ReadKeyText(path));
  WipeOnExit wipe(text);
  return text.starts_with(kTokenScheme) ? TokenOfKey(text) : std::string();
}

absl::Status WriteKeyFile(const std::string& path, const SigningKey& key) {
  if (!key.has_seed()) return absl::InternalError(path + ": a key on a token cannot be copied");
  std::string text = ToHex(key.Seed().view()) + "\n";
  WipeOnExit wipe(text);
  return WriteFileAtomically(path, text, 0600);
}

absl::StatusOr<SigningKey> ReadKeyFile(const std::string& path) {
  ASSIGN_OR_RETURN(Bytes text, ReadKeyText(path));
  WipeOnExit wipe(text);
  if (text.starts_with(kTokenScheme)) {
    absl::StatusOr<SigningKey> key = OpenTokenKey(text);
    if (!key.ok()) return Annotate(key.status(), path);
    return key;
  }
  auto seed = DigestFromHex(text);
  if (!seed.ok()) {
    return absl::InvalidArgumentError(
        fmt::format("{}: a key file holds 64 hexadecimal digits, or a pkcs11: URI", path));
  }
  SigningKey key = SigningKey::FromSeed(Secret<32>(*seed));
  sodium_memzero(seed->data(), seed->size());
  return key;
}

}  // namespace symbolon::files
