#include "client/nodes/journal_memory.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "ledger/journal/journal_line.h"

namespace symbolon {
namespace {

constexpr size_t kMaxJournalHeadBytes = 4096;
// Auditors take each head in the folder itself for one that the journal must have.
constexpr char kRefusedHeads[] = "/refused";

uint32_t DayOf(const ledger::JournalHead& head) {
  return static_cast<uint32_t>(head.time_s * 1000 / ledger::kMsOfDay);
}

}  // namespace

JournalWitness::JournalWitness(const ClientProfile& profile, const ledger::Genesis& genesis,
                               const ledger::Node& node)
    : genesis_(genesis),
      node_(node),
      folder_(profile.journals_folder),
      file_(fmt::format("{}/{}", folder_, node.name)),
      before_(Remembered()) {}

std::optional<ledger::JournalHead> JournalWitness::Remembered() const {
  const auto note = files::ReadWholeFile(file_, kMaxJournalHeadBytes);
  const auto head = note.ok() ? ledger::VerifyJournalHead(*note, genesis_, node_) : note.status();
  return head.ok() ? std::optional(*head) : std::nullopt;
}

std::string JournalWitness::FileOfRefusedHead() const {
  // A journal that begins anew passes through the same sizes, so the name also has a part of the root.
  return fmt::format("{}{}/{}.after-{}-{}", folder_, kRefusedHeads, node_.name, before_->size,
                     ToHex(before_->root).substr(0, 8));
}

bool JournalWitness::HasRefused() const {
  return before_ && files::FileExists(FileOfRefusedHead());
}

absl::Status JournalWitness::Check(ByteView head, const ledger::Proof& proof) const {
  const auto now = ledger::VerifyJournalHead(head, genesis_, node_);
  if (!now.ok()) return Annotate(now.status(), fmt::format("the journal of {}", node_.name));
  if (before_ && !Continues(*now, proof)) {
    if (!HasRefused() && files::CreateDirectories(folder_ + kRefusedHeads).ok())
      files::WriteFileAtomically(FileOfRefusedHead(), head).IgnoreError();
    return absl::DataLossError(fmt::format(
        "{} has removed or changed something in its journal of look-ups. The file {} proves it: give it to "
        "the auditors of this "
        "agency (symbolon journal verify --head). As long as it lies there, this node's answers are refused",
        node_.name, file_));
  }
  // Another program has asked meanwhile. The next question will continue from its head.
  if (Remembered() != before_) return absl::OkStatus();
  // Who may not write here remembers nothing.
  if (!files::CreateDirectories(folder_).ok()) return absl::OkStatus();
  for (const std::string& file : {file_ + "." + ledger::JournalDayName(DayOf(*now)), file_})
    files::WriteFileAtomically(file, head).IgnoreError();
  return absl::OkStatus();
}

// A node proves it from the last head of the day before on. Older ones stay in files of their own, for the auditors.
bool JournalWitness::Continues(const ledger::JournalHead& now, const ledger::Proof& proof) const {
  if (now.size <= before_->size || now.time_s < before_->time_s) return false;
  if (proof.empty() && DayOf(now) > DayOf(*before_)) return true;
  return ledger::VerifyConsistency(before_->size, now.size, before_->root, now.root, proof).ok();
}

}  // namespace symbolon
