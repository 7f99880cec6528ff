#include "tests/bench/versions.h"

#include <array>

#include "base/status_macros.h"
#include "ledger/entries/batch_limits.h"
#include "tests/bench/national.h"
#include "tests/bench/office.h"
#include "tests/bench/postgres_server.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/program.h"
#include "tests/bench/served.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/test_batches.h"
#include "tests/bench/turns.h"
#include "tests/bench/verifiers.h"

namespace symbolon::bench {
namespace {

// Many short turns cancel more of a machine's drift than a few long ones.
constexpr double kShortTurnSeconds = 0.25;

// The programs of one version, and their running network. Each measurement returns a rate.
class Installation {
 public:
  absl::Status Start(const Path& folder, const std::string& programs, int clients) {
    programs_ = programs;
    ASSIGN_OR_RETURN(network_, SymbolonNetwork::StartRecommended(folder, clients));
    RETURN_IF_ERROR(network_->RestartWith(programs));
    ASSIGN_OR_RETURN(const std::string leader, network_->Leader());
    followers_ = network_->agencies();
    std::erase(followers_, leader);
    for (const Issuer& issuer : network_->issuers()) {
      ASSIGN_OR_RETURN(writers_.emplace_back(), network_->Connect(issuer.agency, "registrar"));
    }
    ASSIGN_OR_RETURN(verifiers_, Verifiers::Connect(*network_, followers_[0], clients));
    return absl::OkStatus();
  }

  // So many clients each send `each` batches of `count` attestations.
  absl::StatusOr<double> Write(size_t writers, uint64_t each, uint32_t count) {
    std::atomic<uint64_t> again = 0;
    std::vector<Client> clients;
    for (size_t i = 0; i < std::min(writers, writers_.size()); ++i) {
      ASSIGN_OR_RETURN(auto batches,
                       MakeBatches(network_->issuers()[i], network_->trust().network(), each, count));
      clients.emplace_back(
          [&, i, batches = std::move(batches)](uint64_t n) { return Send(*writers_[i], batches[n], again); });
    }
    ASSIGN_OR_RETURN(const Load load, RunCount(clients, each));
    RETURN_IF_ERROR(network_->AwaitCaughtUp());
    return load.per_second() * count;
  }

  absl::StatusOr<double> VerifyAtNode() {
    ASSIGN_OR_RETURN(const uint64_t attestations, network_->Attestations(followers_[0]));
    ASSIGN_OR_RETURN(const Load load, verifiers_->Ask(attestations, kShortTurnSeconds));
    return load.per_second();
  }

  // Returns the answers for each second of the node's processor time.
  absl::StatusOr<double> StreamAtNode(uint64_t each) {
    ASSIGN_OR_RETURN(const uint64_t attestations, network_->Attestations(followers_[0]));
    ASSIGN_OR_RETURN(const pid_t node, network_->Pid(followers_[0]));
    const double before = CpuSeconds(node);
    ASSIGN_OR_RETURN(const uint64_t answers, verifiers_->AskInStreams(attestations, each));
    return static_cast<double>(answers) / (CpuSeconds(node) - before);
  }

  absl::StatusOr<double> LargestPeakMiB() const {
    ASSIGN_OR_RETURN(const std::vector<pid_t> nodes, network_->Pids());
    return static_cast<double>(LargestMemory(nodes).peak) / (1 << 20);
  }

  absl::StatusOr<double> Audit() {
    const Path profile = cli::Profile(network_->folder(), followers_[0], "auditor");
    ASSIGN_OR_RETURN(const Finished done, RunSymbolon(profile, {"audit", "--full"}, programs_));
    return 1000 * done.reply.value("attestations", 0.0) / done.ms;
  }

  absl::StatusOr<double> Publish(uint64_t rows) {
    ASSIGN_OR_RETURN(const Publication done,
                     PublishBirths(*network_, followers_[0], published_, rows, rows, programs_));
    published_ += rows;
    return done.rows_per_second;
  }

  absl::Status StartService(PostgresServer& server) {
    const Path profile = cli::Profile(network_->folder(), followers_[1], "registrar");
    RETURN_IF_ERROR(server.MoveIn(profile, network_->folder().filename(), programs_));
    ASSIGN_OR_RETURN(service_, ServeAnOffice(profile, programs_));
    ASSIGN_OR_RETURN(*paper_.mutable_code(), RegisterBirth(*service_));
    return absl::OkStatus();
  }

  absl::StatusOr<double> Register(int callers) {
    const Client caller = [this](uint64_t) { return RegisterBirth(*service_).status(); };
    ASSIGN_OR_RETURN(const Load load, RunCount(std::vector<Client>(callers, caller), 3));
    return load.per_second();
  }

  absl::StatusOr<double> VerifyAtService() {
    const Client caller = [this](uint64_t) {
      service::v1::Verdict verdict;
      RETURN_IF_ERROR(service_->Call("/symbolon.service.v1.Verifier/Verify", paper_, verdict));
      return verdict.verified() ? absl::OkStatus() : absl::InternalError(verdict.reason());
    };
    ASSIGN_OR_RETURN(const Load load, RunSeconds(std::vector<Client>(4, caller), kShortTurnSeconds));
    return load.per_second();
  }

 private:
  std::string programs_;
  std::unique_ptr<SymbolonNetwork> network_;
  std::vector<std::string> followers_;
  std::vector<std::unique_ptr<api::Client>> writers_;  // one for each issuer
  std::unique_ptr<Verifiers> verifiers_;
  uint64_t published_ = 0;
  std::unique_ptr<Served> service_;
  service::v1::VerifyRequest paper_;
};

struct BothVersions {
  absl::Status Start(const std::string& folder) {
    std::filesystem::create_directories(folder);
    RETURN_IF_ERROR(sides[kMeasured].Start(folder + "/these", "", options.clients));
    return sides[kReference].Start(folder + "/before", options.before, options.clients);
  }

  // `weight` multiplies the number of turns.
  void Measure(const char* what, uint64_t weight, auto measure, auto... arguments) {
    const Row row{
        .what = what, .against = "the programs of --before", .unit = "/s", .at_least = 0.95, .aim = 1};
    Compare(options.turns * weight, {row}, report, [&](Side side, uint64_t) -> absl::StatusOr<Figures> {
      ASSIGN_OR_RETURN(const double rate, (sides[side].*measure)(arguments...));
      return Figures{rate};
    });
  }

  const Options& options;
  Report& report;
  std::array<Installation, 2> sides{};
};

absl::Status CompareLedgers(const Options& options, const std::string& folder, Report& report) {
  BothVersions both{options, report};
  RETURN_IF_ERROR(both.Start(folder));
  both.Measure("writes of single attestations", 8, &Installation::Write, options.clients, 3, 1);
  both.Measure("attestations in batches", 4, &Installation::Write, 4, 1, ledger::kMaxBatchCount);
  both.Measure("verifications at a node", 8, &Installation::VerifyAtNode);
  both.Measure("attestations that an audit replays", 4, &Installation::Audit);
  return absl::OkStatus();
}

absl::Status CompareLargeLedgers(const Options& options, const std::string& folder, Report& report) {
  BothVersions both{options, report};
  RETURN_IF_ERROR(both.Start(folder));
  constexpr uint64_t kWeight = 4, kWriters = 8;
  const uint64_t each =
      options.attestations / (options.turns * kWeight * kWriters * ledger::kMaxBatchCount) + 1;
  both.Measure("attestations in batches, while the ledger fills", kWeight, &Installation::Write, kWriters,
               each, ledger::kMaxBatchCount);
  both.Measure("answers of VerifyMany, by the node's processor time", kWeight, &Installation::StreamAtNode,
               1);
  both.Measure("verifications at a node of that ledger", kWeight, &Installation::VerifyAtNode);
  ASSIGN_OR_RETURN(const double memory, both.sides[kMeasured].LargestPeakMiB());
  ASSIGN_OR_RETURN(const double memory_before, both.sides[kReference].LargestPeakMiB());
  report.Add({.what = "peak memory of the largest node after all that",
              .against = "the programs of --before",
              .unit = "MiB",
              .value = memory,
              .reference = memory_before,
              .lower_is_better = true,
              .at_least = 1.15,
              .aim = 1});
  return absl::OkStatus();
}

// These need networks of their own, because an office refuses to work beside attestations that its vault lacks.
absl::Status CompareOffices(const Options& options, const std::string& folder, Report& report) {
  std::filesystem::create_directories(folder);
  ASSIGN_OR_RETURN(const auto server, PostgresServer::Start(folder));
  BothVersions both{options, report};
  RETURN_IF_ERROR(both.Start(folder));
  both.Measure("published rows", 4, &Installation::Publish, std::min<uint64_t>(options.rows, 10'000));
  for (Installation& side : both.sides) RETURN_IF_ERROR(side.StartService(*server));
  both.Measure("registrations on PostgreSQL", 8, &Installation::Register, options.clients);
  both.Measure("verifications at the service", 8, &Installation::VerifyAtService);
  return absl::OkStatus();
}

}  // namespace

absl::Status MeasureVersions(const Options& options, const std::string& folder, Report& report) {
  RunPart(options, "versions.ledger", report,
          [&] { return CompareLedgers(options, folder + "/ledger", report); });
  RunPart(options, "versions.large", report,
          [&] { return CompareLargeLedgers(options, folder + "/large", report); });
  RunPart(options, "versions.office", report,
          [&] { return CompareOffices(options, folder + "/office", report); });
  return absl::OkStatus();
}

}  // namespace symbolon::bench
