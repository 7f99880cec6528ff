#pragma once
// The lines that a scanner, or a program, writes into standard input.

#include <optional>
#include <string>

namespace symbolon::cli {

class Scanner {
 public:
  // Returns the next line that is not empty; nothing at the end. A reader that sees both codes of a certificate gives them
  // at once, so a web address is left out if another line comes with it. One that comes alone is given: its sender waits for
  // an answer.
  std::optional<std::string> Next();

  // Whether Ctrl-C ended the input. The same character closes a scanner's frame, so the terminal must pass it on.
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
  bool came_with_last_ = false;  // the next line was there before the last one was answered
};

}  // namespace symbolon::cli
