#include "client/profile/bearer_tokens.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <sstream>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/atomic_file.h"

namespace symbolon {

absl::StatusOr<std::vector<std::string>> ReadTokens(const std::string& file, const Note& note) {
  constexpr size_t kMaxTokenFileBytes = 64 << 10, kLeastTokenBytes = 16;
  std::vector<std::string> tokens;
  if (file.empty()) return tokens;
  if (!files::FileExists(file)) {
    Digest fresh{};
    randombytes_buf(fresh.data(), fresh.size());
    RETURN_IF_ERROR(files::WriteFileAtomically(file, ToHex(fresh) + "\n", 0600));
    note(file + " did not exist: it has a new token now");
  }
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxTokenFileBytes));
  std::istringstream lines(text);
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    absl::StripAsciiWhitespace(&line);
    if (line.empty() || line.starts_with('#')) continue;
    if (line.size() < kLeastTokenBytes || !std::ranges::all_of(line, absl::ascii_isgraph)) {
      return absl::InvalidArgumentError(fmt::format(
          "{}, line {}: a token has at least {} ASCII characters and no space: `openssl rand -hex 32` "
          "makes one",
          file, number, kLeastTokenBytes));
    }
    tokens.push_back(line);
  }
  if (tokens.empty()) return absl::InvalidArgumentError(file + ": has no token");
  return tokens;
}

}  // namespace symbolon
