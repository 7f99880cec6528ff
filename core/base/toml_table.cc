#include "base/toml_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <sstream>
#include <toml.hpp>

#include "base/status_macros.h"

namespace symbolon {

struct TomlTable::Node {
  toml::value value;
  std::string file;
  std::string path;  // "" at the top, else "agency[2]."
};

namespace {

constexpr size_t kMaxBytes = size_t{1} << 20;
constexpr int kMaxDepth = 64;

#if TOML11_VERSION_MAJOR >= 4
size_t LineOf(const toml::source_location& place) {
  return place.first_line_number();
}
size_t LineOf(const toml::syntax_error& error) {
  const auto& errors = error.errors();
  return errors.empty() || errors[0].locations().empty() ? 1 : LineOf(errors[0].locations()[0].first);
}
#else
size_t LineOf(const toml::source_location& place) {
  return place.line();
}
size_t LineOf(const toml::syntax_error& error) {
  return LineOf(error.location());
}
#endif

// The position after the string that begins at `i`, a quotation mark.
size_t SkipString(const std::string& text, size_t i) {
  const char quote = text[i];
  const std::string triple(3, quote);
  if (text.compare(i, 3, triple) == 0) {
    const size_t end = text.find(triple, i + 3);
    return end == std::string::npos ? text.size() : end + 3;
  }
  for (++i; i < text.size() && text[i] != quote && text[i] != '\n'; ++i) {
    if (quote == '"' && text[i] == '\\') ++i;
  }
  return i + 1;
}

// The parser recurses on brackets and dotted keys, so a deep file would overflow the stack.
bool IsTooDeep(const std::string& text) {
  int brackets = 0;
  int dots = 0;
  for (size_t i = 0; i < text.size();) {
    const char c = text[i];
    if (c == '"' || c == '\'') {
      i = SkipString(text, i);
      continue;
    }
    if (c == '#') {
      i = std::min(text.find('\n', i), text.size());
      continue;
    }
    if (c == '[' || c == '{') ++brackets;
    if ((c == ']' || c == '}') && brackets > 0) --brackets;
    dots = c == '\n' || c == '=' || c == ',' ? 0 : dots + (c == '.' ? 1 : 0);
    if (brackets > kMaxDepth || dots > kMaxDepth) return true;
    ++i;
  }
  return false;
}

// The parser reads a value's whole line for each value. Returns the line at which that work nears a second.
std::optional<size_t> LineWithTooManyValues(std::string_view text) {
  constexpr size_t kMostWork = size_t{1} << 26;
  size_t number = 0, work = 0;
  for (const auto line : text | std::views::split('\n')) {
    ++number;
    work += line.size() * static_cast<size_t>(std::ranges::count(line, ','));
    if (work > kMostWork) return number;
  }
  return std::nullopt;
}

}  // namespace

absl::StatusOr<TomlTable> TomlTable::Parse(const std::string& text, const std::string& name) {
  if (text.size() > kMaxBytes || IsTooDeep(text)) {
    return absl::InvalidArgumentError(fmt::format("{}: over {} bytes or nested too deep", name, kMaxBytes));
  }
  if (const std::optional<size_t> line = LineWithTooManyValues(text)) {
    return absl::InvalidArgumentError(
        fmt::format("{}, line {}: has too many values; give each a line of its own", name, *line));
  }
  try {
    std::istringstream in(text);
    return TomlTable(std::make_shared<Node>(Node{toml::parse(in, name), name, ""}));
  } catch (const toml::syntax_error& e) {
    // The library's message quotes the text around the error; only the line number is passed on.
    return absl::InvalidArgumentError(fmt::format(
        "{}, line {}: not valid TOML; is a quotation mark missing, or not a straight one?", name, LineOf(e)));
  } catch (const std::exception&) {
    return absl::InvalidArgumentError(fmt::format("{}: not valid TOML", name));
  }
}

bool TomlTable::Has(const std::string& key) const {
  const auto& table = node_->value.as_table();
  return table.find(key) != table.end();
}

std::vector<std::string> TomlTable::Keys() const {
  std::vector<std::string> keys;
  for (const auto& [key, value] : node_->value.as_table()) keys.push_back(key);
  std::sort(keys.begin(), keys.end());
  return keys;
}

absl::Status TomlTable::Error(const std::string& key, const std::string& why) const {
  const auto& table = node_->value.as_table();
  const auto found = table.find(key);
  const auto line = LineOf((found == table.end() ? node_->value : found->second).location());
  return absl::InvalidArgumentError(
      fmt::format("{}, line {}, field {}{}: {}", node_->file, line, node_->path, key, why));
}

absl::StatusOr<std::string> TomlTable::String(const std::string& key) const {
  if (!Has(key)) return Error(key, "is missing");
  const toml::value& v = node_->value.as_table().at(key);
  if (!v.is_string()) return Error(key, "must be a text in quotes");
  return toml::get<std::string>(v);
}

absl::StatusOr<std::string> TomlTable::StringOr(const std::string& key, const std::string& otherwise) const {
  return Has(key) ? String(key) : otherwise;
}

absl::StatusOr<int64_t> TomlTable::Integer(const std::string& key, int64_t min, int64_t max) const {
  if (!Has(key)) return Error(key, "is missing");
  const toml::value& v = node_->value.as_table().at(key);
  if (!v.is_integer()) return Error(key, "must be a whole number");
  if (v.as_integer() < min || v.as_integer() > max)
    return Error(key, fmt::format("must be from {} to {}", min, max));
  return v.as_integer();
}

absl::StatusOr<int64_t> TomlTable::IntegerOr(const std::string& key, int64_t min, int64_t max,
                                             int64_t otherwise) const {
  return Has(key) ? Integer(key, min, max) : otherwise;
}

absl::StatusOr<bool> TomlTable::BooleanOr(const std::string& key, bool otherwise) const {
  if (!Has(key)) return otherwise;
  const toml::value& v = node_->value.as_table().at(key);
  if (!v.is_boolean()) return Error(key, "must be true or false, without quotes");
  return v.as_boolean();
}

absl::StatusOr<std::vector<std::string>> TomlTable::Strings(const std::string& key) const {
  std::vector<std::string> out;
  if (!Has(key)) return out;
  const toml::value& v = node_->value.as_table().at(key);
  if (!v.is_array()) return Error(key, "must be a list of texts");
  for (const toml::value& item : v.as_array()) {
    if (!item.is_string()) return Error(key, "must be a list of texts");
    out.push_back(toml::get<std::string>(item));
  }
  return out;
}

absl::StatusOr<TomlTable> TomlTable::Table(const std::string& key) const {
  if (!Has(key)) return Error(key, fmt::format("is missing (a table [{}])", key));
  const toml::value& v = node_->value.as_table().at(key);
  if (!v.is_table()) return Error(key, "must be a table");
  return TomlTable(std::make_shared<Node>(Node{v, node_->file, fmt::format("{}{}.", node_->path, key)}));
}

absl::StatusOr<std::vector<TomlTable>> TomlTable::Tables(const std::string& key) const {
  std::vector<TomlTable> out;
  if (!Has(key)) return out;
  const toml::value& v = node_->value.as_table().at(key);
  if (!v.is_array()) return Error(key, fmt::format("must be a list of tables ([[{}]])", key));
  for (const toml::value& item : v.as_array()) {
    if (!item.is_table()) return Error(key, fmt::format("must be a list of tables ([[{}]])", key));
    const std::string path = fmt::format("{}{}[{}].", node_->path, key, out.size() + 1);
    out.push_back(TomlTable(std::make_shared<Node>(Node{item, node_->file, path})));
  }
  return out;
}

absl::Status TomlTable::OnlyThese(std::initializer_list<const char*> keys) const {
  for (const auto& [key, value] : node_->value.as_table()) {
    if (std::find(keys.begin(), keys.end(), key) == keys.end()) return Error(key, "is not known here");
  }
  return absl::OkStatus();
}

}  // namespace symbolon
