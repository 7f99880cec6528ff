#include "client/audit/cosigned_checkpoints.h"

#include <memory>
#include <utility>

#include "base/status_macros.h"
#include "client/audit/export.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"
#include "ledger/checkpoint/checkpoint.h"
#include "ledger/checkpoint/text_lines.h"

namespace symbolon {
namespace {

// No node may make the file too large to be read.
constexpr size_t kMostCosignedBytesOfNode = 64 << 10;
constexpr size_t kMostCosignedFileBytes = 16 << 20;

void AddCosignedNote(ByteView bytes, std::vector<ledger::SignedNote>& notes) {
  absl::StatusOr<ledger::SignedNote> note = ledger::ParseNote(bytes);
  if (note.ok() && ledger::ParseCheckpoint(note->text).ok()) notes.push_back(*std::move(note));
}

}  // namespace

absl::StatusOr<std::vector<ledger::SignedNote>> CollectCosigned(const ClientProfile& profile) {
  constexpr int kTimeoutMs = 3000;
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile, *client));
  std::vector<ledger::SignedNote> notes;
  for (const NodeHead& node : AskAllNodes(profile, trust, kTimeoutMs)) {
    size_t bytes = 0;
    for (const Bytes& note : node.cosigned) {
      bytes += note.size();
      if (bytes <= kMostCosignedBytesOfNode) AddCosignedNote(note, notes);
    }
  }
  return notes;
}

absl::Status WriteCosigned(const std::string& folder, const std::vector<ledger::SignedNote>& notes) {
  if (notes.empty()) return absl::OkStatus();
  Bytes file;
  for (const ledger::SignedNote& note : notes) {
    ASSIGN_OR_RETURN(const Bytes bytes, ledger::FormatNote(note));
    file += bytes;
  }
  return files::WriteFileAtomically(Path(folder) / kCosignedFile, file);
}

absl::StatusOr<std::vector<ledger::SignedNote>> ReadCosigned(const std::string& folder) {
  constexpr std::string_view kSignatureLine = "\u2014 ";
  std::vector<ledger::SignedNote> notes;
  const auto file = ReadExportFile(Path(folder) / kCosignedFile, kMostCosignedFileBytes);
  if (absl::IsNotFound(file.status())) return notes;
  RETURN_IF_ERROR(file.status());
  Bytes note;
  ledger::LineReader lines(*file);
  while (const auto line = lines.Next()) {
    note.append(*line).append("\n");
    const bool ends_note = line->starts_with(kSignatureLine) && !lines.rest().starts_with(kSignatureLine);
    if (ends_note) AddCosignedNote(std::exchange(note, {}), notes);
  }
  return notes;
}

}  // namespace symbolon
