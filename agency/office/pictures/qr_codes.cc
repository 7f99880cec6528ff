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

void PaintOverInAllCopies(const LocatedCode& code, int64_t scanned_width, std::vector<GreyPicture>& copies) {
  for (GreyPicture& copy : copies) {
    std::vector<Pixel> corners = code.corners;
    for (Pixel& corner : corners)
      corner = {corner.x * copy.width / scanned_width, corner.y * copy.width / scanned_width};
    PaintWhite(corners, copy);
  }
}

// Reads the codes in one of the copies, and paints them over in all.
void TakeCodesFrom(const GreyPicture& copy, std::vector<GreyPicture>& copies, QrCodes& codes) {
  // ZBar locates only one of several equal codes. It finds the next when that one is gone.
  for (int scan = 0; scan < kMostScansOfOneSize; ++scan) {
    const std::vector<LocatedCode> found = ScanWithZbar(copy);
    if (found.empty()) break;
    for (const LocatedCode& code : found) {
      PaintOverInAllCopies(code, copy.width, copies);
      if (!code.content.empty() && std::ranges::count(codes.contents, code.content) == 0)
        codes.contents.push_back(code.content);
    }
  }
}

}  // namespace

absl::StatusOr<QrCodes> ReadQrCodes(GreyPicture picture) {
  RETURN_IF_ERROR(ZbarLibrary().status());
  // ZBar misses large codes that are grainy or blurred. The small sizes come first, because they are cheap.
  std::vector<GreyPicture> copies;
  while (std::min(picture.width, picture.height) >= kSmallestCodePixels)
    copies.insert(copies.begin(), std::exchange(picture, HalfSize(picture)));
  QrCodes codes;
  if (copies.empty()) return codes;
  for (const GreyPicture& copy : copies) TakeCodesFrom(copy, copies, codes);

  // One thin line through a finder pattern defeats ZBar. Printers, dusty scanners and pdftoppm all make such lines.
  // A line through two patterns hides the code altogether, so the mended copies are made even if nothing seems to be left.
  const size_t original = copies.size() - 1;
  copies.push_back(HalfSize(WithoutStreaks(copies[original], 4)));
  copies.push_back(HalfSize(WithoutStreaks(copies[original], 2)));
  copies.push_back(WithoutStreaks(copies[original], 1));
  // All that was read is white by now.
  if (std::ranges::any_of(copies, HasFinderPatterns)) {
    for (size_t mended = original + 1; mended < copies.size(); ++mended)
      TakeCodesFrom(copies[mended], copies, codes);
    codes.has_unreadable = std::ranges::any_of(copies, HasFinderPatterns);
  }
  codes.rest = std::move(copies[original]);
  return codes;
}

}  // namespace symbolon::office
