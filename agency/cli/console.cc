#include "cli/console.h"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <utility>

#include "cli/held_output.h"
#include "client/visible.h"

namespace symbolon::cli {
namespace {

constexpr char kGreen[] = "\033[32m";
constexpr char kYellow[] = "\033[33m";
constexpr char kRed[] = "\033[31m";
constexpr char kPlain[] = "\033[0m";
constexpr int kBarWidth = 30;
constexpr int kLongestText = 54;  // beside the bar, with hundreds of millions
constexpr double kSecondsForARate = 1;
constexpr auto kRedraw = std::chrono::milliseconds(100);

int TerminalColumns() {
  winsize size{};
  return ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

bool WantsColour(int fd) {
  return isatty(fd) == 1 && std::getenv("NO_COLOR") == nullptr;
}

thread_local std::vector<std::function<void()>>* held_steps = nullptr;

// A progress bar does not end its line, so whatever is printed next would continue it.
std::atomic<bool> bar_is_drawn = false;

void EraseBar() {
  if (bar_is_drawn.exchange(false)) std::fputs("\r\033[K", stderr);
}

// The one place where text is printed; only `mark` is our own.
void Print(std::FILE* to, std::string_view mark, std::string_view text) {
  auto write = [to, line = fmt::format("{}{}\n", mark, Visible(text))] {
    EraseBar();
    if (to != stdout) std::fflush(stdout);
    std::fwrite(line.data(), 1, line.size(), to);
  };
  if (held_steps != nullptr) return held_steps->push_back(std::move(write));
  write();
  std::fflush(to);
}

}  // namespace

HeldOutput::HeldOutput(const std::function<void()>& say) {
  held_steps = &steps_;
  say();
  held_steps = nullptr;
}

void HeldOutput::Release() const {
  for (const auto& step : steps_) step();
  std::fflush(stdout);
}

Console::Console(bool json)
    : json_(json),
      colour_out_(!json && WantsColour(STDOUT_FILENO)),
      colour_err_(!json && WantsColour(STDERR_FILENO)) {}

void Console::Line(const std::string& text) const {
  if (!json_) Print(stdout, "", text);
}

void Console::Marked(const char* mark, const char* colour, const std::string& text) const {
  if (json_) return;
  Print(stdout, colour_out_ ? fmt::format("{}{}{} ", colour, mark, kPlain) : fmt::format("{} ", mark), text);
}

void Console::Good(const std::string& text) const {
  Marked("✓", kGreen, text);
}
void Console::Doubtful(const std::string& text) const {
  Marked("?", kYellow, text);
}
void Console::Bad(const std::string& text) const {
  Marked("✗", kRed, text);
}

void Console::Object(const Json& object) const {
  if (take_) return take_(object);
  if (json_) Print(stdout, "", object.dump(-1, ' ', false, Json::error_handler_t::replace));
}

void Console::Error(const absl::Status& status) const {
  if (json_) {
    Object(ErrorJson(status));
    return;
  }
  const std::string message(status.message());
  Print(stderr, colour_err_ ? fmt::format("{}error:{} ", kRed, kPlain) : "error: ", message);
}

void Console::Note(const std::string& text) const {
  note_(text);
  if (!json_) Print(stderr, "", text);
}

Observer Console::Watch(std::string label) const {
  return {.note = [this](const std::string& text) { Note(text); },
          .progress =
              [this, label = std::move(label), bar = std::make_shared<std::optional<Progress>>()](
                  uint64_t done, uint64_t total) {
                if (!*bar) bar->emplace(*this, label, total);
                (*bar)->Set(done);
              }};
}

void Remark(const std::string& text) {
  Print(stderr, "", text);
}

Progress::Progress(const Console& console, std::string label, uint64_t total)
    : take_(console.take_),
      shown_(!console.json() && isatty(STDERR_FILENO) == 1),
      label_(std::move(label)),
      total_(total),
      start_(std::chrono::steady_clock::now()) {}

Progress::~Progress() {
  EraseBar();
}

void Progress::Set(uint64_t done) {
  static const bool has_journal = std::getenv("JOURNAL_STREAM") != nullptr;  // systemd sets it
  if (!shown_ && !take_ && !has_journal) return;
  const auto now = std::chrono::steady_clock::now();
  if (!shown_ && !take_) {
    if (now - std::max(start_, drawn_) < std::chrono::seconds(10)) return;
    drawn_ = now;
    return Remark(fmt::format("{}: {}{}", label_, done, total_ == 0 ? "" : fmt::format(" of {}", total_)));
  }
  if (now - drawn_ < kRedraw && done != total_) return;
  drawn_ = now;
  if (take_) return take_({{"progress", done}, {"total", total_}});
  Draw(done);
}

void Progress::Set(uint64_t done, uint64_t total) {
  total_ = total == 0 ? 0 : std::max(done, total);
  Set(done);
}

// A line that wraps cannot be drawn over. So the bar shrinks, and then the text loses its end.
void Progress::Draw(uint64_t done) {
  const double seconds = std::chrono::duration<double>(drawn_ - start_).count();
  const double rate = seconds >= kSecondsForARate ? static_cast<double>(done) / seconds : 0;
  std::string text =
      total_ > 0 ? fmt::format("{:3}%  {} of {}", 100 * done / total_, done, total_) : std::to_string(done);
  if (rate > 0 && done < total_) {
    const double left = static_cast<double>(total_ - done) / rate;
    text += left < 120 ? fmt::format(", {:.0f} s left", left) : fmt::format(", {:.0f} min left", left / 60);
  }
  const int room = TerminalColumns() - static_cast<int>(label_.size()) - 2;
  const std::string speed = rate > 0 ? fmt::format(" ({:.0f}/s)", rate) : "";
  if (std::cmp_less_equal(text.size() + speed.size(), room)) text += speed;
  std::string line = fmt::format("\r\033[K{} ", label_);
  if (const int width = std::min(kBarWidth, room - kLongestText); total_ > 0 && width > 0) {
    const int filled = static_cast<int>(width * done / total_);
    for (int i = 0; i < width; ++i) line += i < filled ? "█" : "░";
    line += ' ';
  }
  line += text.substr(0, std::max(room, 0));
  std::fwrite(line.data(), 1, line.size(), stderr);
  bar_is_drawn = true;
}

}  // namespace symbolon::cli
