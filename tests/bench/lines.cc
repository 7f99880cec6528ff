#include "tests/bench/lines.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <numeric>
#include <random>
#include <vector>

#include "base/status_macros.h"
#include "client/json.h"
#include "client/profile.h"
#include "files/atomic_file.h"
#include "ledger/entries/batch_limits.h"
#include "office/certificate/printer.h"
#include "office/registering/given_records.h"
#include "provision/process.h"
#include "tests/bench/load.h"
#include "tests/bench/program.h"
#include "tests/bench/symbolon_network.h"

namespace symbolon::bench {
namespace {

constexpr char kListedMapping[] = R"(version = 1
record_type = "birth"
keep_years = 100
[fields]
registration_number = { column = "number" }
registration_date = { const = "2024-03-01" }
family_name = { column = "family" }
given_name = { column = "given" }
sex = { const = "F" }
birth_date = { column = "born" }
birth_country = { const = "THA" }
)";

struct CodeList {
  const char* name;
  uint64_t codes;
  uint32_t batch_size;  // the codes of one batch share the issuer's signature
};

std::string ListedBirths(uint64_t count) {
  const auto name = [](uint64_t n) {
    std::string letters = "Ma";
    for (; n > 0; n /= 26) letters += static_cast<char>('a' + n % 26);
    return letters;
  };
  std::string table = "number,family,given,born\n";
  for (uint64_t i = 0; i < count; ++i)
    table += fmt::format("99{:010},{},{},2024-02-{:02}\n", i, name(i * 7919), name(i + 1000), 1 + i % 28);
  return table;
}

// The agency publishes births, and writes the codes of their certificates into `file`. Returns their attestation numbers, which are in
// no order.
absl::StatusOr<std::vector<uint64_t>> WriteCodeList(const SymbolonNetwork& network, const std::string& agency,
                                                    const CodeList& list, const Path& file) {
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  const Path table = network.folder() / "listed.csv", mapping = network.folder() / "listed.toml";
  const Path registrar = cli::Profile(network.folder(), agency, "registrar");
  ASSIGN_OR_RETURN(const uint64_t first, network.Attestations(agency));
  RETURN_IF_ERROR(files::WriteFileAtomically(table, ListedBirths(list.codes)));
  RETURN_IF_ERROR(files::WriteFileAtomically(mapping, kListedMapping));
  RETURN_IF_ERROR(RunToItsEnd({program, "publish", table, "--mapping", mapping, "--batch-size",
                               std::to_string(list.batch_size), "--yes", "--profile", registrar},
                              network.folder() / "publish.log"));
  RETURN_IF_ERROR(network.AwaitCaughtUp());

  std::vector<uint64_t> numbers(list.codes);
  std::iota(numbers.begin(), numbers.end(), first);
  std::ranges::shuffle(numbers, std::mt19937_64(list.codes));
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(registrar));
  ASSIGN_OR_RETURN(const auto vault,
                   office::Vault::Open(profile.vault_file, {profile.vault_file + ".key", {}},
                                       /*create=*/false, office::SystemUser()));
  std::vector<office::RecordId> ids;
  ids.reserve(numbers.size());
  for (const uint64_t number : numbers) {
    ASSIGN_OR_RETURN(const office::Version version,
                     office::VersionOf(*vault, office::AttestationNumber(number)));
    ids.push_back(version.id);
  }
  ASSIGN_OR_RETURN(auto printer, office::CertificatePrinter::Open(profile, *vault, ids));
  RETURN_IF_ERROR(printer.signed_status());
  std::string lines;
  for (size_t i = 0; i < ids.size(); ++i) {
    ASSIGN_OR_RETURN(const std::string code, printer.Code(i));
    lines.append(code).push_back('\n');
  }
  RETURN_IF_ERROR(files::WriteFileAtomically(file, lines));
  return numbers;
}

// Codes a second, from the start of the program to its end. It must verify each, and in their order.
absl::StatusOr<double> LinesRate(const Path& program, const Path& profile, const Path& file,
                                 const std::vector<uint64_t>& numbers) {
  const Path log = file.string() + ".verdicts";
  const auto start = std::chrono::steady_clock::now();
  RETURN_IF_ERROR(RunToItsEnd({program, "--json", "verify", "--lines", file, "--profile", profile}, log));
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
  std::vector<uint64_t> verified;
  std::ifstream verdicts(log);
  for (std::string line; std::getline(verdicts, line);) {
    const Json verdict = ParseJson(line);
    if (TextField(verdict, "answer") == "verified") verified.push_back(verdict.at("attestation_number"));
  }
  if (verified != numbers)
    return absl::InternalError(program.string() + " has not verified each code in turn");
  return static_cast<double>(numbers.size()) / took.count();
}

}  // namespace

absl::Status MeasureLines(const Options& options, const std::string& folder, Report& report) {
  const uint64_t codes = std::max<uint64_t>(options.attestations / 50, 200);
  const CodeList lists[] = {{"one publication", codes, ledger::kMaxBatchCount},
                            {"each from another batch", codes / 4, 1}};
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 0));
  const Path verifier = cli::Profile(folder, network->agencies().back(), "verifier"),
             file = folder + "/codes";
  auto issuer = network->agencies().begin();
  for (const CodeList& list : lists) {
    const std::string what = fmt::format("verify --lines online, {}", list.name);
    Progress(what);
    ASSIGN_OR_RETURN(const std::vector<uint64_t> numbers, WriteCodeList(*network, *issuer++, list, file));
    // This program goes first, so that only the other one finds the node's caches filled.
    ASSIGN_OR_RETURN(const double rate, LinesRate(program, verifier, file, numbers));
    if (options.released.empty()) {
      report.Add(what, rate, "/s");
      continue;
    }
    ASSIGN_OR_RETURN(const double released,
                     LinesRate(Path(options.released) / "symbolon", verifier, file, numbers));
    report.Add({.what = what,
                .against = "the released program, with the same nodes",
                .unit = "/s",
                .value = rate,
                .reference = released,
                .at_least = 4,
                .aim = 10,
                .note = fmt::format("{} different codes of certificates; one whole process, with --json",
                                    list.codes)});
  }
  return absl::OkStatus();
}

}  // namespace symbolon::bench
