#include "provision/node_folder.h"

#include <fmt/format.h>

#include <algorithm>

#include "api/client.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/json.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "provision/tls_key.h"
#include "storage/store.h"

namespace symbolon::cli {
namespace {

using files::WriteFileAtomically;

constexpr char kRequestFormat[] = "symbolon-node/v1";
constexpr size_t kMaxRequestBytes = 64 << 10;

std::string ConfigText(const NodePlan& plan) {
  // What the genesis says of a founding node is not said twice.
  const std::string who =
      plan.founding ? ""
                    : fmt::format("name = \"{}\"\nagency = \"{}\"\nauthorities = \"authorities.pem\"\n",
                                  plan.name, plan.agency);
  return fmt::format(
      "# A node of {}. All settings: docs/reference/configuration.md.\n"
      "node = {}\n{}"
      "genesis = \"{}\"\n"
      "data_dir = \"{}\"\n"
      "listen = {}\n"
      "certificate = \"tls.crt\"\nprivate_key = \"tls.key\"\n"
      "log_key = \"log.key\"\ncosigning_key = \"cosigning.key\"\n{}{}",
      plan.agency, plan.number, who, plan.genesis, plan.data,
      Json(plan.address).dump(-1, ' ', false, Json::error_handler_t::replace),
      plan.needs_proofs ? "\n[consensus]\nneeds_proofs = true\n" : "",
      plan.lookups ? "\n[lookup]\nseed = \"lookup.seed\"\n" : "");
}

}  // namespace

absl::StatusOr<ledger::Node> MakeNodeKeys(const Path& folder, const NodePlan& plan,
                                          const api::GeneratedAuthority& authority) {
  ledger::Node node;
  node.number = plan.number;
  node.name = plan.name;
  node.address = plan.address;
  ASSIGN_OR_RETURN(node.tls_spki, MakeTlsKey(folder, authority,
                                             {.common_name = plan.name,
                                              .dns_names = {api::ServerName(plan.name)},
                                              .server = true,
                                              .now_s = plan.now_s,
                                              .days = plan.days}));
  ASSIGN_OR_RETURN(const SigningKey log_key, files::MakeKeyFile((folder / "log.key").string(), plan.token));
  ASSIGN_OR_RETURN(const SigningKey cosigning_key,
                   files::MakeKeyFile((folder / "cosigning.key").string(), plan.token));
  node.log_key = log_key.public_key();
  node.cosigning_key = cosigning_key.public_key();
  return node;
}

absl::Status WriteNodeConfig(const Path& folder, const NodePlan& plan) {
  if (!plan.founding) {
    RETURN_IF_ERROR(WriteFileAtomically((folder / "authorities.pem").string(), plan.authorities, 0644));
  }
  return WriteFileAtomically(ConfigIn(folder).string(), ConfigText(plan), 0644);
}

absl::StatusOr<std::string> AuthoritiesOfNode(const std::string& own, const ledger::Registry& members) {
  std::string all = own;
  for (const ledger::Agency& agency : members.agencies) {
    ASSIGN_OR_RETURN(const std::string pem, api::CertificatePem(agency.ca_certificate));
    if (pem != own) all += pem;
  }
  return all;
}

absl::Status CreateStore(const Path& data, const Digest& network, uint64_t node_number) {
  storage::Options options;
  options.dir = data.string();
  options.create_if_missing = true;
  ASSIGN_OR_RETURN(std::unique_ptr<storage::Store> store,
                   storage::Store::Open(options, {network, node_number}));
  return store->Close();
}

absl::Status WriteNodeRequest(const Path& file, const ledger::AddNode& request) {
  const ledger::Node& node = request.node;
  const Json json = {{"format", kRequestFormat},
                     {"agency", request.agency},
                     {"number", node.number},
                     {"name", node.name},
                     {"address", node.address},
                     {"tls_key_digest", ToHex(node.tls_spki)},
                     {"log_key", ToHex(View(node.log_key))},
                     {"cosigning_key", ToHex(View(node.cosigning_key))}};
  return WriteFileAtomically(file.string(), json.dump(1) + "\n", 0644);
}

absl::StatusOr<ledger::AddNode> ReadNodeRequest(const std::string& file) {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxRequestBytes));
  const Json json = ParseJson(text);
  const auto wrong = [&](const std::string& what) {
    return absl::InvalidArgumentError(fmt::format("{}: {}", file, what));
  };
  if (!json.is_object() || json.value("format", Json()) != kRequestFormat) {
    return wrong("not a node's request (format symbolon-node/v1)");
  }
  absl::Status first;
  const auto string_of = [&](const char* field) -> std::string {
    if (json.contains(field) && json[field].is_string()) return json[field].get<std::string>();
    first.Update(wrong(fmt::format("field {} is missing or no text", field)));
    return "";
  };
  const auto digest_of = [&](const char* field) -> Digest {
    const auto digest = DigestFromHex(string_of(field));
    if (!digest.ok()) first.Update(wrong(fmt::format("field {} is not 64 hexadecimal digits", field)));
    return digest.value_or(Digest{});
  };
  ledger::AddNode request;
  request.agency = string_of("agency");
  request.node.name = string_of("name");
  request.node.address = string_of("address");
  request.node.tls_spki = digest_of("tls_key_digest");
  request.node.log_key = digest_of("log_key");
  request.node.cosigning_key = digest_of("cosigning_key");
  if (json.contains("number") && json["number"].is_number_unsigned()) {
    request.node.number = json["number"].get<uint64_t>();
  }
  RETURN_IF_ERROR(first);
  RETURN_IF_ERROR(Annotate(ledger::CheckNode(request.node), file));
  return request;
}

absl::StatusOr<std::unique_ptr<api::Client>> ConnectToNode(const ClientProfile& profile,
                                                           const std::string& node, int timeout_ms) {
  auto client = ConnectTo(profile, node, timeout_ms);
  if (!absl::IsNotFound(client.status())) return client;
  if (!files::FileExists(node)) {
    return Annotate(client.status(), "one that is no member yet is named by its request.json");
  }
  ASSIGN_OR_RETURN(const ledger::AddNode request, ReadNodeRequest(node));
  return ConnectTo(profile, request, timeout_ms);
}

}  // namespace symbolon::cli
