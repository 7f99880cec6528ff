#include "office/pictures/limited_child.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <semaphore.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::office {
namespace {

constexpr int kCannotStart = 127;  // The dynamic loader exits with this code, too.
constexpr size_t kLongestComplaint = 200;

// One of kMaxChildren places. The semaphore of libstdc++ 12 can miss a release, so this is POSIX's.
class ChildSlot {
 public:
  ChildSlot() { TEMP_FAILURE_RETRY(sem_wait(Free())); }
  ~ChildSlot() { sem_post(Free()); }
  ChildSlot(const ChildSlot&) = delete;
  ChildSlot& operator=(const ChildSlot&) = delete;

 private:
  static sem_t* Free() {
    static sem_t slots;
    [[maybe_unused]] static const int once = sem_init(&slots, /*pshared=*/0, kMaxChildren);
    return &slots;
  }
};

// A job may run without a PATH.
absl::StatusOr<std::string> FindChildProgram(const ChildCommand& command) {
  const char* const path = std::getenv("PATH");
  const std::string folders = fmt::format("{}:/usr/bin", path != nullptr ? path : "");
  for (const auto folder : absl::StrSplit(folders, ':', absl::SkipEmpty())) {
    std::string program = std::string(folder) + "/" + command.arguments[0];
    if (access(program.c_str(), X_OK) == 0) return program;
  }
  return absl::FailedPreconditionError(fmt::format("pictures need the program {}: install the package {}",
                                                   command.arguments[0], command.package));
}

// Version managers of Node.js need both variables, and a user's own fonts are in the home folder.
std::vector<std::string> ChildEnvironment() {
  // Otherwise the C library reserves addresses for each thread, which a job's limit may not allow.
  std::vector<std::string> environment = {"MALLOC_ARENA_MAX=1"};
  for (const char* const name : {"PATH", "HOME"}) {
    if (const char* const value = std::getenv(name)) environment.push_back(fmt::format("{}={}", name, value));
  }
  return environment;
}

std::vector<char*> PointersTo(std::vector<std::string>& texts) {
  std::vector<char*> pointers(texts.size() + 1);
  for (size_t i = 0; i < texts.size(); ++i) pointers[i] = texts[i].data();
  return pointers;
}

// The following three functions run between fork and exec, where only system calls are safe.
template <typename Resource>
bool LowerLimit(Resource resource, rlim_t soft, rlim_t hard) {
  rlimit limit{};
  if (getrlimit(resource, &limit) != 0) return false;
  limit = {std::min(limit.rlim_cur, soft), std::min(limit.rlim_max, hard)};
  return setrlimit(resource, &limit) == 0;
}

bool LimitThisProcess(const ChildLimits& limits, pid_t parent) {
  for (const int limit_signal : {SIGALRM, SIGXCPU, SIGXFSZ}) std::signal(limit_signal, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  alarm(limits.wall_seconds);
  // WebAssembly reserves many gigabytes of addresses that it never uses, so RLIMIT_AS would not do.
  return prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent && LowerLimit(RLIMIT_CORE, 0, 0) &&
         LowerLimit(RLIMIT_CPU, limits.cpu_seconds, limits.cpu_seconds + 1) &&
         LowerLimit(RLIMIT_DATA, limits.memory_bytes, limits.memory_bytes) &&
         LowerLimit(RLIMIT_FSIZE, limits.output_bytes, limits.output_bytes);
}

// Gives each descriptor the number of its index, and closes all others.
bool KeepOnlyDescriptors(std::vector<int>& descriptors) {
  const int count = static_cast<int>(descriptors.size());
  // They are first copied out of the way, because one may have the number that another is to get.
  for (int& descriptor : descriptors) descriptor = fcntl(descriptor, F_DUPFD, count);
  for (int i = 0; i < count; ++i) {
    if (descriptors[i] < 0 || dup2(descriptors[i], i) < 0) return false;
  }
  closefrom(count);
  return true;
}

// Returns the status that waitpid gives. Unlike posix_spawn, fork lets the limits come before the program.
absl::StatusOr<int> ForkAndWait(const std::string& program, const ChildCommand& command,
                                std::vector<int> descriptors) {
  std::vector<std::string> arguments = command.arguments, environment = ChildEnvironment();
  const std::vector<char*> argv = PointersTo(arguments), envp = PointersTo(environment);
  // Whoever has started this process may have ignored the signal, and then no status would be kept.
  std::signal(SIGCHLD, SIG_DFL);
  const ChildSlot slot;
  const pid_t parent = getpid(), child = fork();
  if (child == 0) {
    if (KeepOnlyDescriptors(descriptors) && LimitThisProcess(command.limits, parent))
      execve(program.c_str(), argv.data(), envp.data());
    _exit(kCannotStart);
  }
  int status = 0;
  if (child < 0 || TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) < 0)
    return WithReason(files::ErrnoStatus(errno, "running", program), kChildFailed);
  return status;
}

std::string LastLineOf(const files::FileDescriptor& file) {
  std::string end(kLongestComplaint, '\0');
  const off_t start = std::max<off_t>(lseek(file.get(), 0, SEEK_END) - std::ssize(end), 0);
  end.resize(std::max<ssize_t>(pread(file.get(), end.data(), end.size(), start), 0));
  absl::StripTrailingAsciiWhitespace(&end);
  end.erase(0, end.rfind('\n') + 1);
  std::erase_if(end, [](char c) { return !absl::ascii_isprint(c); });
  return end;
}

template <typename Resource>
bool JobAllows(Resource resource, uint64_t amount) {
  rlimit limit{};
  return getrlimit(resource, &limit) != 0 || limit.rlim_cur >= amount;
}

bool HasReachedOwnLimit(int signal, const ChildLimits& limits) {
  return (signal == SIGXCPU && JobAllows(RLIMIT_CPU, limits.cpu_seconds)) ||
         (signal == SIGXFSZ && JobAllows(RLIMIT_FSIZE, limits.output_bytes));
}

std::string WhyChildEnded(int signal, const ChildLimits& limits) {
  if ((signal == SIGXCPU || signal == SIGXFSZ) && !HasReachedOwnLimit(signal, limits))
    return fmt::format("has exceeded this job's ulimit {}", signal == SIGXCPU ? "-t" : "-f");
  if (signal == SIGXCPU)
    return fmt::format("needs more than {} seconds of processor time", limits.cpu_seconds);
  if (signal == SIGALRM) return fmt::format("has not finished within {} seconds", limits.wall_seconds);
  if (signal == SIGXFSZ) return "writes more than its limit";
  return fmt::format("has crashed or run out of memory ({})", strsignal(signal));
}

}  // namespace

absl::StatusOr<files::FileDescriptor> MemoryFile(ByteView contents) {
  // Writing more would end this process with a signal.
  if (!JobAllows(RLIMIT_FSIZE, contents.size()))
    return WithReason(absl::InvalidArgumentError("this job's ulimit -f is too low for pictures"),
                      kChildFailed);
  files::FileDescriptor file(memfd_create("picture", MFD_CLOEXEC));
  if (!file.valid())
    return WithReason(files::ErrnoStatus(errno, "creating", "a file in memory"), kChildFailed);
  for (size_t done = 0; done < contents.size();) {
    const ssize_t count = pwrite(file.get(), &contents[done], contents.size() - done, done);
    if (count <= 0) return WithReason(files::ErrnoStatus(errno, "writing", "a file in memory"), kChildFailed);
    done += count;
  }
  return file;
}

absl::StatusOr<Bytes> ReadMemoryFile(const files::FileDescriptor& file, size_t max_bytes) {
  absl::StatusOr<Bytes> bytes = files::ReadWholeFile(fmt::format("/dev/fd/{}", file.get()), max_bytes);
  if (!absl::IsResourceExhausted(bytes.status())) return bytes;
  return absl::InvalidArgumentError("the decoder has written more than its limit");
}

absl::StatusOr<ChildResult> RunLimitedChild(const ChildCommand& command) {
  ASSIGN_OR_RETURN(const std::string program, FindChildProgram(command));
  ASSIGN_OR_RETURN(files::FileDescriptor output, MemoryFile(""));
  ASSIGN_OR_RETURN(const files::FileDescriptor errors, MemoryFile(""));
  std::vector<int> descriptors = command.inputs;
  descriptors.insert(descriptors.begin() + 1, {output.get(), errors.get()});
  ASSIGN_OR_RETURN(const int status, ForkAndWait(program, command, std::move(descriptors)));
  const std::string& name = command.arguments[0];
  if (WIFSIGNALED(status)) {
    const int signal = WTERMSIG(status);
    const absl::Status ended =
        absl::InvalidArgumentError(fmt::format("the picture cannot be read, because the program {} {}", name,
                                               WhyChildEnded(signal, command.limits)));
    return HasReachedOwnLimit(signal, command.limits) ? ended : WithReason(ended, kChildFailed);
  }
  std::string complaint = LastLineOf(errors);
  if (WEXITSTATUS(status) == kCannotStart) {
    return WithReason(
        absl::FailedPreconditionError(fmt::format("{} cannot start: install the package {} again. {}",
                                                  program, command.package, complaint)),
        kChildFailed);
  }
  lseek(output.get(), 0, SEEK_SET);
  return ChildResult{WEXITSTATUS(status), std::move(output), std::move(complaint),
                     !JobAllows(RLIMIT_AS, command.limits.memory_bytes) ||
                         !JobAllows(RLIMIT_DATA, command.limits.memory_bytes)};
}

}  // namespace symbolon::office
