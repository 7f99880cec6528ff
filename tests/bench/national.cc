#include "tests/bench/national.h"

#include <fmt/format.h>

#include <array>
#include <atomic>
#include <random>

#include "base/status_macros.h"
#include "client/profile/profile.h"
#include "office/vault/vault.h"
#include "tests/bench/load.h"
#include "tests/bench/office.h"
#include "tests/bench/office_table.h"
#include "tests/bench/postgres_server.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/program.h"
#include "tests/bench/served.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

constexpr int kCallers = 32, kSearchTurns = 9;

absl::StatusOr<Load> RegisterSingly(Served& served, int callers, double seconds) {
  const Client caller = [&served](uint64_t) { return RegisterBirth(served).status(); };
  RETURN_IF_ERROR(caller(0));
  return RunSeconds(std::vector<Client>(callers, caller), seconds);
}

struct RegistrationMarks {
  std::string where, against;
  double rate = 1, wait = 1;
  int callers_of_reference = kCallers;
};

void CompareRegistrations(const Options& options, const std::array<Served*, 2>& services,
                          const RegistrationMarks& marks, Report& report) {
  const Row rate{.what = fmt::format("single registrations from {} callers, {}", kCallers, marks.where),
                 .against = marks.against,
                 .unit = "/s",
                 .at_least = marks.rate,
                 .aim = marks.rate};
  const Row wait{.what = "one registration of a lone caller, " + marks.where,
                 .against = marks.against,
                 .unit = "ms",
                 .lower_is_better = true,
                 .at_least = marks.wait,
                 .aim = marks.wait};
  Compare(options.turns, {rate, wait}, report, [&](Side side, uint64_t) -> absl::StatusOr<Figures> {
    const int callers = side == kMeasured ? kCallers : marks.callers_of_reference;
    ASSIGN_OR_RETURN(const Load together, RegisterSingly(*services[side], callers, options.turn_seconds));
    ASSIGN_OR_RETURN(const Load alone, RegisterSingly(*services[side], 1, options.turn_seconds / 4.0));
    return Figures{together.per_second(), alone.p50_ms};
  });
}

// Both sides have a follower as their node, because the leader's agency would have an advantage.
absl::StatusOr<std::array<std::string, 2>> TwoFollowers(const SymbolonNetwork& network) {
  ASSIGN_OR_RETURN(const std::string leader, network.Leader());
  std::vector<std::string> others = network.agencies();
  std::erase(others, leader);
  return std::array{others[0], others[1]};
}

absl::Status MeasureBesideSqlite(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 1));
  ASSIGN_OR_RETURN(const auto server, PostgresServer::Start(folder));
  ASSIGN_OR_RETURN(const auto agencies, TwoFollowers(*network));
  const auto profile = [&](Side side) { return cli::Profile(folder, agencies[side], "registrar"); };
  RETURN_IF_ERROR(server->MoveIn(profile(kMeasured), "vault"));
  const uint64_t rows = options.rows / options.turns;
  const Row row{.what = fmt::format("tables of {} rows into PostgreSQL", rows),
                .against = "into SQLite",
                .unit = "/s",
                .at_least = 0.5,
                .aim = 1};
  Compare(options.turns, {row}, report, [&](Side side, uint64_t turn) -> absl::StatusOr<Figures> {
    ASSIGN_OR_RETURN(const Publication done,
                     PublishBirths(*network, agencies[side], turn * rows, rows, rows));
    return Figures{done.rows_per_second};
  });
  RETURN_IF_ERROR(server->Settle("vault"));
  ASSIGN_OR_RETURN(const auto postgres, ServeAnOffice(profile(kMeasured)));
  ASSIGN_OR_RETURN(const auto sqlite, ServeAnOffice(profile(kReference)));
  CompareRegistrations(options, {postgres.get(), sqlite.get()}, {"PostgreSQL", "SQLite", 0.9, 1.5}, report);
  return absl::OkStatus();
}

absl::Status MeasureDistantDatabase(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 1));
  ASSIGN_OR_RETURN(const auto server, PostgresServer::Start(folder, std::chrono::milliseconds(2)));
  ASSIGN_OR_RETURN(const auto agencies, TwoFollowers(*network));
  std::array<std::unique_ptr<Served>, 2> services;
  for (const Side side : {kMeasured, kReference}) {
    const std::string programs = side == kReference ? options.before : "";
    const Path profile = cli::Profile(folder, agencies[side], "registrar");
    RETURN_IF_ERROR(server->MoveIn(profile, agencies[side], programs));
    ASSIGN_OR_RETURN(services[side], ServeAnOffice(profile, programs));
  }
  CompareRegistrations(options, {services[kMeasured].get(), services[kReference].get()},
                       {"2 ms from PostgreSQL", "the programs of --before", 10, 0.25}, report);
  return absl::OkStatus();
}

// Searches a second, for records drawn from the first `rows`. Each opens what it finds.
absl::StatusOr<double> SearchRate(office::Vault& vault, uint64_t rows, bool by_number,
                                  std::mt19937_64& random) {
  std::vector<std::string> searches;
  while (searches.size() < 200) {
    ASSIGN_OR_RETURN(const office::HeldRecord held,
                     vault.records().Record(office::kFirstRecord + random() % rows));
    std::string& words = searches.emplace_back(by_number ? held.number : "");
    for (const char* const name : {"family_name", "given_name"}) {
      if (!by_number)
        words += held.record.values[identity::FindSlot(*held.record.type, name)->number].value_or("") + " ";
    }
  }
  const Client search = [&](uint64_t i) -> absl::Status {
    ASSIGN_OR_RETURN(const std::vector<office::RecordId> found, vault.search().Find(searches[i], 20));
    return found.empty() ? absl::InternalError("a record was not found")
                         : vault.records().Record(found[0]).status();
  };
  ASSIGN_OR_RETURN(const Load load, RunCount({search}, searches.size()));
  return load.per_second();
}

absl::Status MeasureSearches(const std::array<Path, 2>& profiles, const std::array<uint64_t, 2>& rows,
                             Report& report) {
  std::array<std::unique_ptr<office::Vault>, 2> vaults;
  for (size_t i = 0; i < vaults.size(); ++i) {
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profiles[i]));
    ASSIGN_OR_RETURN(vaults[i], office::Vault::Open(VaultPlace(profile), {profile.vault_file + ".key", {}},
                                                    false, office::SystemUser()));
  }
  std::mt19937_64 random(rows[0]);
  for (const bool by_number : {true, false}) {
    std::array<std::vector<double>, 2> rates;
    for (int turn = 0; turn < 2 * kSearchTurns; ++turn) {
      ASSIGN_OR_RETURN(rates[turn % 2].emplace_back(),
                       SearchRate(*vaults[turn % 2], rows[turn % 2], by_number, random));
    }
    if (!by_number) {  // ten times as many people have each name
      for (size_t i = 0; i < rows.size(); ++i)
        report.Add(fmt::format("national: finding by name and opening, among {}", rows[i]), Median(rates[i]),
                   "/s");
      continue;
    }
    report.Add({.what = fmt::format("finding a record by its number and opening it, among {}", rows[1]),
                .against = fmt::format("among {}", rows[0]),
                .unit = "/s",
                .value = Median(rates[1]),
                .reference = Median(rates[0]),
                .at_least = 0.7,
                .aim = 1,
                .note = fmt::format("PostgreSQL, both in its cache; medians of {} turns", kSearchTurns)});
  }
  return absl::OkStatus();
}

absl::Status MeasureTenfold(const Options& options, const std::string& folder, Report& report) {
  const uint64_t rows = options.rows;
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 1));
  ASSIGN_OR_RETURN(const auto server, PostgresServer::Start(folder));
  const std::string &small = network->agencies()[0], &large = network->agencies()[1];
  const auto profile = [&](const std::string& agency) { return cli::Profile(folder, agency, "registrar"); };
  for (const std::string& agency : {small, large}) RETURN_IF_ERROR(server->MoveIn(profile(agency), agency));
  RETURN_IF_ERROR(PublishBirths(*network, small, 0, rows, rows).status());
  ASSIGN_OR_RETURN(const Publication tenfold, PublishBirths(*network, large, 0, 10 * rows, 10 * rows));
  // COPY leaves its pages out of the server's cache. Otherwise the disk would be measured, and only for the larger vault.
  for (const std::string& agency : {large, small}) {
    RETURN_IF_ERROR(
        server->Sql(agency,
                    "CREATE EXTENSION pg_prewarm; SELECT sum(pg_prewarm(oid)) FROM pg_class WHERE "
                    "relnamespace = 'public'::regnamespace AND relkind IN ('r', 'i')"));
  }
  RETURN_IF_ERROR(MeasureSearches({profile(small), profile(large)}, {rows, 10 * rows}, report));
  ASSIGN_OR_RETURN(const auto in_large, ServeAnOffice(profile(large)));
  ASSIGN_OR_RETURN(const auto in_small, ServeAnOffice(profile(small)));
  CompareRegistrations(options, {in_large.get(), in_small.get()},
                       {"ten times as many records", fmt::format("with {}", rows), 0.7, 1.3}, report);
  report.Add({.what = "memory of the service, with ten times as many records",
              .against = fmt::format("with {}", rows),
              .unit = "MiB",
              .value = static_cast<double>(MemoryOf(in_large->pid()).peak) / (1 << 20),
              .reference = static_cast<double>(MemoryOf(in_small->pid()).peak) / (1 << 20),
              .lower_is_better = true,
              .at_least = 1.2,
              .aim = 1,
              .note = "the peak of the process, after the registrations"});
  report.Add("national: rows of the tenfold table", tenfold.rows_per_second, "/s");
  report.Add("national: database for each record",
             static_cast<double>(DiskBytes(server->folder() + "/data/base")) / static_cast<double>(11 * rows),
             "bytes");
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::unique_ptr<Served>> ServeAnOffice(const Path& profile, const std::string& programs) {
  RETURN_IF_ERROR(AddOffices(profile, 1, programs));
  ASSIGN_OR_RETURN(
      const Finished made,
      RunSymbolon(profile, {"clerk", "token", "hospital", "--office=1", "--may=verify,publish,print"},
                  programs));
  auto served = std::make_unique<Served>(made.reply.value("token", ""));
  ASSIGN_OR_RETURN(const Path program, SymbolonIn(programs));
  RETURN_IF_ERROR(served->Start(profile, "--keep-years=100", program));
  return served;
}

absl::StatusOr<std::string> RegisterBirth(Served& served, bool is_namesake) {
  static std::atomic<uint64_t> count = 0;
  const uint64_t number = ++count;
  auto birth = DrawBirth(number);
  if (is_namesake) {
    birth["family_name"] = "Khatun";
    birth["given_name"] = "Fatema";
    birth["birth_date"] = "1990-01-01";
  }
  service::v1::PublishRequest request;
  request.set_idempotency_key(fmt::format("registration-{}", number));
  request.mutable_certificate()->set_without_pdf(true);
  request.mutable_record()->set_type("birth");
  request.mutable_record()->mutable_attributes()->insert(birth.begin(), birth.end());
  service::v1::RecordReply reply;
  RETURN_IF_ERROR(served.Call("/symbolon.service.v1.Registrar/Publish", request, reply));
  if (reply.code().empty()) return absl::InternalError("a registration has no code");
  return reply.code();
}

absl::Status MeasureNational(const Options& options, const std::string& folder, Report& report) {
  RunPart(options, "national.registrations", report,
          [&] { return MeasureBesideSqlite(options, folder + "/registrations", report); });
  RunPart(options, "national.distant", report,
          [&] { return MeasureDistantDatabase(options, folder + "/distant", report); });
  RunPart(options, "national.tenfold", report,
          [&] { return MeasureTenfold(options, folder + "/tenfold", report); });
  return absl::OkStatus();
}

}  // namespace symbolon::bench
