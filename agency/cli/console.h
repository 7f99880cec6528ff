#pragma once
// What a person or a script sees: text with colour on a terminal only, or one JSON object a line with --json.
// Whatever is printed is made Visible first.

#include <absl/status/status.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "client/json.h"
#include "client/observer.h"

namespace symbolon::cli {

class Console {
 public:
  explicit Console(bool json);
  // Nothing is printed: `take` gets every object, and {"progress": done, "total": ...} while long work runs. `note` gets the notes.
  explicit Console(std::function<void(const Json&)> take, symbolon::Note note = NoNote)
      : json_(true), take_(std::move(take)), note_(std::move(note)) {}

  bool json() const { return json_; }

  // For people, on standard output; nothing with --json.
  void Line(const std::string& text) const;
  // "✓ text" in green, "? text" in yellow, "✗ text" in red.
  void Good(const std::string& text) const;
  void Doubtful(const std::string& text) const;
  void Bad(const std::string& text) const;
  // For scripts: one line on standard output, only with --json.
  void Object(const Json& object) const;
  // An error: on standard error for people, {"ok": false, "error": {...}} on standard output for scripts.
  void Error(const absl::Status& status) const;
  // A remark on standard error, not with --json.
  void Note(const std::string& text) const;
  // Notes and a bar with this label, until the last copy of the result is gone.
  Observer Watch(std::string label) const;

 private:
  friend class Progress;
  void Marked(const char* mark, const char* colour, const std::string& text) const;

  bool json_;
  std::function<void(const Json&)> take_;
  symbolon::Note note_ = NoNote;
  bool colour_out_ = false;
  bool colour_err_ = false;
};

// A remark on standard error, also with --json: which node or trust bundle takes the place of another.
void Remark(const std::string& text);

// A bar on standard error while long work runs. With --json, and when standard error is no terminal, there is none.
// systemd's journal then gets a line every ten seconds.
class Progress {
 public:
  // `total` 0: unknown, then only the count is shown.
  Progress(const Console& console, std::string label, uint64_t total);
  ~Progress();  // clears the line
  void Set(uint64_t done);
  // With a better estimate of the total.
  void Set(uint64_t done, uint64_t total);

 private:
  void Draw(uint64_t done);

  const std::function<void(const Json&)> take_;
  bool shown_;
  std::string label_;
  uint64_t total_;
  std::chrono::steady_clock::time_point start_;
  std::chrono::steady_clock::time_point drawn_;
};

}  // namespace symbolon::cli
