#include "client/documents/outdated_note.h"

#include <filesystem>

#include "base/encoding.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/documents/status_list.h"
#include "client/kept_files.h"
#include "files/atomic_file.h"

namespace symbolon::documents {
namespace {

constexpr char kOutdatedEnding[] = ".outdated";
constexpr size_t kMostOutdatedNoteBytes = 64;

absl::Status KeepNote(const OutdatedNote& note, const std::string& list_file, ByteView token) {
  return KeepFile(list_file + kOutdatedEnding,
                  Writer().Fixed(Sha256(token)).U64(note.since_ms).U64(note.retry_s).Take());
}

absl::Status CopyNote(const std::string& from_list, const std::string& to_list) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> token, ReadKeptFile(to_list, kMaxListFileBytes));
  if (!token) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto brought, OutdatedNote::Read(from_list, *token));
  ASSIGN_OR_RETURN(const auto own, OutdatedNote::Read(to_list, *token));
  if (!brought || (own && own->since_ms <= brought->since_ms)) return absl::OkStatus();
  return KeepNote({brought->since_ms}, to_list, *token);
}

}  // namespace

absl::StatusOr<std::optional<OutdatedNote>> OutdatedNote::Read(const std::string& list_file, ByteView token) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> bytes,
                   ReadKeptFile(list_file + kOutdatedEnding, kMostOutdatedNoteBytes));
  if (!bytes) return std::nullopt;
  Reader in(*bytes, "note of an outdated list");
  const bool is_about_token = in.Fixed32("token") == Sha256(token);
  const OutdatedNote note{in.U64("since"), static_cast<int64_t>(in.U64("retry"))};
  return is_about_token && in.ExpectEnd().ok() ? std::optional(note) : std::nullopt;
}

OutdatedNote OutdatedNote::Write(const std::string& list_file, ByteView token) const {
  if (KeepNote(*this, list_file, token).ok()) return *this;
  const OutdatedNote without_grace{0, retry_s};
  KeepNote(without_grace, list_file, token).IgnoreError();  // It counts in this process anyway.
  return without_grace;
}

absl::Status CopyOutdatedNotes(const std::string& from, const std::string& to) {
  absl::Status first;
  std::error_code error;
  for (std::filesystem::directory_iterator file(from, error), end; !error && file != end;
       file.increment(error)) {
    const std::filesystem::path& note = file->path();
    if (note.extension() == kOutdatedEnding) first.Update(CopyNote(from / note.stem(), to / note.stem()));
  }
  if (error && error != std::errc::no_such_file_or_directory)
    first.Update(files::ErrnoStatus(error.value(), "reading", from));
  return first;
}

}  // namespace symbolon::documents
