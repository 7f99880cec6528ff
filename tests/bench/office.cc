#include "tests/bench/office.h"

#include <fmt/format.h>
#include <sodium.h>

#include <chrono>
#include <cstring>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/connect.h"
#include "client/profile.h"
#include "files/atomic_file.h"
#include "identity/catalogue/catalogue.h"
#include "office/publish/publisher.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/symbolon_network.h"

namespace symbolon::bench {
namespace {

constexpr char kMapping[] = R"(version = 1
record_type = "birth"
keep_years = 100
[fields]
registration_number = { column = "number" }
registration_date = { column = "registered" }
family_name = { column = "family" }
given_name = { column = "given" }
sex = { column = "sex" }
birth_date = { column = "born" }
birth_country = { const = "THA" }
mother_family_name_latin = { column = "mother_family" }
mother_given_name_latin = { column = "mother_given" }
)";

std::string Table(uint64_t births) {
  constexpr const char* kFamily[] = {"Jaidee", "Rahman", "Santos", "Nguyen", "Srisuk", "Hossain", "Reyes"};
  constexpr const char* kGiven[] = {"Mali", "Arif", "Maria", "Linh", "Anan"};
  std::string table = "number,registered,family,given,sex,born,mother_family,mother_given\n";
  for (uint64_t i = 0; i < births; ++i) {
    table +=
        fmt::format("99{:010},2024-03-{:02},{},{},{},2024-02-{:02},{},{}\n", i, 1 + i % 31, kFamily[i % 7],
                    kGiven[i % 5], i % 2 == 0 ? "F" : "M", 1 + i % 29, kFamily[i / 7 % 7], kGiven[i / 5 % 5]);
  }
  return table;
}

// Seconds for the hashes that commit to so many records: a salt and a leaf for each slot, and the tree above them.
double CommitAlone(uint64_t records) {
  const double start = ThreadCpuSeconds();
  unsigned char salt[crypto_auth_hmacsha512_BYTES] = {};
  Digest node{};
  for (uint64_t i = 0; i < records * identity::kSlotCount; ++i) {
    crypto_auth_hmacsha512(salt, node.data(), node.size(), salt);
    Bytes leaf(120, '\x5a');
    std::memcpy(leaf.data(), salt, sizeof salt);
    node = Sha256(leaf);
    node = Sha256(Bytes(View(node)) + Bytes(View(node)) + 'x');
  }
  return ThreadCpuSeconds() - start;
}

absl::StatusOr<double> Publish(const SymbolonNetwork& network, const std::string& agency,
                               const office::PublishOptions& options) {
  ASSIGN_OR_RETURN(const ClientProfile profile,
                   LoadProfile(cli::Profile(network.folder(), agency, "registrar").string()));
  const office::Opener opener{profile.vault_file + ".key", {}};
  ASSIGN_OR_RETURN(const auto vault, office::Vault::Open(profile.vault_file, opener, /*create=*/true));
  ASSIGN_OR_RETURN(auto client, Connect(profile));
  ASSIGN_OR_RETURN(const auto registrar, office::Registrar::Open(profile, *vault, std::move(client), {}));
  const auto start = std::chrono::steady_clock::now();
  ASSIGN_OR_RETURN(const office::PublishSummary done, office::Publish(*registrar, *vault, options));
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
  if (done.refused > 0) return absl::InternalError("rows of the table were refused: " + done.sums[0].reason);
  return took.count();
}

}  // namespace

absl::StatusOr<double> PublishTable(const SymbolonNetwork& network, uint64_t births) {
  office::PublishOptions publish;
  publish.file = network.folder() / "births.csv";
  publish.mapping_file = network.folder() / "births.toml";
  RETURN_IF_ERROR(files::WriteFileAtomically(publish.file, Table(births)));
  RETURN_IF_ERROR(files::WriteFileAtomically(publish.mapping_file, kMapping));
  return Publish(network, network.agencies().front(), publish);
}

absl::Status MeasureOffice(const Options& options, const std::string& folder, Report& report) {
  const uint64_t births = options.attestations / 20;
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 1));
  ASSIGN_OR_RETURN(const double seconds, PublishTable(*network, births));
  const auto count = static_cast<double>(births);
  report.Add({.what = "records of a table that an office publishes",
              .against = "the hashes that commit to them",
              .unit = "/s",
              .value = count / seconds,
              .reference = count / CommitAlone(births),
              .at_least = 0.3,
              .aim = 0.5,
              .note = "births with nine attributes"});
  return absl::OkStatus();
}

}  // namespace symbolon::bench
