#include "office/vault/recovery/erasures_copy.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>
#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::office {
namespace {

constexpr size_t kNoteHashDigits = 16;

bool HasOnlyHexDigits(std::string_view word) {
  return word.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

bool IsNoteHash(std::string_view word) {
  return word.size() == kNoteHashDigits && HasOnlyHexDigits(word);
}

bool IsErasureNote(const std::string& line) {
  const auto is_foreign = [](char c) { return !absl::ascii_isprint(c) || c == ',' || c == ';' || c == '"'; };
  if (std::ranges::any_of(line, is_foreign)) return false;
  const std::vector<std::string> words = absl::StrSplit(line, absl::ByAnyChar(" :"));
  return line.starts_with("removed:") || std::ranges::any_of(words, IsNoteHash);
}

bool IsTornErasureNote(std::string_view line) {
  static constexpr std::string_view kKinds[] = {"fraud:",      "protected ",         "removed:", "replaced:",
                                                "restricted ", "restricted_number:", "revoke:",  "suspend:"};
  return (line.size() < kNoteHashDigits && HasOnlyHexDigits(line)) ||
         std::ranges::any_of(
             kKinds, [&](std::string_view kind) { return kind.starts_with(line) || line.starts_with(kind); });
}

// Earlier releases have merged any file into a server's own, so other lines beside a note prove nothing. But a note
// without a letter may be a number from a table or a dump.
bool AreErasureNotes(const std::set<std::string>& lines, std::string_view unfinished_line) {
  const auto is_surely_note = [](const std::string& line) {
    return IsErasureNote(line) && std::ranges::any_of(line, absl::ascii_islower);
  };
  const auto may_be_note = [&](const std::string& line) {
    return IsErasureNote(line) || (line == unfinished_line && IsTornErasureNote(line));
  };
  return std::ranges::any_of(lines, is_surely_note) || std::ranges::all_of(lines, may_be_note);
}

}  // namespace

absl::StatusOr<std::set<std::string>> ReadErasuresCopy(const std::string& file) {
  constexpr size_t kMostBytes = 1 << 30;
  ASSIGN_OR_RETURN(const Bytes whole, files::ReadWholeFile(file, kMostBytes));
  // A copy that has passed through Windows may have a byte order mark and carriage returns.
  const std::string text(absl::StripPrefix(whole, "\xEF\xBB\xBF"));
  std::set<std::string> lines = absl::StrSplit(text, absl::ByAnyChar("\r\n"), absl::SkipEmpty());
  if (AreErasureNotes(lines, text.substr(text.rfind('\n') + 1))) return lines;
  const char* const cause = text.starts_with("PGDMP") ? "it is a dump of PostgreSQL"
                            : text.contains('\0')     ? "it is binary, or UTF-16"
                                                      : "its lines are no notes with keyed hashes";
  return WithReason(absl::InvalidArgumentError(
                        fmt::format("{} is no copy of records.vault.erasures, because {}", file, cause)),
                    "no_erasures_file");
}

bool AreOfAnotherVault(const std::set<std::string>& lines, std::string_view numbers_mark) {
  bool names_a_vault = false;
  for (const std::string& line : lines) {
    const std::vector<std::string> words = absl::StrSplit(absl::StripPrefix(line, "protected "), ' ');
    if (words.size() < 2 || !IsNoteHash(words[0])) continue;
    if (words[0] == numbers_mark) return false;
    names_a_vault = true;
  }
  return names_a_vault;
}

}  // namespace symbolon::office
