#include "client/audit/journal.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/journal_export.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"
#include "identity/canonical/lookup_profile.h"

namespace symbolon {
namespace {

constexpr size_t kDigitsOfClient = 16;  // as `symbolon member list` shows them

using OnLine = std::function<void(const ledger::JournalLine&)>;

// A head that somebody else has kept.
struct KeptHead {
  std::string file;
  std::string node;
  Bytes note;
};

// A desk keeps those of all nodes that it asks in one folder: NODE and NODE.2026-12-24.
absl::StatusOr<std::vector<KeptHead>> KeptHeadsOf(const std::string& node, const std::vector<KeptHead>& named,
                                                  const std::vector<std::string>& paths) {
  std::vector<KeptHead> heads;
  std::ranges::copy_if(named, std::back_inserter(heads),
                       [&](const KeptHead& head) { return head.node == node; });
  for (const std::string& path : paths) {
    std::error_code no_folder;
    for (const auto& file : std::filesystem::directory_iterator(path, no_folder)) {
      const std::string name = file.path().filename().string();
      if (name != node && !name.starts_with(node + ".")) continue;
      ASSIGN_OR_RETURN(std::vector<Bytes> notes, JournalHeadsIn(file.path()));
      heads.push_back({file.path().string(), node, std::move(notes.front())});
    }
  }
  return heads;
}

// Those of `paths` that are files. An export in one file may have several.
absl::StatusOr<std::vector<KeptHead>> NamedHeads(const std::vector<std::string>& paths) {
  std::vector<KeptHead> heads;
  for (const std::string& path : paths) {
    if (std::error_code error; std::filesystem::is_directory(path, error)) continue;
    ASSIGN_OR_RETURN(const std::vector<Bytes> notes, JournalHeadsIn(path));
    for (const Bytes& note : notes) heads.push_back({path, NodeOfJournalHead(note), note});
  }
  return heads;
}

// Returns the nodes AGENCY-1, AGENCY-2 and so on of which the folders among `paths` have heads.
std::set<std::string> NodesWithKeptHeads(const std::string& agency, const std::vector<std::string>& paths) {
  std::set<std::string> nodes;
  for (const std::string& path : paths) {
    std::error_code no_folder;
    for (const auto& file : std::filesystem::directory_iterator(path, no_folder)) {
      const std::string node = file.path().stem().string();
      if (node.starts_with(agency + "-") &&
          node.find_first_not_of("0123456789", agency.size() + 1) == std::string::npos)
        nodes.insert(node);
    }
  }
  return nodes;
}

// One reading of one journal, with all heads against which it is checked.
class Checker {
 public:
  explicit Checker(const ledger::Trust& trust) : trust_(trust) {}

  // An archive that was made without the node's key has no `newest` head. Then those of others may still prove its lines.
  absl::Status Begin(const std::string& node, const Bytes& newest, const std::vector<KeptHead>& kept) {
    facts_.node = node;
    facts_.heads = kept.size();
    if (!newest.empty()) RETURN_IF_ERROR(Expect(newest, "the newest head of the journal"));
    for (const KeptHead& head : kept) RETURN_IF_ERROR(Expect(head.note, head.file));
    return absl::OkStatus();
  }

  absl::Status Read(ByteView lines, const OnLine& on_line) { return reader_.Read(lines, on_line); }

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
  absl::Status Expect(const Bytes& note, const std::string& name) {
    const auto node = trust_.registry().FindNodeByName(facts_.node);
    const auto head = node ? ledger::VerifyJournalHead(note, trust_.genesis(), *node->node)
                           : absl::NotFoundError(
                                 "is of a node that is not known here. If the node is new, get a newer trust "
                                 "bundle with symbolon member trust");
    if (!head.ok()) return Annotate(head.status(), name);
    reader_.Expect(*head);
    signed_lines_ = std::max(signed_lines_, head->size);
    facts_.rules = node->agency->lookup;
    facts_.head_time_ms = std::max(facts_.head_time_ms, head->time_s * 1000);
    return absl::OkStatus();
  }

  const ledger::Trust& trust_;
  uint64_t signed_lines_ = 0;
  ledger::JournalReader reader_;
  JournalFacts facts_;
};

// Each node has a journal of its own, if it does look-ups.
std::vector<StoredJournal> JournalsAtNodes(const JournalSource& source, const ClientProfile& profile,
                                           const ledger::Registry& registry) {
  const auto at = [&](const std::string& node) {
    const auto read = [&source, &profile, node](const OnJournalPage& on_page) -> absl::Status {
      ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, ConnectTo(profile, node));
      return client->ReadJournal(source.first_day, 0, on_page);
    };
    return StoredJournal{node, read};
  };
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  if (!source.node.empty() || agency == nullptr) return {at(source.node)};
  std::vector<StoredJournal> journals;
  for (const ledger::Node& node : agency->nodes) {
    if (node.IsMember()) journals.push_back(at(node.name));
  }
  return journals;
}

// One reading of all journals of a source.
class JournalsReading {
 public:
  // The arguments must outlive it. `writer` may be null.
  JournalsReading(const JournalSource& source, const OnLine& on_line, JournalExportWriter* writer)
      : source_(source), on_line_(on_line), writer_(writer) {}

  absl::StatusOr<Journals> Run() {
    ASSIGN_OR_RETURN(const std::vector<StoredJournal> stored, FindJournals());
    ASSIGN_OR_RETURN(named_heads_, NamedHeads(source_.heads));
    for (const StoredJournal& journal : stored) {
      const absl::Status read = ReadOne(journal);
      RETURN_IF_ERROR(stored.size() > 1 ? Annotate(read, journal.node) : read);
    }
    if (found_.read.empty()) return found_.unread.empty() ? has_none_ : found_.unread.front().why;
    RETURN_IF_ERROR(NoteAbsentJournals());
    RETURN_IF_ERROR(CheckNamedHeadsBelong());
    return std::move(found_);
  }

 private:
  absl::StatusOr<std::vector<StoredJournal>> FindJournals() {
    if (!source_.exported.empty()) {
      ASSIGN_OR_RETURN(trust_, ReadTrustFile(source_.trust));
      return JournalsInExport(source_.exported, source_.first_day);
    }
    ASSIGN_OR_RETURN(profile_, LoadProfile(source_.profile, source_.note));
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(*profile_));
    ASSIGN_OR_RETURN(trust_, LoadTrust(*profile_, *client));
    has_none_ = absl::NotFoundError(profile_->agency + " has no node");
    return JournalsAtNodes(source_, *profile_, trust_->registry());
  }

  // A node that shows nothing at all does not keep the others from being read.
  absl::Status ReadOne(const StoredJournal& journal) {
    Checker checker(*trust_);
    bool has_begun = false;
    const absl::Status read = journal.read([&](const api::JournalPage& page) -> absl::Status {
      if (!std::exchange(has_begun, true)) RETURN_IF_ERROR(Begin(page.head, checker));
      RETURN_IF_ERROR(checker.Read(page.lines, on_line_));
      source_.progress(checker.lines_read(), checker.lines_to_read());
      return writer_ == nullptr ? absl::OkStatus() : writer_->Write(page);
    });
    if (read.ok()) {
      ASSIGN_OR_RETURN(JournalFacts facts, checker.Finish());
      facts.are_missing = source_.first_day == 0 && facts.first_line > 1;
      found_.read.push_back(std::move(facts));
    } else if (has_begun || absl::IsDataLoss(read) || !profile_) {
      return read;
    } else if (absl::IsFailedPrecondition(read)) {
      has_none_ = read;
    } else {
      found_.unread.push_back({journal.node, read});
    }
    return absl::OkStatus();
  }

  absl::Status Begin(const Bytes& head, Checker& checker) {
    const std::string node =
        head.empty() && !named_heads_.empty() ? named_heads_.front().node : NodeOfJournalHead(head);
    ASSIGN_OR_RETURN(const std::vector<KeptHead> kept, KeptHeadsOf(node, named_heads_, source_.heads));
    RETURN_IF_ERROR(checker.Begin(node, head, kept));
    const bool is_first = found_.read.empty() && found_.unread.empty();
    return writer_ == nullptr ? absl::OkStatus() : writer_->BeginJournal(head, is_first);
  }

  bool IsMentioned(const std::string& node) const {
    return std::ranges::count(found_.read, node, &JournalFacts::node) > 0 ||
           std::ranges::count(found_.unread, node, &Journals::Unread::node) > 0;
  }

  // Otherwise a whole journal could be hidden, by deleting it from an export or by taking the seed from its node.
  absl::Status NoteAbsentJournals() {
    const auto first = trust_->registry().FindNodeByName(found_.read.front().node);
    if (!first || !source_.node.empty()) return absl::OkStatus();
    // The trust bundle may be older than a node.
    std::set<std::string> nodes = NodesWithKeptHeads(first->agency->id, source_.heads);
    for (const ledger::Node& node : first->agency->nodes) {
      if (node.IsMember()) {
        nodes.insert(node.name);
      } else {
        nodes.erase(node.name);
      }
    }
    for (const std::string& node : nodes) {
      if (IsMentioned(node)) continue;
      ASSIGN_OR_RETURN(const std::vector<KeptHead> kept, KeptHeadsOf(node, named_heads_, source_.heads));
      if (kept.empty()) continue;
      found_.unread.push_back({node, absl::NotFoundError(fmt::format("it is absent, but {} has a head of it",
                                                                     kept.front().file))});
    }
    return absl::OkStatus();
  }

  absl::Status CheckNamedHeadsBelong() const {
    std::set<std::string> used;
    for (const KeptHead& head : named_heads_) {
      if (IsMentioned(head.node)) used.insert(head.file);
    }
    for (const KeptHead& head : named_heads_) {
      if (used.contains(head.file)) continue;
      return absl::InvalidArgumentError(
          fmt::format("{}: this is no head of the journal of {}", head.file, found_.read.front().node));
    }
    return absl::OkStatus();
  }

  const JournalSource& source_;
  const OnLine& on_line_;
  JournalExportWriter* const writer_;
  std::optional<ClientProfile> profile_;  // none: the source is an export
  std::optional<ledger::Trust> trust_;
  std::vector<KeptHead> named_heads_;
  absl::Status has_none_;  // the answer if no node has a journal
  Journals found_;
};

}  // namespace

absl::StatusOr<Journals> ReadJournals(const JournalSource& source, const OnLine& on_line) {
  return JournalsReading(source, on_line, nullptr).Run();
}

absl::StatusOr<Journals> ExportJournals(const JournalSource& source, const std::string& out, bool one_file) {
  if (!one_file) RETURN_IF_ERROR(files::CreateDirectories(out));
  JournalExportWriter writer(out, one_file);
  const OnLine ignore_lines;
  ASSIGN_OR_RETURN(Journals journals, JournalsReading(source, ignore_lines, &writer).Run());
  RETURN_IF_ERROR(writer.Finish());
  return journals;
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
