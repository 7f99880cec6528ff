#include "desk/requests.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "base/error_reason.h"
#include "base/status_macros.h"

namespace symbolon::desk {
namespace {

enum class Takes : uint8_t {
  kFlag,
  kTrust,  // a flag for the page; the command gets the desk's trust bundle
  kText,
  kName,  // of a node
  kFile,
  kBytes  // a file, or its contents as a "data:" URL, which are then written nowhere
};

struct Option {
  std::string_view name;
  Takes takes = Takes::kText;
};

struct Command {
  std::string_view name;
  std::string_view roles;      // "verifier or registrar"; empty: all
  Takes words = Takes::kFlag;  // kFlag: it has none
  std::vector<Option> options;
  std::string_view login{};  // the only one that may run it; empty: all but an auditor's
};

const std::vector<Command>& Commands() {
  constexpr Takes kFlag = Takes::kFlag, kText = Takes::kText, kFile = Takes::kFile;
  constexpr Option kPassphrase{"passphrase-file", kFile}, kAttestation{"attestation"}, kType{"type"},
      kYes{"yes", kFlag}, kOut{"out", kFile}, kReason{"reason"}, kGround{"ground"};
  static const std::vector<Command> commands = {
      {"verify",
       "",
       kFile,
       {{"offline", kFlag},
        {"or-offline", Takes::kTrust},
        {"lines", kFlag},
        {"purpose"},
        {"linearizable", kFlag},
        {"chip", Takes::kBytes},
        {"sod", Takes::kBytes},
        {"dg2", Takes::kBytes},
        {"dtc", Takes::kBytes},
        {"csca", kFile},
        {"crl", kFile},
        {"wallet", kFlag},
        kType,
        {"ask"},
        {"ticket"}}},
      {"present", "", kFile, {{"disclose"}, {"offline", kFlag}, {"full", kFlag}, {"qr", kFile}, kOut}},
      {"publish",
       "registrar",
       kFile,
       {{"mapping", kFile},
        {"propose", kFile},
        {"column"},
        {"value"},
        {"answer"},
        {"keep-years"},
        {"name"},
        kType,
        {"check", kFlag},
        {"skip-bad", kFlag},
        {"correct", kFlag},
        {"again", kFlag},
        kYes,
        kPassphrase}},
      {"records add",
       "registrar",
       kFile,
       {kType, {"keep-years"}, {"check", kFlag}, {"restricted", kFlag}, kYes, kPassphrase}},
      {"records waiting",
       "registrar",
       kFlag,
       {{"dismiss"}, {"send", kFlag}, {"refused"}, kOut, {"mapping-out", kFile}, kPassphrase}},
      {"records mend", "registrar", kFile, {{"mapping", kFile}, {"cells", kFile}, kOut, {"changes", kFile}}},
      {"records tag", "registrar", kFlag, {kPassphrase}},
      {"member lookup-keys", "registrar", kFlag, {{"budget"}, {"add"}}},
      {"records find", "registrar", kText, {kAttestation, kType, kPassphrase}},
      {"records show", "registrar", kText, {kAttestation, kType, {"history", kFlag}, kPassphrase}},
      {"records export",
       "registrar",
       kText,
       {kAttestation, kType, kOut, {"as"}, {"holder-key"}, kPassphrase}},
      {"records offer", "registrar", kFlag, {kAttestation, {"ticket"}, kPassphrase}},
      {"records correct",
       "registrar",
       kText,
       {kAttestation, kType, {"set"}, kYes, kReason, kGround, kPassphrase}},
      {"records reissue", "registrar", kText, {kAttestation, kType, kYes, kReason, kGround, kPassphrase}},
      {"records suspend", "registrar", kText, {kAttestation, kType, kYes, kReason, kGround, kPassphrase}},
      {"records reinstate", "registrar", kText, {kAttestation, kType, kYes, kReason, kGround, kPassphrase}},
      {"records revoke",
       "registrar",
       kText,
       {kAttestation, kType, {"survivor"}, kYes, kReason, kGround, kPassphrase}},
      {"records erase", "registrar", kText, {kAttestation, kType, kYes, kReason, kGround, kPassphrase}},
      {"records restrict", "registrar", kFlag, {kAttestation}, "clerk"},
      {"records unrestrict", "registrar", kFlag, {kAttestation}, "clerk"},
      {"records certificate",
       "registrar",
       kText,
       {{"published"}, kAttestation, {"language"}, {"check-at"}, kOut, kPassphrase}},
      {"records letterhead",
       "registrar",
       kFlag,
       {{"state"},
        {"state-english"},
        {"officer"},
        {"officer-title"},
        {"emblem", kFile},
        {"remove"},
        {"check", kFlag},
        {"preview", kFile},
        {"language"},
        kPassphrase}},
      {"notices list", "registrar", kFlag, {{"all", kFlag}, kPassphrase}},
      {"notices show", "registrar", kText, {{"search"}, kOut, kPassphrase}},
      {"notices confirm", "registrar", kText, {kAttestation, {"by-hand", kFlag}, kYes, kPassphrase}},
      {"notices undo", "registrar", kText, {kAttestation, kYes, kPassphrase}},
      {"notices dismiss", "registrar", kText, {kPassphrase}},
      {"notices release",
       "registrar",
       kFlag,
       {{"id"}, {"to"}, {"nobody-has-fled", kFlag}, {"requested", kFlag}, {"passport"}, kPassphrase}},
      {"notices withhold", "registrar", kFlag, {{"id"}, {"to"}, kPassphrase}},
      {"notices withdraw", "registrar", kFlag, {{"id"}, {"to"}, kPassphrase}},
      {"notices exchange", "registrar", kFlag, {{"now", kFlag}, kPassphrase}},
      {"clerk requests", "registrar", kFlag, {}, "clerk"},
      {"clerk approve", "registrar", kText, {kYes}, "clerk"},
      {"clerk reject", "registrar", kText, {}, "clerk"},
      {"log show", "registrar", kFlag, {{"id"}, {"actor"}, {"act"}, {"before"}}, "auditor"},
      {"log unusual", "registrar", kFlag, {}, "auditor"},
      {"log export", "registrar", kFlag, {kOut}, "auditor"},
      {"log check", "registrar", kFile, {{"since", kFile}}, "auditor"},
      {"lookup", "verifier or registrar", kText, {{"issuer"}, kType, {"by"}, {"purpose"}}},
      {"travellers",
       "",
       kFile,
       {{"count", kFlag},
        kYes,
        {"incomplete", kFlag},
        {"answer"},
        {"purpose"},
        {"or-offline", Takes::kTrust}}},
      {"status", "", kText, {}},
      {"audit", "auditor", kFlag, {{"since", kFile}, {"report", kFile}, {"number"}, {"before"}}},
      {"journal show", "auditor", kFlag, {{"first"}, {"last"}, {"head", kFile}}},
      {"journal export", "auditor", kFlag, {{"one-file", kFlag}, kOut}},
      {"node status", "", Takes::kName, {{"history", kFlag}, {"timeout"}}},
      {"node list", "", kFlag, {}},
      {"member list", "", kFlag, {}},
      {"member show", "", kFile, {}},
      {"member sign", "operator", kFile, {kYes}},
      {"member submit", "operator", kFile, {}},
      {"doctor", "", kFlag, {kPassphrase}},
  };
  return commands;
}

absl::Status Unknown(std::string_view what) {
  return absl::InvalidArgumentError(fmt::format("the desk does not know: {}", what));
}

absl::StatusOr<std::string> ValueOf(Takes takes, const Json& value, const Request& request) {
  const auto* const url = value.get_ptr<const std::string*>();
  if (takes == Takes::kBytes && url != nullptr && url->starts_with("data:;base64,")) return *url;
  if (takes == Takes::kFile || takes == Takes::kBytes) return PathOf(request.file_folder, value);
  if (!value.is_string()) return Unknown("a value that is no text");
  std::string text = value.get<std::string>();
  // Without it, the option would take the next argument for its value.
  if (text.empty()) return Unknown("an empty value");
  // The command would also read a file of this name.
  if (takes == Takes::kName && text.find_first_of("/.") != std::string::npos)
    return Unknown("a node of this name");
  return text;
}

}  // namespace

absl::StatusOr<std::string> PathOf(std::string_view file_folder, const Json& name) {
  const auto* const text = name.get_ptr<const std::string*>();
  constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyz0123456789-.";
  if (text == nullptr || text->empty() || text->front() == '.' ||
      text->find_first_not_of(kPlain) != std::string::npos) {
    return Unknown("a file of this name");
  }
  return fmt::format("{}/{}", file_folder, *text);
}

absl::StatusOr<std::vector<std::string>> ArgumentsOf(const Json& asked, const Request& request) {
  const std::string name = asked.value("command", "");
  const auto command = std::ranges::find(Commands(), name, &Command::name);
  if (command == Commands().end()) return Unknown(name);
  if (!command->roles.empty() && command->roles.find(request.role) == std::string_view::npos) {
    return absl::PermissionDeniedError(fmt::format(
        "this needs the profile of a {}, and yours is that of a {}", command->roles, request.role));
  }
  if (request.login == "auditor" && command->login != request.login)
    return absl::PermissionDeniedError("an auditor reads and exports the log, and does nothing else");
  if (!command->login.empty() && command->login != request.login)
    return absl::PermissionDeniedError(
        fmt::format("this needs the log-in of the office's {}", command->login));
  std::vector<std::string> arguments;
  for (size_t at = 0; at < name.size();) {
    const size_t end = std::min(name.find(' ', at), name.size());
    arguments.push_back(name.substr(at, end - at));
    at = end + 1;
  }
  const Json options = asked.value("options", Json::object());
  const bool offline_check = name == "verify" && options.contains("offline");
  if (offline_check) arguments.push_back(fmt::format("--trust={}", request.trust));
  if (!offline_check && name != "log check" && name != "records mend" && name != "member sign")
    arguments.push_back(fmt::format("--profile={}", request.profile));
  if ((name == "member lookup-keys" || name == "records tag") && request.has_office)
    return WithReason(absl::PermissionDeniedError("this concerns all offices, so no single one can do it"),
                      "other_office");
  if (name == "member sign" && !request.is_private) {
    return WithReason(absl::PermissionDeniedError(
                          "a steward signs at their own desk, never at one that other machines reach"),
                      "steward_needed");
  }
  if (name == "member lookup-keys" || name == "member sign") {
    if (request.steward.empty()) {
      return WithReason(absl::PermissionDeniedError("this needs a desk that was started with --steward"),
                        "steward_needed");
    }
    arguments.push_back(fmt::format("--steward={}", request.steward));
  }
  if (name == "verify" && (options.contains("sod") || options.contains("dtc"))) {
    const std::filesystem::path csca = std::filesystem::path(request.profile).parent_path() / "csca";
    std::error_code error;
    // A folder that cannot be read must fail the check, not weaken it.
    if (std::filesystem::exists(csca, error) && !std::filesystem::is_empty(csca, error)) {
      arguments.push_back("--csca=" + csca.string());
    }
  }
  for (const auto& [key, value] : options.items()) {
    const auto option = std::ranges::find(command->options, key, &Option::name);
    if (option == command->options.end()) return Unknown(key);
    if (option->takes == Takes::kTrust) {
      if (value == true) arguments.push_back(fmt::format("--{}={}", key, request.trust));
      continue;
    }
    if (option->takes == Takes::kFlag) {
      if (value == true) arguments.push_back("--" + key);
      continue;
    }
    for (const Json& one : value.is_array() ? value : Json::array({value})) {
      ASSIGN_OR_RETURN(const std::string text, ValueOf(option->takes, one, request));
      arguments.push_back(fmt::format("--{}={}", key, text));
    }
  }
  const Json words = asked.value("words", Json::array());
  if (!words.is_array() || (command->words == Takes::kFlag && !words.empty())) return Unknown("words");
  // What follows is never taken for an option.
  if (!words.empty()) arguments.emplace_back("--");
  for (const Json& word : words) {
    ASSIGN_OR_RETURN(arguments.emplace_back(), ValueOf(command->words, word, request));
  }
  return arguments;
}

}  // namespace symbolon::desk
