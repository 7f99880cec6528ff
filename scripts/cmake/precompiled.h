#pragma once
// The library headers that many files include. The build precompiles them, but each file still includes what it uses.

#include <absl/container/flat_hash_map.h>
#include <absl/container/flat_hash_set.h>
#include <absl/status/statusor.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <absl/time/time.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <random>
#include <ranges>
#include <set>
#include <span>
#include <thread>
#include <variant>
#include <vector>

// Nothing calls these functions. They make clang instantiate the most used templates once, in the precompiled header.
#ifdef __clang__
// String literals of different lengths have different types.
template <size_t Size>
void InstantiateForLiterals(nlohmann::ordered_json& json) {
  const char literal[Size] = {};
  json[literal] = {literal, json.contains(literal), json.at(literal)};
  if constexpr (Size > 1) InstantiateForLiterals<Size - 1>(json);
}

inline absl::StatusOr<std::string> InstantiateCommonTemplates(const std::string& text) {
  auto json = nlohmann::ordered_json::parse(text);
  const std::vector<std::string> words = absl::StrSplit(text, ' ');
  std::map<std::string, std::string> pairs;
  pairs[text] = json.value("text", text);
  std::set<std::string> names(words.begin(), words.end());
  names.insert(json.at("name").get<std::string>());
  json[text].push_back({{"words", words}, {"size", text.size()}, {"empty", json == text}});
  json.erase(text);
  InstantiateForLiterals<20>(json);
  return fmt::format("{} {} {}", json.dump(), json["size"].get<uint64_t>(), absl::StrJoin(words, " "));
}
#endif
