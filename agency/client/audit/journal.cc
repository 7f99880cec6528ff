#include "client/audit/journal.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/connect.h"
#include "files/atomic_file.h"
#include "identity/canonical/lookup_profile.h"

namespace symbolon {
namespace {

constexpr size_t kMaxJournalFile = size_t{1} << 30;
constexpr size_t kDigitsOfClient = 16;  // as `symbolon member list` shows them

using OnPage = std::function<absl::Status(const api::JournalPage&)>;

// "symbolon.example/journal/BGD-ORG-1" is the first line of a head.
std::string NodeOfHead(ByteView head) {
  const ByteView origin = head.substr(0, head.find('\n'));
  return std::string(origin.substr(origin.rfind('/') + 1));
}

// An export in one file begins with the head: some lines of text, an empty one, and one signature.
Bytes JournalHeadIn(const Bytes& file) {
  const size_t text = file.find("\n\n");
  const size_t end = text == Bytes::npos ? text : file.find('\n', text + 2);
  return end == Bytes::npos ? file : file.substr(0, end + 1);
}

// One reading of a journal, with all heads against which it is checked.
class Checker {
 public:
  Checker(const ledger::Trust& trust, std::vector<std::string> heads)
      : trust_(trust), heads_(std::move(heads)) {}

  absl::Status Take(const api::JournalPage& page,
                    const std::function<void(const ledger::JournalLine&)>& on_line) {
    if (!begun_) RETURN_IF_ERROR(Begin(page.head));
    return reader_.Read(page.lines, on_line);
  }

  uint64_t lines_read() const { return reader_.place().tree.size() + 1 - reader_.first_number(); }
  uint64_t lines_to_read() const {
    return std::max(signed_lines_, reader_.place().tree.size()) + 1 - reader_.first_number();
  }

  absl::StatusOr<JournalFacts> Finish() {
    RETURN_IF_ERROR(reader_.End());
    facts_.first_line = reader_.first_number();
    facts_.last_line = reader_.place().tree.size();
    return facts_;
  }

 private:
  // A node without any questions has no head. Then those of others may say that it had some.
  absl::Status Begin(const Bytes& newest) {
    begun_ = true;
    if (!newest.empty()) RETURN_IF_ERROR(Expect(newest, "the newest head of the journal"));
    for (const std::string& file : HeadFiles()) {
      ASSIGN_OR_RETURN(const Bytes note, files::ReadWholeFile(file, kMaxJournalFile));
      RETURN_IF_ERROR(Expect(JournalHeadIn(note), file));
      ++facts_.heads;
    }
    return absl::OkStatus();
  }

  // A desk keeps those of all nodes that it asks in one folder: NODE and NODE.2026-12-24.
  std::vector<std::string> HeadFiles() const {
    std::vector<std::string> files;
    for (const std::string& path : heads_) {
      std::error_code error;
      if (!std::filesystem::is_directory(path, error)) files.push_back(path);
      for (const auto& file : std::filesystem::directory_iterator(path, error)) {
        const std::string name = file.path().filename().string();
        if (name == facts_.node || name.starts_with(facts_.node + ".")) files.push_back(file.path().string());
      }
    }
    return files;
  }

  absl::Status Expect(const Bytes& note, const std::string& name) {
    if (facts_.node.empty()) facts_.node = NodeOfHead(note);
    const auto node = trust_.registry().FindNodeByName(facts_.node);
    const auto head = node ? ledger::VerifyJournalHead(note, trust_.genesis(), *node->node)
                           : absl::NotFoundError("is of a node that is not known here");
    if (!head.ok()) return Annotate(head.status(), name);
    reader_.Expect(*head);
    signed_lines_ = std::max(signed_lines_, head->size);
    facts_.rules = node->agency->lookup;
    facts_.head_time_ms = std::max(facts_.head_time_ms, head->time_s * 1000);
    return absl::OkStatus();
  }

  const ledger::Trust& trust_;
  const std::vector<std::string> heads_;
  bool begun_ = false;
  uint64_t signed_lines_ = 0;
  ledger::JournalReader reader_;
  JournalFacts facts_;
};

absl::Status ReadOneFile(const JournalSource& source, const OnPage& on_page) {
  api::JournalPage page;
  ASSIGN_OR_RETURN(page.lines, files::ReadWholeFile(source.exported, kMaxJournalFile));
  page.head = JournalHeadIn(page.lines);
  page.lines.erase(0, page.head.size());
  return on_page(page);
}

absl::Status ReadExport(const JournalSource& source, const OnPage& on_page) {
  std::error_code error;
  if (std::filesystem::is_regular_file(source.exported, error)) return ReadOneFile(source, on_page);
  std::vector<uint32_t> days;
  for (const auto& file : std::filesystem::directory_iterator(source.exported, error)) {
    const auto day = ledger::ParseJournalDayName(file.path().filename().string());
    if (day) days.push_back(*day);
  }
  if (days.empty()) return absl::NotFoundError(source.exported + ": has no days of a journal");
  std::ranges::sort(days);
  // The newest one stays: the head is over its lines.
  while (days.size() > 1 && days.front() < source.first_day) days.erase(days.begin());
  api::JournalPage page;
  ASSIGN_OR_RETURN(page.head, files::ReadWholeFile(Path(source.exported) / "head", kMaxJournalFile));
  for (const uint32_t day : days) {
    page.day = day;
    ASSIGN_OR_RETURN(page.lines, files::ReadWholeFile(Path(source.exported) / ledger::JournalDayName(day),
                                                      kMaxJournalFile));
    RETURN_IF_ERROR(on_page(page));
  }
  return absl::OkStatus();
}

// Each node has a journal of its own, and usually one of an agency does look-ups.
absl::Status ReadNode(const JournalSource& source, const ClientProfile& profile,
                      const ledger::Registry& registry, const OnPage& on_page) {
  std::vector<std::string> nodes = {source.node};
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  if (source.node.empty() && agency != nullptr) {
    nodes.clear();
    for (const ledger::Node& node : agency->nodes) {
      if (node.IsMember()) nodes.push_back(node.name);
    }
  }
  absl::Status why = absl::NotFoundError(profile.agency + " has no node");
  for (const std::string& node : nodes) {
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, ConnectTo(profile, node));
    why = client->ReadJournal(source.first_day, 0, on_page);
    if (!absl::IsFailedPrecondition(why)) return why;
  }
  return why;
}

// Writes what a node shows: a file for each day and one for the head, or the head and all lines in one file.
class JournalWriter {
 public:
  JournalWriter(std::string out, bool one_file) : out_(std::move(out)), one_file_(one_file) {}

  absl::Status Write(const api::JournalPage& page) {
    if (!page.head.empty()) head_ = page.head;
    if (page.lines.empty()) return absl::OkStatus();
    if (!file_) {
      RETURN_IF_ERROR(one_file_ ? Begin(out_, head_) : BeginDay(page.day));
    } else if (day_ != page.day && !one_file_) {
      RETURN_IF_ERROR(file_->Finish());
      RETURN_IF_ERROR(BeginDay(page.day));
    }
    return file_->Append(page.lines);
  }

  absl::Status Finish() {
    if (one_file_ && !file_) RETURN_IF_ERROR(Begin(out_, head_));
    if (file_) RETURN_IF_ERROR(file_->Finish());
    return one_file_ ? absl::OkStatus() : files::WriteFileAtomically(Path(out_) / "head", head_);
  }

 private:
  absl::Status BeginDay(uint32_t day) {
    day_ = day;
    return Begin(Path(out_) / ledger::JournalDayName(day), "");
  }
  absl::Status Begin(const std::string& path, ByteView first) {
    ASSIGN_OR_RETURN(files::GrowingFile file, files::GrowingFile::Create(path, 0600));
    file_.emplace(std::move(file));
    return file_->Append(first);
  }

  const std::string out_;
  const bool one_file_;
  std::optional<files::GrowingFile> file_;
  uint32_t day_ = 0;
  Bytes head_;
};

}  // namespace

absl::StatusOr<JournalFacts> ReadJournal(const JournalSource& source, const OnPage& on_page,
                                         const std::function<void(const ledger::JournalLine&)>& on_line) {
  std::optional<ledger::Trust> trust;
  std::optional<ClientProfile> profile;
  if (source.exported.empty()) {
    ASSIGN_OR_RETURN(profile, LoadProfile(source.profile, source.note));
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(*profile));
    ASSIGN_OR_RETURN(trust, LoadTrust(*profile, *client));
  } else {
    ASSIGN_OR_RETURN(trust, ReadTrustFile(source.trust));
  }
  Checker checker(*trust, source.heads);
  const auto take = [&](const api::JournalPage& page) -> absl::Status {
    RETURN_IF_ERROR(checker.Take(page, on_line));
    source.progress(checker.lines_read(), checker.lines_to_read());
    return on_page(page);
  };
  RETURN_IF_ERROR(profile ? ReadNode(source, *profile, trust->registry(), take) : ReadExport(source, take));
  ASSIGN_OR_RETURN(JournalFacts facts, checker.Finish());
  facts.are_missing = source.first_day == 0 && facts.first_line > 1;
  return facts;
}

absl::StatusOr<JournalFacts> ExportJournal(const JournalSource& source, const std::string& out,
                                           bool one_file) {
  if (!one_file) RETURN_IF_ERROR(files::CreateDirectories(out));
  JournalWriter writer(out, one_file);
  ASSIGN_OR_RETURN(JournalFacts facts,
                   ReadJournal(
                       source, [&](const api::JournalPage& page) { return writer.Write(page); },
                       [](const ledger::JournalLine&) {}));
  RETURN_IF_ERROR(writer.Finish());
  return facts;
}

std::string LookupKindText(uint16_t record_type, uint16_t profile) {
  const identity::LookupProfile* const by = identity::FindLookupProfile(profile);
  const identity::RecordType* const type = identity::FindRecordType(record_type, 1);
  return fmt::format("{}:{}", type == nullptr ? std::to_string(record_type) : std::string(type->name),
                     by == nullptr ? std::to_string(profile) : std::string(by->name));
}

void JournalSums::Add(const ledger::JournalLine& line) {
  JournalSum& sum = sums_[{line.asker, ToHex(line.client).substr(0, kDigitsOfClient), line.record_type,
                           line.profile, line.purpose}];
  const auto day = static_cast<uint32_t>(line.time_ms / ledger::kMsOfDay);
  if (line.outcome != ledger::LookupOutcome::kEvaluated) {
    sum.refused_by_day[day] += line.questions;
    if (line.outcome == ledger::LookupOutcome::kBudgetUsedUp) sum.over_limit_by_day[day] += line.questions;
    sum.refused += line.questions;
    return;
  }
  sum.asked += line.questions;
  sum.by_day[day] += line.questions;
}

std::vector<std::pair<JournalSums::Who, JournalSum>> JournalSums::Sorted() const {
  std::vector<std::pair<Who, JournalSum>> all(sums_.begin(), sums_.end());
  std::ranges::stable_sort(all, std::greater<>(),
                           [](const auto& row) { return row.second.asked + row.second.refused; });
  return all;
}

}  // namespace symbolon
