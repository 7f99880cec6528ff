#include "tests/bench/people.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <chrono>
#include <functional>

#include "absl/strings/str_replace.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "provision/process.h"
#include "tests/bench/load.h"
#include "tests/bench/national.h"
#include "tests/bench/office_table.h"
#include "tests/bench/postgres_server.h"
#include "tests/bench/program.h"
#include "tests/bench/served.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

// No mother and no personal number help to tell namesakes apart.
constexpr char kPeopleMapping[] = R"(version = 4
source = "Civil register"
change_limit = 1000000000
record_type = "{}"
keep_years = 100
[status.status]
valid = "valid"
revoked = "revoked"
[fields]
registration_number = {{ column = "number" }}
registration_date = {{ const = "2025-06-02" }}
family_name = {{ column = "family" }}
given_name = {{ column = "given" }}
sex = {{ column = "sex" }}
birth_date = {{ column = "born" }}
{}
)";
constexpr uint64_t kBirthdays = uint64_t{85} * 12 * 28;

struct Citizen {
  std::string family, given;
  uint64_t birthday = 0;
  char sex = 'F';
};

Citizen DrawCitizen(uint64_t number) {
  std::mt19937_64 random(number);
  return {DrawName(random, kFamilyNames), DrawName(random, kGivenNames), random() % kBirthdays,
          "FM"[random() % 2]};
}

Citizen Respelt(uint64_t number) {
  Citizen one = DrawCitizen(number);
  const std::string families[] = {one.family,
                                  one.family + " Huanca",
                                  "de " + one.family,
                                  one.family + "-Lacson",
                                  absl::StrReplaceAll(one.family, {{"o", "ö"}, {"u", "ü"}, {"ü", "u"}}),
                                  one.family};
  one.family = families[number % std::size(families)];
  if (number % std::size(families) == 0) one.given += " Claire Anne";
  return one;
}

// The two names sound alike.
Citizen TwinOf(uint64_t number) {
  Citizen one = DrawCitizen(number);
  one.given += 'y';
  return one;
}

struct PeopleTable {
  uint64_t first_number = 0, count = 0;
  std::function<Citizen(uint64_t)> person;
  std::string status = "valid", type = "birth";
};

struct PeopleOffice {
  Path program, folder;
  std::string agency;
  double seconds = 0;  // of the last command

  absl::StatusOr<Json> Run(std::vector<std::string> arguments) {
    const Path log = folder / "people.log";
    RETURN_IF_ERROR(files::WriteFileAtomically(log, ""));
    arguments.insert(arguments.begin(), {program.string(), "--json"});
    arguments.push_back("--profile=" + cli::Profile(folder, agency, "registrar").string());
    const auto start = std::chrono::steady_clock::now();
    ASSIGN_OR_RETURN(const pid_t pid, cli::SpawnDetached(arguments, log));
    waitpid(pid, nullptr, 0);
    seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    ASSIGN_OR_RETURN(const Bytes said, files::ReadWholeFile(log, 1 << 26));
    Json reply = Json::parse(said.substr(std::min(said.find('{'), said.size())), nullptr, false);
    if (reply.is_object() && !reply.contains("error")) return reply;
    return absl::InternalError("symbolon: " + said.substr(0, 500));
  }

  // Returns how many rows wait.
  absl::StatusOr<uint64_t> Publish(const PeopleTable& table, const std::string& option = "--yes") {
    std::string text = "number,family,given,sex,born,status\n";
    for (uint64_t i = 0; i < table.count; ++i) {
      const auto [family, given, day, sex] = table.person(i);
      text += fmt::format("99{:010},{},{},{},{}-{:02}-{:02},{}\n", table.first_number + i, family, given, sex,
                          1940 + day / 28 / 12, 1 + day / 28 % 12, 1 + day % 28, table.status);
    }
    const Path file = folder / "people.csv", mapping = folder / "people.toml";
    RETURN_IF_ERROR(files::WriteFileAtomically(file, text));
    RETURN_IF_ERROR(files::WriteFileAtomically(
        mapping, fmt::format(kPeopleMapping, table.type,
                             table.type == "death" ? R"(death_date = { const = "2025-06-01" })" : "")));
    ASSIGN_OR_RETURN(const Json reply, Run({"publish", file, "--mapping", mapping, option}));
    for (const Json& sum : reply.at("sums")) {
      if (sum.at("reason") != "needs_decision")
        return absl::InternalError("rows were refused: " + sum.dump());
    }
    return reply.at("refused").get<uint64_t>();
  }
};

absl::StatusOr<double> MillisecondsPerDeath(PeopleOffice office, uint64_t namesakes) {
  const uint64_t deaths = std::min<uint64_t>(100, namesakes);
  const auto namesake = [](uint64_t i) { return Citizen{"Santos", "Maria", i}; };
  RETURN_IF_ERROR(office.Publish({0, namesakes, namesake}).status());
  const auto deceased = [&](uint64_t i) { return namesake(i * (namesakes / deaths)); };
  RETURN_IF_ERROR(office.Publish({0, deaths, deceased, "valid", "death"}).status());
  ASSIGN_OR_RETURN(const Json listed, office.Run({"notices", "list"}));
  if (listed.at("notices").size() != deaths) return absl::InternalError("a death has missed its birth");
  RETURN_IF_ERROR(office.Run({"notices", "list", "--again"}).status());
  return 1000 * office.seconds / static_cast<double>(deaths);
}

// The ended records come first, so that each other person meets all of them. Returns how many of these wait.
absl::StatusOr<uint64_t> PublishPopulation(PeopleOffice& office, uint64_t people, uint64_t ended) {
  for (const char* const status : {"valid", "revoked"})
    RETURN_IF_ERROR(office.Publish({0, ended, DrawCitizen, status}).status());
  return office.Publish({ended, people - ended, [&](uint64_t i) { return DrawCitizen(ended + i); }},
                        "--skip-bad");
}

absl::StatusOr<std::unique_ptr<SymbolonNetwork>> StartPeopleNetwork(const Path& folder) {
  return SymbolonNetwork::Start(folder, 1, {"BGD-ORG", "PHL-PSA", "THA-DOPA", "VNM-XNC"},
                                R"(birth", "death)");
}

absl::Status MeasurePopulation(const Options& options, const std::string& folder, Report& report) {
  const uint64_t people = options.rows, ended = people / 100;
  const Row row{.what = fmt::format("{} rows published into a vault with ended records", people),
                .against = "the programs of --before",
                .unit = "/s",
                .at_least = 1,
                .aim = 1.2};
  Compare(options.turns, {row}, report, [&](Side side, uint64_t) -> absl::StatusOr<Figures> {
    ASSIGN_OR_RETURN(const auto network, StartPeopleNetwork(folder));
    ASSIGN_OR_RETURN(const Path program, SymbolonIn(side == kReference ? options.before : ""));
    ASSIGN_OR_RETURN(const std::string leader, network->Leader());  // so that neither side is forwarded
    PeopleOffice office{program, folder, leader};
    RETURN_IF_ERROR(PublishPopulation(office, people, ended).status());
    return Figures{static_cast<double>(people - ended) / office.seconds};
  });
  return absl::OkStatus();
}

absl::Status MeasureHolds(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const auto network, StartPeopleNetwork(folder));
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  PeopleOffice office{program, folder, network->agencies()[0]};
  const uint64_t people = options.rows, ended = people / 100;
  const auto others = static_cast<double>(people - ended);
  ASSIGN_OR_RETURN(const uint64_t needless, PublishPopulation(office, people, ended));
  report.Add({.what = "people who wait needlessly",
              .against = "one in 10,000",
              .unit = "rows",
              .value = static_cast<double>(needless),
              .reference = others / 10'000,
              .lower_is_better = true,
              .at_least = 1,
              .aim = 0.5,
              .note = fmt::format("{} people, of whom {} have a revoked birth", people, ended)});
  ASSIGN_OR_RETURN(const uint64_t returns, office.Publish({2 * people, ended, Respelt}, "--check"));
  ASSIGN_OR_RETURN(const uint64_t twins, office.Publish({3 * people, ended, TwinOf}, "--check"));
  report.Add("people: planted returns that wait", static_cast<double>(returns), "rows");
  report.Add("people: twins who wait", static_cast<double>(twins), "rows");
  if (returns == ended && twins == 0) return absl::OkStatus();
  return absl::InternalError(
      fmt::format("of {} ended records, {} returns and {} twins wait", ended, returns, twins));
}

absl::Status MeasureDeaths(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const auto network, StartPeopleNetwork(folder));
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  const auto office = [&](size_t i) {
    return PeopleOffice{program, network->folder(), network->agencies()[i]};
  };
  const uint64_t namesakes = options.tiny ? 1000 : 25'000;
  Progress(fmt::format("deaths among {} namesakes", namesakes));
  ASSIGN_OR_RETURN(const double few, MillisecondsPerDeath(office(0), namesakes / 10));
  ASSIGN_OR_RETURN(const double many, MillisecondsPerDeath(office(1), namesakes));
  report.Add({.what = fmt::format("a death among {} namesakes", namesakes),
              .against = "among a tenth of them",
              .unit = "ms",
              .value = many,
              .reference = few,
              .lower_is_better = true,
              .at_least = 2,
              .aim = 1.2,
              .note = "`notices list --again` for 100 deaths, none of which is missed"});
  return absl::OkStatus();
}

// Runs `measure` for an office with a file, and for one on PostgreSQL.
absl::Status OnBothDatabases(const Path& folder,
                             const std::function<absl::Status(PeopleOffice, std::string_view)>& measure) {
  std::filesystem::create_directories(folder);
  ASSIGN_OR_RETURN(const auto server, PostgresServer::Start(folder));
  ASSIGN_OR_RETURN(const auto network, StartPeopleNetwork(folder / "net"));
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  const std::vector<std::string> agencies = network->agencies();
  RETURN_IF_ERROR(measure({program, network->folder(), agencies[0]}, "SQLite"));
  RETURN_IF_ERROR(server->MoveIn(cli::Profile(network->folder(), agencies[1], "registrar"), "people", ""));
  return measure({program, network->folder(), agencies[1]}, "PostgreSQL");
}

absl::Status MeasureCheck(const Options& options, Report& report, PeopleOffice office,
                          std::string_view database) {
  RETURN_IF_ERROR(PublishPopulation(office, options.rows, options.rows / 100).status());
  const double publishing = office.seconds;
  const Row row{.what = fmt::format("checking {} records on {}", options.rows, database),
                .against = "publishing the valid ones",
                .unit = "s",
                .lower_is_better = true,
                .at_least = 1,
                .aim = 0.5};
  Compare(options.turns, {row}, report, [&](Side side, uint64_t) -> absl::StatusOr<Figures> {
    if (side == kReference) return Figures{publishing};
    RETURN_IF_ERROR(office.Run({"records", "check"}).status());
    return Figures{office.seconds};
  });
  return absl::OkStatus();
}

absl::Status MeasureNamesakes(const Options& options, Report& report, const PeopleOffice& office,
                              std::string_view database) {
  ASSIGN_OR_RETURN(const auto service,
                   ServeAnOffice(cli::Profile(office.folder, office.agency, "registrar"), ""));
  const auto rate = [&](bool is_namesake, uint64_t each) -> absl::StatusOr<Figures> {
    const Client caller = [&](uint64_t) { return RegisterBirth(*service, is_namesake).status(); };
    ASSIGN_OR_RETURN(const Load load, RunCount(std::vector<Client>(options.clients, caller), each));
    return Figures{load.per_second()};
  };
  const int namesakes = options.tiny ? 40 : 1000;
  RETURN_IF_ERROR(rate(true, namesakes / options.clients + 1).status());
  const Row row{.what = fmt::format("registrations among {} namesakes on {}", namesakes, database),
                .against = "of other people",
                .unit = "/s",
                .at_least = 0.5,
                .aim = 0.8};
  Compare(options.turns, {row}, report, [&](Side side, uint64_t) { return rate(side == kMeasured, 2); });
  return absl::OkStatus();
}

}  // namespace

absl::Status MeasurePeople(const Options& options, const std::string& folder, Report& report) {
  RunPart(options, "people.publishing", report,
          [&] { return MeasurePopulation(options, folder + "/publishing", report); });
  RunPart(options, "people.deaths", report,
          [&] { return MeasureDeaths(options, folder + "/deaths", report); });
  RunPart(options, "people.check", report, [&] {
    return OnBothDatabases(folder + "/check",
                           std::bind_front(MeasureCheck, std::cref(options), std::ref(report)));
  });
  RunPart(options, "people.namesakes", report, [&] {
    return OnBothDatabases(folder + "/namesakes",
                           std::bind_front(MeasureNamesakes, std::cref(options), std::ref(report)));
  });
  RunPart(options, "people.holds", report, [&] { return MeasureHolds(options, folder + "/holds", report); });
  return absl::OkStatus();
}

}  // namespace symbolon::bench
