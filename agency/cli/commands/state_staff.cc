// `symbolon clerk offices|import|token|readmit`: who works with a vault that many offices share.

#include <fmt/format.h>

#include <map>
#include <set>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/office.h"
#include "identity/catalogue/catalogue.h"
#include "office/national/lists.h"
#include "office/vault/office_log.h"
#include "office/vault/staff.h"

namespace symbolon::cli {
namespace {

struct StateStaffOptions {
  OfficeOptions office{.of_any_network = true};
  std::string file, out, name, prints;
  std::optional<uint64_t> local_types;
  std::vector<std::string> rights;
  bool is_exempt = false;
};

absl::StatusOr<ExitCode> SetOffices(const Console& console, const StateStaffOptions& o) {
  ASSIGN_OR_RETURN(const auto rows,
                   o.file.empty() ? std::vector<office::OfficeRow>() : office::ReadOfficeTable(o.file));
  const bool changes = !rows.empty() || o.local_types || !o.prints.empty();
  ASSIGN_OR_RETURN(const Office office,
                   OpenOffice(console, o.office, changes ? OfficeNeeds::kAnyVault : OfficeNeeds::kLog));
  office::Offices offices(*office.vault);
  ASSIGN_OR_RETURN(office::OfficePolicy policy, offices.Policy());
  policy = {o.local_types.value_or(policy.local_types),
            o.prints.empty() ? policy.prints_anywhere : o.prints == "anywhere"};
  if (changes) RETURN_IF_ERROR(offices.SetPolicy(policy));
  Json json = {{"ok", true},
               {"print", policy.prints_anywhere ? "anywhere" : "jurisdiction"},
               {"local_numbers", Json::array()}};
  if (!rows.empty()) {
    const absl::StatusOr<office::ImportedOffices> done = offices.Import(rows);
    RETURN_IF_ERROR(Annotate(done.status(), o.file));
    console.Good(fmt::format("offices: {} added, {} changed. The desk of this vault asks everybody to log in",
                             done->added, done->changed));
    if (done->not_listed > 0)
      console.Doubtful(fmt::format("not in the table, and kept: {}", done->not_listed));
    json.update({{"added", done->added}, {"changed", done->changed}, {"not_listed", done->not_listed}});
  } else if (!changes) {
    ASSIGN_OR_RETURN(const std::vector<office::OfficeEntry> all, offices.List());
    std::map<office::OfficeId, std::string> codes;
    for (const office::OfficeEntry& one : all) codes[one.id] = one.code;
    json["offices"] = Json::array();
    if (all.empty()) console.Line("no offices: give a table with the columns code, name and parent");
    for (const office::OfficeEntry& one : all) {
      console.Line(fmt::format("  {:<12} {}{}", one.code, one.name,
                               one.parent == 0 ? "" : ", under " + codes[one.parent]));
      json["offices"].push_back({{"code", one.code},
                                 {"name", one.name},
                                 {"parent", one.parent == 0 ? Json() : Json(codes[one.parent])}});
    }
  }
  std::string local;
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    if ((policy.local_types & office::TypeBit(*type)) == 0) continue;
    json["local_numbers"].push_back(type->name);
    local += fmt::format("{}{}", local.empty() ? "" : ", ", type->name);
  }
  console.Line(local.empty() ? "A register number exists once in the state. If offices count for themselves, "
                               "add --local-numbers before they publish."
                             : "Each office has its own numbers for: " + local);
  console.Line(policy.prints_anywhere ? "Any office prints any certificate."
                                      : "An office prints only within its jurisdiction.");
  console.Object(json);
  return kOk;
}

absl::StatusOr<ExitCode> ImportClerks(const Console& console, const StateStaffOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kAnyVault));
  ASSIGN_OR_RETURN(const size_t added, office::ImportStaff(*office.vault, o.file, o.out));
  console.Good(added == 0
                   ? "nobody is new"
                   : fmt::format("added: {}. Their passphrases are in {}: hand them out, and delete it",
                                 added, o.out));
  console.Object({{"ok", true}, {"added", added}, {"file", added == 0 ? Json() : Json(o.out)}});
  return kOk;
}

absl::StatusOr<ExitCode> AddNamedToken(const Console& console, const StateStaffOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kAnyVault));
  const office::Actor service{office::Actor::Kind::kService, o.name, "", office.vault->log().office(),
                              o.is_exempt};
  ASSIGN_OR_RETURN(const std::string token,
                   office::Staff(*office.vault).AddService(service, {o.rights.begin(), o.rights.end()}));
  console.Note(
      fmt::format("{} calls `symbolon serve` with this bearer token. It is not shown again:", o.name));
  console.Line(token);
  console.Object({{"ok", true}, {"name", o.name}, {"token", token}});
  return kOk;
}

absl::StatusOr<ExitCode> ReadmitClerk(const Console& console, const StateStaffOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kVault));
  RETURN_IF_ERROR(office::Staff(*office.vault).Readmit(o.name));
  console.Good(o.name + " can log in by the provider again");
  console.Object({{"ok", true}, {"name", o.name}});
  return kOk;
}

}  // namespace

void AddLocalNumbers(CLI::App& command, std::optional<uint64_t>& types) {
  std::set<std::string> names = {"none"};
  for (const identity::RecordType* const type : identity::AllRecordTypes()) names.emplace(type->name);
  const auto take = [&types](const std::vector<std::string>& given) {
    uint64_t bits = 0;
    for (const std::string& name : given)
      bits |= name == "none" ? 0 : office::TypeBit(*identity::FindRecordType(name));
    types = bits;
  };
  command
      .add_option_function<std::vector<std::string>>(
          "--local-numbers", take, "Record types whose numbers repeat between offices, with commas")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(CLI::IsMember(names));
}

void AddStateStaff(CLI::App& clerk, Context& context) {
  auto o = std::make_shared<StateStaffOptions>();
  using Run = absl::StatusOr<ExitCode> (*)(const Console&, const StateStaffOptions&);
  const auto add = [&](const char* name, const char* help, Run run) {
    CLI::App* command = clerk.add_subcommand(name, help);
    AddOfficeOptions(*command, o->office);
    OnRun(command, context, [=](const Console& console) { return run(console, *o); });
    return command;
  };
  CLI::App* offices = add(
      "offices", "List or import the offices that share the vault (docs/operating/national.md)", SetOffices);
  offices->add_option("FILE", o->file, "CSV or xlsx table with the columns code, name and parent");
  AddLocalNumbers(*offices, o->local_types);
  offices->add_option("--print", o->prints, "Where a certificate can be printed")
      ->check(CLI::IsMember({"anywhere", "jurisdiction"}));
  CLI::App* import = add("import", "Give many clerks log-ins, with random passphrases", ImportClerks);
  import->add_option("FILE", o->file, "CSV or xlsx table with the columns name, office and role")->required();
  import->add_option("--out", o->out, "Table to write, with their passphrases")->required();
  CLI::App* token = add("token", "Give other software a named token for `symbolon serve`", AddNamedToken);
  token->add_option("--may", o->rights, "Its rights, with commas")
      ->required()
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(
          CLI::IsMember(std::vector<std::string>(office::kTokenRights.begin(), office::kTokenRights.end())));
  token->add_flag("--exempt", o->is_exempt, "The rules for approvals do not apply to it");
  for (CLI::App* command :
       {token, add("readmit", "Let a removed clerk log in by the OpenID provider again", ReadmitClerk)})
    command->add_option("NAME", o->name, "As the log shows it")->required();
}

}  // namespace symbolon::cli
