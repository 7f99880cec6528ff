#include "client/governance/client_book.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/utf8.h"
#include "client/json.h"
#include "client/visible.h"
#include "files/atomic_file.h"
#include "files/lock.h"

namespace symbolon {
namespace {

constexpr char kClientBookFormat[] = "symbolon-clients/v1";
constexpr size_t kMaxClientBookBytes = size_t{512} << 20;
constexpr size_t kMaxClientNameBytes = 200;

std::string ClientBookFile(const std::filesystem::path& folder) {
  return (folder / "clients.json").string();
}

// Throws if a field is missing or of another type.
absl::StatusOr<ClientBook::Entry> ReadClientBookEntry(const Json& json) {
  ClientBook::Entry entry{.client = {.name = json.at("name").get<std::string>(),
                                     .revoked = json.at("revoked").get<bool>(),
                                     .expires_s = json.at("expires").get<int64_t>()},
                          .request = json.at("request").get<std::string>()};
  RETURN_IF_ERROR(CheckClientName(entry.client.name));
  ASSIGN_OR_RETURN(entry.client.role, ClientRoleNamed(json.at("role").get<std::string>()));
  ASSIGN_OR_RETURN(entry.client.key, DigestFromHex(json.at("key").get<std::string>()));
  return entry;
}

absl::Status ReadClientBookText(const std::string& text, ClientBook& book) {
  try {
    const Json json = ParseJson(text);
    if (json.at("format") != kClientBookFormat) return absl::InvalidArgumentError("its format is not known");
    if (json.at("network") != ToHex(book.network) || json.at("agency") != book.agency) {
      return absl::InvalidArgumentError("it is of another network or agency");
    }
    for (const Json& entry : json.at("clients")) {
      ASSIGN_OR_RETURN(book.entries.emplace_back(), ReadClientBookEntry(entry));
    }
  } catch (const Json::exception&) {
    return absl::InvalidArgumentError(
        "it is damaged. Restore it from a backup, or remove it: the nodes have the keys, but not the names");
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<ClientBook> ReadClientBook(const std::filesystem::path& folder, const Digest& network,
                                          const std::string& agency) {
  ClientBook book{network, agency};
  const std::string file = ClientBookFile(folder);
  const auto text = files::ReadWholeFile(file, kMaxClientBookBytes);
  if (absl::IsNotFound(text.status())) return book;
  RETURN_IF_ERROR(text.status());
  RETURN_IF_ERROR(Annotate(ReadClientBookText(*text, book), file));
  return book;
}

absl::Status WriteClientBook(const std::filesystem::path& folder, const ClientBook& book) {
  Json clients = Json::array();
  for (const auto& [client, request] : book.entries) {
    clients.push_back({{"name", client.name},
                       {"role", std::string(ledger::RoleName(client.role))},
                       {"key", ToHex(client.key)},
                       {"revoked", client.revoked},
                       {"expires", client.expires_s},
                       {"request", request}});
  }
  Json json = {{"format", kClientBookFormat}, {"network", ToHex(book.network)}, {"agency", book.agency}};
  json["clients"] = std::move(clients);
  const std::string text = json.dump(1, ' ', false, Json::error_handler_t::replace);
  return files::WriteFileAtomically(ClientBookFile(folder), text + "\n", 0600);
}

absl::StatusOr<files::FileDescriptor> LockClientBook(const std::filesystem::path& folder) {
  RETURN_IF_ERROR(files::CreateDirectories(folder.string(), 0750));
  return files::LockFolder(folder.string());
}

absl::Status CheckClientName(const std::string& name) {
  const bool fits = !name.empty() && name.size() <= kMaxClientNameBytes && IsUtf8(name) &&
                    Visible(name) == name && name.find_first_of("/\\\t") == std::string::npos &&
                    name.find_first_of(".- ") != 0 && name.back() != ' ';
  if (fits) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format(
      "a client's name has 1 to {} bytes of UTF-8 without slashes or control characters, does not "
      "begin with a dot, a dash or a space, and does not end with a space",
      kMaxClientNameBytes));
}

absl::StatusOr<ledger::Role> ClientRoleNamed(const std::string& name) {
  using ledger::Role;
  for (const Role role : {Role::kRegistrar, Role::kVerifier, Role::kAuditor, Role::kOperator}) {
    if (ledger::RoleName(role) == name) return role;
  }
  return absl::InvalidArgumentError(
      fmt::format("{} is no role: there are registrar, verifier, auditor and operator", name));
}

}  // namespace symbolon
