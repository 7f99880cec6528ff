#include "office/vault/records/number_shape.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <bit>
#include <utility>

#include "identity/canonical/number.h"

namespace symbolon::office {
namespace {

void AddSeparators(ByteView number, const std::function<void(const Bytes&)>& take) {
  const auto has_gap = [&](size_t i) { return i > 0 && number[i - 1] != '-' && number[i] != '-'; };
  size_t places = 0, shown = 0;
  for (size_t i = 0; i < number.size(); ++i) places += has_gap(i);
  Bytes spelling;
  for (size_t separators = 0; separators <= places; ++separators) {
    Bytes gaps = Bytes(separators, '-') + Bytes(places - separators, '0');
    do {
      if (shown++ == kMostSpellings) return;
      spelling.clear();
      for (size_t i = 0, gap = 0; i < number.size(); ++i)
        spelling.append(has_gap(i) && gaps[gap++] == '-' ? 1 : 0, '-') += number[i];
      take(spelling);
    } while (std::ranges::next_permutation(gaps).found);
  }
}

}  // namespace

// From the right, because spreadsheets drop zeros on the left.
Bytes ShapeOf(ByteView number) {
  Bytes shape;
  for (size_t after = 0; after < number.size(); ++after) {
    if (number[number.size() - 1 - after] == '-') shape += static_cast<char>(after - shape.size());
  }
  return shape;
}

std::vector<Bytes> OtherSpellings(ByteView number, const std::vector<Bytes>& shapes) {
  std::vector<Bytes> spellings;
  const Bytes own = ShapeOf(number);
  const size_t length = number.size() - own.size();
  for (const Bytes& shape : shapes) {
    if (shape == own || (!shape.empty() && static_cast<uint8_t>(shape.back()) >= length)) continue;
    Bytes spelling(number);
    std::erase(spelling, '-');
    for (const char after : shape) spelling.insert(length - static_cast<uint8_t>(after), 1, '-');
    spellings.push_back(std::move(spelling));
  }
  return spellings;
}

bool HasUntriedSpellings(ByteView number) {
  return std::cmp_greater(number.size() - ShapeOf(number).size(), std::bit_width(kMostSpellings));
}

void ForEachSpelling(ByteView number, const std::function<void(const Bytes&)>& take) {
  Bytes plain(number);
  std::erase(plain, '-');
  AddSeparators(plain, take);
  if (HasUntriedSpellings(number) && plain != number) AddSeparators(number, take);
}

bool SeparatorsAgree(ByteView a, ByteView b) {
  const Bytes one = ShapeOf(a), other = ShapeOf(b);
  return std::ranges::includes(one, other) || std::ranges::includes(other, one);
}

Bytes SeparatorsOf(ByteView number, ByteView written) {
  Bytes separators;
  for (size_t i = 0; i < std::min(number.size(), written.size()); ++i) {
    if (number[i] == '-') separators += ByteView("/. ").find(written[i]) != ByteView::npos ? written[i] : '-';
  }
  return separators;
}

Bytes WithSeparators(ByteView number, ByteView separators) {
  Bytes written(number);
  for (size_t at = 0, i = 0; i < separators.size() && (at = written.find('-', at)) != Bytes::npos; ++i)
    written[at++] = separators[i];
  return written;
}

Bytes WithoutSpelling(ByteView number) {
  Bytes common(number);
  std::erase(common, '-');
  return common.erase(0, common.find_first_not_of('0'));
}

bool HasSpellingOf(const std::vector<Bytes>& numbers, ByteView number) {
  return std::ranges::any_of(numbers, [&](const Bytes& one) {
    return WithoutSpelling(one) == WithoutSpelling(number) ||
           identity::WithoutZerosInFront(one) == identity::WithoutZerosInFront(number);
  });
}

std::vector<Bytes> NumbersWithYear(const identity::Record& record, ByteView number,
                                   const std::vector<Bytes>& shapes) {
  const auto separators = static_cast<size_t>(std::ranges::count(number, '-'));
  if (std::ranges::count(shapes, separators + 1, &Bytes::size) == 0) return {};
  const Bytes year(record.Get("registration_date").substr(0, 4));
  std::vector<Bytes> all = {year + '-' + Bytes(number), Bytes(number) + '-' + year};
  std::erase_if(
      all, [&](const Bytes& one) { return year.empty() || std::ranges::count(shapes, ShapeOf(one)) == 0; });
  return all;
}

std::vector<Bytes> ShorterNumbers(const identity::Record& record, ByteView number,
                                  const std::vector<Bytes>& shapes) {
  constexpr size_t kMostSeparators = 5, kYearDigits = 4;
  const auto separators = static_cast<size_t>(std::ranges::count(number, '-'));
  const auto is_shorter = [&](const Bytes& shape) { return shape.empty() || shape.size() < separators; };
  if (separators > kMostSeparators || std::ranges::none_of(shapes, is_shorter)) return {};
  const ByteView year = record.Get("registration_date").substr(0, kYearDigits);
  if (separators == 0) {
    if (year.empty() || number.size() <= year.size()) return {};
    if (number.starts_with(year)) return {Bytes(number.substr(year.size()))};
    if (number.ends_with(year)) return {Bytes(number.substr(0, number.size() - year.size()))};
    return {};
  }
  const std::vector<Bytes> parts = absl::StrSplit(Bytes(number), '-');
  std::vector<Bytes> all;
  for (size_t kept = 1; kept + 1 < size_t{1} << parts.size(); ++kept) {
    Bytes shorter;
    for (size_t i = 0; i < parts.size(); ++i) {
      if ((kept >> i & 1) != 0) shorter += (shorter.empty() ? "" : "-") + parts[i];
    }
    const bool is_only_year = shorter == year && std::ranges::count(parts, year) == 1;
    if (!is_only_year && std::ranges::count(shapes, ShapeOf(shorter)) > 0) all.push_back(std::move(shorter));
  }
  return all;
}

}  // namespace symbolon::office
