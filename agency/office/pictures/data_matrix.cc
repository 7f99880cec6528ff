#include "office/pictures/data_matrix.h"

#include <dmtx.h>

#include <algorithm>
#include <ctime>
#include <memory>
#include <utility>

#include "base/status_macros.h"
#include "client/scan.h"
#include "files/shared_library.h"
#include "office/pictures/dense_areas.h"

namespace symbolon::office {
namespace {

// A seal has at least 40 modules on a side, and the library needs two pixels for each.
constexpr int kSmallestMatrixPixels = 80;
// This is processor time, so that a busy machine finds the same codes.
constexpr int64_t kSearchOfOneSizeMs = 1000, kSearchOfPictureMs = 3000;

int64_t ThreadTimeMs() {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return used.tv_sec * 1000 + used.tv_nsec / 1'000'000;
}

const files::SharedLibrary& DmtxLibrary() {
  static const files::SharedLibrary library("libdmtx.so.0", "libdmtx0b");
  return library;
}

#define SYMBOLON_DMTX(function) SYMBOLON_FUNCTION_OF(DmtxLibrary(), function)

template <typename T>
std::shared_ptr<T> OwnedByDmtx(T* object, DmtxPassFail (&destroy)(T**)) {
  return {object, [&destroy](T* owned) { destroy(&owned); }};
}

void ScanWithDmtx(GreyPicture& picture, std::vector<Bytes>& codes) {
  const auto image =
      OwnedByDmtx(SYMBOLON_DMTX(dmtxImageCreate)(reinterpret_cast<unsigned char*>(picture.pixels.data()),
                                                 static_cast<int>(picture.width),
                                                 static_cast<int>(picture.height), DmtxPack8bppK),
                  SYMBOLON_DMTX(dmtxImageDestroy));
  const auto decoder = OwnedByDmtx(image ? SYMBOLON_DMTX(dmtxDecodeCreate)(image.get(), 1) : nullptr,
                                   SYMBOLON_DMTX(dmtxDecodeDestroy));
  if (!decoder) return;
  // Otherwise the library would follow the edge of every printed letter.
  SYMBOLON_DMTX(dmtxDecodeSetProp)(decoder.get(), DmtxPropEdgeMin, kSmallestMatrixPixels);
  SYMBOLON_DMTX(dmtxDecodeSetProp)(decoder.get(), DmtxPropScanGap, kSmallestMatrixPixels / 4);
  for (const int64_t last_ms = ThreadTimeMs() + kSearchOfOneSizeMs; ThreadTimeMs() < last_ms;) {
    DmtxTime end = SYMBOLON_DMTX(dmtxTimeAdd)(SYMBOLON_DMTX(dmtxTimeNow)(), /*msec=*/200);
    const auto region =
        OwnedByDmtx(SYMBOLON_DMTX(dmtxRegionFindNext)(decoder.get(), &end), SYMBOLON_DMTX(dmtxRegionDestroy));
    if (!region && SYMBOLON_DMTX(dmtxTimeExceeded)(end) == 0) return;
    if (!region) continue;
    const auto message =
        OwnedByDmtx(SYMBOLON_DMTX(dmtxDecodeMatrixRegion)(decoder.get(), region.get(), DmtxUndefined),
                    SYMBOLON_DMTX(dmtxMessageDestroy));
    if (!message) continue;
    const Bytes code(reinterpret_cast<const char*>(message->output), message->outputIdx);
    if (!code.empty() && std::ranges::count(codes, code) == 0) codes.push_back(code);
  }
}

// A picture that was cut to the code may have tiny modules, and no white margin.
GreyPicture EnlargedWithMargin(const GreyPicture& picture) {
  constexpr uint32_t kFactor = 4, kMargin = 40;
  GreyPicture large{picture.width * kFactor + 2 * kMargin, picture.height * kFactor + 2 * kMargin, {}};
  large.pixels.assign(size_t{large.width} * large.height, '\xFF');
  for (uint32_t y = 0; y < picture.height * kFactor; ++y) {
    for (uint32_t x = 0; x < picture.width * kFactor; ++x)
      large.pixels[(y + kMargin) * large.width + x + kMargin] =
          picture.pixels[y / kFactor * picture.width + x / kFactor];
  }
  return large;
}

// The small sizes come first, because they are cheap and have less grain.
void ScanInSizesUpTo(uint32_t longest, GreyPicture picture, std::vector<Bytes>& codes) {
  std::vector<GreyPicture> copies;
  while (std::min(picture.width, picture.height) >= kSmallestMatrixPixels)
    copies.insert(copies.begin(), std::exchange(picture, HalfSize(picture)));
  const size_t before = codes.size();
  for (GreyPicture& copy : copies) {
    if (codes.size() == before && std::max(copy.width, copy.height) <= longest) ScanWithDmtx(copy, codes);
  }
}

}  // namespace

absl::StatusOr<std::vector<Bytes>> ReadDataMatrices(GreyPicture picture) {
  RETURN_IF_ERROR(DmtxLibrary().status());
  constexpr uint32_t kLargestCutOut = 500, kLongestOverview = 1000;
  const int64_t last_ms = ThreadTimeMs() + kSearchOfPictureMs;
  const auto is_small = [](const GreyPicture& one) {
    return std::max(one.width, one.height) <= kLargestCutOut;
  };
  std::vector<GreyPicture> areas = is_small(picture) ? std::vector{picture} : DenseAreasOf(picture);
  std::vector<Bytes> codes;
  for (GreyPicture& area : areas) {
    if (ThreadTimeMs() < last_ms)
      ScanInSizesUpTo(UINT32_MAX, is_small(area) ? EnlargedWithMargin(area) : std::move(area), codes);
  }
  // A code that fills much of the picture may have been cut up.
  if (codes.empty() && !areas.empty()) ScanInSizesUpTo(kLongestOverview, std::move(picture), codes);
  // A sheet may have a tracking code beside its seal.
  if (std::ranges::any_of(codes, HasStartOfBinarySeal))
    std::erase_if(codes, [](const Bytes& code) { return !HasStartOfBinarySeal(code); });
  return codes;
}

absl::StatusOr<std::vector<Bytes>> ReadSealsOnPage(const GreyPicture& page) {
  RETURN_IF_ERROR(DmtxLibrary().status());
  // An area's margins alone make up 8 % of the page's length.
  const uint32_t smallest = std::max(page.width, page.height) * 11 / 100;
  const int64_t last_ms = ThreadTimeMs() + kSearchOfPictureMs;
  std::vector<Bytes> codes;
  for (GreyPicture& area : DenseAreasOf(page)) {
    if (std::min(area.width, area.height) >= smallest && ThreadTimeMs() < last_ms)
      ScanInSizesUpTo(UINT32_MAX, std::move(area), codes);
  }
  std::erase_if(codes, [](const Bytes& code) { return !HasStartOfBinarySeal(code); });
  return codes;
}

}  // namespace symbolon::office
