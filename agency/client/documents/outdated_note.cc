#include "client/documents/outdated_note.h"

#include "base/encoding.h"
#include "base/sha256.h"
#include "files/atomic_file.h"

namespace symbolon::documents {
namespace {

constexpr char kOutdatedEnding[] = ".outdated";
constexpr size_t kMostOutdatedNoteBytes = 64;

}  // namespace

std::optional<OutdatedNote> OutdatedNote::Read(const std::string& list_file, ByteView token) {
  const std::string file = list_file + kOutdatedEnding;
  if (!files::FileExists(file)) return std::nullopt;
  const Bytes bytes = files::ReadWholeFile(file, kMostOutdatedNoteBytes).value_or("");
  Reader in(bytes, "note of an outdated list");
  const bool is_about_token = in.Fixed32("token") == Sha256(token);
  const OutdatedNote note{in.U64("since"), static_cast<int64_t>(in.U64("retry"))};
  return is_about_token && in.ExpectEnd().ok() ? std::optional(note) : std::nullopt;
}

void OutdatedNote::Write(const std::string& list_file, ByteView token) const {
  const Bytes bytes = Writer().Fixed(Sha256(token)).U64(since_ms).U64(retry_s).Take();
  files::WriteFileAtomically(list_file + kOutdatedEnding, bytes).IgnoreError();
}

}  // namespace symbolon::documents
