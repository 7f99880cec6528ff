#include "tests/bench/travellers.h"

#include <fmt/format.h>

#include <chrono>

#include "base/status_macros.h"
#include "cli/commands/program.h"
#include "client/verify/paper_checker.h"
#include "client/visas/visa_query.h"
#include "files/atomic_file.h"
#include "tests/bench/load.h"
#include "tests/bench/served.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

constexpr const char* kStates[] = {"THA", "PHL", "VNM", "BGD", "KEN"};
constexpr int kRegistered = 1000;

constexpr char kPassportMapping[] = R"(version = 4
source = "Passport office"
record_type = "travel_document"
keep_years = 20
[fields]
mrz = { columns = ["line1", "line2"], join = "\n" }
mrz_format = { const = "td3" }
document_code = { const = "P" }
issuing_state = { column = "state" }
document_number = { column = "number" }
family_name = { column = "family" }
given_name = { column = "given" }
sex = { column = "sex" }
birth_date = { column = "born" }
expiry_date = { column = "expires" }
)";

std::string OfficeOf(const std::string& state) {
  return state + "-PASS";
}

std::string PassportNumber(int i) {
  return fmt::format("X{:08}", i + 1);
}

// Doc 9303-3 section 4.9.
std::string WithCheckDigit(const std::string& field) {
  constexpr int kWeights[] = {7, 3, 1};
  int sum = 0;
  for (size_t i = 0; i < field.size(); ++i)
    sum += kWeights[i % 3] * (field[i] == '<' ? 0 : field[i] >= 'A' ? field[i] - 'A' + 10 : field[i] - '0');
  return field + std::to_string(sum % 10);
}

std::string PassportTable(const std::string& state) {
  std::string table = "line1,line2,state,number,family,given,sex,born,expires\n";
  for (int i = 0; i < kRegistered; ++i) {
    const std::string number = WithCheckDigit(PassportNumber(i)), born = WithCheckDigit("800102"),
                      rest = WithCheckDigit("500102") + WithCheckDigit(std::string(14, '<'));
    table += fmt::format("{:<<44},{}{}{}F{}{},{},{},Specimen,Ann,F,1980-01-02,2050-01-02\n",
                         fmt::format("P<{}SPECIMEN<<ANN", state), number, state, born, rest,
                         WithCheckDigit(fmt::format("{}{}{}", number, born, rest)).back(), state,
                         PassportNumber(i));
  }
  return table;
}

// The first passport of each state is revoked, and the last is not registered.
std::vector<passports::Passport> PassportsAboard(int per_state) {
  std::vector<passports::Passport> all;
  for (int i = 0; i < per_state; ++i) {
    for (const char* state : kStates)
      all.push_back({state, PassportNumber(i + 1 == per_state ? kRegistered : i)});
  }
  return all;
}

std::string PassengerList(const std::vector<passports::Passport>& aboard) {
  std::string text = "UNB+UNOA:4+AIR+GOV+260301:0900+1'UNH+1+PAXLST:D:05B:UN:IATA'BGM+745'TDT+20+ZZ10'\n";
  for (const passports::Passport& one : aboard) {
    text +=
        fmt::format("NAD+FL+++SPECIMEN:ANN'DTM+329:800102'NAT+2+{0}'DOC+P+{1}'DTM+36:500102'LOC+91+{0}'\n",
                    one.issuing_state, one.number);
  }
  return text + fmt::format("CNT+42:{}'UNT+{}+1'UNZ+1+1'", aboard.size(), 6 * aboard.size() + 5);
}

// The last object that the command says.
absl::StatusOr<Json> AskAtBorder(const std::vector<std::string>& arguments, int expected_exit = kOk) {
  Json last;
  const int exit = cli::RunProgram(arguments, {.take = [&](const Json& object) { last = object; }});
  if (exit == expected_exit) return last;
  return absl::InternalError(
      fmt::format("{}: exit code {}: {}", arguments[0], exit, last.dump().substr(0, 500)));
}

absl::Status IssuePassports(const std::string& folder, const std::string& state) {
  const std::string profile = "--profile=" + cli::Profile(folder, OfficeOf(state), "registrar").string();
  const std::string steward =
      "--steward=" + (cli::StewardDir(folder, OfficeOf(state)) / "steward.toml").string();
  const std::string table = folder + "/passports.csv", mapping = folder + "/passports.toml";
  RETURN_IF_ERROR(files::WriteFileAtomically(table, PassportTable(state)));
  RETURN_IF_ERROR(files::WriteFileAtomically(mapping, kPassportMapping));
  RETURN_IF_ERROR(AskAtBorder({"member", "lookup-keys", profile, steward,
                               "--budget=all:travel_document:all:border:100000"})
                      .status());
  RETURN_IF_ERROR(AskAtBorder({"publish", table, "--mapping=" + mapping, "--yes", profile}).status());
  return AskAtBorder({"records", "revoke", PassportNumber(0), "--yes", profile}).status();
}

absl::StatusOr<double> OneByOne(const std::string& profile, const std::vector<passports::Passport>& aboard) {
  PaperChecker checker({.profile = profile}, NoNote);
  // One passport of each state opens the connections.
  RETURN_IF_ERROR(
      checker.CheckPassports({aboard.begin(), aboard.begin() + std::ssize(kStates)}, {}).status());
  const auto start = std::chrono::steady_clock::now();
  for (const passports::Passport& one : aboard) {
    ASSIGN_OR_RETURN(const std::vector<passports::Finding> findings, checker.CheckPassports({one}, {}));
    if (findings[0].outcome == passports::Outcome::kNotAsked) return absl::InternalError(findings[0].detail);
  }
  return SecondsSince(start);
}

std::string BirthDateOfVisa(size_t i) {
  return fmt::format("{}-{:02}-{:02}", 1930 + i % 89, 1 + i % 11, 1 + i % 27);
}

// It has a visa for each foreigner aboard, and others up to `count`.
std::string VisaTable(const std::vector<passports::Passport>& aboard, size_t count) {
  std::string table =
      "visa_number,family_name,given_name,sex,birth_date,passport_state,passport_number,valid_from,expiry_"
      "date,entries,stay_days\n";
  for (size_t i = 0; i < count; ++i) {
    const bool is_aboard = i < aboard.size();
    table += fmt::format("EV{},Specimen,Ann,F,{},{},{},2026-01-01,2049-12-31,single,30\n", 1'000'000 + i,
                         is_aboard ? "1980-01-02" : BirthDateOfVisa(i),
                         is_aboard ? aboard[i].issuing_state : "FRA",
                         is_aboard ? aboard[i].number : PassportNumber(static_cast<int>(i)));
  }
  return table;
}

// Issues the visas, starts the issuer's service, and names it in the post's profile.
absl::Status ServeVisas(const std::string& folder, const std::string& state, const std::string& rows,
                        const std::string& post, Served& service) {
  const std::string office = cli::Profile(folder, OfficeOf(state), "registrar"),
                    profile = "--profile=" + office;
  const std::string stem = folder + "/visas-" + state, table = stem + ".csv", mapping = stem + ".toml";
  RETURN_IF_ERROR(files::WriteFileAtomically(table, rows));
  RETURN_IF_ERROR(
      AskAtBorder({"publish", table, "--propose=" + mapping, "--keep-years=20", profile}).status());
  RETURN_IF_ERROR(AskAtBorder({"publish", table, "--mapping=" + mapping, "--yes", profile}).status());
  ASSIGN_OR_RETURN(const Json made,
                   AskAtBorder({"clerk", "token", "post", "--may=visas", "--quota=1000000", profile}));
  RETURN_IF_ERROR(files::WriteFileAtomically(stem + ".token", made.value("token", ""), 0600));
  RETURN_IF_ERROR(service.Start(office, "--keep-years=20"));
  ASSIGN_OR_RETURN(const Bytes settings, files::ReadWholeFile(post, 1 << 16));
  return files::WriteFileAtomically(post, fmt::format("{}\n[visas.{}]\nurl = '{}'\ntoken_file = '{}.token'\n",
                                                      settings, state, service.url(), stem));
}

// It asks about `count` rows of VisaTable from `first` on, or as often about the first of them.
absl::Status MeasureCopiesOfPassport(const Options& options, const std::string& post,
                                     const std::string& state, size_t first, size_t count, Report& report) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(post));
  const auto ask = [&](bool copies) -> absl::StatusOr<Figures> {
    std::vector<visas::VisaQuery> queries;
    for (size_t i = first; i < first + count; ++i) {
      const size_t asked = copies ? first : i;
      queries.push_back({"FRA", PassportNumber(static_cast<int>(asked)), BirthDateOfVisa(asked)});
    }
    const auto start = std::chrono::steady_clock::now();
    ASSIGN_OR_RETURN(const auto answers,
                     visas::AskVisaService(profile.visa_services.at(state), state, queries, ""));
    if (std::ranges::count(answers, visas::kValid, &visas::VisaAnswer::answer) != std::ssize(queries))
      return absl::InternalError("a passport has no valid visa");
    return Figures{SecondsSince(start)};
  };
  const Row row{.what = fmt::format("the visas of {} copies of one passport", count),
                .against = "as many different passports",
                .unit = "s",
                .lower_is_better = true,
                .at_least = 1,
                .aim = 1,
                .note = "one call of the issuer's service over HTTP"};
  Compare(options.turns, {row}, report, [&](Side side, uint64_t) { return ask(side == kMeasured); });
  return absl::OkStatus();
}

absl::Status MeasureListWithVisas(const Options& options, const std::string& folder, const std::string& post,
                                  const std::vector<passports::Passport>& aboard, Report& report) {
  const std::string few = kStates[1], many = kStates[2];
  const size_t issued = options.tiny ? aboard.size() : 10'000;
  Served of_few, of_many;
  RETURN_IF_ERROR(ServeVisas(folder, few, VisaTable(aboard, issued), post, of_few));
  RETURN_IF_ERROR(ServeVisas(folder, many, VisaTable(aboard, 10 * issued), post, of_many));
  const auto check = [&](const std::string& destination) -> absl::StatusOr<Figures> {
    std::vector<std::string> command = {"travellers", folder + "/list.edi", "--yes", "--profile=" + post};
    if (!destination.empty()) command.push_back("--visa-for=" + destination);
    const auto start = std::chrono::steady_clock::now();
    ASSIGN_OR_RETURN(const Json said, AskAtBorder(command, kNotVerified));
    const size_t foreigners = aboard.size() - aboard.size() / std::size(kStates);
    if (said.at("answers").at("not_checked") != 0 ||
        (!destination.empty() && said.at("visas").at("valid") != foreigners))
      return absl::InternalError("wrong answers about visas: " + said.value("visas", Json()).dump());
    return Figures{SecondsSince(start)};
  };
  Row row{.what = fmt::format("that list with its visas, among {}", issued),
          .against = "the list without visas",
          .unit = "s",
          .lower_is_better = true,
          .at_least = 1.5,
          .aim = 1.5,
          .note = "the issuer's service answers over HTTP"};
  Compare(options.turns, {row}, report,
          [&](Side side, uint64_t) { return check(side == kMeasured ? few : ""); });
  row.against = std::exchange(row.what, "that list among ten times the visas");
  row.at_least = row.aim = 1.3;
  Compare(options.turns, {row}, report,
          [&](Side side, uint64_t) { return check(side == kMeasured ? many : few); });
  const size_t count = options.tiny ? aboard.size() : visas::kMostQueriesInCall;
  return MeasureCopiesOfPassport(options, post, many, aboard.size(), count, report);
}

}  // namespace

absl::Status MeasureTravellers(const Options& options, const std::string& folder, Report& report) {
  std::vector<std::string> offices;
  for (const char* state : kStates) offices.push_back(OfficeOf(state));
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 0, offices, "travel_document"));
  for (const char* state : kStates) RETURN_IF_ERROR(IssuePassports(folder, state));
  const std::string profile = cli::Profile(folder, offices[0], "verifier").string(),
                    list = folder + "/list.edi";
  // The post's node has all of it after this.
  RETURN_IF_ERROR(AskAtBorder({"status", "1", "--linearizable", "--profile=" + profile}).status());
  const std::vector<passports::Passport> aboard = PassportsAboard(options.tiny ? 3 : 100);
  RETURN_IF_ERROR(files::WriteFileAtomically(list, PassengerList(aboard)));

  const auto start = std::chrono::steady_clock::now();
  ASSIGN_OR_RETURN(const Json said,
                   AskAtBorder({"travellers", list, "--yes", "--profile=" + profile}, kNotVerified));
  const double seconds = SecondsSince(start);
  const size_t states = std::size(kStates);
  const Json expected = {{"not_valid", states},
                         {"not_found", states},
                         {"expired", 0},
                         {"not_checked", 0},
                         {"number_matches", aboard.size() - 2 * states}};
  if (said.at("answers") != expected)
    return absl::InternalError("wrong answers: " + said.at("answers").dump());
  ASSIGN_OR_RETURN(const double one_by_one, OneByOne(profile, aboard));
  report.Add({.what = fmt::format("a list of {} travellers from five states", aboard.size()),
              .against = "the same passports one by one, on open connections",
              .unit = "s",
              .value = seconds,
              .reference = one_by_one,
              .lower_is_better = true,
              .at_least = 1,
              .aim = 0.5,
              .note = "five nodes; from the PAXLST file to the report, with connecting"});
  return MeasureListWithVisas(options, folder, profile, aboard, report);
}

}  // namespace symbolon::bench
