#include "office/pictures/data_matrix.h"

#include <dmtx.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "base/status_macros.h"
#include "files/shared_library.h"

namespace symbolon::office {
namespace {

// A seal has at least 40 modules on a side, and the library needs two pixels for each.
constexpr int kSmallestMatrixPixels = 80;
constexpr int kSearchOfOneSizeMs = 3000;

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
  DmtxTime end = SYMBOLON_DMTX(dmtxTimeAdd)(SYMBOLON_DMTX(dmtxTimeNow)(), kSearchOfOneSizeMs);
  while (SYMBOLON_DMTX(dmtxTimeExceeded)(end) == 0) {
    const auto region =
        OwnedByDmtx(SYMBOLON_DMTX(dmtxRegionFindNext)(decoder.get(), &end), SYMBOLON_DMTX(dmtxRegionDestroy));
    if (!region) return;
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

}  // namespace

absl::StatusOr<std::vector<Bytes>> ReadDataMatrices(GreyPicture picture) {
  RETURN_IF_ERROR(DmtxLibrary().status());
  constexpr uint32_t kLargestCutOut = 500;
  if (std::max(picture.width, picture.height) <= kLargestCutOut) picture = EnlargedWithMargin(picture);
  // The small sizes come first, because they are cheap and have less grain.
  std::vector<GreyPicture> copies;
  while (std::min(picture.width, picture.height) >= kSmallestMatrixPixels)
    copies.insert(copies.begin(), std::exchange(picture, HalfSize(picture)));
  std::vector<Bytes> codes;
  for (GreyPicture& copy : copies) {
    if (codes.empty()) ScanWithDmtx(copy, codes);
  }
  return codes;
}

}  // namespace symbolon::office
