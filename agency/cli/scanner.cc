#include "cli/scanner.h"

#include <poll.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "client/profile/check_address.h"
#include "client/scans/scan.h"
#include "identity/presentation.h"

namespace symbolon::cli {
namespace {

constexpr int kBetweenCodesMs = 500;  // of one sheet
constexpr char kEndOfTyping = 4;      // Ctrl-D, from a terminal that does not interpret it

}  // namespace

bool Scanner::Fill(int wait_ms) {
  while (taken_ == buffer_.size() && !has_ended_) {
    pollfd input{STDIN_FILENO, POLLIN, 0};
    const int ready = poll(&input, 1, wait_ms);
    if (ready == 0) return false;
    std::array<char, 16384> bytes{};
    const ssize_t count = ready < 0 ? -1 : read(STDIN_FILENO, bytes.data(), bytes.size());
    if (count < 0 && errno == EINTR) continue;
    buffer_.assign(bytes.data(), count < 0 ? 0 : static_cast<size_t>(count));
    taken_ = 0;
    const size_t end = buffer_.find(kEndOfTyping);
    has_ended_ = count <= 0 || end != std::string::npos;
    if (end != std::string::npos) buffer_.resize(end);
  }
  return taken_ < buffer_.size();
}

bool Scanner::HasMore(int wait_ms) {
  for (; Fill(wait_ms); ++taken_) {
    const char next = buffer_[taken_];
    if (!IsScanControl(next)) return true;
    if (next == kEndOfScan && !is_framed_ && isatty(STDIN_FILENO) == 1) {
      is_interrupted_ = true;
      return false;
    }
    if (next == kStartOfScan || next == kEndOfScan) is_framed_ = next == kStartOfScan;
  }
  return false;
}

std::optional<std::string> Scanner::NextLine() {
  if (!HasMore(-1)) return std::nullopt;
  std::string line;
  for (; Fill(-1) && !EndsScan(line, buffer_[taken_]); ++taken_) {
    if (line.size() <= identity::kMaxPresentationText) line.push_back(buffer_[taken_]);
  }
  return ReadScan(line);
}

std::optional<std::string> Scanner::Next() {
  std::optional<std::string> line = NextLine();
  bool follows_paper = came_with_last_;
  while (line && IsWebAddress(*line) && (follows_paper || HasMore(kBetweenCodesMs))) {
    follows_paper = follows_paper && HasMore(0);
    line = NextLine();
  }
  came_with_last_ = HasMore(0);
  return line;
}

}  // namespace symbolon::cli
