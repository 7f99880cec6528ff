#include "office/pictures/qr_codes.h"

#include <zbar.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "base/status_macros.h"
#include "files/shared_library.h"
#include "office/pictures/finder_patterns.h"

namespace symbolon::office {
namespace {

// The smallest QR code has 21 modules on a side.
constexpr uint32_t kSmallestCodePixels = 21;
constexpr int kMostScansOfOneSize = 16;

struct LocatedCode {
  Bytes content;
  std::vector<Pixel> corners;
};

const files::SharedLibrary& ZbarLibrary() {
  static const files::SharedLibrary library("libzbar.so.0", "libzbar0");
  return library;
}

#define SYMBOLON_ZBAR(function) SYMBOLON_FUNCTION_OF(ZbarLibrary(), function)

std::vector<LocatedCode> ScanWithZbar(const GreyPicture& picture) {
  using namespace zbar;  // NOLINT(google-build-using-namespace): the macro needs the plain names.
  const std::shared_ptr<zbar_image_scanner_t> scanner(SYMBOLON_ZBAR(zbar_image_scanner_create)(),
                                                      SYMBOLON_ZBAR(zbar_image_scanner_destroy));
  const auto configure = SYMBOLON_ZBAR(zbar_image_scanner_set_config);
  configure(scanner.get(), ZBAR_NONE, ZBAR_CFG_ENABLE, 0);
  configure(scanner.get(), ZBAR_QRCODE, ZBAR_CFG_ENABLE, 1);
  // Otherwise ZBar guesses an encoding. A wrong guess changes signed text, and a genuine seal would look forged.
  configure(scanner.get(), ZBAR_QRCODE, ZBAR_CFG_BINARY, 1);

  const std::shared_ptr<zbar_image_t> image(SYMBOLON_ZBAR(zbar_image_create)(),
                                            SYMBOLON_ZBAR(zbar_image_destroy));
  SYMBOLON_ZBAR(zbar_image_set_format)(image.get(), zbar_fourcc('Y', '8', '0', '0'));
  SYMBOLON_ZBAR(zbar_image_set_size)(image.get(), picture.width, picture.height);
  SYMBOLON_ZBAR(zbar_image_set_data)(image.get(), picture.pixels.data(), picture.pixels.size(), nullptr);
  SYMBOLON_ZBAR(zbar_scan_image)(scanner.get(), image.get());

  std::vector<LocatedCode> codes;
  const zbar_symbol_t* symbol = SYMBOLON_ZBAR(zbar_image_first_symbol)(image.get());
  for (; symbol != nullptr; symbol = SYMBOLON_ZBAR(zbar_symbol_next)(symbol)) {
    LocatedCode& code = codes.emplace_back();
    code.content.assign(SYMBOLON_ZBAR(zbar_symbol_get_data)(symbol),
                        SYMBOLON_ZBAR(zbar_symbol_get_data_length)(symbol));
    for (unsigned i = 0; i < SYMBOLON_ZBAR(zbar_symbol_get_loc_size)(symbol); ++i)
      code.corners.push_back(
          {SYMBOLON_ZBAR(zbar_symbol_get_loc_x)(symbol, i), SYMBOLON_ZBAR(zbar_symbol_get_loc_y)(symbol, i)});
  }
  return codes;
}

void PaintOverInAllSizes(const LocatedCode& code, int64_t scanned_width, std::vector<GreyPicture>& sizes) {
  for (GreyPicture& size : sizes) {
    std::vector<Pixel> corners = code.corners;
    for (Pixel& corner : corners)
      corner = {corner.x * size.width / scanned_width, corner.y * size.width / scanned_width};
    PaintWhite(corners, size);
  }
}

}  // namespace

absl::StatusOr<QrCodes> ReadQrCodes(GreyPicture picture) {
  RETURN_IF_ERROR(ZbarLibrary().status());
  // ZBar misses large codes that are grainy or blurred. The small sizes come first, because they are cheap.
  std::vector<GreyPicture> sizes;
  while (std::min(picture.width, picture.height) >= kSmallestCodePixels)
    sizes.insert(sizes.begin(), std::exchange(picture, HalfSize(picture)));

  QrCodes codes;
  for (const GreyPicture& size : sizes) {
    // ZBar locates only one of several equal codes. It finds the next when that one is gone.
    for (int scan = 0; scan < kMostScansOfOneSize; ++scan) {
      const std::vector<LocatedCode> found = ScanWithZbar(size);
      if (found.empty()) break;
      for (const LocatedCode& code : found) {
        PaintOverInAllSizes(code, size.width, sizes);
        if (!code.content.empty() && std::ranges::count(codes.contents, code.content) == 0)
          codes.contents.push_back(code.content);
      }
    }
  }
  // All that was read is white by now.
  codes.has_unreadable = std::ranges::any_of(sizes, HasFinderPatterns);
  return codes;
}

}  // namespace symbolon::office
