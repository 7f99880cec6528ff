#include "provision/hand_over.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <map>
#include <set>
#include <utility>

#include "api/status_list_numbers.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "base/toml_table.h"
#include "client/audit/journal.h"
#include "client/documents/list_cache.h"
#include "client/offline/sync_lists.h"
#include "files/atomic_file.h"
#include "files/key_file.h"

namespace symbolon::cli {
namespace {

constexpr size_t kMaxNodeConfigBytes = size_t{1} << 20, kMaxDayBytes = size_t{1} << 30;
constexpr std::array<std::string_view, 11> kWhoItIs = {
    "node",   "name",        "agency",      "authorities", "genesis",      "data_dir",
    "listen", "certificate", "private_key", "log_key",     "cosigning_key"};
constexpr char kLookupSection[] = "[lookup]\nseed = \"lookup.seed\"\n";

absl::StatusOr<TomlTable> ReadConfig(const Path& folder) {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(ConfigIn(folder), kMaxNodeConfigBytes));
  return TomlTable::Parse(text, ConfigIn(folder));
}

// A node.toml line by line, so that its comments stay.
struct ConfigLines {
  std::string identity;  // of the lines before the first section, those with a key of kWhoItIs
  std::string others;
  std::vector<std::string> sections;  // each begins with its header

  static absl::StatusOr<ConfigLines> Of(const Path& folder) {
    ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(ConfigIn(folder), kMaxNodeConfigBytes));
    ConfigLines lines;
    for (const auto piece : absl::StrSplit(text, '\n', absl::SkipWhitespace())) {
      const std::string line(absl::StripAsciiWhitespace(piece));
      if (line.starts_with('[')) lines.sections.emplace_back();
      const bool is_identity = line.starts_with("# A node of ") ||
                               std::ranges::count(kWhoItIs, line.substr(0, line.find_first_of(" \t="))) > 0;
      (!lines.sections.empty() ? lines.sections.back()
       : is_identity           ? lines.identity
                               : lines.others) += line + "\n";
    }
    return lines;
  }
  std::string* Section(std::string_view header) {
    const auto found =
        std::ranges::find_if(sections, [&](const std::string& one) { return one.starts_with(header); });
    return found == sections.end() ? nullptr : &*found;
  }
  void Remove(std::string_view header) {
    std::erase_if(sections, [&](const std::string& one) { return one.starts_with(header); });
  }
  absl::Status Write(const Path& folder) const {
    std::string text = identity + others;
    for (const std::string& section : sections) text += "\n" + section;
    RETURN_IF_ERROR(TomlTable::Parse(text, ConfigIn(folder)).status());
    return files::WriteFileAtomically(ConfigIn(folder), text, 0644);
  }
};

// A service does not run as the user who replaces it.
absl::Status WriteForNode(const NodePaths& node, const Path& file, ByteView contents) {
  RETURN_IF_ERROR(files::WriteFileAtomically(file, contents, 0600));
  struct stat data = {};
  if (stat(node.data.c_str(), &data) == 0 &&
      (data.st_uid == geteuid() || lchown(file.c_str(), data.st_uid, data.st_gid) == 0))
    return absl::OkStatus();
  return files::ErrnoStatus(errno, "changing the owner of", file);
}

absl::Status CopyToNode(const Path& from, const NodePaths& node, const Path& to) {
  ASSIGN_OR_RETURN(Bytes contents, files::ReadWholeFile(from, kMaxPemBytes));
  const WipeOnExit wipe(contents);
  RETURN_IF_ERROR(files::CreateDirectories(to.parent_path()));
  return WriteForNode(node, to, contents);
}

// The new node has a tls.crt and a tls.key of its own. A path that leads elsewhere must do on the new machine, too.
absl::Status CopyWebCertificate(const TomlTable& http, const NodePaths& old, const NodePaths& next) {
  for (const char* const key : {"certificate", "private_key"}) {
    ASSIGN_OR_RETURN(const Path name, http.StringOr(key, ""));
    if (name.empty() || files::FileExists(next.folder / name)) continue;
    RETURN_IF_ERROR(
        Annotate(CopyToNode(old.folder / name, next, next.folder / name), "the web port's certificate"));
  }
  return absl::OkStatus();
}

// A node signs its head anew at each start, and keeps none. Without its key, only the heads that others have kept prove the lines.
absl::StatusOr<Bytes> SignHeadOfDay(const NodePaths& old, const ledger::Genesis& genesis, uint32_t day,
                                    ByteView lines) {
  ledger::JournalReader reader;
  uint64_t time_ms = day * ledger::kMsOfDay;
  RETURN_IF_ERROR(reader.Read(
      lines, [&](const ledger::JournalLine& line) { time_ms = std::max(time_ms, line.time_ms); }));
  const auto config = ReadConfig(old.folder);
  const auto key =
      files::ReadKeyFile(old.folder / (config.ok() ? config->String("cosigning_key").value_or("") : ""));
  if (!key.ok()) return Bytes();
  return ledger::SignJournalHead({reader.place().tree.size(), reader.place().tree.Root(), time_ms / 1000},
                                 genesis, old.name, *key);
}

}  // namespace

NodePaths PathsOfNode(std::string name, const Path& folder) {
  const auto config = ReadConfig(folder);
  if (folder.empty() || !config.ok()) return {std::move(name), {}, {}};
  const Path data = (folder / config->String("data_dir").value_or("data")).lexically_normal();
  return {std::move(name), folder, files::FileExists(data) ? data : Path()};
}

bool HasWebPort(const NodePaths& node) {
  const auto config = ReadConfig(node.folder);
  return !node.folder.empty() && config.ok() && config->Has("http");
}

absl::Status CarrySettings(const NodePaths& old, const NodePaths& next, bool leaves_web_port) {
  ASSIGN_OR_RETURN(const TomlTable config, ReadConfig(old.folder));
  ASSIGN_OR_RETURN(ConfigLines own, ConfigLines::Of(next.folder));
  ASSIGN_OR_RETURN(ConfigLines lines, ConfigLines::Of(old.folder));
  lines.identity = own.identity;
  lines.Remove("[lookup]");
  if (own.Section("[lookup]") != nullptr) lines.sections.emplace_back(kLookupSection);
  constexpr char kNeedsProofs[] = "needs_proofs = true\n";
  if (const std::string* const consensus = own.Section("[consensus]");
      consensus != nullptr && consensus->contains(kNeedsProofs)) {
    if (lines.Section("[consensus]") == nullptr) lines.sections.emplace_back("[consensus]\n");
    if (std::string& carried = *lines.Section("[consensus]"); !carried.contains("needs_proofs"))
      carried += kNeedsProofs;
  }
  const auto http = config.Table("http");
  if (http.ok()) RETURN_IF_ERROR(CopyWebCertificate(*http, old, next));
  if (leaves_web_port) lines.Remove("[http]");
  return lines.Write(next.folder);
}

absl::StatusOr<bool> CarrySeed(const std::vector<Path>& seeds, const NodePaths& next) {
  const auto seed = std::ranges::find_if(seeds, [](const Path& file) { return files::FileExists(file); });
  if (seed == seeds.end()) return false;
  RETURN_IF_ERROR(CopyToNode(*seed, next, next.folder / "lookup.seed"));
  ASSIGN_OR_RETURN(ConfigLines lines, ConfigLines::Of(next.folder));
  lines.Remove("[lookup]");
  lines.sections.emplace_back(kLookupSection);
  RETURN_IF_ERROR(lines.Write(next.folder));
  return true;
}

std::map<uint64_t, Bytes> ListsIn(const Path& data) {
  std::map<uint64_t, Bytes> lists;
  std::error_code none;
  for (const auto& file : std::filesystem::directory_iterator(data, none)) {
    const std::string name = file.path().filename();
    uint64_t number = 0;
    if (name.starts_with(api::kStatusListFilePrefix) &&
        absl::SimpleAtoi(name.substr(api::kStatusListFilePrefix.size()), &number)) {
      lists[number] = files::ReadWholeFile(file.path(), api::kMaxStatusListBytes).value_or("");
    }
  }
  return lists;
}

absl::StatusOr<size_t> CarryStatusLists(const NodePaths& old, const NodePaths& next,
                                        const ClientProfile& own_operator) {
  ASSIGN_OR_RETURN(const auto lists,
                   old.data.empty() ? offline::ListsAtNode(own_operator, old.name) : ListsIn(old.data));
  size_t taken = 0;
  for (const auto& [number, token] : lists) {
    const Path file = next.data / api::StatusListFile(number);
    if (documents::SigningTimeOfList(files::ReadWholeFile(file, api::kMaxStatusListBytes).value_or("")) >=
        documents::SigningTimeOfList(token))
      continue;
    RETURN_IF_ERROR(WriteForNode(next, file, token));
    ++taken;
  }
  return taken;
}

absl::Status CarryRevokedSigners(const NodePaths& next, const ClientProfile& own_operator,
                                 const ledger::Trust& trust) {
  const auto entries = offline::RevokedSignersAtNodes(own_operator, trust);
  if (!entries)
    return absl::UnavailableError("no node says which document signers are revoked: run this again");
  for (const auto& [number, entry] : *entries)
    RETURN_IF_ERROR(WriteForNode(next, next.data / api::StatusListFile(number), entry));
  return absl::OkStatus();
}

absl::Status ArchiveJournal(const NodePaths& old, const ledger::Genesis& genesis, const Path& auditor_profile,
                            const Path& out) {
  absl::Status has_none = absl::NotFoundError(old.name + " has answered no look-ups");
  if (old.data.empty()) {
    JournalSource source;
    source.profile = auditor_profile;
    source.node = old.name;
    ASSIGN_OR_RETURN(const Journals journals, ExportJournals(source, out, /*one_file=*/false));
    return journals.read.front().last_line == 0 ? has_none : absl::OkStatus();
  }
  std::set<uint32_t> days;
  std::error_code none;
  for (const auto& file : std::filesystem::directory_iterator(old.data / "journal", none)) {
    if (const auto day = ledger::ParseJournalDayName(file.path().filename().string())) days.insert(*day);
  }
  if (days.empty()) return has_none;
  RETURN_IF_ERROR(files::CreateDirectories(out));
  Bytes lines;
  for (const uint32_t day : days) {
    const std::string name = ledger::JournalDayName(day);
    ASSIGN_OR_RETURN(lines, files::ReadWholeFile(old.data / "journal" / name, kMaxDayBytes));
    lines.resize(lines.rfind('\n') + 1);  // a line that a crash has cut off was never answered
    RETURN_IF_ERROR(files::WriteFileAtomically(out / name, lines, 0600));
  }
  ASSIGN_OR_RETURN(const Bytes head, SignHeadOfDay(old, genesis, *days.rbegin(), lines));
  return files::WriteFileAtomically(out / "head", head);
}

}  // namespace symbolon::cli
