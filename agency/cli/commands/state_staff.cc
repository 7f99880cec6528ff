// `symbolon clerk offices|import|token|readmit`: who works with a vault that many offices share.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "app/admin/staff.h"
#include "cli/commands/command.h"
#include "cli/propose.h"
#include "identity/catalogue/catalogue.h"
#include "office/rules/jurisdiction.h"

namespace symbolon::cli {
namespace {

void PrintOfficeSettings(const Console& console, const app::OfficeSettings& settings) {
  const std::string local = fmt::to_string(fmt::join(settings.local_numbers, ", "));
  console.Line(local.empty() ? "A register number exists once in the state. If offices count for themselves, "
                               "add --local-numbers before they publish."
                             : "Each office has its own numbers for: " + local);
  console.Line(settings.print == "anywhere" ? "Any office prints any certificate."
                                            : "An office prints only within its jurisdiction.");
}

void PrintOfficeList(const Console& console, const app::ListOffices::Reply& reply) {
  if (reply.offices.empty()) console.Line("no offices: give a table with the columns code, name and parent");
  for (const app::ListOffices::Entry& one : reply.offices)
    console.Line(
        fmt::format("  {:<12} {}{}", one.code, one.name, one.parent ? ", under " + *one.parent : ""));
  PrintOfficeSettings(console, reply);
}

void PrintChangedOffices(const Console& console, const app::SetOffices::Reply& reply) {
  if (reply.table) PrintAccount(console, *reply.table);
  if (reply.added)
    console.Good(fmt::format("offices: {} added, {} changed. The desk of this vault asks everybody to log in",
                             *reply.added, *reply.changed));
  if (reply.not_listed.value_or(0) > 0)
    console.Doubtful(fmt::format(
        "not in the table, and kept: {}. `symbolon records hand-over` closes an office", *reply.not_listed));
  PrintOfficeSettings(console, reply);
}

void PrintImportedClerks(const Console& console, const app::ImportClerks::Reply& reply) {
  PrintAccount(console, reply.table);
  if (reply.left_out > 0) console.Line(fmt::format("  left out by their status: {}", reply.left_out));
  if (!reply.leavers.empty())
    console.Doubtful(
        fmt::format("missing from the table or left out, but still able to log in: {}. `symbolon clerk "
                    "remove NAME` ends a log-in",
                    fmt::join(reply.leavers, ", ")));
  if (!reply.moved.empty())
    console.Good(fmt::format("moved to another office: {}", fmt::join(reply.moved, ", ")));
  if (!reply.removed_before.empty())
    console.Doubtful(fmt::format(
        "left out, because they were removed before: {}. Delete their rows, or run `symbolon clerk "
        "readmit NAME` and import again",
        fmt::join(reply.removed_before, ", ")));
  if (!reply.file) return console.Good("nobody is new");
  console.Good(fmt::format("added: {}. Their passphrases are in {}: hand them out, and delete it",
                           reply.added, *reply.file));
}

void PrintToken(const Console& console, const app::AddToken::Reply& reply) {
  console.Note(reply.name + " calls `symbolon serve` with this bearer token. It is not shown again:");
  console.Line(reply.token);
}

void PrintReadmitted(const Console& console, const app::StaffName& clerk) {
  console.Good(clerk.name + " can be imported again, or log in by the provider");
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
  const auto o = std::make_shared<OperationCommand<app::SetOffices>>();
  CLI::App* offices = clerk.add_subcommand(
      "offices", "List or import the offices that share the vault (docs/operating/national.md)");
  AddOfficeOptions(*offices, o->office);
  offices->add_option("FILE", o->request.file, "CSV or xlsx table with the columns code, name and parent");
  offices->add_option("--answer", o->request.said, "QUESTION=ANSWER: settle the table's sheet or encoding")
      ->allow_extra_args(false);
  AddLocalNumbers(*offices, o->request.local_types);
  offices->add_option("--print", o->request.print, "Where a certificate can be printed")
      ->check(CLI::IsMember({"anywhere", "jurisdiction"}));
  OnRun(offices, context, [o](const Console& console) {
    const bool changes = !o->request.file.empty() || o->request.local_types || !o->request.print.empty();
    return changes ? CallAndPrint(console, o->office, o->request, PrintChangedOffices)
                   : CallAndPrint(console, o->office, app::ListOffices(), PrintOfficeList);
  });
  auto& many = AddOperation<app::ImportClerks>(
      clerk, context, "import", "Give many clerks log-ins, with random passphrases", PrintImportedClerks);
  many.command
      ->add_option("FILE", many.request.file, "CSV or xlsx table with the columns name, office and role")
      ->required();
  many.command->add_option("--out", many.request.out, "Table to write, with their passphrases")->required();
  many.command
      ->add_option("--answer", many.request.said,
                   "QUESTION=ANSWER: settle the table's sheet, encoding or statuses")
      ->allow_extra_args(false);
  auto& token = AddOperation<app::AddToken>(
      clerk, context, "token", "Give other software a named token for `symbolon serve`", PrintToken);
  token.command->add_option("--may", token.request.may, "Its rights, with commas")
      ->required()
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(CLI::IsMember(app::TokenRightNames()));
  token.command->add_option("--quota", token.request.quota,
                            "With the right visas: how many passports it may check in a day");
  token.command->add_flag("--exempt", token.request.exempt, "The rules for approvals do not apply to it");
  token.command->add_option("NAME", token.request.name, "As the log shows it")->required();
  auto& readmit = AddOperation<app::ReadmitClerk>(
      clerk, context, "readmit", "Let a removed clerk return, by an import or the OpenID provider",
      PrintReadmitted);
  readmit.command->add_option("NAME", readmit.request.name, "As the log shows it")->required();
}

}  // namespace symbolon::cli
