#include "office/vault/staff/offices.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/visible.h"
#include "office/vault/database/queries.h"
#include "office/vault/log/office_log.h"
#include "office/vault/staff/staff.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {
namespace {

absl::Status BadOfficeRow(const OfficeRow& row, const std::string& why) {
  return absl::InvalidArgumentError(fmt::format("line {}: {}. No office was changed", row.line, why));
}

absl::Status CheckOfficeRow(const OfficeRow& row) {
  const auto is_plain = [](const std::string& text, size_t most) {
    return !text.empty() && text.size() <= most && Visible(text) == text;
  };
  if (!is_plain(row.code, kMaxOfficeCodeBytes) || row.code.find_first_of(":=*") != std::string::npos)
    return BadOfficeRow(row, fmt::format("a code has 1 to {} bytes, and no :, = or *", kMaxOfficeCodeBytes));
  if (absl::ascii_isdigit(row.code[0]) && row.code.find("E+") != std::string::npos)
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

// Releases read settings by their names, so they pass over this one.
std::string LetterheadSetting(OfficeId office) {
  return office == kWholeAgency ? "letterhead" : fmt::format("letterhead {}", office);
}

}  // namespace

Offices::Offices(Vault& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<std::vector<OfficeEntry>> Offices::Read(Statement& get) {
  for (std::vector<OfficeEntry> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({OfficeId(get.Integer(0)), OfficeId(get.Integer(1)), std::string(get.Blob(2)),
                   std::string(get.Blob(3))});
  }
}

absl::StatusOr<OfficeEntry> Offices::Get(OfficeId id) {
  if (id == kWholeAgency) return OfficeEntry();
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kOffice));
  ASSIGN_OR_RETURN(std::vector<OfficeEntry> found, Read(get.Bind(0, id)));
  if (found.empty())
    return absl::DataLossError(fmt::format("{} lacks office {}: restore a backup", vault_.file(), id));
  return std::move(found[0]);
}

absl::StatusOr<OfficeEntry> Offices::Find(const std::string& code) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kOfficeByCode));
  ASSIGN_OR_RETURN(std::vector<OfficeEntry> found, Read(get.Bind(0, ByteView(code))));
  if (!found.empty()) return std::move(found[0]);
  return WithReason(absl::NotFoundError(fmt::format("no office has the code {}: see `symbolon clerk offices`",
                                                    Visible(code.substr(0, kMaxOfficeCodeBytes)))),
                    "no_such_office");
}

absl::StatusOr<std::vector<OfficeEntry>> Offices::List() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT * FROM offices ORDER BY code"));
  return Read(get);
}

absl::StatusOr<bool> Offices::IsWithin(OfficeId office, OfficeId top) {
  if (office == top || top == kWholeAgency) return true;
  return database_.HasRow(sql::kIsWithin, office, top);
}

absl::StatusOr<Actor> Offices::ActFor(Actor actor, const std::string& code) {
  if (code.empty() || (code == "*" && actor.office == kWholeAgency)) return actor;
  ASSIGN_OR_RETURN(const OfficeEntry office, Find(code));
  ASSIGN_OR_RETURN(const bool is_within, IsWithin(office.id, actor.office));
  if (!is_within)
    return WithReason(absl::FailedPreconditionError(code + " is outside your jurisdiction"),
                      kReasonOtherOffice);
  actor.is_visiting |= !actor.stamp.empty() && actor.office != office.id;
  actor.office = office.id;
  return actor;
}

absl::StatusOr<ImportedOffices> Offices::Import(const std::vector<OfficeRow>& rows) {
  RETURN_IF_ERROR(CheckIsStateWide(vault_.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const std::vector<OfficeEntry> before, List());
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
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO offices VALUES (?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET "
                      "parent = excluded.parent, name = excluded.name",
                      office.id, parent, row.code, row.name));
  }
  RETURN_IF_ERROR(CheckLevels(all));
  if (done.added + done.changed == 0) return done;
  RETURN_IF_ERROR(Staff(vault_).RequireLogIn());
  RETURN_IF_ERROR(vault_.log().Add(
      {Act::kSetOffices, {}, fmt::format("{} added, {} changed", done.added, done.changed)}));
  RETURN_IF_ERROR(transaction.Commit());
  return done;
}

absl::StatusOr<OfficePolicy> Offices::Policy() {
  ASSIGN_OR_RETURN(const Bytes plain, vault_.storage().SealedSetting("offices", VaultKey::Sealed::kOffices));
  if (plain.empty()) return OfficePolicy();
  Reader in(plain, "rules for offices");
  const OfficePolicy policy{in.U64("local types"), in.U8("prints anywhere") != 0};
  RETURN_IF_ERROR(in.ExpectEnd());
  return policy;
}

absl::Status Offices::SetPolicy(const OfficePolicy& policy) {
  RETURN_IF_ERROR(CheckIsStateWide(vault_.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const OfficePolicy before, Policy());
  if (before.local_types == policy.local_types && before.prints_anywhere == policy.prints_anywhere)
    return absl::OkStatus();
  ASSIGN_OR_RETURN(
      const bool has_records,
      database_.HasRow("SELECT 1 FROM owners WHERE office > 0 UNION ALL SELECT 1 FROM merged UNION ALL "
                       "SELECT 1 FROM predecessors WHERE CAST(? AS BIGINT) <> 0 LIMIT 1",
                       uint64_t{(before.local_types & ~policy.local_types) != 0}));
  if (has_records && before.local_types != policy.local_types)
    return absl::FailedPreconditionError(
        "offices have records already, so it can no longer be changed which numbers repeat between them");
  RETURN_IF_ERROR(vault_.storage().BeginSharing());
  RETURN_IF_ERROR(vault_.storage().SetSealedSetting(
      "offices", VaultKey::Sealed::kOffices,
      Writer().U64(policy.local_types).U8(policy.prints_anywhere ? 1 : 0).bytes()));
  RETURN_IF_ERROR(vault_.log().Add({Act::kSetOffices,
                                    {},
                                    policy.prints_anywhere == before.prints_anywhere ? "numbers"
                                    : policy.prints_anywhere                         ? "print anywhere"
                                                             : "print within jurisdiction"}));
  RETURN_IF_ERROR(transaction.Commit());
  return vault_.Reload();
}

absl::StatusOr<Bytes> Offices::StoredLetterhead(OfficeId office) {
  return vault_.storage().SealedSetting(LetterheadSetting(office), VaultKey::Sealed::kLetterhead);
}

absl::Status Offices::StoreLetterhead(OfficeId office, ByteView encoded) {
  return vault_.storage().SetSealedSetting(LetterheadSetting(office), VaultKey::Sealed::kLetterhead, encoded);
}

}  // namespace symbolon::office
