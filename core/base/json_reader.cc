// The library has no limits of its own. With a callback for them, its parser takes quadratic time, and so does its object
// that keeps the order of names. So this builds the value from the parser's events.

#include "base/json_reader.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <set>
#include <type_traits>
#include <utility>
#include <vector>

namespace symbolon {
namespace {

template <typename Value>
class JsonBuilder final : public nlohmann::json_sax<Value> {
 public:
  explicit JsonBuilder(JsonLimits limits) : limits_(limits) {}

  Value TakeValue() { return std::move(open_.front().values.front()); }
  const JsonFault& fault() const { return fault_; }

  bool null() override { return Add(nullptr); }
  bool boolean(bool value) override { return Add(value); }
  bool number_integer(int64_t value) override { return Add(value); }
  bool number_unsigned(uint64_t value) override { return Add(value); }
  bool number_float(double value, const std::string& /*text*/) override { return Add(value); }
  bool string(std::string& value) override { return Add(std::move(value)); }
  bool binary(typename Value::binary_t& /*value*/) override { return false; }  // JSON has none.

  bool start_array(size_t /*size*/) override { return Descend(); }
  bool end_array() override { return Add(std::move(Ascend().values)); }

  bool start_object(size_t /*size*/) override { return Descend(); }
  bool key(std::string& name) override {
    const auto [place, is_new] = open_.back().names.insert(name);
    open_.back().names_in_order.push_back(&*place);
    return is_new ||
           Fail(JsonFault::kRepeatedName, fmt::format("field {}: occurs twice", PrintableName(name)));
  }
  bool end_object() override {
    Container object = Ascend();
    typename Value::object_t members;
    if constexpr (kKeepsOrder) members.reserve(object.values.size());
    for (size_t i = 0; i < object.values.size(); ++i) {
      if constexpr (kKeepsOrder) {
        members.emplace_back(*object.names_in_order[i], std::move(object.values[i]));
      } else {
        members.emplace(*object.names_in_order[i], std::move(object.values[i]));
      }
    }
    return Add(std::move(members));
  }

  // The parser's own message quotes the text.
  bool parse_error(size_t byte, const std::string& /*token*/,
                   const typename Value::exception& /*error*/) override {
    return Fail(JsonFault::kMalformed, fmt::format("not JSON at byte {}", byte));
  }

 private:
  static constexpr bool kKeepsOrder = std::is_same_v<Value, nlohmann::ordered_json>;

  struct Container {
    std::set<std::string> names;
    std::vector<const std::string*> names_in_order;
    typename Value::array_t values;
  };

  bool Add(Value value) {
    open_.back().values.push_back(std::move(value));
    return ++values_ <= limits_.values ||
           Fail(JsonFault::kTooManyValues, fmt::format("has more than {} values", limits_.values));
  }
  bool Descend() {
    if (open_.size() > limits_.depth)
      return Fail(JsonFault::kTooDeep, fmt::format("nested deeper than {} levels", limits_.depth));
    open_.emplace_back();
    return true;
  }
  Container Ascend() {
    Container closed = std::move(open_.back());
    open_.pop_back();
    return closed;
  }
  bool Fail(JsonFault::Kind kind, std::string text) {
    fault_ = {kind, std::move(text)};
    return false;
  }

  const JsonLimits limits_;
  std::deque<Container> open_{1};  // The first one receives the whole value.
  size_t values_ = 0;
  JsonFault fault_;
};

}  // namespace

template <typename Value>
std::expected<Value, JsonFault> ReadJsonWithin(std::string_view text, JsonLimits limits) {
  // The library takes a zero byte for the end.
  if (const size_t zero = text.find('\0'); zero != std::string_view::npos)
    return std::unexpected(JsonFault{JsonFault::kMalformed, fmt::format("not JSON at byte {}", zero + 1)});
  JsonBuilder<Value> builder(limits);
  if (!Value::sax_parse(text, &builder)) return std::unexpected(builder.fault());
  return builder.TakeValue();
}

template std::expected<nlohmann::json, JsonFault> ReadJsonWithin(std::string_view, JsonLimits);
template std::expected<nlohmann::ordered_json, JsonFault> ReadJsonWithin(std::string_view, JsonLimits);

std::string PrintableName(const std::string& name) {
  constexpr size_t kLongest = 64;
  const auto is_of_identifier = [](unsigned char c) { return absl::ascii_isalnum(c) || c == '_'; };
  const bool is_identifier = !name.empty() && name.size() <= kLongest && absl::ascii_islower(name.front()) &&
                             std::ranges::all_of(name, is_of_identifier);
  return is_identifier ? name : "(not an identifier)";
}

}  // namespace symbolon
