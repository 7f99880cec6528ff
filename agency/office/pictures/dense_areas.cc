#include "office/pictures/dense_areas.h"

#include <algorithm>
#include <set>
#include <utility>

namespace symbolon::office {
namespace {

using GridCell = std::pair<int, int>;  // its row and its column
constexpr int kCellsAlongPicture = 100, kMarginInCells = 4;

GreyPicture CutOut(const GreyPicture& picture, int side, GridCell first, GridCell last) {
  const auto at = [&](int cell, uint32_t limit) {
    return std::min<uint32_t>(std::max(cell, 0) * side, limit);
  };
  const uint32_t left = at(first.second, picture.width), top = at(first.first, picture.height);
  GreyPicture part{at(last.second + 1, picture.width) - left, at(last.first + 1, picture.height) - top, {}};
  for (size_t y = top; y < top + part.height; ++y)
    part.pixels.append(picture.pixels, y * picture.width + left, part.width);
  return part;
}

// Half of a code is dark, but only a fifth of a text. Black and white are taken from the part itself, because light varies.
bool IsEvenlyMixed(const GreyPicture& part) {
  constexpr int kLeastContrast = 32;
  const auto grey = [](char pixel) { return static_cast<uint8_t>(pixel); };
  const auto [darkest, lightest] = std::ranges::minmax(part.pixels, {}, grey);
  const int middle = (grey(darkest) + grey(lightest)) / 2;
  const auto percent = 100 *
                       std::ranges::count_if(part.pixels, [&](char pixel) { return grey(pixel) < middle; }) /
                       std::ssize(part.pixels);
  return grey(lightest) - grey(darkest) >= kLeastContrast && percent >= 36 && percent <= 70;
}

// Removes a group of cells that lie near each other, and returns the corners of the area around them.
std::pair<GridCell, GridCell> TakeNextArea(std::set<GridCell>& cells) {
  std::vector<GridCell> group = {cells.extract(cells.begin()).value()};
  GridCell first = group[0], last = group[0];
  for (size_t i = 0; i < group.size(); ++i) {
    const auto [row, column] = group[i];
    first = {std::min(first.first, row - kMarginInCells), std::min(first.second, column - kMarginInCells)};
    last = {std::max(last.first, row + kMarginInCells), std::max(last.second, column + kMarginInCells)};
    for (int y = row - 2; y <= row + 2; ++y) {
      for (int x = column - 2; x <= column + 2; ++x) {
        if (cells.erase({y, x}) > 0) group.emplace_back(y, x);
      }
    }
  }
  return {first, last};
}

}  // namespace

std::vector<GreyPicture> DenseAreasOf(const GreyPicture& picture) {
  constexpr size_t kMostAreas = 16;
  const int width = static_cast<int>(picture.width), height = static_cast<int>(picture.height);
  const int side = 1 + std::max(width, height) / kCellsAlongPicture;
  std::set<GridCell> cells;
  for (int row = 0; row * side < height; ++row) {
    for (int column = 0; column * side < width; ++column) {
      if (IsEvenlyMixed(CutOut(picture, side, {row - 1, column - 1}, {row + 1, column + 1})))
        cells.emplace(row, column);
    }
  }
  std::vector<GreyPicture> areas;
  while (!cells.empty()) {
    const auto [first, last] = TakeNextArea(cells);
    areas.push_back(CutOut(picture, side, first, last));
  }
  // Bold headings and rules give thin areas.
  std::ranges::stable_sort(areas, std::greater(),
                           [](const GreyPicture& one) { return std::min(one.width, one.height); });
  areas.resize(std::min(areas.size(), kMostAreas));
  return areas;
}

}  // namespace symbolon::office
