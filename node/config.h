#pragma once
// A node's configuration file (TOML). docs/reference/configuration.md describes every field for the people who write one.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "api/server.h"
#include "base/bytes.h"
#include "base/ed25519.h"
#include "base/secret.h"
#include "base/tls_identity.h"
#include "ledger/checkpoint/verifier_key.h"
#include "ledger/members/genesis.h"

namespace symbolon::node {

// The defaults are those of a small office server (2 cores, 4 GiB).
struct Config {
  std::string file;  // where it was read from, for messages

  uint64_t node_number = 0;
  // Of a node that is not in the genesis: what it is (to be) called, and whose it is. Else empty, or the
  // same.
  std::string node_name;
  std::string agency;
  // Paths, resolved against the folder of the configuration file.
  std::string genesis_file;
  std::string authorities_file;  // empty: the genesis has them
  std::string data_dir;
  std::string certificate_file;
  std::string private_key_file;
  std::string log_key_file;
  std::string cosigning_key_file;
  std::string listen_address;  // host:port
  std::string log_level = "info";
  enum class StartCheck : uint8_t { kAuto, kTiles, kFull };
  StartCheck verify_at_start = StartCheck::kAuto;

  struct Memory {
    size_t block_cache_bytes = size_t{128} << 20;
    size_t write_buffer_bytes = size_t{32} << 20;
    size_t tile_cache_bytes = size_t{16} << 20;
    size_t entry_cache_bytes = size_t{64} << 20;    // entries that are logged and not yet applied
    size_t decoded_cache_bytes = size_t{64} << 20;  // entries whose bodies are checked and not yet applied
    size_t inbox_bytes = size_t{64} << 20;          // messages of other nodes waiting for consensus
  } memory;

  struct Consensus {
    int64_t tick_ms = 50;
    int64_t election_ticks = 20;
    int64_t election_delay_ticks = 0;  // of this node alone: waited besides (election priority)
    int64_t heartbeat_ticks = 2;
    size_t max_append_bytes = size_t{256} << 10;
    size_t max_inflight_bytes = size_t{8} << 20;
    size_t max_uncommitted_bytes = size_t{64} << 20;
    int64_t learner_bytes_per_s = int64_t{4} << 20;  // 0: as fast as it takes them
    bool needs_proofs = false;                       // as in consensus::Options
  } consensus;

  struct Limits {
    int max_submissions_in_flight = 1024;
    int max_fresh_waits_in_flight = 4096;
    int max_ledger_streams = 8;
    int max_verify_streams = 64;
    size_t grpc_memory_bytes = size_t{256} << 20;
    int64_t submission_timeout_ms = 15000;  // after it a submission is answered as unknown
    int64_t fresh_wait_timeout_ms = 10000;
    int64_t stop_grace_ms = 5000;                      // for each step of a graceful stop
    int64_t min_free_disk_bytes = int64_t{256} << 20;  // below it no submissions are taken
    int64_t scrub_bytes_per_s = int64_t{256} << 10;    // of entries read again in search of rot; 0: none
  } limits;

  // A mirror takes no part in Raft, has no number in the registry, and signs nothing.
  struct Mirror {
    std::vector<std::string> sources;  // URLs of whom it reads, in this order; none: a node
  } mirror;
  bool is_mirror() const { return !mirror.sources.empty(); }

  // The port for web clients.
  struct Http {
    std::string listen_address;  // host:port; empty: none
    std::string certificate_file;
    std::string private_key_file;
  } http;

  std::string lookup_seed_file;  // empty: the node does no look-ups

  // Whom the node asks to cosign its checkpoints.
  struct Witness {
    std::string url;
    ledger::VerifierKey key;
  };
  std::vector<Witness> witnesses;
  // Whose checkpoints the node cosigns.
  struct WitnessedLog {
    std::string origin;                     // the first line of its checkpoints
    std::vector<ledger::VerifierKey> keys;  // at least one
  };
  std::vector<WitnessedLog> witnessed_logs;
};

// Errors name file, line and field; unknown fields are refused.
absl::StatusOr<Config> ParseConfig(const std::string& text, const std::string& file_name);
absl::StatusOr<Config> LoadConfig(const std::string& file_name);

// What the files of a configuration hold.
struct NodeFiles {
  Bytes genesis_bytes;
  ledger::Genesis genesis;
  Digest network{};
  LiveIdentity tls;
  LiveIdentity http_tls = {};  // empty: none
  std::string more_authorities =
      {};  // the members' when the node was made, its own agency's included; PEM, one after the other
  SigningKey log_key;
  SigningKey cosigning_key;
  std::string node_name;
  std::vector<Secret<32>> lookup_seeds = {};  // of the agency; empty: the node does no look-ups
};

// FailedPrecondition when others may read the key.
absl::StatusOr<TlsIdentity> ReadIdentity(const std::string& certificate_file,
                                         const std::string& private_key_file);

// A service cannot write its configuration. So a certificate that the node was sent lies in its data folder.
inline std::string RenewedCertificateFile(const Config& config) {
  return config.data_dir + "/tls.crt";
}
// The node's own, with the newer of the two certificates.
absl::StatusOr<TlsIdentity> ReadNodeIdentity(const Config& config);

// Reads them all. FailedPrecondition for a secret that others may read; InvalidArgument when a key is not the
// one that the genesis names for the node, or the genesis has no such node and the configuration does not say
// what it is either.
absl::StatusOr<NodeFiles> LoadNodeFiles(const Config& config);

// Whether the node's keys and name are those that the registry has for its number; OK also when it has none.
// A node with others would be refused by everybody, one message at a time.
absl::Status CheckSelf(const Config& config, const NodeFiles& files, const ledger::Registry& registry);

}  // namespace symbolon::node
