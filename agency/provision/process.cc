#include "provision/process.h"

#include <absl/strings/str_split.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <spawn.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <fstream>
#include <thread>
#include <tuple>

#include "client/folder_files.h"
#include "files/file_descriptor.h"

extern char** environ;

namespace symbolon::cli {
namespace {

constexpr mode_t kLogMode = 0640;
constexpr auto kExitPoll = std::chrono::milliseconds(10);
constexpr int kKillGraceMs = 10000;
constexpr auto kExecTimeout = std::chrono::seconds(10);
constexpr char kNodeProgram[] = "symbolond";

// As IsRunningProcess, but it reaps the process when that is our child.
bool Alive(pid_t pid) {
  waitpid(pid, nullptr, WNOHANG);
  return IsRunningProcess(pid);
}

bool WaitGone(pid_t pid, int ms) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(ms);
  while (Alive(pid)) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(kExitPoll);
  }
  return true;
}

// The real path of the configuration, if `process` (a folder of /proc) is a node; else empty.
Path ConfigOfNodeProcess(const Path& process) {
  std::ifstream command(process / "cmdline", std::ios::binary);
  std::string argument, before;
  if (!std::getline(command, argument, '\0') || Path(argument).filename() != kNodeProgram) return {};
  while (std::getline(command, argument, '\0')) {
    if (argument.starts_with("--config=")) {
      before = "--config";
      argument.erase(0, before.size() + 1);
    }
    if (before == "--config") {
      std::error_code error;
      const Path folder = std::filesystem::read_symlink(process / "cwd", error);
      // Another user's node: its relative path means nothing here.
      if (error && Path(argument).is_relative()) return {};
      return std::filesystem::weakly_canonical(folder / argument, error);
    }
    before = argument;
  }
  return {};
}

// posix_spawn returns before the kernel shows the command line by which a node is known. That takes longer if a script or an
// emulator starts the program, and never happens if the script gives it another name.
void WaitUntilKnownAsNode(pid_t pid) {
  const auto deadline = std::chrono::steady_clock::now() + kExecTimeout;
  while (ConfigOfNodeProcess(fmt::format("/proc/{}", pid)).empty() && IsRunningProcess(pid) &&
         std::chrono::steady_clock::now() < deadline) {
    std::this_thread::sleep_for(kExitPoll);
  }
}

// The folder's owner could not append to a log that root has created. Opening the log reports any error.
void CreateLogForOwner(const Path& log) {
  struct stat folder = {};
  if (geteuid() != 0 || stat(log.parent_path().c_str(), &folder) != 0) return;
  const files::FileDescriptor created(open(log.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, kLogMode));
  if (created.valid()) std::ignore = fchown(created.get(), folder.st_uid, folder.st_gid);
}

}  // namespace

bool IsRunningProcess(pid_t pid) {
  if (kill(pid, 0) != 0) return false;
  std::ifstream stat(fmt::format("/proc/{}/stat", pid));
  std::string line;
  std::getline(stat, line);
  const size_t name_end = line.rfind(')');
  if (name_end == std::string::npos || name_end + 2 >= line.size()) return false;
  if (line[name_end + 2] != 'Z') return true;
  // The first thread may end before the others, which still hold the process's locks and ports.
  return NamesIn(fmt::format("/proc/{}/task", pid)).size() > 1;
}

absl::StatusOr<Path> Sibling(const std::string& program) {
  std::error_code error;
  const Path self = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) return absl::InternalError("cannot find the path of this program");
  const Path found = self.parent_path() / program;
  if (access(found.c_str(), X_OK) == 0) return found;
  const char* const path = std::getenv("PATH");
  for (const absl::string_view folder : absl::StrSplit(path == nullptr ? "" : path, ':')) {
    const Path installed = Path(std::string(folder)) / program;
    if (installed.is_absolute() && access(installed.c_str(), X_OK) == 0) return installed;
  }
  return absl::NotFoundError(fmt::format("{} is missing: build or install it beside {}, or on the PATH",
                                         found.string(), self.filename().string()));
}

absl::StatusOr<pid_t> SpawnDetached(const std::vector<std::string>& arguments, const Path& log) {
  std::vector<char*> argv;
  for (const std::string& a : arguments) argv.push_back(const_cast<char*>(a.c_str()));
  argv.push_back(nullptr);

  CreateLogForOwner(log);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, 0, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_addopen(&files, 1, log.c_str(), O_WRONLY | O_CREAT | O_APPEND, kLogMode);
  posix_spawn_file_actions_adddup2(&files, 1, 2);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  // A session of its own: Ctrl-C at the terminal is for the command line, not for the nodes.
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);

  pid_t pid = 0;
  const int error = posix_spawn(&pid, argv[0], &files, &attributes, argv.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&attributes);
  if (error != 0)
    return absl::InternalError(fmt::format("cannot start {}: {}", arguments[0], std::strerror(error)));
  if (Path(arguments[0]).filename() == kNodeProgram) WaitUntilKnownAsNode(pid);
  return pid;
}

std::vector<pid_t> NodeProcesses(const Path& config) {
  std::error_code error;
  const Path wanted = std::filesystem::weakly_canonical(config, error);
  std::vector<pid_t> found;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", error)) {
    const std::string pid = entry.path().filename().string();
    if (pid.find_first_not_of("0123456789") != std::string::npos) continue;
    const Path its_config = ConfigOfNodeProcess(entry.path());
    if (!its_config.empty() && its_config == wanted) found.push_back(std::stoi(pid));
  }
  return found;
}

pid_t LockHolder(const Path& file) {
  const int fd = open(file.c_str(), O_RDWR | O_CLOEXEC);
  if (fd < 0) return 0;
  struct flock lock = {};
  lock.l_type = F_WRLCK;
  lock.l_whence = SEEK_SET;
  const bool held = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  close(fd);
  return held ? std::max<pid_t>(lock.l_pid, 1) : 0;
}

absl::Status EndProcess(pid_t pid, int grace_ms) {
  if (kill(pid, SIGTERM) != 0 && errno == EPERM) {
    return absl::PermissionDeniedError(fmt::format("process {} belongs to another user", pid));
  }
  return WaitGone(pid, grace_ms) ? absl::OkStatus() : KillProcess(pid);
}

absl::Status KillProcess(pid_t pid) {
  kill(pid, SIGKILL);
  if (!WaitGone(pid, kKillGraceMs)) return absl::InternalError(fmt::format("process {} does not end", pid));
  return absl::OkStatus();
}

}  // namespace symbolon::cli
