#include "client/audit/saved_audit.h"

#include <limits>

#include "base/encoding.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

constexpr char kLabel[] = "symbolon interrupted audit 2";
// Releases up to 0.8.0 have written this form, which lacks the first field, if there was no trusted head.
constexpr char kLabelWithoutTrustedHead[] = "symbolon interrupted audit 1";

}  // namespace

absl::Status SaveAudit(const std::string& file, const SavedAudit& audit) {
  // A rejected decision may hold text that is no UTF-8.
  const std::string chronicle = audit.chronicle.dump(-1, ' ', false, Json::error_handler_t::replace);
  Writer out;
  out.Label(kLabel).Vec32(audit.trusted).Vec32(audit.head).Vec32(audit.since).Vec32(chronicle);
  ASSIGN_OR_RETURN(files::GrowingFile growing, files::GrowingFile::Create(file));
  // The auditor's part is as large as the status register: it is not copied.
  RETURN_IF_ERROR(growing.Append(out.bytes()));
  RETURN_IF_ERROR(growing.Append(audit.auditor));
  RETURN_IF_ERROR(growing.Append(View(Sha256({out.bytes(), audit.auditor}))));
  return growing.Finish();
}

absl::StatusOr<std::optional<SavedAudit>> LoadSavedAudit(const std::string& file) {
  if (!files::FileExists(file)) return std::nullopt;
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(file, std::numeric_limits<size_t>::max()));
  const size_t size = bytes.size() - std::min(bytes.size(), sizeof(Digest));
  const ByteView content = ByteView(bytes).substr(0, size);
  Reader in(content, "interrupted audit");
  const bool has_trusted = content.starts_with(kLabel);
  in.Label(has_trusted ? kLabel : kLabelWithoutTrustedHead);
  SavedAudit audit;
  if (has_trusted) audit.trusted = in.Vec32("trusted head", 0, size);
  audit.head = in.Vec32("head", 0, size);
  audit.since = in.Vec32("earlier head", 0, size);
  audit.chronicle = Json::parse(in.Vec32("history", 0, size), nullptr, false);
  audit.auditor = in.Raw(in.remaining(), "auditor");
  if (!in.ok() || View(Sha256(content)) != ByteView(bytes).substr(size)) {
    return absl::DataLossError(file + ": is no interrupted audit, or is damaged: name another file");
  }
  return audit;
}

absl::StatusOr<Json> LoadSavedRows(const std::string& file, const std::string& report) {
  const absl::StatusOr<std::optional<SavedAudit>> saved = LoadSavedAudit(file);
  if (absl::IsDataLoss(saved.status()))
    return absl::DataLossError(file + ": is damaged: restore it, or remove it and audit with --since and " +
                               report);
  RETURN_IF_ERROR(saved.status());
  return saved->has_value() ? (*saved)->chronicle : Json::array();
}

}  // namespace symbolon
