#include "office/pictures/pdf_pages.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <filesystem>
#include <sstream>
#include <vector>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::office {
namespace {

absl::Status UnreadablePdf() {
  return absl::InvalidArgumentError("the PDF file is damaged, or needs a password");
}

absl::StatusOr<pid_t> StartPoppler(std::vector<std::string> command, files::FileDescriptor output) {
  std::vector<char*> arguments(command.size() + 1);
  for (size_t i = 0; i < command.size(); ++i) arguments[i] = command[i].data();
  posix_spawn_file_actions_t streams;
  posix_spawn_file_actions_init(&streams);
  posix_spawn_file_actions_adddup2(&streams, output.get(), 1);
  posix_spawn_file_actions_addopen(&streams, 2, "/dev/null", O_WRONLY, 0);
  pid_t child = 0;
  const int error = posix_spawnp(&child, arguments[0], &streams, nullptr, arguments.data(), environ);
  posix_spawn_file_actions_destroy(&streams);
  if (error == ENOENT) {
    return absl::FailedPreconditionError(
        fmt::format("PDF files need the program {}: install the package poppler-utils", command[0]));
  }
  if (error != 0) return files::ErrnoStatus(error, "starting", command[0]);

  // This fails only if the child has ended, or has a lower limit already.
  const auto limit = [&](auto resource, rlim_t most) {
    const rlimit both{most, most};
    prlimit(child, resource, &both, nullptr);
  };
  limit(RLIMIT_CPU, kMaxPdfPageSeconds);
  limit(RLIMIT_AS, kMaxPdfPageMemory);
  limit(RLIMIT_CORE, 0);  // A core dump would have personal data.
  return child;
}

// Poppler would take a relative path such as "-v" or "http://…" for something other than a file.
std::string PathForPoppler(const std::string& file) {
  return std::filesystem::path(".") / file;
}

// Returns what the program prints.
absl::StatusOr<Bytes> RunPoppler(std::vector<std::string> command) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return files::ErrnoStatus(errno, "starting", command[0]);
  const files::FileDescriptor input(ends[0]);
  ASSIGN_OR_RETURN(const pid_t child, StartPoppler(std::move(command), files::FileDescriptor(ends[1])));

  Bytes output;
  std::array<char, 1 << 16> buffer{};
  for (ssize_t count = 0; (count = TEMP_FAILURE_RETRY(read(input.get(), buffer.data(), buffer.size()))) > 0;)
    output.append(buffer.data(), count);
  int status = 0;
  TEMP_FAILURE_RETRY(waitpid(child, &status, 0));
  if (WIFSIGNALED(status)) {
    return absl::InvalidArgumentError(
        fmt::format("the PDF file cannot be drawn within {} seconds and {} GiB of memory", kMaxPdfPageSeconds,
                    kMaxPdfPageMemory >> 30));
  }
  if (status != 0) return UnreadablePdf();
  return output;
}

}  // namespace

absl::StatusOr<size_t> CountPdfPages(const std::string& file) {
  ASSIGN_OR_RETURN(const Bytes facts, RunPoppler({"pdfinfo", PathForPoppler(file)}));
  // The file's title comes earlier, and could imitate this line to hide pages.
  constexpr ByteView kLabel = "\nPages:";
  const size_t label = facts.rfind(kLabel);
  size_t pages = 0;
  if (label != Bytes::npos) std::istringstream(facts.substr(label + kLabel.size())) >> pages;
  if (pages == 0) return UnreadablePdf();
  return pages;
}

absl::StatusOr<GreyPicture> DrawPdfPage(const std::string& file, size_t page) {
  const std::string number = std::to_string(page);
  const std::string side = std::to_string(kPdfPagePixels);
  // pdftoppm would round the edges of a code's modules to whole pixels, and ZBar then fails on some codes.
  // The crop box is what a person sees of the page.
  ASSIGN_OR_RETURN(const Bytes jpeg,
                   RunPoppler({"pdftocairo", "-jpeg", "-gray", "-cropbox", "-scale-to", side, "-singlefile",
                               "-f", number, "-l", number, PathForPoppler(file), "-"}));
  return DecodeJpeg(jpeg);
}

}  // namespace symbolon::office
