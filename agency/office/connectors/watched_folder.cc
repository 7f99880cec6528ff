#include "office/connectors/watched_folder.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <fstream>
#include <optional>

#include "base/status_macros.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/model/case.h"
#include "office/publish/survey.h"
#include "office/waiting/waiting.h"

namespace symbolon::office {
namespace {

constexpr std::chrono::seconds kAtRest{3};
// The network between the register and the folder may be slow.
constexpr std::chrono::seconds kAtRestInALine{60};
constexpr char kPublishing[] = "publishing";
constexpr char kDone[] = "done";
constexpr char kRefused[] = "refused";
constexpr char kBadRowsPrefix[] = "refused-";  // the publisher's
constexpr char kTwicePrefix[] = "twice-";
constexpr char kWarningsPrefix[] = "warnings-";

bool IsWorkbook(const Path& file) {
  return absl::EqualsIgnoreCase(file.extension().string(), ".xlsx");
}

// Spreadsheet programs put a hidden file, or one that begins with "~$", beside the one that is open.
bool IsTable(const Path& file) {
  const std::string name = file.filename().string();
  const bool is_text = absl::EndsWithIgnoreCase(name, ".csv") || absl::EndsWithIgnoreCase(name, ".tsv");
  return (is_text || IsWorkbook(file)) && !name.starts_with('.') && !name.starts_with("~$");
}

// With a whole line, or with the last record of a ZIP file.
bool LooksComplete(const Path& file) {
  constexpr int kZipEndBytes = 22;
  const std::string_view end = IsWorkbook(file) ? "PK\x05\x06" : "\n";
  std::ifstream in(file, std::ios::binary);
  in.seekg(IsWorkbook(file) ? -kZipEndBytes : -1, std::ios::end);
  return std::ranges::all_of(end, [&](char c) { return in.get() == c; });
}

// A register may give every day's export the same name. None is lost. Returns the new path.
absl::StatusOr<std::string> MoveTo(const Path& folder, const Path& file) {
  Path to = folder / file.filename();
  for (int i = 2; files::FileExists(to.string()); ++i)
    to = folder / fmt::format("{}-{}{}", file.stem().string(), i, file.extension().string());
  std::error_code error;
  std::filesystem::rename(file, to, error);
  if (error)
    return absl::FailedPreconditionError(fmt::format("moving {}: {}", file.string(), error.message()));
  RETURN_IF_ERROR(files::SyncDirectory(folder.string()));
  return to.string();
}

// The bad rows of another file, when the program ended before it had moved them.
bool IsLeftOver(const Path& file) {
  const std::string name = file.filename().string();
  if (!name.starts_with(kBadRowsPrefix)) return false;
  const Path of = file.parent_path() / name.substr(sizeof kBadRowsPrefix - 1);
  return files::FileExists(of.string()) ||
         (IsWorkbook(of.stem()) && files::FileExists((of.parent_path() / of.stem()).string()));
}

// Nobody looks at a check here. Empty: there are none.
std::string OtherWarnings(const PublishSummary& summary) {
  std::string text;
  for (const ReasonSum& sum : summary.warnings) {
    if (sum.rows == 0) {
      text += sum.sentence + "\n";
    } else if (sum.reason != identity::ReasonName(identity::RejectCode::kSamePerson))
      text += fmt::format("{}, lines {} ({} in all): {}\n", sum.column, sum.lines, sum.rows, sum.sentence);
  }
  for (const Unsearchable& way : summary.unsearchable) {
    if (way.has_key) text += way.Sentence() + "\n";
  }
  return text.empty() ? text : "Please look at this.\n" + text;
}

// Empty: no row of the table is held.
std::string QuestionOfHeldRows(const PublishSummary& summary) {
  const auto question = std::ranges::find(summary.sums, kCasePastLimit, &ReasonSum::reason);
  return question == summary.sums.end() ? "" : question->sentence + "\n";
}

// For the people of the office. Empty: nobody.
std::string RegisteredTwice(const PublishSummary& summary) {
  std::string text;
  for (const Twice& one : summary.twice) {
    text += fmt::format("line {}: {}, and published before as {}\n", one.line, one.record.number,
                        one.other_number);
  }
  for (const Refused& odd : summary.odd) {
    if (odd.reason == identity::ReasonName(identity::RejectCode::kSamePerson))
      text += fmt::format("line {}: the same person as in line {}\n", odd.line, odd.earlier_line);
  }
  if (text.empty()) return text;
  return "Were these people registered twice? Both records are valid until you suspend or revoke one.\n" +
         text;
}

}  // namespace

absl::StatusOr<std::unique_ptr<WatchedFolder>> WatchedFolder::Open(WatchSettings settings) {
  ASSIGN_OR_RETURN(const Mapping mapping,
                   LoadMapping({.file = "", .mapping_file = settings.mapping_file, .record_type = ""}));
  RETURN_IF_ERROR(mapping.CheckAnswered(settings.mapping_file));
  auto folder = std::unique_ptr<WatchedFolder>(new WatchedFolder(std::move(settings)));
  for (const char* name : {kPublishing, kDone, kRefused})
    RETURN_IF_ERROR(files::CreateDirectories(folder->Below(name).string(), 0700));
  return folder;
}

absl::StatusOr<std::string> WatchedFolder::Next() {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(Below(kPublishing), error)) {
    if (IsTable(entry.path()) && !IsLeftOver(entry.path())) return entry.path().string();
  }
  std::map<std::string, Seen> now;
  std::string complete;
  for (const auto& entry : std::filesystem::directory_iterator(settings_.folder, error)) {
    std::error_code gone;
    if (!IsTable(entry.path()) || !entry.is_regular_file(gone)) continue;
    const uint64_t size = entry.file_size(gone);
    if (gone) continue;
    const std::string name = entry.path().string();
    const auto before = seen_.find(name);
    const bool same = before != seen_.end() && before->second.size == size;
    now[name] = same ? before->second : Seen{size, std::chrono::steady_clock::now()};
    if (size == 0) continue;
    const std::chrono::seconds rest = LooksComplete(entry.path()) ? kAtRest : kAtRestInALine;
    if (std::chrono::steady_clock::now() >= now[name].since + rest) complete = name;
  }
  if (error) return absl::FailedPreconditionError(fmt::format("{}: {}", settings_.folder, error.message()));
  seen_ = std::move(now);
  if (complete.empty()) return complete;
  return MoveTo(Below(kPublishing), complete);
}

absl::Status WatchedFolder::DeleteOldFiles(
    const std::function<absl::StatusOr<uint64_t>()>& voters_time_ms) const {
  constexpr uint64_t kSecondsOfDay = 86'400;
  absl::Status status;
  if (settings_.keep_days == 0) return status;
  const auto note = [&](const Path& path, const std::error_code& error) {
    if (error)
      status.Update(absl::FailedPreconditionError(
          fmt::format("deleting old files: {}: {}", path.string(), error.message())));
  };
  std::optional<uint64_t> voters_ms;
  for (const char* const name : {kDone, kRefused}) {
    std::error_code unlisted;
    for (const auto& entry : std::filesystem::directory_iterator(Below(name), unlisted)) {
      struct stat file = {};
      if (lstat(entry.path().c_str(), &file) != 0 || S_ISDIR(file.st_mode)) continue;
      // Moving a file sets its ctime. Its mtime may be as old as the export.
      const uint64_t until_s = static_cast<uint64_t>(file.st_ctime) + settings_.keep_days * kSecondsOfDay;
      if (until_s > NowMs() / 1000) continue;
      if (!voters_ms) {
        ASSIGN_OR_RETURN(voters_ms, voters_time_ms());
      }
      if (until_s > *voters_ms / 1000) continue;
      std::error_code error;
      std::filesystem::remove(entry.path(), error);
      note(entry.path(), error);
    }
    note(Below(name), unlisted);
  }
  return status;
}

absl::StatusOr<PublishSummary> WatchedFolder::Publish(
    const std::string& file, Registrar& registrar, Vault& vault,
    const std::function<absl::Status(const std::vector<Twice>&)>& view) {
  PublishOptions options;
  options.file = file;
  options.mapping_file = settings_.mapping_file;
  options.skip_bad = true;
  options.is_unattended = true;
  const Path twice = Below(kPublishing) / (kTwicePrefix + Path(file).stem().string() + ".txt");
  PublishCallbacks callbacks;
  // Its only changes of status are provisional, or were confirmed in a case.
  callbacks.ask = [](const PublishSummary&, const std::string&) { return absl::OkStatus(); };
  // Written first: what is published is not new to the next try, so that one would not find it.
  callbacks.on_checked = [&](const PublishSummary& checked) -> absl::Status {
    RETURN_IF_ERROR(view(checked.twice));
    const std::string text = RegisteredTwice(checked);
    return text.empty() ? absl::OkStatus() : files::WriteFileAtomically(twice.string(), text, 0600);
  };
  std::error_code error;
  const uint64_t size = std::filesystem::file_size(file, error);
  ASSIGN_OR_RETURN(PublishSummary summary, office::Publish(registrar, vault, options, callbacks));
  if (std::filesystem::file_size(file, error) != size) {
    return absl::UnavailableError(
        fmt::format("{} grew while it was published: the rest follows", Path(file).filename().string()));
  }
  ASSIGN_OR_RETURN(Waiting waiting, Waiting::Open(vault, NowMs()));
  RETURN_IF_ERROR(waiting.NoteTable(Path(file).filename().string(), settings_.mapping_file, summary));
  if (summary.held || (summary.refused > 0 && summary.refused_file.empty())) {  // nothing of it is published
    std::string why = QuestionOfHeldRows(summary);
    for (const Refused& refused : summary.refusals)
      why += fmt::format("line {}, {}\n", refused.line, refused.Text());
    summary.refused_file = Path(file).replace_extension(".txt").string();
    RETURN_IF_ERROR(files::WriteFileAtomically(summary.refused_file, why, 0600));
  }
  if (!summary.refused_file.empty()) {
    ASSIGN_OR_RETURN(summary.refused_file, MoveTo(Below(kRefused), summary.refused_file));
  }
  const Path to = Below(summary.refused > 0 || summary.held ? kRefused : kDone);
  if (const std::string text = QuestionOfHeldRows(summary) + OtherWarnings(summary);
      !text.empty() && summary.applied) {
    const Path warnings = Below(kPublishing) / (kWarningsPrefix + Path(file).stem().string() + ".txt");
    RETURN_IF_ERROR(files::WriteFileAtomically(warnings.string(), text, 0600));
    ASSIGN_OR_RETURN(summary.warnings_file, MoveTo(to, warnings));
  }
  if (files::FileExists(twice.string())) {
    ASSIGN_OR_RETURN(summary.twice_file, MoveTo(to, twice));
  }
  RETURN_IF_ERROR(MoveTo(to, file).status());
  return summary;
}

}  // namespace symbolon::office
