#pragma once
// Lets other threads format results, while one thread prints them in order.

#include <functional>
#include <vector>

namespace symbolon::cli {

class HeldOutput {
 public:
  // Runs `say`, and buffers everything that a Console prints on this thread meanwhile.
  explicit HeldOutput(const std::function<void()>& say);

  // Prints the buffered output.
  void Release() const;

 private:
  std::vector<std::function<void()>> steps_;
};

}  // namespace symbolon::cli
