#include "ledger/checkpoint/add_checkpoint.h"

#include <absl/status/status.h>
#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/checkpoint/text_lines.h"

namespace symbolon::ledger {
namespace {

constexpr size_t kMaxProofLines = 63;
constexpr std::string_view kOld = "old ";

absl::Status RequestError(const std::string& why) {
  return absl::InvalidArgumentError("add-checkpoint: " + why);
}

absl::StatusOr<Checkpoint> ParseWithExtensions(ByteView text) {
  LineReader lines(text);
  for (int i = 0; i < 3; ++i) lines.Next();
  const ByteView extensions = lines.rest();
  if (extensions.starts_with('\n') || extensions.find("\n\n") != ByteView::npos) {
    return RequestError("an extension line of the checkpoint is empty");
  }
  return ParseCheckpoint(text.substr(0, text.size() - extensions.size()));
}

}  // namespace

absl::StatusOr<Bytes> FormatAddCheckpoint(const AddCheckpoint& request) {
  if (request.proof.size() > kMaxProofLines) return RequestError("the proof is too long");
  ASSIGN_OR_RETURN(const Bytes note, FormatNote(request.note));
  Bytes out = fmt::format("{}{}\n", kOld, request.old_size);
  for (const Digest& hash : request.proof) out += ToBase64(View(hash)) + "\n";
  return out + "\n" + note;
}

absl::StatusOr<AddCheckpoint> ParseAddCheckpoint(ByteView body) {
  AddCheckpoint request;
  LineReader lines(body);
  const auto old = lines.Next();
  const auto size = old && old->starts_with(kOld) ? ParseDecimal(old->substr(kOld.size())) : std::nullopt;
  if (!size) return RequestError("line 1: must be \"old\" and the size of the last cosigned checkpoint");
  request.old_size = *size;
  while (true) {
    const auto line = lines.Next();
    if (!line) return RequestError("no empty line in front of the checkpoint");
    if (line->empty()) break;
    const auto hash = ParseHash(*line);
    if (!hash.ok()) {
      return Annotate(hash.status(), fmt::format("add-checkpoint: line {}", lines.line_number()));
    }
    if (request.proof.size() == kMaxProofLines) return RequestError("the proof has more than 63 lines");
    request.proof.push_back(*hash);
  }
  ASSIGN_OR_RETURN(request.note, ParseNote(lines.rest()));
  return request;
}

absl::StatusOr<Checkpoint> JudgeAddCheckpoint(const AddCheckpoint& request, const WitnessedLog& log) {
  if (const auto signers = VerifyNote(request.note, log.keys); !signers.ok()) {
    return absl::PermissionDeniedError(signers.status().message());
  }
  ASSIGN_OR_RETURN(Checkpoint checkpoint, ParseWithExtensions(request.note.text));
  if (request.old_size > checkpoint.size) {
    return RequestError("the old size is larger than that of the new checkpoint");
  }
  if (request.old_size != log.size) return absl::AbortedError("another checkpoint was cosigned last");
  if (checkpoint.size == log.size && checkpoint.root != log.root) {
    return absl::AbortedError("another ledger of this size was cosigned");
  }
  const absl::Status goes_on =
      VerifyConsistency(log.size, checkpoint.size, log.root, checkpoint.root, request.proof);
  if (!goes_on.ok()) return absl::FailedPreconditionError(goes_on.message());
  return checkpoint;
}

Bytes FormatCosignatures(const Checkpoint& checkpoint, const std::vector<NoteSignature>& cosignatures) {
  const Bytes text = FormatCheckpoint(checkpoint);
  // It has at least one signature under a name that was checked.
  return FormatNote({text, cosignatures}).value().substr(text.size() + 1);
}

absl::StatusOr<std::vector<NoteSignature>> ParseCosignatures(const Bytes& checkpoint_text, ByteView answer,
                                                             const VerifierKey& witness) {
  ASSIGN_OR_RETURN(SignedNote note, ParseNote(checkpoint_text + "\n" + Bytes(answer)));
  // Who answers could add lines to the text.
  if (note.text != checkpoint_text) return absl::InvalidArgumentError("the answer is no list of signatures");
  RETURN_IF_ERROR(VerifyNote(note, {&witness, 1}).status());
  std::erase_if(note.signatures, [&](const NoteSignature& signature) {
    return signature.name != witness.name() || signature.key_id != witness.id();
  });
  return std::move(note.signatures);
}

}  // namespace symbolon::ledger
