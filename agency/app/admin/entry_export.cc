#include "app/admin/entry_export.h"

#include <absl/strings/match.h>
#include <absl/strings/str_join.h>

#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "client/audit/entry_json.h"
#include "client/visible.h"
#include "files/atomic_file.h"
#include "tables/table/spreadsheet_text.h"

namespace symbolon::app {
namespace {

constexpr size_t kEntryFilePieceBytes = 64 << 10;

// A spreadsheet takes a file without this mark for one in its local encoding.
std::string EntryTableHeader() {
  return "\xEF\xBB\xBF" +
         office::SpreadsheetLine({"entry", "time", "kind", "verdict", "agency", "key", "what",
                                  "first_attestation", "count", "record_type", "hash"},
                                 ',');
}

std::string EntryTableRows(const Json& entry) {
  std::vector<std::string> agencies, keys;
  for (const Json& signer : entry.at("signers")) {
    agencies.push_back(Visible(TextField(signer, "agency")));
    keys.push_back(TextField(signer, "key"));
  }
  const auto row = [&](const std::string& what, const Json& first, const Json& count) {
    return office::SpreadsheetLine(
        {entry.at("entry").dump(), TextField(entry, "time"), TextField(entry, "kind"),
         TextField(entry, "verdict"), absl::StrJoin(agencies, " "), absl::StrJoin(keys, " "), Visible(what),
         first.is_null() ? "" : first.dump(), count.is_null() ? "" : count.dump(),
         TextField(entry, "record_type"), TextField(entry, "hash")},
        ',');
  };
  if (!entry.contains("changes")) {
    const std::string kind = TextField(entry, "kind");
    return row(kind == "batch"  ? "attested"
               : kind == "tags" ? "tagged"
                                : DecisionInWords(entry),
               entry.value("first_attestation", Json()), entry.value("count", Json()));
  }
  std::string rows;
  for (const Json& change : entry.at("changes"))
    rows += row(TextField(change, "what"), change.at("attestation"), 1);
  return rows;
}

}  // namespace

absl::Status CheckEntryFileName(const std::string& file) {
  if (absl::EndsWithIgnoreCase(file, ".csv") || absl::EndsWithIgnoreCase(file, ".jsonl"))
    return absl::OkStatus();
  return absl::InvalidArgumentError(file + ": name a file that ends in .csv, or in .jsonl for JSON lines");
}

absl::StatusOr<uint64_t> ExportEntries(const AuditedLedger& ledger, const EntryFilter& filter,
                                       const std::string& file) {
  RETURN_IF_ERROR(CheckEntryFileName(file));
  const bool is_table = absl::EndsWithIgnoreCase(file, ".csv");
  ASSIGN_OR_RETURN(files::GrowingFile out, files::GrowingFile::Create(file));
  std::string piece = is_table ? EntryTableHeader() : "";
  const auto take = [&](const Json& entry) {
    // A rejected entry may hold text that is no UTF-8.
    piece +=
        is_table ? EntryTableRows(entry) : entry.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
    return piece.size() < kEntryFilePieceBytes ? absl::OkStatus() : out.Append(std::exchange(piece, {}));
  };
  ASSIGN_OR_RETURN(const uint64_t count, ForEachEntry(ledger, filter, take));
  RETURN_IF_ERROR(out.Append(piece));
  RETURN_IF_ERROR(out.Finish());
  return count;
}

}  // namespace symbolon::app
