#include "cli/commands/help.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <iostream>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>

#include "cli/commands/command.h"
#include "cli/commands/help_groups.h"

namespace symbolon::cli {
namespace {

// Each is shown in the help of the command with which it begins.
constexpr std::string_view kHelpExamples[] = {
    "help records find",
    "desk --profile registrar/client.toml",
    "doctor --profile registrar/client.toml",
    "publish births.csv --profile net/KEN-REG/registrar",
    "publish births.csv --propose births.toml",
    "publish births.csv --mapping births.toml --check",
    "publish births.csv --mapping births.toml",
    "records find jaidee --type birth",
    "records find kan jaidee --born 2024-01-12",
    "records show 910-2567-00002",
    "records add death.json --type death --keep-years 110",
    "records retention --type birth --years 110",
    "records keep --all --type birth --years 110",
    "records correct 910-2567-00002 --set given_name_latin=Kant",
    "records reissue 910-2567-00002 --ground lost",
    "records publications",
    "records undo 7 --earlier last-week.csv --mapping births.toml --check",
    "records suspend 910-2567-00002 --ground court_order",
    "records reinstate 910-2567-00002 --cause court_order",
    "records erase 910-2567-00002 --ground court_order",
    "records revoke 910-2567-00002 --ground fraud --reason 'case 7/24'",
    "records export 910-2567-00002 --out kan.json",
    "records certificate 910-2567-00002 --language th --out kan.pdf",
    "records certificate --published 2026-12-29 --out day.pdf",
    "records backup --out monday.backup",
    "records restore monday.backup",
    "records rekey",
    "records renumber births.csv --mapping with-years.toml --check",
    "records hand-over --from 1001 --to 1002",
    "records mappings --assign 3f9a1c0b77de --to 1001",
    "notices confirm 1 --attestation 158",
    "notices erase-protection R-2041",
    "notices renew-key --out new.card",
    "clerk add ana",
    "clerk manage add ben --to 1001 --clerk chief",
    "clerk move ana --to 1002",
    "clerk passphrase ana",
    "clerk token city-hospital --may publish,print --office 5001",
    "clerk approve 12 --clerk ben",
    "clerk reject 12 --reason 'wrong child' --clerk ben",
    "clerk finish 12 --clerk ana",
    "clerk rule revoke --above 10",
    "verify certificate.pdf --profile verifier/client.toml",
    "verify kan.presentation --offline --trust trust.json",
    std::string_view(
        "lookup --issuer BGD-ORG --type birth --purpose registration family_name=Rahman given_name=Ayesha "
        "birth_date=2023-08-05 sex=F birth_subdivision=BD-13"),
    "travellers crew.csv --report report.csv",
    "visa VNM X9014002 1992-10-02 --visa-for THA",
    "sync --out stick",
    "present kan.json --disclose family_name_latin,birth_year --out kan.presentation",
    "audit --profile auditor/client.toml --report report.json",
    "audit --profile auditor/client.toml --paper kan.pdf --at 2026-05-03 --report court.json",
    "ledger list --profile auditor/client.toml --state audits --agency THA-DOPA --kind revocation",
    "ledger show 57 --state audits",
    "log show --act revoke --actor ana",
    "log export --out december.log",
    "network init Kenya Ghana 'URY-DGREC=Registro de Estado Civil'",
    "network init --out net",
    "network up net",
    "member sign ken.proposal --steward steward.toml",
    "serve --token-file token --http 127.0.0.1:8080",
};

// What people type, and the command that they mean.
constexpr std::pair<std::string_view, std::string_view> kCommandSynonyms[] = {{"search", "find"},
                                                                              {"delete", "erase"},
                                                                              {"delete", "remove"},
                                                                              {"print", "certificate"},
                                                                              {"edit", "correct"}};

// These options take a file or a folder in every command, as do all whose names end in "-file".
constexpr std::string_view kPathOptions[] = {
    "--answers",   "--authority", "--backup-to", "--bundle",   "--cells",  "--changes", "--chip",
    "--config",    "--csca",      "--earlier",   "--erasures", "--folder", "--genesis", "--mapping",
    "--out",       "--profile",   "--propose",   "--qr",       "--report", "--steward", "--table",
    "--templates", "--trust",     "--vault",     "--watch"};

std::string KindOfValue(const CLI::Option& option) {
  if (!option.get_type_name().starts_with("TEXT")) return "NUMBER";
  const std::string name = option.get_name();
  return name.ends_with("-file") || std::ranges::count(kPathOptions, name) > 0 ? "PATH" : "TEXT";
}

std::string SortedOptionNames(const std::set<CLI::Option*>& options) {
  std::set<std::string> names;
  for (const CLI::Option* option : options) names.insert(option->get_name());
  return absl::StrJoin(names, ", ");
}

std::string ConstraintsInWords(const CLI::Option& option) {
  std::vector<std::string> notes;
  if (option.get_required()) notes.emplace_back("required");
  // CLI11 reveals its checks only in the type's name, as "TEXT:{yes,no}" or "UINT:INT in [1 - 200]".
  const std::string type = option.get_type_name();
  const std::vector<std::string> parts = absl::StrSplit(type, absl::ByAnyChar("{}[]"));
  if (type.ends_with('}')) notes.push_back("choices: " + absl::StrReplaceAll(parts[1], {{",", ", "}}));
  if (type.ends_with(']')) notes.push_back("from " + absl::StrReplaceAll(parts[1], {{" - ", " to "}}));
  std::string value = option.get_default_str();
  if (value.starts_with('[') && value.ends_with(']')) value = value.substr(1, value.size() - 2);
  if (option.get_items_expected_max() > 0 && !value.empty()) notes.push_back("default: " + value);
  if (!option.get_needs().empty()) notes.push_back("needs " + SortedOptionNames(option.get_needs()));
  if (!option.get_excludes().empty()) notes.push_back("not with " + SortedOptionNames(option.get_excludes()));
  return absl::StrJoin(notes, "; ");
}

class HelpFormatter : public CLI::Formatter {
 public:
  explicit HelpFormatter(bool shows_all = false) : shows_all_(shows_all) {
    label("Positionals", "Arguments");
  }

  std::string make_option_opts(const CLI::Option* option) const override {
    if (option->get_items_expected_max() == 0) return "";
    const std::string value = " " + KindOfValue(*option);
    return (option->nonpositional() ? value : "") + (option->get_expected_max() > 1 ? "..." : "");
  }

  std::string make_option_desc(const CLI::Option* option) const override {
    const std::string constraints = ConstraintsInWords(*option);
    return option->get_description() + (constraints.empty() ? "" : "\n(" + constraints + ")");
  }

  // CLI11 calls this for a group of options.
#if CLI11_VERSION_MAJOR > 2 || CLI11_VERSION_MINOR >= 5
  std::string make_expanded(const CLI::App* group, CLI::AppFormatMode /*mode*/) const override {
#else
  std::string make_expanded(const CLI::App* group) const override {
#endif
    const bool is_choice = group->get_require_option_min() == 1 && group->get_require_option_max() == 1;
    const auto is_own = [&](const CLI::Option* option) { return option != group->get_help_ptr(); };
    return make_group(is_choice ? "Give exactly one of" : group->get_group(), false,
                      group->get_options(is_own));
  }

  std::string make_help(const CLI::App* command, std::string name, CLI::AppFormatMode mode) const override {
    std::string help(absl::StripTrailingAsciiWhitespace(Formatter::make_help(command, name, mode)));
    if (const size_t rare = help.find(fmt::format("\n\n{}:", kRareCommands));
        rare != std::string::npos && !shows_all_) {
      help.erase(rare, help.find("\n\n", rare + 1) - rare);
      help += fmt::format("\n\nFor rare tasks, see `symbolon help --all {}`.", command->get_name());
    }
    std::string examples;
    for (const std::string_view example : kHelpExamples) {
      const std::string line = fmt::format("symbolon {}", example);
      if (line == name || line.starts_with(name + " ")) examples += "\n  $ " + line;
    }
    if (command->get_require_subcommand_min() == 0 && !examples.empty()) help += "\n\nExamples:" + examples;
    return help + "\n";
  }

 private:
  bool shows_all_;
};

std::string FullCommandName(const CLI::App& command) {
  return (command.get_parent() ? FullCommandName(*command.get_parent()) + " " : "") + command.get_name();
}

std::string HelpOfCommand(const CLI::App& command, bool shows_all = false) {
  return HelpFormatter(shows_all).make_help(&command, FullCommandName(command), CLI::AppFormatMode::Normal);
}

// CLI11 counts a group of options as a subcommand without a name.
std::vector<const CLI::App*> CommandsBelow(const CLI::App& command) {
  return command.get_subcommands([](const CLI::App* below) { return !below->get_name().empty(); });
}

// Returns the command that the first words name, and the word after them, which is empty if there is none.
std::pair<const CLI::App*, std::string> FollowCommands(const CLI::App* command,
                                                       const std::vector<std::string>& words) {
  for (const std::string& word : words) {
    if (word == "--json") continue;
    const std::vector<const CLI::App*> below = CommandsBelow(*command);
    const auto found = std::ranges::find(below, word, &CLI::App::get_name);
    if (found == below.end()) return {command, word};
    command = *found;
  }
  return {command, ""};
}

size_t LevenshteinDistance(std::string_view a, std::string_view b) {
  std::vector<size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), 0);
  for (const char letter : a) {
    size_t diagonal = row[0]++;
    for (size_t i = 1; i < row.size(); ++i)
      diagonal =
          std::exchange(row[i], std::min({row[i] + 1, row[i - 1] + 1, diagonal + (letter != b[i - 1])}));
  }
  return row.back();
}

// It also looks one level down, because people type `revoke` for `records revoke`.
std::string UnknownCommandMessage(const CLI::App& parent, const std::string& word) {
  size_t fewest_edits = 2;
  std::vector<std::string> nearest;
  const auto consider = [&](const CLI::App& command) {
    const std::pair<std::string_view, std::string_view> words(word, command.get_name());
    const bool is_synonym = std::ranges::count(kCommandSynonyms, words) > 0;
    const size_t edits =
        is_synonym ? 0 : LevenshteinDistance(absl::AsciiStrToLower(word), command.get_name());
    // Whoever wants to read must not be sent to a command that writes.
    if (edits > fewest_edits || words == std::pair<std::string_view, std::string_view>("get", "set")) return;
    if (edits < std::exchange(fewest_edits, edits)) nearest.clear();
    nearest.push_back(FullCommandName(command));
  };
  for (const CLI::App* command : CommandsBelow(parent)) {
    consider(*command);
    for (const CLI::App* below : CommandsBelow(*command)) {
      if (below->get_name() == word) consider(*below);
    }
  }
  return fmt::format(
      "unknown command `{}`: try `{}`", word,
      nearest.empty() ? FullCommandName(parent) + " --help" : absl::StrJoin(nearest, "` or `"));
}

// Returns "" if there is no advice about the arguments that the command has not taken.
std::string AdviceOnSurplus(const CLI::App& app, const CLI::App& command) {
  for (const std::string& argument : app.remaining(/*recurse=*/true)) {
    const std::string typed = argument.substr(0, argument.find('='));
    if (!typed.starts_with("--")) continue;
    const auto edits = [&](const CLI::Option* option) {
      return LevenshteinDistance(typed, option->get_name());
    };
    const CLI::Option* const nearest = std::ranges::min(command.get_options(), {}, edits);
    if (edits(nearest) == 0) return fmt::format("Put {} after the command. ", typed);
    if (edits(nearest) <= 2) return fmt::format("Did you mean {}? ", nearest->get_name());
  }
  return "";
}

// CLI11 writes "x not in {a,b}" and "Exactly 1 option from [--a,--b] is required".
std::string ParserErrorInWords(const std::string& text) {
  const auto listed = [&](size_t open, char close) {
    return absl::StrReplaceAll(text.substr(open + 1, text.find(close, open) - open - 1), {{",", ", "}});
  };
  if (text.starts_with("Exactly 1 option from ["))
    return "give exactly one of " + listed(text.find('['), ']');
  const size_t choices = text.rfind(" not in {");
  if (choices == std::string::npos) return text;
  return text.substr(0, choices) + " is not one of " + listed(text.rfind('{'), '}');
}

}  // namespace

std::shared_ptr<CLI::FormatterBase> NewHelpFormatter() {
  return std::make_shared<HelpFormatter>();
}

void AddHelp(CLI::App& app, Context& context) {
  const auto words = std::make_shared<std::vector<std::string>>();
  CLI::App* help = app.add_subcommand("help", "Show a command's options and examples");
  help->add_option("COMMAND", *words, "The command to explain");
  const auto all = std::make_shared<bool>();
  help->add_flag("--all", *all, "Also list the commands for rare tasks");
  OnRun(help, context, [&app, words, all](const Console&) -> absl::StatusOr<ExitCode> {
    const auto [command, next] = FollowCommands(&app, *words);
    if (!next.empty()) return absl::InvalidArgumentError(UnknownCommandMessage(*command, next));
    std::cout << HelpOfCommand(*command, *all);
    return kOk;
  });
}

std::string ExplainUsageError(const CLI::App& app, const std::vector<std::string>& arguments,
                              const CLI::Error& error) {
  const auto [command, next] = FollowCommands(&app, arguments);
  if (next.empty() && command->get_require_subcommand_min() > 0) return HelpOfCommand(*command);
  if (!next.empty() && absl::ascii_isalpha(next[0]) && !CommandsBelow(*command).empty())
    return fmt::format("error: {}\n", UnknownCommandMessage(*command, next));
  // The parser finds a command also behind a misplaced option.
  const CLI::App* parsed = command;
  while (!parsed->get_subcommands().empty() && !parsed->get_subcommands()[0]->get_name().empty())
    parsed = parsed->get_subcommands()[0];
  return fmt::format("error: {}\n{}See `{} --help`.\n", ParserErrorInWords(error.what()),
                     AdviceOnSurplus(app, *parsed), FullCommandName(*parsed));
}

}  // namespace symbolon::cli
