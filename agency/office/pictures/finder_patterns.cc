#include "office/pictures/finder_patterns.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <optional>

namespace symbolon::office {
namespace {

// Every line through the centre of a finder pattern crosses five stripes of so many modules. The outer ones are dark.
constexpr std::array<int, 5> kFinderStripes = {1, 1, 3, 1, 1};
constexpr double kFinderModules = 7;
// Letters imitate smaller patterns. The other bound ends a walk across an empty page.
constexpr int kSmallestFinderPixels = 12;
constexpr int kWidestStripePixels = 100;

class FinderSearch {
 public:
  FinderSearch(const GreyPicture& picture, int threshold) : picture_(picture), threshold_(threshold) {}

  bool FindsTwo() const {
    std::optional<Pixel> first;
    for (int64_t y = 0; y < picture_.height; y += 2) {
      for (int64_t x = 0; x < picture_.width; ++x) {
        const int64_t start = x;
        while (IsDark({x, y})) ++x;
        const Pixel middle{(start + x) / 2, y};
        if (x == start || !IsCentre(middle)) continue;
        if (!first) first = middle;
        // Neighbouring rows hit the same pattern.
        if (std::hypot(middle.x - first->x, middle.y - first->y) > 2.0 * (x - start)) return true;
      }
    }
    return false;
  }

 private:
  bool IsDark(Pixel at) const {
    if (at.x < 0 || at.y < 0 || at.x >= picture_.width || at.y >= picture_.height) return false;
    return static_cast<uint8_t>(picture_.pixels[at.y * picture_.width + at.x]) < threshold_;
  }

  bool IsCentre(Pixel at) const {
    return CrossesStripes(at, {1, 0}) && CrossesStripes(at, {0, 1}) && CrossesStripes(at, {1, 1}) &&
           CrossesStripes(at, {1, -1});
  }

  bool CrossesStripes(Pixel centre, Pixel step) const {
    std::array<int, 5> widths = {0, 0, -1, 0, 0};  // Both walks count the centre.
    for (const int direction : {-1, 1}) {
      Pixel at = centre;
      for (int stripe = 2; stripe >= 0 && stripe < std::ssize(widths); stripe += direction) {
        for (; IsDark(at) == (stripe % 2 == 0); at = {at.x + direction * step.x, at.y + direction * step.y}) {
          if (++widths[stripe] > kWidestStripePixels) return false;
        }
      }
    }
    const int total = std::accumulate(widths.begin(), widths.end(), 0);
    for (size_t i = 0; i < widths.size(); ++i) {
      if (std::abs(widths[i] * kFinderModules / total - kFinderStripes[i]) > 0.5) return false;
    }
    return total >= kSmallestFinderPixels;
  }

  const GreyPicture& picture_;
  const int threshold_;
};

}  // namespace

bool HasFinderPatterns(const GreyPicture& picture) {
  // These suit a dark photograph, a scan and a pale copy.
  return std::ranges::any_of(std::array{80, 128, 176},
                             [&](int threshold) { return FinderSearch(picture, threshold).FindsTwo(); });
}

}  // namespace symbolon::office
