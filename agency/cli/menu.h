#pragma once
// Lets a person at a terminal choose one of several answers, by its number or by its words.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/console.h"

namespace symbolon::cli {

struct Menu {
  struct Item {
    std::string answer, label;
    std::string remark{};  // It follows the label, and cannot be typed.
    bool is_shown = true;  // The others come last, and are listed after "?".
  };
  std::string question{};
  std::vector<Item> items{};
  // What Enter does, such as "take the guess", and the answer that it gives. Without those words, Enter asks again.
  std::string enter_does{};
  std::optional<std::string> on_enter{};
  // What else may be typed, such as "a country's name", and the function that makes an answer of it.
  std::string takes_also{};
  std::function<std::optional<std::string>(const std::string&)> read_other{};

  // Asks until it gets an answer. Returns nothing at the end of the input, or if Enter gives no answer. If `typed` is
  // an answer already, it prints nothing.
  std::optional<std::string> Ask(const Console& console, const std::string& typed = "") const;
};

// Returns the next line of the standard input without spaces at its ends, or nothing at the end of the input.
std::optional<std::string> ReadTypedLine();

}  // namespace symbolon::cli
