// symbolond: one node. A running node writes structured logs to standard error and nothing else.
#include <fmt/format.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/error_reason.h"
#include "base/libsodium.h"
#include "base/openssl_at_exit.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/version.h"
#include "files/atomic_file.h"
#include "files/owner.h"
#include "files/standard_streams.h"
#include "files/systemd.h"
#include "node/config.h"
#include "node/fatal_signals.h"
#include "node/log.h"
#include "node/log_output.h"
#include "node/mirroring/import.h"
#include "node/node.h"
#include "storage/lost_data.h"
#include "storage/place.h"

// Read by jemalloc. With more arenas a node takes more memory, and is not faster.
extern "C" const char* const malloc_conf = "narenas:2";

namespace symbolon::node {
namespace {

// docs/operating/nodes.md#start-and-stop.
constexpr int kStopped = 0;
constexpr int kFatal = 1;
constexpr int kBadConfiguration = 2;
constexpr int kMustBeReplaced = 3;  // the systemd unit does not restart after it

constexpr unsigned kSecondsToSettle = 20;
constexpr std::chrono::seconds kBetweenProgressLines{5};

constexpr const char* kUsage =
    "usage: symbolond --config FILE [--create | --moved]\n"
    "       symbolond --config FILE --check-config\n"
    "       symbolond --config FILE --import DIR [--create]\n"
    "  --config FILE   the node's configuration (docs/reference/configuration.md)\n"
    "  --create        create the data directory of a node that has never run\n"
    "  --moved         the data directory was moved here; never for a copy or a backup\n"
    "  --check-config  validate the configuration, keys and TLS certificates, then exit\n"
    "  --import DIR    verify an export and add it to the stopped node's ledger, then exit; repeat to "
    "resume\n"
    "  --help          show this\n"
    "  --version       show the version\n";

struct Arguments {
  std::string config;
  std::optional<std::string> import;
  bool create = false;
  bool moved = false;
  bool check_config = false;
  bool help = false;
  bool version = false;
  std::string wrong;
};

Arguments Parse(int argc, char** argv) {
  Arguments out;
  for (int i = 1; i < argc; ++i) {
    const std::string_view argument = argv[i];
    if (argument == "--config" && i + 1 < argc) {
      out.config = argv[++i];
    } else if (argument.starts_with("--config=")) {
      out.config = argument.substr(9);
    } else if (argument == "--import" && i + 1 < argc) {
      out.import = argv[++i];
    } else if (argument == "--import") {
      out.wrong = "--import needs the directory of an export";
    } else if (argument.starts_with("--import=")) {
      out.import = argument.substr(9);
    } else if (argument == "--create") {
      out.create = true;
    } else if (argument == "--moved") {
      out.moved = true;
    } else if (argument == "--check-config") {
      out.check_config = true;
    } else if (argument == "--help") {
      out.help = true;
    } else if (argument == "--version") {
      out.version = true;
    } else {
      out.wrong = "unknown argument";
    }
  }
  if (!out.help && !out.version && out.wrong.empty() && out.config.empty())
    out.wrong = "--config FILE is missing";
  if (out.import && (out.moved || out.check_config))
    out.wrong = "--import does not go with --moved or --check-config";
  return out;
}

// Many systems allow a thousand files unless a process asks for more; connections count as files.
void AllowManyFiles() {
  rlimit files = {};
  if (getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
}

void PrintError(const absl::Status& status) {
  std::fputs(fmt::format("symbolond: {}\n", std::string(status.message())).c_str(), stderr);
}

// Prints a command's result, and returns its exit code.
int PrintResult(const std::string& line) {
  std::puts(line.c_str());
  const absl::Status written = files::FinishStandardOutput(stdout);
  if (written.ok()) return kStopped;
  PrintError(written);
  return kFatal;
}

// For people: in words, not as lines of the log.
int CheckConfig(const std::string& file) {
  absl::Status status = CheckLibsodium();
  if (status.ok()) status = Node::CheckConfig(file);
  if (!status.ok()) {
    PrintError(status);
    return kBadConfiguration;
  }
  return PrintResult("symbolond: configuration, keys and certificates are right");
}

// Every copy of a mirror is as good as the first.
absl::Status CheckPlaceOf(const Config& config, bool moved) {
  if (config.is_mirror()) return absl::OkStatus();
  // Before CheckPlace, whose advice on --moved cannot help such a node.
  RETURN_IF_ERROR(storage::CheckNoLostData(*storage::OperatingSystemDisk(), config.data_dir));
  return storage::CheckPlace(config.data_dir, moved);
}

// The directory whose owner is the node's user. A node that has never run has no data directory yet.
std::string OwnedDirectory(const Config& config) {
  if (files::FileExists(config.data_dir)) return config.data_dir;
  return std::filesystem::absolute(config.data_dir).parent_path();
}

int ExitCodeOfFailure(const absl::Status& status) {
  return ReasonOf(status) == storage::kDataLost ? kMustBeReplaced : kFatal;
}

ImportProgress PrintImportProgress() {
  return [next = std::chrono::steady_clock::time_point()](uint64_t done, uint64_t total) mutable {
    const auto now = std::chrono::steady_clock::now();
    if (now < next) return;
    next = now + kBetweenProgressLines;
    const uint64_t percent = 100 * done / std::max<uint64_t>(total, 1);
    std::fputs(fmt::format("symbolond: importing: {} of {} entries ({} %)\n", done, total, percent).c_str(),
               stderr);
  };
}

absl::StatusOr<Imported> ImportAsOwner(Config config, const Arguments& arguments) {
  RETURN_IF_ERROR(CheckLibsodium());
  RETURN_IF_ERROR(files::BecomeOwnerOf(OwnedDirectory(config)));
  RETURN_IF_ERROR(CheckPlaceOf(config, /*moved=*/false));
  umask(0077);  // as in the systemd unit
  auto log = std::make_shared<Logger>(config.node_name, LogLevel::kWarning);
  return ImportExport(
      {.config = std::move(config), .create_store = arguments.create, .log = log, .on_fatal = {}},
      *arguments.import, PrintImportProgress());
}

// Any signal may end an import at once, because the next one continues it.
int Import(const Arguments& arguments) {
  AllowManyFiles();
  signal(SIGPIPE, SIG_DFL);  // An import ends with the program that shows its progress.
  auto config = LoadConfig(arguments.config);
  const auto imported = config.ok() ? ImportAsOwner(*config, arguments) : config.status();
  if (!imported.ok()) {
    PrintError(imported.status());
    return config.ok() ? ExitCodeOfFailure(imported.status()) : kBadConfiguration;
  }
  return PrintResult(
      fmt::format("symbolond: the node has all {} entries of the export, {} of them new; root {}",
                  imported->entries, imported->new_entries, ToHex(imported->root)));
}

// Without destructors: nothing may be promised or written after a failed write.
[[noreturn]] void EndAtOnce() {
  FlushLog();
  _exit(kFatal);
}

int Run(const Arguments& arguments) {
  AllowManyFiles();
  // Threads inherit the mask: the signals come to sigwait and nowhere else.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGINT);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  signal(SIGPIPE, SIG_IGN);
  signal(SIGHUP, SIG_IGN);  // Scripts that rotate logs or renew certificates send it.

  Logger start_log("", LogLevel::kInfo);
  if (const absl::Status library = CheckLibsodium(); !library.ok()) {
    start_log.Error("start_failed", {{"reason", library.message()}});
    return kFatal;
  }
  auto config = LoadConfig(arguments.config);
  if (!config.ok()) {
    start_log.Error("bad_configuration", {{"reason", config.status().message()}});
    return kBadConfiguration;
  }
  // Root keeps its rights, because the keys or a port below 1024 may need them.
  files::CreateFilesForOwnerOf(OwnedDirectory(*config));
  const bool is_mirror = config->is_mirror();
  auto log = std::make_shared<Logger>(is_mirror ? config->node_name : std::to_string(config->node_number),
                                      LogLevelFromName(config->log_level));
  const auto end = [](const absl::Status&) { EndAtOnce(); };
  const NodeOptions options{
      .config = *std::move(config), .create_store = arguments.create, .log = log, .on_fatal = end};
  const absl::Status here = CheckPlaceOf(options.config, arguments.moved);
  auto node = here.ok() ? Node::Start(options) : here;
  if (!node.ok()) {
    log->Error("start_failed", {{"reason", node.status().message()}});
    return absl::IsInvalidArgument(node.status()) ? kBadConfiguration : ExitCodeOfFailure(node.status());
  }
  const auto settle = [&] {
    const absl::Status settled = storage::SettleHere(options.config.data_dir);
    if (!settled.ok()) log->Warning("storage", {{"message", settled.message()}});
  };
  settle();
  files::NotifySystemd("READY=1");
  int signal_number = 0;
  sigwait(&signals, &signal_number);
  alarm(kSecondsToSettle);  // ends the process if the disk hangs
  settle();
  alarm(0);
  const absl::Status stopped = (*node)->Stop();
  if (absl::IsDeadlineExceeded(stopped)) EndAtOnce();
  return stopped.ok() ? kStopped : kFatal;
}

}  // namespace
}  // namespace symbolon::node

[[gnu::used, gnu::section(".preinit_array")]] static constexpr auto kBeforeLibraries =
    &symbolon::files::OpenClosedStandardStreams;

int main(int argc, char** argv) {
  symbolon::KeepOpenSslAtExit();
  symbolon::node::LogFatalSignals();
  const auto arguments = symbolon::node::Parse(argc, argv);
  if (arguments.help || !arguments.wrong.empty()) {
    std::fputs(arguments.wrong.empty() ? "" : ("symbolond: " + arguments.wrong + "\n").c_str(), stderr);
    std::fputs(symbolon::node::kUsage, stderr);
    return arguments.help ? 0 : 2;
  }
  if (arguments.version) return symbolon::node::PrintResult(fmt::format("symbolond {}", symbolon::Version()));
  if (arguments.check_config) return symbolon::node::CheckConfig(arguments.config);
  if (arguments.import) return symbolon::node::Import(arguments);
  return symbolon::node::Run(arguments);
}
