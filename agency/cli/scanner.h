#pragma once
// Reads the lines that a barcode scanner, or a program, writes to standard input.

#include <optional>
#include <string>

namespace symbolon::cli {

class Scanner {
 public:
  // Returns the next non-empty line, or nullopt at the end of input. A certificate may have a second QR code with a
  // URL, and a scanner may send both codes at once, so a URL that arrives together with another line is skipped. A URL
  // that arrives alone is returned, because the sender waits for an answer.
  std::optional<std::string> Next();

  // Whether Ctrl-C ended the input. Ctrl-C is the byte ETX, which also ends a scanner's frame, so the terminal must
  // pass it through instead of raising a signal.
  bool is_interrupted() const { return is_interrupted_; }

 private:
  std::optional<std::string> NextLine();
  // Whether a further line begins within this time.
  bool HasMore(int wait_ms);
  // Reads more input. Returns false at its end, or on a timeout. A `wait_ms` of -1 waits forever.
  bool Fill(int wait_ms);

  std::string buffer_;
  size_t taken_ = 0;  // the bytes of `buffer_` that are consumed
  bool has_ended_ = false;
  bool is_framed_ = false;  // between STX and ETX
  bool is_interrupted_ = false;
  bool came_with_last_ = false;  // whether the next line arrived before the previous line was answered
};

}  // namespace symbolon::cli
