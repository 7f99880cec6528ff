#include "office/national/lists.h"

#include <absl/strings/ascii.h>
#include <absl/strings/strip.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/status_macros.h"
#include "client/visible.h"
#include "files/atomic_file.h"
#include "office/vault/audit/log_search.h"
#include "office/vault/staff/staff.h"
#include "tables/proposal/staff_tables.h"
#include "tables/table/spreadsheet_text.h"

namespace symbolon::office {
namespace {

// The file is taken whole, because a pipe cannot be read twice.
absl::StatusOr<StaffTable> ReadStaffFile(decltype(ReadClerks)& read, const std::string& file,
                                         const std::vector<std::string>& said, size_t most_rows) {
  constexpr size_t kLargestFile = size_t{256} << 20;
  Answers answers;
  for (const std::string& one : said) RETURN_IF_ERROR(AddAnswer(one, answers));
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(file, kLargestFile));
  absl::StatusOr<StaffTable> table = read(bytes, answers, most_rows);
  RETURN_IF_ERROR(Annotate(table.status(), file));
  return table;
}

absl::StatusOr<std::vector<std::string>> FindLeavers(Vault& vault, const StaffTable& table,
                                                     const std::map<std::string, OfficeId>& ids) {
  std::map<std::string, bool> stays;            // one who has returned has two rows
  std::set<std::pair<bool, OfficeId>> covered;  // whether they are auditors, and their office
  for (const auto& [line, cells, has_left] : table.rows) {
    stays[absl::AsciiStrToLower(cells[0])] |= !has_left;
    if (const auto id = ids.find(cells[1].empty() ? "*" : cells[1]); id != ids.end())
      covered.emplace(absl::AsciiStrToLower(cells[2]) == "auditor", id->second);
  }
  ASSIGN_OR_RETURN(const std::vector<Actor> staff, Staff(vault).List());
  std::vector<std::string> leavers;
  for (const Actor& one : staff) {
    const auto row = stays.find(absl::AsciiStrToLower(one.name));
    const bool is_gone =
        row != stays.end() ? !row->second : covered.contains({one.kind == Actor::Kind::kAuditor, one.office});
    if (!is_gone || one.kind == Actor::Kind::kService) continue;
    ASSIGN_OR_RETURN(const bool may_be_named, Offices(vault).IsWithin(one.office, vault.log().office()));
    if (may_be_named) leavers.push_back(one.name);
  }
  std::ranges::sort(leavers);
  return leavers;
}

// A removed log-in leaves nothing but its line in the log, which the caller's office may not be allowed to search.
// Readmit logs the name alone, and an addition logs it with its role. The names are in lower case.
absl::StatusOr<std::set<std::string>> FindRemovedNames(Vault& vault) {
  std::map<std::string, std::pair<uint64_t, Act>> last;
  const OfficeLog::As as(vault.log(), {SystemUser()});
  for (const Act act : {Act::kRemoveClerk, Act::kAddClerk}) {
    RETURN_IF_ERROR(ReadMatching(vault, {.act = std::string(ActName(act))}, [&](LogLine& line) {
      auto& newest = last[absl::AsciiStrToLower(line.detail)];
      newest = std::max(newest, std::pair(line.number, act));
      return true;
    }));
  }
  std::set<std::string> removed;
  for (const auto& [name, newest] : last) {
    if (newest.second == Act::kRemoveClerk) removed.insert(name);
  }
  return removed;
}

}  // namespace

absl::StatusOr<std::vector<OfficeRow>> ReadOfficeTable(const std::string& file,
                                                       const std::vector<std::string>& said,
                                                       TableAccount& account) {
  ASSIGN_OR_RETURN(const StaffTable table, ReadStaffFile(ReadOffices, file, said, kMostOffices));
  account = table.account;
  std::vector<OfficeRow> rows;
  for (const auto& [line, cells, has_left] : table.rows) {
    // OpenCRVS writes Location/ID, and Location/0 at the top.
    const std::string parent =
        cells[2] == "Location/0" ? "" : std::string(absl::StripPrefix(cells[2], "Location/"));
    rows.push_back({line, cells[0], cells[1], table.has_third_column ? std::optional(parent) : std::nullopt});
  }
  return rows;
}

absl::Status Readmit(Vault& vault, const std::string& name) {
  absl::Status of_provider = Staff(vault).Readmit(name);
  if (!absl::IsNotFound(of_provider)) return of_provider;
  ASSIGN_OR_RETURN(const std::set<std::string> removed, FindRemovedNames(vault));
  return removed.contains(absl::AsciiStrToLower(name)) ? vault.log().Note({Act::kAddClerk, {}, name})
                                                       : of_provider;
}

absl::StatusOr<ImportedStaff> ImportStaff(Vault& vault, const std::string& file,
                                          const std::vector<std::string>& said, const std::string& out) {
  if (files::FileExists(out)) return absl::AlreadyExistsError(out + " exists: name another file");
  ASSIGN_OR_RETURN(StaffTable table, ReadStaffFile(ReadClerks, file, said, kMostClerks));
  ASSIGN_OR_RETURN(const std::vector<OfficeEntry> offices, Offices(vault).List());
  ASSIGN_OR_RETURN(const std::vector<StaffMember> members, Staff(vault).Members());
  std::map<std::string, OfficeId> ids = {{"*", kWholeAgency}};
  for (const OfficeEntry& office : offices) ids[office.code] = office.id;
  ImportedStaff done{.account = table.account};
  ASSIGN_OR_RETURN(done.leavers, FindLeavers(vault, table, ids));
  done.left_out = std::erase_if(table.rows, std::mem_fn(&ListRow::has_left));
  std::map<std::string, StaffMember> known;
  for (const StaffMember& one : members) known[absl::AsciiStrToLower(one.actor.name)] = one;
  ASSIGN_OR_RETURN(const std::set<std::string> removed, FindRemovedNames(vault));
  std::set<std::string> listed;
  std::vector<Actor> people, moving;
  std::vector<std::string> codes;
  for (const ListRow& row : table.rows) {
    const auto wrong = [&](const std::string& why) {
      return absl::InvalidArgumentError(
          fmt::format("{}, line {}: {}. Nobody was added", file, row.line, why));
    };
    const std::string &name = row.cells[0], &code = row.cells[1], role = absl::AsciiStrToLower(row.cells[2]);
    const std::optional<Actor> with_role = PersonWithRole(role.empty() ? "clerk" : role, name, kWholeAgency);
    if (!with_role) return wrong("the role is clerk, supervisor or auditor");
    Actor person = *with_role;
    const Actor::Kind kind = person.kind;
    if (const auto spoilt = WhySpoilt(code, CellKind::kText, CellContent::kNumber);
        spoilt && !ids.contains(code))
      return wrong(
          fmt::format("office: {} ({})", identity::ReasonSentence(*spoilt), identity::ReasonName(*spoilt)));
    if (!ids.contains(code) && (!code.empty() || kind == Actor::Kind::kClerk))
      return wrong(code.empty() ? "give the code of an office, or * for all"
                                : "no office has the code " + Visible(code));
    if (name.empty() || name.size() > kMaxClerkNameBytes)
      return wrong(fmt::format("a name has 1 to {} bytes", kMaxClerkNameBytes));
    if (!listed.insert(absl::AsciiStrToLower(name)).second) return wrong("an earlier row has this name");
    if (kind == Actor::Kind::kAuditor && !code.empty() && code != "*")
      return wrong("an auditor belongs to no office");
    if (!code.empty()) person.office = ids[code];
    if (const auto same = known.find(absl::AsciiStrToLower(name)); same != known.end()) {
      const Actor& before = same->second.actor;
      // A table without roles does not say that a supervisor is none.
      if (before.kind != kind || (before.is_supervisor != person.is_supervisor && !role.empty()))
        return wrong(
            "the vault has this name with another role: first run `symbolon clerk remove` and `symbolon "
            "clerk readmit`");
      if (before.office == person.office) continue;
      if (!same->second.subject.empty())
        return wrong("this person's office is the one that the provider names");
      moving.push_back(person);
      continue;
    }
    if (removed.contains(absl::AsciiStrToLower(name))) {
      done.removed_before.push_back(name);
      continue;
    }
    people.push_back(person);
    codes.push_back(code);
  }
  done.added = people.size();
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  for (const Actor& person : moving) {
    RETURN_IF_ERROR(Annotate(Staff(vault).Move(person.name, person.office), Visible(person.name)));
    done.moved.push_back(person.name);
  }
  const auto keep = [&](const std::vector<std::string>& passphrases) {
    std::string text = "\xef\xbb\xbf" + SpreadsheetLine({"name", "office", "passphrase"}, ',');
    for (size_t i = 0; i < people.size(); ++i)
      text += SpreadsheetLine({people[i].name, codes[i], passphrases[i]}, ',');
    return files::WriteFileAtomically(out, text, 0600);
  };
  if (!people.empty()) RETURN_IF_ERROR(Staff(vault).AddMany(people, keep));
  RETURN_IF_ERROR(transaction.Commit());
  return done;
}

}  // namespace symbolon::office
