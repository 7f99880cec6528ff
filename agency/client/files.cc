#include "client/files.h"

#include <fmt/format.h>

#include <chrono>

#include "base/secret.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon {

absl::StatusOr<identity::Credential> ReadCredentialFile(const std::string& file) {
  ASSIGN_OR_RETURN(Bytes json, files::ReadWholeFile(file, identity::kMaxCredentialText));
  WipeOnExit wipe(json);
  auto credential = identity::ReadCredential(json);
  if (!credential.ok()) return Annotate(credential.status(), file);
  return credential;
}

absl::StatusOr<std::string> ReadShownFile(const std::string& file) {
  absl::StatusOr<Bytes> text = files::ReadWholeFile(file, identity::kMaxPresentationText);
  if (!absl::IsResourceExhausted(text.status())) return text;
  return absl::InvalidArgumentError(file + ": is longer than any presentation");
}

absl::StatusOr<identity::Presentation> ReadPresentationFile(const std::string& file) {
  ASSIGN_OR_RETURN(const std::string text, ReadShownFile(file));
  auto presentation = identity::DecodePresentationText(text);
  if (!presentation.ok()) return Annotate(presentation.status(), file);
  return presentation;
}

absl::Status WritePresentationFile(const std::string& file, const identity::Presentation& presentation) {
  return files::WriteFileAtomically(file, identity::PresentationLine(presentation) + "\n", 0600);
}

absl::StatusOr<ledger::SignedHead> ReadHead(ByteView bytes, const ledger::Trust& trust,
                                            const std::string& name) {
  absl::StatusOr<ledger::SignedHead> head = ledger::DecodeSignedHead(bytes, trust.network());
  if (!head.ok()) return Annotate(head.status(), name);
  const auto facts = trust.VerifyHead(*head);
  if (!facts.ok()) return absl::InvalidArgumentError(fmt::format("{}: {}", name, facts.message()));
  return head;
}

uint64_t NowMs() {
  return static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(
                                   std::chrono::system_clock::now().time_since_epoch())
                                   .count());
}

}  // namespace symbolon
