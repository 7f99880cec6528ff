#include "desk/requests.h"

#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>

#include "app/table.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/profile/profile.h"

namespace symbolon::desk {
namespace {

enum class Takes : uint8_t {
  kFlag,
  kText,
  kName,  // of a node
  kFile,
};

struct Option {
  std::string_view name;
  Takes takes = Takes::kText;
};

// One that touches no vault. It gets its arguments as at a terminal.
struct Command {
  std::string_view name;
  app::Right right;
  Takes words = Takes::kFlag;  // kFlag: it has none
  std::vector<Option> options;
};

const std::vector<Command>& Commands() {
  using enum app::Right;
  using enum Takes;
  constexpr Option kOut{"out", kFile};
  static const std::vector<Command> commands = {
      {"present",
       kVerify,
       kFile,
       {{"disclose"}, {"offline", kFlag}, {"full", kFlag}, {"withhold-end", kFlag}, {"qr", kFile}, kOut}},
      {"records mend", kPublish, kFile, {{"mapping", kFile}, {"cells", kFile}, kOut, {"changes", kFile}}},
      {"member lookup-keys", kManageLookUps, kFlag, {{"budget"}, {"add"}}},
      {"audit",
       kAuditLedger,
       kFlag,
       {{"since", kFile},
        {"report", kFile},
        {"number"},
        {"before"},
        {"full", kFlag},
        {"at"},
        {"time-zone"},
        {"paper", kFile}}},
      {"ledger list",
       kAuditLedger,
       kFlag,
       {{"first"}, {"last"}, {"agency"}, {"kind"}, {"key"}, {"before"}, {"limit"}, kOut, {"cached", kFlag}}},
      {"ledger show", kAuditLedger, kText, {{"cached", kFlag}}},
      {"journal show", kAuditLedger, kFlag, {{"first"}, {"last"}, {"head", kFile}}},
      {"journal export", kAuditLedger, kFlag, {{"one-file", kFlag}, kOut}},
      {"node status", kVerify, kName, {{"history", kFlag}, {"timeout"}}},
      {"node list", kVerify, kFlag, {}},
      {"member list", kVerify, kFlag, {}},
      {"member show", kVerify, kFile, {}},
      {"member sign", kGovern, kFile, {{"yes", kFlag}}},
      {"member submit", kGovern, kFile, {}},
  };
  return commands;
}

absl::Status AuthorizeRequest(const Request& request, app::Right right) {
  if (request.confirm_login && right != app::Right::kVerify) RETURN_IF_ERROR(request.confirm_login());
  return request.application.Authorize(request.user, right);
}

absl::StatusOr<std::string> UseFile(const Request& request, const Json& name) {
  ASSIGN_OR_RETURN(std::string path, PathOf(request.file_folder, name));
  request.files.Use({path});
  return path;
}

absl::StatusOr<std::string> ValueOf(Takes takes, const Json& value, const Request& request) {
  if (takes == Takes::kFile) return UseFile(request, value);
  ASSIGN_OR_RETURN(std::string text, app::DecodeText(value));
  // The command would also read a file of this name.
  if (takes == Takes::kName && text.find_first_of("/.") != std::string::npos)
    return app::UnknownInRequest("a node of this name");
  return text;
}

// A successor network gets a state of its own. A desk that may not write beside its profile replays everything.
absl::Status AddAuditState(const std::string& profile_file, std::vector<std::string>& arguments) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  const std::string folder = std::filesystem::absolute(profile_file).parent_path();
  if (access(folder.c_str(), W_OK) == 0)
    arguments.push_back(fmt::format("--state={}/audit-state/{}", folder, ToHex(trust.network())));
  return absl::OkStatus();
}

absl::StatusOr<std::vector<std::string>> ArgumentsOf(const Command& command, const Json& options,
                                                     const Json& words, const Request& request) {
  const std::string name(command.name);
  std::vector<std::string> arguments = absl::StrSplit(name, ' ');
  if (name != "records mend" && name != "member sign")
    arguments.push_back(fmt::format("--profile={}", request.profile));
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
  if (name == "audit" ? !options.contains("before") : name.starts_with("ledger "))
    RETURN_IF_ERROR(AddAuditState(std::string(request.profile), arguments));
  for (const auto& [key, value] : options.items()) {
    const auto option = std::ranges::find(command.options, key, &Option::name);
    if (option == command.options.end()) return app::UnknownInRequest(key);
    if (option->takes == Takes::kFlag) {
      if (value == true) arguments.push_back("--" + key);
      continue;
    }
    for (const Json& one : value.is_array() ? value : Json::array({value})) {
      ASSIGN_OR_RETURN(const std::string text, ValueOf(option->takes, one, request));
      arguments.push_back(fmt::format("--{}={}", key, text));
    }
  }
  if (command.words == Takes::kFlag && !words.empty()) return app::UnknownInRequest("words");
  // What follows is never taken for an option.
  if (!words.empty()) arguments.emplace_back("--");
  for (const Json& word : words) {
    ASSIGN_OR_RETURN(arguments.emplace_back(), ValueOf(command.words, word, request));
  }
  return arguments;
}

// What a page may add to any operation.
struct Envelope {
  std::string reason, ground;
  app::File passphrase_file;
  // As in CallOptions. A page that gives it, with either value, words the remarks about requests itself.
  std::optional<bool> keeps_requests;
  SYMBOLON_FIELDS(reason, ground, passphrase_file, keeps_requests);
};
constexpr std::array<std::string_view, 4> kEnvelopeOptions = {"reason", "ground", "passphrase-file",
                                                              "keeps-requests"};
// What a supervisor may do for an office below their own. The records that it has restricted stay hidden.
constexpr std::array<std::string_view, 3> kOperationsForOffice = {"tasks queue", "records case",
                                                                  "records decide"};

std::string FieldName(std::string_view option) {
  return absl::StrReplaceAll(std::string(option), {{"-", "_"}});
}

// The envelope's fields are taken from `outer`.
absl::StatusOr<Work> DecodeOperation(std::string_view name, const Json& fields, const Json& outer,
                                     const Request& request, const std::string& office_code = "") {
  const app::JsonOperation* const operation = app::FindJsonOperation(name);
  if (operation == nullptr) return app::UnknownInRequest(name);
  RETURN_IF_ERROR(AuthorizeRequest(request, operation->policy.right));
  const app::ResolveFile resolve = [&](const Json& file) { return UseFile(request, file); };
  Envelope envelope;
  for (const std::string_view option : kEnvelopeOptions) {
    if (const auto given = outer.find(option); given != outer.end())
      RETURN_IF_ERROR(app::Decode(Json{{FieldName(option), *given}}, resolve, envelope));
  }
  absl::StatusOr<app::DecodedCall> call = operation->decode(fields, resolve);
  // A wrong value is the user's mistake, not the page's, so the job reports it.
  if (!absl::IsOutOfRange(call.status())) RETURN_IF_ERROR(call.status());
  return [&application = request.application, user = request.user.ForOffice(office_code), envelope,
          call](app::CallOptions options) -> absl::StatusOr<ExitCode> {
    if (!call.ok()) return absl::InvalidArgumentError(call.status().message());
    options.why = {envelope.ground, envelope.reason};
    if (!envelope.keeps_requests) options.remark = nullptr;
    options.keeps_requests = options.remark && envelope.keeps_requests == true;
    if (!envelope.passphrase_file.empty())
      options.ask_passphrase = app::PassphraseInFile(envelope.passphrase_file);
    return (*call)(application, user, options);
  };
}

}  // namespace

absl::StatusOr<std::string> PathOf(std::string_view file_folder, const Json& name) {
  const auto* const text = name.get_ptr<const std::string*>();
  constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyz0123456789-.";
  if (text == nullptr || text->empty() || text->front() == '.' ||
      text->find_first_not_of(kPlain) != std::string::npos) {
    return app::UnknownInRequest("a file of this name");
  }
  return fmt::format("{}/{}", file_folder, *text);
}

absl::StatusOr<Work> DecodeCall(const Json& asked, const Request& request) {
  const std::string name = asked.value("operation", ""), office_code = asked.value("for-office", "");
  if (!office_code.empty()) {
    if (std::ranges::count(kOperationsForOffice, name) == 0) return app::UnknownInRequest("for-office");
    RETURN_IF_ERROR(AuthorizeRequest(request, app::Right::kSupervise));
  }
  return DecodeOperation(name, asked.value("request", Json::object()), asked, request, office_code);
}

absl::StatusOr<Work> DecodeCommand(const Json& asked, const Request& request) {
  const std::string name = asked.value("command", "");
  const Json options = asked.value("options", Json()).empty() ? Json::object() : asked["options"];
  const Json words = asked.value("words", Json::array());
  if (!words.is_array()) return app::UnknownInRequest("words");
  const auto command = std::ranges::find(Commands(), name, &Command::name);
  if (command == Commands().end()) return app::UnknownInRequest(name);
  RETURN_IF_ERROR(AuthorizeRequest(request, command->right));
  ASSIGN_OR_RETURN(auto arguments, ArgumentsOf(*command, options, words, request));
  return std::bind_front(request.run, arguments);
}

}  // namespace symbolon::desk
