#include "node/config.h"

#include <fmt/format.h>

#include <filesystem>
#include <limits>

#include "api/renewals.h"
#include "api/tls.h"
#include "base/format0.h"
#include "base/status_macros.h"
#include "base/toml_table.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "files/seed_file.h"
#include "ledger/checkpoint/checkpoint.h"

namespace symbolon::node {
namespace {

constexpr size_t kMaxConfigBytes = size_t{1} << 20;
constexpr size_t kMaxPemBytes = size_t{1} << 20;
constexpr size_t kMaxGenesisBytes = size_t{64} << 20;
constexpr int64_t kMaxMib = int64_t{1} << 20;  // one TiB
constexpr int64_t kHourMs = 3'600'000;

// Reads a number if the field is there; `scale` turns the file's unit into ours.
template <typename T>
absl::Status Number(const TomlTable& table, const char* key, int64_t min, int64_t max, T* out,
                    int64_t scale = 1) {
  if (!table.Has(key)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const int64_t value, table.Integer(key, min, max));
  *out = static_cast<T>(value * scale);
  return absl::OkStatus();
}

absl::Status ReadMemory(const TomlTable& t, Config::Memory& m) {
  constexpr int64_t kMib = int64_t{1} << 20;
  RETURN_IF_ERROR(t.OnlyThese({"block_cache_mib", "write_buffer_mib", "tile_cache_mib", "entry_cache_mib",
                               "decoded_cache_mib", "inbox_mib"}));
  RETURN_IF_ERROR(Number(t, "block_cache_mib", 8, kMaxMib, &m.block_cache_bytes, kMib));
  RETURN_IF_ERROR(Number(t, "write_buffer_mib", 4, kMaxMib, &m.write_buffer_bytes, kMib));
  RETURN_IF_ERROR(Number(t, "tile_cache_mib", 1, kMaxMib, &m.tile_cache_bytes, kMib));
  RETURN_IF_ERROR(Number(t, "entry_cache_mib", 1, kMaxMib, &m.entry_cache_bytes, kMib));
  RETURN_IF_ERROR(Number(t, "decoded_cache_mib", 1, kMaxMib, &m.decoded_cache_bytes, kMib));
  return Number(t, "inbox_mib", 4, kMaxMib, &m.inbox_bytes, kMib);
}

absl::Status ReadConsensus(const TomlTable& t, Config::Consensus& c) {
  RETURN_IF_ERROR(
      t.OnlyThese({"tick_ms", "election_ticks", "election_delay_ticks", "heartbeat_ticks", "max_append_kib",
                   "max_inflight_kib", "max_uncommitted_kib", "learner_kib_per_s", "needs_proofs"}));
  RETURN_IF_ERROR(Number(t, "tick_ms", 1, 10'000, &c.tick_ms));
  RETURN_IF_ERROR(Number(t, "election_ticks", 2, 10'000, &c.election_ticks));
  RETURN_IF_ERROR(Number(t, "election_delay_ticks", 0, 1'000'000, &c.election_delay_ticks));
  RETURN_IF_ERROR(Number(t, "heartbeat_ticks", 1, 10'000, &c.heartbeat_ticks));
  RETURN_IF_ERROR(Number(t, "max_append_kib", 64, 8192, &c.max_append_bytes, 1024));
  RETURN_IF_ERROR(Number(t, "max_inflight_kib", 256, 1 << 20, &c.max_inflight_bytes, 1024));
  RETURN_IF_ERROR(Number(t, "max_uncommitted_kib", 1024, 1 << 22, &c.max_uncommitted_bytes, 1024));
  RETURN_IF_ERROR(Number(t, "learner_kib_per_s", 0, 1 << 22, &c.learner_bytes_per_s, 1024));
  ASSIGN_OR_RETURN(c.needs_proofs, t.BooleanOr("needs_proofs", false));
  if (c.heartbeat_ticks >= c.election_ticks) {
    return t.Error(t.Has("heartbeat_ticks") ? "heartbeat_ticks" : "election_ticks",
                   fmt::format("heartbeat_ticks ({}) must be below election_ticks ({})", c.heartbeat_ticks,
                               c.election_ticks));
  }
  if (c.election_delay_ticks > 100 * c.election_ticks) {
    return t.Error("election_delay_ticks",
                   fmt::format("election_delay_ticks ({}) must be at most 100 times election_ticks ({}), or "
                               "nobody may lead for long",
                               c.election_delay_ticks, c.election_ticks));
  }
  return absl::OkStatus();
}

absl::Status ReadLimits(const TomlTable& t, Config::Limits& l) {
  RETURN_IF_ERROR(
      t.OnlyThese({"max_submissions_in_flight", "max_fresh_waits_in_flight", "max_ledger_streams",
                   "max_verify_streams", "grpc_memory_mib", "submission_timeout_ms", "fresh_wait_timeout_ms",
                   "stop_grace_ms", "min_free_disk_mib", "scrub_kib_per_s"}));
  RETURN_IF_ERROR(Number(t, "max_submissions_in_flight", 1, 1'000'000, &l.max_submissions_in_flight));
  RETURN_IF_ERROR(Number(t, "max_fresh_waits_in_flight", 1, 1'000'000, &l.max_fresh_waits_in_flight));
  RETURN_IF_ERROR(Number(t, "max_ledger_streams", 1, 10'000, &l.max_ledger_streams));
  RETURN_IF_ERROR(Number(t, "max_verify_streams", 1, 100'000, &l.max_verify_streams));
  RETURN_IF_ERROR(Number(t, "grpc_memory_mib", 32, kMaxMib, &l.grpc_memory_bytes, int64_t{1} << 20));
  RETURN_IF_ERROR(Number(t, "submission_timeout_ms", 100, kHourMs, &l.submission_timeout_ms));
  RETURN_IF_ERROR(Number(t, "fresh_wait_timeout_ms", 100, kHourMs, &l.fresh_wait_timeout_ms));
  RETURN_IF_ERROR(Number(t, "stop_grace_ms", 0, kHourMs, &l.stop_grace_ms));
  RETURN_IF_ERROR(Number(t, "min_free_disk_mib", 0, kMaxMib, &l.min_free_disk_bytes, int64_t{1} << 20));
  return Number(t, "scrub_kib_per_s", 0, 1 << 20, &l.scrub_bytes_per_s, 1024);
}

// An optional table.
template <typename T>
absl::Status Section(const TomlTable& top, const char* key, absl::Status (*read)(const TomlTable&, T&),
                     T& out) {
  if (!top.Has(key)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable table, top.Table(key));
  return read(table, out);
}

absl::Status ReadMirror(const TomlTable& t, Config::Mirror& m) {
  RETURN_IF_ERROR(t.OnlyThese({"sources"}));
  ASSIGN_OR_RETURN(m.sources, t.Strings("sources"));
  return m.sources.empty() ? t.Error("sources", "must name at least one") : absl::OkStatus();
}

absl::Status ReadLogLevel(const TomlTable& top, Config& config) {
  ASSIGN_OR_RETURN(config.log_level, top.StringOr("log_level", config.log_level));
  for (const char* level : {"debug", "info", "warning", "error"}) {
    if (config.log_level == level) return absl::OkStatus();
  }
  return top.Error("log_level", "must be \"debug\", \"info\", \"warning\" or \"error\"");
}

absl::Status ReadVerification(const TomlTable& top, Config& config) {
  ASSIGN_OR_RETURN(const std::string how, top.StringOr("verify_at_start", "auto"));
  if (how == "tiles") {
    config.verify_at_start = Config::StartCheck::kTiles;
  } else if (how == "full") {
    config.verify_at_start = Config::StartCheck::kFull;
  } else if (how != "auto") {
    return top.Error("verify_at_start", "must be \"auto\", \"tiles\" or \"full\"");
  }
  return absl::OkStatus();
}

absl::StatusOr<std::string> ReadPem(const std::string& path, const char* what) {
  auto text = files::ReadWholeFile(path, kMaxPemBytes);
  if (!text.ok()) return Annotate(text.status(), what);
  return text;
}

// A mirror signs nothing. It gets a key that nobody knows.
absl::StatusOr<SigningKey> ReadSigningKey(const Config& config, const std::string& file, const char* what) {
  if (config.is_mirror()) return SigningKey::Generate();
  auto key = files::ReadKeyFile(file);
  if (!key.ok()) return Annotate(key.status(), what);
  return key;
}

// Who this node is, for one that the genesis does not know: governance will, or does.
absl::StatusOr<std::string> NameOf(const Config& config, const ledger::Registry& genesis) {
  if (const auto self = genesis.FindNode(config.node_number)) {
    return config.node_name.empty() ? self->node->name : config.node_name;
  }
  const auto error = [&](const char* field, const std::string& what) {
    return absl::InvalidArgumentError(fmt::format("{}, field {}: {}", config.file, field, what));
  };
  if (config.is_mirror() && (config.node_name.empty() || config.agency.empty())) {
    return error("mirror", "a mirror needs its `name` and `agency`");
  }
  if (config.node_name.empty() || config.agency.empty()) {
    return error("node", fmt::format("the genesis {} has no node {}: a node that was added since needs its "
                                     "`name` and `agency` here",
                                     config.genesis_file, config.node_number));
  }
  if (!ledger::IsNodeName(config.node_name)) return error("name", "must be 1 to 64 of A-Z, 0-9 and '-'");
  if (genesis.FindAgency(config.agency) == nullptr && config.authorities_file.empty()) {
    return error("agency",
                 fmt::format("the genesis has no agency {}: one that came later needs `authorities` here",
                             config.agency));
  }
  return config.node_name;
}

// The registry knows better later, but without these nobody could bring it to the node of a new agency.
absl::Status ReadAuthorities(const Config& config, NodeFiles& files) {
  if (config.authorities_file.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(files.more_authorities, ReadPem(config.authorities_file, "authorities"));
  return Annotate(api::CertificateDer(files.more_authorities).status(), config.authorities_file);
}

absl::StatusOr<ledger::VerifierKey> ReadVerifierKey(const TomlTable& table, const char* field,
                                                    const std::string& text, ledger::SignatureType type) {
  auto key = ledger::VerifierKey::Parse(text);
  if (!key.ok()) return table.Error(field, std::string(key.status().message()));
  if (key->type() != type) return table.Error(field, "is a key for another kind of signature");
  return key;
}

absl::Status ReadWitnesses(const TomlTable& top, Config& config) {
  ASSIGN_OR_RETURN(const std::vector<TomlTable> witnesses, top.Tables("witness"));
  for (const TomlTable& table : witnesses) {
    RETURN_IF_ERROR(table.OnlyThese({"url", "key"}));
    ASSIGN_OR_RETURN(std::string url, table.String("url"));
    while (url.ends_with('/')) url.pop_back();
    ASSIGN_OR_RETURN(const std::string text, table.String("key"));
    ASSIGN_OR_RETURN(ledger::VerifierKey key,
                     ReadVerifierKey(table, "key", text, ledger::SignatureType::kCosignature));
    config.witnesses.push_back({std::move(url), std::move(key)});
  }
  ASSIGN_OR_RETURN(const std::vector<TomlTable> logs, top.Tables("witnessed_log"));
  for (const TomlTable& table : logs) {
    RETURN_IF_ERROR(table.OnlyThese({"origin", "keys"}));
    ASSIGN_OR_RETURN(const std::vector<std::string> texts, table.Strings("keys"));
    std::vector<ledger::VerifierKey> keys;
    for (const std::string& text : texts) {
      ASSIGN_OR_RETURN(ledger::VerifierKey key,
                       ReadVerifierKey(table, "keys", text, ledger::SignatureType::kEd25519));
      keys.push_back(std::move(key));
      if (!table.Has("origin") && keys.back().name() != keys.front().name()) {
        return table.Error("keys", "are of different logs; if they are of one, give its origin");
      }
    }
    if (keys.empty()) return table.Error("keys", "must not be empty");
    ASSIGN_OR_RETURN(std::string origin, table.StringOr("origin", keys.front().name()));
    // The node must be able to read its last checkpoint of the log again.
    if (table.Has("origin") && (!ledger::IsOrigin(origin) || origin.size() > 1024)) {
      return table.Error("origin", "must be one line of text, of at most 1024 bytes");
    }
    config.witnessed_logs.push_back({std::move(origin), std::move(keys)});
  }
  const bool any = !witnesses.empty() || !logs.empty();
  if (!any || top.Has("http")) return absl::OkStatus();
  return top.Error(witnesses.empty() ? "witnessed_log" : "witness", "needs [http]");
}

}  // namespace

absl::StatusOr<Config> ParseConfig(const std::string& text, const std::string& file_name) {
  ASSIGN_OR_RETURN(const TomlTable top, TomlTable::Parse(text, file_name));
  if (top.Has("ledger")) {
    return top.Error("ledger",
                     Format0Message("a configuration", "found a new network (symbolon network init)"));
  }
  RETURN_IF_ERROR(top.OnlyThese(
      {"node",        "name",          "agency",    "genesis",       "data_dir",  "listen",
       "certificate", "private_key",   "log_key",   "cosigning_key", "log_level", "verify_at_start",
       "authorities", "memory",        "consensus", "limits",        "http",      "mirror",
       "witness",     "witnessed_log", "lookup"}));
  Config config;
  config.file = file_name;
  RETURN_IF_ERROR(Section(top, "mirror", ReadMirror, config.mirror));
  if (!config.is_mirror()) {
    ASSIGN_OR_RETURN(const int64_t number, top.Integer("node", 1, std::numeric_limits<int64_t>::max()));
    config.node_number = static_cast<uint64_t>(number);
  }
  ASSIGN_OR_RETURN(config.node_name, top.StringOr("name", ""));
  ASSIGN_OR_RETURN(config.agency, top.StringOr("agency", ""));

  const std::filesystem::path folder = std::filesystem::path(file_name).parent_path();
  const auto path_in = [&](const TomlTable& table, const char* key, std::string* out) -> absl::Status {
    ASSIGN_OR_RETURN(const std::string value, table.String(key));
    if (value.empty()) return table.Error(key, "must not be empty");
    *out = (folder / value).lexically_normal().string();
    return absl::OkStatus();
  };
  const auto path = [&](const char* key, std::string* out) { return path_in(top, key, out); };
  RETURN_IF_ERROR(path("genesis", &config.genesis_file));
  if (top.Has("authorities")) RETURN_IF_ERROR(path("authorities", &config.authorities_file));
  RETURN_IF_ERROR(path("data_dir", &config.data_dir));
  RETURN_IF_ERROR(path("certificate", &config.certificate_file));
  RETURN_IF_ERROR(path("private_key", &config.private_key_file));
  if (!config.is_mirror()) {
    RETURN_IF_ERROR(path("log_key", &config.log_key_file));
    RETURN_IF_ERROR(path("cosigning_key", &config.cosigning_key_file));
  }

  ASSIGN_OR_RETURN(config.listen_address, top.String("listen"));
  if (config.listen_address.find(':') == std::string::npos) return top.Error("listen", "must be host:port");
  RETURN_IF_ERROR(ReadLogLevel(top, config));
  RETURN_IF_ERROR(ReadVerification(top, config));
  RETURN_IF_ERROR(Section(top, "memory", ReadMemory, config.memory));
  RETURN_IF_ERROR(Section(top, "consensus", ReadConsensus, config.consensus));
  RETURN_IF_ERROR(Section(top, "limits", ReadLimits, config.limits));
  RETURN_IF_ERROR(ReadWitnesses(top, config));
  if (top.Has("lookup")) {
    if (config.is_mirror()) return top.Error("lookup", "needs a node: a mirror signs no journal");
    ASSIGN_OR_RETURN(const TomlTable lookup, top.Table("lookup"));
    RETURN_IF_ERROR(lookup.OnlyThese({"seed"}));
    RETURN_IF_ERROR(path_in(lookup, "seed", &config.lookup_seed_file));
  }
  if (!top.Has("http")) return config;
  ASSIGN_OR_RETURN(const TomlTable http, top.Table("http"));
  RETURN_IF_ERROR(http.OnlyThese({"listen", "certificate", "private_key"}));
  ASSIGN_OR_RETURN(config.http.listen_address, http.String("listen"));
  if (!http.Has("certificate") && !http.Has("private_key")) return config;
  RETURN_IF_ERROR(path_in(http, "certificate", &config.http.certificate_file));
  RETURN_IF_ERROR(path_in(http, "private_key", &config.http.private_key_file));
  return config;
}

absl::StatusOr<Config> LoadConfig(const std::string& file_name) {
  auto text = files::ReadWholeFile(file_name, kMaxConfigBytes);
  if (!text.ok()) return Annotate(text.status(), "configuration");
  return ParseConfig(*text, file_name);
}

absl::StatusOr<TlsIdentity> ReadIdentity(const std::string& certificate_file,
                                         const std::string& private_key_file) {
  TlsIdentity identity;
  ASSIGN_OR_RETURN(identity.certificate_chain, ReadPem(certificate_file, "certificate"));
  RETURN_IF_ERROR(files::CheckPrivate(private_key_file));
  ASSIGN_OR_RETURN(identity.private_key, ReadPem(private_key_file, "private_key"));
  return identity;
}

absl::StatusOr<TlsIdentity> ReadNodeIdentity(const Config& config) {
  ASSIGN_OR_RETURN(TlsIdentity identity, ReadIdentity(config.certificate_file, config.private_key_file));
  if (!files::FileExists(RenewedCertificateFile(config))) return identity;
  const std::string renewed = ReadPem(RenewedCertificateFile(config), "certificate").value_or("");
  const auto first = api::ValidityOf(identity.certificate_chain), second = api::ValidityOf(renewed);
  if (first.ok() && second.ok() && second->from_s > first->from_s &&
      api::SpkiDigest(renewed) == api::SpkiDigest(identity.certificate_chain)) {
    identity.certificate_chain = renewed;
  }
  return identity;
}

absl::StatusOr<NodeFiles> LoadNodeFiles(const Config& config) {
  auto genesis_bytes = files::ReadWholeFile(config.genesis_file, kMaxGenesisBytes);
  if (!genesis_bytes.ok()) return Annotate(genesis_bytes.status(), "genesis");
  auto genesis = ledger::DecodeGenesis(*genesis_bytes);
  if (!genesis.ok()) return Annotate(genesis.status(), config.genesis_file);

  ASSIGN_OR_RETURN(TlsIdentity tls, ReadNodeIdentity(config));
  TlsIdentity http_tls;
  if (!config.http.certificate_file.empty()) {
    ASSIGN_OR_RETURN(http_tls, ReadIdentity(config.http.certificate_file, config.http.private_key_file));
  }
  ASSIGN_OR_RETURN(SigningKey log_key, ReadSigningKey(config, config.log_key_file, "log_key"));
  ASSIGN_OR_RETURN(SigningKey cosigning_key,
                   ReadSigningKey(config, config.cosigning_key_file, "cosigning_key"));

  const Digest network = ledger::NetworkId(*genesis_bytes);
  ASSIGN_OR_RETURN(std::string name, NameOf(config, genesis->registry));
  NodeFiles files{.genesis_bytes = *std::move(genesis_bytes),
                  .genesis = *std::move(genesis),
                  .network = network,
                  .tls = std::move(tls),
                  .http_tls = std::move(http_tls),
                  .log_key = std::move(log_key),
                  .cosigning_key = std::move(cosigning_key),
                  .node_name = std::move(name)};
  if (!config.lookup_seed_file.empty()) {
    ASSIGN_OR_RETURN(files.lookup_seeds, files::ReadSeedFile(config.lookup_seed_file));
  }
  RETURN_IF_ERROR(ReadAuthorities(config, files));
  for (const Config::WitnessedLog& witnessed : config.witnessed_logs) {
    const std::string& log = witnessed.origin;
    if (log != files.genesis.origin && !log.starts_with(files.genesis.origin + "/journal/")) continue;
    return absl::InvalidArgumentError(
        config.file + ", field witnessed_log: names this network, whose ledger the node signs anyway");
  }
  RETURN_IF_ERROR(CheckSelf(config, files, files.genesis.registry));
  return files;
}

absl::Status CheckSelf(const Config& config, const NodeFiles& files, const ledger::Registry& registry) {
  const auto self = registry.FindNode(config.node_number);
  if (!self) return absl::OkStatus();
  const auto check = [&](const char* field, const std::string& is_what, bool same) {
    if (same) return absl::OkStatus();
    return absl::InvalidArgumentError(fmt::format("{}, field {}: {} is not what is registered for node {}",
                                                  config.file, field, is_what, config.node_number));
  };
  const ledger::Node& node = *self->node;
  RETURN_IF_ERROR(check("name", files.node_name, files.node_name == node.name));
  RETURN_IF_ERROR(check("agency", config.agency, config.agency.empty() || config.agency == self->agency->id));
  RETURN_IF_ERROR(
      check("log_key", "the key in " + config.log_key_file, files.log_key.public_key() == node.log_key));
  return check("cosigning_key", "the key in " + config.cosigning_key_file,
               files.cosigning_key.public_key() == node.cosigning_key);
}

}  // namespace symbolon::node
