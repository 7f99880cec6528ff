#include "office/vault/staff/drafts.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {

// A clerk may have the name of a system user.
Drafts::Drafts(VaultWithRecords& vault, const Actor& author)
    : vault_(vault),
      database_(vault.storage().database()),
      whose_(fmt::format("drafts of {} {} {}", author.stamp.empty() ? "user" : "log-in", author.office,
                         absl::AsciiStrToLower(author.name))) {}

absl::Status Drafts::Put(const Draft& draft) {
  if (draft.form.empty() || draft.form.size() > kMaxFormNameBytes)
    return absl::InvalidArgumentError(fmt::format("the name of a form has 1 to {} bytes", kMaxFormNameBytes));
  if (!draft.request && draft.text.size() > kMaxDraftBytes)
    return WithReason(absl::InvalidArgumentError(fmt::format("a draft has at most {} bytes", kMaxDraftBytes)),
                      "draft_too_large");
  const uint64_t mark = MarkOf(draft.form), author = vault_.key().NumberHash(whose_);
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(
      const std::optional<uint64_t> others,
      database_.Integer(
          "SELECT count(*) FROM drafts WHERE author = ? AND mark <> ? AND line IS NULL AND until > ?", author,
          mark, draft.time_ms));
  if (!draft.request && others >= kMostDrafts)
    return WithReason(absl::FailedPreconditionError(
                          fmt::format("you have {} drafts already: finish or discard one", kMostDrafts)),
                      "too_many_drafts");
  Bytes plain = Writer().Vec8(draft.form).Vec32(draft.text).Take();
  const WipeOnExit wipe(plain);
  const Bytes sealed = vault_.key().Seal(VaultKey::Sealed::kDraft, mark, plain);
  RETURN_IF_ERROR(Remove(draft.form));
  RETURN_IF_ERROR(database_.Run("INSERT INTO drafts VALUES (?, ?, ?, ?, ?, ?, ?)", mark, author, draft.number,
                                draft.record, draft.request, draft.time_ms + kDraftLastsMs, sealed));
  return transaction.Commit();
}

absl::Status Drafts::Remove(const std::string& form) {
  return database_.Run("DELETE FROM drafts WHERE mark = ?", MarkOf(form));
}

absl::Status Drafts::RemoveAll() {
  return database_.Run("DELETE FROM drafts WHERE author = ?", vault_.key().NumberHash(whose_));
}

absl::StatusOr<std::vector<Draft>> Drafts::Read(Statement rows) {
  for (std::vector<Draft> all;;) {
    ASSIGN_OR_RETURN(const bool more, rows.Step());
    if (!more) return all;
    Bytes plain = vault_.key().Unseal(VaultKey::Sealed::kDraft, rows.Integer(0), rows.Blob(6)).value_or("");
    const WipeOnExit wipe(plain);
    Reader in(plain, "draft");
    Draft draft{
        Bytes(in.Vec8("form")), Bytes(in.Vec32("text", 0, plain.size())), rows.Integer(5) - kDraftLastsMs,
        rows.MaybeInteger(2),   RecordId::From(rows.MaybeInteger(3)),     rows.MaybeInteger(4)};
    // The seal does not cover the column `author`, but the mark does.
    if (in.ExpectEnd().ok() && MarkOf(draft.form) == rows.Integer(0)) all.push_back(std::move(draft));
  }
}

absl::StatusOr<std::vector<Draft>> Drafts::List(uint64_t now_ms) {
  ASSIGN_OR_RETURN(
      Statement rows,
      database_.UseWith("SELECT * FROM drafts WHERE author = ? AND until > ? ORDER BY until + 0 DESC",
                        vault_.key().NumberHash(whose_), now_ms));
  return Read(std::move(rows));
}

absl::StatusOr<std::vector<Draft>> Drafts::Forms(uint64_t now_ms, size_t most) {
  ASSIGN_OR_RETURN(Statement rows,
                   database_.UseWith("SELECT * FROM drafts WHERE author = ? AND until > ? AND line + 0 IS "
                                     "NULL ORDER BY until + 0 DESC LIMIT ?",
                                     vault_.key().NumberHash(whose_), now_ms, uint64_t{most}));
  return Read(std::move(rows));
}

absl::StatusOr<std::string> Drafts::TextOf(const std::string& form, uint64_t now_ms) {
  ASSIGN_OR_RETURN(Statement rows, database_.UseWith("SELECT * FROM drafts WHERE mark = ? AND until + 0 > ?",
                                                     MarkOf(form), now_ms));
  ASSIGN_OR_RETURN(std::vector<Draft> found, Read(std::move(rows)));
  return found.empty() ? std::string() : std::move(found[0].text);
}

absl::StatusOr<Draft> Drafts::OfRequest(uint64_t request) {
  ASSIGN_OR_RETURN(Statement rows, database_.UseWith("SELECT * FROM drafts WHERE line = ?", request));
  ASSIGN_OR_RETURN(std::vector<Draft> found, Read(std::move(rows)));
  if (found.empty()) return Draft{.form = fmt::format("request {}", request), .request = request};
  return std::move(found[0]);
}

absl::StatusOr<bool> MayShowDraft(VaultWithRecords& vault, const Draft& draft) {
  if (!draft.record) return true;
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(*draft.record));
  ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(newest));
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(newest));
  return access != Access::kHidden && !version.erased;
}

absl::Status DestroyDraftsOf(Database& database, const IdRanges& versions) {
  ASSIGN_OR_RETURN(const bool has_any, database.HasRow("SELECT 1 FROM drafts LIMIT 1"));
  if (!has_any) return absl::OkStatus();
  for (const auto& [first, last] : versions.ranges()) {
    for (const SqlText sql :
         SqlList{"DELETE FROM drafts WHERE record BETWEEN ? AND ?",
                 "DELETE FROM drafts WHERE number IN (SELECT number FROM records WHERE id BETWEEN ? AND ?)"})
      RETURN_IF_ERROR(database.Run(sql, first, last));
  }
  return absl::OkStatus();
}

absl::Status DestroyDraftOfRequest(Database& database, uint64_t request) {
  return database.Run("DELETE FROM drafts WHERE line = ?", request);
}

absl::Status DestroyDraftsOfRequestsAbout(Database& database, const IdRanges& versions) {
  for (const auto& [first, last] : versions.ranges())
    RETURN_IF_ERROR(database.Run(WithTiedLines("DELETE FROM drafts"), first, last));
  return absl::OkStatus();
}

absl::Status DestroyExpiredDrafts(Database& database, uint64_t now_ms) {
  return database.Run("DELETE FROM drafts WHERE until <= ?", now_ms);
}

absl::Status DestroyAllDrafts(Database& database) {
  return database.Run("DELETE FROM drafts");
}

}  // namespace symbolon::office
