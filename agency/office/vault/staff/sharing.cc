#include "office/vault/staff/sharing.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "client/visible.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/log_index.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kLinesIndexedAtOnce = 1000;

absl::Status BadOfficeRow(const OfficeRow& row, const std::string& why) {
  return absl::InvalidArgumentError(fmt::format("line {}: {}. No office was changed", row.line, why));
}

absl::Status CheckOfficeRow(const OfficeRow& row) {
  const auto is_plain = [](const std::string& text, size_t most) {
    return !text.empty() && text.size() <= most && Visible(text) == text;
  };
  if (!is_plain(row.code, kMaxOfficeCodeBytes) || row.code.find_first_of(":=*") != std::string::npos)
    return BadOfficeRow(row, fmt::format("a code has 1 to {} bytes, and no :, = or *", kMaxOfficeCodeBytes));
  if (absl::ascii_isdigit(row.code[0]) && row.code.contains("E+"))
    return BadOfficeRow(row, "a spreadsheet has rounded the code " + row.code);
  if (is_plain(row.name, kMaxOfficeNameBytes)) return absl::OkStatus();
  return BadOfficeRow(
      row, fmt::format("a name has 1 to {} bytes, and no invisible characters", kMaxOfficeNameBytes));
}

std::string LooseCode(const std::string& code) {
  return absl::AsciiStrToLower(code.substr(std::min(code.find_first_not_of('0'), code.size())));
}

absl::Status CheckLevels(const std::map<std::string, OfficeEntry>& by_code) {
  std::map<OfficeId, OfficeId> parents;
  for (const auto& [code, office] : by_code) parents[office.id] = office.parent;
  for (const auto& [code, office] : by_code) {
    OfficeId at = office.id;
    for (size_t level = 0; at != kWholeAgency && level < kMostOfficeLevels; ++level) at = parents[at];
    if (at == kWholeAgency) continue;
    return absl::InvalidArgumentError(
        fmt::format("the parents of {} form a circle, or more than {} levels. No office was changed", code,
                    kMostOfficeLevels));
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status BeginSharing(VaultWithSearch& vault) {
  ASSIGN_OR_RETURN(const uint64_t format, vault.storage().database().Format());
  if (format == kSharedFormat) return absl::OkStatus();
  RETURN_IF_ERROR(vault.search().BeginRuns([](uint64_t) {}).status());
  RETURN_IF_ERROR(vault.storage().database().SetFormat(kSharedFormat));
  RETURN_IF_ERROR(Staff(vault).MoveToTable());
  return CompleteLogIndex(vault);
}

absl::Status CompleteLogIndex(VaultWithSearch& vault, UpgradeProgress* progress) {
  LogIndex index(vault.storage().database(), vault.key());
  ASSIGN_OR_RETURN(LogHead head, vault.log().Head());
  ASSIGN_OR_RETURN(uint64_t done, index.CompleteUpTo());
  if (done >= head.lines) return absl::OkStatus();
  const absl::StatusOr<std::vector<StaffMember>> members = Staff(vault).Members();
  if (!absl::IsDataLoss(members.status())) RETURN_IF_ERROR(members.status());
  std::map<std::pair<std::string, std::string>, OfficeId> offices;
  for (const StaffMember& one : members.value_or(std::vector<StaffMember>()))
    offices[{std::string(KindName(one.actor.kind)), one.actor.name}] = one.actor.office;
  if (progress != nullptr) progress->Begin("indexing the log", head.lines);
  while (true) {
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(vault.storage().database()));
    ASSIGN_OR_RETURN(head, vault.log().Head());
    ASSIGN_OR_RETURN(done, index.CompleteUpTo());
    if (done >= head.lines) return transaction.Commit();
    if (progress != nullptr) progress->Advance(done);
    ASSIGN_OR_RETURN(auto lines,
                     vault.log().Read(done + 1, std::min(head.lines, done + kLinesIndexedAtOnce)));
    for (LogLine& line : lines) {
      if (line.office == kWholeAgency) line.office = offices[{line.actor_kind, line.actor}];
    }
    RETURN_IF_ERROR(index.Extend(lines));
    RETURN_IF_ERROR(transaction.Commit());
  }
}

absl::StatusOr<ImportedOffices> ImportOffices(VaultWithSearch& vault, const std::vector<OfficeRow>& rows) {
  RETURN_IF_ERROR(CheckIsStateWide(vault.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(const std::vector<OfficeEntry> before, Offices(vault).List());
  std::map<std::string, OfficeEntry> all;
  for (const OfficeEntry& office : before) all[office.code] = office;
  std::set<std::string> listed;
  for (const OfficeRow& row : rows) {
    RETURN_IF_ERROR(CheckOfficeRow(row));
    if (!listed.insert(row.code).second) return BadOfficeRow(row, "an earlier row has the code " + row.code);
    all.try_emplace(row.code, OfficeEntry{OfficeId(all.size() + 1), kWholeAgency, row.code});
    if (all.size() > kMostOffices)
      return BadOfficeRow(row, fmt::format("a vault has at most {} offices", kMostOffices));
  }
  std::map<std::string, std::string> not_listed;
  for (const OfficeEntry& office : before) {
    if (!listed.contains(office.code)) not_listed[LooseCode(office.code)] = office.code;
  }
  ImportedOffices done{.added = all.size() - before.size(), .not_listed = all.size() - listed.size()};
  for (const OfficeRow& row : rows) {
    const std::string above = row.parent.value_or("");
    if (!above.empty() && !all.contains(above))
      return BadOfficeRow(row, "no office has the code of its parent, " + Visible(above));
    OfficeEntry& office = all[row.code];
    if (const auto twin = not_listed.find(LooseCode(row.code));
        twin != not_listed.end() && office.id.value() > before.size())
      return BadOfficeRow(row,
                          fmt::format("{} is new, but the vault has {}. Has a spreadsheet changed the codes? "
                                      "If these are two offices, list both",
                                      row.code, twin->second));
    const OfficeId parent = !row.parent ? office.parent : above.empty() ? kWholeAgency : all[above].id;
    if (office.parent == parent && office.name == row.name) continue;
    if (office.id.value() <= before.size()) ++done.changed;
    office = {office.id, parent, row.code, row.name};
    RETURN_IF_ERROR(Offices(vault).Put(office));
  }
  RETURN_IF_ERROR(CheckLevels(all));
  if (done.added + done.changed == 0) return done;
  RETURN_IF_ERROR(Staff(vault).RequireLogIn());
  RETURN_IF_ERROR(
      vault.log().Add({Act::kSetOffices, {}, fmt::format("{} added, {} changed", done.added, done.changed)}));
  RETURN_IF_ERROR(transaction.Commit());
  return done;
}

absl::Status SetOfficePolicy(VaultWithSearch& vault, const OfficePolicy& policy) {
  RETURN_IF_ERROR(CheckIsStateWide(vault.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(const OfficePolicy before, Offices(vault).Policy());
  if (before.local_types == policy.local_types && before.prints_anywhere == policy.prints_anywhere)
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const bool has_records,
                   vault.storage().database().HasRow(
                       "SELECT 1 FROM owners WHERE office > 0 UNION ALL SELECT 1 FROM merged UNION ALL "
                       "SELECT 1 FROM predecessors WHERE CAST(? AS BIGINT) <> 0 LIMIT 1",
                       uint64_t{(before.local_types & ~policy.local_types) != 0}));
  if (has_records && before.local_types != policy.local_types)
    return absl::FailedPreconditionError(
        "offices have records already, so it can no longer be changed which numbers repeat between them");
  RETURN_IF_ERROR(BeginSharing(vault));
  RETURN_IF_ERROR(vault.storage().SetSealedSetting(
      "offices", VaultKey::Sealed::kOffices,
      Writer().U64(policy.local_types).U8(policy.prints_anywhere ? 1 : 0).bytes()));
  RETURN_IF_ERROR(vault.log().Add({Act::kSetOffices,
                                   {},
                                   policy.prints_anywhere == before.prints_anywhere ? "numbers"
                                   : policy.prints_anywhere                         ? "print anywhere"
                                                            : "print within jurisdiction"}));
  RETURN_IF_ERROR(transaction.Commit());
  return vault.Reload();
}

}  // namespace symbolon::office
