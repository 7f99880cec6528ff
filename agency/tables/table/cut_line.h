#pragma once
// Distinguishes a file that was truncated within its last value from a file that only lacks the final newline.

#include <algorithm>
#include <cstdint>
#include <string>
#include <unordered_set>

namespace symbolon::office {

// Collects the values of the last column, so that the file's final value can be compared with them.
class LastValues {
 public:
  // Remembers the last value of a complete row.
  void Add(const std::string& value) {
    ++rows_;
    shortest_ = std::min(shortest_, value.size());
    if (some_.size() < kMostKept && value.size() <= kLongestKept) some_.insert(value);
  }

  // Whether `value` looks truncated: it is a prefix of another value, or shorter than all others. For a value without
  // digits, the length test needs many rows, because in a small sample a word may be the shortest by chance.
  bool LooksCut(const std::string& value) const {
    if (rows_ == 0 || some_.contains(value)) return false;
    const bool is_word = !value.empty() && value.find_first_of("0123456789") == std::string::npos;
    if (value.size() < shortest_ && (!is_word || rows_ >= kManyRows)) return true;
    return is_word &&
           std::ranges::any_of(some_, [&](const std::string& other) { return other.starts_with(value); });
  }

 private:
  static constexpr size_t kMostKept = 1000, kLongestKept = 256, kManyRows = 20;

  uint64_t rows_ = 0;
  size_t shortest_ = SIZE_MAX;
  std::unordered_set<std::string> some_;  // a sample of the values, at most kMostKept
};

}  // namespace symbolon::office
