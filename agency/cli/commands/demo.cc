#include <fmt/format.h>
#include <stdlib.h>

#include <cerrno>
#include <chrono>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/demo/story.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

struct DemoArguments {
  std::string keep;
  std::string certificate;
  uint64_t records = 20000;
};

// A folder of the demo's own, removed at the end.
class TemporaryFolder {
 public:
  static absl::StatusOr<std::unique_ptr<TemporaryFolder>> Make() {
    std::string name = (std::filesystem::temp_directory_path() / "symbolon-demo-XXXXXX").string();
    if (mkdtemp(name.data()) == nullptr) return files::ErrnoStatus(errno, "creating", name);
    return std::unique_ptr<TemporaryFolder>(new TemporaryFolder(name));
  }
  ~TemporaryFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
  }
  const Path path;

 private:
  explicit TemporaryFolder(Path p) : path(std::move(p)) {}
};

absl::StatusOr<ExitCode> Demo(const Console& console, const DemoArguments& o) {
  std::unique_ptr<TemporaryFolder> temporary;
  DemoOptions options;
  options.records = o.records;
  options.keep_running = !o.keep.empty();
  options.folder = o.keep;
  options.certificate = o.certificate;
  options.run_command = [](const std::vector<std::string>& arguments, Json& last) {
    return RunProgram(arguments, {.take = [&](const Json& object) { last = object; }}) == kOk;
  };
  if (o.keep.empty()) {
    ASSIGN_OR_RETURN(temporary, TemporaryFolder::Make());
    options.folder = temporary->path;
  }
  const auto start = std::chrono::steady_clock::now();
  ASSIGN_OR_RETURN(const bool ok, TellStory(console, options));
  const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  console.Line("");
  console.Line(fmt::format("{} in {:.1f} s.", ok ? "Everything held" : "NOT everything held", seconds));
  if (options.keep_running) {
    console.Line("The network still runs. Audit it yourself, and then stop it:");
    console.Line(
        fmt::format("  {} audit --profile {}/network/PHL-PSA/auditor", program_invocation_name, o.keep));
    console.Line(fmt::format("  {} network down {}/network", program_invocation_name, o.keep));
  } else if (ok) {
    console.Line("Next, make a training network of your own states, as in \"Try it\" of the README:");
    console.Line(fmt::format("  {} network init Kenya Ghana Uruguay", program_invocation_name));
  }
  console.Object({{"step", "end"}, {"ok", ok}, {"seconds", seconds}});
  return ok ? kOk : kNotVerified;
}

}  // namespace

void AddDemo(CLI::App& app, Context& context) {
  auto o = std::make_shared<DemoArguments>();
  CLI::App* demo =
      app.add_subcommand("demo", "Demonstrate a temporary network of five agencies on this machine");
  demo->add_option("--keep", o->keep, "Use this directory, and leave the network running");
  demo->add_option("--certificate", o->certificate, "File for the birth certificate that is printed (PDF)");
  demo->add_option("--records", o->records, "Records published while the leader is killed")
      ->capture_default_str()
      ->check(CLI::Range(1000, 10000000));
  OnRun(demo, context, [=](const Console& console) { return Demo(console, *o); });
}

}  // namespace symbolon::cli
