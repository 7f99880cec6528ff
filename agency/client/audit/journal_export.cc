#include "client/audit/journal_export.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "base/status_macros.h"
#include "ledger/journal/journal_line.h"

namespace symbolon {
namespace {

constexpr size_t kMaxJournalFile = size_t{1} << 30;

// A head is some lines of text, an empty one, and one signature.
size_t EndOfJournalHead(ByteView bytes) {
  const size_t text = bytes.find("\n\n");
  const size_t end = text == ByteView::npos ? text : bytes.find('\n', text + 2);
  return end == ByteView::npos ? bytes.size() : end + 1;
}

// Returns one page for each journal. All heads begin with "<origin>/journal/", and no other line does.
absl::StatusOr<std::vector<api::JournalPage>> ReadJournalsOfFile(const Path& file) {
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(file, kMaxJournalFile));
  const std::string next_head = "\n" + bytes.substr(0, bytes.rfind('/', bytes.find('\n'))) + "/";
  std::vector<api::JournalPage> pages;
  for (ByteView rest = bytes; pages.empty() || !rest.empty();) {
    api::JournalPage& page = pages.emplace_back();
    page.head = rest.substr(0, EndOfJournalHead(rest));
    const size_t next = rest.find(next_head, page.head.size() - 1);
    const size_t end = next == ByteView::npos ? rest.size() : next + 1;
    page.lines = rest.substr(page.head.size(), end - page.head.size());
    rest.remove_prefix(end);
  }
  return pages;
}

std::set<uint32_t> JournalDaysIn(const Path& folder) {
  std::set<uint32_t> days;
  std::error_code error;
  for (const auto& file : std::filesystem::directory_iterator(folder, error)) {
    if (const auto day = ledger::ParseJournalDayName(file.path().filename().string())) days.insert(*day);
  }
  return days;
}

absl::Status ReadJournalFolder(const Path& folder, uint32_t first_day, const OnJournalPage& on_page) {
  std::set<uint32_t> days = JournalDaysIn(folder);
  // The newest one stays: the head is over its lines.
  while (days.size() > 1 && *days.begin() < first_day) days.erase(days.begin());
  api::JournalPage page;
  ASSIGN_OR_RETURN(page.head, files::ReadWholeFile(folder / "head", kMaxJournalFile));
  if (days.empty()) return on_page(page);
  for (const uint32_t day : days) {
    page.day = day;
    ASSIGN_OR_RETURN(page.lines, files::ReadWholeFile(folder / ledger::JournalDayName(day), kMaxJournalFile));
    RETURN_IF_ERROR(on_page(page));
  }
  return absl::OkStatus();
}

std::string NodeOfJournalFolder(const Path& folder) {
  return NodeOfJournalHead(files::ReadWholeFile(folder / "head", kMaxJournalFile).value_or(""));
}

// The export's own folder comes first, if it holds a journal. Further ones have the names of their nodes.
std::vector<Path> JournalFoldersIn(const Path& exported) {
  std::vector<Path> folders;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(exported, error)) {
    if (entry.path().filename() == NodeOfJournalFolder(entry.path())) folders.push_back(entry.path());
  }
  std::ranges::sort(folders);
  if (files::FileExists(exported / "head") || !JournalDaysIn(exported).empty())
    folders.insert(folders.begin(), exported);
  return folders;
}

}  // namespace

// "symbolon.example/journal/BGD-ORG-1" is the first line of a head.
std::string NodeOfJournalHead(ByteView head) {
  const ByteView origin = head.substr(0, head.find('\n'));
  return std::string(origin.substr(origin.rfind('/') + 1));
}

absl::StatusOr<std::vector<Bytes>> JournalHeadsIn(const Path& file) {
  ASSIGN_OR_RETURN(std::vector<api::JournalPage> pages, ReadJournalsOfFile(file));
  std::vector<Bytes> heads;
  heads.reserve(pages.size());
  for (api::JournalPage& page : pages) heads.push_back(std::move(page.head));
  return heads;
}

absl::StatusOr<std::vector<StoredJournal>> JournalsInExport(const Path& exported, uint32_t first_day) {
  std::vector<StoredJournal> journals;
  if (std::error_code error; std::filesystem::is_regular_file(exported, error)) {
    ASSIGN_OR_RETURN(std::vector<api::JournalPage> pages, ReadJournalsOfFile(exported));
    for (api::JournalPage& page : pages) {
      std::string node = NodeOfJournalHead(page.head);
      journals.push_back({std::move(node), [whole = std::move(page)](const OnJournalPage& on_page) {
                            return on_page(whole);
                          }});
    }
    return journals;
  }
  const std::vector<Path> folders = JournalFoldersIn(exported);
  if (std::ranges::all_of(folders, [](const Path& folder) { return JournalDaysIn(folder).empty(); }))
    return absl::NotFoundError(exported.string() + ": has no days of a journal");
  for (const Path& folder : folders) {
    journals.push_back({NodeOfJournalFolder(folder), std::bind_front(ReadJournalFolder, folder, first_day)});
  }
  return journals;
}

absl::Status JournalExportWriter::BeginJournal(const Bytes& head, bool is_first) {
  if (one_file_) {
    if (!file_) RETURN_IF_ERROR(BeginFile(out_));
    return file_->Append(head);
  }
  if (!folder_.empty()) RETURN_IF_ERROR(Finish());
  head_ = head;
  // A node that has become the first must not overwrite the days of its predecessor in an earlier export.
  const Path own = out_ / NodeOfJournalHead(head);
  folder_ = is_first && !files::FileExists(own) ? out_ : own;
  return files::CreateDirectories(folder_);
}

absl::Status JournalExportWriter::Write(const api::JournalPage& page) {
  if (page.lines.empty()) return absl::OkStatus();
  if (!one_file_ && (!file_ || day_ != page.day)) {
    if (file_) RETURN_IF_ERROR(file_->Finish());
    day_ = page.day;
    RETURN_IF_ERROR(BeginFile(folder_ / ledger::JournalDayName(day_)));
  }
  return file_->Append(page.lines);
}

absl::Status JournalExportWriter::Finish() {
  if (file_) RETURN_IF_ERROR(file_->Finish());
  file_.reset();
  return one_file_ ? absl::OkStatus() : files::WriteFileAtomically(folder_ / "head", head_);
}

absl::Status JournalExportWriter::BeginFile(const Path& path) {
  ASSIGN_OR_RETURN(files::GrowingFile file, files::GrowingFile::Create(path, 0600));
  file_.emplace(std::move(file));
  return absl::OkStatus();
}

}  // namespace symbolon
