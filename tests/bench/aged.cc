#include "tests/bench/aged.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <ctime>
#include <thread>

#include "app/admin/periodic_tasks.h"
#include "app/tasks/queue.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "provision/process.h"
#include "provision/up.h"
#include "tests/bench/aged_state.h"
#include "tests/bench/busy_office.h"
#include "tests/bench/office_table.h"
#include "tests/bench/postgres_server.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/program.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

constexpr uint64_t kFirstNewPerson = 1'000'000'000, kLargestOffice = 1;
constexpr uint64_t kShortTurns = 3;  // What takes milliseconds gets so many times the turns.

Row AgedRow(const std::string& what, const char* unit = "ms") {
  return {.what = "aged: " + what,
          .against = "at a tenth of the age",
          .unit = unit,
          .lower_is_better = true,
          .at_least = 1.3,
          .aim = 1.1};
}

std::vector<Row> TimeAndMemory(const std::string& what) {
  return {AgedRow(what), AgedRow(what + ", peak memory", "MiB")};
}

double PeakMib(pid_t pid) {
  return static_cast<double>(MemoryOf(pid).peak) / (1 << 20);
}

// CpuSeconds is too coarse for an idle process.
double ExactCpuMs(pid_t pid) {
  clockid_t clock = 0;
  timespec used{};
  if (clock_getcpuclockid(pid, &clock) == 0) clock_gettime(clock, &used);
  return absl::ToDoubleMilliseconds(absl::DurationFromTimespec(used));
}

absl::Status RepeatUntilOk(const std::function<absl::Status()>& attempt) {
  const auto start = std::chrono::steady_clock::now();
  while (true) {
    absl::Status status = attempt();
    if (status.ok() || Interrupted() || SecondsSince(start) > 60) return status;
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
}

absl::Status AwaitInLog(const Path& log, const std::string& text) {
  return RepeatUntilOk([&] {
    const Bytes said = files::ReadWholeFile(log, 1 << 20).value_or("");
    return said.find(text) != Bytes::npos ? absl::OkStatus()
                                          : absl::UnavailableError("it has not started: " + said);
  });
}

// The only node and all its clients were copied together while they stood still, so nobody holds a promise that the copy lacks.
absl::Status StartCopiedNetwork(const Path& folder) {
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolond"));
  const Path log = cli::LogIn(cli::NodeDir(folder, kAgedAgency));
  std::filesystem::remove(log);
  RETURN_IF_ERROR(
      cli::SpawnDetached({program, "--config", cli::NodeConfig(folder, kAgedAgency), "--moved"}, log)
          .status());
  RETURN_IF_ERROR(AwaitInLog(log, "started"));
  return cli::NetworkUp(folder).status();
}

absl::StatusOr<pid_t> NodeOf(const AgedState& state) {
  const std::vector<pid_t> pids = cli::NodeProcesses(cli::NodeConfig(state.folder(), kAgedAgency));
  if (pids.empty()) return absl::UnavailableError("the node has ended");
  return pids[0];
}

absl::Status FindsNobody(const AgedState& state) {
  ASSIGN_OR_RETURN(const Finished asked,
                   RunSymbolon(state.profile("verifier"),
                               {"lookup", "family_name=Nobody", "given_name=Known", "birth_date=2001-02-03",
                                "sex=F", "--issuer", kAgedAgency, "--type=birth", "--by=no_place",
                                "--purpose=registration", "--exact"},
                               "", kNotVerified));
  return asked.reply.at("issuers").at(0).contains("incomplete")
             ? absl::UnavailableError("look-ups are incomplete")
             : absl::OkStatus();
}

absl::StatusOr<Figures> RestartNode(const AgedState& state, bool kills) {
  RETURN_IF_ERROR((kills ? cli::KillNode : cli::StopNode)(state.folder(), kAgedAgency));
  const Path log = cli::LogIn(cli::NodeDir(state.folder(), kAgedAgency));
  std::filesystem::remove(log);
  const auto start = std::chrono::steady_clock::now();
  RETURN_IF_ERROR(cli::StartNode(state.folder(), kAgedAgency));
  RETURN_IF_ERROR(AwaitInLog(log, "started"));  // A client that comes too early pauses before it tries again.
  RETURN_IF_ERROR(RepeatUntilOk([&] { return FindsNobody(state); }));
  const double ms = 1000 * SecondsSince(start);
  ASSIGN_OR_RETURN(const pid_t node, NodeOf(state));
  return Figures{ms, PeakMib(node)};
}

// Every periodic task runs once as soon as a server has started.
absl::StatusOr<Figures> StartServer(const AgedState& state, bool is_desk, uint64_t idle_seconds) {
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  ASSIGN_OR_RETURN(const pid_t node, NodeOf(state));
  std::vector<std::string> words = {"serve", "--http=127.0.0.1:0", "--token-file", state.folder() / "tokens"};
  if (is_desk) words = {"desk", "--listen=127.0.0.1:0", "--no-browser"};
  words.insert(words.begin(), program);
  words.push_back("--profile=" + state.profile().string());
  const Path log = state.folder() / "server.log";
  std::filesystem::remove(log);
  const double node_before = ExactCpuMs(node);
  const auto start = std::chrono::steady_clock::now();
  ASSIGN_OR_RETURN(const pid_t server, cli::SpawnDetached(words, log));
  const absl::Cleanup end = [&] { cli::EndProcess(server, 5000).IgnoreError(); };
  RETURN_IF_ERROR(AwaitInLog(log, "127.0.0.1:"));
  const double ms = 1000 * SecondsSince(start);
  std::this_thread::sleep_for(std::chrono::seconds(idle_seconds));
  if (PeakMib(server) == 0) return absl::InternalError("the server has ended");
  return Figures{ms, PeakMib(server), ExactCpuMs(server) + ExactCpuMs(node) - node_before};
}

class AgedPair {
 public:
  AgedPair(const Options& options, const Path& folder, Report& report)
      : options_(options),
        report_(report),
        states_{{folder / kAgedFolders[kMeasured], kFirstNewPerson},
                {folder / kAgedFolders[kReference], kFirstNewPerson}} {}

  absl::Status Open(const PostgresServer* server) {
    for (AgedState& state : states_) {
      const std::string name = state.folder().filename();
      RETURN_IF_ERROR(StartCopiedNetwork(state.folder()));
      if (server != nullptr) {
        RETURN_IF_ERROR(server->MoveIn(state.profile(), name));
        RETURN_IF_ERROR(server->Settle(name));
      }
      RETURN_IF_ERROR(state.application().Unlock(nullptr));
      ASSIGN_OR_RETURN(const uint64_t entries, state.Entries());
      report_.Add("aged: ledger of the " + name + " state", static_cast<double>(entries), "entries");
    }
    return absl::OkStatus();
  }

  absl::Status Pages() {
    TimeCall("tasks summary", Json::object(), kLargestOffice);
    TimeCommand({"records", "waiting", "--office=1"});
    TimeCall("log show", {{"act", "erase"}});  // It is so rare that no page of results fills up.
    TimeCommand({"log", "show", "--act=erase"});
    const auto person = DrawBirth(0);
    TimeCommand({"records", "find", person.at("family_name"), "--born", person.at("birth_date")});
    RETURN_IF_ERROR(RegisterSubjects());
    TimeOnSubjects("records suspend", {{"yes", true}});
    TimeOnSubjects("records reinstate", {{"yes", true}});
    Measure(options_.turns, TimeAndMemory("`records suspend`"), [&](Side side, uint64_t turn) {
      return Command(states_[side].profile(),
                     {"records", "suspend", "--yes", fmt::format("--attestation={}", subjects_[side][turn])});
    });
    return absl::OkStatus();
  }

  absl::Status Operations() {
    for (const char* name : {"records waiting", "records publications", "records retention", "notices list",
                             "clerk requests", "log show", "log unusual"})
      TimeCall(name, Json::object());
    const auto person = DrawBirth(0);
    TimeCall("records find", {{"words", {person.at("registration_number")}}});
    TimeCall("records find", {{"words", Json::array({person.at("family_name"), person.at("given_name")})}});
    Time("a birth",
         [&](Side side, uint64_t) { return states_[side].RegisterBirth(kLargestOffice).status(); });
    Time("a death and its confirmation",
         [&](Side side, uint64_t) { return states_[side].RegisterDeath(/*as_desk=*/true); });
    RETURN_IF_ERROR(RegisterSubjects());
    TimeOnSubjects("records show", {{"history", true}});
    TimeOnSubjects("records export", {{"out", "credential.txt"}});
    TimeOnSubjects("records restrict", Json::object());
    TimeOnSubjects("records unrestrict", Json::object());
    TimeOnSubjects("records correct", {{"set", {"registration_date=2024-03-02"}}, {"yes", true}});
    for (const char* name : {"records reissue", "records revoke", "records erase"})
      TimeOnSubjects(name, {{"yes", true}});
    return absl::OkStatus();
  }

  absl::Status Upkeep() {
    // Without the reply of an earlier run, so that this is the pass over everything.
    TimeTask(app::TagNewRecords());
    TimeTask(app::RenewStatusLists());
    TimeTask(app::ExchangeDueNotices());
    TimeCommand({"sync"});
    TimeServer(/*is_desk=*/false);
    return absl::OkStatus();
  }

  absl::Status Starts() {
    TimeServer(/*is_desk=*/true);
    TimeCommand({"clerk", "offices"});
    TimeCommand({"records", "tag"});
    TimeCommand({"signer", "lists"});
    return absl::OkStatus();
  }

  absl::Status Audit() {
    const uint64_t entries = options_.tiny ? 50 : 1000;
    for (AgedState& state : states_) {
      ASSIGN_OR_RETURN(const Figures whole,
                       Command(state.profile("auditor"), {"audit", "--state", state.folder() / "yesterday"}));
      report_.Add("aged: first audit of the " + state.folder().filename().string() + " state", whole[0],
                  "ms");
      for (uint64_t i = 0; i < entries / AgedState::kEntriesOfADay; ++i) RETURN_IF_ERROR(state.LiveOneDay());
    }
    Measure(options_.turns, TimeAndMemory(fmt::format("an audit of {} new entries", entries)),
            [&](Side side, uint64_t) -> absl::StatusOr<Figures> {
              const Path& folder = states_[side].folder();
              RETURN_IF_ERROR(CopyFolder(folder / "yesterday", folder / "today"));
              return Command(states_[side].profile("auditor"), {"audit", "--state", folder / "today"});
            });
    return absl::OkStatus();
  }

  absl::Status Restart() {
    for (const bool kills : {false, true}) {
      Measure(options_.turns,
              TimeAndMemory(fmt::format("complete look-ups after a node's {}", kills ? "kill" : "restart")),
              [&](Side side, uint64_t) { return RestartNode(states_[side], kills); });
    }
    return absl::OkStatus();
  }

  // This comes last, because it leaves a rule of approval.
  absl::Status Queue() {
    const uint64_t usual = options_.tiny ? 1 : 25;
    ASSIGN_OR_RETURN(const app::Principal busy,
                     MakeOfficeBusy(states_[kMeasured], kLargestOffice, 10 * usual));
    ASSIGN_OR_RETURN(const app::Principal calm, MakeOfficeBusy(states_[kReference], kLargestOffice, usual));
    Time("the work queue, with ten times the waiting work", [&](Side side, uint64_t) {
      return states_[side].application().Call(side == kMeasured ? busy : calm, app::ListQueue()).status();
    });
    return absl::OkStatus();
  }

 private:
  // Turn 0 is not counted: it opens connections, and converts what an earlier program has stored.
  void Measure(uint64_t turns, const std::vector<Row>& rows, const Turn& measure) {
    Compare(turns, rows, report_, [&](Side side, uint64_t turn) -> absl::StatusOr<Figures> {
      if (turn == 0) RETURN_IF_ERROR(measure(side, 0).status());
      return measure(side, turn + 1);
    });
  }

  void Time(const std::string& what, const std::function<absl::Status(Side, uint64_t turn)>& work) {
    Measure(kShortTurns * options_.turns, {AgedRow(what)},
            [&](Side side, uint64_t turn) -> absl::StatusOr<Figures> {
              const auto start = std::chrono::steady_clock::now();
              RETURN_IF_ERROR(work(side, turn));
              return Figures{1000 * SecondsSince(start)};
            });
  }

  void TimeCall(const std::string& name, const Json& request, uint64_t office = 0) {
    Time(request.empty() ? name : name + " " + request.dump(),
         [&](Side side, uint64_t) { return states_[side].Call(name, request, office).status(); });
  }

  template <typename Task>
  void TimeTask(const Task& task) {
    const auto caller = app::Principal::Connector("upkeep", {Task::kPolicy.right});
    Time(std::string(Task::kPolicy.name),
         [&](Side side, uint64_t) { return states_[side].application().Call(caller, task).status(); });
  }

  absl::Status RegisterSubjects() {
    for (const Side side : {kMeasured, kReference}) {
      subjects_[side].resize(kShortTurns * options_.turns + 1);
      for (uint64_t& attestation : subjects_[side]) {
        ASSIGN_OR_RETURN(attestation, states_[side].RegisterBirth(kLargestOffice, /*is_left_alone=*/true));
      }
    }
    return absl::OkStatus();
  }

  void TimeOnSubjects(const std::string& name, Json request) {
    Time(name, [&](Side side, uint64_t turn) -> absl::Status {
      uint64_t& attestation = subjects_[side][turn];
      request["attestation"] = {attestation};
      ASSIGN_OR_RETURN(const Json reply, states_[side].Call(name, request, kLargestOffice));
      attestation = reply.value("attestation_number", attestation);
      return absl::OkStatus();
    });
  }

  static absl::StatusOr<Figures> Command(const Path& profile, const std::vector<std::string>& words) {
    ASSIGN_OR_RETURN(const Finished done, RunSymbolon(profile, words));
    return Figures{done.ms, done.peak_mib};
  }

  void TimeCommand(const std::vector<std::string>& words) {
    Measure(options_.turns, TimeAndMemory(fmt::format("`{}`", fmt::join(words, " "))),
            [&](Side side, uint64_t) { return Command(states_[side].profile(), words); });
  }

  void TimeServer(bool is_desk) {
    const std::string what = is_desk ? "start of the desk" : "start of the service";
    std::vector<Row> rows = TimeAndMemory(what);
    rows.push_back(AgedRow(what + " and idle upkeep, processor time with the node's"));
    Measure(options_.turns, rows,
            [&](Side side, uint64_t) { return StartServer(states_[side], is_desk, options_.turn_seconds); });
  }

  const Options& options_;
  Report& report_;
  AgedState states_[2];
  std::vector<uint64_t> subjects_[2];  // the newest attestation of the record that each turn works on
};

}  // namespace

absl::Status MeasureAged(const Options& options, const std::string& folder, Report& report) {
  const Path kept = Path(options.aged.empty() ? folder : options.aged) /
                    fmt::format("{}-entries-{}-percent", options.age, options.own_percent);
  if (!files::FileExists(kept)) RETURN_IF_ERROR(MakeAgedStates(options, folder + "/aging", kept));
  const Path copy = folder + "/copy";
  RETURN_IF_ERROR(CopyFolder(kept, copy));
  const absl::Cleanup stop = [&] {
    for (const char* name : kAgedFolders) cli::NetworkDown(copy / name).IgnoreError();
  };
  std::unique_ptr<PostgresServer> server;
  if (options.aged_on_postgres) {
    ASSIGN_OR_RETURN(server, PostgresServer::Start(folder));
  }
  AgedPair pair(options, copy, report);
  RETURN_IF_ERROR(pair.Open(server.get()));
  RunPart(options, "aged.pages", report, [&] { return pair.Pages(); });
  RunPart(options, "aged.upkeep", report, [&] { return pair.Upkeep(); });
  RunPart(options, "aged.operations", report, [&] { return pair.Operations(); });
  RunPart(options, "aged.starts", report, [&] { return pair.Starts(); });
  RunPart(options, "aged.audit", report, [&] { return pair.Audit(); });
  RunPart(options, "aged.restart", report, [&] { return pair.Restart(); });
  RunPart(options, "aged.queue", report, [&] { return pair.Queue(); });
  return absl::OkStatus();
}

}  // namespace symbolon::bench
